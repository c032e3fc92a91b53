"""Files in the forms of yEd, CAIDA, Rocketfuel and Orange, and files in other encodings."""

import re
from pathlib import Path

import pytest
from accord import InputError
from accord.models.networks import network
from accord.models.parties.tables.file import File
from accord.models.spreadsheets import Spreadsheet


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write_file(text, encoding="utf-8"):
    Path("input.txt").write_bytes(text.encode(encoding))
    return "input.txt"


def draw_graphml(lines):
    text = "".join(f'<node id="{node}"/>' for node in range(len(lines) + 1))
    for node, line in enumerate(lines):
        source, target = ("standard" if head in line else "none" for head in "<>")
        arrows = f'<y:PolyLineEdge><y:Arrows source="{source}" target="{target}"/></y:PolyLineEdge>'
        text += f'<edge source="{node}" target="{node + 1}"><data key="d">{arrows}</data></edge>'
    return f'<graphml><graph edgedefault="directed">{text}</graph></graphml>'


def draw_gml(lines):
    words = {"<": 'sourceArrow "delta"', "-": 'fill "#000000"', ">": 'targetArrow "standard"'}
    text = "".join(f"node [ id {node} ]" for node in range(len(lines) + 1))
    for node, line in enumerate(lines):
        text += f"edge [ source {node} target {node + 1} graphics [ {' '.join(map(words.get, line))} ] ]"
    return f'Creator "yFiles"\ngraph [ directed 1 {text} ]'


@pytest.mark.parametrize("draw", [draw_graphml, draw_gml])
def test_arrowheads_give_the_directions(draw):
    assert not network(write_file(draw(["-"] * 200))).to_networkx().is_directed()

    path = write_file(draw(["->", "-", "<-", "<->"]))
    assert set(network(path).to_networkx().edges) == {(0, 1), (1, 2), (2, 1), (3, 2), (3, 4), (4, 3)}
    assert set(network(path, directed=True).to_networkx().edges) == {(0, 1), (1, 2), (2, 3), (3, 4)}


def test_other_programs_need_no_arrowheads():
    assert network(write_file(draw_gml(["-"]).replace("yFiles", "Gephi"))).to_networkx().is_directed()


@pytest.mark.parametrize("end", ["\n", "|bgp\n"])
@pytest.mark.parametrize(
    "kinds", [[-1, 0, -1, -1, 0], [0, -1, 1, 2, 0], [-1] * 5, [-1, 0, -1, 0], [-1, 0, -1]]
)
def test_the_advice_on_kinds_keeps_all_links(kinds, end):
    rows = "".join(f"{7 + row // 2}|{8 + row}|{kind}{end}" for row, kind in enumerate(kinds))
    with pytest.raises(InputError, match="weight=none") as caught:
        network(write_file("# source:topology|BGP|20200101|ripe|rrc00\n# input clique: 7 8\n" + rows))

    found = network(re.search('network="(.*?)"', str(caught.value))[1])
    assert (found.n, found.m, found.edge_weights) == (len(kinds) + 1, len(kinds), None)


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("A,+TX1 B,+CA2 3|A,+TX1 C7 5", "A,+TX1-B,+CA2:3 A,+TX1-C7:5"),
        ("A,FR B,CH|B,CH C,AT", "A,FR-B,CH B,CH-C,AT"),
        ("A,FR B,CH 3|C,AT B,CH 5", "A,FR-B,CH:3 B,CH-C,AT:5"),
        ("source target|A,FR B,CH|B,CH C,AT|C,AT A,FR", "A,FR-B,CH A,FR-C,AT B,CH-C,AT"),
        ("Room 1,Room 2|Room 2,Room 3", "Room 1-Room 2 Room 2-Room 3"),
        ("source,target|c,d|a,b", "a-b c-d"),
        ("source,target,weight|d,d,c|,,|a,b,2|b,c,3", "a-b:2 b-c:3"),
    ],
)
def test_names_stay_whole_and_types_are_no_links(links, rows, expected):
    assert links(rows)[0] == expected


@pytest.mark.parametrize("separator", ["\t", ","])
@pytest.mark.parametrize("flags", ["", ",,\n", "meta,,class\n", "m\n", "meta,unit=kg,c\n"])
@pytest.mark.parametrize("types", ["string,continuous,discrete", "s,c,d", r"string,c,old very\ new"])
def test_types_and_flags_are_no_parties(types, flags, separator):
    text = f"name,size,age\n{types}\n{flags}Ann,3,old\nBob,?,very new\n"
    table = Spreadsheet.of(Path(write_file(text.replace(",", separator))), ["name"])
    assert table.entries("name") == ["Ann", "Bob"]


@pytest.mark.parametrize(
    "text", ["source,target\nИван,Ольга\n", '*Vertices 2\n1 "Иван"\n2 "Ольга"\n*Edges\n1 2\n']
)
def test_the_advice_on_an_encoding_gives_the_right_names(text, tmp_path, caplog):
    network(str(tmp_path / write_file(text, "cp1251")))
    assert "Windows-1252; if 'Èâàí' is wrong" in caplog.text
    assert list(network(re.search('as in "(.*)"', caplog.text)[1]).node_labels) == ["Иван", "Ольга"]


@pytest.mark.parametrize("end", ["\n", " 4\n", " fibre\n"])
def test_fragments_of_names_get_no_advice_to_keep_the_largest(end):
    text = end.join(["Lyon,FR Bern", "Graz,AT Bern", "Graz,AT Pisa", "Oslo,NO Pisa", ""])
    with pytest.raises(InputError, match="quotation marks") as caught:
        network(write_file(text))
    assert "giant" not in str(caught.value)
    assert network(write_file(re.sub(r"(\w+,\w+)", r'"\1"', text)), source=1, target=2).m == 4
    with pytest.raises(InputError, match="giant"):
        network(write_file("sep=,\n" + text))


def test_a_table_of_parties_has_an_encoding():
    path = write_file("name,age\nИван,3\n", "koi8-r")
    assert File(path, encoding="koi8-r").spreadsheet(["name"]).rows == [["Иван", "3"]]
    with pytest.raises(InputError, match="not a text in the encoding ascii"):
        File(path, encoding="ascii").build()
    with pytest.raises(InputError, match="not an encoding"):
        File(path, encoding="zip")


def test_a_note_says_how_to_keep_weights_that_are_listed_both_ways():
    path = write_file("A,+TX1 B,+CA2 3\nB,+CA2 A,+TX1 3\nA,+TX1 C7 5\nC7 A,+TX1 5\n")
    assert "directed=true and link-delay keep them" in " ".join(network(path).notes)
    assert sorted(network(path, directed=True).edge_weights) == [3, 3, 5, 5]
