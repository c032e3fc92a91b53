"""One call of `Society.spread` among 36 agents, on arrays and message by message."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any
from unittest.mock import patch

import accord
from accord.core.compiled import is_fast
from accord.models.dissemination import playing

from ._timing import fastest

CALLS = 20
COMPILED = ("averaging", "merkle", "quorum", "signed-quorum", "trimmed-averaging")


def _spread_prices(society: Any, panels: list[list[Any]], mechanism: str) -> list[Any]:
    return [society.spread(30, witnesses, mechanism, prices=(0, 100)) for witnesses in panels]


def _avoid_arrays(work: Callable[[], Any]) -> Any:
    with patch.multiple(
        playing, are_arrays_worthwhile=lambda *_: False, can_use_array_rounds=lambda _: False
    ):
        return work()


def measure() -> Iterator[str]:
    assert is_fast()
    society = accord.Society(
        network="torus(rows=6, columns=6)", traitors=6, conduct="stubborn(value=100)", rng=1
    )
    panels = [society.random.sample(society.at, 13) for _ in range(CALLS)]
    for mechanism in COMPILED:
        work = partial(_spread_prices, society, panels, mechanism)
        assert work() == _avoid_arrays(work)
        fast, plain = fastest(5, work, partial(_avoid_arrays, work))
        target = " (target 10)" if mechanism == "averaging" else ""
        yield f"{mechanism}: {plain / fast:.1f} times as fast as the plain {plain / CALLS * 1e3:.1f} ms{target}"
