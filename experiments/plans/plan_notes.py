"""The notes that the user sees before the runs of a plan start."""

from logging import INFO, getLogger

from ...core.cautions import Caution, CautionKind
from ...core.errors import shorten_text
from ...core.notes import Note, log_note
from ...core.parameters import Parameters
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ..designs.checked_points import MAX_KEPT_SCENARIOS
from ..designs.level_forms import PLAIN
from ..designs.seats import list_seating_notes
from .plan import Plan

__all__ = ["SWEEP_LOG", "list_scenario_notes", "log_plan_notes"]

_MAX_SCENARIOS_FOR_NOTES = 50
SWEEP_LOG = getLogger("accord.experiments.executors.running")
"""The logger of sweeps. A search filters it, so that its many sweeps do not repeat themselves."""


def log_plan_notes(plan: Plan) -> None:
    """Tell the user about the networks and tables of a plan, and how accord reads its settings."""
    networks = plan.inputs.describe_networks_files_and_tables()
    notes = (*plan.design.notes, *list_scenario_notes(plan))
    extended = {note.input_summary for note in notes if isinstance(note, Note) and note.extends_summary}
    summaries = [line for line in networks if line not in extended]
    for line in summaries:
        SWEEP_LOG.info(line)

    shown = summaries if SWEEP_LOG.isEnabledFor(INFO) else []  # the command line shows this level
    for note in notes:
        if not (isinstance(note, Note) and note.input_summary in shown):
            log_note(note, SWEEP_LOG)

    note = plan.model.note_on(plan.record)
    if note:
        SWEEP_LOG.warning(note)


def list_scenario_notes(plan: Plan) -> list[str]:
    """Return the notes of the scenarios, such as unused columns. Each subject has at most one.

    A message about an unfair comparison is a `Caution`, although it goes to the logger like the notes.
    """
    design = plan.design
    scenarios = _select_scenarios(plan)
    notes: dict[str, str] = {}
    for scenario in scenarios:
        for note in scenario.list_notes_on_inputs(scenarios):
            subject = note.subject if isinstance(note, Note) else note
            notes.setdefault(subject, note)

    cautions = []
    placements = design.levels.get("placement", ())
    if design.control and any(isinstance(placement, Worst) for placement in placements):
        cautions.append(
            Caution(
                "placement=worst chooses the traitors of each run anew",
                CautionKind.UNFAIR_COMPARISON,
                subject="placement",
                value="worst",
                consequence="a control run can have other traitors",
                fix="compare the column traitor_nodes, or use placement=given(nodes=...)",
                plain="the worst placement is chosen anew in each run, so a control run can have other traitors",
            )
        )

    for factor, levels in design.levels.items():
        twice = _find_ambiguous_text(levels)
        if twice is not None:
            cautions.append(
                Caution(
                    f"{factor} has {shorten_text(twice)} as a string and as another value, but the results show both "
                    "as one level",
                    CautionKind.UNFAIR_COMPARISON,
                    subject=factor,
                    fix="change the string",
                    plain="two different levels of a factor have the same label, so the results merge them",
                )
            )
    return [*plan.origin.reach.notes, *notes.values(), *cautions, *list_seating_notes(design)]


def _select_scenarios(plan: Plan) -> list[Scenario]:
    """Return the first scenarios that can have different notes."""
    first_points: dict[tuple[object, ...], int] = {}
    for point in range(min(len(plan.design), MAX_KEPT_SCENARIOS)):
        levels = plan.design.point(point).values()
        # notes depend only on whether a number is zero, so one point stands for all that differ in other numbers
        kind = tuple((level is None, level == 0) if type(level) in PLAIN else id(level) for level in levels)
        first_points.setdefault(kind, point)

    points = list(first_points.values())[:_MAX_SCENARIOS_FOR_NOTES]
    return [
        plan.points.scenarios.get(point) or plan.model.Scenario(**plan.design.point(point))
        for point in points
    ]


def _find_ambiguous_text(levels: tuple[object, ...]) -> str | None:
    """Return a level that occurs both as a string and as another value, such as "5" and 5."""
    texts = {level for level in levels if isinstance(level, str)}
    if not texts:
        return None
    for level in levels:
        if not isinstance(level, str | Parameters) and str(level) in texts:
            return str(level)
    return None
