"""Captions state the parameters and the classes of the user's agents, and omit the defaults of `bargain`."""

import accord
import mesa
import pytest
from accord.analysis.vocabulary.levels import name_levels_in_words
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.models.deals.party_gains import count_groups

SMALL = {"network": "ring(n=7)", "traitors": 1}
LIARS = """
import accord


class Doubler(accord.Traitor):
    settles = True

    def __init__(self, model, times=2.5, offset=3):
        super().__init__(model)
        self.times = times

    def quote(self, listener):
        return self.times * self.opinion
"""


class Inflater(accord.Traitor):
    settles = True

    def __init__(self, model, markup=0.37, victim=None):
        super().__init__(model)
        self.markup = markup

    def quote(self, listener):
        return self.opinion * (1 + self.markup)


class Believer(accord.Server):
    def __init__(self, model, patience=4):
        super().__init__(model)

    def step(self):
        if self.decision is None and (self.inbox or self.is_witness):
            self.decide(self.opinion if self.is_witness else self.inbox[0].value)
            self.say(self.decision)


class Registry(mesa.Agent):
    opinion = 50


class Dealer(mesa.Agent):
    opinion = 50


class Town(accord.Society):
    def __init__(self, servers=3, mayor=Dealer, last=99, conduct=Inflater, **settings):
        super().__init__(
            lambda node, data: Registry if node < servers else Dealer, conduct=conduct, **settings
        )
        self.last = last
        self.days = 0

    def step(self):
        self.spread(50, self.at[:3], "quorum", prices=(0, 100))
        accord.bargain(*self.at[:2], value=80, cost=30)
        self.days += 1
        self.running = self.days < self.last


class Bazaar(accord.Society):
    def step(self):
        accord.bargain(*self.at[:2], value=80, cost=30, deadline=100)


def write_settings(result):
    return state_settings(result, result.runs).write()


def sweep(model, factors, **options):
    return accord.sweep(model, factors, seed=1, workers=1, **options)


def test_the_defaults_of_fixed_classes_are_stated():
    text = write_settings(sweep("price-ledger", SMALL | {"conduct": Inflater, "mechanism": Believer}))
    assert "uses the “inflater” attack (markup = 0.37)." in text
    assert "The mechanism is “believer” (patience = 4)" in text


def test_compared_classes_have_a_clause():
    factors = {"conduct": [Inflater, "silent"], "mechanism": [Believer, "merkle"]}
    text = write_settings(sweep("price-ledger", SMALL | factors)).lower()
    assert "the conduct “inflater” has markup = 0.37" in text
    assert "the mechanism “believer” has patience = 4" in text


@pytest.mark.parametrize("markups", [[0.2], [0.2, 0.6]])
def test_a_factor_replaces_the_default(markups):
    text = write_settings(sweep("price-ledger", SMALL | {"conduct": Inflater, "conduct.markup": markups}))
    assert "0.37" not in text
    assert text.count("0.2") == (1 if len(markups) == 1 else 0)


def test_a_folder_knows_the_defaults_without_the_class(tmp_path):
    source = tmp_path / "liars.py"
    source.write_text(LIARS)
    conducts = [f"{source}:Doubler", f"{source}:Doubler(times=4)"]
    sweep("price-ledger", SMALL | {"conduct": conducts}, out=tmp_path / "out")
    source.unlink()
    result = accord.Result.open(tmp_path / "out")
    assert [*name_levels_in_words(result, "conduct").values()] == [
        "Doubler (times = 2.5)",
        "Doubler (times = 4)",
    ]
    assert "he conduct “Doubler” has offset = 3" in write_settings(result)
    first = result.only(result.runs["run"][:1])
    assert "uses the “Doubler” attack (times = 2.5, offset = 3)." in write_settings(first)


def test_a_society_has_its_classes_and_its_head_start_but_no_defaults_of_bargain():
    assert write_settings(sweep(Town, {"traitors": 2, "max_steps": 2})) == (
        "There are 10 agents, including 2 traitors. The class Dealer has 7 agents, and the class Registry has 3 "
        "agents. Runs last 2 steps. A price needs a quorum of 2 votes. Liars speak one round before the witnesses. "
        "The public price range is 0 to 100. Traitors are placed at random and use the “inflater” attack "
        "(markup = 0.37)."
    )


def test_a_class_of_servers_in_spread_has_its_defaults():
    class Village(accord.Society):
        def step(self):
            self.spread(50, self.at[:3], Believer, prices=(0, 100))

    assert "The mechanism is “believer” (patience = 4)" in write_settings(sweep(Village, {"max_steps": 1}))


def test_a_typed_default_of_bargain_is_stated():
    assert "A bargain ends after at most 100 offers" in write_settings(sweep(Bazaar, {"max_steps": 1}))


def test_the_sizes_of_classes_follow_the_selection():
    result = sweep(Town, {"servers": [1, 4], "max_steps": 1})
    assert "Dealer has 9 or 6 agents, and the class Registry has 1 or 4 agents." in write_settings(result)
    assert "Dealer has 9 agents, and the class Registry has 1 agent." in write_settings(
        result.select(servers=1)
    )


def test_an_old_run_with_traitors_takes_the_sizes_of_a_run_without():
    honest, same, other = (
        '["a",["x","y"],[],[[1,2],[0,1],[1,3]],6]',
        '["a",["x","y"],[0],[],4]',
        '["b",["x"],[0],[],2]',
    )
    assert count_groups([honest, same, other]) == {honest: {"x": 1, "y": 5}, same: {"x": 1, "y": 5}}


def test_a_step_limit_is_a_length_only_if_all_runs_reach_it():
    result = sweep(Town, {"last": [1, 99], "max_steps": 2})
    assert "Runs have at most 2 steps" in write_settings(result)
    assert "Runs last 2 steps" in write_settings(result.select(last=99))


def test_levels_that_are_classes_have_plain_names():
    result = sweep(Town, {"mayor": [Dealer, Registry], "max_steps": 1})
    assert [*name_levels_in_words(result, "mayor").values()] == ["Dealer", "Registry"]


@pytest.mark.heavy
def test_a_report_has_the_methods_that_captions_omit(tmp_path):
    result = sweep(Town, {"traitors": [0, 1], "max_steps": 1}, replicates=2, out=tmp_path / "out")
    result.report()
    text = (tmp_path / "out" / "report.md").read_text()
    assert "`steps=100`, `deadline=100`" in text
    assert "A padded t interval includes" in text.partition("What was run")[2]


def test_a_typed_limit_of_spread_is_stated():
    class Village(accord.Society):
        def step(self):
            self.spread(50, self.at[:3], "quorum(size=2)", prices=(0, 100), max_steps=7)

    assert "price spreads for at most 7 rounds" in write_settings(sweep(Village, {"max_steps": 7}))
