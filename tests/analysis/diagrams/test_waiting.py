"""What the processes of a deadlock did."""

from accord.analysis.diagrams.waiting import rounds_of
from accord.models.catalogue import models


def test_one_process_gives_back_so_that_both_finish() -> None:
    rounds = rounds_of(models["deadlock"](rng=1).run())
    assert rounds == {"Start": ["waits"] * 2, "1": ["gives back", "finished"], "2": ["finished"] * 2}
