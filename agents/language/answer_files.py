"""Answers as files in the subfolder `answers` of a folder.

A record is one line: the checksum of the request, the checksum of the record, and the answer as JSON. A new record is a
file of its own, ``KEY.txt``. It appears in one step, and only if it does not exist, so the first answer wins between
processes. `pack` moves these lines to the file ``packed.txt``. Damage to one line does not affect the others.

No record is ever deleted, because an answer can cost money and cannot be repeated. `pack` moves damaged records, and
second answers to a request, to files with names such as ``set-aside-3fa9….txt``. accord does not read these files.
"""

import json
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import cached_property, lru_cache
from hashlib import sha256
from logging import getLogger
from pathlib import Path
from typing import IO, Any, Final
from uuid import uuid4

from ...core.errors import InputError
from ...core.file_locks import wait_for_lock
from ...core.files_in_use import retry_while_in_use
from ...core.shell import format_shell_command

__all__ = [
    "ANSWERS",
    "EDITION",
    "INVALID",
    "PACKED",
    "PROMPT_SET",
    "Answer",
    "AnswerFiles",
    "content_of",
    "is_answer",
]

Answer = dict[str, Any]
"""The record of one answer."""

ANSWERS: Final = "answers"
PACKED: Final = "packed.txt"
PROMPT_SET: Final = "prompt_set"
"""The key of an answer that names its set of prompts."""
EDITION: Final = "edition"
"""The key that all answers have in records whose default is the third set of prompts."""
INVALID: Final = "invalid"
"""The key that marks an answer as invalid whatever its text, because it was cut off or the server rejected it.

If a recorded answer was cut off but lacks this mark, its text decides, so that its run repeats.
"""
_KEY_LENGTH: Final = 64  # hexadecimal digits in the checksum of a request, with which each record begins
_SINGLE_FILE_NAME: Final = re.compile(r"[0-9a-f]{64}\.txt")  # the name of a file with a single record
_SET_ASIDE_FILE_NAME: Final = re.compile(r"set-aside-[0-9a-f]{16}\.txt")

_LOG = getLogger(__name__)


def is_answer(answer: object) -> bool:
    """Return whether data of unknown origin has the entries that runs read from an answer."""
    return (
        isinstance(answer, dict) and isinstance(answer.get("text"), str) and type(answer.get("tokens")) is int
    )


