"""Tables of parties in files."""

from pathlib import Path

import accord
import pytest
from accord.core.errors import InputError
from accord.models import Averaging

START = {"initial": "attribute(name=opinion)"}


@pytest.mark.parametrize(
    "text",
    [
        "name,opinion\nAnn,0.25\nBob,1\n",
        "\ufeffName;opinion;income\r\nAnn;0,25;1,500\r\nBob;1;2,500\r\n",
        ",who,opinion\n0,Ann,0.25\n1,Bob,1.0\n",
        "opinion\tperson\n0.25\t Ann \n\n1\tBob\n",
    ],
)
def test_files_as_people_save_them(text: str, tmp_path: Path) -> None:
    (file := tmp_path / "survey.csv").write_bytes(text.encode())
    model = Averaging(network=[("Bob", "Ann")], parties=file, **START)
    assert model.opinions.tolist() == [1, 0.25]


def test_the_column_of_names_can_be_chosen(tmp_path: Path) -> None:
    (file := tmp_path / "survey.csv").write_text("opinion,code\n0.5,x\n0.1,y\n")
    with pytest.raises(InputError, match="no column with the names"):
        Averaging(parties=file)
    assert Averaging(parties=str(file), **{"parties.names": "code"}).network.labels == ("x", "y")


def test_a_folder_has_a_copy_and_refuses_another_table(tmp_path: Path) -> None:
    (file := tmp_path / "survey.csv").write_text("name,opinion\nAnn,0.25\nBob,1\n")
    factors, out = {"parties": str(file), **START}, tmp_path / "out"
    accord.sweep("averaging", factors, replicates=1, out=out, progress=False)
    file.write_text("name,opinion\nAnn,0.5\nBob,1\n")
    with pytest.raises(InputError, match=r"parties|survey"):
        accord.sweep("averaging", factors, replicates=1, out=out, progress=False)
    file.unlink()
    assert accord.Result.open(out).replay(0).opinions.tolist() == [0.625, 0.625]
