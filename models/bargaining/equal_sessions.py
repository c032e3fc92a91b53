"""Equal sessions: most sessions of a large network have the same bargain and the same result, and are measured once."""

from collections.abc import Callable, Hashable, Sequence

from .history import RecordedSession

__all__ = ["identify_history", "identify_offers", "identify_result", "measure_each_session"]


def identify_result(table: RecordedSession) -> Hashable:
    """Return a key that is equal for those sessions of a run with the same bargain, result and number of offers."""
    if table.deal is None:
        return table.bargain, len(table), table.latest
    return table.bargain, len(table), table.deal.outcome, table.deal.round, table.deal.ending


def identify_offers(table: RecordedSession) -> Hashable:
    """Return a key that is equal for those sessions of a run that have the same claims, offers and deal."""
    return table.profiles, table.agreed, *map(tuple, table.transcript.offers)


def identify_history(table: RecordedSession) -> Hashable:
    """Return a key that is equal for those sessions of a run whose parties have the same `history`."""
    if table.has_outside_options:
        return id(table)
    return identify_result(table), identify_offers(table)


def measure_each_session[T](
    measure: Callable[[RecordedSession], T],
    tables: Sequence[RecordedSession],
    identify: Callable[[RecordedSession], Hashable] = identify_result,
) -> list[T]:
    """Return a measure of each session. Sessions with equal keys get the same object, which nobody may change."""
    if len(tables) == 1:
        return [measure(tables[0])]

    known: dict[Hashable, T] = {}
    values = []
    for table in tables:
        key = identify(table)
        if key not in known:
            known[key] = measure(table)
        values.append(known[key])
    return values
