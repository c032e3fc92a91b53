"""A language model negotiates: its moves count as they are, and its faults are no moves."""

import json
from typing import Any

import networkx as nx
import pytest
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

MODEL = "language-model(model=scripted)"
PIE = {"domain": "pie(size=10, steps=10, reservation=[2, 2])", "deadline": 6, "tactic": MODEL, "rng": 1}
ACCEPT, LEAVE = '{"move": "accept", "text": "Yes."}', '{"move": "leave", "text": "Bye."}'


def offer(share: float, text: str = "") -> str:
    return json.dumps({"move": "offer", "offer": {"share": share}, "text": text})


def played(*answers: str, **settings: Any) -> tuple[Negotiation, list[Any]]:
    """Return a finished run, and the messages of its requests. The script repeats its last answer."""
    rest = list(answers)
    with kept_in({}), scripted_server(lambda _: rest.pop(0) if len(rest) > 1 else rest[0]) as server:
        model = Negotiation(**PIE | settings).run()
    return model, [[each["content"] for each in request["messages"]] for request in server.received]


def moves(model: Negotiation) -> list[tuple[Any, ...]]:
    frame = model.frame_columns("offers")
    return list(zip(frame["party"], frame["move"], frame["outcome"], frame["text"], strict=True))


def test_two_models_hear_each_other_but_not_the_others_role() -> None:
    tactic = "language-model(model=scripted, role='Be tough.')"
    model, asked = played(offer(9, "Mine."), offer(5, "Half."), ACCEPT, tactic=tactic, rivals=MODEL)
    assert moves(model) == [
        (0, "offer", "share=9.0", "Mine."),
        (1, "offer", "share=5.0", "Half."),
        (0, "accept", "share=5.0", "Yes."),
    ]
    assert ["Be tough." in rules for rules, _ in asked] == [True, False, True]
    assert '"Mine."' in asked[1][1]
    assert asked[2][1].index('"Mine."') < asked[2][1].index('"Half."')
    assert model.verdict.violated == ()


def test_an_invalid_answer_goes_back_with_its_reason() -> None:
    model, asked = played(offer(11), offer(3), LEAVE, rivals="stubborn")
    assert asked[1][:3] == [*asked[0], offer(11)]
    assert "from 0 to 10" in asked[1][3]
    assert (moves(model)[0][2], moves(model)[-1]) == ("share=3.0", (0, "leave", "", "Bye."))
    assert model.outcome()["ended"] == "left"


@pytest.mark.slow
@pytest.mark.parametrize("party", ["tactic", "rivals"])
@pytest.mark.parametrize("procedure", ["alternating-offers", "monotonic-concession", "sealed-offers"])
def test_after_all_tries_the_session_is_invalid(procedure: str, party: str) -> None:
    using = {"tactic": "micro", "rivals": "time-dependent", party: "language-model(model=scripted, tries=2)"}
    model, asked = played("Sure!", procedure=procedure, **using)
    assert (model.outcome()["ended"], model.outcome()["deals"], len(asked)) == ("invalid", 0, 2)
    assert moves(model)[-1] == (party == "rivals", "invalid", "", "")


@pytest.mark.parametrize("procedure", ["alternating-offers", "monotonic-concession", "sealed-offers"])
def test_a_model_can_offer_a_bad_deal_and_the_verdict_says_so(procedure: str) -> None:
    model, asked = played(offer(0), procedure=procedure, rivals="time-dependent")
    assert (model.outcome()["deal"], model.verdict.violated, len(asked)) == ("share=0.0", ("validity",), 1)


def test_a_model_can_accept_a_bad_deal() -> None:
    model, _ = played(ACCEPT, tactic="stubborn", rivals=MODEL)
    assert (model.outcome()["deal"], model.verdict.violated) == ("share=10.0", ("validity",))


@pytest.mark.slow
@pytest.mark.parametrize("procedure", ["monotonic-concession", "sealed-offers"])
@pytest.mark.parametrize("first", [offer(9, "Secret."), LEAVE, "?"])
def test_simultaneous_moves_are_hidden(procedure: str, first: str) -> None:
    tactic = "language-model(model=scripted, tries=1)"
    _, asked = played(first, LEAVE, procedure=procedure, tactic=tactic, rivals=MODEL)
    assert asked[1][1].startswith("There is no offer yet.")


@pytest.mark.parametrize(
    ("discounting", "words"), [("all", "with or without a deal"), ("deals", "but not those")]
)
def test_discounting_is_explained_and_costs_no_second_question(discounting: str, words: str) -> None:
    domain = "pie(size=10, steps=10, reservation=[2, 2], discount=0.9)"
    model, asked = played(offer(9, "No."), domain=domain, discounting=discounting, rivals="stubborn")
    assert [each[1] for each in moves(model) if each[0] == 0] == ["offer", "offer", "offer", "reject"]
    assert (model.outcome()["ended"], moves(model)[-1][3], len(asked)) == ("deadline", "No.", 4)
    (rules,) = {each[0] for each in asked}
    assert all(each in rules for each in ("you get 2 points", "multiplied by 0.9", words))


def test_three_parties_know_who_said_what() -> None:
    first = json.dumps({"move": "offer", "offer": {"issue 1": 1}, "text": "One."})
    domain = "random(issues=1, levels=3, parties=3)"
    model, asked = played(first, ACCEPT, domain=domain, network="complete(n=3)", rivals=MODEL)
    one, two, three = (each.name or f"party {k + 1}" for k, each in enumerate(model.tables[0].profiles))
    assert asked[2][0].startswith(f"You are {three} in a negotiation with {one} and {two}.")
    assert asked[2][1].startswith(f"Round 1: {one} offered")
    assert f'Round 1: {two} accepted and said "Yes."' in asked[2][1]
    assert model.outcome()["ended"] == "agreed"


def test_an_attribute_keeps_the_capitals_of_a_role() -> None:
    network = nx.path_graph(2)
    entries = {0: "Language-Model(model=scripted, role='Be Kind')", 1: "Micro"}
    nx.set_node_attributes(network, entries, "tactic")
    _, asked = played(LEAVE, network=network, tactic="attribute")
    assert "Be Kind" in asked[0][0]


def test_a_conduct_overrules_the_offers_and_acceptances_of_a_model() -> None:
    liar = {"traitors": 1, "placement": "given(nodes=[0])", "rivals": "stubborn"}
    model, asked = played(offer(4, "Four."), ACCEPT, conduct="stubborn", **liar)
    assert moves(model)[0] == (0, "offer", "share=10.0", "Four.")
    assert (moves(model)[-1][1], len(asked)) == ("reject", 4)
    assert moves(model)[2] == (0, "offer", "share=10.0", "")
    model, _ = played(offer(4), conduct="silent", **liar)
    assert (model.outcome()["ended"], list(model.caught)) == ("left", [0])
    model, _ = played("?", conduct="stubborn", **liar)
    assert (model.outcome()["ended"], list(model.caught)) == ("invalid", [])


@pytest.mark.parametrize(
    ("settings", "fix"),
    [
        ({"tactic": "language-model(model=scripted, talk=false, prompts=first)"}, "use prompts=second"),
        ({"procedure": "single-text"}, "use procedure=alternating-offers"),
        ({"procedure": "sealed-offers", "domain": "random"}, "is for one issue"),
        ({"tactic": "language-model(model=scripted, accept=time)"}, "omit accept"),
    ],
)
def test_settings_without_an_effect_are_refused(settings: dict[str, str], fix: str) -> None:
    with pytest.raises(InputError, match=fix):
        Negotiation(**PIE | settings)
