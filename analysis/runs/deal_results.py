"""The results of a run with deals, as tiles and in words, compared with the same run without lies.

A *tile* shows one result, such as the efficiency. `repeat_without_lies` computes its usual value, `build_tiles` puts
both values side by side, and `describe_tiles` turns them into sentences.

For example, the tile ("Deals kept", "7", "9") says that 7 deals were kept, and 9 in the run without lies. A *side* is a
role or a single party whose gain has its own tile.
"""

from collections.abc import Mapping
from contextlib import suppress
from math import isfinite, nan
from threading import Event
from time import thread_time
from typing import TYPE_CHECKING, Any, NamedTuple, TypeGuard

from ...agents.language.speaker import find_language_model_parts
from ...core.side_effects import guard_repeat
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.limits import DEALING_STEPS
from ...models.placements.given import Given
from ...models.records import find_price_column
from ..labels import heading, number, party_name, share

if TYPE_CHECKING:
    from ...models.deals.base import DealingModel
    from ...models.settlement.scenario import SettlementScenario


__all__ = ["Tile", "build_tiles", "describe_tiles", "find_honest_settings", "repeat_without_lies"]

_MAX_SECONDS = 10.0  # longest computing time for a comparison, in seconds
_MAX_SIDES = 4  # largest number of parties or roles that have their own tiles
_SHARES = dict.fromkeys(("efficiency", "realised_efficiency", "welfare"), "Efficiency")
_SHARES |= {"excess_cost": "Excess cost", "due": "Share of predicted gains"}
_TITLES = {"kept": "Deals kept", "broken": "Deals broken", **_SHARES, "stolen": "Stolen"}
_TITLES |= {"honest": "Gain per honest party", "traitors": "Gain per liar"}


class Tile(NamedTuple):
    """One result as texts. `usual` is its value without lies, or empty if this is unknown."""

    title: str
    value: str
    usual: str


def _has_gains(model: AgreementModel) -> TypeGuard["DealingModel"]:
    return "traitor_due" in model.outcomes


def _has_sides(model: AgreementModel) -> TypeGuard["DealingModel"]:
    return "first_party_gain" in model.outcomes


def _has_servers(scenario: object) -> TypeGuard["SettlementScenario"]:
    return hasattr(scenario, "server_conduct")


def find_honest_settings(model: AgreementModel) -> dict[str, Any]:
    """Return the settings that make all liars honest; none if a speaker, a player or a schedule decides."""
    scenario = model.scenario
    changes = dict[str, Any]()
    if _has_gains(model) and len(model.traitors) and model.scenario.conduct.lies:
        # the traitors remain, because their number also sets the defences
        changes = {"conduct": "honest", **model.scenario.seats()}
        if model.scenario.placement.tried > 1:  # without lies, another candidate could be the worst
            changes["placement"] = Given.at(map(int, model.traitors), model.network)
    if _has_servers(scenario) and scenario.voting.traitors and scenario.server_conduct.lies:
        changes["server_conduct"] = "honest"

    is_steered = (
        getattr(model, "_awaited", None)
        or getattr(model, "schedule", None)
        or find_language_model_parts(scenario)
    )
    return {} if is_steered else changes


def repeat_without_lies(
    model: AgreementModel, cancelled: Event | None = None, *, runs_own_code: bool = True
) -> dict[str, float]:
    """Return the results without lies at the same step, or at the end if the run has ended; none if unknown."""
    step = model.clock
    has_ended = not model.running
    deadline = thread_time() + _MAX_SECONDS
    with suppress(Exception):  # a limit, or a bug in a user's code, must not hide the run itself
        changes = find_honest_settings(model)
        if not changes:
            return {}

        scenario = model.scenario.but(**changes)
        if runs_own_code or not model.involves_user_code(scenario):
            with guard_repeat(type(model), scenario):
                honest_model = type(model)(scenario, rng=model.seed, record=())
                while honest_model.running and (has_ended or honest_model.clock < step):
                    if thread_time() > deadline or (cancelled and cancelled.is_set()):
                        return {}
                    assert has_network(honest_model)
                    DEALING_STEPS.require((honest_model.clock + 1) * honest_model.network.n)
                    honest_model.step()
            return _collect_results(honest_model)
    return {}


