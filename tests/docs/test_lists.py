"""Lists and counts of names in the documentation are those of the code."""

import re
import tomllib
from collections.abc import Callable, Iterable
from pathlib import Path

import accord
import pytest
from accord.__main__ import app
from accord.analysis.reports.catalogue_entries import load_catalogue
from accord.core.cautions import CautionKind
from accord.experiments.designs.sampling import METHODS
from accord.models.declarations import Feature
from typer.main import get_command

ROOT = Path(accord.__file__).resolve().parent
PAGES = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", ROOT / "CHANGELOG.md", *ROOT.glob("docs/*.md")]
PAGES += ROOT.glob("docs/studies/*.md")
PAGES += [ROOT / layer / "README.md" for layer in ("agents", "models", "experiments", "analysis")]
MODELS = load_catalogue("model")
EXTRAS = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]
COMMANDS = get_command(app).commands
NAME = r"`([\w-]+)"


def text(page: str) -> str:
    return (ROOT / "docs" / page).read_text()


def rows(page: str, header: str) -> list[list[str]]:
    """Return the cells of all tables on a page whose header begins with the given cells."""
    tables = re.findall(rf"^\| {re.escape(header)} \|.*\n\|-.*\n((?:\|.*\n)+)", text(page), re.MULTILINE)
    assert tables, f"{page} has no table that begins with {header}"
    return [line[1:-1].split("|") for table in tables for line in table.splitlines()]


def kind(name: str) -> Callable[[], set[str]]:
    return lambda: {*load_catalogue(name)}


def having(name: str, parameter: str) -> set[str]:
    entries = load_catalogue(name).items()
    return {key for key, each in entries if parameter in getattr(each, "Scenario", each).model_fields}


def folders(*layers: str) -> Callable[[], set[str]]:
    return lambda: {file.parent.name for layer in layers for file in (ROOT / layer).glob("*/__init__.py")}


SHARED = ("deals", "files", "networks", "openings", "parties", "placements", "spreadsheets")

# page, header of the table, names in its first column
TABLES: list[tuple[str, str, Callable[[], Iterable[str]]]] = [
    ("install.md", "Extra", lambda: EXTRAS),
    ("control.md", "`controller`", kind("controller")),
    ("cautions.md", "Kind", lambda: map(str, CautionKind)),
    ("designs.md", "Design", lambda: ["grid", "paired", *METHODS]),
    ("../agents/README.md", "Folder", folders("agents")),
    ("../models/README.md", "Folder", lambda: folders("models")() - {*SHARED, "catalogue", "mesa_bridge"}),
    ("../experiments/README.md", "Folder", folders("experiments")),
    ("../analysis/README.md", "Folder", folders("analysis")),
]

# page, pattern of the passages with the names, pattern of a name, the names
PASSAGES: list[tuple[str, str, str, Callable[[], Iterable[str]]]] = [
    (
        "contents.md",
        r"(?s).*",
        r"\]\(([\w-]+)\.md\)",
        lambda: {page.stem for page in ROOT.glob("docs/*.md")} - {"README", "contents"},
    ),
    (
        "adversaries.md",
        r"(?s)The\s+models (.*?) have\s+no\s+traitors",
        NAME,
        lambda: {
            name
            for name, each in MODELS.items()
            if not {"traitors", "liars", "attack"} & {*each.Scenario.model_fields}
        },
    ),
    ("results.md", r"(?m)^`accord run .*", r"accord run ([\w-]+)", kind("study")),
    ("people.md", r"These models take no table.*", NAME, lambda: {*MODELS} - having("model", "parties")),
    (
        "reputation.md",
        r"(?s)one of the institutions.*?\.",
        NAME,
        lambda: [name for name, each in load_catalogue("institution").items() if each.respects_refusals],
    ),
    ("../models/README.md", r"(?s)All subjects may use.*?\.", NAME, lambda: SHARED),
    ("own-parts.md", r"(?s)`has` lists(.*?)\.", NAME, lambda: map(str, Feature)),
]

# the word before a name in the text of any page, and the names that can follow it
WORDS: dict[str, Callable[[], Iterable[str]]] = {
    **{
        f"{name} `": kind(name)
        for name in (
            "study",
            "measure",
            "figure",
            "tactic",
            "trader",
            "conduct",
            "domain",
            "protocol",
            "channel",
        )
    },
    "extra `": lambda: EXTRAS,
    "`accord ": lambda: COMMANDS,
    "`accord run ": kind("study"),
}


@pytest.mark.parametrize(("page", "header", "names"), TABLES, ids=[" ".join(each[:2]) for each in TABLES])
def test_a_table_has_all_names(page: str, header: str, names: Callable[[], Iterable[str]]) -> None:
    assert {name for row in rows(page, header) for name in re.findall(NAME, row[0])} == {*names()}


@pytest.mark.parametrize(("page", "passage", "name", "names"), PASSAGES, ids=[each[0] for each in PASSAGES])
def test_a_passage_has_all_names(
    page: str, passage: str, name: str, names: Callable[[], Iterable[str]]
) -> None:
    assert {*re.findall(name, "\n".join(re.findall(passage, text(page))), re.MULTILINE)} == {*names()}


@pytest.mark.parametrize("word", WORDS)
def test_names_in_the_text_exist(word: str) -> None:
    known, before = {*WORDS[word]()}, word.replace(" ", r"\s+")
    named = [
        (page.name, name)
        for page in PAGES
        for name in re.findall(rf"(?<![\w-]){before}([a-z][a-z-]*)[`( ]", page.read_text())
    ]
    assert named
    assert [each for each in named if each[1] not in known] == []


def test_each_command_is_explained() -> None:
    manual = "\n".join(page.read_text() for page in ROOT.glob("docs/*.md") if page.name != "upgrading.md")
    assert [name for name in COMMANDS if f"accord {name}" not in manual] == []


def test_counts_of_whole_catalogues_are_current() -> None:
    """A page counts a whole catalogue with digits, as in "25 models", and a part of one with a word."""
    wholes = {"models": MODELS, "studies": load_catalogue("study"), "tactics": load_catalogue("tactic")}
    for page in PAGES:
        for count, plural in re.findall(rf"\b(\d+)\s+({'|'.join(wholes)})\b", page.read_text()):
            assert int(count) == len(wholes[plural]), f"{page.name}: {count} {plural}"


def test_the_folders_with_a_role_are_complete() -> None:
    for role, _, places in rows("../CONTRIBUTING.md", "File"):
        files = [
            file for layer in ("agents", "models") for file in (ROOT / layer).glob(f"*/{role.strip(' `')}")
        ]
        assert {file.parent.relative_to(ROOT).as_posix() for file in files} <= {
            *re.findall(r"`([\w/]+)`", places)
        }


def test_links_lead_to_headings_that_exist() -> None:
    for page in PAGES:
        for file, anchor in re.findall(r"\]\((?!http)([^)#]*)#([^)]+)\)", page.read_text()):
            headings = re.findall(r"(?m)^#+ (.*)", (page.parent / (file or page.name)).read_text())
            anchors = {re.sub(r"[^\w -]", "", each.lower()).replace(" ", "-") for each in headings}
            assert anchor in anchors, f"{page.name} links to {file}#{anchor}"
