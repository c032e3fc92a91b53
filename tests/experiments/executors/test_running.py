"""Running: wrong arguments are reported before a run starts."""

from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments.executors.running import run_plan
from accord.experiments.plans.plan import Plan


@pytest.mark.parametrize(
    ("how", "reason"),
    [
        ({"workers": 0}, "workers=0 must be an integer of at least 1"),
        ({"workers": 2, "cluster": "my cluster"}, "workers=2 has no effect with a cluster"),
        ({"time_limit": 0}, "time_limit=0 must be a number of seconds greater than 0"),
        ({"part": "3/2"}, "part=3/2 does not exist"),
    ],
)
def test_wrong_arguments_start_no_run(walk: Any, tmp_path: Path, how: dict[str, Any], reason: str) -> None:
    plan = Plan.of(walk, {}, 1, 0, ())
    usual = {"workers": 1, "out": tmp_path / "new", "time_limit": None, "progress": False}
    with pytest.raises(InputError, match=reason):
        run_plan(plan, **{**usual, **how})
    assert not (tmp_path / "new").exists()
