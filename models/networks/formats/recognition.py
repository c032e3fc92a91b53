"""Recognise the format of a file by its suffix or its beginning.

The suffix can name another format, or none, but the beginnings of some formats are unmistakable. If accord does not
read such a format, the error names it and the next step. `spreadsheets/sources.py` does the same for the formats that
are not special to networks.
"""

import re
from pathlib import Path
from typing import Final

from ....core.errors import InputError
from ...files import read_first_characters, unpacking
from ...spreadsheets import workbook
from ...spreadsheets.sources import refuse_other_formats

__all__ = ["GRAPHS", "TABLES", "suffix_by_content"]

# The module of this folder that reads files with each suffix. It is imported when a file needs it. Files with tables
# may be larger, because their readers need less memory.
GRAPHS: Final = {
    ".graphml": "graphml",
    ".gexf": "gexf",
    ".gml": "gml",
    **dict.fromkeys((".net", ".paj", ".pajek"), "pajek"),
    ".dl": "dl",
    **dict.fromkeys((".json", ".cyjs"), "json_graph"),
}
TABLES: Final = {
    **dict.fromkeys((".csv", ".tsv", ".tab", ".txt", ".dat", ".edgelist", ".edges", ".ncol"), "table"),
    **dict.fromkeys(workbook.SUFFIXES, "table"),
    ".adjlist": "neighbours",
    ".mtx": "matrix_market",
    **dict.fromkeys((".npy", ".npz"), "matrix"),
}

_SIZE: Final = 4096  # bytes at the beginning of a file that are searched
_XML: Final = r"\s*(?:<[?!](?:[^<>]|<[^<>]*>)*>\s*)*<(?:\w+:)?"
_DL_KEYS: Final = "n|nr|nc|nm|nrows?|ncols?|nmat|format|title"
_READ: Final = {
    ".graphml": rf"{_XML}graphml\b",
    ".gexf": rf"{_XML}gexf\b",
    ".gml": r'\s*(?:#.*\n\s*|(?:creator|version|comment)\s+(?:"[^"]*"|\S+)\s+)*graph\s*\[',
    ".net": r"(?:.*\n)*?[ \t]*\*[ \t]*vertices[ \t]+\d",
    # Without an equals sign, "dl n 14" could also be an edge, so a heading of labels or of the data must follow.
    ".dl": rf"(?s)\s*dl[\s,]+(?:(?:{_DL_KEYS})\s*=|(?:{_DL_KEYS}|labels)[\s,].*\b(?:labels|data)\s*:)",
    ".mtx": r"%+\s*MatrixMarket\s",
    ".json": r'\s*\{\s*"[^"\n]*"\s*:',
}
"""The suffixes of formats that accord reads, with the beginnings of such files."""

_ARRAYS: Final = {".npy": rb"\x93NUMPY", ".npz": rb"(?s)PK\x03\x04.{26}[\w.\x80-\xff]{1,100}\.npy"}
"""The same for the formats that are not text."""

_OTHERS: Final = {
    r"\s*(?:(?:#|//).*\n\s*)*(?:strict\s+)?(?:di)?graph\b[^\[\n]*\{": (
        "a Graphviz file (DOT)",
        "read it with networkx.nx_agraph.read_dot and use the graph",
    ),
    r"\s*nodedef\s*>": ("a GDF file", "open it in Gephi and export it as GEXF"),
    r">>(?:graph|sparse)6<<": ("a graph6 file", "read it with networkx.read_graph6 and use the graph"),
    r"MATLAB 5\.0": ("a MATLAB file", "read it with scipy.io.loadmat and use the adjacency matrix"),
    r"LEDA\.GRAPH": ("a LEDA file", "read it with networkx.read_leda and use the graph"),
    r"\*\s*(?:node|tie) data\b": ("a NetDraw file (VNA)", "export it in NetDraw as a Pajek file"),
}
"""The beginnings of other formats, with their names and the next step."""


def suffix_by_content(file: Path) -> str | None:
    """Return the usual suffix of a file's format; None if its beginning names no format.

    Raises InputError if accord does not read the format.
    """
    if file.suffix.lower() == ".lgl":  # its beginning looks like a comment
        raise InputError(
            f"{file}: accord does not read LGL files", "write the graph with igraph as NCOL or GraphML"
        )
    if file.suffix.lower() == ".tgf":  # its list of nodes looks like a list of edges
        raise InputError(f"{file}: accord does not read TGF files", "open it in yEd and save it as GraphML")
    if workbook.is_workbook(file):
        return ".xlsx"
    refuse_other_formats(file)
    first_bytes = unpacking.beginning(file, _SIZE)
    for suffix, signature in _ARRAYS.items():
        if re.match(signature, first_bytes):
            return suffix

    text = read_first_characters(file, _SIZE)
    for pattern, (name, advice) in _OTHERS.items():
        if re.match(pattern, text, re.IGNORECASE):
            raise InputError(f"{file}: this is {name}, which accord does not read", advice)
    return next((suffix for suffix, start in _READ.items() if re.match(start, text, re.IGNORECASE)), None)
