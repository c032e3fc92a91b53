"""What models declare about themselves."""

from inspect import signature

import pytest
from accord.core.errors import UnknownNameError
from accord.models import AgreementModel, Averaging, Market, Scenario
from accord.models.catalogue import models
from accord.models.declarations import ATTRIBUTES, Feature, features


@pytest.mark.parametrize("name", list(models))
def test_models_have_the_attributes_of_the_features_that_they_declare(name: str) -> None:
    model = models[name](rng=1)
    declared = features(model)
    assert declared
    assert all(getattr(model, ATTRIBUTES[each]) is not None for each in declared)


def test_a_model_that_declares_nothing_has_what_its_attributes_show() -> None:
    class Plain(AgreementModel):
        Scenario = Scenario

        def setup(self) -> None:
            self.opinions = [0.0, 1.0]

        def advance(self) -> None: ...
        def judge(self) -> list[object]:
            return []

        def outcome(self) -> dict[str, object]:
            return {}

    assert features(Plain(rng=1)) == {Feature.OPINIONS}


def test_an_unknown_declaration_is_refused_when_the_class_is_made() -> None:
    with pytest.raises(UnknownNameError, match="unknown feature 'opinion'; did you mean 'opinions'"):

        class Misspelt(Averaging):
            has = ("opinion",)

    with pytest.raises(UnknownNameError, match="unknown theory 'spectral'"):

        class Other(Averaging):
            theory = ("spectral",)


def test_help_shows_the_parameters_of_the_scenario_and_of_the_base_class() -> None:
    parameters = signature(Market).parameters
    assert (parameters["periods"].default, parameters["replicate"].default) == (5, 0)
    assert "\nperiods : " in Market.__doc__
    assert "See `AgreementModel`." in Market.__doc__
