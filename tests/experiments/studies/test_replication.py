"""The study of replication: the counted cost of a command equals the formula."""

import pytest
from accord.agents.messages.protocols import Problem, protocols
from accord.analysis.measures.command_cost import command_cost
from accord.analysis.theory.message_cost import messages
from accord.experiments.designs.design import grid
from accord.experiments.studies import studies

STUDY = studies["replication"]


def test_its_design_is_complete() -> None:
    design = grid(STUDY.factors, where=STUDY.where)
    points = [design.point(number) for number in range(len(design))]
    for point in points:
        least = protocols.choose(point["protocol"]).least
        assert least(point["f"]) <= point["network.n"] < least(point["f"] + 1)
    assert len(points) == 3 * 2 * len(STUDY.factors["network.n"])
    families = {point["protocol"].partition("(")[0] for point in points}
    assert families == {name for name, kind in protocols.items() if kind.problem is Problem.LEDGER}


def test_its_small_size_matches_the_formulas(small) -> None:
    table = command_cost(small("replication").runs)
    assert (table["exact"] == 1).all()
    assert len(table) == 9


@pytest.mark.heavy
def test_hotstuff_is_cheaper_from_a_known_number_of_servers() -> None:
    pbft, hotstuff = ([messages(name, n, 1) for n in range(4, 9)] for name in ("pbft", "hotstuff"))
    assert [a > b for a, b in zip(pbft, hotstuff, strict=True)] == [False, True, True, True, True]
    table = command_cost(
        STUDY.but(factors={"network.n": [4, 7], "protocol": ["pbft", "hotstuff"]}).run().runs
    )
    by = table.set_index(["protocol", "nodes"])["bytes"]
    assert by["pbft", 4] < by["hotstuff", 4]
    assert by["pbft", 7] > by["hotstuff", 7]
