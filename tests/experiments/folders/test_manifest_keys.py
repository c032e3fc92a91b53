"""The declared keys are those of the manifests that all releases have written."""

import json
import tarfile
from pathlib import Path
from typing import Any

from accord import sweep
from accord.experiments.folders.manifest_keys import Identity, Manifest, PlanDescription, Session

TESTS = Path(__file__).parents[2]


def list_wrong_keys(manifest: dict[str, Any]) -> set[str]:
    """Return the keys that are not declared, or required but absent."""
    entries = [(Manifest, manifest), (Identity, manifest["identity"]), (PlanDescription, manifest["plan"])]
    entries += [(Session, session) for session in manifest["sessions"]]
    wrong = set()
    for kind, entry in entries:
        wrong |= entry.keys() - kind.__annotations__.keys() - {"checksum"}
        wrong |= kind.__required_keys__ - entry.keys()
    return wrong


def test_the_folders_of_all_releases_have_the_declared_keys() -> None:
    manifests = []
    for path in TESTS.rglob("*.tar.xz"):
        with tarfile.open(path) as archive:
            files = [file for file in archive if Path(file.name).name == "manifest.json"]
            manifests += [json.load(archive.extractfile(file)) for file in files]
    assert len(manifests) > 300
    assert set().union(*map(list_wrong_keys, manifests)) == set()


def test_a_new_folder_has_the_declared_keys() -> None:
    factors = {"traitors": 1, "conduct": ["honest", "bluff"], "deadline": 5}
    result = sweep("negotiation", factors, control={"conduct": "honest"}, replicates=2, seed=1)
    assert list_wrong_keys(result.manifest) == set()
