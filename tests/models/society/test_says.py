"""What the traitors of a society can say, whether they get to act, its channel, and its copies."""

import copy
import pickle
from collections import Counter
from enum import Enum

import accord
import mesa
import networkx as nx
import numpy as np
import pytest
from accord import InputError, Says, Society
from accord.agents import SettingWarning
from accord.agents.messages.mail import Mail

pytestmark = pytest.mark.quick

VOTES = ["yes", "no", "blank"]
Health = Enum("Health", ["WELL", "ILL"])


class Doubling(accord.Traitor):
    def quote(self, listener):
        return 2 * self.opinion


class Rogue(accord.Traitor):
    def step(self):
        self.gain += 1


class Person(mesa.Agent):
    pass


class Poll(Society):
    says = Says(vote=VOTES)

    def __init__(self, asked=10, topic="vote", calls_step=False, max_steps=1, **settings):
        super().__init__(Person, **settings)
        self.asked, self.topic, self.calls_step = asked, topic, calls_step
        self.agents.set("vote", "yes")
        self.datacollector = mesa.DataCollector({"noes": "noes", "lost": "lost"})

    def step(self):
        heard = [self.hear(self.at[0], voter, self.topic) for voter in self.at[: self.asked]]
        self.noes, self.lost = heard.count("no"), heard.count(None)
        if self.calls_step:
            self.agents.shuffle_do("step")
        self.datacollector.collect(self)


def build_society(space, values, conduct, **settings):
    society = Society(
        network="complete(n=3)", traitors=1, placement="last", conduct=conduct, rng=1, **settings
    )
    society.says = None if space is None else Says(x=space)
    for agent, value in zip(society.at, values, strict=True):
        agent.x = value
    return society


def hear_traitor(society, name="x"):
    return society.hear(society.at[0], society.at[-1], name)


@pytest.mark.parametrize(
    ("space", "values", "conduct", "said"),
    [
        (VOTES, ["yes"] * 3, 'stubborn(value="no")', "no"),
        (VOTES, [None] * 3, "extreme", "blank"),
        (VOTES, ["yes"] * 3, "silent", None),
        (VOTES, [None, "no", "yes"], "plausible", "no"),
        ([*Health], [Health.WELL] * 3, "stubborn(value=ILL)", Health.ILL),
        ([5, 1, 2], [5] * 3, "stubborn(value=1)", 1),
        ([5, 1, 2], [5] * 3, "stubborn(value=3)", 2),
        ((0.5, 2.0), [1.0] * 3, "extreme(side=low)", 0.5),
        (range(15), [[1, 9], [4, 2], [0, 0]], "plausible", [4, 9]),
        (range(15), [(3, 9)] * 3, Doubling, (6, 14)),
        (range(15), [np.array([3, 9])] * 3, "stubborn(value=7)", np.array([7, 7])),
        (None, [False] * 3, "extreme", True),
        (None, [np.True_] * 3, "extreme(side=low, reach=0.2)", False),
        (None, [True] * 3, Doubling, True),
        (None, [0, 1, 0], "extreme(reach=2)", 3),
    ],
)
def test_known_lies(space, values, conduct, said):
    society = build_society(space, values, conduct)
    assert [repr(hear_traitor(society)) for _ in range(2)] == [repr(said)] * 2


@pytest.mark.parametrize(
    ("space", "choices"), [([1, 2, 50], [1, 2, 50]), (VOTES, VOTES), (None, [True, False])]
)
def test_random_choices_are_equally_likely(space, choices):
    """The test allows about four standard errors."""
    society = build_society(space, choices[:1] * 3, "random")
    counts = Counter(hear_traitor(society) for _ in range(900))
    assert counts == pytest.approx(dict.fromkeys(choices, 900 / len(choices)), abs=60)


def test_other_attributes_are_told_truthfully():
    assert hear_traitor(build_society(VOTES, VOTES, "random"), "label") == "2"
    assert hear_traitor(build_society(VOTES, VOTES, "silent"), "label") is None


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: Says(x=(2, 1)), "not an interval"),
        (lambda: Says(x=("yes", "no")), "list of choices"),
        (lambda: Says(x=[]), "no choices"),
        (lambda: Says(x=[1, None]), "silence"),
        (lambda: Says(x=[1, 1]), "repeats"),
        (
            lambda: hear_traitor(build_society(VOTES, VOTES, "stubborn(value=nay)")),
            "nothing that can be said",
        ),
        (lambda: hear_traitor(build_society(VOTES, ["maybe"] * 3, "random")), "cannot be said"),
        (lambda: hear_traitor(build_society(VOTES, VOTES, "random", channel="exponential")), "only loss"),
        (lambda: accord.sweep(Poll, {"traitors": 1, "conduct": "stubborn(value=nay)"}), "can be said"),
        (lambda: accord.sweep(Poll, {"channel": "leader-partition"}), "leader"),
    ],
)
def test_refusals(call, message):
    with pytest.raises(InputError, match=message):
        call()


def test_built_in_models_refuse_a_choice():
    for model in accord.models.models.values():
        if "conduct" in model.Scenario.model_fields:
            with pytest.raises(InputError):
                model.Scenario(traitors=1, conduct="stubborn(value=no)")


