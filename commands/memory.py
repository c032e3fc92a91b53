"""Memory: say what needed more memory than the machine has, and what the user can do."""

from traceback import walk_tb

__all__ = ["cause"]

_CAUSES = {
    "models.networks": "the network; use a smaller one",
    "models.bargaining": "the outcomes of the negotiation; use fewer issues or levels",
    "agents.bargaining": "the outcomes of the negotiation; use fewer issues or levels",
    "models.stores.jepsen_reader": "the history; check a part of it",
    "models.stores.linearizability": "the history; check a part of it",
    "models.exploration": "the states of the system; lower --max-states, or explore a smaller system",
    "models.files": "a file; use a smaller file",
    "models.spreadsheets": "a table; use a smaller file",
    "analysis": "the analysis of the results; select fewer runs, or record fewer details",
    "experiments.storage.shards": "the results; select fewer runs, or record fewer details",
}
"""For each package or module of accord, what needs much memory there."""


def cause(error: MemoryError) -> str:
    """Return what needed the memory, and a way out. The last function that has an entry in `_CAUSES` determines it.

    >>> cause(MemoryError())
    'this command; use a smaller network, fewer parties or fewer levels'
    """
    modules = [str(frame.f_globals.get("__name__")) for frame, _ in walk_tb(error.__traceback__)]
    for module in reversed(modules):
        for place, told in _CAUSES.items():
            if f"{module}.".startswith(f"accord.{place}."):
                return told
    return "this command; use a smaller network, fewer parties or fewer levels"
