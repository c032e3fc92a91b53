"""Origins: compare the code and the versions that computed the runs of different sessions."""

from collections.abc import Mapping, Sequence
from typing import Any

__all__ = [
    "BYTECODE",
    "DECISIVE",
    "FILE",
    "INCOMPLETE",
    "INPUT",
    "LOADED",
    "VALUE",
    "describe_differing_versions",
    "have_comparable_code_checksums",
    "list_changed_inputs",
    "list_changed_names",
    "list_data_files",
    "list_edited_user_code_names",
    "list_names_that_lost_a_checksum",
    "list_names_without_full_checksum",
    "with_current_code",
]

# An origin is a dict that says with which code some runs were computed. It is either the identity of a sweep, which
# its manifest records at the start, or the record of a session, which is one call that computed runs of the sweep.
#
# `origin["versions"]` has the versions of packages. `origin["code"]` has checksums. The key "accord" stands for
# accord's source, and "model" and "model_source" for the user's code. The class `ReadValues` adds a key for each thing
# that this code reads. Such a key is a prefix and a name, as in "value RATE" or "input the file a.csv".
#
# Several things can have the same name, such as two files in different folders. An entry is therefore a set of
# checksums, which is written as one text with blanks between them. In the functions below, `recorded` is the origin of
# the stored runs, and `identity` is the present origin.

DECISIVE = ("python", "accord", "mesa", "numpy", "scipy", "networkx")
"""Python and the packages that can change the numbers in a result."""

LOADED, VALUE, INPUT = "loaded ", "value ", "input "
"""The beginnings of the keys of `ReadValues`: for definitions, for values, and for files and environment variables."""

FILE = "the file "
"""The beginning of the name of a data file, after `INPUT` or `VALUE`."""

BYTECODE = "bytecode"
"""The key for the version of Python to which the checksums of definitions belong."""

INCOMPLETE = "?"
"""A checksum ends with this sign if it covers only a part of a value, for example because the value has an open file.

An entry that is only this sign has no checksum at all. It marks an unstable value, such as one that the runs change.
"""


def _remove_prefix(key: str) -> str:
    """Return the name in a key, such as "RATE" for "value RATE"."""
    return key.partition(" ")[2]


def _has_lost_checksum(then: str, now: str) -> bool:
    """Return whether a checksum of the earlier entry is missing from the present one."""
    return not set(then.split()).issubset(now.split())


def list_changed_names(origins: Sequence[Mapping[str, Any]], *prefixes: str) -> list[str]:
    """Return the names whose checksums differ between origins, among the keys of `ReadValues` with some prefixes.

    A larger sweep can have more names, and more checksums for a name.
    """
    names = []
    for key in origins[0]["code"]:
        if not key.startswith(prefixes):
            continue
        entries = [origin["code"].get(key) or INCOMPLETE for origin in origins]
        checksum_sets = [set(entry.split()) for entry in entries if entry != INCOMPLETE]
        # the name is unchanged if the largest set contains all others
        largest = max(checksum_sets, key=len, default=set())
        if not all(checksums <= largest for checksums in checksum_sets):
            names.append(_remove_prefix(key))
    return names


