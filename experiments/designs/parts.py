"""Parts: a sweep can be divided into parts that run on several machines, for example as a job array."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Self

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value

__all__ = ["Needed", "Part"]

_FORM: Final = re.compile(r"\s*(\d+)\s*/\s*(\d+)\s*")
_FOLDER: Final = re.compile(r"part-([0-9]+)-of-([0-9]+)")
_ENOUGH: Final = 4  # points for each part, so that all parts take about the same time


@dataclass(frozen=True)
class Part:
    """One of several parts of a sweep, which take about the same time.

    Parts are numbered from 1.

    >>> part = Part.of("3/40")
    >>> str(part), part.folder
    ('3/40', 'part-03-of-40')
    """

    number: int
    of_how_many: int

    @classmethod
    def of(cls, given: Any) -> Self:
        """Return the part that a text such as "3/40" or a pair of numbers describes.

        Raises InputError if the part has another form, or does not exist.
        """
        text = "/".join(map(str, given)) if isinstance(given, list | tuple) else str(given)
        match = _FORM.fullmatch(text)
        if match is None:
            raise InputError(
                f"part={quote_value(text)} is not a part of a sweep", "write the third of 40 parts as 3/40"
            )
        number, total = map(int, match.groups())
        if not 1 <= number <= total:
            raise InputError(
                f"part={text:.80} does not exist", f"use a part from 1/{total} to {total}/{total}"
            )
        return cls(number, total)

    @classmethod
    def in_folder(cls, folder: Path) -> dict[Self, Path]:
        """Return the folders of parts in the folder of a sweep. Other names, such as those of copies, are ignored."""
        found = {}
        for path in sorted(folder.glob("part-*-of-*")):
            match = _FOLDER.fullmatch(path.name)
            part = match and cls(int(match[1]), int(match[2]))
            if part and part.folder == path.name and path.is_dir():
                found[part] = path
        return found

    @property
    def folder(self) -> str:
        """The name of the folder with the part, in the folder of the sweep."""
        return f"part-{self.number:0{len(str(self.of_how_many))}}-of-{self.of_how_many}"

    def runs(self, points: int, replicates: int) -> NDArray[np.bool_]:
        """Return whether each run of a sweep belongs to the part.

        Neighbouring points often take similar times, so they belong to different parts. With few points, neighbouring
        replicates do.
        """
        runs = np.arange(points * replicates)
        units = runs // replicates if points >= _ENOUGH * self.of_how_many else runs
        return np.asarray(units % self.of_how_many == self.number - 1)

    def __str__(self) -> str:
        return f"{self.number}/{self.of_how_many}"


@dataclass(frozen=True)
class Needed:
    """The first replicates of each point, if points need different numbers of them.

    `replicates` has their number by point.
    """

    replicates: tuple[int, ...]

    def runs(self, points: int, replicates: int) -> NDArray[np.bool_]:
        """Return whether each run of a sweep is needed."""
        needed = np.array(self.replicates).reshape(points, 1)
        return (np.arange(replicates) < needed).ravel()
