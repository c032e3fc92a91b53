from accord.models.spreadsheets.workbook_cells import _cells
from openpyxl import Workbook


def test_a_hidden_sheet_is_read_only_on_request(tmp_path):
    book = Workbook()
    book.active.title, book.active["A1"] = "Hidden", 1
    book.create_sheet("Shown")["B2"] = 2
    book.active = 1
    book["Hidden"].sheet_state = "hidden"
    book.save(file := str(tmp_path / "a.xlsx"))
    assert _cells(file, "", 9) == {
        "names": ["Shown"],
        "name": "Shown",
        "start": (1, 1),
        "rows": [[2]],
        "formula_notes": [],
        "notes": [],
    }
    assert _cells(file, "Hidden", 9)["rows"] == [[1]]
