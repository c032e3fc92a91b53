"""The lines for the methods section of a paper: which runs were made, and with which command and versions.

The facts come from ``manifest.json`` in the results folder, whose entry "plan" has the arguments of the sweep. A point
of a sweep is one combination of levels, and a replicate is one run at a point.

The points usually form a full grid. In a design that is `side_by_side`, the levels are *matched* in order instead, as
`zip` does: the levels [1, 2] and ["a", "b"] give only the points (1, "a") and (2, "b").
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

import pandas as pd

from ...experiments.designs.level_forms import level_to_label
from ...experiments.storage.manifest import get_stored_files
from ...experiments.user_code.file_paths import without_folders
from ...experiments.user_code.origins import DECISIVE, describe_differing_versions
from ...experiments.user_code.provenance import fingerprint_accord_code
from ..labels import number, plural, range_of
from ..runs.replicates import describe_replicates
from ..runs.stored_scenarios import list_price_ranges
from ..statistics import by_factor
from ..vocabulary.factor_labels import define_named_levels, factor_labels
from .escaping import escape_markdown, format_code
from .repeat_commands import describe_commands
from .tables import format_markdown_table
lazy from ...experiments.result import Result

__all__ = [
    "describe_changed_code",
    "describe_design",
    "describe_provenance",
    "describe_random_numbers",
    "tabulate_factors",
]

_MAX_PRICE_RANGES = 3  # largest number of price ranges that a report names


def describe_design(result: Result) -> Iterator[str]:
    """Yield the lines that say which runs were made: their number, model, levels, replicates and seed."""
    yield from _describe_run_counts(result)
    yield ""

    if result.factors:
        yield from format_markdown_table(tabulate_factors(result))
    yield ""

    networks = result.manifest["plan"].get("networks")  # a manifest can lack this entry
    if networks:
        descriptions = [*map(without_folders, networks)]
        yield from format_markdown_table(
            pd.DataFrame({"your files and networks, as they were read": descriptions})
        )
        yield ""

    yield from _describe_price_ranges(result)
    yield (
        f"{describe_random_numbers(result)} Parameters that are not named here "
        "have their defaults; `manifest.json` lists them."
    )


def _describe_run_counts(result: Result) -> Iterator[str]:
    plan = result.manifest["plan"]
    counts = result.counts
    counts_by_status = ", ".join(f"{count:,} {status}" for status, count in counts.items())
    points = _describe_points(result)
    seeds = f"seed {plan['seed']}"
    if "listed_seeds" in plan:
        seeds = f"the seeds {', '.join(map(str, plan['listed_seeds']))}"
    yield (
        f"{plural(sum(counts.values()), 'run')} ({counts_by_status}) of the model {format_code(plan['model_name'])}: "
        f"{points}, with {describe_replicates(result)} each and {seeds}."
    )

    stopping_rule = result.manifest.get("until")
    if stopping_rule:
        widths = ", ".join(
            f"{format_code(name)}: {width:g}" for name, width in stopping_rule["widths"].items()
        )
        yield (
            "Replicates were added until the 95 % intervals of these means were narrow enough, or until there were "
            f"{stopping_rule['most']:,} replicates ({widths})."
        )


def _describe_price_ranges(result: Result) -> Iterator[str]:
    ranges = list_price_ranges(result.runs)
    if not ranges:
        return
    shown = ranges[:_MAX_PRICE_RANGES]
    if len(ranges) > _MAX_PRICE_RANGES:
        shown.append(f"and at least {plural(len(ranges) - _MAX_PRICE_RANGES, 'other range')}")
    yield (
        f"The runs permit {escape_markdown('; '.join(shown))}. "
        "Results can depend on the price range and the tick size."
    )
    yield ""


def _describe_points(result: Result) -> str:
    """Return words that say how the levels were combined: as a full grid, or matched in order."""
    plan = result.manifest["plan"]
    points = "every combination of the levels below"
    if _has_few_matched_points(result):
        points = "the levels below, matched in order (first with first, and so on)"
    elif plan.get("side_by_side"):
        points = f"{plural(len(result.design), 'point')}, each with one level of every factor below"
    if plan.get("where"):
        points += f" for which {format_code(plan['where'])}"
    # the level of a control run is the last one of its factor
    controls = [
        format_code(f"{factor}={level_to_label(result.factors[factor][-1])}")
        for factor in result.design.control
    ]
    if controls:
        points += f", each with a control run at {' and '.join(controls)}"
    return points


def describe_random_numbers(result: Result) -> str:
    """Return a sentence that says which runs use the same random numbers."""
    if result.design.block > 1:
        return f"Each block of {result.design.block} consecutive points has its own random numbers."
    if result.design.own_seeds and result.design.control:
        return "Points of the sample share their random numbers only if they have the same control run."
    if result.design.own_seeds:
        return "Each point of the sample has its own random numbers."
    return "Replicate k uses the same random numbers at every setting."


def _has_few_matched_points(result: Result) -> bool:
    """Return whether the levels are matched in order, and the points are few enough to list the levels of each one."""
    if not result.design.side_by_side:
        return False
    levels_at_each_point = result.design.repeat_levels().levels
    point_count = max(map(len, levels_at_each_point.values()), default=1)
    return point_count <= by_factor.MAX_LISTED_LEVELS


def tabulate_factors(result: Result) -> pd.DataFrame:
    """Return a table with a row for each factor, which lists its levels."""
    files = get_stored_files(result.folder, result.manifest)
    levels_by_factor = result.factors
    if _has_few_matched_points(result):
        # readers match the levels by position, so a level is repeated for each point that has it
        levels_at_each_point = dict(result.design.repeat_levels().levels)
        levels_by_factor = files.shown(levels_at_each_point)  # with file names instead of absolute paths

    texts = [_format_levels(result, factor, levels) for factor, levels in levels_by_factor.items()]
    return pd.DataFrame({"factor": list(levels_by_factor), "levels": texts})


def _format_levels(result: Result, factor: str, levels: Sequence[Any]) -> str:
    """Return the labels of the levels with the meaning of each name, or only the range of many sampled numbers."""
    definitions = define_named_levels(result, factor)
    if result.design.side_by_side and by_factor.are_many_numbers(levels) and not definitions:
        return range_of(levels)
    label_by_text = {str(level): label for level, label in factor_labels(result, factor).items()}
    texts = [str(level) for level in levels]
    # given a string, `number` shortens "2.0" to "2", but does not round
    labels = [label_by_text.get(text) or number(text) for text in texts]
    return ", ".join(_format_level(label, definitions.get(label, label)) for label in labels)


def _format_level(label: str, definition: str) -> str:
    if definition == label:
        return format_code(label)
    return f"{format_code(label)} = {format_code(definition)}"


def describe_provenance(result: Result, *, of_question: bool = False) -> Iterator[str]:
    """Yield the lines that say which command and which versions made the runs.

    Pass `of_question` if the sweep is only one step of a larger analysis, such as the search of `accord attack`.
    """
    yield from describe_commands(result, of_question=of_question)
    yield ""
    yield from _describe_versions(result)


def _list_working_sessions(result: Result) -> list[dict[str, Any]]:
    """Return the sessions that made runs, or all sessions if none did.

    A session is the record of one process that started or resumed the sweep.
    """
    with_runs = [session for session in result.sessions if session["runs"]]
    return with_runs or result.sessions


def _describe_versions(result: Result) -> Iterator[str]:
    """Yield the software versions. If they differ between the sessions, count the runs of each."""
    sessions = _list_working_sessions(result)
    # one text for each session, such as ["numpy 2.4.6", "numpy 2.5.0"]
    differences = describe_differing_versions(sessions)
    run_counts: Counter[str] = Counter()
    for session, made_with in zip(sessions, differences, strict=True):
        run_ranges = session["runs"]  # such as [[0, 9], [20, 29]]
        run_counts[made_with] += sum(last - first + 1 for first, last in run_ranges)

    if len(run_counts) > 1:
        parts = "; ".join(f"{plural(runs, 'run')} with {made_with}" for made_with, runs in run_counts.items())
        yield f"**Different software versions computed the runs in this folder:** {parts}."
    else:
        git_state = sessions[0]["git"]
        versions = sessions[0]["versions"]
        if git_state:
            dirty = ", with uncommitted changes" if git_state["dirty"] else ""
            yield f"accord was at commit `{git_state['commit']}`{dirty}."
        # only the packages that can change the numbers
        yield f"Versions: {', '.join(f'{name} {versions[name]}' for name in DECISIVE)}."
    yield "The same versions give the same numbers, even with another number of workers or after an interruption."


def describe_changed_code(result: Result) -> Iterator[str]:
    """Yield a warning if the code of accord has changed since the runs were made."""
    sessions = _list_working_sessions(result)
    if any(session["code"]["accord"] != fingerprint_accord_code() for session in sessions):
        yield ""
        yield (
            "**The code has changed since these runs were made.** To compute some predictions, networks and "
            "trajectories, this report repeats runs with the new code. The repeated runs may not match the recorded "
            "ones. To get a consistent report, run the study again in another folder."
        )
