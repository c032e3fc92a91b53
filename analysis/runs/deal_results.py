"""The results of a run with deals, as tiles and in words, compared with the same run without lies.

A *tile* shows one result, such as the efficiency. `repeat_without_lies` computes its *usual* value, the one
without lies. `build_tiles` puts both values side by side, and `describe_tiles` turns them into sentences.

For example, the tile ("Deals kept", "7", "9") says that 7 deals were kept, and 9 in the run without lies. A *side* is a
role or a single party whose gain has its own tile. A *session* is one of the separate talks of a negotiation.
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
_MAX_SHORTAGE = 0.05  # largest unmet demand for power, in MW, at which the excess cost is shown

# the title of each result's tile, in the order of display
_SHARE_TITLES = {
    "efficiency": "Efficiency",
    "realised_efficiency": "Efficiency",
    "welfare": "Efficiency",
    "excess_cost": "Excess cost",
    "due": "Share of predicted gains",
}
_TITLES = {
    "kept": "Deals kept",
    "broken": "Deals broken",
    **_SHARE_TITLES,
    "stolen": "Stolen",
    "honest": "Gain per honest party",
    "traitors": "Gain per liar",
}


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
    """Return the settings that make all liars honest.

    The result is empty if nobody lies, or if an outside player, a schedule or a language model steers the run.
    """
    scenario = model.scenario
    changes = dict[str, Any]()
    if _has_gains(model) and len(model.traitors) and model.scenario.conduct.lies:
        # `seats` keeps the same parties as traitors, because their number also sets the defences
        changes = {"conduct": "honest", **model.scenario.seats()}
        if model.scenario.placement.tried > 1:
            # the run chose the worst of several placements; keep it, as another could be the worst without lies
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
    """Return the results without lies at the same step, or at the end if the run has ended.

    The result is empty if the repeat fails, takes too long or is cancelled. It is also empty if there are no lies to
    remove, or if the repeat needs the user's code and `runs_own_code` is false.
    """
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
                    party_steps = (honest_model.clock + 1) * honest_model.network.n
                    DEALING_STEPS.require(party_steps)  # raises an error above the limit
                    honest_model.step()
            return _collect_results(honest_model)
    return {}


def build_tiles(model: AgreementModel, usual: dict[str, float] | None = None) -> list[Tile]:
    """Return the title, the value and the `usual` value of each result so far; none without deals."""
    results = _collect_results(model) if model.count_deals() else {}
    usual = usual or {}

    side_titles = {title: title for title in _find_sides(model)}
    price_titles = {name: heading(name.removeprefix("issue_")) for name in find_price_column(results)}
    titles = _TITLES | price_titles | side_titles
    if "traitors" not in results:
        # everybody is honest, so show the gains of the sides, or else one gain for all
        del titles["honest"]
        titles |= side_titles or {"honest": "Gain per party"}

    tiles = []
    for name, title in titles.items():
        if name not in results or (name == "stolen" and not results[name]):
            continue
        format_value = share if name in _SHARE_TITLES else number
        tiles.append(
            Tile(
                title, format_value(results[name], short=True), format_value(usual.get(name, nan), short=True)
            )
        )
    return tiles


def describe_tiles(model: AgreementModel, shown: list[Tile]) -> str:
    """Return a sentence about the deals, and one about the other tiles."""
    other_tiles = ", ".join(_describe_tile(tile) for tile in shown if not tile.title.startswith("Deals"))
    first = shown[0]
    if first.title != _TITLES["kept"]:  # a running dispatch of power has a schedule, but no deal yet
        return f"If the schedule of step {model.clock} were delivered: {other_tiles}."

    deals = str(model.count_deals())
    if model.running:
        deals = deals.replace("no deal", "no deal yet")
    if first.usual not in ("", first.value):
        deals += f" (without lies: {first.usual} kept)"

    text = f"By step {model.clock}, {deals}."
    if other_tiles:
        text += f" {other_tiles[0].upper()}{other_tiles[1:]}."
    return text


def _describe_tile(tile: Tile) -> str:
    text = f"{_introduce_value(tile.title)} {tile.value}"
    return text if tile.usual in ("", tile.value) else f"{text} instead of {tile.usual}"


def _introduce_value(title: str) -> str:
    """Return the words before the value of a tile.

    "Excess cost" becomes "excess cost", and "Gain of Ann" becomes "Ann gains".
    """
    if title.startswith("Gain of "):
        return f"{title.removeprefix('Gain of ')} gains"
    return title[0].lower() + title[1:]


def _find_sides(model: AgreementModel) -> dict[str, list[int]]:
    """Return the nodes of each role of a negotiation, or else each party, by the title of their gain.

    The result is empty if there are too many, or just one honest party and one liar, who already have tiles.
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
    has_shortage = "excess_cost" in row and row.get("mismatch", 0) < -_MAX_SHORTAGE
    hidden = {
        "efficiency": has_sessions,  # it would leave out sessions without a deal
        "welfare": "proposer_share" not in row,  # it is a share only where a legislature divides one dollar
        "excess_cost": has_shortage,  # producing too little power would look like a saving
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

    results = _select_meaningful_results(row, has_sessions=bool(counts.sessions))
    is_running_dispatch = model.running and "excess_cost" in row
    if not is_running_dispatch:  # the only deal of a dispatch is its final schedule
        results |= counts._asdict()

    if _has_gains(model):
        gains = model.gains()
        nodes_by_group = {"honest": [*model.honest], "traitors": [*model.traitors]} | _find_sides(model)
        results |= {name: gains[nodes].mean() for name, nodes in nodes_by_group.items() if len(nodes)}
        records_share = bool(_SHARE_TITLES.keys() & model.outcomes.keys())
        if not records_share and (predicted_gains := model.dues().sum()) > 1e-9:
            results["due"] = round(gains.sum() / predicted_gains, 3)
    return {key: round(value, 6) for key, value in results.items() if value is not None and isfinite(value)}
