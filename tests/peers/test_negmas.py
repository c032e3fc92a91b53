"""Negotiations over several issues against NegMAS, doi:10.1007/978-3-030-69322-0_23.

NegMAS counts one step for a turn of every party, and accord one round for each offer. NegMAS's time-dependent agents
therefore read accord's clock here. Its Kalai-Smorodinsky solution has another definition, and is not compared.
"""

from random import Random
from typing import NamedTuple

import numpy as np
import pytest
from accord.agents import Categorical, Profile, Space
from accord.agents.bargaining import Additive, solutions
from accord.models import Bargain, Negotiation
from negmas import SAOMechanism, make_issue
from negmas.gb.components import acceptance
from negmas.preferences import LinearAdditiveUtilityFunction, ops
from negmas.sao import AspirationNegotiator, MiCRONegotiator, ResponseType, SAOState

ACCEPTANCE_CONDITIONS = {
    "next": lambda agent: acceptance.ACNext(agent.propose),
    "next(scale=1.1, plus=0.02)": lambda agent: acceptance.ACNext(agent.propose, 1.1, 0.02),
    "constant(level=0.7)": lambda agent: acceptance.AcceptAbove(0.7),
    "time(after=0.73)": lambda agent: acceptance.ACTime(0.73),
    "combined(after=0.73)": lambda agent: acceptance.ACCombi(agent, t=0.73),
}


class Problem(NamedTuple):
    """The same preferences for both libraries. `outcomes` has NegMAS's form of each of accord's numbered outcomes."""

    bargain: Bargain
    ufuns: list
    outcomes: list


def draw_problem(random, parties):
    """Return random additive utilities and reservation values, for two or three issues."""
    levels = {f"issue{number}": [*"abcde"[: random.randint(2, 5)]] for number in range(random.randint(2, 3))}
    space = Space([Categorical(name, own) for name, own in levels.items()])
    issues = [make_issue(own, name) for name, own in levels.items()]

    profiles, ufuns = [], []
    for _ in range(parties):
        weights = np.array([random.random() for _ in levels])
        values = [draw_values(random, len(own)) for own in levels.values()]
        reservation = random.choice([0, 0.3, 0.5])
        profiles.append(
            Profile(Additive(weights=tuple(weights), values=values)(space), reservation=reservation)
        )

        tables = [dict(zip(*pair, strict=True)) for pair in zip(levels.values(), values, strict=True)]
        shares = list(weights / weights.sum())
        ufuns.append(LinearAdditiveUtilityFunction(tables, shares, issues=issues, reserved_value=reservation))

    outcomes = [tuple(space.outcome(number).values()) for number in range(space.size)]
    return Problem(Bargain(space, profiles), ufuns, outcomes)


def draw_values(random, size):
    """Return the values of an issue's levels, of which the worst is 0 and the best is 1."""
    values = [0, 1, *(random.random() for _ in range(size - 2))]
    return random.sample(values, size)


def run_accord(problem, **settings):
    """Return the offers and the deal of a negotiation, in NegMAS's form."""
    model = Negotiation(domain=problem.bargain, record=["offers"], **settings).run()
    unrecorded = Negotiation(
        domain=problem.bargain, record=(), **settings
    ).run()  # this can take a faster path
    assert unrecorded.deals == model.deals

    frame = model.frame_columns("offers")
    texts = [text for text, move in zip(frame["outcome"], frame["move"], strict=True) if move == "offer"]
    offers = [tuple(issue.split("=")[1] for issue in text.split(", ")) for text in texts]
    number = model.deals[0].outcome
    return offers, None if number is None else problem.outcomes[number]


def join_session(problem, agents, steps):
    session = SAOMechanism(outcome_space=problem.ufuns[0].outcome_space, n_steps=steps)
    for agent, ufun in zip(agents, problem.ufuns, strict=True):
        session.add(agent, ufun=ufun)
    return session


