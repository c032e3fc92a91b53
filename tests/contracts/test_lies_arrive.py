"""Lies arrive: if most parties are traitors, some lie changes an honest value or decision, compared with silence.

A rule that no lie can reach would appear to tolerate every number of traitors. The law is therefore checked for every
rule, mechanism and protocol of every model with liars. `test_lies.py` checks only that the traitors send their lies.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple, get_args

import pandas as pd
import pytest
from accord.models import models

# A majority of traitors exceeds the bounds of the protocols, and some lies have no effect on some rules.
pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

SEEDS = 6  # the first run with a difference ends the search
FALSE_VALUES = ("stubborn(value=0.37)", "stubborn(value=2)", "stubborn(value=-1)")
FALSE_MESSAGES = ("equivocating", "corrupting", "forging", "colluding", "stubborn", "random", "stale")
FALSE_CLAIMS = ("misreport", "extreme", "bluff")


class Trial(NamedTuple):
    """A model's catalogues, its settings with a majority of traitors, the lies to try, and what they must change."""

    catalogues: tuple[str, ...]
    settings: dict[str, Any]
    lies: tuple[str, ...]
    columns: tuple[str, ...]


MAJORITY = {"network": "complete(n=7)", "traitors": 5}
SHORT = {**MAJORITY, "max_steps": 12}
STORE = {**MAJORITY, "commands": 4, "keys": 2, "max_steps": 60}
TRADERS = {"valuation": "uniform(buyers=4, sellers=3)", "traitors": 5, "periods": 1}
TRIALS = {
    "averaging": Trial(("rule",), SHORT, FALSE_VALUES, ("opinion",)),
    "vectors": Trial(("rule",), SHORT, FALSE_VALUES, ("opinion",)),
    "optimisation": Trial(
        ("rule", "algorithm"), {**SHORT, "algorithm": "gradient-descent"}, FALSE_VALUES, ("estimate",)
    ),
    "swarm": Trial(
        ("behaviour",), {"robots": 7, "traitors": 5, "side": 2, "max_steps": 5}, FALSE_VALUES, ("x", "y")
    ),
    "price-ledger": Trial(
        ("mechanism",),
        {**SHORT, "witnesses": 5, "pairs": 2, "max_steps": 150},
        ("misreport(factor=1.5)", "forging"),
        ("entry", "false_entries"),
    ),
    "dispatch": Trial(
        ("rule",), {"traitors": 2, "max_steps": 12}, (*FALSE_VALUES, *FALSE_CLAIMS), ("price",)
    ),
    "exchange": Trial(("exchange",), SHORT, FALSE_CLAIMS, ("gain",)),
    "matching": Trial(
        ("matching",), {**MAJORITY, "network": "path(n=7)", "max_steps": 60}, FALSE_CLAIMS, ("gain",)
    ),
    "market": Trial(("institution",), {**TRADERS, "trader": "truthful"}, FALSE_CLAIMS, ("gain",)),
    "negotiation": Trial(
        ("procedure",),
        {
            "network": "star(n=3)",
            "traitors": 2,
            "deadline": 20,
            "domain": "pie(steps=20, reservation=[0.2, 0.3])",
            "roles": {"0": "second", "*": "first"},
        },
        FALSE_CLAIMS,
        ("gain",),
    ),
    "settlement": Trial(
        ("rule", "protocol"), {**TRADERS, "faulty_servers": 0}, FALSE_CLAIMS, ("price", "gain")
    ),
    "generals": Trial(("protocol",), {**MAJORITY, "f": 1, "max_steps": 30}, FALSE_MESSAGES, ("opinion",)),
    "treaty": Trial(
        ("protocol",),
        {**MAJORITY, "f": 1, "domain": "random(parties=7, issues=1)"},
        FALSE_MESSAGES,
        ("deal",),
    ),
    "servers": Trial(("protocol",), {**STORE, "f": 1}, FALSE_MESSAGES, ("entries",)),
    "registers": Trial(("protocol",), {**STORE, "f": 1}, FALSE_MESSAGES, ("wrong_reads",)),
    "disks": Trial(("protocol",), {**STORE, "f": 1}, ("forging", "corrupting"), ("accepted_false",)),
    "sampling": Trial(("rule",), {"voters": 50, "traitors": 40, "max_steps": 5}, ("opposite",), ("opinion",)),
}

