"""What has happened in a run of `servers`: how many commands were answered."""

from ....models.catalogue.servers import Servers
from ....models.verdict import Kind
from ...labels import plural
from .wording import RunSummary, state_counts

__all__ = ["summarise_servers"]


def summarise_servers(model: Servers) -> RunSummary:
    """Return the count of the answered commands, and why the others were not served."""
    outcome = model.outcome()
    whose = " of honest clients" if model.scenario.liars else ""
    commands = plural(outcome["asked"], "command")
    counts = state_counts(model, f"the servers have answered {outcome['answered']:,} of {commands}{whose}")

    for declared in model.properties:
        if declared.kind is Kind.SAFETY and declared.name in model.verdict.violated:
            return RunSummary(counts, f"No command counts as served, because {declared.violation}.")
    if outcome["quorum_lost"]:
        reason = "too many servers have crashed, are silent or are cut off"
        return RunSummary(counts, f"A client can no longer reach a quorum, because {reason}.")
    if outcome["ended"] == "blocked":
        return RunSummary(counts, "The run is blocked: no further answer can come.")
    return RunSummary(counts)
