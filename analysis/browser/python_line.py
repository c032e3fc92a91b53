"""The line of Python that repeats the run of a page."""

from keyword import iskeyword
from typing import Any

from ... import models as exported
from ...agents.bargaining.turns import played_by
from ...agents.language.speaker import find_language_model_parts
from ...core.text_form import text_to_value
from ...experiments.designs.own_levels import import_classes_and_rename_levels
from ...experiments.user_code.loading import from_here, get_model_address, load_model
from ...experiments.user_code.own_parts import locate_named_parts
from ...models.mesa_model import add_open_parameters
from .game import Script, has_person
from .playback import Playback
from .site import SITE

__all__ = ["write_python"]


def write_python(playback: Playback) -> str:
    """Return code that repeats a run up to its end, and calls it `model`. Only a game needs a second line.

    Paths are relative to the folder in which the server was started.

    >>> from accord.analysis.browser.address import Address
    >>> write_python(Playback(exported.Averaging, Address("averaging", {"network": "petersen"}, seed=3)))
    "from accord.models import Averaging; model = Averaging(network='petersen', rng=3).run()"
    """
    run = playback.address
    if str(run.at(None)) in SITE.schedules:
        return f"from accord.experiments import read_run; model = read_run({SITE.run_file!r})"

    arguments = [_write_argument(name, text_to_value(text)) for name, text in run.settings.items()]
    # an address omits defaults, but a model would warn of a conduct without a number of traitors
    counts = playback.scenario.find_missing_traitor_counts().values()
    arguments += [f"{count}=0" for count in dict.fromkeys(counts) if count not in run.settings]
    arguments.append(f"rng={run.seed}")
    if run.replicate:
        arguments.append(f"replicate={run.replicate}")

    imports, model_class = _write_class(playback)
    settings = " ".join(run.settings.values())
    if addresses := [*locate_named_parts(settings).values()]:
        load = import_classes_and_rename_levels
        imports += f"; {_write_import(load)}; {load.__name__}({addresses!r})"
    if SITE.results and "#" in settings:  # the folder has the graphs and tables that were made in Python
        imports += f"; from accord import Result; Result.open({str(SITE.results)!r})"
    statement = f"model = {model_class}({', '.join(arguments)}).run()"
    if any(speaker.needs_server for speaker in find_language_model_parts(playback.scenario)):
        statement += "  # asks the language model again, whose answers can differ"
    if has_person(playback.scenario):
        imports += f"; {_write_import(Script)}; {_write_import(played_by)}"
        return f"{imports}\nwith played_by(Script({list(run.moves)!r})): {statement}"
    return f"{imports}; {statement}"


def _write_class(playback: Playback) -> tuple[str, str]:
    """Return the imports and the expression for the class of a run."""
    kind = playback.kind
    if getattr(exported, kind.__name__, None) is kind:
        return f"from accord.models import {kind.__name__}", kind.__name__

    imports = _write_import(load_model)
    loaded = f"load_model({from_here(get_model_address(kind))!r})"
    undeclared = [
        name for name in type(playback.scenario).model_fields if name not in kind.Scenario.model_fields
    ]
    if undeclared:
        imports += f"; {_write_import(add_open_parameters)}"
        loaded = f"add_open_parameters({loaded}, {undeclared!r})"
    return imports, loaded


def _write_import(function: Any) -> str:
    return f"from {function.__module__} import {function.__name__}"


def _write_argument(name: str, value: Any) -> str:
    if name.isidentifier() and not iskeyword(name):
        return f"{name}={value!r}"
    return f"**{{{name!r}: {value!r}}}"
