"""Conditions, such as "traitors <= `network.n` - 2": they select points of a design, or rows of a table.

An expression can come from a results folder of unknown origin. It can therefore use only this syntax, and no other
code. The time and the memory that it needs are limited by its length and by the number of points.

=======================  ===============================================================================================
Values                   numbers, texts in quotes, True, False, None, inf, and the names of factors. Names with a dot or
                         a dash need backquotes.
Comparisons              ``== != < <= > >=``, also in a row: ``1 <= traitors <= 3``
Lists                    ``rule in ['linear', 'w-msr']``, ``traitors not in [0, 2]``
Logic                    ``and or not``, or ``& | ~``
Arithmetic               ``+ - * / // % **`` with floating-point numbers, and the functions in `FUNCTIONS`, such as
                         ``abs(traitors - 2)``
Texts                    ``conduct.str.contains('silent|random')``, ``.str.startswith('a')``, ``.str.endswith('a')``.
                         `contains` finds a regular expression in the syntax of RE2. It accepts ``case=False`` and
                         ``regex=False``.
=======================  ===============================================================================================
"""

import ast
import operator
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import pairwise
from math import inf
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from ...core.errors import quote_value
from ...core.frame_types import AnySeries

__all__ = ["FUNCTIONS", "evaluate_condition", "list_compared_texts"]

FUNCTIONS = (
    *("abs", "floor", "ceil", "sqrt", "exp", "expm1", "log", "log10", "log1p"),
    *("sin", "cos", "tan", "arcsin", "arccos", "arctan", "arctan2"),
    *("sinh", "cosh", "tanh", "arcsinh", "arccosh", "arctanh"),
)
"""The functions of numbers that an expression can use."""

_ARITHMETIC: dict[type[ast.operator], Any] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv,
    ast.Mod: operator.mod,
    ast.Pow: operator.pow,
}
_COMPARISONS: dict[type[ast.cmpop], Any] = {
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
}
# The tokens that must be found before Python can parse an expression. Names in backquotes are no valid Python, and the
# operators & and | have another priority there. Texts in quotes are matched so that their content stays unchanged.
_SPECIAL_TOKEN = re.compile(
    r"""
    '(?:[^'\\]|\\.)*'      # a text in single quotes
    | "(?:[^"\\]|\\.)*"    # a text in double quotes
    | `([^`]*)`            # a name in backquotes
    | ([&|])               # a logical operator
    """,
    re.VERBOSE,
)


def evaluate_condition(
    where: str,
    levels: Mapping[str, AnySeries],
    places: Mapping[str, NDArray[np.intp]],
    *,
    keeps_gaps: bool = False,
) -> Any:
    """Return the value of an expression at some points: a Series, or a single value if it names no factor.

    For each factor, `levels` has the labels of its levels, and `places` has the index of its level at each point. An
    invalid expression raises an exception whose type depends on the reason.

    A comparison with NaN is false, except for ``!=``. With `keeps_gaps`, its truth is missing instead, and so is that
    of the whole condition, unless the other operands of ``and`` and ``or`` decide it.

    >>> levels = {"network.n": pd.Series([4, 6]), "rule": pd.Series(["linear", "w-msr"])}
    >>> places = {"network.n": np.array([0, 1, 1]), "rule": np.array([1, 1, 0])}
    >>> evaluate_condition("`network.n` // 2 == 3 and rule.str.contains('w')", levels, places).tolist()
    [False, True, False]
    """
    tree, quoted_names = _parse_condition(where)
    evaluator = _Evaluator(levels, places, quoted_names)
    try:
        with np.errstate(all="ignore"):
            return evaluator.decide_truth(tree.body) if keeps_gaps else evaluator.evaluate(tree.body)
    except OverflowError:
        raise OverflowError("a result is too large") from None


def list_compared_texts(where: str) -> list[tuple[str, str]]:
    """Return each name that a valid condition tests for equality with a text, together with this text.

    >>> list_compared_texts("'a' != `x.y` or rule in ['b', 'c'] or rule > 'd' or rule.str.contains('e')")
    [('x.y', 'a'), ('rule', 'b'), ('rule', 'c')]
    """
    tree, quoted_names = _parse_condition(where)
    compared = []
    for node in ast.walk(tree):
        if not isinstance(node, ast.Compare):
            continue
        for (left, right), operation in zip(pairwise([node.left, *node.comparators]), node.ops, strict=True):
            name, other = (left, right) if isinstance(left, ast.Name) else (right, left)
            if isinstance(name, ast.Name) and isinstance(operation, ast.Eq | ast.NotEq | ast.In | ast.NotIn):
                values = [part.value for part in ast.walk(other) if isinstance(part, ast.Constant)]
                if isinstance(other, ast.Constant | ast.List | ast.Tuple):
                    factor = quoted_names.get(name.id, name.id)
                    compared += [(factor, value) for value in values if isinstance(value, str)]
    return compared


