"""Best responses for each pair of tactics, and equilibria."""

import pandas as pd
from accord.analysis.measures.best_responses import best_responses


def runs(payoffs: dict[tuple[str, str], float]) -> pd.DataFrame:
    """Return runs in which both parties get the payoffs of a game."""
    return pd.DataFrame(
        {
            "tactic": one, "rivals": two, "domain": "pie", "utility": payoffs[one, two],
            "rival_utility": payoffs[two, one], "deals": 1, "tables": 1, "replicate": 0,
        }
        for one, two in payoffs
    ).assign(model="negotiation")  # fmt: skip


CHICKEN = {
    ("micro", "micro"): 0.0,
    ("micro", "random"): 3.0,
    ("random", "micro"): 1.0,
    ("random", "random"): 2.0,
}


def test_pairs() -> None:
    table = best_responses(runs(CHICKEN)).set_index(["entry", "opponent"])
    assert table["utility"].to_dict() == CHICKEN
    assert table["runs"].tolist() == [2, 2, 2, 2]
    assert table["best"].tolist() == [False, True, True, False]
    assert table["equilibrium"].tolist() == [False, True, True, False]
    assert (table.loc[table["best"], "certain"] == 1).all()


def test_the_digest_has_the_best_responses() -> None:
    table = best_responses(runs(CHICKEN))
    assert best_responses.digest(table)[["entry", "opponent"]].to_numpy().tolist() == [
        ["Random", "MiCRO"],
        ["MiCRO", "Random"],
    ]


def test_without_an_equilibrium() -> None:
    names = ["micro", "random", "stubborn"]  # each one is the best response to the one before
    cycle = {(a, b): float((i - j) % 3 == 1) for i, a in enumerate(names) for j, b in enumerate(names)}
    assert not best_responses(runs(cycle))["equilibrium"].any()


def with_roles(first: list[list[float]], second: list[list[float]]) -> pd.DataFrame:
    """Return runs of a game with two roles. Entry (i, j) is for the tactic i of the party that speaks first."""
    names = ["micro", "random"]
    return pd.DataFrame(
        {
            "tactic": one, "rivals": two, "domain": "pie", "utility": first[i][j], "rival_utility": second[i][j],
            "deals": 1, "tables": 1, "replicate": 0,
        }
        for i, one in enumerate(names) for j, two in enumerate(names)
    ).assign(model="negotiation")  # fmt: skip


def test_a_game_with_two_roles_has_its_own_equilibria() -> None:
    # matching pennies has no pure equilibrium, although each tactic gets 0.5 on average over the roles
    pennies = best_responses(with_roles([[1, 0], [0, 1]], [[0, 1], [1, 0]]))
    assert not pennies["equilibrium"].any()
    # one party prefers to meet at one place, and the other party at the other place
    battle = best_responses(with_roles([[2, 0], [0, 1]], [[1, 0], [0, 2]]))
    assert battle["role"].tolist() == ["first"] * 4 + ["second"] * 4
    assert battle["equilibrium"].tolist() == [True, False, False, True] * 2
