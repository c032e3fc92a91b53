"""What `result.report()` does before it writes a report: it rebuilds the study, and chooses a folder.

A `Study` has the question, the measures and figures to show, and a template for the answer. A results folder records
these in ``manifest.json``. A result in a temporary folder gets its report in a new one, such as
``results/market-report``.
"""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ...experiments.frames.interval_choice import use_interval
from ...experiments.result import Result
from ...experiments.studies import studies
from ...experiments.study import Study, is_folder_name
from .document import Report
from .report import write_report

__all__ = ["Report", "rebuild_study", "write_result_report"]


def rebuild_study(result: Result) -> Study:
    """Return the study that the manifest of a folder describes. A plain sweep has no question and no measures."""
    plan = result.manifest["plan"]
    fields = _read_study_fields(result)
    answer = result.manifest.get("study_answer")
    is_preview = bool(result.manifest.get("study_preview"))  # whether the small version of the study was run

    # A manifest without a template for the answer can also have a question that is broader than its runs.
    # For a built-in study, take both from its current definition.
    if answer is None:
        built_in = _find_built_in_study(fields, plan["model"])
        if built_in is not None:
            answer = built_in.answer
            fields = {**fields, "question": built_in.question}

    # the study needs no factors, because the report reads them from the result
    return Study(
        **fields, answer=answer, preview=is_preview, model=plan["model"], factors={}, record=plan["record"]
    )


def _read_study_fields(result: Result) -> dict[str, Any]:
    """Return the recorded fields of the study. Without a usable name, it is named after the folder."""
    folder_name = _name_report_folder(result) if result.is_temporary else result.folder.resolve().name
    fields: dict[str, Any] = result.manifest.get("study") or {"name": folder_name, "question": ""}
    if not is_folder_name(fields["name"]):  # a manifest can have a name that `Study` refuses
        return {**fields, "name": folder_name}
    return fields


def _find_built_in_study(fields: Mapping[str, Any], model: str) -> Study | None:
    """Return the built-in study with the recorded name, model and measures, if there is one."""
    if fields["name"] not in studies:
        return None
    study = studies[fields["name"]]
    is_same = study.model == model and list(study.measures) == fields.get("measures")
    return study if is_same else None


def write_result_report(
    result: Result,
    folder: Path | str | None = None,
    against: Mapping[str, Any] | None = None,
    interval: str = "auto",
) -> Report:
    """Write the report that `Result.report` documents, and return its path."""
    if folder is None and result.is_temporary:
        folder = _find_unused_folder(_name_report_folder(result))
    with use_interval(interval):
        return write_report(
            result, rebuild_study(result), result.folder if folder is None else folder, against=against
        )


def _find_unused_folder(name: str) -> Path:
    """Return the first of ``results/name``, ``results/name-2`` and so on that does not exist."""
    folder = Path("results") / name
    number = 1
    while folder.exists():
        number += 1
        folder = Path("results") / f"{name}-{number}"
    return folder


def _name_report_folder(result: Result) -> str:
    """Return a name for the folder of a report, which has only letters, digits and hyphens."""
    return re.sub(r"[^A-Za-z0-9]+", "-", result.manifest["identity"]["model"]).strip("-") + "-report"
