"""How tables and figures treat the results of the opinion models."""

lazy import pandas as pd

from ..declarations import ResultRules

__all__ = ["OpinionRules"]

_SHIFTED_CONSENSUS = {"agreement": "held", "validity": "held", "average": "violated"}


class OpinionRules(ResultRules):
    """The result rules of `Averaging`, from which those of `Vectors` derive."""

    def describe_misleading_mean(self, runs: pd.DataFrame, name: str) -> str:
        """Say if runs count as tolerated although traitors have moved a mean that the rule conserves."""
        if name != "tolerated":
            return ""
        verdicts = runs.reindex(columns=list(_SHIFTED_CONSENSUS))
        count = int(verdicts.eq(list(_SHIFTED_CONSENSUS.values())).all(axis=1).sum())
        if not count:
            return ""
        return (
            "Agreement and validity can hold even if traitors pull the consensus towards their own values, "
            f"as they did in {count:,} {'run' if count == 1 else 'runs'}."
        )
