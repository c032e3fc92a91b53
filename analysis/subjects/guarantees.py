"""Guarantees: the properties that no strategy of the traitors can violate in a run, according to a proof.

Message protocols are proven for a number of traitors, and their runs record whether they are within this bound. For
the averaging rule W-MSR, the guarantees depend on the network [1]_. If a run violates a guaranteed property, accord has
a bug, or the run is outside the assumptions of the proof. The tables of measures count the runs that a proof covers,
and those that broke it or did not test it.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.
"""

from collections.abc import Sequence
from math import isnan, nan
from typing import Any

from pandas import DataFrame, Series
from scipy.sparse import csr_array

from ...agents.messages.base import Timing
from ...agents.opinions.rules import keeps_call_of
from ...agents.opinions.rules.w_msr import WMSR
from ...core.errors import InputError
from ...core.frame_types import AnySeries, IntSeries
from ...models.declarations import Feature, Theory
from ...models.messages.base import MessageModel
from ...models.messages.guarantees import untimely
from ...models.opinions.equal_weights import EqualWeights
from ...models.opinions.setup import build_fixed_network_and_weights
from ...models.verdict import Kind
from ..runs.frames import number_groups, select_finished_runs
from ..runs.setting_columns import find_model_class
from ..runs.verdicts import is_unsafe
from ..statistics.endings import Outcome
from ..statistics.tallies import judge_safety
from ..theory.robustness import tolerated_traitors
from . import prediction
from .chains import double_spend
from .model_types import has_mining_theory, has_robustness_theory
from .robustness import provably_tolerated
lazy from ...models.agreement import AgreementModel
lazy from ...models.catalogue.averaging import Averaging

__all__ = ["expected_share", "guarantee_counts", "guaranteed", "is_outside_all_proofs"]

_SECONDS = 2.0  # time limit for deciding how many traitors a network tolerates
_SESSION_PROPERTIES = ("read_your_writes", "monotonic_reads")  # registers can be correct without them
# in a settlement, `covered` is only about the servers' ledger
_LEDGER_PROPERTIES = ("conservation", "uniqueness")
_SAFETY_PROPERTIES = ("agreement", "validity", "integrity")


def guaranteed(runs: DataFrame) -> AnySeries:
    """Return the names of the properties that are guaranteed in each run, as a tuple.

    The tuple is empty if no proof applies to the run, or if accord does not know one.

    >>> from accord import sweep
    >>> point = {"network": "complete(n=5)", "rule": ["linear", "w-msr"], "traitors": 1}
    >>> guaranteed(sweep("averaging", point).runs).tolist()
    [(), ('validity', 'agreement')]
    """
    model_class = find_model_class(runs)
    if model_class is not None and "covered" in runs.columns:
        guarantees = _list_covered_properties(runs, model_class)
    elif model_class is not None and Feature.OPINIONS in (model_class.has or ()):
        return _resilient.of(runs)  # the guarantees of W-MSR, computed from the settings of each run
    else:
        guarantees = [()] * len(runs)
    return Series(guarantees, index=runs.index, dtype=object)


def _list_covered_properties(runs: DataFrame, model_class: type[AgreementModel]) -> list[tuple[str, ...]]:
    """Return the guarantees of runs whose column `covered` says whether they meet the assumptions of their proof."""
    if Feature.MESSAGES in (model_class.has or ()):
        safety = (declared.name for declared in model_class.properties if declared.kind is Kind.SAFETY)
        names = tuple(name for name in safety if name not in _SESSION_PROPERTIES)
    else:  # a settlement
        names = _LEDGER_PROPERTIES
    is_covered = runs["covered"].eq(True).fillna(False)  # a missing value counts as False
    guarantees = [names if covered else () for covered in is_covered]

    # A settlement also guarantees "balance" in the runs that have a bound on the imbalance.
    if "imbalance_bound" in runs.columns:
        for index, has_bound in enumerate(runs["imbalance_bound"].notna()):
            if has_bound:
                guarantees[index] += ("balance",)
    return guarantees


@prediction(Theory.ROBUSTNESS, otherwise=())
def _resilient(network: Any, rule: Any, weights: Any, traitors: int) -> tuple[str, ...]:
    """Return the guarantees of W-MSR. The traitors may send different opinions to different neighbours."""
    if not keeps_call_of(rule, WMSR) or network.is_random:
        return ()

    built_network, matrix = build_fixed_network_and_weights(network, weights)
    f = rule.facing(traitors).f or 0  # the number of traitors that the rule is configured for
    is_constant = built_network.changes is None and built_network.delays is None
    if traitors > f or not is_constant or not _are_weights_proven(matrix):
        return ()

    try:
        tolerated = tolerated_traitors(built_network, equivocating=True, time_limit=_SECONDS)
    except InputError, TimeoutError:  # the network is disconnected, or too large to decide
        tolerated = 0
    return ("validity", "agreement") if f <= tolerated else ("validity",)


