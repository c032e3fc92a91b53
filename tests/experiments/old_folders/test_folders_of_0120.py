"""Folders and run files that version 0.12.0 wrote. Each sweep had one replicate and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments import VersionWarning, read_run
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models import Negotiation

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

RELAYED = {"network": "ring(n=5)", "traitors": 1, "placement": "first", "conduct": "equivocating"}
PBFT = {"network": "complete(n=7)", "protocol": "pbft", "traitors": 2, "conduct": "random", "commands": 2}
SWITCHING = {"network": "switching(of=ring(n=6))", "traitors": 1, "conduct": "equivocating", "max_steps": 20}
AFFECTED = {
    "relayed-lies": ("generals", RELAYED),
    "random-floods": ("servers", PBFT | {"commands": 20, "max_events": 20_000}),
    "switching-lies": ("averaging", SWITCHING),
    "stale-queues": ("servers", PBFT | {"conduct": "stale", "service": 0.01}),
}
UNAFFECTED = {
    "covered": ("generals", RELAYED | {"network": "wheel(n=5)"}),
    "complete": ("generals", RELAYED | {"network": "complete(n=3)"}),
    "corrupting": ("generals", RELAYED | {"conduct": "corrupting"}),
    "no-flood": ("servers", PBFT),
    "stubborn": ("averaging", SWITCHING | {"conduct": "stubborn"}),
    "no-queue": ("servers", PBFT | {"conduct": "stale"}),
}

# negotiations and markets
PEOPLE = {"parties": "people.csv", "roles": "attribute(name=role)"}
LIMITS = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
RATIONAL = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
BLUFF = {"domain": "trade(value=80, cost=30, discount=0.9, steps=100)", "traitors": 1, "conduct": "bluff"}
RING = {"network": "ring(n=4)", "domain": "trade", "traitors": 2, "conduct": "ring"}
BANS = {"network": "complete(n=22)", "reputation": "accusers(q=1)", "traitors": 2, "conduct": "breach"}
BANS |= {"periods": 2, "shouts": 100}
GOSSIP = {
    "network": "ring(n=22)",
    "reputation": "accusers(q=1, record=false)",
    "accidents": 0.3,
    "shouts": 300,
}
AFFECTED |= {
    "discounted-bluffs": ("negotiation", BLUFF | RATIONAL | {"deadline": 10}),
    "used-limits": ("negotiation", PEOPLE | {"domain": LIMITS}),
    "ring-members": ("negotiation", RING),
    "imitated-rivals": (
        "negotiation",
        {"domain": "random(parties=3)", "network": "complete(n=3)", "tactic": "tit-for-tat"},
    ),
    "belief-traders": ("market", {"trader": "gjerstad-dickhaut", "periods": 2, "shouts": 50}),
    "banned-quotes": ("market", BANS | {"trader": "zip"}),
    "self-bans": ("market", GOSSIP),
}
UNAFFECTED |= {
    "late-conceders": ("negotiation", BLUFF),
    "given-range": ("negotiation", PEOPLE | {"domain": LIMITS, "domain.low": 900, "domain.high": 1200}),
    "same-ends": ("negotiation", PEOPLE | {"domain": LIMITS, "parties.where": "limit < 1500"}),
    "equal-members": ("negotiation", RING | {"domain": "trade(value=80, cost=20)"}),
    "one-rival": ("negotiation", {"tactic": "tit-for-tat"}),
    "no-learners": ("market", BANS),
    "no-ban": ("market", BANS | {"trader": "zip", "reputation": "accusers(q=5)"}),
    "record": ("market", GOSSIP | {"reputation": "accusers(q=1)"}),
}

SEALED = {"trader": "zip", "sellers": "shaded", "institution": "call-auction", "periods": 3}
AFFECTED["sealed-zip"] = ("market", SEALED)
UNAFFECTED |= {
    "one-call": ("market", SEALED | {"periods": 1}),
    "several-units": ("market", SEALED | {"valuation": "uniform(units=2)"}),
}

# endings
DRIFT = {"rule": "trimmed-mean(f=1)", "network": "complete(n=10)", "traitors": 2, "conduct": "drift"}
SNOWBALL = {"voters": 100, "traitors": 20, "beta": 3, "k": 5, "alpha": 4}
AFFECTED |= {"late-drift": ("averaging", DRIFT), "snowball-streaks": ("sampling", SNOWBALL)}
UNAFFECTED |= {
    "trimmed-drift": ("averaging", DRIFT | {"rule": "trimmed-mean(f=2)"}),
    "cut-drift": ("averaging", DRIFT | {"max_steps": 1}),
    "falling-drift": ("vectors", DRIFT | {"rule": "max", "conduct": "drift(rate=-0.01)"}),
    "agreeing-snowball": ("sampling", {"voters": 100}),
    "snowflake": ("sampling", SNOWBALL | {"rule": "snowflake"}),
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for subject in ("conducts", "economics", "endings", "auctions"):
        with tarfile.open(Path(__file__).with_name(f"released_0120_{subject}.tar.xz")) as archive:
            for member in filter(tarfile.TarInfo.isfile, archive):
                Path(member.name).parent.mkdir(exist_ok=True, parents=True)
                Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", AFFECTED)
def test_an_affected_folder_opens_but_does_not_grow(name, caplog):
    result = Result.open(name)
    assert len(result.runs) == 1
    assert f"{name}: {CORRECTIONS[name].meaning}" in caplog.text
    assert CORRECTIONS[name].fits_levels(result.manifest["identity"]["factors"])
    with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
        sweep(*AFFECTED[name], replicates=2, seed=1, record=(), out=name)


@pytest.mark.heavy_except("agreeing-snowball", "cut-drift", "late-conceders", "no-queue", "same-ends")
@pytest.mark.parametrize("name", UNAFFECTED)
def test_a_folder_with_similar_settings_grows(name, caplog):
    Result.open(name)
    assert len(sweep(*UNAFFECTED[name], replicates=2, seed=1, record=(), out=name).runs) == 2
    assert "corrected" not in caplog.text


@pytest.mark.parametrize("conduct", ["random", "corrupting", "delaying"])
def test_a_run_file_opens_and_says_if_it_replays_differently(conduct):
    with pytest.warns(VersionWarning) as warnings:
        model = read_run(f"{conduct}.json")
    is_told = any("replays differently" in str(warning.message) for warning in warnings)
    assert is_told == bool(model.script.skipped) == (conduct == "random")


@pytest.mark.parametrize(
    ("name", "settings"),
    [
        (
            "ring-members",
            RING | {"domain": "trade(value=80)", "roles": "{0: seller, '*': buyer}", "placement": "buyer"},
        ),
        ("discounted-bluffs", BLUFF | RATIONAL | {"conduct": "bluff(share=0)"}),
        ("discounted-bluffs", BLUFF | {"discounting": "deals", "procedure": "sealed-offers"}),
    ],
)
def test_a_correction_does_not_concern_settings_that_it_cannot_change(name, settings):
    assert not CORRECTIONS[name].concerns(Negotiation.Scenario(**settings))
