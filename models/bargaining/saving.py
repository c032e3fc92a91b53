"""Save bargains in the formats that accord reads: TOML, or the XML of Genius.

The utilities in a file equal those of the bargain, up to rounding. If a utility is a sum over the issues, the file has
one number for each value of each issue. A TOML file can also have such a sum plus or minus a price times a quantity.
Otherwise, it lists the utility of each outcome. Genius has only sums.
"""

import json
import re
from collections.abc import Iterator, Sequence
from itertools import permutations
from pathlib import Path
from typing import NamedTuple
from xml.sax.saxutils import quoteattr

import numpy as np

from ...agents.bargaining.outcomes import Categorical, Continuous, Integer, Issue, Space, Value
from ...agents.bargaining.preferences._base import along
from ...agents.bargaining.preferences.quasi_linear import QuasiLinear
from ...agents.bargaining.profile import Profile
from ...core.array_types import Values
from ...core.errors import InputError
from ...core.files_in_use import FileInUseError, write_text_file
from ...core.own_files import OwnFiles
from ..files.safe_names import file_name

__all__ = ["save"]


_NUMBERS = 100_000  # maximum for each party, so that accord can read the file again
_ROUNDING = 1e-9


def save(
    title: str, space: Space, profiles: Sequence[Profile], path: str | Path, rounds: int | None = None
) -> tuple[Path, ...]:
    """Write the parts of a bargain to a file, or to several files for Genius. See `Bargain.save`."""
    file = Path(path)
    if file.suffix.lower() == ".toml":
        written = {file: "\n".join(_toml(title, space, profiles)) + "\n"}
    elif file.suffix.lower() == ".xml":
        written = dict(_genius(title, space, profiles, file, rounds))
    else:
        raise InputError(f"{path}: unknown kind of file {file.suffix!r}", "use .toml, or .xml for Genius")
    # the user has named only the first file
    profile_files = {other.name: text.encode() for other, text in written.items() if other != file}
    try:
        own_files = OwnFiles(file.parent)
        own_files.check_files(profile_files)
        write_text_file(file, written[file])
        own_files.write_files(profile_files)
    except FileInUseError as error:
        raise InputError(str(error)) from None
    except OSError as error:
        raise InputError(f"{path}: cannot be written ({error.strerror})", "check the folder") from None
    return tuple(written)


class _Sum(NamedTuple):
    """A utility function that is a constant plus one number >= 0 for the value of each issue."""

    constant: float
    parts: list[Values]


def _sum(utilities: Values, space: Space) -> _Sum | None:
    """Return the utilities as a sum over the issues, or None if they are no such sum."""
    table = utilities.reshape(space.shape)
    first = float(table.flat[0])
    lines = [
        np.moveaxis(table, axis, 0).reshape(size, -1)[:, 0] - first for axis, size in enumerate(space.shape)
    ]
    total = first + sum(along(axis, line, space) for axis, line in enumerate(lines))
    if np.abs(total - table).max() > _ROUNDING * np.abs(table).max():
        return None
    parts = [line - line.min() for line in lines]
    # without this limit, an issue that does not matter could have a tiny weight
    noise = 1e-14 * np.abs(table).max()
    parts = [part if part.max() > noise else np.zeros(len(part)) for part in parts]
    return _Sum(first + sum(float(line.min()) for line in lines), parts)


def _names(profiles: Sequence[Profile]) -> list[str]:
    return [profile.name or f"party {number}" for number, profile in enumerate(profiles, 1)]


def _require_room(count: int) -> None:
    if count > _NUMBERS:
        raise InputError(
            f"the file would need {count:,} numbers for each party, and the limit is {_NUMBERS:,}",
            "use fewer issues or levels",
        )


# ---------------------------------------------------------------- TOML


def _toml(title: str, space: Space, profiles: Sequence[Profile]) -> Iterator[str]:
    """Yield the lines of a TOML file."""
    yield f"name = {_text(title)}"
    yield "\n[issues]"
    for issue in space.issues:
        yield f"{_key(issue.name)} = {_levels(issue)}"
    for name, profile in zip(_names(profiles), profiles, strict=True):
        yield f"\n[parties.{_key(name)}]"
        yield f"reservation = {profile.reservation!r}"
        yield f"discount = {profile.discount!r}"
        yield from _preferences(profile, space)


def _levels(issue: Issue) -> str:
    if isinstance(issue, Integer):
        return f"{{ low = {issue.low}, high = {issue.high} }}"
    if isinstance(issue, Continuous):
        return f"{{ low = {issue.low!r}, high = {issue.high!r}, levels = {issue.levels} }}"
    values = f"[{', '.join(_text(issue.value(level)) for level in range(issue.size or 0))}]"
    return values if isinstance(issue, Categorical) else f"{{ ordered = {values} }}"


def _preferences(profile: Profile, space: Space) -> Iterator[str]:
    whole = _sum(profile.utilities, space)
    contract = [] if whole else _contract(profile, space)
    _require_room(sum(space.shape) if whole or contract else space.size)
    if contract:
        yield from contract
        return
    if whole is None:
        yield f'utility = {{ name = "table", utilities = {_list(profile.utilities)} }}'
        return
    weights = [float(part.max()) for part in whole.parts]
    total = sum(weights)
    yield f"weights = {_table(space, weights if total else [1.0] * len(weights))}"
    for issue, part, weight in zip(space.issues, whole.parts, weights, strict=True):
        # the reader divides weights by their sum
        yield f"values.{_key(issue.name)} = {_list(whole.constant + (part * total / weight if weight else part))}"


