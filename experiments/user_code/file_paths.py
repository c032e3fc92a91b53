"""Rewrite the paths of the user's files in settings, manifests and run files.

Manifests and run files do not contain absolute paths. In these files, `HERE` stands for the folder that contains them.
Tables and reports show only the name of a file, such as "net.csv", unless it needs folders to differ from another.
"""

import json
import os
import re
from collections import Counter
from collections.abc import Callable, Collection, Container, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...core.errors import InputError
from ...core.parameters import Parameters
from ...core.text_form import parse_text_form, text_to_value, written
from ...models.files import has_checksum
from .file_checksums import collect_file_checksums
from .separators import SEPARATOR

__all__ = [
    "HERE",
    "drop_absolute_defaults",
    "renamed",
    "replace_paths",
    "shorten_absolute_paths",
    "simplify_existing_folders",
    "with_absolute_paths",
    "with_relative_paths",
    "without_folders",
]


HERE = "$FOLDER/"
"""The beginning of a path that is relative to the folder of a manifest or run file."""

# In a recorded path, `_PACKAGED` stands for the folder `_STUDIES` of any installation of accord.
_PACKAGED = "$ACCORD/studies/"
_STUDIES = Path(__file__).parents[1] / "studies"


_ROOT = rf"(?:[A-Za-z]:{SEPARATOR}|/)"  # a drive of Windows, or the "/" of Unix
_APOSTROPHE = r"(?<=\w)'(?=\w)"  # inside a word, as in "Ann's", it is not a quote
_QUOTED_FOLDER = rf"""(?:[^/\\'"\n]|{_APOSTROPHE})+{SEPARATOR}"""  # its name can have blanks and brackets
_UNQUOTED_FOLDER = rf"""(?:[^\s/\\'"=(),<>]|{_APOSTROPHE})+{SEPARATOR}"""

_FOLDERS = re.compile(
    rf"""(?<=['"]){_ROOT}(?:{_QUOTED_FOLDER})+"""  # a path after a quote
    rf"|(?<![\w:/.<]){_ROOT}(?:{_UNQUOTED_FOLDER})+"  # any other, unless it continues a URL or a relative path
)
"""The folders of an absolute path."""

_PATH_START = re.compile(rf"(?<![\w:/.<]){_ROOT}")
_ANY_FOLDER = re.compile(rf"([^/\\\n]+){SEPARATOR}")


def with_relative_paths(content: Mapping[str, Any], folder: Path, copied: Collection[str] = ()) -> Any:
    """Return the content of a manifest or run file without the absolute paths of the user's files.

    The files that are `copied` into a run file keep only their names, because the way to them can show all folders.

    >>> with_relative_paths({"files": {"/data/mine.csv": "3fa9"}}, Path("/data/results"))
    {'files': {'$FOLDER/../mine.csv': '3fa9'}}
    >>> with_relative_paths({"files": {"/b/c.csv": "3fa9"}, "network": "file(path='/b/c.csv')"}, Path("/a"))["network"]
    "file(path='$FOLDER/../b/c.csv')"
    """
    names_of_copies = shorten_absolute_paths(copied)
    new_paths = {}
    for path in _collect_paths(content):
        if Path(path).parent == _STUDIES:
            new_paths[path] = _PACKAGED + Path(path).name
        elif path in names_of_copies:
            new_paths[path] = HERE + names_of_copies[path]
        elif Path(path).is_absolute() and os.path.normpath(path) == path:
            with suppress(ValueError):  # on Windows, the file and the folder can be on different drives
                new_paths[path] = HERE + Path(os.path.relpath(path, folder.resolve())).as_posix()
    return renamed(content, new_paths)


def with_absolute_paths(content: Mapping[str, Any], folder: Path) -> Any:
    """Return the content of a manifest or run file with absolute paths. This reverses `with_relative_paths`."""
    paths = _collect_paths(content)
    if not paths:
        return content
    new_paths = {
        path: os.path.normpath(folder.resolve() / path.removeprefix(HERE))
        for path in paths
        if path.startswith(HERE)
    }

    # The files of accord's studies are taken from this installation. Earlier versions recorded them like the user's
    # files, with a relative path into their own installation.
    checksums = collect_file_checksums(content)
    for path in paths:
        packaged = str(_STUDIES / Path(path).name)
        is_in_old_installation = path in new_paths and Path(path).parent.match("experiments/studies")
        is_same_file = is_in_old_installation and has_checksum(packaged, checksums.get(path, ""))
        if path.startswith(_PACKAGED) or is_same_file:
            new_paths[path] = packaged
    return renamed(content, new_paths)


def _collect_paths(content: Mapping[str, Any]) -> set[str]:
    """Return the paths of all files in the content of a manifest or run file."""
    paths = [*collect_file_checksums(content), *content.get("files", ())]
    return {path for path in paths if isinstance(path, str)}


def renamed(content: Any, names: Mapping[str, str]) -> Any:
    """Return JSON values in which new names replace old names in all texts."""
    if not names:
        return content
    # A name can also occur in quotes, as `written` puts it into the text of a level.
    new_by_old = {written(old): written(new) for old, new in names.items()}
    new_by_old.update(names)
    # Replace all names at once, because a new name can contain an old one. Longer names have priority.
    longest_first = sorted(new_by_old, key=len, reverse=True)
    pattern = re.compile("|".join(map(re.escape, longest_first)))

    def rename_value(value: Any) -> Any:
        if isinstance(value, str):
            return pattern.sub(lambda match: new_by_old[match[0]], value)
        if isinstance(value, Mapping):
            return {rename_value(key): rename_value(entry) for key, entry in value.items()}
        return [*map(rename_value, value)] if isinstance(value, list | tuple) else value

    return rename_value(content)


