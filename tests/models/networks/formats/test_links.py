"""Titles, totals and workbooks, for each form of a table of links."""

import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.networks.topologies.file import File
from openpyxl import Workbook


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("rows", "expected", "note"),
    [
        ("Report,,|from,to,weight|a,b,2|b,c,3", "a-b:2 b-c:3", "title left out: Report"),
        ("Class 4,,|name,friend1,friend2|a,b,c|b,c,|c,a,", "a-b a-c b-c", "title left out: Class 4"),
        ("Ties,,,|,a,b,c|a,0,10%,2|b,10%,0,0|c,2,0,0", "a-b:0.1 a-c:2", "title left out: Ties"),
        ("from,to,weight|a,b,2|b,c,3|Total,,5", "a-b:2 b-c:3", "total at the end left out"),
        ("from,to,weight|BP,Eni,2|Eni,Shell,2|Total,BP,4", "BP-Eni:2 BP-Total:4 Eni-Shell:2", ""),
        (
            ",a,b,c,Sum|a,0,1,2,3|b,1,0,0,1|c,2,0,0,2|Sum,3,1,2,6",
            "a-b a-c:2",
            "column of totals left out: Sum",
        ),
        (",x,y,Total|a,1,0,1|b,1,1,2|c,0,1,1|Total,2,2,4", "a-x b-x b-y c-y", "total at the end left out"),
    ],
)
def test_rows_without_data_are_left_out_and_noted(links, rows, expected, note, as_frame):
    found, notes = links(rows, as_frame=as_frame)
    assert found == expected
    assert note in notes


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("Ann,Bob,15%|Cy,Dia,20%|Dia,Eli,5%", "Ann-Bob:0.15 Cy-Dia:0.2 Dia-Eli:0.05"),
        ("u1,u2|u3,u4|u4,u5", "u1-u2 u3-u4 u4-u5"),
        ("DE,FR|US,CA|CA,MX", "CA-MX CA-US DE-FR"),
        ("# source,target|Ann,Bob|Cy,Dia|Dia,Eli", "Ann-Bob Cy-Dia Dia-Eli"),
        (
            "price cost|value worth|worth merit|merit virtue",
            "cost-price merit-virtue merit-worth value-worth",
        ),
    ],
)
def test_a_first_row_of_data_is_no_header(links, rows, expected):
    assert links(rows)[0] == expected


def test_the_names_of_rows_from_r_are_no_nodes(links):
    assert links('"from" "to" "weight"|"3" "a" "b" 2|"7" "b" "c" 3')[0] == "a-b:2 b-c:3"


def test_a_sheet_of_a_workbook(tmp_path):
    book = Workbook()
    for name, rows in {"list": [["from", "to"], [1, 2]], "matrix": [[0, 1, 1], [1, 0, 0], [1, 0, 0]]}.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(file := tmp_path / "links.gml")
    assert "sheet 'list' read" in network(file).notes[0]
    assert (network(file).m, network(file, sheet="matrix").m) == (1, 2)


def test_other_formats_have_no_columns(tmp_path):
    (file := tmp_path / "a.net").write_text("*Vertices 2\n*Edges\n1 2\n")
    with pytest.raises(InputError, match="no table; leave out sheet and source"):
        network(file, source=1, sheet=1)


def test_unused_parameters_keep_the_identity_of_earlier_versions(tmp_path):
    (file := tmp_path / "a.csv").write_text("1,2\n")
    earlier = {"name", "path", "weight", "connected", "sha256", "directed", "reverse", "undirected"}
    assert {*File(str(file)).canonical()} == earlier
    assert {*File(str(file), source=2, target=1).canonical()} == {*earlier, "source", "target"}
