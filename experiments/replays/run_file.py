"""Run files: JSON files with one run and its schedule. You can replay a run file, edit it, or send it to other people.

The schedule lists the choices of the run in order: its events, and the results of its coin flips. Each choice is one
line of the file. The file also has the model, the scenario and the seed, and it identifies the code and versions that
wrote it. If the code or versions have changed, the same choices may lead to another result. A replay then gives a
warning that names the changes. If the run used files of the user or a network that was made in Python, the run file
contains copies. It also contains the answers of language models, with their requests.
"""

import atexit
import json
from base64 import b64decode, b64encode
from functools import cache
from pathlib import Path
from shutil import rmtree
from tempfile import mkdtemp
from typing import Any, TypeGuard

from pydantic import ValidationError

from ...agents.language.answer_files import is_answer
from ...agents.language.records import kept_in
from ...core.errors import InputError, UnknownNameError
from ...core.former_defaults import REVISION
from ...core.parameters import Parameters, get_public_name, has_own_code
from ...core.typed_text import format_as_typed
from ...core.whole_files import replace_file
from ...models.agreement import AgreementModel
from ...models.files import text as read_text
from ...models.messages.trace import Schedule
from ...models.networks import stored
from ...models.networks.wrappers import list_given_networks
from ...models.parties.table_parts import FromFrame, find_table_parts
from ...models.scenario import Scenario
from ...models.seeds import Seed
from ..designs.level_forms import level_to_label, make_repr_stable
from ..folders.identities import describe_identity_difference
from ..folders.links import check_destination
from ..folders.restored_levels import keep_known_parameters
from ..migration.run_files import migrate_run_settings
from ..plans.plan import Plan
from ..stored_code.class_loading import ClassLoader, CodeFiles, register_code
from ..stored_code.given_classes import collect_given_classes
from ..stored_code.stored_files import StoredFiles, contents
from ..user_code.file_checksums import collect_file_checksums
from ..user_code.file_paths import with_absolute_paths, with_relative_paths
from ..user_code.loading import get_model_address, load_model, make_address_absolute, relative, way_out
from ..user_code.own_parts import collect_part_origins, import_trusted_parts
from .replaying import replay_and_compare_run, warn_of_skipped_events
from .run_file_format import FORMAT, RunFile, choice_to_json, run_text
lazy from ...models.messages.base import MessageModel

__all__ = ["format_run", "read_run", "write_run"]

_MAX_BYTES = 2**30  # a run file can be large, because it has copies of the user's files and networks


def write_run(model: AgreementModel, path: Path | str) -> Path:
    """Write a run and its schedule to a file. A run without a schedule gets a schedule of all its events.

    Raises
    ------
    InputError
        If the model has no scheduler, or if the file is in a results folder with links.
    """
    path = Path(path)
    check_destination(path)
    content = format_run(model, path)
    path.parent.mkdir(parents=True, exist_ok=True)
    replace_file(path, lambda file: file.write(content))
    return path


def format_run(model: AgreementModel, path: Path) -> bytes:
    """Return the content of a run file. It names the user's files relative to its own `path`."""
    schedule = getattr(model, "schedule", None) or Schedule.of(model)
    scenario = model.scenario
    made_by = _build_identity(type(model), scenario, model.seed.number)
    attachments = _collect_attachments(scenario, made_by["factors"], path.parent)
    answers = model.recorded_answers

    levels_as_text = {field: _format_level(getattr(scenario, field)) for field in type(scenario).model_fields}
    head: dict[str, Any] = {
        "format": FORMAT,
        "revision": REVISION,
        "model": relative(get_model_address(type(model)), path.parent),
        "scenario": levels_as_text,
        "seed": model.seed.number,
        "replicate": model.seed.replicate,
        "verdict": {name: judgement.status.value for name, judgement in model.verdict.items()},
        "made_by": made_by,
        **attachments,
        "until": schedule.until,
        "prompt": schedule.prompt,
        "cut": schedule.cut,
    }
    choices = [choice_to_json(choice, schedule.written) for choice in schedule.choices]
    head = with_relative_paths(head, path.parent, copied=attachments.get("files", ()))
    if answers:
        head["answers"] = answers

    return run_text({**head, "choices": choices}).encode()


