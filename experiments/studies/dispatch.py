"""Dispatch: the effect of lies on generating units that agree on a price, and how to limit it.

**Question.** The six units of MATPOWER's case30 agree on a price without a central operator. What happens if one unit
always quotes the price 5? When does trimmed averaging limit the damage? A unit can also lie about its costs. Which of
these lies increase its gain? Are they still profitable if each unit is paid the costs that the others avoid because it
takes part (Vickrey, Clarke, Groves)?
**Design.** W-MSR tolerates no traitor on the ring, and one or two traitors on the other networks. Each unit in turn is
the only liar. Lies about costs are tested on the ring with linear averaging, and the liar claims from half to three
times its true costs. In the control runs, the same unit is honest, and the rule still removes extreme prices. Nothing
is random, so each point is run once. Units never lie about the mismatch between demand and supply, against which no
rule would protect them.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["dispatch"]

_STUBBORN = "stubborn(value=5.0)"  # the complete text of the level, which `where` compares
_FACTORS = [round(0.5 + 0.05 * step, 2) for step in range(51)]
_ONCE = "(traitors == 1 or placement == 'given(nodes=[0])')"
_PRICE_LIES = f"conduct == '{_STUBBORN}' and payment == 'uniform' and {_ONCE}"
_COST_LIES = f"conduct != '{_STUBBORN}' and network == 'ring(n=6)' and rule == 'linear' and traitors == 1"

dispatch = Study(
    name="dispatch",
    question="What is the effect of lies about prices and costs on units that agree on a dispatch, and what limits it?",
    model="dispatch",
    factors={
        "case": "ieee(case30)",
        "network": ["ring(n=6)", "harary(k=3, n=6)", "wheel(n=6)", "complete(n=6)"],
        "rule": ["linear", "trimmed-mean", "w-msr"],
        "payment": ["uniform", "vcg"],
        "traitors": [0, 1],
        "conduct": [_STUBBORN, *(f"misreport(factor={factor})" for factor in _FACTORS)],
        "placement": [f"given(nodes=[{node}])" for node in range(6)],
    },
    where=f"({_PRICE_LIES}) or ({_COST_LIES})",
    control={"conduct": "honest"},
    seed=1,
    record=(),
    measures=("dispatch", "best-lies"),
    figures=("dispatch-rounds",),
    answer=Answer(
        "False prices cause overproduction, and false costs pay. On a complete network, one unit that insists on a "
        "high price causes {plain:.0f} MW of excess supply, but none if the others ignore extreme prices (W-MSR). "
        "Misreporting costs raises a unit's gain by up to {uniform:.0%}, except under Vickrey-Clarke-Groves payments.",
        plain=cell("mismatch", network="complete(n=6)", rule="linear", conduct=_STUBBORN),
        trimmed=cell("mismatch", network="complete(n=6)", rule="w-msr", conduct=_STUBBORN),
        uniform=cell("more", payment="uniform", of_rows="greatest"),
        vcg=cell("more", payment="vcg", of_rows="greatest"),
        holds="abs(trimmed) < 0.001 < plain and vcg < 1e-6 < uniform",
    ),
    small=Small(
        factors={
            "network": ["ring(n=6)", "complete(n=6)"],
            "rule": ["linear", "w-msr"],
            "conduct": [
                _STUBBORN,
                "misreport(factor=1.0)",
                "misreport(factor=1.05)",
                "misreport(factor=1.1)",
            ],
            "placement": ["given(nodes=[0])", "given(nodes=[3])"],
        }
    ),
    expected_cautions={
        "cut-runs": "Prices need not settle if units ignore extreme neighbours, which is one of the study's results.",
    },
)
