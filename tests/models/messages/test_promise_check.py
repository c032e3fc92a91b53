"""A user's channel that breaks its promises stops the run, so that no verdict blames the protocol."""

from typing import ClassVar

import pytest
from accord import InputError
from accord.models import Channel, Generals, Servers


class Dropping(Channel):
    def route(self, rng, now, sender, recipient, message, arrivals):
        return () if recipient == 1 else arrivals


class DeclaredDropping(Dropping):
    def reliable(self, before):
        return False


class Late(Channel):
    def route(self, rng, now, sender, recipient, message, arrivals):
        return tuple(arrival + 0.3 for arrival in arrivals)


class DeclaredLate(Late):
    def worst(self, before):
        return before + 0.3


class Doubling(Channel):
    def route(self, rng, now, sender, recipient, message, arrivals):
        return arrivals * 2


class DeclaredDoubling(Doubling):
    repeats: ClassVar[bool] = True


@pytest.mark.parametrize("model", [Generals, Servers])
@pytest.mark.parametrize(
    ("broken", "kept", "fix"),
    [
        (Dropping, DeclaredDropping, "define reliable"),
        (Late, DeclaredLate, "define worst"),
        (Doubling, DeclaredDoubling, "define the property repeats"),
    ],
)
def test_a_channel_must_declare_its_faults(model, broken, kept, fix):
    with pytest.raises(InputError, match=fix):
        model(channel=broken(), max_steps=5, rng=1).run()
    assert model(channel=kept(), max_steps=5, rng=1).run().clock > 0


def test_declared_losses_do_not_count_against_the_protocol():
    verdict = Generals(channel=DeclaredDropping(), rng=1).run().verdict
    assert verdict.violated == ()


def test_a_later_channel_can_restore_the_promises():
    stabilisation = Generals.Scenario(channel="stabilisation(at=4, bound=2)").channel
    assert Generals(channel=Dropping() + Late() + stabilisation, rng=1).run().verdict.violated == ()
