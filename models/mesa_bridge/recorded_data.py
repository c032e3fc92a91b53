"""The data that a model has recorded, in the form that `mesa.batch_run` reads."""

from functools import cached_property
from typing import Any

import mesa
lazy from pandas import DataFrame

from ...core.columns import choose_unused_column_names
from ...core.errors import InputError
from .versions import set_collection_times
lazy from .model import MesaBridge

__all__ = ["RecordedData"]


class RecordedData(mesa.DataCollector):
    """The data that a model has recorded, as a `mesa.DataCollector`."""

    def __init__(self, model: MesaBridge) -> None:
        columns = model.step_columns()
        super().__init__(model_reporters={name: name for name in columns})
        # batch_run expects that the first entry is the state after the first step, not the initial state
        self._steps = {name: list(values[1:]) for name, values in columns.items()}
        del self.model_vars  # see the property
        set_collection_times(self, list(range(1, model.counted_steps + 1)))
        self._model = model

    @cached_property
    def model_vars(self) -> dict[str, list[Any]]:
        """The columns of `batch_run`: those of the steps, and in every row the verdict and the outcome of the run."""
        model = self._model
        # batch_run asks for a new collector for each row, so the model keeps the results of its present step
        clock, run = vars(model).get("_batch_row", (None, {}))
        if clock != model.clock:
            run = model.recorded().run
            vars(model)["_batch_row"] = model.clock, run
        names = choose_unused_column_names(run, {*self._steps, *model.scenario.model_fields_set}, "_of_run")
        return self._steps | {
            names[name]: [value] * max(model.counted_steps, 1) for name, value in run.items()
        }

    def get_model_vars_dataframe(self) -> DataFrame:
        """Return the frame `steps`. Pages call this method after each step, so it does not judge the run."""
        return DataFrame(self._steps) if self._steps else super().get_model_vars_dataframe()

    def collect(self, model: mesa.Model) -> None:
        """Do nothing, because the model records each step itself."""

    def get_agent_vars_dataframe(self) -> DataFrame:
        """Return the frame `parties`, with Mesa's index of steps and ids.

        Raises
        ------
        InputError
            If the model records no data of its parties.
        """
        frame = DataFrame(self._model.party_columns())
        if frame.empty:
            raise InputError(
                f"{type(self._model).__name__} records no data of its parties",
                "define party_columns, or assign "
                "model.datacollector = mesa.DataCollector(agent_reporters=...)",
            )
        return frame.set_index([frame["step"].rename("Step"), (frame["party"] + 1).rename("AgentID")])
