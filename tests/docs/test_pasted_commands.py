"""Documented commands mean the same in bash, an interactive zsh, PowerShell and cmd.exe.

The texts of `--help` are checked through docs/commands.md, and docstrings through the reference pages.
"""

import json
import re
import tomllib
from collections.abc import Iterator

import pytest
from accord.experiments.sharing import bundle_texts

from .outputs import ROOT

BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
INLINE = re.compile(r"(`+)(.+?)\1", re.DOTALL)
COMMAND = re.compile(r"([A-Z_]+=\S+ )?(\S+/)?(accord|make|pip|pytest|python3?|uv) |--?[a-z][a-z-]* |'[\w.]+=")
QUOTED = re.compile(r'"[^"$`%!]*"')  # some shells expand these characters even in double quotes
PLAIN = re.compile(r"(?![A-Z_]+=|export )[\w =:./+…-]*")
COMMENT_OR_CONTINUATION = re.compile(r"(^|\s)#|[\\^`]$")


def read_pages() -> Iterator[tuple[str, str]]:
    """Yield the name and the Markdown of each text for users."""
    for page in sorted({*ROOT.glob("*.md"), *ROOT.glob("[!.]*/README.md"), *ROOT.glob("docs/**/*.md")}):
        yield page.relative_to(ROOT).as_posix(), page.read_text(encoding="utf-8")
    for notebook in ROOT.glob("docs/*.ipynb"):
        for cell in json.loads(notebook.read_bytes())["cells"]:
            if cell["cell_type"] == "markdown":
                yield notebook.name, "".join(cell["source"])

    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    yield "pyproject.toml", project["readme"]["text"]
    for name, template in vars(bundle_texts).items():
        if name.isupper() and isinstance(template, str):
            yield name, re.sub(r"\{.*?\}", "GAP", template)


def find_commands(page: str) -> Iterator[tuple[str, bool]]:
    """Yield each command of a page, and whether it is marked for one kind of system."""
    for block in BLOCK.finditer(page):
        language, code = block.groups()
        introduction = page[: block.start()].rstrip().rpartition("\n\n")[2]
        is_marked = language == "bat" or "Linux or macOS" in introduction
        if language == "console":
            yield code.splitlines()[0].removeprefix("$ "), is_marked
        elif language in ("", "bash", "sh", "shell", "bat") and "#SBATCH" not in code:
            yield from ((line, is_marked) for line in code.splitlines())

    prose = BLOCK.sub("", page)
    prose = re.sub(r"(?m)^`accord \w+ \[OPTIONS\].*|^- `--[^`]*`:", "", prose)  # the syntax of commands
    for paragraph in re.split(r"\n\n|\n- ", prose):
        for _, code in INLINE.findall(paragraph):
            if COMMAND.match(code):
                yield code.replace("\n", " "), "Linux or macOS" in paragraph


def find_fragile_commands(page: str) -> Iterator[str]:
    for command, is_marked in find_commands(page):
        unquoted = QUOTED.sub("", command)
        if COMMENT_OR_CONTINUATION.search(unquoted) or not (is_marked or PLAIN.fullmatch(unquoted)):
            yield command


def test_all_commands_can_be_pasted():
    pages = list(read_pages())
    assert len([command for _, page in pages for command in find_commands(page)]) > 300
    assert [(name, command) for name, page in pages for command in find_fragile_commands(page)] == []


def test_examples_in_the_help_of_options_have_double_quotes():
    page = (ROOT / "docs/commands.md").read_text(encoding="utf-8")
    meanings = re.findall(r"(?m)^- `[^`]*`:(.*)", page)
    assert len(meanings) > 100
    assert [text for text in meanings if re.search(r"""\s'|"|\w,\w|\w\(""", QUOTED.sub("", text))] == []


@pytest.mark.parametrize(
    "page",
    [
        "```\nmake run  # install\n```",
        "On Linux or macOS:\n\n```bash\n# install\n```",
        "```console\n$ accord sweep market \\\n  --seed 1\n```",
        "```bash\nexport NAME=1\n```",
        '```bash\naccord run cost --where "`network.n` > 2"\n```',
        "Run `pip install '.[fast]'`.",
        "Run `accord explore ben-or(coin=zero)`.",
        "Add `--inputs 0,1`.",
    ],
)
def test_a_fragile_command_is_found(page):
    assert len(list(find_fragile_commands(page))) == 1
