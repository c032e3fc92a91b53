"""The cautions about collectors that have no values, or only old ones, at the end of a run."""

from ...core.cautions import Caution, CautionKind
from .collected import Collected

__all__ = ["list_data_cautions"]


def list_data_cautions(model_name: str, collected: Collected) -> list[Caution]:
    """Return a caution for each collector of a model that is idle or stale."""
    with collected.keep_readings():
        cautions = [
            Caution(
                f"{model_name} never collected data in a run",
                CautionKind.IDLE_SETTING,
                consequence=f"the reporters of {collector} have no values",
                fix=_advise_collection(collector, collected),
                plain="the model collected no data in some runs",
            )
            for collector in collected.list_idle_collectors()
        ]
        return cautions + [
            Caution(
                f"{model_name} stopped collecting data long before the end of a run",
                consequence=f"the last values of {collector} can be out of date",
                fix=_advise_collection(collector, collected),
                plain="the last values of some runs were collected long before their end",
            )
            for collector in collected.list_stale_collectors()
        ]


def _advise_collection(collector: str, collected: Collected) -> str:
    place = "at the end of its method step" if collected.has_steps else "to its events"
    return f"add self.{collector}.collect(self) {place}"
