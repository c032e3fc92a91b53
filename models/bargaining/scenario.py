"""The parameters of the model `Negotiation`, and the checks that they fit together."""

from itertools import combinations
from math import inf
from typing import Annotated, Any, ClassVar, Literal, Self

import numpy as np
from pydantic import Field, field_serializer, field_validator, model_validator

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic, tactics
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.bargaining.tactics.stubborn import Stubborn
from ...agents.by_party import PerParty, numbers_in, serialised
from ...agents.conducts import Conduct
from ...agents.conducts.inventing import Inventing
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.silent import Silent
from ...agents.errors import InputError
from ...agents.parameters import changed, written
from ..deals.base import DealingScenario
from ..limits import UTILITIES, Sizes
from ..networks.built import build, build_undirected, size_of
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.tables import Parties, parties_field
from .alternatives import RivalOffers
from .bargain import Bargain
from .domains import Domain, domains
from .domains.trade import Trade
from .procedures import Procedure, procedures
from .procedures.alternating_offers import AlternatingOffers
from .procedures.sealed_offers import SealedOffers
from .procedures.single_text import SingleText
from .roles import Roles, names_of, played, seats_of, unclear_roles
from .session import Discounting
from .setup import named, seated, sessions
from .tactics import OwnTactics
from .tactics import choice as own_tactics

__all__ = ["NegotiationScenario"]


