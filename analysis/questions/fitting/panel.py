"""Panels: observed data with a row for each person and wave, in the columns `party`, `step` and `opinion`.

Each answer is a statistic, such as "opinion[Ann]@2". The persons of a group become the table `parties` of its runs, so
they are joined to the network like every table of people. Unless the user gives `initial`, the first wave has the
initial opinions, and is no statistic. The columns `group` and those of conditions are as in `observed.py`.
"""

from collections.abc import Iterable, Iterator, Mapping
from logging import getLogger
from typing import Any, Unpack

import numpy as np
import pandas as pd

from ....core.errors import InputError, quote_value
from ....core.frame_types import FloatSeries
from ....core.parameters import get_public_name
from ....experiments.designs.level_forms import level_to_label
from ....experiments.frames.outcomes import is_ok, is_stopped
from ....experiments.plans.plan import Plan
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
from .reader import ReadingOptions, list_option_names, read_export
from .settings import settings_of

__all__ = ["errors_of", "panel_values", "persons_of", "read_panel"]

_COLUMNS = ("party", "step", "opinion")
_MOST_STEPS = 1_000
# the numbers with which surveys usually mark a missing answer
_MISSING_CODES = (-999, -99, -98, -88, -77, -9, -8, -7, -2, -1, 9, 77, 88, 97, 98, 99, 998, 999, 9999)
_SHORT_SCALE = 10  # a scale of answers is short if its ends are at most this far apart


def read_panel(
    data: Any,
    model: type[AgreementModel],
    parameters: Mapping[str, Any],
    *,
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
    **options: Unpack[ReadingOptions],
) -> Observed | None:
    """Read a panel, and join it to the network. Return None if the table has no opinions of single persons.

    `parameters` are those of `fit`, and the other arguments are those of `read_observed`.

    Examples
    --------
    >>> rows = {"party": ["a", "b", "a", "b"], "step": [2020, 2020, 2022, 2022], "opinion": [1, 5, 2, None]}
    >>> read_panel(pd.DataFrame(rows), Averaging, {}).statistics
    ('opinion[a]@2',)
    """
    # If the model or the user may have a statistic named "opinion", such a column is no sign of a panel.
    if issubclass(model, MesaModel) or "opinion" in (*own, *outcomes_of(model), *model.step_outcomes):
        return None
    fields = list(model.Scenario.model_fields)
    known_names = ["group", *_COLUMNS, *fields]
    ignore = list_option_names(ignore)
    table = read_export(data, known_names, ignore=ignore, **options)
    if "opinion" not in table.columns or "opinion" in map(str.lower, ignore):
        return None

    cells, reader_notes = cells_of(table, known_names, ignore, fields, is_open=False)
    source = table.file.name
    notes = list(reader_notes)
    conditions = [name for name in cells if name.partition(".")[0] in fields]
    with files.at(source):
        _check_columns(model, [name for name in cells if name not in ("session", "group", *conditions)])

    rows, levels_by_group = _read_answers(table, cells, conditions)
    answers = []
    for group, group_rows in rows.groupby("group", sort=False):
        location = source if len(levels_by_group) == 1 else f"{source}, group {quote_value(group)}"
        with files.at(location):  # an error then names this location
            answers.append(
                _match_answers_to_parties(group_rows, model, parameters, levels_by_group[group], notes)
            )
    with files.at(source):
        notes += _check_missing_codes(rows["observed"].dropna())

    panel = pd.concat(answers, ignore_index=True)
    panel["statistic"] = "opinion[" + panel["party"] + "]@" + panel["step"].astype(str)
    values = panel.pivot(index="group", columns="statistic", values="observed")
    statistics = tuple(panel["statistic"].unique())
    group_index = pd.Index(list(levels_by_group), name="group")
    group_levels = pd.DataFrame(list(levels_by_group.values()), group_index, dtype=object)
    notes = list(dict.fromkeys(notes))
    getLogger(__name__).warning("notes on %s: %s", source, "; ".join(notes))
    frame = group_levels.join(values[list(statistics)])
    return Observed(frame, statistics, tuple(group_levels.columns), source, tuple(notes), panel)


def _check_columns(model: type[AgreementModel], columns: list[str]) -> None:
    if not issubclass(model, Averaging):
        raise InputError(
            f"{get_public_name(model)} does not record one opinion for each party and step",
            f"fit a panel with the model averaging, or {how_to_ignore('opinion')}",
        )
    absent = [name for name in _COLUMNS if name not in columns]
    if absent:
        raise InputError(
            f"a panel needs the column {absent[0]}",
            "name the column of the persons party, and that of the waves step",
        )
    others = [name for name in columns if name not in _COLUMNS]
    if others:
        raise InputError(
            f"the column {quote_value(others[0])} is neither a parameter nor one of group, party, step and opinion; "
            f"{how_to_choose(columns, ['opinion'])}, or {how_to_ignore(others[0])}"
        )


