from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.formats import gexf, graphml, markup
from accord.models.networks.formats.graph_records import GraphRecords

FILES = {
    graphml: (
        '<graphml><key id="w" for="edge" attr.name="weight"/><key id="a" for="node"><default>3</default></key>'
        "<graph>{}{}</graph></graphml>",
        [
            '\n<node id="n{0}"/>',
            '\n<node id="n{0}"><data key="name">É {0}</data><data key="a">{0}</data></node>',
            '<node id="n{0}" yfiles.foldertype="group">\n<data key="b">x</data></node>',
        ],
        [
            '\n<edge source="n{1}" target="n{2}">\n<data key="w">{0}.5</data></edge>',
            '\n\n<edge target="n{2}" source="n{1}" directed="true"/>',
            "<edge source='n{1}' target='n{2}'><data key='y'>{0}</data><data key='x'>1</data></edge>",
        ],
    ),
    gexf: (
        '<gexf><graph><attributes class="node"><attribute id="a" title="age" default="3"/></attributes>'
        "<nodes>{}</nodes><edges>{}</edges></graph></gexf>",
        [
            '\n<node id="n{0}" label="É {0}"><viz:size value="{0}"/></node>',
            '\n<node id="n{0}"><attvalues>\n<attvalue for="a" value="{0}"/></attvalues></node>',
        ],
        [
            '\n<edge id="{0}" source="n{1}" target="n{2}" weight="{0}.5"/>',
            '\n\n<edge source="n{1}" target="n{2}" type="directed" start="{0}"/>',
            '<edge source="n{1}" target="n{2}"><attvalue for="x" value="{0}"/></edge>',
        ],
    ),
}
CHANGES: dict[str, Callable[[str], str]] = {
    "none": lambda text: text,
    "comment": lambda text: f"<!-- >{text * 30}-->",
    "cdata": lambda text: f"<![CDATA[>{text * 30}]]>",
    "instruction": lambda text: f"<?skip >{text * 30}?>",
    "nested": lambda text: f"<other>{text * 30}</other>",
    "too deep": lambda text: "<a>" * 97 + text * 30 + "</a>" * 97,
    "entity": lambda text: text.replace('"n', '"&#110;'),
    "unknown entity": lambda text: text.replace('"n', '"&n;'),
    "control character": lambda text: text.replace('"n', '"\x01'),
    "another id": lambda text: text.replace('"n', '"m'),
    "twice": lambda text: text * 2,
    "negative": lambda text: text.replace(".5", ".5e-999"),
    "cut": lambda text: text[:-3],
}


def written(folder: Path, reader: Any, change: str = "none", where: int = 1, head: str = "") -> Path:
    """Write 100 nodes and 100 edges in several forms. Change one of the nodes (0), or of the edges (1)."""
    whole, *kinds = FILES[reader]
    random = np.random.default_rng(1)
    records = [
        [
            (forms[0] if k == 70 else random.choice(forms)).format(k, *random.integers(100, size=2))
            for k in range(100)
        ]
        for forms in kinds
    ]
    records[where][70] = CHANGES[change](records[where][70])
    (folder / "a.xml").write_text(head + whole.format(*map("".join, records)), encoding="utf-8")
    return folder / "a.xml"


def outcome(reader: Any, file: Path, portion: int) -> object:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(markup, "_PORTION", portion)
        try:
            net = reader.read(file, "weight", None)
        except InputError as error:
            return str(error)
    return [each.tolist() for each in net.edge_list], net.labels, [*net.attributes.items()], net.notes


@pytest.mark.parametrize("reader", FILES)
@pytest.mark.parametrize("change", CHANGES)
def test_series_give_the_same_network_or_error_as_the_parser(
    tmp_path: Path, reader: Any, change: str
) -> None:
    for where in (0, 1):
        file = written(tmp_path, reader, change, where)
        assert outcome(reader, file, 1) == outcome(reader, file, 10**6)


@pytest.mark.parametrize("reader", FILES)
def test_a_document_type_can_add_attributes(tmp_path: Path, reader: Any) -> None:
    head = '<!DOCTYPE a [<!ATTLIST edge directed CDATA "true" type CDATA "directed">]>'
    plain = outcome(reader, written(tmp_path, reader), 1)
    file = written(tmp_path, reader, head=head)
    assert outcome(reader, file, 1) == outcome(reader, file, 10**6) != plain


@pytest.mark.parametrize("reader", FILES)
def test_few_edges_are_read_one_by_one(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, reader: Any) -> None:
    single: list[object] = []
    edge = GraphRecords.edge
    monkeypatch.setattr(GraphRecords, "edge", lambda *given, arc: single.append(edge(*given, arc=arc)))
    assert not isinstance(outcome(reader, written(tmp_path, reader), 1), str)
    assert 3 <= len(single) <= 10
