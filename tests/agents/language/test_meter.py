"""Budgets, the reported model, cut prompts and empty accounts."""

import pytest
from accord import sweep
from accord.agents.language.asking import ask
from accord.agents.language.meter import characters, is_same_model
from accord.agents.language.records import kept_in, recorded_in
from accord.agents.language.scripted import scripted_server
from accord.agents.language.server import HaltError
from accord.analysis.browser.address import Address
from accord.analysis.browser.allowance import Allowance, Meter
from accord.experiments import resume
from accord.models import Negotiation

pytestmark = pytest.mark.quick

GAME = {
    "domain": "trade(steps=10, value=80, cost=30)",
    "tactic": "language-model(model=scripted)",
    "deadline": 8,
}


@pytest.fixture
def server():
    with scripted_server() as running:
        yield running


def report(server, model):
    """Let the server answer under any name. The function returns the model for the number of a request."""

    def answer(request):
        status, body = type(server).answer(server, {**request, "model": "scripted"})
        return status, {**body, "model": model(server.requests)}

    server.answer = answer


@pytest.mark.heavy
@pytest.mark.parametrize("workers", [1, 2])
def test_a_budget_stops_a_sweep_and_loses_no_answer(server, tmp_path, workers):
    with pytest.raises(HaltError, match=r"requests=7 is used up.* of 6 runs"):
        sweep("negotiation", GAME, replicates=6, out=tmp_path, workers=workers, budget={"requests": 7})
    assert server.requests == 7
    result = resume(tmp_path)
    assert result.counts == {"ok": 6}
    assert server.requests == len({str(each) for each in server.received}) == result.runs["requests"].sum()


def test_a_page_has_one_budget(server):
    scenario = Negotiation.Scenario(**GAME)
    address = Address.of("negotiation", scenario, 0)
    records = Allowance(named=address, meter=Meter({"tokens": 1})).records(scenario, address)
    for _ in range(2):
        with records(), pytest.raises(HaltError, match="tokens=1 is used"):
            Negotiation(scenario, rng=0).run()
    assert server.requests == 1


@pytest.mark.slow
@pytest.mark.usefixtures("copied_workers")
@pytest.mark.parametrize("workers", [1, 2])
def test_another_model_stops_a_sweep_and_its_continuation(server, tmp_path, workers):
    report(server, lambda number: "first" if number < 4 else "second")
    with pytest.raises(HaltError, match=r"second.*first"):
        sweep("negotiation", GAME, replicates=4, out=tmp_path, workers=workers)
    with pytest.raises(HaltError, match=r"second.*first"):
        resume(tmp_path)
    assert '"model": "second"' not in (tmp_path / "answers" / "packed.txt").read_text(encoding="utf-8")


@pytest.mark.slow
def test_wrong_and_shared_models_are_named(server, caplog):
    report(server, lambda _: "tiny")
    sweep("negotiation", {**GAME, "tactic": ["language-model(model=a)", "language-model(model=b)"]})
    assert "for a with another model, 'tiny'" in caplog.text
    assert "a and b get the same model" in caplog.text


def test_versions_are_the_same_model_and_sizes_are_not():
    same = ["gpt-4o gpt-4o-2024-08-06", "a a:latest", "a:latest a", "o/a a", "a /m/A.gguf", "a-latest a-2411"]
    other = ["gpt-4o gpt-4o-mini", "a:1b a:3b", "gpt-4 gpt-4o", "a-2024-08-06 a-2024-11-20"]
    assert [each for each in same + other if is_same_model(*each.split())] == same


@pytest.mark.heavy
def test_an_empty_account_stops_all_runs(server, tmp_path, monkeypatch):
    monkeypatch.setenv("ACCORD_LLM_PARALLEL", "1")
    usual, refused = server.answer, []
    empty = 429, {"error": {"code": "insufficient_quota", "message": "No money."}}
    server.answer = lambda request: usual(request) if server.requests < 2 else refused.append(1) or empty
    with pytest.raises(HaltError, match="No money"):
        sweep("negotiation", GAME, replicates=5, out=tmp_path)
    assert refused == [1]
    server.answer = usual
    assert resume(tmp_path).counts == {"ok": 5}


@pytest.mark.parametrize(
    ("counts", "is_cut"),
    [
        ([900, 4096, 4096], True),  # the padding does not count
        ([900, 4096, 4108], False),  # a round number by chance
        ([900, 200, 212], True),  # a message was dropped
        ([900, 200, 12], False),  # the server does not count its cache
        ([900, 1100], False),
    ],
)
def test_a_cut_prompt_is_not_recorded(server, counts, is_cut):
    left = list(counts)
    choices = [{"message": {"content": "a"}}]
    server.answer = lambda _: (200, {"choices": choices, "usage": {"prompt_tokens": left.pop(0)}})
    first = {"model": "m", "messages": [{"content": "rules"}, {"content": "question"}]}
    second = {**first, "messages": first["messages"] * 2}
    with kept_in({}) as answers:
        ask(first)
        if is_cut:
            with pytest.raises(HaltError, match="OLLAMA_CONTEXT_LENGTH"):
                ask(second)
        else:
            ask(second)
    assert (len(answers), left) == (2 - is_cut, [])


def test_a_context_of_any_size_is_noticed():
    meter, short, long = Meter(), *({"messages": [{"content": "a" * size}]} for size in (4000, 4100))
    assert characters(long) == 4100
    assert [meter.may_be_limit(each, 1234) for each in (short, short, long)] == [False, False, True]


@pytest.mark.parametrize(("key", "recorded"), [("lm-studio", "[hidden]/small"), ("qwen", "qwen/small")])
def test_a_name_that_an_earlier_version_hid_differently_is_the_same_model(
    server, tmp_path, monkeypatch, key, recorded
):
    names = [recorded, f"{key}/small", "other/small"]
    report(server, lambda number: names[number - 1])
    with recorded_in(tmp_path):
        ask({"model": "m", "messages": [{"content": "?"}], "seed": 1})
    monkeypatch.setenv("ACCORD_LLM_KEY", key)
    with recorded_in(tmp_path):
        ask({"model": "m", "messages": [{"content": "?"}], "seed": 2})
        with pytest.raises(HaltError, match="other/small"):
            ask({"model": "m", "messages": [{"content": "?"}], "seed": 3})
