"""The reasons in the column `uncovered` that say only that accord knows no proof for a user's protocol."""

__all__ = ["AGENTS_WITHOUT_PROOF", "PROTOCOL_WITHOUT_PROOF"]

AGENTS_WITHOUT_PROOF = "a class of agents, for which accord knows no proof"
PROTOCOL_WITHOUT_PROOF = "not proven, because it does not define the method `proven`"
