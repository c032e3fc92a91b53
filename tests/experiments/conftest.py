"""Fixtures with the user models in `walks.py`, loaded by the path of the file."""

from pathlib import Path

import pytest
from accord.experiments.user_code.loading import load_model
from accord.models.agreement import AgreementModel

WALKS = Path(__file__).with_name("walks.py")


@pytest.fixture(scope="session")
def walks_file() -> Path:
    """Return the path of the file with the models."""
    return WALKS


@pytest.fixture(scope="session")
def walk() -> type[AgreementModel]:
    """Return a model that simulates each run separately."""
    return load_model(f"{WALKS}:Walk")


@pytest.fixture(scope="session")
def walks() -> type[AgreementModel]:
    """Return the same model with a method that simulates all replicates."""
    return load_model(f"{WALKS}:Walks")
