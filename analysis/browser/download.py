"""Downloads: all frames of a run and everything that its charts show, up to the present step, as CSV files."""

import csv
import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from io import BytesIO, StringIO
from math import isnan
from operator import attrgetter
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile

import numpy as np
import pandas as pd

from ...core.errors import InputError
from ...core.side_effects import guard_repeat
from ...experiments.user_code.file_paths import without_folders
from ...models.catalogue.generals import Generals
from ...models.files.safe_names import file_name
from ...models.mesa_model import MesaModel
from ...models.records import Detail
from ..reports.escaping import format_csv
from ..subjects.held_values import held, quantity
from ..subjects.mesa_model import is_society
from ..subjects.model_types import has_deals
from ..subjects.opinions import shown_opinions
from .error_messages import message_of
from .playback import Playback
from .repetition_notes import OTHER_NUMBERS
from .saving import Saving
lazy from ...models.agreement import AgreementModel
lazy from ...models.deals.base import DealingModel

__all__ = ["frames_of"]

# A reader takes a model, and returns an array with the present value of each party, or None if there are no values.
_Reader = Callable[[Any], Any]


def frames_of(playback: Playback, saving: Saving | None = None) -> bytes:
    """Return a ZIP archive with the records of a run up to the present step, as CSV files.

    It contains all frames and tables of the model, and each party's opinion at each step. Models whose parties hold
    prices or other values have these instead of opinions. A traitor has the value that it says, as in the charts.
    The archive also contains the address of the present step. `missing.txt` and the notes of `saving` say what it
    lacks. It never mixes the numbers of the page with those of a repetition that differs.
    """
    saving = saving or Saving()
    with playback.lock:
        address, last_step = playback.here, playback.complete_step
        failure = playback.failure
        frames = {} if failure else _read_frames(playback.model, saving)
        readers = _choose_readers(playback.model)
        lacks_frames = bool(_list_unrecorded_frames(playback.model))

    if failure:
        saving.notes.append(f"The data end at step {last_step}. {failure}.")
        frames = _read_frames_before_error(playback, last_step, saving)
    elif lacks_frames:  # a page records only what its charts need
        with _note_failure(saving, "Some frames are missing"):
            frames |= _read_further_frames(_repeat_with_all_frames(playback, last_step, saving).model)

    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        for name, table in _list_tables(frames):
            archive.writestr(_choose_file_name(archive, name), format_csv(table))
        for name, read_values in readers.items():
            with _note_failure(saving, f"The {name} of the steps are missing"):
                values = _format_values(name, read_values, playback, last_step, saving)
                archive.writestr(_choose_file_name(archive, name), values)
        if saving.notes:
            archive.writestr("missing.txt", without_folders("\n".join(saving.notes)) + "\n")
        archive.writestr("address.txt", f"{address}\n")
    return buffer.getvalue()


@contextmanager
def _note_failure(saving: Saving, consequence: str) -> Iterator[None]:
    """Turn an error into a note, so that the rest of the data is still saved."""
    try:
        yield
    except Exception as error:  # a bug or a side effect in the user's code
        saving.notes.append(f"{consequence}: {message_of(error)}.")


def _list_unrecorded_frames(model: AgreementModel) -> list[str]:
    """Return the frames that a model declares, but can provide only in a repetition that records them."""
    if isinstance(model, MesaModel):  # it keeps its deals anyway, and to record them would add to its results
        return []
    return [name for name in model.frame_outcomes if name not in model.record]


def _read_frames(model: AgreementModel, saving: Saving) -> dict[str, pd.DataFrame]:
    """Return the frames of a model. If one of the user's methods fails, return those that do not need it."""
    frames: dict[str, pd.DataFrame] = {}
    with _note_failure(saving, "The results of the run are missing"):
        record = model.recorded()
        run = {key: [value] for key, value in record.run.items()}
        frames = _copy_frames({"run": run, "steps": record.steps, "parties": record.parties})
        frames |= _read_further_frames(model, record.frames)
    if not frames:
        for name, read_columns in (("steps", model.step_columns), ("parties", model.party_columns)):
            with _note_failure(saving, f"The frame {name} is missing"):
                frames |= _copy_frames({name: read_columns()})
    return frames


