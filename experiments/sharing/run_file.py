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
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from shutil import rmtree
from tempfile import mkdtemp
from typing import TYPE_CHECKING, Annotated, Any, Literal, TypeGuard

from pydantic import BaseModel, ConfigDict, Field, ValidationError, model_validator

from ...agents.language.answer_files import is_answer
from ...agents.language.records import kept_in
from ...core.errors import InputError, UnknownNameError
from ...core.parameters import Parameters, get_public_name, has_own_code
from ...core.typed_text import format_as_typed
from ...models.agreement import AgreementModel
from ...models.files import text as decoded
from ...models.messages.simulation import START, TIMER, Choice, Coin
from ...models.messages.trace import Schedule, spelled
from ...models.networks import stored
from ...models.networks.wrappers import list_given_networks
from ...models.parties.table_parts import FromFrame, find_table_parts
from ...models.scenario import Scenario
from ...models.seeds import Seed
from ..designs.levels import level_to_label, make_repr_stable
from ..designs.plan import Plan
from ..folders.identities import describe_identity_difference
from ..folders.links import check_destination
from ..folders.writing import write_file_atomically
from ..user_code.class_loading import ClassLoader, CodeFiles, register_code
from ..user_code.given_classes import collect_given_classes
from ..user_code.loading import get_model_address, load_model, make_address_absolute, relative, way_out
from ..user_code.own_parts import collect_part_origins, import_trusted_parts
from ..user_code.stored_files import (
    StoredFiles,
    collect_file_checksums,
    contents,
    with_absolute_paths,
    with_relative_paths,
)
from .replaying import replay_and_compare_run

if TYPE_CHECKING:
    from ...models.messages.base import MessageModel

__all__ = ["read_run", "run_text", "write_run"]

_LARGEST = 2**30  # bytes; a run file has copies of the user's files and networks
# the formats of run files; earlier versions can only read the first ones
_PLAIN = 1
_WITH_FILES = 2
_WITH_PARTS = 3
_WITH_ANSWERS = 4


def write_run(model: AgreementModel, path: Path | str) -> Path:
    """Write a run and its schedule to a file. A run without a schedule gets a schedule of all its events.

    Raises
    ------
    InputError
        If the model has no scheduler, or if the file is in a results folder with links.
    """
    check_destination(Path(path))
    schedule = getattr(model, "schedule", None) or Schedule.of(model)
    scenario = model.scenario
    made_by = _identity(type(model), scenario, model.seed.number)

    copies = {
        path: b64encode(content).decode()
        for path, content in contents(collect_file_checksums(made_by["factors"])).items()
    }
    tables = [part.frame for part in find_table_parts(scenario) if isinstance(part, FromFrame)]
    networks = stored.serialise_networks([*list_given_networks(scenario), *tables])
    parts = collect_part_origins(made_by["factors"], Path(path).parent)
    levels = {field: [getattr(scenario, field)] for field in scenario.collect_given_parameters()}
    classes = []
    for given_class, source in collect_given_classes(None, levels):
        classes.append(given_class.to_json(Path(path).parent))
        source.remember()

    answers = model.recorded_answers
    without_answers = _WITH_FILES if copies or networks else _PLAIN
    if parts:
        without_answers = _WITH_PARTS
    levels_as_text = {field: _format_level(getattr(scenario, field)) for field in type(scenario).model_fields}
    head: dict[str, Any] = {
        "format": _WITH_ANSWERS if answers else without_answers,
        "model": relative(get_model_address(type(model)), Path(path).parent),
        "scenario": levels_as_text,
        "seed": model.seed.number,
        "replicate": model.seed.replicate,
        "verdict": {name: judgement.status.value for name, judgement in model.verdict.items()},
        "made_by": made_by,
    }
    encoded_networks = {name: b64encode(content).decode() for name, content in networks.items()}
    optional = {"parts": parts, "classes": classes, "files": copies, "networks": encoded_networks}
    head |= {key: entries for key, entries in optional.items() if entries}
    head |= {"until": schedule.until, "prompt": schedule.prompt, "cut": schedule.cut}

    choices = [_choice_to_json(choice, schedule.written) for choice in schedule.choices]
    path = Path(path)
    head = with_relative_paths(head, path.parent) | ({"answers": answers} if answers else {})
    text = run_text({**head, "choices": choices})
    path.parent.mkdir(parents=True, exist_ok=True)
    write_file_atomically(path, lambda file: file.write(text.encode()))
    return path


