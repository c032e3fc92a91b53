"""Each whole number of each model in the catalogue counts towards a limit, or is known to need little memory."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from accord.analysis.browser import bounds, small_sweep
from accord.analysis.questions.fitting import fit, settings
from accord.analysis.questions.stages import MAX_SEARCH_SIZE
from accord.analysis.theory import voting_power
from accord.core.errors import InputError
from accord.core.fields import form, list_entry_names
from accord.core.parameters import also_checked, get_public_name
from accord.experiments.designs import levels
from accord.experiments.model_checking import exploring
from accord.experiments.plans import plan
from accord.models import StoreScenario, limits, models
from accord.models.bargaining import files as bargaining_files
from accord.models.bargaining.legislature import weighted
from accord.models.chains import lags
from accord.models.market.valuations import _table as market_table
from accord.models.market.valuations import file as market_file
from accord.models.market.valuations import uniform
from accord.models.networks import files as network_files
from accord.models.networks import room
from accord.models.optimisation.data_sets import file as data_file
from accord.models.parties.tables import file as people_file
from pydantic import BeforeValidator

LITTLE_MEMORY = {
    # at most the number of parties
    *("traitors", "liars", "biased", "faulty_servers", "f", "minimum", "shards", "shard_size", "leader", "quota"),
    *("sampling.k", "alpha", "after", "active", "trim", "selective.nodes", "groups", "victims", "quorums"),
    *("witnesses", "quorum.size", "signed-median.size", "corruptible"),
    # thresholds of protocols
    *("quorum", "read_quorum", "write_quorum", "vouchers", "phase1", "phase2", "prepare", "commit", "change"),
    *("propose", "adopt", "decide", "support", "keep", "echo", "amplify", "deliver", "missing"),
    # durations, and numbers of things that come one after the other; the browser limits steps and events
    *("max_steps", "max_events", "rounds", "phases", "periods", "shouts", "patience", "heartbeat", "tenure", "beta"),
    *("negotiation.deadline", "adjustment", "confirmations", "hold", "cut", "tries", "lag", "step", "starts", "chain"),
    *("commands", "signed-messages.m", "delayed.low", "agreement.messages"),
    # upper bounds on what a run collects, and numbers that are only compared or drawn
    *("batch", "pipeline", "checkpoint", "memory", "most", "block", "capacity", "keys", "seed", "salt", "bits"),
    *("categories.k", "copies", "market", "switching.parts"),
    *("breach.start", "breach.rename", "slander.start", "accusers.q", "accusers.forget"),
    # small bounds of the field, or a limit of the entry itself
    *("prices", "countries", "processes", "threads", "coverage.points", "servers", "oral-messages.m", "file.levels"),
}  # fmt: skip
"""Names of fields, alone or after the name of their model or entry. Add a field only if it cannot need much memory."""


def whole_numbers(kind: Any, owner: str) -> Iterator[str]:
    for field, info in kind.model_fields.items():
        is_number = "int" in form(info.annotation).replace("[", " ").replace(",", " ").split()
        if is_number and not {field, f"{owner}.{field}"} & LITTLE_MEMORY:
            yield field


def sizes(scenario: Any) -> Any:
    return scenario.limited_sizes(), getattr(getattr(scenario, "network", None), "size", None)


def changed(part: Any, field: str, value: Any = None) -> Any:
    """Return a copy with a larger number. Other checks could refuse it, so it is not validated."""
    old = getattr(part, field)
    larger = value or (tuple(each + 7 for each in old) * 2 if isinstance(old, tuple) else 7 + (old or 0))
    return part.model_copy(update={field: larger})


@pytest.mark.parametrize("name", models)
def test_each_whole_number_changes_a_limited_size(name: str) -> None:
    scenario = models[name].Scenario()
    kind = type(scenario)
    forgotten = [
        each for each in whole_numbers(kind, name) if sizes(changed(scenario, each)) == sizes(scenario)
    ]
    if "traitors" in kind.model_fields:
        scenario = changed(scenario, "traitors", 1)
    for field, info in kind.model_fields.items():
        choose: Any = next((each.func for each in info.metadata if isinstance(each, BeforeValidator)), None)
        for entry in kind.choices(field) if list_entry_names(info) else ():
            try:
                part = choose(entry)
            except InputError:  # it needs data of the user
                continue
            numbers = whole_numbers(type(part), get_public_name(type(part))) if hasattr(part, "but") else ()
            forgotten += [
                f"{field}={entry}({number})"
                for number in numbers
                if sizes(changed(scenario, field, changed(part, number)))
                == sizes(changed(scenario, field, part))
            ]
    assert not forgotten, "count these numbers in limited_sizes of the scenario"


ROWS = {
    each.noun[0].upper() + each.noun[1:]: (each.elsewhere, each.in_browser)
    for each in vars(limits).values()
    if isinstance(each, limits.Limit)
} | {
    "Other whole numbers": (None, bounds._COUNT),
    "Units of the valuation": (uniform._MOST_UNITS, None),
    "Miners": (lags.MOST, None),
    "`budget`": (MAX_SEARCH_SIZE, None),
    "Commands": (StoreScenario.most, None),
    "Members of a legislature": (weighted.MOST_MEMBERS, None),
    "Votes": (weighted.MOST_VOTES, None),
    "Levels of a factor": (levels.MOST_LEVELS, None),
    "Runs of a sweep": (plan.MOST_RUNS, small_sweep._MOST),
    "Parameters with a range": (settings._MOST_PARAMETERS, None),
    "Statistics": (fit.MOST_STATISTICS, None),
    "Members with large weights": (voting_power.MOST_MEMBERS, None),
    "Bytes of the table": (voting_power.MOST_BYTES, None),
    "Parties in": (exploring._MOST_PARTIES, None),
}


def test_the_table_has_the_limits_of_the_code() -> None:
    text = (
        (Path(limits.__file__).parents[1] / "docs" / "files.md")
        .read_text(encoding="utf-8")
        .partition("## Limits")[2]
    )
    rows = [
        [cell.strip() for cell in line.split("|")[1:-1]] for line in text.splitlines() if line.startswith("|")
    ]
    for start, numbers in ROWS.items():
        _, *cells = min((row for row in rows if row[0].startswith(start)), key=lambda row: len(row[0]))
        for cell, number in zip(cells, numbers, strict=True):
            assert number is None or cell == f"{number:,.0f}".replace("inf", "no separate limit"), start
    assert f"{room.MAX_NODES:.0e} nodes, {room.MAX_EDGES:.0e} edges".replace("e+0", "e") in text
    assert f"MiB, {market_table._MOST_UNITS:,} units |" in text
    for stated, most in (
        ("GraphML, GEXF, GML, Pajek, UCINET, JSON", network_files._GRAPH_BYTES),
        ("Bargaining problems", bargaining_files._BYTES),
        ("Markets", market_file.File.most_bytes),
        ("Data sets", data_file.File.most_bytes),
        ("Tables of people", people_file.File.most_bytes),
    ):
        assert f"| {stated} | {most // 2**20} MiB" in text


def test_a_size_at_its_limit_is_accepted_and_the_next_one_is_refused() -> None:
    for limit in (each for each in vars(limits).values() if isinstance(each, limits.Limit)):
        limit.require(min(limit.elsewhere, 1e30))
        with also_checked(bounds.require_watchable):
            limit.require(limit.in_browser)
            with pytest.raises(InputError, match=f"limit of {limit.in_browser:,}; "):
                limit.require(limit.in_browser + 1)
