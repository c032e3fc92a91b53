"""Read bargains from the files of Genius, the software of the automated negotiating agents competition (ANAC) [1]_.

A *domain* file (`<negotiation_template>`) lists the issues. For each party, a *profile* file (`<utility_space>`)
evaluates them. This module computes the same utilities as Genius 10.4, by the same rules:

* An issue of a profile belongs to the issue of the domain with the same `index`. Names do not matter.
* Discrete issues: only the items directly in the issue count. Their evaluations are divided by the greatest evaluation
  in the profile, which can belong to an item that the domain does not have. If a value is listed twice, its last
  evaluation counts.
* Integer issues: the evaluation is `offset` at the lower bound, and changes by `slope` from one number to the next.
  NegMAS writes an item for each number instead. These evaluations stay as they are, unless one is greater than 1. They
  are then divided by the greatest one.
* Real issues: a linear evaluator is `parameter0` at zero and has the slope `parameter1`. A triangular evaluator is 0 at
  `parameter0` and `parameter1`, and 1 at `parameter2`. A constant evaluator is `parameter0`.
* Evaluations of integer and real issues are limited to [0, 1]. The utility is the sum of all evaluations, multiplied by
  their weights, and at most 1. Weights are not divided by their sum.
* Non-linear spaces (`type="nonlinear"`): the utility is the sum of the utilities of all rectangles that contain the
  outcome, divided by `maxutility`, and at most 1. A rectangle with `<EXCLUDES>` counts if it does not contain it.
* `<reservation value=>` is the utility of no deal. The default is 0.
* `<discount_factor value=>` is the discount factor d for the whole negotiation. Genius multiplies utilities by d^t,
  where the time t runs from 0 to 1. The factor for each round is therefore d^(1/rounds). With a factor of 0 or less, or
  above 1, there is no discounting.

Genius ignores a text that it cannot read as a number. This module ignores only texts that stand for no number, such as
"null", and refuses all others.

References
----------
.. [1] R. Lin, S. Kraus, T. Baarslag, D. Tykhonov, K. Hindriks, C. M. Jonker, "Genius: an integrated environment
       for supporting the design of generic automated negotiators", Computational Intelligence 30 (2014) 48-70,
       doi:10.1111/j.1467-8640.2012.00463.x.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from math import isfinite
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Categorical, Continuous, Integer, Issue, Space, Value
from ...agents.bargaining.preferences._base import along
from ...agents.bargaining.preferences.constraints import Constraints
from ...agents.bargaining.profile import Profile
from ...core.errors import InputError, quote_value
from ..spreadsheets.decimals import is_missing, number_in
from .bargain import Bargain
from .genius_xml import Element, parsed

__all__ = ["distinct", "read"]

_ZERO = 1e-5  # Genius regards smaller greatest evaluations as 0


def read(domain: Path, profiles: Sequence[Path], *, levels: int, rounds: int | None) -> Bargain:
    """Read a bargain from a domain file and one profile file for each party.

    Parameters
    ----------
    domain, profiles
        Paths of the files. Parties can have the same profile.
    levels
        Number of evenly spaced values of each real issue.
    rounds
        Number of rounds in the negotiation. It is required if a profile has a discount factor below 1, because this
        factor applies to all rounds together.

    Raises
    ------
    InputError
        If there are no profiles, or a file is invalid. The message names the file and, if possible, the line.
    """
    if not profiles:
        others = sorted(file.name for file in domain.parent.glob("[!.]*.xml") if file.name != domain.name)
        hint = f" (files in the same folder: {', '.join(others):.80})" if others else ""
        raise InputError(
            f"{domain}: a Genius domain needs the parties' profiles", f"give profiles=[...]{hint}"
        )
    template = parsed(domain)
    elements = list(_issue_elements(template))
    if not elements:
        template.wrong("the file has no <issue>; the first file must be the domain")
    issue_names = distinct([element.text("name") for element in elements])
    issues = list(map(_issue, issue_names, elements, strict=True))
    try:
        space = Space(issues).gridded(levels).require_room()
    except InputError as error:
        template.wrong(str(error))
    keys = [element.attributes.get("index", element.text("name")) for element in elements]
    roots = [parsed(file) for file in profiles]
    names = distinct([root.attributes.get("party") or root.file.stem for root in roots])
    parties = zip(names, roots, strict=True)
    found = [_profile(name, root, keys, space, rounds) for name, root in parties]
    notes = dict.fromkeys(note for root in roots for note in _notes(root, keys, space))
    return Bargain(space, found, domain.stem, tuple(notes))


def _notes(root: Element, keys: list[str], space: Space) -> Iterator[str]:
    """Yield what a profile has, but what does not count by the rules of Genius."""
    if not 0 <= (factor := _last(root, "discount_factor", 1.0)) <= 1:
        yield f"discount factor {factor:g} of {root.file.name} not used"
    found = {} if root.attributes.get("type", "").lower() == "nonlinear" else _read_weighted_issues(root)
    for issue, key in zip(space.issues, keys, strict=True):
        if key in found and isinstance(issue, Integer) and not found[key][0].direct("evaluator", "item"):
            yield f"{root.file.name} does not evaluate the issue {issue.name:.40}"


def distinct(names: list[str]) -> list[str]:
    """Return the names. If a name has occurred before, its position is added to it."""
    first = {name: position for position, name in reversed([*enumerate(names)])}
    return [
        name if first[name] == position else f"{name} {position + 1}" for position, name in enumerate(names)
    ]


def _issue_elements(template: Element) -> Iterator[Element]:
    """Yield the issues of a domain in the order of Genius, in which nested objectives come first."""
    pending = [next((element for element in template.nested() if element.tag == "objective"), template)]
    while pending:
        element = pending.pop()
        if element.tag == "issue":
            yield element
        else:
            pending.extend(reversed(element.direct("objective") + element.direct("issue")))


def _issue(name: str, element: Element) -> Issue:
    kinds = (element.attributes.get(key) for key in ("type", "vtype", "etype"))
    kind = next((kind.lower() for kind in kinds if kind), "discrete")
    low = high = 0.0
    if kind in ("integer", "real"):
        holder = next(iter(element.direct("range")), element)
        low, high = holder.number("lowerbound"), holder.number("upperbound")
    if kind == "integer" and (low % 1 or high % 1):
        element.wrong(
            f"the bounds {low:g} and {high:g} of an integer issue must be whole numbers; round them"
        )
    try:
        if kind == "integer":
            return Integer(name=name, low=int(low), high=int(high))
        if kind == "real":
            return Continuous(name=name, low=low, high=high)
        values = dict.fromkeys(item.attributes.get("value", "") for item in element.direct("item"))
        return Categorical(name=name, values=tuple(values))
    except InputError as error:
        element.wrong(str(error))


def _profile(name: str, root: Element, keys: list[str], space: Space, rounds: int | None) -> Profile:
    """Return the preferences of a party. `keys` are the indices of the domain's issues."""
    kind = root.attributes.get("type", "").lower()
    if kind == "constraint":
        root.wrong(
            "utility spaces of the type 'constraint' are not supported; write the preferences in a TOML file, as "
            "utility = 'table(...)'"
        )
    utilities = (_nonlinear if kind == "nonlinear" else _additive)(root, keys, space)
    whole = np.broadcast_to(np.minimum(utilities, 1), space.shape).reshape(-1)
    return Profile(whole, _last(root, "reservation", 0.0), _discount(root, rounds), name)


