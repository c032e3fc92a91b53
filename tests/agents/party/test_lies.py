"""The warning of a sweep in which no lie reaches an honest agent."""

import warnings
from ast import literal_eval

import accord
import pytest
from accord.agents import SettingWarning
from accord.analysis.questions.repeated_sweeps import notes_once


class Listener(accord.Negotiator):
    settles = False

    def __init__(self, model, read="values"):
        super().__init__(model)
        self.read, self.price = read, self.opinion

    def step(self):
        quotes = {
            "values": lambda: [*self.heard.values()],
            "text": lambda: [*literal_eval(f"{self.heard}").values()],
            "nothing": list,
            "prices": lambda: [other.price for other in self.neighbours],
        }[self.read]()
        self.price = self.opinion = (self.opinion + sum(quotes)) / (1 + len(quotes))


class Echo(accord.Server):
    problem, fixed_steps = "broadcast", True

    def __init__(self, model, reads=True):
        super().__init__(model)
        self.reads = reads
        if self.node == 0:
            self.say(self.opinion)

    def step(self):
        for mail in self.inbox if self.reads else ():
            if self.decision is None:
                self.decide(mail.value)
                self.say(mail.value)


class Quoter(accord.Traitor):
    settles = True

    def __init__(self, model, says="truth"):
        super().__init__(model)
        self.says = says

    def quote(self, listener):
        return {"truth": self.opinion, "lie": 1 - self.opinion, "nothing": None}[self.says]


class Mover(accord.Traitor):
    settles = False

    def step(self):
        self.opinion = 9


def said(model, factors, **options):
    usual = {"network": "complete(n=4)", "traitors": 1, "max_steps": 4, "placement": "given(nodes=[1])"}
    with warnings.catch_warnings(record=True) as seen:
        warnings.simplefilter("always", SettingWarning)
        result = accord.sweep(model, usual | factors, **{"replicates": 2, **options})
    assert (result.runs.status == "ok").all()
    return [str(warning.message) for warning in seen if "no lie reached" in str(warning.message)]


@pytest.mark.heavy_except("averaging-factors0-False", "averaging-factors4-False", "generals-factors13-False")
@pytest.mark.parametrize(
    ("model", "factors", "warns"),
    [
        ("averaging", {"rule": Listener, "rule.read": ["values", "text"], "conduct": "stubborn"}, False),
        ("averaging", {"rule": Listener, "rule.read": "prices", "conduct": "extreme"}, True),
        ("averaging", {"rule": Listener, "rule.read": "prices", "conduct": ["honest", "silent"]}, False),
        ("averaging", {"conduct": Quoter}, True),
        ("averaging", {"rule": ["linear", Listener], "conduct": Mover}, False),
        ("averaging", {"rule": Listener, "conduct": Quoter, "conduct.says": ["lie", "nothing"]}, False),
        ("generals", {"protocol": Echo, "conduct": "equivocating"}, True),
        ("generals", {"protocol": Echo, "conduct": "equivocating", "placement": "first"}, False),
        ("generals", {"protocol": Echo, "conduct": ["corrupting", "forging", "replaying", Mover]}, False),
        ("generals", {"protocol": Echo, "conduct": ["honest", "silent", "crash", "delaying"]}, False),
        ("generals", {"protocol": Echo, "protocol.reads": False, "conduct": "forging"}, True),
        ("generals", {"protocol": Echo, "conduct": Quoter}, True),
        ("generals", {"protocol": "bracha", "conduct": Quoter}, True),
        (
            "generals",
            {"protocol": ["bracha", Echo], "conduct": Quoter, "conduct.says": ["lie", "nothing"]},
            False,
        ),
    ],
)
def test_a_sweep_warns_if_no_lie_arrives(model, factors, warns):
    assert len(said(model, factors)) == warns


@pytest.mark.heavy
def test_two_workers_warn_once_and_name_the_first_setting():
    factors = {"rule": Listener, "rule.read": ["values", "prices", "nothing"], "conduct": "extreme"}
    (sentence,) = said("averaging", factors, workers=2)
    assert "rule.read=prices" in sentence
    assert "first of 2" in sentence


def test_one_run_with_a_lie_is_enough():
    factors = {"protocol": Echo, "conduct": "equivocating", "placement": "random"}
    assert not said("generals", factors, replicates=12)


def test_controls_and_searches_do_not_warn():
    assert not said("averaging", {"conduct": "extreme"}, control={"conduct": Quoter})
    with notes_once():
        accord.sweep("averaging", {"conduct": Quoter, "traitors": 1, "max_steps": 2})
