"""The sentence about the traitors names them, and fits the conduct and the model."""

import pytest
from accord.agents.conducts import conducts
from accord.analysis.browser.treachery import _ACTS_BY_MODEL, _describe_act, describe_traitors
from accord.models.catalogue import models


@pytest.mark.parametrize(
    ("name", "conduct", "act"),
    [
        ("price-ledger", "misreport(factor=0.7)", "report 0.7 times the true price"),
        ("market", "misreport(factor=0.7)", "misstate their value or cost by a factor of 0.7"),
        ("market", "breach", "break every deal that they sign"),
        ("market", "breach(p=0.2)", "sign deals, and break each with a probability of 20 %"),
        ("market", "breach(start=3)", "sign deals, and choose which to break according to breach(start=3)"),
        ("market", "bluff + breach", "have the conduct bluff + breach"),
        ("market", "crash(at=2)", "follow the rules until they crash"),
        ("market", "plausible(side=low)", "quote the lowest reservation price of the honest traders"),
        ("negotiation", "plausible(side=low)", "always make the lowest possible demand"),
        ("averaging", "plausible(side=low)", "quote the lowest value that an honest party holds"),
        ("averaging", "stubborn(value=2)", "always quote 2, whatever the others say"),
        ("averaging", "random", "quote random values"),
        ("servers", "silent", "stay silent"),
        ("generals", "random", "send random messages"),
    ],
)
def test_the_sentence_fits_the_conduct_and_the_model(name: str, conduct: str, act: str) -> None:
    traitors = {"traitors": 2, "placement": "given(nodes=[1, 4])", "conduct": conduct}
    model = models[name](network="complete(n=22)", **traitors, rng=1)
    assert describe_traitors(model) == f"Traitors 1 and 4 {act}."


def test_a_faulty_client_does_not_get_the_conduct_of_the_servers() -> None:
    model = models["servers"](
        protocol="pbft", traitors=1, conduct="silent", placement="first", liars=1, rng=1
    )
    assert describe_traitors(model) == "Traitor 0 stays silent."


def test_a_run_without_traitors_has_no_sentence() -> None:
    assert describe_traitors(models["averaging"](rng=1)) == ""


def test_each_phrase_uses_only_parameters_of_its_conduct() -> None:
    for acts in _ACTS_BY_MODEL.values():
        for name, act in acts.items():
            assert _describe_act(conducts[name](), acts).startswith(act.partition("{")[0])
