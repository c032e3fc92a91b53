"""DealingModel: the base of most models whose parties make deals.

Some parties can be traitors. A traitor has a conduct, which determines the values that it claims, the prices that it
quotes to each neighbour, and whether it honours signed deals. In all other respects, it acts like an honest party. A
run reports the gain of each party, computed from its true values, and a theoretical benchmark of this gain. It also
reports how traitors were caught.
"""

from abc import abstractmethod
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from math import inf
from typing import Annotated, Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import AfterValidator, Field, model_validator

from ...agents.conducts import Conduct, Joined, conducts
from ...agents.conducts._several import Several
from ...agents.conducts.equivocating import Equivocating
from ...agents.conducts.extreme import Extreme
from ...agents.conducts.named import Named
from ...agents.conducts.ring import Ring
from ...agents.party.deal_stage import DealStage
from ...agents.party.parts import Agents
from ...core.cautions import Caution, Hindrance, issue_caution
from ...core.columns import Column
from ...core.errors import InputError
from ...core.parameters import has_own_code, is_of_accord, list_changed_parameters
from ..agreement import AgreementModel
from ..declarations import Feature
from ..networks.built import check_enough_honest_parties
from ..networks.network import Network
from ..parties.scenario import PartyScenario
from ..placements import Placement, placements
from ..placements._role import RolePlacement
from ..placements._search import choose_traitor_nodes
from ..placements._within import Within, restrict_placement
from ..placements.given import Given
from ..placements.named import Named as NamedPlacement
from ..records import PARTY_POSITION, TRAITOR_NODES, Record
from ..seeds import Purpose
from .deal import Catch, Deal, Ending
from .party_gains import GAINS_COLUMN, Parties, describe_parties, encode_gains
from .same_parties import Choice, choose_nodes_by_loss

__all__ = [
    "DealingConduct",
    "DealingModel",
    "DealingScenario",
    "adapt_conduct_to_deals",
    "summarise_gains",
    "tabulate_gains",
]

Values = NDArray[np.float64]


def adapt_conduct_to_deals(conduct: Any) -> Any:
    """Return a conduct whose classes of agents are asked about deals, and not for steps."""
    if isinstance(conduct, Joined):
        return conduct.model_copy(update={"parts": tuple(map(adapt_conduct_to_deals, conduct.parts))})
    if isinstance(conduct, Named):
        return Named(**{name: adapt_conduct_to_deals(own) for name, own in conduct.by_name.items()})
    return conduct.for_deals() if Agents in type(conduct).__mro__ else conduct


DealingConduct = Annotated[Conduct, *conducts.choice, AfterValidator(adapt_conduct_to_deals)]


