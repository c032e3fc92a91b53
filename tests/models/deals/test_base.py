"""What models have in common whose parties deal with each other."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Dispatch, Negotiation
from accord.models.deals.deal import Catch, Deal, Ending
from accord.models.networks import network

pytestmark = pytest.mark.quick

SOME = {"network": "path(n=4)", "domain": "pie(steps=10)"}


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_all_parties_can_be_traitors() -> None:
    with pytest.raises(
        InputError,
        match=r"traitors=5, but path\(n=4\) has only 4 nodes; use traitors <= 4",
    ):
        Negotiation(**SOME, traitors=5, rng=1)
    assert Negotiation(**SOME, traitors=4, rng=1).honest.size == 0


def test_conducts_for_messages_are_refused_for_deals() -> None:
    with pytest.raises(InputError, match="conduct=forging: forging makes no deals"):
        Negotiation(**SOME, traitors=1, conduct="forging", rng=1)


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_traitors_sit_where_they_are_placed() -> None:
    model = Negotiation(**SOME, traitors=2, placement="last", rng=1)
    assert (model.traitors.tolist(), model.honest.tolist()) == ([2, 3], [0, 1])


def test_the_worst_placement_leaves_the_honest_least() -> None:
    def left(placement: str, seed: int) -> float:
        model = Negotiation(**SOME, traitors=1, conduct="breach", placement=placement, rng=seed).run()
        return float(model.gains()[model.honest].sum())

    # who breaks its word in the middle of the path breaks it twice
    each = [left(f"given(nodes=[{node}])", 1) for node in range(4)]
    assert each[1] == each[2] < each[0] == each[3]
    assert {left("worst(draws=8)", seed) for seed in range(4)} == {each[1]}
    assert {left("random", seed) for seed in range(4)} == set(each)


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_traitor_is_caught_once() -> None:
    model = Negotiation(**SOME, traitors=1, rng=1)
    model.catch(2, Catch.SILENCE)
    model.catch(2, Catch.SETTLEMENT)
    assert model.caught == {2: Catch.SILENCE}


def test_a_row_has_gains_and_due_gains() -> None:
    row = (
        Negotiation(**SOME, tactic="time-dependent(beta=1)", rivals="time-dependent(beta=1)", rng=1)
        .run()
        .outcome()
    )
    assert row["honest_gain"] == row["honest_due"] == pytest.approx(0.75)  # three pies among four parties
    assert row["traitor_gain"] != row["traitor_gain"]  # there is none
    assert (row["traitor_nodes"], row["caught"], row["caught_by"], row["breached"]) == ("", 0, "", 0)
    assert (row["nodes"], row["edges"]) == (4, 3)


@pytest.mark.parametrize(("placement", "most"), [("random", 7 + 5), ("last", 7 + 1)])
def test_the_greatest_sum_that_traitors_can_have(placement: str, most: int) -> None:
    scenario = Negotiation.Scenario(**SOME, traitors=2, conduct="breach", placement=placement)
    assert scenario.most_of_traitors(np.array([5, 2, 7, 1]), network("path(n=4)")) == most


@pytest.mark.parametrize(
    ("outcome", "text"),
    [((1.5, 2.25), "2: 1.5, 1: 2.25"), (None, "no deal"), (1 / 3, "0.3333"), ("red", "red")],
)
def test_the_text_of_a_deal_has_its_outcome(outcome: object, text: str) -> None:
    assert text in Dispatch(rng=1).deal_text(Deal((2, 1), outcome, 2, Ending.AGREED))
