"""The changes of the parties' gains: the effect of the traitors on the same parties.

`honest_gain` is a mean over whoever is honest, so it falls if a rich party merely counts as a traitor. A *change*
instead compares each party with itself in the *baseline*, the run with the same settings and seed but without traitors.
The baseline can be computed later than the run, or in another part of the sweep. The changes are therefore not stored,
but computed from the texts of `models/deals/party_gains.py` when the runs are read.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence

import numpy as np
lazy import pandas as pd

from ...core.array_types import Flags, Indices
from ...core.columns import Column
from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ...models.agreement import AgreementModel
from ...models.deals.base import DealingModel
from ...models.deals.party_gains import (
    CHANGES,
    StoredGains,
    decode_gains,
    drop_rounding_errors,
    find_distinct_groups,
    read_checksum,
    sum_gains_by_group,
)
from ...models.shares import SHARE
from .outcomes import is_ok, marks

__all__ = [
    "add_gain_changes",
    "describe_changes",
    "find_baselines",
    "find_change",
    "has_gain_changes",
    "list_changes",
    "list_free_factors",
    "list_group_changes",
    "list_traitor_factors",
    "mark_unchanged_runs",
    "refuse_changes",
    "select_possible_changes",
]

_BUILT_IN = ("market", "negotiation")  # the models of accord that have changes
_NOTED = "changes"  # the key in the `attrs` of the runs that lists accord's changes; a user can have the same names


def has_gain_changes(model: str, columns: Collection[str]) -> bool:
    """Return whether the runs of a model have changes, given its name and the columns that it declares."""
    is_society = "model_seed" in columns and "traitor_gain" in columns
    return is_society or model in _BUILT_IN


def list_changes(runs: pd.DataFrame) -> list[str]:
    """Return the columns of the runs that are accord's changes. They can be empty."""
    return [name for name in runs.attrs.get(_NOTED, ()) if name in runs.columns]


def select_possible_changes(model: type[AgreementModel], names: Iterable[str]) -> list[str]:
    """Return the names that stand for changes in a model's runs. In a society, a reporter can also have such a name.

    >>> from accord.models import Market
    >>> select_possible_changes(Market, ["honest_gain", "honest_change_buyer"])
    ['honest_change_buyer']
    """
    if not (issubclass(model, DealingModel) and model._compares_gains):
        return []
    undeclared = [name for name in names if name not in model.outcomes]
    return [name for name in undeclared if name.startswith(tuple(CHANGES))]


def refuse_changes(names: Collection[str], changes: Iterable[str], tool: str) -> None:
    """Raise InputError if one of the names is a change. `tool` is the function or argument that cannot use it."""
    refused = [change for change in changes if change in names]
    if refused:
        raise InputError(
            f"{tool} cannot use {refused[0]}, because it does not give each run a partner without traitors",
            f"choose "
            f"another result, or get {refused[0]} from a sweep that includes traitors=0, with fixed replicates",
        )


def find_change(runs: pd.DataFrame, gain: str) -> str | None:
    """Return the change that belongs to `honest_gain`, `traitor_gain` or `honest_gain_CLASS`; otherwise None.

    >>> from accord import sweep
    >>> runs = sweep("negotiation", traitors=[0, 1], conduct="breach").runs
    >>> find_change(runs, "traitor_gain"), find_change(runs, "deals")
    ('traitor_change', None)
    """
    if not gain.startswith(("honest_gain", "traitor_gain")):
        return None
    change = gain.replace("_gain", "_change", 1)
    return change if change in list_changes(runs) else None


def list_group_changes(runs: pd.DataFrame, change: str) -> list[str]:
    """Return the columns that divide `honest_change` or `traitor_change` by class or role."""
    return [name for name in list_changes(runs) if name.startswith(f"{change}_")]


