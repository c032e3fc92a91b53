"""The README of an archive, which says how to install accord and repeat the runs."""

# accord never runs code from an archive until the reader allows this by naming the code in a command, such as
# `accord show rule.py:Rule`. The authors' code has these forms:
#
# - The model, whose address is "file.py:Class", "module:Class" or "__main__:Class". Built-in models have no colon.
# - Parts, which are classes such as rules that the authors named by an address. They are in `manifest["parts"]`.
# - Given classes, which the sweep got as Python objects. The `obstacle` of such a class says why accord does not import
#   it by itself, for example because a script defines it. It is empty if there is no such reason. Its `form` is
#   "model" if the class is the model, and "object" if it belongs to a level that only Python code can create.
# - Unlisted code, which the runs used, but whose address the manifest has not recorded.

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np

from ...core.shell import format_shell_command
from ..folders.manifest_keys import Manifest
from ..result import Result
from ..storage.revisions import has_other_revision
from ..stored_code.given_classes import GivenClass, list_unlisted_code, read_given_classes
from ..user_code.model_source import locate_source_copies
from ..user_code.origins import describe_differing_versions
from ..user_code.own_parts import select_named_parts
from .bundle_data_files import list_omitted_data_files
from .bundle_study import format_study
from .bundle_versions import find_main_session

__all__ = ["question_readme", "readme"]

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

_OTHER_REVISION = """
Another version of accord has packed this archive, and may compute some runs differently; see its `CHANGELOG.md`. The
commands below work with that version, but only the version above can add runs to this folder.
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

Put them where the code looks: in your working directory or, if it uses `__file__`, beside its copy in `files/`.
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


def readme(result: Result, manifest: Manifest, packages: Iterable[str]) -> str:
    """Return the README of an archive.

    `manifest` is the one in the archive. `packages` are those that the authors' code needs.
    """
    title = (manifest.get("study") or {}).get("question") or result.folder.resolve().name
    text = _format_common_sections(
        {".": result}, manifest, packages, title=title, what="a sweep", settings="`manifest.json`"
    )
    text += _CONTINUE
    if _can_repeat_with_commands(result, manifest):
        options = _format_code_options(_list_classes_with_obstacle(manifest), Path())
        replay = format_shell_command("accord", "replay", ".", _choose_run(result), *options)
        text += _REPLAY.format(command=replay)
        if not has_other_revision(manifest):
            text += _RESUME.format(command=format_shell_command("accord", "resume", ".", *options))

    toml = format_study(manifest)
    if not toml:
        return text
    consent = ""
    # if the study runs code of the authors, its line with the model is commented out
    if "\n# model" in toml:
        consent = ".\nIt runs code of the authors, so first remove the `#` before `model`"
    return text + _EXTEND.format(consent=consent)


def _list_classes_with_obstacle(manifest: Manifest) -> list[GivenClass]:
    """Return the given classes that accord does not import by itself."""
    return [given_class for given_class in read_given_classes(manifest) if given_class.obstacle]


def _can_repeat_with_commands(result: Result, manifest: Manifest) -> bool:
    """Return whether `accord replay` and `accord resume` can repeat the runs with only the files of the archive."""
    if list_unlisted_code(manifest):
        return False
    # The option `--code` can still import a class with an obstacle, if it is in a script that has a main guard.
    classes = _list_classes_with_obstacle(manifest)
    return all(_is_in_guarded_script(given_class, result) for given_class in classes)


def _format_code_options(classes: Iterable[GivenClass], sweep: Path) -> list[str]:
    """Return the words `--code FILE` for each file of these classes. `sweep` is the sweep's folder in the archive."""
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


def _explain_obstacles(manifest: Manifest, sweep: Path, *, has_commands: bool) -> str:
    """Return the section on the classes from scripts and notebooks; empty if there are none.

    `has_commands` says whether the README has commands that repeat the runs.
    """
    classes = _list_classes_with_obstacle(manifest)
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
    folder: Path, sweeps: Mapping[str, Result], manifest: Manifest, packages: Iterable[str]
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
    replay = ""
    if _can_repeat_with_commands(first, manifest):
        options = _format_code_options(_list_classes_with_obstacle(manifest), Path(sweep_path))
        command = format_shell_command("accord", "replay", sweep_path, _choose_run(first), *options)
        replay = _REPLAY.format(command=command)
    return text + _CONTINUE_QUESTION.format(sweep=sweep_path, replay=replay)


