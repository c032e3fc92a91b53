"""The study of consensus times: the spectral bound holds, and the fastest weights need the fewest steps."""

from accord.analysis.measures.agreement_time import agreement_time


def test_its_small_size_confirms_the_bounds(small) -> None:
    table = agreement_time.of(small("consensus-time"))
    assert (table["agreed"] == 1).all()
    assert (table["time"] <= table["theory"] + 1).all()
    times = table.pivot(index="network", columns="weights", values="time")
    assert (times["fastest"] <= times["metropolis"]).all()
    assert times.loc["ring(n=36)", "fastest"] > 3 * times.loc["ring(n=16)", "fastest"]
