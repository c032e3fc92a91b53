"""The statement of who can be a traitor."""

import pandas as pd

from ...models.parties.scenario import PartyScenario
from ...models.placements import placements
from ...models.placements._corruptible import EVERYBODY, Group, read_corruptible
from ...models.placements.among import Among
from ...models.placements.given import Given
from ...models.scenario import Scenario
from ..labels import join_names

__all__ = ["describe_group", "has_unstated_group", "state_group_of_search"]

_MAX_LISTED_NODES = 10


def has_unstated_group(scenario: Scenario) -> bool:
    """Return whether only some parties can be traitors, and the placement does not say which."""
    if not isinstance(scenario, PartyScenario) or scenario.corruptible_group is None:
        return False
    return scenario.restricted_placement is not vars(scenario)["placement"]


def state_group_of_search(runs: pd.DataFrame) -> list[str]:
    """Return a sentence on who could be a traitor in the runs of a search; none if everybody could."""
    if "corruptible" not in runs.columns or runs["corruptible"].nunique(dropna=False) != 1:
        return []
    cell = runs["corruptible"].iloc[0]
    group = read_corruptible(cell) if isinstance(cell, str) else None
    return [] if group is None or group == EVERYBODY else [f"Only {describe_group(group)} can be traitors."]


def describe_group(group: Group) -> str:
    """Return the parties that a value of `corruptible` names.

    >>> describe_group("among(north, attribute=region)")
    'parties whose attribute “region” is “north”'
    >>> describe_group((0, 4)), describe_group("buyer")
    ('the parties 0 and 4', 'buyers')
    """
    if isinstance(group, tuple):
        return _describe_list(group)
    if group in ("buyer", "seller"):
        return f"{group}s"
    if group.startswith("role("):
        return f"parties with the role “{group.removeprefix('role(').removesuffix(')')}”"

    long_form = placements.choose(group) if group.startswith(("among(", "given(")) else None
    if isinstance(long_form, Given):
        return _describe_list(long_form.nodes)
    if not isinstance(long_form, Among):
        return f"members of the group “{group}”"
    if long_form.attribute is None:
        return f"members of the group “{long_form.value}”"
    return f"parties whose attribute “{long_form.attribute}” is “{long_form.value}”"


def _describe_list(entries: tuple[int | str, ...]) -> str:
    are_numbers = all(isinstance(entry, int) for entry in entries)
    if are_numbers and len(entries) > _MAX_LISTED_NODES:
        return f"{len(entries)} given parties"
    if are_numbers:
        return f"the {'parties' if len(entries) > 1 else 'party'} {join_names(list(map(str, entries)))}"
    return join_names([f"“{entry}”" for entry in entries])
