"""The released functions for gains still take a model."""

import pytest
from accord.models import Negotiation
from accord.models.deals import base


def test_the_gains_are_those_of_the_model():
    model = Negotiation(rng=1).run()
    with pytest.warns(DeprecationWarning, match="summarise_gains"):
        assert base.run_gains(model)["honest_gain"] == model.outcome()["honest_gain"]
    with pytest.warns(DeprecationWarning, match="tabulate_gains"):
        assert base.party_gains(model=model)["gain"].tolist() == model.gains().tolist()
