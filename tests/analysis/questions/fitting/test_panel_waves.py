"""A whole fit of a panel."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import fit
from accord.core.errors import InputError


@pytest.mark.heavy
def test_a_fit_finds_the_susceptibility_of_exact_answers_and_refuses_chance() -> None:
    first = np.array([1.0, 7, 2, 6, 3, 7])
    second = 0.6 * (first + np.roll(first, 1) + np.roll(first, -1)) / 3 + 0.4 * first
    data = pd.DataFrame(
        {"party": [*range(6)] * 2, "step": [0] * 6 + [1] * 6, "opinion": [*first, *second.round(2)]}
    )
    ring = {"network": "ring(n=6)", "weights": "uniform"}
    found = fit(
        "averaging", {**ring, "rule": "friedkin-johnsen", "rule.susceptibility": "0..1"}, data, runs=100
    )
    assert (found.fits, found.runs) == (True, 100)
    assert 0.58 < found.table["low"][0] < 0.6 < found.table["high"][0] < 0.62
    with pytest.raises(InputError, match="differ by chance"):
        fit("averaging", {**ring, "rule": "deffuant", "rule.epsilon": 9, "rule.mu": "0.1..0.5"}, data)
