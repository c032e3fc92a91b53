"""Report of a search for the worst strategy: the answer, a table, a figure of the progress, and the worst run."""

from dataclasses import replace
from importlib.metadata import version
from logging import getLogger
from pathlib import Path
from textwrap import fill

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter

from ...core.shell import format_shell_command
from ...core.side_effects import SideEffectError, forbid_side_effects
from ...experiments.frames.populations import describe_coverage
from ...experiments.replays.run_file import format_run
from ...experiments.storage.outputs import draft_outputs
from ...models.agreement import AgreementModel
from ...models.declarations import Feature
from ..reports.document import Report, write_document
from ..reports.escaping import escape_markdown, format_code, format_code_block
from ..reports.first_screen import FirstScreen
from ..reports.line_kinds import Heading
from ..reports.tables import shorten_paths, write_csv
from ..runs.comparing import OtherRunError, require_same_run
from ..statistics.endings import GAPS
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.pages import FOOTNOTE_HEIGHT, add_footnote
from ..styles.style import BLACK, BLUE, COLUMN, GREY, VERMILION, axes, style, use_print_settings
from ..vocabulary.results import name_property
from .attack_answer import Attack, answer, describe_event, restate_by_ranking, theory
from .report_parts import reproduction_lines, save_report_figure
from .response_names import name_response

__all__ = ["answer", "progress", "theory", "write_attack"]

_LABEL_LENGTH = 28  # letters in a line of the vertical axis


def write_attack(found: Attack, folder: Path) -> tuple[Report, str]:
    """Write the report of a search, with its figure and a table of all strategies.

    Return the path of the report, and the worst run as `accord replay` accepts it: a run file if the parties send
    messages, and otherwise a folder and the number of the run.
    """
    with draft_outputs(folder) as draft:
        report, run = _write_draft(found, folder, draft)
    return report.point_to(folder), run


def _write_draft(found: Attack, folder: Path, draft: Path) -> tuple[Report, str]:
    """Write the files to `draft`. The paths in them are those for `folder`."""
    model_name = found.check.manifest["plan"]["model_name"]
    model = _repeat_with_schedule(found)
    strategies, table = shorten_paths(found.strategies, found.table)
    found = replace(found, strategies=strategies, table=table)
    is_file = model is not None
    place = folder / "worst-run.json" if is_file else found.check.folder
    if model is not None:
        (draft / place.name).write_bytes(format_run(model, place))
    number, option = ([], []) if is_file else ([found.run], ["--results"])
    run = format_shell_command(place, *number)
    if place.is_absolute() and place.is_relative_to(folder.absolute()):
        # readers have the folder of the report, but perhaps in another place
        place = folder.name / place.relative_to(folder.absolute())
    replay_command = format_shell_command("accord", "replay", place, *number)
    watch_command = format_shell_command("accord", "watch", *option, place)
    commands = f"{replay_command}\n{watch_command}"
    write_csv(strategies, draft / "strategies.csv")
    caption = (
        "Each mark is a conduct with its default parameters, or a strategy of the search. The marks on the right show "
        "the runs with new random numbers. [strategies.csv](strategies.csv) lists all strategies."
    )
    with style():
        figure = save_report_figure(progress(found), "Progress of the search", draft, "progress", caption)
    name = format_code(found.response.name)
    objective = format_code((found.ranking or found.response).name)
    text, *cautions = answer(found)
    gaps = {f"mean_{gap}": [*(tally.get(gap, 0) for tally in found.tallies), 0] for gap in GAPS}
    question = f"Which strategy of the traitors is the worst for {objective} in {model_name}?"
    what = f"Share that {describe_event(found)}" if found.response.is_share else f"Mean of {name}"
    title = f"{what} in {found.check.replicates:,} new runs, with 95 % intervals. "
    title += "The paired difference compares the first two rows."
    if "padding" in table.attrs:
        title += f" {table.attrs['padding']}"
    first = FirstScreen(
        question,
        [text],
        figure=figure,
        table=table.assign(**gaps),
        title=title,
        cautions=[*found.setting_cautions, *cautions],
    )
    hint = f"In the browser, click on the cell of the worst strategy, and then on run {found.run}."
    lines: list[str] = [
        Heading("The worst run"),
        "",
        format_code_block(commands),
        "",
        *([] if is_file else [hint, ""]),
    ]
    lines += [*reproduction_lines(found.check), f"Optuna {version('optuna')} proposed the strategies.", ""]
    lines += [Heading("Checks against theory"), "", escape_markdown(theory(found))]
    return write_document(first, lines, draft / "report.md"), run


def _repeat_with_schedule(found: Attack) -> AgreementModel | None:
    """Return the worst run with its recorded messages; None if it has none, or if it cannot be repeated."""
    if Feature.MESSAGES not in found.check.features:
        return None
    repeat, _ = found.check._prepare_repetition(found.run, None)
    try:
        with forbid_side_effects():
            model = repeat()
            traced = type(model)(model.scenario, rng=model.seed, traced=True).run()
            require_same_run(traced, {**found.check._read_outcomes(found.run), "run": found.run})
            return traced
    except (OtherRunError, SideEffectError) as error:
        getLogger(__name__).warning("the report leaves out the messages of the worst run, because %s", error)
        return None


def progress(found: Attack, *, ax: Axes | None = None) -> Axes:
    """Draw the value of each strategy, the worst value so far, and the values with new random numbers."""
    found = restate_by_ranking(found)
    notes = describe_coverage(found.check, [found.response.name])
    if ax is None:
        ax = axes(aspect=0.75 + FOOTNOTE_HEIGHT * len(notes) / COLUMN)
    use_print_settings(ax.figure.figure)
    table = found.strategies
    formulas = formulas_in(ax)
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
    title = name_response(found.check, found.response.name)
    words = title.words
    if found.response.is_property:
        words = f"{name_property(found.check.runs, found.response.name)} violated"
    ax.set_ylabel(fill(str(title._replace(words=words + bound)), _LABEL_LENGTH))
    # inside, the legend would hide strategies
    legend = ax.legend(loc="upper center", bbox_to_anchor=(0.45, -0.18), ncols=2)
    add_footnote(ax, notes, below=legend)
    keep_as_text(ax, but=formulas)
    return ax
