import pytest
from accord.analysis.pictures.main import main_picture
from accord.analysis.pictures.main.deals import deals
from accord.models.catalogue import models


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    ["negotiation", "market", "matching", "legislature", "coalition", "treaty", "exchange", "dispatch"],
)
def test_a_model_has_its_picture_before_the_first_step(name: str) -> None:
    model = models[name](rng=1)
    assert main_picture(model) is deals
    assert model.plot(panel=0).axes[0].get_title()
    assert model.clock == 0