def run_on_accords_clock(agents, condition, deadline):
    """Return the offers and the deal of NegMAS's agents. The first agent that rejects an offer makes the next one."""

    def read_clock():
        return SAOState(running=True, step=len(offers), relative_time=len(offers) / deadline)

    def accepts_offer(agent):
        rule = ACCEPTANCE_CONDITIONS[condition](agent)
        rule.set_negotiator(agent)
        is_rational = agent.ufun(offers[-1]) >= agent.ufun.reserved_value
        return is_rational and rule(read_clock(), offers[-1], None) == ResponseType.ACCEPT_OFFER

    offers = []
    proposer = agents[0]
    while len(offers) < deadline:
        offers.append(proposer.propose(read_clock()))
        seat = agents.index(proposer)
        listeners = agents[seat + 1 :] + agents[:seat]
        proposer = next((agent for agent in listeners if not accepts_offer(agent)), None)
        if proposer is None:
            return offers, offers[-1]
    return offers, None


@pytest.mark.parametrize("parties", [2, 3])
@pytest.mark.parametrize("condition", ACCEPTANCE_CONDITIONS)
def test_time_dependent_tactics_make_the_same_offers_and_deals(condition, parties):
    for seed in range(8):
        random = Random(f"{condition} {seed}")
        problem = draw_problem(random, parties)
        deadline = random.choice([5, 20, 41])
        betas = [random.choice([0.2, 1, 3]) for _ in range(parties)]

        agents = [
            AspirationNegotiator(max_aspiration=0.95, aspiration_type=1 / beta, tolerance=1e-12)
            for beta in betas
        ]
        join_session(problem, agents, deadline)
        expected = run_on_accords_clock(agents, condition, deadline)

        tactics = {
            seat: f"time-dependent(beta={beta}, k=0.05, floor=worst, accept={condition})"
            for seat, beta in enumerate(betas)
        }
        network = f"complete(n={parties})"
        assert run_accord(problem, network=network, tactics=tactics, deadline=deadline, rng=seed) == expected


def test_micro_makes_the_same_new_offers_and_deals():
    """When MiCRO does not concede, it repeats a random earlier offer, so only the new offers are compared."""
    for seed in range(30):
        problem = draw_problem(Random(seed), 2)
        session = join_session(problem, [MiCRONegotiator(), MiCRONegotiator()], steps=150)
        agreement = session.run().agreement

        offers, deal = run_accord(problem, tactic="micro", rivals="micro", deadline=299, rng=seed)
        assert deal == agreement
        assert list(dict.fromkeys(offers)) == list(dict.fromkeys(session.offers))


@pytest.mark.parametrize("parties", [2, 3])
def test_the_pareto_frontier_and_the_solutions_of_nash_and_kalai_are_the_same(parties):
    problems = [draw_problem(Random(seed), parties) for seed in range(40)]
    compared = 0
    for bargain, ufuns, outcomes in problems:
        utilities, disagreement = bargain.utilities, bargain.disagreement
        np.testing.assert_allclose(
            utilities, [[ufun(each) for ufun in ufuns] for each in outcomes], atol=1e-12
        )
        is_rational = (utilities >= disagreement).all(axis=1)
        if not is_rational.any():
            continue

        frontier, numbers = ops.pareto_frontier(ufuns, outcomes)  # it has only the rational outcomes
        efficient = np.arange(len(outcomes))[solutions.pareto(utilities)]
        assert set(numbers) == {number for number in efficient if is_rational[number]}

        ranges = list(zip(disagreement, utilities.max(axis=0), strict=True))
        for solve, find_points in [
            (solutions.nash, ops.nash_points),
            (solutions.egalitarian, ops.kalai_points),
        ]:
            ties = [numbers[index] for _, index in find_points(ufuns, frontier, ranges)]
            assert solve(utilities, disagreement) in ties
        compared += 1
    assert compared >= 30
