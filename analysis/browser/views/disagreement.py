"""The disagreement of the parties by step, with theoretical predictions."""

from math import floor, isfinite, log10
from typing import Any
from weakref import WeakKeyDictionary

import numpy as np

from ....agents.messages.protocols import Problem
from ....core.columns import Column
from ....core.signatures import read_signature
from ....models.agreement import AgreementModel
from ....models.catalogue.exchange import Exchange
from ....models.catalogue.matching import Matching
from ....models.matching.matchings.replacement import Replacement
from ...runs.delay_bounds import find_stability
from ...styles.style import BLUE, GREY
from ...subjects.bargaining import proposer_share
from ...subjects.model_types import has_coalition_theory, has_mesa_model, has_protocol_theory, has_spectrum
from ...subjects.opinions import Decay, decay
from ...theory.message_cost import delays
from ...vocabulary.results import name_column
from ..curves import Panel, chart, curve, mark, rounded, span, upto
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["disagreement"]

_MAX_LOG_TOLERANCE = 1e-3  # a run with a tolerance up to this value gets a logarithmic axis
_MAX_PARTIES = 5_000  # with more parties, the spectrum for a prediction would take too long to compute
_MAX_EVENT_STEP = 200  # the axis is not extended to predicted events after this step
# settings with which each message takes one round
_ONE_ROUND_SETTINGS = {"channel": "constant", "scheduler": "earliest", "pace": "1.0"}
_CHANGE_OF_GAINS = "the greatest change of a node's mean gain in the round"
_CHANGE_OF_MESSAGES = "the greatest change of a message about a party's alternatives"
_PROBLEMS_WITH_ONE_DECISION = (Problem.BROADCAST, Problem.CONSENSUS, Problem.APPROXIMATE, Problem.COMMIT)


def _has_disagreement(model: AgreementModel) -> bool:
    recorded = model.step_columns().get("disagreement")
    if recorded is None:
        return False
    # People who exchange coins have no price about which they could disagree.
    has_no_price = isinstance(model, Exchange) and np.isnan(recorded).all()
    return not has_no_price


@view("Disagreement", fits=_has_disagreement, place=4, over_time=True)
def disagreement(playback: Playback) -> Chart:
    """How far the honest parties are from agreement. Click a point to go to its step."""
    model = playback.model
    measured = np.asarray(model.step_columns()["disagreement"], dtype=float)
    column = model.step_outcomes.get("disagreement", Column("float64", "1", "disagreement"))
    theory = _theory(playback)  # predicts the disagreement initial * rate**step, or bounds it
    event_steps = _predict_events(model)
    early_event_steps = [step for step in event_steps.values() if step <= _MAX_EVENT_STEP]
    last_step = upto(max([model.clock, *early_event_steps]))  # rounded up to 10, 20, 50, 100, ...

    tolerance = _find_tolerance(model)
    if theory is not None or 0 < tolerance <= _MAX_LOG_TOLERANCE:
        predicted_start = theory.initial if theory else 0.0
        highest = max([*measured[np.isfinite(measured)], predicted_start])
        lowest = min(tolerance, _MAX_LOG_TOLERANCE) if tolerance else 1e-6
        y_axis = _build_log_axis(lowest, highest)
        # The logarithm of 0 would leave a gap in the curve, so zeros are drawn below the axis.
        measured = np.where(measured == 0, y_axis["min"] / 10, measured)
    else:
        has_integers = column.dtype.lower().startswith("int")
        y_axis = span(measured.tolist(), whole=has_integers)

    steps = model.list_report_steps("disagreement") if has_mesa_model(model) else None
    series = [curve("Measured", measured.tolist(), BLUE, steps=steps)]
    if theory is not None:
        name = f"{'Bound' if theory.is_bound else 'Rate'} {theory.initial:.3g} · {theory.rate:.4g}^k"
        predicted = theory.at(np.arange(last_step + 1))
        series.append(curve(name, predicted.tolist(), GREY, dashed=True))
    for event, step in event_steps.items():
        if step <= last_step:
            series.append(mark(f"{event}: {model.step_noun} {step:g}", step, y_axis))
    panel = Panel(_name_axis(model, column), y_axis, series)
    return chart([panel], last_step, HEIGHT, along=model.step_noun.capitalize())


