"""Contract: if a run ends by itself, running on does not change its verdict.

Each model is tried on a bottleneck and with a changing lie. The law exempts late crashes, users' code, and lies that
begin after `patience`. A run that reaches its step limit has not ended by itself, and must say so.
"""

import networkx as nx
import pytest
from accord.models import Averaging, BiasedAveraging, Exchange, PriceLedger, Vectors
from accord.models.dissemination.history import Ending
from accord.models.dissemination.rest import Rest
from accord.models.opinions.batch import Batch
from accord.models.price_ledger import engine

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

BARBELL = nx.barbell_graph(5, 1)
TRIMMED = {"mechanism": "trimmed-averaging(f=2)", "network": "complete(n=11)", "witnesses": 5, "traitors": 2}
OUTNUMBERED = {"rule": "trimmed-mean(f=1)", "network": "complete(n=6)", "traitors": 2}
SETTINGS = {
    "ledger-bottleneck": (
        PriceLedger,
        {"mechanism": "averaging", "network": nx.barbell_graph(50, 0), "witnesses": list(range(17))},
    ),
    "ledger-few-witnesses": (
        PriceLedger,
        {
            "mechanism": "trimmed-averaging",
            "network": "barabasi-albert(n=40, m=3)",
            "witnesses": 4,
            "traitors": 1,
        },
    ),
    "ledger-drift": (PriceLedger, TRIMMED | {"conduct": "drift"}),
    "ledger-random": (PriceLedger, TRIMMED | {"conduct": "random(reach=1)"}),
    "averaging-bottleneck": (Averaging, {"network": BARBELL, "rule": "w-msr", "traitors": 1}),
    "averaging-drift": (Averaging, OUTNUMBERED | {"conduct": "drift"}),
    "averaging-falling-drift": (Averaging, OUTNUMBERED | {"rule": "min", "conduct": "drift(rate=-0.01)"}),
    "averaging-ignored-drift": (Averaging, OUTNUMBERED | {"rule": "w-msr", "conduct": "drift"}),
    "averaging-random": (Averaging, OUTNUMBERED | {"conduct": "random(reach=1)"}),
    "vectors-bottleneck": (Vectors, {"network": BARBELL, "traitors": 1}),
    "vectors-drift": (Vectors, OUTNUMBERED | {"rule": "max", "conduct": "drift"}),
    "barter-bottleneck": (Exchange, {"network": "path(n=4)"}),
    "barter-drift": (Exchange, {"network": "path(n=4)", "traitors": 1, "conduct": "drift"}),
    "estimator-bottleneck": (
        BiasedAveraging,
        {"network": "path(n=3)", "controller": "average-estimator(proportional=0.1, memory=0.01)"}
        | {"bias": 0.009, "tolerance": 0.28},
    ),
    "integrator-small-bias": (BiasedAveraging, {"network": "path(n=3)", "bias": 0.003, "tolerance": 0.2}),
    "integrator-growing-bias": (BiasedAveraging, {"network": "path(n=3)", "kind": "growing"}),
}
STEPS = {PriceLedger: 1200, Averaging: 300, Vectors: 300, Exchange: 400, BiasedAveraging: 1500}


def run_on(kind, settings, monkeypatch):
    """Return a run that ignores its ending, and is judged as if it had ended at its step limit."""
    steps = settings["max_steps"]

    def postpone_ending(rest):
        return Ending.AT_REST if rest._history.clock == steps else None

    with monkeypatch.context() as patch:
        patch.setattr(engine, "are_arrays_worthwhile", lambda *_: False)
        patch.setattr(Rest, "note_round_and_find_ending", postpone_ending)
        patch.setattr(Batch, "earliest", steps)
        model = kind(**settings).run()

    while kind in (Exchange, BiasedAveraging) and model.clock < steps:
        model.running = True
        model.step()
    return model


def list_statuses(model):
    return {name: model.verdict[name].status for name in ("agreement", "validity")}


@pytest.mark.parametrize("seed", [7, *(pytest.param(seed, marks=pytest.mark.heavy) for seed in range(7))])
@pytest.mark.parametrize("name", SETTINGS)
def test_running_on_does_not_change_the_verdict(name, seed, monkeypatch):
    kind, settings = SETTINGS[name]
    settings = settings | {"rng": seed, "max_steps": STEPS[kind]}
    if kind is PriceLedger:
        settings["pairs"] = 1
    model = kind(**settings).run()

    if model.clock == settings["max_steps"]:
        assert model.verdict.termination == "inconclusive"
    else:
        assert list_statuses(model) == list_statuses(run_on(kind, settings, monkeypatch))
