"""The README of an archive, which says how to install accord and repeat the runs."""

# accord never runs code from an archive until the reader names it in a command. The authors' code has these forms:
#
# - The model, whose address is "file.py:Class", "module:Class" or "__main__:Class". Built-in models have no colon.
# - Parts, which are classes such as rules that the authors named by an address. They are in `manifest["parts"]`.
# - Given classes, which the sweep got as Python objects. The `obstacle` of such a class says why accord does not import
#   it by itself, for example because a script defines it. It is empty if there is no such reason.
# - Unlisted code, which the runs used, but whose address the manifest of an earlier version has not recorded.

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np

from ...core.shell import format_shell_command
from ..result import Result
from ..user_code.given_classes import GivenClass, list_unlisted_code, read_given_classes
from ..user_code.model_source import locate_source_copies
from ..user_code.origins import describe_differing_versions, list_data_files
from ..user_code.own_parts import select_named_parts
from .bundle_study import format_study
from .bundle_versions import find_main_session

__all__ = ["list_omitted_data_files", "question_readme", "readme"]

_README = """# {title}

These are the results of {what} with accord, a Python toolkit for agent-based models of agreement.

- **Runs**: {runs} of the model `{model}`. Every program that reads Parquet files can read them.
- **Settings**: {settings}
{origin}

## Install

Get this version of accord, and create an environment with this version of Python. In the folder of accord, run the
following command, with the path of `constraints.txt` from this archive. This file lists the exact versions of packages.

```
{install}
```

Other versions of Python, Mesa and other packages also work. If you then repeat a run, accord names the versions that
differ, and says whether the run ended as recorded.
"""

_CODE = """
## Code of the authors

The runs need code that is not part of accord. accord imports it only after you have named it once. Read the code first.
"""

_NAMING = """
Then run these commands in this folder:

```
{commands}
```
"""

_MODEL_IN_SCRIPT = """
`{code}` has the script with the model `{name}`. In Python, use `Result.open({sweep!r}).replay({run}, {name})`.
"""

_MODEL_IN_MODULE = """
To name the model on Linux or macOS, run this command in this folder:

```
PYTHONPATH={code} {command}
```

On Windows, first set the environment variable `PYTHONPATH` to `{code}`, and begin the command with `accord`.
"""

_OMITTED_DATA = """
## Data files that are not included

The authors' code or its parameters name these files. Ask the authors for those that the runs read.

{files}
"""

_ANSWERS = """
## Recorded answers

`answers/packed.txt` has every request to a language model or a person, with its prompts and roles, and the answer. The
commands below read these records, and need no server. New runs need one: set `ACCORD_LLM_URL` to its address.
"""

_CONTINUE = """
## Open, repeat and continue

In this folder, check that the files with the runs are unchanged, and write the report again:

```
accord verify .
accord plot .
```
"""

_REPLAY = """
Repeat a run, and compare it with its record:

```
{command}
```
"""

_RESUME = """
Compute missing runs:

```
{command}
```
"""

_NOT_IMPORTED = """
## Code that accord does not import

{reasons}

{advice}
"""

_CONTINUE_QUESTION = """
## Open and repeat

`report.md` has the answer, if the authors have written it. Each sweep is a folder of results, such as `{sweep}`. In
this folder, check that the files of all sweeps are unchanged:

```
accord verify .
```
{replay}
If you ask the same question again in a new folder, `accord compare` shows whether its runs are equal to these.
"""

_EXTEND = """
## Extend

`study.toml` describes the sweep. Change its levels or the number of replicates, and run it into a new folder{consent}:

```
accord run study.toml --out ../extended
accord compare . ../extended
```
"""


def readme(result: Result, manifest: Mapping[str, Any], packages: Iterable[str]) -> str:
    """Return the README of an archive.

    `manifest` is the one in the archive. `packages` are those that the authors' code needs.
    """
    title = (manifest.get("study") or {}).get("question") or result.folder.resolve().name
    text = _format_common_sections(
        {".": result}, manifest, packages, title=title, what="a sweep", settings="`manifest.json`"
    )
    options = _list_code_options(result, manifest, Path())
    text += _CONTINUE
    if options is not None:  # an empty list means that the commands work without options
        replay = format_shell_command("accord", "replay", ".", _choose_run(result), *options)
        text += _REPLAY.format(command=replay)
        text += _RESUME.format(command=format_shell_command("accord", "resume", ".", *options))

    toml = format_study(manifest)
    if not toml:
        return text
    consent = ""
    # if the study runs code of the authors, its line with the model is commented out
    if "\n# model" in toml:
        consent = ".\nIt runs code of the authors, so first remove the `#` before `model`"
    return text + _EXTEND.format(consent=consent)


