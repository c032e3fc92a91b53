"""The gallery, docs/results.md: a grid with the figure, question and answer of each study and example."""

import re
from html import escape
from pathlib import Path

PAGES = Path(__file__).parents[1] / "studies"
START = re.compile(
    r"# (?P<question>.+)\n\n(?P<answer>(?:.+\n)+)\n!\[(?P<alt>.+)\]\((?:\.\./)?(?P<figure>.+)\)\n"
)
HEAD = """# Gallery of results

<!-- Written by `make generate` from the pages in docs/studies. -->

A *study* answers a question by running a model with many settings. Open a short answer below, or follow a question to
the page with its reasons and limits. [Terms](terms.md) defines words such as *traitor*, *safety* and *inconclusive*.

The command `accord run NAME` runs a study, and writes its tables and figures to `results/NAME/report.md`. Add
`--small` for a quick version, `--out FOLDER` for another folder, or `--workers N` for parallel processes.
The commands below that have `--workers 2` can take several minutes.
`accord list studies` gives the number of runs of each study, and `accord show NAME` prints its design.
"""
# A table is the only grid that GitHub shows. On the site, docs/site/static/manual.css fits its cells to the window.
COLUMNS = 3
CARD = """<td width="33%" valign="top">

[<img src="{figure}" width="250" class="no-scaled-link" alt="{alt}">]({path})

**[{question}]({path})**

`{command}`

<details><summary>Answer</summary>

{answer}
</details>
</td>"""
GROUPS = {
    "Averaging, quorum voting and Merkle proofs": "mechanisms",
    "Negotiations": "bluffs alternatives stable-wages tournament concession opposition rubinstein double-auction "
    "quota language-models",
    "Markets and exchange": "gode-sunder market-liars reputation deterrence collusion settlement "
    "settlement-networks wealth",
    "Networks, dispatch and treaties": "bargaining-power dispatch treaty",
    "Opinions": "traitors opinion-rules clusters consensus-time voter",
    "Messages": "byzantine-threshold cost gst ben-or flp sparse",
    "Servers": "nemesis replication availability read-quorums merkle truncation",
    "Coordination": "two-generals locks deadlock",
    "Open ledgers": "double-spending selfish-mining stale-blocks sampling shards scaling",
    "Applications of averaging": "optimisers bias gains flocks",
}
# These results come from docs/examples. Each has the page docs/NAME.md, and a command.
EXAMPLES = {
    "Averaging, quorum voting and Merkle proofs": {
        "worth": "python docs/examples/worth.py",
        "stakes": "accord watch docs/examples/stakes.py:Oracle traitors=5 liars=moving",
        "sybils": 'accord watch docs/examples/sybils.py:Poll "network=ring(n=20)" budget=10',
    }
}


def gallery() -> str:
    """Return the text of the index."""
    parts = [HEAD]
    for group, names in GROUPS.items():
        cards = [_write_card(f"studies/{name}.md", _read_command(name)) for name in names.split()]
        cards += [_write_card(f"{name}.md", command) for name, command in EXAMPLES.get(group, {}).items()]
        parts.append(f'## {group}\n\n<table class="gallery">')
        for first in range(0, len(cards), COLUMNS):
            parts += ["<tr>", *cards[first : first + COLUMNS], "</tr>"]
        parts.append("</table>\n")
    return "\n".join(parts)


def _read_command(study: str) -> str:
    """Return the command that the page of a study recommends."""
    page = (PAGES / f"{study}.md").read_text(encoding="utf-8")
    command = re.search(r"^accord run .+", page, re.MULTILINE)
    if command is None:
        raise ValueError(f"docs/studies/{study}.md must show the command that runs the study")
    return command[0]


def _write_card(path: str, command: str) -> str:
    page = START.match((PAGES.parent / path).read_text(encoding="utf-8"))
    if page is None:
        raise ValueError(f"docs/{path} must begin with a title, a paragraph and a figure")
    fields = page.groupdict() | {"alt": escape(page["alt"])}
    return CARD.format(path=path, command=command, **fields)
