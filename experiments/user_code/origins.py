"""Origins: compare the code and the versions that computed the runs of different sessions."""

from collections.abc import Mapping, Sequence
from typing import Any

from .fingerprints import fingerprint_of

__all__ = [
    "CODE",
    "DECISIVE",
    "INCOMPLETE",
    "INPUT",
    "LEVEL",
    "VALUE",
    "changed",
    "changed_levels",
    "code_of_levels",
    "has_values",
    "model_sources",
    "told_apart",
]


DECISIVE = ("python", "accord", "mesa", "numpy", "scipy", "networkx")
"""Python and the packages that can change the numbers in a result."""

LEVEL = "level "
"""The beginning of the keys for the classes and functions in levels, among the fingerprints of a sweep's code."""

CODE, VALUE, INPUT = "code ", "value ", "input "
"""The beginnings of the keys of `ReadValues`: for definitions, for values, and for files and environment variables."""

INCOMPLETE = "?"
"""The end of a checksum that lacks a part of its value, such as an open file or a generator."""


def code_of_levels(origin: Mapping[str, Any]) -> dict[str, str]:
    """Return an origin's fingerprints of the classes and functions in levels, by their names."""
    return {key.removeprefix(LEVEL): each for key, each in origin["code"].items() if key.startswith(LEVEL)}


def changed_levels(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the names of the classes and functions in levels whose code differs between origins.

    Only those count that all origins have. Earlier versions recorded none.
    """
    if _are_equal(origins):
        return []
    first, *others = map(code_of_levels, origins)
    shared = [name for name in first if all(name in each for each in others)]
    return [name for name in shared if any(each[name] != first[name] for each in others)]


def has_values(origin: Mapping[str, Any]) -> bool:
    """Return whether an origin has the checksums of `ReadValues`. Earlier versions recorded none."""
    return any(key.startswith(CODE) for key in origin["code"])


def changed(origins: Sequence[Mapping[str, Any]], *prefixes: str) -> list[str]:
    """Return the names whose checksums differ between origins, among the keys of `ReadValues` with some prefixes.

    A larger sweep can have more names, and more checksums for a name.
    """
    names = []
    for key in (key for key in origins[0]["code"] if key.startswith(prefixes)):
        recorded = [origin["code"].get(key) or INCOMPLETE for origin in origins]
        sums = sorted(({*text.split()} for text in recorded if text != INCOMPLETE), key=len)
        if not all(found <= sums[-1] for found in sums):
            names.append(key.partition(" ")[2])
    return names


def _are_equal(origins: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether `ReadValues` shows equal code. The older fingerprints also change if runs append to a list."""
    return all(map(has_values, origins)) and not changed(origins, CODE)


def told_apart(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return one text for each origin. It names the versions of packages and code that differ between the origins.

    Origins are identities of plans, or sessions. Each has the `versions` of the packages and the fingerprints of the
    `code`.

    Examples
    --------
    >>> code = {"accord": "9b84cd44", "model": None}
    >>> old = {"versions": {"python": "3.11.7", "numpy": "2.4.6"}, "code": code}
    >>> new = {"versions": {"python": "3.11.7", "numpy": "2.5.0"}, "code": code}
    >>> told_apart([old, new]), told_apart([old, old])
    (['numpy 2.4.6', 'numpy 2.5.0'], ['', ''])
    """
    values = changed(origins, VALUE)
    known = [
        _versions_of(each)
        | {"model source": str(source).lower()[:8]}
        | {name: str(each["code"].get(f"{VALUE}{name}"))[:8] for name in values}
        for each, source in zip(origins, model_sources(origins), strict=True)
    ]
    shared = [name for name in known[0] if all(name in each for each in known)]
    differing = [name for name in shared if len({each[name] for each in known}) > 1]
    texts = [", ".join(f"{name} {each[name]}" for name in differing) for each in known]
    return [" and ".join(text.rsplit(", ", 1)) for text in texts]


def model_sources(origins: Sequence[Mapping[str, Any]]) -> list[str | None]:
    """Return each origin's fingerprint of the model's code: the portable fingerprint if all origins have one.

    If the code of a level differs between the origins, the fingerprints include it.
    """
    portable = all("model_source" in each["code"] for each in origins)
    sources = [each["code"].get("model_source" if portable else "model") for each in origins]
    if _are_equal(origins):
        return sources[:1] * len(origins)
    keys = [f"{LEVEL}{name}" for name in changed_levels(origins)]
    if keys := keys + [f"{CODE}{name}" for name in changed(origins, CODE)]:
        return [
            fingerprint_of([str(source), *(f"{key}: {each['code'].get(key)}" for key in keys)])
            for source, each in zip(sources, origins, strict=True)
        ]
    return sources


def _versions_of(origin: Mapping[str, Any]) -> dict[str, str]:
    versions, code = origin["versions"], origin["code"]
    found = {"Python" if name == "python" else name: versions[name] for name in DECISIVE if name in versions}
    return found | {"accord": f"{versions.get('accord')} (source {str(code.get('accord'))[:8]})"}
