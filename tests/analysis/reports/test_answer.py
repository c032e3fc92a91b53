"""The answer in words, for a model whose effects are known."""

from pathlib import Path
from typing import Any

import accord
import mesa
import pytest
from accord.analysis.reports.answer import answer
from accord.analysis.runs.headlines import headlines

SHAPES = {
    "line": lambda a, b, c: 10 - 2 * a,
    "hill": lambda a, b, c: 5 * (a == 1),
    "match": lambda a, b, c: 1 if a == b else -1,
    "parity": lambda a, b, c: (a + b + c) % 2,
    "flat": lambda a, b, c: 3,
}


class Known(mesa.Model):
    def __init__(self, shape="line", a=0.0, b=0, c=0, noise=0.0, seed=None):
        super().__init__(seed=seed)
        draws = [self.random.gauss(0, noise) for _ in range(64)]  # each setting takes another one
        self.y = SHAPES[shape](a, b, c) + draws[int(4 * a + 2 * b + c)]
        self.datacollector = mesa.DataCollector({"y": "y"})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def said(model: Any, factors: dict[str, Any], replicates: int = 5, **options: Any) -> str:
    result = accord.sweep(model, factors, replicates=replicates, **options)
    return answer(result, headlines(result))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("factors", "sentence"),
    [
        ({"a": [2, 0, 1]}, "**y**: the mean falls from 10 to 6 as `a` goes from 0 to 2."),
        ({"a": [0, 1], "b": [0, 1]}, "It shows no clear effect of `b`."),
        ({"shape": "hill", "a": [0, 1, 2]}, "is highest with `a` = 1 (5), and lowest with `a` = 0 (0)."),
        (
            {"shape": "match", "a": [0, 1], "b": [0, 1]},
            "depends on `a` and `b` together: if `a` changes from 0 to 1, it goes from 1 to -1 with `b` = 0, but "
            "from -1 to 1 with `b` = 1.",
        ),
        ({"shape": "match", "a": [0, 1], "b": [0, 1], "noise": 0.2}, "depends on `a` and `b` together"),
        ({"shape": "parity", "a": [0, 1], "b": [0, 1], "c": [0, 1]}, "depends on the factors together"),
        ({"shape": "flat", "a": [0, 1]}, "the mean is 3 in every setting."),
        ({"shape": "flat"}, "the mean is 3.\n\nNo factor varies"),
    ],
)
def test_known_effects(factors: dict[str, Any], sentence: str) -> None:
    assert sentence in said(Known, factors)


@pytest.mark.slow
def test_chance_is_rarely_called_an_effect() -> None:
    texts = [said(Known, {"shape": "flat", "a": [0, 1], "noise": 1.0}, seed=seed) for seed in range(12)]
    # each answer is wrong with probability 0.05, so more than three wrong ones have the probability 0.002
    assert sum("but this can be chance." in each for each in texts) >= 9


def test_a_large_effect_that_few_replicates_leave_uncertain_has_its_means() -> None:
    result = accord.sweep(Known, {"a": [0, 1], "b": [0, 1], "c": [0, 1]}, replicates=3)
    runs = result.runs
    runs["y"] += runs["b"] * (1 + runs["replicate"])  # the paired t-test of 1, 2 and 3 has p = 0.074
    text = answer(result, headlines(result))
    assert "It may also depend on `b`: it is 9 with `b` = 0, and 11 with `b` = 1. More replicates" in text
    assert "It shows no clear effect of `c`." in text


def test_a_sample_has_ranges() -> None:
    text = said(Known, {"a": "0.0..4.0", "b": [0, 1], "noise": 0.1}, 1, design="latin-hypercube", points=40)
    assert "the mean falls from 8.99 to 2.98 as `a` goes from `0.00" in text
    assert "no clear effect of `b`" in text


def test_paired_levels_are_not_told_apart() -> None:
    text = said(Known, {"a": [0, 1, 2], "b": [0, 1, 2]}, design="paired")
    assert "depends on the factors together. It lies between 6 (`a` = 2, `b` = 2) and 10" in text


def test_one_replicate_gets_a_caveat() -> None:
    assert said(Known, {"a": [0, 1]}, 1).endswith("With one replicate, every difference can be chance.")


def test_cut_runs_are_counted_and_give_a_lower_bound() -> None:
    voters = {
        "network": "complete",
        "network.n": [10, 80],
        "rule": "voter",
        "initial": "halves",
        "max_steps": 30,
    }
    text = said("averaging", voters, 30, record=())
    assert "among the runs that decided it, the share is 100 %" in text
    assert "to at least 26.9 as" in text
    assert "This concerns 22 of 30 runs with `network.n` = 80." in text


def test_violations_and_the_default_conduct_are_named() -> None:
    text = said("averaging", {"network": "complete(n=5)", "traitors": [0, 1]}, record=())
    assert (
        "Of 10 runs, 3 violated `validity` and 5 violated `average`. The traitors have the default conduct, `stubborn`."
        in text
    )


def test_errors_of_convergence_are_no_effect() -> None:
    text = said("biased-averaging", {"bias": [0, 0.2]}, record=())
    assert "**Final disagreement**: the mean is 0 in every setting, apart from errors below 1e-06." in text


class Counting(mesa.Model):
    def __init__(self, runs=1, seed=None):
        super().__init__(seed=seed)
        self.failed, self.cut = 2.0 * runs, 3.0 * runs
        self.datacollector = mesa.DataCollector({"failed": "failed", "cut": "cut"})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.slow
@pytest.mark.usefixtures("blank_figures")
def test_a_model_can_use_the_names_of_the_counts(tmp_path: Path) -> None:
    result = accord.sweep(Counting, {"runs": [1, 2], "max_steps": 2}, replicates=3)
    table = result.summary()
    assert table[["runs_level", "runs", "failed", "failed_mean"]].to_numpy().tolist() == [
        [1, 3, 0, 2],
        [2, 3, 0, 4],
    ]
    assert "Failed mean" in result._repr_html_()
    assert "rises from 2 to 4 as `runs` goes from 1 to 2" in result.report(tmp_path).read_text()


def test_two_lower_bounds_show_no_direction() -> None:
    voters = {
        "network": "complete",
        "network.n": [30, 80],
        "rule": "voter",
        "initial": "halves",
        "max_steps": 25,
    }
    assert "so the direction of this effect is unknown" in said("averaging", voters, 40, record=())


def test_a_factor_with_values_at_one_level_is_not_said_to_have_no_effect() -> None:
    factors = {"traitors": [0, 1], "conduct": "bluff", "rivals": ["stubborn", "time-dependent(beta=5)"]}
    text = said("negotiation", factors | {"placement": "first", "deadline": 10})
    assert "`rivals`" in text.partition("Traitor gain")[2]
    assert "effect of `traitors`" not in text.partition("Traitor gain")[2]
