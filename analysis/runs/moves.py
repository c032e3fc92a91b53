"""The sentences on a society that has changed conducts: which of them acted, and how many agents were traitors."""

import shlex
from collections.abc import Callable, Iterable

import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.frames.outcomes import marks
from ...experiments.user_code.file_paths import without_folders
from ...models.society.moves import list_acting_conducts, mark_runs_with_moves
from ..labels import join_names, plural

__all__ = [
    "are_all_conducts_changed",
    "describe_moves",
    "was_conduct_replaced",
    "write_move_sentence",
]


def are_all_conducts_changed(runs: pd.DataFrame) -> bool:
    """Return whether the model has changed a conduct in each run with traitors, so that the setting describes none."""
    has_moves = mark_runs_with_moves(runs)
    return bool(has_moves.any()) and not _mark_runs_with_traitors(runs)[~has_moves].any()


def was_conduct_replaced(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a conduct, such as "bluff", never acted, in runs that all had their conducts changed."""
    if not are_all_conducts_changed(runs):
        return False
    singles = [single for conduct in list_acting_conducts(runs) for single in conduct.split(" + ")]
    return all(single.partition("(")[0] != name for single in singles)


def describe_moves(runs: pd.DataFrame, write_conduct: Callable[[str], str] = "`{}`".format) -> str:
    """Return the sentences for some runs; empty if the model has changed no conduct."""
    moved = runs[mark_runs_with_moves(runs)]
    if moved.empty:
        return ""
    scope = "" if are_all_conducts_changed(runs) else f" in {len(moved):,} of {plural(len(runs), 'run')}"
    conducts = [write_conduct(without_folders(conduct)) for conduct in list_acting_conducts(moved)]
    acting = join_names(conducts) if conducts else "no conduct"

    traitor_counts = moved["traitor_nodes"].map(lambda cell: len(shlex.split(cell)))
    where = "In these runs, " if scope else ""
    moves = write_move_sentence(f"{acting} acted", scope=scope)
    traitors = f"{_write_range(traitor_counts)} agents were traitors"
    if set(traitor_counts) == {1}:
        traitors = "1 agent was a traitor"
    return f"{moves} {where}{traitors} at some time, and only the others count as honest."


def write_move_sentence(consequence: str, *, scope: str = "", is_running: bool = False) -> str:
    """Return the sentence that a model has changed conducts or added traitors, with a clause on what followed."""
    verb = "has set" if is_running else "set"
    return f"The model {verb} the conduct of agents{scope}, and {consequence}."


def _mark_runs_with_traitors(runs: pd.DataFrame) -> BoolSeries:
    return marks(runs["traitor_nodes"].fillna("") != "")


def _write_range(counts: Iterable[float]) -> str:
    distinct = {*map(int, counts)}
    return " to ".join(f"{end:,}" for end in sorted({min(distinct), max(distinct)}))
