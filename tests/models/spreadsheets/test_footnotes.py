import pandas as pd
import pytest
from accord.models.spreadsheets.spreadsheet import Spreadsheet


@pytest.mark.parametrize(
    ("end", "kept", "note"),
    [
        (",\nSource: our survey,\n", [], "footnote left out: Source: our survey"),
        ("Note: asked in May, by phone\n", [], "footnote left out"),
        ("\n* estimated\nby the authors\n\n", [], "footnote left out: * estimated"),
        ("Total,60\n\nAll were asked in spring\n", [], "footnote left out"),
        ("\nDia,\n", ["Dia"], "could be a footnote counts as data: Dia"),
        ("Maria de la Cruz,\n", ["Maria de la Cruz"], ""),
        ("\nMaria de la Cruz,5\n", ["Maria de la Cruz"], ""),
    ],
)
def test_a_footnote_is_no_person(tmp_path, end, kept, note):
    (tmp_path / "a.csv").write_text(f"name,age\nAnn,10\nBob,20\nCy,30\n{end}")
    table = Spreadsheet.of(tmp_path / "a.csv", ["name"])
    assert table.entries("name") == ["Ann", "Bob", "Cy", *kept]
    assert note in "; ".join(table.notes) if note else not table.notes


def test_a_data_frame_can_have_a_footnote():
    frame = pd.DataFrame({"name": ["Ann", "Bob", None, "Source: us"], "age": [1, 2, None, None]})
    assert Spreadsheet.of_frame(frame).rows == [["Ann", "1"], ["Bob", "2"]]
