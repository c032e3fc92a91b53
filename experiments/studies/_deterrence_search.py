"""The search for the points of the study `deterrence`. ``python -m`` runs it, and prints `_deterrence_points.csv`.

The search covers up to 16 lies by a single trader and six attacks by four, all without whitewashing. It also tunes
each reputation system, choosing the cap (1, 2 or none) and the deposit (1.6, 3.25 or 6.5) that minimise the liar's
gain plus an honest trader's loss under attack. This choice rests on two to six runs per attack, with traitors who buy
and ``price_rule=pairs``, so it need not be the best one in other markets.
"""

import csv
import sys
from functools import cache, partial
from itertools import product
from typing import Any

from ...models.catalogue.market import Market
from .deterrence import _MARKET

_COLUMNS = "reputation", "escrow", "institution", "placement", "traitors", "conduct"
_LIES = [f"breach(start={start}, lure=true)" for start in (1, 21, 26, 28, 29, 30)]
_LIES += [f"breach(start={start}, lure=true, careful=true)" for start in (26, 28)]
_LIES += ["breach(lure=true, defenceless=true)", "slander(quiet=true, start=24)"]
_PLAIN = [f"breach(start={start}{above})" for start in (21, 26, 28) for above in ("", ", above=2")]
_ATTACKS = [f"breach(start={start}, prey=true, lure=true) + slander" for start in (1, 15)]
_ATTACKS += [*_LIES[:2], "breach(lure=true) + slander", "slander + breach(start=6, lure=true, drain=true)"]
_RULES = [[f"accusers(q={q}, quota={quota})" for quota in (1, 2, "none")] for q in (1, 2, 3, 5)]
_SIZES = [f"quota={quota}, deposit={money}" for quota, money in product((1, 2, "none"), (1.6, 3.25, 6.5))]
_LOSSES = (3, "ban"), (1, "ban"), (3, "accusation"), (3, "accuser")
_RULES += [[f"accusers(q={q}, {sizes}, forfeit={loss})" for sizes in _SIZES] for q, loss in _LOSSES]
_LARGE = "accusers(q=3, quota=none, deposit=3.25, forfeit=accusation)"  # no theft is worth this deposit
_CELLS = [*product(map("call-auction(price_rule={})".format, ("pairs", "competitive")), ("first", "last"))]


@cache
def _gain(point: tuple[Any, ...], seed: int) -> float:
    """Return the gain of a single traitor, or minus the mean gain of honest traders against several."""
    model = Market(**_MARKET | dict(zip(_COLUMNS, point, strict=True)), rng=seed).run()
    return float(model.gains()[model.traitors[0]] if point[4] == 1 else -model.gains()[model.honest].mean())


def _harm(point: tuple[Any, ...], runs: int, conduct: str) -> float:
    seeds = range(100, 100 + runs)
    honest = sum(_gain((*point, "honest"), seed) for seed in seeds) if point[4] == 1 else 0
    return (sum(_gain((*point, conduct), seed) for seed in seeds) - honest) / runs


def worst(*point: Any, close: bool = False) -> tuple[float, str]:
    """Return the harm and the conduct of the best lie of one or attack of four, at a point without its conduct.

    A deposit leaves small gains that are `close` to each other, so the search then needs more lies and more runs.
    """
    scenario = partial(Market.Scenario, **_MARKET | dict(zip(_COLUMNS, point, strict=False)))
    single = (_LIES + _PLAIN, 6, 3, 24) if close else (_LIES, 2, 3, 6)
    lies, trials, finalists, runs = single if point[4] == 1 else (_ATTACKS, 2, 2, 4)
    tried = [lie for lie in lies if not scenario(conduct=lie).idle_settings()]
    tried.sort(key=partial(_harm, point, trials))
    return max((_harm(point, runs, lie), lie) for lie in tried[-finalists:])


if __name__ == "__main__":
    harms = [{rule: [worst(rule, False, *_CELLS[0], k)[0] for k in (1, 4)] for rule in row} for row in _RULES]
    best = [(min(row, key=lambda rule: sum(row[rule])), False) for row in harms]
    points = product([("own", False), *best, (_LARGE, False), ("own", True)], _CELLS, (1, 4))
    rows = [
        (*rule, *cell, k, worst(*rule, *cell, k, close="deposit" in rule[0])[1]) for rule, cell, k in points
    ]
    csv.writer(sys.stdout, lineterminator="\n").writerows([_COLUMNS, *rows])
