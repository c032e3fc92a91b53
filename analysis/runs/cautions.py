"""The cautions of a result. The sweep, summaries, plots, notebooks, commands, the browser and reports use this list.

A results folder stores the cautions that arose before and during the runs. All others follow from the frame of runs,
so the folders of earlier versions have them, too.

A *caution* is a sentence about something that can make a conclusion false, with a fix. Examples are an *idle* setting,
which has no effect, and *cut* runs, which a limit of steps or events stopped before they ended.
"""

from collections.abc import Collection, Iterator, Mapping

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind
from ...core.errors import escape_control_characters
from ...experiments.designs.run_cautions import merge_run_cautions
from ...experiments.designs.shared_seeds import SEED_COLUMNS, list_seed_cautions
from ...experiments.folders.sessions import describe_differing_repeat
from ...experiments.folders.shards import read_run_numbers_and_statuses, read_table
from ...experiments.folders.stored_cautions import read_plan_cautions, read_session_cautions
from ...experiments.frames.outcomes import is_cut, is_ok
from ...experiments.maintenance.outdated import describe_missing_corrections
from ...experiments.result import Result
from ...experiments.user_code.stored_files import without_folders
from ...models.agreement import AgreementModel
from ...models.declarations import Feature
from .setting_columns import recorded_model
from .stored_scenarios import list_setting_cautions

__all__ = [
    "describe_cautions_of",
    "find_explained_cuts",
    "format_caution",
    "list_cautions",
    "list_frame_cautions",
]

_KINDS_IN_EVERY_CAPTION = (CautionKind.NO_LIES, CautionKind.SHARED_SEEDS)


def list_cautions(result: Result, *, saves_memory: bool = False) -> list[Caution]:
    """Return the cautions of a result or a selection, each once: those about its settings, and then about its runs.

    With `saves_memory`, the frame of runs is read only if a run has failed, and the other cautions that need it are
    left out.
    """
    if saves_memory:
        folder = result._require_folder()
        run_numbers, statuses = read_run_numbers_and_statuses(folder, result._layout)
        is_finished = np.array([status == "ok" for status in statuses], dtype=bool)
        seed_table = read_table(folder, "runs", result._layout, None, SEED_COLUMNS)
        # the column `run` alone has no seeds
        seeds = seed_table.to_pydict() if seed_table.num_columns > 1 else {}
    else:
        run_numbers = result.runs["run"].to_numpy()
        is_finished = is_ok(result.runs).to_numpy()
        seeds = result.runs.filter(SEED_COLUMNS).to_dict("list")

    design = result._layout.design
    cautions = [
        *_list_plan_cautions(result, run_numbers),
        *_generate_folder_cautions(result, run_numbers),
        *merge_run_cautions(result._run_cautions, run_numbers[is_finished], design, result.replicates),
        *list_seed_cautions(seeds, result.replicates, design),
    ]
    if not is_finished.all():
        cautions.append(result._describe_failures())
    if not saves_memory:
        cautions += list_frame_cautions(
            recorded_model(result.runs), result.runs, cautions, find_explained_cuts(result._run_cautions)
        )
    return list(dict.fromkeys(map(_make_shareable, cautions)))


def format_caution(caution: str) -> str:
    """Return a caution as a line below a table or above a figure.

    >>> format_caution("shouts has no effect; leave it out")
    'Caution: shouts has no effect; leave it out.'
    """
    return f"Caution: {caution.removesuffix('.')}."


def describe_cautions_of(result: Result, names: Collection[str]) -> list[str]:
    """Return the sentences that belong in the caption of a figure or table that shows the columns `names`."""
    return [
        format_caution(escape_control_characters(caution.caption) or caution)
        for caution in result.cautions
        if caution.kind in _KINDS_IN_EVERY_CAPTION or set(caution.results) & set(names)
    ]


def list_frame_cautions(
    model: type[AgreementModel] | None,
    runs: pd.DataFrame,
    earlier: Collection[str],
    explained: Collection[int] = (),
) -> list[Caution]:
    """Return the model's cautions about the outcomes, and one if a limit has stopped runs.

    A parameter that an `earlier` caution calls idle gets no second one. `explained` has the numbers of the cut runs
    for which the model has already given a reason. If it covers all cut runs, they get no further caution.
    """
    cautions = []
    finished = runs[is_ok(runs)]
    if model is not None and len(finished):
        earlier_cautions = [Caution.of(sentence, CautionKind.RUN) for sentence in earlier]
        idle_settings = {
            caution.subject for caution in earlier_cautions if caution.kind == CautionKind.IDLE_SETTING
        } - {""}
        cautions = [
            caution
            for caution in model.list_outcome_cautions(finished)
            if caution.subject not in idle_settings
        ]

    cut = runs[is_cut(runs)]
    if len(cut) and not (explained and cut["run"].isin(explained).all()):
        cautions.append(_describe_cut_runs(model, cut, len(runs)))
    return cautions


def _describe_cut_runs(model: type[AgreementModel] | None, cut: pd.DataFrame, total: int) -> Caution:
    endings = cut.reindex(columns=["ended"])["ended"]  # all NaN if the column is missing
    at_event_limit = endings.isin(["event-limit"])
    units = [] if at_event_limit.all() else ["steps"]
    if at_event_limit.any():
        units.append("events")
    limits = [f"max_{unit}" for unit in units]
    finding = f"{len(cut):,} of {total:,} runs reached a limit of {' or '.join(units)}"
    fix = f"if they were only slow, raise {' and '.join(limits)}"
    if model is None or Feature.STORE not in (model.has or ()):
        return Caution(f"{finding}; {fix}", CautionKind.CUT_RUNS, subject=limits[0])

    # a replicated store serves the commands of clients, so a cut also lowers its `served_share`
    caption = f"unfinished commands count as not served; {fix}"  # a figure counts the runs itself
    return Caution(
        f"{finding}, and their {caption}",
        CautionKind.CUT_RUNS,
        subject=limits[0],
        results=["served_share"],
        caption=caption,
    )


def _list_plan_cautions(result: Result, run_numbers: NDArray[np.int64]) -> list[Caution]:
    if "cautions" not in result.manifest:  # before version 0.7
        return list_setting_cautions(result.runs)
    is_selection = result._whole is not None
    design_points = run_numbers // result.replicates if is_selection else None
    return read_plan_cautions(result.manifest, design_points)


def _generate_folder_cautions(result: Result, run_numbers: NDArray[np.int64]) -> Iterator[Caution]:
    """Yield the cautions about the calls of `sweep` and the versions of accord that computed the runs."""
    if finding := describe_missing_corrections(result.folder, result.manifest, result._layout):
        yield Caution(f"this folder {finding}", CautionKind.OUTDATED_RUNS)
    if finding := describe_differing_repeat(result.manifest):
        yield Caution(finding, CautionKind.DIFFERING_REPEAT)
    yield from read_session_cautions(result.manifest, run_numbers)


def find_explained_cuts(runs_by_caution: Mapping[Caution, set[int]]) -> set[int]:
    """Return the runs whose model has said why they reached the limit."""
    explained: set[int] = set()
    for caution, runs in runs_by_caution.items():
        if caution.kind == CautionKind.CUT_RUNS:
            explained |= runs
    return explained


def _make_shareable(caution: Caution) -> Caution:
    """Remove the user's folders from a caution, and any characters with which a stored one could control a terminal."""
    return caution.reword(escape_control_characters(without_folders(caution)))
