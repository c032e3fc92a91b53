"""The advice in the errors about tables works as typed, in Python and in the shell."""

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import accord
import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import fit
from accord.analysis.questions.fitting.observed import read_observed
from accord.core.errors import InputError
from accord.core.text_form import text_to_value
from accord.experiments import read_study
from accord.experiments.user_code.loading import load_model

FILES = {
    "two.csv": "source,target\nAnn,Bob\nBob,Cy\nCy,Ann\nDia,Eli\n",
    "one.csv": "source,target\nAnn,Bob\nBob,Cy\nCy,Ann\n",
    "people": "name,x,y\nAnn,1,0\nBob,2,0\nCy,6,0\nDia,7,0\n",
    "codes.csv": "x,code\n0.5,a\n1.5,b\n",
    "twice.csv": "name,code,x\nAnn,a,1\nAnn,b,3\n",
    "gap.csv": "name,x\nAnn,1\nBob,\nCy,3\n",
    "houses.csv": "size,price\n1,2\n2,5\n3,7\n",
    "sessions.csv": "Period,Subject,Group,Price,Trades\n1,1,A,2,1\n1,2,A,2,3\n",
}
X = {"initial": "attribute(name=x)"}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text)


def workbook(table: dict[str, Any]) -> None:
    with pd.ExcelWriter("book.xlsx") as writer:
        pd.DataFrame({"about": ["our", "data"]}).to_excel(writer, sheet_name="Notes", index=False)
        pd.DataFrame(table).to_excel(writer, sheet_name="Data", index=False)


@pytest.mark.heavy_except(
    "averaging-settings0-network.connected=giant-nodes-3", "averaging-settings4-parties.missing=drop-nodes-2"
)
@pytest.mark.parametrize(
    ("model", "settings", "advice", "column", "expected"),
    [
        ("averaging", {"network": "one.csv", "parties": "people"}, "network.connected=giant", "nodes", 3),
        ("averaging", {"network": "one.csv", "parties": "people"}, "network.connected=any", "nodes", 4),
        ("averaging", {"parties": "codes.csv", **X}, "parties.names=code", "final_mean", 1),
        ("averaging", {"parties": "twice.csv", **X}, "parties.names=code", "final_mean", 2),
        ("averaging", {"parties": "gap.csv", **X}, "parties.missing=drop", "nodes", 2),
        ("averaging", {"parties": "gap.csv", **X}, "parties.missing=mean", "final_mean", 2),
        ("averaging", {"parties": "people", "initial": "attribute(name=[x,y])"},
         "initial=attribute(name=x)", "final_mean", 4),
        ("optimisation", {"data": "houses.csv", "network": "complete(n=3)"}, "data.target=price", "nodes", 3),
        ("legislature", {"parties": "people", "weights": "attribute(name=x)", "quota": 65}, "quota=65%", "needed", 11),
    ],
)  # fmt: skip
def test_settings(
    called: Callable[..., int],
    model: str,
    settings: dict[str, Any],
    advice: str,
    column: str,
    expected: float,
) -> None:
    with pytest.raises(InputError) as error:
        accord.sweep(model, settings, progress=False)
    name, _, value = advice.partition("=")
    assert advice in str(error.value).replace("COLUMN", value)
    settings = {**settings, name: text_to_value(value)}
    assert load_model(model)(**settings, rng=1).run().outcome()[column] == pytest.approx(expected)
    assert called("sweep", model, *(f"{key}={each}" for key, each in settings.items()), "--out", "out") == 0
    assert accord.Result.open("out").runs[column].tolist() == pytest.approx([expected])


@pytest.mark.heavy
@pytest.mark.parametrize("network", ["two.csv", "frame"])
def test_the_giant_component_in_sweeps_and_questions(network: Any) -> None:
    given = pd.read_csv("two.csv") if network == "frame" else network
    settings = {"network": given, "network.connected": "giant", "max_steps": 5}
    result = accord.sweep(
        "averaging", {**settings, "network.connected": ["giant", "any"]}, out="out", progress=False
    )
    assert result.runs["nodes"].tolist() == [3, 5]
    assert result.replay(0).network.n == 3
    data = pd.DataFrame({"disagreement@1": [0.2, 0.3]})
    found = fit(
        "averaging", {**settings, "rule": "deffuant", "rule.mu": "0.1..0.5"}, data, runs=100, progress=False
    )
    assert found.table["parameter"].tolist() == ["rule.mu"]


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_study_needs_quotes_around_a_dotted_name(called: Callable[..., int]) -> None:
    text = 'question = "?"\nmodel = "averaging"\n[factors]\nnetwork = "two.csv"\n'
    Path("study.toml").write_text(text + 'network.connected = "giant"\n')
    with pytest.raises(InputError, match="as in") as error:
        read_study("study.toml")
    Path("study.toml").write_text(text + str(error.value).rpartition("as in ")[2])
    assert called("run", "study.toml", "--out", "out") == 0
    assert accord.Result.open("out").runs["nodes"].tolist() == [3]


