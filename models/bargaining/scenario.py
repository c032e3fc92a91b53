"""The parameters of the model `Negotiation`, and its warnings. `checks.py` checks that they fit together."""

from collections import Counter
from collections.abc import Mapping, Sequence
from math import inf
from typing import Annotated, Any, ClassVar, Literal, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PrivateAttr, field_serializer, field_validator, model_validator

from ...agents.bargaining.tactics import Tactic, tactics
from ...agents.conducts import Conduct
from ...agents.conducts.inventing import Inventing
from ...core.by_party import FromAttribute, PerParty, numbers_in, serialised
from ...core.cautions import Caution, Hindrance
from ...core.errors import InputError
from ...core.parameters import is_of_accord, list_changed_parameters
from ...core.row_labels import USE_DICT
from ..deals.trading import TradingScenario
from ..limits import UTILITIES, Sizes
from ..networks.built import count_nodes_and_edges
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.gaps import check_answers
from ..parties.hooks import Calls, list_agent_calls
from ..parties.role_column import RoleColumn, RoleScenario
from ..parties.tables import Parties, declare_parties_field
from .alternatives import RivalOffers
from .checks import check_scenario, collect_tactics, list_playing_tactics
from .default_range import check_default_range
from .default_tactics import USUAL_TACTIC, check_tactic_is_chosen, derive_default_tactics
from .domains import Domain, GridDomain, domains
from .domains.trade import Trade
from .idle_conducts import explain_idle_conduct, find_idle_demands
from .idle_settings import generate_idle_settings
from .impatience import derive_deadline, derive_steps, measure_patience
from .procedures import Procedure, procedures
from .procedures.alternating_offers import AlternatingOffers
from .procedures.deferred_acceptance import DeferredAcceptance
from .procedures.sealed_offers import SealedOffers
from .roles import RoleAttribute, Roles, assign_roles, list_assignable_roles
from .sealed_bids import sealed_cautions
from .seating import Seating
from .session import Discounting
from .split_cautions import list_split_cautions
from .tactic_calls import list_tactic_calls
from .tactics import OwnTactics
from .tactics import choice as own_tactics
from .used_limits import ROLE_OF_LIMIT, replace_unused_limits

__all__ = ["NegotiationScenario"]

# Annotations are evaluated after the class body, in which the field `tactics` hides the catalogue.
_TacticChoice = Annotated[Tactic, *tactics.choice]


