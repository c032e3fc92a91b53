"""Fixtures for the tests of released names."""

import warnings
from importlib import import_module

import pytest
from accord.compat.moved import current_name


@pytest.fixture
def old():
    """Give a function that imports a module by a released path, without `accord`. Old names do not warn."""
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        yield lambda path: import_module(current_name(f"accord.{path}"))
