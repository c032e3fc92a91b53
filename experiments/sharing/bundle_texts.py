"""The texts that accord adds to an archive of results: a README, the exact versions, and the study as a TOML file."""

import ast
import json
import re
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from importlib.metadata import PackageNotFoundError, packages_distributions, requires, version
from pathlib import Path
from typing import Any

from ...core.errors import InputError
from ...core.shell import format_shell_command
from ...core.text_form import parse_text_form
from ..result import Result
from ..user_code.given_classes import GivenClass, list_unlisted_code, read_given_classes, rename_label
from ..user_code.model_source import locate_source_copies
from ..user_code.origins import describe_differing_versions
from ..user_code.stored_files import HERE, renamed
from ..user_code.user_modules import imported_names

__all__ = ["constraints", "packages_of", "question_readme", "readme", "study"]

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

The runs need code that is not part of accord. accord imports it only after you have named it once. Read the code first,
and then run these commands in this folder:

```
{commands}
```
"""

_ANSWERS = """
## Recorded answers

`answers/packed.txt` has every request to a language model or a person, with its prompts and roles, and the answer. The
commands below read these records, and need no server. New runs need one: set `ACCORD_LLM_URL` to its address.
"""

_CONTINUE = """
## Open, repeat and continue

Run these commands in this folder:

```
accord verify .      # check that the files with the runs are unchanged
accord plot .        # write the report again
{repeat}```
"""

_REPEAT = """\
accord replay . {run:<4} {code}# repeat a run, and compare it with its record
accord resume .      {code}# compute missing runs
"""

_NOT_IMPORTED = """
## Code that accord does not import

{reasons}

{advice}
"""

_CONTINUE_QUESTION = """
## Open and repeat

`report.md` has the answer, if the authors have written it. Each sweep is a folder of results, such as `{sweep}`. Run
these commands in this folder:

```
accord verify .  # check that the files of all sweeps are unchanged
{replay}```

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
    text = _beginning(
        {".": result}, manifest, packages, title=title, what="a sweep", settings="`manifest.json`"
    )
    options = _list_code_options(result, manifest, Path())
    repeat = ""
    if options is not None:
        code = f"{format_shell_command(*options)}  " if options else ""
        repeat = _REPEAT.format(run=_first_run(result), code=code)
    text += _CONTINUE.format(repeat=repeat)

    toml = study(manifest)
    consent = (
        ".\nIt runs code of the authors, so first remove the `#` before `model`"
        if "\n# model" in toml
        else ""
    )
    return text + _EXTEND.format(consent=consent) if toml else text


def _list_code_options(result: Result, manifest: Mapping[str, Any], sweep: Path) -> list[str] | None:
    """Return the options that name the authors' scripts; None if the files of the archive cannot repeat the runs."""
    classes = [given for given in read_given_classes(manifest) if given.obstacle]
    if list_unlisted_code(manifest) or not all(_is_in_guarded_script(given, result) for given in classes):
        return None
    return _name_files(classes, sweep)


def _name_files(classes: Iterable[GivenClass], sweep: Path) -> list[str]:
    files = dict.fromkeys((sweep / given.file).as_posix() for given in classes)
    return [word for file in files for word in ("--code", file)]


def _is_in_guarded_script(given: GivenClass, result: Result) -> bool:
    """Return whether a script defines a class before the part that runs only in the main program."""
    copy = result.folder / given.file
    if given.form == "object" or "<locals>" in given.address or not copy.is_file():
        return False
    pattern = rf"^(class|def) {re.escape(given.name)}\b.*^if __name__ == .__main__.:"
    return re.search(pattern, copy.read_text(encoding="utf-8", errors="replace"), re.M | re.S) is not None


def _explain_obstacles(manifest: Mapping[str, Any], sweep: Path, *, has_commands: bool) -> str:
    """Return the section on the classes from scripts and notebooks; empty if there are none."""
    classes = [given for given in read_given_classes(manifest) if given.obstacle]
    reasons = [f"- The code of `{name}` is missing." for name in list_unlisted_code(manifest)]
    for given in classes:
        place = f"in `{(sweep / given.file).as_posix()}`" if given.source else "missing"
        reasons.append(f"- `{given.name}` {given.obstacle}. Its code is {place}.")
    if not reasons:
        return ""

    if has_commands:
        advice = "The option `--code` in the commands below imports this code, so read it first."
    elif classes and all(given.form != "object" for given in classes):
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
    place, first = next(iter(sweeps.items()))
    text = _beginning(
        sweeps,
        manifest,
        packages,
        title=folder.resolve().name,
        what="a search in several sweeps",
        settings="`search.json` has the question, and the `manifest.json` of each sweep has its settings",
    )
    options = _list_code_options(first, manifest, Path(place))
    replay = ""
    if options is not None:
        command = format_shell_command("accord", "replay", place, _first_run(first), *options)
        replay = f"{command}  # repeat a run, and compare it with its record\n"
    return text + _CONTINUE_QUESTION.format(sweep=place, replay=replay)


