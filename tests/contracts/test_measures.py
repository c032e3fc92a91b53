"""Contract of every measure: no row of its table pools runs with different settings.

Each test starts with a small sweep of one design point. For each setting of the model, a copy of these runs gets
another level of this setting and loses a replicate. The numbers of runs then show which rows a table pools.
"""

from collections import Counter
from contextlib import nullcontext
from functools import cache
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord import Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.labels import number
from accord.analysis.measures import measures
from accord.analysis.runs.scenarios import described
from accord.analysis.runs.verdicts import ATTACK_FACTORS
from accord.analysis.statistics.endings import GAPS
from accord.analysis.statistics.summary_tables import list_key_columns
from accord.core.errors import InputError
from accord.models import models

_SEALED = "chatterjee-samuelson"
_UNITS = "given(units=[[0.01, 2, 0, 0, 900], [0.02, 1, 0, 0, 900], [0.03, 1, 0, 0, 900]], demand=850)"

_POINTS: dict[str, tuple[str, dict[str, Any]]] = {
    "agreement-time": ("averaging", {}),
    "alternatives": ("negotiation", {"domain": "trade(steps=10)", "deadline": 5, "traitors": 1}),
    "balanced-outcomes": (
        "negotiation",
        {"domain": "pie(steps=10)", "deadline": 5, "network": "path(n=3)", "capacity": 1},
    ),
    "stable-prices": (
        "negotiation",
        {"domain": "trade(steps=10, value=80, cost=30)", "roles": "{0: buyer, '*': seller}", "capacity": 1},
    ),
    "availability": ("registers", {"traitors": 1, "conduct": "crash(at=0)", "f": 1}),
    "bargaining": ("negotiation", {"traitors": 1}),
    "bargaining-power": ("matching", {"traitors": 1}),
    "best-lies": ("dispatch", {"traitors": 1}),
    "best-responses": ("negotiation", {"traitors": 1}),
    "bias": ("biased-averaging", {}),
    "capture": ("averaging", {"traitors": 1}),
    "double-spending": ("chain", {"attack": "double-spend", "share": 0.4, "delay": 0}),
    "selfish-mining": ("chain", {"attack": "selfish", "share": 0.4, "delay": 0}),
    "stale-blocks": ("chain", {}),
    "sampling": ("sampling", {"traitors": 1}),
    "shards": ("shards", {"traitors": 9}),
    "scaling": ("ledgers", {}),
    "clusters": ("averaging", {"rule": "hegselmann-krause"}),
    "collusion": ("market", {}),
    "command-cost": ("servers", {}),
    "connectivity": ("generals", {"relay": True, "traitors": 1}),
    "conservation": ("averaging", {}),
    "contraction": ("averaging", {}),
    "coordinated-attack": ("two-generals", {"loss": 0.5}),
    "decision-time": ("generals", {"traitors": 1}),
    "defences": ("settlement", {"traitors": 1, "proofs": False}),
    "lie-checks": ("settlement", {"traitors": 1, "proofs": False}),
    "dispatch": ("dispatch", {"traitors": 1}),
    "bilateral-trade": (
        "negotiation",
        {
            "procedure": "sealed-offers",
            "domain": "trade(low=0, high=1)",
            "tactic": _SEALED,
            "rivals": _SEALED,
        },
    ),
    "false-accepts": ("disks", {"traitors": 1, "protocol": "merkle-disk(bits=2)"}),
    "language-models": (
        "negotiation",
        {"tactic": "language-model(scripted)", "deadline": 4, "domain": "pie(steps=10)"},
    ),
    "first-share": (
        "negotiation",
        {
            "domain": "pie(steps=20, discount=0.9)",
            "tactic": "equilibrium",
            "rivals": "equilibrium",
            "information": "complete",
        },
    ),
    "flock-order": ("swarm", {"traitors": 1}),
    "gode-sunder": ("market", {}),
    "incentives": ("market", {"traitors": (0, 1)}),
    "inequality": ("exchange", {"traitors": 1}),
    "ledger-entries": ("price-ledger", {"traitors": 1}),
    "liars": ("market", {"traitors": 1}),
    "locks": ("locks", {}),
    "market": ("market", {"traitors": 1}),
    "message-cost": ("generals", {}),
    "nemesis": ("servers", {"traitors": 1}),
    "optimisers": ("optimisation", {"traitors": 1}),
    "proof-cost": ("disks", {"traitors": 1}),
    "proposer-share": ("legislature", {}),
    "ratification": ("treaty", {"traitors": 1, "placement": "first"}),
    "recovery": ("deadlock", {}),
    "reputation": ("market", {"traitors": 1}),
    "deterrence": ("market", {"traitors": 1}),
    "reputation-limits": ("market", {"traitors": 1}),
    "robustness": ("averaging", {"traitors": 1, "rule": "w-msr"}),
    "consensus-rounds": ("generals", {"protocol": "ben-or"}),
    "protocol-threshold": ("generals", {"traitors": 1}),
    "tolerance": ("averaging", {"traitors": 1}),
    "tournament": ("negotiation", {"traitors": 1}),
    "validity": ("averaging", {"traitors": 1}),
    "voting-power": ("legislature", {}),
    "wrong-reads": ("registers", {"traitors": 1}),
}
"""The model and the settings with which each measure is tested."""

