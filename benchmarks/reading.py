"""Reading networks: 1,000,000 edges as a list and as XML, against pandas and lxml, and all formats at two sizes."""

import time
from collections.abc import Iterator
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory

import networkx as nx
import numpy as np
import pandas as pd
from accord.core.compiled import is_fast
from accord.models.networks.files import read
from numpy.typing import NDArray

from ._timing import fastest

M = 1_000_000
FORMATS = {
    ".txt": lambda graph, path: nx.write_edgelist(graph, path, data=False),
    ".gml": nx.write_gml,
    ".graphml": nx.write_graphml,
    ".gexf": nx.write_gexf,
    ".net": nx.write_pajek,
}
# The text of networkx: the whole file, a node, an edge, and an edge with a weight. networkx needs minutes to write it.
MARKUP = {
    ".graphml": (
        '<graphml xmlns="http://graphml.graphdrawing.org/xmlns">\n'
        '  <key id="d0" for="edge" attr.name="weight" attr.type="double" />\n'
        '  <graph edgedefault="undirected">\n{}{}  </graph>\n</graphml>\n',
        '    <node id="{0}" />\n',
        '    <edge source="{0}" target="{1}" />\n',
        '    <edge source="{0}" target="{1}">\n      <data key="d0">{3}</data>\n    </edge>\n',
    ),
    ".gexf": (
        '<gexf xmlns="http://www.gexf.net/1.2draft" version="1.2">\n  <graph defaultedgetype="undirected">\n'
        "    <nodes>\n{}    </nodes>\n    <edges>\n{}    </edges>\n  </graph>\n</gexf>\n",
        '      <node id="{0}" label="{0}" />\n',
        '      <edge source="{0}" target="{1}" id="{2}" />\n',
        '      <edge source="{0}" target="{1}" id="{2}" weight="{3}" />\n',
    ),
}


def measure() -> Iterator[str]:
    numba = "with" if is_fast() else "without"
    if is_fast():
        import_module("numba")  # otherwise, the first files would be read without compiled loops
    ends = np.random.default_rng(1).integers(0, M // 5, (M, 2))
    with TemporaryDirectory() as folder:
        for what, names in (("whole numbers", ends), ("words", np.char.add("u", ends.astype(str)))):
            path = Path(folder) / f"{what}.txt"
            pd.DataFrame(names).to_csv(path, sep=" ", header=False, index=False)

            def ours(path: Path = path) -> None:
                path.touch()  # accord caches networks until their files change
                read(str(path))

            ours()  # the first call loads modules
            works = (lambda path=path: pd.read_csv(path, sep=" ", header=None), ours)
            pandas, accord = fastest(5, *works, clock=time.perf_counter)
            theirs, own = fastest(5, *works)  # pandas reads with several threads
            yield (
                f"{M:,} edges, {what} as names: pandas.read_csv {pandas:.2f} s, accord {accord:.2f} s {numba} numba: "
                f"{accord / pandas:.1f} times as long (target 3), and {own / theirs:.1f} times the processor time "
                f"({theirs:.2f} s, {own:.2f} s)"
            )
        yield from _markup(Path(folder), ends)
        for suffix, write in FORMATS.items():
            path, taken = Path(folder) / f"graph{suffix}", []
            for edges in (M // 100, M // 10):
                write(nx.gnm_random_graph(edges // 5, edges, seed=1), path)
                taken += fastest(1, lambda path=path: read(str(path)), clock=time.perf_counter)
            yield f"{suffix}: {M // 10:,} edges in {taken[1]:.2f} s, {taken[1] / taken[0]:.1f} times as long as a tenth"


def _markup(folder: Path, ends: NDArray[np.int64]) -> Iterator[str]:
    """Compare GraphML and GEXF with lxml, which only builds the tree of the elements. All weights are different."""
    if find_spec("lxml") is None:
        yield 'GraphML and GEXF need lxml: pip install -e ".[bench]"'
        return
    parse = import_module("lxml.etree").parse
    columns = (*ends.T.tolist(), range(M), np.random.default_rng(2).uniform(0.1, 10, M).tolist())
    for suffix, (whole, node, *edges) in MARKUP.items():
        for what, edge in zip(("without", "with"), edges, strict=True):
            path = folder / f"large{suffix}"
            path.write_text(
                whole.format("".join(map(node.format, range(M // 5))), "".join(map(edge.format, *columns)))
            )
            times = []
            for _ in range(3):
                trees = []  # the time to free the tree does not count
                path.touch()
                times.append(fastest(1, lambda: trees.append(parse(path)), lambda: read(str(path))))  # noqa: B023
            lxml, accord = np.min(times, axis=0)
            yield (
                f"{M:,} edges {what} weights as {suffix} ({path.stat().st_size / 1e6:.0f} MB): lxml.etree.parse "
                f"{lxml:.2f} s, accord {accord:.2f} s: {accord / lxml:.1f} times as long (target 2)"
            )
