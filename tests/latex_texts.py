"""Read the parts of a table in LaTeX."""

import re


def remove_comments(latex):
    return re.sub(r"(?m)^%.*\n", "", latex)


def read_comments(latex):
    return " ".join(re.findall(r"(?m)^% (.*)", latex))


def read_note(latex):
    """Return the note of the first table as one line, with plain blanks."""
    note = latex.partition(r"\emph{Note.}")[2].partition(r"\end{table")[0]
    return " ".join(note.replace("~", " ").split())


def read_rows(latex):
    """Return the cells of each line, without the commands for wrapped texts and small details."""
    plain = re.sub(r"\\parbox\[.\]\{[\d.]+em\}\{\\\w+\\strut (.*?)\\strut\}", r"\1", remove_comments(latex))
    plain = re.sub(r"\\smash\{([^&]*)\} ", r"\1 ", plain)
    plain = re.sub(r"\{\\scriptsize ([^&\n]*)\} ", r"\1 ", plain).replace("~", " ")
    lines = [line for line in plain.splitlines() if line.endswith(r" \\") and "multicolumn" not in line]
    return [line.removesuffix(r" \\").split(" & ") for line in lines]
