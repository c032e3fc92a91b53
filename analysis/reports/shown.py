"""The report of a result, for users of Python: its study and its folder."""

import re
from collections.abc import Mapping
from itertools import count
from pathlib import Path
from typing import Any

from ...experiments.frames.interval_choice import use_interval
from ...experiments.result import Result
from ...experiments.studies import studies
from ...experiments.study import Study, is_folder_name
from .document import Report
from .report import write_report

__all__ = ["Report", "report_of", "study_of"]


def study_of(result: Result) -> Study:
    """Return the study that the manifest of a folder describes. A plain sweep has no question and no measures."""
    plan = result.manifest["plan"]
    name = _name_folder(result) if result.is_temporary else result.folder.resolve().name
    study = result.manifest.get("study") or {"name": name, "question": ""}
    if not is_folder_name(study["name"]):  # earlier versions accepted such names
        study = {**study, "name": name}

    answer = result.manifest.get("study_answer")
    preview = result.manifest.get("study_preview")
    built_in = studies[study["name"]] if answer is None and study["name"] in studies else None
    if (
        built_in is not None
        and built_in.model == plan["model"]
        and [*built_in.measures] == study.get("measures")
    ):
        # folders of earlier versions have no answer, and can have a wider question than the runs answer
        answer = built_in.answer
        study = {**study, "question": built_in.question}
    return Study(
        **study, answer=answer, preview=bool(preview), model=plan["model"], factors={}, record=plan["record"]
    )


def report_of(
    result: Result,
    folder: Path | str | None = None,
    against: Mapping[str, Any] | None = None,
    interval: str = "auto",
) -> Report:
    """Write the report that `Result.report` documents, and return its path."""
    if folder is None and result.is_temporary:
        name = _name_folder(result)
        folders = (Path("results") / (name if number == 1 else f"{name}-{number}") for number in count(1))
        folder = next(candidate for candidate in folders if not candidate.exists())
    with use_interval(interval):
        return write_report(
            result, study_of(result), result.folder if folder is None else folder, against=against
        )


def _name_folder(result: Result) -> str:
    """Return a name for the folder of a report, which has only letters, digits and hyphens."""
    return re.sub(r"[^A-Za-z0-9]+", "-", result.manifest["identity"]["model"]).strip("-") + "-report"
