"""A market with a reputation system, compared with the same market without it.

20 buyers and 20 sellers trade for 50 periods on a complete network, without escrow and with 1 % accidents. A market on
a network is never compiled. The values are fixed, because new values would add the same time to both markets. Times
are the least processor time of several rounds with three runs each, and include the verdict. The last line compares the
two price rules of the call auction, with one run at each point of the study `reputation`.
"""

import warnings
from collections.abc import Iterator
from functools import partial
from itertools import product
from typing import Any

from accord.agents import NoEffectWarning
from accord.experiments.studies.reputation import reputation
from accord.models import Market

from ._timing import fastest

PERIODS, RUNS, REPEATS = 50, 3, 5
MARKET = {"valuation": "uniform(buyers=20, sellers=20, low=0.75, high=3.25)", "periods": PERIODS}
NETWORK = {"network": "complete(n=40)"}
INSTITUTIONS = ("continuous-double-auction", "call-auction(price_rule=pairs)", "posted-prices")
RULES = ("own", "accusers", "accusers(record=false)")
FAILURES: dict[str, dict[str, Any]] = {
    "no traitors": {},
    "no traitors, 5 % accidents": {"accidents": 0.05},
    "4 thieves": {"traitors": 4, "conduct": "breach(lure=true)"},
    "4 thieves who slander": {"traitors": 4, "conduct": "breach(lure=true) + slander"},
}


def measure() -> Iterator[str]:
    """Yield the time of a period with each rule, as a multiple of the time without a rule."""
    warnings.simplefilter("ignore", NoEffectWarning)  # of slander in the baselines
    for institution, (name, failures) in product(INSTITUTIONS, FAILURES.items()):
        market = {**NETWORK, "institution": institution, "escrow": False, "accidents": 0.01, **failures}
        works = (partial(_play, market | {"reputation": rule}) for rule in ("none", *RULES))
        without, *times = fastest(REPEATS, *works)
        ratios = ", ".join(f"{rule} {time / without:.2f}" for rule, time in zip(RULES, times, strict=True))
        yield (
            f"{institution}, {name}: {without / RUNS / PERIODS * 1e6:,.0f} us for a period without a rule; "
            f"{ratios} times as long (target 1.5)"
        )
    rules = (partial(_study, rule) for rule in ("pairs", "competitive"))
    in_pairs, competitive = fastest(2, *rules)
    yield f"the study: competitive takes {competitive / in_pairs:.2f} times as long as pairs (target 2)"


def _study(rule: str) -> None:
    """Run each point of the study once."""
    varied = {name: levels for name, levels in reputation.factors.items() if isinstance(levels, list)}
    for levels in zip(*varied.values(), strict=True):
        point = {**reputation.factors, **dict(zip(varied, levels, strict=True))}
        Market(**point | {"institution": f"call-auction(price_rule={rule})"}, rng=1).run().judge()


def _play(settings: dict[str, Any]) -> None:
    for seed in range(RUNS):
        Market(**MARKET, **settings, rng=seed).run().judge()
