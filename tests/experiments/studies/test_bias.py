"""The study of biases: one integrator for a constant bias, two for a growing one."""

from accord.analysis.measures.bias import bias


def test_its_small_size_shows_the_answer(small) -> None:
    result = small("bias")
    assert set(result.runs["status"]) == {"ok"}
    table = bias.of(result).set_index(["controller", "kind"])
    agreed = table["agreed"]
    assert agreed["proportional"][["constant", "sensor"]].tolist() == [0, 0]
    growing = table.loc["proportional", "growing"]  # these runs never end
    assert growing["agreed_inconclusive"] == growing["runs"] == 2
    assert growing["final_disagreement"] > 90
    assert agreed["integral"].tolist() == [1, 0, 0]
    assert agreed["double-integral"].tolist() == [1, 1, 0]
    assert agreed["average-estimator"].tolist() == [1, 0, 0]
