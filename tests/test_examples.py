"""The examples in docs/examples run from any folder, and errors in a data file name the file and the line."""

from pathlib import Path

import accord
import pytest
from accord.analysis.measures.bargaining_power import bargaining_power
from accord.core.errors import InputError
from accord.experiments import read_study
from accord.models import Matching

EXAMPLES = Path(accord.__file__).resolve().parent / "docs" / "examples"


def test_the_business_of_florence(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    result = read_study(EXAMPLES / "trade.toml").at_small_size().run()
    runs = result.runs
    assert set(runs["status"]) == {"ok"}
    assert set(runs["nodes"]) == {11}
    assert set(runs["edges"]) == {15}
    labels = result.parties["label"]
    assert {"Medici", "Pazzi", "Tornabuoni"} <= set(labels)
    table = bargaining_power.of(result)
    honest = table[table["traitors"] == 0]
    # three families trade only with the Medici, which are therefore strong under both institutions
    assert (honest["betweenness"] > 0.4).all()
    # because of an odd cycle, no outcome is stable
    assert set(honest.loc[honest["matching"] == "leaving", "stable"]) == {0}


@pytest.mark.parametrize(
    ("row", "problem"),
    [
        ("Pazzi,", "weight is empty"),
        ("Pazzi,abc", "not a number"),
        ("Pazzi,-1", "positive"),
        ("Pazzi,nan", "positive"),
    ],
)
def test_an_invalid_weight_is_reported_with_file_and_line(row: str, problem: str, tmp_path: Path) -> None:
    file = tmp_path / "trade.csv"
    file.write_text(f"source,target,weight\nMedici,Salviati,2\nMedici,{row}\n")
    with pytest.raises(InputError, match=rf"trade\.csv, line 3: .*{problem}"):
        Matching(network=str(file))
