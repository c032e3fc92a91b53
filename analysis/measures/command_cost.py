"""Cost of one more command in a replicated ledger, compared with the formulas."""

import numpy as np
from pandas import DataFrame, Series, concat

from ...core.frame_types import BoolSeries
from ..runs.frames import number_groups, require_rows_and_columns
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.sizes import separate_sizes
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.endings import Outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns
from ..statistics.tallies import build_duration
from ..subjects.messages import is_lockstep
from ..subjects.stores import by_protocol
from ..theory.message_cost import delays, messages
from . import measure

__all__ = ["command_cost"]

# The name of each cost in the table, and its column in the runs. `waited` is the sum of the latencies of a run.
_COSTS = {"messages": "messages", "bytes": "bytes", "delays": "waited"}


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the costs with columns for each protocol. `f` is left out if it follows from the other settings."""
    other_settings = [name for name in list_key_columns(table) if name != "f"]
    needs_f = table.duplicated(other_settings).any()
    return by_protocol(table if needs_f else table.drop(columns="f"), "messages", "delays")


@measure(
    features=("store",),
    needs=("protocol", "nodes", "asked", "answered", "latency", "messages", "bytes", "replicate"),
    digest=_build_main_table,
    # Only too few messages contradict a formula, because it leaves out elections, heartbeats and checkpoints.
    check=lambda table: table["formula_applies"] & (table["messages"] < table["formula"]),
)
def command_cost(runs: DataFrame) -> DataFrame:
    """Messages and message delays for one more command without traitors, by protocol and number of servers.

    The formulas in the complete table assume the default parameters of the protocols. `exact` is the share of runs in
    which the numbers of messages and of message delays equal those of the formulas. If the number of commands varies,
    the complete table counts pairs of runs instead of runs.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `f` and the other settings that vary. `f` is
        the number of faults that the protocol is set up to tolerate. `exact` is a share. `messages`, `bytes` and
        `delays` (rounds from the command to its answer) are means. All four have intervals. `formula` and
        `formula_delays` are the theoretical numbers of messages and of delays. They are missing if there is no formula.
        `formula_applies` is true in the case that the formulas describe: one client only writes, and each message takes
        one round on a complete network.

    Notes
    -----
    The measure uses runs in which all commands were answered. For each replicate, it compares the run with the fewest
    commands and the run with the most commands, which have the same random numbers. It divides the difference in cost
    by the difference in the number of commands. This removes costs that occur only once, such as an election. If all
    runs have the same number of commands, the measure divides the whole cost of a run by this number.
    """
    runs = select_honest_runs(described(runs))
    has_unanswered = (runs["answered"] < runs["asked"]).fillna(False).astype(bool)
    require_rows_and_columns(
        runs[~has_unanswered],
        ("f",),
        "measure command-cost (runs without traitors in which all commands were answered)",
    )

    runs = separate_sizes(runs).assign(
        f=runs["f"].astype("Int64").fillna(0).astype(int), waited=runs["latency"] * runs["answered"]
    )
    by = factors(runs, "protocol", "nodes", "f", pooled=["commands", *ATTACK_FACTORS])
    marginal = _tabulate_replicates(runs, has_unanswered, [*by, "replicate"])
    marginal = _add_formulas(marginal)

    # `build_duration` notes the replicates that are still waiting. With `least=None`, intervals can extend below 0.
    costs = {
        name: build_duration(marginal[column], marginal["waits"], least=None)
        for name, column in _COSTS.items()
    }
    table = summarise(marginal, by, shares={"exact": _judge_exactness(marginal)}, means=costs)
    table = table.merge(marginal[[*by, "formula", "formula_delays"]].drop_duplicates(), on=by)

    applies = runs[by].assign(formula_applies=is_lockstep(runs, clients=1, reads=0))
    return table.merge(applies.drop_duplicates(by), on=by)


def _tabulate_replicates(runs: DataFrame, has_unanswered: BoolSeries, keys: list[str]) -> DataFrame:
    """Return a row for each replicate, with the costs of one more command. The columns `keys` identify a replicate.

    If every run of a replicate left a command unanswered, its row has no costs, and its column `waits` is true.
    """
    is_replicate_unanswered = has_unanswered.groupby(number_groups(runs, keys)).transform("all")
    unanswered = runs[has_unanswered & is_replicate_unanswered].drop_duplicates(keys)
    without_costs = unanswered.filter([*keys, "status", "termination", "ended"]).assign(waits=True)
    with_costs = _compute_marginal_costs(runs[~has_unanswered], keys).assign(waits=False)
    replicates = concat([with_costs, without_costs], ignore_index=True)
    return replicates.assign(model=runs["model"].iloc[0])  # the model declares which endings are cuts


def _add_formulas(marginal: DataFrame) -> DataFrame:
    """Add the theoretical numbers of messages (`formula`) and of message delays; NaN if there is no formula."""
    protocol_names = marginal["protocol"].str.partition("(")[0]  # without the parameters
    points = list(zip(protocol_names, marginal["nodes"], marginal["f"], strict=True))
    return marginal.assign(
        formula=[_replace_none(messages(protocol, n, f)) for protocol, n, f in points],
        formula_delays=[_replace_none(delays(protocol, n, f)) for protocol, n, f in points],
    )


def _judge_exactness(marginal: DataFrame) -> Outcome:
    """Return whether the costs of each replicate equal the formulas. A replicate without costs is inconclusive."""
    same_messages = np.isclose(marginal["messages"], marginal["formula"])
    same_delays = np.isclose(marginal["waited"], marginal["formula_delays"])
    is_exact = Series(same_messages & same_delays, dtype=float)
    waits = marginal["waits"]
    return Outcome(is_exact.mask(waits), is_share=True, gaps={"inconclusive": waits}, bounds=(0, 1))


def _compute_marginal_costs(runs: DataFrame, keys: list[str]) -> DataFrame:
    """Return the cost of each additional command, for each group of runs that differ only in the number of commands."""
    ordered = runs.sort_values("commands", kind="stable")
    fewest = ordered[~ordered.duplicated(keys, keep="first")].set_index(keys)
    most = ordered[~ordered.duplicated(keys, keep="last")].set_index(keys)
    most = most.loc[fewest.index]

    counted = ["asked", *_COSTS.values()]  # `asked` is the number of commands that the clients sent
    # if a group has only one number of commands, nothing is subtracted
    baseline = fewest[counted].astype(float).where(fewest["commands"] < most["commands"], 0.0)
    increase = most[counted].astype(float) - baseline
    have_both_finished = (fewest.get("status", "ok") == "ok") & (most.get("status", "ok") == "ok")
    is_ok = increase["asked"].notna() & have_both_finished
    marginal = increase.div(increase["asked"], axis="index").reset_index()
    return marginal.assign(status=np.where(is_ok.to_numpy(), "ok", "failed"))


def _replace_none(count: int | None) -> float:
    return np.nan if count is None else count
