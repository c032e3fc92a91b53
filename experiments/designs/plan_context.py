"""What accompanies a plan without affecting its runs: its origin and its history in folders."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NotRequired, TypedDict

from .reach import Reach
lazy from ..user_code.read_values import ReadValues

__all__ = ["FolderHistory", "Origin", "Variants"]

# A dataclass evaluates its hints, which would import this class at once.
type _ReadValues = ReadValues


class Variants(TypedDict):
    """How the points of a sweep that `Result.tolerance` has planned belong to those of the user's sweep."""

    of: list[int]
    """The original point of each variant. The variants are the last points."""
    unchanged: list[int]
    """The points whose runs the user's sweep already has."""
    factors: NotRequired[list[str]]
    """The factors whose standard levels the variants have."""


@dataclass(frozen=True)
class Origin:
    """What notes and reports say about the arguments from which a plan was built."""

    reach: Reach = field(default_factory=Reach)
    """The factors with a dot that miss some levels."""
    wording: Mapping[str, Any] = field(default_factory=dict)
    """The user's words for the levels, from `build_wording`."""
    asks_for_attacks: bool = False
    """Whether the user typed ``conduct="byzantine"``."""
    later_attacks: tuple[str, ...] = ()
    """Those of `LATER_ATTACKS` that this word has added, and that the user has not listed."""
    is_restored: bool = False
    """Whether the levels come from a folder, and not from the user's call."""
    variants: Variants | None = None
    """Set if `Result.tolerance` has built the plan."""


@dataclass(frozen=True)
class FolderHistory:
    """The folders that a plan has opened, and what it has found in the user's code."""

    opened: set[str] = field(default_factory=set)
    """The folders to which the plan has written, for example in an earlier round."""
    searches: dict[int, _ReadValues] = field(default_factory=dict)
    """The search of the user's code that `Plan.search_code_once` keeps, by the id of the design."""
