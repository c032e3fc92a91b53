"""The main picture of the model `sampling`."""

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.analysis.run_plots.picture import picture
from accord.models.catalogue import models


def test_traitors_do_not_count() -> None:
    model = models["sampling"](traitors=50, max_steps=5, rng=1).run()
    larger, smaller, _ = (line.get_ydata()[-1] for line in picture(model).axes[0].lines)
    ones = model.opinions[50:].mean()
    assert [smaller, larger] == pytest.approx(sorted([ones, 1 - ones]))


def test_the_shares_come_first() -> None:
    playback = Playback(models["sampling"], Address("sampling", {"voters": "50"}, seed=1, step=99))
    assert fitting(playback.model)[0] is views["majority"]
    assert "100 % have decided" in views["majority"](playback)["title"][0]["text"]
