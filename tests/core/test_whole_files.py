"""Files are written completely or not at all."""

from pathlib import Path
from typing import Any

import pytest
from accord.core.whole_files import write_file_atomically


def test_a_file_is_written_whole_or_not_at_all(tmp_path: Path) -> None:
    path = tmp_path / "file"
    write_file_atomically(path, lambda file: file.write(b"old"))

    def fail(file: Any) -> None:
        file.write(b"half")
        raise OSError("broken off")

    with pytest.raises(OSError, match="broken off"):
        write_file_atomically(path, fail)
    assert path.read_bytes() == b"old"
    assert [each.name for each in tmp_path.iterdir()] == ["file"]
