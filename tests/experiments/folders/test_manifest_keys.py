"""The declared keys are those of the manifests that all releases have written."""

import json
import tarfile
from pathlib import Path
from typing import Any

import pytest
from accord import sweep
from accord.experiments.folders.manifest_keys import Identity, Manifest, PlanDescription, Session

TESTS = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def released() -> list[dict[str, Any]]:
    manifests = []
    for path in TESTS.rglob("*.tar.xz"):
        with tarfile.open(path) as archive:
            files = (file for file in archive if Path(file.name).name == "manifest.json")
            manifests += [json.load(archive.extractfile(file)) for file in files]
    return manifests


def list_entries(manifest: dict[str, Any]) -> list[tuple[Any, dict[str, Any]]]:
    entries = [(Manifest, manifest), (Identity, manifest["identity"]), (PlanDescription, manifest["plan"])]
    return entries + [(Session, session) for session in manifest["sessions"]]


def list_wrong_keys(manifest: dict[str, Any]) -> set[str]:
    """Return the keys that are not declared, or required but absent."""
    wrong = set()
    for kind, entry in list_entries(manifest):
        wrong |= entry.keys() - kind.__annotations__.keys() - {"checksum"}
        wrong |= kind.__required_keys__ - entry.keys()
    return wrong


def read_minor_version(manifest: dict[str, Any]) -> int:
    """Return 12 if 0.12.0 was the last release that wrote to a folder."""
    return int(manifest["sessions"][-1]["versions"]["accord"].split(".")[1])


def test_the_folders_of_all_releases_have_the_declared_keys(released) -> None:
    assert set(map(read_minor_version, released)) >= set(range(1, 14))
    assert set().union(*map(list_wrong_keys, released)) == set()


def test_a_new_folder_has_the_declared_keys() -> None:
    factors = {"traitors": 1, "conduct": ["honest", "bluff"], "deadline": 5}
    result = sweep("negotiation", factors, control={"conduct": "honest"}, replicates=2, seed=1)
    assert list_wrong_keys(result.manifest) == set()
