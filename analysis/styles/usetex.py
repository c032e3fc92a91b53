r"""Texts for matplotlib's setting `text.usetex`, with which LaTeX typesets a figure.

LaTeX drops the rest of a line after %, stops at & and #, and prints other signs in place of <, > and |. Such signs are
therefore escaped. But a user of this setting may also write LaTeX on purpose, as in ``$\beta$``, ``\emph{no} tax`` or
``5\% tax``. This markup stays, so a text that was escaped once does not change again.
"""

import re
from collections.abc import Iterable

__all__ = ["escape_for_usetex", "join_markup", "lacks_latex_letters"]

_ESCAPES = {
    **{sign: f"\\{sign}" for sign in "%&#$_{}"},
    "\\": r"{\textbackslash}",
    "~": r"{\textasciitilde}",
    "^": r"{\textasciicircum}",
    "<": r"{\textless}",
    ">": r"{\textgreater}",
    "|": r"{\textbar}",
    "\N{ZERO WIDTH SPACE}": "",
}
_SIGNS_OF_MARKUP = "{}~_"  # beside a command, they keep their meaning in LaTeX, as in \ref{fig_1}
_ANY_FORMULA = r"\$(?:\\.|[^$\\\n])+\$"
# Dollar signs can also be money, as in "$5 or $50", "5$ or 50$" and "price ($) and cost ($)".
_CLEAR_FORMULA = (
    rf"(?!\$[\s)\]/,;]){_ANY_FORMULA}(?<![\s(]\$)(?!\d)"  # its dollar signs cling to its content
    rf"|(?!\$[\d)\]/,;])(?=\$[^$\n]*[\\^=]){_ANY_FORMULA}"  # or it has a sign of mathematics
)
_OTHER_MARKUP = (
    r"\\\(.*?\\\)|\\ensuremath\{(?:[^{}]|\{[^{}]*\})*\}"  # other ways to write a formula
    r"|\{\\text[a-z]+\}|\\[%&#$_{}\\,;:! '`\"^~=.-]"  # escaped signs, spaces and accents
    # After a letter or a drive, a backslash belongs to a name, as in in\out or C:\data, unless an argument follows.
    r"|(?<![A-Za-z])(?<![A-Z]:)\\[A-Za-z]+|(?<![A-Z]:)\\[A-Za-z]+(?=\{)"
)
_COMMAND = re.compile(r"\\[^%&#$_{}]")  # markup that is more than an escaped sign
# Without further packages, LaTeX knows most Latin letters and some punctuation.
_UNKNOWN_LETTER = re.compile(
    r"[^\n -~\xa0-\u017e\u200b\u2010-\u2014\u2018\u2019“”†‡•…‰€←↑→↓\u2212]|[«»ÐÞðþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲų]"
)


def escape_for_usetex(text: str, *, is_markup: bool = False) -> str:
    r"""Return a text that LaTeX prints as it was meant. With `is_markup`, it is known to be written for LaTeX.

    >>> print(escape_for_usetex(r"5% tax & 7\% subsidy at $\beta_1$, for $5"))
    5\% tax \& 7\% subsidy at $\beta_1$, for \$5
    """
    if r"\begin{" in text:  # an environment, such as a table, gives the signs their own meanings
        return text

    formula = _ANY_FORMULA if is_markup else _CLEAR_FORMULA
    pieces = re.split(f"({formula}|{_OTHER_MARKUP})", text)  # plain text and markup alternate
    has_command = any(map(_COMMAND.match, pieces[1::2]))
    kept_signs = _SIGNS_OF_MARKUP if is_markup or has_command else ""
    escapes = {ord(sign): escape for sign, escape in _ESCAPES.items() if sign not in kept_signs}
    pieces[::2] = [plain.translate(escapes) for plain in pieces[::2]]
    pieces[1::2] = [re.sub(r"(?<!\\)([%&#])", r"\\\1", markup) for markup in pieces[1::2]]
    return "".join(pieces)


def lacks_latex_letters(text: str) -> bool:
    """Return whether LaTeX lacks a letter of a text, such as β or 中."""
    return bool(_UNKNOWN_LETTER.search(text))


def join_markup(pieces: Iterable[str]) -> list[str]:
    """Join those pieces of an escaped text that must stay on one line, because LaTeX gets each line alone.

    >>> join_markup(["if ", "$a ", "< ", "b$ ", "holds"])
    ['if ', '$a < b$ ', 'holds']
    """
    joined: list[str] = []
    for piece in pieces:
        if joined and _is_open(joined[-1]):
            joined[-1] += piece
        else:
            joined.append(piece)
    return joined


def _is_open(text: str) -> bool:
    """Return whether a text ends within a formula or within braces."""
    signs = re.sub(r"\\[^()]", "", text)  # escaped signs do not count
    has_open_formula = signs.count("$") % 2 == 1 or signs.count(r"\(") > signs.count(r"\)")
    return has_open_formula or signs.count("{") > signs.count("}")