def mark_unchanged_runs(runs: pd.DataFrame) -> BoolSeries:
    """Mark the finished runs without traitors.

    If such a run is subtracted from another, all its changes count as 0, although `traitor_change` has no value in it.
    The changes of the other run then appear as themselves.
    """
    return marks(runs["traitor_nodes"] == "") & is_ok(runs)


def describe_changes(runs: pd.DataFrame) -> dict[str, Column]:
    """Return the dtype, the unit and the meaning of each change that the runs have."""
    columns = {}
    for name in list_changes(runs):
        if name in CHANGES:
            columns[name] = CHANGES[name]
            continue
        side, _, group = name.partition("_change_")
        meaning = f"`{side}_change` of the class or role {group}; missing also if it has no such parties"
        definition = f"{CHANGES[f'{side}_change'].definition}, for the class or role {group}"
        columns[name] = Column.of_value(meaning, definition=definition)
    return columns


def list_traitor_factors(factors: Collection[str]) -> list[str]:
    """Return the factors that say how many traitors there are, where they are, and what they do.

    >>> list_traitor_factors(["network", "traitor_share", "conduct.share"])
    ['traitor_share', 'conduct.share']
    """
    # beside `traitors`, a share is the user's own parameter
    count = "traitors" if "traitors" in factors else SHARE
    return [
        factor
        for factor in factors
        if factor.partition(".")[0] in (count, "conduct", "placement", "corruptible")
    ]


def list_free_factors(factors: Collection[str], model: str) -> list[str]:
    """Return the factors in which a baseline can differ from its run, given the address of the model.

    A user's model can read the conduct and the placement even without traitors, so its baseline must share them.

    >>> list_free_factors(["traitors", "conduct"], "market"), list_free_factors(["traitors", "conduct"], "mine.py:Town")
    (['traitors', 'conduct'], ['traitors'])
    """
    return list_traitor_factors(factors) if model in _BUILT_IN else _list_count_factors(factors)


def _list_count_factors(factors: Collection[str]) -> list[str]:
    return [factor for factor in list_traitor_factors(factors) if factor in ("traitors", SHARE)]


def find_baselines(
    runs: pd.DataFrame, texts: Sequence[str | None], factors: Collection[str], model: str
) -> Indices:
    """Return the position of each run's baseline in the frame, or -1 if it has none with the same parties.

    `texts` has the stored gains of each run, or None. `model` is the address of the model. A run without traitors is
    its own baseline.
    """
    is_usable = is_ok(runs).to_numpy() & np.array([text is not None for text in texts], dtype=bool)
    has_no_traitors = _mark_runs_without_traitors(runs, factors)
    baselines = np.where(is_usable & has_no_traitors, np.arange(len(runs)), -1)
    rows_with_traitors = np.flatnonzero(is_usable & ~has_no_traitors).tolist()
    if not rows_with_traitors or not has_no_traitors.any():
        return baselines

    # The run that differs only in the number of traitors comes first. A paired design or a `where` can lack it, and a
    # built-in model then takes a run with another conduct or placement.
    exact_factors = [factor for factor in factors if factor not in _list_count_factors(factors)]
    loose_factors = [factor for factor in factors if factor not in list_free_factors(factors, model)]
    usable_texts = [text if usable else None for text, usable in zip(texts, is_usable, strict=True)]
    exact = _match_runs(runs, exact_factors, has_no_traitors, usable_texts)
    loose = _match_runs(runs, loose_factors, has_no_traitors, usable_texts)

    checksums = [None if text is None else read_checksum(text) for text in usable_texts]
    for row in rows_with_traitors:
        baseline = loose[row] if exact[row] is None else exact[row]
        if baseline is not None and baseline >= 0 and checksums[row] == checksums[baseline]:
            baselines[row] = baseline
    return baselines