def _format_level(level: Any) -> Any:
    """Return the label of a level. The parts of the user keep their tuples."""
    if isinstance(level, Parameters) and has_own_code(level):
        return make_repr_stable(format_as_typed(level))
    return level_to_label(level)


def run_text(content: Mapping[str, Any]) -> str:
    """Return the text of a run file. Each choice has its own line, so that people can edit the schedule."""
    head = {key: value for key, value in content.items() if key != "choices"}
    choices = ",\n  ".join(map(json.dumps, content["choices"]))
    return json.dumps(head, indent=1).removesuffix("\n}") + f',\n "choices": [\n  {choices}\n ]\n}}\n'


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
    try:
        if path.stat().st_size > _LARGEST:
            raise InputError(
                f"{path} has more than {_LARGEST:.2g} bytes, the limit for run files; use a smaller one"
            )
        content = json.loads(decoded(path))
        if not isinstance(content, dict) or "format" not in content:
            raise ValueError("the key 'format' is missing")
        if content["format"] not in (_PLAIN, _WITH_FILES, _WITH_PARTS, _WITH_ANSWERS):
            raise InputError(
                f"{path} has format {content['format']!r:.80}, and this version of accord reads the formats {_PLAIN} "
                f"to {_WITH_ANSWERS}; use the version that wrote it"
            )
        run = _File.model_validate(with_absolute_paths(content, path.parent))
        if not all(map(is_answer, run.answers.values())):
            raise ValueError("an answer lacks its text or its tokens")
        files = StoredFiles.of(_temporary_folder() if run.files else Path(), run.made_by.factors)
        files.store({name: b64decode(text, validate=True) for name, text in run.files.items()})
        for name, text in run.networks.items():
            (_temporary_folder() / name).write_bytes(b64decode(text, validate=True))
            stored.search_in(_temporary_folder())
    except FileNotFoundError:
        raise InputError(f"there is no file {path}; accord shrink writes run files") from None
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(map(str, first["loc"]))
        raise InputError(f"{path} is not a run file: {where}: {first['msg']}".replace("\n", " ")) from None
    except InputError:
        raise
    except (OSError, ValueError, TypeError, RecursionError) as error:
        raise InputError(f"{path} is not a run file ({error}); accord shrink writes run files") from None

    if model is None and ":" in run.model:
        named = make_address_absolute(run.model, path.parent)
        raise InputError(f"{path} needs the code of {named}, which is not part of accord; {way_out(named)}")
    import_trusted_parts({name: dict(part) for name, part in run.parts.items()}, path.parent)
    kind = load_model(model or run.model)
    register_code(path.parent, code)
    loader = ClassLoader({"classes": run.classes}, path.parent)
    settings = dict(files.replace_changed_files_by_copies(run.scenario))
    for field in {field for given_class in loader.classes for field in given_class.levels} & settings.keys():
        (recorded,) = run.made_by.factors[field]
        settings[field] = loader.rebuild_level(kind, field, 0, settings[field], recorded)
    scenario = kind.Scenario(**settings)
    if not _has_scheduler(kind):
        raise InputError(
            f"{path}: {get_public_name(kind)} has no schedule, because no scheduler orders its events; "
            "use another model"
        )

    identity = files.restore_original_paths(_identity(kind, scenario, run.seed))
    made_by = run.made_by.model_dump()
    changed = describe_identity_difference(made_by, identity)
    if changed:
        raise InputError(f"{path} cannot be replayed: {changed}; shrink the run again")
    properties = [promise.name for promise in kind.properties]
    if run.until not in (None, *properties):
        raise UnknownNameError("property", run.until, properties)

    choices = tuple(listed.choice for listed in run.choices)
    schedule = Schedule(choices, run.prompt, run.until, written=True, cut=run.cut)
    with kept_in(run.answers):
        replayed = kind(scenario, rng=Seed(run.seed, run.replicate), schedule=schedule)
    beyond = max((max(listed.party, listed.sender or 0) for listed in run.choices), default=0)
    if beyond >= replayed.party_setup.parties:
        raise InputError(
            f"{path} is not a valid run file: its choices name party {beyond}, but the parties have the numbers 0 to "
            f"{replayed.party_setup.parties - 1}"
        )
    return replay_and_compare_run(replayed.run, str(path), made_by, identity, lambda: run.verdict)


