"""The constructors of Mesa models: the parameters that users can set, also through **kwargs."""

from typing import Any

import mesa
import pytest
from accord.agents import SettingWarning
from accord.core.errors import InputError
from accord.experiments import resume, sweep
from accord.models.mesa_model.constructor import inspect_constructor

from ...waiting import PATIENCE


class Room(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, width: int = 10, height: int = 5, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.size = width, height
        self.datacollector = mesa.DataCollector({"size": lambda model: str(model.size), "luck": "luck"})

    def step(self) -> None:
        self.luck = self.random.random()
        self.datacollector.collect(self)


class Hall(Room):
    def __init__(self, doors: int = 1, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.doors = doors


class Corridor(Hall):
    def __init__(self, **kwargs: Any) -> None:
        Room.__init__(self, 2, **kwargs)


class Cellar(Room):
    def __init__(self, **kwargs: Any) -> None:
        self.depth = kwargs.pop("depth", 3)
        self.damp = "damp" in kwargs and kwargs["damp"]
        super().__init__(height=2)


class Attic(Room):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__()
        vars(self).update(kwargs)


class Shed(Room):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__()


@pytest.mark.parametrize(
    ("kind", "settings"),
    [
        (Room, {"width", "height"}),
        (Hall, {"doors", "width", "height"}),
        (Corridor, {"height"}),  # it sets the width itself
        (Cellar, {"depth", "damp"}),
        (Attic, set()),
        (Shed, set()),
    ],
)
def test_the_parameters_are_those_that_the_constructors_use(kind: Any, settings: set[str]) -> None:
    assert inspect_constructor(kind).settings.keys() == settings
    assert inspect_constructor(kind).accepts("anything") == (kind is Attic)


def test_parameters_of_parent_classes_reach_them() -> None:
    result = sweep(Hall, {"doors": 2, "width": [3, 4], "max_steps": 1}, replicates=2)
    assert [*result.runs["size"]] == ["(3, 5)"] * 2 + ["(4, 5)"] * 2
    assert result.replay(3).mesa_model.doors == 2
    assert result.runs["luck"].nunique() == 2  # the seed reaches them too


@pytest.mark.heavy
def test_a_constructor_that_keeps_all_parameters_accepts_any(tmp_path: Any) -> None:
    factors = {"colour": ["red", "blue"], "max_steps": 1}
    # the time limit needs a worker process
    result = sweep(Attic, factors, replicates=2, time_limit=PATIENCE, out=tmp_path / "out")
    assert [result.replay(run).mesa_model.colour for run in (0, 2)] == ["red", "blue"]
    assert len(result.select(colour="blue").runs) == 2
    (tmp_path / "out" / "runs-00000.parquet").unlink()
    assert resume(tmp_path / "out", model=Attic).counts == {"ok": 4}
    assert sweep(Attic, {"colour": "0.5..1"}, design="random", points=3).runs["colour"].between(0.5, 1).all()


@pytest.mark.parametrize(
    ("kind", "given", "complaint"),
    [
        (Hall, "widht", "unknown factor of hall 'widht'; did you mean 'width'"),
        (Corridor, "width", "unknown factor of corridor 'width'"),
        (Cellar, "dept", "unknown factor of cellar 'dept'; did you mean 'depth'"),
        (Shed, "colour", "unknown factor of shed 'colour'"),  # it would have no effect
        (Attic, "seed", "unknown factor of attic 'seed'"),
    ],
)
def test_other_parameters_are_refused_before_any_run(kind: Any, given: str, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint):
        sweep(kind, {given: 1})


def test_a_constructor_can_choose_its_own_seed() -> None:
    class Same(Room):
        def __init__(self, **kwargs: Any) -> None:
            super().__init__(rng=42, **kwargs)

    with pytest.warns(SettingWarning, match="share the seed 42"):
        runs = sweep(Same, {"width": 3, "max_steps": 1}, replicates=2).runs
    assert runs["luck"].tolist() == [mesa.Model(rng=42).random.random()] * 2


def test_a_constructor_without_source_code_accepts_any_parameter() -> None:
    known: dict[str, Any] = {"Room": Room, "__name__": __name__}
    exec("class Hut(Room):\n def __init__(self, **more): super().__init__(); self.more = more", known)
    result = sweep(known["Hut"], {"colour": "red", "max_steps": 1})
    assert result.replay(0).mesa_model.more == {"colour": "red"}


def test_the_default_of_max_steps_is_that_of_the_constructor() -> None:
    class Short(Room):
        def __init__(self, max_steps: int = 2) -> None:
            super().__init__()
            self.limit = max_steps

    result = sweep(Short)
    assert (result.runs["steps"][0], result.replay(0).mesa_model.limit) == (2, 2)
    longer = sweep(Short, {"max_steps": 3})
    assert (longer.runs["steps"][0], longer.replay(0).mesa_model.limit) == (3, 3)
