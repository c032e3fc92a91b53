"""What `core` knows about scenarios, whose base class is in a higher layer."""

from collections.abc import Mapping
from typing import Any, ClassVar, Protocol

from pydantic import ConfigDict
from pydantic.fields import FieldInfo

from .cautions import Caution

__all__ = ["ScenarioLike"]


class ScenarioLike(Protocol):
    """The members of `accord.models.Scenario` that advice on settings needs."""

    model_config: ClassVar[ConfigDict]
    idle_in_baselines: ClassVar[tuple[str, ...]]
    __pydantic_fields__: ClassVar[dict[str, FieldInfo]]
    has_dynamic_links: ClassVar[bool]
    has_buyers_and_sellers: ClassVar[bool]

    @classmethod
    def choices(cls, parameter: str) -> tuple[str, ...]:
        """Return the names of the entries that a parameter accepts."""

    @classmethod
    def merge_dotted_parameters(cls, parameters: Mapping[str, Any]) -> dict[str, Any]:
        """Return the parameters with dotted names merged into their owners."""

    def count_parties(self) -> int:
        """Return the number of parties."""

    def _list_idle_cautions(self) -> list[Caution]:
        """Return a caution for each setting without effect."""
