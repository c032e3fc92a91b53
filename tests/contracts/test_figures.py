"""Contract of every figure: if a factor varies, the page separates its levels, or names those that it shows.

For each figure, a small sweep starts from one point. Each other point of the sweep changes one factor. A figure that
mixes the levels of a factor would draw fewer marks than the pages of single runs together, or other values.
"""

from collections import Counter
from contextlib import nullcontext, suppress
from functools import cache
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.figures import figures
from accord.analysis.runs.verdicts import ATTACK_FACTORS
from accord.analysis.styles.style import GREY
from accord.analysis.vocabulary.factors import name_factor
from accord.core.errors import InputError
from accord.experiments.designs.design import paired
from accord.models.catalogue import models
from matplotlib.collections import LineCollection, PathCollection, QuadMesh
from matplotlib.figure import Figure as Page

TRAITORS = {"traitors": (1, 2), "placement": ("first", "last"), "corruptible": (None, "all")}
MESSAGES = {
    "traitors": (1, 2),
    "placement": ("last", "first"),
    "corruptible": (None, "all"),
    "network": ("complete(n=7)", "complete(n=8)"),
    "conduct": ("silent", "corrupting"),
    "f": (2, 1),
    "channel": ("constant", "constant(delay=2)"),
    "scheduler": ("earliest", "random"),
    "pace": (1.0, 2.0),
    "allow_below_bound": (True, False),
    "max_events": (1000000, 900000),
    "max_steps": (200, 201),
}
CLIENTS = {
    **MESSAGES,
    "clients": (2, 3),
    "liars": (0, 1),
    "client_conduct": ("silent", "corrupting"),
    "commands": (2, 3),
    "keys": (1, 2),
    "reads": (0.5, 1.0),
    "pause": (0.0, 1.0),
    "warmup": (0.0, 9.0),
    "rate": (None, 1.0),
    "service": (0.0, 0.5),
    "relay": (False, True),
}
FACTORS: dict[str, dict[str, tuple[Any, Any]]] = {
    "averaging": {
        **TRAITORS,
        "network": ("complete(n=5)", "ring(n=6)"),
        "rule": ("linear", "median"),
        "weights": ("metropolis", "max-degree"),
        "initial": ("uniform", "ramp"),
        "conduct": ("stubborn(value=2)", "stubborn(value=3)"),
        "tolerance": (1e-3, 1e-2),
        "max_steps": (20, 30),
        "patience": (100, 50),
    },
    "generals": {
        **MESSAGES,
        "protocol": ("bracha", "paxos"),
        "initial": ("bits", "bits(p=1)"),
        "relay": (False, True),
    },
    "servers": {**CLIENTS, "protocol": ("raft", "pbft")},
    "registers": {**CLIENTS, "protocol": ("abd", "masking")},
    "disks": {
        **CLIENTS,
        "network": ("complete(n=4)", "complete(n=5)"),
        "protocol": ("merkle-disk", "merkle-disk(bits=2)"),
        "keys": (4, 64),
    },
    "negotiation": {
        "network": ("complete(n=2)", "path(n=3)"),
        "traitors": (1, 0),
        "placement": ("first", "last"),
        "corruptible": (None, "all"),
        "conduct": ("breach(p=0.5)", "misreport"),
        "domain": ("random(issues=2, levels=4)", "random(issues=3, levels=4)"),
        "procedure": ("alternating-offers", "single-text"),
        "tactic": ("time-dependent(beta=1)", "time-dependent(beta=2)"),
        "rivals": ("time-dependent(beta=1)", "time-dependent(beta=3)"),
        "tactics": ("{}", "{0: micro}"),
        "information": ("private", "complete"),
        "deadline": (10, 20),
        "break_off": (0.0, 0.1),
        "discounting": ("all", "deals"),
        # other levels need a domain with roles, and alternating offers; the figure `alternatives` has them
        "roles": (None, None),
        "capacity": (None, None),
        "rival_offers": ("hidden", "told"),
        "max_steps": (100, 101),
    },
    "legislature": {
        "network": ("complete(n=3)", "complete(n=5)"),
        "quota": ("majority", "unanimity"),
        "recognition": ("random", "fixed"),
        "weights": ("{}", "[2, 2, 1]"),
        "probabilities": ("{}", "[2, 1, 1]"),
        "discounts": ("{}", "{0: 0.5}"),
        "discount": (0.8, 0.9),
        "deadline": (None, 5),
        "break_off": (0.0, 0.1),
        "generosity": (1.0, 1.1),
        "demand": (1.0, 0.9),
        "tremble": (0.0, 0.1),
        "max_steps": (100, 101),
    },
    "market": {
        "node_ids": (None, False),
        **TRAITORS,
        "conduct": ("misreport", "breach"),
        "valuation": ("smith", "gode-sunder(market=3)"),
        "network": (None, "complete(n=22)"),
        "institution": ("continuous-double-auction", "call-auction"),
        "trader": ("zero-intelligence", "truthful"),
        "sellers": (None, "truthful"),
        "periods": (1, 2),
        "shouts": (50, 60),
        "tick": (0.01, 0.1),
        "roles": (None, None),  # another level needs a network in a file
        "traders": ("{}", "{'buyer 1': shaded}"),
        "mix": ("{}", "{shaded: 0.5}"),
        "mix_side": ("both", "buyers"),
        "ceiling": (None, 1.5),
        "floor": (None, 2.5),
        "tax": (0.0, 0.5),
        "escrow": (True, False),
        "accidents": (0.0, 0.2),
        "gang": (True, True),  # another level needs a network
        "reputation": (
            "none",
            "none",
        ),  # another level needs a network; the figure `reputation` has its own test
        "tolerance": (0.05, 0.1),
        "max_steps": (100, 101),
    },
    "exchange": {
        **TRAITORS,
        "conduct": ("breach(p=0.5)", "breach(p=0.9)"),
        "network": ("complete(n=6)", "ring(n=7)"),
        "exchange": ("coin", "split"),
        "debt": (0.0, 2.0),
        "tax": (0.0, 0.0),  # another level needs divisible money
        "endowment": ("equal(amount=1)", "equal(amount=5)"),
        "tolerance": (1e-6, 1e-5),
        "max_steps": (20, 30),
    },
    "dispatch": {
        "node_ids": (None, False),
        **TRAITORS,
        "case": ("ieee(case6ww)", "wood-wollenberg"),
        "network": ("ring(n=3)", "path(n=3)"),
        "conduct": ("stubborn(value=5)", "stubborn(value=6)"),
        "weights": ("metropolis", "max-degree"),
        "rule": ("linear", "w-msr"),
        "leader": (None, 0),
        "feedback": (None, 0.01),
        "payment": ("uniform", "vcg"),
        "rest": (1e-10, 1e-9),
        "events": (None, "demand(at=5, to=200)"),
        "tolerance": (1e-6, 1e-5),
        "max_steps": (20, 30),
        "patience": (100, 50),
    },
    "settlement": {
        "node_ids": (None, False),
        "roles": (None, None),  # another level needs a table or a network in a file
        **TRAITORS,
        "conduct": ("misreport(factor=2)", "breach"),
        "valuation": ("smith", "uniform(buyers=11, sellers=11)"),
        "network": (None, "complete(n=22)"),
        "rule": ("w-msr", "linear"),
        "quorum": (True, False),
        "proofs": (False, True),
        "servers": (4, 5),
        "faulty_servers": (None, 1),
        "protocol": ("pbft", "raft"),
        "server_conduct": ("forging", "silent"),
        "server_placement": ("random", "first"),
        "ranked": (False, True),
        "periods": (2, 3),
        "patience": (50, 60),
        "tick": (0.01, 0.05),
        "tolerance": (1e-3, 1e-2),
        "max_steps": (100, 101),
    },
    "optimisation": {
        **TRAITORS,
        "conduct": ("stubborn(value=2)", "stubborn(value=3)"),
        "data": ("random", "random(rows=2)"),
        "loss": ("quadratic", "huber"),
        "ridge": (0.1, 0.2),
        "algorithm": ("extra", "admm"),
        "allow_unstable": (False, True),
        "network": ("complete(n=5)", "ring(n=6)"),
        "weights": ("metropolis", "max-degree"),
        "rule": ("linear", "w-msr"),
        "initial": ("uniform", "ramp"),
        "tolerance": (1e-6, 1e-5),
        "rest": (1e-10, 1e-9),
        "max_steps": (20, 30),
        "patience": (100, 50),
    },
    "matching": {
        **TRAITORS,
        "conduct": ("misreport", "misreport(factor=0.9)"),
        "network": ("path(n=4)", "ring(n=5)"),
        "matching": ("replacement(rounds=5)", "leaving"),
        "max_steps": (100, 101),
    },
    "swarm": {
        "traitors": (1, 2),
        "conduct": ("stubborn(value=2)", "stubborn(value=3)"),
        "behaviour": ("vicsek", "cucker-smale"),
        "robots": (10, 12),
        "side": (5.0, 6.0),
        "sight": (1.0, 1.5),
        "speed": (0.1, 0.2),
        "noise": (1.0, 2.0),
        "clearance": (0.0, 0.1),
        "tolerance": (1e-3, 1e-2),
        "max_steps": (20, 30),
        "patience": (100, 50),
    },
    "treaty": {
        "node_ids": (None, False),
        **MESSAGES,
        "network": ("complete(n=4)", "harary(k=3, n=4)"),
        "f": (1, 0),
        "domain": ("random(parties=4, issues=1)", "random(parties=4, issues=2)"),
        "protocol": ("ratification", "ratification(quorum=2)"),
        "draft": ("passable", "selfish"),
        "relay": (False, True),
    },
    "biased-averaging": {
        "controller": ("integral", "integral(integral=0.01)"),
        "network": ("complete(n=5)", "ring(n=6)"),
        "initial": ("uniform", "ramp"),
        "biased": (1, 2),
        "placement": ("first", "last"),
        "corruptible": (None, "all"),
        "kind": ("constant", "growing"),
        "bias": (0.1, 0.2),
        "allow_unstable": (False, True),
        "tolerance": (1e-6, 1e-5),
        "max_steps": (20, 30),
        "patience": (100, 50),
    },
    "chain": {
        "network": ("complete(n=5)", "ring(n=6)"),
        "delay": (1.0, 2.0),
        "interval": (10.0, 20.0),
        "adjustment": (0, 20),
        "attack": ("none", "selfish"),
        "share": (0.4, 0.3),
        "confirmations": (1, 2),
        "patience": (50, 20),
        "gamma": (0.0, 0.5),
        "max_steps": (100, 110),
    },
    "sampling": {
        "rule": ("snowball", "slush"),
        "voters": (40, 50),
        "k": (20, 19),
        "alpha": (14, 15),
        "beta": (20, 10),
        "split": (0.5, 0.6),
        "traitors": (1, 2),
        "lie": ("balance", "silent"),
        "max_steps": (100, 110),
    },
    "shards": {
        "nodes": (40, 50),
        "shards": (4, 5),
        "traitors": (2, 3),
        "capacity": (100, 90),
        "max_steps": (20, 30),
    },
    "ledgers": {
        "ledger": ("proof-of-work", "pbft"),
        "network": ("complete(n=8)", "ring(n=9)"),
        "service": (0.01, 0.02),
        "block": (100, 90),
        "interval": (20.0, 10.0),
        "shard_size": (50, 4),
        "liars": (0.2, 0.3),
        "max_steps": (20, 30),
    },
    "price-ledger": {
        **TRAITORS,
        "mechanism": ("quorum", "merkle"),
        "network": ("ring(n=6)", "path(n=7)"),
        "witnesses": (3, 2),
        "conduct": ("misreport(factor=1.5)", "silent"),
        "head_start": (True, False),
        "pairs": (1, 2),
        "channel": ("constant", "loss"),
        "lies_use_channel": (True, False),
        "resends": (0, 1),
        "patience": (100, 5),
        "tactic": ("time-dependent", "time-dependent(beta=2)"),
        "buyer_bluff": (0.0, 0.1),
        "seller_bluff": (0.0, 0.2),
        "guess_error": (0.5, 0.3),
        "relative_tolerance": (0.01, 0.05),
        "max_steps": (100, 101),
    },
    "deadlock": {
        "processes": (2, 3),
        "recovery": ("random-back-off", "preemption"),
        "max_steps": (100, 101),
    },
    "locks": {
        "lock": ("test-and-set", "ticket"),
        "threads": (4, 5),
        "hold": (1, 2),
        "max_steps": (100, 101),
    },
    "two-generals": {
        "strategy": ("handshake", "random-key"),
        "rounds": (3, 4),
        "loss": (0.1, 0.2),
        "copies": (1, 2),
        "cut": (0, 1),
        "max_steps": (100, 101),
    },
}
"""Two levels of each factor, by model. The first levels define the point from which the sweep starts."""

