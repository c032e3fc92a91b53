"""If a flat line proves nothing, the output says so, and its advice reveals the effect."""

import re
from ast import literal_eval

import accord
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.vocabulary.cautions import list_paper_cautions
from accord.models import models


def sweep(name, settings):
    return accord.sweep(name, settings, replicates=3, seed=1, workers=1)


def read_advice(text):
    return {name: literal_eval(value) for name, value in re.findall(r'(\w+)=(".*?"|\[".*?"\])', text)}


def list_kinds(result):
    return [caution.kind for caution in result.cautions]


@pytest.mark.heavy
def test_equal_inputs_show_that_phase_king_fails_on_a_path():
    settings = {"protocol": "phase-king", "network": "path(n=10)", "traitors": [0, 2], "conduct": "silent"}
    result = sweep("generals", settings)
    assert list_kinds(result) == ["untested-validity"]
    caution = result.cautions[0]
    assert "3 successful consensus runs" in list_paper_cautions(result, ["succeeded"])[0]
    assert "Outside the proven bounds: 3 of 6 runs" in repr(result.summary())

    advised = sweep("generals", settings | read_advice(caution))
    assert advised.select(initial="bits(p=1)").runs["succeeded"].tolist() == [1, 1, 1, 0, 0, 0]
    assert not advised.cautions


def follow_validity_advice(settings, replicates=8):
    if "traitors" in settings:
        settings.setdefault("conduct", "silent")
    cautions = accord.sweep("generals", settings, replicates=8, seed=1, workers=1).cautions
    assert cautions[-1].kind == "untested-validity"
    advice = read_advice(" ".join(cautions))
    advised = accord.sweep("generals", settings | advice, replicates=replicates, seed=1, workers=1)
    assert not advised.cautions
    return advised.runs


def test_the_advice_on_a_broadcast_shows_which_placements_a_wheel_survives():
    runs = follow_validity_advice(
        {"protocol": "oral-messages", "network": "wheel(n=7)", "traitors": 2, "initial": "bits(p=0)"}, 100
    )
    by_placement = runs.groupby("traitor_nodes")["succeeded"].mean()
    assert sorted(by_placement) == [0] * 9 + [1] * 6


@pytest.mark.parametrize(
    "settings",
    [
        {"network": "ring(n=7)", "traitors": [1, 2]},
        {"network": "ring(n=7)", "traitors": 1, "placement": "last"},
        {"network": "ring(n=7)", "traitors": 1, "placement": "worst(draws=2)"},
        {"protocol": ["oral-messages", "signed-messages", "dolev-strong"], "channel": "loss(p=1)"},
    ],
    ids=str,
)
def test_a_broadcast_that_cannot_deliver_fails_after_one_piece_of_advice(settings):
    random_input = {"protocol": "oral-messages", "initial": "bits", "f": "traitors"}
    assert not follow_validity_advice(random_input | settings)["succeeded"].any()


@pytest.mark.parametrize("conduct", ["equivocating", "colluding"])
def test_the_advice_shows_that_three_generals_cannot_tolerate_a_traitor(conduct):
    # Lamport, Shostak and Pease (1982)
    runs = follow_validity_advice(
        {
            "protocol": "oral-messages",
            "network.n": 3,
            "traitors": 1,
            "f": 1,
            "conduct": conduct,
            "initial": "bits(p=0)",
        }
    )
    assert runs.loc[runs["conduct"] == "silent", "validity"].tolist() == ["violated"] * 8


@pytest.mark.heavy
def test_a_broadcast_needs_no_advice_if_other_runs_of_its_setting_tested_validity():
    settings = {"protocol": "oral-messages", "network": "wheel(n=7)", "traitors": 2, "conduct": "silent"}
    assert not accord.sweep("generals", settings, replicates=30, seed=1).cautions
    result = sweep("generals", settings | {"initial": ["bits(p=0)", "bits(p=1)"]})
    assert not result.cautions
    assert list_kinds(result.select(initial="bits(p=0)")) == ["untested-validity"]


def test_random_votes_test_the_validity_of_a_commit():
    settings = {
        "protocol": "two-phase-commit",
        "traitors": 1,
        "conduct": "corrupting",
        "initial": "bits(p=1)",
    }
    assert follow_validity_advice(settings, 30)["validity"].eq("violated").any()


@pytest.mark.parametrize(
    "choice",
    [
        {"placement": "first", "conduct": "equivocating"},
        {"placement": "given(nodes=[0])"},
        {"conduct": {0: "silent"}},
        {"conduct": "adaptive(conduct=silent)"},
    ],
    ids=str,
)
def test_a_chosen_traitorous_sender_gets_no_advice(choice):
    result = sweep(
        "generals",
        {"protocol": "oral-messages", "network.n": 3, "traitors": 1, "f": 1, "conduct": "silent", **choice},
    )
    assert result.runs["succeeded"].all()
    assert list_kinds(result) == (["mild-conduct"] if choice.get("conduct") == "equivocating" else [])


@pytest.mark.parametrize("conduct", ["silent", "crash"])
def test_only_clusters_with_a_quorum_are_told_to_wait(conduct):
    settings = {"network": "complete(n=5)", "traitors": [2, 3], "conduct": conduct, "commands": 1}
    short = sweep("servers", settings | {"max_steps": 3})
    assert short.runs["quorum_lost"].tolist() == [False] * 3 + [True] * 3
    (caution,) = short.cautions
    assert re.match("3 of 6 runs .*not counting 3 .*slow, or without a quorum", caution)

    long = sweep("servers", settings | {"max_steps": 150})
    assert long.summary()[["served_share", "cut"]].to_numpy().tolist() == [[1, 0], [0, 3]]
    assert not long.cautions


