import math

import pytest
from accord.analysis.subjects.robustness import provably_tolerated
from accord.models import Averaging


@pytest.mark.parametrize(
    ("rule", "conduct", "most"),
    # a complete network with 7 nodes is 4-robust, and (4, 4)-robust
    [
        ("w-msr", "stubborn(value=2)", 3),
        ("w-msr", "random", 1),
        ("w-msr(f=2)", "random", 0),
        ("w-msr(f=1)", "random", 1),
    ],
)
def test_w_msr_on_a_complete_network(rule: str, conduct: str, most: int) -> None:
    assert (
        provably_tolerated(Averaging(network="complete(n=7)", rule=rule, traitors=0, conduct=conduct)) == most
    )


@pytest.mark.parametrize(
    "settings", [{"rule": "linear"}, {"rule": "w-msr", "network": "erdos-renyi(n=9, p=0.9)"}]
)
def test_no_theorem_applies(settings: dict[str, str]) -> None:
    assert math.isnan(provably_tolerated(Averaging(**settings)))
