"""The lines for the methods section of a paper: which runs were made, and with which command and versions.

The *manifest* of a results folder has the *plan*: the arguments of the sweep. A *point* is one combination of levels,
and a *replicate* is one of its runs. In a plan that is `side_by_side`, the levels are matched in order instead of being
crossed. With `until`, replicates were added until the intervals were narrow enough. A *session* is one call that worked
on the folder, so a resumed sweep has several. A *sample* is a sweep whose points were drawn.
"""

import math
import re
import shlex
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from ...core.shell import format_shell_command
from ...experiments.designs.levels import level_to_label
from ...experiments.folders.identities import get_seed_argument
from ...experiments.folders.manifest import get_stored_files
from ...experiments.user_code.origins import DECISIVE, describe_differing_versions
from ...experiments.user_code.provenance import is_launcher
from ...experiments.user_code.stored_files import without_folders
from ..labels import number, plural, range_of
from ..runs.stored_scenarios import list_price_ranges
from ..statistics import by_factor
from ..sweep_plots.factor_labels import factor_labels
from .plain_text import code, code_block, escaped
from .tables import markdown

if TYPE_CHECKING:
    from ...experiments.result import Result

__all__ = ["describe_random_numbers", "describe_replicates", "design", "provenance", "tabulate_factors"]

_MAX_PRICE_RANGES = 3  # largest number of price ranges that a report names


def design(result: "Result") -> Iterator[str]:
    """Yield the lines that say which runs were made: their number, model, levels, replicates and seed."""
    plan = result.manifest["plan"]
    counts = result.counts
    counts_by_status = ", ".join(f"{count:,} {status}" for status, count in counts.items())
    points = _describe_points(result)
    seeds = f"seed {plan['seed']}"
    if "listed_seeds" in plan:
        seeds = f"the seeds {', '.join(map(str, plan['listed_seeds']))}"
    yield (
        f"{plural(sum(counts.values()), 'run')} ({counts_by_status}) of the model {code(plan['model_name'])}: "
        f"{points}, with {describe_replicates(result)} each and {seeds}."
    )
    until = result.manifest.get("until")
    if until:
        widths = ", ".join(f"{code(name)}: {width:g}" for name, width in until["widths"].items())
        yield (
            "Replicates were added until the 95 % intervals of these means were narrow enough, or until there were "
            f"{until['most']:,} replicates ({widths})."
        )
    yield ""

    if result.factors:
        yield from markdown(tabulate_factors(result))
    yield ""

    networks = plan.get("networks")  # folders of earlier versions have no such entry
    if networks:
        descriptions = [*map(without_folders, networks)]
        yield from markdown(pd.DataFrame({"your files and networks, as they were read": descriptions}))
        yield ""

    if ranges := list_price_ranges(result.runs):
        shown = ranges[:_MAX_PRICE_RANGES]
        if len(ranges) > _MAX_PRICE_RANGES:
            shown.append(f"and at least {plural(len(ranges) - _MAX_PRICE_RANGES, 'other range')}")
        yield f"The runs permit {escaped('; '.join(shown))}. Results can depend on the price range and the tick size."
        yield ""
    yield (
        f"{describe_random_numbers(result)} Parameters that are not named here "
        "have their defaults; `manifest.json` lists them."
    )


def _describe_points(result: "Result") -> str:
    """Return words that say how the levels were combined."""
    plan = result.manifest["plan"]
    points = "every combination of the levels below"
    if _has_few_matched_points(result):
        points = "the levels below, matched in order (first with first, and so on)"
    elif plan.get("side_by_side"):
        points = f"{plural(len(result.design), 'point')}, each with one level of every factor below"
    if plan.get("where"):
        points += f" for which {code(plan['where'])}"
    # the level of a control run is the last one of its factor
    controls = [
        code(f"{factor}={level_to_label(result.factors[factor][-1])}") for factor in result.design.control
    ]
    if controls:
        points += f", each with a control run at {' and '.join(controls)}"
    return points


def describe_random_numbers(result: "Result") -> str:
    """Return a sentence that says which runs use the same random numbers."""
    if result.design.block > 1:
        return f"Each block of {result.design.block} consecutive points has its own random numbers."
    if result.design.own_seeds:
        return "Each point of the sample has its own random numbers."
    return "Replicate k uses the same random numbers at every setting."


