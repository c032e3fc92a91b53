"""The data that a model has recorded, in the form that `mesa.batch_run` reads."""

from typing import TYPE_CHECKING

import mesa

from ...core.errors import InputError

if TYPE_CHECKING:
    from pandas import DataFrame

__all__ = ["RecordedData"]


class RecordedData(mesa.DataCollector):  # type: ignore[misc]  # Mesa 3.3 has no types
    """The data that a model has recorded, as a `mesa.DataCollector`."""

    def __init__(self, model: mesa.Model) -> None:
        columns = model.step_columns()
        super().__init__(model_reporters={name: name for name in columns})
        # batch_run expects that the first entry is the state after the first step, not the initial state
        self.model_vars = {name: list(values[1:]) for name, values in columns.items()}
        self._collection_steps = list(range(1, model.clock + 1))
        self._model = model

    def collect(self, model: mesa.Model) -> None:
        """Do nothing, because the model records each step itself."""

    def get_agent_vars_dataframe(self) -> "DataFrame":
        """Return the frame `parties`, with Mesa's index of steps and ids.

        Raises
        ------
        InputError
            If the model records no data of its parties.
        """
        from pandas import DataFrame

        frame = DataFrame(self._model.party_columns())
        if frame.empty:
            raise InputError(
                f"{type(self._model).__name__} records no data of its parties; define party_columns, or assign "
                "model.datacollector = mesa.DataCollector(agent_reporters=...)"
            )
        return frame.set_index([frame["step"].rename("Step"), (frame["party"] + 1).rename("AgentID")])
