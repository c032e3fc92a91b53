import json
from pathlib import Path
from typing import Any

import accord
import pytest
from accord.agents.language.asking import answered_by
from accord.agents.language.prompts import prompts_of
from accord.agents.language.records import kept_in, recorded_in
from accord.agents.language.scripted import any_valid, scripted_server
from accord.analysis.reports.prompts import describe_prompts
from accord.core.errors import InputError
from accord.experiments.result import Result
from accord.models import Market, Negotiation

pytestmark = pytest.mark.quick

SPEAKER = "language-model(model=scripted)"
GAME = {"domain": "trade(steps=10, value=80, cost=30)", "deadline": 2}


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ('[trade]\nrules = "$secret"', "unknown placeholder .secret; use .market"),
        ('[trade]\nrules = "${market.__class__}"', "without a name"),
        ('[trade]\nrule = "x"', "not a template"),
        ('[chess]\nrules = "x"', "not a table"),
        ("[trade]", "no template"),
        ("Be kind.", "not TOML"),
    ],
)
def test_a_wrong_file_is_refused_before_anything_runs(tmp_path: Path, content: str, message: str) -> None:
    (file := tmp_path / "mine.toml").write_text(content)
    with pytest.raises(InputError, match=message):
        Negotiation.Scenario(tactic={"name": "language-model", "model": "m", "prompts": str(file)})


def test_templates_and_facts_stay_text(tmp_path: Path) -> None:
    (file := tmp_path / "mine.toml").write_text('[invalid]\nquestion = "{reason.x} $$5 $reason.upper()"')
    filled = prompts_of(str(file)).filled("invalid", "question", {"reason": "$reason"})
    assert filled == "{reason.x} $5 $reason.upper()"


@pytest.mark.slow
@pytest.mark.parametrize("as_factor", [True, False])
def test_a_file_is_stored_with_the_results_and_printed(tmp_path: Path, as_factor: bool) -> None:
    (file := tmp_path / "mine.toml").write_text('[negotiation]\nquestion = "Be kind. $state"')
    choices = ["first", "second", str(file)]
    factors: dict[str, Any] = {"tactic": SPEAKER, "tactic.prompts": choices}
    if not as_factor:
        factors = {
            "tactic": [{"name": "language-model", "model": "scripted", "prompts": each} for each in choices]
        }
    with scripted_server():
        accord.sweep("negotiation", GAME | factors, out=tmp_path / "out", progress=False)
    file.unlink()
    result = Result(tmp_path / "out")
    assert "Be kind. Your offer" in json.dumps(result.replay(2).recorded_answers)
    text = "\n".join(describe_prompts(result))
    for part in ("needs the recorded answers", "Be kind. $state", "`first`", "`second`", "`mine.toml`"):
        assert part in text


def test_the_file_of_a_single_trader_is_read_from_its_copy(tmp_path: Path) -> None:
    (file := tmp_path / "mine.toml").write_text('[trade]\nquestion = "Be kind. $form"')
    traders = {"buyer 1": f"language-model(model=scripted, prompts={str(file)!r})"}
    with scripted_server():
        factors = {"traders": traders, "institution": "call-auction", "periods": 1}
        accord.sweep("market", factors, out=tmp_path / "out", progress=False)
    file.unlink()
    assert "Be kind." in json.dumps(Result(tmp_path / "out").replay(0).recorded_answers)


def test_records_that_name_no_set_use_the_first_one(tmp_path: Path) -> None:
    with kept_in({}) as answers, answered_by(any_valid):
        first = Negotiation(**GAME, tactic="language-model(model=scripted, prompts=first)", rng=1).run()
    assert {each.pop("prompt_set") for each in answers.values()} == {"first"}
    with kept_in(answers):
        assert Negotiation(**GAME, tactic=SPEAKER, rng=1).run().deals == first.deals
        with answered_by(any_valid):
            Negotiation(**GAME, tactic=SPEAKER, rng=2).run()
    assert not any("prompt_set" in each or "goal" in str(each) for each in answers.values())
    with recorded_in(tmp_path), answered_by(any_valid):
        new = Negotiation(**GAME, tactic=SPEAKER, rng=1).run().recorded_answers
    with recorded_in(tmp_path):
        assert Negotiation(**GAME, tactic=SPEAKER, rng=1).run().recorded_answers == new
    assert {each["prompt_set"] for each in new.values()} == {"third"}


def asked(answer: Any, **settings: Any) -> list[str]:
    """Return the questions of a market, in order."""
    questions: list[str] = []

    def source(request: Any) -> str:
        questions.append(request["messages"][1]["content"])
        return str(answer(request))

    with kept_in({}), answered_by(source):
        Market(periods=1, rng=1, **settings).run()
    return questions


def test_a_trader_reads_the_quotes_that_stand_now() -> None:
    prices = iter([(1, 3), (1, 3), (1, 3), (1, 3), (1, 3), (1, 3), (4, 0), (None, None)])

    def answer(request: Any) -> str:
        return json.dumps({"prices": [next(prices)["a seller in" in request["messages"][0]["content"]]]})

    *_, before, after = asked(answer, trader=SPEAKER, shouts=8)
    assert "Highest standing bid: 1. Lowest standing ask: 3." in before
    assert "Highest standing bid: none. Lowest standing ask: none." in after
    assert "together: 1." in after


@pytest.mark.slow
@pytest.mark.parametrize("institution", ["posted-prices", "first-price", "continuous-double-auction"])
@pytest.mark.parametrize("network", [{}, {"network": "ring(n=22)"}])
def test_buyers_read_the_ask_that_they_can_meet(institution: str, network: dict[str, str]) -> None:
    def answer(request: Any) -> str:
        return json.dumps({"prices": [3 if "a seller in" in request["messages"][0]["content"] else 1]})

    shouts = {"shouts": 60} if institution.startswith("cont") else {}
    questions = asked(answer, trader=SPEAKER, institution=institution, **shouts, **network)
    assert any("meet: 3." in each or "ask: 3." in each for each in questions if "Name your bid" in each)


@pytest.mark.parametrize("escrow", [True, False])
def test_a_traitor_reads_what_a_breach_does(escrow: bool) -> None:
    questions = asked(any_valid, conduct=SPEAKER, traitors=11, institution="call-auction", escrow=escrow)
    assert {"nothing is delivered" in each for each in questions if "keep your word" in each} == {escrow}
