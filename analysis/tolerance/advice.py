"""Advice on the attacks and placements that a sweep has left out, and that could lower the tolerated numbers."""

from collections.abc import Iterator, Sequence

import pandas as pd

from ...agents.messages.protocols import Problem
from ...core.standard_attacks import BYZANTINE
from ...models.scenario import Scenario
from ..runs.stored_fields import read_field_values
from .rows import Row

__all__ = ["advise_further_trials"]

_ENOUGH_PLACEMENTS = 20


def advise_further_trials(
    scenario_class: type[Scenario], runs: pd.DataFrame, rows: Sequence[Row], replicates: int
) -> Iterator[str]:
    """Yield a sentence for each important thing that the runs did not try."""
    runs = runs[runs["traitors"] > 0]
    if not set(scenario_class.standard_attacks) <= set(runs.get("conduct", ())):
        yield f'For all standard attacks, use conduct="{BYZANTINE}".'

    placements = pd.Series(runs.get("placement", ["random"])).astype(str)
    is_searched = placements.str.contains("worst").any()
    is_random = placements.isin(["random", "spare-witnesses"]).any() and not is_searched
    if is_random and replicates < _ENOUGH_PLACEMENTS:
        yield (
            "So few random placements may miss a weak spot; "
            f'use {_ENOUGH_PLACEMENTS} replicates or placement="worst".'
        )
    elif scenario_class.has_witnesses and placements.eq("random").all():
        yield 'Random traitors rarely include most witnesses; also try placement="witnesses".'
    elif replicates == 1:
        yield "Inputs and lies can be random, so add replicates."

    tolerant = [row for row in rows if row.tolerated.passed]
    broadcasts = [row for row in tolerant if _is_broadcast(row)]
    if any(map(_passed_only_with_faulty_sender, broadcasts)):
        yield 'In some settings, the sender was always a traitor; also try placement="spare-witnesses".'
    if broadcasts and placements.str.contains("spare-witnesses|^last$").all():
        yield 'The sender was always honest; also try placement="first".'


def _is_broadcast(row: Row) -> bool:
    (protocol,) = read_field_values(row.runs.head(1), "protocol")
    return getattr(protocol, "problem", None) is Problem.BROADCAST


def _passed_only_with_faulty_sender(row: Row) -> bool:
    """Return whether a broadcast tolerated its traitors without ever having to deliver an honest sender's value."""
    runs = row.runs[row.runs["traitors"] == row.tolerated.passed]
    if "proposer" in runs.columns:  # a treaty
        return bool(runs["proposer"].eq("traitor").all())
    return bool(runs["vacuous"].str.contains(r"\bvalidity\b").all())