def _nonlinear(root: Element, keys: list[str], space: Space) -> NDArray[np.float64]:
    """Return the utilities of a non-linear space, (outcomes,) in the shape of the space."""
    whole = next((element for element in root.nested() if element.tag == "utility"), root)
    functions = [element for element in whole.nested() if element.tag == "ufun"]
    if len(functions) != 1 or functions[0].attributes.get("aggregation", "sum").lower() != "sum":
        whole.wrong(
            "a non-linear space needs one <ufun> that is a sum; write other preferences in a TOML file"
        )
    greatest = whole.number("maxutility")
    if greatest <= 0:
        whole.wrong(f"maxutility={greatest:g} must be greater than 0; write the greatest utility")
    for other in (child for child in functions[0].children if child.tag != "hyperRectangle"):
        other.wrong(f"<{other.tag:.40}> is not supported in a <ufun>; use <hyperRectangle>, or a TOML file")
    cuboids: list[tuple[float, list[tuple[int, int] | None]]] = []
    for rectangle in functions[0].direct("hyperRectangle"):
        value = rectangle.number("utility") * rectangle.number("weight", default=1)
        excluded = rectangle.direct("EXCLUDES")
        inside = _levels(excluded or rectangle.direct("INCLUDES"), keys, space)
        if excluded:
            cuboids.append((value, [None] * len(keys)))
            value = -value
        if inside is not None:
            cuboids.append((value, inside))
    utilities = Constraints(cuboids=cuboids)(space) if cuboids else np.zeros(space.size)
    return utilities.reshape(space.shape) / greatest