def _beginning(
    sweeps: Mapping[str, Result], manifest: Mapping[str, Any], packages: Iterable[str], **words: str
) -> str:
    """Return the sections that all READMEs have. `words` fill the gaps of the first section."""
    place, first = next(iter(sweeps.items()))
    counts = sum((Counter(each.counts) for each in sweeps.values()), Counter[str]())
    model, inside = manifest["plan"]["model"], Path(place)
    addresses = [_from_above(each["address"], inside) for each in manifest.get("parts", {}).values()]
    commands = [format_shell_command("accord", "show", each) for each in addresses]
    classes = read_given_classes(manifest)
    options = _list_code_options(first, manifest, inside)
    if options is not None and not all(given.obstacle for given in classes):
        named = ["--model", _from_above(model, inside)] if ".py:" in model else []
        named += _name_files(classes, inside)
        commands.append(format_shell_command("accord", "replay", place, _first_run(first), *named))
    elif ":" in model and not any(given.form == "model" for given in classes):
        code = locate_source_copies(inside, manifest.get("source", {})).as_posix()
        commands.append(_naming(_from_above(model, inside), place, _first_run(first), code))
    text = _README.format(
        **words,
        runs=", ".join(f"{count:,} {status}" for status, count in counts.items()),
        model=manifest["identity"]["model"],
        origin="\n".join(_origin(first)),
        install=format_shell_command(
            "python", "-m", "pip", "install", "--constraint", "constraints.txt", ".", *packages
        ),
    )
    text += _CODE.format(commands="\n".join(commands)) if commands else ""
    text += _explain_obstacles(manifest, inside, has_commands=options is not None)
    return text + (_ANSWERS if manifest.get("answers") else "")


def _from_above(address: str, sweep: Path) -> str:
    """Return an address in the manifest of a sweep, as seen from the folder of the archive."""
    return f"{sweep.as_posix()}/{address}" if ".py:" in address and sweep.parts else address


def _first_run(result: Result) -> int:
    return int(next(iter(result.runs["run"]), 0))


def _naming(model: str, sweep: str, run: int, code: str) -> str:
    """Return the command that names the authors' model. `code` is the folder with its files."""
    if model.startswith("__main__:"):
        name = model.partition(":")[2]
        call = f"Result.open({sweep!r}).replay({run}, {name})"
        return f"# {code} has the script with the model {name}; in Python, use {call}"
    path = "" if ".py:" in model else f"PYTHONPATH={code} "
    return path + format_shell_command("accord", "replay", sweep, run, "--model", model)


def constraints(result: Result, packages: Iterable[str]) -> str:
    """Return the versions of the packages that computed the runs, as a constraints file for pip.

    The results have the versions of the packages that can change or store their numbers. If the same versions are
    installed here, the file also has the versions of all other packages that accord and the given packages need.
    """
    session = _main_session(result)
    recorded = {name: each for name, each in session["versions"].items() if name not in ("python", "accord")}
    installed = _find_installed_versions(["accord", *packages])
    same = all(installed.get(name) == each for name, each in recorded.items())
    versions = (
        installed
        if same
        else {**{name: installed[name] for name in packages if name in installed}, **recorded}
    )
    lines = [f"# accord {session['versions']['accord']} and Python {session['versions']['python']}"]
    return (
        "\n".join([*lines, *(f"{name}=={versions[name]}" for name in sorted(versions) if name != "accord")])
        + "\n"
    )


def packages_of(code: Mapping[str, bytes]) -> list[str]:
    """Return the installed packages that Python files import, and that accord does not need itself.

    >>> packages_of({"mine.py": b"import json, numpy, other", "other.py": b"from hypothesis import given"})
    ['hypothesis']
    """
    names: set[str] = set()
    for content in code.values():
        try:
            names |= {each.partition(".")[0] for each in imported_names(ast.parse(content), "")}
        except (SyntaxError, ValueError):  # a compiled module
            continue
    names -= {"accord", *sys.stdlib_module_names}
    known = packages_distributions() if names else {}  # it reads the list of files of each installed package
    wanted = {each for name in names for each in known.get(name, ())}
    return sorted(wanted - _find_installed_versions(["accord"]).keys())


