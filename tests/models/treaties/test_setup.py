"""Setups of treaties: preferences and drafts."""

from typing import Any

import numpy as np
import pytest
from accord.agents.messages.abstaining import Abstaining
from accord.models import Treaty
from accord.models.seeds import Seed
from accord.models.treaties.setup import TreatySetup
from hypothesis import given, settings
from hypothesis import strategies as st


def drawn(utilities: Any, **given: Any) -> TreatySetup:
    table = np.array(utilities, dtype=float)
    scenario = Treaty.Scenario(network=f"complete(n={table.shape[1]})", domain=table, **given)
    return TreatySetup.of(scenario, Seed(1))


def test_everybody_votes_for_drafts_worth_as_much_as_none() -> None:
    setup = drawn([[3, 0, -1, 5], [2, -1, 1, -1]], draft="selfish")
    assert setup.needed == 3
    assert setup.surplus.tolist() == [[3, 0, -1, 5], [2, -1, 1, -1]]
    machines = [setup.machine(setup.seat(node)) for node in range(4)]
    approved = [sorted(machine.approved) for machine in machines if isinstance(machine, Abstaining)]
    assert approved == [[0, 1], [0], [1], [0]]


@settings(deadline=None, max_examples=40)
@given(data=st.data())
def test_drafts_are_the_best_and_the_next_of_their_kind(data: st.DataObject) -> None:
    n = data.draw(st.integers(2, 5))
    row = st.lists(st.integers(-3, 3), min_size=n, max_size=n)
    table = np.array(data.draw(st.lists(row, min_size=2, max_size=6)))
    needed = n // 2 + 1
    accepted = (table >= 0).sum(axis=1)
    ranks: dict[str, list[Any]] = {
        "selfish": table[:, 0].tolist(),
        "utilitarian": [(sum(row), row[0]) for row in table.tolist()],
        "passable": [
            (row[0] >= 0, min(votes, needed), row[0])
            for row, votes in zip(table.tolist(), accepted.tolist(), strict=True)
        ],
    }
    for draft, rank in ranks.items():
        first, second = drawn(table, draft=draft).drafts  # lots decide between equals
        assert first != second
        assert [rank[first], rank[second]] == sorted(rank, reverse=True)[:2]


def test_the_deal_does_not_depend_on_who_lies() -> None:
    def drawn(**given: Any) -> tuple[int, ...]:
        scenario = Treaty.Scenario(
            network="complete(n=7)", domain="random(parties=7, reservation=0.4)", f=2, **given
        )
        return TreatySetup.of(scenario, Seed(5)).drafts

    assert drawn() == drawn(traitors=2) == drawn(traitors=1, conduct="forging", placement="first")


@pytest.mark.parametrize("draft", ["selfish", "passable", "utilitarian"])
def test_nobody_need_want_a_draft(draft: str) -> None:
    setup = drawn([[-1, -1], [-2, -2]], draft=draft)
    assert setup.drafts == (0, 1)
    assert setup.network.n == 2