def _levels(bounds: list[Element], keys: list[str], space: Space) -> list[tuple[int, int] | None] | None:
    """Return the first and the last level of each issue in a rectangle, or None if the rectangle is empty."""
    levels: list[tuple[int, int] | None] = [None] * len(keys)
    for bound in bounds:
        axis = keys.index(bound.text("index")) if bound.text("index") in keys else -1
        issue = space.issues[axis]
        if axis < 0 or not isinstance(issue, Integer):
            bound.wrong(
                f"the domain has no integer issue with the index {bound.text('index'):.20}; correct the index"
            )
        first, last = levels[axis] or (0, issue.size - 1)
        first = max(first, int(bound.number("min")) - issue.low)
        last = min(last, int(bound.number("max")) - issue.low)
        if first > last:
            return None
        levels[axis] = first, last
    return levels


def _additive(root: Element, keys: list[str], space: Space) -> NDArray[np.float64]:
    """Return the weighted sum of evaluations, as an array that broadcasts to the shape of the space."""
    found = _read_weighted_issues(root)
    utilities = np.zeros((1,) * len(keys))
    for axis, (issue, key) in enumerate(zip(space.issues, keys, strict=True)):
        if key not in found:
            root.wrong(
                f"the issue {quote_value(issue.name)} is missing, or has no weight; add an <issue> and a <weight> with "
                f'index="{key:.20}"'
            )
        element, weight = found[key]
        with np.errstate(over="ignore", invalid="ignore"):  # `Profile` reports infinity and NaN
            utilities = utilities + weight * along(axis, _evaluations(issue, element), space)
    return utilities


def _read_weighted_issues(root: Element) -> dict[str, tuple[Element, float]]:
    """Return the issues of a profile that have a weight, and their weights, by index and by name."""
    names: dict[str, tuple[Element, float]] = {}
    indices: dict[str, tuple[Element, float]] = {}
    for parent in root.nested():
        weights = {weight.text("index"): weight.number("value") for weight in parent.direct("weight")}
        for issue in parent.direct("issue"):
            index = issue.attributes.get("index", "")
            if index in weights:
                indices[index] = names[issue.attributes.get("name", "")] = issue, weights[index]
    return names | indices


