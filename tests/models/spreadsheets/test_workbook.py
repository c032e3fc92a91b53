import re
from datetime import date
from zipfile import ZIP_DEFLATED, ZipFile

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.networks import network
from accord.models.spreadsheets import Spreadsheet, workbook
from openpyxl import Workbook


def write(file, **sheets):
    book = Workbook()
    book.remove(book.active)
    for name, cells in sheets.items():
        sheet = book.create_sheet(name)
        for place, value in cells.items():
            sheet[place] = value
    book.save(file)
    return file


def write_ods(file, tables):
    spaces = " ".join(
        f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for name in ("office", "table", "text")
    )
    spaces += ' xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0"'
    with ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr(
            "content.xml", f"<office:document-content {spaces}>{tables}</office:document-content>"
        )


def test_cells_keep_their_values_and_their_lines(tmp_path):
    cells = {"B3": "name", "C3": "x", "B4": "Ann\tLee", "C4": 1.125, "B5": date(2020, 1, 2), "C5": "2,5"}
    table = Spreadsheet.of(write(tmp_path / "any.csv", A=cells | {"B7": True, "C7": 3}), ("name",))
    assert table.entries("name") == ["Ann\tLee", "2020-01-02", "true"]
    assert list(map(float, table.numbers("x"))) == [1.125, 2.5, 3]
    assert (table.first, table.lines, table.notes) == (3, [4, 5, 7], ())


def test_a_sheet_is_chosen_by_its_name_or_its_number(tmp_path):
    file = write(tmp_path / "a.xlsx", Empty={}, Old={"A1": "x", "A2": 1}, New={"A1": "x", "A2": 2})
    assert Spreadsheet.of(file).notes == ("sheet 'Old' read; sheet=NAME chooses another: New",)
    assert Spreadsheet.of(file, sheet="new").rows == Spreadsheet.of(file, sheet="3").rows == [["2"]]
    with pytest.raises(InputError, match="unknown sheet 'Neww'; did you mean 'New'"):
        Spreadsheet.of(file, sheet="Neww")


def test_a_text_has_no_sheets(tmp_path):
    (tmp_path / "a.xls").write_text("x\ty\n1\t2\n")  # z-Tree writes such files
    assert Spreadsheet.of(tmp_path / "a.xls").rows == [["1", "2"]]
    with pytest.raises(InputError, match="only a workbook has sheets"):
        Spreadsheet.of(tmp_path / "a.xls", sheet="A")


def test_a_workbook_of_libreoffice(tmp_path):
    cells = ['"string"><text:p>x</text:p>', '"percentage" office:value="0.15"><text:p>15%</text:p>']
    row = "<table:table-row><table:table-cell office:value-type={}</table:table-cell></table:table-row>"
    table = f'<table:table table:name="A">{"".join(map(row.format, cells))}</table:table>'
    with ZipFile(tmp_path / "a.ods", "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", f"<office:document-content>{table}</office:document-content>")
    assert Spreadsheet.of(tmp_path / "a.ods").rows == [["0.15"]]


@pytest.mark.parametrize("place", ["XFD1048576", "Z500000"])
def test_a_distant_cell_is_refused(tmp_path, place):
    with pytest.raises(InputError, match=r"distant cells.*save the sheet as CSV"):
        Spreadsheet.of(write(tmp_path / "a.xlsx", A={"A1": "x", place: 1}))


def test_the_unpacked_size_has_a_limit(tmp_path, monkeypatch):
    monkeypatch.setattr(workbook, "MOST_BYTES", 10**5)
    with ZipFile(tmp_path / "a.xlsx", "w", ZIP_DEFLATED) as archive:
        archive.writestr("xl/workbook.xml", " " * 10**6)
    with pytest.raises(InputError, match=r"the unpacked workbook has 1e\+06 bytes"):
        Spreadsheet.of(tmp_path / "a.xlsx")


def test_a_damaged_workbook_is_refused(tmp_path):
    (tmp_path / "a.xls").write_bytes(b"\xd0\xcf\x11\xe0" + bytes(600))
    with pytest.raises(InputError, match="this workbook cannot be read"):
        Spreadsheet.of(tmp_path / "a.xls")


def grid(rows, left=0):
    return {
        f"{'ABCDEFGH'[left + column]}{line}": value
        for line, row in enumerate(rows, 1)
        for column, value in enumerate(row)
    }


@pytest.mark.parametrize(("cell", "error"), [("#REF!", "#REF!"), ("=2*2", "#UNSAVED!")])
def test_an_error_is_no_missing_link(tmp_path, cell, error):
    rows = [[None, "a", "b", "c"], ["a", 0, 1, cell], ["b", 1, 0, 2], ["c", 3, 2, 0]]
    with pytest.raises(InputError, match=f"row 2, column 5 has {error} instead of the value of a formula"):
        network(str(write(tmp_path / "a.xlsx", A=grid(rows, 1))))


def write_saved_formula(tmp_path, value, *, asks_to_calculate):
    rows = [[None, "a", "b", "c"], ["a", 0, 1, "=2*2"], ["b", 1, 0, 2], ["c", 3, 2, 0]]
    unsaved = write(tmp_path / "unsaved.xlsx", A=grid(rows))
    with ZipFile(unsaved) as source, ZipFile(tmp_path / "a.xlsx", "w") as target:
        for name in source.namelist():
            content = re.sub("</f><v ?/>|</f><v></v>", f"</f><v>{value}</v>", source.read(name).decode())
            target.writestr(name, content if asks_to_calculate else content.replace('fullCalcOnLoad="1"', ""))
    return str(tmp_path / "a.xlsx")


