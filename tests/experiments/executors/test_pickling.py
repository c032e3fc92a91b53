"""Pickles for workers contain cached functions and properties that a worker cannot import."""

import os
import pickle
import random
from functools import cached_property, lru_cache

from accord.core.pickling import Pickler
from accord.experiments.executors.module_state import ModuleState
from accord.experiments.user_code.provenance import fingerprint_accord_code


def test_a_cached_function_can_call_itself() -> None:
    @lru_cache(maxsize=50, typed=True)
    def fibonacci(n: int) -> int:
        return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)

    copy = pickle.loads(Pickler().dumps(fibonacci))
    assert copy(30) == 832_040
    assert copy.cache_info().misses == 31
    assert copy.cache_parameters() == {"maxsize": 50, "typed": True}
    assert fibonacci.cache_info().misses == 0


def test_a_cached_function_of_a_library_is_imported() -> None:
    assert pickle.loads(Pickler().dumps(fingerprint_accord_code)) is fingerprint_accord_code


def test_a_class_can_have_a_cached_property() -> None:
    class Flat:
        @cached_property
        def rooms(self) -> list[int]:
            return [3]

    flat = pickle.loads(Pickler().dumps(Flat))()
    assert flat.rooms == [3]
    assert flat.rooms is flat.rooms


def test_a_level_keeps_the_global_generator() -> None:
    generator = vars(random)["_inst"]
    assert pickle.loads(Pickler().dumps([generator]))[0] is generator


def test_copied_functions_keep_the_name_of_their_file():
    def make_inner():
        return lambda: 1

    copy = pickle.loads(Pickler().dumps(make_inner))
    assert copy.__code__.co_filename == copy().__code__.co_filename == __file__


def test_the_environment_variables_of_copied_code_are_found(monkeypatch):
    monkeypatch.setenv("PAUSE", "3")
    assert "PAUSE" in ModuleState.of([lambda: os.getenv("PAUSE")], 1000).variables
