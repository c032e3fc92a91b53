"""The study of locks: all are safe except the broken one, and queues are fair."""

from accord.agents.locks import locks as catalogue
from accord.analysis.measures.locks import locks
from accord.experiments.studies import studies


def test_its_small_size_shows_which_locks_are_safe_and_fair(small) -> None:
    study = studies["locks"]
    assert set(study.factors["lock"]) == set(catalogue)
    result = small("locks")
    assert set(result.runs["status"]) == {"ok"}
    table = locks.of(result).set_index(["lock", "threads"])
    assert set(table.index[table["safe"] < 1].get_level_values("lock")) == {"check-then-set"}
    fair = table[table["variance_theory"] == 0]
    assert (fair["variance_wait"] == 0).all()
    assert (fair["mean_wait"] == fair.index.get_level_values("threads")).all()
    # only the traffic of the MCS lock does not grow with the number of threads
    traffic = table["transfers"].unstack("threads")
    assert traffic.loc["mcs", 8] < 1.5 * traffic.loc["mcs", 2]
    assert (traffic.loc[["test-and-set", "ticket"], 8] > 2 * traffic.loc[["test-and-set", "ticket"], 2]).all()
