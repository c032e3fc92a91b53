"""If a flat line proves nothing, the output says so, and its advice reveals the effect."""

import re

import accord
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.runs.cautions import list_caption_cautions
from accord.models import models


def sweep(name, settings):
    return accord.sweep(name, settings, replicates=3, seed=1, workers=1)


def read_advice(text):
    return dict(re.findall(r'(\w+)="(.*?)"', text))


def test_equal_inputs_show_that_phase_king_fails_on_a_path():
    settings = {"protocol": "phase-king", "network": "path(n=10)", "traitors": [0, 2]}
    result = sweep("generals", settings)
    (caution,) = result.cautions
    assert caution.kind == "untested-validity"
    assert "3 successes" in list_caption_cautions(result, ["succeeded"])[0]
    assert "Outside the proven bounds: 3 of 6 runs" in repr(result.summary())

    advised = sweep("generals", settings | read_advice(caution))
    assert advised.runs["succeeded"].tolist() == [1, 1, 1, 0, 0, 0]
    assert not advised.cautions


def test_an_honest_sender_tests_the_validity_of_a_broadcast():
    settings = {"protocol": "oral-messages", "traitors": 2, "placement": "first"}
    (caution,) = sweep("generals", settings).cautions
    assert "the sender was a traitor" in caution
    assert sweep("generals", settings | read_advice(caution)).runs["validity_held"].notna().all()


@pytest.mark.parametrize(
    ("name", "settings", "headline", "kind"),
    [
        ("market", {"traitors": 16}, "efficiency", "mild-conduct"),
        ("negotiation", {"network": "ring(n=6)", "traitors": 4}, "realised_efficiency", "idle-setting"),
        (
            "negotiation",
            {"network": "ring(n=6)", "traitors": 4, "domain": "trade"},
            "realised_efficiency",
            "mild-conduct",
        ),
    ],
)
@pytest.mark.filterwarnings("ignore:conduct=misreport has no effect")
def test_both_advised_conducts_do_harm(name, settings, headline, kind):
    result = sweep(name, settings)
    (caution,) = result.cautions
    assert caution.kind == kind
    assert list_caption_cautions(result, [headline]) == [f"Caution: {caution.caption}."]
    chosen = list_caption_cautions(sweep(name, settings | {"conduct": "misreport"}), [headline])
    assert chosen == (["Caution: conduct=misreport has no effect here."] if kind == "idle-setting" else [])
    for advice in caution.split(", and for"):
        advised = sweep(name, settings | read_advice(advice))
        assert advised.runs[headline].mean() < result.runs[headline].mean() - 0.2


@pytest.mark.parametrize("limit", ["max_steps", "max_events"])
def test_raising_the_named_limit_serves_all_commands(limit):
    result = sweep("servers", {"commands": 1, limit: 5})
    (caution,) = result.cautions
    assert re.findall(r"max_\w+", caution) == [limit]
    assert list_caption_cautions(result, ["served_share"])[0].startswith("Caution: unfinished commands")
    assert sweep("servers", {"commands": 1, limit: 5000}).runs["served_share"].eq(1).all()


def test_f_alone_adds_no_traitors():
    assert [caution.kind for caution in sweep("generals", {"f": [0, 1]}).cautions] == ["no-traitors"]
    assert not sweep("generals", {"f": [0, 1], "traitors": [0, 1]}).cautions


@pytest.mark.parametrize("conduct", ["silent", "crash(at=40)"])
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


def test_the_hub_is_worse_than_the_worst_of_some_draws():
    settings = {"network": "star(n=30)", "traitors": 1}
    worst = sweep("price-ledger", settings | {"placement": "worst(draws=2)"})
    assert re.search("worst of 2 random draws.*highest-degree", worst.summary().attrs["circumstances"][-1])
    both = sweep("price-ledger", settings | {"placement": ["worst(draws=2)", "random"]})
    assert "worst of 2 random draws" in both.summary().attrs["circumstances"][-1]
    hub = sweep("price-ledger", settings | {"placement": "highest-degree"})
    assert hub.runs["true_share"].mean() < worst.runs["true_share"].mean()


@pytest.mark.parametrize(
    ("name", "factor"), [("market", "traitors"), ("servers", "max_events"), ("generals", "f")]
)
def test_the_browser_has_the_cautions_of_the_sweep(name, factor):
    small = SmallSweep(Playback(models[name], Address(name, {}, seed=1)), {factor: "1,2"}, replicates=3)
    list(small.compute())
    (caution,) = sweep(name, {factor: [1, 2]}).cautions
    assert caution in small.warnings