def test_a_cluster_that_will_recover_is_told_to_wait():
    settings = {"network": "complete(n=5)", "traitors": 3, "conduct": "crash(recover=60)", "commands": 1}
    assert "raise max_steps" in sweep("servers", settings | {"max_steps": 50}).cautions[0]
    assert sweep("servers", settings).runs["served_share"].eq(1).all()


class Sceptic(accord.Negotiator):
    def step(self):
        near = [self.opinion, *(quote for quote in self.heard.values() if abs(quote - self.opinion) < 3)]
        self.opinion = sum(near) / len(near)


class SettlingSceptic(Sceptic):
    settles = True


@pytest.mark.parametrize("traitors", [{}, {"traitors": 1, "conduct": "stubborn(value=50)"}])
def test_a_resting_agent_is_told_to_settle(traitors):
    settings = {"network": "complete(n=4)", "initial": "given(values=[0, 1, 7, 9])", **traitors}
    (moving,) = sweep("averaging", settings | {"rule": Sceptic, "max_steps": 1}).cautions
    assert moving.endswith("raise max_steps")
    (resting,) = sweep("averaging", settings | {"rule": Sceptic, "max_steps": 20}).cautions
    assert resting.endswith("settles = True")

    advised = sweep("averaging", settings | {"rule": SettlingSceptic, "max_steps": 20})
    assert advised.runs["agreement"].eq("violated").all()
    assert not advised.cautions


@pytest.mark.filterwarnings("ignore:conduct=misreport has no effect")
def test_both_advised_conducts_do_harm():
    settings = {"network": "ring(n=6)", "traitors": 4, "conduct": "misreport"}
    headline = "realised_efficiency"
    result = sweep("negotiation", settings)
    (caution,) = result.cautions
    assert caution.kind == "idle-setting"
    idle = "Caution: the conduct “Misreport” has no effect in these runs."
    assert list_paper_cautions(result, [headline]) == [idle]
    for advice in caution.split(", and for"):
        advised = sweep("negotiation", settings | read_advice(advice))
        assert advised.runs[headline].mean() < result.runs[headline].mean() - 0.2


@pytest.mark.parametrize("limit", ["max_steps", "max_events"])
def test_raising_the_named_limit_serves_all_commands(limit):
    result = sweep("servers", {"commands": 1, limit: 3})
    (caution,) = result.cautions
    assert re.findall(r"max_\w+", caution) == [limit]
    assert list_paper_cautions(result, ["served_share"])[0].startswith(
        "Caution: commands that were unfinished"
    )
    assert sweep("servers", {"commands": 1, limit: 5000}).runs["served_share"].eq(1).all()


def test_f_alone_adds_no_traitors():
    assert [caution.kind for caution in sweep("generals", {"f": [0, 1]}).cautions] == ["no-traitors"]
    assert not sweep("generals", {"f": [0, 1], "traitors": [0, 1], "conduct": "silent"}).cautions


@pytest.mark.heavy
@pytest.mark.parametrize("conduct", ["silent", "crash(at=20)"])
def test_the_advised_response_finds_where_a_cluster_dies(conduct):
    factors = {"traitors": [2, 3], "conduct": conduct, "commands": 8, "max_steps": 200}
    options = {"factor": "traitors", "replicates": 12, "runs": 24, "seed": 1, "workers": 1}
    try:
        advice = accord.threshold("servers", factors=factors, **options).caution
    except accord.InputError as error:
        advice = str(error)
    assert "max_steps" not in advice
    found = accord.threshold("servers", factors=factors, **options, **read_advice(advice))
    assert found.table["threshold"].tolist() == [3]


def test_the_worst_placement_finds_the_hub_and_names_its_draws():
    settings = {"network": "star(n=30)", "traitors": 1}
    worst = sweep("price-ledger", settings | {"placement": "worst(draws=2)"})
    assert "search with 2 random draws" in worst.summary().attrs["circumstances"][-1]
    both = sweep("price-ledger", settings | {"placement": ["worst(draws=2)", "random"]})
    assert "search with 2 random draws" in both.summary().attrs["circumstances"][-1]
    hub = sweep("price-ledger", settings | {"placement": "highest-degree"})
    assert hub.runs["true_share"].mean() == worst.runs["true_share"].mean()


@pytest.mark.parametrize(
    ("name", "factor"), [("market", "max_steps"), ("servers", "max_events"), ("generals", "f")]
)
def test_the_browser_has_the_cautions_of_the_sweep(name, factor):
    small = SmallSweep(Playback(models[name], Address(name, {}, seed=1)), {factor: "1,2"}, replicates=3)
    list(small.compute())
    (caution,) = sweep(name, {factor: [1, 2]}).cautions
    assert caution in small.warnings


@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize(
    ("factors", "fix"),
    [
        (
            {"protocol": "phase-king", "channel": "loss(p=1)", "initial": "bits(p=0)"},
            {"initial": ["bits", "bits(p=0)", "bits(p=1)"]},
        ),
        (
            {"network": "star(n=7)", "traitors": 1, "conduct": "silent", "placement": "highest-degree"},
            {"placement": "spare-witnesses(of=highest-degree)"},
        ),
    ],
)
def test_successes_by_zeros_or_by_a_silent_hub_are_untested(factors, fix):
    factors = {"protocol": "oral-messages", "initial": "bits(p=1)"} | factors
    (advice,) = [
        text for text in accord.sweep("generals", factors).cautions if text.kind == "untested-validity"
    ]
    assert fix.items() <= read_advice(advice).items()
    assert "untested-validity" not in {text.kind for text in accord.sweep("generals", factors | fix).cautions}