_SMALL: dict[str, dict[str, Any]] = {
    "averaging": {"network": "complete(n=6)", "max_steps": 50},
    "biased-averaging": {"network": "complete(n=6)", "max_steps": 30},
    "chain": {"max_steps": 100, "interval": 10},
    "disks": {
        "network": "complete(n=2)",
        "placement": "first",
        "conduct": "corrupting",
        "commands": 1,
        "reads": 1.0,
        "f": 1,
    },
    "dispatch": {"case": _UNITS, "max_steps": 50},
    "exchange": {"network": "complete(n=6)", "max_steps": 10},
    "generals": {"network": "complete(n=7)", "f": 1},
    "market": {"valuation": "gode-sunder(market=3)", "periods": 1, "shouts": 20},
    "matching": {"network": "path(n=4)"},
    "optimisation": {"network": "complete(n=6)", "max_steps": 50},
    "price-ledger": {"network": "complete(n=6)", "witnesses": 3},
    "registers": {"f": 1},
    "locks": {"max_steps": 50},
    "servers": {"commands": 1, "f": 1},
    "sampling": {"voters": 30, "max_steps": 50},
    "ledgers": {"max_steps": 5},
    "settlement": {"periods": 1},
    "shards": {"nodes": 30, "shards": 4, "max_steps": 20},
    "swarm": {"robots": 10, "max_steps": 10},
}
"""Settings that make the runs of a model short."""

_OTHER: dict[str, Any] = {
    "max_steps": 2000,
    "max_events": 2_000_000,
    "allow_below_bound": False,
    "placement": "last",
    "corruptible": "all",
    "traitors": 2,
    "tolerance": 0.5,
    "rest": 0.5,
    "patience": 20,
    "weights": "max-degree",
    "channel": "uniform",
    "scheduler": "random",
    "pace": 2.0,
    "f": 0,
    "clients": 3,
    "liars": 1,
    "client_conduct": "silent",
    "commands": 5,
    "keys": 7,
    "reads": 0.25,
    "pause": 1.0,
    "warmup": 9.0,
    "rate": 1.0,
    "service": 0.5,
    "relay": True,
    "case": _UNITS.replace("0.03", "0.04"),
    "leader": 1,
    "feedback": 0.5,
    "payment": "vcg",
    "endowment": "equal",
    "exchange": "coin",
    "quota": "unanimity",
    "recognition": "rotating",
    "discount": 0.5,
    "deadline": 7,
    "break_off": 0.5,
    "generosity": 2.0,
    "demand": 0.5,
    "tremble": 0.5,
    "institution": "call-auction(price_rule=pairs)",
    "trader": "truthful",
    "sellers": "truthful",
    "periods": 2,
    "shouts": 30,
    "tick": 0.5,
    "matching": "leaving",
    "tactic": "micro",
    "rivals": "micro",
    "tactics": "{0: micro}",
    "information": "complete",
    "discounting": "deals",
    "draft": "selfish",
    "node_ids": False,
}
"""Another level of each setting."""