def describe_replicates(result: "Result") -> str:
    """Return the number of replicates at a point, in words. Points can have different numbers of them."""
    # "needed" has a count for each point
    counts = result.manifest.get("needed") or [result.manifest["plan"]["replicates"]]
    range_start = f"{min(counts):,} to " if min(counts) < max(counts) else ""
    return range_start + plural(max(counts), "replicate")


def _has_few_matched_points(result: "Result") -> bool:
    """Return whether the levels are matched in order, and the points are few enough to list the levels of each one."""
    return (
        result.design.side_by_side
        and max(map(len, result.design.repeat_levels().levels.values()), default=1) <= by_factor.MOST
    )


def tabulate_factors(result: "Result") -> pd.DataFrame:
    """Return a table of the factors, with a text that lists all levels. Many numbers of a sample become a range."""
    rows = {}
    files = get_stored_files(result.folder, result.manifest)
    listed = (
        files.shown(dict(result.design.repeat_levels().levels))
        if _has_few_matched_points(result)
        else result.factors
    )
    for factor, levels in listed.items():
        if result.design.side_by_side and by_factor.are_many_numbers(levels):
            rows[factor] = range_of(levels)
        else:
            texts = {str(level): text for level, text in factor_labels(result, factor).items()}
            rows[factor] = ", ".join(code(texts.get(str(level)) or number(str(level))) for level in levels)
    return pd.DataFrame({"factor": list(rows), "levels": list(rows.values())})


def provenance(result: "Result", *, of_question: bool = False) -> Iterator[str]:
    """Yield the lines that say which command and which versions made the runs.

    With `of_question`, the sweep is only a part of an answer, such as that of `accord attack`.
    """
    yield from _describe_commands(result, of_question)
    yield ""

    yield from _describe_versions(result)


def _describe_versions(result: "Result") -> Iterator[str]:
    """Yield the software versions. If they differ between the sessions, count the runs of each."""
    sessions = [session for session in result.sessions if session["runs"]]
    sessions = sessions or result.sessions
    counts: dict[str, int] = {}
    for session, made_with in zip(sessions, describe_differing_versions(sessions), strict=True):
        run_count = sum(last - first + 1 for first, last in session["runs"])
        counts[made_with] = counts.get(made_with, 0) + run_count

    if len(counts) > 1:
        parts = "; ".join(f"{plural(runs, 'run')} with {made_with}" for made_with, runs in counts.items())
        yield f"**Different software versions computed the runs in this folder:** {parts}."
    else:
        commit, versions = sessions[0]["git"], sessions[0]["versions"]
        if commit:
            dirty = ", with uncommitted changes" if commit["dirty"] else ""
            yield f"accord was at commit `{commit['commit']}`{dirty}."
        yield f"Versions: {', '.join(f'{name} {versions[name]}' for name in DECISIVE)}."
    yield "The same versions give the same numbers, even with another number of workers or after an interruption."


def _describe_commands(result: "Result", of_question: bool) -> Iterator[str]:
    """Yield the lines that repeat all runs of a folder.

    A folder accepts only its own sweep or a larger one. The last command that names a sweep therefore covers all runs,
    except with `until`.
    """
    is_part = bool(result.manifest.get("part"))
    calls = [
        (_split_command(session["command"], is_part), bool(session["runs"])) for session in result.sessions
    ]
    calls = [(words, has_runs) for words, has_runs in calls if _find_subcommand(words) != "resume"]

    # list each command that made runs once, and end with the last command
    last_command = calls[-1][0] if calls else ("python",)
    commands_with_runs = [words for words, has_runs in calls if has_runs]
    distinct_commands = [words for words in dict.fromkeys(commands_with_runs) if words != last_command]
    distinct_commands.append(last_command)

    if _find_subcommand(last_command):
        # `until` keeps the replicates of earlier commands, even if it needs fewer
        needs_all_commands = "until" in result.manifest and all(
            _find_subcommand(words) for words in distinct_commands
        )
        if needs_all_commands and len(distinct_commands) > 1:
            yield from ("These commands made the runs. Run them in this order, with a new folder:", "")
        commands = distinct_commands if needs_all_commands else [last_command]
        yield code_block("\n".join(format_shell_command(*words) for words in commands))
    elif is_launcher(last_command[0]) or (len(distinct_commands) > 1 and not of_question):
        yield from _describe_repetition(result)  # a script may have only resumed the sweep of another program
    else:
        yield code_block(format_shell_command(*last_command))


