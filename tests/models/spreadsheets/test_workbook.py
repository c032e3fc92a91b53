from datetime import date
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from accord.agents.errors import InputError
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


@pytest.mark.slow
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