def _mark_runs_without_traitors(runs: pd.DataFrame, factors: Collection[str]) -> Flags:
    """Mark the runs that have no traitors. For a failed run, only its factors can show this."""
    has_none = marks(runs["traitor_nodes"] == "")
    for factor in _list_count_factors(factors):
        has_none |= ~is_ok(runs) & marks(runs[factor] == 0)
    return has_none.to_numpy()


def _match_runs(
    runs: pd.DataFrame, factors: Sequence[str], is_candidate: Flags, texts: Sequence[str | None]
) -> list[int | None]:
    """Return for each run the position of a candidate with the same seed and the same levels of some factors.

    The position is None without such a candidate, and -1 if one has no gains, or if several have different gains.
    """
    keys = runs.groupby([*factors, "seed", "replicate"], dropna=False, sort=False).ngroup().tolist()
    candidate_of_key: dict[int, int] = {}
    for row in np.flatnonzero(is_candidate).tolist():
        first = candidate_of_key.setdefault(keys[row], row)
        if first >= 0 and (texts[row] is None or texts[row] != texts[first]):
            candidate_of_key[keys[row]] = -1
    return [candidate_of_key.get(key) for key in keys]


def add_gain_changes(runs: pd.DataFrame, texts: Sequence[str | None], baselines: Indices) -> pd.DataFrame:
    """Return the runs with the changes as their last columns. A column that the runs already have stays as it is.

    `texts` has the stored gains of each run, and `baselines` is the result of `find_baselines`.
    """
    text_of_row = {row: text for row, text in enumerate(texts) if text is not None}
    rows = np.array([*text_of_row], dtype=np.intp)
    places, group_lists = find_distinct_groups(text_of_row.values())
    groups = sorted({group for listed in group_lists for group in listed})
    names = [*CHANGES, *(f"{change}_{group}" for change in CHANGES for group in groups)]
    columns = {name: np.full(len(runs), np.nan) for name in names}

    is_own_baseline = baselines[rows] == rows
    columns["honest_change"][rows[is_own_baseline]] = 0.0
    for group in groups:
        has_group = np.array([group in listed for listed in group_lists])[places]
        columns[f"honest_change_{group}"][rows[is_own_baseline & has_group]] = 0.0

    with np.errstate(all="ignore"):  # a group without members has no mean, and a user's gains can be infinite
        for row in rows[~is_own_baseline & (baselines[rows] >= 0)].tolist():
            stored = decode_gains(text_of_row[row])
            baseline = decode_gains(text_of_row[int(baselines[row])])
            for name, change in _compute_changes(stored, baseline).items():
                columns[name][row] = change

    free_columns = {name: column for name, column in columns.items() if name not in runs.columns}
    extended = pd.concat([runs, pd.DataFrame(free_columns, index=runs.index)], axis=1)
    extended.attrs = {**runs.attrs, _NOTED: [*free_columns]}
    return extended


def _compute_changes(stored: StoredGains, baseline: StoredGains) -> Mapping[str, float]:
    """Return the changes of a run with traitors, by column."""
    before = sum_gains_by_group(baseline.numbers, baseline.members, stored.traitors)
    sizes = sum_gains_by_group(np.ones(len(baseline.numbers)), baseline.members, stored.traitors)
    after = stored.numbers.reshape(before.shape)

    # payments among the honest parties, or among the traitors, cancel only up to rounding errors
    magnitudes = np.abs(after) + sum_gains_by_group(
        np.abs(baseline.numbers), baseline.members, stored.traitors
    )
    differences = drop_rounding_errors(after - before, magnitudes)
    changed_magnitudes = np.where(differences == 0, 0.0, magnitudes)
    totals = drop_rounding_errors(differences.sum(axis=1), changed_magnitudes.sum(axis=1))

    changes = dict(zip(CHANGES, (totals / sizes.sum(axis=1)).tolist(), strict=True))
    for change, means in zip(CHANGES, (differences / sizes).tolist(), strict=True):
        for index, group in enumerate(stored.groups):
            changes[f"{change}_{group}"] = means[index]
    return changes