def _collect_attachments(scenario: Scenario, factors: Any, folder: Path) -> dict[str, Any]:
    """Return the entries of a run file for the user's code, files and networks. Empty entries are left out.

    `factors` is the scenario in the form of `_build_identity`, and `folder` is the folder of the run file.
    """
    file_contents = contents(collect_file_checksums(factors))
    tables = [part.frame for part in find_table_parts(scenario) if isinstance(part, FromFrame)]
    networks = stored.serialise_networks([*list_given_networks(scenario), *tables])

    # `parts` are the classes that the scenario names as "mine.py:Class". `classes` are those that it got as objects.
    parts = collect_part_origins(factors, folder)
    levels = {field: [getattr(scenario, field)] for field in scenario.collect_given_parameters()}
    classes = []
    for given_class, source in collect_given_classes(model=None, levels=levels):
        classes.append(given_class.to_json(folder))
        source.remember()  # the user has run this code, so a replay may import it

    attachments = {
        "parts": parts,
        "classes": classes,
        "files": {path: b64encode(content).decode() for path, content in file_contents.items()},
        "networks": {name: b64encode(content).decode() for name, content in networks.items()},
    }
    return {key: entries for key, entries in attachments.items() if entries}


def _format_level(level: Any) -> Any:
    """Return the value of a parameter (its level) as a run file shows it.

    This is usually its label, which writes tuples as lists. A level with the user's code keeps its tuples instead.
    """
    if isinstance(level, Parameters) and has_own_code(level):
        return make_repr_stable(format_as_typed(level))
    return level_to_label(level)


def read_run(
    path: Path | str, model: type[AgreementModel] | str | None = None, *, code: CodeFiles = None
) -> AgreementModel:
    """Replay the run in a file and return the finished model, so that you can examine its state.

    The file may be of unknown origin. The function therefore runs only the code of accord and of the given model.

    Parameters
    ----------
    path
        The file.
    model
        The model's class, or "file.py:Class". It is needed only if the model is not part of accord.
    code
        One or several Python files with the classes and functions that the run got as objects. You need them if these
        come from a script or a notebook, have changed, or have not run on this machine.

    Raises
    ------
    InputError
        If the file is not a run file, if its scenario has been changed, or if its model is not part of accord and
        `model` is missing. Also if a file that the run read has changed, and the run file has no copy of it.

    Warns
    -----
    VersionWarning
        If code or versions have changed since the file was written. The warning names the changes. It also says whether
        the run ended as recorded. If not, it names the properties that differ.
    """
    path = Path(path)
    run, files = _load_file(path)

    if model is None and ":" in run.model:  # the names of accord's own models have no colon
        address = make_address_absolute(run.model, path.parent)
        raise InputError(
            f"{path} needs the code of {address}, which is not part of accord; {way_out(address)}"
        )
    import_trusted_parts({name: dict(part) for name, part in run.parts.items()}, path.parent)
    model_class = load_model(model or run.model)
    register_code(path.parent, code)

    # The model may have lost a parameter that the recorded run had. Any other unknown name is an error.
    removed = run.made_by.factors.keys() - keep_known_parameters(model_class, run.made_by.factors)
    run.scenario = {name: value for name, value in run.scenario.items() if name not in removed}
    migrate_run_settings(model_class.Scenario, run.revision, run.scenario, run.made_by.factors, files)
    scenario = _rebuild_scenario(model_class, run, files, path.parent)
    if not _has_scheduler(model_class):
        raise InputError(
            f"{path}: {get_public_name(model_class)} has no schedule, because no scheduler orders its events",
            "use another model",
        )

    # `made_by` has the settings, the code and the versions when the file was written. `identity` has those of today.
    identity = files.restore_original_paths(_build_identity(model_class, scenario, run.seed))
    made_by = run.made_by.model_dump()
    difference = describe_identity_difference(made_by, identity)
    if difference:
        raise InputError(f"{path} cannot be replayed: {difference}", "shrink the run again")
    properties = [promise.name for promise in model_class.properties]
    if run.until not in (None, *properties):
        raise UnknownNameError("property", run.until, properties)

    choices = tuple(line.choice for line in run.choices)
    schedule = Schedule(choices, run.prompt, run.until, written=True, cut=run.cut)
    with kept_in(run.answers):  # language models take their answers from the file
        replayed = model_class(scenario, rng=Seed(run.seed, run.replicate), schedule=schedule)
    highest_party = max((max(line.party, line.sender or 0) for line in run.choices), default=0)
    if highest_party >= replayed.party_setup.parties:
        raise InputError(
            f"{path} is not a valid run file: its choices name party {highest_party}, but the parties have the "
            f"numbers 0 to {replayed.party_setup.parties - 1}"
        )
    replay_and_compare_run(replayed.run, str(path), then=made_by, now=identity, recorded=lambda: run.verdict)
    if made_by["code"].get("accord") != identity["code"]["accord"]:
        warn_of_skipped_events(replayed, str(path))
    return replayed


