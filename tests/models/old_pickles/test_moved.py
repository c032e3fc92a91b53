"""pickle finds the classes of former modules, without an import hook."""

import pickle
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import accord
import pytest
from accord.models.old_pickles.moved import MOVED, Padding


@pytest.mark.parametrize(("former", "present"), MOVED.items())
def test_a_former_module_gives_the_present_classes(former, present):
    assert not Path(accord.models.__file__).parent.joinpath(*former.split(".")).with_suffix(".py").exists()
    module = import_module(f"accord.models.{present}")
    names = [
        name
        for name, value in vars(module).items()
        if isinstance(value, type) and value.__module__ == module.__name__
    ]
    assert names
    for name in names:
        assert pickle.loads(f"caccord.models.{former}\n{name}\n.".encode()) is getattr(module, name)


def test_a_new_process_loads_a_moved_class_without_a_hook_and_not_before_it_is_needed():
    program = r"""
import pickle, sys
import accord.models
assert not any(hasattr(module, "expit") for name, module in [*sys.modules.items()] if "mesa_model." in name)
assert "mesa" not in sys.modules
assert pickle.loads(b"caccord.models.mesa_model.society\nSociety\n.") is accord.Society
assert not [hook for hook in sys.meta_path if type(hook).__module__.startswith("accord")]
"""
    subprocess.run([sys.executable, "-W", "error", "-c", program], check=True)


def test_the_first_import_of_accord_can_be_that_of_a_pickle():
    program = r"import pickle; pickle.loads(b'caccord.models.mesa_model.says\nSays\n.')"
    subprocess.run([sys.executable, "-W", "error", "-c", program], check=True)


@pytest.mark.parametrize(
    "name", ["dissemination.own_servers.forging\nForger", "price_ledger.trial\ntry_plain_lies"]
)
def test_pickle_finds_what_a_run_of_own_servers_once_contained(name):
    assert pickle.loads(f"caccord.models.{name}\n.".encode()) is Padding


def test_pickle_finds_a_column_in_its_former_module():
    assert pickle.loads(b"caccord.models.records\nColumn\n.") is accord.models.Column
