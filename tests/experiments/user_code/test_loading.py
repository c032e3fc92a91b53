"""Loading models by name, by module and by file."""

import json
from pathlib import Path
from typing import Any

import pytest
from accord.analysis.runs.setting_columns import find_model_class
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.experiments.user_code.loading import find_known_model, get_model_address, load_model
from accord.models.agreement import AgreementModel


def test_a_class_is_itself_and_a_file_is_found_again_by_its_address(walk: Any, walks_file: Path) -> None:
    assert load_model(walk) is walk
    assert get_model_address(walk) == f"{walks_file}:Walk"
    assert load_model(get_model_address(walk)) is walk
    assert load_model("walks.py:Walk", walks_file.parent) is walk


def test_files_of_one_name_are_kept_apart(walk: Any, tmp_path: Path, walks_file: Path) -> None:
    (tmp_path / "walks.py").write_text(walks_file.read_text())
    other = load_model(f"{tmp_path}/walks.py:Walk")
    assert other is not walk
    assert (get_model_address(other), get_model_address(walk)) == (
        f"{tmp_path / 'walks.py'}:Walk",
        f"{walks_file}:Walk",
    )


@pytest.mark.parametrize(
    ("given", "shown"), [("{}/mine.py", "mine.py"), ("models/mine.py", "models/mine.py")]
)
def test_results_name_a_model_as_the_user_did_but_without_absolute_paths(
    tmp_path: Path, walks_file: Path, monkeypatch: pytest.MonkeyPatch, given: str, shown: str
) -> None:
    monkeypatch.chdir(tmp_path)
    for file in ("mine.py", "models/mine.py"):
        Path(file).parent.mkdir(exist_ok=True)
        Path(file).write_text(walks_file.read_text())
    address = f"{given.format(tmp_path)}:Walk"
    made = sweep(address, {"length": 3}, out="out")
    assert made.runs["model"].tolist() == [f"{shown}:Walk"]
    model = load_model(address)
    assert find_known_model(f"{shown}:Walk") is model
    assert find_model_class(made.runs) is model

    manifest = json.loads(Path("out/manifest.json").read_text())
    del manifest["plan"]["model_name"]  # as in earlier versions
    Path("out/manifest.json").write_text(json.dumps(manifest))
    monkeypatch.chdir("/")
    runs = Result.open(tmp_path / "out").runs
    assert runs["model"].tolist() == [f"{shown}:Walk"]
    assert find_model_class(runs) is model


def test_the_catalogues_models_go_by_their_names() -> None:
    model = load_model("averaging")
    assert get_model_address(model) == "averaging"
    assert load_model("accord.models.catalogue.averaging:Averaging") is model


def test_a_file_may_import_modules_from_its_folder(tmp_path: Path, walks_file: Path) -> None:
    (tmp_path / "neighbour_of_mine.py").write_text("LENGTH = 5\n")
    (tmp_path / "mine.py").write_text(
        f"from neighbour_of_mine import LENGTH\n{walks_file.read_text().replace('Field(3,', 'Field(LENGTH,')}"
    )
    scenario: Any = load_model(f"{tmp_path}/mine.py:Walk").Scenario()
    assert scenario.length == 5


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("averagin", "did you mean 'averaging'"),
        ("nowhere.py:Walk", "there is no file"),
        ("walks.py:Wakl", "did you mean 'Walk'"),
        ("walks.py:np", "is not a model"),
        ("no_such_module:Walk", "cannot import no_such_module"),
        ("__main__:Walk", "defined in a script or notebook"),
    ],
)
def test_invalid_addresses_are_reported_in_one_line(text: str, complaint: str, walks_file: Path) -> None:
    with pytest.raises(InputError, match=complaint) as caught:
        load_model(text, walks_file.parent)
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize(
    ("source", "complaint"),
    [
        ("x = (\n", "broken.py, line 1: SyntaxError"),
        ("x = 1\ny = 1 / 0\n", "broken.py, line 2: ZeroDivisionError"),
    ],
)
def test_a_file_that_does_not_load_is_named_with_its_line(
    tmp_path: Path, source: str, complaint: str
) -> None:
    (tmp_path / "broken.py").write_text(source)
    with pytest.raises(InputError, match=complaint):
        load_model(f"{tmp_path}/broken.py:Model")


@pytest.mark.parametrize("thing", [int, 3, None])
def test_other_objects_than_models_are_rejected(thing: Any) -> None:
    with pytest.raises(InputError, match="is not a model"):
        load_model(thing)


def test_a_model_needs_a_scenario() -> None:
    with pytest.raises(InputError, match="has no Scenario"):
        load_model(type("Bare", (AgreementModel,), {}))


RENTING = """
import mesa, {settings}

class Town(mesa.Model):
    def __init__(self, street=0, rng=None):
        super().__init__(rng=rng)
        self.rent = {rent}
        self.datacollector = mesa.DataCollector({{"rent": "rent"}})

    def step(self):
        self.datacollector.collect(self)
"""


def test_a_named_file_is_loaded_again_with_the_edited_files_that_it_imports(tmp_path: Path) -> None:
    (tmp_path / "town.py").write_text(RENTING.format(settings="rent_settings", rent="rent_settings.RENT"))
    for rent in (10, 700):
        (tmp_path / "rent_settings.py").write_text(f"RENT = {rent}")
        result = sweep(f"{tmp_path / 'town.py'}:Town", max_steps=1, workers=1, out=tmp_path / str(rent))
        assert result.runs["rent"].tolist() == [rent]
        assert [copy.read_text() for copy in result.folder.glob("files/*/rent_settings.py")] == [
            f"RENT = {rent}"
        ]


def test_a_change_of_one_setting_in_a_file_with_a_computed_path_is_noticed(tmp_path: Path) -> None:
    rent = 'int(pathlib.Path(__file__).with_suffix(".txt").read_text()[street])'
    (tmp_path / "town.py").write_text(RENTING.format(settings="pathlib", rent=rent))
    given = {"street": range(10), "max_steps": 1}
    (tmp_path / "town.txt").write_text("1" * 10)
    sweep(f"{tmp_path / 'town.py'}:Town", given, workers=1, out=tmp_path / "runs")
    (tmp_path / "town.txt").write_text("1111711111")
    with pytest.raises(InputError, match=r"town\.txt has changed"):
        sweep(f"{tmp_path / 'town.py'}:Town", given, replicates=2, workers=1, out=tmp_path / "runs")
