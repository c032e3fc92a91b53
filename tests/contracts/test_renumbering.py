"""Renumbering the nodes changes no distribution, if roles, values and places move with their nodes.

Every rule, mechanism and protocol runs on a network and on a copy with other numbers, and each party's results are
compared. Results without chance must be equal. Otherwise, the test compares the means of the replicates, and so finds
only strong effects of the order. With another seed, correct code fails with a probability below 0.01.
"""

import sys
from collections.abc import Iterator
from typing import Any, get_args

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.models import models
from accord.models.seeds import Seed

# One small setting serves all entries of a catalogue, although it does not suit them all.
pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

REPLICATES = 30
STANDARD_ERRORS = 5.5
ORIGINAL, RENUMBERED = (0, 1, 2, 3, 4, 5), (5, 3, 4, 1, 2, 0)  # the node of each party
LINKS = [(0, 1), (0, 3), (0, 5), (1, 2), (1, 4), (2, 3), (2, 5), (3, 5), (1, 3)]
OPINIONS = (0.1, 0.9, 0.35, 0.2, 0.75, 0.6)
BITS = (0, 0, 1, 0, 1, 1)
TRAITOR = 3
LEVELS = {("weights", "constant"): "constant(alpha=0.2)", ("protocol", "minimum"): "minimum(missing=3)"}

# For each model: its catalogues, and the column with a party's result.
CATALOGUES = {
    "averaging": (("rule", "weights", "conduct"), "opinion"),
    "biased-averaging": (("controller",), "opinion"),
    "disks": (("protocol",), "messages"),
    "dispatch": (("rule",), "price"),
    "exchange": (("exchange",), "gain"),
    "generals": (("protocol", "scheduler", "channel"), "opinion"),
    "legislature": (("recognition",), "share"),
    "market": (("institution",), "gain"),
    "matching": (("matching",), "gain"),
    "negotiation": (("procedure",), "gain"),
    "optimisation": (("algorithm", "rule"), "estimate"),
    "price-ledger": (("mechanism",), "true_entries"),
    "registers": (("protocol",), "messages"),
    "servers": (("protocol",), "messages"),
    "settlement": (("rule",), "gain"),
    "treaty": (("protocol",), "messages"),
    "vectors": (("rule",), "opinion"),
}
OTHER_MODELS = {
    "chain": "miner 0 is the attacker, and no other miner has a role or a value that could move",
    "ledgers": "it compares the protocols of other models, and records no results of single nodes",
}

# The entries that depend on the order. Each reason is a quotation from the entry's reference.
EXCEPTIONS = {
    ("channel", "bridge"): "The servers with lower ids cannot talk to the servers with higher ids",
    ("channel", "leader-partition"): "the partition separates party 0",
    ("channel", "majority-ring"): "The servers form a ring 0, 1, ..., n - 1",
    ("channel", "partition"): "The default `groups` separate party 0",
    ("conduct", "equivocating"): "The values increase with the listeners' ids",
    ("protocol", "berman-garay-perry"): "Parties 0..f are the kings",
    ("protocol", "bracha"): "The sender (party 0)",
    ("protocol", "dolev-strong"): "The sender (party 0)",
    ("protocol", "hotstuff"): "The leader of view v is server ``v // tenure`` mod n",
    ("protocol", "merkle-disk"): "The ids determine which server a client asks first",
    ("protocol", "oral-messages"): "The general (party 0)",
    ("protocol", "paxos"): "Ballot b belongs to party b mod n",
    ("protocol", "pbft"): "The primary of view v is server v mod n",
    ("protocol", "phase-king"): "Parties 0..f are the kings",
    ("protocol", "raft"): "The ids determine which server a client asks first",
    ("protocol", "ratification"): "The proposer (party 0)",
    ("protocol", "read-one"): "The ids determine which server a client asks first",
    ("protocol", "signed-messages"): "The general (party 0)",
    ("protocol", "two-phase-commit"): "The coordinator (party 0)",
    ("recognition", "fixed"): "always the first node",
    ("recognition", "rotating"): "in the order of the nodes",
    ("scheduler", "blind"): "By default, party 0 is the only victim",
    ("scheduler", "earliest"): "Parties start in the order of their ids",
    ("scheduler", "rushing"): "parties with lower ids are heard first",
    # two recipes of the manual, which tests/recipes adds to the catalogue
    ("protocol", "echo"): "The sender (party 0)",
    ("protocol", "sequencer"): "Server 0 is the sequencer",
}


