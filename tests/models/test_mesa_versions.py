"""The functions that hide the differences between the versions of Mesa."""

from functools import wraps

import mesa
import pytest
from accord.models.mesa_bridge.versions import (
    count_events,
    find_next_step_time,
    has_replaced_step,
    set_steps_begun,
)


class Diary(mesa.Model):
    def __init__(self):
        super().__init__(rng=1)
        self.entries = []

    def step(self):
        self.entries.append((self.time, find_next_step_time(self)))


@pytest.mark.parametrize("fraction", [0, 0.25])
@pytest.mark.parametrize("steps", [1, 2, 7])
def test_skipped_steps_are_not_made_again(steps, fraction):
    model = Diary()
    model.run_for(1 + fraction)
    set_steps_begun(model, steps)
    assert (model.time, model.steps, count_events(model)) == (steps + fraction, steps, 1)
    model.run_for(2)
    assert model.entries == [(1, 1), (steps + 1, steps + 1), (steps + 2, steps + 2)]


def test_any_other_step_than_that_of_mesa_is_a_replacement():
    model = Diary()
    assert not has_replaced_step(model)
    for step in (wraps(model.step)(lambda: None), Diary().step, Diary.step.__get__(model)):
        model.step = step
        assert has_replaced_step(model)