def build_tiles(model: AgreementModel, usual: dict[str, float] | None = None) -> list[Tile]:
    """Return the title, the value and the `usual` value of each result so far; none without deals."""
    results = _collect_results(model) if model.count_deals() else {}
    usual = usual or {}

    sides = {title: title for title in _find_sides(model)}
    price = {name: heading(name.removeprefix("issue_")) for name in find_price_column(results)}
    titles = _TITLES | price | sides
    if "traitors" not in results:
        del titles["honest"]
        titles |= sides or {"honest": "Gain per party"}

    shown = []
    for name, title in titles.items():
        if name not in results or (name == "stolen" and not results[name]):
            continue
        write = share if name in _SHARES else number
        shown.append(Tile(title, write(results[name], short=True), write(usual.get(name, nan), short=True)))
    return shown


def describe_tiles(model: AgreementModel, shown: list[Tile]) -> str:
    """Return a sentence about the deals, and one about the other tiles."""
    results = ", ".join(_describe_tile(tile) for tile in shown if not tile.title.startswith("Deals"))
    first = shown[0]
    if first.title != _TITLES["kept"]:
        return f"If the schedule of step {model.clock} were delivered: {results}."

    deals = str(model.count_deals())
    if model.running:
        deals = deals.replace("no deal", "no deal yet")
    if first.usual not in ("", first.value):
        deals += f" (without lies: {first.usual} kept)"

    text = f"By step {model.clock}, {deals}."
    if results:
        text += f" {results[0].upper()}{results[1:]}."
    return text


def _describe_tile(tile: Tile) -> str:
    text = f"{_introduce_value(tile.title)} {tile.value}"
    return text if tile.usual in ("", tile.value) else f"{text} instead of {tile.usual}"


def _introduce_value(title: str) -> str:
    """Return the words before the value of a tile. Names keep their capitals, and a verb separates two numbers."""
    party = title.removeprefix("Gain of ")
    return title[0].lower() + title[1:] if party == title else f"{party} gains"


def _find_sides(model: AgreementModel) -> dict[str, list[int]]:
    """Return the nodes of each role of a negotiation, or else each party, by the title of their gain.

    The result is empty if there are too many, or if the gains of honest parties and liars already show the split.
    """
    if not _has_sides(model) or (model.network.n, len(model.traitors)) == (2, 1):
        return {}
    sides: dict[str, list[int]] = {}
    for node, name in enumerate(model.node_roles or map(party_name, model.network.node_labels)):
        sides.setdefault(name, []).append(node)
    if len(sides) > _MAX_SIDES:
        return {}
    return {f"Gain {'of' if len(nodes) == 1 else 'per'} {name}": nodes for name, nodes in sides.items()}


def _select_meaningful_results(row: Mapping[str, Any], *, has_sessions: bool) -> dict[str, Any]:
    """Return the results that have a tile, except those that would mislead in this run."""
    hidden = {
        "efficiency": has_sessions,  # it would leave out sessions without a deal
        "welfare": "proposer_share" not in row,  # it would be no share of one dollar
        "excess_cost": "excess_cost" in row and row.get("mismatch", 0) < -0.05,  # a shortage is no saving
    }
    return {
        name: row[name]
        for name in (*_TITLES, *find_price_column(row))
        if name in row and not hidden.get(name)
    }


def _collect_results(model: AgreementModel) -> dict[str, float]:
    """Return the results by the keys of `_TITLES` and `_find_sides`, and the price. Most are columns of `runs`."""
    counts = model.count_deals()
    assert counts is not None
    row = {} if counts.sessions and model.running else model.outcome()  # open sessions have no efficiency

    found = _select_meaningful_results(row, has_sessions=bool(counts.sessions))
    if not (model.running and "excess_cost" in row):  # the only deal of a dispatch is its final schedule
        found |= counts._asdict()

    if _has_gains(model):
        gains = model.gains()
        sides = {"honest": [*model.honest], "traitors": [*model.traitors]} | _find_sides(model)
        found |= {name: gains[nodes].mean() for name, nodes in sides.items() if len(nodes)}
        if not _SHARES.keys() & model.outcomes.keys() and (predicted := model.dues().sum()) > 1e-9:
            found["due"] = round(gains.sum() / predicted, 3)
    return {key: round(value, 6) for key, value in found.items() if value is not None and isfinite(value)}
