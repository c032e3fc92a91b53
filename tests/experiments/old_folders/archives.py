"""The archives with folders that releases of accord wrote. Their names have the version or the commit."""

import tarfile
from pathlib import Path


def unpack_archive(archive: Path | str, place: Path = Path()) -> None:
    """Unpack an archive. One in this folder needs only the middle of its name, such as "0100_rows"."""
    if isinstance(archive, str):
        archive = Path(__file__).with_name(f"released_{archive}.tar.xz")
    with tarfile.open(archive) as files:
        files.extractall(place)
