"""Scenario: the frozen, validated, documented parameters of a model."""

import sys
from collections.abc import Collection, Mapping, Sequence
from logging import getLogger
from math import ceil
from typing import TYPE_CHECKING, Any, ClassVar, Literal, NamedTuple, Self

from pydantic import Field, model_validator

from ..core.advice import COUNTS, advise_on_settings
from ..core.agent_classes import add_advice_on_misplaced_class
from ..core.by_party import PerParty, walk_named_parts
from ..core.calls import count_as_one_call
from ..core.cautions import Caution, CautionKind, issue_caution
from ..core.dotted_parameters import merge_dotted_parameters
from ..core.errors import InputError
from ..core.fields import list_entry_names
from ..core.loop_cache import Loops
from ..core.notes import log_note_once
from ..core.parameters import Parameters, is_of_accord
from ..core.signatures import read_annotations
from ..core.standard_attacks import (
    BYZANTINE,
    WEAK_SPOTS,
    explain_misplaced_byzantine,
    explain_misplaced_shorthand,
)
from .declarations import TRAITOR_COUNTS, ToleranceCriterion
from .limits import Sizes
from .seeds import seed_numbers_for_checks
from .shares import RIVALS, SHARE, convert_share_to_traitor_count, declare_traitor_share, has_traitor_share
lazy from .networks.network import Network

__all__ = ["Grain", "Scenario", "Traitors"]


class Grain(NamedTuple):
    """The step of a parameter that takes only its multiples. Samples round their points to it.

    Parameters
    ----------
    step
        The distance between two values.
    values
        The values in words, such as "multiples of tick".
    direction
        "up" or "down" if the model itself rounds other values in this direction; "nearest" if it refuses them.
    """

    step: float
    values: str
    direction: Literal["nearest", "up", "down"] = "nearest"


class Traitors(NamedTuple):
    """One kind of traitors of a scenario, as summaries and reports name it.

    Parameters
    ----------
    noun
        The word for one of them, such as "faulty client".
    conduct
        The value of `parameter` as a text, or words if no parameter chooses the conduct.
    parameter
        The parameter that chooses the conduct.
    implied
        Their number, if it is derived from the number of other traitors; otherwise 0.
    """

    noun: str
    conduct: str
    parameter: str = ""
    implied: int = 0


_MAX_STEP_LIMIT = 10_000_000
_DYNAMIC_NETWORKS = frozenset({"adaptive", "delayed", "failing", "switching"})
"""The networks whose links have delays, or change during a run."""