_OTHER_OF: dict[str, dict[str, Any]] = {
    "averaging": {
        "network": "ring(n=6)",
        "rule": "median",
        "initial": "normal",
        "conduct": "stubborn(value=5)",
    },
    "biased-averaging": {
        "controller": "proportional",
        "network": "ring(n=6)",
        "initial": "normal",
        "biased": 2,
        "kind": "growing",
        "bias": 0.2,
        "allow_unstable": True,
    },
    "chain": {
        "network": "ring(n=6)",
        "delay": 2.0,
        "interval": 20.0,
        "adjustment": 50,
        "attack": "selfish",
        "share": 0.3,
        "confirmations": 3,
        "patience": 20,
        "gamma": 0.5,
    },
    "deadlock": {"processes": 3, "recovery": "preemption"},
    "disks": {"network": "ring(n=2)", "protocol": "merkle-disk(bits=3)", "conduct": "forging"},
    "dispatch": {
        "network": "path(n=3)",
        "rule": "median",
        "conduct": "misreport(factor=3)",
        "events": "link-fails(at=5, between=[0, 1])",
        "feedback": 0.001,
    },
    "exchange": {"network": "ring(n=6)", "conduct": "breach", "debt": 2.0, "tax": 0.1},
    "generals": {
        "network": "circulant(offsets=[1, 2, 3], n=7)",
        "protocol": "phase-king",
        "conduct": "random",
        "initial": "bits(p=1)",
    },
    "ledgers": {
        "ledger": "raft",
        "network": "ring(n=16)",
        "block": 50,
        "interval": 10.0,
        "shard_size": 8,
        "liars": 0.2,
    },
    "legislature": {
        "network": "star(n=3)",
        "weights": "[2, 2, 1]",
        "probabilities": "[2, 1, 1]",
        "discounts": "{0: 0.5}",
    },
    "market": {
        "network": "complete(n=12)",
        "valuation": "gode-sunder(market=2)",
        "conduct": "breach",
        "roles": "role",
        "traders": "{'buyer 1': zip}",
        "mix": "{zip: 0.5}",
        "mix_side": "buyers",
        "ceiling": 100.0,
        "floor": 50.0,
        "tax": 5.0,
        "escrow": False,
        "accidents": 0.1,
        "gang": False,
        "reputation": "own",
    },
    "locks": {"lock": "ticket", "threads": 4, "hold": 2},
    "matching": {"network": "star(n=4)", "conduct": "breach"},
    "negotiation": {
        "network": "path(n=2)",
        "domain": "random(issues=2)",
        "procedure": "single-text",
        "roles": "{0: first, '*': second}",
        "capacity": 2,
        "rival_offers": "told",
        "conduct": "breach",
    },
    "optimisation": {
        "data": "random(rows=2)",
        "loss": "huber",
        "ridge": 0.1,
        "algorithm": "admm",
        "allow_unstable": True,
        "network": "ring(n=6)",
        "rule": "median",
        "initial": "normal",
        "conduct": "stubborn(value=5)",
    },
    "price-ledger": {
        "mechanism": "merkle",
        "network": "ring(n=6)",
        "witnesses": 2,
        "conduct": "silent",
        "head_start": False,
        "tactic": "time-dependent(beta=2)",
        "lies_use_channel": False,
        "resends": 1,
        "patience": 5,
        "pairs": 2,
        "buyer_bluff": 0.1,
        "seller_bluff": 0.2,
        "guess_error": 0.3,
        "relative_tolerance": 0.05,
        "max_steps": 100,
    },
    "registers": {"network": "ring(n=5)", "protocol": "masking", "conduct": "corrupting"},
    "sampling": {
        "rule": "slush",
        "voters": 40,
        "k": 19,
        "alpha": 15,
        "beta": 10,
        "split": 0.6,
        "lie": "silent",
    },
    "servers": {"network": "ring(n=5)", "protocol": "raft", "conduct": "crash"},
    "settlement": {
        "valuation": "uniform(buyers=11, sellers=11)",
        "network": "complete(n=22)",
        "rule": "linear",
        "quorum": False,
        "proofs": True,
        "servers": 5,
        "faulty_servers": 1,
        "protocol": "raft",
        "server_conduct": "silent",
        "server_placement": "first",
        "ranked": True,
        "roles": "role",
        "patience": 60,
        "conduct": "breach",
    },
    "shards": {"nodes": 40, "shards": 5, "capacity": 20},
    "swarm": {
        "behaviour": "cucker-smale",
        "robots": 12,
        "side": 6.0,
        "sight": 1.5,
        "speed": 0.2,
        "noise": 0.5,
        "clearance": 0.1,
        "conduct": "stubborn(value=5)",
    },
    "treaty": {
        "network": "ring(n=4)",
        "protocol": "ratification(quorum=2)",
        "conduct": "colluding",
        "domain": "random(parties=4)",
    },
    "two-generals": {"strategy": "random-key", "rounds": 4, "loss": 0.25, "copies": 2, "cut": 1},
}

_POOLED: dict[str, set[str]] = {
    "availability": {"traitors"},
    "best-lies": {"conduct"},
    "best-responses": {"domain", "tactic", "rivals", "tactics"},
    "command-cost": {"commands"},
    "incentives": {"traitors"},  # a row compares two numbers of traitors
    "robustness": {"traitors"},
    "protocol-threshold": {"conduct", "placement"},
    "dispatch": {"placement"},
    "gode-sunder": {"roles", "reputation"},  # both need a network, and the measure repeats runs without it
    "tournament": {"domain", "tactic", "rivals", "tactics"},
}
"""Settings that a measure summarises or refuses. Its caption, its columns or an error name them."""

