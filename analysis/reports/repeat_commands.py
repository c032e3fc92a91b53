"""The shell command or Python code with which the reader of a report can repeat its runs.

A results folder records each process that worked on it as a session, with its command line and its runs. There are
several sessions if the sweep was resumed or enlarged. A notebook has no useful command line, so its call is rebuilt
from the arguments of the sweep, which are in ``manifest["plan"]``.
"""

import json
import math
import re
import shlex
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np

from ...core.shell import format_shell_command
from ...experiments.folders.identities import get_seed_argument
from ...experiments.folders.restored_levels import restore_factors
from ...experiments.storage.revisions import has_other_revision, name_first_version
from ...experiments.user_code.provenance import is_launcher
from .escaping import escape_markdown, format_code, format_code_block
lazy from ...experiments.result import Result

__all__ = ["describe_commands"]

_Command = tuple[str, ...]  # the program and its arguments


def describe_commands(result: Result, *, of_question: bool) -> Iterator[str]:
    """Yield the lines of Markdown that say how to repeat all runs of a folder.

    A folder accepts only its own sweep or a larger one, so the last command usually covers all runs. The lines depend
    on the kind of this command:

    - A command of accord, such as ``accord sweep chain``, is shown.
    - A notebook or a console has no useful command line, so the instructions come from the manifest.
    - A script, such as ``python mine.py``, is shown if no other command made runs. Otherwise it may have only resumed
      their sweep, so the instructions again come from the manifest.

    `of_question` means that the sweep is one step of a larger analysis, such as an attack. A script is then always
    shown, because the sweep alone would not repeat the analysis.
    """
    if has_other_revision(result.manifest):
        version = escape_markdown(name_first_version(result.manifest))
        yield from (f"To get the same runs, use {version}.", "")
    commands = _list_commands(result)
    last_command = commands[-1]
    if _find_subcommand(last_command):
        yield from _describe_accord_commands(result, commands)
        return

    is_script = not is_launcher(last_command[0])  # a launcher starts a notebook or a console
    is_only_command = len(commands) == 1
    if is_script and (is_only_command or of_question):
        yield format_code_block(format_shell_command(*last_command))
    else:
        yield from _describe_python_session(result)


def _list_commands(result: Result) -> list[_Command]:
    """Return each command that made runs once, and end with the last command.

    `accord resume` is left out, because it names only a folder and does not say which sweep to run.
    """
    last_command: _Command = ("python",)  # without any command, assume a Python console
    commands_with_runs = []
    for session in result.sessions:
        command = _split_command(session["command"])
        if not result.manifest.get("part"):  # the folder has the whole sweep, even if it was run in parts
            command = _drop_part_option(command)
        if _find_subcommand(command) == "resume":
            continue
        last_command = command
        if session["runs"]:
            commands_with_runs.append(command)

    earlier = [command for command in dict.fromkeys(commands_with_runs) if command != last_command]
    return [*earlier, last_command]


def _split_command(line: str) -> _Command:
    """Return the words of a command line, without `--overwrite`, which does not affect the results.

    >>> _split_command("/bin/accord sweep chain --overwrite --seed 3")
    ('accord', 'sweep', 'chain', '--seed', '3')
    """
    program, *arguments = shlex.split(line)
    return (Path(program).name, *(word for word in arguments if word != "--overwrite"))


def _drop_part_option(command: _Command) -> _Command:
    """Return a command without `--part` and its value.

    >>> _drop_part_option(("accord", "sweep", "--part", "1/2", "chain", "--part=1/2"))
    ('accord', 'sweep', 'chain')
    """
    kept = []
    for previous, word in pairwise(["", *command]):
        is_option = word == "--part" or word.startswith("--part=")
        is_its_value = previous == "--part"
        if not (is_option or is_its_value):
            kept.append(word)
    return tuple(kept)


def _find_subcommand(words: _Command) -> str:
    """Return the name of a command of accord, such as "sweep"; empty for other programs."""
    if words[:3] == ("python", "-m", "accord"):
        words = words[2:]
    if Path(words[0]).stem != "accord":
        return ""
    return next((word for word in words[1:] if not word.startswith("-")), "")


