"""Settings without effect: a sweep warns once, before its runs, and the report repeats the warning."""

import warnings
from pathlib import Path
from typing import Any

import accord
import networkx as nx
import pytest
from accord.agents import NoEffectWarning
from accord.analysis.reports.report import write_report
from accord.analysis.vocabulary.cautions import list_paper_cautions
from accord.core.cautions import Caution
from accord.experiments import Result, Study, resume, sweep
from accord.experiments.plans.plan_cautions import list_plan_cautions
from accord.experiments.plans.planning import build_plan
from accord.experiments.recording.stored_cautions import read_plan_cautions
from accord.models import Negotiation

LIAR = {"traitors": [0, 1], "deadline": 5, "conduct": "misreport"}


def warned(model: str, factors: dict[str, Any], **options: Any) -> list[str]:
    with warnings.catch_warnings(record=True) as said:
        warnings.simplefilter("always")
        assert (sweep(model, factors, **options).runs["status"] == "ok").all()
    assert all(each.category is NoEffectWarning for each in said)
    return [str(each.message) for each in said]


def test_a_column_that_marks_nobody_is_named(tmp_path: Path) -> None:
    table = tmp_path / "people.csv"
    table.write_text("name,liar\nAda,no\nBen,no\nCleo,no\n")
    (sentence,) = warned("averaging", {"parties": table, "placement": "attribute(name=liar)"})
    assert "the column 'liar' marks nobody" in sentence
    assert "add traitors" not in sentence


@pytest.mark.parametrize(("mark", "advice"), [(0, "'liar' marks nobody"), (1, "add traitors=1")])
def test_more_traitors_are_advised_only_if_a_node_is_marked(mark: int, advice: str) -> None:
    graph = nx.complete_graph(3)
    nx.set_node_attributes(graph, {0: 0, 1: 0, 2: mark}, "liar")
    (sentence,) = warned("averaging", {"network": graph, "placement": "attribute(name=liar)"})
    assert advice in sentence


def test_an_idle_liar_of_a_negotiation_gets_one_warning() -> None:
    assert warned("negotiation", LIAR, replicates=3) == [
        "conduct=misreport has no effect, because it multiplies the traitor's reservation value, which is 0 in this "
        'domain; for broken deals, use conduct="breach", and for lies, domain="trade" with conduct="bluff(share=0.6)"'
    ]


@pytest.mark.usefixtures("copied_workers")
def test_workers_do_not_repeat_the_warning(capfd: pytest.CaptureFixture[str]) -> None:
    assert len(warned("negotiation", {**LIAR, "placement": "worst(draws=2)"}, replicates=2, workers=2)) == 1
    assert "no effect" not in capfd.readouterr().err


def test_sentences_that_differ_only_in_numbers_are_issued_once() -> None:
    conducts = ["misreport(factor=2)", "misreport(factor=2.5)", "bluff", "ring + breach"]
    said = warned("negotiation", {**LIAR, "conduct": conducts})
    assert [each.partition(" ")[0] for each in said] == ["conduct=misreport(factor=2.0)", "conduct=ring"]


@pytest.mark.parametrize(
    ("model", "factors", "sentences"),
    [
        ("averaging", {"conduct": ["extreme", "drift"]}, ["conduct has no effect, because all runs have traitors=0"]),
        ("averaging", {"placement": "first", "traitors": 0}, ["placement has no effect"]),
        ("registers", {"client_conduct": "forging"}, ["client_conduct has no effect, because all runs have liars=0"]),
        ("settlement", {"traitors": 2, "server_conduct": "silent"}, ["server_conduct has no effect"]),
        ("settlement", {"traitors": [2, 6], "server_conduct": "silent"}, []),
        ("averaging", {"conduct": "extreme", "traitors": [0, 1]}, []),
    ],
)  # fmt: skip
def test_conducts_need_traitors(model: str, factors: dict[str, Any], sentences: list[str]) -> None:
    said = warned(model, {**factors, "max_steps": 2})
    assert len(said) == len(sentences)
    assert all(map(str.startswith, said, sentences, strict=True))


