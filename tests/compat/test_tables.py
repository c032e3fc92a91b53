"""Every entry in the tables of released names leads somewhere, and its code is loaded only on use."""

import inspect
import re
import subprocess
import sys
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name

import accord
import cloudpickle
import pytest
from accord.compat import LAYERS
from accord.compat.entries import Alias, Arguments, Keywords, Removed, Wrapper

ENTRIES = [
    (f"accord.{module}", name, entry)
    for layer in LAYERS
    for module, names in import_module(f"accord.compat.tables.{layer}").NAMES.items()
    for name, entry in names.items()
]


def entries(is_wanted):
    wanted = [(module, name, entry) for module, name, entry in ENTRIES if is_wanted(name, entry)]
    assert wanted
    return pytest.mark.parametrize(
        ("module", "name", "entry"), wanted, ids=[f"{module}:{name}" for module, name, _ in wanted]
    )


@entries(lambda name, entry: "." not in name and isinstance(entry, Alias | Wrapper))
def test_an_old_name_imports_with_a_warning(module, name, entry):
    with pytest.warns(DeprecationWarning, match=rf"{module}\.{name} is deprecated; use \S"):
        assert getattr(import_module(module), name) is not None


@entries(lambda name, entry: "." in name and isinstance(entry, Alias))
def test_an_old_member_has_a_successor_in_its_class(module, name, entry):
    owner = resolve_name(f"{module}:{name.partition('.')[0]}")
    sources = "".join(inspect.getsource(base) for base in owner.__mro__ if "accord." in base.__module__)
    assert hasattr(owner, entry.target) or re.search(rf"(self\.|^    ){entry.target}\b", sources, re.M)


@entries(lambda name, entry: isinstance(entry, Keywords))
def test_an_old_keyword_has_a_successor_in_its_function(module, name, entry):
    parameters = inspect.signature(resolve_name(f"{module}:{name}")).parameters
    assert {*entry.renamed, *entry.renamed.values()} <= parameters.keys()


@entries(lambda name, entry: isinstance(entry, Wrapper | Arguments) and entry.code)
def test_a_wrapper_and_the_paths_in_its_advice_exist(module, name, entry):
    for path in (f"accord.compat.wrappers.{entry.code}", *re.findall(r"accord(?:\.\w+)+", entry.successor)):
        assert resolve_name(path) is not None


@entries(lambda name, entry: isinstance(entry, Removed) or (isinstance(entry, Arguments) and not entry.code))
def test_the_upgrading_page_lists_each_removed_name(module, name, entry):
    page = (Path(accord.__file__).parent / "docs/upgrading.md").read_text()
    assert f"| `{module}.{name}" in page.partition("## Old names")[2]


def test_workers_can_receive_the_modules_with_old_names_and_their_functions():
    modules = {import_module(module) for module, _, _ in ENTRIES}
    modules.add(import_module("accord.agents.bargaining.opponents.frequency"))
    things = [
        resolve_name(f"{module}:{name}") for module, name, entry in ENTRIES if isinstance(entry, Keywords)
    ]
    for thing in (*modules, *filter(inspect.isfunction, things)):
        assert cloudpickle.loads(cloudpickle.dumps(thing)) is thing


@pytest.mark.heavy
def test_tables_load_with_their_layer_and_wrappers_on_use():
    program = """
import sys
def loaded(): print(*sorted(name[14:] for name in sys.modules if name.startswith("accord.compat.")), sep=",")
import accord
loaded()
accord.models.Market(rng=1).run().outcome()
loaded()
from accord.analysis.intervals import wilson
loaded()
"""
    command = [sys.executable, "-W", "ignore", "-c", program]
    start, run, old = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
    assert start == "entries,moved,old_names,tables,tables.core"  # the import of accord needs core
    assert "tables.models" in run
    assert "wrappers" not in run
    assert old.partition("wrappers,")[2] == "wrappers.statistics"