def test_the_zero_that_xlsxwriter_saves_for_a_formula_is_no_missing_link(tmp_path):
    with pytest.raises(InputError, match="row 2, column 4 has #UNSAVED! instead of the value of a formula"):
        network(write_saved_formula(tmp_path, 0, asks_to_calculate=True))


@pytest.mark.parametrize(("value", "asks_to_calculate", "links"), [(0, False, 5), (4, True, 6)])
def test_a_calculated_formula_has_its_value(tmp_path, value, asks_to_calculate, links):
    assert network(write_saved_formula(tmp_path, value, asks_to_calculate=asks_to_calculate)).m == links


@pytest.mark.parametrize(("text", "error"), [("#DIV/0!", "#DIV/0!"), ("Err:502", "#VALUE!")])
def test_an_error_of_libreoffice_is_no_missing_link(tmp_path, text, error):
    def make_cell(entry):
        kind = 'office:string-value="" calcext:value-type="error"' if entry == text else ""
        return (
            f'<table:table-cell office:value-type="string" {kind}><text:p>{entry}</text:p></table:table-cell>'
        )

    lines = [["name", "a", "b", "c"], ["a", 0, 1, text], ["b", 1, 0, 2], ["c", 3, 2, 0]]
    rows = "".join(f"<table:table-row>{''.join(map(make_cell, line))}</table:table-row>" for line in lines)
    write_ods(tmp_path / "a.ods", f'<table:table table:name="A">{rows}</table:table>')
    with pytest.raises(InputError, match=f"row 2, column 4 has {error} instead of the value of a formula"):
        network(str(tmp_path / "a.ods"))


def test_an_error_is_no_node_and_no_answer(tmp_path):
    file = write(tmp_path / "a.xlsx", A=grid([["#REF!", "b"], ["a", "b"], ["b", "c"]]))
    with pytest.raises(InputError, match="#REF! is not a node name; row 1, column 1"):
        network(str(file))
    file = write(tmp_path / "b.xlsx", A=grid([["name", "liar"], ["a", 1], ["b", "#VALUE!"], ["c", 0]]))
    with pytest.raises(InputError, match="party 2 has #VALUE! in the column 'liar'"):
        Averaging(parties=str(file), placement="attribute(name=liar)")


def test_an_error_that_nothing_reads_has_only_a_note(tmp_path):
    rows = [["x", "y"], [1, 2], [3, "#DIV/0!"], [None, "#DIV/0!"]]
    table = Spreadsheet.of(write(tmp_path / "a.xlsx", A=grid(rows)))
    assert table.rows == [["1", "2"], ["3", "#DIV/0!"]]
    assert "one of 2 such cells" in table.notes[0]


def test_a_merged_cell_counts_for_all_its_rows(tmp_path):
    frame = pd.DataFrame({"side": [*"bbbs"], "name": [*"xxyz"], "unit": [1, 2, 1, 1], "value": [9, 6, 5, 3]})
    frame.set_index(["side", "name", "unit"]).to_excel(tmp_path / "a.xlsx", startrow=2, startcol=1)
    assert Spreadsheet.of(tmp_path / "a.xlsx").rows == frame.astype(str).to_numpy().tolist()


def test_a_merged_cell_of_libreoffice_counts_for_all_its_rows(tmp_path):
    def make_cell(text, span=""):
        return (
            f'<table:table-cell office:value-type="string" {span}><text:p>{text}</text:p></table:table-cell>'
        )

    margin = '<table:table-cell table:number-columns-repeated="2"/>'
    lines = [
        make_cell("name") + make_cell("side"),
        make_cell("x") + make_cell("b", 'table:number-rows-spanned="2"'),
        make_cell("y") + "<table:covered-table-cell/>",
        make_cell("z") + make_cell("s"),
    ]
    rows = '<table:table-row table:number-rows-repeated="3"><table:table-cell/></table:table-row>'
    rows += "".join(f"<table:table-row>{margin}{line}</table:table-row>" for line in lines)
    tables = f'<table:table table:name="Empty"></table:table><table:table table:name="A">{rows}</table:table>'
    write_ods(tmp_path / "a.ods", tables)
    assert Spreadsheet.of(tmp_path / "a.ods").rows == [["x", "b"], ["y", "b"], ["z", "s"]]


def test_columns_have_the_numbers_of_the_sheet(tmp_path):
    rows = [["year", "p", "q", "m", "n"], [2020, "a", "b", 3, 5], [2020, "b", "c", 1, 7]]
    file = write(tmp_path / "a.xlsx", A=grid(rows, 1))
    found = network(f"file(path={file}, source=3, target=4, weight=6, where='`column 5` > 2')")
    assert (found.labels, {*found.edge_weights}) == (("a", "b"), {5})


def test_the_two_header_rows_of_nodexl(tmp_path):
    rows = [[None, None, "Look"], ["Vertex 1", "Vertex 2", "Color"], ["a", "b"], ["b", "c"]]
    assert network(str(write(tmp_path / "a.xlsx", A=grid(rows)))).labels == ("a", "b", "c")


def test_other_sheets_are_named_but_not_loaded(tmp_path):
    file = write(tmp_path / "a.xlsx", A=grid([["x"], [1]]), Far={"A1": 1, "XFD1048576": 1}, Empty={})
    with pytest.raises(InputError, match=r"one entry.*sheet=NAME chooses another: Far$"):
        network(str(file))
    with pytest.raises(InputError, match=r"'Far'.*distant cells.*chooses another: A"):
        Spreadsheet.of(file, sheet="Far")
