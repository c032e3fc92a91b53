import pytest
from accord.models.networks.formats.rows import rows_of


def test_networkx_writes_pairs_and_empty_dictionaries(tmp_path):
    (tmp_path / "a.txt").write_text("(0, 1) (0, 2) {}\n")
    found = rows_of(tmp_path / "a.txt")
    assert (found.separator, found.rows) == (None, [["(0, 1)", "(0, 2)"]])


def test_a_title_above_the_header_is_left_out(tmp_path):
    (tmp_path / "a.csv").write_text("Firms,,Values\nseller,buyer,price\nA,B,2\nB,C,3\n")
    found = rows_of(tmp_path / "a.csv")
    assert (found.rows[0], found.notes) == (["seller", "buyer", "price"], ("title left out: Firms, Values",))


def test_rows_of_empty_cells_above_the_table_are_left_out(tmp_path):
    (tmp_path / "a.csv").write_text(",,,\n,\n1,2,,\n2,3,,\n")
    found = rows_of(tmp_path / "a.csv")
    assert (found.trimmed().rows, found.notes) == ([["1", "2"], ["2", "3"]], ())


@pytest.mark.parametrize(
    "rows",
    [
        'u,v,weight|"a","b","2",|"b","c","3",',
        "source;target;weight|a;b;2;;|b;c;3;;",
        "source,target,weight|a,b,2|b,c,3,",
        ",a,b,c|a,0,2,0,|b,2,0,3,|c,0,3,0,",
        "source,target,weight|a,b,2|b,c,3||Source: UN, 2021",
    ],
)
def test_separators_and_footnotes_at_the_end_are_no_data(links, rows):
    assert links(rows)[0] == "a-b:2 b-c:3"
