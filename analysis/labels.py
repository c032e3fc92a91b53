"""Labels: readable texts for columns and numbers, in figures and reports."""

import math
import re
from collections.abc import Collection, Iterable, Sequence
from inspect import cleandoc
from numbers import Integral
from typing import Any

__all__ = [
    "PROPER_NAMES",
    "axis_label",
    "caption",
    "heading",
    "headings",
    "join_names",
    "number",
    "party_name",
    "plural",
    "range_of",
    "share",
    "shortened",
    "span",
    "stacked",
]

PROPER_NAMES = {
    "w-msr": "W-MSR",
    "friedkin-johnsen": "Friedkin-Johnsen",
    "hegselmann-krause": "Hegselmann-Krause",
    "push-sum": "Push-sum",
    "q-voter": "q-voter",
    "wood-wollenberg": "Wood-Wollenberg",
    "ieee": "IEEE",
    "les-miserables": "Les Misérables",
    "davis-southern-women": "Davis Southern Women",
    "karate": "Karate club",
    "gnm": "Uniform random graph",
    "stochastic-block": "Stochastic block model",
    "max-degree": "Maximum degree",
    "heavy-tailed": "Heavy-tailed",
    "chatterjee-samuelson": "Chatterjee-Samuelson",
    "negmas": "NegMAS",
    "cobb-douglas": "Cobb-Douglas",
    "zero-intelligence": "Zero-intelligence",
    **{
        name: f"{name.capitalize()} auction"
        for name in ("all-pay", "first-price", "second-price", "uniform-price")
    },
    "erdos-renyi": "Erdős-Rényi",
    "watts-strogatz": "Watts-Strogatz",
    "barabasi-albert": "Barabási-Albert",
    "Scale-free": "Scale-free",
    "metropolis-hastings": "Metropolis-Hastings",
    "ben-or": "Ben-Or",
    "ben-or-byzantine": "Ben-Or, Byzantine",
    "dolev-strong": "Dolev-Strong",
    "read-one": "Read-one",
    "two-phase-commit": "Two-phase commit",
    "berman-garay-perry": "Berman-Garay-Perry",
    "flood-set": "FloodSet",
    "pbft": "PBFT",
    "hotstuff": "HotStuff",
    "abd": "ABD",
    "micro": "MiCRO",
    "tit-for-tat": "Tit-for-tat",
    "gode-sunder": "Gode-Sunder",
    "gjerstad-dickhaut": "Gjerstad-Dickhaut",
    "roth-erev": "Roth-Erev",
    "q-learning": "Q-learning",
    "zip": "ZIP",
    "time-dependent": "Time-dependent",
    "test-and-set": "Test-and-set",
    "test-and-test-and-set": "Test-and-test-and-set",
    "check-then-set": "Check-then-set",
    "mcs": "MCS",
    "cucker-smale": "Cucker-Smale",
    "admm": "ADMM",
    "extra": "EXTRA",
    "ricart-agrawala": "Ricart-Agrawala",
    "wait-die": "Wait-die",
    "wound-wait": "Wound-wait",
    "equal-back-off": "Equal back-off",
    "random-back-off": "Random back-off",
}
# a user's result can have the same name, so a term applies only beside another column of accord's own table
_TERMS = {
    ("cut", "runs"): "Stopped at limit",
    ("cut_runs", "runs"): "Stopped at limit",
    ("bore", "guaranteed"): "Tolerated",
    ("beyond", "guaranteed"): "Runs above the bound",
    ("beyond", "covered"): "Runs above the bound",
    ("way", "to_traitor"): "Shift towards the traitor",
}
_POINT_ZERO = re.compile(r"(?<![\w./-])(-?\d+)\.0(?![\w.])")


def heading(column: str) -> str:
    """Return a column's name as a heading.

    >>> heading("initial_mean"), heading("network.n"), heading("r_robustness"), heading("f"), heading("gode-sunder")
    ('Initial mean', 'Network n', 'r-robustness', 'f', 'Gode-Sunder')
    >>> heading("quantile_0.5"), heading("price (U.S.) above -1")
    ('Quantile 0.5', 'Price (U.S.) above -1')
    """
    if len(column) == 1:
        return column
    if column in PROPER_NAMES:
        return PROPER_NAMES[column]
    if re.match(r"[a-z]_", column):
        return column.replace("_", "-", 1).replace("_", " ")
    # a name with other signs is free text, in which dots and hyphens have their usual meaning
    joints = r"_|-|(?<!\d)\.|\.(?!\d)" if re.fullmatch(r"[^\W\d][\w.@-]*", column) else r"(?<=\w)_(?=\w)"
    words = re.sub(joints, " ", column)
    return words[:1].upper() + words[1:]


def headings(columns: Iterable[Any]) -> list[str]:
    """Return the headings of a table. Results with terse names get the usual terms, but factors keep their names.

    >>> headings(["cut", "way", "runs", "cut_runs", "steps"]), headings(["runs", "cut", "guaranteed", "bore"])
    (['Cut', 'Way', 'Runs', 'Stopped at limit', 'Steps'], ['Runs', 'Stopped at limit', 'Guaranteed', 'Tolerated'])
    """
    names = [str(column) for column in columns]
    first = names.index("runs") if "runs" in names else len(names)  # the factors come before this column
    terms = {name: term for (name, beside), term in _TERMS.items() if beside in names}
    return [*map(heading, names[:first]), *(terms.get(name) or heading(name) for name in names[first:])]


