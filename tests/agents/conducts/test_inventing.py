"""The conduct that invents rival offers. Its effects are in the tests of alternatives."""

import pytest
from accord.agents import InputError
from accord.agents.conducts.inventing import Inventing
from accord.models import Market, Matching, Negotiation

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("share", "true", "told"), [(0, 4, 4), (0.5, 4, 14), (1, 0, 24), (0.5, 30, 30)])
def test_the_told_offer_lies_between_the_true_one_and_the_best(share, true, told):
    assert Inventing(share=share).tells(true, 24) == told


@pytest.mark.parametrize("model", [Market, Matching])
def test_only_negotiations_have_rival_offers(model):
    assert Negotiation.Scenario.accepts("conduct", "inventing")
    assert not model.Scenario.accepts("conduct", "inventing")
    with pytest.raises(InputError, match="only the model negotiation"):
        model(traitors=1, conduct="bluff + inventing")
