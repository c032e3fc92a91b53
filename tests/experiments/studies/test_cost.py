"""The study of message costs: the counted messages equal the formulas."""

from accord.agents.messages.protocols import protocols
from accord.analysis.measures.message_cost import message_cost
from accord.experiments.designs.design import grid
from accord.experiments.studies import studies
from accord.models import Generals

STUDY = studies["cost"]
ONE_SHOT = {name for name, kind in protocols.items() if kind.problem in Generals.Scenario.problems}


def test_its_design_is_complete() -> None:
    assert set(STUDY.factors["protocol"]) == ONE_SHOT
    assert max(STUDY.factors["network.n"]) == 100
    design = grid(STUDY.factors, where=STUDY.where)
    points = [design.point(number) for number in range(len(design))]
    for point in points:
        # f is the largest number of faulty parties that the protocol tolerates
        n, least = point["network.n"], protocols[point["protocol"]]().least
        f = Generals.Scenario(**point).tolerated(n)
        assert least(f) <= n < least(f + 1)
    assert len(points) == 12 * len(STUDY.factors["network.n"]) + 8 + 4


def test_its_small_size_matches_the_formulas(small) -> None:
    table = message_cost(small("cost").runs)
    assert (table["exact"] == 1).all()
    assert set(table["protocol"]) == ONE_SHOT
