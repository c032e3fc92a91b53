"""Warnings about lies that no message can contain, and about inputs that a broadcast ignores."""

from typing import Any

import pytest
from accord.agents import NoEffectWarning
from accord.agents.messages.protocols.bracha import Bracha
from accord.models import Generals, Registers, Settlement


def test_a_value_that_no_party_has_is_replaced_with_a_warning() -> None:
    with pytest.warns(NoEffectWarning, match="does not say 7, .* such as 1;"):
        model = Generals(traitors=1, conduct="stubborn(value=7)", placement="first", rng=1)
    assert model.run().outcome()["value"] == 1
    model = Generals(traitors=1, conduct="stubborn(value=7)", placement="first", initial=[7] * 4, rng=1)
    assert model.run().outcome()["value"] == 7


@pytest.mark.parametrize(
    ("kind", "given", "start"),
    [
        (Generals, {"traitors": 1, "conduct": "random(reach=2)"}, "conduct=random(reach=2.0): reach has no"),
        (Generals, {"traitors": 1, "conduct": "adaptive(conduct='stubborn(value=3)')"}, "conduct=stubborn"),
        (Generals, {"traitors": 1, "conduct": "delaying + hunting"}, "conduct=hunting has no effect"),
        (Generals, {"traitors": 1, "conduct": "crash(at=9)"}, "conduct=crash(at=9.0) has no effect"),
        (Registers, {"liars": 1, "client_conduct": "stubborn(value=7)"}, "client_conduct=stubborn"),
        (Registers, {"traitors": 1, "conduct": "selective(nodes=[0, 4])"}, "conduct=selective"),
        (Settlement, {"faulty_servers": 1, "server_conduct": "stubborn(value=7)"}, "server_conduct=stubborn"),
        (Generals, {"initial": [0, 1, 1, 1]}, "initial=given(values=[0.0, 1.0, 1.0, 1.0]): only the input"),
        (Generals, {"initial": "halves", "protocol": "dolev-strong"}, "initial=halves: only the input"),
    ],
)
def test_one_warning(kind: Any, given: dict[str, Any], start: str) -> None:
    with pytest.warns(NoEffectWarning) as said:
        kind(**given, rng=1)
    assert [str(each.message)[: len(start)] for each in said] == [start]


class Mine(Bracha):
    """A protocol of the user, which may have leaders."""


@pytest.mark.parametrize(
    "given",
    [
        {"initial": [1, 1, 1, 1]},
        {"initial": "bits(p=0.3)"},
        {"initial": [0, 1, 1, 1], "protocol": "flood-set"},
        {"traitors": 0, "conduct": "hunting"},
        {"traitors": 1, "conduct": "hunting", "protocol": Mine()},
        {"traitors": 1, "conduct": "crash(at=9)", "channel": "constant(delay=5)"},
        {"traitors": 1, "conduct": "crash(at=9)", "protocol": "ben-or"},
        {"traitors": 1, "conduct": "equivocating + corrupting", "placement": "last"},
    ],
)
def test_no_warning(given: dict[str, Any]) -> None:
    assert Generals.Scenario(**given).idle_settings() == []


@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
@pytest.mark.parametrize(
    ("given", "count"),
    [
        ({"traitors": 1, "conduct": "crash + crash(at=2, recover=1, loses=memory)"}, 1),
        ({"traitors": 1, "conduct": "crash + delaying + hunting(recover=1, loses=disk)"}, 1),
        ({"conduct": {0: "crash + crash(at=2, recover=1, loses=disk)", 1: "silent"}}, 1),
        ({"conduct": {0: "crash", 1: "crash(at=2, recover=1, loses=disk)"}}, 0),
        ({"traitors": 1, "conduct": "crash(recover=1, loses=memory) + crash(at=3)"}, 0),
        ({"traitors": 1, "conduct": "crash + crash(at=2, recover=1)"}, 0),
        ({"traitors": 0, "conduct": "crash + crash(at=2, recover=1, loses=memory)"}, 0),
    ],
)
def test_a_crash_that_a_later_loss_of_data_restarts_gets_a_caution(given: dict[str, Any], count: int) -> None:
    cautions = Generals(**given, rng=1).scenario.cautions()
    assert sum("begins again at each restart" in caution for caution in cautions) == count
