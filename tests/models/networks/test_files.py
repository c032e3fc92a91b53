import bz2
import gzip
import io
import lzma
import os
import unicodedata
import zipfile
from pathlib import Path
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import SUFFIXES, checked_path, digest, read
from accord.models.networks.network import Network
from scipy.sparse import coo_array, csc_array, csr_array, save_npz

KARATE = nx.karate_club_graph()
NAMED = nx.Graph()
NAMED.add_weighted_edges_from([("Ada", "Bjørn", 2.0), ("Bjørn", "Cleo", 0.5)])


def written(folder: Path, name: str, content: str | bytes) -> str:
    file = folder / name
    file.write_bytes(content.encode() if isinstance(content, str) else content)
    return str(file)


# what is right


@pytest.mark.parametrize(
    ("suffix", "write"),
    [
        (".graphml", nx.write_graphml),
        (".gexf", nx.write_gexf),
        (".gml", nx.write_gml),
        (".net", nx.write_pajek),
        (".edgelist", nx.write_weighted_edgelist),
        (".csv", lambda graph, path: nx.to_pandas_edgelist(graph).to_csv(path, index=False)),
        (".npy", lambda graph, path: np.save(path, nx.to_numpy_array(graph))),
        (".npz", lambda graph, path: save_npz(path, nx.to_scipy_sparse_array(graph))),
    ],
)
def test_every_format_gives_karate_back(tmp_path: Path, suffix: str, write: Any) -> None:
    file = tmp_path / f"karate{suffix}"
    write(KARATE, file)
    network = read(str(file))
    assert network == Network.from_networkx(KARATE)
    assert network.labels is None
    assert [note for note in network.notes if not note.startswith("weights from")] == []
    assert network.name == str(file)
    if suffix not in (".npy", ".npz"):
        assert read(str(file), weight=None) == Network.from_networkx(KARATE, weight=None)


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("a.txt", "# friends\n\nAda Bjørn 2\n  Bjørn\tCleo 0.5   # late\n"),
        ("a.edges", "\ufeffAda Bjørn 2.0\r\nBjørn Cleo 5e-1"),
        ("a.csv", "source,target,weight\nAda,Bjørn,2\n\nBjørn,Cleo,.5\n"),
        ("a.csv", '\ufeffweight, target, since, source\n2, "Bjørn", 1999, Ada\n0.5, Cleo, , Bjørn\n'),
        ("a.csv", "from,to,weight\nAda,Bjørn,2\nBjørn,Cleo,0.5\n"),
        (
            "a.gml",
            'graph [ node [ id 0 label "Ada" ] node [ id 1 label "Bjørn" ] node [ id 2 label "Cleo" ]\n'
            " edge [ source 0 target 1 weight 2 ] edge [ source 1 target 2 weight 0.5 ] ]",
        ),
        ("a.net", "*Vertices 3\n1 Ada\n2 Bjørn\n3 Cleo\n*Edges\n1 2 2\n2 3 0.5\n"),
    ],
)
def test_labels_and_weights_are_kept(tmp_path: Path, name: str, content: str) -> None:
    network = read(written(tmp_path, name, content))
    assert network == Network.from_networkx(NAMED)
    assert network.node_labels == ("Ada", "Bjørn", "Cleo")


def test_numbers_as_names(tmp_path: Path) -> None:
    ids = read(written(tmp_path, "ids.txt", "2 1\n0 2\n"))
    assert ids.labels is None
    assert ids.neighbours(2).tolist() == [0, 1]
    gaps = read(written(tmp_path, "gaps.txt", "30 7\n7 100\n"))
    assert gaps.labels == ("7", "30", "100")  # in their order as numbers
    assert gaps.degrees.tolist() == [2, 1, 1]
    codes = read(written(tmp_path, "codes.csv", "source,target\n007,7\n7,NA\n"))
    assert codes.labels == ("007", "7", "NA")  # names, not numbers; and no missing value
    zeros = read(written(tmp_path, "zeros.txt", "8 007\n007 7\n"))
    assert zeros.labels == ("8", "007", "7")


def test_labels_of_graph_formats_come_from_the_attribute(tmp_path: Path) -> None:
    graph = nx.relabel_nodes(NAMED, {"Ada": "n0", "Bjørn": "n1", "Cleo": "n2"})
    nx.set_node_attributes(graph, {"n0": "Ada", "n1": "Bjørn", "n2": "Cleo"}, "label")
    nx.write_graphml(graph, tmp_path / "a.graphml")
    assert read(str(tmp_path / "a.graphml")).labels == ("Ada", "Bjørn", "Cleo")


def test_gml_without_labels(tmp_path: Path) -> None:
    network = read(
        written(tmp_path, "a.gml", "graph [ node [ id 5 ] node [ id 9 ] edge [ source 5 target 9 ] ]")
    )
    assert network.labels == ("5", "9")