class DealingScenario(PartyScenario):
    """Parameters of every model that is based on `DealingModel`."""

    traitors: int = Field(
        0, ge=0, title="Number of traitors", description="number of parties that lie or break deals"
    )
    conduct: DealingConduct = conducts.option("misreport", "behaviour of the traitors", "Conduct of traitors")
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "choice of the traitors' nodes", "Placement of traitors"
    )

    conduct_hooks: ClassVar[tuple[str, ...]] = ("check_dealing", "claim", "quote", "honours")

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. `conduct` accepts only conducts that affect deals."""
        return parameter != "conduct" or conducts[entry].works_on("deals")

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        if self.traitors:
            self.conduct.check_dealing()
        return self

    @model_validator(mode="after")
    def _has_the_named_parties(self) -> Self:
        if isinstance(self.placement, NamedPlacement):
            network, roles = self._cast()
            if (named := len(self.placement.among(network.node_labels, roles))) < self.traitors:
                raise InputError(
                    f"traitors={self.traitors}, but placement={self.placement} has only {named} of the parties",
                    "check the names, or use fewer traitors",
                )
        if self.traitors and self.placement.needs_roles:
            network, roles = self._cast()
            self.placement.with_roles(roles).check_fit(network, self.traitors)
        return self

    def _named_placement(self) -> NamedPlacement | None:
        if not isinstance(self.conduct, Named):
            return self.placement if isinstance(self.placement, NamedPlacement) else None
        given = self.conduct.by_name
        liars = tuple(name for name in given if given[name].lies)
        honest = tuple(name for name in given if not given[name].lies)
        return NamedPlacement(parties=liars, honest=honest) if honest else NamedPlacement(parties=liars)

    def _classes_among(self, honest: Iterable[Any]) -> list[Any]:
        """Return the classes of agents among the conducts and these traders or tactics."""
        liars: list[Any] = [part for part in self.conduct.singles if Agents in type(part).__mro__]
        for part in liars:
            part.check_dealing()  # also without traitors
        for own in self.conduct.by_node if isinstance(self.conduct, Several) else [self.conduct]:
            if own and sum(Agents in type(part).__mro__ for part in own.singles) > 1:
                raise InputError(f"conduct={own} has several classes of agents", "join them in one class")
        parts = (*honest, *(liars if self.traitors else ()))
        return [part.agent_class for part in parts if Agents in type(part).__mro__]

    def check_parties_fit_network(self, network: Network) -> None:
        """Raise InputError unless the network has a node for each traitor, and the placement works on it."""
        check_enough_honest_parties(self.traitors, network.name, network.n, honest=0)
        if self.traitors and not (isinstance(self.placement, NamedPlacement) or self.placement.needs_roles):
            self.placement.check_fit(network, self.traitors)

    def idle_settings(self) -> list[str]:
        """Return a sentence for each built-in conduct that cannot act, or that has a parameter without effect."""
        sentences = super().idle_settings()
        if not self.traitors:
            return sentences

        sentences += self._describe_idle_conducts()
        # the user's conduct may read the quotes of one that is joined before it
        if not has_own_code(self.conduct):
            sentences += self._describe_idle_parameters()
        elif not self.conduct.lies:
            hindrance = Hindrance("its property lies is False", "derive it from Conduct")
            sentences.append(Caution.of_idle_conduct("conduct", self.conduct, hindrance))
        return sentences

    def _describe_idle_conducts(self) -> Iterator[Caution]:
        changed = set[str]()
        for single in self.conduct.singles:
            methods = {method for method in ("quote", "claim", "honours") if single.defines(method)}
            # a later conduct changes the lie of an earlier one, which these checks do not know
            is_first = not methods & changed
            changed |= methods
            can_be_hindered = is_first and single.lies and is_of_accord(type(single))
            if can_be_hindered and (hindrance := self.hinders(single)):
                yield Caution.of_idle_conduct("conduct", single, hindrance)

    def _describe_idle_parameters(self) -> Iterator[Caution]:
        for single in self.conduct.singles:
            changed = list_changed_parameters(single)
            if not changed:
                continue
            for name, hindrance in self.find_idle_parameters(single).items():
                if name in changed and not self.hinders(single):
                    finding = f"conduct={single}: {name} has no effect"
                    yield Caution.idle(
                        f"conduct.{name}", finding, value=single, reason=hindrance.reason, fix=hindrance.fix
                    )

    def hinders(self, conduct: Conduct) -> Hindrance | None:
        """Return why a single conduct cannot act in any run, with a fix; None if it can act."""
        if isinstance(conduct, Ring) and (members := self.largest_ring()) <= conduct.active:
            return Hindrance(
                f"a ring claims its best values truthfully (active={conduct.active}), and the traitors on one side "
                f"have no more than {members:g}",
                "use more traitors, or conduct=bluff",
            )
        return None

    def find_idle_parameters(self, conduct: Conduct) -> dict[str, Hindrance]:
        """Return the parameters of a single conduct that change no run, each with the reason and a fix."""
        quote_range = self.describe_quote_range()
        if not quote_range:
            return {}
        reason = f"a false quote stays {quote_range}"
        if isinstance(conduct, Extreme):
            return {"reach": Hindrance(reason, "omit reach, or choose the quote with the value of stubborn")}
        if isinstance(conduct, Equivocating):
            keeps_middle = 0.5 * (1 + 2 * conduct.reach) - conduct.reach == 0.5  # rounding can move it
            if self.count_listeners() <= (3 if keeps_middle else 2):
                return {
                    "reach": Hindrance(
                        f"{reason}, and up to three listeners hear only the ends and the middle", "omit reach"
                    )
                }
        return {}

    def describe_quote_range(self) -> str:
        """Return words such as "within the price range" if the model keeps false quotes in the hull of their view."""
        return ""

    def count_listeners(self) -> float:
        """Return the greatest number of parties that can hear a traitor's quote; infinite if it is unknown."""
        return inf

    def largest_ring(self) -> float:
        """Return the greatest number of values, or of costs, that the traitors can claim; infinite if it is unknown."""
        return inf

    def most_of_traitors(self, counts: NDArray[np.integer], network: Network) -> int:
        """Return the greatest sum that the traitors can have, given a count for each node of a fixed network."""
        nodes = self.restricted_placement.fixed(network, self.traitors)
        return int((np.sort(counts)[::-1][: self.traitors] if nodes is None else counts[nodes]).sum())

    def find_largest_count(self, counts: NDArray[np.integer], network: Network) -> int:
        """Return the greatest count that a single traitor can have, given a count for each node of a fixed network."""
        nodes = self.restricted_placement.fixed(network, self.traitors)
        return int((counts if nodes is None else counts[nodes]).max(initial=0))