@pytest.mark.parametrize(
    ("model", "name", "level", "count"),
    [
        ("Negotiation", "conduct", "bluff", "traitors"),
        ("Averaging", "placement", "first", "traitors"),
        ("PriceLedger", "conduct", "crash", "traitors"),
        ("Registers", "client_conduct", "forging", "liars"),
        ("Settlement", "server_conduct", "silent", "faulty_servers"),
    ],
)
def test_a_single_model_warns_if_the_number_of_traitors_is_missing(model, name, level, count):
    model_class = getattr(accord.models, model)
    with pytest.warns(NoEffectWarning, match=f"^{name} has no effect.* add {count}=1"):
        model_class(**{name: level})
    for number in (0, 1):
        assert not model_class(**{name: level, count: number}).scenario.find_missing_traitor_counts()


def test_a_society_warns_only_of_a_conduct_that_its_caller_chose():
    class Village(accord.Society):
        def __init__(self, conduct="silent", **settings):
            super().__init__(conduct=conduct, **settings)

    with pytest.warns(NoEffectWarning, match="add traitors=1") as caught:
        Village(conduct="stubborn")
    assert [warning.filename for warning in caught] == [__file__]
    with warnings.catch_warnings(action="error"):
        Village()
        Village(conduct="stubborn", traitors=0)


def test_a_baseline_without_traitors_gets_no_warning():
    for settings in ({}, {"conduct": "honest"}, {"conduct": "extreme", "traitor_share": 0}):
        assert not accord.models.Averaging(**settings).scenario.find_missing_traitor_counts()


def test_a_control_of_the_worst_placement_gets_a_note(caplog: pytest.LogCaptureFixture) -> None:
    factors = {"traitors": 1, "conduct": "extreme", "max_steps": 1}
    sweep("averaging", factors, control={"conduct": "honest"})
    assert [record.caution.kind for record in caplog.records] == ["cut-runs"]
    sweep("averaging", {**factors, "placement": "worst(draws=2)"}, control={"conduct": "honest"})
    assert "a control run can have other traitors" in caplog.text


def test_a_filter_can_stop_the_sweep_before_it_writes_anything(tmp_path: Path) -> None:
    with warnings.catch_warnings(action="error"), pytest.raises(NoEffectWarning):
        sweep("negotiation", LIAR, out=tmp_path / "results")
    assert not (tmp_path / "results").exists()


def test_a_model_warns_once_at_the_line_of_its_user() -> None:
    with pytest.warns(NoEffectWarning) as said:
        Negotiation(traitors=1, conduct="misreport", deadline=5, placement="worst(draws=3)", rng=1).run()
    assert [each.filename for each in said] == [__file__]
    with pytest.warns(NoEffectWarning):
        Negotiation(Negotiation.Scenario(traitors=1, conduct="misreport"), rng=1)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_such_a_folder_resumes_and_replays_and_its_report_has_the_warning(tmp_path: Path) -> None:
    [sentence] = warned("negotiation", LIAR, out=tmp_path)
    with pytest.warns(NoEffectWarning):
        result = resume(tmp_path)
    assert result.replay(1).outcome()["deal"] == result.runs["deal"][1]
    report = write_report(
        result, Study(name="liar", question="", model="negotiation", factors=LIAR), tmp_path
    )
    assert f"\n**Caution:** {sentence}." in report.read_text().split("\n## ")[1]


AUCTIONS = {
    "valuation": "private-values(buyers=4)",
    "trader": "equilibrium",
    "periods": 1,
    "placement": "buyer",
}
FORMATS = ["first-price", "second-price", "dutch"]