def drop_absolute_defaults(plan: Any) -> Any:
    """Return the plan of a manifest without the defaults that have absolute paths, as a user's model can have.

    >>> drop_absolute_defaults({"scenario": {"properties": {"data": {"default": "/data/mine.csv", "title": "Data"}}}})
    {'scenario': {'properties': {'data': {'title': 'Data'}}}}
    """
    plan = dict(plan)
    if schemas := (plan.get("scenario") or {}).get("properties"):
        properties = {name: _drop_absolute_values(schema, ["default"]) for name, schema in schemas.items()}
        plan["scenario"] = {**plan["scenario"], "properties": properties}
    if settings := plan.get("settings"):
        stored = {key: _drop_absolute_values(settings[key], settings[key]) for key in ("shared", "by_point")}
        plan["settings"] = settings | stored
    return plan


def _drop_absolute_values(values: Mapping[str, Any], keys: Iterable[str]) -> dict[str, Any]:
    absolute = {key for key in keys if _FOLDERS.search(json.dumps(values.get(key), default=str))}
    return {key: value for key, value in values.items() if key not in absolute}


def shorten_absolute_paths(paths: Collection[str], taken: Container[str] = ()) -> dict[str, str]:
    """Return the shortest ending of each absolute path that no other path has, and that is not `taken`.

    >>> shorten_absolute_paths(["/data/2024/a.csv", "/data/2025/a.csv", "/disk/b.csv", "c.csv"])
    {'/data/2024/a.csv': '2024/a.csv', '/data/2025/a.csv': '2025/a.csv', '/disk/b.csv': 'b.csv'}
    """
    endings_by_path = {path: _list_endings(path) for path in paths}
    counts = Counter(ending for endings in endings_by_path.values() for ending in endings)
    names = {}
    for path, endings in endings_by_path.items():
        # of "/a/x.csv" and "/b/a/x.csv", the first has no ending of its own, but the second will get a longer one
        candidates = [ending for ending in endings if counts[ending] == 1] + endings[-1:]
        free_names = [name for name in candidates if name not in taken and name not in endings_by_path]
        if Path(path).is_absolute() and free_names:
            names[path] = free_names[0]
    return names


def _list_endings(path: str) -> list[str]:
    """Return the name of a file with none, one and more of its folders, but without the root."""
    names = Path(path).parts[1:] if Path(path).anchor else Path(path).parts
    return ["/".join(names[-length:]) for length in range(1, len(names) + 1)]


def without_folders(text: str) -> str:
    """Return a text in which absolute paths have no folders.

    >>> without_folders('File "/data/mine.py", line 3')
    'File "mine.py", line 3'
    """
    return _FOLDERS.sub("", simplify_existing_folders(text))


def simplify_existing_folders(text: str) -> str:
    """Return a text in which the folders of absolute paths have plain names, as far as they exist on this machine.

    No pattern can tell where a folder such as "Survey (2024)" ends in a sentence, but the disk can. The caller then
    removes the folders.
    """
    letters = list(text)
    for start in _PATH_START.finditer(text):
        end = start.end()
        while (folder := _ANY_FOLDER.match(text, end)) and os.path.isdir(text[start.start() : folder.end()]):  # noqa: PTH112
            letters[folder.start() : folder.end(1)] = "_" * len(folder[1])
            end = folder.end()
    return "".join(letters)


def replace_paths(settings: Any, replace: Callable[[str], str]) -> Any:
    """Return settings in which `replace` has been applied to each text that could be a path.

    If nothing changes, the result is the same object, so that callers can test for a change with `is`.
    """
    if isinstance(settings, str):
        return _replace_paths_in_text(settings, replace)
    if isinstance(settings, Parameters):
        fields = {field: getattr(settings, field) for field in type(settings).model_fields}
        new_fields = replace_paths(fields, replace)
        changes = {field: value for field, value in new_fields.items() if value is not fields[field]}
        return settings.but(**changes) if changes else settings
    if isinstance(settings, Mapping):
        entries = {key: replace_paths(value, replace) for key, value in settings.items()}
        return settings if all(entries[key] is settings[key] for key in settings) else entries
    if isinstance(settings, list | tuple):
        items = [replace_paths(value, replace) for value in settings]
        is_unchanged = all(new is old for new, old in zip(items, settings, strict=True))
        return settings if is_unchanged else type(settings)(items)
    return settings


def _replace_paths_in_text(text: str, replace: Callable[[str], str]) -> Any:
    """Replace a text that is a path, or the paths in a text such as "file(path=a.csv)" or "{0: file(path=a.csv)}".

    A path becomes the new path. If a path inside the text changes, the result is the parsed text, as a mapping such as
    {"name": "file", "path": "b.csv"}, which settings also accept. Texts with positional parameters stay unchanged.
    """
    new_text = replace(text)
    if new_text != text or "(" not in text:
        return new_text
    try:
        # a text in braces has a setting for each party
        by_party = text_to_value(text) if text.startswith("{") else None
        if isinstance(by_party, Mapping):
            new_by_party = replace_paths(by_party, replace)
            return text if new_by_party is by_party else new_by_party
        name, positional, keywords = parse_text_form(text)
    except InputError:  # not the text form of an object
        return text
    new_keywords = replace_paths(keywords, replace)
    if positional or new_keywords is keywords:
        return text
    return {"name": name, **new_keywords}