_COMPARED = (
    *("within", "honest_change_sure", "traitor_change_sure", "by_place", "by_institution", "by_both"),
    *("lost", "lost_low", "lost_high"),
)
"""Columns that compare several rows, for example with Holm's correction."""


@cache
def _sweep(model: str, **settings: Any) -> Result:
    speaks = "language-model" in str(settings)
    record = ("steps", "parties", "offers") if speaks else ("steps", "parties")
    with scripted_server() if speaks else nullcontext():
        return sweep(model, _SMALL.get(model, {}) | settings, replicates=3, seed=2, record=record)


def _people(result: Result, folder: Path) -> str:
    """Write a table with the parties of the first run, and return its level."""
    pd.DataFrame({"name": result.replay(0).network.node_labels}).to_csv(folder / "people.csv", index=False)
    return str(folder / "people.csv")


def _repeats_lower_end(row: dict[Any, Any], column: str) -> bool:
    """Return whether a column has an upper end that is there only because another row has a range."""
    return column.endswith("_upper") and number(row[column]) == number(row[column.removesuffix("_upper")])


def _rows(table: pd.DataFrame) -> Counter[tuple[str, ...]]:
    """Return the results in each row of a table, without the columns that define the row."""
    results = table.loc[:, "runs":].drop(columns=[*_COMPARED], errors="ignore")
    # a table has these counts only if they are not 0 in all rows
    optional = [each for each in results.columns if each in ("cut", "cut_runs") or each.endswith(GAPS)]
    return Counter(
        tuple(
            f"{column}={'' if pd.isna(value) else number(value)}"
            for column, value in row.items()
            if (column not in optional or value) and not _repeats_lower_end(row, column)
        )
        for row in results.to_dict("records")
    )


def test_every_measure_is_tested() -> None:
    assert set(_POINTS) == set(measures)


@pytest.mark.heavy_except(
    "agreement-time",
    "availability",
    "bargaining",
    "bargaining-power",
    "bias",
    "clusters",
    "command-cost",
    "coordinated-attack",
    "decision-time",
    "dispatch",
    "flock-order",
    "inequality",
    "ledger-entries",
    "lie-checks",
    "locks",
    "market",
    "optimisers",
    "proof-cost",
    "ratification",
    "recovery",
    "sampling",
    "scaling",
    "shards",
    "stale-blocks",
    "voting-power",
)
@pytest.mark.parametrize("name", _POINTS)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_separates_every_setting(name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    # the rows below get other settings but keep their results, so no repetition can match them
    monkeypatch.setattr("accord.analysis.runs.comparing.require_same_numbers", lambda results, row: None)
    measure, (model, point) = measures[name], _POINTS[name]
    result = _sweep(model, **point)
    runs, beside = described(result.runs), [getattr(result, measure.beside)] if measure.beside else []
    two = runs[runs["replicate"] < 2]
    frames, levels = {}, {}
    for place, (field, info) in enumerate(models[model].Scenario.model_fields.items(), 1):
        if field not in (*_POOLED.get(name, ()), "traitor_share"):  # a share only sets `traitors`
            level = _people(result, tmp_path) if field == "parties" else (_OTHER | _OTHER_OF[model])[field]
            levels[field] = info.default if (runs[field] == level).all() else level
            some = two.assign(run=two["run"] + 100 * place, **{field: [levels[field]] * len(two)})
            frames[field] = some, *(each.assign(run=each["run"] + 100 * place) for each in beside)
    frames["unchanged"] = runs, *beside

    @cache
    def table(*chosen: str) -> pd.DataFrame:
        together = [pd.concat(each, ignore_index=True) for each in zip(*map(frames.get, chosen), strict=True)]
        return measure(*together)

    def is_pooled(found: pd.DataFrame) -> bool:
        return bool(_rows(alone) - _rows(found)) or found.duplicated(list_key_columns(found)).any()

    def is_ignored(field: str) -> bool:
        """Return whether the other level has no row, although the measure applies to it."""
        if field in whole.columns and levels[field] in set(whole[field]):
            return False
        if field in ATTACK_FACTORS and not runs["traitors"].any():
            return False  # it has no effect
        try:
            return len(table(field)) > 0 and len(table(field, "unchanged")) == len(alone)
        except InputError:
            return False

    alone, whole = table("unchanged"), table(*frames)
    if is_pooled(whole):
        assert not [each for each in levels if is_pooled(table(each, "unchanged"))]
    most = alone["runs"].max()
    assert set(whole["runs"]) == {most, most * 2 // 3}
    assert not [each for each in levels if is_ignored(each)]
    assert measure.answer(whole)
    assert len(measure.digest(whole))