@pytest.mark.parametrize(
    ("factors", "levels", "words"),
    [
        (
            {"institution": FORMATS, "traitors": [0, 3]},
            " with institution=first-price or dutch",
            "some settings (institution: First-price auction or Dutch auction)",
        ),
        (
            {"institution": "second-price", "traitors": [0, 1, 2]},
            " with traitors=1",
            "some settings (number of traitors: 1)",
        ),
        ({"institution": "dutch", "traitors": [0, 2, 3]}, "", "these runs"),
        ({"institution": "dutch", "traitors": 2, "conduct": ["ring", "bluff"]}, "", "these runs"),
    ],
)
def test_an_idle_conduct_is_named_with_its_levels_in_all_captions(
    factors: dict[str, Any], levels: str, words: str
) -> None:
    with pytest.warns(NoEffectWarning, match=f"^conduct=ring has no effect{levels}, because"):
        result = sweep("market", AUCTIONS | {"conduct": "ring"} | factors)
    for name in ("revenue", "price", "traitor_gain", "efficiency"):
        (caption,) = list_paper_cautions(result, [name])
        assert caption == f"Caution: the conduct “Ring” has no effect in {words}."
    if factors["institution"] == FORMATS:
        assert not result.select(institution="second-price").cautions


@pytest.mark.parametrize("points", [4, 16])
def test_a_sampled_range_does_not_explain_an_idle_conduct(points: int) -> None:
    factors = {"tick": "0.001..0.01", "institution": FORMATS[:2], "traitors": 3, "conduct": "ring"}
    with pytest.warns(NoEffectWarning, match="has no effect with institution=first-price, because"):
        sweep("market", AUCTIONS | factors, design="sobol", points=points, seed=1)


def list_idle_findings(model: str, factors: dict[str, Any], **options: Any) -> list[str]:
    """Return the cautions about idle settings up to their reasons, without running the sweep."""
    cautions = list_plan_cautions(build_plan(model, factors, 1, 1, (), **options))
    return [caution.partition(", because")[0] for caution in cautions if caution.kind == "idle-setting"]


@pytest.mark.parametrize(
    ("model", "factors", "finding"),
    [
        (
            "market",
            {"traitors": list(range(10)), "conduct": "ring(active=7)"},
            "conduct=ring(active=7) has no effect with traitors=1 to 7",
        ),
        (
            "market",
            {"traitors": 2, "conduct": "crash", "conduct.at": [0, 30, 40]},
            "conduct=crash(at=30.0) has no effect with conduct.at=30 or 40",
        ),
        (
            "market",
            {"traitors": [2, 3], "conduct": "ring", "conduct.active": [2, 3]},
            "conduct=ring(active=2) has no effect in 3 settings of the sweep, "
            "first with traitors=2 and conduct.active=2",
        ),
        (
            "market",
            {
                "traitors": 2,
                "conduct": "equivocating(reach=1)",
                "institution": ["call-auction", "posted-prices"],
                "trader": "zero-intelligence",
            },
            "conduct=equivocating(reach=1.0): reach has no effect with institution=call-auction",
        ),
        (
            "generals",
            {"traitors": [0, 1], "conduct": "equivocating", "placement": ["first", "last"]},
            "conduct=equivocating has no effect with placement=last",
        ),
    ],
)
def test_each_kind_of_idle_conduct_names_its_levels(
    model: str, factors: dict[str, Any], finding: str
) -> None:
    assert finding in list_idle_findings(model, factors)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_levels_reach_the_summary_latex_and_the_report_of_a_folder(tmp_path: Path) -> None:
    factors = AUCTIONS | {"conduct": "ring", "traitors": [0, 3], "institution": FORMATS[:2]}
    with pytest.warns(NoEffectWarning):
        result = Result.open(sweep("market", factors, seed=1, out=tmp_path / "runs").folder)
    finding = "conduct=ring has no effect with institution=first-price"
    for shown in (result, result.select(institution="first-price")):
        assert finding in " ".join(str(shown.summary("revenue")).split())
        assert list_paper_cautions(shown, ["revenue"]) == [
            "Caution: the conduct “Ring” has no effect in some settings (institution: First-price auction)."
        ]
    assert not result.select(traitors=0).cautions

    study = Study(name="ring", question="", model="market", factors=factors)
    assert finding in write_report(result, study, tmp_path).read_text()


def test_an_old_folder_shows_its_idle_conduct_with_every_result() -> None:
    stored = Caution("conduct=ring has no effect", "idle-setting", subject="conduct", results=["efficiency"])
    (caution,) = read_plan_cautions({"cautions": [stored.to_json() | {"points": [[0, 0]]}]})
    assert (caution, caution.results) == (stored, ())