class AnswerFiles:
    """The answers in a folder. Several processes can read and add answers at the same time.

    `folder` has the subfolder `answers`, or will get it. The answers in the folder `shared` have priority over new
    ones. The parts of a sweep agree through it on one answer to each request.
    """

    def __init__(self, folder: Path, shared: Path | None = None) -> None:
        self.path = folder.absolute() / ANSWERS
        self._shared = None if shared is None else AnswerFiles(shared)

    def __str__(self) -> str:
        return str(self.path)

    @cached_property
    def edition(self) -> int:
        """The number of the default set of prompts. New answers do not change it."""
        # accord has had three default sets of prompts, and the edition says which of them applied. A record has
        # edition 1 if it names no set of prompts, 3 if it says so, and otherwise 2. The folder has the lowest edition
        # of its intact records.
        prompt_set_key = f'"{PROMPT_SET}":'.encode()
        third_edition_mark = f'"{EDITION}": 3'.encode()
        edition = 3 if self._shared is None else self._shared.edition
        # The packed file is read again at the end, because another process can pack in the meantime.
        for name in [PACKED, *self._list_file_names(_SINGLE_FILE_NAME), PACKED]:
            with suppress(FileNotFoundError), self._get_path(name).open("rb") as file:
                for line in file:
                    if prompt_set_key not in line:
                        line_edition = 1
                    elif third_edition_mark in line:
                        line_edition = 3
                    else:
                        line_edition = 2
                    if line_edition < edition and _parse_answer(line) is not None:
                        edition = line_edition
        return edition

    def find(self, key: str) -> Answer | None:
        """Return the answer to the request with this checksum, or None. Raise InputError if its record is damaged."""
        answer = self._find_in_own_folder(key)
        if answer is None and self._shared is not None:
            shared_answer = self._shared.find(key)
            if shared_answer is not None:
                return self._add(key, shared_answer)
        return answer

    def add(self, key: str, answer: Answer) -> Answer:
        """Record an answer, unless the request has one already. Return the answer that counts."""
        if self._shared is not None:
            answer = self._shared.add(key, answer)
        return self._add(key, answer)

    def lines(self) -> Iterator[tuple[str, bytes | None]]:
        """Yield the name of the file and the line of each record; None instead of a damaged line."""
        return ((name, line) for name, _, line in self._read_records())

    def intact(self) -> Iterator[tuple[str, bytes]]:
        """Yield the checksum of each request that has an intact record, and the line of the record that counts."""
        seen = set()
        for _, line in self.lines():
            if line is None:
                continue
            key = line[:_KEY_LENGTH].decode()
            if key not in seen:
                seen.add(key)
                yield key, line

    def pack(self, others: Iterable[AnswerFiles] = ()) -> int:
        """Write all intact records to one file, also those of other folders, and return their number.

        Damaged records, and other answers to the same request, are set aside. Only one process may pack a folder at a
        time.
        """
        single_names = self._list_file_names(_SINGLE_FILE_NAME)
        others = list(others)
        records = (record for folder in (self, *others) for record in folder._read_records())
        content_by_key: dict[bytes, int] = {}  # for each request, the hash of its first intact answer
        unused_records = []

        with self._open_draft() as file:
            for _, stored, line in records:
                if line is None:  # the record is damaged
                    unused_records.append(_ensure_line_end(stored))
                    continue
                key = line[:_KEY_LENGTH]
                if key not in content_by_key:
                    content_by_key[key] = content_of(line)
                    file.write(line)
                elif content_by_key[key] != content_of(line):  # a second, different answer to the request
                    unused_records.append(_ensure_line_end(stored))

            if unused_records:
                aside_file = self._set_aside(b"".join(unused_records))
                _LOG.warning("%s keeps the records of answers that are damaged or not used", aside_file)
            for other in others:  # their folders can be deleted after a merge
                for name in other._list_file_names(_SET_ASIDE_FILE_NAME):
                    self._set_aside(other._get_path(name).read_bytes())

            draft = _sync_and_close_file(file)
            retry_while_in_use(draft.replace, self._get_path(PACKED))

        for name in single_names:
            retry_while_in_use(self._get_path(name).unlink, missing_ok=True)
        return len(content_by_key)

    def _read_records(self) -> Iterator[tuple[str, bytes, bytes | None]]:
        """Yield the name of the file, the stored bytes and the line of each record; None instead of a damaged line."""
        for name in [PACKED, *self._list_file_names(_SINGLE_FILE_NAME)]:
            with suppress(FileNotFoundError), self._get_path(name).open("rb") as file:
                stored_records: Iterable[bytes] = file if name == PACKED else [file.read()]
                for stored in stored_records:
                    is_in_right_file = name == PACKED or stored.startswith(name[:_KEY_LENGTH].encode())
                    is_intact = is_in_right_file and _parse_answer(stored) is not None
                    yield name, stored, _restore_line_end(stored) if is_intact else None

    def _set_aside(self, content: bytes) -> Path:
        """Write records that accord does not use to a file. Its name is their checksum, so nothing is lost."""
        path = self._get_path(f"set-aside-{sha256(content).hexdigest()[:16]}.txt")
        with self._open_draft() as file:
            file.write(content)
            draft = _sync_and_close_file(file)
            retry_while_in_use(draft.replace, path)
        return path

    @contextmanager
    def _open_draft(self) -> Iterator[IO[bytes]]:
        """Open a new file. It is deleted after the block, unless it has got another name."""
        draft = self._get_path(f"{uuid4().hex}.tmp")
        self.path.mkdir(parents=True, exist_ok=True)
        try:
            with draft.open("xb") as file:
                yield file
        finally:
            retry_while_in_use(draft.unlink, missing_ok=True)

    def _list_file_names(self, pattern: re.Pattern[str]) -> list[str]:
        return sorted(path.name for path in self.path.glob("*.txt") if pattern.fullmatch(path.name))

    def _get_path(self, name: str) -> Path:
        """Return the path of a file. Raise InputError if the file or its folder is a symbolic link."""
        for path in (self.path, self.path / name):
            if path.is_symlink():
                raise InputError(f"{path} is a link, which accord does not follow", "replace it by a copy")
        return self.path / name

    def _find_in_own_folder(self, key: str) -> Answer | None:
        """Return the answer in this folder, without the shared one. Raise InputError if its record is damaged."""
        # Another process can be packing. It writes the packed file before it deletes the single files, so reading in
        # the opposite order misses no record. If both files have one, the packed record is older and has priority.
        record = None
        with suppress(FileNotFoundError):
            record = f"{key}.txt", self._get_path(f"{key}.txt").read_bytes()
        with suppress(FileNotFoundError), self._get_path(PACKED).open("rb") as file:
            status = os.fstat(file.fileno())
            positions = _get_cached_positions(
                self.path / PACKED, status.st_ino, status.st_mtime_ns, status.st_size
            )
            if not positions:  # this version of the packed file has not been indexed yet
                positions.update(_index_lines(file))
            if key in positions:
                file.seek(positions[key])
                record = PACKED, file.readline()
        if record is None:
            return None

        file_name, line = record
        answer = _parse_answer(line) if line.startswith(key.encode()) else None
        if answer is None:
            raise InputError(
                f"the answer {key[:12]} in {self.path / file_name} is damaged",
                f"restore the file, or ask again with "
                f"{format_shell_command('accord', 'resume', self.path.parent)}",
            )
        return answer

    def _add(self, key: str, answer: Answer) -> Answer:
        """Write an answer to this folder, unless it has one for the request. Return the answer that counts."""
        earlier = self._find_in_own_folder(key)
        if earlier is not None:
            return earlier

        single = self._get_path(f"{key}.txt")
        with self._open_draft() as file:
            file.write(_format_line(key, answer))
            draft = _sync_and_close_file(file)
            try:
                os.link(draft, single)  # unlike a rename, this never replaces the answer of another process
            except FileExistsError:
                pass
            except OSError:  # exFAT, FAT32 and some network drives have no hard links
                with wait_for_lock(self._get_path(".lock")):
                    if not single.exists():
                        retry_while_in_use(draft.replace, single)
        # If another process was faster, the folder now has its answer instead of ours.
        return self._find_in_own_folder(key) or answer


