"""Panels: observed data with a row for each person and wave, in the columns `party`, `step` and `opinion`.

Each answer is a statistic, such as "opinion[Ann]@2". The persons of a group become the table `parties` of its runs, so
they are joined to the network like every table of people. Unless the user gives `initial`, the first wave has the
initial opinions, and is no statistic. The columns `group` and those of conditions are as in `observed.py`.
"""

from collections.abc import Iterable, Iterator, Mapping
from logging import getLogger
from typing import Any

import numpy as np
import pandas as pd

from ....core.errors import InputError, quote_value
from ....core.parameters import get_public_name
from ....experiments.designs.levels import level_to_label
from ....experiments.designs.plan import Plan
from ....experiments.frames.outcomes import is_ok, is_stopped
from ....experiments.result import Result
from ....models import files
from ....models.agreement import AgreementModel
from ....models.catalogue.averaging import Averaging
from ....models.mesa_model import MesaModel
from ....models.networks.names import spelled_like
from ....models.networks.roster import Roster
from ....models.networks.stored import remember_network
from ....models.networks.topologies import find_innermost_topology
from ....models.openings.given import Given as GivenOpinions
from ....models.parties.gaps import listed
from ....models.parties.scenario import PartyScenario
from ....models.parties.tables.given import Given as GivenParties
from ....models.spreadsheets import Spreadsheet
from ..response import outcomes_of
from .exports import how_to_choose
from .observed import Observed, cells_of, condition_in, group_in, how_to_ignore, number_in, step_in
from .reader import read_export
from .settings import settings_of

__all__ = ["errors_of", "panel_values", "persons_of", "read_panel"]

_COLUMNS = ("party", "step", "opinion")
_MOST_STEPS = 1_000
_CODES = (-999, -99, -98, -88, -77, -9, -8, -7, -2, -1, 9, 77, 88, 97, 98, 99, 998, 999, 9999)
_SHORT_SCALE = 10


def read_panel(
    data: Any,
    model: type[AgreementModel],
    parameters: Mapping[str, Any],
    *,
    columns: Iterable[str] = (),
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
) -> Observed | None:
    """Read a panel, and join it to the network. Return None if the table has no opinions of single persons.

    `parameters` are those of `fit`, and the other arguments are those of `read_observed`.

    Examples
    --------
    >>> rows = {"party": ["a", "b", "a", "b"], "step": [2020, 2020, 2022, 2022], "opinion": [1, 5, 2, None]}
    >>> read_panel(pd.DataFrame(rows), Averaging, {}).statistics
    ('opinion[a]@2',)
    """
    if issubclass(model, MesaModel) or "opinion" in (*own, *outcomes_of(model), *model.step_outcomes):
        return None
    fields = list(model.Scenario.model_fields)
    known = ["group", *_COLUMNS, *fields]
    table = read_export(data, known, columns=columns, sheet=sheet, where=where, keep=keep, ignore=ignore)
    ignore = [ignore] if isinstance(ignore, str) else list(ignore)
    if "opinion" not in table.columns or "opinion" in map(str.lower, ignore):
        return None

    cells, read = cells_of(table, known, ignore, fields, is_open=False)
    source = table.file.name
    notes = list(read)
    conditions = [name for name in cells if name.partition(".")[0] in fields]
    with files.at(source):
        _check_columns(model, [name for name in cells if name not in ("session", "group", *conditions)])

    rows, levels = _rows(table, cells, conditions)
    answers = []
    for group, of_group in rows.groupby("group", sort=False):
        with files.at(source if len(levels) == 1 else f"{source}, group {quote_value(group)}"):
            answers.append(_match_answers_to_parties(of_group, model, parameters, levels[group], notes))
    with files.at(source):
        notes += _codes(rows["observed"].dropna())

    panel = pd.concat(answers, ignore_index=True)
    panel["statistic"] = "opinion[" + panel["party"] + "]@" + panel["step"].astype(str)
    values = panel.pivot(index="group", columns="statistic", values="observed")
    statistics = tuple(panel["statistic"].unique())
    of_groups = pd.DataFrame(list(levels.values()), pd.Index(list(levels), name="group"), dtype=object)
    notes = list(dict.fromkeys(notes))
    getLogger(__name__).warning("notes on %s: %s", source, "; ".join(notes))
    frame = of_groups.join(values[list(statistics)])
    return Observed(frame, statistics, tuple(of_groups.columns), source, tuple(notes), panel)


