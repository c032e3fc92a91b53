"""Replaying: one warning names all changes of versions, and the result of the replayed run."""

import math
import re
import subprocess
import sys
import warnings
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.experiments import Result, VersionWarning, compare, sweep
from accord.experiments.replays.replaying import _same, replay_and_compare_run
from accord.models import Averaging, Negotiation

CODE = {"accord": "9b84cd4471996bdb", "model": None}
OLD = {"versions": {"python": "3.15.0", "numpy": "2.4.6", "accord": "0.1.0", "pandas": "2"}, "code": CODE}
NEW = {"versions": {"python": "3.16.1", "numpy": "2.5.0", "accord": "0.1.0", "pandas": "3"}, "code": CODE}
MADE = "run 4 was made with Python 3.15.0 and numpy 2.4.6, replayed with Python 3.16.1 and numpy 2.5.0; "


@pytest.fixture
def model(walk: Any) -> Any:
    return walk(rng=1).run()


def told(run: Any, then: Any, now: Any, recorded: dict[str, Any]) -> list[str]:
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        replay_and_compare_run(run, "run 4", then, now, lambda: recorded)
    assert all(each.category is VersionWarning for each in caught)
    return [str(each.message) for each in caught]


def test_nothing_is_said_when_nothing_has_changed(model: Any) -> None:
    assert not told(lambda: model, OLD, OLD, {"end": -1.0})
    only_pandas = {**OLD, "versions": {**OLD["versions"], "pandas": "3"}}
    assert not told(lambda: model, OLD, only_pandas, {})


def test_all_changes_and_the_outcome_are_reported_in_one_line(model: Any) -> None:
    row = {"status": "ok", "seconds": 3.0, "since_removed": 1, **model.recorded().run}
    assert told(lambda: model, OLD, NEW, row) == [f"{MADE}it ended as recorded"]
    row |= {"end": row["end"] + 1e-6, "arrival": "violated", "turns": None}
    assert told(lambda: model, OLD, NEW, row) == [f"{MADE}these columns differ: arrival, end, turns"]


def test_parties_may_be_recorded_by_their_node_ids() -> None:
    model = Averaging(network="florentine-families", traitors=2, rng=1).run()
    row = model.recorded().run
    assert not row["traitor_nodes"][0].isdecimal()
    ids = " ".join(map(str, model.traitors))
    assert told(lambda: model, OLD, NEW, {**row, "traitor_nodes": ids}) == [f"{MADE}it ended as recorded"]
    others = "0 1" if ids != "0 1" else "1 2"
    (message,) = told(lambda: model, OLD, NEW, {**row, "traitor_nodes": others})
    assert message == f"{MADE}these columns differ: traitor_nodes"


def test_changed_source_is_reported_by_its_fingerprints(model: Any) -> None:
    changed = {**OLD, "code": {"accord": "1afcf7656a7a71ba", "model": "0011223344"}}
    assert told(lambda: model, OLD, changed, {}) == [
        "run 4 was made with accord 0.1.0 (source 9b84cd44) and model source none, "
        "replayed with accord 0.1.0 (source 1afcf765) and model source 00112233; it ended as recorded"
    ]


@pytest.mark.parametrize(
    ("change", "level", "remark"),
    [
        ({}, "DEBUG", "run 4 ended as recorded"),
        (
            {"end": 7.0},
            "ERROR",
            "run 4 cannot be repeated: .*, but these columns differ: end; the run may use the time",
        ),
        (
            {"status": "timeout", "error": "killed"},
            "DEBUG",
            "run 4 has no recorded result to compare: killed",
        ),
        (None, "DEBUG", "run 4 is not finished in the results"),
    ],
)
def test_the_log_says_whether_a_run_without_changes_ended_as_recorded(
    model: Any, caplog: pytest.LogCaptureFixture, change: Any, level: str, remark: str
) -> None:
    caplog.set_level("DEBUG", "accord")
    row = {"status": "ok", "error": None, **model.recorded().run}
    assert not told(lambda: model, OLD, OLD, {} if change is None else row | change)
    (record,) = caplog.records
    assert record.levelname == level
    assert re.match(remark, record.getMessage())


def test_a_result_that_a_sweep_cannot_store_is_compared_as_a_failure(walk: Any) -> None:
    odd = walk(trouble="odd", unlucky=0, rng=1)
    error = "TypeError: outcome 'end' is a dict; return a number, a string, a boolean or None"
    assert told(odd.run, OLD, NEW, {"status": "failed", "error": error}) == [f"{MADE}it ended as recorded"]