def study(manifest: Mapping[str, Any]) -> str:
    """Return the TOML file of a study that repeats a sweep. It is empty if such a file cannot describe the sweep.

    If the sweep needs the authors' code, the line with the model is a comment. accord therefore imports this code only
    if a user has chosen it.
    """
    plan, about = manifest["plan"], manifest.get("study") or {}
    factors, parts = plan["factors"], manifest.get("parts", {})
    if plan["side_by_side"] or any(None in levels for levels in factors.values()):
        return ""  # TOML has no null, and studies cannot pair levels
    if "listed_seeds" in plan:
        return ""  # a study has one seed
    factors = renamed(factors, {name: each["address"] for name, each in parts.items()})
    classes = read_given_classes(manifest)
    model = next((given.address for given in classes if given.form == "model"), plan["model"])
    if list_unlisted_code(manifest) or any(given.obstacle or "/" in given.key for given in classes):
        return ""  # a study can name only files that can be imported alone
    try:
        factors = _insert_addresses(factors, manifest)
    except InputError:
        return ""
    own = ":" in model or bool(parts or classes)
    fields = {
        "question": about.get("question", ""),
        "model": model,
        "replicates": plan["replicates"],
        "seed": plan["seed"],
        "record": plan["record"],
        **{name: about[name] for name in ("measures", "figures") if about.get(name)},
        "where": plan["where"] or None,
        "answer": manifest.get("study_answer"),
    }
    lines = [f"{name} = {_toml(each)}" for name, each in fields.items() if each is not None]
    if own:
        lines[1] = f"# this study runs code of its authors; read it, and then remove the next #\n# {lines[1]}"
    lines += ["", "[factors]", *(f"{json.dumps(name)} = {_toml(each)}" for name, each in factors.items())]
    if plan.get("control"):
        lines += [
            "",
            "[control]",
            *(f"{json.dumps(name)} = {_toml(factors[name][-1])}" for name in plan["control"]),
        ]
    return "\n".join(lines) + "\n"


def _insert_addresses(factors: Mapping[str, list[Any]], manifest: Mapping[str, Any]) -> dict[str, list[Any]]:
    """Return the levels with the addresses of the classes that the sweep got as objects."""
    levels = {factor: list(labels) for factor, labels in factors.items()}
    for given in read_given_classes(manifest):
        for factor, places in given.levels.items():
            contents = manifest["identity"]["factors"][factor]
            for place in places:
                levels[factor][place] = rename_label(
                    levels[factor][place], contents[place], given, given.address
                )
    return levels


def _toml(value: Any) -> str:
    """Return a value in TOML. The paths of copies are relative to the file."""
    if isinstance(value, str) and HERE in value and "(" in value:
        name, _, named = parse_text_form(value)
        return _toml({"name": name, **named})
    if isinstance(value, Mapping):
        keys = {name: name if name.isidentifier() else json.dumps(name) for name in value}
        return (
            "{"
            + ", ".join(f"{keys[name]} = {_toml(value[name])}" for name in value if value[name] is not None)
            + "}"
        )
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_toml, value)) + "]"
    if isinstance(value, float):
        return repr(value)  # TOML also has inf and nan
    return json.dumps(value.removeprefix(HERE) if isinstance(value, str) else value)


def _main_session(result: Result) -> Mapping[str, Any]:
    """Return the session that computed most runs."""
    main: Mapping[str, Any] = max(
        result.sessions, key=lambda each: sum(last - first + 1 for first, last in each["runs"])
    )
    return main


def _origin(result: Result) -> Iterator[str]:
    """Yield the lines of a list that says which versions computed the runs."""
    session = _main_session(result)
    versions, commit = session["versions"], session["git"]
    yield f"- **Python**: {versions['python']}"
    dirty = ", with uncommitted changes" if commit and commit["dirty"] else ""
    yield f"- **accord**: {versions['accord']}" + (f", commit `{commit['commit']}`{dirty}" if commit else "")
    others = dict.fromkeys(
        describe_differing_versions([each for each in result.sessions if each["runs"]] or [session])
    )
    if len(others) > 1:
        yield f"- **Different versions** computed the runs: {'; '.join(others)}"


def _find_installed_versions(names: Iterable[str]) -> dict[str, str]:
    """Return the installed versions of packages, and of all packages that they need."""
    found: dict[str, str] = {}
    waiting = list(names)
    while waiting:
        name = re.sub(r"[-_.]+", "-", waiting.pop()).lower()
        if name in found:
            continue
        try:
            found[name] = version(name)
            needed = requires(name) or []
        except PackageNotFoundError:  # needed only by other systems or versions of Python
            continue
        waiting += [re.split(r"[^\w.-]", each, maxsplit=1)[0] for each in needed if "extra ==" not in each]
    return found
