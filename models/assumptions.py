"""Assumptions: what a model asks summaries and reports to state about its settings.

`Scenario.idle_settings` covers only the values that the user has changed, whereas most assumptions are defaults.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Generic, TypeVar

from .scenario import TRAITOR_COUNTS, Scenario

__all__ = ["Assumptions"]

S = TypeVar("S", bound=Scenario)


@dataclass(frozen=True, kw_only=True)
class Assumptions(Generic[S]):
    """The declaration in `reported_assumptions` of a model.

    Derive a class if a choice matters only with some settings, or if it needs an explanation.

    Parameters
    ----------
    choices
        The parameters that move the headline results most. A report states those that the sweep did not vary.
    default_sources
        For each parameter that stays None until the run begins, the parameters from which the run computes it. "n"
        stands for the number of parties.
    counts_final_links
        Whether the column `edges` counts the links at the end of a run, because agents can change them.
    """

    choices: tuple[str, ...] = ()
    default_sources: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    counts_final_links: bool = False

    def list_choices(self) -> list[str]:
        """Return the declared choices, and the placement of traitors, which matters in every model."""
        return list(dict.fromkeys([*self.choices, "placement"]))

    def can_affect_runs(self, name: str, scenario: S, unknown: Collection[str]) -> bool:
        """Return whether the other settings of a scenario leave one of its parameters some effect.

        `unknown` has the fields of the scenario in which a default stands for a user's class.
        """
        if name in TRAITOR_COUNTS:
            count = scenario.count_traitors_by_parameter().get(TRAITOR_COUNTS[name])
            return bool(count) and getattr(scenario, name) is not None
        return True

    def read_value(self, name: str, scenario: S) -> object:
        """Return the value of a choice as a report shows it."""
        return getattr(scenario, name)

    def explain_choice(self, name: str, setting: str, scenarios: Sequence[S]) -> str:
        """Return the words for a choice on which the scenarios agree. `setting` is "name=value" in Markdown."""
        return setting

    def count_tolerated_faults(self, scenario: S) -> int | None:
        """Return the number that the parameter `f` stands for; None if the model does not compute one."""
        return None
