"""The page that compares all models. The table shows which of the known parameters and columns each model has."""

from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Any

from accord.agents import Buyer, Client, General, Negotiator, Seller, Server, Traitor
from accord.analysis.reports.catalogue_entries import CORE_MODELS, list_names
from accord.core.advice import COUNTS
from accord.core.agent_classes import find_uses
from accord.core.message_loss import state_loss
from accord.models.catalogue import models

from .docstrings import table

__all__ = ["write_comparison"]

_PAGE = Path(__file__).parents[1] / "models-compared.md"
_HEADER = "Model, Size, Mechanism, Duration, Faults, Lost messages, Your agents, Success, Time, Cost"
_MECHANISMS = (
    *("mechanism", "procedure", "institution", "algorithm", "rule", "protocol", "controller", "exchange"),
    *("matching", "ledger", "lock", "recovery", "behaviour", "strategy", "quota", "minimum", "shards"),
    "confirmations",
)
_DURATIONS = ("periods", "deadline", "rounds", "commands", "max_steps")
_FAULTS = ("traitors", "traitor_share", "liars", "faulty_servers", "biased", "attack", "accidents", "tremble")
_TIMES = (
    *("last_decision", "last_ratification", "decision_time", "recovery_time", "latency", "mean_wait"),
    *("duration", "rounds", "round"),
)
_COSTS = ("messages", "bytes", "hashes", "offers", "shouts_made", "proposals", "encounters", "restarts")
_METHODS = {
    Negotiator: ("step", "answer_offer"),
    Buyer: ("name_price",),
    Seller: ("name_price",),
    Server: ("step",),
    Client: ("step",),
    General: ("step",),
    Traitor: ("step", "quote", "honours"),
}


def write_comparison() -> str:
    """Return the page with a new table at its end. The text above the table is written by hand."""
    introduction = _PAGE.read_text(encoding="utf-8").partition("\n| Model | Size |")[0]
    agents = _find_agents()
    rows = [_describe_model(name, agents[name]) for name in list_names("model")]
    return f"{introduction}\n{table(_HEADER, rows)}\n"


def _find_agents() -> dict[str, dict[str, str]]:
    """Return the base classes that each model accepts, with their parameters. Small subclasses are tried."""
    agents: dict[str, dict[str, str]] = {name: {} for name in models}
    for base, methods in _METHODS.items():
        for method in methods:
            example = type("Example", (base,), {"__module__": "example", method: lambda self, *_: None})
            for model, parameter in find_uses(example):
                agents[model].setdefault(base.__name__, parameter)
    return agents


def _describe_model(name: str, agents: dict[str, str]) -> list[str]:
    model = models[name]
    fields = model.Scenario.model_fields
    link = f"[{name}](catalogue/models.md#{name})"
    time = next((column for column in _TIMES if column in model.outcomes), "steps")
    loss = state_loss(model.Scenario, 0.1, {"network": "..."})

    cells = [
        f"**{link}**" if name in CORE_MODELS else link,
        _describe_size(fields),
        _join_known(_MECHANISMS, fields),
        _join_known(_DURATIONS, fields),
        _describe_faults(model.Scenario),
        ", ".join(f"`{parameter}={value}`" for parameter, value in loss.items()),
        ", ".join(f"`{base}` as `{parameter}`" for base, parameter in agents.items()),
        f"`{model.headlines[0]}`",
        f"`{time}`",
        _join_known(_COSTS, model.outcomes),
    ]
    return [cell or "none" for cell in cells]


def _describe_size(fields: Collection[str]) -> str:
    if "case" in fields:  # the network must fit the case
        return "`case`"
    return _join_known(("valuation", "network", *COUNTS), fields).replace("network", "network.n")


def _describe_faults(scenario_class: Any) -> str:
    parameters = _join_known(_FAULTS, scenario_class.model_fields)
    if "conduct" not in scenario_class.model_fields:
        return parameters
    conducts = [
        name for name in scenario_class.choices("conduct") if name not in ("honest", "attribute", "named")
    ]
    return f"{parameters}: {', '.join(conducts)}"


def _join_known(names: Iterable[str], known: Collection[str]) -> str:
    return ", ".join(f"`{name}`" for name in names if name in known)
