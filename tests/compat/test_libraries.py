"""The released functions treat every installed package as a library."""

import sys
from types import ModuleType

import mesa
import pytest


@pytest.mark.parametrize(("file", "is_local"), [("/study/town.py", True), ("/site-packages/town.py", False)])
def test_only_a_local_model_belongs_to_the_user(old, monkeypatch, file, is_local):
    town = ModuleType("town")
    vars(town).update(__file__=file, mesa=mesa)
    monkeypatch.setitem(sys.modules, "town", town)
    modules = old("experiments.user_code.user_modules")

    assert modules.is_users(town) == is_local
    assert modules.is_users_file("town", file) == is_local
    assert old("core.named_objects").is_library("town") != is_local
