"""The properties of a treaty that countries may join or leave, and the function that judges its membership."""

from collections.abc import Collection, Sequence

from ..verdict import Judgement, Kind, Property, Status
from .abatement import Abatement

__all__ = ["PROPERTIES", "judge"]

# Each property has a name, a kind, its statement, and the condition under which a run puts it to the test.
PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "at the end of the run, all countries are members of the treaty",
        "some country joined or left",
        violation="the run ended, and some countries stayed outside the treaty",
        success="all countries were members",
        dates_violation=False,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "at the end of the run, no country earns less than without any cooperation",
        "the treaty is in force",
        violation="a country earned less than without any cooperation",
    ),
    Property(
        "internal_stability",
        Kind.LIVENESS,
        "at the end of the run, no member wants to leave",
        "the treaty has members",
        violation="a member still wanted to leave",
        success="no member wanted to leave",
    ),
    Property(
        "external_stability",
        Kind.LIVENESS,
        "at the end of the run, no other country wants to join",
        "some country is not a member",
        violation="a country still wanted to join",
        success="no other country wanted to join",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "countries stop joining and leaving",
        "some country joined or left",
        violation="countries still joined and left",
        success="no country wanted to join or leave",
    ),
)


def judge(
    game: Abatement, members: Collection[int], movers: Sequence[int], step: int, *, moved: bool
) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order.

    The `movers` want to join or leave. `moved` says whether any country has joined or left.
    """

    def held_unless(witnesses: Sequence[int], reason: str, *, vacuous: bool) -> Judgement:
        """Judge one property. The `witnesses` are the countries that violate it.

        A violation is inconclusive while some country still wants to join or leave. `vacuous` means that the run never
        put the property to the test.
        """
        if not witnesses:
            return Judgement(Status.HELD, step, vacuous=vacuous)
        if not movers:
            return Judgement(Status.VIOLATED, step, tuple(witnesses), reason)
        return Judgement(Status.INCONCLUSIVE, reason=f"not finished at step {step}; {reason}")

    outside = [country for country in range(game.n) if country not in members]
    payoffs = zip(game.payoffs(members), game.payoffs(members=()), strict=True)
    losers = [country for country, (now, alone) in enumerate(payoffs) if now < alone]
    leaving = [country for country in movers if country in members]
    joining = [country for country in movers if country not in members]

    size_text = f"{len(members)} of {game.n} countries are members"
    agreement = held_unless(outside, size_text, vacuous=not moved)
    if movers and not outside:
        agreement = Judgement(Status.INCONCLUSIVE, reason="all countries are members, but some want to leave")
    return [
        agreement,
        held_unless(losers, "cooperation harms some countries", vacuous=len(members) < game.minimum),
        held_unless(leaving, "some members want to leave", vacuous=not members),
        held_unless(joining, "some countries want to join", vacuous=not outside),
        held_unless(movers, "countries keep joining and leaving", vacuous=not moved),
    ]