# Settings that single entries need. By default, `f` follows the traitors, so the trimmed mean would drop all opinions.
NEEDS: dict[str, dict[str, Any]] = {
    "trimmed-mean": {"rule": "trimmed-mean(f=1)"},
    "dissemination": {
        "commands": 10,
        "keys": 1,
        "channel": "uniform",
    },  # only old values have valid signatures
    "flood-set": {"initial": "uniform"},
    "minimum": {"initial": "uniform"},
    "sealed-offers": {
        "tactic": "chatterjee-samuelson",
        "rivals": "chatterjee-samuelson",
        "domain": "trade",
        "roles": None,
    },
    "monotonic-concession": {"tactic": "zeuthen", "rivals": "zeuthen", "information": "complete"},
}
EXCEPTIONS = {
    ("price-ledger", "merkle"): "no false price has a proof that fits the trusted root",
    ("disks", "merkle-disk"): "no false block has a proof that fits the client's root",
    **{
        (
            "exchange",
            entry,
        ): "parties transfer money without stating anything, and the model warns of idle lies"
        for entry in ("coin", "savings", "split", "yard-sale")
    },
}


def read_results(model: str, settings: dict[str, Any], conduct: str, seed: int) -> pd.DataFrame:
    """Return the final values of the honest parties, or what the run reports about their answers."""
    liars = {"lie" if model == "sampling" else "conduct": conduct}
    record = models[model](**settings, **liars, rng=seed, record=["parties"]).run().recorded()
    columns = list(TRIALS[model].columns)
    if columns[0] not in record.parties:
        return pd.DataFrame([record.run])[columns]

    parties = pd.DataFrame(record.parties)
    is_traitor = parties["traitor"] if "traitor" in parties else parties["role"] == "traitor"
    is_last = parties["step"] == parties["step"].max()
    return parties.loc[is_last & ~is_traitor, columns].reset_index(drop=True)


def find_arriving_lie(model: str, parameter: str, entry: str) -> str | None:
    """Return a lie whose result differs from that of silence, and also from that of the truth."""
    trial = TRIALS[model]
    settings = trial.settings | {parameter: entry} | NEEDS.get(entry, {})
    controls = ["silent"] if model == "sampling" else ["silent", "honest"]
    for seed in range(SEEDS):
        baselines = [read_results(model, settings, control, seed) for control in controls]
        for lie in trial.lies:
            results = read_results(model, settings, lie, seed)
            if not any(results.equals(baseline) for baseline in baselines):
                return lie
    return None


def list_entries() -> Iterator[tuple[str, str, str]]:
    for model, trial in TRIALS.items():
        scenario = models[model].Scenario
        for parameter in trial.catalogues:
            entries = scenario.choices(parameter) or get_args(scenario.model_fields[parameter].annotation)
            yield from ((model, parameter, entry) for entry in entries)


@pytest.mark.parametrize(("model", "parameter", "entry"), list(list_entries()))
def test_some_lie_arrives(model: str, parameter: str, entry: str) -> None:
    lie = find_arriving_lie(model, parameter, entry)
    if (model, entry) in EXCEPTIONS:
        assert lie is None, EXCEPTIONS[model, entry]
    else:
        assert lie is not None


def test_every_model_with_lies_is_tried() -> None:
    fields = {name: model.Scenario.model_fields for name, model in models.items()}
    assert set(TRIALS) == {name for name in fields if "conduct" in fields[name] or "lie" in fields[name]}