def test_the_sheet_of_a_valuation(called: Callable[..., int]) -> None:
    workbook({"trader": ["a", "b"], "side": ["buyer", "seller"], "value": [6, 2]})
    with pytest.raises(InputError, match=r"valuation\.sheet=NAME chooses another: Data"):
        load_model("market")(valuation="book.xlsx")
    assert called("sweep", "market", "valuation=book.xlsx", "valuation.sheet=Data", "--out", "out") == 0
    assert accord.Result.open("out").runs["equilibrium_price"].tolist() == [4]


def test_the_sheet_of_points(
    called: Callable[..., int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    workbook({"Traitors": [0, 2]})
    design = "file(path=book.xlsx, sheet=Data)"
    assert called("sweep", "averaging", "max_steps=2", "--design", design, "--out", "out") == 0
    assert accord.Result.open("out").runs["traitors"].tolist() == [0, 2]
    Path("study.toml").write_text(
        f'question = "?"\nmodel = "averaging"\ndesign = "{design}"\nfactors.max_steps = 2\n'
    )
    monkeypatch.chdir("out")
    assert read_study(tmp_path / "study.toml").run(progress=False).runs["traitors"].tolist() == [0, 2]


@pytest.mark.heavy
def test_the_sheet_and_the_columns_of_observed_data(called: Callable[..., int], blank_figures: None) -> None:
    workbook({"No.": [1, 2], "Date": ["May", "June"], "disagreement@1": [0.2, 0.3]})
    with pytest.raises(InputError, match="--ignore 'Date'"):
        read_observed("book.xlsx", load_model("averaging"), sheet=2)
    settings = ["network=one.csv", "rule=deffuant", "rule.mu=0.1..0.5", "max_steps=1", "--runs", "100"]
    assert (
        called(
            "fit",
            "averaging",
            *settings,
            "--data",
            "book.xlsx",
            "--sheet",
            "Data",
            "--ignore",
            "Date",
            "--out",
            "out",
        )
        == 0
    )
    assert pd.read_csv("out/tables/observed.csv")["disagreement@1"].tolist() == [0.2, 0.3]
    assert "columns not used: No" in Path("out/report.md").read_text()


def test_values_of_single_subjects_are_averaged_or_left_out() -> None:
    means = read_observed("sessions.csv", load_model("market")).frame.to_dict("list")
    assert means == {"price@1": [2], "trades@1": [2]}
    ignore = ["Trades"]
    assert read_observed("sessions.csv", load_model("market"), ignore=ignore).frame.to_dict("list") == {
        "price@1": [2]
    }


def test_rounded_votes_fit_the_solver() -> None:
    weights = [1_000_003 + 1000 * k for k in range(31)]
    with pytest.raises(InputError, match="divide all votes") as error:
        load_model("legislature").Scenario(weights=weights)
    divisor = int(re.findall(r"by (\d+)", str(error.value))[0])
    load_model("legislature").Scenario(weights=[round(each / divisor) for each in weights])


@pytest.mark.heavy
def test_parameters_say_how_a_data_frame_of_links_is_read(monkeypatch: pytest.MonkeyPatch) -> None:
    links = pd.DataFrame({"a": [*"xyz"], "b": [*"yzx"], "trust": [1, 2, 3], "age": [7, 8, 9]})
    reading = {
        "network.source": "a",
        "network.target": "b",
        "network.weight": "trust",
        "network.directed": True,
    }
    expected = [[0, 1, 0], [0, 0, 2], [3, 0, 0]]
    assert load_model("averaging")(network=links, **reading).network.adjacency.toarray().tolist() == expected
    accord.sweep(
        "averaging",
        {"network": links, **reading, "network.reverse": [False, True]},
        out="out",
        progress=False,
    )
    monkeypatch.setattr("accord.models.networks.stored._kept", {})
    found = [accord.Result.open("out").replay(run).network.adjacency.toarray() for run in (0, 1)]
    assert found[0].tolist() == found[1].T.tolist() == expected
    several = {**reading, "network.weight": ["trust", "age"]}
    with pytest.raises(InputError, match="save the network as a file"):
        accord.sweep("averaging", {"network": links, **several}, progress=False)
    links.to_csv("links.csv")
    assert len(accord.sweep("averaging", {"network": "links.csv", **several}, progress=False).runs) == 2