def list_omitted_data_files(results: Iterable[Result]) -> list[str]:
    """Return the names of the known data files of the user's code that an archive does not contain."""
    omitted: set[str] = set()
    for result in results:
        manifest = result.manifest
        included = {Path(path).name for path in (*manifest.get("files", ()), *manifest.get("source", ()))}
        omitted |= set(list_data_files(manifest["identity"])) - included
    return sorted(omitted)


def _list_code_options(result: Result, manifest: Mapping[str, Any], sweep: Path) -> list[str] | None:
    """Return the options `--code FILE` that name the authors' scripts; an empty list if the commands need none.

    The result is None if no command can repeat the runs with the files of the archive. `sweep` is the path of the
    sweep's folder in the archive.
    """
    classes = [given_class for given_class in read_given_classes(manifest) if given_class.obstacle]
    if list_unlisted_code(manifest):
        return None
    if not all(_is_in_guarded_script(given_class, result) for given_class in classes):
        return None
    return _format_code_options(classes, sweep)


def _format_code_options(classes: Iterable[GivenClass], sweep: Path) -> list[str]:
    files = dict.fromkeys((sweep / given_class.file).as_posix() for given_class in classes)
    return [word for file in files for word in ("--code", file)]


def _is_in_guarded_script(given_class: GivenClass, result: Result) -> bool:
    """Return whether a script defines a class above its ``if __name__ == "__main__":``, so that it can be imported."""
    copy = result.folder / given_class.file
    is_inside_function = "<locals>" in given_class.address
    if given_class.form == "object" or is_inside_function or not copy.is_file():
        return False
    definition = rf"^(class|def) {re.escape(given_class.name)}\b"
    main_guard = r"^if __name__ == .__main__.:"  # with either kind of quotes
    script = copy.read_text(encoding="utf-8", errors="replace")
    return re.search(f"{definition}.*{main_guard}", script, re.MULTILINE | re.DOTALL) is not None


def _explain_obstacles(manifest: Mapping[str, Any], sweep: Path, *, has_commands: bool) -> str:
    """Return the section on the classes from scripts and notebooks; empty if there are none.

    `has_commands` says whether the README has commands that repeat the runs.
    """
    classes = [given_class for given_class in read_given_classes(manifest) if given_class.obstacle]
    reasons = [f"- The code of `{name}` is missing." for name in list_unlisted_code(manifest)]
    for given_class in classes:
        location = f"in `{(sweep / given_class.file).as_posix()}`" if given_class.source else "missing"
        reasons.append(f"- `{given_class.name}` {given_class.obstacle}. Its code is {location}.")
    if not reasons:
        return ""

    if has_commands:
        advice = "The option `--code` in the commands below imports this code, so read it first."
    elif classes and all(given_class.form != "object" for given_class in classes):
        advice = (
            "To replay or resume the runs, copy these definitions with their imports into a file without a sweep,\n"
            "and name this file with the option `--code`."
        )
    else:
        advice = "Only the authors' script or notebook can repeat the runs that use this code."
    return _NOT_IMPORTED.format(reasons="\n".join(reasons), advice=advice)


def question_readme(
    folder: Path, sweeps: Mapping[str, Result], manifest: Mapping[str, Any], packages: Iterable[str]
) -> str:
    """Return the README of the archive of an attack, a fit or a threshold.

    `sweeps` has the results by their paths in the archive, and `manifest` is that of the first one in the archive.
    """
    sweep_path, first = next(iter(sweeps.items()))
    text = _format_common_sections(
        sweeps,
        manifest,
        packages,
        title=folder.resolve().name,
        what="a search in several sweeps",
        settings="`search.json` has the question, and the `manifest.json` of each sweep has its settings",
    )
    options = _list_code_options(first, manifest, Path(sweep_path))
    replay = ""
    if options is not None:
        command = format_shell_command("accord", "replay", sweep_path, _choose_run(first), *options)
        replay = _REPLAY.format(command=command)
    return text + _CONTINUE_QUESTION.format(sweep=sweep_path, replay=replay)