def axis_label(quantity: str, unit: str = "1") -> str:
    """Return an axis label with its unit.

    >>> axis_label("Disagreement", "opinion"), axis_label("Traitors")
    ('Disagreement (opinion)', 'Traitors')
    """
    return quantity if unit in ("", "1") else f"{quantity} ({'monetary units' if unit == 'money' else unit})"


def caption(doc: str | None) -> str:
    r"""Return the text of a docstring before its first section, as one line.

    >>> caption("Shares by rule,\nand means.\n\nReturns\n-------\nDataFrame")
    'Shares by rule, and means.'
    """
    return " ".join(re.split(r"\n\n\w+\n---", cleandoc(doc or ""))[0].split())


def party_name(label: str, role: str = "party") -> str:
    """Return the name of a party for texts: its label, preceded by its role if the label is only a number.

    >>> party_name("3"), party_name("3", "traitor"), party_name("client 0")
    ('party 3', 'traitor 3', 'client 0')
    """
    return f"{role} {label}" if label.isdecimal() else label


def join_names(names: Sequence[str], conjunction: str = "and") -> str:
    """Return some names as a part of a sentence.

    >>> join_names(["price"]), join_names(["price", "round", "share"])
    ('price', 'price, round and share')
    """
    *others, last = names
    return f"{', '.join(others)} {conjunction} {last}" if others else last


def plural(count: int, noun: str) -> str:
    """Return a number with its noun.

    >>> plural(1, "run"), plural(1200, "run")
    ('1 run', '1,200 runs')
    """
    return f"{count:,} {noun}" if count == 1 else f"{count:,} {noun}s"


def range_of(values: Collection[float]) -> str:
    """Return a text with the number of values and their range, for values that are too many to list.

    >>> range_of([0.5, 0.1, 0.25])
    '3 numbers from 0.1 to 0.5'
    """
    return f"{len(values)} numbers from {number(min(values))} to {number(max(values))}"


def number(value: Any, *, short: bool = False) -> str:
    """Return a value as text. The text of a missing value is empty.

    Integers have all their digits, and other whole numbers below one million have no decimals. All other numbers are
    rounded to four significant digits. The `short` form for pictures and sentences has three of them. From 100 on, it
    has no decimals, and separates the thousands.

    >>> number(3), number(2.0), number(0.123456), number(1.5e-15), number(math.nan), number("ring(n=5.0)")
    ('3', '2', '0.1235', '1.5e-15', '', 'ring(n=5)')
    >>> [number(value, short=True) for value in (2 / 3, 999.7, 61500, -0.0)]
    ['0.667', '1,000', '61,500', '0']
    """
    if getattr(value, "ndim", 0):  # an array or a table, such as the default of a Mesa model
        return " ".join(str(value).split())
    if value is None or str(value) == "<NA>" or value != value:
        return ""
    if isinstance(value, str | bool) or not hasattr(value, "__float__"):
        return _POINT_ZERO.sub(r"\1", str(value))
    if short:
        return f"{value:,.0f}" if 100 <= abs(value) < 1e12 else f"{value + 0:.3g}"
    if isinstance(value, Integral):
        return str(int(value))
    if float(value).is_integer() and abs(value) < 1e6:
        return str(int(value))
    return f"{value:.4g}"


def share(value: float, *, short: bool = False) -> str:
    """Return a share as a percentage, with three significant digits, or with two in the `short` form.

    A share close to 1 has more digits if it would otherwise become 100 %. Reports therefore do not hide rare failures.

    >>> share(0.5), share(0.999), share(0.9996), share(1.0)
    ('50 %', '99.9 %', '99.96 %', '100 %')
    >>> [share(value, short=True) for value in (0.283, 0.997, 1.234, -12.5)]
    ['28 %', '99.7 %', '123 %', '-1,250 %']
    """
    if math.isnan(value):
        return ""
    if abs(value) >= 1.005:
        return f"{100 * value:,.0f} %"
    digits = 2 if short else 3
    while abs(rounded := float(f"{100 * value:.{digits}g}")) == 100 and not math.isclose(abs(value), 1):
        digits += 1
    return f"{rounded + 0:.15g} %"


def span(lower: str, upper: str) -> str:
    """Return the two ends of a share or a mean as one text.

    >>> span("0 %", "70 %"), span("70 %", "70 %")
    ('0–70 %', '70 %')
    """
    return lower if lower == upper else f"{lower.rstrip(' %')}–{upper}"


def shortened(text: str, most: int) -> str:
    """Return a text, shortened to at most `most` characters.

    >>> shortened("proposal", 5), shortened("word", 5)
    ('prop…', 'word')
    """
    return text if len(text) <= most else f"{text[: most - 1]}…"


def stacked(name: str, most: int) -> list[str]:
    """Return a name in two lines with at most `most` characters each. The second line begins after the first space.

    >>> stacked("client 12", 6), stacked("client 12", 4), stacked("coal", 4)
    (['client', '12'], ['cli…', '12'], ['coal', ''])
    """
    first, _, rest = name.partition(" ")
    return [shortened(first, most), shortened(rest, most)]
