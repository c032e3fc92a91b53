"""Linear runs that the default limit would cut are solved for their state of rest."""

import accord
import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts.stubborn import Stubborn
from accord.analysis.statistics.endings import is_cut, read_outcome
from accord.core.errors import InputError
from accord.experiments.frames.outcomes import is_stopped
from accord.models import Averaging, PriceLedger
from accord.models.opinions import batch
from accord.models.seeds import Seed

from tests.models.society.test_spreading import build_society

LOLLIPOP = nx.lollipop_graph(4, 5)
ARCS = nx.DiGraph([(0, 1), (1, 2), (2, 0), (2, 1), (2, 3), (3, 4), (4, 5), (5, 3), (6, 5), (4, 6)])
SLOW_LEDGER = {"mechanism": "averaging", "network": "path(n=45)", "witnesses": [0], "rng": 1}


class OwnStubborn(Stubborn):
    pass


@pytest.fixture
def early_limit(monkeypatch):
    """Let the default limit cut every run after four steps."""
    monkeypatch.setattr(batch, "USUAL_LIMIT", 4)
    monkeypatch.setattr(batch.Batch, "_should_extend_run", lambda *_: False)


def list_statuses(model):
    return [judgement.status for judgement in model.verdict.judgements]


@pytest.mark.parametrize(
    "settings",
    [
        {"traitors": 0},
        {"traitors": 0, "weights": "uniform"},
        {"conduct": "stubborn"},
        {"conduct": "stubborn", "weights": "best-constant"},
        {"conduct": "equivocating"},
        {"conduct": "extreme"},
        {"conduct": "silent"},
        {"conduct": "crash(at=2)"},
        {"conduct": "honest"},
        {"network": ARCS, "traitors": 0},
        {"network": ARCS, "conduct": "equivocating"},
        {"network": ARCS, "conduct": "silent"},
    ],
)
def test_the_solution_is_the_end_of_a_long_run(early_limit, settings):
    traitors = {} if "traitors" in settings else {"traitors": 2, "placement": "given(nodes=[3, 6])"}
    settings = {"network": LOLLIPOP, "tolerance": 1e-9, "rng": 3} | traitors | settings
    solved = Averaging(**settings).run()
    long = Averaging(**settings, max_steps=20_000).run()

    assert (solved.clock, solved.outcome()["solved_for_rest"]) == (4, True)
    assert not long.outcome()["solved_for_rest"]
    assert solved.opinions == pytest.approx(long.opinions, abs=1e-7)
    assert solved.disagreement == pytest.approx(long.disagreement, abs=1e-7)
    assert list_statuses(solved) == list_statuses(long)


@pytest.mark.parametrize("conduct", ["equivocating", "stubborn", "silent", "honest"])
def test_equal_weights_of_a_complete_network(early_limit, monkeypatch, conduct):
    monkeypatch.setattr("accord.models.opinions.equal_weights.is_unlisted", lambda _: True)
    weights = "constant(alpha=0.0123)"
    settings = {"network": "complete(n=7)", "weights": weights, "traitors": 2, "conduct": conduct, "rng": 3}
    solved = Averaging(**settings).run()
    assert isinstance(solved._setting.matrix, batch.EqualWeights)
    assert solved.opinions == pytest.approx(Averaging(**settings, max_steps=9000).run().opinions, abs=1e-5)


@pytest.mark.parametrize(
    "settings",
    [
        {"max_steps": 4},
        {"conduct": "drift"},
        {"conduct": "colluding"},
        {"conduct": "crash(at=9)"},
        {"conduct": OwnStubborn()},
        {"rule": "w-msr(f=0)"},
        {"network": "delayed(of=ring(n=8), low=1, high=1)"},
        {"traitors": 0, "weights": "constant(alpha=0.5, allow_unstable=true)"},
        {"weights": "constant(alpha=0.6, allow_unstable=true)"},
    ],
    ids=str,
)
def test_other_runs_are_inconclusive(early_limit, settings):
    model = Averaging(**{"network": "ring(n=8)", "traitors": 1, "rng": 1} | settings).run()
    assert (model.verdict.termination, model.outcome()["solved_for_rest"]) == ("inconclusive", False)