SHOWN: dict[str, tuple[str, dict[str, tuple[Any, Any]]]] = {
    "alternatives": (
        "negotiation",
        {
            "domain": ("trade(steps=10, cost=0)", "trade(steps=20, cost=0)"),
            "roles": ("{0: seller, '*': buyer}", "{1: seller, '*': buyer}"),
            "capacity": (None, 1),
        },
    ),
    "stable-prices": (
        "negotiation",
        {
            "domain": ("trade(steps=10, value=80, cost=30)", "trade(steps=20, value=80, cost=30)"),
            "roles": ("{0: buyer, '*': seller}", "{1: buyer, '*': seller}"),
            "procedure": ("alternating-offers", "deferred-acceptance"),
            "traitors": (0, 1),
            "discounting": ("all", "all"),
            "capacity": (1, 2),
        },
    ),
    "availability": ("registers", {"conduct": ("crash(at=0)", "corrupting"), "traitors": (0, 1)}),
    "clusters": ("averaging", {"rule": ("hegselmann-krause(epsilon=0.1)", "deffuant(epsilon=0.3)")}),
    "bias": ("biased-averaging", {}),
    "collusion": ("market", {}),
    "command-cost": ("servers", {"traitors": (0, 1)}),
    "concession": ("negotiation", {"tactics": ("{}", "{}")}),
    "language-models": (
        "negotiation",
        {
            "tactic": ("language-model(scripted)", "language-model(scripted, 0)"),
            "procedure": ("alternating-offers", "monotonic-concession"),
            "rivals": ("time-dependent", "time-dependent"),
        },
    ),
    "concession-curves": ("negotiation", {}),
    "connectivity-threshold": ("generals", {"relay": (True, False)}),
    "coordinated-attack": ("two-generals", {}),
    "decision-time": ("generals", {"channel": ("stabilisation(at=1)", "stabilisation(at=5)")}),
    "safety-liveness": ("generals", {}),
    "condition-number": ("averaging", {"weights": ("best-constant", "metropolis"), "traitors": (0, 1)}),
    "gode-sunder": (
        "market",
        {
            "valuation": ("gode-sunder", "gode-sunder(market=2)"),
            "network": (None, "complete(n=12)"),
            "traitors": (0, 1),
        },
    ),
    "defences": ("settlement", {}),
    "disagreement": ("averaging", {}),
    "dispatch-rounds": ("dispatch", {}),
    "double-spending": ("chain", {"attack": ("double-spend", "none"), "delay": (0, 1)}),
    "selfish-mining": ("chain", {"attack": ("selfish", "none"), "delay": (0, 1)}),
    "stale-blocks": ("chain", {}),
    "sampling": ("sampling", {}),
    "shards": ("shards", {}),
    "scaling": ("ledgers", {}),
    "bilateral-trade": (
        "negotiation",
        {
            "domain": ("trade(low=0, high=1, steps=20)", "trade(low=0, high=1, steps=30)"),
            "procedure": ("sealed-offers", "sealed-offers(k=0.2)"),
            "tactic": ("chatterjee-samuelson", "chatterjee-samuelson(k=0.2)"),
            "rivals": ("chatterjee-samuelson", "chatterjee-samuelson(k=0.2)"),
        },
    ),
    "negotiation-welfare": ("negotiation", {"tactics": ("{}", "{}")}),
    "efficiency-liars": ("market", {}),
    "false-accepts": (
        "disks",
        {
            "protocol": ("merkle-disk(bits=2)", "merkle-disk(bits=3)"),
            "conduct": ("forging", "corrupting"),
            "network": ("complete(n=2)", "complete(n=3)"),
            "traitors": (1, 0),
            "f": (1, 0),
            "commands": (1, 2),
            "reads": (1.0, 0.5),
        },
    ),
    "first-share": (
        "negotiation",
        {
            "domain": ("pie(steps=20, discount=0.9)", "pie(steps=20, discount=0.8)"),
            "tactic": ("equilibrium", "random"),
            "rivals": ("equilibrium", "random"),
            "information": ("complete", "complete"),
            "discounting": ("all", "all"),
            "traitors": (0, 1),
        },
    ),
    "incentives": ("market", {"traitors": (0, 1)}),
    "ledger-entries": ("price-ledger", {}),
    "lie-effects": ("market", {}),
    "locks": ("locks", {}),
    "flock-order": ("swarm", {}),
    "lorenz": ("exchange", {}),
    "gini": ("exchange", {"exchange": ("savings", "yard-sale"), "tax": (0.0, 0.1)}),
    "wealth-distribution": ("exchange", {"exchange": ("savings", "yard-sale"), "tax": (0.0, 0.1)}),
    "message-cost": ("generals", {"traitors": (0, 1)}),
    "nemesis": ("servers", {"channel": ("constant", "constant + loss(p=0.1)")}),
    "offered-load": ("servers", {"rate": (1.0, 2.0), "pause": (0.0, 0.0)}),
    "offers": ("negotiation", {}),
    "opinion-network": ("averaging", {}),
    "optimisers": ("optimisation", {}),
    "phase-diagram": ("generals", {}),
    "network-gains": ("matching", {}),
    "price-averaging": ("settlement", {}),
    "proof-cost": ("disks", {"conduct": ("corrupting", "silent"), "reads": (1.0, 0.5)}),
    "proposer-share": ("legislature", {}),
    "ratification": ("treaty", {}),
    "recovery": ("deadlock", {}),
    "reputation": ("market", {}),
    "deterrence": ("market", {"traitors": (1, 2)}),
    "consensus-rounds": ("generals", {"protocol": ("ben-or", "bracha"), "traitors": (0, 1)}),
    "rule-tolerance": ("averaging", {}),
    "stability-region": ("biased-averaging", {}),
    "supply-demand": ("market", {}),
    "supply-demand-periods": ("market", {}),
    "period-prices": ("market", {}),
    "smith-alpha": ("market", {}),
    "tolerance-map": ("averaging", {}),
    "tournament": ("negotiation", {}),
    "trajectories": ("averaging", {}),
    "voting-power": ("legislature", {}),
    "wrong-reads": ("registers", {}),
}
"""The model that a test draws with each figure, and levels that this figure needs."""
WITH_HORIZONTAL_INTERVALS = ("deterrence", "lie-effects", "safety-liveness")


