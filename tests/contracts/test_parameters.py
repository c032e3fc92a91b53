"""Every parameter of every model changes the results in some setting, so none is accepted and then ignored."""

import json
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from typing import Any, Literal, get_args, get_origin

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.core.fields import list_entry_names
from accord.models import models
from accord.models.records import Record

TRADERS = nx.complete_graph(22)
nx.set_node_attributes(TRADERS, {node: "buyer" if node % 2 else "seller" for node in TRADERS}, "side")
NUMBERED_TRADERS = {
    "valuation": pd.DataFrame(
        {"trader": [3, 0, 1, 2], "side": ["buyer", "seller"] * 2, "value": [9, 1, 8, 2]}
    ),
    "network": pd.DataFrame([(0, 1), (1, 2), (2, 3)], columns=["source", "target"]),
}

# settings in which a parameter matters, if the usual ones are not enough: the other parameters, and its value
SPECIAL: dict[tuple[str, str], tuple[dict[str, Any], Any]] = {
    ("biased-averaging", "allow_unstable"): ({"controller": "proportional(proportional=1)"}, True),
    ("chain", "gamma"): ({"attack": "selfish", "share": 0.4}, 1),
    ("chain", "patience"): ({"attack": "double-spend", "share": 0.4}, 1),
    ("disks", "allow_below_bound"): ({"allow_below_bound": False, "traitors": 1, "f": 0}, True),
    ("disks", "client_conduct"): ({"clients": 2, "liars": 1}, "crash"),
    ("disks", "liars"): ({"clients": 2}, 1),
    ("disks", "protocol"): ({}, "merkle-disk(bits=8)"),
    ("dispatch", "events"): ({}, "demand(at=5, to=700)"),
    ("dispatch", "feedback"): ({}, 0.0005),
    ("dispatch", "network"): ({"case": "ieee"}, "complete(n=6)"),
    ("dispatch", "payment"): ({"case": "ieee", "max_steps": 1000}, "vcg"),
    ("exchange", "debt"): ({"exchange": "split"}, 2),
    ("exchange", "tax"): ({"exchange": "savings"}, 0.1),
    ("generals", "allow_below_bound"): (
        {"allow_below_bound": False, "protocol": "phase-king", "traitors": 2},
        True,
    ),
    ("generals", "pace"): ({"protocol": "phase-king", "network": "complete(n=5)"}, 3),
    ("ledgers", "interval"): ({"ledger": "proof-of-work"}, 50),
    ("ledgers", "shard_size"): ({"ledger": "shards", "network": "complete(n=20)"}, 5),
    ("legislature", "discounts"): ({}, "{0: 0.5}"),
    ("legislature", "max_steps"): ({"generosity": 0.1}, 1),
    ("legislature", "probabilities"): ({}, "[8, 1, 1]"),
    ("legislature", "weights"): ({}, "[2, 1, 1]"),
    ("market", "escrow"): ({"accidents": 0.3}, False),
    ("market", "reputation"): ({"accidents": 0.3, "network": "complete(n=22)"}, "own"),
    ("market", "gang"): (
        {"network": "complete(n=22)", "traitors": 12, "conduct": "breach(lure=true)", "reputation": "own"},
        False,
    ),
    ("market", "mix"): ({}, "{zip: 0.5}"),
    ("market", "mix_side"): ({"mix": "{zip: 0.5}"}, "buyers"),
    ("market", "sellers"): ({}, "truthful"),  # gjerstad-dickhaut would need a compiled loop of its own
    ("market", "traders"): ({}, "{'buyer 1': truthful}"),
    ("market", "network"): ({}, "ring(n=22)"),
    ("market", "node_ids"): (NUMBERED_TRADERS, False),
    ("market", "roles"): ({"network": TRADERS}, "side"),
    ("negotiation", "capacity"): ({"network": "star(n=3)", "deadline": 10}, 1),
    ("negotiation", "rival_offers"): ({"network": "star(n=3)", "deadline": 10, "capacity": 1}, "told"),
    ("negotiation", "discounting"): ({"domain": "random(reservation=0.5, discount=0.8)"}, "deals"),
    ("negotiation", "information"): ({"tactic": "zeuthen"}, "complete"),
    ("negotiation", "roles"): ({"domain": "trade"}, "{0: seller, 1: buyer}"),
    ("negotiation", "tactics"): ({}, "{0: micro}"),
    ("optimisation", "allow_unstable"): ({"algorithm": "gradient-descent(step=100)"}, True),
    ("optimisation", "data"): ({}, "random(features=3)"),
    ("price-ledger", "guess_error"): ({"mechanism": "averaging"}, 0.2),
    ("price-ledger", "head_start"): ({"traitors": 9}, False),
    ("price-ledger", "lies_use_channel"): (
        {"traitors": 9, "channel": "loss(p=0.7)", "lies_use_channel": False},
        True,
    ),
    ("price-ledger", "patience"): ({"mechanism": "averaging", "channel": "loss(p=1)", "max_steps": 50}, 3),
    ("price-ledger", "relative_tolerance"): ({"traitors": 9}, 0.6),
    ("registers", "allow_below_bound"): ({"allow_below_bound": False, "traitors": 2, "f": 1}, True),
    ("registers", "client_conduct"): ({"liars": 1, "clients": 3}, "silent"),
    ("servers", "allow_below_bound"): ({"allow_below_bound": False, "traitors": 2, "f": 1}, True),
    ("servers", "client_conduct"): ({"liars": 1, "clients": 3}, "crash"),
    ("settlement", "network"): ({}, "ring(n=22)"),
    ("settlement", "node_ids"): (NUMBERED_TRADERS, False),
    ("settlement", "roles"): ({"network": TRADERS}, "side"),
    ("settlement", "ranked"): (
        {"valuation": "uniform", "traitors": 1, "placement": "given(nodes=['seller 1'])"},
        True,
    ),
    ("settlement", "server_placement"): ({"faulty_servers": 1, "server_conduct": "silent"}, "first"),
    ("settlement", "server_conduct"): ({"faulty_servers": 2}, "equivocating"),
    ("settlement", "tolerance"): ({"traitors": 3, "conduct": "equivocating", "periods": 1}, 0.1),
    ("swarm", "clearance"): ({}, 0.1),
    ("treaty", "allow_below_bound"): (
        {"allow_below_bound": False, "traitors": 2, "protocol": "bracha"},
        True,
    ),
    ("treaty", "domain"): ({}, "random(parties=4, reservation=0.5)"),
    ("treaty", "f"): ({"network": "complete(n=7)", "domain": "random(parties=7)"}, 2),
    ("treaty", "network"): ({"domain": "random(parties=5)"}, "complete(n=5)"),
    ("treaty", "pace"): ({"traitors": 1, "conduct": "crash"}, 3),
    ("vectors", "weights"): ({"rule": "linear"}, "max-degree"),
}


