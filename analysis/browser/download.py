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

_Reader = Callable[[Any], Any]


def frames_of(playback: Playback) -> bytes:
    """Return a ZIP archive with the records of a run up to the present step, as CSV files.

    It contains all frames and tables of the model, and each party's opinion at each step. Models whose parties hold
    prices or other values have these instead of opinions. A traitor has the value that it says, as in the charts.
    The archive also contains the address of the present step.
    """
    omission = ""
    with playback.lock:
        model = playback.model
        record = model.recorded()
        frames: dict[str, Any] = {
            "run": {key: [value] for key, value in record.run.items()},
            "steps": record.steps,
            "parties": record.parties,
        }
        if not model.frame_outcomes.keys() <= model.record:  # a page records only what its charts need
            try:
                with guard_repeat(type(model), model.scenario):
                    again = Playback(
                        playback.kind,
                        playback.address.at(0),
                        [*model.frame_outcomes],
                        scenario=playback.scenario,
                    )
                    again.go(playback.step)
                record = again.model.recorded()
            except SideEffectError as error:
                omission = f"Some frames are missing: {error}.\n"
        frames |= record.frames
        if has_deals(model) and not is_society(model):
            frames["deals"] = _deals(model, frames.get("deals", {}))

    tables = frames.pop(Detail.TABLES, {"table": (), "columns": ()})
    named = [*frames.items(), *zip(tables["table"], map(json.loads, tables["columns"]), strict=True)]

    whole = BytesIO()
    with ZipFile(whole, "w", ZIP_DEFLATED) as archive:
        for name, columns in named:
            if columns:
                archive.writestr(_new_file(archive, name), format_csv(pd.DataFrame(columns)))
        for name, values_of in _tables(model).items():
            try:
                with guard_repeat(type(model), model.scenario):
                    _write_values(archive, name, values_of, playback)
            except SideEffectError as error:
                omission += f"The {name} of some or all steps are missing: {error}.\n"
        if omission:
            archive.writestr("missing.txt", omission)
        archive.writestr("address.txt", f"{playback.here}\n")
    return whole.getvalue()


def _new_file(archive: ZipFile, name: str) -> str:
    """Return the name for a further table. A user's model chooses the names of its frames."""
    return f"{file_name(name, [file.removesuffix('.csv') for file in archive.namelist()])}.csv"


def _deals(model: "DealingModel", frame: Any) -> Any:
    """Return the frame of the deals. If it has the rows of `model.deals`, it also gets their numbers and rounds."""
    deals = model.deals
    listed: dict[str, list[Any]] = {"deal": list(range(1, len(deals) + 1))}
    listed["parties"] = [model.format_party_names(deal.parties) for deal in deals]
    listed["outcome"] = [str(deal.outcome) for deal in deals]
    listed["round"] = [deal.round for deal in deals]
    listed["ending"] = [deal.ending.value for deal in deals]
    return frame if frame and list(frame["parties"]) != listed["parties"] else {**listed, **frame}


def _tables(model: "AgreementModel") -> dict[str, _Reader]:
    """Return a function that reads the present values of the parties, for each quantity that the charts show."""
    tables: dict[str, _Reader] = {}
    if isinstance(model, Generals):
        tables["decisions"] = _read_decisions
    elif held(model) is not None and quantity(model)[0]:
        tables[quantity(model)[0].replace(" ", "-")] = _read_shown_values
    if model.has:  # the attributes of other Mesa models can mean anything
        if np.ndim(getattr(model, "opinions", 0)) == 2:
            tables["opinions"] = lambda run: shown_opinions(run, run.opinions)
        if np.ndim(getattr(model, "positions", 0)) == 2:
            tables["positions"] = attrgetter("positions")
    return tables


def _read_decisions(model: Generals) -> Any:
    """Return the decision of each general, or NaN for an undecided one, whose opinion is only its input."""
    has_decided = [bool(of_general) for of_general in model.simulation.decisions]
    return np.where(has_decided, model.opinions, np.nan)


def _read_shown_values(model: "AgreementModel") -> Any:
    values = held(model)
    return None if values is None else shown_opinions(model, values)


def _write_values(archive: ZipFile, name: str, values_of: _Reader, playback: Playback) -> None:
    """Write what each party held at each step. Vectors have one row for each coordinate.

    The run is repeated, because a playback keeps only some steps.
    """
    run = Playback(playback.kind, playback.address.at(0), scenario=playback.scenario)
    last = playback.step
    with (
        archive.open(_new_file(archive, name), "w", force_zip64=True) as file,
        TextIOWrapper(file, "utf-8", newline="") as text,
    ):
        write = csv.writer(text, lineterminator="\n").writerow
        values = values_of(run.model)
        parties = range(0 if values is None else len(values))
        keys = ["step", "coordinate"] if np.ndim(values) == 2 else ["step"]
        text.write(format_csv(pd.DataFrame(columns=[*keys, *map(run.model.label, parties)])))
        while values is not None:
            for coordinate, row in enumerate(np.atleast_2d(values.T).tolist()):
                cells = ["" if value != value else value for value in row]  # only NaN differs from itself
                write([*(run.step, coordinate)[: len(keys)], *cells])
            if run.step >= last:
                break
            run.go(run.step + 1)
            values = values_of(run.model)