def test_weights_by_another_name(tmp_path: Path) -> None:
    csv = written(tmp_path, "a.csv", "source,target,trust\n0,1,3\n")
    assert read(csv).edge_weights is None
    assert read(csv).notes == ("columns not used: trust",)
    assert read(csv, weight="trust").edge_list[2].tolist() == [3]
    graph = nx.Graph()
    graph.add_edge(0, 1, trust=3)
    nx.write_graphml(graph, tmp_path / "a.graphml")
    assert read(str(tmp_path / "a.graphml"), weight="trust").edge_list[2].tolist() == [3]


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("a.txt", "0 1\n1 0\n1 1\n1 2\n"),
        ("a.csv", "source,target\n0,1\n1,0\n1,1\n1,2\n"),
        ("a.net", "*Vertices 3\n1 0\n2 1\n3 2\n*Edges\n1 2\n2 1\n2 2\n2 3\n"),
        (
            "a.gml",
            "graph [ multigraph 1 node [ id 0 ] node [ id 1 ] node [ id 2 ] edge [ source 0 target 1 ] "
            "edge [ source 1 target 0 ] edge [ source 1 target 1 ] edge [ source 1 target 2 ] ]",
        ),
    ],
)
def test_self_loops_and_parallel_edges_are_repaired_and_told(tmp_path: Path, name: str, content: str) -> None:
    network = read(written(tmp_path, name, content))
    assert network.degrees.tolist() == [1, 2, 1]
    assert network.notes == ("1 self-loop dropped", "1 parallel edge merged")


def test_directions_are_those_of_the_file_or_as_asked_for(tmp_path: Path) -> None:
    nx.write_graphml(nx.DiGraph([(0, 1), (1, 2)]), tmp_path / "a.graphml")
    assert read(str(tmp_path / "a.graphml")).directed
    undirected = read(str(tmp_path / "a.graphml"), directed=False)
    assert not undirected.directed
    assert undirected.notes == ("2 directed edges treated as undirected",)
    assert not read(written(tmp_path, "a.csv", "source,target\na,b\n")).directed
    assert read(str(tmp_path / "a.csv"), directed=True).directed


@pytest.mark.parametrize("form", [csr_array, csc_array, coo_array])
def test_sparse_and_dense_archives(tmp_path: Path, form: Any) -> None:
    matrix = nx.to_scipy_sparse_array(KARATE)
    save_npz(tmp_path / "sparse.npz", form(matrix))
    np.savez_compressed(tmp_path / "dense.npz", adjacency=matrix.toarray())
    assert read(str(tmp_path / "sparse.npz")) == read(str(tmp_path / "dense.npz"))


def test_a_changed_file_is_read_again(tmp_path: Path) -> None:
    path = written(tmp_path, "a.txt", "0 1\n")
    first, before = read(path), digest(path)
    assert read(path) is first
    written(tmp_path, "a.txt", "0 1\n1 2\n")
    assert read(path).m == 2
    assert digest(path) != before


# what is wrong