def _name_axis(model: AgreementModel, column: Column) -> str:
    """Return the part of a column's description that applies to the run. Some descriptions cover several settings."""
    text, _, _ = column.meaning.partition(":")
    if isinstance(model, Matching):
        is_replacing = isinstance(model.scenario.matching, Replacement)
        text = _CHANGE_OF_GAINS if is_replacing else _CHANGE_OF_MESSAGES
    words, _, _ = text.partition(";")
    return column.title or str(name_column("", column)._replace(words=words[:1].upper() + words[1:]))


def _build_log_axis(lowest: float, highest: float) -> dict[str, Any]:
    """Return a logarithmic axis that contains `highest`.

    It begins at a tenth of `lowest`, rounded down to a power of ten.
    """
    exponent = floor(log10(lowest) + 1e-9)  # 1e-9 absorbs rounding errors if `lowest` is a power of ten
    bottom = 10.0 ** (exponent - 1)
    top = bottom * 10
    while top < highest:
        top *= 10
    return {"type": "log", "min": rounded(bottom), "max": rounded(top), "axisLabel": {"fontSize": 10}}


def _find_tolerance(model: AgreementModel) -> float:
    """Return the tolerance for agreement in the scenario or in one of its parts. Return 0 if there is none."""
    scenario = model.scenario
    parts = [getattr(scenario, field) for field in type(scenario).model_fields]
    for part in (scenario, *parts):
        tolerance = getattr(part, "__dict__", {}).get("tolerance")
        if tolerance:
            return float(tolerance)
    return 0.0


# Predictions ------------------------------------------------------------------------------------


# The prediction for each model is computed only once, although its run is drawn at every step.
_PREDICTIONS: WeakKeyDictionary[Any, Decay | None] = WeakKeyDictionary()


def _theory(playback: Playback) -> Decay | None:
    """Return the prediction of spectral theory for the run.

    Return None if the theory does not apply, or if the network is too large.
    """
    model = playback.model
    if not has_spectrum(model) or model.network.n > _MAX_PARTIES:
        return None
    if model not in _PREDICTIONS:
        _PREDICTIONS[model] = decay(model, playback.trail.first_values)
    return _PREDICTIONS[model]


def _predict_events(model: AgreementModel) -> dict[str, float]:
    """Return the names of expected events, each with its step. The events follow from theory or from the scenario."""
    settings = {field: getattr(model.scenario, field) for field in type(model.scenario).model_fields}
    event_steps: dict[str, float] = {}
    if has_protocol_theory(model):
        stable_from = find_stability(settings["channel"]).since
        if isfinite(stable_from) and stable_from > 0:
            event_steps["Start of bounded message delays"] = stable_from
    decision_step = _predict_decision_step(model, settings)
    if decision_step is not None:
        event_steps["Decision if inputs are equal and no party fails"] = decision_step
    if has_coalition_theory(model):
        # `proposer_share` gets the settings that it has parameters for. Its value is not needed, but it is NaN if the
        # equilibrium does not apply to these settings.
        formula_fields = read_signature(proposer_share).parameters.keys() & settings.keys()
        arguments = {field: settings[field] for field in formula_fields}
        if isfinite(proposer_share(**arguments, nodes=model.network.n, needed=model.quota)):
            event_steps["Equilibrium: the first proposal passes"] = 1
    if isinstance(settings.get("deadline"), int):
        event_steps["Deadline"] = settings["deadline"]
    return event_steps


def _predict_decision_step(model: AgreementModel, settings: dict[str, Any]) -> float | None:
    """Return the step in which the last party decides if all inputs are equal and no party fails.

    Return None if the run has traitors or different inputs, or if this step is not known. It is known only if the
    protocol decides once and each message takes one round.
    """
    if not has_protocol_theory(model):
        return None
    protocol = settings["protocol"]
    takes_one_round = all(str(settings.get(field)) == value for field, value in _ONE_ROUND_SETTINGS.items())
    if protocol is None or not takes_one_round or settings.get("relay"):
        return None
    if protocol.problem not in _PROBLEMS_WITH_ONE_DECISION:
        return None
    if len(model.traitors):
        return None
    inputs = getattr(model, "inputs", ())
    # In a broadcast, only the input of the sender counts.
    do_inputs_differ = protocol.problem is not Problem.BROADCAST and len(set(inputs)) > 1
    if do_inputs_differ:
        return None
    n = model.network.n
    f = model.party_setup.f
    # `protocol.least(f)` is the smallest number of parties with which the protocol tolerates f traitors.
    if n < protocol.least(f):
        return None
    return delays(str(protocol), n, f)  # the number of message delays until the decision