def _read_further_frames(
    model: AgreementModel, recorded: Mapping[str, Any] | None = None
) -> dict[str, pd.DataFrame]:
    """Return the frames that only some models have. `recorded` has them if the record was read already."""
    frames = dict(model.recorded().frames if recorded is None else recorded)
    if isinstance(model, MesaModel):
        frames = {name: model.frame_columns(name) for name in model.frame_outcomes}
    if has_deals(model) and not is_society(model):
        frames["deals"] = _complete_deal_frame(model, frames.get("deals", {}))
    return _copy_frames(frames)


def _copy_frames(frames: Mapping[str, Any]) -> dict[str, pd.DataFrame]:
    """Return frames that later steps of a playing run cannot change."""
    return {name: pd.DataFrame(columns) for name, columns in frames.items() if columns}


def _read_frames_before_error(playback: Playback, last_step: int, saving: Saving) -> dict[str, pd.DataFrame]:
    """Return the frames of a run whose next step has failed. Its own model has made a part of this step."""
    with _note_failure(saving, f"The last rows can contain a part of step {last_step + 1}"):
        return _read_frames(_repeat_with_all_frames(playback, last_step, saving).model, saving)
    with playback.lock:
        return _read_frames(playback.model, saving)


def _list_tables(frames: Mapping[str, pd.DataFrame]) -> list[tuple[str, pd.DataFrame]]:
    """Return the frames with their names. The tables of a Mesa model replace the frame that has a row for each."""
    named = [(name, frame) for name, frame in frames.items() if name != Detail.TABLES]
    if Detail.TABLES in frames:
        for name, columns_json in frames[Detail.TABLES][["table", "columns"]].itertuples(index=False):
            named += _copy_frames({name: json.loads(columns_json)}).items()
    return named


def _repeat_with_all_frames(playback: Playback, last_step: int, saving: Saving) -> Playback:
    """Repeat a run up to a step, so that its model can provide every frame that it declares.

    Raises InputError if the repetition differs, has side effects, or is stopped.
    """
    with guard_repeat(playback.kind, playback.scenario):
        run = playback.repeat(_list_unrecorded_frames(playback.model))
        for _ in saving.walk_steps(run, last_step):
            _require_same_run(run)
    if run.step < last_step:
        raise InputError(f"you stopped at step {run.step}")
    return run


def _require_same_run(run: Playback) -> None:
    if run.has_diverged:
        raise InputError(f"accord would have to repeat the run, but {OTHER_NUMBERS}")


def _choose_file_name(archive: ZipFile, name: str) -> str:
    """Return a safe file name that the archive does not have yet. A user's model can give its frames any names."""
    taken_names = [file.removesuffix(".csv") for file in archive.namelist()]
    return f"{file_name(name, taken_names)}.csv"


def _complete_deal_frame(model: DealingModel, frame: Any) -> Any:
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


def _choose_readers(model: AgreementModel) -> dict[str, _Reader]:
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


def _read_shown_values(model: AgreementModel) -> Any:
    values = held(model)
    return None if values is None else shown_opinions(model, values)


def _format_values(
    name: str, read_values: _Reader, playback: Playback, last_step: int, saving: Saving
) -> str:
    """Return what each party held at each step, as CSV. Vectors have one row for each coordinate.

    The run is repeated, because a playback keeps only some steps. Raises InputError if the repetition differs or has
    side effects.
    """
    text = StringIO()
    write_row = csv.writer(text, lineterminator="\n").writerow
    with guard_repeat(playback.kind, playback.scenario):
        run = playback.repeat()
        for step in saving.walk_steps(run, last_step):
            _require_same_run(run)
            values = read_values(run.model)
            if values is None:
                continue
            has_vectors = np.ndim(values) == 2
            if not text.tell():
                key_columns = ["step", "coordinate"] if has_vectors else ["step"]
                header = [*key_columns, *map(run.model.label, range(len(values)))]
                text.write(format_csv(pd.DataFrame(columns=header)))
            rows_by_coordinate = np.atleast_2d(values.T).tolist()  # one column for each party
            for coordinate, row in enumerate(rows_by_coordinate):
                cells = ["" if isnan(value) else value for value in row]
                write_row([step, coordinate, *cells] if has_vectors else [step, *cells])
    if run.step < last_step:
        saving.notes.append(f"The {name} end at step {run.step} of {last_step}, where you stopped.")
    return text.getvalue()
