"""The disagreement of the parties by step, with theoretical predictions."""

from dataclasses import replace
from math import floor, isfinite, log10
from typing import Any
from weakref import WeakKeyDictionary

import numpy as np

from ....agents.messages.protocols import Problem
from ....core.side_effects import SideEffectError, guard_repeat
from ....core.signatures import read_signature
from ....models.agreement import AgreementModel
from ....models.catalogue.exchange import Exchange
from ....models.catalogue.matching import Matching
from ....models.matching.matchings.replacement import Replacement
from ....models.records import Column
from ...runs.delay_bounds import find_stability
from ...styles.style import BLUE, GREY
from ...subjects.bargaining import proposer_share
from ...subjects.model_types import has_coalition_theory, has_protocol_theory, has_spectrum
from ...subjects.opinions import Decay, decay
from ...theory.message_cost import delays
from ..curves import Panel, chart, curve, mark, meaning, rounded, span, upto
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["disagreement"]

_DECADES = 1e-3  # a run with a tolerance up to this value gets a logarithmic axis
_MOST = 5_000  # no prediction for more parties, because the computation of the spectrum would take too long
_FAR = 200  # the axis is not extended to predicted events after this step
# settings with which each message takes one round
_USUAL = {"channel": "constant", "scheduler": "earliest", "pace": "1.0"}
_ONE_SHOT = (Problem.BROADCAST, Problem.CONSENSUS, Problem.APPROXIMATE, Problem.COMMIT)


def _fits(model: AgreementModel) -> bool:
    # people who exchange coins have no price about which they could disagree
    recorded = model.step_columns().get("disagreement")
    return recorded is not None and not (isinstance(model, Exchange) and np.isnan(recorded).all())


@view("Disagreement", fits=_fits, place=4, over_time=True)
def disagreement(playback: Playback) -> Chart:
    """Disagreement of honest parties, predictions (dashed) and expected events (dotted). Click to go to a step."""
    model = playback.model
    apart = np.asarray(model.step_columns()["disagreement"], dtype=float)
    column = model.step_outcomes.get("disagreement", Column("float64", "1", "disagreement"))
    theory = _theory(playback)
    marks = _marks(model)
    last = upto(max([model.clock, *(step for step in marks.values() if step <= _FAR)]))

    tolerance = _tolerance(model)
    if theory is not None or 0 < tolerance <= _DECADES:
        highest = max([*apart[np.isfinite(apart)], theory.initial if theory else 0.0])
        vertical = _decades(min(tolerance, _DECADES) or 1e-6, highest)
        apart = np.where(apart == 0, vertical["min"] / 10, apart)  # log(0) would leave a gap in the curve
    else:
        vertical = span(apart.tolist(), whole=column.dtype.lower().startswith("int"))

    series = [curve("Measured", apart.tolist(), BLUE)]
    if theory is not None:
        name = f"{'Bound' if theory.is_bound else 'Rate'} {theory.initial:.3g} · {theory.rate:.4g}^k"
        series.append(curve(name, theory.at(np.arange(last + 1)).tolist(), GREY, dashed=True))
    series += [mark(f"{text}: step {step:g}", step, vertical) for text, step in marks.items()]
    return chart([Panel(_axis_name(model, column), vertical, series)], last, HEIGHT)


def _axis_name(model: AgreementModel, column: Column) -> str:
    """Return the part of a column's description that applies to the run. Some descriptions cover several settings."""
    text = column.meaning.partition(":")[0]
    if isinstance(model, Matching):
        place = 0 if isinstance(model.scenario.matching, Replacement) else 1
        text = text.split("; ")[place].partition(", ")[2]
    return meaning(replace(column, meaning=text))


def _decades(least: float, highest: float) -> dict[str, Any]:
    """Return a logarithmic axis that contains `highest`.

    It begins at a tenth of `least`, rounded down to a power of ten.
    """
    bottom = 10.0 ** (floor(log10(least) + 1e-9) - 1)
    top = bottom * 10
    while top < highest:
        top *= 10
    return {"type": "log", "min": rounded(bottom), "max": rounded(top)}


def _tolerance(model: AgreementModel) -> float:
    """Return the tolerance for agreement in the scenario or in one of its parts. Return 0 if there is none."""
    scenario = model.scenario
    parts = [getattr(scenario, field) for field in type(scenario).model_fields]
    for part in (scenario, *parts):
        tolerance = getattr(part, "__dict__", {}).get("tolerance")
        if tolerance:
            return float(tolerance)
    return 0.0


# Predictions ------------------------------------------------------------------------------------


_PREDICTIONS: WeakKeyDictionary[Any, Decay | None] = WeakKeyDictionary()  # a run is drawn at every step


def _theory(playback: Playback) -> Decay | None:
    """Return the prediction of spectral theory for the run.

    Return None if the theory does not apply, or if the network is too large.
    """
    model = playback.model
    if not has_spectrum(model) or model.network.n > _MOST:
        return None
    if model not in _PREDICTIONS:
        kind = playback.kind
        # a prediction needs the model before its first step
        try:
            with guard_repeat(kind, model.scenario):
                _PREDICTIONS[model] = decay(kind(model.scenario, rng=model.seed))
        except SideEffectError:
            _PREDICTIONS[model] = None
    return _PREDICTIONS[model]


def _marks(model: AgreementModel) -> dict[str, float]:
    """Return the names of expected events, each with its step. The events follow from theory or from the scenario."""
    settings = {field: getattr(model.scenario, field) for field in type(model.scenario).model_fields}
    marks: dict[str, float] = {}
    if has_protocol_theory(model):
        since = find_stability(settings["channel"]).since
        if isfinite(since) and since > 0:
            marks["Start of bounded message delays"] = since
    decided = _predict_decision_step(model, settings)
    if decided is not None:
        marks["Decision if inputs are equal and no party fails"] = decided
    if has_coalition_theory(model):
        known = read_signature(proposer_share).parameters.keys() & settings.keys()
        arguments = {field: settings[field] for field in known}
        if isfinite(proposer_share(**arguments, nodes=model.network.n, needed=model.quota)):
            marks["Equilibrium: the first proposal passes"] = 1
    if isinstance(settings.get("deadline"), int):
        marks["Deadline"] = settings["deadline"]
    return marks


def _predict_decision_step(model: AgreementModel, settings: dict[str, Any]) -> float | None:
    """Return the step in which the last party decides if all inputs are equal and no party fails.

    Return None if the run has traitors or different inputs, or if this step is not known. It is known only if the
    protocol decides once and each message takes one round.
    """
    if not has_protocol_theory(model):
        return None
    protocol = settings["protocol"]
    usual = all(str(settings.get(field)) == value for field, value in _USUAL.items())
    if protocol is None or not usual or settings.get("relay") or protocol.problem not in _ONE_SHOT:
        return None
    inputs = getattr(model, "inputs", ())
    if len(model.traitors) or (protocol.problem is not Problem.BROADCAST and len(set(inputs)) > 1):
        return None
    n = model.network.n
    f = model.party_setup.f
    return delays(str(protocol), n, f) if n >= protocol.least(f) else None
