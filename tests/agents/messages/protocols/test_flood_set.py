import pytest
from accord.experiments import explore
from accord.models import Generals

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("f", [0, 1, 2])
def test_all_decide_the_smallest_input_after_f_plus_1_rounds(f: int) -> None:
    model = Generals(
        network="complete(n=4)", protocol="flood-set", initial="given(values=[3, 1, 2, 1])", f=f, rng=1
    ).run()
    outcome = model.outcome()
    assert (outcome["value"], outcome["last_decision"]) == (1, f + 1)
    assert outcome["messages"] == (f + 1) * 4 * 3


def test_f_plus_1_rounds_are_necessary_and_enough_for_every_crash() -> None:
    enough = explore("flood-set", inputs=[0, 1, 1], crashes=1)
    assert enough.is_totally_correct
    fewer = explore("flood-set(rounds=1)", inputs=[0, 1, 1], crashes=1)
    assert fewer["agreement"].result == "violated"
    run = fewer["agreement"].run
    assert run is not None
    assert "agreement" in run.verdict.violated