def _describe_accord_commands(result: Result, commands: list[_Command]) -> Iterator[str]:
    # `--until` adds replicates until the intervals are narrow. It keeps those of earlier commands, even if it would
    # have stopped sooner, so these commands matter too.
    needs_all_commands = "until" in result.manifest and all(map(_find_subcommand, commands))
    needed = commands if needs_all_commands else commands[-1:]
    if len(needed) > 1:
        yield from ("These commands made the runs. Run them in this order, with a new folder:", "")
    yield format_code_block("\n".join(format_shell_command(*command) for command in needed))


def _describe_python_session(result: Result) -> Iterator[str]:
    """Yield a call of `accord.sweep` if possible, and otherwise the instruction to resume a copy of the folder."""
    if _has_literal_arguments(result):
        yield format_code_block(_format_sweep_call(result))
        return

    copy_instruction = (
        "A Python session made these runs. To repeat them, copy this folder without its `.parquet` files to a new "
        "folder `again`."
    )
    module, _, name = result.manifest["plan"]["model"].partition(":")
    if module == "__main__":
        yield from (
            f"{copy_instruction} Define the model {format_code(name)} as in this session, and call:",
            "",
        )
        yield format_code_block(
            f"from accord.experiments import resume\n\nresult = resume('again', model={name})"
        )
    else:
        yield from (f"{copy_instruction} Then run:", "", format_code_block("accord resume again"))


def _has_literal_arguments(result: Result) -> bool:
    """Return whether the sweep is a grid that strings and numbers alone can describe."""
    manifest = result.manifest
    plan = manifest["plan"]
    # Some designs, such as random samples, zip their lists of levels. Passing these lists to `sweep` would run all
    # their combinations instead.
    if plan.get("side_by_side"):
        return False

    has_own_model = ":" in plan["model"]  # as in "module:Class"
    has_own_classes = manifest.get("parts")  # such as a user's rule; unrelated to the option `--part`
    # "answers" are the recorded decisions of language models or human players
    has_own_data = manifest.get("files") or manifest.get("answers") or plan.get("networks")
    # a level that is a Python object is recorded with its checksum
    has_objects = re.search(r" #[0-9a-f]{16}", str(manifest["identity"]["factors"]))
    has_own_values = '"class":' in json.dumps(plan.get("typed"))  # such as the members of an enum
    return not (has_own_model or has_own_classes or has_own_data or has_objects or has_own_values)


def _format_sweep_call(result: Result) -> str:
    """Return the Python code that repeats a sweep."""
    plan = result.manifest["plan"]
    # `until` starts with "first" replicates, and adds more, up to "most", to narrow the intervals to "widths"
    until = result.manifest.get("until")
    factors = restore_factors(result.manifest)
    options: dict[str, Any] = {}
    if plan.get("where"):
        options["where"] = plan["where"]
    if plan.get("control"):  # the level of the control runs is the last one of its factor
        options["control"] = {name: factors[name][-1] for name in plan["control"]}
    options["replicates"] = until["first"] if until else plan["replicates"]
    options["seed"] = get_seed_argument(plan)
    if until:
        options.update(until=until["widths"], most=until["most"])
    if plan["record"] != ["steps"]:  # the default
        options["record"] = plan["record"]

    arguments = [repr(plan["model"]), _format_literal(factors)]
    arguments += [f"{name}={_format_literal(value)}" for name, value in options.items()]
    argument_lines = "".join(f"    {argument},\n" for argument in arguments)
    return f"import accord\n\nresult = accord.sweep(\n{argument_lines})"


def _format_literal(value: Any) -> str:
    """Return a value of a manifest as Python code.

    >>> _format_literal({"deadline": [3, math.inf]})
    "{'deadline': [3, float('inf')]}"
    """
    if isinstance(value, dict):
        return "{" + ", ".join(f"{name!r}: {_format_literal(item)}" for name, item in value.items()) + "}"
    if isinstance(value, list):
        return f"[{', '.join(map(_format_literal, value))}]"
    if isinstance(value, tuple):
        return f"({', '.join(map(_format_literal, value))}{',' if len(value) == 1 else ''})"
    if isinstance(value, np.integer):
        return str(value)
    return f"float('{value}')" if isinstance(value, float) and not math.isfinite(value) else repr(value)
