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
# checksums, which is written as one text with blanks between them, as in {"input the file a.csv": "3fa9 c07e"}.
#
# In the functions below, `recorded` is the origin of the stored runs, and `identity` is the present origin.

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

_UNSTABLE = INCOMPLETE  # the whole entry of an unstable value


def _remove_prefix(key: str) -> str:
    """Return the name in a key, such as "RATE" for "value RATE"."""
    return key.partition(" ")[2]


def _has_checksums(origin: Mapping[str, Any], key: str) -> bool:
    """Return whether an origin has checksums for a key. It has none if the entry is missing, empty or unstable."""
    entry = origin["code"].get(key)
    return bool(entry) and entry != _UNSTABLE


def _get_checksums(origin: Mapping[str, Any], key: str) -> set[str]:
    """Return the entry of a key as a set; empty if the origin lacks the key."""
    return set(origin["code"].get(key, "").split())


def _has_lost_checksum(recorded: Mapping[str, Any], identity: Mapping[str, Any], key: str) -> bool:
    """Return whether one of the recorded checksums of a key is missing from the present origin."""
    return not _get_checksums(recorded, key).issubset(_get_checksums(identity, key))


def list_changed_names(origins: Sequence[Mapping[str, Any]], *prefixes: str) -> list[str]:
    """Return the names whose checksums contradict each other in some origins. Only keys with these prefixes count.

    A sweep with more levels can read more things, so an additional name or an additional checksum is no change. For
    example, the entries "3fa9" and "3fa9 c07e" agree, but "3fa9" and "c07e" do not.
    """
    names = []
    for key in origins[0]["code"]:
        if not key.startswith(prefixes):
            continue
        checksum_sets = [_get_checksums(origin, key) for origin in origins if _has_checksums(origin, key)]
        largest_set = max(checksum_sets, key=len, default=set())
        do_entries_agree = all(checksums.issubset(largest_set) for checksums in checksum_sets)
        if not do_entries_agree:
            names.append(_remove_prefix(key))
    return names


def list_changed_inputs(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> list[str]:
    """Return the names of the files and environment variables that have changed since the stored runs."""
    names = list_changed_names([recorded, identity], INPUT)

    # `list_changed_names` accepts an entry that has only lost checksums. For a file, this is a change too: the file is
    # gone, or it now has the same content as another file with its name.
    for key in recorded["code"]:
        is_file = key.startswith(INPUT + FILE)
        if is_file and _has_checksums(recorded, key) and _has_lost_checksum(recorded, identity, key):
            names.append(_remove_prefix(key))
    return list(dict.fromkeys(names))  # without duplicates


def list_names_that_lost_a_checksum(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> list[str]:
    """Return the names of the definitions and values for which a recorded checksum is no longer present.

    Suppose that two values have the same name, and an edit makes the second equal to the first. Their entry then
    shrinks from "3fa9 c07e" to "3fa9". This function reports the name, but `list_changed_names` does not.
    """
    names = []
    for key in recorded["code"]:
        if not key.startswith((LOADED, VALUE)):
            continue
        is_comparable = _has_checksums(recorded, key) and _has_checksums(identity, key)
        if is_comparable and _has_lost_checksum(recorded, identity, key):
            names.append(_remove_prefix(key))
    return names


def list_names_without_full_checksum(origin: Mapping[str, Any]) -> list[str]:
    """Return the names of the values and files without a complete checksum, such as those that runs change."""
    # The sign is part of both unstable entries and partial checksums. `str` is needed because "model" can be None.
    return [_remove_prefix(key) for key, entry in origin["code"].items() if INCOMPLETE in str(entry)]


def list_data_files(origin: Mapping[str, Any]) -> list[str]:
    """Return the names of the files that the user's code or its parameters name, unless the runs write them."""
    names = [_remove_prefix(key) for key, entry in origin["code"].items() if entry != _UNSTABLE]
    return [name.removeprefix(FILE) for name in names if name.startswith(FILE)]


def have_comparable_code_checksums(*origins: Mapping[str, Any]) -> bool:
    """Return whether origins have comparable checksums of the loaded code. An origin can have none."""
    python_versions = {origin["code"].get(BYTECODE) for origin in origins}
    return len(python_versions) == 1 and None not in python_versions


def list_edited_user_code_names(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the names of the user's definitions that differ between origins; none if they are not comparable."""
    return list_changed_names(origins, LOADED) if have_comparable_code_checksums(*origins) else []


def with_current_code(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entries that a folder stores as its "code" when its sweep is continued.

    These are the present entries, but accord's own source and the unstable entries stay as they were recorded. A file
    that has only appeared is left out: the stored runs did not need it, so it is likely to be an output.
    """
    appeared = {INPUT + name for name in _list_appeared_files(recorded, identity)}
    code = {key: entry for key, entry in identity["code"].items() if key not in appeared}
    unstable = {key: entry for key, entry in recorded["code"].items() if entry == _UNSTABLE}
    return {**code, **unstable, "accord": recorded["code"]["accord"]}


def _list_appeared_files(recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> list[str]:
    """Return the names of the files that the code names, and that did not exist for the stored runs.

    New levels can name further files, so nothing is known if the sweep has gained any.
    """
    counts_then, counts_now = (list(map(len, origin["factors"].values())) for origin in (recorded, identity))
    if counts_then != counts_now:
        return []
    new_keys = sorted(identity["code"].keys() - recorded["code"].keys())
    return [_remove_prefix(key) for key in new_keys if key.startswith(INPUT + FILE)]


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

    # The checksum of the model's source is shown if a definition was edited. An origin without the key `BYTECODE` has
    # no checksums of definitions. If all origins lack them, the source is the only sign of an edit.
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
