"""Outside the browser, sizes that no usual computer can hold are refused before anything is built."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import fit
from accord.analysis.questions.sensitivity import sensitivity
from accord.core.errors import InputError
from accord.models import models


@pytest.mark.parametrize(
    ("name", "parameters", "told"),
    [
        ("averaging", {"rule": f"voter(meetings={10**12})"}, "1,000,000,000,000 opinions in the meetings"),
        ("averaging", {"rule": f"voter(meetings={10**400})"}, "more than 1e18 opinions"),
        ("averaging", {"network": "complete(n=1000000)"}, "hear all others"),
        ("averaging", {"network": "complete(n=100000)", "rule": "voter", "traitors": 9000}, "quotes"),
        ("vectors", {"network": "ring(n=2000000)", "dimensions": 1000}, "2,000,000,000 opinions"),
        ("swarm", {"robots": 1_000_000}, "pairs of robots"),
        ("optimisation", {"data": "random(features=1000, rows=1000000)"}, "products"),
        ("generals", {"network": "complete(n=1000000)"}, "messages in a round"),
        ("settlement", {"valuation": "uniform(buyers=50000, sellers=50000)"}, "pairs of traders"),
        ("negotiation", {"network": "ring(n=10000)", "domain": "random(issues=6)"}, "utilities"),
    ],
)
def test_absurd_sizes_are_refused(name: str, parameters: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=f"{told}.* above the limit of .*; use "):
        models[name].Scenario(**parameters)


def test_the_limits_of_the_browser_do_not_apply() -> None:
    assert models["swarm"].Scenario(robots=1_000_000, side=1000)
    assert models["vectors"].Scenario(network="ring(n=10000)", dimensions=1000)


@pytest.mark.heavy
def test_too_many_statistics_of_a_fit() -> None:
    data = pd.DataFrame({f"disagreement@{step}": [1.0] for step in range(2001)})
    with pytest.raises(InputError, match="2,001 statistics"):
        fit("averaging", {"tolerance": "0.1..0.2", "max_steps": 3000}, data)


def test_too_many_samples_of_a_sensitivity_analysis() -> None:
    pytest.importorskip("SALib")
    with pytest.raises(InputError, match="each sample needs 40 runs"):
        sensitivity("averaging", {"tolerance": "0.1..0.2", "max_steps": "1..9"}, "steps", samples=2**40)
