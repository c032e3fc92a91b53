"""Docstrings become Markdown without a change of their meaning."""

import pytest
from accord.docs.generate.docstrings import inline, markdown, table


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a*b*c and 2 * d", r"a\*b\*c and 2 * d"),
        ("a *promise* and **bold**", "a *promise* and **bold**"),
        ("``a*b`` and `<name>` but <name> for $5", r"`a*b` and `<name>` but \<name> for \$5"),
        ("as in\n  [2]_.", "as in [2]."),
        ("doi:10.1016/0022(83)9.", "[doi:10.1016/0022(83)9](https://doi.org/10.1016/0022%2883%299)."),
    ],
)
def test_prose_keeps_its_signs(text: str, expected: str) -> None:
    assert inline(text) == expected


def test_a_bar_in_a_cell_begins_no_column() -> None:
    assert table("A, B", [("int | None", "x")]).splitlines()[-1] == r"| int \| None | x |"


def test_all_parts_of_a_docstring_are_converted() -> None:
    docstring = """Summary.

    **Rule.** It is a
    - b. There are two cases:
    - the first
      case.
    - the second.
    **Cost.** An example::

        x = 1

        y = 2

    Parameters
    ----------
    n : int
        Number of
        parties.

    References
    ----------
    .. [1] A title,
       1983.

    Examples
    --------
    >>> 1 + 1
    2
    """
    assert markdown(docstring).split("\n\n") == [
        "Summary.",
        "**Rule.** It is a - b. There are two cases:\n- the first case.\n- the second.",
        "**Cost.** An example:",
        "```text\nx = 1",
        "y = 2\n```",
        "**Parameters**",
        "- `n` (int): Number of parties.",
        "**References**",
        "- [1] A title, 1983.",
        "**Examples**",
        "```pycon\n>>> 1 + 1\n2\n```",
    ]
