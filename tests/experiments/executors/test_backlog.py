"""A family stays with its worker, unless another worker would be idle."""

from accord.experiments.executors.backlog import Backlog
from accord.experiments.executors.family import Family
from accord.experiments.executors.parcel import Parcel
from accord.models.seeds import Seed


def create_backlog(*families):
    return Backlog(Parcel(b"", (run,), (Seed(1),), family=family) for run, family in enumerate(families))


def take_runs(backlog, workers):
    blocks = map(backlog.take_block, workers)
    return [block and block.runs[0] for block in blocks]


def test_each_worker_finishes_its_family_first():
    one, other = Family(has_traitors=True), Family(has_traitors=True)
    backlog = create_backlog(one, one, one, other, other, None, None)
    assert take_runs(backlog, "abbbaaa") == [0, 3, 4, 5, 1, 2, 6]
    assert not backlog


def test_an_idle_worker_helps_only_with_runs_that_can_be_new():
    honest, attacked = Family(has_traitors=False), Family(has_traitors=True)
    backlog = create_backlog(honest, honest, honest, attacked, attacked)
    assert take_runs(backlog, "abcc") == [0, 3, 4, None]
    assert backlog
    assert take_runs(backlog, "aa") == [1, 2]


def test_the_family_of_a_dead_worker_goes_to_another_before_a_postponed_run():
    family = Family(has_traitors=False)
    backlog = create_backlog(family, family, None)
    backlog.postpone_block(backlog.take_block("a"))
    backlog.release_blocks("a")
    assert take_runs(backlog, "bbbb") == [1, 2, 0, None]


def test_the_runs_of_a_failed_block_come_first_and_share_nothing():
    backlog = create_backlog(None)
    backlog.repeat_runs_alone(Parcel(b"", (7, 8), (Seed(1), Seed(2)), family=Family(has_traitors=False)))
    assert backlog.take_block("a").family is None
    assert take_runs(backlog, "aa") == [8, 0]
