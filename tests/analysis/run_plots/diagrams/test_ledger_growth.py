from accord.analysis.run_plots.picture import picture
from accord.models.catalogue import models


def test_kept_and_lost_blocks_are_all_blocks() -> None:
    model = models["ledgers"](rng=1).run()
    kept, lost = picture(model).axes[0].lines
    assert kept.get_ydata()[-1] + lost.get_ydata()[-1] == model.clock
