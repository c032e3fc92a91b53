"""The main picture of the model `sampling`."""

import pytest
from accord.analysis.pictures.one_run import picture
from accord.models.catalogue import models


def test_traitors_do_not_count() -> None:
    model = models["sampling"](traitors=50, max_steps=5, rng=1).run()
    larger, smaller, _ = (line.get_ydata()[-1] for line in picture(model).axes[0].lines)
    ones = model.opinions[50:].mean()
    assert [smaller, larger] == pytest.approx(sorted([ones, 1 - ones]))
