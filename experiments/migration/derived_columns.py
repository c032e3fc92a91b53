"""Keep the derived columns of old folders as their versions showed them, because papers may quote these frames.

Summaries and figures derive these columns again, and so follow today's rules.
"""

lazy import pandas as pd

from ...core.frame_types import BoolSeries
from ...core.protocol_bounds import AGENTS_WITHOUT_PROOF, PROTOCOL_WITHOUT_PROOF
from ...models.messages.abandoned_runs import mark_abandoned_runs
from ..frames.outcomes import find_quantity, has_lost_quorum, is_cut, marks
from ..frames.verdict_reader import is_blocked

__all__ = ["restore_derived_columns"]

_LAST_REVISION_WITH_OPEN_ANSWERS = 2
_LAST_REVISION_WITH_SCORES_BY_THEORY = 7


def restore_derived_columns(runs: pd.DataFrame, revision: int) -> pd.DataFrame:
    """Return the runs with the derived values that a folder of this revision had."""
    if revision <= _LAST_REVISION_WITH_OPEN_ANSWERS:
        runs = _reopen_answers(runs)
    if revision <= _LAST_REVISION_WITH_SCORES_BY_THEORY:
        runs = _reopen_termination(_score_refusals(runs))
    return runs


def _reopen_answers(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with `all_answered` missing in every cut run with open commands, even after a lost quorum."""
    if not {"all_answered", "quorum_lost"} <= {*runs.columns}:
        return runs
    was_open = is_cut(runs) & has_lost_quorum(runs) & (runs["all_answered"] == 0)
    return runs.assign(all_answered=runs["all_answered"].mask(was_open))


def _reopen_termination(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with `termination_held` missing in the blocked runs in which nothing guaranteed termination."""
    if "termination_held" not in runs.columns:
        return runs
    was_open = is_blocked(runs) & runs["termination"].isin(["inconclusive"])
    return runs.assign(termination_held=runs["termination_held"].mask(was_open))


def _score_refusals(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with the former scores of those in which nobody followed a faulty sender.

    `succeeded` said whether such a run was within the bounds. The other scores followed the stored column `vacuous`.
    """
    is_abandoned = mark_abandoned_runs(runs)
    if not is_abandoned.any():
        return runs

    restored = {}
    for name in runs.columns:
        quantity = find_quantity(runs, name)
        if quantity is None:
            continue
        if quantity.properties:
            was_untested = marks(runs["vacuous"].str.contains(rf"\b{quantity.properties[0]}\b"))
            former = pd.Series(1.0, index=runs.index).mask(was_untested)
            has_held = runs[list(quantity.properties)].isin(["held"]).all(axis=1)
            restored[name] = runs[name].mask(is_abandoned & has_held, former)
        elif name == "succeeded":
            restored[name] = runs[name].fillna(_mark_runs_within_bounds(runs)[is_abandoned].astype(float))
    return runs.assign(**restored)


def _mark_runs_within_bounds(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs that a proof covers, or that lack nothing but a proof."""
    if "uncovered" not in runs.columns:
        return marks(runs["covered"])
    lacks_proof = runs["uncovered"].str.endswith((AGENTS_WITHOUT_PROOF, PROTOCOL_WITHOUT_PROOF))
    return marks(runs["covered"]) | marks(lacks_proof)
