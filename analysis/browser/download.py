"""Downloads: all frames of a run and everything that its charts show, up to the present step, as CSV files."""

import csv
import json
from collections.abc import Callable
from io import BytesIO, TextIOWrapper
from operator import attrgetter
from typing import TYPE_CHECKING, Any
from zipfile import ZIP_DEFLATED, ZipFile

import numpy as np
import pandas as pd

from ...core.side_effects import SideEffectError, guard_repeat
from ...models.catalogue.generals import Generals
from ...models.files.safe_names import file_name
from ...models.records import Detail
from ..reports.escaping import format_csv
from ..subjects.held_values import held, quantity
from ..subjects.mesa_model import is_society
from ..subjects.model_types import has_deals
from ..subjects.opinions import shown_opinions
from .playback import Playback

if TYPE_CHECKING:
    from ...models.agreement import AgreementModel
    from ...models.deals.base import DealingModel

__all__ = ["frames_of"]

# A reader takes a model, and returns an array with the present value of each party, or None if there are no values.
_Reader = Callable[[Any], Any]


def frames_of(playback: Playback) -> bytes:
    """Return a ZIP archive with the records of a run up to the present step, as CSV files.

    It contains all frames and tables of the model, and each party's opinion at each step. Models whose parties hold
    prices or other values have these instead of opinions. A traitor has the value that it says, as in the charts.
    The archive also contains the address of the present step.
    """
    omission = ""  # the text of missing.txt, which says what the archive lacks
    with playback.lock:
        model = playback.model
        record = model.recorded()
        run = {key: [value] for key, value in record.run.items()}
        frames: dict[str, Any] = {"run": run, "steps": record.steps, "parties": record.parties}
        # A page records only what its charts need. If frames are missing, the run is repeated with all of them.
        # `frame_outcomes` has all frames that the model declares, and `model.record` names the recorded ones.
        has_all_frames = model.frame_outcomes.keys() <= model.record
        if not has_all_frames:
            try:
                repetition = _repeat_with_all_frames(playback)
                record = repetition.model.recorded()
            except SideEffectError as error:
                omission = f"Some frames are missing: {error}.\n"
        frames |= record.frames
        if has_deals(model) and not is_society(model):
            frames["deals"] = _complete_deal_frame(model, frames.get("deals", {}))

    # This frame has one row for each table of the model: its name, and its columns as JSON.
    tables = frames.pop(Detail.TABLES, {"table": (), "columns": ()})
    frames_and_tables = list(frames.items())
    for name, columns_json in zip(tables["table"], tables["columns"], strict=True):
        frames_and_tables.append((name, json.loads(columns_json)))

    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        for name, columns in frames_and_tables:
            if columns:
                archive.writestr(_choose_file_name(archive, name), format_csv(pd.DataFrame(columns)))
        for name, read_values in _choose_readers(model).items():
            try:
                with guard_repeat(type(model), model.scenario):
                    _write_values(archive, name, read_values, playback)
            except SideEffectError as error:
                omission += f"The {name} of some or all steps are missing: {error}.\n"
        if omission:
            archive.writestr("missing.txt", omission)
        archive.writestr("address.txt", f"{playback.here}\n")
    return buffer.getvalue()


def _repeat_with_all_frames(playback: Playback) -> Playback:
    """Repeat a run up to its present step, and record every frame that its model declares.

    Raises SideEffectError if the user's code has side effects in the repetition.
    """
    model = playback.model
    with guard_repeat(type(model), model.scenario):
        start = playback.address.at(0)
        repetition = Playback(playback.kind, start, [*model.frame_outcomes], scenario=playback.scenario)
        repetition.go(playback.step)
    return repetition


def _choose_file_name(archive: ZipFile, name: str) -> str:
    """Return a safe file name that the archive does not have yet. A user's model can give its frames any names."""
    taken_names = [file.removesuffix(".csv") for file in archive.namelist()]
    return f"{file_name(name, taken_names)}.csv"


def _complete_deal_frame(model: "DealingModel", frame: Any) -> Any:
    """Return the recorded frame of the deals with the further columns that `model.deals` provides.

    If the frame is empty, only these columns are returned. If its rows are other deals, it is returned unchanged.
    """
    deals = model.deals
    columns: dict[str, list[Any]] = {"deal": list(range(1, len(deals) + 1))}
    columns["parties"] = [model.format_party_names(deal.parties) for deal in deals]
    columns["outcome"] = [str(deal.outcome) for deal in deals]
    columns["round"] = [deal.round for deal in deals]
    columns["ending"] = [deal.ending.value for deal in deals]
    has_other_rows = frame and list(frame["parties"]) != columns["parties"]
    return frame if has_other_rows else {**columns, **frame}


def _choose_readers(model: "AgreementModel") -> dict[str, _Reader]:
    """Return a function that reads the present values of the parties, for each quantity that the charts show."""
    readers: dict[str, _Reader] = {}
    if isinstance(model, Generals):
        readers["decisions"] = _read_decisions
    elif held(model) is not None:  # each party holds a number
        noun, _ = quantity(model)  # such as "prices"
        if noun:
            readers[noun.replace(" ", "-")] = _read_shown_values

    # `has` lists the features that a model declares. If it declares none, as a plain Mesa model does, attributes with
    # the names `opinions` and `positions` could mean anything. Two dimensions mean that each party has a vector.
    if model.has:
        if np.ndim(getattr(model, "opinions", 0)) == 2:
            readers["opinions"] = lambda run: shown_opinions(run, run.opinions)
        if np.ndim(getattr(model, "positions", 0)) == 2:
            readers["positions"] = attrgetter("positions")
    return readers


def _read_decisions(model: Generals) -> Any:
    """Return the decision of each general, or NaN for an undecided one, whose opinion is only its input."""
    has_decided = [bool(decisions) for decisions in model.simulation.decisions]
    return np.where(has_decided, model.opinions, np.nan)


def _read_shown_values(model: "AgreementModel") -> Any:
    values = held(model)
    return None if values is None else shown_opinions(model, values)


def _write_values(archive: ZipFile, name: str, read_values: _Reader, playback: Playback) -> None:
    """Write what each party held at each step. Vectors have one row for each coordinate.

    The run is repeated, because a playback keeps only some steps.
    """
    run = Playback(playback.kind, playback.address.at(0), scenario=playback.scenario)
    last_step = playback.step
    with (
        archive.open(_choose_file_name(archive, name), "w", force_zip64=True) as file,
        TextIOWrapper(file, "utf-8", newline="") as text_file,
    ):
        write_row = csv.writer(text_file, lineterminator="\n").writerow
        values = read_values(run.model)
        parties = range(0 if values is None else len(values))
        has_vectors = np.ndim(values) == 2
        key_columns = ["step", "coordinate"] if has_vectors else ["step"]
        header = [*key_columns, *map(run.model.label, parties)]
        text_file.write(format_csv(pd.DataFrame(columns=header)))

        while values is not None:
            rows_by_coordinate = np.atleast_2d(values.T).tolist()  # one column for each party
            for coordinate, row in enumerate(rows_by_coordinate):
                cells = ["" if value != value else value for value in row]  # only NaN differs from itself
                write_row([run.step, coordinate, *cells] if has_vectors else [run.step, *cells])
            if run.step >= last_step:
                break
            run.go(run.step + 1)
            values = read_values(run.model)
