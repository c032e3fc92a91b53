"""The frame of answers. Runs share their records, so a repetition of each run shows which answers it used."""

from collections.abc import Callable
from contextlib import suppress
from logging import getLogger
from typing import Any

lazy import pandas as pd

from ...agents.language.asking import only_records
from ...agents.language.records import Usage
from ...core.errors import InputError
from ...core.side_effects import SideEffectError, forbid_side_effects

__all__ = ["build_answers_frame"]

_NUMERIC_DTYPES = {"run": "int64", "party": "Int64", "tokens": "int64"}
_COLUMNS = (
    "run",
    "party",
    "model",
    "reported_model",
    "rules",
    "question",
    "answer",
    "reasoning",
    "outcome",
    "tokens",
)


def build_answers_frame(runs: pd.DataFrame, repetition: Callable[[int], Callable[[], Any]]) -> pd.DataFrame:
    """Return one row for each answer that a party got in a run. `repetition` returns a function that repeats a run."""
    if "requests" not in runs.columns or "invalid_answers" not in runs.columns:
        raise InputError("these runs have no answers, because they have no language model and no person")
    rows = []
    differing_runs = []
    stops: list[SideEffectError] = []
    for run, status, requests in runs[["run", "status", "requests"]].itertuples(index=False):
        has_asked_nothing = status == "ok" and pd.isna(requests)
        if status in ("timeout", "crashed") or has_asked_nothing:
            continue
        repeat = repetition(run)
        # `usage` collects the answers that the repetition uses, and `only_records` allows only recorded answers.
        # A failed run fails again. Its error is ignored, and its answers until then count.
        with Usage() as usage, only_records("the frame of answers asks no server"), suppress(Exception):
            try:
                with forbid_side_effects():
                    repeat()
            except SideEffectError as error:
                stops.append(error)
        rows += [{"run": run, **answer} for answer in usage.dialogue]
        if pd.notna(requests) and requests != len(usage.answers):
            differing_runs.append(run)
    if differing_runs and stops:
        getLogger(__name__).warning(
            "the frame of answers lacks the later answers of %d runs; for them, %s",
            len(differing_runs),
            stops[0],
        )
    elif differing_runs:
        getLogger(__name__).warning(
            "the frame of answers is not that of the recorded runs for %d runs, because their repetitions used other "
            "answers; accord replay shows the reason, for example for run %d",
            len(differing_runs),
            differing_runs[0],
        )
    return pd.DataFrame(rows, columns=list(_COLUMNS)).astype(_NUMERIC_DTYPES)