def _parse_condition(where: str) -> tuple[ast.Expression, dict[str, str]]:
    """Return the syntax tree of a condition, and its names in backquotes."""
    quoted_names: dict[str, str] = {}  # each name in backquotes, by the identifier that takes its place

    def translate_token(match: re.Match[str]) -> str:
        name, logic = match.groups()
        if logic:
            return " and " if logic == "&" else " or "
        if name is None:  # a text in quotes stays as it is
            return match[0]
        identifier = f"_quoted_{len(quoted_names)}"
        quoted_names[identifier] = name
        return identifier

    python_source = _SPECIAL_TOKEN.sub(translate_token, where).strip()
    return ast.parse(python_source, mode="eval"), quoted_names


@dataclass(frozen=True)
class _Evaluator:
    """Evaluates the syntax tree of an expression at all points at once.

    A point is a row of a table or a combination of settings. A factor is a column, and its levels are its different
    values. `level_indices` has, for each factor, the index of its level at each point. `quoted_names` has each name
    that had backquotes, by the identifier that took its place.
    """

    levels: Mapping[str, AnySeries]
    level_indices: Mapping[str, NDArray[np.intp]]
    quoted_names: Mapping[str, str]

    def evaluate(self, node: ast.expr) -> Any:
        """Return the value of a part of the expression: a Series with one entry for each point, or a constant."""
        match node:
            case ast.Constant(value=bool() | int() | float() | str() | None):
                return node.value
            case ast.Name(id="inf" | "Inf") if node.id not in self.levels:
                return inf
            case ast.Name():
                factor = self.get_factor(node)
                return pd.Series(self.levels[factor].array.take(self.level_indices[factor]))
            case ast.List(elts=items) | ast.Tuple(elts=items):
                values = [self.evaluate(item) for item in items]
                # A list may contain only constants.
                if not any(isinstance(entry, pd.Series | list) for entry in values):
                    return values
            case ast.BoolOp(op=logic):
                combine = operator.and_ if isinstance(logic, ast.And) else operator.or_
                return reduce(combine, map(self.evaluate, node.values))
            case ast.UnaryOp(op=ast.Not() | ast.Invert()):
                value = self.evaluate(node.operand)
                return ~value if isinstance(value, pd.Series) else not value
            case ast.UnaryOp(op=sign):
                number = _convert_to_float(self.evaluate(node.operand))
                return -number if isinstance(sign, ast.USub) else number
            case ast.Compare():  # 1 <= x <= y means 1 <= x and x <= y
                operands = map(self.evaluate, [node.left, *node.comparators])
                comparisons = zip(pairwise(operands), node.ops, strict=True)
                results = (
                    _compare_values(left, right, operation) for (left, right), operation in comparisons
                )
                return reduce(operator.and_, results)
            case ast.BinOp(op=operation) if type(operation) in _ARITHMETIC:
                left = _convert_to_float(self.evaluate(node.left))
                right = _convert_to_float(self.evaluate(node.right))
                return _ARITHMETIC[type(operation)](left, right)
            case ast.Call(func=ast.Name(id=name), keywords=[]) if name in FUNCTIONS:
                function = getattr(np, name)
                if len(node.args) == function.nin:  # the number of inputs of a numpy function
                    return function(*(_convert_to_float(self.evaluate(argument)) for argument in node.args))
            # A call of the form owner.str.method(...).
            case ast.Call(
                func=ast.Attribute(value=ast.Attribute(value=ast.Name() as owner, attr="str"), attr=method)
            ) if method in _TEXT_METHODS:
                return self.search_levels(self.get_factor(owner), method, node)
        # No case has matched, or the one that matched has refused its operands.
        raise SyntaxError(
            f"{quote_value(ast.unparse(node))} is not allowed; use only comparisons, and, or, not, in with a list of "
            f"values, arithmetic, functions such as abs, "
            f"and .str.{', .str.'.join(_TEXT_METHODS)} after the name of a factor"
        )

    def decide_truth(self, node: ast.expr) -> Any:
        """Return whether a part of the condition is true. It is NA where a missing value could change this."""
        match node:
            case ast.BoolOp(op=logic):  # in pandas, False & NA is False, and True | NA is True
                combine = operator.and_ if isinstance(logic, ast.And) else operator.or_
                return reduce(combine, map(self.decide_truth, node.values))
            case ast.UnaryOp(op=ast.Not() | ast.Invert()):
                truth = self.decide_truth(node.operand)
                return ~truth if isinstance(truth, pd.Series) else not truth
            case ast.Compare() if len(node.ops) > 1:  # split 1 <= x <= y into 1 <= x and x <= y
                pairs = zip(pairwise([node.left, *node.comparators]), node.ops, strict=True)
                comparisons = [ast.Compare(left, [operation], [right]) for (left, right), operation in pairs]
                return reduce(operator.and_, map(self.decide_truth, comparisons))

        value = self.evaluate(node)
        if not isinstance(value, pd.Series):
            return bool(value)

        # The truth is known only at the points where the value and all factors that it uses are present.
        is_known = value.notna()
        for inner_node in ast.walk(node):
            if isinstance(inner_node, ast.Name) and self.get_original_name(inner_node) in self.levels:
                is_known &= self.evaluate(inner_node).notna()
        known_truths = value[is_known].astype(bool)
        # Unlike bool, the dtype "boolean" can hold NA, which `reindex` enters at all other points.
        return known_truths.astype("boolean").reindex(value.index)

    def get_original_name(self, node: ast.Name) -> str:
        """Return a name as the user wrote it, without backquotes."""
        return self.quoted_names.get(node.id, node.id)

    def get_factor(self, node: ast.Name) -> str:
        """Return the factor with this name, or raise a NameError."""
        name = self.get_original_name(node)
        if name not in self.levels:
            raise NameError(f"{quote_value(name)} is not defined")
        return name

    def search_levels(self, factor: str, method: str, call: ast.Call) -> AnySeries:
        """Return whether each point has a level that contains a text, or begins or ends with it."""
        texts = [level if isinstance(level, str) else None for level in self.levels[factor]]
        if all(text is None for text in texts):
            raise TypeError(f"{factor} has no levels that are text")
        options = {str(keyword.arg): self.evaluate(keyword.value) for keyword in call.keywords}
        arguments = [self.evaluate(argument) for argument in call.args]
        matches_by_level = np.array(_TEXT_METHODS[method](texts, *arguments, **options), dtype=bool)
        return pd.Series(matches_by_level[self.level_indices[factor]])


