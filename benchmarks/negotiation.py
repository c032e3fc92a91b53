"""Negotiations compared with NegMAS: two Boulware tactics on 1,000 outcomes.

The times include the creation of the utility functions, except in the negotiations that are repeated on one domain.

The results are comparable only if both programs follow the same rules. The negotiations in NegMAS 0.16 have R rounds
and follow these rules. In each round, both parties move once, in the order in which they were added. In round r,
counted from 0, the time is t = (r + 1) / (R + 1) for both parties. They therefore never reach the deadline, t = 1. A
time-dependent party demands at least the utility

    worst + (best - worst) (1 - t^(1 / beta)) - 0.0001,

where `best` and `worst` are the utilities of its best and its worst outcome, but `worst` is at least its reservation
value. It accepts every offer that meets this demand, even if its next offer would be worth more to it. Otherwise it
offers the outcome with the least utility that still meets the demand. In the last round, no party can answer the second
party's offer. Without a deal, both parties get their reservation values.
"""

from collections.abc import Iterator
from statistics import fmean
from typing import Any

import negmas
import numpy as np
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.preferences.additive import Additive
from accord.agents.bargaining.profile import Profile
from accord.models import Negotiation
from accord.models.bargaining.bargain import Bargain
from accord.models.seeds import Seed
from negmas.preferences import LinearAdditiveUtilityFunction
from negmas.preferences.value_fun import TableFun
from negmas.sao.negotiators import TimeBasedConcedingNegotiator

from ._turns import Work, compare_times

BETA, ROUNDS = 0.25, 100
DOMAINS, ISSUES, LEVELS, REPLICATES = 100, 3, 10, 200
BOULWARE = f"time-dependent(beta={BETA})"
SETTINGS = {"tactic": BOULWARE, "rivals": BOULWARE, "deadline": 2 * ROUNDS}
NEGMAS_ISSUES = [negmas.make_issue(LEVELS, f"issue {number}") for number in range(ISSUES)]


def measure() -> Iterator[str]:
    domains = _draw_domains()
    own_welfare = fmean(_negotiate_in_accord(tables) for tables in domains)
    their_welfare = fmean(_negotiate_in_negmas(_build_utilities(tables)) for tables in domains)
    yield f"mean welfare: {own_welfare / their_welfare - 1:+.2%} compared with NegMAS {negmas.__version__}"

    ours = Work(lambda: [_negotiate_in_accord(tables) for tables in domains], units=DOMAINS)
    theirs = Work(
        lambda: [_negotiate_in_negmas(_build_utilities(tables)) for tables in domains], units=DOMAINS
    )
    yield compare_times("a negotiation on a new domain", ours, theirs)

    scenario = Negotiation.Scenario(domain=_build_bargain(domains[0]), **SETTINGS)
    seeds = [Seed(1, replicate) for replicate in range(REPLICATES)]
    utilities = _build_utilities(domains[0])
    ours = Work(lambda: Negotiation.run_many(scenario, seeds), units=REPLICATES)
    theirs = Work(lambda: _negotiate_in_negmas(utilities))
    yield compare_times("a negotiation that is repeated on one domain", ours, theirs)


def _negotiate_in_accord(tables: np.ndarray) -> float:
    """Return the sum of both parties' utilities."""
    model = Negotiation(domain=_build_bargain(tables), rng=1, **SETTINGS).run()
    table = model.tables[0]
    return 0.0 if table.deal is None else table.bargain.utilities[table.deal.outcome].sum()


def _negotiate_in_negmas(utilities: list[Any]) -> float:
    """Return the sum of both parties' utilities."""
    mechanism = negmas.SAOMechanism(issues=NEGMAS_ISSUES, n_steps=ROUNDS)
    for utility in utilities:
        mechanism.add(TimeBasedConcedingNegotiator(offering_curve=1 / BETA), ufun=utility)
    agreement = mechanism.run().agreement
    return sum(utility(agreement) for utility in utilities)


def _build_utilities(tables: np.ndarray) -> list[Any]:
    return [
        LinearAdditiveUtilityFunction(
            [TableFun(dict(enumerate(column))) for column in table],
            weights=[1.0] * ISSUES,
            issues=NEGMAS_ISSUES,
            reserved_value=0.0,
        )
        for table in tables.tolist()
    ]


def _build_bargain(tables: np.ndarray) -> Bargain:
    space = Space([Integer(name=f"issue {number}", low=1, high=LEVELS) for number in range(ISSUES)])
    weights = tables.max(axis=-1)
    return Bargain(
        space,
        [
            Profile(Additive(values=(worth / weight[:, None]).tolist(), weights=weight.tolist())(space))
            for worth, weight in zip(tables, weights, strict=True)
        ],
    )


def _draw_domains() -> np.ndarray:
    """Return random utilities of the levels of all issues, as an array (domains, 2 parties, issues, levels).

    The utilities of a party range from 0 to 1, and its reservation value is 0. No two outcomes have the same utility.
    Otherwise the results would depend on the choice between equal outcomes.
    """
    rng = np.random.default_rng(1)
    worth = rng.random((DOMAINS, 2, ISSUES, LEVELS))
    worth -= worth.min(axis=-1, keepdims=True)
    worth /= worth.max(axis=-1, keepdims=True)
    weights: np.ndarray = rng.dirichlet(np.ones(ISSUES), size=(DOMAINS, 2))[..., None]
    return weights * worth
