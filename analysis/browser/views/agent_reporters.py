"""Agent reporters: curves of the values that the DataCollector of a Mesa model collects from its agents."""

from typing import Any

import numpy as np

from ....core.frame_types import FloatSeries, TextSeries
from ....models.mesa_model import MesaModel
from ...labels import heading, shortened
from ...styles.style import BLUE, GREY, VERMILION
from ...subjects.mesa_model import is_society
from ...subjects.model_types import has_mesa_model
from ...subjects.opinions import traitors_of
from ...subjects.palette import Palette, text_of
from ..curves import Panel, chart, curve, span, thin_out_steps
from ..playback import Playback
from ..scale import KINDS
from . import HEIGHT, Chart, view
lazy from ....models.agreement import AgreementModel

__all__ = ["agent_reporters"]

_POINTS = 250
_READ = 10_000  # values of a reporter that one frame reads; a model with many agents gets fewer points


def _fits(model: AgreementModel) -> bool:
    return isinstance(model, MesaModel) and bool(model.agent_reports(()))


@view("Agents", fits=_fits, place=7, over_time=True)
def agent_reporters(playback: Playback) -> Chart:
    """Mean and range of each agent reporter. For texts, lines show the shares of the most common ones."""
    model = playback.model
    assert has_mesa_model(model)
    most = int(np.clip(_READ // max(len(model.mesa_model.agents), 1), 10, _POINTS))
    steps = thin_out_steps(model.list_report_steps(of_agents=True), most)
    traitors = model.all_traitors if is_society(model) else traitors_of(model)
    panels = [
        _numbers(heading(name), values.astype(float), traitors)
        if values.dtype.kind in "biuf"
        else _shares(heading(name), values.fillna("none").map(text_of), playback.trail.palette)
        for name, values in model.agent_reports(steps).items()
    ]
    return chart(panels, model.clock, HEIGHT)


def _numbers(name: str, values: FloatSeries, traitors: Any) -> Panel:
    """Return the panel of a reporter with numbers. If there are traitors, each side has its own mean."""
    is_traitor = values.index.isin(traitors, level="party")
    sides = [("Honest" if len(traitors) else "Mean", BLUE, values[~is_traitor])]
    if len(traitors):
        sides.append(("Traitors", VERMILION, values[is_traitor]))
    means = [curve(side, own.groupby("step").mean().to_dict(), colour) for side, colour, own in sides]
    ends = [
        curve("Range", values.groupby("step").agg(end).to_dict(), GREY, dashed=True) for end in ("max", "min")
    ]
    return Panel(name, span(values.tolist()), [*means, *ends])


def _shares(name: str, texts: TextSeries, palette: Palette) -> Panel:
    """Return the panel of a reporter with texts. They have the colours of the agents if the `palette` knows them."""
    common = set(texts.value_counts().index[: len(KINDS)])
    kinds = list(palette.kinds)
    if not common.issubset(kinds):
        appearances = sorted(set(zip(texts.index.get_level_values("step"), texts, strict=True)))
        kinds = list(dict.fromkeys(text for _, text in appearances))
    if len(kinds) > len(KINDS):
        kinds = [text for text in kinds if text in common]

    curves = [
        curve(f"{name}: {shortened(text, 30)}", (texts == text).groupby("step").mean().to_dict(), colour)
        for text, colour in zip(kinds, KINDS, strict=False)
        if text in common
    ]
    return Panel(f"{name} (share of agents)", span([0, 1]), curves)
