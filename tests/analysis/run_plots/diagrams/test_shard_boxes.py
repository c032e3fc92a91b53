from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams.shard_boxes import shard_boxes
from accord.analysis.styles.style import VERMILION
from accord.models.catalogue import models


def test_a_shard_with_too_many_liars_has_a_red_border() -> None:
    playback = Playback(models["shards"], named("shard-falls").side.address.at(6))
    plot = shard_boxes(playback.model)
    honest, liars, _, _, red, fallen = plot.marks[:6]
    assert (len(honest.xy), len(liars.xy), red.colour) == (85, 15, VERMILION)
    assert len(red.points) == playback.model.step_columns()["disagreement"][-1] > 0
    low, _, high = red.xy[:3]
    assert ((low < liars.xy) & (liars.xy < high)).all(axis=1).sum() == 5
    assert fallen.texts == ["5 of 10 lie"]
    assert "such a shard: 1 of 6" in plot.title
