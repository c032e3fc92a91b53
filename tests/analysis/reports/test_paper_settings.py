"""Notes and figures state the settings that the reader of a paper cannot look up."""

import accord
import matplotlib.pyplot as plt
import mesa
import pytest
from accord.agents.conducts.stubborn import Stubborn
from accord.analysis.reports.latex.proper_names import spell_levels
from accord.analysis.reports.latex.settings import list_exact_settings
from accord.analysis.runs.fault_thresholds import _PARAMETERS_IN_PLACE_OF_F, write_threshold_note
from accord.models import Generals, Registers, Servers, Treaty

from ...latex_texts import read_note

CLAUSE = "fault threshold f follows the number of traitors"
TRIMMING = {"network": "complete(n=7)", "rule": "trimmed-mean", "max_steps": 3}


class Obstinate(Stubborn):
    """A conduct that a table of runs cannot rebuild."""


class Loner(accord.General):
    """A protocol that ignores `f`."""

    def step(self):
        self.decide(0)


def write_note(model, factors):
    result = accord.sweep(model, factors, seed=1)
    return write_threshold_note(result, result.runs)


@pytest.mark.parametrize(
    ("model", "factors", "is_stated"),
    [
        ("averaging", TRIMMING, True),
        ("averaging", {**TRIMMING, "conduct": Obstinate}, True),
        ("averaging", {**TRIMMING, "rule.f": 1}, False),
        ("averaging", {**TRIMMING, "rule": "linear"}, False),
        ("averaging", {**TRIMMING, "traitors": 2}, False),
        ("vectors", TRIMMING, True),
        ("generals", {"protocol": "flood-set"}, False),
        ("generals", {"protocol": "flood-set", "f": "traitors"}, True),
        ("generals", {"protocol": "flood-set(rounds=3)", "f": "traitors"}, False),
        ("generals", {"protocol": "two-phase-commit", "f": "traitors"}, False),
        ("generals", {"protocol": Loner, "conduct": "silent"}, False),
        ("generals", {"f": 1}, False),
        ("servers", {"protocol": "pbft", "network.n": [4, 7], "commands": 1}, False),
        ("servers", {"protocol": "pbft", "f": "traitors", "commands": 1}, True),
        ("servers", {"protocol": "raft", "f": "traitors", "commands": 1}, False),
        ("disks", {}, True),
    ],
)
def test_the_threshold_is_stated_where_it_varies_and_is_used(model, factors, is_stated):
    note = write_note(model, {"traitors": [0, 1], **factors})
    assert (CLAUSE in note) == is_stated
    assert "unless" not in note


def test_the_threshold_also_follows_a_share_but_not_where_it_is_set():
    factors = {**TRIMMING, "traitor_share": 0.2, "network.n": [5, 10], "rule": ["w-msr", "w-msr(f=1)"]}
    assert f"{CLAUSE} unless it is set." in write_note("averaging", factors | {"network": "complete"})


def test_the_protocols_that_can_ignore_the_threshold_exist():
    models = (Generals, Registers, Servers, Treaty)
    model_by_protocol = {name: model for model in models for name in model.Scenario.choices("protocol")}
    for name, parameters in _PARAMETERS_IN_PLACE_OF_F.items():
        protocol = model_by_protocol[name].Scenario(protocol=name).protocol
        assert all(getattr(protocol, parameter) is None for parameter in parameters)


@pytest.mark.heavy
def test_figures_state_the_threshold_of_the_runs_that_they_show():
    result = accord.sweep("averaging", TRIMMING, traitors=[0, 2], seed=1)
    captions = [
        result.plot("final_error", shows_cautions=False).caption,
        result.plot("final_error", against={"traitors": 0}).caption,
        result.plot("final_error", ax=plt.subplots()[1]).caption,
    ]
    plt.close("all")
    assert all(CLAUSE in caption for caption in captions)
    assert not write_threshold_note(result, result.select(traitors=2).runs)


@pytest.mark.parametrize(
    ("factors", "phrase"),
    [
        ({"mechanism.size": [2, 3]}, "mechanism=quorum(size=2) or quorum(size=3),"),
        ({"network.rows": [3, 4]}, "network=torus(rows=3, columns=6) or torus(rows=4, columns=6)"),
        ({"network": "harary(k=3, n=12)"}, "network: harary(k=3, n=12)"),
        ({"network": "harary(k=3)", "network.n": [8, 12]}, "network: harary(k=3)"),
        ({"network": ["harary(k=3, n=12)", "petersen"]}, "`harary(n=12)` has 12 nodes"),
        ({"traitors": 1, "placement": "local"}, "`placement=local(most=1)`"),
        ({"traitors": 1, "placement": ["random", "local"]}, "`local(most=1)`"),
    ],
)
def test_a_note_names_parts_with_their_fixed_parameters(factors, phrase):
    assert phrase in " ".join(
        list_exact_settings(accord.sweep("price-ledger", {"pairs": 1, **factors}, seed=1))
    )


class Baker(mesa.Agent):
    price = 3


class Grocer(mesa.Agent):
    price = 7


class Street(mesa.Model):
    def __init__(self, shop=Baker, tax=0, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"price": lambda _: shop.price + tax})

    def step(self):
        self.datacollector.collect(self)


def test_classes_have_their_plain_names():
    result = accord.sweep(Street, shop=[Baker, Grocer], tax=[0, 2], max_steps=1)
    assert "Grocer &" in result.latex("price")
    latex = result.latex("price", across="tax", against={"shop": Baker})
    assert "Differences: runs with the shop “Grocer” minus runs with the shop “Baker”." in read_note(latex)
    assert spell_levels(["<class 'old.Shop'>", "<class 'new.Shop'>"], "Shop") == ["old.Shop", "new.Shop"]