def people(n: int) -> pd.DataFrame:
    return pd.DataFrame({"name": [f"person {number}" for number in range(n)]})


# a table gives the parties their names, and its size is that of the usual network
SIZES = {"dispatch": 3, "market": 22, "settlement": 22, "treaty": 4}
SPECIAL |= {
    (name, "parties"): ({"network": "ring(n=22)"} if name == "market" else {}, people(SIZES.get(name, 5)))
    for name in models
    if "parties" in models[name].Scenario.model_fields
}
SPECIAL |= {
    (name, "corruptible"): (
        {"placement": "first"} | ({} if name == "biased-averaging" else {"traitors": 1}),
        [1],
    )
    for name in models
    if "corruptible" in models[name].Scenario.model_fields
}

UNUSED = {("settlement", "weights")}  # from earlier versions; accord accepts them with a warning
NEED_FILES = {("dispatch", "node_ids"), ("treaty", "node_ids")}  # `test_ids.py` shows their effects
# `test_waits.py` and `test_final_wait.py` show these effects
NEED_OWN_CODE = {
    (name, "patience")
    for name in ("averaging", "biased-averaging", "dispatch", "optimisation", "swarm", "vectors")
}


def other_values(field: Any) -> Iterator[Any]:
    """Yield some values of a parameter other than its default."""
    default, names = field.get_default(call_default_factory=True), list_entry_names(field)
    if names:
        yield from names
    elif isinstance(default, bool):
        yield not default
    elif get_origin(field.annotation) is Literal:
        yield from get_args(field.annotation)
    elif isinstance(default, int | float):
        yield from (
            type(default)(each)
            for each in (2 * default, default / 2, default + 1, 0, 1, 5, 0.5, 10 * default)
        )
    else:
        yield from (1, 2, 0.3)


@cache
def usual(name: str, context: str) -> Record | None:
    """Return the record of a run with the settings in a text, which many parameters are compared with."""
    return recorded(name, json.loads(context))


def recorded(name: str, settings: dict[str, Any]) -> Record | None:
    """Return the record of a run, or None if the settings are refused."""
    with suppress(InputError):
        return (
            models[name](**{"max_steps": 30, **settings}, rng=3, record=("steps", "parties")).run().recorded()
        )
    return None


def are_equal(one: Record, other: Record) -> bool:
    frames = [(one.run, other.run), (one.steps, other.steps), (one.parties, other.parties)]
    return all(
        mine.keys() == theirs.keys()
        and all(np.array_equal(*map(as_text, (mine[key], theirs[key]))) for key in mine)
        for mine, theirs in frames
    )


def as_text(values: Any) -> Any:
    return np.asarray(values).astype(str)  # so that missing values are equal


@pytest.mark.parametrize(
    ("name", "parameter"),
    [
        (name, each)
        for name in models
        for each in models[name].Scenario.model_fields
        if (name, each) not in UNUSED | NEED_FILES | NEED_OWN_CODE
    ],
)
@pytest.mark.filterwarnings(
    "ignore::accord.agents.NoEffectWarning", "ignore:.*the negotiators closed no deal"
)
def test_a_parameter_changes_the_results(name: str, parameter: str) -> None:
    fields = models[name].Scenario.model_fields
    contexts = [{}, {"traitors": 1}, {"traitors": 1, "placement": "first"}]
    if parameter in ("conduct", "placement"):  # without traitors, all their values would be tried in vain
        contexts = [*contexts[1:], {}]
    tried = [
        (context, value)
        for context in contexts
        if context.keys() <= fields.keys() - {parameter}
        for value in (1, 5, 50) * (parameter == "max_steps") or other_values(fields[parameter])
    ]
    if (name, parameter) in SPECIAL:
        tried = [SPECIAL[name, parameter]]
    for context, value in tried:
        special = (name, parameter) in SPECIAL
        before = recorded(name, context) if special else usual(name, json.dumps(context))
        after = recorded(name, {**context, parameter: value})
        if after is not None and (before is None or not are_equal(before, after)):
            return
    pytest.fail(f"{name}: {parameter} has no effect")
