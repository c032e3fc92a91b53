"""Old import paths lead to the current modules, also in pickles."""

import pickle
import sys
from importlib import import_module
from subprocess import run

import accord
import pytest
from accord.agents.opinions.rules.w_msr import WMSR
from accord.analysis.reports.catalogue_entries import KINDS, load_catalogue
from accord.compat.moved import MOVED, current_name


@pytest.fixture
def forgotten() -> object:
    """Remove old paths from `sys.modules`, so that the next import looks them up again."""
    before = dict(sys.modules)
    for name in [each for each in sys.modules if each.startswith("accord.") and current_name(each) != each]:
        del sys.modules[name]
    yield
    sys.modules.update(before)


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_path_leads_to_the_current_module(old: str, new: str, forgotten: object) -> None:
    new = current_name(f"accord.{new}")  # a module can move more than once
    with pytest.warns(DeprecationWarning, match="import it from there") as told:
        found = import_module(f"accord.{old}")
    assert str(told[-1].message) == f"accord.{old} is now {new}; import it from there"
    assert found is sys.modules[new]
    assert found.__name__ == found.__spec__.name == new


def test_a_moved_package_is_not_loaded_twice(forgotten: object) -> None:
    with pytest.warns(DeprecationWarning, match="is now"):
        from accord.agents.rules.w_msr import WMSR as OLD
    assert OLD is WMSR


def test_a_merged_package_has_its_old_modules_and_names(forgotten: object) -> None:
    vars(accord.analysis).pop("predictions", None)
    with pytest.warns(DeprecationWarning, match="is now"):
        old = accord.analysis.predictions
    with pytest.warns(DeprecationWarning, match="is now"):
        from accord.analysis.predictions.mining import double_spend
    assert old.prediction is import_module("accord.analysis.subjects").prediction
    assert double_spend is import_module("accord.analysis.subjects.chains").double_spend


def test_renamed_entries_keep_their_old_names() -> None:
    renamed = [(kind, *names) for kind in KINDS for names in load_catalogue(kind).synonyms.items()]
    assert ("figure", "efficiency", "negotiation-welfare") in renamed
    for kind, old, new in renamed:
        entries = load_catalogue(kind)
        assert old in entries
        assert old not in list(entries)
        assert entries[old] is entries.get(old) is entries[new]
        if kind != "network":  # these synonyms were never the names of files
            assert getattr(entries.file(old), old.replace("-", "_")) is entries[new]
        assert accord.show(f"{kind}:{old}") == accord.show(f"{kind}:{new}")


def test_pickles_of_earlier_versions_open(forgotten: object) -> None:
    old = pickle.dumps(WMSR(f=2), protocol=0).replace(b"accord.agents.opinions.rules", b"accord.agents.rules")
    with pytest.warns(DeprecationWarning, match="is now"):
        assert pickle.loads(old) == WMSR(f=2)


@pytest.mark.heavy
def test_an_old_path_can_be_run_as_a_program() -> None:
    """The module has relative imports, which start from its new folder."""
    command = [sys.executable, "-W", "ignore", "-m", "accord.experiments.column_page"]
    assert run(command, capture_output=True, text=True, check=True).stdout.startswith("# Columns")


def test_other_names_are_left_alone() -> None:
    assert current_name("accord.core.errors") == "accord.core.errors"
    assert current_name("accord.agents") == "accord.agents"
    assert current_name("numpy.linalg") == "numpy.linalg"
    with (
        pytest.raises(ModuleNotFoundError, match=r"accord\.agents\.opinions\.rules\.nothing"),
        pytest.warns(),
    ):
        import_module("accord.agents.rules.nothing")
