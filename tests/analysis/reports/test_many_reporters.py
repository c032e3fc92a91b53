"""The work for a summary grows no faster than the number of reporters."""

import pickle
import sys
from collections.abc import Callable

import accord
import mesa
import pytest
from accord.analysis.reports.latex import arrangement


class Shops(mesa.Model):
    def __init__(self, goods=1, traitors=0, rng=None):
        super().__init__(rng=rng)
        reporters = {f"price_{good}": lambda model: model.random.random() for good in range(goods)}
        self.datacollector = mesa.DataCollector(reporters)
        self.datacollector.collect(self)


class Town(accord.Society):
    def __init__(self, goods=1, network="ring(n=4)", conduct="stubborn(value=1)", **settings):
        super().__init__(mesa.Agent, network=network, conduct=conduct, **settings)
        reporters = {f"price_{good}": lambda agent: agent.random.random() for good in range(goods)}
        self.datacollector = mesa.DataCollector(agent_reporters=reporters)

    def step(self):
        self.datacollector.collect(self)


pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")


def sweep_goods(model: type, goods: int) -> accord.Result:
    factors = {"traitors": [0, 1], "goods": goods, "max_steps": 1}
    return accord.sweep(model, factors, replicates=2, seed=1, workers=1)


def count_calls(function: Callable[[], object]) -> int:
    calls = 0

    def count(_frame: object, event: str, _argument: object) -> None:
        nonlocal calls
        calls += event == "call"

    previous = sys.getprofile()
    sys.setprofile(count)
    try:
        function()
    finally:
        sys.setprofile(previous)
    return calls


@pytest.mark.heavy
@pytest.mark.parametrize("model", [Shops, Town])
def test_each_further_reporter_costs_the_same(model: type) -> None:
    def count_summary_calls(goods: int) -> int:
        result = sweep_goods(model, goods)
        return count_calls(lambda: str(result.summary()))

    count_summary_calls(2)  # imports
    few, some, many = map(count_summary_calls, (10, 30, 90))
    assert (many - some) / 60 < 1.03 * (some - few) / 20


@pytest.mark.heavy
def test_latex_tries_no_arrangement_with_more_results_than_lines(monkeypatch: pytest.MonkeyPatch) -> None:
    counts = []
    select = arrangement.select_main_results

    def note_count(means, names, count):
        counts.append(count)
        return select(means, names, count)

    monkeypatch.setattr(arrangement, "select_main_results", note_count)
    sweep_goods(Shops, 60).latex()
    assert max(counts) == 49


def test_a_pickled_frame_with_honest_means_needs_no_accord() -> None:
    attrs = sweep_goods(Town, 1).runs.attrs
    assert b"accord" not in pickle.dumps(attrs)
    assert pickle.loads(pickle.dumps(attrs))["honest_means"] == ["honest_price_0"]
