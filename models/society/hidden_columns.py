"""The hidden columns in the record of a `Society`, from which the frames derive changes, notes and honest means."""

from dataclasses import replace

import numpy as np

from ..deals.base import DealingModel
from ..deals.party_gains import NODE_GAINS_COLUMN, encode_gains_without_traitors
from ..records import HONEST_MEAN_PREFIX, OBSERVERS_COLUMN, TURNOVER_COLUMN, Record
lazy from .run import SocietyRun

__all__ = ["add_hidden_columns"]


def add_hidden_columns(run: SocietyRun, record: Record) -> Record:
    """Return the record with the gains of a control, the counts of agents, and the honest mean of each reporter."""
    hidden = {**record.hidden, **_encode_gains_of_control(run), **_count_special_agents(run)}
    return _add_honest_means(run, replace(record, hidden=hidden))


def _encode_gains_of_control(run: SocietyRun) -> dict[str, str]:
    """Return the gains if the traitors are honest, because the run's partner can have other traitors."""
    gains = run.gains()
    is_honest_control = len(run.traitors) > 0 and not len(run.liars)
    if not (is_honest_control and gains.any()):
        return {}
    return {NODE_GAINS_COLUMN: encode_gains_without_traitors(run._initial_parties, gains[np.newaxis])[0]}


def _count_special_agents(run: SocietyRun) -> dict[str, int]:
    """Return the number of arrivals and departures, and that of all observers so far, unless they are 0."""
    roster = run.mesa_model._roster_of_accord
    counts = {
        TURNOVER_COLUMN: len(roster.everyone) - roster.founder_count + len(roster.departed),
        OBSERVERS_COLUMN: run.mesa_model._last_id + 1 - len(roster.everyone),
    }
    return {column: count for column, count in counts.items() if count}


def _add_honest_means(run: SocietyRun, record: Record) -> Record:
    _, all_means, columns = run._collect_results()
    taken = _list_taken_names(run)
    names = {
        reporter: HONEST_MEAN_PREFIX + column
        for reporter, column in columns.items()
        if f"honest_{column}" not in taken
    }
    if not names:
        return record

    traitors = {*run.all_traitors.tolist()}
    if run.mesa_model._observer_moves_of_accord is not None:
        traitors |= run.mesa_model._observer_moves_of_accord.ever
    means = run._collected.means(without=traitors) if traitors else all_means
    curves = run._collected.means_by_moment(names, without=traitors) if record.steps else {}
    return replace(
        record,
        hidden={**record.hidden, **{name: means[reporter] for reporter, name in names.items()}},
        hidden_steps={names[reporter]: curve for reporter, curve in curves.items()},
    )


def _list_taken_names(run: SocietyRun) -> set[str]:
    """Return the names that accord or the user has, so that no honest mean of a reporter can get them."""
    roster = run.mesa_model._roster_of_accord
    of_classes = []
    if roster.has_several_classes:
        for kind in roster.distinct_kinds:
            of_classes += [f"honest_gain_{kind.__name__}", f"honest_change_{kind.__name__}"]
    return {
        *DealingModel.shared_outcomes,
        "honest_change",
        *of_classes,
        *run.scenario.list_reserved_names(),
        *run._collected.list_reporter_columns(),
    }