def _split_command(line: str, is_part: bool) -> tuple[str, ...]:
    """Return the words of a recorded command. Drop `--overwrite`, which does not affect the results.

    Keep `--part` and its value only with `is_part`, which means that the folder has only a part of the sweep.

    >>> _split_command("/bin/accord sweep chain --part 1/2 --overwrite --seed 3", False)
    ('accord', 'sweep', 'chain', '--seed', '3')
    """
    program, *arguments = shlex.split(line)
    kept = []
    for before, word in pairwise(["", *arguments]):
        selects_part = "--part" in (before, word.partition("=")[0])
        if selects_part and not is_part:
            continue
        if word != "--overwrite":
            kept.append(word)
    return (Path(program).name, *kept)


def _find_subcommand(words: tuple[str, ...]) -> str:
    """Return the name of a command of accord, such as "sweep"; empty for other programs."""
    if words[:3] == ("python", "-m", "accord"):
        words = words[2:]
    if Path(words[0]).stem != "accord":
        return ""
    return next((word for word in words[1:] if not word.startswith("-")), "")


def _describe_repetition(result: "Result") -> Iterator[str]:
    """Yield lines that repeat a sweep without a command, such as one that a notebook or a console has started."""
    manifest = result.manifest
    plan = manifest["plan"]
    # a user's model has an address such as "module:Class"
    needs_user_files = ":" in plan["model"] or any(manifest.get(key) for key in ("files", "parts", "answers"))
    # the text of an object ends with its checksum
    has_objects = re.search(r" #[0-9a-f]{16}", str(manifest["identity"]["factors"])) or plan.get("networks")

    if needs_user_files or has_objects or plan.get("side_by_side"):
        copy_instruction = (
            "A Python session made these runs. To repeat them, copy this folder without its `.parquet` files to a new "
            "folder `again`."
        )
        module, _, name = plan["model"].partition(":")
        if module == "__main__":
            yield from (f"{copy_instruction} Define the model {code(name)} as in this session, and call:", "")
            yield code_block(
                f"from accord.experiments import resume\n\nresult = resume('again', model={name})"
            )
        else:
            yield from (f"{copy_instruction} Then run:", "", code_block("accord resume again"))
    else:
        yield code_block(_format_sweep_call(result))


def _format_sweep_call(result: "Result") -> str:
    """Return the Python code that repeats a sweep."""
    plan = result.manifest["plan"]
    until = result.manifest.get("until")
    factors = plan["factors"]
    options: dict[str, Any] = {}
    if plan.get("where"):
        options["where"] = plan["where"]
    if plan.get("control"):
        options["control"] = {name: factors[name][-1] for name in plan["control"]}
    options["replicates"] = until["first"] if until else plan["replicates"]
    options["seed"] = get_seed_argument(plan)
    if until:
        options.update(until=until["widths"], most=until["most"])
    if plan["record"] != ["steps"]:
        options["record"] = plan["record"]

    given = [f"{name}={_format_literal(value)}" for name, value in options.items()]
    arguments = "".join(
        f"    {argument},\n" for argument in (repr(plan["model"]), _format_literal(factors), *given)
    )
    return f"import accord\n\nresult = accord.sweep(\n{arguments})"


def _format_literal(value: Any) -> str:
    """Return a value of a manifest as Python code.

    >>> _format_literal({"deadline": [3, math.inf]})
    "{'deadline': [3, float('inf')]}"
    """
    if isinstance(value, dict):
        return "{" + ", ".join(f"{name!r}: {_format_literal(item)}" for name, item in value.items()) + "}"
    if isinstance(value, list):
        return f"[{', '.join(map(_format_literal, value))}]"
    return f"float('{value}')" if isinstance(value, float) and not math.isfinite(value) else repr(value)
