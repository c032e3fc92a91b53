"""The citation of accord comes from CITATION.cff, which is part of the package."""

import re
import tomllib
from pathlib import Path

import accord
import pytest
from accord.analysis.reports import citation as module
from accord.analysis.reports.citation import format_bibtex, format_citation

ROOT = Path(accord.__file__).resolve().parent


def test_it_names_the_version_and_the_year() -> None:
    text = (ROOT / "CITATION.cff").read_text(encoding="utf-8")
    (year,) = re.findall(r"^date-released: (\d{4})-\d\d-\d\d$", text, re.MULTILINE)
    assert format_citation() == (
        f'accord maintainers, "accord: agent-based models of agreement", version {accord.__version__} ({year}).'
    )
    assert "  author = {{accord maintainers}},\n" in format_bibtex()


def test_an_address_is_part_of_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    text = (ROOT / "CITATION.cff").read_text(encoding="utf-8")
    (tmp_path / "CITATION.cff").write_text(f'{text}url: "https://accord.example.org"\n')
    monkeypatch.setattr(module, "_FILE", tmp_path / "CITATION.cff")
    assert format_citation().endswith("), https://accord.example.org.")
    assert "  url = {https://accord.example.org}\n}" in format_bibtex()


def test_the_file_is_part_of_the_package() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    assert "CITATION.cff" in project["tool"]["setuptools"]["package-data"]["accord"]
