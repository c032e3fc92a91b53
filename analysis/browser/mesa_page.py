"""Mesa's own page, SolaraViz, with models of accord.

SolaraViz creates a new model from its controls alone. `for_solara_viz` returns a Mesa model around a model of accord,
which also keeps the other parameters and the seed.
"""

from collections.abc import Collection
from importlib.util import find_spec
from typing import TYPE_CHECKING, Any, ClassVar

import mesa
import numpy as np
lazy from mesa.space import ContinuousSpace  # Mesa 4 lacks it

from ...models.agreement import AgreementModel
from ...models.mesa_bridge import RecordedData
from ...models.mesa_bridge.versions import set_steps_begun
from ...models.scenario import Scenario
from ...models.seeds import Seed
lazy from .mesa_repairs import repair_solara_viz

__all__ = ["MesaPageModel", "for_solara_viz"]


class _ByStep(RecordedData):
    """Recorded data whose frame has the step as its index."""

    def get_model_vars_dataframe(self) -> Any:
        frame = super().get_model_vars_dataframe()
        return frame.set_axis(frame["step"].to_numpy())


class MesaPageModel(mesa.Model):
    """A Mesa model around a model of accord. It has the attributes of this model, and a space with its parties.

    Attributes
    ----------
    accord_model : AgreementModel
        The model of accord.
    grid : mesa.discrete_space.Network
        The network, with the party of each node. Its links have no direction. Models without a network have None.
    space : mesa.space.ContinuousSpace
        The plane of a model whose parties move; otherwise None.
    """

    accord_class: ClassVar[type[AgreementModel]]
    accord_scenario: ClassVar[Scenario]
    """The parameters of a new model, unless the page has a control for them."""
    accord_seed: ClassVar[Seed]
    """The seed of a new model, unless the page has the control `rng` or `seed`."""
    accord_record: ClassVar[Collection[str]]

    def __init__(self, *, rng: Any = None, scenario: object = None, **kwargs: Any) -> None:
        # Mesa passes a scenario of its own class, which has no parameters of accord.
        if rng is None and "seed" not in self.accord_class.Scenario.model_fields:
            rng = kwargs.pop("seed", None)
        seed = self.accord_seed if rng is None else Seed.of(rng, self.accord_seed.replicate)
        self._show(self.accord_class(self.accord_scenario.but(**kwargs), rng=seed, record=self.accord_record))

    def _show(self, model: AgreementModel) -> None:
        super().__init__(rng=0)
        self.accord_model = model
        self.running = model.running
        set_steps_begun(self, model.clock)
        self.grid: Any = None
        self.space: Any = None
        self._place()

    def step(self) -> None:
        """Make one step, if the run is not over."""
        if self.accord_model.running:
            self.accord_model.step()
            self._place()
        self.steps, self.running = self.accord_model.clock, self.accord_model.running

    def _place(self) -> None:
        """Put the parties in the space. Some parties are new after a step, because they have turned into traitors."""
        self.grid = getattr(self.accord_model, "grid", None)
        self.space = getattr(self.accord_model, "space", None)
        if self.grid is None and self.space is None and hasattr(self.accord_model, "positions"):
            parties = sorted(self.accord_model.agents, key=lambda party: party.unique_id)
            positions = np.asarray(self.accord_model.positions)
            low, high = positions.min(axis=0) - 1, positions.max(axis=0) + 1
            self.space = ContinuousSpace(*high, torus=False, x_min=low[0], y_min=low[1])
            for party, position in zip(parties, positions.tolist(), strict=False):
                party.pos = None  # Mesa warns about agents that are already in a space
                self.space.place_agent(party, tuple(position))

    @property
    def agents(self) -> Any:
        """The parties."""
        return self.accord_model.agents if "accord_model" in self.__dict__ else super().agents

    @property
    def datacollector(self) -> Any:
        """The model's data collector. The index of its frame is the step, which Mesa's plots show as their axis."""
        collector = self.accord_model.datacollector
        return _ByStep(self.accord_model) if isinstance(collector, RecordedData) else collector

    @datacollector.setter
    def datacollector(self, collector: Any) -> None:
        self.accord_model.datacollector = collector

    if not TYPE_CHECKING:  # a type checker would accept any attribute

        def __getattr__(self, name: str) -> Any:
            """Return an attribute of the model of accord that a Mesa model does not have, such as `verdict`."""
            if name.startswith("__") or "accord_model" not in self.__dict__:
                raise AttributeError(name)
            return getattr(self.accord_model, name)


def for_solara_viz(model: AgreementModel) -> MesaPageModel:
    """Return a Mesa model around a model of accord, for Mesa's page `SolaraViz`.

    The controls of the page can set any parameter of the model. All other parameters keep their values, and so does the
    seed.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> shown = for_solara_viz(Averaging(network="petersen", rng=1))
    >>> shown.step()
    >>> shown.steps, len(shown.grid.all_cells), shown.network.n
    (1, 10, 10)
    """
    if find_spec("solara"):
        repair_solara_viz()
    name = type(model).__name__
    own = {
        "accord_class": type(model),
        "accord_scenario": model.scenario,
        "accord_seed": model.seed,
        "accord_record": model.record,
    }
    kind: type[MesaPageModel] = type(name, (MesaPageModel,), own)
    shown = kind.__new__(kind)
    shown._show(model)
    return shown
