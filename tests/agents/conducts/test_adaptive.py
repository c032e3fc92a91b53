"""Whom an adaptive adversary corrupts."""

import pytest
from accord.agents.conducts import conducts
from accord.agents.messages.machine import Decide, Message, Send, Timer
from accord.agents.messages.protocols import Faults
from accord.core.errors import InputError, SettingWarning
from accord.models import Generals, Servers

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("conduct", "to", "tempted"),
    [
        ("adaptive", [(0, 1, 2, 3, 4)], True),
        ("adaptive", [(0, 1, 2)], False),  # two of four others are no more than half; oneself does not count
        ("adaptive(share=0.25)", [(1, 2)], True),
        ("adaptive", [(1,), (2,), (3,)], True),  # one by one
        ("adaptive", [], False),
    ],
)
def test_plays(conduct: str, to: list[tuple[int, ...]], tempted: bool) -> None:
    effects = [Timer(1, 1), *(Send(each, Message()) for each in to), Decide(1)]
    assert conducts.choose(conduct).tempted(0, 5, effects, ()) is tempted


def test_the_first_senders_are_corrupted_first() -> None:
    # in a broadcast that is the sender, 0, and then whoever echoes first
    with pytest.warns(SettingWarning, match="placement=last has no effect"):
        model = Generals(network="complete(n=7)", traitors=2, conduct="adaptive", placement="last", rng=1)
    assert model.traitors.tolist() == []
    model.run()
    assert model.traitors.tolist() == [0, 1]
    assert model.verdict.agreement == "held"


def test_relayed_messages_count_as_sent() -> None:
    # 0 has four neighbours of eight others, and speaks to all by way of them
    model = Generals(network="harary(k=4, n=9)", f=1, relay=True, traitors=1, conduct="adaptive", rng=1)
    assert model.run().traitors.tolist() == [0]
    assert model.verdict.violated == ()


def test_it_keeps_to_its_budget() -> None:
    for traitors in range(3):
        model = Generals(
            network="complete(n=7)", traitors=traitors, f=2, conduct="adaptive(conduct=delaying)", rng=1
        )
        assert len(model.run().traitors) == traitors


def test_pending_messages_are_rewritten() -> None:
    model = Generals(traitors=1, conduct="adaptive(conduct=silent)", rng=1).run()
    assert model.simulation.sent == [0, 0, 0, 0]
    model = Generals(traitors=1, conduct="adaptive(conduct='crash(at=0, reach=0.4)')", rng=1).run()
    assert model.simulation.sent[0] == 1  # of three


def test_how_bad_it_is() -> None:
    for inner in ("silent", "selective", "equivocating", "silent + selective"):
        assert conducts.choose(f"adaptive(conduct={inner})").faults is conducts.choose(inner).faults
    assert conducts.choose("adaptive(conduct='crash(recover=1, loses=memory)')").faults is Faults.RECOVERY


def test_state_that_was_persisted_earlier_is_kept() -> None:
    model = Servers(traitors=1, conduct="adaptive(conduct='crash(at=30, recover=2, loses=memory)')", rng=1)
    (fallen,) = model.run().traitors
    life = model.simulation.states[fallen].memory
    assert life.number == 1
    assert life.kept == model.simulation.kept[fallen]
    assert len(life.kept.log) > 1
    assert model.outcome()["covered"]
    assert model.verdict.violated == ()


def test_joined_it_stays_adaptive() -> None:
    model = Generals(traitors=1, conduct="adaptive(conduct=delaying) + corrupting", rng=1)
    assert model.traitors.tolist() == []
    assert model.run().traitors.tolist() == [0]


def test_bad_input() -> None:
    with pytest.raises(InputError, match=r"conduct=extreme: extreme sends no messages"):
        Generals(traitors=1, conduct="adaptive(conduct=extreme)", rng=1)


def test_colluders_that_are_corrupted_in_turn_get_a_caution_whose_advice_splits_the_parties():
    settings = {"network": "complete(n=6)", "protocol": "berman-garay-perry", "traitors": 2, "f": 2}
    with pytest.warns(SettingWarning, match="try conduct=colluding with placement=first"):
        Generals(conduct="adaptive(conduct=colluding)", rng=1, **settings).run()
    advised = (Generals(conduct="colluding", placement="first", rng=seed, **settings) for seed in range(20))
    assert any("agreement" in model.run().verdict.violated for model in advised)
    assert not Generals.Scenario(conduct="adaptive(conduct=colluding)", traitors=1).cautions()


@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("network", ["complete(n=4)", "wheel(n=5)"])
@pytest.mark.parametrize("conduct", ["honest + equivocating", "crash(at=9) + colluding"])
def test_a_sender_that_is_corrupted_at_its_start_equivocates_after_another_conduct(network, conduct):
    def list_decisions(conduct):
        settings = {"protocol": "oral-messages(m=0)", "traitors": 1, "placement": "first", "rng": 1}
        model = Generals(network=network, conduct=conduct, **settings).run()
        return model.opinions[1:].tolist()

    decisions = list_decisions(f"adaptive(conduct={conduct})")
    assert decisions == list_decisions(conduct)
    assert set(decisions) == {0, 1}
