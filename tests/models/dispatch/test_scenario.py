"""The parameters of a dispatch: invalid ones are rejected before a run."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Dispatch
from accord.models.dispatch.scenario import DispatchScenario


def test_units_sit_in_a_ring_unless_told_otherwise() -> None:
    two = "given(units=[[0.1, 1, 0, 0, 9], [0.1, 1, 0, 0, 9]], demand=10)"
    assert str(DispatchScenario(case="ieee").network) == "ring(n=6)"
    assert str(DispatchScenario(case=two).network) == "complete(n=2)"
    assert (
        str(DispatchScenario(**{"case": "ieee", "network": "complete", "network.n": 6}).network)
        == "complete(n=6)"
    )


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"network": "ring(n=5)"}, "ring.n=5. has 5 nodes, but case=ieee has 6 units; .*complete.n=6."),
        ({"case": "wood-wollenberg", "network": "ring(n=3)", "payment": "vcg"}, "without unit 0"),
        ({"case": "ieee(case31)"}, "unknown case of pypower"),
        ({"case": "wodd-wollenberg"}, "did you mean 'wood-wollenberg'"),
        ({"leader": 6}, "leader=6, but ring.n=6. has 6 nodes; use 0..5, or none"),
        ({"traitors": 7}, "traitors=7, .* has only"),
        ({"traitors": 1, "conduct": "forging"}, "makes no deals"),
        (
            {
                "network": "complete-bipartite(a=3, b=3)",
                "weights": "metropolis(plus_one=False)",
                "feedback": None,
            },
            "averaging oscillates forever",
        ),
    ],
)
def test_invalid_input_is_refused(parameters: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told) as error:
        DispatchScenario(**{"case": "ieee(case30)", **parameters})
    assert "\n" not in str(error.value)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"case": "wood-wollenberg", "payment": "vcg"}, "use payment=uniform.*cannot be met"),
        (
            {"case": "given(units=[[0.01, 2, 0, 10, 90]], demand=50)"},
            "has one unit, but agreement needs at least two",
        ),
        ({"case": "wood-wollenberg", "traitors": 4}, "only 3 nodes; use traitors <= 3"),
    ],
)
def test_invalid_input_is_refused_with_a_suggestion(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        DispatchScenario(**settings)


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"feedback": 0.1}, "oscillate with feedback=0.1"),
        ({"feedback": 0.1, "leader": 0}, "oscillate with feedback=0.1"),
        ({"network": "erdos-renyi(n=3, p=0, connected=any)"}, "use a connected network"),
        ({"network": "path(n=3)", "weights": "uniform"}, "does not conserve"),
    ],
)
def test_a_warning_comes_before_a_run_that_cannot_converge(settings: dict[str, Any], told: str) -> None:
    with pytest.warns(RuntimeWarning, match=f"cannot converge.*{told}") as warned:
        model = Dispatch(**settings, max_steps=500, rng=1)
    assert model.run().verdict.optimality != "held"
    if fix := str(warned[0].message).partition("use feedback=")[2]:
        assert Dispatch(**{**settings, "feedback": float(fix)}, rng=1).run().verdict.optimality == "held"


@pytest.mark.parametrize(
    ("demand", "events", "beginning"),
    [
        (60, None, ""),
        (50, None, "every price from 2 to 7 is"),  # the first unit is at its upper limit
        (50.001, None, ""),
        (0, None, "every price from -inf to 1 is"),
        (160, None, "every price from 11 to inf is"),
        (60, "demand(at=9, to=80)", "from round 9, every price from 7 to 9 is"),
        (30, "unit-fails(at=4, unit=0) + link-fails(at=2, between=[0, 1])", "from round 4, every price from 7 to 9 is"),
    ],
)  # fmt: skip
def test_a_price_that_is_not_unique_has_a_caution(demand: float, events: str | None, beginning: str) -> None:
    case = f"given(units=[[0.01, 1, 0, 0, 50], [0, 7, 0, 0, 30], [0.0125, 9, 0, 0, 80]], demand={demand})"
    cautions = Dispatch.Scenario(case=case, events=events).cautions()
    assert [sentence.partition(" optimal")[0] for sentence in cautions] == [*filter(None, [beginning])]
