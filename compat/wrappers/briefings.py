"""Old methods of the briefing for a language model."""

from ...agents.language.briefing import Briefing


def rules(self: Briefing, party: int) -> str:
    """Return the rules, and the part that the party plays."""
    return self.facts(party, is_first=True)["market"]


def situation(self: Briefing, party: int) -> str:
    """Return the current round, and the deals that the party has seen."""
    return self.facts(party, is_first=True)["state"]
