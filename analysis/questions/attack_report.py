"""Report of a search for the worst strategy: the answer, a table, a figure of the progress, and the worst run."""

from collections import Counter
from dataclasses import replace
from importlib.metadata import version
from pathlib import Path
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter

from ...core.shell import command
from ...core.side_effects import SideEffectError, forbid_side_effects
from ...core.text_form import written
from ...experiments.sharing.run_file import write_run
from ...models.declarations import Feature
from ..labels import axis_label, heading, number, share
from ..reports.document import Report, write_document
from ..reports.first_screen import FirstScreen
from ..reports.plain_text import code, code_block, escaped
from ..reports.tables import without_absolute_paths, write_csv
from ..statistics.endings import GAPS
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import BLACK, BLUE, GREY, VERMILION, axes, style
from .attack import Attack
from .report_parts import figure_lines, reproduction_lines
from .tally import remark_on, undecided

__all__ = ["answer", "progress", "theory", "write_attack"]


def write_attack(found: Attack, folder: Path) -> tuple[Report, str]:
    """Write the report of a search, with its figure and a table of all strategies.

    Return the path of the report, and the worst run as `accord replay` accepts it: a run file if the parties send
    messages, and otherwise a folder and the number of the run.
    """
    model_name = found.check.manifest["plan"]["model_name"]
    model = _repeat_with_schedule(found)
    strategies, table = without_absolute_paths(found.strategies, found.table)
    found = replace(found, strategies=strategies, table=table)
    is_file = model is not None
    place = write_run(model, folder / "worst-run.json") if is_file else found.check.folder
    number, option = ([], []) if is_file else ([found.run], ["--results"])
    run = command(place, *number)
    if place.is_absolute() and place.is_relative_to(folder.absolute()):
        # readers have the folder of the report, but perhaps in another place
        place = folder.name / place.relative_to(folder.absolute())
    commands = f"{command('accord', 'replay', place, *number)}\n{command('accord', 'watch', *option, place)}"
    write_csv(strategies, folder / "strategies.csv")
    caption = (
        "Each mark is a conduct with its default parameters, or a strategy of the search. The marks on the right show "
        "the runs with new random numbers. [strategies.csv](strategies.csv) lists all strategies."
    )
    with style():
        figure = figure_lines(progress(found), "Progress of the search", folder, "progress", caption)
    name, (text, *caveats) = code(found.response.name), answer(found)
    gaps = {f"mean_{gap}": [*(tally.get(gap, 0) for tally in found.tallies), 0] for gap in GAPS}
    question = f"Which strategy of the traitors is the worst for {name} in {model_name}?"
    what = f"Share that {_event(found)}" if found.response.is_share else f"Mean of {name}"
    title = f"{what} in {found.check.replicates:,} new runs, with 95 % intervals. "
    title += "The paired difference compares the first two rows."
    first = FirstScreen(question, [text], figure, table.assign(**gaps), title, caveats)
    hint = f"In the browser, click on the cell of the worst strategy, and then on run {found.run}."
    lines = ["## The worst run", "", code_block(commands), "", *([] if is_file else [hint, ""])]
    lines += [*reproduction_lines(found.check), f"Optuna {version('optuna')} proposed the strategies.", ""]
    lines += ["## Checks against theory", "", escaped(theory(found))]
    return write_document(first, lines, folder / "report.md"), run


def _repeat_with_schedule(found: Attack) -> Any:
    """Return the worst run with its recorded messages; None if it has none, or if a repeat would have side effects."""
    if Feature.MESSAGES not in found.check.features:
        return None
    repeat, _ = found.check._repetition(found.run, None)
    try:
        with forbid_side_effects():
            model: Any = repeat()
            return type(model)(model.scenario, rng=model.seed, traced=True).run()
    except SideEffectError:
        return None


def answer(found: Attack) -> list[str]:
    """Return the answer, and then its caveats."""
    checked, searched = (sum(map(Counter, part), Counter[str]()) for part in (found.tallies, found.searched))
    counts = {"Final check": remark_on(checked, advice=False), "Search": remark_on(searched, advice=False)}
    is_proven = found.response.name in found.proven and not found.smallest
    caveats = [theory(found) if found.broken or is_proven else "A better attack can exist."]
    if found.response.name == "traitor_gain" and not found.smallest:
        caveats.append("These traitors may gain as much without lies; see `accord incentives`.")
    wider = [code(f"conduct={written(conduct)}") for conduct in found.beyond]
    caveats += [f"A wider range may do more damage: {setting}." for setting in wider]
    caveats += [f"{stage}: {text}" for stage, text in counts.items() if text]
    if checked["too_short"] or searched["too_short"]:
        caveats.append("Use a greater max_steps, so that more runs end.")
    return [_conclusion(found, is_decided=not undecided(checked + searched)), *caveats]


