"""Replaying: repeat a run, and compare it with its record."""

import re
from collections.abc import Callable, Iterable, Mapping
from logging import getLogger
from math import isclose
from typing import Any

from ...core.debugging import interrupt_on_quit
from ...core.errors import shorten_text
from ...core.generator_states import STATE_COLUMNS
from ...core.user_line import warn_at_user_line
from ...models.agreement import AgreementModel
from ...models.mesa_model.values import is_same
from ...models.society.class_gains import CLASSES_COLUMN
from ...models.verdict import AGREEMENT_VIOLATION_STEP
from ..folders.manifest_keys import Manifest
from ..frames.unanswered import status_by_ending
from ..storage.packet import Outcome, Packet, RunStatus, is_hidden_column, one_line, status_of, unpack
from ..stored_code.fingerprints import list_changed_builders
from ..user_code.built_parts import Builder
from ..user_code.model_types import has_network
from ..user_code.origins import describe_differing_versions
lazy from ...models.messages.base import MessageModel

__all__ = [
    "VersionWarning",
    "replay_and_compare_run",
    "warn_of_changed_builders",
    "warn_of_skipped_events",
]

_LOG = getLogger(__name__)
_PARTY_COLUMNS = ("biased_nodes", "odd_cycle", "traitor_nodes", "witnesses")
_FLOAT = re.compile(
    r"""
    (?: ^ | (?<=[\s(\[{]) )    # after the start of the text, a blank, or an opening bracket
    -?\d+
    (?: \.\d+ (?:e[-+]\d+)?    # the rest of 1.5 or 1.5e-07
      | e[-+]\d+               # the rest of 1e-07
    )
    (?= [,)\]}] | \Z )         # before a comma, a closing bracket, or the end of the text
    """,
    re.VERBOSE,
)
"""A float as Python writes it, alone or as an item of a list, a tuple or a dict."""


class VersionWarning(UserWarning):
    """Warns that the code or the versions have changed between a run and its replay."""


def replay_and_compare_run(
    run: Callable[[], AgreementModel],
    name: str,
    then: Mapping[str, Any],
    now: Mapping[str, Any],
    recorded: Callable[[], Mapping[str, Any]],
) -> AgreementModel:
    """Repeat a run and return its model.

    If code or versions have changed since the run was recorded, a VersionWarning names the changes. It also says
    whether the repeated run ended as recorded. If nothing has changed, the logger "accord" says it. This is an error if
    the run of a sweep did not end as recorded, and otherwise only shown at the level DEBUG.

    Messages call the run `name`. `then` and `now` are the origins of the recorded and the repeated run, for
    `describe_differing_versions`. `recorded` returns the recorded columns of the run. It returns no columns if the
    run is missing, and no status for a run file, which people can edit.

    If the run fails again, its exception is raised with a note that says whether the run failed as recorded.
    """
    before, after = describe_differing_versions([then, now])
    version_change = "" if before == after else f"made with {before}, replayed with {after}"
    try:
        with interrupt_on_quit():
            model = run()
    except (Exception, SystemExit) as error:
        failure = _describe_failure(error)
        is_repeated = _compare_with_record(name, recorded(), failure, version_change)
        error.add_note(f"{name} failed as recorded" if is_repeated else f"{name} failed")
        raise

    repeated = _build_row(model)
    _compare_with_record(name, recorded(), repeated, version_change, model)
    return model


def _compare_with_record(
    name: str,
    record: Mapping[str, Any],
    repeated: Mapping[str, Any],
    version_change: str,
    model: AgreementModel | None = None,
) -> bool:
    """Report whether a repeated run has ended as recorded, and return this answer. A failed run has no `model`.

    `version_change` describes how the code and the versions have changed. It is empty if they are the same.
    """
    record = _restate_record(record, repeated, model)
    if version_change:
        record, repeated = _drop_later_additions(record, repeated, model)

    differing = _list_differences(record, repeated)
    if "status" in differing:  # a different status causes all other differences
        differing = ["status"]
    _report_comparison(name, record, differing, version_change)
    return not differing


