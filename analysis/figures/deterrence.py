"""For each reputation system, what a lie gains and what honest traders keep."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..subjects.reputation import kept_gains, with_profits
from ..vocabulary.text_forms import level_labels, panel_title
from . import Overview, figure
from ._baselines import note_missing_baseline

__all__ = ["deterrence"]

_NEEDS = "reputation", "escrow", "traitors", "honest_gain", "honest_due", "traitor_gain", "traitor_due"
_KINDS = ["rule", "conduct", "placement", "institution"]


def _select_lies(result: Result) -> DataFrame:
    """Return the runs with their profits. Honest traitors are left out, unless there are no others."""
    runs = with_profits(result.runs)
    lies = runs[runs["conduct"] != "honest"]
    return lies if len(lies) else runs


@figure(
    features=("deals",), theory=("market",), needs=_NEEDS, cases=_select_lies,
    separates=("reputation", "escrow", "placement", "institution"),
    columns="traitors", shared="y", aspect=1.5, wide=True,
    overview=Overview("honest_gain", columns="traitors", rows="reputation"),
)  # fmt: skip
def deterrence(runs: DataFrame, *, ax: Axes) -> None:
    """Gain of one traitor by its lie, or gains that honest traders keep against several, with 95 % intervals."""
    table = kept_gains(runs if "profit" in runs.columns else with_profits(runs), _KINDS)
    name = "profit" if (runs["traitors"] == 1).all() else "gain"
    rules = [rule.replace(", deposit", ",\ndeposit") for rule in table["rule"]]
    # the panels share these categories, although they can have other rules
    ax.yaxis.update_units(rules)  # type: ignore[no-untyped-call]
    table = table.assign(row=ax.yaxis.convert_units(rules))  # type: ignore[no-untyped-call]
    kinds = table.groupby(_KINDS[2:], sort=False, observed=True)
    placements, institutions = level_labels(table["placement"]), level_labels(table["institution"])
    for place, ((nodes, institution), rows) in enumerate(kinds):
        heights = rows["row"] + 0.7 * ((place + 0.5) / len(kinds) - 0.5)
        label = f"{panel_title('placement', placements[nodes])}\n{institutions[institution]}"
        ax.hlines(heights, rows[f"{name}_low"], rows[f"{name}_high"], color=f"C{place % 2}", linewidth=0.8)
        ax.plot(rows[name], heights, "osD^v<"[place % 6], color=f"C{place % 2}", markersize=3, label=label)
    ax.axvline(0, color="grey", linestyle=":", linewidth=0.8, zorder=0)
    ax.set_xlabel(
        "Gain from lying (monetary units)" if name == "profit" else "Share of gains that honest traders keep"
    )
    ax.yaxis.set_inverted(True)
    if name == "profit":
        note_missing_baseline(ax, runs, "profit")