def _rebuild_scenario(
    model_class: type[AgreementModel], run: RunFile, files: StoredFiles, folder: Path
) -> Any:
    """Return the scenario of a run file in a folder, with the user's classes and the copies of changed files."""
    loader = ClassLoader({"classes": run.classes}, folder)
    settings = dict(files.replace_changed_files_by_copies(run.scenario))
    fields_with_classes = {field for given_class in loader.classes for field in given_class.levels}
    for field in fields_with_classes & settings.keys():
        # a run is recorded like a sweep in which each factor has one level, whose index is 0
        (recorded,) = run.made_by.factors[field]
        settings[field] = loader.rebuild_level(model_class, field, 0, settings[field], recorded)
    return model_class.Scenario(**settings)


def _load_file(path: Path) -> tuple[RunFile, StoredFiles]:
    """Return the checked content of a run file, and its copies of the user's files.

    The copies and the networks are unpacked into a temporary folder.
    """
    try:
        if path.stat().st_size > _MAX_BYTES:
            raise InputError(
                f"{path} has more than {_MAX_BYTES:.2g} bytes, the limit for run files", "use a smaller one"
            )
        content = json.loads(read_text(path))
        if not isinstance(content, dict) or "format" not in content:
            raise ValueError("the key 'format' is missing")
        if content["format"] not in range(1, FORMAT + 1):
            raise InputError(
                f"{path} has format {content['format']!r:.80}, and this version of accord reads the formats 1 "
                f"to {FORMAT}",
                "use the version that wrote it",
            )
        run = RunFile.model_validate(with_absolute_paths(content, path.parent))
        if not all(map(is_answer, run.answers.values())):
            raise ValueError("an answer lacks its text or its tokens")
        files = _unpack_files_and_networks(run)
    except FileNotFoundError:
        raise InputError(f"there is no file {path}; accord shrink writes run files") from None
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(map(str, first["loc"]))
        raise InputError(f"{path} is not a run file: {where}: {first['msg']}".replace("\n", " ")) from None
    except InputError:  # it is also a ValueError, but already has its final message
        raise
    except (OSError, ValueError, TypeError, RecursionError) as error:
        raise InputError(f"{path} is not a run file ({error}); accord shrink writes run files") from None
    return run, files


def _unpack_files_and_networks(run: RunFile) -> StoredFiles:
    """Write the copies of files and networks to the temporary folder, and return the user's files."""
    folder = _get_temporary_folder() if run.files else Path()  # create the folder only if it is needed
    files = StoredFiles.of(folder, run.made_by.factors)
    files.store({name: b64decode(text, validate=True) for name, text in run.files.items()})
    for name, text in run.networks.items():
        (_get_temporary_folder() / name).write_bytes(b64decode(text, validate=True))
        stored.search_in(_get_temporary_folder())  # scenarios now find the networks in this folder
    return files


def _has_scheduler(model_class: type[AgreementModel]) -> TypeGuard[type[MessageModel]]:
    return hasattr(model_class, "simulation")


@cache
def _get_temporary_folder() -> Path:
    """Return a folder for the files of runs. It exists until this process ends, because models can be run again."""
    folder = Path(mkdtemp(prefix="accord-"))
    atexit.register(rmtree, folder, ignore_errors=True)
    return folder


def _build_identity(model: type[AgreementModel], scenario: Scenario, seed: int) -> Any:
    """Return everything that determines a run, except its replicate number and its schedule, as plain JSON values."""
    factors = {field: [getattr(scenario, field)] for field in type(scenario).model_fields}
    plan = Plan.of(model, factors, 1, seed, ())  # a sweep with one replicate that records no details
    return json.loads(json.dumps(plan.identity()))
