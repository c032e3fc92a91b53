from accord.analysis.run_plots.picture import picture
from accord.models.catalogue import models


def test_the_bars_have_all_liars_and_the_title_counts_as_the_model_does() -> None:
    model = models["shards"](traitors=280, max_steps=5, rng=1).run()
    (ax,) = picture(model).axes
    assert sum(bar.get_extents().height for bar in ax.collections[1].get_paths()) == 280
    assert f"step 5: {model.step_columns()['disagreement'][-1]:.0f} of 10" in ax.get_title()
