import pytest
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.gains import gains
from accord.models.catalogue import models


def drawn(name: str) -> list[list[float | None]]:
    address = named(name).side.address.at(999)
    series = views["gains"](Playback(models[address.model], address))["series"]
    return [[point["value"][0] for point in each["data"]] for each in series if each["name"]]


def test_one_of_three_friends_gains_nothing() -> None:
    assert sorted(drawn("triangle-no-peace")[0]) == [0, 0.5, 0.5]


def test_a_liar_has_its_own_bar_and_gains_more_than_theory_predicts() -> None:
    honest, traitors, due = drawn("price-liar")
    assert (len(honest), len(traitors)) == (5, 1)
    assert (traitors[0], due[0]) == pytest.approx((76, 40), abs=0.5)


def test_bars_name_the_roles_of_their_parties() -> None:
    jobs = Playback(models["negotiation"], named("two-jobs").side.address).model
    assert gains(jobs).y.names[1:3] == ["employer 1", "candidate 2"]
    assert {name.split()[0] for name in gains(models["market"](rng=1)).y.names} == {"buyer", "seller"}
