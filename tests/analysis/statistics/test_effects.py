import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.effects import compute_effects

pytestmark = pytest.mark.quick


def test_a_known_example() -> None:
    # three groups with the means 2, 3 and 7: F = 12 with 2 and 6 degrees of freedom, so epsilon squared is 22/30
    runs = pd.DataFrame({"dose": ["a"] * 3 + ["b"] * 3 + ["c"] * 3})
    values = [1, 2, 3, 2, 3, 4, 5, 7, 9]
    row = compute_effects(runs, ["dose"], {"score": values}).iloc[0]
    between, within = 42.0, 12.0
    expected = (between - 2 * within / 6) / (between + within)
    assert row["explains"] == pytest.approx(expected)
    assert (row["least_at"], row["most_at"], row["least"], row["most"]) == ("a", "c", 2, 7)


@pytest.mark.heavy
def test_a_factor_without_effect_explains_nothing_on_average() -> None:
    rng = np.random.default_rng(1)
    runs = pd.DataFrame({"level": np.tile(np.arange(5), 8)})
    found = [
        compute_effects(runs, ["level"], {"y": rng.normal(size=40)})["explains"].item() for _ in range(300)
    ]
    # without the correction for chance, the mean would be 4/39 = 0.10
    assert np.mean(found) < 0.05


def test_constant_outcomes_are_left_out_and_many_numbers_are_combined() -> None:
    runs = pd.DataFrame({"x": np.linspace(0, 1, 40)})
    table = compute_effects(runs, ["x"], {"constant": np.ones(40), "line": runs["x"]})
    assert table["outcome"].tolist() == ["line"]
    assert table["explains"].item() > 0.9
    assert str(table["most_at"].item()).endswith("to 1")


def test_a_frequent_level_hides_no_effect() -> None:
    runs = pd.DataFrame({"x": [0] * 60 + list(range(1, 16))})
    row = compute_effects(runs, ["x"], {"y": runs["x"]}).iloc[0]
    assert (row["most_at"], row["most"]) == ("12 to 15", 13.5)
    assert row["explains"] > 0.95