def _sync_and_close_file(file: IO[bytes]) -> Path:
    """Write a file to the disk, close it, and return its path. Windows cannot rename an open file."""
    file.flush()
    os.fsync(file.fileno())
    file.close()
    return Path(file.name)


@lru_cache(maxsize=8)
def _get_cached_positions(*_state: object) -> dict[str, int]:
    """Return the cached positions of the lines in one version of a packed file, which the arguments identify.

    The dict is empty at first. The caller fills it from the file that it has opened, and later calls return it filled.
    """
    return {}


def _index_lines(lines: Iterable[bytes]) -> dict[str, int]:
    """Return the position of each line in a file, by the checksum of its request."""
    positions = {}
    position = 0
    for line in lines:
        positions[line[:_KEY_LENGTH].decode(errors="replace")] = position
        position += len(line)
    return positions


def _format_line(key: str, answer: Answer) -> bytes:
    text = json.dumps(answer)
    return f"{key} {sha256((key + text).encode()).hexdigest()} {text}\n".encode()


def _ensure_line_end(line: bytes) -> bytes:
    return line if line.endswith(b"\n") else line + b"\n"


def _restore_line_end(line: bytes) -> bytes:
    """Return a line as accord wrote it. Git for Windows converts line ends; inside a record, JSON has escaped them."""
    return line[:-2] + b"\n" if line.endswith(b"\r\n") else line


def content_of(line: bytes) -> int:
    """Return a number that differs between intact records if runs read different answers from them."""
    _, _, answer_json = line.split(b" ", 2)
    answer = json.loads(answer_json)
    return hash((answer["text"], answer["tokens"], str(answer.get("outcome")), bool(answer.get(INVALID))))


def _parse_answer(line: bytes) -> Answer | None:
    """Return the answer in a line; None if the line is damaged."""
    with suppress(ValueError, RecursionError):
        key, checksum, text = _restore_line_end(line).decode("ascii").split(" ", 2)
        answer_json, line_end = text[:-1], text[-1:]
        has_right_checksum = sha256((key + answer_json).encode()).hexdigest() == checksum
        if len(key) == _KEY_LENGTH and has_right_checksum and line_end == "\n":
            answer = json.loads(answer_json)
            return answer if is_answer(answer) else None
    return None
