"""Every conduct acts in every model that accepts it, or the model warns and names a conduct that acts.

A conduct acts if its traitors say, claim or do something else than the same parties without the lie. It need not do
harm, because a defence may stop it.
"""

import re
import warnings
from functools import cache
from typing import Any

import numpy as np
import pytest
from accord.agents import InputError, NoEffectWarning
from accord.agents.conducts import conducts
from accord.agents.messages.base import Faults
from accord.agents.messages.machine import Send
from accord.models import models
from accord.models.deals.base import DealingModel
from accord.models.market.supply_demand import Schedules
from accord.models.messages.base import MessageModel
from accord.models.messages.simulation import Choice

FEW, MANY = 4, 60  # numbers of seeds; the first run with a difference ends a comparison
COUNTS = {"conduct": "traitors", "client_conduct": "liars", "server_conduct": "faulty_servers"}
AUCTION = {"valuation": "private-values(buyers=4)", "institution": "second-price", "periods": 1}
ONE_BUYER = Schedules(values=((60,),), costs=((0,),), low=-10, high=100)
STORE = {"commands": 6, "keys": 2}

# For each parameter with a conduct: settings in which every conduct acts, or else the model warns.
SETTINGS: dict[tuple[str, str], list[dict[str, Any]]] = {
    ("averaging", "conduct"): [{}],
    ("dispatch", "conduct"): [{}],
    ("optimisation", "conduct"): [{}],
    ("price-ledger", "conduct"): [
        {"mechanism": "averaging", "network": "ring(n=6)", "pairs": 3, "max_steps": 10}
    ],
    ("swarm", "conduct"): [{}],
    ("vectors", "conduct"): [{}],
    ("exchange", "conduct"): [
        {"network": "complete(n=8)", "exchange": each, "traitors": traitors, "max_steps": 5}
        for each, traitors in [
            *((each, 1) for each in models["exchange"].Scenario.choices("exchange")),
            ("barter", 3),
        ]
    ],
    ("market", "conduct"): [
        {"periods": 2, "traitors": 3},
        {"periods": 1, "institution": "posted-prices", "trader": "truthful", "traitors": 8},
        {"periods": 2, "trader": "zero-intelligence(constrained=false)", "traitors": 3},
        {**AUCTION, "trader": "truthful"},
        {
            **AUCTION,
            "valuation": ONE_BUYER,
            "trader": "truthful",
            "placement": "last",
        },
        {**AUCTION, "institution": "all-pay", "trader": "equilibrium", "traitors": 2},
    ],
    ("matching", "conduct"): [
        {"matching": "replacement(rounds=5)"},
        {"matching": "replacement(rounds=5)", "network": "path(n=3)", "placement": "first"},
        {"matching": "leaving", "network": "path(n=4)", "max_steps": 200},
    ],
    ("negotiation", "conduct"): [
        {"deadline": 10, **each}
        for each in (
            {},
            {"domain": "trade"},
            {"domain": "trade(value=80, cost=0)", "placement": "last"},
            {"domain": "pie"},
            {"domain": "random(reservation=[0, 0.3])"},
            {"domain": "random(reservation=[0, 0.3])", "placement": "first"},
            {"domain": "random(reservation=0.3)", "network": "star(n=4)", "placement": "first"},
            {"domain": "random(reservation=0.3, parties=3)", "network": "complete(n=3)", "traitors": 2},
            {"domain": "random(reservation=0.4)", "procedure": "single-text"},
            {
                "domain": "random(reservation=0.3)",
                "network": "ring(n=3)",
                "capacity": 1,
                "rival_offers": "told",
            },
            {
                "domain": "trade(steps=8)",
                "procedure": "monotonic-concession",
                "tactic": "micro",
                "rivals": "micro",
            },
        )
    ],
    ("settlement", "conduct"): [{"periods": 1}, {"periods": 1, "traitors": 3}],
    ("settlement", "server_conduct"): [{"periods": 4}, {"periods": 4, "quorum": False, "traitors": 3}],
    ("generals", "conduct"): [
        *(
            {"network": "complete(n=6)", "protocol": each}
            for each in models["generals"].Scenario.choices("protocol")
        ),
        {"placement": "first"},
        {"placement": "last"},
        {"channel": "uniform(low=1, high=5)"},
    ],
    ("treaty", "conduct"): [{}, {"protocol": "bracha"}, {"placement": "last"}],
    ("servers", "conduct"): [
        {**STORE, "network": "complete(n=4)", "protocol": each}
        for each in models["servers"].Scenario.choices("protocol")
    ],
    ("registers", "conduct"): [
        *({**STORE, "protocol": each} for each in models["registers"].Scenario.choices("protocol")),
        {**STORE, "clients": 1},
    ],
    ("disks", "conduct"): [STORE, {**STORE, "clients": 3}],
    **{(name, "client_conduct"): [{**STORE, "clients": 2}] for name in ("servers", "registers", "disks")},
}
PAIRS = [
    (name, field, conduct)
    for name, kind in models.items()
    for field in sorted(kind.Scenario.model_fields.keys() & COUNTS.keys())
    for conduct in kind.Scenario.choices(field)
    # what a language model says is not up to accord, and no client is corrupted during a run
    if conduct not in ("honest", "language-model")
    and not (field == "client_conduct" and conducts[conduct]().adaptive)
]


