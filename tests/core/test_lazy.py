"""Public names: packages list them, load them on first use, and suggest a name after a spelling mistake."""

import pydoc
import subprocess
import sys
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules

import accord
import pytest
from accord.core.lazy import public_names

ROOT = Path(accord.__file__).parent
FOLDERS = "core", "agents", "models", "experiments", "analysis", "commands"
PACKAGES = ["accord"] + [
    ".".join(("accord", *file.relative_to(ROOT).parts[:-1]))
    for folder in FOLDERS
    for file in sorted((ROOT / folder).rglob("__init__.py"))
]
LAZY = [name for name in PACKAGES if "__dir__" in vars(import_module(name))]


def in_a_new_interpreter(code: str) -> str:
    """Return the output of a program in a new process. In this process, other tests have already loaded the modules."""
    return subprocess.run(
        [sys.executable, "-W", "error", "-c", code], capture_output=True, text=True, check=True
    ).stdout.strip()


def test_listing_names_loads_nothing_heavy() -> None:
    code = (
        "import sys, accord\n"
        "listed = [*dir(accord), *dir(accord.agents), *dir(accord.models), *dir(accord.experiments)]\n"
        "assert {'sweep', 'Rule', 'conducts', 'Averaging', 'networks', 'Study'} <= set(listed)\n"
        "print(*{'mesa', 'numpy', 'scipy', 'pandas', 'networkx', 'matplotlib'} & set(sys.modules))"
    )
    assert in_a_new_interpreter(code) == ""


@pytest.mark.heavy
def test_every_subject_can_be_reached_after_import_accord() -> None:
    paths = [name for name in PACKAGES if name.startswith(("accord.agents", "accord.models"))]
    assert in_a_new_interpreter(f"import accord\nprint({', '.join(paths)})")


@pytest.mark.parametrize("package", LAZY)
def test_every_listed_name_can_be_imported(package: str) -> None:
    module = import_module(package)
    assert [name for name in dir(module) if getattr(module, name, None) is None] == []


@pytest.mark.parametrize("package", LAZY)
def test_no_public_name_is_the_name_of_a_module(package: str) -> None:
    # importing the module would replace the public name by the module
    module = import_module(package)
    public = public_names(Path(str(module.__file__)))
    assert not public.keys() & {each.name for each in iter_modules(module.__path__)}


@pytest.mark.parametrize("layer", ["agents", "models"])
def test_editors_know_every_subject(layer: str) -> None:
    text = (ROOT / layer / "__init__.py").read_text()
    subjects = [each.name for each in iter_modules([str(ROOT / layer)]) if each.ispkg]
    assert [name for name in subjects if f"lazy from . import {name} as {name}\n" not in text] == []


def test_dir_lists_public_names_only() -> None:
    assert not {"Any", "TYPE_CHECKING", "attach"} & {
        *dir(accord),
        *dir(accord.agents),
        *dir(accord.models),
    }
    assert "__version__" in dir(accord)


def test_a_misspelt_name_gets_a_suggestion() -> None:
    with pytest.raises(AttributeError, match="no attribute 'Averagin'; did you mean 'Averaging'"):
        accord.models.Averagin  # noqa: B018
    with pytest.raises(AttributeError, match=r"'accord' has no attribute 'xyzzy'$"):
        accord.xyzzy  # noqa: B018


@pytest.mark.heavy
def test_star_imports_give_the_daily_names_and_all_models_without_any_extra() -> None:
    extras = [
        "numba",
        "solara",
        "altair",
        "pypower",
        "dask",
        "distributed",
        "SALib",
        "pettingzoo",
        "gymnasium",
    ]
    code = (
        f"import sys; sys.modules.update(dict.fromkeys({[*extras, 'negmas', 'optuna']}))\n"
        "from accord import *\n"
        "from accord.models import *\n"
        "assert sweep is experiments.sweep and issubclass(InputError, ValueError)\n"
        "print(*sorted(name for name, each in catalogue.models.items() if globals()[each.__name__] is each))"
    )
    assert in_a_new_interpreter(code).split() == [*accord.models.models]


def test_help_lists_the_functions() -> None:
    functions = pydoc.render_doc(accord, renderer=pydoc.plaintext).partition("\nFUNCTIONS\n")[2]
    daily = (
        "sweep",
        "resume",
        "plot",
        "sensitivity",
        "threshold",
        "attack",
        "incentives",
        "fit",
        "environment",
    )
    assert [name for name in daily if f"\n    {name}(" not in f"\n{functions}"] == []


def test_the_public_names_of_the_layers_also_work_at_the_top() -> None:
    from accord import Negotiation, Rule, verify

    assert (Negotiation, Rule, verify) == (
        accord.models.Negotiation,
        accord.agents.Rule,
        accord.experiments.verify,
    )
    with pytest.raises(AttributeError, match="did you mean 'Negotiation'"):
        accord.Negotiaton  # noqa: B018


@pytest.mark.parametrize("guess", ["load", "open", "read"])
def test_a_guess_for_opening_results_names_the_right_way(guess: str) -> None:
    with pytest.raises(AttributeError, match=r"use accord\.Result\.open\(folder\)"):
        getattr(accord, guess)


def test_a_package_and_its_catalogue_have_the_same_name() -> None:
    from accord.agents import conducts

    assert conducts is import_module("accord.agents.conducts")
    assert "crash" in conducts.conducts


def test_a_negotiator_and_a_traitor_have_views_of_their_own() -> None:
    from accord.agents import View, bargaining, conducts

    assert View is conducts.View
    assert bargaining.View is import_module("accord.agents.bargaining.view").View