def _format_common_sections(
    sweeps: Mapping[str, Result], manifest: Manifest, packages: Iterable[str], **words: str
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
    if has_other_revision(manifest):
        text += _OTHER_REVISION
    has_commands = _can_repeat_with_commands(first, manifest)
    text += _explain_naming(first, manifest, sweep_path, has_commands=has_commands)
    text += _explain_obstacles(manifest, Path(sweep_path), has_commands=has_commands)
    if omitted := list_omitted_data_files(sweeps.values()):
        text += _OMITTED_DATA.format(files="\n".join(f"- `{name}`" for name in omitted))
    return text + (_ANSWERS if manifest.get("answers") else "")


def _is_file_address(address: str) -> bool:
    """Return whether an address has the form "file.py:Class"."""
    return ".py:" in address


def _prefix_address(address: str, sweep: Path) -> str:
    """Return an address from the manifest of a sweep, with its file relative to the top folder of the archive."""
    is_in_subfolder = sweep != Path()
    return f"{sweep.as_posix()}/{address}" if _is_file_address(address) and is_in_subfolder else address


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
    # For each run, count the factors whose level uses a class of the authors.
    authors_factor_counts = np.zeros(len(runs), dtype=int)
    # `level_indices` says for each run which level of the factor it has.
    for factor, level_indices in result._layout.design.find_level_indices(points).items():
        levels = result.manifest["identity"]["factors"][factor]
        # Find the indices of the levels that use a part, and of those that use a given class.
        levels_with_part = [
            index for index, level in enumerate(levels) if select_named_parts(parts, {factor: level})
        ]
        levels_with_given_class = [
            index for given_class in classes for index in given_class.levels.get(factor, ())
        ]
        authors_factor_counts += np.isin(level_indices, [*levels_with_part, *levels_with_given_class])

    authors_factor_counts[result.runs["status"] != "ok"] = -1  # prefer any successful run
    return int(runs[authors_factor_counts.argmax()])


def _explain_naming(result: Result, manifest: Manifest, sweep: str, *, has_commands: bool) -> str:
    """Return the section that says how to let accord import the authors' code; empty if this is not needed.

    `sweep` is the sweep's folder in the archive. `has_commands` says whether commands can repeat the runs.
    """
    sweep_folder = Path(sweep)
    model = _prefix_address(manifest["plan"]["model"], sweep_folder)
    classes = read_given_classes(manifest)
    run = _choose_run(result)

    # `accord show` names one part.
    parts = manifest.get("parts", {}).values()
    part_addresses = [_prefix_address(part["address"], sweep_folder) for part in parts]
    commands = [format_shell_command("accord", "show", address) for address in part_addresses]

    # `accord replay` names given classes with `--code`, and a model with `--model`.
    model_paragraph = ""
    has_importable_class = any(not given_class.obstacle for given_class in classes)
    if has_commands and has_importable_class:
        model_options = ["--model", model] if _is_file_address(model) else []
        code_options = _format_code_options(classes, sweep_folder)
        commands.append(format_shell_command("accord", "replay", sweep, run, *model_options, *code_options))
    elif _is_named_by_address(model, classes):
        if _is_file_address(model):
            commands.append(format_shell_command("accord", "replay", sweep, run, "--model", model))
        else:
            model_paragraph = _explain_model_in_module(model, manifest, sweep, run)

    if not commands and not model_paragraph:
        return ""
    commands_paragraph = _NAMING.format(commands="\n".join(commands)) if commands else ""
    return _CODE + commands_paragraph + model_paragraph


def _is_named_by_address(model: str, classes: Iterable[GivenClass]) -> bool:
    """Return whether the reader must name the model by its address, as it is neither built in nor a given class."""
    is_built_in = ":" not in model
    is_given_class = any(given_class.form == "model" for given_class in classes)
    return not is_built_in and not is_given_class


def _explain_model_in_module(model: str, manifest: Manifest, sweep: str, run: int) -> str:
    """Return the paragraph on how to replay a run if the model's address is "module:Class" or "__main__:Class"."""
    code_folder = locate_source_copies(Path(sweep), manifest.get("source", {})).as_posix()
    if model.startswith("__main__:"):
        class_name = model.removeprefix("__main__:")
        return _MODEL_IN_SCRIPT.format(code=code_folder, name=class_name, sweep=sweep, run=run)
    command = format_shell_command("accord", "replay", sweep, run, "--model", model)
    return _MODEL_IN_MODULE.format(code=code_folder, command=command)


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
