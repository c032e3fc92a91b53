"""The warning about a class of agents whose `reporters` a `Society` does not record."""

from collections.abc import Iterator

import mesa

from ...agents.party.base import Party
from ...core.cautions import Caution, issue_caution
from .state import SocietyState

__all__ = ["warn_of_missed_reports"]


def warn_of_missed_reports(society: SocietyState) -> None:
    """Warn if a class has `reporters` that nothing records."""
    for fault, name in _find_ignored_reporters(society):
        issue_caution(
            Caution(
                fault,
                fix="give your DataCollector agent_reporters, such as "
                f"{{{name!r}: lambda agent: getattr(agent, {name!r}, None)}}",
                plain="a quantity that the agents report was not recorded for some or all of them",
            )
        )


def _find_ignored_reporters(society: SocietyState) -> Iterator[tuple[str, str]]:
    """Yield a description and an example for each class with `reporters` that no collector has."""
    for kind in dict.fromkeys([*society._roster_of_accord.distinct_kinds, *society._classes]):
        if not (issubclass(kind, Party) and isinstance(kind.reporters, list | tuple | set | dict)):
            continue
        for name in kind.reporters:
            if not _is_reported(society, kind, name):
                yield f"a society ignores {kind.__name__}.reporters", name
                break


def _is_reported(society: SocietyState, kind: type, name: str) -> bool:
    """Return whether a collector has a reporter with this name for all agents, or for exactly this class."""
    return any(
        name in collector.agent_reporters or name in collector.agenttype_reporters.get(kind, ())
        for collector in _list_collectors(society)
    )


def _list_collectors(society: SocietyState) -> list[mesa.DataCollector]:
    return [value for value in vars(society).values() if isinstance(value, mesa.DataCollector)]