def _read_answers(
    table: Spreadsheet, cells: dict[str, list[str]], conditions: list[str]
) -> tuple[pd.DataFrame, dict[Any, dict[str, Any]]]:
    """Return the answers, which are NaN for gaps, and the conditions of each group."""
    answers: dict[tuple[str, str, int], float] = {}
    levels: dict[str, dict[str, Any]] = {}
    for row, party in enumerate(table.entries("party")):
        try:
            row_levels = {name: condition_in(name, cells[name][row]) for name in conditions}
            group = group_in(cells, row, row_levels)
            wave = step_in(cells["step"][row])
            if not party:
                raise InputError("the party has no name", "give one in every row")
            first_levels = levels.setdefault(group, row_levels)
            if first_levels != row_levels:
                raise InputError(
                    f"the group {quote_value(group)} has other parameters in an earlier row", "use the same"
                )
            if (group, party, wave) in answers:
                raise InputError(
                    f"{quote_value(party)} has a second row for step {wave}",
                    "keep one, or add a column group if the rows belong to different groups",
                )
            answers[group, party, wave] = number_in("opinion", cells["opinion"][row])
        except InputError as error:
            raise table.fault(row, str(error)) from None
    if not answers:
        raise InputError(f"{table.file.name} has no answers", "give one row for each person and wave")
    rows = [(*key, value) for key, value in answers.items()]
    return pd.DataFrame(rows, columns=["group", "party", "wave", "observed"]), levels


def _check_missing_codes(answers: FloatSeries) -> Iterator[str]:
    """Yield a note if an answer outside the scale of the others looks like a code for a missing answer, such as 99.

    Raise InputError instead if the scale is short, and the code is farther from it than the scale is wide.
    """
    ordinary_answers = answers[~answers.isin(_MISSING_CODES)]
    distinct_answers = set(answers)
    low, high = ordinary_answers.min(), ordinary_answers.max()
    # the scale can include codes, such as -1 and -2 on a scale from -2 to 2
    while low - 1 in distinct_answers:
        low -= 1
    while high + 1 in distinct_answers:
        high += 1

    codes = sorted(answer for answer in distinct_answers if answer < low - 1 or answer > high + 1)
    if codes:
        text = (
            f"the opinion {' or '.join(f'{code:g}' for code in codes)} looks like a code for a missing answer, because "
            f"the others are {low:g} to {high:g}"
        )
        scale_width = high - low
        distance_from_scale = max(low - codes[0], codes[-1] - high)
        if distance_from_scale > scale_width and scale_width <= _SHORT_SCALE:
            raise InputError(f"{text}", "leave these cells empty")
        yield f"{text}, but it counts as an answer unless you leave these cells empty"


def _match_answers_to_parties(
    rows: pd.DataFrame,
    model: type[AgreementModel],
    parameters: Mapping[str, Any],
    levels: dict[str, Any],
    notes: list[str],
) -> pd.DataFrame:
    """Return the answers of a group that are statistics, with the labels of the nodes as their parties.

    This function also changes two arguments. It adds to `levels` the parameters that the group's runs need and the user
    has not set (`max_steps`, `parties` and `initial`), and it appends to `notes`.
    """
    # These are the parameters that the user or the data have set. "parties.missing" alone gives no table of parties.
    set_fields = {name.partition(".")[0] for name in (*parameters, *levels) if name != "parties.missing"}
    answers = rows.dropna().sort_values("wave", kind="stable")
    waves = answers["wave"].unique().tolist()
    is_first_wave_initial = "initial" not in set_fields
    wave_at_step_0 = _find_wave_at_step_0(waves, notes, is_first_wave_initial=is_first_wave_initial)

    first_opinions = answers[answers["wave"] == waves[0]].set_index("party")["observed"]
    names = sorted(rows["party"].unique())
    last_step = max(waves[-1] - wave_at_step_0, 1)
    if "max_steps" not in set_fields:
        levels["max_steps"] = last_step
    if "parties" not in set_fields:
        absent = _list_nodes_without_rows(names, model, parameters, levels)
        if absent:
            notes.append(f"the nodes {listed(absent)} have no rows")
        if is_first_wave_initial:
            levels["initial"] = "attribute(name=opinion)"
            levels["parties"] = _build_parties([*names, *absent], first_opinions)
        else:
            levels["parties"] = _build_parties([*names, *absent], first_opinions=None)

    scenario = _build_scenario(model, parameters, levels)
    if scenario.max_steps is not None and scenario.max_steps < last_step:
        raise InputError(
            f"max_steps={scenario.max_steps} ends the run before the last wave at step {last_step}", "omit it"
        )
    nodes = scenario.topology.build(np.random.default_rng(0)).node_labels
    # The panel and the network can spell a number differently, such as "002" and "2".
    label_of = dict(zip(names, spelled_like(names, nodes), strict=True))
    if "parties" in set_fields:
        _check_persons_are_known(label_of, scenario, nodes)
        if is_first_wave_initial:
            levels["initial"] = _build_initial_opinions(first_opinions.rename(label_of), nodes)

    # The column "first" has the person's opinion in the first wave. It is NaN in the rows of that wave itself.
    is_later_wave = answers["wave"] > waves[0]
    answers = answers.assign(
        party=answers["party"].map(label_of),
        step=answers["wave"] - wave_at_step_0,
        first=answers["party"].map(first_opinions).where(is_later_wave),
    )
    left_out = sorted(set(answers["party"]) - set(nodes))
    if left_out:
        notes.append(
            f"the answers of {listed(left_out)} are left out, because the runs do not have these parties"
        )
    first_fitted_step = 1 if is_first_wave_initial else 0
    answers = answers[answers["party"].isin(nodes) & (answers["step"] >= first_fitted_step)]
    if answers.empty:
        raise InputError("no party of the runs has an answer to fit", "add the answers of later waves")
    return answers


