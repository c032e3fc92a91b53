"""Scenarios: dotted names and keys."""

import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Generals
from accord.models.catalogue import models
from accord.models.networks.topologies.ring import Ring

Setting = Averaging.Scenario


@pytest.mark.parametrize(
    "parameters",
    [
        {"network": "ring", "network.n": 12},
        {"network": {"name": "ring"}, "network.n": 12},
        {"network": Setting(network="ring").network, "network.n": 12},
        {"network.n": 12, "network": "ring"},
    ],
)
def test_dotted_names_set_a_parameter_of_a_part(parameters: dict[str, object]) -> None:
    assert str(Setting(**parameters).network) == "ring(n=12)"


def test_dotted_names_set_a_parameter_of_the_default_part() -> None:
    assert str(Setting(**{"network.weighted": True}).network) == "karate(weighted=True)"


def test_a_positional_part_can_not_be_amended_by_name() -> None:
    with pytest.raises(InputError, match="write network='name"):
        Setting(**{"network": "ring(12)", "network.n": 9})


def test_a_dotted_name_needs_a_part() -> None:
    with pytest.raises(InputError, match=r"tolerance\.x"):
        Setting(**{"tolerance.x": 1})


def test_a_nested_parameter_replaces_that_of_the_default() -> None:
    assert str(Generals.Scenario(**{"network.n": 7}).network) == "complete(n=7)"


@pytest.mark.parametrize("network", ["ring(n=9)", {"name": "ring", "n": 9}, Ring(n=9)])
def test_a_parameter_is_given_once(network: object) -> None:
    with pytest.raises(InputError, match=r"network\.n is given twice"):
        Setting(**{"network": network, "network.n": 12})
    assert str(Setting(**{"network": network, "network.n": 9}).network) == "ring(n=9)"


@pytest.mark.parametrize(
    ("model", "settings", "steps"),
    [
        ("settlement", {"periods": 1500}, None),  # the default covers the plan
        ("settlement", {"periods": 1500, "max_steps": 1000}, 1500),
        ("settlement", {"periods": 1000, "max_steps": 1000}, None),
        ("settlement", {"periods": 1500, "max_steps": 999}, None),  # the user has chosen this cut
        ("legislature", {"deadline": 1001, "max_steps": 1000}, 1001),
        ("matching", {"matching": "replacement(rounds=12000)", "max_steps": 10_000}, 12000),
        ("servers", {"commands": 400}, None),
    ],
)
def test_the_usual_step_limit_cuts_no_planned_length_silently(
    model: str, settings: dict[str, object], steps: int | None
) -> None:
    fixes = [sentence.partition("; ")[2] for sentence in models[model].Scenario(**settings).cautions()]
    assert fixes == ([f"use max_steps={steps} or more"] if steps else [])
