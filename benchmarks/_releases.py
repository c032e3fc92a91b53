"""Folders from which a process imports one version of accord. This needs Git, and Linux or macOS."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

__all__ = ["RELEASE", "check_out_both_versions"]

ROOT = Path(__file__).parents[1]
RELEASE = "0.14.0"
COMMIT = "3814923e"


@contextmanager
def check_out_both_versions() -> Iterator[tuple[Path, Path]]:
    """Yield two temporary folders with the package `accord`: as it is now, and as the previous release had it."""
    with TemporaryDirectory() as present_name, TemporaryDirectory() as earlier_name:
        present, earlier = Path(present_name), Path(earlier_name)
        (present / "accord").symlink_to(ROOT)
        archive = subprocess.check_output(["git", "archive", "--prefix=accord/", COMMIT], cwd=ROOT)
        subprocess.run(["tar", "-x"], input=archive, cwd=earlier, check=True)
        yield present, earlier