def _find_wave_at_step_0(waves: list[int], notes: list[str], *, is_first_wave_initial: bool) -> int:
    """Return the number of the wave that is step 0 of the runs, and append a note on the steps of the other waves.

    Raise InputError if no wave is left to fit, or if the last one needs too many steps.
    """
    fitted_waves = waves[1:] if is_first_wave_initial else waves
    if not fitted_waves:
        raise InputError("no answers are left to fit", "give a wave after the one with the initial opinions")
    wave_at_step_0 = waves[0] if is_first_wave_initial else 0
    if waves[-1] - wave_at_step_0 > _MOST_STEPS:
        raise InputError(
            f"the wave {waves[-1]} would need more than {_MOST_STEPS:,} steps",
            "number the waves by the steps of the run, where 0 has the initial opinions",
        )

    beginning = (
        f"the wave {wave_at_step_0} has the initial opinions"
        if is_first_wave_initial
        else "the parameter initial is step 0"
    )
    step_notes = [f"the wave {wave} is step {wave - wave_at_step_0}" for wave in fitted_waves]
    notes.append(f"{beginning}, {listed(step_notes, 5)}")
    return wave_at_step_0


def _build_parties(names: list[str], first_opinions: FloatSeries | None) -> GivenParties:
    """Return a table of parties with these names. With `first_opinions`, it also has the column "opinion"."""
    columns: dict[str, Any] = {"party": names}
    if first_opinions is not None:
        columns["opinion"] = [str(first_opinions[name]) if name in first_opinions else None for name in names]
    roster = Roster.of("the panel" if first_opinions is None else "the first wave", columns)
    # The roster has no file, so it must be kept in memory for the runs to find it.
    remember_network(roster)
    return GivenParties(frame=roster)


def _check_persons_are_known(
    label_of: Mapping[str, str], scenario: PartyScenario, nodes: Iterable[str]
) -> None:
    """Raise InputError if the label of a person is neither a node nor in any cell of the user's table of parties."""
    assert scenario.table is not None
    cells = {cell for column in scenario.table.roster.columns.values() for cell in column}
    known_labels = cells | set(nodes)
    unknown = [name for name, label in label_of.items() if label not in known_labels]
    if unknown:
        raise InputError(
            f"the table parties has no row for {listed(unknown)}", "correct the names, or add rows"
        )


def _build_scenario(
    model: type[AgreementModel], parameters: Mapping[str, Any], levels: Mapping[str, Any]
) -> PartyScenario:
    """Return the parameters of a group's runs, at the lower ends of the ranges."""
    (setting,) = settings_of(model, parameters, (), levels)
    lower_ends = np.full((1, len(setting.free)), 1e-6)  # each range runs from 0 to 1 here
    design = setting.design(model, lower_ends, [levels])
    try:
        scenario = Plan.of(model, design, 1, 0, ()).scenario(0)
    except InputError as error:  # the user has not chosen this point, so the message must not name it
        raise error.but(point="", point_fix="") from None
    assert isinstance(scenario, PartyScenario)
    return scenario


