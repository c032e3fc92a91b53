"""The run of a `Society`: its network, its traitors, and the columns that it adds to those of a Mesa model.

A run builds the network and places the traitors as the models with deals do. Only then does it call the constructor of
the user's class. `placing.py` describes the exceptions.
"""

from collections.abc import Collection
from dataclasses import replace
from inspect import Parameter
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution
from ...core.columns import Column
from ...core.copies import make_field_with_default
from ...core.errors import InputError
from ...core.nodes import find_parts_with_nodes
from ...core.side_effects import SideEffectError, forbid_side_effects
from ..deals.assumptions import DealingAssumptions
from ..deals.base import DealingModel
from ..deals.party_gains import Parties, compute_checksum
from ..declarations import Feature
from ..mesa_model.constructor import inspect_constructor
from ..mesa_model.missing_data import NO_TABLES
from ..mesa_model.model import MesaModel
from ..networks.built import build
from ..networks.network import Network
from ..placements._corruptible import CORRUPTIBLE
from ..records import Record
from ..seeds import Purpose
from ..shares import SHARE, has_traitor_share
from .channel import PERFECT
from .class_gains import GainTally, average_gains, build_class_columns, sum_weighted_gains
from .constructor import (
    bind_next_society_to_run,
    collect_constructor_parameters,
    takes_channel,
    takes_traitor_share,
)
from .hidden_columns import add_hidden_columns
from .kinds import find_placement_by_class, is_name_of_agent_class
from .moves import MOVES_COLUMN, Moves, format_acting_conducts
from .party_rows import build_party_columns
from .placing import choose_traitors_before_constructor
from .present_network import build_network_of_places
from .roster import name_newcomer
from .scenario import SETTINGS, ChannelScenario, SocietyScenario, read_node_roles
from .state import SocietyState
from .traitor_reports import list_conducts_that_acted, list_conducts_with_a_chance

__all__ = ["SocietyRun"]


