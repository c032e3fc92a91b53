"""Reports: the data of all sources of a Mesa model, under the names of their columns.

A reporter gives its name to its column. If several sources have this name, each but the main one puts its own name in
front, as in `accounts_wealth`. The reporters of the model, those of the agents and the tables are compared separately.
A name that a parameter or a column of accord has taken ends in `_reported`.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import mesa

from ...core.columns import choose_unused_column_names
from .collection_log import CollectionLog
from .collector import Source, find_sources
from .dict_columns import split_dicts
from .recorder import read_recorder
from .source_data import SourceData, read_collector

__all__ = ["Reports", "make_distinct_texts", "read_reports"]

_NAME_CLASH_SUFFIX = "_reported"
_OUTSIDE_NAME = "observed"


@dataclass(frozen=True)
class Reports:
    """The data of a model, with columns in place of the names of reporters.

    Attributes
    ----------
    sources
        The data of each source. A model reporter with dicts of numbers already has a column for each key.
    reporter_columns
        The column of each reporter, of the model and of its agents. The columns of keys begin with it.
    taken
        These columns, and those of accord and of the parameters.
    counters
        For each model reporter that returns a `Counter`: its source, its values, and the columns of its keys.
    """

    sources: Sequence[SourceData]
    reporter_columns: Sequence[str]
    taken: Collection[str]
    counters: Mapping[str, tuple[SourceData, Sequence[Any], list[str]]]

    def list_model_times(self) -> set[float]:
        """Return the times at which model reporters have collected data."""
        return {time for data in self.sources for time in data.times}

    def list_agent_times(self) -> set[float]:
        """Return the times at which agent reporters have collected data."""
        return {time for data in self.sources for time in data.list_agent_times()}


def read_reports(
    model: mesa.Model,
    taken: Collection[str] = (),
    log: CollectionLog | None = None,
    outside: mesa.DataCollector | None = None,
) -> Reports:
    """Return the data of a model. A run of accord also has a `log`, and can have a collector `outside` the model."""
    sources = find_sources(model)
    if outside is not None:
        sources.append(Source(outside, _OUTSIDE_NAME, path=""))
    named_sources, columns = _name_columns([*_read_sources(model, sources, log)], taken)

    all_taken = {*taken, *columns}
    key_columns: set[str] = set()
    counters = {}
    for data in named_sources:
        values_by_column: dict[str, Sequence[Any]] = {}
        for column, values in data.model_values.items():
            split = split_dicts(column, values, all_taken | key_columns if key_columns else all_taken)
            if split is None:
                values_by_column[column] = values
                continue
            values_by_column |= split.values
            key_columns.update(split.values)
            if split.is_counter:
                counters[column] = data, values, [*split.values]
        data.model_values = values_by_column
    return Reports(named_sources, columns, all_taken, counters)


def _read_sources(
    model: mesa.Model, sources: Sequence[Source], log: CollectionLog | None
) -> Iterator[SourceData]:
    for source in sources:
        notes = (log or CollectionLog()).get_notes(source.store)
        if source.is_recorder:
            yield from read_recorder(source, notes)
            continue
        if log is not None:
            notes.align_times(model.time)
        yield read_collector(source, notes)


def _name_columns(
    sources: Sequence[SourceData], taken: Collection[str]
) -> tuple[list[SourceData], list[str]]:
    """Return the data with the names of columns and of stored tables, and all these columns."""
    model_names = _prefix_shared_names(sources, [data.model_values for data in sources])
    agent_reporters = [[name for group in data.agent_groups for name in group.reporters] for data in sources]
    agent_names = _prefix_shared_names(sources, agent_reporters)
    table_names = _prefix_shared_names(sources, [data.table_readers for data in sources])

    text_of = make_distinct_texts([name for names in (*model_names, *agent_names) for name in names.values()])
    column_of_text = choose_unused_column_names(text_of.values(), taken, _NAME_CLASH_SUFFIX)
    column_of = {name: column_of_text[text] for name, text in text_of.items()}

    named_sources = []
    for data, of_model, of_agents, of_tables in zip(
        sources, model_names, agent_names, table_names, strict=True
    ):
        model_values = {column_of[of_model[name]]: values for name, values in data.model_values.items()}
        agent_groups = [
            group._replace(reporters=[column_of[of_agents[name]] for name in group.reporters])
            for group in data.agent_groups
        ]
        table_readers = {of_tables[name]: read for name, read in data.table_readers.items()}
        named_sources.append(SourceData(data.source, data.times, model_values, agent_groups, table_readers))
    return named_sources, [*column_of.values()]


def _prefix_shared_names(
    sources: Sequence[SourceData], names: Sequence[Collection[Any]]
) -> list[dict[Any, Any]]:
    """Return a new name for each name of each source, so that no two sources share one."""
    new_names = [{name: name for name in names_of_source} for names_of_source in names]
    if len(sources) == 1:
        return new_names

    source_counts = Counter(name for names_of_source in new_names for name in names_of_source)
    used = {*source_counts}
    for data, names_of_source in zip(sources, new_names, strict=True):
        for name in names_of_source:
            if source_counts[name] > 1 and not data.source.is_main:
                prefixed = f"{data.source.name}_{name}"
                names_of_source[name] = choose_unused_column_names([prefixed], used, _NAME_CLASH_SUFFIX)[
                    prefixed
                ]
                used.add(names_of_source[name])
    return new_names


def make_distinct_texts(names: Collection[Any]) -> dict[Any, str]:
    """Return a different text for each name. Names can be other objects, such as the number 1 next to the text "1"."""
    texts = {name: str(name) for name in names}
    # A name that is already a text stays as it is. Any other name gets a suffix if its text is taken.
    taken = {name for name in names if isinstance(name, str)}
    other_names = [name for name in texts if not isinstance(name, str)]
    for name in other_names:
        text = texts[name]
        texts[name] = choose_unused_column_names([text], taken, _NAME_CLASH_SUFFIX)[text]
        taken.add(texts[name])
    return texts