def test_only_a_range_in_use_causes_a_warning():
    def leave_range(conduct):
        society = build_society(None, [1.0, 2.0, 9.0], conduct)
        hear_traitor(society)
        society.at[1].x = 2.5
        society.hear(*society.at[:2], "x")

    leave_range("stubborn + drift")
    with pytest.warns(SettingWarning, match="range that was guessed"):
        leave_range("extreme")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("conduct", "idle"),
    [(Rogue, {"calls_step": False}), ("random", {"asked": 9})],
)
def test_traitors_that_were_never_called_cause_a_warning(conduct, idle):
    factors = {"traitors": 1, "placement": "last", "conduct": conduct, "calls_step": True}
    assert accord.sweep(Poll, factors).runs["traitor_gain"][0] == (conduct is Rogue)
    with pytest.warns(SettingWarning, match="did not act"):
        accord.sweep(Poll, factors | idle)


def test_the_warning_names_the_setting_with_idle_traitors():
    factors = {"traitors": 1, "placement": "last", "conduct": "random"}
    varied = {"asked": [10, 9], "calls_step": [False, True]}
    with pytest.warns(SettingWarning, match=r"did not act.*seen in 6 runs with asked=9, first in run 6"):
        accord.sweep(Poll, factors | varied, replicates=3)


@pytest.mark.heavy
@pytest.mark.slow
def test_attack_warns_if_no_conduct_can_act():
    pytest.importorskip("optuna")
    factors = {"traitors": 1, "topic": "label", "conduct": "extreme"}
    with pytest.warns(SettingWarning, match="no conduct of the search could act"):
        accord.attack(Poll, factors, "noes", budget=2, replicates=1, checks=2, progress=False)


@pytest.mark.heavy
def test_attack_tries_only_possible_lies():
    pytest.importorskip("optuna")
    found = accord.attack(Poll, {"traitors": 2}, "noes", budget=10, replicates=1, checks=2, progress=False)
    assert not found.strategies["conduct"].str.contains("bluff|breach").any()
    assert (found.strategies["runs"] == 1).all()


def test_losses_and_partitions():
    factors = {"network": "star(n=401)", "asked": 401, "channel": "loss", "channel.p": [0, 0.2, 1]}
    assert accord.sweep(Poll, factors, seed=1).runs["lost"].tolist() == [0, pytest.approx(80, abs=32), 400]
    poll = Poll(channel="partition(groups=[[0, 1, 2]], at=1, until=3)", rng=1)
    for _ in range(4):
        poll.step()
    assert poll.datacollector.model_vars["lost"] == [0, 7, 7, 0]


def test_a_constructor_can_give_the_channel_a_default():
    class Noisy(Poll):
        def __init__(self, channel="loss(p=1)", **settings):
            super().__init__(channel=channel, **settings)

    assert accord.sweep(Noisy, {"asked": 4}).runs["lost"][0] == 3


def test_votes_ignore_silence():
    votes = accord.Votes({0: None, 1: None, 2: 7})
    votes.count([Mail(3, None), Mail(3, 7)])
    assert (votes.quorum(2), votes.plurality(2), votes.quorum(3)) == (7, 7, None)


@pytest.mark.filterwarnings("ignore:a society ignores directions")
def test_the_given_network_keeps_opposite_weights():
    society = Society(network=nx.DiGraph([(0, 1, {"weight": 2}), (1, 0, {"weight": 5})]))
    assert sorted(society.given_network.adjacency.data) == [2, 5]
    assert society.initial_network.adjacency[0, 1] == 7


@pytest.mark.parametrize(
    "start",
    [
        "def __init__(self, channel='tv', **settings):\n  self.channel = channel",
        "def __init__(self, **settings):\n  self.channel = settings.pop('channel', 'tv')",
    ],
)
def test_a_society_without_source_code_keeps_its_own_names(start):
    names = {"Poll": Poll, "Mixin": type("Mixin", (), {"spread": 3})}
    exec(f"class Own(Poll, Mixin):\n {start}\n  super().__init__(**settings)", names)
    society = accord.sweep(names["Own"], {"channel": "radio", "max_steps": 1}).replay(0).mesa_model
    assert (society.channel, society.spread, society.lost) == ("radio", 3, 0)


@pytest.mark.slow
@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda model: pickle.loads(pickle.dumps(model))])
@pytest.mark.parametrize("from_agent", [False, True])
def test_a_large_society_can_be_copied(duplicate, from_agent):
    poll = Poll(network="ring(n=1000)", traitors=2, conduct=Rogue, calls_step=True, channel="loss", rng=1)
    for agent in poll.at:
        agent.trust = dict.fromkeys(agent.neighbours, 0.5)
    twin = duplicate(poll.at[5]).model if from_agent else duplicate(poll)
    assert [*twin.at[5].trust] == twin.at[5].neighbours == [twin.at[4], twin.at[6]]
    assert not any("__reduce_ex__" in vars(agent) for agent in (*poll.at, *twin.at))
    twin.step()
    poll.step()
    assert (twin.lost, twin.agents.get("gain")) == (poll.lost, poll.agents.get("gain"))
