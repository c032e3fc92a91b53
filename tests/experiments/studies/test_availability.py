"""The study of crash availability: measured availability equals the formula."""

import pytest
from accord.analysis.measures.availability import availability
from accord.experiments.designs.design import grid
from accord.experiments.studies import studies

STUDY = studies["availability"]


def test_its_design_is_complete() -> None:
    design = grid(STUDY.factors, where=STUDY.where)
    points = [design.point(number) for number in range(len(design))]
    for n in STUDY.factors["network.n"]:
        there = {point["traitors"] for point in points if point["network.n"] == n}
        assert there == set(range(n))  # the result is obvious if all servers have crashed


def test_its_small_size_finds_the_formulas(small) -> None:
    table = availability(small("availability").runs)
    assert table["available"].to_numpy() == pytest.approx(table["formula"].to_numpy())
    assert set(table["protocol"]) == {"read-one", "abd"}
