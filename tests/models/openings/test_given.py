"""First opinions from a list."""

import numpy as np
import pandas as pd
import pytest
from accord.agents.opinions.rules.friedkin_johnsen import FriedkinJohnsen
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.networks.network import Network
from accord.models.openings.given import Given

PATH = Network.from_edges(3, [0, 1], [1, 2], name="path")


def test_one_a_node() -> None:
    assert Given((1, 2, 3)).opinions(PATH, np.random.default_rng(1)).tolist() == [1, 2, 3]


@pytest.mark.parametrize("values", [(1.0,), (1.0, 2.0, 3.0, 4.0)])
def test_not_one_a_node(values: tuple[float, ...]) -> None:
    with pytest.raises(InputError, match=f"the list has {len(values)} opinions, but path has 3 nodes"):
        Given(values).opinions(PATH, np.random.default_rng(1))


def test_no_nan() -> None:
    with pytest.raises(InputError, match="finite"):
        Given((1.0, float("nan")))


def test_too_large_numbers() -> None:
    with pytest.raises(InputError, match=r"values.1: 1e\+308 is too large"):
        Given((1.0, 1e308))


def test_names_in_the_index_of_a_series_are_matched() -> None:
    opinions = pd.Series({"ann": 0.1, "zoe": 0.3})
    model = Averaging(network=[("zoe", "ann")], initial=opinions, rng=1)
    assert dict(zip(model.network.labels, model.opinions.tolist(), strict=True)) == opinions.to_dict()
    assert Averaging(model.scenario.but(), rng=1).opinions.tolist() == [0.3, 0.1]
    assert str(model.scenario.initial) == "given(values=[0.1, 0.3], nodes=[ann, zoe])"
    numbers = pd.Series([0.1, 0.3], index=[1, 0])
    assert Averaging(network="path(n=2)", initial=numbers, rng=1).opinions.tolist() == [0.3, 0.1]


def test_names_that_do_not_fit_are_refused() -> None:
    with pytest.raises(
        InputError, match=r"have different names \(ann, zo only in initial, 0, 1 only in network\)"
    ):
        Averaging(network="path(n=2)", initial=pd.Series({"ann": 0.1, "zo": 0.3}))
    with pytest.raises(InputError, match=r"ann, zo only in rule\.susceptibility"):
        Averaging(
            network="path(n=2)", rule=FriedkinJohnsen(susceptibility=pd.Series({"ann": 0.1, "zo": 0.3}))
        )
