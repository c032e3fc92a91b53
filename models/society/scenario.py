"""The settings of a `Society`, and the check that the user's constructor passes them on unchanged."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, ClassVar, Self

import mesa
import numpy as np
from pydantic import BeforeValidator, PrivateAttr, model_validator

from ...agents.conducts import Conduct
from ...agents.conducts.forging import Forging
from ...agents.conducts.stubborn import Stubborn
from ...agents.party.parts import Agents
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ...core.notes import Note
from ..deals.base import DealingScenario
from ..messages.channels import Channel, channels
from ..messages.delay_cautions import (
    describe_channel_use_of_weights,
    describe_delay_rounding,
    describe_doubtful_weights,
    has_link_delays,
)
from ..networks.built import build, check_enough_honest_parties, count_nodes_and_edges
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.tables import Parties, declare_parties_field
from ..placements._corruptible import CORRUPTIBLE, EVERYBODY
from ..placements._within import Within
from ..scenario import Scenario
from ..shares import SHARE, has_traitor_share
from .channel import PERFECT, check_channel
from .constructor import collect_constructor_parameters
from .kinds import find_placement_by_class
from .says import Says, check_conduct_values_fit_says, find_says_declaration
from .witnesses import aims_at_witnesses

__all__ = [
    "SETTINGS",
    "ChannelScenario",
    "SocietyScenario",
    "check_conduct_fits_society",
    "read_node_roles",
    "read_role",
]

SETTINGS = ("network", "traitors", "conduct", "placement", "corruptible", "parties")


class SocietyScenario(DealingScenario):
    """The parameters of every society."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=10)", "who meets whom", "Network"
    )
    parties: Parties = declare_parties_field()

    standard_placements: ClassVar[tuple[str, ...]] = (
        "random",
        "cut",
        "around",
        "highest-degree",
        "witnesses",
    )
    acting: ClassVar[tuple[str, ...]] = ("conduct",)
    _society: ClassVar[type[mesa.Model] | None] = None  # the class of the user
    _own_defaults: ClassVar[Sequence[str]] = ()  # the settings that have a default in its constructor
    # whether the parameter `channel` is accord's, and not the user's own
    _takes_channel: ClassVar[bool] = False
    _takes_share: ClassVar[bool] = False  # whether the constructor names accord's `traitor_share`
    _is_directed: bool = PrivateAttr(False)
    _is_weighted: bool = PrivateAttr(False)

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        if self.traitors:
            check_conduct_fits_society(self.conduct, find_says_declaration(self._society))
        return self

    @model_validator(mode="after")
    def _check_settings(self) -> Self:
        """Check everything that can be checked before a run."""
        network = build(self.topology, np.random.default_rng(0))
        self._is_directed = network.directed
        self._is_weighted = network.edge_weights is not None

        has_known_size = not self.network.is_random or network.n == count_nodes_and_edges(self.network)[0]
        if has_known_size:
            self.check_parties_fit_network(network.undirected())
        check_channel(self._find_channel() or PERFECT, network.n if has_known_size else None)
        return self

    def check_parties_fit_network(self, network: Network) -> None:
        if find_placement_by_class(self.placement) is None and not aims_at_witnesses(self.placement):
            super().check_parties_fit_network(network)
        else:  # only the user's code knows the classes and the witnesses
            check_enough_honest_parties(self.traitors, network.name, network.n, honest=0)

    @property
    def needs_classes(self) -> bool:
        """Whether the traitors can be placed only when the class of each node is known."""
        by_class = find_placement_by_class(self.placement)
        return bool(self.traitors) and (by_class is not None or self.corruptible_group is not None)

    @property
    def needs_trials(self) -> bool:
        """Whether the traitors can be placed only after other runs."""
        return bool(self.traitors) and (self.placement.tried > 1 or aims_at_witnesses(self.placement))

    def remove_trials(self) -> Self:
        """Return a scenario with the same corruptible parties, whose placement needs no other runs."""
        if not self.needs_trials:
            return self
        return self.but(
            placement=find_placement_by_class(self.placement) or "random",
            corruptible=self.corruptible_group or EVERYBODY,
        )

    def _check_corruptible(self, placement: Within, network: Network) -> None:
        """Leave the check to the run, because a word can be the name of a class."""

    @classmethod
    def choices(cls, parameter: str) -> tuple[str, ...]:
        names = super().choices(parameter)
        return tuple(sorted([*names, "witnesses"])) if parameter == "placement" else names

    def _find_channel(self) -> Channel | None:
        """Return the channel; None if there is no such parameter, or if it has the user's own meaning."""
        return self.__dict__["channel"] if self._takes_channel else None

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        if (parameter, entry) == ("conduct", "forging"):
            return True
        return (parameter, entry) != ("channel", "leader-partition") and super().accepts(parameter, entry)

    def list_reserved_names(self) -> set[str]:
        is_free = self._find_channel() is not None and "channel" not in self.model_fields_set
        names = super().list_reserved_names()
        return names - {"channel"} if is_free else names

    def _cast(self) -> tuple[Network, Sequence[str]]:
        network = self._get_party_network()
        return network, read_node_roles(network)

    def _unread(self, columns: Sequence[str], others: Sequence[Scenario]) -> list[str]:
        return []  # the agents can read any column in `data`

    def _derive_default_network(self) -> Topology | None:
        return None if "network" in self._own_defaults else super()._derive_default_network()

    def _collect_constructor_arguments(self) -> dict[str, Any]:
        """Return the settings that the constructor of the user receives."""
        settings = SETTINGS if self._find_channel() is None else (*SETTINGS, "channel")
        chosen = {*self.model_fields_set, *self._own_defaults}
        arguments = {name: getattr(self, name) for name in settings if name in chosen}
        if CORRUPTIBLE in arguments and CORRUPTIBLE not in collect_constructor_parameters(
            self._society or object
        ):
            del arguments[CORRUPTIBLE]  # the run places the traitors, so a constructor need not take it

        if has_traitor_share(type(self)):
            share = getattr(self, SHARE)
            if share is not None:
                arguments["traitors"] = self.traitors
            if self._takes_share:
                arguments[SHARE] = share
        return arguments

    def _require_unchanged_settings(self, arrived: Mapping[str, object]) -> None:
        """Raise InputError if the arguments that have reached `Society` differ from these settings."""
        if self._society is None:
            return

        sent = {
            name: value for name, value in self._collect_constructor_arguments().items() if value is not None
        }
        for name in {**sent, **arrived}:
            if name == "channel" and self._find_channel() is None:
                continue
            before = sent.get(name)
            after = arrived.get(name)
            if before is not after and (type(before) is not type(after) or before != after):
                fault = "drops" if after is None else "changes"
                raise InputError(
                    f"{self._society.__name__} {fault} {name}, so the results would describe other runs",
                    "pass it on to Society as it is, and state its default in the signature",
                )

    def cautions(self) -> list[str]:
        sentences = [*super().cautions()]
        if self._is_directed:
            sentences.append(
                Caution(
                    "a society ignores directions",
                    CautionKind.DECISIVE_SETTING,
                    consequence="each arc of the network is a link",
                    fix="give an undirected network",
                    plain="the directions of the links were ignored",
                )
            )

        channel = self._find_channel() or PERFECT
        if has_link_delays(channel):
            network = self._get_party_network()
            sentences += [*describe_doubtful_weights(network), *describe_delay_rounding(channel, network)]
        return sentences

    def _can_user_read_data(self) -> bool:
        """Return True, because even the agents of a plain `Society` are there for the user's code."""
        return True

    def _describe_use_of_link_weights(self) -> str:
        channel = self._find_channel() or PERFECT
        return describe_channel_use_of_weights(channel) if has_link_delays(channel) else ""

    def list_notes_on_inputs(self, others: Sequence[Scenario] = ()) -> list[str]:
        notes = [*super().list_notes_on_inputs(others)]
        if self._is_weighted:
            text = "weights: meetings and imitate ignore them; your code can read given_network.adjacency"
            notes.append(Note(text, is_general=True))
        return notes


