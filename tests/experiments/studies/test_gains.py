"""The study of gains: the disagreement falls only within the theoretical boundary."""


def test_its_small_size_shows_the_boundary(small) -> None:
    runs = small("gains").runs
    fell = runs[runs["final_disagreement"] < runs["initial_disagreement"]]
    stable = {*zip(fell["proportional_gain"], fell["integral_gain"], strict=True)}
    # 0 < b < a and 5 (2 a - b) < 4
    assert stable == {(0.1, 0.05), (0.3, 0.05), (0.3, 0.2), (0.6, 0.5)}
