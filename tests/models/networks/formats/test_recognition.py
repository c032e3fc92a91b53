import gzip
import pickle
from pathlib import Path

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import checked_path, read
from accord.models.networks.formats.recognition import suffix_by_content

PATH = nx.path_graph(3)


@pytest.mark.parametrize(
    ("write", "suffix"),
    [
        (nx.write_graphml, ".graphml"),
        (nx.write_gexf, ".gexf"),
        (nx.write_gml, ".gml"),
        (nx.write_pajek, ".net"),
    ],
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_content_counts_and_not_the_suffix(tmp_path: Path, write, suffix: str, encoding: str) -> None:  # type: ignore[no-untyped-def]
    write(PATH, tmp_path / "right")
    text = (tmp_path / "right").read_text()
    for name in ("wrong.txt", "unknown.save", "out.none", "no suffix (2)"):
        (tmp_path / name).write_bytes(
            gzip.compress(text.encode(encoding)) if "(" in name else text.encode(encoding)
        )
        assert suffix_by_content(tmp_path / name) == suffix
        assert read(str(tmp_path / name)).m == 2


@pytest.mark.parametrize(
    "text",
    [
        "a,b\nb,c\n",
        "dl ann\nann bob\n",
        "graph theory\ntheory graph\n",
        "# graph [\na b\n",
        "* a\n* b\n",
        "",
        "<b> <c>\n",
    ],
)
def test_tables_have_no_such_beginning(tmp_path: Path, text: str) -> None:
    (tmp_path / "a.txt").write_text(text)
    assert suffix_by_content(tmp_path / "a.txt") is None


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (
            b"// a comment\ndigraph club { a -> b }",
            "a Graphviz file (DOT), which accord does not read; read it with",
        ),
        (b"nodedef>name VARCHAR\nann\nedgedef>node1,node2\n", "a GDF file"),
        (b"PAR1\x15\x04", "a Parquet file, which accord does not read; read it with pandas.read_parquet"),
        (nx.to_graph6_bytes(PATH), "a graph6 file"),
        (
            pickle.dumps(PATH),
            "a pickle of Python, which accord does not read; load it in Python and use the object",
        ),
    ],
)
def test_other_formats_are_named_with_the_next_step(tmp_path: Path, content: bytes, told: str) -> None:
    for name in ("links.save", "links.txt"):
        (tmp_path / name).write_bytes(content)
        with pytest.raises(InputError) as error:
            checked_path(str(tmp_path / name))
        assert told in str(error.value)


def test_the_suffix_of_lgl_files_is_enough(tmp_path: Path) -> None:
    (tmp_path / "a.lgl").write_text("# ann\nbob 2\n# bob\ncy 1\n")
    with pytest.raises(
        InputError, match="does not read LGL files; write the graph with igraph as NCOL or GraphML"
    ):
        checked_path(str(tmp_path / "a.lgl"))


def test_the_nodes_of_a_tgf_file_are_not_read_as_edges(tmp_path: Path) -> None:
    (tmp_path / "a.tgf").write_text("1 Ann\n2 Bob\n#\n1 2\n")
    with pytest.raises(InputError, match="does not read TGF files"):
        checked_path(str(tmp_path / "a.tgf"))
