"""Commands that write reports, figures and descriptions for papers."""

import re
from collections.abc import Callable
from pathlib import Path

import pyarrow.parquet as pq
import pytest
from accord.core.shell import format_shell_command

Called = Callable[..., int]
QUICK = ["network=petersen", "max_steps=20"]


@pytest.mark.usefixtures("blank_figures")
def test_plot_repeats_the_report_and_adds_requested_figures(
    study: str, called: Called, tmp_path: Path
) -> None:
    (tmp_path / "rings.toml").write_text(study)
    called("run", "rings.toml")
    folder = tmp_path / "results" / "rings"
    (folder / "report.md").unlink()
    assert called("plot", str(folder), "--figure", "tolerance-map") == 0
    assert (folder / "report.md").exists()
    assert (folder / "figures" / "tolerance-map.png").exists()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_plot_of_a_plain_sweep_lists_possible_measures_and_figures(
    called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    called("sweep", "averaging", "--set", *QUICK, "--out", "first")
    capsys.readouterr()
    assert called("plot", "first") == 0
    means, answer, *_, measures, figures = capsys.readouterr().out.splitlines()
    assert means.startswith("means    The time to convergence is ")
    assert answer.startswith("answer   Time to convergence (steps): ")
    assert measures.startswith("measures ")
    assert "tolerance" in measures
    assert "threshold" not in measures
    assert "tolerance-map" in figures
    assert figures.endswith("; select one with --figure NAME")
    assert called("plot", "first", "--measure", "tolerance") == 0
    report = (tmp_path / "first" / "report.md").read_text()
    assert "(tables/tolerance.csv)" in report
    assert called("plot", "first", "--figure", "tolerance-map", "--out", "second") == 0
    assert (tmp_path / "first" / "report.md").read_text() == report
    second = (tmp_path / "second" / "report.md").read_text()
    assert "(figures/tolerance-map.png)" in second.split("\n## ")[1]
    assert "(tables/tolerance.csv)" not in second
    assert (tmp_path / "second" / "figures" / "tolerance-map.png").exists()


def test_odd_describes_models_and_results(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("odd", "averaging") == 0
    assert capsys.readouterr().out.split() == [
        *("odd", str(Path("odd/averaging/odd.md"))),
        *("references", str(Path("odd/averaging/references.bib"))),
    ]
    Path("own.py").write_text(
        "from accord.models import Averaging\nclass MyModel(Averaging):\n    '''Mine.'''\n"
    )
    assert called("sweep", "own.py:MyModel", *QUICK, "--out", "a") == 0
    assert called("odd", "a", "--model", "own.py:MyModel") == 0
    assert "Mine." in Path("a/odd.md").read_text()
    assert called("odd", "own.py:MyModel", "--out", "b") == 0
    assert "Mine." in Path("b/odd.md").read_text()


@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        (["averagin"], "averagin is neither a model nor a folder of results"),
        (["averaging", "traitors=99"], "use traitors <= 32"),
        (["averaging", "--model", "own.py:MyModel"], "remove --model"),
        ([".", "traitors=1"], "remove traitors"),
        (["."], "holds no results"),
    ],
)
def test_odd_names_a_wrong_source(
    called: Called, arguments: list[str], told: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("odd", *arguments) == 2
    assert told in capsys.readouterr().err


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_texts_for_readers_have_no_absolute_paths(called: Called, tmp_path: Path) -> None:
    files = [tmp_path / year / "net.csv" for year in ("2024", "2025")]
    for file in files:
        file.parent.mkdir()
        file.write_text("a,b\nb,c\nc,a\n")
    (tmp_path / "own.py").write_text("from accord.models import Averaging\nclass Own(Averaging):\n    pass\n")
    model, network = f"{tmp_path}/own.py:Own", f"network={','.join(map(str, files))}"
    called("sweep", model, "max_steps=9", network, "--replicates", "2", "--until", "steps=9", "--out", "out")
    parts = ["--measure", "tolerance", "--figure", "trajectories"]
    assert called("plot", "out", *parts, "--model", model) == 0
    assert called("odd", "out", "--model", model) == 0
    assert called("odd", model, network, "--out", "odd") == 0
    paths = [path for path in tmp_path.rglob("*.*") if path.suffix in (".md", ".csv", ".tex", ".json")]
    texts = {path.relative_to(tmp_path).as_posix(): path.read_text() for path in paths}
    assert texts.keys() >= {"out/odd.md", "odd/odd.md", "out/estimates.csv", "out/tables/tolerance.csv"}
    assert [path for path, text in texts.items() if str(tmp_path) in text] == []
    assert "`file(path='2024/net.csv')`, `file(path='2025/net.csv')`" in texts["out/report.md"]
    assert "of the model `own.py:Own`" in texts["out/report.md"]
    shards = [pq.read_table(path).to_pylist() for path in (tmp_path / "out").glob("*.parquet")]
    assert str(tmp_path) not in str(shards)


def test_a_figure_that_was_asked_for_and_cannot_be_drawn_is_an_error(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("sweep", "negotiation", "--out", "deals") == 0
    assert called("plot", "deals", "--figure", "trajectories", "--measure", "tolerance") == 1
    shown = capsys.readouterr()
    assert f"report   {Path('deals/report.md')}" in shown.out
    assert re.search(
        r"^accord: trajectories is not available: .*needs a model that declares", shown.err, re.MULTILINE
    )
    assert re.search(r"^accord: tolerance is not available: ", shown.err, re.MULTILINE)


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_opinions_under_a_trust_matrix_are_drawn(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    Path("trust.csv").write_text("0.5,0.5,0\n0.2,0.3,0.5\n0.6,0,0.4\n")
    assert called("sweep", "averaging", "weights=trust.csv", "--out", "trust") == 0
    assert called("plot", "trust", "--figure", "trajectories") == 0
    assert Path("trust/figures/trajectories.png").exists()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_option_figure_draws_a_column(called: Called) -> None:
    assert called("sweep", "market", "periods=1,2", "--out", "r") == 0
    assert called("plot", "r", "--figure", "efficiency") == 0
    assert "(figures/efficiency.png)" in Path("r/report.md").read_text()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_column_of_the_runs_can_be_the_measure(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("sweep", "averaging", "network=petersen", "traitors=0,1", "max_steps=3", "--out", "r") == 0
    assert called("plot", "r", "--measure", "final_mean", "--measure", "validity") == 0
    report = Path("r/report.md").read_text()
    assert all(
        each in report
        for each in (
            "\n- Mean final honest opinion with 1 traitor",
            "(figures/final-mean.png)",
            "### Validity",
        )
    )
    for name, hint in (
        ("final_maen", "did you mean 'final_mean'"),
        ("traitors", "--set"),
        ("status", "strings"),
    ):
        capsys.readouterr()
        assert called("plot", "r", "--measure", name) == 2
        error = capsys.readouterr().err
        assert hint in error
        assert "selfish-mining" not in error


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_report_of_an_extended_sweep_has_the_command_for_all_runs(
    called: Called, monkeypatch: pytest.MonkeyPatch
) -> None:
    for more in ("traitors=0", "traitors=0 --replicates 2", "traitors=0,1 --replicates 2"):
        line = f"accord sweep averaging network=petersen max_steps=2 {more} --out r"
        monkeypatch.setattr("sys.argv", line.split())
        assert called(*line.split()[1:]) == 0
    assert called("plot", "r") == 0
    assert f"```\n{format_shell_command(*line.split())}\n```" in Path("r/report.md").read_text()