@cache
def varied(model: str, own: tuple[tuple[str, tuple[Any, Any]], ...]) -> Result:
    """Return a sweep in which the first run has the first level of each factor, and each other run changes one."""
    levels = FACTORS[model] | dict(own)
    if "parties" in models[model].Scenario.model_fields:  # the table must have the size of the network
        usual = models[model](**{factor: first for factor, (first, _) in levels.items()}, rng=0)
        levels["parties"] = None, pd.DataFrame({"name": usual.network.node_labels})
    size = len(levels) + 1
    points = {
        factor: [other if point == place else first for point in range(size)]
        for place, (factor, (first, other)) in enumerate(levels.items(), 1)
    }
    with scripted_server() if "language-model" in str(own) else nullcontext():
        return in_memory(sweep(model, paired(points), record=("steps", "parties")))


def in_memory(result: Result) -> Result:
    """Read the steps and parties once. Otherwise, each part of the result reads the folder again."""
    _ = result.steps, result.parties
    return result


@pytest.mark.heavy_except(
    "availability",
    "bias",
    "command-cost",
    "coordinated-attack",
    "dispatch-rounds",
    "flock-order",
    "ledger-entries",
    "locks",
    "lorenz",
    "message-cost",
    "network-gains",
    "offers",
    "optimisers",
    "price-averaging",
    "proof-cost",
    "ratification",
    "recovery",
    "sampling",
    "scaling",
    "selfish-mining",
    "shards",
    "supply-demand-periods",
    "trajectories",
    "voting-power",
)
@pytest.mark.parametrize("name", SHOWN)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.filterwarnings("ignore:the tactic chatterjee-samuelson")  # its k varies without the procedure's
@pytest.mark.filterwarnings("ignore:with payment=vcg")
def test_levels_are_separated_or_named(name: str) -> None:
    figure, (model, own) = figures[name], SHOWN[name]
    result = varied(model, tuple(own.items()))
    page = figure.page(result)
    text = " ".join(page.get_suptitle().split())
    shown, _, combined = text.partition("Combined: ")
    apart = []
    for factor, levels in result.factors.items():
        words = name_factor(result.runs, factor).phrase
        if f"{words} (" in combined:
            word = "inputs" if factor == "initial" else factor[:7]
            assert word in figure.caption.lower()  # the caption says how the levels are combined
        elif len(set(levels)) > 1 and f" {words} = " not in shown:
            apart.append(factor)
    panels = {figure.rows, figure.columns}
    if "traitors" in result.factors and not result.factors["traitors"][0]:
        panels |= {*ATTACK_FACTORS}  # without traitors, these factors have no effect
    apart = [each for each in apart if each not in panels]
    if not apart:
        return
    runs = [0, *(list(result.factors).index(factor) + 1 for factor in apart)]
    together = marks(figure.page(result.only(runs)) if combined else page, name)
    assert together or name == "availability"  # its marks need runs with every number of traitors
    for run in runs:
        with suppress(InputError):  # for example, a tournament needs several runs
            together.subtract(marks(figure.page(result.only([run])), name))
    assert min(together.values(), default=0) >= 0, f"{name} mixes levels of {', '.join(apart)}: {together}"