def _report_comparison(
    name: str, record: Mapping[str, Any], differing: list[str], version_change: str
) -> None:
    """Warn if the code or the versions have changed, and otherwise log how the repeated run has ended."""
    difference_text = f"these columns differ: {', '.join(differing)}"
    if version_change:
        ending = difference_text if differing else "it ended as recorded"
        warn_at_user_line(f"{name} was {version_change}; {ending}", VersionWarning)
    elif not record:
        _LOG.debug("%s is not finished in the results, so there is no record to compare", name)
    elif record.get("status") in (RunStatus.TIMEOUT, RunStatus.CRASHED):
        _LOG.debug("%s has no recorded result to compare: %s", name, record["error"])
    elif not differing:
        _LOG.debug("%s ended as recorded", name)
    elif "status" not in record:  # the record comes from a run file
        _LOG.debug(
            "%s did not end as recorded, perhaps because the file was edited; %s", name, difference_text
        )
    else:
        _LOG.error(
            "%s cannot be repeated: code and versions are the same, but %s; the run may use the time, or random "
            "numbers that do not come from its seed, or a data file that has changed; another kind of processor "
            "can also round differently",
            name,
            difference_text,
        )


def warn_of_changed_builders(manifest: Manifest, builders: Iterable[Builder]) -> bool:
    """Warn if parts of the user now build something else than for the runs in a folder. Return whether they do."""
    # A builder is a user's part of a scenario that builds something for the runs, such as a network.
    labels = list_changed_builders(manifest, builders)
    if labels:
        warn_at_user_line(
            f"what {shorten_text(labels[0])} builds has changed since the sweep, so tables, figures and replays that "
            "build it again do not show the recorded runs; restore the code, variables and files that it reads, "
            "or repeat the sweep",
            VersionWarning,
        )
    return bool(labels)


def warn_of_skipped_events(model: MessageModel, name: str) -> None:
    """Warn if a run has departed from the schedule that other code recorded. The verdict need not show this."""
    if model.script is not None and model.script.skipped:
        warn_at_user_line(
            f"{name} replays differently, even if its verdict is the same: {model.script.skipped} of its events "
            "cannot happen today; to see the recorded messages, use the version that wrote the file",
            VersionWarning,
        )


def _list_differences(record: Mapping[str, Any], repeated: Mapping[str, Any]) -> list[str]:
    """Return the columns that both rows have, but with different values."""
    return [name for name in repeated if name in record and not _same(record[name], repeated[name])]


def _build_row(model: AgreementModel) -> dict[str, Any]:
    """Return the columns of a finished run as a sweep records them."""
    # Pack and unpack the result like a sweep, so that its values get the same types. The run's number and its
    # duration are not compared, so both are 0.
    try:
        packet = Packet.of([Outcome(0, RunStatus.OK, 0.0, model.recorded())])
    except Exception as error:  # a sweep cannot store this result either
        return _describe_failure(error)
    row = unpack(packet.payload).row(0)
    ignored = ("run", "seconds", "traceback", *STATE_COLUMNS.values())
    return {name: value for name, value in row.items() if name not in ignored and not is_hidden_column(name)}


def _restate_record(
    record: Mapping[str, Any], repeated: Mapping[str, Any], model: AgreementModel | None
) -> dict[str, Any]:
    """Return a record with its status, steps and lists of parties in the form that a repeated run gives them."""
    restated = dict(record)
    # If a language model gave no usable answer, the record has a status such as "refused", which is derived from the
    # column `ended`. The repeated run has the status "ok" in this case, so only `ended` is compared.
    if "status" in record and status_by_ending(record):
        restated.update(status=RunStatus.OK, error=None)
    # An old record has the step of a violation in `agreement_step`.
    has_old_date = record.get("agreement") == "violated" and record.get("agreement_step") is not None
    if has_old_date and AGREEMENT_VIOLATION_STEP in repeated:
        restated |= {"agreement_step": None, AGREEMENT_VIOLATION_STEP: record["agreement_step"]}
    if model is not None and model.has_names:
        for column in _PARTY_COLUMNS:
            if column in record and record[column] != repeated[column]:
                restated[column] = _name_parties(record[column], model)
    return restated


