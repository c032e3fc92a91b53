"""The results of a run with deals, as tiles and in words, compared with the same run without lies.

A tile is a small box with one result. For example, ``Tile("Deals kept", value="7", usual="9")`` says that 7 deals were
kept, and 9 in the run without lies. `build_tiles` formats the numbers, and `describe_tiles` turns them into sentences.
"""

from collections.abc import Mapping
from math import nan
from typing import NamedTuple

from ...models.agreement import AgreementModel
from ...models.records import find_price_column
from ..labels import heading, number, share
from .deal_numbers import SHARE_TITLES, TITLES, collect_deal_numbers, find_sides

__all__ = ["Tile", "build_tiles", "describe_tiles"]


class Tile(NamedTuple):
    """One result as texts. `usual` is its value without lies, or empty if this is unknown."""

    title: str
    value: str
    usual: str


def build_tiles(model: AgreementModel, usual: dict[str, float] | None = None) -> list[Tile]:
    """Return a tile for each result so far; none for a model without deals. `usual` has the results without lies."""
    results = collect_deal_numbers(model) if model.count_deals() else {}
    usual = usual or {}

    tiles = []
    for name, title in _choose_titles(model, results).items():
        if name not in results:
            continue
        if name == "stolen" and results[name] == 0:  # theft gets a tile only if it occurred
            continue
        format_value = share if name in SHARE_TITLES else number
        value = format_value(results[name], short=True)
        usual_value = format_value(usual.get(name, nan), short=True)
        tiles.append(Tile(title, value, usual_value))
    return tiles


def _choose_titles(model: AgreementModel, results: Mapping[str, float]) -> dict[str, str]:
    """Map the names of the results to the titles of their tiles, in the order of display."""
    side_titles = {title: title for title in find_sides(model)}  # such as "Gain per buyer"
    price_titles = {name: heading(name.removeprefix("issue_")) for name in find_price_column(results)}
    titles = TITLES | price_titles | side_titles

    # Without liars, "Gain per honest party" covers everybody. The gains of the sides replace it, if there are any.
    is_everybody_honest = "traitors" not in results
    if is_everybody_honest:
        del titles["honest"]
        if not side_titles:
            titles["honest"] = "Gain per party"  # now the last tile
    return titles


def describe_tiles(model: AgreementModel, shown: list[Tile]) -> str:
    """Return a sentence about the deals, and one about the other tiles."""
    other_tiles = ", ".join(_describe_tile(tile) for tile in shown if not tile.title.startswith("Deals"))
    first = shown[0]
    if first.title != TITLES["kept"]:
        # power plants that still negotiate their output have a provisional schedule, but no deal yet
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
    """Return a tile as a part of a sentence.

    >>> _describe_tile(Tile("Gain of Ann", value="7", usual="9"))
    'Ann gains 7 instead of 9'
    """
    text = f"{_introduce_value(tile.title)} {tile.value}"
    return text if tile.usual in ("", tile.value) else f"{text} instead of {tile.usual}"


def _introduce_value(title: str) -> str:
    """Return the words before the value of a tile.

    "Excess cost" becomes "excess cost", and "Gain of Ann" becomes "Ann gains".
    """
    if title.startswith("Gain of "):
        return f"{title.removeprefix('Gain of ')} gains"
    return title[0].lower() + title[1:]
