"""Copy the examples of the recipes into their page, docs/extending.md: python -m tests.docs.copies.

The `py` block after the comment <!-- copy: PATH --> shows this file without its module docstring. For a new recipe,
write only the comment.
"""

import ast
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RECIPE_PAGE = ROOT / "docs" / "extending.md"
COPY = re.compile(r"^<!-- copy: (?P<path>\S+) -->\n(?:\s*^```py\n(?s:.*?)^```\n)?", re.MULTILINE)


def code_of(file: Path) -> str:
    """Return the text of a Python file without its module docstring."""
    source = file.read_text(encoding="utf-8")
    module = ast.parse(source)
    start = 0 if ast.get_docstring(module) is None else module.body[0].end_lineno
    return "\n".join(source.split("\n")[start:]).strip("\n") + "\n"


def with_copies(text: str, root: Path = ROOT) -> str:
    """Return the text of a page with the present code of the files that it copies."""
    return COPY.sub(
        lambda copy: f"<!-- copy: {copy['path']} -->\n```py\n{code_of(root / copy['path'])}```\n", text
    )


if __name__ == "__main__":
    text = with_copies(RECIPE_PAGE.read_text(encoding="utf-8"))
    RECIPE_PAGE.write_text(text, encoding="utf-8", newline="\n")