class SocietyRun(MesaModel[SocietyScenario], DealingModel[SocietyScenario]):
    """Runs a society. Without a `mesa_class`, it only builds the network and places the traitors."""

    Scenario: ClassVar[type[SocietyScenario]] = SocietyScenario
    has = (Feature.DEALS,)
    reported_assumptions = DealingAssumptions(counts_final_links=True)
    _compares_gains = True
    _reports_end = True  # the gains
    mesa_model: SocietyState
    _initial_parties: Parties  # as the user's constructor has left them
    _network: Network
    _open_network: Network | None = None  # replaces `_network` in pictures after a turnover
    _network_clock: int  # the step at which the network had the present links
    outcomes: ClassVar[dict[str, Column]] = {
        "model_seed": Column.of_integer(
            "seed of Mesa's generators; the network and the traitors follow `seed`", worse="neither"
        ),
        "nodes": Column.of_parties(
            "number of nodes of the initial network", title="Number of parties", worse="neither"
        ),
        "edges": Column(
            "int64",
            "edges",
            "number of links at the end, including loops and double links",
            title="Number of links at the end",
            worse="neither",
        ),
        "traitor_nodes": DealingModel.shared_outcomes["traitor_nodes"],
        "honest_gain": Column.of_value(
            "mean `gain` of the agents that were never traitors", title="Gain per honest agent", worse="lower"
        ),
        "traitor_gain": Column.of_value(
            "mean `gain` of the agents that were ever traitors; missing without traitors",
            title="Gain per traitor",
            worse="higher",
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = MesaModel.party_outcomes | {
        "label": DealingModel.shared_party_outcomes["label"],
        "traitor": Column.of_flag("whether the agent was a traitor at this step"),
        "gain": Column.of_value(
            "`gain` of the agent; before the last step, it needs a reporter", title="Gain"
        ),
    }

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        cls.Scenario._society = cls.mesa_class
        cls.Scenario._own_defaults = [*_read_own_defaults(cls.mesa_class)]
        cls.Scenario._takes_channel = takes_channel(cls.mesa_class)
        cls.Scenario._takes_share = takes_traitor_share(cls.mesa_class)

    @classmethod
    def build_scenario_fields(cls, kind: type) -> dict[str, Any]:
        """Return the fields for the user's own parameters, and for the settings if they have other defaults."""
        fields = super().build_scenario_fields(kind)
        for name in SETTINGS:
            own_field = fields.pop(name, None)
            if own_field is None and name != CORRUPTIBLE and not inspect_constructor(kind).is_open:
                raise InputError(
                    f"{kind.__name__} does not take {name}",
                    "add **settings to its constructor, pass them on to "
                    "Society, and state your defaults in the signature",
                )

        for name in fields:
            if hasattr(SocietyScenario, name) or name in cls.outcomes.keys() - MesaModel.outcomes.keys():
                raise InputError(
                    f"{kind.__name__}: a society uses the name {name} itself", "rename your parameter"
                )

        defaults = _read_own_defaults(kind)
        if takes_traitor_share(kind):  # otherwise, a parameter with this name has the user's own meaning
            share = collect_constructor_parameters(kind)[SHARE].default
            defaults[SHARE] = ... if share is Parameter.empty else share
        channel = defaults.pop("channel", "constant")
        if takes_channel(kind):
            defaults["channel"] = channel

        for name, default in defaults.items():
            field = ChannelScenario.model_fields[name]
            checked = Annotated[field.annotation, *field.metadata]  # type: ignore[name-defined]
            fields[name] = checked, make_field_with_default(default, description=field.description)
        return fields

    @classmethod
    def _check_before_sweep(cls, scenario: SocietyScenario) -> None:
        """Raise InputError if the placement or `corruptible` names a class that does not exist."""
        super()._check_before_sweep(scenario)
        by_class = find_placement_by_class(scenario.placement)
        is_known_class = by_class is not None and is_name_of_agent_class(by_class.value)
        is_restricted = scenario.restricted_placement is not scenario.placement
        if not scenario.needs_classes or (is_known_class and not is_restricted):
            return
        try:
            with forbid_side_effects():  # the constructor may still define or import the class
                cls(scenario.remove_trials(), rng=0)
        except Exception as error:  # the runs report the errors of the user's code
            if isinstance(error, InputError) and not isinstance(error, SideEffectError):
                raise

    def setup(self) -> None:
        """Place the traitors on the network, and create the user's model."""
        self._given_network: Network = build(self.scenario.topology, self.seed.stream(Purpose.NETWORK))
        network = self._given_network.undirected()
        self.place(network, read_node_roles(network))
        if hasattr(self, "mesa_class"):
            with bind_next_society_to_run(self.scenario, self):
                super().setup()
            self._initial_parties = self._describe_present_parties()

    def _describe_parties(self) -> Parties:
        return self._initial_parties

    def _describe_present_parties(self) -> Parties:
        """Return the founders with the present links among them, which the user's constructor can have changed."""
        roster = self.mesa_model._roster_of_accord
        founders = roster.founders
        count = len(founders)
        degrees = np.array([len(agent.neighbours) for agent in founders], dtype=np.int64)
        nodes = [getattr(other, "node", -1) for agent in founders for other in agent.neighbours]
        targets = np.array(nodes, dtype=np.int64)
        sources = np.repeat(np.arange(count), degrees)
        has_newcomer = np.isin(targets, [*roster.kinds][count:])
        links = np.sort((sources * count + targets)[~has_newcomer])

        classes = roster.name_classes(founders)
        checksum = compute_checksum([self._network.labels or (), self.node_roles, classes], [links])
        return Parties(checksum, classes if len(set(classes)) > 1 else ())

    def _placed(self) -> NDArray[np.intp]:
        return choose_traitors_before_constructor(self)

    def _get_initial_network(self) -> Network:
        return self.mesa_model.initial_network

    def find_corruptible_nodes(self) -> NDArray[np.intp]:
        classes = self.mesa_model._roster_of_accord.founder_kinds
        return self.scenario.find_corruptible_nodes(self._get_initial_network(), self.node_roles, classes)

    def _measure_harm(self) -> tuple[float]:
        """Compare each class with itself. This measure decides if the run without traitors is of no use."""
        gains = self.tally_gains()
        if not self.mesa_model._roster_of_accord.has_several_classes:
            return (-float(gains.values[gains.honest].sum()),)
        return (-sum_weighted_gains(gains.values, gains.classes, gains.honest),)

    @classmethod
    def note_on(cls, record: Collection[str]) -> str:
        """Return only the note on tables, because a society records gains even without a collector."""
        return NO_TABLES if super().note_on(record) == NO_TABLES else ""

    def arguments(self) -> dict[str, Any]:
        given = super().arguments()
        given.pop(CORRUPTIBLE, None)  # not every constructor takes it
        if has_traitor_share(self.Scenario):  # the constructor gets the number of traitors
            given.pop(SHARE, None)
        return {**given, **self.scenario._collect_constructor_arguments()}

    @property
    def network(self) -> Network:
        """The present network, in which loops are left out and double links are merged.

        After a turnover, its numbers are the places of the present agents, and no longer their nodes.
        """
        if self.has_turnover:
            if self._open_network is None or self._network_clock != self.clock:
                present = self.mesa_model._roster_of_accord.present
                self._open_network = build_network_of_places(present, [agent.label for agent in present])
                self._network_clock = self.clock
            return self._open_network

        if "mesa_model" in vars(self) and self._network_clock != self.clock:
            links = {(one.node, other.node) for one, other in self.mesa_model.links()}
            sources, targets, _ = self._network.edge_list
            if links != {*zip(sources.tolist(), targets.tolist(), strict=True)}:
                sources, targets = np.array([*links], dtype=np.int32).reshape(-1, 2).T
                new = Network.from_edges(self._network.n, sources, targets)
                self._network = replace(
                    self._network,
                    indptr=new.indptr,
                    indices=new.indices,
                    edge_weights=None,
                    mean_weights=None,
                    graph_data=None,
                )
            self._network_clock = self.clock
        return self._network

    @network.setter
    def network(self, network: Network) -> None:
        self._network = network
        self._network_clock = -1

    def label(self, node: int) -> str:
        labels = self._network.labels
        if labels is None:
            return str(node)
        return str(labels[node]) if node < len(labels) else name_newcomer(node)

    @property
    def has_names(self) -> bool:
        return self._network.labels is not None

    def gains(self) -> NDArray[np.float64]:
        """Return the gains of the founders, the only agents that another run is known to have, too."""
        return np.array(
            [agent.gain for agent in self.mesa_model._roster_of_accord.founders], dtype=np.float64
        )

    def tally_gains(self) -> GainTally:
        """Return the gains of all agents that have had a node, including those that have left."""
        roster = self.mesa_model._roster_of_accord
        values = np.array([agent.gain for agent in roster.everyone], dtype=np.float64)
        is_traitor = np.isin([*roster.kinds], self.all_traitors)
        classes = roster.name_classes(roster.everyone)
        return GainTally(values, classes, np.flatnonzero(~is_traitor), np.flatnonzero(is_traitor))

    @property
    def has_turnover(self) -> bool:
        """Whether an agent has joined or left."""
        return "mesa_model" in vars(self) and self.mesa_model._roster_of_accord.has_turnover

    def dues(self) -> NDArray[np.float64]:
        """Return NaN for each agent, because accord has no theory of the user's model."""
        return np.full(self._network.n, np.nan)

    @property
    def _moves(self) -> Moves | None:
        return self.mesa_model._moves_of_accord if "mesa_model" in vars(self) else None

    @property
    def has_moves(self) -> bool:
        """Whether the user's model has changed a conduct."""
        return self._moves is not None

    @property
    def present_traitors(self) -> NDArray[np.intp]:
        """The places in `network` of the agents that are traitors now. `traitors` has the nodes of the start."""
        if self.has_turnover:
            return np.flatnonzero([agent.is_traitor for agent in self.mesa_model._roster_of_accord.present])
        moves = self._moves
        return self.traitors if moves is None else np.array(sorted(moves.present), dtype=np.intp)

    @property
    def all_traitors(self) -> NDArray[np.intp]:
        """The nodes of the agents that have ever been traitors, ascending."""
        moves = self._moves
        if moves is None:
            return self.traitors
        return np.array(sorted(moves.ever.union(self.traitors.tolist())), dtype=np.intp)

    @property
    def counted_traitors(self) -> NDArray[np.intp]:
        """Those of these nodes that belong to founders."""
        nodes = self.all_traitors
        return nodes[nodes < self._network.n]

    @property
    def honest(self) -> NDArray[np.intp]:
        return np.delete(np.arange(self._network.n), self.counted_traitors)

    def count_deals(self) -> None:
        """Return None, because a society has no verdict."""

    def outcome(self) -> dict[str, Any]:
        """Return the results of a Mesa model, the size of the network, the traitors and the mean gains."""
        gains = self.tally_gains()
        outcome = super().outcome()
        link_ends = sum(len(agent.neighbours) for agent in self.mesa_model.at)
        outcome |= {
            "nodes": self._network.n,
            "edges": link_ends // 2,
            "traitor_nodes": self.format_party_names(self.all_traitors.tolist()),
            "honest_gain": average_gains(gains.values[gains.honest]),
            "traitor_gain": average_gains(gains.values[gains.traitors]),
        }
        added: dict[str, float | str] = {}
        if self.mesa_model._roster_of_accord.has_several_classes:
            added |= build_class_columns(gains.values, gains.classes, gains.honest)
        if self.has_moves:
            added[MOVES_COLUMN] = format_acting_conducts(list_conducts_that_acted(self.mesa_model))
        taken = {*outcome, *self.scenario.list_reserved_names()}
        return outcome | {name: value for name, value in added.items() if name not in taken}

    def recorded(self) -> Record:
        """Return the record of the run, with the number of observers and the honest mean of each agent reporter."""
        with self._collected.keep_readings():
            return add_hidden_columns(self, super().recorded())

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the agent reporters and accord's own columns."""
        return build_party_columns(self, super().party_columns())

    def cautions_of_run(self) -> tuple[str, ...]:
        sentences = [*super().cautions_of_run(), *self._list_placement_cautions()]
        society = self.mesa_model
        sentences += society._acts_of_accord.list_idle_cautions(list_conducts_with_a_chance(self))

        if society._channel_of_accord != PERFECT and not society._has_used_channel:
            sentences.append(
                Caution.idle(
                    "channel",
                    "channel has no effect",
                    reason="it needs a call of hear or spread",
                    fix="leave it out",
                    plain="the agents send no messages through the channel, so it has no effect",
                )
            )
        if self.scenario._find_channel() is None:  # the constructor has chosen the channel
            for part in find_parts_with_nodes(society._channel_of_accord):
                sentences += part.describe_ambiguity(self._network.node_labels)

        has_gains = self.tally_gains().values.any() or (self._choice is not None and self._choice.has_gains)
        if len(self.traitors) and self.scenario.placement.tried > 1 and not has_gains:
            sentences.append(
                Caution(
                    "placement=worst compares the gains of honest agents, but all are 0",
                    subject="placement",
                    value="worst",
                    fix="add to agent.gain",
                    plain="all gains are 0, so the worst placement of the traitors could not be found",
                )
            )
        return tuple(sentences)


def _read_own_defaults(kind: type) -> dict[str, Any]:
    """Return the settings to which a society gives its own defaults. The default of a required one is `...`."""
    parameters = collect_constructor_parameters(kind)
    defaults = {}
    for name in (*SETTINGS, "channel"):
        default = parameters[name].default if name in parameters else None
        if default is not None:
            defaults[name] = ... if default is Parameter.empty else default
    return defaults
