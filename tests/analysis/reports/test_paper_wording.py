"""The notes for papers reuse the words of reports and columns. These tests fail if a rewording breaks a note."""

import re

import accord
import pytest
from accord.analysis.reports.latex.settings import list_exact_settings
from accord.analysis.vocabulary.definitions import _shorten_meaning
from accord.models.catalogue import models

from ...latex_texts import read_comments, read_note, remove_comments

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


def sweep(model, **factors):
    return accord.sweep(model, factors, seed=1, workers=1)


@pytest.fixture(scope="module")
def ledger():
    witnesses = [list(range(16))]
    settings = {"network": "complete(n=18)", "pairs": 1, "witnesses": witnesses}
    return sweep("price-ledger", **settings, traitors=[0, 1], conduct=["silent", "forging"])


def test_a_long_list_of_witnesses_is_counted(ledger):
    assert ", 16 witnesses, " in read_comments(ledger.latex())


def test_a_grid_states_the_conduct_once(ledger):
    latex = ledger.select(conduct="forging").latex("true_share", across="traitors")
    assert remove_comments(latex).lower().count("forg") == 1


def test_the_tolerance_table_says_when_a_run_succeeds(ledger):
    sentence = "A run succeeds if every honest server records the true price of every deal."
    assert sentence in read_note(ledger.tolerance().latex())
    assert sentence not in ledger.tolerance("true_share > 0.5").latex()
    assert (
        "A run succeeds if it satisfies agreement, validity, rationality and termination, and does not violate consent."
    ) in sweep("treaty", traitors=1, max_steps=1).tolerance().latex()


def test_a_note_gives_no_advice():
    sentences = list_exact_settings(sweep("averaging", traitors=1, placement="worst(draws=2)", max_steps=1))
    assert sentences[-1].endswith("(the worst that a search with 2 random draws found).")


class Plain(accord.models.Averaging):
    """A user's model, whose folder stores the sentences."""


@pytest.mark.parametrize(
    "key", ["threshold", "paper"]
)  # version 0.13.0 stored the remark in the form "paper"
def test_a_reader_without_the_class_gets_the_same_assumptions(tmp_path, monkeypatch, key):
    factors = {"traitors": [0, 1], "rule": "trimmed-mean", "max_steps": 1}
    result = accord.sweep(Plain, factors, out=tmp_path / "runs", workers=1)
    line = list_exact_settings(result)[-1]
    for module in ("reports.choices", "runs.fault_thresholds"):
        monkeypatch.setattr(f"accord.analysis.{module}.find_model_class", lambda _: None)
    result.manifest["choices"][key] = result.manifest["choices"].pop("threshold")
    assert list_exact_settings(result)[-1] == line
    assert "The fault threshold f follows the number of traitors." in read_note(result.latex())


@pytest.mark.parametrize("name", list(models))
def test_the_descriptions_of_columns_become_definitions(name):
    for column in models[name].outcomes.values():
        clause = _shorten_meaning(column.meaning)
        assert not re.search(r"see `|\bframe\b", clause)
        if column.dtype == "bool":
            assert clause.startswith("share of runs ")
        if column.dtype == "float64" and re.search(r"(?<![\d.])0 (if|when|without)\b", column.meaning):
            assert re.search(r"0 (if|when|without)", clause)