def check_conduct_fits_society(conduct: Conduct, says: Says | None) -> None:
    """Raise InputError unless the agents of a society with this declaration can have a conduct."""
    for part in conduct.singles:
        if isinstance(part, Stubborn) and isinstance(part.value, str):
            if says:  # otherwise, the constructor may still declare it
                check_conduct_values_fit_says(part, says)
        elif not isinstance(part, Agents | Forging):  # a society also calls `quote`, `step` and `spread`
            part.check_dealing()
    if any(part.schemes or part.needs_briefing for part in conduct.singles):
        raise InputError(f"conduct={conduct} works only in accord's models", "use one such as bluff")


def _replace_none(channel: object) -> object:
    """Return the channel without faults for None, as the constructor of `Society` does."""
    return PERFECT if channel is None else channel


class ChannelScenario(SocietyScenario):
    """The parameters of a society that takes accord's `channel`. Others can use this name for their own purposes."""

    channel: Annotated[Channel, *channels.choice, BeforeValidator(_replace_none)] = channels.option(
        "constant", "losses and partitions of the links; spread also takes delays", "Channel"
    )

    _takes_channel: ClassVar[bool] = True


# Error messages begin with this name, and would otherwise blame the channel for any invalid setting.
ChannelScenario.__name__ = SocietyScenario.__name__


def read_node_roles(network: Network) -> list[str]:
    """Return the attribute `role` of each node as a text, which is empty if it has none; [] without this attribute."""
    attributes = network.attributes or {}
    return [read_role({"role": role}) for role in attributes.get("role", ())]


def read_role(data: Mapping[str, object]) -> str:
    """Return the role among the attributes of a node as a text; empty if it has none."""
    role = data.get("role")
    return "" if role is None else str(role)