def _convert_to_float(value: Any) -> Any:
    """Return a number or a Series as floats, whose size is limited, unlike that of Python's integers."""
    if isinstance(value, pd.Series) and value.dtype.kind == "b":  # booleans stay as they are
        return value
    if isinstance(value, pd.Series) and value.dtype.kind in "iuf":  # integers or floats
        return value.astype(float)
    if isinstance(value, int | float):
        return float(value)
    raise TypeError("arithmetic needs numbers")


def _compare_values(left: Any, right: Any, operation: ast.cmpop) -> Any:
    """Compare two values. With a list, == means "in", and != means "not in"."""
    tests_membership = isinstance(operation, ast.In | ast.NotIn)
    if not tests_membership and not isinstance(left, list) and not isinstance(right, list):
        return _COMPARISONS[type(operation)](left, right)

    # What remains is a test whether a factor has one of some values. The factor can be on either side.
    factor, values = (left, right) if isinstance(left, pd.Series) else (right, left)
    values = [values] if isinstance(values, str) else values
    allows_list = tests_membership or isinstance(operation, ast.Eq | ast.NotEq)
    if not (allows_list and isinstance(factor, pd.Series) and isinstance(values, list)):
        raise TypeError("a list can only follow in or not in, as in: traitors in [0, 2]")
    is_listed = factor.isin(values)
    return ~is_listed if isinstance(operation, ast.NotIn | ast.NotEq) else is_listed


# These functions stand for the methods of `Series.str` in pandas. `na` is the result for a level that is no text.


def contains(
    texts: Sequence[str | None], part: str, case: bool = True, na: bool = False, regex: bool = True
) -> list[bool]:
    # the search of RE2 takes linear time, while some patterns take exponential time in Python's module re
    search = pc.match_substring_regex if regex else pc.match_substring
    matches = search(pa.array(texts, pa.string()), part, ignore_case=not case)
    results: list[bool] = matches.fill_null(bool(na)).to_pylist()
    return results


def startswith(texts: Sequence[str | None], part: str, na: bool = False) -> list[bool]:
    return [na if text is None else text.startswith(part) for text in texts]


def endswith(texts: Sequence[str | None], part: str, na: bool = False) -> list[bool]:
    return [na if text is None else text.endswith(part) for text in texts]


_TEXT_METHODS = {method.__name__: method for method in (contains, startswith, endswith)}
