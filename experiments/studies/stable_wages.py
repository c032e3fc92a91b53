"""Stable wages: the wage by the number of applicants, with haggling and with deferred acceptance.

**Question.** Does haggling find the wage at which no firm and no applicant would rather deal with each other? Who can
gain by a false claim in deferred acceptance?
**Design.** Three firms (the buyers) have one job each, which is worth 80. One to eight applicants (the sellers) have
the cost 30. Wages go from 0 to 100 or to 200, in steps of 1. One firm is honest, or claims the value 40. It is a
proposer if the first side proposes, and otherwise a receiver.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["stable_wages"]

_NARROW, _WIDE = "trade(value=80.0, cost=30.0)", "trade(high=200.0, steps=200, value=80.0, cost=30.0)"
_MARKETS = [f"complete-bipartite(a=3, b={applicants})" for applicants in range(1, 9)]
_FIRMS, _APPLICANTS = "deferred-acceptance", "deferred-acceptance(proposers=second)"
_THREE_PROPOSE = {"procedure": _APPLICANTS, "network": _MARKETS[2], "domain": _NARROW}

stable_wages = Study(
    name="stable-wages",
    question="Does haggling find the stable wage, and who gains by a false claim in deferred acceptance?",
    model="negotiation",
    factors={
        "domain": [_NARROW, _WIDE],
        "network": _MARKETS,
        "roles": "{0: buyer, 1: buyer, 2: buyer, '*': seller}",
        "capacity": 1,
        "procedure": ["alternating-offers", _FIRMS, _APPLICANTS],
        "traitors": 1,
        "placement": "first",
        "conduct": "bluff(share=0.5)",
    },
    control={"conduct": "honest"},
    replicates=20,
    seed=1,
    record=("parties",),
    measures=("stable-prices", "liars"),
    figures=("stable-prices",),
    answer=Answer(
        "Haggling misses the stable wage, at which no firm and applicant would rather deal with each other. Three "
        "firms each have a job worth 80, and applicants accept no less than 30. With five applicants, the stable wage "
        "is {stable:.0f}, but haggling gives {narrow:.0f} if demands can start at 100, and {wide:.0f} if they can "
        "start at 200. In deferred acceptance, one side proposes wages, and the other keeps its best offer so far. A "
        "firm that claims that its job is worth only half gains nothing if the firms propose. If there are three "
        "applicants and they propose, the claim raises its profit from {truthful:.0f} to {lying:.0f}.",
        stable=cell("most_stable", sellers=5, of_rows="greatest"),
        narrow=cell("price", sellers=5, procedure="alternating-offers", conduct="honest", domain=_NARROW),
        wide=cell("price", sellers=5, procedure="alternating-offers", conduct="honest", domain=_WIDE),
        proposer=cell("traitor_change", procedure=_FIRMS, of_rows="greatest"),
        truthful=cell("traitor_gain", conduct="honest", **_THREE_PROPOSE),
        lying=cell("traitor_gain", conduct="bluff(share=0.5)", **_THREE_PROPOSE),
        holds="stable < 30.5 and stable + 5 < narrow < wide and proposer < 1e-9 and lying > truthful + 1",
    ),
    small=Small(factors={"network": [_MARKETS[1], _MARKETS[2], _MARKETS[4]]}, replicates=2),
)
