"""Old names of the models with messages. The expected values come from the released commits."""

import pickle
import warnings
from dataclasses import replace

import pytest
from accord import sweep


def generals(old, **parameters):
    given = {
        "network": "complete(n=4)",
        "protocol": "oral-messages",
        "traitors": 1,
        "conduct": "equivocating",
    }
    return old("models").Generals(**given | parameters, rng=3)


def test_a_council_is_played_in_a_crowd(old):
    model = generals(old)
    council = model.convened()
    assert council == model.council == old("models.council").Council.of(model.scenario, model.seed)
    assert council.put_in(model.scenario, model.network, model.seed) == council.inputs
    (minutes,) = old("models.side_by_side").played(councils=[council])
    assert (minutes.sent, minutes.bytes) == ([3, 2, 2, 2], 129)


def test_a_lockstep_protocol_plays_a_crowd(old):
    council = generals(old, network="complete(n=5)", protocol="phase-king").convened()
    crowd = old("agents.crowd").Crowd(voices=[council.voices()])
    council.machine(council.seat(0)).play(crowd=crowd)
    assert crowd.sent.tolist() == [[12, 12, 8, 8, 8]]


def test_personas_have_allies_under_their_old_name(old):
    persona = old("agents.messages.faulty_machine").Persona(1, frozenset({2}), aside=frozenset({0}))
    assert pickle.loads(pickle.dumps(persona)).aside == {0}
    setup = generals(old).draw_setup()
    assert old("agents.messages.batch").Batch(personas=[setup.personas()]).copies == 8


def test_accord_calls_the_old_overrides_of_a_puppet(old):
    puppets, council = old("agents.puppet"), generals(old).convened()

    class Possessing:
        def possess(self, state, effects, kept=None):
            return "mine", super().possess(state, effects, kept)[0].inner

    class Mute(Possessing, puppets.Puppet):
        def voices(self):
            return self.alone(puppets.Voice(7, frozenset(), aside=frozenset({self.seat.node})))

    class Muter(Mute):
        pass

    class Setup(type(council)):
        def puppet(self, node, coalition):
            return Muter(self._role(node, coalition))

    mine = Setup.of(council.scenario, council.seed)
    (traitor,) = mine.traitors
    assert mine.voices()[traitor] == ((7, set(), {traitor}, None),)
    assert puppets.taken_over(mine.puppet(traitor, (traitor,)), "state", ()) == ("mine", "state")


def test_an_override_of_the_setup_is_called_and_warns_at_the_class_statement(old):
    with warnings.catch_warnings(record=True, action="always") as told:

        class Mine(old("models").Generals):
            def convened(self):
                return replace(super().convened(), inputs=(1,) * 5)

    assert [(warning.category, warning.filename) for warning in told] == [(DeprecationWarning, __file__)]
    settings = {"network": "complete(n=5)", "protocol": "phase-king", "initial": "bits(p=0)"}
    assert Mine(**settings, rng=1).run().outcome()["value"] == 1
    assert sweep(Mine, settings, replicates=3, workers=1).runs["value"].tolist() == [1, 1, 1]


@pytest.mark.parametrize(("f", "borne"), [(None, 1), (2, 2)])
def test_borne(old, f, borne):
    scenario = generals(old, network="complete(n=7)", f=f).scenario
    assert (scenario.borne, old("models.guarantees").reckoned(scenario)) == (borne, 1)


def test_an_old_account_may_decide_a_value_that_is_no_input(old):
    monitors, decision = old("models.monitors"), old("models.simulation").Decision(2.0, 0, 2)
    account = monitors.Account(
        old("agents.protocols").Problem.BROADCAST,
        inputs=(1, 1, 1),
        honest=(1, 2),
        decisions=[[], [decision], []],
        over=True,
        not_owed="lost",
        truthful=(0, 1, 2),
    )
    statuses = [judgement.status for judgement in monitors.judged(account)]
    assert statuses == ["held", "violated", "held", "held", "inconclusive"]
    assert (account.not_owed, account.truthful) == ("lost", (0, 1, 2))


def test_minutes_keep_their_positions(old):
    minutes = old("models.side_by_side").Minutes([], [3], 1, 20, 5, [], ((1.0, 0, 2, "lie"),), None, True)
    assert (minutes.accusations, minutes.cut) == (((1.0, 0, 2, "lie"),), True)


def test_routes_list_the_hops_of_each_party(old):
    links = frozenset({1}), frozenset({0, 2}), frozenset({1})
    routes = old("agents.messages.relay").Routes(links, {(0, 2): ((0, 1, 2),)})
    assert routes.hops == ({}, {(0, 2, 0): (0, 2)}, {(0, 2, 0): (1, None)})


@pytest.mark.parametrize("method", ["build_messages", "messages_of"])
def test_the_message_of_a_server(old, method):
    (message,) = getattr(old("models").PriceLedger(rng=1), method)(0, 7.5, "", b"proof")
    assert (message.value, message.topic, message.data) == (7.5, "", b"proof")
