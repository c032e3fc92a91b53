"""Copies of a negotiation go on exactly as the original."""

import copy
import pickle
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Negotiation, Table
from accord.models.bargaining.procedures import procedures
from accord.models.bargaining.procedures.alternating_offers import AlternatingOffers

pytestmark = pytest.mark.quick


def pickled(model: Negotiation) -> Any:
    return pickle.loads(pickle.dumps(model))


def story(model: Negotiation) -> object:
    moves = [list(table.transcript) for table in model.run().tables]
    return moves, model.deals, model.caught, model.clock, str(model.outcome())


class Generating(AlternatingOffers):
    """A user's procedure that is a generator."""

    def rounds(self, table: Table) -> Iterator[None]:
        yield from super().rounds(table)


@pytest.mark.parametrize("twin", [copy.deepcopy, pickled])
@pytest.mark.parametrize(
    "settings",
    [
        *({"procedure": each} for each in procedures if each not in ("single-text", "deferred-acceptance")),
        {"procedure": "single-text", "tactic": "annealing", "rivals": "annealing"},
        {"network": "star(n=4)", "capacity": 1, "rival_offers": "told", "rivals": "micro"},
        {"domain": "random(parties=3)", "network": "complete(n=3)"},
        {"network": "ring(n=4)", "break_off": 0.02, "traitors": 1, "conduct": "drift"},
    ],
    ids=str,
)
@pytest.mark.slow
def test_a_copy_goes_on_as_the_original(twin: Callable[..., Negotiation], settings: dict[str, Any]) -> None:
    settings = {"domain": "pie(steps=60)", "tactic": "micro", "rivals": "random", "deadline": 60, **settings}
    model = Negotiation(**settings, rng=3)
    copies = [twin(model)]
    for _ in range(3):
        if model.running:
            model.step()
            copies.append(twin(model))
    expected = story(Negotiation(**settings, rng=3))
    assert [story(each) for each in (model, *copies, twin(model))] == [expected] * (len(copies) + 2)


@pytest.mark.parametrize("twin", [copy.deepcopy, pickled])
def test_a_generator_is_refused_only_in_the_middle_of_a_run(twin: Callable[..., Negotiation]) -> None:
    model = Negotiation(procedure=Generating(), tactic="micro", rng=1)
    before = twin(model)
    model.step()
    with pytest.raises(InputError, match=r"procedure=generating keeps its state in a generator.* first step"):
        twin(model)
    assert story(model) == story(before) == story(twin(model)) == story(Negotiation(tactic="micro", rng=1))
