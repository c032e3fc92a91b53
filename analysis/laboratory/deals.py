"""The function `observed_deals`, which reads the deals of markets or negotiations."""

from collections.abc import Iterable
from logging import getLogger
from typing import Any

from ...core.cautions import Caution
from ...core.errors import SettingWarning, UnknownNameError
from ...core.user_line import warn_at_user_line
from ..questions.fitting.acceptance import Codes
from ..questions.fitting.reader import ReadingOptions, reading
from .markets import observed_markets
from .negotiations import observed_negotiations
from .tables import Frames

__all__ = ["observed_deals"]

_PARAMETERS = {
    "market": ("valuation", "periods", "tax", "ceiling", "floor", "tick"),
    "negotiation": ("domain", "discounting"),
}


def observed_deals(
    model: str,
    deals: Any,
    *,
    columns: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
    accepted: Codes = None,
    **parameters: Any,
) -> Frames:
    """Give observed deals the columns of simulated ones, such as efficiency and Smith's alpha.

    `model` is "market" or "negotiation". The result has the data frames `runs`, with a row for each market or
    negotiation, and `steps`, with a row for each period of a market. Each session and group is a market of its own.

    Parameters
    ----------
    deals
        A data frame, a file, or a list of them. For a market, it has a row for each deal, with `period`, `buyer`,
        `seller`, `price` and perhaps `quantity`. For negotiations, each row has the agreed value of each issue, or
        nothing without a deal.
    columns
        The columns that have other names in the file, such as ["price=group.price"].
    sheet, where, keep
        The table and its rows, as in `accord.fit`.
    accepted
        The code that means yes in the column `accepted`, or a list of such codes. All other codes then mean no.
    **parameters
        A market needs `valuation`, such as a table of values, and accepts `periods`, `tax`, `ceiling`, `floor` and
        `tick`. Negotiations accept `domain` and `discounting`. The default domain, "trade", takes the `value` and the
        `cost` from each row.

    Examples
    --------
    >>> import pandas as pd
    >>> observed_deals("negotiation", pd.DataFrame({"share": [0.5, None]}), domain="pie").runs["utility"].tolist()
    [0.5, 0.0]
    """
    if model not in _PARAMETERS:
        raise UnknownNameError("model for observed deals", model, _PARAMETERS)
    unknown = parameters.keys() - _PARAMETERS[model]
    if unknown:
        raise UnknownNameError("parameter of observed deals", min(unknown), _PARAMETERS[model])
    options = ReadingOptions(columns=columns, sheet=sheet, where=where, keep=keep, accepted=accepted)
    read_deals = observed_markets if model == "market" else observed_negotiations
    with reading(deals, sheet):
        frames, table = read_deals(deals, options, parameters)
    message = f"notes on {table.file.name}: {'; '.join(table.notes)}"
    if any(isinstance(note, Caution) for note in table.notes):
        warn_at_user_line(message, SettingWarning)
    elif table.notes:
        getLogger(__name__).warning(message)
    return frames
