"""The notes for papers reuse the words of reports and columns. These tests fail if a rewording breaks a note."""

import pickle
import re

import accord
import pytest
from accord.analysis.reports.latex.settings import list_exact_settings
from accord.analysis.vocabulary.definitions import _shorten_meaning
from accord.models.catalogue import models

from ...latex_texts import read_comments, read_note, remove_comments

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")]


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


_OLD_LINE = (
    "Traitors: `stubborn` (default). Assumptions: `rule=trimmed-mean`, `network=karate`, `placement=random`. "
    "Unless set, `rule.f` follows `traitors`."
)
_THRESHOLD = "the fault threshold `f` follows the number of traitors"


@pytest.mark.slow
@pytest.mark.parametrize(
    "old_choices",
    [
        None,
        {"full": [_OLD_LINE], "brief": [_OLD_LINE], "threshold": [_THRESHOLD]},
        {"full": [_OLD_LINE], "brief": [_OLD_LINE], "paper": [f"Note that {_THRESHOLD}."]},  # version 0.13.0
    ],
)
def test_a_reader_without_the_class_gets_the_same_assumptions(tmp_path, monkeypatch, old_choices):
    factors = {"traitors": [0, 1], "rule": "trimmed-mean", "max_steps": 1}
    result = accord.sweep(Plain, factors, out=tmp_path / "runs", workers=1)
    line = list_exact_settings(result)[-1]
    for module in ("reports.choices", "runs.fault_thresholds", "runs.assumptions", "vocabulary.fixed_values"):
        monkeypatch.setattr(f"accord.analysis.{module}.find_model_class", lambda _: None)
    if old_choices:
        result.manifest["choices"] = old_choices
        result = pickle.loads(pickle.dumps(result))  # like a folder, a pickle is migrated when it is read
    assert list_exact_settings(result)[-1] == line
    note = read_note(result.latex())
    assert "The fault threshold f follows the number of traitors." in note
    assert "karate club network" in note
    assert "The traitor is placed at random and sticks to its initial value." in note


@pytest.mark.parametrize("name", list(models))
def test_the_descriptions_of_columns_become_definitions(name):
    for column in models[name].outcomes.values():
        clause = column.definition or _shorten_meaning(column.meaning)
        assert not re.search(r"see `|\bframe\b", clause)
        if column.dtype == "bool":
            assert clause.startswith("share of runs ")
        if column.dtype == "float64" and re.search(r"(?<![\d.])0 (if|when|without)\b", column.meaning):
            assert re.search(r"0 (if|when|without)", clause)
