"""Read bargains from the JSON files of GeniusWeb, the successor of Genius. The competition ANL 2023 uses them [1]_.

A *domain* file lists the issues. For each party, a *profile* file has the utilities and a copy of the domain. This
module reads linear additive profiles:

* The utility of an outcome is the sum of the utilities of its values, multiplied by the weights of their issues.
* The values of an issue are a list, or the numbers of a range with a step. The utility of a number lies on the line
  between the utilities of the ends of the range.
* The utility of no deal is that of `reservationBid`. An issue that this bid leaves out adds nothing. Without such a
  bid, the utility of no deal is 0.

References
----------
.. [1] Domains of the Automated Negotiation League, https://github.com/brenting/ANL-2023-example-agent.
"""

from collections.abc import Mapping, Sequence
from decimal import Decimal, InvalidOperation
from math import isfinite, nan
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Categorical, Continuous, Issue, Space
from ...agents.bargaining.preferences._base import along
from ...agents.bargaining.profile import Profile
from ...core.errors import InputError, UnknownNameError, quote_value, shorten_text
from .. import files
from .bargain import Bargain
from .genius import distinct

__all__ = ["read"]

_LINEAR = "LinearAdditiveUtilitySpace"


def read(domain: Path, profiles: Sequence[Path]) -> Bargain:
    """Read a bargain from a domain file, or from a profile with this domain, and one profile file for each party.

    Raises
    ------
    InputError
        If a file is invalid, a profile belongs to another domain, or there are no profiles. The message names the file.
    """
    content = _content(domain)
    with files.at(f"{domain}"):
        if not profiles:
            raise InputError(
                "GeniusWeb has a profile for each party",
                "give profiles=[...], or write all parties in a .toml file",
            )
        named = _part(content[_LINEAR], "domain") if _LINEAR in content else content
        listed = _part(named, "issuesValues")
        space = Space([_issue(name, entry) for name, entry in listed.items()]).require_room()
    parties = []
    for file, name in zip(profiles, distinct([profile.stem for profile in profiles]), strict=True):
        content = _content(file)
        with files.at(f"{file}"):
            parties.append(_profile(content, name, listed, space))
    return Bargain(space, parties, str(named.get("name", domain.stem)))


def _content(file: Path) -> Mapping[str, Any]:
    values = files.json_values(file, files.text(file))
    if len(values) != 1 or not isinstance(values[0], Mapping):
        raise InputError(
            f"{file}: this is not a GeniusWeb file, which has one JSON object", "use a .toml file"
        )
    return values[0]


def _part(content: Any, key: str) -> Mapping[str, Any]:
    """Return a part of the content that must be an object."""
    found = content.get(key) if isinstance(content, Mapping) else None
    if not isinstance(found, Mapping):
        raise InputError(
            f"{shorten_text(key)} is missing, or is not a JSON object", "add it, or use a .toml file"
        )
    return found


def _number(key: str, given: Any) -> float:
    """Return a number, which GeniusWeb can also write as text."""
    try:
        number = float(Decimal(str(given)))
    except InvalidOperation, OverflowError:
        number = nan
    if not isfinite(number):
        raise InputError(f"{shorten_text(key)}={quote_value(given)} is not a finite number", "correct it")
    return number


def _issue(name: str, given: Any) -> Issue:
    match given:
        case {"values": list(values)}:
            return Categorical(name=name, values=values)
        case {"range": [low, high, step]}:
            first, last, width = (Decimal(repr(_number(name, number))) for number in (low, high, step))
            if width > 0 and last - first >= width:
                steps = (last - first) // width
                return Continuous(
                    name=name, low=float(first), high=float(first + steps * width), levels=int(steps) + 1
                )
    raise InputError(
        f"the issue {quote_value(name)} needs a list of values, or a range with two ends and a step"
    )


def _profile(content: Mapping[str, Any], name: str, listed: Mapping[str, Any], space: Space) -> Profile:
    if _LINEAR not in content:
        raise InputError(
            f"profiles of the kind {quote_value(next(iter(content), ''))} are not supported",
            f"use a {_LINEAR}, or write the preferences in a .toml file",
        )
    given = content[_LINEAR]
    if _part(_part(given, "domain"), "issuesValues") != listed:
        raise InputError(
            "the profile has other issues or values than the domain", "use the domain of the profile"
        )
    weights, parts = _part(given, "issueWeights"), _part(given, "issueUtilities")
    bid = _part(given["reservationBid"], "issuevalues") if given.get("reservationBid") else {}
    for key, part in (("reservationBid", bid), ("issueWeights", weights)):
        unknown = [issue for issue in part if issue not in listed]
        if unknown:
            raise UnknownNameError(f"issue in {key}", unknown[0], listed, most=80)
    utilities, reservation = np.zeros((1,) * len(space.issues)), 0.0
    for axis, issue in enumerate(space.issues):
        worth = _number(issue.name, weights.get(issue.name)) * _worth(issue, _part(parts, issue.name))
        utilities = utilities + along(axis, worth, space)
        reservation += float(worth[issue.level(bid[issue.name])]) if issue.name in bid else 0.0
    return Profile(np.broadcast_to(utilities, space.shape).reshape(-1), reservation, name=name)


def _worth(issue: Issue, given: Mapping[str, Any]) -> NDArray[np.float64]:
    """Return the utility of each value of an issue, (levels,)."""
    # versions of GeniusWeb have different names for the kinds of utilities
    form = next(iter(given.values()), None)
    if isinstance(issue, Categorical):
        listed = _part(form, "valueUtilities")
        return np.array([_number(str(value), listed.get(str(value))) for value in issue.values])
    ends = form if isinstance(form, Mapping) else {}
    names = ("lowValue", "highValue", "lowUtility", "highUtility")
    low, high, first, last = (_number(f"{issue.name}: {key}", ends.get(key)) for key in names)
    return first + (last - first) * (issue.quantities - low) / ((high - low) or 1)