def _conclusion(found: Attack, *, is_decided: bool) -> str:
    worst, usual, _, change = found.table.to_dict("records")
    name, tried = code(found.response.name), f"{len(found.strategies):,} strategies"
    if found.strategies["value"].isna().all() and np.isnan(worst["mean"]):
        return f"The worst of {tried} is unknown, because no run decided {name}."
    if found.response.is_share and not found.strategies["value"].any() and not worst["mean"] > 0:
        doubt = "" if is_decided else ", but some runs did not decide it"
        return f"The search tried {tried}, and no run {_event(found)}{doubt}."
    settings = [column for column in found.table.columns if not column.startswith(("traitors", "mean"))]
    strategy, default = (
        code(" ".join(f"{key}={written(row[key])}" for key in settings)) for row in (worst, usual)
    )
    harm, known, honest = (_value(found, place) for place in range(3))
    is_share = found.response.is_share and not np.isnan(worst["mean"])
    harm = f"{harm} of the runs {_event(found)}" if is_share else f"{name} is {harm}"
    text = f"The worst of {tried} is {strategy}: {harm}. Honest traitors in the same places give {honest}. "
    text += f"The worst conduct with default parameters, {default}, gives {known}."
    least = -change["mean_high"] if found.smallest else change["mean_low"]
    if np.isnan(least):  # all pairs of runs have the same difference
        least = -change["mean"] if found.smallest else change["mean"]
    return f"{text} The search found nothing clearly worse than this conduct." if least <= 0 else text


def theory(found: Attack) -> str:
    """Return what is proven about the runs, and whether they agree with it."""
    if found.broken:
        return (
            f"A run violated a property that is proven: {'; '.join(found.broken)}. This is a bug in accord, or the run "
            "is outside the assumptions of the proof."
        )
    if found.proven:
        return f"A proof says that these traitors cannot violate {' or '.join(map(code, found.proven))}. No run did."
    if found.unproven:
        return f"No proof covers all of these strategies: {found.unproven}."
    return "accord knows no proof that limits the damage."


def progress(found: Attack, *, ax: Axes | None = None) -> Axes:
    """Draw the value of each strategy, the worst value so far, and the values with new random numbers."""
    ax = axes() if ax is None else ax
    table, formulas = found.strategies, formulas_in(ax)
    so_far = table["value"].cummin() if found.smallest else table["value"].cummax()
    for origin, label, marker, colour in (
        ("catalogue", "Catalogue", "s", BLACK),
        ("search", "Search", "o", GREY),
    ):
        part = table[table["origin"] == origin]
        ax.plot(
            part["strategy"], part["value"], marker, color=colour, markersize=3, fillstyle="none", label=label
        )
    ax.step(table["strategy"], so_far, where="post", color=BLUE, label="Worst so far")
    checked = (("Worst strategy, new runs", "D", VERMILION), ("Worst of the catalogue, new runs", "v", BLACK))
    for place, (label, marker, colour) in enumerate(checked):
        row = found.table.iloc[place]
        ends = np.nan_to_num([[row["mean"] - row["mean_low"]], [row["mean_high"] - row["mean"]]]).clip(min=0)
        at = len(table) * (1.04 + 0.05 * place)
        ax.errorbar(
            at, row["mean"], ends, color=colour, marker=marker, markersize=4, linestyle="", label=label
        )
    if found.response.is_share:
        ax.yaxis.set_major_formatter(PercentFormatter(1))
    empty = int(table["value"].isna().sum())
    ax.set_xlabel(f"Strategy ({empty:,} without a result)" if empty else "Strategy")
    bound = ", lower bound" if "value_unfinished" in table.columns else ""
    ax.set_ylabel(axis_label(heading(found.response.name) + bound, found.response.unit))
    ax.legend(loc="upper center", bbox_to_anchor=(0.45, -0.18), ncols=2)  # inside, it would hide strategies
    keep_as_text(ax, but=formulas)
    return ax


def _event(found: Attack) -> str:
    """Return what happens in a run if the response is 1."""
    name = code(found.response.name)
    return f"violated {name}" if found.response.is_property else f"had {name}"


def _value(found: Attack, place: int) -> str:
    """Return the mean in a row of the table. A lower bound is marked."""
    text = (share if found.response.is_share else number)(found.table["mean"][place])
    return (
        f"at least {text}" if text and found.tallies[place].get("unfinished") else text or "an unknown value"
    )
