"""Damaged and random files: each gives a network or an InputError of one line, in a short time and little memory."""

import random
import time
import tracemalloc
from contextlib import suppress
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network

from ...waiting import PATIENCE

SAMPLES = {
    ".csv": 'source;target;weight\n"a b";c;1,5\nc;d;2\n',
    ".txt": "% asym positive\n1 2 3 1082040961\n2 3 1 1082155839\n",
    ".edgelist": "a b {'weight': 2}\nb c {}\n",
    ".tsv": "\ta\tb\tc\na\t0\t1\t0.5\nb\t1\t0\t0\nc\t0.5\t0\t0\n",
    ".mtx": "%%MatrixMarket matrix coordinate real general\n3 3 2\n1 2 0.5\n3 1 2\n",
    ".net": '*Vertices 4 2\n1 "a"\n2 b\n*Arcs :1 "x"\n1 2 3\n*Edgeslist\n1 3 4\n*Matrix\n1 0\n0 1\n',
    ".gml": 'graph [ directed 1 node [ id 1 label "a" ] node [ id 2 ] edge [ source 1 target 2 value 3 ] ]',
    ".graphml": '<graphml><key id="w" for="edge" attr.name="weight"><default>2</default></key><graph>'
    '<node id="a"/><node id="b"/><edge source="a" target="b"><data key="w">1</data></edge></graph></graphml>',
    ".gexf": '<gexf><graph><nodes><node id="1" label="a"/><node id="2"/></nodes><edges>'
    '<edge source="1" target="2" weight="3"/></edges></graph></gexf>',
    ".dl": "DL NR=2 NC=3 FORMAT=FULLMATRIX\nROW LABELS: a b\nCOL LABELS: x y z\nDATA:\n1 0 2\n0 1 1\n",
    ".list.dl": "DL N=3 FORMAT=EDGELIST1\nLABELS EMBEDDED\nDATA:\na b 2\nb c\n",
    ".adjlist": "# a.py\n# GMT Mon\n#\na b c\nb c\nc\n",
    ".friends.csv": "name;friend1;friend2\na;b;c\nb;c;a\nc;a;\nd;b;a\n",
    # most damages to a strict format are errors, but not those in a long description
    ".json": '{"description": "'
    + "Friends of Ann " * 40
    + '", "nodes": [{"id": 1, "label": "a"}, {"id": 2}], "links": [{"source": 1, "target": 2, "weight": 3}]}',
}
TOKENS = ["\0", "9" * 30, "-1", "nan", "\n", "é", '"', "1e999", "]"]


def damaged(text: str, draw: random.Random) -> str:
    """Return a text in which some parts are deleted, repeated, moved or replaced."""
    for _ in range(draw.randint(1, 4)):
        start, end = sorted(draw.randrange(len(text) + 1) for _ in range(2))
        end = min(end, start + 12)
        new = draw.choice(["", text[start:end] * 3, draw.choice(text), *TOKENS])
        text = text[:start] + new + text[end:]
    return text


@pytest.mark.heavy_except(".net")
@pytest.mark.parametrize("suffix", SAMPLES)
def test_damaged_files(tmp_path: Path, suffix: str) -> None:
    draw = random.Random(suffix)  # noqa: S311
    file, found, messages = tmp_path / f"a{suffix}", 0, []
    for _ in range(150):
        file.unlink(missing_ok=True)  # to overwrite a file takes longer, because it waits for the disk
        file.write_text(damaged(SAMPLES[suffix], draw) or "x")
        try:
            found += isinstance(read(str(file)), Network)
        except InputError as error:
            messages.append(str(error).replace(str(file), ""))
    assert 0 < found < 150
    assert all(message.isprintable() and len(message) < 400 for message in messages)


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        (".gml", "a [ " * 200_000),
        (".graphml", "<a>" * 200_000),
        (".net", "*Vertices 99999999999999\n"),
        (".txt", f"{'1 ' * 200_000}\n"),
        (".txt", "1 99999999999999999999999\n" * 1000),
        (".csv", '"' + "a\n" * 100_000),
        (".mtx", "%%MatrixMarket matrix coordinate pattern general\n90000000 90000000 99999999999\n1 2\n"),
    ],
)
def test_extreme_files_need_little_time_and_memory(tmp_path: Path, suffix: str, text: str) -> None:
    (tmp_path / f"a{suffix}").write_text(text)
    begun = time.process_time()
    tracemalloc.start()
    with suppress(InputError):
        read(str(tmp_path / f"a{suffix}"))
    memory = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert memory < 200 * 2**20
    assert time.process_time() - begun < PATIENCE