BAD: list[tuple[str, str | bytes, str]] = [
    ("a.txt", "", "a.txt: the file is empty"),
    ("a.txt", "# nothing\n\n", "a.txt: the file has no edges"),
    (
        "a.txt",
        "0 1\n\n# x\n2\n",
        "a.txt, line 4: the line has 1 entries, but the first line has 2; .* 'source target'",
    ),
    (
        "a.txt",
        "0 1\n1 2 3\n",
        "a.txt, line 2: the line has 3 entries, but the first line has 2; .* in all lines",
    ),
    ("a.txt", "0 1\n0 1 2 3 4 5 6\n", "a.txt, line 2: the line has 7 entries"),
    ("a.txt", "0 1 2\n1 2 3 4 5\n", "a.txt, line 2: the line has 5 entries"),
    ("a.txt", "u v weight\n1 2 x\n0 1 2\n", "a.txt, line 2: the weight 'x' is not a number"),
    ("a.txt", "0 1 2.5\n1 2 nan\n", "a.txt, line 2: the weight is nan; use positive numbers"),
    ("a.txt", "0 1 2.5\n# x\n1 2 -1\n", "a.txt, line 3: the weight is -1"),
    ("a.txt", "from to weight\n0 1 inf\n", "a.txt, line 2: the weight is inf"),
    ("a.txt", "from to weight\n0 1 0\n", r"a.txt, line 2: the weight is 0; .* omit edges of weight 0"),
    ("a.txt", b"0 1\n1 \x81\n", "a.txt, line 2: byte 3 is not UTF-8 text; save the file as UTF-8"),
    ("a.csv", "source,target\n", "a.csv: the file has no edges"),
    ("a.csv", "\n\n", "a.csv: the file has no edges"),
    ("a.csv", "source,target\n0,1\n2\n", "a.csv, line 3: the line has 1 entries, but the first line has 2"),
    (
        "a.csv",
        "source,target\n0,1\n\n0,1,2\n",
        "a.csv, line 4: the line has 3 entries, but the first line has 2",
    ),
    (
        "a.csv",
        "source,target\n0,1,5\n0,1,2\n",
        "a.csv, line 2: the line has 3 entries, but the first line has 2",
    ),
    (
        "a.csv",
        "source,target,weight\n0,,1\n",
        "a.csv, line 2: target is empty; add it, or delete the line",
    ),
    (
        "a.csv",
        "source,target,weight\n0,1,\n",
        "a.csv, line 2: weight is empty; add it, or delete the line",
    ),
    ("a.csv", "source,target,weight\n0,1,2\n1,2,nan\n", "a.csv, line 3: the weight is nan"),
    (
        "a.csv",
        "source,target,weight\n0,1,2\n1,2,heavy\n",
        "a.csv, line 3: the weight 'heavy' is not a number",
    ),
    ("a.csv", 'source,target\n0,1\n"0,1\n', "a.csv, line 3: unexpected end of data"),
    ("a.csv", b"source,target\n0,1\n0,\x81\n", "a.csv, line 3: byte 3 is not UTF-8"),
    ("a.gexf", "", "a.gexf: the file is empty"),
    ("a.npy", b"\x93NUMPY\x01\x00", "a.npy: not a valid .npy file of numbers"),
    ("a.npy", "text", "a.npy: not a valid .npy file .* write it with numpy.save"),
    ("a.npz", "text", "a.npz: not a valid .npz file"),
    ("a.xyz", b"\x00\x81\x02", "a.xyz, line 1: byte 2 is not UTF-8 text"),
    ("nosuffix", "0\n", "nosuffix, line 1: the line has one entry"),
]


@pytest.mark.parametrize(
    ("name", "content", "told"), BAD, ids=[f"{name}-{i}" for i, (name, _, _) in enumerate(BAD)]
)
def test_bad_content_is_told_in_one_line_with_file_and_line(
    tmp_path: Path, name: str, content: str | bytes, told: str
) -> None:
    with pytest.raises(InputError, match=told) as error:
        read(written(tmp_path, name, content))
    assert "\n" not in str(error.value)
    assert str(tmp_path / name) in str(error.value)


def npy(array: Any, **options: Any) -> bytes:
    stream = io.BytesIO()
    np.save(stream, array, **options)
    return stream.getvalue()


def npz(**arrays: Any) -> bytes:
    stream = io.BytesIO()
    np.savez(stream, **arrays)
    return stream.getvalue()


def sparse(**changes: Any) -> bytes:
    parts = {"indices": [1, 0], "indptr": [0, 1, 2], "data": [1.0, 1.0], "shape": [2, 2], "format": b"csr"}
    return npz(**{key: np.array(value) for key, value in {**parts, **changes}.items()})


@pytest.mark.parametrize(
    ("name", "content", "told"),
    [
        (
            "a.npy",
            npy(np.array([[0, {}], [{}, 0]], dtype=object), allow_pickle=True),
            "Python objects in dtype",
        ),
        ("a.npy", npy(np.zeros((2, 3))), "a.npy: an adjacency matrix must be square"),
        ("a.npy", npy(np.ones((3, 3)))[:-8], "a.npy: not a valid .npy file"),
        ("a.npy", npy(np.array([[0, np.nan], [np.nan, 0]])), r"a.npy: entry \(0, 1\) is nan"),
        ("a.npy", npy(np.array([["a"]])), "must have real numbers"),
        (
            "a.npz",
            npz(a=np.eye(2), b=np.eye(2)),
            r"the file has 2 arrays \(a, b\); save only the adjacency matrix",
        ),
        ("a.npz", npz(a=np.array([[{}]], dtype=object)), "Object arrays cannot be loaded"),
        ("a.npz", sparse(shape=[10**12, 10**12]), r"about 1e\+12 nodes exceed the limit of 5e\+07"),
        ("a.npz", sparse(indices=[1, 10**6]), "a.npz: not a valid .npz file"),
        ("a.npz", sparse(indptr=[0, 1, 99]), "a.npz: not a valid .npz file"),
        ("a.npz", sparse(format=b"odd"), "a.npz: not a valid .npz file"),
        ("a.npz", sparse(data=[-1.0, -1.0]), r"entry \(0, 1\) is -1; use finite numbers >= 0"),
        ("a.npz", npz(a=np.eye(2))[:100], "a.npz: not a valid .npz file"),
    ],
)
def test_bad_arrays(tmp_path: Path, name: str, content: bytes, told: str) -> None:
    with pytest.raises(InputError, match=told) as error:
        read(written(tmp_path, name, content))
    assert "\n" not in str(error.value)