def _check_columns(model: type[AgreementModel], columns: list[str]) -> None:
    if not issubclass(model, Averaging):
        raise InputError(
            f"{get_public_name(model)} does not record one opinion for each party and step; fit a panel with the model "
            f"averaging, or {how_to_ignore('opinion')}"
        )
    absent = [name for name in _COLUMNS if name not in columns]
    if absent:
        raise InputError(
            f"a panel needs the column {absent[0]}; name the column of the persons party, and that of the waves step"
        )
    others = [name for name in columns if name not in _COLUMNS]
    if others:
        raise InputError(
            f"the column {quote_value(others[0])} is neither a parameter nor one of group, party, step and opinion; "
            f"{how_to_choose(columns, ['opinion'])}, or {how_to_ignore(others[0])}"
        )


def _rows(
    table: Spreadsheet, cells: dict[str, list[str]], conditions: list[str]
) -> tuple[pd.DataFrame, dict[Any, dict[str, Any]]]:
    """Return the answers, which are NaN for gaps, and the conditions of each group."""
    answers: dict[tuple[str, str, int], float] = {}
    levels: dict[str, dict[str, Any]] = {}
    for row, party in enumerate(table.entries("party")):
        try:
            of_row = {name: condition_in(name, cells[name][row]) for name in conditions}
            group = group_in(cells, row, of_row)
            wave = step_in(cells["step"][row])
            if not party:
                raise InputError("the party has no name; give one in every row")
            if levels.setdefault(group, of_row) != of_row:
                raise InputError(
                    f"the group {quote_value(group)} has other parameters in an earlier row; use the same"
                )
            if (group, party, wave) in answers:
                raise InputError(
                    f"{quote_value(party)} has a second row for step {wave}; "
                    "keep one, or add a column group if the rows "
                    "belong to different groups"
                )
            answers[group, party, wave] = number_in("opinion", cells["opinion"][row])
        except InputError as error:
            raise table.fault(row, str(error)) from None
    if not answers:
        raise InputError(f"{table.file.name} has no answers; give one row for each person and wave")
    rows = [(*key, value) for key, value in answers.items()]
    return pd.DataFrame(rows, columns=["group", "party", "wave", "observed"]), levels


def _codes(answers: "pd.Series[float]") -> Iterator[str]:
    """Yield a note on usual codes for missing answers. Raise InputError if they are far from a short scale."""
    usual = answers[~answers.isin(_CODES)]
    scale = set(answers)
    low, high = usual.min(), usual.max()
    # the scale can include codes, such as -1 and -2 on a scale from -2 to 2
    while low - 1 in scale:
        low -= 1
    while high + 1 in scale:
        high += 1

    codes = sorted(answer for answer in scale if _is_outside(answer, low - 1, high + 1))
    if codes:
        text = (
            f"the opinion {' or '.join(f'{code:g}' for code in codes)} looks like a code for a missing answer, because "
            f"the others are {low:g} to {high:g}"
        )
        if max(low - codes[0], codes[-1] - high) > high - low and high - low <= _SHORT_SCALE:
            raise InputError(f"{text}; leave these cells empty")
        yield f"{text}, but it counts as an answer unless you leave these cells empty"


def _is_outside(number: float, low: float, high: float) -> bool:
    return number < low or number > high


