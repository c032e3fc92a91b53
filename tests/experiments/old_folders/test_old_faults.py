"""Folders with faults that version 0.4.0 wrote, each with two replicates and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Negotiator, sweep
from accord.experiments import Result
from accord.experiments.frames.gain_changes import list_changes
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models import Negotiation

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

WORST = {"network": "path(n=7)", "placement": "worst", "max_steps": 20}
RELAY = {"network": "wheel(n=6)", "protocol": "ratification", "relay": True, "traitors": 1}
STILL = {"network": "ring(n=8)", "rule": "w-msr(f=2)", "traitors": 1, "conduct": "extreme"}
SENDER = {"traitors": 1, "placement": "first", "conduct": "equivocating"}
CORRECTED = {
    "worst-optimisation": ("traitor_nodes", {**WORST, "traitors": 2}),
    "worst-biases": ("biased_nodes", {**WORST, "biased": 2}),
    "treaty-relay": ("messages", {**RELAY, "domain": "random(parties=6)"}),
    "ratification-relay": ("messages", RELAY),
    "chain-dates": ("validity_step", {"attack": "selfish", "share": 0.48, "max_steps": 200}),
    "ledgers-dates": ("agreement_step", {"ledger": "raft", "liars": 0.2, "max_steps": 5}),
    "sampling-dates": ("agreement_step", {"voters": 40, "k": 3, "alpha": 3, "beta": 2, "split": 0.5}),
    "locks-dates": ("termination_step", {"max_steps": 200}),
    "shards-dates": ("termination_step", {"max_steps": 5}),
    "swarm-dates": ("agreement_step", {"robots": 5, "tolerance": 0.1}),
    "withstood-lies": ("vacuous", STILL),
    "withstood-vectors": ("vacuous", STILL),
    "withstood-estimates": (
        "vacuous",
        {**STILL, "initial": f"given(values={[2] * 8})", "max_steps": 1, "tolerance": 99},
    ),
    "withstood-sender": ("vacuous", {**SENDER, "network": "complete(n=5)"}),
    "withstood-proposer": (
        "vacuous",
        {**SENDER, "conduct": "random", "domain": "random(parties=5)", "network": "complete(n=5)"},
    ),
    "negotiation-dates": (
        "validity_step",
        {"network": "ring(n=6)", "domain": "trade", "tactic": "hasty.py:Hasty", "rivals": "hasty.py:Hasty"},
    ),
    "matching-dates": (
        "balance_step",
        {"matching": "replacement(rounds=9)", "traitors": 1, "conduct": "random"},
    ),
}
KEPT = {
    "valid": ("negotiation", {"network": "ring(n=4)", "domain": "trade"}),
    "honest-sender": ("generals", {**SENDER, "placement": "last", "conduct": "random"}),
    "complete": ("servers", {"traitors": [0, 1], "commands": 2}),
    "drawn": ("generals", {"network": "erdos-renyi(n=4, p=1)"}),
    "agents": ("generals", {"network": "ring(n=5)", "protocol": "greeter.py:Greeter"}),
    "smith": ("market", {"network": "ring", "valuation": "smith", "periods": 1}),
}


def sweep_faults(name, replicates=2, out=None):
    model, factors = KEPT[name] if name in KEPT else (CORRECTIONS[name].model, CORRECTED[name][1])
    return sweep(model, factors, replicates=replicates, seed=1, record=[], out=out, workers=1)


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_040_faults.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", CORRECTED)
def test_a_corrected_folder_opens_but_does_not_grow(name, caplog):
    column = CORRECTED[name][0]
    assert not Result.open(name).runs[column].equals(sweep_faults(name).runs[column])
    has_code = "tactic" in CORRECTED[name][1]  # opening a folder imports no code
    assert (f"cannot rule out {name}" if has_code else CORRECTIONS[name].meaning) in caplog.text
    with pytest.raises(InputError, match="before a correction"):
        sweep_faults(name, 3, name)


@pytest.mark.heavy_except("agents", "honest-sender")
@pytest.mark.parametrize("name", KEPT)
def test_other_folders_keep_their_rows_and_grow(name):
    old, new = Result.open(name).runs, sweep_faults(name).runs
    added = {"smith": ["late_surplus", "market_units"], "complete": ["quorum_lost"]}.get(name, [])
    assert old[list_changes(old)].isna().all(axis=None)  # these versions stored no gains of single parties
    old = old.drop(columns=["seconds", *list_changes(old)])
    assert old.equals(new.drop(columns=["seconds", *added, *list_changes(new)]))
    assert sweep_faults(name, 3, name).runs["replicate"].max() == 2


@pytest.mark.parametrize("name", [f"{model}-dates" for model in ("chain", "ledgers", "sampling", "matching")])
def test_a_violation_has_the_step_at_which_it_began(name):
    judged = CORRECTED[name][0].removesuffix("_step")
    result = sweep_faults(name)
    finished = result.replay(result.runs[judged].tolist().index("violated")).run()
    model = type(finished)(finished.scenario, rng=finished.seed)
    began = 1
    while model.clock < finished.clock:
        model.step()
        if judged not in model.verdict.violated:
            began = model.clock + 1
    assert finished.verdict[judged].step == began


def test_a_losing_deal_has_its_own_step():
    class Late(Negotiator):
        def answer_offer(self, turn):
            return "accept" if self.node == 1 and self.model.clock > 2 else turn.asking(turn.best)

    model = Negotiation(network="ring(n=6)", domain="trade", tactic=Late, rivals=Late, deadline=9, rng=1)
    while model.running and "validity" not in model.verdict.violated:
        model.step()
    began = model.clock
    assert model.run().verdict["validity"].step == began < model.clock