@pytest.mark.parametrize(
    ("suffix", "advice"), [(".gml", "use an edge list, a table or a matrix"), (".txt", "use a part of it")]
)
def test_huge_files(tmp_path: Path, suffix: str, advice: str) -> None:
    huge = tmp_path / f"huge{suffix}"
    with huge.open("wb") as stream:
        stream.truncate(5 * 2**30)  # a hole, which takes no place
    with pytest.raises(InputError, match=f"5.4e.09 bytes are more than the .* {advice}"):
        read(str(huge))


def test_paths_that_are_no_files_are_refused(tmp_path: Path) -> None:
    (tmp_path / "folder.csv").mkdir()
    os.mkfifo(tmp_path / "pipe.csv")
    for name, told in [
        ("folder.csv", "this is a folder; name a file in it"),
        ("pipe.csv", "this is not a regular file"),
        ("missing.csv", "there is no such file; check the path"),
        ("a.csv/b.csv", "no such file"),
        ("x" * 300 + ".csv", "cannot be read|no such file"),
        ("nul\0.csv", "a path cannot contain null characters"),
    ]:
        with pytest.raises(InputError, match=told):
            checked_path(str(tmp_path / name))


def test_files_without_read_permission_are_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = written(tmp_path, "secret.csv", "source,target\n0,1\n")

    def refuse(*_: Any, **__: Any) -> Any:
        raise PermissionError(13, "Permission denied")

    monkeypatch.setattr(Path, "open", refuse)  # a superuser may read everything
    with pytest.raises(InputError, match=r"cannot be read \(Permission denied\); check its permissions"):
        read(path)


def test_an_unknown_column_of_weights(tmp_path: Path) -> None:
    path = written(tmp_path, "a.csv", "source,target,trust\n0,1,3\n")
    with pytest.raises(
        InputError, match=r"there is no column 'trusst' .* use one of the columns \(trust\), or weight=none"
    ):
        read(path, weight="trusst")


def test_suffixes_are_those_of_the_issue() -> None:
    assert {".graphml", ".gexf", ".gml", ".net", ".edgelist", ".txt", ".csv", ".npy", ".npz"} <= SUFFIXES
    assert {".adjlist", ".cyjs", ".dat", ".dl", ".edges"} <= SUFFIXES


def test_a_csv_in_capitals_with_blanks_and_more_columns(tmp_path: Path) -> None:
    (tmp_path / "a.csv").write_text("Source,Target,Weight,since\na , b,2,1999\nb,c ,3,2001\n")
    network = read(str(tmp_path / "a.csv"))
    assert network.labels == ("a", "b", "c")
    assert network.edge_list[2].tolist() == [2.0, 3.0]
    assert network.notes == ("weights from `Weight`", "columns not used: since")
    assert repr(network).endswith("3 nodes, 2 edges, weighted>")


def test_compressed_files(tmp_path: Path) -> None:
    path = written(tmp_path, "a.csv.gz", gzip.compress(b"source,target\na,b\nb,c\n"))
    assert read(path).m == 2
    with pytest.raises(InputError, match="the compressed content is damaged"):
        read(written(tmp_path, "b.csv.gz", Path(path).read_bytes()[:-9]))


def zipped(content: bytes) -> bytes:
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as archive:
        archive.writestr("links", content)
    return stream.getvalue()


@pytest.mark.parametrize("pack", [bytes, gzip.compress, bz2.compress, lzma.compress, zipped])
@pytest.mark.parametrize(
    "content",
    [b"0 1\n", b"graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 ] ]", b",a,b\na,0,1\nb,1,0\n"],
)
def test_the_content_shows_the_format_and_the_compression(tmp_path: Path, pack: Any, content: bytes) -> None:
    for name in ("a.xyz", "nosuffix", "a.xls", "a.zip"):
        assert read(written(tmp_path, name, pack(content))).m == 1


def test_archives_of_numpy_need_no_suffix(tmp_path: Path) -> None:
    for content in (sparse(), npz(a=1 - np.eye(2))):
        assert read(written(tmp_path, f"a{len(content)}", content)).m == 1


def test_konect_gives_its_files_no_suffix(tmp_path: Path) -> None:
    assert read(written(tmp_path, "out.moreno_zebra", "% sym unweighted\n1 2\n2 3\n")).m == 2


def test_every_encoding_gives_the_same_names(tmp_path: Path) -> None:
    text = "source,target\nBjørn,Zoë\n"
    for encoding in ("utf-8", "utf-8-sig", "utf-16", "cp1252"):
        assert read(written(tmp_path, "a.csv", text.encode(encoding))).labels == ("Bjørn", "Zoë")
    decomposed = unicodedata.normalize("NFD", text)
    assert read(written(tmp_path, "a.csv", decomposed)).labels == ("Bjørn", "Zoë")
