"""What the job offer, the flat and the supply contract share."""

from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models import Negotiation
from accord.models.bargaining.domains import domains

pytestmark = pytest.mark.quick

NAMES = ["job-offer", "flat", "supply-contract"]


@pytest.mark.parametrize("name", NAMES)
def test_the_default_tactics_agree_and_both_gain(name: str) -> None:
    model = Negotiation(domain=name, rng=1).run()
    outcome = model.outcome()
    assert (outcome["ended"], model.verdict.violated) == ("agreed", ())
    assert min(outcome["utility"], outcome["rival_utility"]) > 0
    assert tuple(model.network.node_labels) == domains.choose(name).build().names


@pytest.mark.parametrize("name", NAMES)
def test_a_saved_example_is_a_start_for_a_file(tmp_path: Path, name: str) -> None:
    bargain = domains.choose(f"{name}(reservation=[1, 2], discount=[0.9, 0.8])").build()
    again = domains.choose(*bargain.save(tmp_path / f"{name}.toml")).build()
    assert again.utilities == pytest.approx(bargain.utilities, abs=1e-9)
    assert [(each.reservation, each.discount) for each in again.profiles] == [(1, 0.9), (2, 0.8)]


def test_invalid_input_is_refused_before_anything_runs() -> None:
    with pytest.raises(InputError, match="discount has 3 entries for 2 parties"):
        domains.choose("flat(discount=[1, 1, 1])")
