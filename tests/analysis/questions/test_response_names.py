"""Answers find a reporter named `error`, and say what their numbers cover."""

import accord
import mesa
import pytest
from accord.analysis import threshold_figure
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.questions.attack_report import progress
from accord.analysis.questions.threshold_report import first_screen
from accord.experiments import compare
from matplotlib.text import Text

OMITTED = "omit those without a node"
INCLUDED = "also covers agents without a node"
RANGES = {"rent": (1.0, 5.0), "guests": [1, 2], "max_steps": 1}
SIZES = {"budget": 1, "replicates": 2, "checks": 2}


class Inns(accord.Society):
    """Each inn gains the rent that it states. The guests have no node."""

    says = ("rent",)

    def __init__(self, guests=1, rent=3.0, network="ring(n=3)", **settings):
        super().__init__(network=network, **settings)
        self.rent = rent
        self.inns = list(self.agents.set("rent", rent))
        mesa.Agent.create_agents(self, guests).set("gain", 7.0)
        self.datacollector = mesa.DataCollector({"error": "rent"}, agent_reporters={"wealth": "gain"})

    def step(self):
        for place, inn in enumerate(self.inns):
            inn.gain += self.hear(self.inns[place - 1], inn, "rent")
        self.datacollector.collect(self)


def flatten(shown):
    return " ".join(str(shown).split())


def read_figure(drawn):
    return flatten(" ".join(text.get_text() for text in drawn.findobj(Text)))


def sweep_inns(**settings):
    return accord.sweep(
        Inns, settings, traitors=[0, 1], conduct="honest", max_steps=1, record=["parties"], seed=1
    )


def find_rent(response):
    return accord.threshold(
        Inns, "rent", response=response, factors={"rent": range(5), "max_steps": 1}, runs=14
    )


@pytest.mark.parametrize("guests", [0, 2])
def test_tables_of_a_sweep_name_the_agents_without_a_node(guests, caplog):
    result = sweep_inns(guests=guests)
    compare(result, sweep_inns(guests=guests, rent=4.0))
    liars = measures["liars"]
    for shown in (result.tolerance("honest_change >= 0"), liars.answer(liars.of(result)), caplog.text):
        assert flatten(shown).count(OMITTED) == (1 if guests else 0)
    assert "without a node" not in flatten(result.tolerance("wealth > 0"))


def test_a_figure_of_the_catalogue_names_the_agents_without_a_node():
    assert OMITTED in read_figure(figures["incentives"].page(sweep_inns()))


@pytest.mark.heavy
def test_a_threshold_finds_the_reporter_and_says_whom_it_covers():
    found = find_rent("error < 3 and honest_wealth@1 > 0")
    assert found.table["threshold"].tolist() == [3]
    for shown in (flatten(first_screen(found).notes), read_figure(threshold_figure.draw(found))):
        assert INCLUDED in shown
        assert OMITTED not in shown


@pytest.mark.heavy
def test_sensitivity_finds_the_reporter_and_says_whom_it_covers(tmp_path):
    found = accord.sensitivity(Inns, RANGES, "error < 3 and honest_gain > 0", samples=16, out=tmp_path)
    assert found.table.set_index("parameter")["ST"].gt(0).to_dict() == {"rent": True, "guests": False}
    for shown in (found, found.answer, found.report.read_text(encoding="utf-8"), read_figure(found.plot())):
        assert flatten(shown).count(OMITTED) == 1
    with pytest.raises(accord.InputError, match="error_reported"):
        accord.sensitivity(Inns, RANGES, "error", out=tmp_path)


@pytest.mark.heavy
def test_searches_for_lies_name_the_agents_without_a_node():
    settings = {"max_steps": 1, "traitors": 1, "conduct": "stubborn(value=4..9)"}
    attack = accord.attack(Inns, settings, response="traitor_gain", **SIZES)
    lie = accord.incentives(Inns, settings, **SIZES)
    game = accord.incentives(Inns, {"max_steps": 1}, menu=["honest", "stubborn(value=5)"], **SIZES)
    for shown in (attack, read_figure(progress(attack)), lie, game, read_figure(game.plot())):
        assert flatten(shown).count(OMITTED) == 1


@pytest.mark.heavy
@pytest.mark.parametrize(("rule", "follows"), [("w-msr", True), ("w-msr(f=1)", False)])
def test_the_figure_of_a_threshold_says_if_f_follows_the_traitors(rule, follows):
    factors = {
        "network": "complete(n=7)",
        "rule": rule,
        "conduct": "stubborn(value=2)",
        "traitors": range(5),
        "max_steps": 50,
    }
    found = accord.threshold("averaging", "traitors", response="tolerated", factors=factors, runs=12)
    assert ("f follows the number of traitors" in read_figure(threshold_figure.draw(found))) == follows
