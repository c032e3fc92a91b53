"""Negotiations: a run repeated offer by offer, the runs that are examples, and the gain of an only seller."""

import pandas as pd
import pytest
from accord import Result, sweep
from accord.agents.bargaining.solutions import pareto
from accord.analysis.figures.offers import offers
from accord.analysis.runs.scenarios import described
from accord.analysis.subjects.negotiation import OfferSpace, bids, session_of, with_seller
from accord.core.errors import InputError
from accord.models import Negotiation


def test_offers_of_each_side() -> None:
    # two who concede linearly meet in the middle of the pie; the first is the first to ask for a half, at half-time
    row = {
        "tactic": "time-dependent(beta=1)", "rivals": "time-dependent(beta=1)", "domain": "pie(steps=10)",
        "model": "negotiation", "seed": 0, "replicate": 0,
    }  # fmt: skip
    table, names = session_of(row)
    assert names == ("First party", "Second party")
    assert table.deal is not None
    assert (table.deal.outcome, table.deal.round) == (5, 50)
    first, second = bids(table, 0), bids(table, 1)
    assert first.rounds.tolist() == list(range(0, 51, 2))
    assert second.rounds.tolist() == list(range(1, 51, 2))
    assert first.outcomes[0] == 10
    assert second.outcomes[0] == 0
    assert first.worth(table.profiles[0])[0] == second.worth(table.profiles[1])[0] == 1
    assert first.outcomes[-1] == 5


def test_the_offer_space_of_a_pie_is_its_frontier() -> None:
    space = OfferSpace.of(Negotiation(domain="pie(steps=10, reservation=0.2)", rng=1).tables[0])
    assert space.frontier[:, 0] == pytest.approx([k / 10 for k in range(11)])
    assert space.frontier[:, 1] == pytest.approx([1 - k / 10 for k in range(11)])
    assert space.is_curve
    assert sorted(space.outcomes.tolist()) == space.frontier.tolist()
    assert space.no_deal.tolist() == [0.2, 0.2]
    assert list(space.solutions) == ["nash", "kalai_smorodinsky", "egalitarian", "utilitarian"]
    assert space.solutions["nash"].tolist() == [0.5, 0.5]


def test_solutions_need_an_outcome_that_all_prefer_to_no_deal() -> None:
    space = OfferSpace.of(Negotiation(domain="pie(steps=10, reservation=0.7)", rng=1).tables[0])
    assert list(space.solutions) == ["utilitarian"]


def test_three_parties_have_a_frontier_that_two_of_them_would_not_have() -> None:
    model = Negotiation(network="complete(n=3)", domain="random(parties=3, issues=3)", rng=1)
    space, utilities = OfferSpace.of(model.tables[0]), model.tables[0].bargain.utilities
    assert not space.is_curve
    assert space.outcomes.tolist() == utilities[:, :2].tolist()
    assert len(space.frontier) == len(pareto(utilities)) > len(pareto(utilities[:, :2]))


def test_a_factor_of_a_part_is_not_given_twice() -> None:
    result = sweep(
        "negotiation",
        {"domain": "pie", "domain.steps": [5, 7], "tactic": "stubborn", "rivals": "random"},
        seed=1,
    )
    for row, steps in zip(described(result.runs).to_dict("records"), (5, 7), strict=True):
        assert session_of(row)[0].space.size == steps + 1


def test_examples_are_of_each_tactic_against_its_like(negotiations: Result) -> None:
    chosen = offers.cases(negotiations)
    assert chosen["tactic"].tolist() == chosen["rivals"].tolist()
    assert chosen["tactic"].nunique() == len(chosen) == 3
    for column in ("replicate", "deadline", "domain"):
        assert set(chosen[column]) == {chosen[column].iloc[0]}


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_examples_differ_only_in_their_tactics() -> None:
    tactics = ["time-dependent", "micro"]
    result = sweep(
        "negotiation",
        {"domain": "pie", "traitors": [0, 1], "tactic": tactics, "rivals": tactics},
        where="traitors == 1 or tactic != rivals",
    )
    assert offers.cases(result)[["traitors", "tactic", "rivals"]].to_numpy().tolist() == [
        [1, "time-dependent", "time-dependent"],
        [1, "micro", "micro"],
    ]


@pytest.mark.parametrize("count", [2, 6])
def test_examples_without_their_like(count: int) -> None:
    betas = [f"time-dependent(beta={beta})" for beta in range(1, count + 1)]
    result = sweep("negotiation", {"domain": "pie", "tactic": betas, "rivals": ["micro", "random"]}, seed=1)
    chosen = offers.cases(result)
    assert len(chosen) == min(count, 4)
    assert set(chosen["rivals"]) == {"micro"}
    assert isinstance(chosen, pd.DataFrame)


RUNS = pd.DataFrame(
    {"run": [0, 1, 2], "network": ["star", "path", "star"], "domain": "trade", "roles": "given"}
)
PARTIES = pd.DataFrame(
    {"run": [0, 0, 0, 1, 1], "step": 9, "party": [0, 0, 1, 0, 1], "gain": [3.0, 4.0, 9.0, 1.0, 1.0]}
).assign(side=["seller", "seller", "buyer", "seller", "seller"])


def test_runs_with_two_sellers_are_left_out_and_failed_runs_are_kept() -> None:
    found = with_seller(RUNS, PARTIES, "test")
    assert found[["run", "buyers"]].to_numpy().tolist() == [[0, 2], [2, 2]]
    assert found["seller_gain"].dropna().tolist() == [7]
    with pytest.raises(InputError, match="test needs runs with exactly one seller"):
        with_seller(RUNS, PARTIES.assign(side="first"), "test")


def test_the_gain_is_that_of_the_model_also_if_no_deal_loses_value() -> None:
    factors = {
        "domain": "pie(steps=10, reservation=0.2, discount=0.9)",
        "network": "star(n=3)",
        "deadline": 10,
    }
    result = sweep("negotiation", {**factors, "capacity": 1}, record=["parties"])
    parties = result.parties.assign(side=result.parties["party"].map({0: "seller"}))
    found = with_seller(described(result.runs), parties, "test")
    assert 0 < found["seller_gain"].item() == pytest.approx(result.replay(0).gains()[0])