class NegotiationScenario(TradingScenario, RoleScenario):
    """Parameters of `Negotiation`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=2)",
        "network in which neighbours negotiate with each other; all parties share one session if the network is "
        "complete and has one node for each party of the domain; directions are ignored",
        "Network",
    )
    domain: Annotated[Domain, *domains.choice] = domains.option(
        "random", "issues of the deal and preferences of the parties", "Domain"
    )
    procedure: Annotated[Procedure, *procedures.choice] = procedures.option(
        "alternating-offers", "rules for offers and agreements", "Procedure"
    )
    tactic: _TacticChoice = tactics.option(
        USUAL_TACTIC,
        "tactic of the first party of each session, or of all parties as attribute(name=...); sealed-offers over one "
        "price has the default chatterjee-samuelson, and monotonic-concession has none",
        "First party's tactic",
    )
    rivals: _TacticChoice = tactics.option(
        USUAL_TACTIC,
        "tactic of all parties of a session except the first; it has the same default as `tactic`",
        "Opponents' tactic",
    )
    tactics: Annotated[OwnTactics, *own_tactics] = tactics.option(
        "{}",
        "tactics of single parties, by name, such as {ann: micro}; they replace `tactic` and `rivals` for these "
        "parties",
        "Individual tactics",
    )
    information: Literal["private", "utilities", "complete"] = Field(
        "private",
        title="Information",
        description="whether parties know only their own preferences (private), also the utilities of the others but "
        "not their reservation values (utilities), or the preferences of all parties (complete)",
    )
    deadline: int | None = Field(
        100,
        ge=1,
        title="Deadline (rounds)",
        description="maximum number of rounds; none: max_steps is the only limit; by default, impatient parties that "
        "all play equilibrium get none, or, if a deal may be impossible, one that is too late to change the split",
    )
    break_off: float = Field(
        0.0,
        ge=0,
        lt=1,
        title="Probability of breakdown per round",
        description="probability that the negotiation breaks off after a round without a deal",
    )
    discounting: Discounting = Field(
        "all",
        title="Discounted utilities",
        description="utilities that the discount factor reduces: those of deals and of no deal (all), or only those of "
        "deals (deals), in which case a party can reject a profitable last offer",
    )
    parties: Parties = declare_parties_field()
    roles: Roles = Field(
        None,
        title="Assigned roles",
        description="party of the domain that each node plays, as attribute(name=...) or by name, such as "
        "{ann: seller, '*': buyer}; neighbours with the same role have no session; by default, a column or "
        "attribute `role` that has only the domain's roles; none: the names of the nodes if all of them are roles, or "
        "else the earlier node of each link plays the first party",
    )
    capacity: int | None = Field(
        None,
        ge=0,
        title="Limit on deals per party",
        description="greatest number of deals of a party, or of each party as attribute(name=...); its best offers in "
        "other sessions are its outside option; haggled deals need not be stable, and depend on the deadline and the "
        "price range; none: no limit",
    )
    rival_offers: RivalOffers = Field(
        "hidden",
        title="Rival offers",
        description="what a party learns about the outside option of the other: nothing (hidden), what the other "
        "says (told), or what the other can prove (signed); with information=complete, a tactic such as zeuthen also "
        "sees the true option as part of the other's reservation value",
    )

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    sometimes_idle: ClassVar[tuple[str, ...]] = DeferredAcceptance.unused
    sorts_nodes: ClassVar[bool] = True
    per_party: ClassVar[tuple[str, ...]] = ("conduct", "tactic", "domain.value", "domain.cost", "capacity")
    acting: ClassVar[tuple[str, ...]] = ("tactic", "rivals", "tactics", "conduct")

    _replaced_rivals: Tactic | None = PrivateAttr(None)
    """The value that `rivals` had before `tactic` replaced it."""

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"capacity": USE_DICT}

    @field_validator("capacity", mode="wrap")
    @classmethod
    def _of_each_party(cls, given: Any, usual: Any) -> Any:
        return numbers_in(given) or usual(given)

    @field_serializer("capacity", mode="wrap")
    def _plain(self, value: Any, usual: Any) -> Any:
        return serialised(value, usual)

    def _cast(self) -> tuple[Network, Sequence[str]]:
        seating = Seating(self)
        return seating.network, seating.node_roles

    def _count_roles(self) -> Counter[str]:
        has_roles = self.roles is not None  # without them, no role has several parties
        return Counter(Seating(self).node_roles if has_roles else ())

    def _list_role_names(self) -> Sequence[str]:
        return list_assignable_roles(self.domain)

    def _derive_default_roles(self, column: RoleColumn) -> RoleAttribute:
        return RoleAttribute(attribute=column.name)

    def _is_limit(self, field: str) -> bool:
        return field in ROLE_OF_LIMIT and isinstance(self.domain, Trade)

    def _allows_gaps(self, field: str) -> bool:
        """Also allow empty values and costs here, because only `_list_node_entries` knows which ones are needed."""
        fills_gaps = self.table is not None and self.table.missing is not None
        return super()._allows_gaps(field) or (self._is_limit(field) and not fills_gaps)

    def _list_node_entries(self, name: str, part: PerParty, network: Network) -> Sequence[Any]:
        """Return the entry of each node. In a trade, only the values of buyers and the costs of sellers count."""
        entries = super()._list_node_entries(name, part, network)
        if not (self._is_limit(name) and isinstance(part, FromAttribute)):
            return entries

        if roles := assign_roles(self.roles, network, self.domain):
            entries = replace_unused_limits(entries, roles, ROLE_OF_LIMIT[name])
        if self.table is not None and self.table.roster.column(part.attribute):
            check_answers(network.node_labels, entries, part.attribute, self.table.roster.name)
        return entries

    def find_changed(self) -> set[str]:
        """Return the names of the parameters that differ from their defaults."""
        return list_changed_parameters(self)

    def list_deal_capacities(self, network: Network) -> list[float]:
        """Return the greatest number of deals of each party of a named network; infinite without a limit."""
        given: Any = self.capacity
        if not isinstance(given, PerParty):
            return [inf if given is None else given] * network.n
        by_name = given.by_name  # `name_parties` can sort the nodes, or name those without names
        return [
            by_name.get(name, usual) for name, usual in zip(network.node_labels, given.by_node, strict=True)
        ]

    @property
    def inventions(self) -> list[Inventing]:
        """The conducts with which traitors invent rival offers."""
        if not self.traitors:
            return []
        return [conduct for conduct in self.conduct.singles if isinstance(conduct, Inventing)]

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. Traitors can also invent rival offers."""
        return super().accepts(parameter, entry) or entry == "inventing"

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        conducts = self.conduct.singles if self.inventions else (self.conduct,)
        for conduct in conducts:
            if self.traitors and not isinstance(conduct, Inventing):
                conduct.check_dealing()
        return self

    @property
    def is_brief(self) -> bool:
        """Whether the run has few sessions, few outcomes and few rounds."""
        _, links = self.network.size or (0, inf)
        rounds = min(self.deadline or inf, self.max_steps)
        return bool(links * (Seating(self).whole.entries + rounds) <= 2_500)

    @property
    def has_known_nodes(self) -> bool:
        """Whether the nodes have the same names in every run."""
        return not self.network.is_random or self.table is not None

    def check_outside_moves_allowed(self) -> None:
        """Raise InputError unless the procedure can wait for a move from outside."""
        if type(self.procedure) is not AlternatingOffers:
            raise InputError(
                f"moves from outside need alternating offers, but procedure={self.procedure}",
                "omit procedure",
            )

    def _needed_nodes(self) -> int:
        """Return the number of parties of a domain for more than two. Without roles, they share one session."""
        parties = len(Seating(self).whole.profiles) if self.roles is None else 2
        return super()._needed_nodes() or (parties if parties > 2 else 0)

    def limited_sizes(self) -> Sizes:
        """Return the utilities of all sessions. If the domain is random, each session has its own."""
        utilities = self.domain.number_of_utilities * self.count_different_bargains()
        return {**super().limited_sizes(), UTILITIES: utilities}

    def count_different_bargains(self) -> float:
        """Return the number of sessions if each has its own preferences, and 1 otherwise."""
        nodes, edges = count_nodes_and_edges(self.network)
        is_one_session = nodes == getattr(self.domain, "parties", 2)
        return max(edges, 1) if self.domain.varies_by_session and not is_one_session else 1

    def _fit_defaults_to_game(self) -> None:
        """Set the tactics that the procedure needs, and the grid and the deadline that impatient parties need."""
        for field, tactic in derive_default_tactics(self).items():
            if tactic is None:
                self._defaults[field] = None  # any typed tactic then counts as a change
            else:
                self._set_default(field, tactic)

        self._set_default_steps(None)  # the domain can come from another scenario
        patience = measure_patience(self)
        if patience >= 1:
            return
        if isinstance(self.domain, GridDomain):
            self._set_default_steps(derive_steps(self.domain, patience, self.count_different_bargains()))
        self._set_default("deadline", derive_deadline(self, patience), keeps_none=True)

    def _set_default_steps(self, steps: int | None) -> None:
        if isinstance(self.domain, GridDomain):
            self.__dict__["domain"] = self.domain.with_default_steps(steps)

    def _check_defaults_fit_game(self, seating: Seating) -> None:
        """Ask for a tactic or a price range if the default would decide the result."""
        check_tactic_is_chosen(self, seating)
        if isinstance(self.domain, Trade):
            uses_tactics = not isinstance(self.procedure, DeferredAcceptance)
            check_default_range(self.domain, list_playing_tactics(self) if uses_tactics else [])

    @model_validator(mode="after")
    def _fits(self) -> Self:
        """Check the parameters. With a capacity and without roles, give both seats the same tactic."""
        self._fit_defaults_to_game()
        self._extend_step_limit()
        seating = Seating(self)
        check_scenario(self, seating)
        self._check_defaults_fit_game(seating)
        if self.capacity is not None and seating.roles is None and not isinstance(self.tactic, PerParty):
            self._replaced_rivals = self._replaced_rivals or self.rivals
            self._set_default("rivals", self.tactic)
            self.__dict__["rivals"] = self.tactic
        return self

    def collect_given_parameters(self) -> dict[str, Any]:
        """Return the parameters that were given, also if a capacity has replaced `rivals`."""
        given = super().collect_given_parameters()
        return given | {"rivals": self._replaced_rivals or self.rivals} if "rivals" in given else given

    def count_planned_steps(self) -> dict[str, int]:
        """Return one step for each round before the deadline. Two procedures have only one round."""
        has_rounds = type(self.procedure) not in (SealedOffers, DeferredAcceptance)
        return {"deadline": self.deadline} if self.deadline and has_rounds else {}

    def price_ranges(self) -> list[str]:
        """Return the range and the step of the domain's prices in words."""
        return self.domain.price_ranges()

    def cautions(self) -> list[str]:
        """Return sentences about the prices, the split, sealed bids, and `rivals` that a capacity replaces."""
        of_domain = self.domain.cautions()
        sentences = [*super().cautions(), *of_domain, *list_split_cautions(self), *sealed_cautions(self)]
        if self._replaced_rivals not in (None, self.tactic) and "rivals" in self.model_fields_set:
            sentence = Caution.decisive(
                "rivals",
                f"rivals={self._replaced_rivals} does not play",
                value=self._replaced_rivals,
                reason="all parties use tactic if they have a capacity and no roles",
                fix="omit rivals, or add roles, or use tactics={NAME: TACTIC} for single parties",
                plain="all parties use the same tactic, so the rivals' stated tactic has no effect",
            )
            sentences.append(sentence)
        return sentences

    def switched_rules(self) -> dict[str, bool]:
        """Return whether a capacity gives `tactic` to the rivals, if they have another tactic without it."""
        rules = super().switched_rules()
        if self.rivals != self.tactic if self.capacity is None else self._replaced_rivals:
            sentence = Caution.decisive(
                "capacity",
                "capacity also changes the tactics",
                reason="all parties use tactic if they have a capacity and no roles",
                fix="give rivals the same level as tactic, or add roles",
                plain="the settings with a limit on deals also differ in the rivals' tactic",
            )
            rules[sentence] = self.capacity is not None
        return rules

    @property
    def agent_classes(self) -> list[Any]:
        """The classes of the user's acting agents."""
        return self._classes_among(collect_tactics(self).values())

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conduct and of the tactics that the procedure can call."""
        procedure = self.procedure
        called = super().list_called_hooks()
        called += list_agent_calls(self.agent_classes, "answer_offer")
        if not is_of_accord(type(procedure)):
            return called
        if isinstance(procedure, DeferredAcceptance):  # it makes all offers itself
            return [(kind, hook) for kind, hook in called if hook != "quote"]

        return called + list_tactic_calls(self)

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct that cannot act, and for tactics that the procedure does not use."""
        return [*super().idle_settings(), *generate_idle_settings(self)]

    def hinders(self, conduct: Conduct) -> Hindrance | None:
        """Return why a single conduct cannot act, with a fix; None if it can act."""
        return explain_idle_conduct(self, conduct) or super().hinders(conduct)

    def find_idle_parameters(self, conduct: Conduct) -> dict[str, Hindrance]:
        """Also return the parameters that only raise a demand beyond the traitor's best outcome."""
        return find_idle_demands(self, conduct) or super().find_idle_parameters(conduct)

    def describe_quote_range(self) -> str:
        """Return the range of a false demand. There is none if a party speaks, because it can then offer a loss."""
        if any(tactic.speaks for tactic in collect_tactics(self).values()):
            return ""
        return "between the traitor's reservation value and its best outcome"

    def count_listeners(self) -> float:
        """Return the greatest number of sessions of a traitor."""
        if self.network.is_random:
            return inf
        seating = Seating(self)
        return self.find_largest_count(_count_sessions(seating), seating.network)

    def largest_ring(self) -> float:
        """Return the greatest number of the traitors' seats, because they claim a value in each session."""
        if self.network.is_random:
            return inf
        seating = Seating(self)
        return self.most_of_traitors(_count_sessions(seating), seating.network)


def _count_sessions(seating: Seating) -> NDArray[np.intp]:
    """Return the number of sessions of each party, (n,)."""
    return np.bincount(np.ravel(seating.seats).astype(np.intp), minlength=seating.network.n)
