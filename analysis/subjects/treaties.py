"""Treaties: the predicted probability of ratification, and the runs with the role of their traitors."""

from math import isnan, nan
from typing import Any

from pandas import DataFrame, notna

from ...agents.conducts import Conduct
from ...agents.messages.base import Protocol
from ...agents.messages.protocols.ratification import Ratification
from ...models.bargaining.domains import Domain
from ...models.bargaining.domains.random import Random
from ...models.declarations import Theory
from ..runs.scenarios import described
from ..runs.sizes import count_parties
from ..theory import ratification as theory
from ..theory.connectivity import least_connectivity
from ..vocabulary.text_forms import level_labels
from . import prediction

__all__ = ["approval", "ratified", "treaties"]

# how traitors vote under each conduct (None: by their own preferences); under other conducts, their votes are unknown
_VOTERS = {"silent": "silent", "forging": "willing", "equivocating": None, "colluding": None}


@prediction(Theory.RATIFICATION, otherwise=nan)
def approval(domain: Domain) -> float:
    """Return the probability that a party approves of a deal that others have chosen; NaN if unknown.

    >>> from accord.models.bargaining.domains.pie import Pie
    >>> round(approval(Random(parties=10, issues=1, reservation=0.25)), 9), approval(Pie())
    (0.7, nan)
    """
    if not isinstance(domain, Random) or (domain.issues, domain.opposition) != (1, None):
        return nan
    return (
        nan if isinstance(domain.reservation, tuple) else theory.approval(domain.levels, domain.reservation)
    )


@prediction(Theory.RATIFICATION, otherwise=nan)
def ratified(
    protocol: Protocol,
    domain: Domain,
    draft: str,
    traitors: int,
    conduct: Conduct,
    nodes: int,
    needed: int,
    traitor_nodes: Any,
    proposer: Any = None,
    connectivity: Any = None,
) -> float:
    """Return the probability that a treaty is ratified if an honest proposer drafts the best deal for itself.

    The result is NaN in other cases. The domain must have one issue and independent random preferences, because each
    country then approves independently of the others. The votes of traitors are known only for some conducts. Silent
    traitors never vote, and forging traitors vote for every deal. Equivocating and colluding traitors vote by their own
    preferences. The traitors must not be able to cut the network.

    Examples
    --------
    >>> from accord.agents.conducts.silent import Silent
    >>> settings = {"protocol": Ratification(), "domain": Random(parties=10, issues=1, reservation=0.25)}
    >>> settings |= {"traitors": 1, "conduct": Silent(), "nodes": 10, "needed": 7, "traitor_nodes": "3"}
    >>> round(ratified(draft="selfish", **settings), 4), ratified(draft="passable", **settings)
    (0.5518, nan)
    """
    p = approval(domain)
    voters = _VOTERS.get(str(conduct), "") if traitors else None
    known = isinstance(protocol, Ratification) and draft == "selfish" and voters != ""
    # stored runs without the column `proposer` have node ids in the column `traitor_nodes`
    lies = proposer == "traitor" if isinstance(proposer, str) else "0" in str(traitor_nodes).split()
    is_cut = notna(connectivity) and connectivity < min(
        nodes - 1, least_connectivity(int(traitors), liars=protocol.relays_can_lie)
    )
    if not known or isnan(p) or needed <= 0 or lies or is_cut:
        return nan
    liars = {voters: int(traitors)} if voters else {}
    return theory.passes(int(nodes), int(needed), p, **liars)


def treaties(runs: DataFrame) -> DataFrame:
    """Return the runs of a treaty sweep with all settings, the number of parties and the role of the traitors.

    The column `proposer` is "honest" or "traitor", and the column `liars` describes the traitors in words. Failed runs
    lack `needed` and `proposer`. Both are taken from runs with the same settings.
    """
    runs = described(runs)
    # stored runs without the column `proposer` have node ids in the column `traitor_nodes`
    ids = runs["traitor_nodes"].astype(object)
    first = ids.map(lambda nodes: "traitor" if "0" in str(nodes).split() else "honest").where(ids.notna())
    runs = runs.assign(proposer=runs["proposer"].fillna(first) if "proposer" in runs else first)
    alike = ["network", "protocol", "traitors", "placement"]
    filled = {"nodes": count_parties(runs)}
    for column, otherwise in (("needed", 0), ("proposer", "honest")):
        filled[column] = runs[column].fillna(runs.groupby(alike)[column].transform("first")).fillna(otherwise)
    runs = runs.assign(**filled)
    labels = level_labels(runs["conduct"])
    liars = [
        f"{labels[conduct]} traitors, {'one of whom proposes' if proposer == 'traitor' else 'honest proposer'}"
        for conduct, proposer in zip(runs["conduct"], runs["proposer"], strict=True)
    ]
    return runs.assign(needed=runs["needed"].astype(int), liars=liars)
