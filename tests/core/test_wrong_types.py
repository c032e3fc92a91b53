"""A value of the wrong type gets one message in accord's words, with a fix."""

from typing import Literal

import pytest
from accord.core.errors import InputError
from accord.core.parameters import Parameters
from accord.models import Averaging
from pydantic import Field

NUMBER = "is not a number; give one in digits, with a point before any decimals"


class Thing(Parameters):
    n: int = 12
    share: float = 0.25
    f: int | Literal["traitors"] | None = None
    is_open: bool = False
    side: Literal["buy", "sell"] = "buy"
    nodes: tuple[int | str, ...] = ()
    ends: tuple[int, int] = (0, 1)
    label: str | None = Field(None, max_length=3)
    prices: dict[str, float] | None = None


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("n", "3O", "n='3O' is not a whole number; did you mean 30?"),
        ("n", "l.5", "n='l.5' is not a whole number; give one in digits, such as 12"),
        ("n", "oil", "n='oil' is not a whole number; give one in digits, such as 12"),
        ("n", 2.5, "n=2.5 is not a whole number; give one in digits, such as 12"),
        ("n", None, "n=None is not a whole number; give one in digits, such as 12"),
        ("n", 1e30, "n=1e+30 is too large; use a smaller number"),
        ("share", "O.5", "share='O.5' is not a number; did you mean 0.5?"),
        ("share", (0, 5), f"share=(0, 5) {NUMBER}, such as 0.25"),
        ("share", "5%", f"share='5%' {NUMBER}, such as 0.25"),
        ("share", "inf", "share='inf' is not a finite number; give one in digits, such as 0.25"),
        ("f", "traitor", "f='traitor' is not a whole number; give one in digits, or use 'traitors'"),
        ("is_open", "maybe", "is_open='maybe' is neither true nor false; use True or False"),
        ("is_open", 2.5, "is_open=2.5 is neither true nor false; use True or False"),
        ("side", "by", "side='by' is not one of the choices; use 'buy' or 'sell'"),
        ("nodes", 0, "nodes=0 is not a list; write its entries in square brackets, as in [0]"),
        ("nodes", None, "nodes=None is not a list; write its entries in square brackets"),
        ("nodes", [0.5], "nodes.0=0.5 is not a whole number; give one in digits"),
        ("ends", [1], "ends=[1] has too few entries; add the missing ones"),
        ("label", 7, "label=7 is not a string; put it in quotes, as in '7'"),
        ("label", "long", "label='long' must have a length of at most 3"),
        ("prices", 3, "prices=3 is not a dictionary; write pairs in braces, as in {key: value}"),
    ],
)
def test_the_message_names_the_value_and_a_fix(field: str, value: object, message: str) -> None:
    with pytest.raises(InputError) as caught:
        Thing(**{field: value})
    assert str(caught.value) == f"thing: {message}"
    assert caught.value.setting.partition(".")[0] == field


@pytest.mark.parametrize(
    ("field", "typed", "fix", "corrected"),
    [
        ("network", "ring(n=3O)", "did you mean 30?", "ring(n=30)"),
        ("placement", "given(0)", "as in [0]", "given([0])"),
        ("placement", "given(0, 1)", "as in [0, 1]", "given([0, 1])"),
    ],
)
def test_the_fix_for_a_typed_part_works(field: str, typed: str, fix: str, corrected: str) -> None:
    with pytest.raises(InputError) as caught:
        Averaging.Scenario(**{field: typed})
    assert str(caught.value).endswith(fix)
    Averaging.Scenario(**{field: corrected})
