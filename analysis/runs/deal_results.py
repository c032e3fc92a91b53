"""The results of a run with deals, as tiles and in words, compared with the same run without lies.

A tile is a small box with one result. For example, ``Tile("Price", value="7", usual="9")`` says that the price was 7,
and 9 in the run without lies. `build_tiles` formats the numbers, and `describe_tiles` turns them into sentences.
"""

from collections.abc import Mapping
from math import nan
from typing import NamedTuple

from ...models.agreement import AgreementModel
from ...models.records import find_price_column
from ..labels import number, share
from .deal_numbers import collect_deal_numbers, find_sides, list_shares, list_titles
from .honest_repeat import HonestRepeat
from .reached_limit import name_reached_limit

__all__ = ["Tile", "build_tiles", "describe_tiles"]

# the columns that a result can have in the frame of runs, if they have another name
_COLUMNS = {"broken": "breached", "honest": "honest_gain", "traitors": "traitor_gain"}
_DEAL_COUNTS = ("kept", "broken", "unsettled")


class Tile(NamedTuple):
    """One result as texts. `usual` is its value without lies, and `column` its name in code, if these are known.

    `usual_limit` names the limit that has ended the run without lies, if one has. `note` qualifies the value.
    """

    title: str
    value: str
    usual: str = ""
    column: str = ""
    counts_deals: bool = False
    usual_limit: str = ""
    note: str = ""


def build_tiles(model: AgreementModel, repeat: HonestRepeat | None = None) -> list[Tile]:
    """Return a tile for each result so far; none for a model without deals. `repeat` is the run without lies."""
    results = collect_deal_numbers(model) if model.count_deals() else {}
    usual, usual_limit = repeat or HonestRepeat({})

    tiles = []
    for name, title in _choose_titles(model, results).items():
        if name not in results:
            continue
        if name in ("unsettled", *model.result_rules.story_losses) and results[name] == 0:
            continue
        format_value = share if name in list_shares(model) else number
        value = format_value(results[name], short=True)
        usual_value = format_value(usual.get(name, nan), short=True)
        column = _find_column(model, name)
        is_mean_price = name in find_price_column(results) and results.get("kept", 0) > 1
        note = "on average" if is_mean_price else ""
        tiles.append(Tile(title, value, usual_value, column, name in _DEAL_COUNTS, usual_limit, note))
    return tiles


def _find_column(model: AgreementModel, name: str) -> str:
    """Return the column of a result in the frame of runs; empty if it has none."""
    if name.startswith("issue_"):
        return name
    column = model.result_rules.kept_deals if name == "kept" else _COLUMNS.get(name, name)
    return column if column in model.outcomes else ""


def _choose_titles(model: AgreementModel, results: Mapping[str, float]) -> dict[str, str]:
    """Map the names of the results to the titles of their tiles, in the order of display."""
    # the gain of each side of a negotiation has its title as its name, such as "Gain per buyer"
    side_titles = {side.title: side.title for side in find_sides(model)}
    # at most one negotiated issue is the price: "issue_rent" gets the title "Agreed rent"
    price_titles = {name: f"Agreed {name.removeprefix('issue_')}" for name in find_price_column(results)}
    titles = list_titles(model) | price_titles | side_titles
    for name in list_titles(model):  # figures have the declared titles, too, but add the unit in brackets
        declared = model.outcomes.get(_find_column(model, name))
        if declared and declared.title:
            titles[name], _, _ = declared.title.partition(" (")

    # The results "honest" and "traitors" are the gains per honest party and per traitor. Without traitors, the first
    # covers everybody. The gains of the sides then replace it, or else it gets a plainer title and moves to the end.
    is_everybody_honest = "traitors" not in results
    if is_everybody_honest:
        del titles["honest"]
        if not side_titles:
            titles["honest"] = "Gain per party"
    return titles


def describe_tiles(model: AgreementModel, shown: list[Tile]) -> str:
    """Return a sentence about the deals, and one about the other tiles."""
    gainers = {side.title: side.name for side in find_sides(model) if len(side.nodes) == 1}
    other_tiles = [tile for tile in shown if not tile.counts_deals]
    other_results = ", ".join(_describe_tile(tile, gainers.get(tile.title, "")) for tile in other_tiles)
    if not shown[0].counts_deals:  # the kept deals come first if they are present
        # This happens only in the model `dispatch`, while its power plants still negotiate their output.
        # They have a provisional schedule, but no deal yet.
        return f"If the schedule of step {model.clock} were delivered: {other_results}."

    counts = model.count_deals()
    assert counts is not None, "only a model with deals has a tile that counts them"
    deals_in_words = counts.describe(is_running=model.running)
    kept_deals = shown[0]
    if _differs_without_lies(kept_deals):
        deals_in_words += f" (without lies: {kept_deals.usual} kept)"

    limit = name_reached_limit(model)
    when = f"At {limit}" if limit else f"By step {model.clock}"
    text = f"{when}, {deals_in_words}."
    if other_results:
        text += f" {other_results[0].upper()}{other_results[1:]}."
    if kept_deals.usual_limit:
        text += f" The run without lies stopped at {kept_deals.usual_limit}."
    return text


def _differs_without_lies(tile: Tile) -> bool:
    return tile.usual not in ("", tile.value)


def _describe_tile(tile: Tile, gainer: str) -> str:
    """Return a tile as a part of a sentence. `gainer` is empty unless the tile has the gain of a single party.

    >>> _describe_tile(Tile("Gain of Ann", value="7", usual="9"), gainer="Ann")
    'Ann gains 7 instead of 9'
    """
    introduction = f"{gainer} gains" if gainer else tile.title[0].lower() + tile.title[1:]
    text = f"{introduction} {tile.value}"
    return f"{text} instead of {tile.usual}" if _differs_without_lies(tile) else text
