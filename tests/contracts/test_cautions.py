"""A result keeps the cautions of its plan, its runs and its analysis, and every output shows each of them once."""

import logging
import pickle
import shutil
import warnings
from html import unescape

import accord
import pytest
from accord.__main__ import main
from accord.agents import NoEffectWarning, SettingWarning
from accord.core.cautions import Caution
from accord.experiments import bundle, merge

pytestmark = [
    pytest.mark.usefixtures("blank_figures", "no_suggestions"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]

CODE = """
import accord

class Drifter(accord.Negotiator):
    settles = True

    def step(self):
        self.opinion = (self.opinion + 0.5) / 2
"""
PHRASES = {
    "decisive-setting": "mix the effects of size and topology",
    "no-lies": "say nothing about liars",
    "cut-runs": "runs reached a limit",
}


@pytest.fixture(scope="module")
def factors(tmp_path_factory):
    file = tmp_path_factory.mktemp("code") / "deaf_drifter.py"
    file.write_text(CODE)
    return {
        "rule": [f"{file}:Drifter"],
        "network": ["ring", "star(n=5)"],
        "traitors": [0, 1],
        "conduct": ["extreme"],
        "max_steps": [3],
    }


def list_kinds(result):
    return [caution.kind for caution in result.cautions]


def check_output(text, *, come_last=False):
    text = " ".join(unescape(text).split())
    for phrase in PHRASES.values():
        assert text.count(phrase) == 1, (phrase, text)
        before, _, after = text.partition("Assumptions:")
        assert phrase in (after if come_last else before)


def run_command(*arguments):
    with pytest.raises(SystemExit) as end, warnings.catch_warnings(action="default"):
        main([*map(str, arguments)])
    assert end.value.code == 0


@pytest.mark.heavy
def test_a_caution_of_each_origin_reaches_all_outputs(factors, tmp_path, caplog, capsys, monkeypatch):
    import solara
    from accord.analysis.browser.results_page import About

    folder = tmp_path / "out"
    for _ in range(2):
        caplog.clear()
        with pytest.warns(SettingWarning) as caught:
            accord.sweep("averaging", factors, replicates=2, out=folder)
        assert [warning.category for warning in caught] == [SettingWarning, NoEffectWarning]
        assert {warning.filename for warning in caught} == {__file__}
        check_output(" ".join(str(warning.message) for warning in caught) + caplog.text)

    result = accord.Result.open(folder)
    assert list_kinds(result) == [*PHRASES]
    assert not [name for name in (*result.runs, *result.columns["runs"]) if "caution" in name]
    summary = result.summary()
    for text in (str(summary), summary._repr_html_()):
        check_output(text, come_last=True)
    for text in (result._repr_html_(), result.report().read_text()):
        check_output(text)
        assert "Assumptions:" in text

    assert PHRASES["no-lies"] in " ".join(result.plot().figure.get_suptitle().split())
    caplog.clear()
    result.replay(2)
    assert PHRASES["no-lies"] in caplog.text

    page, context = solara.render(About(result, lambda: None), handle_error=False)
    check_output(repr(page))
    context.close()

    monkeypatch.setattr(logging.getLogger("accord"), "handlers", [])
    caplog.set_level(logging.INFO, "accord")
    settings = [f"{name}={','.join(map(str, levels))}" for name, levels in factors.items()]
    sweep = ["sweep", "averaging", *settings, "--replicates", 2, "--out", folder]
    for command in (sweep, ["plot", folder], ["resume", folder]):
        capsys.readouterr()
        run_command(*command)
        printed = capsys.readouterr()
        check_output(printed.err + printed.out)


def test_the_tables_of_a_sweep_only_name_its_cautions():
    result = accord.sweep("averaging", network=["ring", "star(n=5)"], max_steps=[2, 3], seed=1)
    line = (
        "Caution: ring has its default of 20 nodes, but star has 5; "
        "the results include runs that were cut short; see result.cautions."
    )
    summary = result.summary()
    selection = result.select(max_steps=2).summary()
    for text in (str(summary), summary._repr_html_(), result._repr_html_(), str(selection)):
        assert line in " ".join(text.split())
        assert text.count("Caution") == 1

    assert PHRASES["cut-runs"] in str(pickle.loads(pickle.dumps(result)).summary())


@pytest.mark.heavy
def test_cautions_move_with_their_runs(factors, tmp_path):
    expected = accord.sweep("averaging", factors, replicates=2).cautions
    assert [caution.kind for caution in expected] == [*PHRASES]

    folder = tmp_path / "grown"
    small = accord.sweep("averaging", {**factors, "network": "star(n=5)", "traitors": 1}, out=folder)
    assert list_kinds(small) == ["no-lies", "cut-runs"]
    assert accord.sweep("averaging", factors, replicates=2, out=folder).cautions == expected
    assert accord.resume(folder).cautions == expected

    for part in ("1/2", "2/2"):
        accord.sweep("averaging", factors, replicates=2, out=tmp_path / "parts", part=part)
    merged = merge(tmp_path / "parts")
    assert merged.cautions == expected
    assert list_kinds(pickle.loads(pickle.dumps(merged))) == [*PHRASES]
    assert list_kinds(merged.select(traitors=0)) == ["decisive-setting", "cut-runs"]

    shutil.unpack_archive(bundle(folder, tmp_path / "shared.zip"), tmp_path / "shared")
    (manifest,) = (tmp_path / "shared").rglob("manifest.json")
    assert list_kinds(accord.Result.open(manifest.parent)) == [*PHRASES]


def test_a_selection_has_only_the_cautions_of_its_settings():
    result = accord.sweep("negotiation", traitors=1, conduct=["breach", "misreport"])
    assert list_kinds(result) == list_kinds(result.select(conduct="misreport")) == ["idle-setting"]
    assert result.select(conduct="breach").cautions == []


@pytest.mark.parametrize("model", ["averaging", "negotiation"])
def test_a_selection_of_equal_networks_has_no_caution_about_sizes(model):
    result = accord.sweep(model, network=["star", "ring(n=6)", "wheel(n=6)"])
    assert list_kinds(result.select(network=["star", "ring(n=6)"])) == ["decisive-setting"]
    assert result.select(network=["ring(n=6)", "wheel(n=6)"]).cautions == []


def test_two_sweeps_with_the_same_mistake_both_warn():
    with warnings.catch_warnings(record=True, action="default") as caught:
        accord.sweep("market", conduct="breach", periods=1)
        accord.sweep("market", conduct="bluff", periods=1)
    first, second = caught
    assert (first.filename, first.lineno + 1) == (__file__, second.lineno)


def test_a_large_sweep_still_warns_of_its_runs(factors, monkeypatch, caplog):
    monkeypatch.setattr("accord.experiments.executors.reporting._MAX_RUNS_IN_MEMORY", 3)
    with pytest.warns(NoEffectWarning, match=PHRASES["no-lies"]):
        result = accord.sweep("averaging", factors)
    assert PHRASES["cut-runs"] not in caplog.text
    assert list_kinds(result) == [*PHRASES]
    assert PHRASES["cut-runs"] in str(result.summary())  # the sweep has not issued it


def test_a_caption_has_the_cautions_about_its_result(monkeypatch):
    caution = Caution("prices mislead", fix="try again", results=["price"])
    monkeypatch.setattr(accord.models.Market.Scenario, "cautions", lambda self: [caution])
    result = accord.sweep("market", periods=[1, 2])
    assert result.plot("price").figure.get_suptitle() == "Caution: prices mislead."
    assert "Caution: prices mislead." in result.latex("price")
    assert "mislead" not in result.latex("efficiency")
    assert "mislead" not in result.plot("efficiency").figure.get_suptitle()