def made(name: str, field: str, conduct: str, setting: dict[str, Any], seed: int) -> tuple[Any, list[str]]:
    """Return a model, and the warnings about its conduct."""
    kind = models[name]
    given = {"max_steps": 60, COUNTS[field]: 1, **setting, field: conduct}
    if issubclass(kind, MessageModel):
        given |= {"traced": True, "f": 1}
    with warnings.catch_warnings(record=True) as warned:
        warnings.simplefilter("always", NoEffectWarning)
        model = kind(rng=seed, **given)
    return model, [str(each.message) for each in warned if str(each.message).startswith(f"{field}=")]


@cache
def deeds(
    name: str, field: str, conduct: str, number: int, seed: int, count: int | None
) -> tuple[Any, Any, float]:
    """Return the messages of a run, its decisions and its end. Without messages, return all numbers as decisions."""
    setting = SETTINGS[name, field][number] | ({} if count is None else {COUNTS[field]: count})
    model = made(name, field, conduct, setting, seed)[0]
    if field == "server_conduct" and model.scenario.quorum:
        model = model.committee.servers  # their own model shows what they send
        model.simulation.trace = []
    model.run()
    if not isinstance(model, MessageModel):
        record = model.recorded()
        values = [each for column, each in record.run.items() if "server" not in column]
        return [], [np.asarray(each).astype(str).tolist() for each in (*values, *record.steps.values())], 0
    simulation = model.simulation
    events = [each for each in simulation.trace if isinstance(each, Choice)]
    sent = [
        (event.time, event.node, to, repr(effect.message))
        for event, effects in zip(events, simulation.deeds, strict=True)
        for effect in effects
        if isinstance(effect, Send)
        for to in effect.to
        if to != event.node
    ]
    return sorted(sent), simulation.decisions, simulation.now


def acts(name: str, field: str, conduct: str, number: int, seeds: int) -> bool:
    """Return whether a conduct changes one of several runs."""
    chosen = conducts.choose(conduct)
    # in deals, this conduct tells the truth, but its parties are treated as liars
    truthful = "breach(p=0)" if issubclass(models[name], DealingModel) and field == "conduct" else "honest"
    for seed in range(seeds):
        said, did, end = deeds(name, field, conduct, number, seed, None)
        usual, honest, usual_end = deeds(name, field, truthful, number, seed, 0 if chosen.adaptive else None)
        # a run does not wait for liars, so it can end earlier
        said, usual = ([each for each in run if each[0] <= min(end, usual_end)] for run in (said, usual))
        # the decisions of a liar do not count
        if said != usual or (did != honest and (not usual or chosen.faults is not Faults.BYZANTINE)):
            return True
    return False


@pytest.mark.parametrize(("name", "field", "conduct"), PAIRS)
def test_a_conduct_acts_or_the_model_names_one_that_does(name: str, field: str, conduct: str) -> None:
    for number, setting in enumerate(SETTINGS[name, field]):
        if conduct == "inventing" and "rival_offers" not in setting:
            with pytest.raises(InputError, match="use rival_offers=told"):
                made(name, field, conduct, setting, 0)
            continue
        warned = made(name, field, conduct, setting, 0)[1]
        if not warned:
            assert acts(name, field, conduct, number, MANY), setting
        for sentence in warned:
            assert not acts(name, field, conduct, number, FEW), (setting, sentence)
            # test_flat_lines.py follows the advice that also changes the domain
            fix = re.split("[;,] use", sentence, maxsplit=1)[1].partition('domain="trade" with')[0]
            advice = re.findall(rf"{field}=(?:'(.+?)'|([a-z]+))", fix.replace('"', "'"))
            assert advice, sentence
            for other in map("".join, advice):
                assert acts(name, field, other, number, MANY), (setting, sentence)
