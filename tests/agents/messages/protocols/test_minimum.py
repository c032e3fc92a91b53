import pytest
from accord.agents.messages.protocols import protocols
from accord.core.errors import InputError
from accord.models import Generals

pytestmark = pytest.mark.quick


def run(protocol: str, **settings: object) -> Generals:
    return Generals(
        network="complete(n=4)", protocol=protocol, initial="given(values=[3, 1, 2, 1])", rng=1, **settings
    ).run()


def test_all_decide_the_smallest_input_after_one_delay() -> None:
    outcome = run("minimum").outcome()
    assert (outcome["value"], outcome["messages"], outcome["last_decision"]) == (1, 12, 1)


def test_parties_that_wait_for_all_are_blocked_by_a_crash() -> None:
    model = run("minimum", traitors=1, conduct="silent")
    assert model.outcome()["ended"] == "blocked"
    assert model.verdict["termination"].reason == "minimum may block if a party fails"


def test_missing_inputs_are_not_proven() -> None:
    assert protocols.choose("minimum(missing=1)").unproven(4, 1) == "proven for missing=0, not for missing=1"
    with pytest.raises(InputError, match="missing"):
        protocols.choose("minimum(missing=-1)")
