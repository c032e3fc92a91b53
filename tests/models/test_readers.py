"""Files of users: readers accept all usual encodings, and report damaged files with an `InputError`."""

import random
import re
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models.bargaining.domains.file import File as Domain
from accord.models.dispatch.cases.file import File as Case
from accord.models.market.valuations.file import File as Valuation

from ..waiting import PATIENCE

BARGAINS = Path(__file__).parent / "bargaining" / "bargains"
MARKET = "trader,side,value\nann,buyer,8\nbob,seller,3\nann,buyer,5.5\ncid,seller,4\n"
UNITS = """
demand = 120
units.old = { a = 0.01, b = 2, low = 0, high = 100 }
units.new = { a = 0.02, b = 1, low = 10, high = 99 }
"""
POWER = (
    "mpc.bus = [1 3 50; 2 1 30 % load\n];\nmpc.gen = [1 0 0 0 0 1 1 1 90 0; 2 0 0 0 0 1 1 1 60 5];\n"
    "mpc.gencost = [2 0 0 3 0.1 2 5 0; 1 0 0 2 0 0 60 90];\nmpc.bus(:, PD) = mpc.bus(:, PD) / 1;\n"
)
PYTHON = (
    'ppc["bus"] = array([[1, 3, 50], [2, 1, 30]])  # load\nppc["gen"] = array([[1,0,0,0,0,1,1,1,90,0]])\n'
    'ppc["gencost"] = array([[2, 0, 0, 4, 0.1, 2, 5, 0]])\n'
)
OWNER = str(BARGAINS / "boat_owner.xml")

SAMPLES: dict[str, tuple[str, Callable[[str], Any]]] = {
    "domain.toml": ((BARGAINS / "flat.toml").read_text(), Domain),
    "domain.xml": (
        (BARGAINS / "boat_domain.xml").read_text(),
        lambda path: Domain(path, [OWNER, OWNER], rounds=10),
    ),
    "profile.xml": (
        (BARGAINS / "boat_captain.xml").read_text(),
        lambda path: Domain(str(BARGAINS / "boat_domain.xml"), [path, OWNER], rounds=10),
    ),
    "market.csv": (MARKET, Valuation),
    "units.toml": (UNITS, Case),
    "case.m": (POWER, Case),
    "case.py": (PYTHON, Case),
}
TOKENS = [
    *"\0\n\t éß<>\"'&=[]{}()%#;,/", "", "\x1b[1m", "</", "/>", "<!--", "<!DOCTYPE", "-1", "0", "1e308", "-1e308",
    "1e-320", "nan", "inf", "9" * 400, "x" * 5_000, "[" * 2_000,
]  # fmt: skip


def damaged(text: str, chance: random.Random) -> str:
    """Replace, remove or repeat some words of a text."""
    parts = re.findall(r"\w+|\s+|[^\w\s]", text)
    for _ in range(chance.choice([1, 1, 2, 5])):
        at = chance.randrange(len(parts))
        parts[at : at + chance.choice([0, 1, 1, 3])] = [
            chance.choice([chance.choice(TOKENS), chance.choice(parts), parts[at] * 3])
        ]
    return "".join(parts)


@pytest.mark.parametrize("name", SAMPLES)
def test_a_damaged_file_is_read_or_refused(name: str, tmp_path: Path) -> None:
    sample, read = SAMPLES[name]
    chance, file = random.Random(name), tmp_path / name  # noqa: S311
    read_at_all = 0
    for number in range(150):
        file.unlink(missing_ok=True)  # to overwrite a file takes longer, because it waits for the disk
        file.write_text(damaged(sample, chance) if number else sample, encoding="utf-8")
        start = time.process_time()
        try:
            read(str(file))
            read_at_all += 1
        except InputError as error:
            message = str(error)
            assert message.isprintable()
            assert len(message) < 600 + len(str(file)), message
        assert time.process_time() - start < PATIENCE
    assert read_at_all > 10


def content(part: Any) -> Any:
    built = part.build()
    return getattr(built, "digest", None) or [built.a.tolist(), built.low.tolist(), built.demand]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize("name", SAMPLES)
def test_files_as_other_systems_save_them(name: str, encoding: str, tmp_path: Path) -> None:
    sample, read = SAMPLES[name]
    sample = sample.replace("ann", "änn").replace("a flat", "ä flat").replace("load", "löad")
    file = tmp_path / name
    file.write_text(sample, encoding="utf-8")
    expected = content(read(str(file)))
    for line_break in ("\r\n", "\r"):
        file.write_bytes(sample.replace("\n", line_break).encode(encoding))
        assert content(read(str(file))) == expected
