"""The names of attacks and placements, defined for the reader of a paper.

A definition is the first sentence of the name's entry in the catalogue, unless this file has a more suitable one.
"""

import re
from collections.abc import Iterator, Mapping

import pandas as pd

from ...agents.conducts import conducts
from ...core.frame_types import TextSeries
from ...core.standard_attacks import BYZANTINE, WEAK_SPOTS
from ...models.declarations import Feature
from ...models.placements import placements
from ...models.placements.local import Local
from ...models.society.run import SocietyRun
from ..plain_frames import label_factor
from .notes import Trials, join_levels
from .rows import UNKNOWN_CONDUCT, list_own_labels
from .words import Words

__all__ = ["define_attacks_and_placements"]

# the catalogue describes these conducts by what they do to opinions
_LIES_IN_MESSAGES = {
    "colluding": "jointly tell two halves of the honest parties different things",
    "equivocating": "run two honest copies with different inputs, each for one half of the parties",
    "random": "replace each message by a random one",
}
# of these placements, the nodes suffice
_NODES = {
    "among": "random nodes of one class of agents, or with one value of an attribute",
    "attribute": "the nodes that an attribute of the network marks",
    "buyer": "random buyers",
    "cut": "the fewest nodes that cut somebody off, or that stall a quorum",
    "first": "the first nodes",
    "given": "given nodes",
    "highest-degree": "the nodes with the most neighbours",
    "last": "the last nodes",
    "named": "the parties with some names or roles",
    "random": "random nodes, which are all equally likely",
    "seller": "random sellers",
    "witnesses": "the witnesses, which are the servers that know the prices at the start",
}
_NAME = re.compile(r"(?:^|(?<= \+ )|(?<=\(of=))[a-z][a-z-]*(?=$|[(),]| \+ )")


def define_attacks_and_placements(trials: Trials, words: Words) -> list[str]:
    """Return sentences on the attacks that were tried, and on the placements if the sweep chose them."""
    attacks = trials.attacks
    if attacks.empty:
        return []
    runs = trials.result.runs.loc[attacks.index]
    names = {factor: levels for factor, (_, levels) in words.items()}
    return [
        *_define_attacks(trials, runs, attacks, names.get("conduct", {})),
        *_define_placements(trials, runs, names.get("placement", {})),
    ]


def _define_attacks(
    trials: Trials, runs: pd.DataFrame, labels: TextSeries, names: Mapping[str, str]
) -> Iterator[str]:
    if labels.eq(UNKNOWN_CONDUCT).all():
        return
    cells = runs["conduct"].astype(str) if "conduct" in trials.result.factors else labels
    yield f"Attacks: {_define_levels(trials, 'conduct', dict(zip(labels, cells, strict=True)), names)}."

    pooled = [row.attacks for row in trials.rows if row.levels.get("conduct") == BYZANTINE]
    if pooled:
        yield f'"{names[BYZANTINE]}" pools {join_levels(map(names.get, pd.concat(pooled).unique()))}.'


def _define_placements(trials: Trials, runs: pd.DataFrame, names: Mapping[str, str]) -> Iterator[str]:
    if "placement" not in trials.result.factors:
        return
    cells = runs["placement"].astype(str)
    labels = label_factor(trials.result, "placement", runs["placement"]).astype(str)
    yield f"Placements: {_define_levels(trials, 'placement', dict(zip(labels, cells, strict=True)), names)}."

    if any(row.levels.get("placement") == WEAK_SPOTS for row in trials.rows):
        pooled = labels[cells.isin(trials.model.Scenario.standard_placements)]
        yield f'"{names[WEAK_SPOTS]}" pools {join_levels(map(names.get, pooled.unique()))}.'


def _define_levels(
    trials: Trials, factor: str, cell_by_label: Mapping[str, str], words: Mapping[str, str]
) -> str:
    """Return clauses such as "Silent = say nothing to any party". Levels with the same definition share a clause."""
    own_classes = list_own_labels(trials.result, factor)
    user_names = trials.result._levels.get_names(factor).values()

    labels_by_definition: dict[str, list[str]] = {}
    for label, cell in cell_by_label.items():
        names = [name for name in _NAME.findall(cell) if name not in own_classes]
        definition = ", and ".join(
            filter(None, (_define_entry(trials, factor, name, cell) for name in names))
        )
        shown = words.get(label, label)
        if label in user_names and label != cell:
            shown += f" (`{cell}`)"
        labels_by_definition.setdefault(definition, []).append(shown)

    clauses = []
    for definition, labels in labels_by_definition.items():
        clauses.append(f"{join_levels(labels)} = {definition}" if definition else join_levels(labels))
    return "; ".join(clauses)


def _define_entry(trials: Trials, factor: str, name: str, level: str) -> str:
    """Return what the traitors do under a built-in conduct or placement in a `level`; empty for other names."""
    if factor == "conduct" and name in _LIES_IN_MESSAGES and Feature.MESSAGES in trials.result.features:
        return _LIES_IN_MESSAGES[name]
    if factor == "conduct" and name == "honest" and issubclass(trials.model, SocietyRun):
        return "act as the society's own code prescribes for traitors"
    if factor == "placement" and name in _NODES:
        return _NODES[name]
    if factor == "placement" and name == "local":
        is_stated = "placement.most" in trials.result.factors or "most=" in level  # a label omits the default
        most = "`most`" if is_stated else Local().most
        return f"place random traitors so that no honest node hears more than {most} of them"
    catalogue = conducts if factor == "conduct" else placements
    if name not in catalogue:
        return ""
    summary = str(catalogue.file(name).__doc__).partition("\n")[0]
    clause = summary.removesuffix(".")
    return clause[0].lower() + clause[1:]
