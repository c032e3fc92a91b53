"""The figure of a menu's equilibria: the shares of the strategies by role, the welfare and the regret."""

from collections.abc import Mapping, Sequence

import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from ....agents.bargaining.tactics import tactics
from ....agents.conducts import conducts
from ....agents.market.traders import traders
from ...styles.lettering import keep_as_text
from ...styles.style import BLACK, GREY, PAGE, SMALL, Page, colour_of, font_size, ink, style
from ...vocabulary.text_forms import write_text_form

__all__ = ["draw"]


def draw(equilibria: pd.DataFrame, menu: Mapping[str, list[str]], notes: Sequence[str] = ()) -> Figure:
    """Draw a row for each equilibrium, with a panel for each role that has a choice."""
    roles = [role for role, choices in menu.items() if len(choices) > 1]
    wholes = equilibria.groupby("equilibrium").first()
    shown = equilibria[equilibria["role"].isin(roles)]
    names = [*dict.fromkeys(name for role in roles for name in menu[role] if name in {*shown["strategy"]})]
    built_in = [*conducts, *tactics, *traders]
    labels = [
        " with ".join(write_text_form(part, built_in) for part in name.split(" with ")) for name in names
    ]
    with style():
        figure = Page((PAGE, 1.2 + 0.3 * len(wholes) + 0.15 * (len(names) // 3)), layout="constrained")
        panels = figure.subplots(
            1, len(roles) + 2, sharey=True, width_ratios=[4 / len(roles)] * len(roles) + [1.3, 1.3]
        )
        *by_role, welfare, regret = panels
        bars = {}
        for ax, role in zip(by_role, roles, strict=True):
            own = shown[shown["role"] == role]
            starts = own.groupby("equilibrium")["share"].cumsum() - own["share"]
            for name, rows in own.groupby("strategy"):
                place = names.index(str(name))
                colour, hatch = colour_of(place), "//" * (place // 7)
                bars[name] = ax.barh(
                    rows["equilibrium"], rows["share"], 0.7, starts[rows.index], color=colour, hatch=hatch
                )
                texts = [
                    f"{100 * share:.0f} %" if share > 0.1 * len(roles) else "" for share in rows["share"]
                ]
                ax.bar_label(bars[name], texts, label_type="center", color=ink(colour))
            ax.set(
                xlim=(0, 1), xlabel="Share of the parties" if len(menu) == 1 else f"Share in the role {role}"
            )
            ax.xaxis.set_major_formatter(PercentFormatter(1))
        welfare.axvline(1, color=GREY, linewidth=0.8)
        welfare.plot(wholes["welfare"], wholes.index, "o", color=BLACK)
        welfare.update_datalim([(0, 1)])
        welfare.xaxis.set_major_formatter(PercentFormatter(1))
        welfare.set_xlabel("Welfare\n(honesty = 100 %)")
        regret.axvline(0, color=GREY, linewidth=0.8)
        regret.hlines(wholes.index, wholes["regret"], wholes["regret_high"], color=BLACK)
        regret.plot(wholes["regret"], wholes.index, "o", color=BLACK)
        regret.set_xlabel("Regret, with its\n95 % upper bound")
        if not wholes["regret_high"].max() > 0:
            regret.set(xlim=(-0.1, 1), xticks=[0])
        by_role[0].set_yticks(wholes.index, [f"{place}: {kind}" for place, kind in wholes["kind"].items()])
        by_role[0].set(ylim=(len(wholes) + 0.6, 0.4), ylabel="Equilibrium")
        if notes:
            figure.supxlabel(" ".join(notes), fontsize=font_size(SMALL))
        figure.legend([bars[name] for name in names], labels, loc="outside upper center", ncols=3)
        keep_as_text(figure)
    return figure
