"""What accompanies a plan without affecting its runs: its origin and its history in folders."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from .design import Design
from .reach import Reach

if TYPE_CHECKING:
    from ..user_code.read_values import ReadValues

__all__ = ["FolderHistory", "Origin"]

PlanT = TypeVar("PlanT")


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


@dataclass(frozen=True)
class FolderHistory(Generic[PlanT]):
    """The folders that a plan has opened, and the forms that it has in older folders."""

    opened: set[str] = field(default_factory=set)
    """The folders to which the plan has written, for example in an earlier round."""
    searches: "dict[int, ReadValues]" = field(default_factory=dict)
    """The search of the user's code that `Plan.search_code_once` keeps, by the id of the design."""
    build_former: Callable[[Iterable[str]], PlanT] | None = None
    """Takes `record`, and builds the same plan with `network.n` inside the levels."""
    unseated: Design | None = None
    """The design before the traitors' seats became factors; None if nothing was added."""
    sorts_sets: bool = True
    """False for a folder in which the checksums of levels depend on the order of sets."""
    build_with_original_attacks: Callable[[Iterable[str]], PlanT] | None = None
    """Takes `record`, and builds the same plan without the `later_attacks` of its origin."""
    earlier_forms: Mapping[int, Any] = field(default_factory=dict)
    """The objects that an old folder has in the place of levels, such as copies with filled caches, by their ids."""

    def list_recorded_forms(self, levels: Sequence[Any]) -> Sequence[Any]:
        """Return the objects from which the labels and the checksums of these levels are computed."""
        if not self.earlier_forms:
            return levels
        return [self.earlier_forms.get(id(level), level) for level in levels]
