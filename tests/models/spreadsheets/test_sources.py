import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.spreadsheets import Spreadsheet, checked_table


@pytest.mark.parametrize("form", ["parquet", "feather", "stata", "html"])
def test_other_formats_are_named_whatever_their_suffix(tmp_path, form):
    getattr(pd.DataFrame({"x": [1]}), f"to_{form}")(tmp_path / "a.csv")
    with pytest.raises(InputError, match=f"which accord does not read; read it with pandas.read_{form} "):
        Spreadsheet.of(tmp_path / "a.csv")


def test_a_table_can_have_any_suffix_but_not_any_size(tmp_path):
    (tmp_path / "a.export").write_text("x\n1\n")
    assert checked_table(str(tmp_path / "a.export"), 4, "less") == tmp_path / "a.export"
    with pytest.raises(InputError, match="use less"):
        checked_table(str(tmp_path / "a.export"), 3, "less")