def marks(page: Page, name: str) -> Counter[float]:
    """Return the values that a page shows, and how often each occurs. Lines for comparison are broken or grey."""
    values: list[Any] = []
    for ax in page.axes:
        areas = [each for each in ax.collections if isinstance(each, QuadMesh | PathCollection)]
        if ax.get_label() == "<colorbar>":
            continue
        if areas:
            arrays = [each.get_array() for each in areas]
            values += [np.ma.filled(each.astype(float), np.nan) for each in arrays if each is not None]
            continue
        lines = [
            each
            for each in ax.lines
            if each.get_linestyle() in ("-", "None") and str(each.get_color()) != GREY
        ]
        values += [
            each.get_xdata() if name in ("nemesis", *WITH_HORIZONTAL_INTERVALS) else each.get_ydata()
            for each in lines
        ]
        if name == "price-averaging":
            values += [bars.datavalues for bars in ax.containers]
        if name in WITH_HORIZONTAL_INTERVALS:
            continue
        many = [each for each in ax.collections if isinstance(each, LineCollection)]
        segments = [line for each in many for line in each.get_segments()]
        # vertical segments are error bars
        values += [line[:, 1] for line in segments if len(line) and np.ptp(line[:, 0])]
    numbers = np.concatenate([np.ravel(np.asarray(each, dtype=float)) for each in values])
    return Counter(numbers[np.isfinite(numbers)].round(9).tolist())


def test_every_figure_and_every_factor_is_tested() -> None:
    assert set(SHOWN) == set(figures)
    for model, levels in FACTORS.items():
        # `varied` adds the parties, and a share cannot vary beside the number of traitors
        assert set(levels) == set(models[model].Scenario.model_fields) - {"parties", "traitor_share"}