def _match_answers_to_parties(
    rows: pd.DataFrame,
    model: type[AgreementModel],
    parameters: Mapping[str, Any],
    levels: dict[str, Any],
    notes: list[str],
) -> pd.DataFrame:
    """Return the answers of a group that are statistics. Add the parameters of its runs to `levels`, and notes."""
    fields = {name.partition(".")[0] for name in (*parameters, *levels) if name != "parties.missing"}
    answers = rows.dropna().sort_values("wave", kind="stable")
    waves = answers["wave"].unique().tolist()
    starts = "initial" not in fields  # the first wave then has the initial opinions
    fitted_waves = waves[1:] if starts else waves
    if not fitted_waves:
        raise InputError("no answers are left to fit; give a wave after the one with the initial opinions")
    origin = waves[0] if starts else 0
    if waves[-1] - origin > _MOST_STEPS:
        raise InputError(
            f"the wave {waves[-1]} would need more than {_MOST_STEPS:,} steps; number the waves by the steps of the "
            "run, where 0 has the initial opinions"
        )

    beginning = f"the wave {origin} has the initial opinions" if starts else "the parameter initial is step 0"
    steps = [f"the wave {wave} is step {wave - origin}" for wave in fitted_waves]
    notes.append(f"{beginning}, {listed(steps, 5)}")

    first = answers[answers["wave"] == waves[0]].set_index("party")["observed"]
    names = sorted(rows["party"].unique())
    last = max(waves[-1] - origin, 1)
    if "max_steps" not in fields:
        levels["max_steps"] = last
    if "parties" not in fields:
        absent = _without_rows(names, model, parameters, levels)
        if absent:
            notes.append(f"the nodes {listed(absent)} have no rows")
        columns: dict[str, Any] = {"party": [*names, *absent]}
        if starts:
            columns["opinion"] = [str(first[name]) if name in first else None for name in columns["party"]]
            levels["initial"] = "attribute(name=opinion)"
        roster = Roster.of("the first wave" if starts else "the panel", columns)
        remember_network(roster)
        levels["parties"] = GivenParties(frame=roster)

    scenario = _scenario(model, parameters, levels)
    if scenario.max_steps is not None and scenario.max_steps < last:
        raise InputError(
            f"max_steps={scenario.max_steps} ends the run before the last wave at step {last}; omit it"
        )
    nodes = scenario.topology.build(np.random.default_rng(0)).node_labels
    node = dict(zip(names, spelled_like(names, nodes), strict=True))
    if "parties" in fields:
        assert scenario.table is not None
        rest = {cell for column in scenario.table.roster.columns.values() for cell in column} | set(nodes)
        unknown = [name for name in names if node[name] not in rest]
        if unknown:
            raise InputError(
                f"the table parties has no row for {listed(unknown)}; correct the names, or add rows"
            )
        if starts:
            levels["initial"] = _initial(first.rename(node), nodes)

    answers = answers.assign(
        party=answers["party"].map(node), step=answers["wave"] - origin, first=answers["party"].map(first)
    )
    answers["first"] = answers["first"].where(answers["wave"] > waves[0])
    if left := sorted(set(answers["party"]) - set(nodes)):
        notes.append(
            f"the answers of {listed(left)} are left out, because the runs do not have these parties"
        )
    first_fitted_step = 1 if starts else 0
    answers = answers[answers["party"].isin(nodes) & (answers["step"] >= first_fitted_step)]
    if answers.empty:
        raise InputError("no party of the runs has an answer to fit; add the answers of later waves")
    return answers


def _scenario(
    model: type[AgreementModel], parameters: Mapping[str, Any], levels: Mapping[str, Any]
) -> PartyScenario:
    """Return the parameters of a group's runs, at the lower ends of the ranges."""
    (setting,) = settings_of(model, parameters, (), levels)
    design = setting.design(model, np.full((1, len(setting.free)), 1e-6), [levels])
    try:
        scenario = Plan.of(model, design, 1, 0, ()).scenario(0)
    except InputError as error:  # the user has not chosen this point
        raise InputError(str(error).partition(" (at the point ")[0]) from None
    assert isinstance(scenario, PartyScenario)
    return scenario


