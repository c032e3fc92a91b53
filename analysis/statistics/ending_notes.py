"""The notes under a table or figure that say how many runs did not end normally, and how this affects the means.

The counts come from the columns of a summary. `failed` counts the runs that raised an error, and `cut` those that hit a
limit. A finished run can also lack a single result. Such a *gap* is "untested", "inconclusive", "unfinished" or
"missing", and is counted in a column such as `price_missing`.
"""

import pandas as pd

from ...experiments.frames.outcomes import is_property
from ...experiments.frames.summary_names import GAPS
from ...models.messages.abandoned_runs import mark_abandoned_runs
from ..labels import plural
from ..runs.quantities import quantities
from .endings import mark_ends_without_agreement, read_outcome

__all__ = [
    "RANGE_NOTE",
    "count_omitted_broadcasts",
    "describe_endings",
    "describe_gaps",
    "describe_misleading_times",
    "describe_untested_runs",
    "describe_violation_steps",
    "explain_untested_runs",
    "separate_endings",
]

RANGE_NOTE = "A range counts inconclusive runs first as failures, and then as successes."
"""The sentence that explains a share with two ends."""


def describe_endings(table: pd.DataFrame, name: str = "") -> str:
    """Return how many runs in some rows of a summary did not end normally; empty if all did.

    With a `name`, the text also counts the runs that lack this result.

    >>> table = pd.DataFrame({"runs": [30, 29], "failed": [0, 1], "cut": [22, 0], "steps_unfinished": [22, 0]})
    >>> describe_endings(table, "steps")  # doctest: +NORMALIZE_WHITESPACE
    'Of 60 runs, 1 failed, and 22 hit the step or event limit.
    Means with unfinished durations (22 runs) are lower bounds.'
    """
    return " ".join(filter(None, separate_endings(table, name)))


def separate_endings(
    table: pd.DataFrame, name: str = "", *, for_paper: bool = False, is_difference: bool = False
) -> tuple[str, str, str]:
    """Return the sentences of `describe_endings`: on the counts, on undecided runs, and on lower bounds."""
    # drop the settings, which precede `runs`, so that a setting called `cut` is not taken for the count
    results = table.loc[:, "runs":]
    counts = _count_endings(results, name)
    total = int(results["runs"].sum()) + counts.get("failed", 0)  # `runs` counts only the finished runs

    verbs = {
        "failed": "failed",
        "cut": "hit the step or event limit",
        "untested": "gave no evidence on this property" if for_paper else "did not test this",
        "inconclusive": "was inconclusive" if counts.get("inconclusive") == 1 else "were inconclusive",
        "unknown": "ended before this result was known",
        "missing": "has no value" if counts.get("missing") == 1 else "have no value",
    }
    parts = [f"{counts[ending]:,} {verb}" for ending, verb in verbs.items() if counts.get(ending)]
    listed = f"{', '.join(parts[:-1])}, and {parts[-1]}" if len(parts) > 1 else "".join(parts)
    count_sentence = f"Of {plural(total, 'run')}, {listed}." if parts else ""

    method = ""
    is_shown_as_range = f"{name}_upper" in results.columns
    if counts.get("inconclusive") and is_shown_as_range:
        method = RANGE_NOTE
    elif not for_paper and (counts.get("untested") or counts.get("inconclusive")):
        method = "Only the runs that decided it count."  # a caption names these runs instead

    bounds = ""
    if counts.get("unfinished"):
        durations = f"unfinished durations ({plural(counts['unfinished'], 'run')})"
        if is_difference:  # a difference of lower bounds is no lower bound
            bounds = f"Differences of {durations} are uncertain in both directions."
        else:
            bounds = f"Means with {durations} are lower bounds."
    return count_sentence, method, bounds


def _count_endings(results: pd.DataFrame, name: str) -> dict[str, int]:
    """Return the number of runs with each ending that has a column, as in ``{"failed": 1, "missing": 3}``."""
    # a setting `cut` keeps its name, and the count is then called `cut_runs`
    cut_column = "cut_runs" if "cut_runs" in results.columns else "cut"
    columns = {"failed": "failed", "cut": cut_column}
    columns |= {gap: f"{name}_{gap}" for gap in GAPS}
    counts = {ending: int(results[column].sum()) for ending, column in columns.items() if column in results}
    if counts.get("unfinished") and name in results:  # a setting without a mean has no lower bound
        counts["unknown"] = int(results.loc[results[name].isna(), columns["unfinished"]].sum())
        counts["unfinished"] -= counts["unknown"]
    return counts


def describe_gaps(table: pd.DataFrame, name: str) -> str:
    """Return sentences about the runs that lack a result in a summary, for a figure; empty if there are none.

    >>> describe_gaps(pd.DataFrame({"runs": [10], "cut": [8], "agreed_untested": [8]}), "agreed")
    'Of 10 runs, 8 did not test this. Only the runs that decided it count.'
    """
    # without the general counts, the text mentions only the runs that lack this result
    return describe_endings(table.drop(columns=["failed", "cut", "cut_runs"], errors="ignore"), name)


def explain_untested_runs(runs: pd.DataFrame, name: str) -> str:
    """Return a clause that says why some runs did not test a result; empty unless they abandoned a broadcast."""
    return "nobody followed the sender" if count_omitted_broadcasts(runs, name) else ""


def describe_untested_runs(runs: pd.DataFrame, name: str) -> str:
    """Return a sentence with the number of abandoned broadcasts that a result leaves out; empty if there are none."""
    count = count_omitted_broadcasts(runs, name)
    if not count:
        return ""
    share = f"{count:,} of {plural(len(runs), 'run')}"
    return f"In {share}, nobody followed the faulty sender, so delivery was not tested."


def count_omitted_broadcasts(runs: pd.DataFrame, name: str) -> int:
    """Return the number of runs that did not test a result because nobody followed a faulty sender."""
    is_abandoned = mark_abandoned_runs(runs)
    if not is_abandoned.any() or not (name in runs.columns or name in quantities):
        return 0
    # a faulty sender leaves validity untested even if everybody follows it
    if name.removesuffix("_held").endswith("validity"):
        return 0
    is_untested = read_outcome(runs, name).gaps.get("untested", False)
    return int((is_abandoned & is_untested).sum())


def describe_misleading_times(runs: pd.DataFrame, name: str, words: str = "") -> str:
    """Return a warning if the mean of a result reads as a time to success, but includes failures; usually empty.

    A figure calls the result by some `words` in place of its name.
    """
    count = int(mark_ends_without_agreement(runs, name).sum())
    if not count:
        return describe_violation_steps(runs, name, words)
    return f"The means of {words or name} include {plural(count, 'run')} that ended without agreement."


def describe_violation_steps(runs: pd.DataFrame, name: str, words: str = "") -> str:
    """Return a warning if the mean of a result such as `validity_step` includes violations; otherwise an empty text.

    Readers could take this column for the time until the property holds. But in a run that violated the property, it
    has the step of the violation. Only the means of `agreement_step` never include violations.
    """
    property_name = name.removesuffix("_step")
    if property_name in (name, "agreement") or not is_property(runs, property_name):
        return ""

    verdicts = runs.loc[runs[name].notna(), property_name]
    violated = int(verdicts.eq("violated").sum())
    if not violated:
        return ""
    return (
        f"In {violated:,} of {plural(len(verdicts), 'run')} with a value, {words or name} is the step at which "
        f"{property_name} was violated, and the means include these steps."
    )
