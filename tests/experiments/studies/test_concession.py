"""The study of concession: the tougher party gets more, and a tough party with the last offer often gets no deal."""

import numpy as np
from accord.analysis.figures import figures
from accord.analysis.measures.bargaining import bargaining

TOUGH, LINEAR = "time-dependent(beta=0.05)", "time-dependent(beta=1.0)"


def test_its_small_size_shows_the_advantage_of_tough_parties(small) -> None:
    result = small("concession")
    assert set(result.runs["status"]) == {"ok"}
    table = bargaining(result.runs).set_index(["tactic", "rivals", "deadline"])
    for rivals in (TOUGH, LINEAR):  # with an odd deadline, the first party also makes the last offer
        assert table.loc[(TOUGH, rivals, 5), "agreed"] < table.loc[(LINEAR, rivals, 5), "agreed"]
    assert table.loc[(TOUGH, LINEAR, 10), "share"] > 0.5 > table.loc[(LINEAR, TOUGH, 5), "share"]
    assert table.loc[(LINEAR, LINEAR, 10), "round"] < table.loc[(TOUGH, LINEAR, 10), "round"]


def test_its_figure_shows_the_deals_and_shares_of_the_table(small) -> None:
    result = small("concession")
    table = bargaining.of(result).set_index(["deadline", "tactic", "rivals"]).sort_index()
    *panels, _ = figures["concession"].page(result).axes
    drawn = [ax.collections[0].get_array().filled(np.nan) for ax in panels]
    np.testing.assert_allclose(np.ravel(drawn), [*table["agreed"], *table["share"]])