def build_settings(model: str, entry: str, nodes: tuple[int, ...]) -> dict[str, Any]:
    """Return the settings of a model in which party k is at the node `nodes[k]`."""

    def move_values(values: Any) -> list[Any]:
        return [values[party] for party in np.argsort(nodes)]

    network = nx.empty_graph(len(nodes))
    network.add_edges_from(sorted(sorted((nodes[one], nodes[other])) for one, other in LINKS))
    placement = f"given(nodes=[{nodes[TRAITOR]}])"
    common = {"network": network, "traitors": 1, "placement": placement}
    complete = {**common, "network": "complete(n=6)"}
    values = BITS if model == "generals" or entry in ("sznajd", "q-voter", "galam") else OPINIONS
    initial = f"given(values={move_values(values)})"
    sides = move_values(["buyer", "seller"] * 3)

    match model:
        case "averaging" | "vectors":
            return {**common, "initial": initial, "max_steps": 3}
        case "biased-averaging":
            return {"network": network, "placement": placement, "initial": initial, "max_steps": 3}
        case "optimisation":
            return {**common, "algorithm": "gradient-descent", "max_steps": 3}
        case "dispatch":
            units = move_values([[0.02, 10 * value, 0, 0, 50] for value in OPINIONS])
            return {**common, "case": f"given(units={units}, demand=120)", "max_steps": 3}
        case "exchange":
            amounts = [[party + 1, 7 - party] if entry == "barter" else party + 1 for party in ORIGINAL]
            return {**common, "endowment": f"given(amounts={move_values(amounts)})", "max_steps": 3}
        case "market" | "settlement":
            limits = move_values([8, 2, 8, 3, 8, 9])  # three buyers tie for two units
            table = pd.DataFrame({"trader": list("012345"), "side": sides, "value": limits})
            more = {"trader": "truthful", "shouts": 20} if model == "market" else {"patience": 5}
            return {**complete, **more, "valuation": table, "periods": 1}
        case "matching":
            return {**common, "max_steps": 20}
        case "negotiation":
            roles = dict(zip("012345", move_values(["first", "second"] * 3), strict=True))
            capacity = 1 if entry in ("alternating-offers", "deferred-acceptance") else None
            game = {"domain": "pie(steps=10)", "roles": roles, "capacity": capacity, "deadline": 4}
            return {
                **common,
                **game,
                **({"tactic": "time-dependent"} if entry == "monotonic-concession" else {}),
            }
        case "price-ledger":
            return {**common, "witnesses": [nodes[0], nodes[1], nodes[2]], "pairs": 1, "max_steps": 120}
        case "generals":
            # this protocol shows who is heard first, and the scheduler `random` favours nobody
            return {
                **complete,
                "scheduler": "random",
                "conduct": "silent",
                "protocol": "minimum(missing=3)",
                "initial": initial,
                "max_steps": 30,
            }
        case "legislature":
            return {"network": network, "deadline": 3}
        case "treaty":
            return {**complete, "domain": "random(parties=6, issues=1)"}
        case "disks" | "registers" | "servers":
            return {**complete, "commands": 2, "clients": 1}
    return {"network": network, "max_steps": 5}


def read_results(
    model: str, parameter: str, entry: str, nodes: tuple[int, ...], replicates: int
) -> np.ndarray:
    """Return the final result of each party, (replicates, parties). A missing result counts as -1."""
    scenario = models[model].Scenario(
        **build_settings(model, entry, nodes) | {parameter: LEVELS.get((parameter, entry), entry)}
    )
    seeds = [Seed(1, replicate) for replicate in range(replicates)]
    _, column = CATALOGUES[model]

    results = []
    for record in models[model].run_many(scenario, seeds, ["parties"]):
        steps = np.asarray(record.parties["step"])
        is_last = steps == steps.max()
        values = np.nan_to_num(np.asarray(record.parties[column], dtype=float), nan=-1)
        totals = np.bincount(np.asarray(record.parties["party"])[is_last], values[is_last])
        results.append(totals[list(nodes)])
    return np.array(results)


def depends_on_numbers(model: str, parameter: str, entry: str) -> bool:
    for replicates in (2, REPLICATES):
        original = read_results(model, parameter, entry, ORIGINAL, replicates)
        renumbered = read_results(model, parameter, entry, RENUMBERED, replicates)
        if np.allclose(original, renumbered):
            return False

    differences = renumbered - original
    error = differences.std(axis=0, ddof=1) / np.sqrt(REPLICATES)
    return bool(np.any(abs(differences.mean(axis=0)) > STANDARD_ERRORS * error + 1e-4))


def list_entries() -> Iterator[tuple[str, str, str]]:
    for model, (parameters, _) in CATALOGUES.items():
        scenario = models[model].Scenario
        for parameter in parameters:
            entries = scenario.choices(parameter) or get_args(scenario.model_fields[parameter].annotation)
            yield from ((model, parameter, entry) for entry in entries if entry != "language-model")


def read_reference(model: str, parameter: str, entry: str) -> str:
    scenario = models[model].Scenario
    if not scenario.choices(parameter):
        return scenario.model_fields[parameter].description
    chosen = {"tactic": "time-dependent"} if parameter == "procedure" else {}  # some have no default tactic
    part = getattr(scenario(**{parameter: entry}, **chosen), parameter)
    return " ".join(sys.modules[type(part).__module__].__doc__.split())


@pytest.mark.heavy_except(
    "biased-averaging-controller-integral",
    "disks-protocol-merkle-disk",
    "dispatch-rule-max",
    "exchange-exchange-savings",
    "generals-channel-loss",
    "legislature-recognition-random",
    "market-institution-dutch",
    "matching-matching-leaving",
    "negotiation-procedure-sealed-offers",
    "optimisation-rule-majority",
    "price-ledger-mechanism-averaging",
    "registers-protocol-abd",
    "servers-protocol-raft",
    "settlement-rule-majority",
    "treaty-protocol-bracha",
    "vectors-rule-max",
)
@pytest.mark.parametrize(("model", "parameter", "entry"), list(list_entries()))
def test_the_numbers_matter_only_if_the_reference_says_so(model: str, parameter: str, entry: str) -> None:
    if (parameter, entry) in EXCEPTIONS:
        assert EXCEPTIONS[parameter, entry] in read_reference(model, parameter, entry)
    else:
        assert not depends_on_numbers(model, parameter, entry)


def test_the_comparison_finds_known_exceptions() -> None:
    assert depends_on_numbers("averaging", "conduct", "equivocating")
    assert depends_on_numbers("generals", "scheduler", "earliest")


def test_every_model_with_a_network_is_listed() -> None:
    with_network = {name for name, model in models.items() if "network" in model.Scenario.model_fields}
    assert with_network == {*CATALOGUES, *OTHER_MODELS}
