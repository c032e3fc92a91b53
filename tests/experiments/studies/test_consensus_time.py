"""The study of consensus times: the spectral bound holds, and the fastest weights need the fewest steps."""

from math import cos, pi

import pytest
from accord import sweep
from accord.analysis.measures.agreement_time import agreement_time


def test_its_small_size_confirms_the_bounds(small) -> None:
    table = agreement_time.of(small("consensus-time"))
    assert (table["agreed"] == 1).all()
    assert (table["time"] <= table["theory"] + 1).all()
    times = table.pivot(index="network", columns="weights", values="time")
    assert (times["fastest"] <= times["metropolis"]).all()
    assert times.loc["ring(n=36)", "fastest"] > 3 * times.loc["ring(n=16)", "fastest"]


def test_the_figure_has_the_known_condition_numbers() -> None:
    networks = ["ring(n=16)", "ring(n=36)", "star(n=16)", "hypercube(d=4)"]
    result = sweep(
        "averaging", {"network": networks, "weights": ["metropolis", "best-constant"], "tolerance": 0.01}
    )
    (ax,) = result.plot(figure="condition-number").axes
    marks = {line.get_label(): line.get_xydata() for line in ax.lines}
    assert marks["Ring"][:, 0] == pytest.approx([2 / (1 - cos(2 * pi / n)) for n in (16, 36)])
    assert marks["Hypercube"][:, 0] == pytest.approx([4])
    star = result.select(network="star(n=16)", weights="best-constant")
    assert marks["Star"][0] == pytest.approx([16, star.runs["steps"].mean()])
