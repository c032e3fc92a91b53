"""Number of messages for a decision, compared with the formulas."""

import numpy as np
from pandas import DataFrame, Series, isna

from ..runs.configured_thresholds import read_configured_thresholds
from ..runs.frames import require_rows_and_columns
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.sizes import separate_sizes
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.endings import Outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns
from ..statistics.tallies import build_duration
from ..subjects.messages import is_lockstep
from ..theory.message_cost import messages
from ..vocabulary.text_forms import level_labels
from . import measure

__all__ = ["message_cost"]

# Growth counts as polynomial if successive growth exponents differ by less than this.
_MAX_EXPONENT_CHANGE = 0.5


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return a row for each protocol, with its cost at the smallest and the largest n, and its growth exponent."""
    by = [name for name in list_key_columns(table) if name not in ("nodes", "f")]
    if table.duplicated([*by, "nodes"]).any():  # there are several values of f for the same n
        by.append("f")

    rows = []
    table = table.assign(protocol=table["protocol"].map(level_labels(table["protocol"])))
    for levels, group in table.groupby(by, sort=False, dropna=False):
        group = group.sort_values("nodes")
        smallest, largest = group.iloc[0], group.iloc[-1]
        rows.append(
            {
                **dict(zip(by, levels, strict=True)),
                "smallest_n": smallest["nodes"],
                "messages_at_smallest_n": smallest["messages"],
                "largest_n": largest["nodes"],
                "messages_at_largest_n": largest["messages"],
                "growth_exponent": _estimate_growth_exponent(group.set_index("nodes")["messages"]),
            }
        )
    return DataFrame(rows)


def _estimate_growth_exponent(messages_by_n: Series) -> float:
    """Return the slope of log(messages) over log(n) between the two largest n; NaN if unknown or still changing."""
    slopes = np.diff(np.log(messages_by_n)) / np.diff(np.log(messages_by_n.index))
    is_polynomial = len(slopes) > 1 and abs(slopes[-1] - slopes[-2]) < _MAX_EXPONENT_CHANGE
    return float(slopes[-1]) if is_polynomial else np.nan


@measure(
    features=("messages",),
    needs=("protocol", "nodes", "undecided", "messages", "bytes"),
    digest=_build_main_table,
    # `exact_upper` counts inconclusive runs as exact, so these runs do not contradict the formula
    check=lambda table: table["formula_applies"] & (table.get("exact_upper", table["exact"]) < 1),
)
def message_cost(runs: DataFrame) -> DataFrame:
    """Mean number of messages for a decision without traitors, at the smallest and the largest number n of parties.

    Messages of a party to itself do not count. `exact` is the share of runs with exactly the formula's number of
    messages. `growth_exponent` is the power of n with which the number of messages grows, measured between the two
    largest n. This exponent is missing if there are fewer than three values of n. It is also missing if the exponent
    between the second and the third largest n differs from it by 0.5 or more, because the growth is then not
    polynomial.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `f` and the other settings that vary. `f` is
        the number of faults that the protocol is set up to tolerate. `exact` is a share, and `messages` and `bytes` are
        means over the runs in which all parties decided; all three have intervals. `formula` is the theoretical number
        of messages, or missing if there is no formula. It is exact if all inputs are equal and each message takes one
        round. `formula_applies` is true if all inputs are 1, and each message takes one round on a complete network.
    """
    runs = select_honest_runs(described(runs))
    is_undecided = runs["undecided"].fillna(0).astype(int) > 0
    require_rows_and_columns(
        runs[~is_undecided],
        ("f",),
        "measure message-cost (runs without traitors in which all parties decided)",
    )
    runs = separate_sizes(runs.assign(f=read_configured_thresholds(runs)))
    formula_arguments = runs[["protocol", "nodes", "f"]]
    formula = formula_arguments.apply(lambda row: _predict_messages(*row), axis=1).astype(float)
    # the formulas assume that each message takes one round, and that all inputs are 1
    is_formula_case = is_lockstep(runs, initial="bits(p=1.0)")
    runs = runs.assign(formula=formula, formula_applies=formula.notna() & is_formula_case)

    by = factors(runs, "protocol", "nodes", "f", pooled=ATTACK_FACTORS)
    is_exact = runs["messages"] == runs["formula"]
    exact = Outcome(
        is_exact.astype(float).mask(is_undecided),
        is_share=True,
        gaps={"inconclusive": is_undecided},
        bounds=(0, 1),
    )
    # Undecided runs have no final cost. `build_duration` notes them as unfinished, as it does for a waiting time.
    costs = {
        name: build_duration(runs[name].mask(is_undecided), unfinished=is_undecided)
        for name in ("messages", "bytes")
    }
    table = summarise(runs, by, shares={"exact": exact}, means=costs)
    return table.merge(runs[[*by, "formula", "formula_applies"]].drop_duplicates(by), on=by)


def _predict_messages(protocol: str, n: int, f: int) -> float:
    """Return the number of messages by the formula of a protocol; NaN if it has none, or if n is 0."""
    count = messages(protocol, n, f) if n and not isna(f) else None
    return np.nan if count is None else count
