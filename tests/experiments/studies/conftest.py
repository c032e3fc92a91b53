"""The small version of each study runs once. The tests of the study and of its answer share the result."""

from functools import cache

import pytest
from accord.experiments.studies import studies


@pytest.fixture(scope="session")
def small():
    """Return a function that gives the result of a study's small version. Tests must not change this result."""
    return cache(lambda name: studies[name].at_small_size().run())