class DealingModel[ScenarioT: DealingScenario = DealingScenario](AgreementModel[ScenarioT]):
    """Base of most models whose parties make deals.

    A derived model calls `place` in its method `setup`. It adds the columns in `shared_outcomes` to its own `outcomes`.
    Its method `outcome` also returns the values of these columns, which it gets from `shared`. For the data frame of
    parties, it uses `shared_party_outcomes` and `build_shared_party_columns` in the same way.

    Attributes
    ----------
    network : Network
        The network of the parties. Neighbours can make deals.
    traitors : (k,) array
        The traitors' nodes, ascending.
    conduct : Conduct
        The conduct of the scenario. If it differs between parties, it has the order of this run's nodes.
    deals : list of Deal
        The signed deals in order of time, including deals that a party broke. `Exchange` keeps only the deals of the
        latest step, and `Negotiation` also lists sessions that ended without a deal.
    caught : dict
        Maps the node of each caught traitor to the way in which this traitor was first caught.
    """

    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.DEALS)
    network: Network
    traitors: NDArray[np.intp]
    deals: list[Deal]
    stage: DealStage | None = None  # the acting agents
    _compares_gains: ClassVar[bool] = False
    """Whether harm is measured against the run without traitors. Such a model can define `_describe_parties`."""
    _choice: Choice | None = None  # of the traitors' nodes, if the model compares gains

    shared_outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("number of parties", title="Number of parties", worse="neither"),
        "edges": Column(
            "int64", "edges", "number of links in the network", title="Number of links", worse="neither"
        ),
        "traitor_nodes": TRAITOR_NODES,
        "honest_gain": Column.of_value(
            "mean gain of the honest parties, computed from their true values",
            title="Gain per honest party",
            worse="lower",
        ),
        "honest_due": Column.of_value(
            "benchmark of `honest_gain`: the value that theory predicts if no party lies; missing without a prediction",
            title="Predicted gain per honest party",
            worse="neither",
            definition="the value that theory predicts if no party lies",
        ),
        "traitor_gain": Column.of_value(
            "mean gain of the traitors, computed from their true values; missing without traitors",
            title="Gain per traitor",
            worse="higher",
        ),
        "traitor_due": Column.of_value(
            "benchmark of `traitor_gain`: the value that theory predicts if no party lies; "
            "missing without traitors or without a prediction",
            title="Predicted gain per traitor",
            worse="neither",
            definition="the value that theory predicts if no party lies",
        ),
        "breached": Column.of_deals(
            "number of signed deals that a party broke", title="Number of broken deals", worse="higher"
        ),
        "caught": Column.of_parties(
            "number of traitors that were caught", title="Number of traitors caught", worse="neither"
        ),
        "caught_by": Column.of_text(
            "ways in which traitors were caught: settlement (broken deals), silence (no offers or quotes), "
            "comparison (different quotes to parties that can compare them) or proof (a claim without a valid proof); "
            "empty if no traitor was caught"
        ),
    }
    shared_party_outcomes: ClassVar[dict[str, Column]] = {
        "party": PARTY_POSITION,
        "label": Column.of_text("name of the node"),
        "traitor": Column.of_flag("whether the party is a traitor"),
        "gain": Column.of_value("gain of the party, computed from its true values", title="Gain"),
        "due": Column.of_value(
            "benchmark of `gain`: the value that theory predicts if no party lies; missing without a prediction",
            title="Predicted gain",
        ),
        "caught": Column.of_text(
            "way in which the party was caught as a traitor; empty if it was not caught"
        ),
    }

    # Methods that a model defines ---------------------------------------------------------------

    @abstractmethod
    def gains(self) -> Values:
        """Return the gain of each party so far, computed from its true values, (n,)."""

    @abstractmethod
    def dues(self) -> Values:
        """Return the gain that theory predicts for each party if no party lies, (n,); NaN without a prediction."""

    def _describe_parties(self) -> Parties:
        """Return the parties at the start of the run. By default, their groups are their roles."""
        return describe_parties(self.network, self.node_roles, groups=self.node_roles)

    # Common parts -------------------------------------------------------------------------------

    def place(self, network: Network, roles: Sequence[str] = ()) -> None:
        """Store the network and place the traitors on it. `roles` has the role of each node, if any.

        If the placement returns several sets of nodes, the model uses the most harmful one; see the placement
        `worst`.

        Raises
        ------
        InputError
            If there are more traitors than nodes, or the placement does not work on the network.
        """
        self.network, self.node_roles = network, roles
        self.caught: dict[int, Catch] = {}
        self.scenario.check_parties_fit_network(network)
        self.conduct: Conduct = self.scenario.conduct
        if isinstance(self.conduct, Several):
            self.conduct = self.conduct.copy_for_nodes(network.node_labels, roles)
        self.traitors = self._placed() if self.scenario.traitors else np.empty(0, dtype=np.intp)
        if self.issues_warnings:
            for caution in self._list_placement_cautions():
                issue_caution(caution)

    def _placed(self) -> NDArray[np.intp]:
        """Return the traitors' nodes."""
        return self._choose_nodes(self.scenario.seats()["placement"])

    def _locate_traitors(self, placement: Placement) -> Hashable:
        return tuple(self._choose_nodes(placement).tolist())

    def _get_initial_network(self) -> Network:
        """Return the network on which the traitors are placed. The constructor of a society can already change it."""
        return self.network

    def find_corruptible_nodes(self) -> NDArray[np.intp]:
        """Return the nodes that can be traitors in this run, ascending."""
        return self.scenario.find_corruptible_nodes(self.network, self.node_roles)

    def _choose_nodes(self, placement: Placement) -> NDArray[np.intp]:
        placement = restrict_placement(self.scenario, placement)
        if isinstance(placement, Within) and isinstance(placement.of, NamedPlacement):
            named = placement.of.among(self.network.node_labels, self.node_roles)
            placement = placement.with_placement(Given.at(named.tolist(), self.network))
        if isinstance(placement, NamedPlacement):
            return placement.among(self.network.node_labels, self.node_roles)[: self.scenario.traitors]
        if isinstance(placement, RolePlacement):
            rng = self.seed.stream(Purpose.PLACEMENT)
            return placement.draw_nodes(self.node_roles, self.scenario.traitors, rng)
        return self._choose_most_harmful_nodes(placement.with_roles(self.node_roles))

    def _choose_most_harmful_nodes(self, placement: Placement) -> NDArray[np.intp]:
        """Return the traitors' nodes among the candidates of a placement, which usually has only one."""
        if not self._compares_gains:
            count = self.scenario.traitors
            return choose_traitor_nodes(self, self.network, placement, count, type(self)._measure_harm)

        self._choice = choose_nodes_by_loss(self, placement)
        return self._choice.nodes

    def _measure_harm(self) -> tuple[float]:
        """Return the total gain of the honest parties, with a minus sign."""
        return (-float(self.gains()[self.honest].sum()),)

    @property
    def liars(self) -> NDArray[np.intp]:
        """The nodes of the traitors that lie, ascending: all traitors, or none if their conduct is `honest`."""
        return self.traitors if self.scenario.conduct.lies else self.traitors[:0]

    @property
    def counted_traitors(self) -> NDArray[np.intp]:
        """The nodes whose gains count as those of traitors, ascending. Only in a society can they differ."""
        return self.traitors

    @property
    def honest(self) -> NDArray[np.intp]:
        """The nodes of the honest parties, ascending."""
        return np.delete(np.arange(self.network.n), self.traitors)

    @property
    def compared(self) -> NDArray[np.intp]:
        """The nodes whose disagreement is reported: the honest parties, or all parties if none is honest."""
        return self.honest if len(self.honest) else self.traitors

    @property
    def breached(self) -> int:
        """Number of signed deals that a party broke."""
        return sum(deal.ending is Ending.BREACHED for deal in self.deals)

    def deal_text(self, deal: Deal) -> str:
        """Return a deal as text, with the names of its parties.

        >>> from accord.models import Dispatch
        >>> model = Dispatch(rng=1).run()
        >>> model.deal_text(model.deals[0])
        '0: 393.2, 1: 334.6, 2: 122.2 (round 91, agreed)'
        """
        names = [self.label(node) for node in deal.parties]
        if isinstance(deal.outcome, tuple):  # one number for each party
            text = ", ".join(f"{name}: {share:.4g}" for name, share in zip(names, deal.outcome, strict=True))
        elif deal.outcome is None:
            text = f"{', '.join(names)}: no deal"
        else:
            agreed = deal.outcome if isinstance(deal.outcome, str) else f"{deal.outcome:.4g}"
            text = f"{', '.join(names)}: {agreed}"
        return f"{text} (round {deal.round}, {deal.ending.value})"

    def catch(self, node: int, by: Catch) -> None:
        """Record how a traitor was caught, if it has not been caught before."""
        self.caught.setdefault(node, by)

    def shared(self) -> dict[str, Any]:
        """Return the values of the columns in `shared_outcomes`."""
        return {
            **summarise_gains(
                self.network,
                gains=self.gains(),
                dues=self.dues(),
                honest=np.asarray(self.honest, dtype=np.intp),
                traitors=self.traitors,
                traitor_names=self.format_party_names(self.traitors.tolist()),
            ),
            "breached": self.breached,
            "caught": len(self.caught),
            "caught_by": " ".join(sorted(set(self.caught.values()))),
        }

    def build_shared_party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the current values of the columns in `shared_party_outcomes`, and the step."""
        return tabulate_gains(
            self.network,
            step=self.counted_steps,
            gains=self.gains(),
            dues=self.dues(),
            traitors=self.traitors,
            caught=self.caught,
        )

    def recorded(self) -> Record:
        """Return the record of the run, with the gains from which a sweep computes their changes."""
        record = super().recorded()
        if not self._compares_gains:
            return record
        text = encode_gains(self._describe_parties(), self.gains(), self.counted_traitors)
        return replace(record, hidden={GAINS_COLUMN: text})

    def cautions_of_run(self) -> tuple[str, ...]:
        of_agents = () if self.stage is None else self.stage.cautions
        return (*of_agents, *self._list_placement_cautions())

    def _list_placement_cautions(self) -> tuple[Caution, ...]:
        return () if self._choice is None else self._choice.cautions


def summarise_gains(
    network: Network,
    *,
    gains: Values,
    dues: Values,
    honest: NDArray[np.intp],
    traitors: NDArray[np.intp],
    traitor_names: str,
) -> dict[str, Any]:
    """Return a run's columns about nodes, traitors and gains. `gains` and `dues` have a value for each node."""
    return {
        "nodes": network.n,
        "edges": network.m,
        "traitor_nodes": traitor_names,
        "honest_gain": _mean(gains[honest]),
        "honest_due": _mean(dues[honest]),
        "traitor_gain": _mean(gains[traitors]),
        "traitor_due": _mean(dues[traitors]),
    }


def tabulate_gains(
    network: Network,
    *,
    step: int,
    gains: Values,
    dues: Values,
    traitors: NDArray[np.intp],
    caught: Mapping[int, Catch],
) -> dict[str, NDArray[Any]]:
    """Return the step and the shared columns of parties."""
    nodes = np.arange(network.n)
    return {
        "step": np.full(len(nodes), step),
        "party": nodes,
        "label": np.array(network.node_labels, dtype=object),
        "traitor": np.isin(nodes, traitors),
        "gain": gains,
        "due": dues,
        "caught": np.array([str(caught.get(node, "")) for node in nodes.tolist()], dtype=object),
    }


def _mean(values: Values) -> float:
    return float(values.mean()) if len(values) else float("nan")
