"""A grid of many panels works out its shared ranges once, and gets the ranges that matplotlib would give it."""

import pickle
from collections import Counter
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import accord
import pytest
from accord.analysis.styles import shared_axes
from accord.analysis.styles.style import save
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.cbook import Grouper


@pytest.fixture(scope="module")
def result() -> accord.Result:
    factors = {"traitors": [0, 1, 2], "conduct": ["silent", "stubborn"], "network.n": [5, 6, 7, 8, 9, 10]}
    fixed = {"network": "complete", "max_steps": 5, "rule": "w-msr(f=1)", "placement": "random"}
    return accord.sweep("averaging", factors | fixed, replicates=2, seed=1)


def count_calls(patch: pytest.MonkeyPatch, calls: Counter[str], owner: type, name: str) -> None:
    original = getattr(owner, name)

    def count(*args: Any, **options: Any) -> Any:
        calls[name] += 1
        return original(*args, **options)

    patch.setattr(owner, name, count)


@pytest.mark.heavy
@pytest.mark.parametrize("x", ["traitors", "conduct"])
def test_more_panels_do_not_set_the_shared_ranges_more_often(result: accord.Result, x: str) -> None:
    counts = []
    for sizes in ([5, 6], [5, 6, 7, 8, 9, 10]):
        calls: Counter[str] = Counter()
        with pytest.MonkeyPatch.context() as patch:
            count_calls(patch, calls, Axis, "_set_lim")
            count_calls(patch, calls, Grouper, "get_siblings")
            result.select(**{"network.n": sizes}).plot("final_error", x=x, col="network.n")
        counts.append(calls)
    few, many = counts
    assert many["_set_lim"] <= 3.5 * few["_set_lim"]
    assert many["get_siblings"] <= 3.5 * few["get_siblings"]


@pytest.mark.heavy
def test_drawing_looks_for_new_data_once_for_each_panel(
    result: accord.Result, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    figure = result.select(**{"network.n": [5, 6]}).plot("final_error", col="network.n").figure
    calls: Counter[str] = Counter()
    count_calls(monkeypatch, calls, Axes, "_unstale_viewLim")
    figure.draw_without_rendering()
    save(figure, tmp_path / "grid")
    assert calls["_unstale_viewLim"] == 2 * len(figure.axes)


def list_ranges(grid: Any) -> list[tuple[Any, ...]]:
    return [
        (ax.get_xlim(), ax.get_ylim(), ax.get_autoscalex_on(), ax.get_autoscaley_on())
        for ax in grid.axes.flat
    ]


@pytest.mark.heavy
@pytest.mark.parametrize(
    "options",
    [
        {"y": "final_error", "x": "conduct"},
        {"y": ["final_error", "steps"]},
        {"y": "final_error", "row": "conduct", "sharex": "col", "sharey": "row"},
        {"y": "final_error", "kind": "bar"},
    ],
)
def test_the_ranges_are_those_of_autoscaling_after_each_mark(
    result: accord.Result, monkeypatch: pytest.MonkeyPatch, options: dict[str, Any]
) -> None:
    selected = result.select(**{"network.n": [5, 10]})
    ranges = list_ranges(selected.plot(col="network.n", **options))
    monkeypatch.setattr(shared_axes, "_pause_groups", lambda *_: {})
    monkeypatch.setattr(shared_axes, "_skip_range_checks", nullcontext)
    assert list_ranges(selected.plot(col="network.n", **options)) == ranges


def test_a_finished_grid_still_follows_new_data_and_can_be_pickled(result: accord.Result) -> None:
    figure = result.select(**{"network.n": [5, 6]}).plot("final_error", col="network.n").figure
    first, last = figure.axes
    first.plot([50], [1000])
    assert last.get_xlim()[1] > 50
    assert first.get_ylim()[1] > 1000
    assert pickle.loads(pickle.dumps(figure)).axes[0].get_xlim() == first.get_xlim()