def _contract(profile: Profile, space: Space) -> list[str]:
    """Return the lines of a quasi-linear utility with a quantity; empty if the utilities have another form."""
    for money, quantity in permutations(space.names, 2):
        try:
            paid = QuasiLinear(side="seller", money=money, quantity=quantity)(space)
        except InputError:  # an issue has no numbers
            continue
        for side, sign in (("buyer", 1), ("seller", -1)):
            good = _sum(paid + sign * profile.utilities, space)
            if good is None or good.parts[space.names.index(money)].any():
                continue
            utility = f'name = "quasi-linear", side = "{side}", money = {_text(money)}, quantity = {_text(quantity)}'
            return [
                f"utility = {{ {utility} }}",
                *(
                    f"values.{_key(name)} = {_list(part + good.constant * (name == quantity))}"
                    for name, part in zip(space.names, good.parts, strict=True)
                    if name != money
                ),
            ]
    return []


def _table(space: Space, weights: list[float]) -> str:
    entries = (f"{_key(name)} = {weight:.15g}" for name, weight in zip(space.names, weights, strict=True))
    return f"{{ {', '.join(entries)} }}"


def _list(numbers: Values) -> str:
    return f"[{', '.join(f'{number:.15g}' for number in numbers)}]"


def _key(name: str) -> str:
    return name if re.fullmatch(r"[A-Za-z0-9_-]+", name) else _text(name)


def _text(value: Value) -> str:
    return json.dumps(value, ensure_ascii=False).replace("\x7f", "\\u007f")


# ---------------------------------------------------------------- Genius


def _genius(
    title: str, space: Space, profiles: Sequence[Profile], file: Path, rounds: int | None
) -> Iterator[tuple[Path, str]]:
    """Yield the path and the text of the domain file, and of the profile file of each party."""
    names = _names(profiles)
    _require_room(sum(space.shape))
    parties = [_evaluations(name, profile, space) for name, profile in zip(names, profiles, strict=True)]
    issues = [line for axis, issue in enumerate(space.issues) for line in _issue(axis, issue, None)]
    space_of_domain = ["<utility_space>", *_objective(title, issues), "</utility_space>"]
    yield file, "\n".join(["<negotiation_template>", *space_of_domain, "</negotiation_template>", ""])
    for number, (name, profile, party) in enumerate(zip(names, profiles, parties, strict=True), 1):
        issues = []
        for axis, (issue, evaluations) in enumerate(zip(space.issues, party, strict=True)):
            weight = float(evaluations.max())
            issues += _issue(axis, issue, evaluations / (weight or 1.0))
            issues.append(f'<weight index="{axis + 1}" value="{weight:.15g}"/>')
        if profile.discount < 1 and rounds is None:
            raise InputError(
                f"{name}: Genius needs one discount factor for all rounds",
                "give their number with rounds=...",
            )
        lines = [
            f"<utility_space party={quoteattr(name)}>",
            *_objective(title, issues),
            f'<discount_factor value="{profile.discount ** (rounds or 1)!r}"/>',
            f'<reservation value="{profile.reservation!r}"/>',
            "</utility_space>",
            "",
        ]
        ending = re.sub(r"[^\w.-]+", "-", name)[:40]
        yield file.with_name(f"{file.stem}-{file_name(f'{number}-{ending}')}.xml"), "\n".join(lines)


def _evaluations(name: str, profile: Profile, space: Space) -> list[Values]:
    """Return the part of the utility that each value of each issue contributes."""
    whole = _sum(profile.utilities, space)
    if whole is None:
        raise InputError(
            f"{name}: Genius needs utilities that are sums over the issues", "save the bargain as .toml"
        )
    least, most = profile.utilities.min(), profile.best
    if least < 0 or most > 1 + _ROUNDING:
        raise InputError(
            f"{name}: Genius needs utilities from 0 to 1, but these are {least:g} to {most:g}",
            "scale them, or save the bargain as .toml",
        )
    return [part + whole.constant / len(whole.parts) for part in whole.parts]


def _objective(name: str, lines: list[str]) -> list[str]:
    return [
        f'<objective index="0" name={quoteattr(name)} type="objective" etype="objective">',
        *lines,
        "</objective>",
    ]


def _issue(axis: int, issue: Issue, evaluations: Values | None) -> Iterator[str]:
    """Yield the lines of an issue, with evaluations in a profile, and without them in a domain.

    Whole numbers are also written as single values. Programs read the linear functions of Genius in different ways.
    """
    yield f'<issue index="{axis + 1}" name={quoteattr(issue.name)} type="discrete" etype="discrete" vtype="discrete">'
    for level in range(issue.size or 0):
        evaluation = "" if evaluations is None else f' evaluation="{evaluations[level]:.15g}"'
        yield f'<item index="{level + 1}" value={quoteattr(str(issue.value(level)))}{evaluation}/>'
    yield "</issue>"
