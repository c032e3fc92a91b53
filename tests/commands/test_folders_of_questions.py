"""`verify`, `bundle` and `compare` with the folders of the five questions."""

import shutil
from collections.abc import Callable
from pathlib import Path
from warnings import catch_warnings
from zipfile import ZipFile

import pytest
from accord.core.errors import NoEffectWarning
from accord.experiments import compare, verify
from accord.experiments.folders.questions import sweeps_in

from ..systems import split_command

Called = Callable[..., int]

pytestmark = pytest.mark.usefixtures("blank_figures")

QUESTIONS = {
    "attack": "attack generals traitors=1 allow_below_bound=true f=0 --response agreement --budget 2 --replicates 1 "
    "--checks 2",
    "fit": "fit averaging rule=deffuant rule.epsilon=0.1..0.9 max_steps=3 --data observed.csv --runs 100",
    "incentives": "incentives negotiation domain=pie(steps=4) deadline=4 conduct=bluff placement=first --budget 1 "
    "--replicates 1 --checks 2",
    "threshold": "threshold averaging traitors=0,1 max_steps=50 --factor traitors --response validity "
    "--runs 4 --confidence 0.7",
    "sensitivity": "sensitivity averaging rule=deffuant rule.epsilon=0.1..0.9 rule.mu=0.1..0.5 max_steps=3 "
    "--response final_disagreement --method morris --samples 2 --replicates 2",
}


@pytest.fixture
def ask(called: Called) -> Callable[..., None]:
    Path("net.csv").write_bytes(b"source,target\nCid,Ann\nAnn,Bob\nBob,Cid\n")
    Path("observed.csv").write_text("final_disagreement\n0.3\n0.2\n0.25\n")

    def ask(question: str, out: str, *more: str, network: str = "net.csv") -> None:
        assert (
            called(*QUESTIONS[question].split(), f"network={network}", "--workers", "1", "--out", out, *more)
            == 0
        )

    return ask


@pytest.mark.heavy_except("fit")
@pytest.mark.parametrize("question", QUESTIONS)
def test_a_question_is_verified_packed_and_compared(
    ask: Callable[..., None],
    called: Called,
    capsys: pytest.CaptureFixture[str],
    tmp_path: Path,
    question: str,
) -> None:
    ask(question, "my q", network=str(tmp_path / "net.csv"))
    folder, sweeps = Path("my q"), sweeps_in(Path("my q")) or ["."]
    (folder / sweeps[0]).with_name("._000").write_bytes(b"")
    assert len([*folder.glob("*.html")]) == 1
    capsys.readouterr()
    assert called("verify", "my q") == 0
    assert capsys.readouterr().out == "verified    my q\n"

    assert called("bundle", "my q") == 0
    with ZipFile("my q.zip") as archive:
        archive.extractall("there")
        assert not [name for name in archive.namelist() if str(tmp_path).encode() in archive.read(name)]
    there = Path("there/my q")
    assert {each.name for each in there.glob("*.md")} == {
        "README.md",
        *(each.name for each in folder.glob("*.md")),
    }
    Path("net.csv").unlink()
    assert verify(there) == []
    assert called("replay", str(there / sweeps[-1]), "0") == called("compare", "my q", str(there)) == 0
    assert question != "attack" or called("replay", str(there / "worst-run.json")) == 0

    (there / sweeps[0] / "runs-00000.parquet").write_bytes(b"damaged")
    assert called("bundle", str(there)) == 2
    capsys.readouterr()
    assert called("verify", str(there)) == 1
    *_, advice = capsys.readouterr().out.splitlines()
    # an attack also tries conducts without an effect, and `resume` rightly warns of them
    with catch_warnings(action="default" if question == "attack" else "error", category=NoEffectWarning):
        assert called(*split_command(advice)[2:], "--workers", "1") == 0
    assert compare(folder, there).empty


@pytest.mark.heavy
@pytest.mark.parametrize("question", ["threshold", "fit"])
def test_a_question_continues_after_git_has_converted_its_input(
    ask: Callable[..., None], question: str
) -> None:
    ask(question, "q")
    before = {file: file.stat().st_mtime_ns for file in Path("q").rglob("*.parquet")}
    Path("net.csv").write_bytes(Path("net.csv").read_bytes().replace(b"\n", b"\r\n"))
    ask(question, "q")
    assert {file: file.stat().st_mtime_ns for file in Path("q").rglob("*.parquet")} == before


def test_differences_and_losses_are_named(
    ask: Callable[..., None], called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    ask("threshold", "a")
    ask("threshold", "b", "--seed", "5")
    last = sweeps_in(Path("b"))[-1]
    shutil.rmtree(Path("b", last))
    capsys.readouterr()
    assert called("compare", "a", "b", "--out", "differences.csv") == 1
    told = capsys.readouterr().out
    assert "seed=0 | seed=5" in told
    assert f"only in one folder; for example run 0 of {Path('a', last)}" in told
    assert Path("differences.csv").read_text().startswith("subfolder,")
    assert called("compare", "a", "a/rounds/000") == 2
    assert "compare two questions, or give one sweep" in capsys.readouterr().err

    shutil.rmtree("a/rounds/001")
    Path("a/search.json").write_text("{")
    assert [(each.file, each.problem) for each in verify("a")] == [
        ("search.json", "damaged"),
        ("rounds/001*", "missing"),
    ]
    assert called("bundle", "a") == called("compare", "a", "a") == 2
    shutil.rmtree("b/rounds")
    assert called("verify", "b") == 2
    assert "has no finished runs" in capsys.readouterr().err