class Scenario(Parameters):
    """The parameters of a model. Each field can be a factor of a sweep.

    Some parameters, such as the network or the rule, have parameters themselves. You can give a network or a rule as a
    text, as a mapping with the key `name`, or as an object. A name with a dot sets one of these inner parameters, and
    can also be a factor of a sweep. For example, `network.n` sets the parameter `n` of the network:

    >>> from accord.models import Averaging
    >>> str(Averaging.Scenario(**{"network": "ring", "network.n": 12}).network)
    'ring(n=12)'
    """

    max_steps: int = Field(
        1000,
        ge=1,
        le=_MAX_STEP_LIMIT,
        title="Step limit",
        description="maximal number of steps in a run; the default grows to cover a planned length, such as periods",
    )

    per_party: ClassVar[tuple[str, ...]] = ()
    """The parameters that can have a value for each party in this model, such as "rule.epsilon"."""
    acting: ClassVar[tuple[str, ...]] = ()
    """The parameters that accept classes of agents in this model, such as "rule"."""
    has_dynamic_links: ClassVar[bool] = False
    """Whether the model can use networks whose links have delays, or change during a run."""
    ignores_weights: ClassVar[bool] = False
    """Whether the note on a weighted network says that the model does not use the weights."""
    keeps_directions: ClassVar[bool] = True
    """Whether the arcs of a directed network are one-way links. If not, the note on the network says so."""
    has_witnesses: ClassVar[bool] = False
    """Whether the model accepts ``placement="witnesses"``."""
    has_sender: ClassVar[bool] = False
    """Whether party 0 can send a broadcast. The placement `spare-witnesses` then keeps it honest."""
    has_buyers_and_sellers: ClassVar[bool] = False
    """Whether the model offers the placements `buyer` and `seller`."""
    standard_attacks: ClassVar[tuple[str, ...]] = ()
    """The conducts for which ``conduct="byzantine"`` stands in a sweep; empty if the model refuses this word."""
    standard_placements: ClassVar[tuple[str, ...]] = ("random", "cut", "around")
    """The placements for which ``placement="weak-spots"`` stands in a sweep."""
    standard_inputs: ClassVar[tuple[str, ...]] = ()
    """The levels of `initial` that `Result.tolerance` can try; empty if the inputs are no choice of an adversary."""
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion()
    """How `Result.tolerance` judges a run, if the model has standard attacks."""
    of_traitors: ClassVar[tuple[str, ...]] = (
        *("traitors", "conduct", "placement", "parties"),
        *("liars", "client_conduct"),
    )
    """The parameters on which `traitors_by_kind` depends."""

    sometimes_idle: ClassVar[tuple[str, ...]] = ()
    """The parameters that only some settings use. Plain sentences in `idle_settings` begin with their names.

    A sweep does not warn of such a parameter if it has one level, and some point uses it.
    """
    idle_in_baselines: ClassVar[tuple[str, ...]] = ()
    """The subjects of sentences in `idle_settings` that a sweep shows only if they apply to all its points.

    An entry such as "conduct=slander" also names the caution's value.
    """

    _leader_of_default: ClassVar[Mapping[str, str]] = {}
    """The defaults that all runs of a comparison must share, each with the parameter that it follows."""

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        if is_of_accord(cls):
            declare_traitor_share(cls)

    @classmethod
    def _list_positional(cls) -> tuple[str, ...]:
        """Return the fields in the order of their declarations. accord's `traitor_share` can only be given by name."""
        declared = []
        for base in reversed(cls.__mro__):
            hidden = {SHARE} if is_of_accord(base) else set()
            declared += [name for name in read_annotations(base) if name not in hidden]
        return tuple(name for name in dict.fromkeys(declared) if name in cls.model_fields)

    @classmethod
    def _get_standard_levels(cls, factor: str) -> tuple[str, ...]:
        """Return the standard attacks, placements or inputs; none if the model lacks them."""
        if factor == "conduct":
            return cls.standard_attacks
        if factor == "initial":
            return cls.standard_inputs
        # a user's Mesa model can have a parameter `placement` with another meaning
        field = cls.model_fields.get(factor)
        is_placement = factor == "placement" and field is not None and list_entry_names(field)
        return cls.standard_placements if is_placement else ()

    def _list_levels_to_try(self, factor: str) -> tuple[str, ...]:
        """Return those standard levels of a factor that can give different runs with the other settings."""
        return self._get_standard_levels(factor)

    if not TYPE_CHECKING:

        @count_as_one_call
        def __init__(self, /, *values: Any, **parameters: Any) -> None:
            try:
                merged = self.merge_dotted_parameters(parameters)
                # a check of the scenario can call code of the user, which can draw global random numbers
                with seed_numbers_for_checks((*values, merged)):
                    super().__init__(*values, **merged)
            except InputError as error:
                has_conduct = "conduct" in type(self).model_fields
                if has_conduct and _reports_unknown_name(error, "conduct", BYZANTINE):
                    conducts = type(self).choices("conduct")
                    given = parameters.get("conduct")
                    advice = explain_misplaced_byzantine(self.standard_attacks, conducts, given)
                    raise InputError(advice, setting="conduct") from None
                if _reports_unknown_name(error, "placement", WEAK_SPOTS):
                    given = parameters.get("placement")
                    advice = explain_misplaced_shorthand("placement", self.standard_placements, given)
                    raise InputError(advice, setting="placement") from None
                refusal = advise_on_settings(type(self), parameters) or error
                better = add_advice_on_misplaced_class(type(self), parameters, refusal)
                if better is not error:
                    raise better from None
                raise
            self._check_row_labels()

    def __bool__(self) -> bool:
        """Return True, except to Mesa's page `SolaraViz`.

        This page refuses a model whose `scenario` is true and not of Mesa's own class, from which a
        class of pydantic cannot derive. If the scenario is false, the page passes its controls by name, as we need.
        For all other callers, `scenario or default` must keep its meaning.
        """
        return sys._getframe(1).f_globals.get("__name__") != "mesa.visualization.solara_viz"

    @model_validator(mode="after")
    def _resolve_parties(self) -> Self:
        """Pydantic calls this method before the checks of subclasses, which can then use the values of all parties."""
        self._extend_step_limit()
        self._check_size_limits()
        self._assign_party_values()
        self._resolve_node_names_to_ids()
        if self.__dict__.get(SHARE) is not None and has_traitor_share(type(self)):
            self._set_traitors_from_share()
            self._check_size_limits()
        return self

    def _extend_step_limit(self) -> None:
        """Let the default of `max_steps` cover the plan. A validator that derives a longer plan calls this again."""
        if "max_steps" not in self.model_fields_set:
            self.__dict__["max_steps"] = self.default_of("max_steps")

    def default_of(self, field: str) -> Any:
        """Return the default of a parameter. That of `max_steps` covers the planned steps."""
        default = super().default_of(field)
        return self.cover_planned_steps(default) if field == "max_steps" and default else default

    @classmethod
    def _has_own_default(cls, field: str) -> bool:
        """Return whether a user's subclass declares a parameter again."""
        if is_of_accord(cls):
            return False
        return any(field in read_annotations(base) for base in cls.__mro__ if not is_of_accord(base))

    def _collect_held_defaults(self, changes: Collection[str]) -> dict[str, Any]:
        """Return the defaults that a variant must state, because they would follow the changed parameters."""
        changed = {path.partition(".")[0] for path in changes}
        chosen = changed | self.model_fields_set
        followers = [name for name, leader in self._leader_of_default.items() if leader in changed]
        return {name: vars(self)[name] for name in followers if name not in chosen}

    def matters_if_typed(self, field: str) -> bool:
        """Return whether typing the default of a parameter can change a run. Usually, it cannot."""
        return False

    def cover_planned_steps(self, usual_limit: int) -> int:
        """Return the usual step limit, or the planned steps if they are more."""
        planned = max(self.count_planned_steps().values(), default=0)
        return max(usual_limit, ceil(min(planned, _MAX_STEP_LIMIT)))

    def _set_traitors_from_share(self) -> None:
        """Set `traitors` to the number that `traitor_share` stands for."""
        has_count = "traitors" in self.model_fields_set
        if has_count and SHARE not in self.model_fields_set:  # the share is only the default of a society
            self.__dict__[SHARE] = None
            return

        share = self.__dict__[SHARE]
        parties = self._count_possible_traitors()
        count = convert_share_to_traitor_count(share, parties)
        if has_count and self.__dict__["traitors"] != count:
            raise InputError(
                f"traitors={self.__dict__['traitors']}, but {SHARE}={share:g} means {count} of the {parties} "
                "parties",
                "give only one of the two",
            )
        self.__dict__["traitors"] = count

    def _count_possible_traitors(self) -> int:
        """Return the exact number of parties among which the traitors are chosen."""
        return self.count_parties()

    def list_reserved_names(self) -> set[str]:
        """Return the parameters whose names no reporter can have. An unused `traitor_share` leaves its name free."""
        names = {*type(self).model_fields}
        is_free = has_traitor_share(type(self)) and SHARE not in self.model_fields_set
        return names - {SHARE} if is_free else names

    def as_given_for(self, changes: Collection[str]) -> dict[str, Any]:
        """Return the parameters that a changed copy keeps. A number and a share of traitors replace each other."""
        replaced = {RIVALS.get(name) for name in changes} if has_traitor_share(type(self)) else set()
        return {
            name: value for name, value in self.collect_given_parameters().items() if name not in replaced
        }

    def limited_sizes(self) -> Sizes:
        """Return the sizes to which the memory of a run is proportional, such as ``{PARTIES: self.robots}``.

        `accord.models.limits` has the limits. This method runs before the other checks of the scenario, so it must not
        build anything large.
        """
        return {}

    def check_memory(self) -> None:
        """Raise InputError if a run cannot fit in the memory of this process.

        This is not part of the validation, because a small computer must still open the results of a large one.
        """

    def estimate_loop_savings(self) -> dict[Loops, float]:
        """Return the microseconds that compiled loops save in one run, as far as the parameters tell."""
        return {}

    def _check_size_limits(self) -> None:
        for limit, size in self.limited_sizes().items():
            limit.require(size)

    def _assign_party_values(self) -> None:
        """Give the parameters that differ between parties their values. By default, all of them are refused."""
        self._check_parts_and_find_per_party_parameters()

    def _resolve_node_names_to_ids(self) -> None:
        """Give the parts that name nodes the ids of these nodes. By default, there are no such parts."""

    def _check_row_labels(self) -> None:
        """Raise InputError if rows of a pandas object would go to the wrong nodes. By default, there are none."""

    def _check_parts_and_find_per_party_parameters(self) -> dict[str, PerParty]:
        """Return the parameters with a value for each party, or raise InputError if the model cannot use one."""
        found: dict[str, Any] = {}
        for name, part in walk_named_parts(self):
            if PerParty in type(part).__mro__:
                found[name] = part
            elif "agent_class" in vars(type(part)) and name.partition(".")[0] not in self.acting:
                raise InputError(
                    f"{name}={part}: this model would not call the step or other methods of such agents; here, "
                    "derive a class from accord.agents.Rule, Protocol, Conduct, Tactic or Trader"
                )

        for name, part in found.items():
            if name not in self.per_party:
                others = f"; this is possible only for {', '.join(self.per_party)}" if self.per_party else ""
                raise InputError(
                    f"{name}={part!s:.60} cannot differ between parties in this model{others}",
                    "give one value for all parties",
                )
        return found

    def list_notes_on_inputs(self, others: Sequence[Scenario] = ()) -> list[str]:
        """Return what the user should know about the way in which the parameters are read.

        By default, these are the notes on the user's network. `others` are the other scenarios of the same sweep.
        """
        network: Any = self.__dict__.get("network")
        if not hasattr(type(network), "list_notes_on_inputs"):
            return []
        notes: list[str] = network.list_notes_on_inputs(self._describe_network_use)
        return notes

    def describe_network(self, network: Network) -> str:
        """Return the summary of a network, followed by what the model does with it."""
        return ", ".join([network.summary, *self._describe_network_use(network)])

    def _describe_network_use(self, network: Network) -> list[str]:
        """Return phrases that say what the model does with the weights and the directions of a network."""
        phrases = []
        if network.edge_weights is not None and (weights := self._describe_use_of_link_weights()):
            phrases.append(weights)
        if not self._respects_link_directions() and network.directed and not network.is_mutual:
            phrases.append("directions not used")
        return phrases

    def _describe_use_of_link_weights(self) -> str:
        """Return what the model does with the weights of links; empty if it uses them as weights."""
        return "weights not used" if self.ignores_weights else ""

    def _respects_link_directions(self) -> bool:
        """Return `keeps_directions`, unless it depends on the parameters."""
        return self.keeps_directions

    def idle_settings(self) -> list[str]:
        """Return a `Caution` or a plain sentence for each setting that cannot change the runs; usually none.

        A model or a sweep issues them as a `NoEffectWarning`. If several cautions of a sweep differ only in their
        numbers, the sweep issues the first one.
        """
        return []

    def cautions(self) -> list[str]:
        """Return a `Caution` or a plain sentence for each setting that decides the results unnoticed.

        A model or a sweep issues them as a `SettingWarning`, in the same way as those of `idle_settings`. By
        default, the only one says that the user has typed the usual `max_steps`, which cuts the planned steps.
        """
        limit = self.max_steps
        if limit is None or limit != type(self).model_fields["max_steps"].default:
            return []  # another limit than the usual one is a cut that the user has chosen
        return [
            Caution.decisive(
                "max_steps",
                f"{name}={getattr(self, name)} plans a longer run than max_steps={limit} allows",
                value=limit,
                fix=f"use max_steps={ceil(min(steps, _MAX_STEP_LIMIT))} or more",
                plain="the step limit is too low for the planned length of a run",
            )
            for name, steps in self.count_planned_steps().items()
            if steps > limit
        ]

    def count_planned_steps(self) -> Mapping[str, float]:
        """Return the steps that a run needs for a parameter that plans its length, such as ``{"periods": 1500}``.

        The default of `max_steps` covers them. This method runs before the other checks of the scenario.
        """
        return {}

    def price_ranges(self) -> list[str]:
        """Return the permitted prices for reports, such as "prices from 0 to 100 in steps of 1"; usually none."""
        return []

    def switched_rules(self) -> dict[str, bool]:
        """Return the rules that a setting switches as a side effect, and whether each of them applies; usually none.

        The key is a caution. A sweep issues it as a `SettingWarning` if only some points have the rule.
        """
        return {}

    def _list_decisive_defaults(self) -> list[str]:
        """Return the parameters for which a sweep passes this point to `_check_comparable_with`."""
        return [name for name in self._leader_of_default if name not in self.model_fields_set]

    def _check_comparable_with(self, other: Self, name: str) -> None:
        """Raise InputError if a default differs at another point of a sweep, and would decide their comparison."""

    def list_all_cautions(self) -> list[Caution]:
        """Return the cautions for a single run: those of `idle_settings` and those of `cautions`."""
        idle = self._list_idle_cautions()
        if has_traitor_share(type(self)) and self.__dict__[SHARE] and not self.__dict__["traitors"]:
            idle.append(
                Caution.idle(
                    SHARE,
                    f"{SHARE} has no effect",
                    reason="it is rounded to 0 traitors",
                    fix="use a larger share",
                    plain="the share of traitors is so small that no party is a traitor",
                )
            )
        return idle + [Caution.of(sentence, CautionKind.DECISIVE_SETTING) for sentence in self.cautions()]

    def _list_idle_cautions(self) -> list[Caution]:
        """Return `idle_settings` as cautions. A user's plain sentence begins with its subject, if it has one."""
        subjects = (*self.sometimes_idle, *self.idle_in_baselines, *type(self).model_fields)
        cautions = []
        for sentence in self.idle_settings():
            if isinstance(sentence, Caution):
                cautions.append(sentence)
            else:
                named = (name for name in subjects if sentence.startswith((f"{name} ", f"{name}=")))
                cautions.append(Caution.idle(next(named, ""), sentence))
        return cautions

    def warn_of_missing_traitors(self, defaults: Collection[str] = ()) -> None:
        """Warn of each conduct or placement without traitors, unless it is among the `defaults` of a user's class."""
        for name, count in self.find_missing_traitor_counts().items():
            if name not in defaults:
                issue_caution(
                    Caution.idle(
                        name,
                        f"{name} has no effect",
                        reason=f"the run has {count}=0",
                        fix=f"add {count}=1",
                        plain="a setting of the traitors has no effect, because the run has none",
                    )
                )

    def find_missing_traitor_counts(self) -> dict[str, str]:
        """Return the parameter that counts the traitors of each conduct or placement that was given without it.

        An explicit 0 is not missing, because it is the baseline in a loop over the number of traitors.
        """
        given = {name for name in self.model_fields_set if self.__dict__.get(name) is not None}
        if SHARE in given:
            given.add("traitors")

        numbers = self.count_traitors_by_parameter()
        missing = {}
        for name, count in TRAITOR_COUNTS.items():
            is_missing = numbers.get(count) == 0 and count not in given
            if is_missing and name in given and str(self.__dict__[name]) != "honest":
                missing[name] = count
        return missing

    def count_traitors_by_parameter(self) -> dict[str, int]:
        """Return the number of each kind of traitors, by the parameter that sets it; empty for a model without any."""
        fields = type(self).model_fields
        # a user's model can have parameters with these names that mean something else
        if not any(name in fields and list_entry_names(fields[name]) for name in ("conduct", "placement")):
            return {}
        has_clients = "client_conduct" in fields and list_entry_names(fields["client_conduct"])
        names = ("traitors", "liars") if has_clients else ("traitors",)
        return {name: self.__dict__[name] for name in names if name in fields}

    def traitors_by_kind(self) -> list[Traitors]:
        """Return each kind of traitors that the runs have, with its conduct; empty without traitors."""
        numbers = self.count_traitors_by_parameter()
        kinds = (("traitors", "traitor", "conduct"), ("liars", "faulty client", "client_conduct"))
        traitors = []
        for count_parameter, noun, conduct_parameter in kinds:
            if numbers.get(count_parameter) and conduct_parameter in self.__dict__:
                conduct = str(self.__dict__[conduct_parameter])
                traitors.append(Traitors(noun, conduct, conduct_parameter))
        return traitors

    def log_notes(self) -> None:
        """Log the notes on inputs that this process has not logged before, as in a loop over seeds."""
        for note in self.list_notes_on_inputs():
            log_note_once(note, getLogger(__name__))

    def count_parties(self) -> int:
        """Return the number of parties; 0 if the parameters do not state it."""
        size = getattr(self.__dict__.get("network"), "size", None) or (0, 0)
        for name in COUNTS:
            count = self.__dict__.get(name)
            if type(count) is int:
                return count
        return int(size[0])

    @property
    def is_brief(self) -> bool:
        """Whether a run surely takes only milliseconds. A sweep then computes more runs in one block."""
        return False

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts an entry of its catalogue; True by default.

        A model that accepts only some entries overrides this method. The command line and the browser then offer only
        these entries.
        """
        return True

    @classmethod
    def sample_steps(cls, point: Mapping[str, Any]) -> dict[str, Grain]:
        """Return the parameters that take only multiples of a step at a point of a design; usually none.

        The point has the levels as the user gave them, so this method may raise an InputError. If the step of a
        parameter never changes, its field can declare it instead, as in ``json_schema_extra={"multipleOf": 2}``.
        """
        return {}

    @classmethod
    def choices(cls, parameter: str) -> tuple[str, ...]:
        """Return the entries that a parameter accepts; empty if the parameter uses no catalogue.

        >>> from accord.models import Averaging
        >>> Averaging.Scenario.choices("rule")[-3:]
        ('trimmed-mean', 'voter', 'w-msr')
        """
        unusable: set[str] = set()
        if parameter == "network" and not cls.has_dynamic_links:
            unusable |= _DYNAMIC_NETWORKS
        if parameter.endswith("placement") and not cls.has_witnesses:
            unusable |= {"witnesses"} if cls.has_sender else {"witnesses", "spare-witnesses"}
        if parameter.endswith("placement") and not (parameter == "placement" and cls.has_buyers_and_sellers):
            unusable |= {"buyer", "seller"}

        usable = [name for name in list_entry_names(cls.model_fields[parameter]) if name not in unusable]
        return tuple(name for name in usable if cls.accepts(parameter, name))

    @classmethod
    def merge_dotted_parameters(cls, parameters: Mapping[str, Any]) -> dict[str, Any]:
        """Return the parameters. Those with a dot in their name, such as ``network.n``, are merged into ``network``."""
        # a detail such as `protocol.patience` changes the part that the other parameters imply
        for part in cls._leader_of_default:
            others = {name: value for name, value in parameters.items() if not name.startswith(f"{part}.")}
            has_details = len(others) < len(parameters)
            if has_details and part not in others and not cls._has_own_default(part):
                parameters = {**parameters, part: vars(cls(**others))[part]}
        return merge_dotted_parameters(cls, parameters)


def _reports_unknown_name(refusal: InputError, noun: str, name: str) -> bool:
    """Return whether one of the errors in a refusal is that a name is unknown. Capitals do not count."""
    values = (error.values for error in refusal.list_errors())
    return any(told.get("noun") == noun and told["name"].lower() == name for told in values)