class NegotiationScenario(DealingScenario):
    """Parameters of `Negotiation`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=2)",
        "network in which neighbours negotiate with each other; all parties share one session if the network is "
        "complete and has one node for each party of the domain; directions are ignored",
    )
    domain: Annotated[Domain, *domains.choice] = domains.option(
        "random", "issues of the deal and preferences of the parties"
    )
    procedure: Annotated[Procedure, *procedures.choice] = procedures.option(
        "alternating-offers", "rules for offers and agreements"
    )
    tactic: Annotated[Tactic, *tactics.choice] = tactics.option(
        "time-dependent",
        "tactic of the first party of each session, or of all parties as attribute(name=...)",
    )
    rivals: Annotated[Tactic, *tactics.choice] = tactics.option(
        "time-dependent", "tactic of all parties of a session except the first"
    )
    tactics: Annotated[OwnTactics, *own_tactics] = tactics.option(
        "{}",
        "tactics of single parties, by name, such as {ann: micro}; they replace `tactic` and `rivals` for these "
        "parties",
    )
    information: Literal["private", "utilities", "complete"] = Field(
        "private",
        description="whether parties know only their own preferences (private), also the utilities of the others but "
        "not their reservation values (utilities), or the preferences of all parties (complete)",
    )
    deadline: int | None = Field(
        100, ge=1, description="maximum number of rounds; none: max_steps is the only limit"
    )
    break_off: float = Field(
        0.0,
        ge=0,
        lt=1,
        description="probability that the negotiation breaks off after a round without a deal",
    )
    discounting: Discounting = Field(
        "all",
        description="utilities that the discount factor reduces: those of deals and of no deal (all), or only those of "
        "deals (deals)",
    )
    parties: Parties = parties_field()
    roles: Roles = Field(
        None,
        description="party of the domain that each node plays, as attribute(name=...) or by name, such as "
        "{ann: seller, '*': buyer}; neighbours with the same role have no session; none: the names of the nodes if "
        "all of them are roles, or else the earlier node of each link plays the first party",
    )
    capacity: int | None = Field(
        None,
        ge=1,
        description="greatest number of deals of a party, or of each party as attribute(name=...); its best offers in "
        "other sessions are its outside option; none: no limit",
    )
    rival_offers: RivalOffers = Field(
        "hidden",
        description="what a party learns about the outside option of the other: nothing (hidden), what the other "
        "says (told), or what the other can prove (signed)",
    )

    sorts_nodes: ClassVar[bool] = True
    per_party: ClassVar[tuple[str, ...]] = ("conduct", "tactic", "domain.value", "domain.cost", "capacity")

    @field_validator("capacity", mode="wrap")
    @classmethod
    def _of_each_party(cls, given: Any, usual: Any) -> Any:
        return numbers_in(given) or usual(given)

    @field_serializer("capacity", mode="wrap")
    def _plain(self, value: Any, usual: Any) -> Any:
        return serialised(value, usual)

    def capacities(self, network: Network) -> list[float]:
        """Return the greatest number of deals of each party of a named network; infinite without a limit."""
        given: Any = self.capacity
        if not isinstance(given, PerParty):
            return [given or inf] * network.n
        by_name = given.by_name  # `named` can sort the nodes, or name those without names
        return [
            by_name.get(name, usual) for name, usual in zip(network.node_labels, given.by_node, strict=True)
        ]

    @property
    def inventions(self) -> list[Inventing]:
        """The conducts with which traitors invent rival offers."""
        return [each for each in self.conduct.singles if isinstance(each, Inventing)] if self.traitors else []

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. Traitors can also invent rival offers."""
        return super().accepts(parameter, entry) or entry == "inventing"

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        conduct = self.conduct
        differ = isinstance(conduct, PerParty) and len({*conduct.by_node} - {None}) > 1
        for each in conduct.singles if self.inventions and not differ else (conduct,):
            if self.traitors and not isinstance(each, Inventing):
                each.check_dealing()
        return self

    @property
    def is_brief(self) -> bool:
        """Whether the run has few sessions, few outcomes and few rounds."""
        _, links = self.network.size or (0, inf)
        rounds = min(self.deadline or inf, self.max_steps)
        return bool(links * (self._bargain().entries + rounds) <= 2_500)

    def check_seats(self, network: Network) -> None:
        """Raise InputError unless the traitors and the parties with their own tactics are in the network."""
        super().check_seats(network)
        roles = names_of(self.roles, self.domain) if self.has_roles(network) else self.domain.party_names
        self.tactics.check([*network.node_labels, *roles])

    def check_outside_moves(self) -> None:
        """Raise InputError unless the procedure can wait for a move from outside."""
        if type(self.procedure) is not AlternatingOffers:
            raise InputError(
                f"moves from outside need alternating offers, but procedure={self.procedure}; omit procedure"
            )

    def has_roles(self, network: Network) -> bool:
        """Return whether the seats on a named network follow roles, and not the order of the nodes."""
        return self.roles is not None or played(None, network, self.domain) is not None

    def seats(self, network: Network) -> list[tuple[int, ...]]:
        """Return the nodes in each session on a named network, or raise InputError if there is no session."""
        parties, roles = len(self._bargain().profiles), played(self.roles, network, self.domain)
        if roles is None:
            return seated(network, parties, self.domain)
        if seats := seats_of(network, roles, parties):
            return seats
        raise InputError(
            f"network={network.name} has no link between different roles, so nobody can negotiate; link nodes with "
            "different roles, or change roles"
        )

    def _needed_nodes(self) -> int:
        """Return the number of parties of a domain for more than two. Without roles, they share one session."""
        parties = len(self._bargain().profiles) if self.roles is None else 2
        return super()._needed_nodes() or (parties if parties > 2 else 0)

    def limited_sizes(self) -> Sizes:
        """Return the utilities of all sessions. If the domain is random, each session has its own."""
        nodes, edges = size_of(self.network)
        differ = self.domain.is_random or (isinstance(self.domain, Trade) and self.domain.reads_limits)
        count = edges if differ and nodes != getattr(self.domain, "parties", 2) else 1
        return {**super().limited_sizes(), UTILITIES: self.domain.number_of_utilities * count}

    @model_validator(mode="after")
    def _fits(self) -> "NegotiationScenario":
        """Check everything that can be checked before a run."""
        used = {"tactic": self.tactic, "rivals": self.rivals}
        if isinstance(self.tactic, PerParty):
            if "rivals" in changed(self):
                raise InputError(f"tactic={self.tactic} gives all parties their tactics; omit rivals")
            used = {f"the tactic of {name}": each for name, each in self.tactic.by_name.items()}
        used |= {f"tactics.{name}": tactic for name, tactic in self.tactics.by_name.items()}
        knowing = [f"{name}={tactic}" for name, tactic in used.items() if tactic.needs_rivals]
        if knowing and self.information != "complete":
            raise InputError(
                f"{knowing[0]} needs the other party's preferences; use "
                "information='complete', or a tactic that does not need them"
            )
        solved = [f"{name}={tactic}" for name, tactic in used.items() if tactic.needs_discounting]
        if solved and self.discounting != "all":
            raise InputError(
                f"{solved[0]} assumes that no deal is discounted, too; use "
                "discounting='all', or another tactic"
            )
        bargain, meeting = self._bargain(), self._meeting()
        is_patient = self.deadline is None and not self.break_off
        if solved and is_patient and any(all(each.discount == 1 for each in met) for met in meeting):
            raise InputError(
                f"{solved[0]}: without a cost of waiting, every division is an equilibrium; use a deadline, a discount "
                "factor below 1, or break_off"
            )
        if knowing and len(meeting[0]) > 2:
            raise InputError(
                f"{knowing[0]} is for two parties, but domain={self.domain} is for "
                f"{len(bargain.profiles)}; use a tactic that does not need the other party's preferences"
            )
        if not self.network.is_random:
            self.procedure.check(len(meeting[0]))
            network = self._network()
            self.seats(network)
            self.check_seats(network)
        for name, tactic in used.items():
            if isinstance(tactic, Negmas):
                self._check_guest(f"{name}={tactic}", len(meeting[0]))
            if tactic.speaks:
                self.procedure.check_speaker(f"{name}={tactic}", bargain.space)
        pricing = [f"{name}={tactic}" for name, tactic in used.items() if tactic.needs_price]
        if pricing and not bargain.is_about_price:
            raise InputError(
                f"{pricing[0]} bids a price, but a price is not the only issue of "
                f"domain={self.domain}; use domain=trade, or a tactic that does not bid a price"
            )
        return self

    def _check_guest(self, who: str, parties: int) -> None:
        """Raise InputError unless a negotiator of NegMAS can play in the sessions."""
        if not isinstance(self.procedure, AlternatingOffers):
            raise InputError(
                f"{who} needs alternating offers, but procedure={self.procedure}; omit procedure"
            )
        if parties > 2:
            raise InputError(
                f"{who} needs sessions of two parties, not {parties}; use a domain for two parties"
            )
        if self.deadline is None:
            raise InputError(f"{who} needs a deadline to measure its time; use deadline=99")

    @model_validator(mode="after")
    def _has_alternatives(self) -> Self:
        """Check the parameters of sessions that depend on each other."""
        if self.inventions and self.rival_offers == "hidden":
            raise InputError(
                f"conduct={self.conduct} tells of rival offers, but rival_offers=hidden; use rival_offers=told"
            )
        if self.capacity is None and not self.inventions:
            return self
        given = f"conduct={self.conduct}" if self.capacity is None else f"capacity={self.capacity!s:.60}"
        used = [
            self.tactic,
            self.rivals,
            *self.tactics.by_name.values(),
            *getattr(self.tactic, "by_node", ()),
        ]
        for is_wrong, fault in (
            (
                not isinstance(self.procedure, AlternatingOffers),
                f"needs alternating offers, but procedure={self.procedure}; omit procedure",
            ),
            (
                len(self._meeting()[0]) > 2,
                "needs sessions of two parties, but all parties share one session; use a network that is not complete",
            ),
            (
                self.discounting != "all",
                "needs discounting=all, because an outside option is a deal, too; omit discounting",
            ),
            (
                any(isinstance(each, Equilibrium) for each in used),
                "changes the game that the tactic equilibrium solves; use another tactic, such as time-dependent",
            ),
        ):
            if is_wrong:
                raise InputError(f"{given} {fault}")
        for name, value in getattr(self.capacity, "by_name", {}).items():
            if value < 1 or value != int(value):
                raise InputError(f"{given} gives {name} {value:g} deals; use whole numbers of at least 1")
        if self.capacity is not None and not self.has_roles(self._network()):
            self._check_equal_seats(given)
        return self

    def _check_equal_seats(self, given: str) -> None:
        """Give both seats the same tactic, or raise InputError if they differ. Without roles, a coin sets the seats."""
        if self.domain.role_names:
            first, second = map(written, self.domain.role_names[:2])
            raise InputError(
                f"{given} needs to know who plays which party of domain={self.domain}; add "
                f"roles=\"{{0: {second}, '*': {first}}}\", or roles=attribute(name=COLUMN)"
            )
        if "rivals" in changed(self) and self.rivals != self.tactic:
            raise InputError(
                f"with {given} and without roles, a coin sets the seats, so rivals={self.rivals} names no party; use "
                "tactic for all parties, and tactics={NAME: TACTIC} for single ones"
            )
        if not isinstance(self.tactic, PerParty):
            self._set_default("rivals", self.tactic)
            self.__dict__["rivals"] = self.tactic

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct that cannot act, and for tactics that the procedure does not use."""
        sentences = super().idle_settings()
        if self.rival_offers != "hidden" and self.capacity is None and not self.inventions:
            sentences.append(
                f"rival_offers={self.rival_offers} has no effect, because a party that can sign all its deals has no "
                "rival offers; use capacity=1"
            )
        if self.roles is None and self.domain.role_names and self._has_known_nodes:
            network = self._network()
            if not self.has_roles(network) and (unclear := unclear_roles(network, self.domain)):
                sentences.append(unclear)
        if type(self.procedure) is SealedOffers and len(self._bargain().space.shape) > 1:
            sentences.append(
                f"tactics and conducts have no effect, because procedure={self.procedure} ends without a deal if "
                "there are several issues; use domain=trade, or procedure=alternating-offers"
            )
        if type(self.procedure) is SingleText:
            sentences += [
                f"{name}={getattr(self, name)} has no effect, because parties only vote with "
                f"procedure={self.procedure}; use {name}=annealing, or procedure=alternating-offers"
                for name in sorted(changed(self) & {"tactic", "rivals"})
                # `stubborn` is the usual name for a party that accepts no loss
                if not isinstance(getattr(self, name), PerParty | Stubborn)
                and type(getattr(self, name)).approves is Tactic.approves
            ]
        return sentences

    def hinders(self, conduct: Conduct) -> str:
        """Return why a single conduct cannot act, with a fix; empty if it can act."""
        if isinstance(conduct, Misreport):
            lying = self._lying_profiles()
            if isinstance(self.domain, Trade):
                if not any(map(self.domain.limit, lying)):
                    return "it multiplies the traitor's value or cost, which is 0; use conduct=bluff"
            elif not any(profile.reservation for profile in lying):
                return "it multiplies the traitor's reservation value, which is 0 in this domain; use conduct=bluff"
        if type(self.procedure) is SingleText and conduct.quotes and not isinstance(conduct, Silent):
            return (
                f"it changes offers, and parties only vote with procedure={self.procedure}; use conduct=bluff"
            )
        return super().hinders(conduct)

    def largest_ring(self) -> float:
        """Return the greatest number of the traitors' seats, because they claim a value in each session."""
        if self.network.is_random:
            return inf
        network = self._network()
        counts = np.bincount(np.ravel(self.seats(network)).astype(np.intp), minlength=network.n)
        return self.most_of_traitors(counts, network)

    def _bargain(self) -> Bargain:
        """Return the bargain of all parties of the domain, or an example if it is random or differs between nodes."""
        domain = self.domain.example() if isinstance(self.domain, Trade) else self.domain
        bargain: Bargain = build(domain, np.random.default_rng(0))
        return bargain

    @property
    def _has_known_nodes(self) -> bool:
        """Whether `_network` has the names that the nodes have in every run."""
        return not self.network.is_random or self.table is not None

    def _meeting(self) -> list[list[Profile]]:
        """Return the profiles in each kind of session, or raise InputError if the roles are invalid or missing."""
        profiles, roles = self._bargain().profiles, None
        reads_limits = isinstance(self.domain, Trade) and self.domain.reads_limits
        if self.roles is not None or reads_limits or (self.domain.role_names and self._has_known_nodes):
            network = self._network()
            roles = played(self.roles, network, self.domain)
        if roles is None:
            if reads_limits:
                self.domain.build()  # raises the error that asks for roles
            return [list(profiles)]
        if not self.network.is_random:
            kinds = {tuple(roles[node] for node in nodes) for nodes in self.seats(network)}
        elif len(profiles) == len(roles) == len(set(roles)):  # some runs can have one shared session
            kinds = {tuple(sorted(roles)), *combinations(sorted(roles), 2)}
        elif not (kinds := set(combinations(sorted(set(roles)), 2))):
            self.seats(network)  # raises the error that nobody can negotiate
        return [[profiles[role] for role in kind] for kind in sorted(kinds, key=len, reverse=True)]

    def _network(self) -> Network:
        """Return the network with the names of the parties, or an example if it is random."""
        return named(build_undirected(self.topology, np.random.default_rng(0)), self.domain, self.roles)

    def _lying_profiles(self) -> list[Profile]:
        """Return the profiles that traitors can have in their sessions, or examples if they are random."""
        profiles = list(self._bargain().profiles)
        if self.network.is_random:
            return profiles
        network = self._network()
        fixed = self.placement.fixed(network, self.traitors) if self.placement.is_fixed else None
        lying = set(fixed or range(network.n))
        if self.has_roles(network):
            seats, bargains = sessions(self, network, np.random.default_rng(0))
        else:
            seats = self.seats(network)
            bargains = [self._bargain()] * len(seats)
        return [
            profile
            for nodes, bargain in zip(seats, bargains, strict=True)
            for node, profile in zip(nodes, bargain.profiles, strict=True)
            if node in lying
        ] or profiles
