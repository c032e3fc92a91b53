import copy

import accord
import pytest
from accord.agents import InputError, Problem, SettingWarning
from accord.models import Averaging, Generals


class Counter(accord.Negotiator):
    settles = False

    def __init__(self, model, seen=[]):  # noqa: B006
        super().__init__(model)
        self.seen = seen

    def step(self):
        self.seen.append(self.node)


class Server(accord.Server):
    def step(self):
        self.steps = getattr(self, "steps", 0) + 1


def test_agents_share_no_parameter():
    model = Averaging(rule=Counter, max_steps=2).run()
    assert model.party(5).seen == [5, 5]


@pytest.mark.parametrize("make", [lambda: Averaging(rule=Counter), lambda: Generals(protocol=Server)])
def test_only_the_model_calls_step_and_no_agent_leaves(make):
    model = make()
    with pytest.raises(InputError, match=r"call model\.step\(\)"):
        model.agents.shuffle_do("step")
    with pytest.raises(InputError):
        model.party(0).remove()


def test_a_copy_of_a_model_has_its_own_agents():
    for model, count in (
        (Averaging(rule=Counter), lambda each: len(each.seen)),
        (Generals(protocol=Server), lambda each: each.steps),
    ):
        model.run_for(3)
        twin = copy.deepcopy(model)
        twin.run_for(2)
        assert (count(model.party(0)), count(twin.party(0))) == (3, 5)


def test_a_missing_reporter_is_named():
    class Forgetful(Counter):
        reporters = ("wealth",)

    with pytest.raises(InputError, match="Forgetful reports wealth, but lacks it"):
        Averaging(rule=Forgetful).step()


def setting(base, name, value, place):
    """Return a class of agents that sets an attribute in the class, in `__init__`, or in its second step."""

    class Own(base):
        def __init__(self, model):
            super().__init__(model)
            if place == "init":
                setattr(self, name, value)

        def step(self):
            if place == "step" and self.model.clock == 2:
                setattr(self, name, value)

    if place == "class":
        setattr(Own, name, value)
    return {"rule" if base is Counter else "protocol": Own, "max_steps": 3}


@pytest.mark.parametrize("place", ["class", "init", "step"])
@pytest.mark.parametrize(
    ("model", "base", "name", "other", "other_base"),
    [
        (Averaging, Counter, "weights", Generals, Server),
        (Averaging, Counter, "heard", Generals, Server),
        (Generals, Server, "decision", Averaging, Counter),
        (Generals, Server, "inbox", Averaging, Counter),
    ],
)
def test_a_name_is_reserved_only_in_its_model(model, base, name, other, other_base, place):
    with pytest.warns(SettingWarning, match=f"Own sets {name}") as seen:
        model(**setting(base, name, 7, place)).run()
    assert len(seen) == 1
    other(**setting(other_base, name, 7, place)).run()


@pytest.mark.parametrize(
    ("name", "place"),
    [("f", "class"), ("opinion", "class"), ("node", "init"), ("step", "step"), ("fixed_steps", "init")],
)
def test_other_reserved_names_warn_once_in_a_sweep(name, place):
    with pytest.warns(SettingWarning, match=f"Own sets {name}") as seen:
        accord.sweep("averaging", setting(Counter, name, 7, place), replicates=2)
    assert len(seen) == 1


def test_a_crash_names_the_reserved_attribute():
    factors = setting(Server, "model", "a regression", "init")
    factors["protocol"].step = lambda self: self.say(1)
    assert "Own sets model" in accord.sweep("generals", factors).runs.error[0]


def test_any_class_of_a_mapping_sets_the_problem():
    class Sender(Server):
        problem = "broadcast"

    class Committer(Server):
        problem = "commit"

    assert Generals(protocol={0: Sender, "*": Server}).collect_decisions().problem is Problem.BROADCAST
    with pytest.warns(SettingWarning, match=r"Sender sets problem.*problem=commit"):
        Generals(protocol={0: Sender, "*": Committer})


class Script(accord.General):
    fixed_steps = True

    def __init__(self, model):
        super().__init__(model)
        self.mails = []
        self.rounds = self.play(self.mails)
        self.say(self.opinion)

    def play(self, mails):
        yield
        self.say(min(mail.value for mail in mails))
        yield
        self.decide(min(mail.value for mail in mails))
        yield

    def step(self):
        self.mails += self.inbox
        next(self.rounds)


def test_a_traitor_keeps_a_generator_unless_it_must_be_copied():
    given = {"protocol": Script, "traitors": 1, "max_steps": 3, "initial": [1, 1, 1, 1]}
    for conduct in ("corrupting", "equivocating"):
        assert Generals(conduct=conduct, **given).run().outcome()["value"] == 0

    class Late(Script):
        def say(self, value):
            self.send(self.neighbours if self.mails else self, value)

    with pytest.raises(InputError, match=r"two copies of a running Late.*generator"):
        Generals(conduct="adaptive", **given | {"protocol": Late}).run()


@pytest.mark.parametrize("declared", [{}, {"heard": {}, "weights": {}, "inbox": (), "decision": None}])
def test_an_agent_can_declare_and_filter_what_it_receives(declared):
    def filter_heard(self):
        assert type(vars(self)["heard"]) is dict
        self.heard = {node: quote for node, quote in self.heard.items() if quote < 9}

    def filter_inbox(self):
        assert type(vars(self)["inbox"]) is tuple
        self.inbox = [mail for mail in self.inbox if mail.value in (0, 1)]

    rule = type("Own", (accord.Negotiator,), {"step": filter_heard, "settles": False, **declared})
    protocol = type("Own", (accord.Server,), {"step": filter_inbox, **declared})
    for model, factors in (
        ("averaging", {"rule": rule, "conduct": "extreme"}),
        ("generals", {"protocol": protocol, "conduct": "forging"}),
    ):
        assert accord.sweep(model, factors | {"traitors": 1, "max_steps": 3}).counts == {"ok": 1}


@pytest.mark.parametrize("model", ["Averaging", "Generals"])
def test_a_traitor_with_only_a_constructor_is_told_to_add_quote(model):
    class Misnamed(accord.Traitor):
        def __init__(self, model, factor=2):
            super().__init__(model)
            self.factor = factor

        def lie(self, listener):
            return self.factor * self.opinion

    with pytest.warns(accord.agents.SettingWarning, match=r"give it a method quote\(self, listener\)"):
        getattr(accord.models, model)(conduct=Misnamed, traitors=1, max_steps=2, rng=1).run()