def _name_parties(recorded: Any, model: AgreementModel) -> Any:
    """Return a recorded list of parties, such as "3 5", with names instead of node ids.

    A record can have either form. A text with anything else than ids is returned unchanged.
    """
    assert has_network(model)
    assert model.network.labels is not None
    node_of_id = {str(node): node for node in range(len(model.network.labels))}

    named_lists = []
    # the column `witnesses` has a list for each property, as in "agreement: 3 5; soundness: 2"
    for listed in str(recorded).split("; "):
        property_name, colon, ids = listed.rpartition(": ")
        words = ids.split()
        if any(word not in node_of_id for word in words):
            return recorded
        names = model.format_party_names(node_of_id[word] for word in words)
        named_lists.append(property_name + colon + names)
    return "; ".join(named_lists)


def _drop_later_additions(
    record: Mapping[str, Any], repeated: Mapping[str, Any], model: AgreementModel | None
) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return a recorded and a repeated run without the columns and properties that a later version has added.

    If that version has added runs to the folder, the old runs have None in its new columns. But None can also be a
    real result. A column with None therefore counts as new only if it belongs to those that never have this result.
    """
    # Columns of floats never have None, because they use NaN for a missing value.
    never_none = {name for name, value in repeated.items() if isinstance(value, float)}
    never_none.add(CLASSES_COLUMN)

    # The column `vacuous` names the properties that a run did not test, with blanks between them.
    if model is not None and "vacuous" in record and "vacuous" in repeated:
        new_properties = {judged.name for judged in model.properties if record.get(judged.name) is None}
        if new_properties:  # a version that adds properties can also add columns of integers for them
            integer_columns = {name for name, column in model.outcomes.items() if column.dtype == "int64"}
            never_none |= new_properties | integer_columns
        untested = [name for name in repeated["vacuous"].split() if name not in new_properties]
        repeated = {**repeated, "vacuous": " ".join(untested)}

    new_columns = {name for name in never_none if record.get(name) is None}
    record = {name: value for name, value in record.items() if name not in new_columns}
    return record, repeated


def _describe_failure(error: BaseException) -> dict[str, Any]:
    return {"status": status_of(error), "error": one_line(error)}


def _same(recorded: Any, repeated: Any) -> bool:
    """Return whether a value equals the recorded value. Columns with mixed types are recorded as text.

    Floats may differ by rounding, because the last bit of a function such as the sine depends on the system. Integers
    and words must be equal.
    """
    if _is_missing_value(recorded) or _is_missing_value(repeated):
        return _is_missing_value(recorded) and _is_missing_value(repeated)
    if isinstance(recorded, list) and isinstance(repeated, list):
        return len(recorded) == len(repeated) and all(map(_same, recorded, repeated, strict=True))
    if isinstance(recorded, float) and isinstance(repeated, float):
        return isclose(recorded, repeated, rel_tol=1e-9, abs_tol=1e-12)

    # The record can be the text of a number, a tuple, a list or a dict. Floats in such a text may differ by rounding.
    is_word = isinstance(repeated, str) and not repeated.startswith(("(", "[", "{"))
    if isinstance(recorded, str) and not is_word:
        return _are_close_texts(recorded, str(repeated))
    return is_same(recorded, repeated)


def _are_close_texts(recorded: str, repeated: str) -> bool:
    """Return whether the texts of two values, such as dicts, differ at most in the rounding of their floats."""
    recorded_floats = [float(number) for number in _FLOAT.findall(recorded)]
    repeated_floats = [float(number) for number in _FLOAT.findall(repeated)]
    is_rest_equal = _FLOAT.sub("0.0", recorded) == _FLOAT.sub("0.0", repeated)
    return is_rest_equal and _same(recorded_floats, repeated_floats)


def _is_missing_value(value: Any) -> bool:
    """Return whether a cell is None or NaN."""
    return value is None or bool(value != value)  # only NaN differs from itself
