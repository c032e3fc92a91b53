"""Accusations: who has accused whom in a market with a reputation, and who is banned."""

from typing import Any, NamedTuple

from ..labels import party_name

__all__ = ["FALSE", "IGNORED", "TRUE", "Accusations", "has_accusations"]

TRUE, FALSE, IGNORED = "True accusation", "False accusation", "Not counted"


def has_accusations(model: Any) -> bool:
    """Return whether the traders of a model can accuse each other."""
    return getattr(model, "community", None) is not None and model.scenario.reputation.takes_accusations


class Accusations(NamedTuple):
    """All accusations of a run so far, for pictures and pages. Parties are given as nodes.

    `arrows` has the pairs of an accuser and an accused party, for each kind of accusation that has occurred: `TRUE`,
    `FALSE`, or `IGNORED` if the rule did not count it. A repeated accusation has one pair. `banned` has the parties
    that are banned now. `story` is one sentence about the first ban of an honest trader, or else about the latest ban.
    It is empty without a ban.
    """

    arrows: dict[str, list[tuple[int, int]]]
    banned: list[int]
    story: str

    @classmethod
    def of(cls, model: Any) -> "Accusations":
        """Return the accusations of a market with a reputation. The run may still be in progress."""
        made = model.community.accusations
        counted = {(each.accuser, each.accused) for each in made if each.counted}
        arrows = {
            TRUE: {(each.accuser, each.accused) for each in made if each.counted and each.is_true},
            FALSE: {(each.accuser, each.accused) for each in made if each.counted and not each.is_true},
            IGNORED: {(each.accuser, each.accused) for each in made} - counted,
        }
        drawn = {kind: sorted(pairs) for kind, pairs in arrows.items() if pairs}
        return cls(drawn, sorted(model.community.banned), _story(model))


def _story(model: Any) -> str:
    traitors = set(model.traitors.tolist())
    bans = model.community.bans
    if not bans:
        return ""
    ban = next((each for each in bans if each.accused not in traitors), bans[-1])
    who = "a traitor" if ban.accused in traitors else "an honest trader"
    by = "" if ban.listener is None else f" by {party_name(model.label(ban.listener))}"
    return f"In period {ban.period}, {who}, {party_name(model.label(ban.accused))}, was banned{by}."
