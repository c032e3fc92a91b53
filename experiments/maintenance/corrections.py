"""Corrections: changes of accord after which some runs have other results.

A folder can contain runs from before a correction. accord still opens it, but adds no runs, because the results would
be a mixture. The manifest of a folder lists the corrections that all its runs include.

One correction changed only how the values of Mesa models are stored. Such folders get new runs, with a warning.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from logging import getLogger
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from ...agents.by_party import parts_of
from ...agents.conducts.misreport import Misreport
from ...agents.errors import InputError
from ...agents.opinions.rules import Contact
from ...agents.parameters import Parameters, name_of
from ...models.bargaining.domains.trade import Trade
from ...models.market.valuations.shocks import Shocks
from ...models.mesa_model import MesaModel
from ...models.networks.built import build, size_of
from ...models.networks.changing import ChangingTopology
from ...models.networks.laplacian import own_weights
from ...models.networks.schemes.trust import Trust
from ...models.opinions.setup import same_in_all_runs
from ..designs.plan import Plan
from ..folders.file_names import shard_numbers
from ..folders.layout import Layout
from ..folders.manifest import read_manifest
from ..folders.shards import read_shards, read_statuses
from .inputs import are_read_differently

__all__ = ["CORRECTIONS", "check_mixture"]

_MOST = 1000  # largest number of points that are all checked
_MESA = "any Mesa model"
_ANY = "any model of accord"
_COLLECTION = r"^\w*[\[({]|\n"  # the text of a collection or of a pandas object
_COLLECTION_IN_TABLE = r'[\[ ]"\w*[\[({]|\\n'  # the same inside JSON
_LOG = getLogger(__name__)


class Correction(NamedTuple):
    """A correction of a model.

    Parameters
    ----------
    model
        The name of the model.
    meaning
        What has changed, as the end of a sentence.
    concerns
        Whether the results of a scenario can have changed.
    """

    model: str
    meaning: str
    concerns: Callable[[Any], bool]


def _has_weights(scenario: Any) -> bool:
    """Return whether random neighbours now have different probabilities."""
    if scenario.rule.contact is Contact.ALL or not scenario.rule.uses_weights or scenario.network.is_random:
        return False
    return isinstance(scenario.weights, Trust) or _network(scenario).edge_weights is not None


def _has_own_weights(scenario: Any) -> bool:
    """Return whether links of parties to themselves now count."""
    return not scenario.network.is_random and bool(own_weights(_network(scenario)).any())


def _network(scenario: Any) -> Any:
    return same_in_all_runs(scenario.network, scenario.weights)[0]


def _plays_equilibrium(scenario: Any) -> bool:
    own = scenario.tactics.by_name.values()
    return any(name_of(type(each)) == "equilibrium" for each in (scenario.tactic, scenario.rivals, *own))


def _misreports_a_limit(scenario: Any) -> bool:
    misreports = any(isinstance(each, Misreport) for each in scenario.conduct.singles)
    return scenario.traitors > 0 and misreports and isinstance(scenario.domain, Trade)


def _swapped_the_roles(scenario: Any) -> bool:
    """Return whether the node `seller` played the buyer. Other nodes with the names of roles always played them."""
    if not isinstance(scenario.domain, Trade) or size_of(scenario.network)[0] > 2:
        return False
    return bool(build(scenario.topology, np.random.default_rng(0)).labels == ("seller", "buyer"))


def _shifts_a_draw(scenario: Any) -> bool:
    """Return whether some entry of `shocks` now uses the draw of an earlier one."""
    shocks = (part for _, part in parts_of(scenario) if isinstance(part, Shocks))
    return any(each.draws != list(range(len(each.draws))) for each in shocks)


def _replaced_the_seller(scenario: Any) -> bool:
    """Return whether the mix gave the only seller another strategy than `sellers`."""
    if scenario.sellers is None or scenario.mix_side != "both" or scenario.mix.counts(1)[-1]:
        return False
    return bool(build(scenario.valuation, np.random.default_rng(0)).sellers == 1)


def _ignored_links(scenario: Any) -> bool:
    """Return whether the links change, or random neighbours follow a trust matrix."""
    network, rule = scenario.network, scenario.rule
    if any(isinstance(each, ChangingTopology) for each in (network, getattr(network, "of", None))):
        return True
    return rule.contact is not Contact.ALL and rule.uses_weights and isinstance(scenario.weights, Trust)


CORRECTIONS: Mapping[str, Correction] = {
    "random-neighbours": Correction(
        "averaging",
        "rules with random neighbours use the weights of the links or of a trust matrix",
        _has_weights,
    ),
    "self-weights": Correction(
        "averaging", "the weights of links from a party to itself count for its own opinion", _has_own_weights
    ),
    "measured-opinions": Correction(
        "biased-averaging",
        "parties with the controller average-estimator compare measured opinions",
        lambda scenario: (
            name_of(type(scenario.controller)) == "average-estimator" and scenario.kind == "sensor"
        ),
    ),
    "break-off": Correction(
        "negotiation",
        "the tactic equilibrium includes the risk that the negotiation breaks off",
        lambda scenario: bool(scenario.break_off) and _plays_equilibrium(scenario),
    ),
    "one-answer": Correction(
        "negotiation",
        "with discounting=deals, a tactic answers each offer only once",
        lambda scenario: scenario.discounting == "deals",
    ),
    "requests": Correction(
        "locks",
        "waiting times include waits that have not ended, and threads that only answer others no longer wait forever",
        lambda scenario: name_of(type(scenario.lock)) not in ("ticket", "mcs"),
    ),
    "one-attack": Correction(
        "ledgers",
        "the verdict on proof of work is inconclusive if one attack failed",
        lambda scenario: scenario.ledger == "proof-of-work" and scenario.liars > 0,
    ),
    "signed-bids": Correction(
        "settlement",
        "traders exchange signed bids, which limits the effect of lies on the price",
        lambda scenario: scenario.traitors > 0,
    ),
    "false-limits": Correction(
        "negotiation",
        "in the domain trade, the conduct misreport changes the value or the cost",
        _misreports_a_limit,
    ),
    "shifted-draw": Correction(
        "market", "a shift in shocks moves the same random values and costs", _shifts_a_draw
    ),
    "only-seller": Correction(
        "market", "the only seller keeps the strategy `sellers` in spite of a mix", _replaced_the_seller
    ),
    "vector-links": Correction(
        "vectors",
        "links change during a run, and rules with random neighbours use a trust matrix",
        _ignored_links,
    ),
    "whole-vectors": Correction(
        "optimisation",
        "the rule geometric-median combines the vectors of neighbours",
        lambda scenario: name_of(type(scenario.rule)) == "geometric-median",
    ),
    "named-roles": Correction(
        "negotiation", "nodes with the names of roles now play these roles", _swapped_the_roles
    ),
    "invalid-runs": Correction(
        "negotiation",
        "a run with a session that ended as invalid has the status invalid, and does not count as no deal",
        lambda scenario: False,  # the frames correct earlier runs when they are read, so new runs fit them
    ),
    "one-reader": Correction(
        _ANY,
        "a table of these runs is now read in another way, such as its totals, thousands, ids or codes for nobody",
        lambda scenario: False,  # only a repeated run shows whether it concerns a table
    ),
    "complete-values": Correction(
        _MESA,
        "large arrays are complete, and the lists of agents and tables have the values of their step",
        lambda scenario: True,
    ),
}
"""The corrections by name. Never rename or remove one: manifests and docs/upgrading.md contain these names."""


def check_mixture(folder: Path, plan: Plan, retry: Collection[str] = ()) -> None:
    """Raise InputError if new runs would not fit those in a folder, because they include a correction.

    Finished runs with a status in `retry` will be repeated. For a Mesa model, the logger "accord" only warns.
    """
    manifest, layout = read_manifest(folder)
    is_mesa = issubclass(plan.model, MesaModel)
    missing = [each for name, each in CORRECTIONS.items() if name not in manifest.get("corrections", ())]
    missing = [
        each for each in missing if each.model in ((_MESA,) if is_mesa else (name_of(plan.model), _ANY))
    ]
    statuses = read_statuses(folder, layout)[1] if missing else []
    kept = sum(status not in retry for status in statuses)
    if not 0 < kept < int(plan.layout.wanted.sum()):
        return
    if is_mesa:
        if columns := _collections(folder, layout):
            _LOG.warning(
                "%s has runs from before a correction of accord, which stored %s as text; only in new runs, %s; to "
                "compute all runs again, repeat the sweep with another folder",
                *(folder, ", ".join(columns), "; ".join(each.meaning for each in missing)),
            )
        return
    scenarios = list(_scenarios(plan))
    for each in missing:
        if (
            are_read_differently(folder, layout, plan)
            if each.model == _ANY
            else any(map(each.concerns, scenarios))
        ):
            raise InputError(
                f"{folder} has runs from before a correction of accord, and new runs would not fit them: "
                f"{each.meaning}; to compute all runs again, repeat the sweep with another folder"
            )
    if "model_source" not in manifest["identity"]["code"]:  # all later commits record this key
        _LOG.warning(
            "%s has runs of the first commit of accord 0.1.0, whose errors accord cannot all detect; docs/upgrading.md "
            "lists them, and accord replay says whether a run has other results today",
            folder,
        )


def _collections(folder: Path, layout: Layout) -> list[str]:
    """Return the reporters whose texts look like collections, and "tables" if a table has such texts."""
    found = set()
    with suppress(InputError):  # the session reports damaged shards later, and repeats their runs
        for tables in read_shards(folder, shard_numbers(folder), layout):
            for frame, table in tables.items():
                if frame == "tables":
                    found |= {frame} if _has(table["columns"], _COLLECTION_IN_TABLE) else set()
                    continue
                reporters = {*table.column_names} - layout.columns[frame].keys()
                found |= {name for name in reporters if _has(table[name], _COLLECTION)}
    return sorted(found)


def _has(column: pa.ChunkedArray, pattern: str) -> bool:
    return pa.types.is_string(column.type) and bool(pc.any(pc.match_substring_regex(column, pattern)).as_py())


def _scenarios(plan: Plan) -> Iterator[Any]:
    """Yield the scenarios of the design, or of one point for each level if there are too many."""
    points = np.arange(len(plan.design))
    if len(points) > _MOST:
        places = plan.design.places(points)
        varied = [
            each
            for each, levels in plan.design.levels.items()
            if isinstance(levels[0], Parameters | str | None)
        ]
        points = np.unique(
            np.concatenate([[0], *(np.unique(places[each], return_index=True)[1] for each in varied)])
        )
    for point in points.tolist():
        yield plan.model.Scenario(**plan.constants, **plan.design.point(point))