def list_changed_inputs(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> list[str]:
    """Return the changed files and environment variables.

    A file also counts if it is gone, or if it has become equal to another file with the same name.
    """
    names = list_changed_names([recorded, identity], INPUT)
    for key, then in recorded["code"].items():
        if key.startswith(INPUT + FILE) and then != INCOMPLETE:
            now = identity["code"].get(key, "")
            if _has_lost_checksum(then, now):
                names.append(key.removeprefix(INPUT))
    return list(dict.fromkeys(names))


def list_names_that_lost_a_checksum(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> list[str]:
    """Return the names that have lost a checksum.

    Unlike `list_changed_names`, this notices if two things with the same name have become equal.
    """
    names = []
    for key, then in recorded["code"].items():
        now = identity["code"].get(key) or INCOMPLETE
        is_comparable = key.startswith((LOADED, VALUE)) and INCOMPLETE not in (then, now)
        if is_comparable and _has_lost_checksum(then, now):
            names.append(_remove_prefix(key))
    return names


def list_names_without_full_checksum(origin: Mapping[str, Any]) -> list[str]:
    """Return the names of the values and files without a complete checksum, such as those that runs change."""
    return [_remove_prefix(key) for key, text in origin["code"].items() if INCOMPLETE in str(text)]


def list_data_files(origin: Mapping[str, Any]) -> list[str]:
    """Return the names of the files that the user's code or its parameters name, unless the runs write them."""
    names = [_remove_prefix(key) for key, checksum in origin["code"].items() if checksum != INCOMPLETE]
    return [name.removeprefix(FILE) for name in names if name.startswith(FILE)]


def have_comparable_code_checksums(*origins: Mapping[str, Any]) -> bool:
    """Return whether origins have comparable checksums of the loaded code. Earlier versions recorded none."""
    python_versions = {origin["code"].get(BYTECODE) for origin in origins}
    return len(python_versions) == 1 and None not in python_versions


def list_edited_user_code_names(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the names of the user's definitions that differ between origins; none if they are not comparable."""
    return list_changed_names(origins, LOADED) if have_comparable_code_checksums(*origins) else []


def with_current_code(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> dict[str, Any]:
    """Return the checksums for a folder that continues with the code of an identity."""
    then, now = recorded["code"], identity["code"]
    checksums = dict(now)
    if "model_source" not in then:  # the oldest folders lack this key, and continue without it
        checksums.pop("model_source", None)

    # The recorded entries stay for accord's own code, for files and environment variables, and for unstable values.
    kept_keys = [key for key in then if key.startswith(("accord", INPUT)) or then[key] == INCOMPLETE]
    return checksums | {key: then[key] for key in kept_keys}


def describe_differing_versions(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return one text for each origin. It names the versions of packages and code that differ between the origins.

    Origins are identities of plans, or sessions. Each has the `versions` of the packages and the fingerprints of the
    `code`.

    Examples
    --------
    >>> code = {"accord": "9b84cd44", "model": None}
    >>> old = {"versions": {"python": "3.11.7", "numpy": "2.4.6"}, "code": code}
    >>> new = {"versions": {"python": "3.11.7", "numpy": "2.5.0"}, "code": code}
    >>> describe_differing_versions([old, new]), describe_differing_versions([old, old])
    (['numpy 2.4.6', 'numpy 2.5.0'], ['', ''])
    """
    # A short checksum serves as the version of a value or of the user's code.
    key_by_label = _choose_shown_checksums(origins)
    versions_by_origin = []
    for origin in origins:
        checksums = {label: str(origin["code"].get(key)).lower()[:8] for label, key in key_by_label.items()}
        versions_by_origin.append(_format_versions(origin) | checksums)

    differing = [name for name in versions_by_origin[0] if _has_differing_versions(name, versions_by_origin)]
    texts = [", ".join(f"{name} {versions[name]}" for name in differing) for versions in versions_by_origin]
    return [" and ".join(text.rsplit(", ", 1)) for text in texts]  # "and" replaces the last comma


def _choose_shown_checksums(origins: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the keys in `origin["code"]` whose checksums a message can show, by their labels in this message."""
    key_by_label = {name: f"{VALUE}{name}" for name in list_changed_names(origins, VALUE)}

    # The checksum of the model's source is shown if a definition was edited. Earlier versions recorded no checksums of
    # definitions, and no key `BYTECODE`. If all origins are so old, the source is the only sign of an edit.
    codes = [origin["code"] for origin in origins]
    are_all_old = not any(BYTECODE in code for code in codes)
    if list_edited_user_code_names(origins) or are_all_old:
        have_all_source = all("model_source" in code for code in codes)
        key_by_label["model source"] = "model_source" if have_all_source else "model"
    return key_by_label


def _has_differing_versions(name: str, versions_by_origin: Sequence[Mapping[str, str]]) -> bool:
    """Return whether all origins have a version of something, and these versions are not all equal."""
    if not all(name in versions for versions in versions_by_origin):
        return False
    return len({versions[name] for versions in versions_by_origin}) > 1


def _format_versions(origin: Mapping[str, Any]) -> dict[str, str]:
    """Return the version of each decisive package as a text. That of accord includes a checksum of its source."""
    versions = origin["versions"]
    names = [name for name in DECISIVE if name in versions]
    shown = {"Python" if name == "python" else name: versions[name] for name in names}
    source_checksum = str(origin["code"].get("accord"))[:8]
    return shown | {"accord": f"{versions.get('accord')} (source {source_checksum})"}