@pytest.mark.parametrize("conduct", ["equivocating", "honest", "crash(at=2)"])
def test_batches_and_single_steps_give_the_same_rows(early_limit, conduct):
    scenario = Averaging.Scenario(network="barabasi-albert(n=12, m=2)", traitors=2, conduct=conduct)
    seeds = [Seed(1, replicate) for replicate in range(3)]
    models = [Averaging(scenario, rng=seed) for seed in seeds]
    for model in models:
        while model.running:
            model.step()
    assert Averaging.run_many(scenario, seeds) == [model.recorded() for model in models]


def test_the_counts_of_a_solved_run_are_lower_bounds():
    factors = {"network": ["ring(n=5)", "ring(n=6000)"], "traitors": 1, "conduct": "stubborn(value=1.5)"}
    runs = accord.sweep("averaging", factors, seed=1, record=()).runs
    assert runs["final_mean"].tolist() == pytest.approx([1.5, 1.5])
    assert runs["validity"].tolist() == ["violated"] * 2
    assert not is_cut(runs).any()
    assert is_stopped(runs).tolist() == [False, True]
    for name in ("steps", "messages", "agreement_step"):
        assert read_outcome(runs, name).gaps["unfinished"].tolist() == [False, True]


@pytest.mark.parametrize("conduct", ["equivocating", "misreport", "silent", "crash(at=3)", "honest"])
def test_ledgers_are_solved(conduct):
    settings = SLOW_LEDGER | {"pairs": 2, "traitors": 1, "conduct": conduct}
    settings |= {"network": "path(n=90)", "placement": "given(nodes=[80])", "relative_tolerance": 1e-4}
    solved = PriceLedger(**settings).run()
    long = PriceLedger(**settings, max_steps=200_000).run()

    assert (solved.clock, solved.outcome()["solved_for_rest"]) == (2000, True)
    assert solved.audit.recorded == pytest.approx(long.audit.recorded, abs=1e-3)
    assert list_statuses(solved) == list_statuses(long)


def test_the_steps_of_a_ledger_give_the_row_of_the_fast_path():
    stepped = PriceLedger(**SLOW_LEDGER)
    while stepped.running:
        stepped.step()
    assert stepped.outcome()["solved_for_rest"]
    assert stepped.recorded() == PriceLedger(**SLOW_LEDGER).run().recorded()


@pytest.mark.parametrize(
    "settings",
    [
        {"max_steps": 2000},
        {"traitors": 1, "conduct": "drift"},
        {"traitors": 1, "conduct": "crash(at=5000)"},
        {"channel": "loss(p=0.1)"},
    ],
    ids=str,
)
def test_other_ledgers_are_inconclusive(settings):
    model = PriceLedger(**SLOW_LEDGER | settings).run()
    assert (model.verdict.validity, model.outcome()["solved_for_rest"]) == ("inconclusive", False)


def test_a_sweep_tells_a_typed_limit_from_the_equal_default():
    factors = {"mechanism": "averaging", "network": "path(n=120)", "witnesses": 1}
    runs = [accord.sweep("price-ledger", factors | limit, seed=1).runs for limit in ({}, {"max_steps": 2000})]
    assert [frame["solved_for_rest"].item() for frame in runs] == [True, False]


def test_spread_is_solved():
    society = build_society("path(n=101)", {100: "stubborn(value=80)"})
    entries = society.spread(30, society.at[:1], "averaging", prices=(0, 100))
    assert list(entries.values())[:100] == pytest.approx(np.linspace(30, 80, 101)[:100])
    assert (entries.solved_for_rest, entries.rounds) == (True, 2000)


def test_spread_refuses_other_unsettled_entries():
    society = build_society("path(n=60)")
    with pytest.raises(InputError, match=r"after 2,000 rounds.*max_steps=20_000"):
        society.spread(30, society.at[:1], "trimmed-averaging(f=0)", prices=(0, 100))
    with pytest.raises(InputError, match="max_steps=0 is not a positive integer"):
        society.spread(30, society.at[:1], "averaging", prices=(0, 100), max_steps=0)
