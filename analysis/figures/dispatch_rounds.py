"""Prices and powers of generating units by round."""

from typing import Any

import numpy as np
from matplotlib import colormaps
from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...agents.conducts.misreport import Misreport
from ...experiments.result import Result
from ..labels import plural
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import require_finished_runs
from ..runs.separation import select_unmixed_runs
from ..runs.stored_fields import read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..styles.style import BLACK, VALUES, VERMILION
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
lazy from ...models.catalogue.dispatch import Dispatch

__all__ = ["dispatch_rounds"]

_QUANTITIES = {"price": "Price (money per MWh)", "power": "Power (MW)"}
_LEAST_VISIBLE_CHANGE = 0.01  # as a share of the range of the values


def _select_examples(result: Result) -> DataFrame:
    """Return up to four runs. Each of them occurs twice: once for its prices, and once for its powers.

    One run has no traitors. The others have traitors: one with the first rule, one with the last rule, and one with the
    last rule on the last network.
    """
    runs = require_finished_runs(result, ("excess_cost", "replicate"), "figure dispatch-rounds")
    # for each number of traitors, rule and network, keep one level of every other setting except those of the attack
    runs, _ = select_unmixed_runs(runs, runs[["traitors", "rule", "network"]], ATTACK_FACTORS)
    honest = runs[runs["traitors"] == 0]
    attacked = runs[runs["traitors"] > 0]
    # prefer traitors that send false prices to those that only misreport their costs
    conducts = read_field_values(attacked, "conduct")
    with_false_prices = attacked[[not isinstance(conduct, Misreport) for conduct in conducts]]
    if not with_false_prices.empty:
        attacked = with_false_prices

    picked = [honest.head(1)]
    if len(attacked):
        rules = list(dict.fromkeys(attacked["rule"]))
        networks = list(dict.fromkeys(attacked["network"]))
        pairs = [(networks[0], rules[0]), (networks[0], rules[-1]), (networks[-1], rules[-1])]
        for network, rule in dict.fromkeys(pairs):  # without duplicates
            picked.append(attacked[(attacked["network"] == network) & (attacked["rule"] == rule)].head(1))

    examples: DataFrame = concat(picked)
    rule_labels = level_labels(examples["rule"])
    network_labels = level_labels(examples["network"])
    titles = []
    for row in examples.to_dict("records"):
        traitors = plural(row["traitors"], "traitor")
        titles.append(f"{traitors},\n{rule_labels[row['rule']]}, {network_labels[row['network']].lower()}")
    examples["setting"] = titles
    return concat([examples.assign(shown=quantity) for quantity in _QUANTITIES], ignore_index=True)


@figure(
    features=("deals",),
    needs=("case", "network", "rule", "traitors", "conduct", "placement", "excess_cost", "seed", "replicate"),
    cases=_select_examples,
    rows="shown",
    columns="setting",
    aspect=1.05,
    overview=Overview("excess_cost", columns="traitors", rows="rule", combined=("placement",)),
)
def dispatch_rounds(runs: DataFrame, *, ax: Axes) -> None:
    """Price and power of each generating unit by round; traitors are red. Dashed lines show the least-cost dispatch.

    The dashed lines jump at events, such as a change of the demand. The horizontal axis ends when changes are no longer
    visible.

    Parameters
    ----------
    runs
        Settings, `seed` and `replicate` of runs of `Dispatch`. The first run is simulated again. The figure shows its
        prices, or its powers if the column `shown` is "power".
    """
    shown = str(runs["shown"].iloc[0]) if "shown" in runs.columns else "price"
    model: Dispatch
    with repeat_run(runs.iloc[0].to_dict()) as model:
        model.run()
    values = np.array(model.prices if shown == "price" else model.powers)

    # `model.course` lists the situations of the run: each event starts a new one, with its own optimum. The last round
    # is added so that the dashed lines reach the end of the run.
    starts = [*(situation.start for situation in model.course), model.clock]
    field = "price" if shown == "price" else "powers"
    optima = np.array([getattr(model.optima[start], field) for start in starts])

    dashed: dict[str, Any] = {"linestyle": "--", "drawstyle": "steps-post"}
    # the colour of a unit shows its rank by power in the last optimum, `model.best`
    nodes_by_power = np.argsort(model.best.powers, kind="stable")
    power_ranks = np.argsort(nodes_by_power)
    colours = colormaps[VALUES](0.95 * power_ranks / max(len(power_ranks) - 1, 1))
    for node in range(model.network.n):
        if node in model.traitors:
            colour = VERMILION
            ax.plot(values[:, node], color=colour, linewidth=1.4, zorder=3, label="Traitor")
        else:
            colour = colours[node]
            ax.plot(values[:, node], color=colour, linewidth=1.0, zorder=2)
        if shown == "power":
            ax.plot(starts, optima[:, node], color=colour, linewidth=0.7, zorder=1, **dashed)
    label = "Unit (lighter: greater optimal power)"
    ax.plot([], [], color=colormaps[VALUES](0.4), linewidth=1.0, label=label)
    if shown == "price":
        ax.plot(starts, optima, color=BLACK, linewidth=0.8, zorder=4, **dashed)
    ax.plot([], [], "--", color=BLACK, linewidth=0.8, label="Least cost")

    # the axis ends somewhat after the last round in which a value is visibly different from its final value
    least_visible = _LEAST_VISIBLE_CHANGE * max(float(np.ptp(values)), 1e-12)
    is_moving = np.abs(values - values[-1]).max(axis=1) > least_visible
    last_moving = float(np.flatnonzero(is_moving).max(initial=0))
    ax.set_xlim(0, min(len(values) - 1, 10 + 1.15 * last_moving))
    ax.set(xlabel="Round", ylabel=_QUANTITIES[shown])
