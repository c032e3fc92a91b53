"""The settings that belong to a run number."""

import numpy as np
from accord.core.columns import Column
from accord.experiments.designs.design import grid
from accord.experiments.designs.parts import Part
from accord.experiments.folders.layout import Layout

COLUMNS = {"runs": {"rule": Column("str", "1", "the rule"), "n": Column("int64", "1", "size")}}


def test_a_number_determines_the_settings_of_a_run() -> None:
    design = grid({"rule": ["a", "b"], "n": [1, 2, 3]}, control={"rule": "b"})
    layout = Layout(design, 10, 7, COLUMNS, "mine")
    assert layout.total == 60
    found = {name: column.to_pylist() for name, column in layout.settings_of(np.array([0, 25, 59])).items()}
    assert found == {
        "run": [0, 25, 59],
        "rule": ["a", "a", "b"],
        "n": [1, 3, 3],
        "control": [30, 55, 59],
        "replicate": [0, 5, 9],
        "seed": [7, 7, 7],
    }


def test_a_folder_can_contain_a_part_of_the_runs() -> None:
    layout = Layout(grid({"n": [1, 2, 3]}), 2, 0, COLUMNS, "mine", Part(1, 2))
    assert layout.wanted.tolist() == [True, False] * 3