def _list_nodes_without_rows(
    names: list[str], model: type[AgreementModel], parameters: Mapping[str, Any], levels: Mapping[str, Any]
) -> list[str]:
    """Return the named nodes that a panel lacks. They are like persons who never answered."""
    settings = {**parameters, **levels}
    network_settings = {
        name: value for name, value in settings.items() if name.partition(".")[0] == "network"
    }
    if not network_settings:
        return []
    network_levels = {name: network_settings[name] for name in levels if name in network_settings}
    network_parameters = {name: value for name, value in network_settings.items() if name not in levels}
    topology = _build_scenario(model, network_parameters, network_levels).network
    network = topology.build(np.random.default_rng(0))
    is_users_network = get_public_name(type(find_innermost_topology(topology))) in ("file", "given")
    if network.labels is None and not is_users_network:  # a generated network only numbers its nodes
        return []

    labels = set(spelled_like(names, network.node_labels))
    # If a name is no node, the mismatch is reported later, when the table of parties is joined to the network.
    if not labels.issubset(network.node_labels):
        return []
    return [label for label in network.node_labels if label not in labels]


def _build_initial_opinions(first_opinions: FloatSeries, nodes: Iterable[str]) -> GivenOpinions:
    """Return the answers of the first wave as initial opinions. Raise InputError if a node has no answer."""
    absent = [name for name in nodes if name not in first_opinions]
    if absent:
        raise InputError(
            f"the first wave has no opinion of {listed(absent)}",
            "add the values, or put the first opinions into the "
            "table parties, and use initial=attribute(name=COLUMN) with parties.missing=drop or mean",
        )
    return GivenOpinions(nodes=tuple(nodes), values=tuple(first_opinions[list(nodes)]))


def panel_values(result: Result, panel: pd.DataFrame) -> pd.DataFrame:
    """Return the statistics of a panel in each run, like `statistic_values`. The runs must have trajectories."""
    runs = result.runs
    statistics = panel.drop_duplicates("statistic")
    values = np.full((len(runs), len(statistics)), np.nan)
    if is_ok(runs).any():
        # For each run, this frame has one row for each party at step 0, then one for each party at step 1, and so on.
        parties = result.parties
        steps = statistics["step"].to_numpy()
        opinions = parties["opinion"].to_numpy(dtype=float)
        first_rows = parties["run"].to_numpy().searchsorted(runs["run"].to_numpy())
        was_stopped = is_stopped(runs).to_numpy()
        for row in np.flatnonzero(is_ok(runs)).tolist():
            first_row = first_rows[row]
            party_count = runs["nodes"].iloc[row]
            last_step = runs["steps"].iloc[row]
            labels = pd.Index(parties["label"].iloc[first_row : first_row + party_count])
            nodes = labels.get_indexer(pd.Index(statistics["party"]))  # -1 for a person who is not in the run
            # A run that ended by itself keeps its last opinions. One that was stopped has none for later steps.
            has_step = (steps <= last_step) | ~was_stopped[row]
            has_value = (nodes >= 0) & has_step
            party_rows = first_row + np.minimum(steps, last_step) * party_count + nodes
            values[row, has_value] = opinions[party_rows[has_value]]
    return pd.DataFrame(values, pd.Index(runs["run"]), statistics["statistic"].tolist())


def persons_of(check: pd.DataFrame, observed: Observed) -> pd.DataFrame:
    """Return the answers of a panel with their predictions, as in `Fit.persons`."""
    assert observed.panel is not None
    frame = observed.frame
    names = list(observed.conditions)

    def join_conditions(table: pd.DataFrame) -> Any:
        """Return the levels of each row's conditions as one text, by which answers and predictions are matched."""
        return table[names].map(lambda level: str(level_to_label(level))).agg("\n".join, axis=1)

    key_of_group = join_conditions(frame)
    predicted = check[["statistic", "predicted", "low", "high"]].assign(key=join_conditions(check))
    answers = observed.panel.assign(key=observed.panel["group"].map(key_of_group))
    rows = answers.merge(predicted)  # on the columns "statistic" and "key"
    rows = rows.sort_values(["group", "party", "step"], ignore_index=True)
    return rows[["group", "party", "wave", "step", "first", "observed", "predicted", "low", "high"]]


def errors_of(persons: pd.DataFrame) -> tuple[float, float]:
    """Return the root mean squared errors of the model and of "nobody changes", for the answers that both predict."""
    both = persons.dropna(subset="first")
    model_error, no_change_error = (
        ((both[name] - both["observed"]) ** 2).mean() ** 0.5 for name in ("predicted", "first")
    )
    return float(model_error), float(no_change_error)
