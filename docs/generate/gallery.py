"""The index of the gallery, docs/results.md: the question, answer and figure of each page in docs/studies."""

import re
from pathlib import Path

PAGES = Path(__file__).parents[1] / "studies"
START = re.compile(r"# (?P<question>.+)\n\n(?P<answer>(?:.+\n)+)\n!\[(?P<alt>.+)\]\(\.\./(?P<figure>.+)\)\n")
HEAD = """# Gallery of results

<!-- Written by `make generate` from the pages in docs/studies. -->

A *study* runs a model with many settings to answer a question. Each heading is the command that runs a study, and
writes its tables and figures to `results/NAME/report.md`. Add `--small` for a quick version, `--out FOLDER` for
another folder, and `--workers N` for parallel processes. `accord show NAME` prints the design. Each question links to
a page with the reasons and limits of the answer. [Terms](terms.md) defines words such as *traitor*, *safety* and
*inconclusive*.
"""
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


def gallery() -> str:
    """Return the text of the index."""
    parts = [HEAD]
    for group, names in GROUPS.items():
        parts.append(f"## {group}\n")
        for name in names.split():
            page = START.match((PAGES / f"{name}.md").read_text(encoding="utf-8"))
            if page is None:
                raise ValueError(f"docs/studies/{name}.md must begin with a title, a paragraph and a figure")
            parts.append(
                f"### `accord run {name}`\n\n**[{page['question']}](studies/{name}.md)**\n\n{page['answer']}\n"
                f'<img src="{page["figure"]}" width="420" alt="{page["alt"]}">\n'
            )
    return "\n".join(parts)