def _evaluations(issue: Issue, element: Element) -> NDArray[np.float64]:
    """Return the evaluation of each level of an issue, (levels,)."""
    if isinstance(issue, Categorical):
        return _listed_evaluations(issue, element)
    evaluator = next(iter(element.direct("evaluator")), None)
    if evaluator is None:
        if element.direct("item"):
            return _numbered_evaluations(issue, element)
        if isinstance(issue, Integer) and not element.children:
            return np.zeros(issue.size)
        element.wrong(f"the issue {quote_value(issue.name)} has no <evaluator>; add an <evaluator>")
    kind, numbers = evaluator.attributes.get("ftype", "linear").lower(), issue.quantities
    if kind == "linear" and "slope" in evaluator.attributes:
        numbers = numbers - element.number("lowerbound", default=numbers[0])
        return np.clip(evaluator.number("offset") + evaluator.number("slope") * numbers, 0, 1)
    if kind == "linear":
        return np.clip(evaluator.number("parameter0") + evaluator.number("parameter1") * numbers, 0, 1)
    if kind == "constant":
        return np.full(len(numbers), evaluator.number("parameter0"))
    if kind == "triangular":
        left, right, top = (evaluator.number(f"parameter{k}") for k in (0, 1, 2))
        with np.errstate(divide="ignore", invalid="ignore"):  # only one of the two sides is used
            rising, falling = (numbers - left) / (top - left), 1 - (numbers - top) / (right - top)
        inside = (numbers >= left) & ((numbers < top) | (numbers < right))
        return np.where(inside, np.where(numbers < top, rising, falling), 0.0)
    return evaluator.wrong(
        f"evaluators of the type {quote_value(kind)} are not supported; use linear, constant or triangular"
    )


def _listed_evaluations(issue: Categorical, element: Element) -> NDArray[np.float64]:
    given = _items(element)
    evaluations = _read_evaluations(given, issue.values, issue, element)
    greatest = max(given.values())
    return evaluations / (greatest if greatest >= _ZERO else np.inf)


def _numbered_evaluations(issue: Issue, element: Element) -> NDArray[np.float64]:
    """Return the evaluations of numbers that have an item each."""
    numbers = ((number_in(str(value)), utility) for value, utility in _items(element).items())
    given: dict[Value, float] = {
        round(number, 9): utility for number, utility in numbers if number is not None
    }
    values = [
        int(quantity) if quantity.is_integer() else round(quantity, 9)
        for quantity in map(float, issue.quantities)
    ]
    return _read_evaluations(given, values, issue, element) / max([1.0, *given.values()])


def _items(element: Element) -> dict[Value, float]:
    """Return the evaluation of each value that has one."""
    return {
        item.attributes.get("value", ""): number
        for item in element.direct("item")
        if (number := _finite(item, "evaluation")) is not None
    }


def _read_evaluations(
    given: dict[Value, float], values: Sequence[Value], issue: Issue, element: Element
) -> NDArray[np.float64]:
    """Return the evaluations of the values of an issue."""
    for value in (value for value in values if value not in given):
        element.wrong(
            f"the value {quote_value(value)} of the issue {quote_value(issue.name)} has no evaluation; "
            "add an <item> with a number as evaluation=..."
        )
    return np.array([given[value] for value in values])


def _finite(element: Element, name: str) -> float | None:
    """Return the number in an attribute; None if it has no number. A text that could mean a number is refused."""
    text = element.attributes.get(name, "")
    # NegMAS writes these words if there is no reservation value
    if is_missing(text) or text.strip().lower() in ("none", "-inf", "-infinity"):
        return None
    with suppress(ValueError):
        if isfinite(number := float(text)):
            return number
    meant = number_in(text)
    fix = "write a number such as 0.5" if meant is None else f'write {name}="{meant:g}"'
    return element.wrong(f"{name}={quote_value(text)} of <{element.tag}> is not a number; {fix}")


def _last(root: Element, tag: str, default: float) -> float:
    """Return the value of the last element with the tag whose value is a number."""
    values = (_finite(element, "value") for element in root.nested() if element.tag == tag)
    return next((value for value in reversed([*values]) if value is not None), default)


def _discount(root: Element, rounds: int | None) -> float:
    """Return the discount factor for each round."""
    factor = _last(root, "discount_factor", 1.0)
    if not 0 < factor < 1:
        return 1.0
    if rounds is None:
        root.wrong(
            f"the discount factor {factor:g} refers to the whole negotiation; give its number of rounds with rounds=..."
        )
    return float(factor ** (1 / rounds))