def expected_share(model: AgreementModel, response: str) -> float:
    """Return the share of runs with a response that theory guarantees or predicts for the settings of a model.

    - Message protocols and stores: the share of runs with agreement, validity or integrity is 1 if the run is within
      the proven bounds, and otherwise 0, because nothing is guaranteed.
    - Averaging with W-MSR: the same for "agreement" and "tolerated" (agreement and validity).
    - Proof of work: the exact probability of "double_spent".

    The model must not have made a step yet. The response is the name of a property, of a quantity or of a column. The
    result is NaN if accord knows no theory for it.

    Examples
    --------
    >>> from accord.models import Chain, Generals
    >>> settings = {"protocol": "bracha", "traitors": 1, "allow_below_bound": True}
    >>> [expected_share(Generals(network=f"complete(n={n})", **settings), "agreement") for n in (3, 4)]
    [0.0, 1.0]
    >>> round(expected_share(Chain(attack="double-spend", share=0.1, confirmations=2, delay=0), "double_spent"), 3)
    0.056
    """
    if response in _SAFETY_PROPERTIES and "covered" in model.outcomes:
        return 0.0 if model.uncovered else 1.0  # an uncovered run is outside the proven bounds
    if response in ("agreement", "tolerated"):
        if not has_robustness_theory(model):
            return nan
        return _expect_resilience(model)
    if response == "double_spent" and has_mining_theory(model):
        settings = model.scenario
        probabilities = double_spend(settings.attack, settings.share, settings.confirmations, settings.delay)
        return probabilities.rosenfeld  # Rosenfeld's formula is the exact one
    return nan


def _are_weights_proven(matrix: EqualWeights | csr_array) -> bool:
    """Return whether the proof for W-MSR covers the weights: none is negative, and those on oneself are positive."""
    if isinstance(matrix, EqualWeights):
        return bool(matrix.other >= 0 and matrix.own > 0)
    return bool(matrix.data.min() >= 0 and matrix.diagonal().min() > 0)


def _expect_resilience(model: Averaging) -> float:
    """Return 1 if W-MSR provably tolerates the traitors of a model, and otherwise 0; NaN if no theory applies."""
    tolerated = provably_tolerated(model)
    if isnan(tolerated):
        return nan
    scenario = model.scenario
    _, matrix = build_fixed_network_and_weights(scenario.network, scenario.weights)
    if not _are_weights_proven(matrix):
        return nan
    # if the rule drops more opinions than the network can spare, not even a run without traitors is covered
    f = getattr(scenario.rule, "f", None) or 0
    return float(max(scenario.traitors, f) <= tolerated)


def is_outside_all_proofs(model: AgreementModel) -> bool:
    """Return whether no proof covers the run of a message protocol, however many parties it had.

    This is so if the protocol has unproven thresholds, or does not tolerate this kind of faults or delays.
    """
    if not isinstance(model, MessageModel):
        return False
    scenario = model.scenario
    protocol = scenario.protocol
    if scenario.traitors and scenario.conduct.faults > protocol.faults:
        return True
    if protocol.timing is Timing.SYNCHRONOUS and untimely(scenario, model.network):
        return True
    n = model.network.n
    return bool(protocol.unproven(n, scenario.choose_f_for_network(model.network)))


def guarantee_counts(runs: DataFrame, by: Sequence[str], kept: Outcome | None = None) -> dict[str, IntSeries]:
    """Return the columns `covered` and `broken` for the rows of a summary, and the gaps of `covered` if there are any.

    `kept` says whether the guaranteed properties held. By default, these are safety and a guaranteed termination.
    """
    is_finished = runs.index.isin(select_finished_runs(runs).index)
    covered = runs["covered"].eq(True).fillna(False).astype(bool) & is_finished
    if kept is None:
        kept = judge_safety(runs)
        broken = is_unsafe(runs) | (runs["termination"] == "violated")
    else:
        broken = kept.values == 0  # 1 if the properties held, 0 if not, and NaN if this is unknown

    flags_by_column = {"covered": covered, "broken": covered & broken}
    # A gap is a reason why a run did not decide the properties, such as "untested".
    for gap, has_gap in kept.gaps.items():
        flags = covered & has_gap & ~broken
        if flags.any():
            flags_by_column[f"covered_{gap}"] = flags

    groups = number_groups(runs, by)
    counts = DataFrame(flags_by_column).groupby(groups).sum().reset_index(drop=True)
    columns = sorted(flags_by_column, key=lambda name: name == "broken")  # `broken` comes last
    return {name: counts[name].astype(int) for name in columns}