def test_values_are_compared_as_they_are_recorded(model: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    outcome = {"end": np.float64("nan"), "turns": np.int64(2), "far": np.True_, "mixed": 3}
    monkeypatch.setattr(model, "outcome", lambda: outcome)
    row = {"end": float("nan"), "turns": 2, "far": True, "mixed": "3"}
    assert told(lambda: model, OLD, NEW, row) == [f"{MADE}it ended as recorded"]


@pytest.mark.parametrize(
    ("recorded", "ended"),
    [
        ({"status": "failed", "error": "RuntimeError: blocked"}, "it ended as recorded"),
        ({"status": "failed", "error": "RuntimeError: lost"}, "these columns differ: error"),
        ({"status": "ok", "error": None}, "these columns differ: status"),
    ],
)
def test_a_run_that_fails_is_compared_too(recorded: dict[str, Any], ended: str) -> None:
    def fail() -> Any:
        raise RuntimeError("blocked")

    with (
        pytest.warns(VersionWarning, match=f"; {ended}$"),
        pytest.raises(RuntimeError, match="blocked") as caught,
    ):
        replay_and_compare_run(fail, "run 4", OLD, NEW, lambda: recorded)
    assert caught.value.__notes__ == ["run 4 failed" + " as recorded" * (ended == "it ended as recorded")]


def test_a_column_that_an_earlier_version_did_not_have_is_no_difference(model: Any) -> None:
    row = {"status": "ok", **model.recorded().run}
    assert told(lambda: model, OLD, NEW, {**row, "end": None}) == [f"{MADE}it ended as recorded"]
    assert told(lambda: model, OLD, NEW, {**row, "end": np.nan}) == [f"{MADE}these columns differ: end"]


@pytest.mark.parametrize("later", [{}, {"within_capacity": None, "outbid": None}])
def test_a_property_that_an_earlier_version_did_not_have_is_no_difference(later: dict[str, Any]) -> None:
    model = Negotiation(rng=1).run()
    row = {
        name: each for name, each in model.recorded().run.items() if name not in ("within_capacity", "outbid")
    }
    assert row["vacuous"] == "within_capacity"
    assert told(lambda: model, OLD, NEW, row | later | {"vacuous": ""}) == [f"{MADE}it ended as recorded"]
    assert told(lambda: model, OLD, NEW, row | later | {"vacuous": "validity"})[0].endswith("differ: vacuous")


@pytest.mark.parametrize(
    ("recorded", "found", "is_same"),
    [
        (0.3, 0.1 + 0.2, True),
        (0.0, -1e-16, True),
        ([[0.3], [math.nan]], [[0.1 + 0.2], [math.nan]], True),
        ("0.3", 0.1 + 0.2, True),
        ("[0.3, 0.0]", [0.1 + 0.2, -1e-16], True),
        ("{'a': 0.3}", str({"a": 0.1 + 0.2}), True),
        (0.3, 0.30000001, False),
        (math.inf, 1e308, False),
        ([0.3], [0.3, 0.3], False),
        (10**12, 10**12 + 1, False),
        (str([10**12]), [10**12 + 1], False),
        ("1.10", "1.1", False),
        ("{'a': 0.3}", "{'b': 0.3}", False),
        ("{'a': 0.3}", "{'a': 0.4}", False),
    ],
)
def test_only_floats_may_differ_and_only_by_rounding(recorded: Any, found: Any, is_same: bool) -> None:
    assert _same(recorded, found) == is_same


WITH_ANOTHER_SINE = """
import math, accord
sine = math.sin
math.sin = lambda angle: math.nextafter(sine(angle), 1)
accord.sweep("negotiation", network="wheel(n=12)", seed=1, replicates=3, out="out")
"""


@pytest.mark.heavy
def test_a_negotiation_replays_with_another_sine_but_compare_stays_exact(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    # another process, because this one keeps the utilities that it has drawn
    subprocess.run([sys.executable, "-c", WITH_ANOTHER_SINE], cwd=tmp_path, check=True)
    recorded = Result.open(tmp_path / "out")
    assert not compare(recorded, sweep("negotiation", network="wheel(n=12)", seed=1, replicates=3)).empty

    with caplog.at_level("DEBUG", logger="accord"):
        for run in range(3):
            recorded.replay(run)
    assert caplog.text.count("ended as recorded") == 3