def _has_scheduler(kind: type[AgreementModel]) -> TypeGuard[type["MessageModel"]]:
    return hasattr(kind, "simulation")


@cache
def _temporary_folder() -> Path:
    """Return a folder for the files of runs. It exists until this process ends, because models can be run again."""
    folder = Path(mkdtemp(prefix="accord-"))
    atexit.register(rmtree, folder, ignore_errors=True)
    return folder


def _identity(model: type[AgreementModel], scenario: Scenario, seed: int) -> Any:
    """Return everything that determines a run, except its replicate number and its schedule, as plain JSON values."""
    factors = {field: [getattr(scenario, field)] for field in type(scenario).model_fields}
    return json.loads(json.dumps(Plan.of(model, factors, 1, seed, ()).identity()))


def _choice_to_json(choice: Choice | Coin, written: bool) -> dict[str, Any]:
    """Return a choice of a schedule as plain JSON values."""
    form = str if written else spelled
    if isinstance(choice, Coin):
        return {"party": choice.node, "event": "coin", "what": form(choice.key), "value": form(choice.value)}
    kind = {START: "start", TIMER: "timer"}.get(choice.sender, "message")
    line: dict[str, Any] = {"time": choice.time, "party": choice.node, "event": kind}
    if kind == "message":
        line["from"] = choice.sender
    if kind != "start":
        line["what"] = form(choice.what)
    return line


class _Listed(BaseModel):
    """One choice of the schedule in a run file."""

    model_config = ConfigDict(extra="forbid", strict=True, allow_inf_nan=False)

    time: float = Field(0.0, ge=0)
    party: int = Field(ge=0)
    event: Literal["start", "timer", "message", "coin"]
    sender: int | None = Field(None, alias="from", ge=0)
    what: str | None = None
    value: str | None = None

    @model_validator(mode="after")
    def _whole(self) -> "_Listed":
        present = {name for name in ("sender", "what", "value") if getattr(self, name) is not None}
        wanted = {"start": set(), "timer": {"what"}, "message": {"sender", "what"}, "coin": {"what", "value"}}
        if present != wanted[self.event]:
            needs = ", ".join(["party", *sorted(wanted[self.event])]).replace("sender", "from")
            raise ValueError(f"a {self.event} must have exactly these keys, besides event and time: {needs}")
        return self

    @property
    def choice(self) -> Choice | Coin:
        if self.event == "coin":
            return Coin(self.party, self.what, self.value)
        sender = {"start": START, "timer": TIMER}.get(self.event, self.sender)
        return Choice(self.party, sender, self.what or spelled(None), self.time)  # type: ignore[arg-type]


class _Origin(BaseModel):
    """The settings, code and versions that determine a run."""

    model_config = ConfigDict(extra="allow", strict=True)

    factors: dict[str, Any]
    code: dict[str, str | None]
    versions: dict[str, str]


class _Part(BaseModel):
    """The address of a class in the user's own file, and the checksums of its code."""

    model_config = ConfigDict(extra="forbid", strict=True)

    address: str
    source: dict[str, str]


class _File(BaseModel):
    """The content of a run file."""

    model_config = ConfigDict(extra="forbid", strict=True)

    format: int
    model: str
    scenario: dict[str, Any]
    seed: int = Field(ge=0)
    replicate: int = Field(ge=0)
    verdict: dict[str, str]
    made_by: _Origin
    parts: dict[str, _Part] = {}
    classes: list[dict[str, Any]] = []
    files: dict[str, str] = {}
    networks: dict[Annotated[str, Field(pattern=r"^[0-9a-f]{64}\.npz$")], str] = {}
    answers: dict[str, dict[str, Any]] = {}
    until: str | None
    prompt: bool
    cut: bool
    choices: list[_Listed]