def _format_common_sections(
    sweeps: Mapping[str, Result], manifest: Mapping[str, Any], packages: Iterable[str], **words: str
) -> str:
    """Return the sections that all READMEs have. `words` fill the gaps of the first section."""
    sweep_path, first = next(iter(sweeps.items()))
    counts: Counter[str] = Counter()  # the number of runs by status, in all sweeps
    for result in sweeps.values():
        counts += Counter(result.counts)
    text = _README.format(
        **words,
        runs=", ".join(f"{count:,} {status}" for status, count in counts.items()),
        model=manifest["identity"]["model"],
        origin="\n".join(_describe_versions(first)),
        install=format_shell_command(
            "python", "-m", "pip", "install", "--constraint", "constraints.txt", ".", *packages
        ),
    )
    has_commands = _list_code_options(first, manifest, Path(sweep_path)) is not None
    text += _explain_naming(first, manifest, sweep_path, has_commands=has_commands)
    text += _explain_obstacles(manifest, Path(sweep_path), has_commands=has_commands)
    if omitted := list_omitted_data_files(sweeps.values()):
        text += _OMITTED_DATA.format(files="\n".join(f"- `{name}`" for name in omitted))
    return text + (_ANSWERS if manifest.get("answers") else "")


def _prefix_address(address: str, sweep: Path) -> str:
    """Return an address in the manifest of a sweep, as seen from the folder of the archive."""
    is_in_subfolder = sweep != Path()
    return f"{sweep.as_posix()}/{address}" if ".py:" in address and is_in_subfolder else address


def _choose_run(result: Result) -> int:
    """Return the run that readers should repeat: the first in which the most factors have a class of the authors."""
    runs = result.runs["run"].to_numpy()
    classes = read_given_classes(result.manifest)
    parts = result.manifest.get("parts", {})
    if len(runs) == 0:
        return 0
    if not classes and not parts:
        return int(runs[0])

    points = runs // result.replicates  # a point is one combination of the factors' levels
    own_part_counts = np.zeros(len(runs), dtype=int)  # for each run, the factors with a class of the authors
    for factor, level_indices in result._layout.design.find_level_indices(points).items():
        levels = result.manifest["identity"]["factors"][factor]
        levels_from_files = [
            index for index, level in enumerate(levels) if select_named_parts(parts, {factor: level})
        ]
        levels_from_objects = [
            index for given_class in classes for index in given_class.levels.get(factor, ())
        ]
        own_part_counts += np.isin(level_indices, [*levels_from_files, *levels_from_objects])

    own_part_counts[result.runs["status"] != "ok"] = -1  # prefer any successful run
    return int(runs[own_part_counts.argmax()])


def _explain_naming(result: Result, manifest: Mapping[str, Any], sweep: str, *, has_commands: bool) -> str:
    """Return the section that says how to name the authors' code; empty if there is nothing to name."""
    sweep_folder = Path(sweep)
    model = _prefix_address(manifest["plan"]["model"], sweep_folder)
    addresses = [
        _prefix_address(part["address"], sweep_folder) for part in manifest.get("parts", {}).values()
    ]
    commands = [format_shell_command("accord", "show", address) for address in addresses]
    classes = read_given_classes(manifest)
    run = _choose_run(result)

    has_importable_class = any(not given_class.obstacle for given_class in classes)
    is_model_given_class = any(given_class.form == "model" for given_class in classes)
    is_model_named_by_address = ":" in model and not is_model_given_class

    text = ""
    if has_commands and has_importable_class:  # one command names the model and all given classes
        options = ["--model", model] if ".py:" in model else []
        options += _format_code_options(classes, sweep_folder)
        commands.append(format_shell_command("accord", "replay", sweep, run, *options))
    elif is_model_named_by_address:
        code_folder = locate_source_copies(sweep_folder, manifest.get("source", {})).as_posix()
        command = format_shell_command("accord", "replay", sweep, run, "--model", model)
        if ".py:" in model:
            commands.append(command)
        elif model.startswith("__main__:"):
            text = _MODEL_IN_SCRIPT.format(
                code=code_folder, name=model.partition(":")[2], sweep=sweep, run=run
            )
        else:
            text = _MODEL_IN_MODULE.format(code=code_folder, command=command)

    if commands:
        text = _NAMING.format(commands="\n".join(commands)) + text
    return _CODE + text if text else ""


def _describe_versions(result: Result) -> Iterator[str]:
    """Yield the lines of a list that says which versions computed the runs."""
    session = find_main_session(result)
    versions = session["versions"]
    git = session["git"]  # the commit of accord, if it is known
    yield f"- **Python**: {versions['python']}"
    accord_line = f"- **accord**: {versions['accord']}"
    if git:
        accord_line += f", commit `{git['commit']}`"
        if git["dirty"]:
            accord_line += ", with uncommitted changes"
    yield accord_line

    # a session is one call that wrote to the folder, and later calls can have used other versions
    sessions_with_runs: list[Mapping[str, Any]] = [other for other in result.sessions if other["runs"]]
    descriptions = dict.fromkeys(describe_differing_versions(sessions_with_runs or [session]))
    if len(descriptions) > 1:
        yield f"- **Different versions** computed the runs: {'; '.join(descriptions)}"
