"""Report of a search for the most profitable lie: the answer, the curve of this lie, and its equilibria."""

from dataclasses import replace
from pathlib import Path

from ...core.cautions import CautionKind
from ...core.text_form import written
from ...experiments.storage.outputs import draft_outputs
from ..figures.incentives import incentives as figure
from ..measures.incentives import incentives as measure
from ..reports.document import Report, write_document
from ..reports.escaping import format_code
from ..reports.first_screen import FirstScreen
from ..reports.line_kinds import Heading
from ..reports.table_captions import TableCaption, read_documented_caption
from ..reports.tables import shorten_paths, write_csv
from ..styles.style import style
from .incentives import Incentives
from .report_parts import reproduction_lines, save_report_figure, table_lines

__all__ = ["write_incentives"]

_OF_RUNS = (CautionKind.FAILED_RUNS, CautionKind.CUT_RUNS)


def write_incentives(found: Incentives, folder: Path) -> Report:
    """Write the report of a search, with its figure and its tables, and return its path."""
    with draft_outputs(folder) as draft:
        report = _write_draft(found, draft)
    return report.point_to(folder)


def _write_draft(found: Incentives, folder: Path) -> Report:
    model_name = found.check.manifest["plan"]["model_name"]
    best, lies = shorten_paths(found.best.to_frame().T.infer_objects(), found.strategies)
    has_roles = "role" in found.equilibria
    with style():
        drawn = save_report_figure(
            figure.page(found.sweep), "Incentives", folder, "incentives", figure.caption
        )
    cautions = ["A more profitable lie can exist."]
    cautions += [
        f"A wider range may pay more: {format_code(f'conduct={written(wider)}')}." for wider in found.beyond
    ]
    if has_roles:
        cautions.append("The figure pools the roles; the equilibria by role can differ from it.")
    if found.is_gang:
        cautions.append("The curve shows the gain from joining a gang; `gang=false` makes thieves strangers.")
    for stage, result in (("Final check", found.check), ("Curve", found.sweep)):
        cautions += [f"{stage}: {caution}" for caution in result.cautions if caution.kind in _OF_RUNS]
    if unknown := int(lies["temptation"].isna().sum()):
        cautions.append(f"Search: {unknown:,} of {len(lies):,} lies have no result.")
    question = f"Does a lie pay in {model_name}?"
    answer = replace(found, best=best.iloc[0])
    title = "The gain of one party from the best lie, in the final check with new random numbers."
    table = measure.of(found.sweep.without_absolute_paths())
    write_csv(lies, folder / "strategies.csv")
    lines = []
    if has_roles:  # the equilibria of the measure pool the roles
        table = table[table["kind"] == "one more liar"].dropna(axis=1, how="all")
        caption = TableCaption(
            "The share of liars in each role, in each equilibrium between honesty and the best lie."
        )
        lines += [Heading("Equilibria"), "", *table_lines(found.equilibria, caption, folder, "equilibria")]
    lines += [
        Heading("The curve"),
        "",
        *table_lines(table, read_documented_caption(measure.caption), folder, "incentives"),
    ]
    lines += ["[strategies.csv](strategies.csv) lists all lies.", "", *reproduction_lines(found.check)]
    first = FirstScreen(
        question,
        [answer.answer],
        figure=drawn,
        table=best,
        title=title,
        cautions=[*found.setting_cautions, *cautions],
    )
    return write_document(first, lines, folder / "report.md")
