"""accord's cautions have their parts as attributes, which survive folders, workers and pickles."""

import ast
import json
import pickle
import re
from functools import cache
from importlib import import_module
from pathlib import Path

import accord
import pytest
from accord.core.cautions import Caution

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")

ROOT = Path(accord.__file__).resolve().parent
LAYERS = ("core", "agents", "models", "experiments", "analysis", "commands")
CONSTRUCTORS = ("Caution", "Caution.idle", "Caution.decisive")
USERS_SENTENCE = ("models/scenario.py", "next(named, '')")
# the message of an error has its fix in it
WITHOUT_FIX = {USERS_SENTENCE, ("agents/party/reports.py", "str(error)")}
# `analysis/vocabulary/cautions.py` writes the sentence about a conduct's idle parameter
WITHOUT_PLAIN = {USERS_SENTENCE, ("models/deals/base.py", "f'conduct.{name}'")}

WHOLE = Caution(
    "conduct=ring has no effect",
    "idle-setting",
    subject="conduct",
    value="ring",
    scope="with traitors=1",
    levels={"traitors": ["1"]},
    reason="it is alone",
    consequence="nothing is lost",
    fix="use 2 traitors",
    occurrence="seen in run 3",
    results=["price"],
    caption="an idle ring",
    plain="a ring of one does nothing",
)


@cache
def list_constructions():
    """Return the file, the first argument and the keywords of each call that builds a caution in the source."""
    found = []
    for file in (file for layer in LAYERS for file in (ROOT / layer).rglob("*.py")):
        source = file.read_text(encoding="utf-8")
        if "Caution" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            is_construction = isinstance(node, ast.Call) and ast.unparse(node.func) in CONSTRUCTORS
            # these only say which rows of a table were left out, and need no fix
            if is_construction and "OMITTED_DATA" not in ast.unparse(node):
                keywords = {keyword.arg: keyword.value for keyword in node.keywords}
                found.append((file.relative_to(ROOT).as_posix(), ast.unparse(node.args[0]), keywords))
    assert len(found) > 100
    return found


@pytest.mark.parametrize(("part", "exceptions"), [("fix", WITHOUT_FIX), ("plain", WITHOUT_PLAIN)])
def test_each_caution_of_accord_has_a_fix_and_a_plain_sentence(part, exceptions):
    lacking = {(file, first) for file, first, keywords in list_constructions() if part not in keywords}
    assert lacking == exceptions


def test_plain_sentences_have_no_code():
    for file, _, keywords in list_constructions():
        sentence = keywords.get("plain", ast.Constant(""))
        pieces = sentence.values if isinstance(sentence, ast.JoinedStr) else [sentence]
        text = "".join(piece.value for piece in pieces if isinstance(piece, ast.Constant))
        assert not re.search(r"[=_;`]|\w\.\w|\b(accord|your?)\b", text), (file, text)


def test_the_text_is_joined_from_the_parts():
    assert WHOLE == (
        "conduct=ring has no effect with traitors=1, because it is alone, so nothing is lost; use 2 traitors "
        "(seen in run 3)"
    )
    shorter = WHOLE.but(scope="", consequence="", occurrence="", caption="", fix="use more")
    assert shorter == "conduct=ring has no effect, because it is alone; use more"
    assert (WHOLE.short_text, shorter.short_text) == ("an idle ring", "conduct=ring has no effect")


def test_the_topic_ignores_numbers_and_runs():
    assert WHOLE.topic == WHOLE.but(fix="use 1,000 traitors", scope="", occurrence="seen in 2 runs").topic
    assert WHOLE.topic != WHOLE.but(reason="it is late").topic


def test_a_conversion_reaches_every_text():
    loud = WHOLE.but(levels={"institution": ["dutch"]}).convert_texts(str.upper)
    assert (loud.fix, loud.plain, loud.value) == ("USE 2 TRAITORS", "A RING OF ONE DOES NOTHING", "RING")
    assert (loud.levels, loud.kind) == ({"institution": ["DUTCH"]}, "idle-setting")


def test_all_parts_survive_json_and_pickles():
    stored = json.loads(json.dumps(WHOLE.to_json()))
    for copy in (Caution.from_json(stored), pickle.loads(pickle.dumps(WHOLE))):
        assert (copy, vars(copy)) == (WHOLE, vars(WHOLE))


@pytest.mark.parametrize("class_name", [b"Caution", b"Finding"])
def test_a_pickle_without_parts_keeps_its_text(class_name):
    import_module("accord.models")  # as the record that contains such a caution does
    old = str.__new__(Caution, "it is late; wait")
    old.plain = "it is late"
    caution = pickle.loads(pickle.dumps(old, protocol=4).replace(b"Caution", class_name))
    assert (caution, caution.finding, caution.fix) == ("it is late; wait", "it is late; wait", "")
    assert caution.but(occurrence="seen in run 3") == "it is late; wait (seen in run 3)"
    assert caution.plain == "it is late"


def test_a_folder_keeps_the_parts_of_a_caution_about_settings(tmp_path):
    accord.sweep(
        "market",
        {"periods": 1, "traitors": 1, "conduct": "crash", "conduct.at": [0, 50, 60]},
        out=tmp_path / "runs",
    )
    (caution,) = accord.Result.open(tmp_path / "runs").cautions
    assert (caution.subject, caution.value, caution.fix) == (
        "conduct",
        "crash(at=50.0)",
        "use conduct='crash(at=0)'",
    )
    assert caution.reason == "the market closes after period 1, before the crash"
    assert caution.levels == {"conduct.at": ["50", "60"]}


@pytest.mark.heavy
def test_workers_return_the_parts_of_a_caution_about_runs():
    result = accord.sweep("price-ledger", tactic=["stubborn", "time-dependent"], workers=2)
    (caution,) = result.cautions
    assert (caution.subject, caution.value) == ("tactic", "stubborn")
    assert caution.fix.startswith("use a tactic that concedes")
    assert caution.occurrence == "seen in run 0 with tactic=stubborn"


class TaxedMarket(accord.models.Market):
    class Scenario(accord.models.Market.Scenario):
        def cautions(self):
            caution = Caution.decisive("tax", f"tax={self.tax:g} is high", value=self.tax, fix="lower it")
            return [caution] if self.tax > 1 else []


def test_a_selection_has_the_numbers_of_its_own_settings():
    result = accord.sweep(TaxedMarket, tax=[0, 1.25, 1.5], periods=1, shouts=20, seed=1)
    assert result.cautions == ["tax=1.25 is high; lower it"]
    assert result.select(tax=1.5).cautions == ["tax=1.5 is high; lower it"]
    assert result.select(tax=1.5).cautions[0].value == "1.5"
    assert result.select(tax=0).cautions == []