def _without_rows(
    names: list[str], model: type[AgreementModel], parameters: Mapping[str, Any], levels: Mapping[str, Any]
) -> list[str]:
    """Return the named nodes that a panel lacks. They are like persons who never answered."""
    settings = {**parameters, **levels}
    network = {name: value for name, value in settings.items() if name.partition(".")[0] == "network"}
    if not network:
        return []
    of_data = {name: network.pop(name) for name in levels if name in network}
    source = _scenario(model, network, of_data).network
    built = source.build(np.random.default_rng(0))
    is_of_user = get_public_name(type(find_innermost_topology(source))) in ("file", "given")
    if built.labels is None and not is_of_user:
        return []

    known = set(spelled_like(names, built.node_labels))
    if not known <= {*built.node_labels}:  # if a name is no node, the join explains the mismatch
        return []
    return [label for label in built.node_labels if label not in known]


def _initial(first: "pd.Series[float]", nodes: Iterable[str]) -> GivenOpinions:
    absent = [name for name in nodes if name not in first]
    if absent:
        raise InputError(
            f"the first wave has no opinion of {listed(absent)}; add the values, or put the first opinions into the "
            "table parties, and use initial=attribute(name=COLUMN) with parties.missing=drop or mean"
        )
    return GivenOpinions(nodes=tuple(nodes), values=tuple(first[list(nodes)]))


def panel_values(result: Result, panel: pd.DataFrame) -> pd.DataFrame:
    """Return the statistics of a panel in each run, like `statistic_values`. The runs must have trajectories."""
    runs = result.runs
    wanted = panel.drop_duplicates("statistic")
    values = np.full((len(runs), len(wanted)), np.nan)
    if is_ok(runs).any():
        parties = result.parties
        steps = wanted["step"].to_numpy()
        opinions = parties["opinion"].to_numpy(dtype=float)
        starts = parties["run"].to_numpy().searchsorted(runs["run"].to_numpy())
        cut = is_stopped(runs).to_numpy()
        for row in np.flatnonzero(is_ok(runs)).tolist():
            start = starts[row]
            n = runs["nodes"].iloc[row]
            last = runs["steps"].iloc[row]
            node = pd.Index(parties["label"].iloc[start : start + n]).get_indexer(pd.Index(wanted["party"]))
            known = (node >= 0) & ((steps <= last) | ~cut[row])  # a run that ended keeps its last opinions
            values[row, known] = opinions[(start + np.minimum(steps, last) * n + node)[known]]
    return pd.DataFrame(values, pd.Index(runs["run"]), wanted["statistic"].tolist())


def persons_of(check: pd.DataFrame, observed: Observed) -> pd.DataFrame:
    """Return the answers of a panel with their predictions, as in `Fit.persons`."""
    assert observed.panel is not None
    frame = observed.frame
    names = list(observed.conditions)
    of_group, of_row = (
        table[names].map(lambda level: str(level_to_label(level))).agg("\n".join, axis=1)
        for table in (frame, check)
    )
    predicted = check[["statistic", "predicted", "low", "high"]].assign(key=of_row)
    rows = observed.panel.assign(key=observed.panel["group"].map(of_group)).merge(predicted)
    rows = rows.sort_values(["group", "party", "step"], ignore_index=True)
    return rows[["group", "party", "wave", "step", "first", "observed", "predicted", "low", "high"]]


def errors_of(persons: pd.DataFrame) -> tuple[float, float]:
    """Return the root mean squared errors of the model and of "nobody changes", for the answers that both predict."""
    both = persons.dropna(subset="first")
    model, rival = (((both[name] - both["observed"]) ** 2).mean() ** 0.5 for name in ("predicted", "first"))
    return float(model), float(rival)
