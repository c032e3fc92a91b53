"""Treaties that countries may join or leave."""

from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.analysis.theory.stable_coalitions import gap_closed, stable_coalitions
from accord.core.errors import InputError
from accord.models import Coalition


@pytest.mark.parametrize("start", ["all", "nobody"])
@pytest.mark.parametrize(("benefit", "cost"), [(1, 1), (0.1, 0.3), (1e-7, 1 / 3), (7e11, 0.7)])
@pytest.mark.parametrize(("indifferent", "size"), [("stay", 3), ("leave", 2)])
def test_three_of_ten_cooperate_or_two(
    start: str, benefit: float, cost: float, indifferent: str, size: int
) -> None:
    # Barrett (1994): constant marginal benefits and quadratic costs
    model = Coalition(benefits=benefit, costs=cost, indifferent=indifferent, start=start, rng=1).run()
    assert (len(model.members), model.clock) == (size, 10 - size if start == "all" else size)
    assert model.verdict["internal_stability"].status == model.verdict["external_stability"].status == "held"
    assert model.outcome()["gap_closed"] == pytest.approx(gap_closed(10, size))


def test_payoffs_stand_beside_no_and_full_cooperation() -> None:
    model = Coalition(rng=1).run()
    parties, outcome = model.party_columns(), model.outcome()
    # all abate 3 * 3 + 7 = 16 units, for which a member pays 4.5 and another country 0.5
    assert parties["payoff"].tolist() == np.where(parties["member"], 11.5, 15.5).tolist()
    assert parties["incentive"].tolist() == np.where(parties["member"], 0, -1.5).tolist()
    assert ({*parties["payoff_alone"]}, {*parties["payoff_full"]}) == ({9.5}, {50})
    assert [outcome[f"welfare{end}"] for end in ("_alone", "", "_full")] == [95, 143, 500]
    assert model.step_columns()["members"].tolist() == [*range(10, 2, -1)]


def test_a_minimum_of_members_binds() -> None:
    # Carraro, Marchiori and Oreffice (2009)
    runs = sweep("coalition", {"minimum": [2, 4, 7, 10], "start": ["all", "nobody"]}).runs
    assert runs["members"].tolist() == runs["minimum"].clip(lower=3).tolist()
    assert (runs["agreement"] == "held").tolist() == (runs["minimum"] == 10).tolist()


@pytest.mark.parametrize("seed", range(8))
def test_different_countries_end_in_a_stable_treaty_that_harms_nobody(seed: int) -> None:
    benefits, costs = np.random.default_rng(seed).integers(1, 6, (2, 6))
    model = Coalition(benefits=benefits, costs=costs, rng=seed).run()
    assert tuple(sorted(model.members)) in stable_coalitions(model.game)
    assert model.verdict.validity == "held"
    for country in range(6):
        assert (
            model.game.payoffs(model.members ^ {country})[country]
            <= model.game.payoffs(model.members)[country]
        )


def test_the_order_of_moves_selects_among_stable_treaties() -> None:
    ends = {Coalition(benefits="[1, 1, 1, 1]", start="nobody", rng=seed).run().members for seed in range(20)}
    assert sorted(tuple(sorted(each)) for each in ends) == stable_coalitions(Coalition(countries=4).game)


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"benefits": [1, 2], "costs": [1, 2, 3]}, "benefits has 2 numbers, but there are 3 countries"),
        ({"costs": [1, 2], "countries": 5}, "costs has 2 numbers, but there are 5"),
        ({"costs": []}, "costs has 0 numbers"),
        ({"costs": 0}, "costs"),
        ({"benefits": "many"}, "benefits"),
        ({"minimum": 11}, "use 2 to 10"),
    ],
)
def test_invalid_input_is_refused(settings: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Coalition(**settings)
