"""The parameters of the model `averaging`, and their checks."""

from collections.abc import Collection
from typing import Annotated, ClassVar

import numpy as np
from pydantic import Field, model_validator

from ...agents.conducts import Conduct, conducts
from ...agents.opinions.rules import Contact, Coordinates, Rule, rules
from ...agents.opinions.rules.sznajd import Sznajd
from ...agents.party.stage import find_parts_with_agents
from ...core.cautions import Caution
from ...core.errors import InputError
from ..declarations import ToleranceCriterion
from ..limits import Sizes
from ..networks.built import build, check_enough_honest_parties
from ..networks.changing import ChangingTopology, foresee_links
from ..networks.network import Network
from ..networks.phrases import ONE_WAY_LINKS
from ..networks.routes import is_complete
from ..networks.schemes import Scheme, schemes
from ..networks.schemes.trust import Trust
from ..networks.stored import remember_network
from ..networks.topologies import Topology, find_innermost_topology, topologies
from ..networks.topologies.erdos_renyi import ErdosRenyi
from ..networks.topologies.given import Given
from ..networks.wrappers import list_delay_wrappers, remove_wrappers
from ..openings import Opening, openings
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from .patience import declare_patience_field, list_idle_patience, may_act_later, may_lie_later
from .setup import build_fixed_network_and_weights
from .sizes import estimate_run_sizes

__all__ = ["SETTLES_ADVICE", "AveragingScenario"]

SETTLES_ADVICE = "if the agent never acts after a quiet step, give its class the attribute settles = True"


_WEIGHTS_ADVICE = "leave the weights out, such as with weight=none for a file, or use rule=voter"


class AveragingScenario(PartyScenario):
    """Parameters of `Averaging`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "karate",
        "network of the parties; neighbours hear each other's opinions; by default the links of the trust matrix, if "
        "`weights` has one",
        "Network",
    )
    rule: Annotated[Rule, *rules.choice] = rules.option(
        "linear", "rule by which honest parties update their opinions", "Update rule"
    )
    weights: Annotated[Scheme, *schemes.choice] = schemes.option(
        "metropolis",
        "weights that parties give to their neighbours; if the network is directed, the default is uniform, and "
        "schemes for undirected networks treat each arc as an edge",
        "Weights",
    )
    initial: Annotated[Opening, *openings.choice] = openings.option(
        "uniform", "initial opinions", "Initial opinions"
    )
    traitors: int = Field(
        0, ge=0, title="Number of traitors", description="number of traitors: parties that lie or stay silent"
    )
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "stubborn", "behaviour of the traitors: which opinions they quote", "Conduct of traitors"
    )
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the traitors in the network", "Placement of traitors"
    )
    tolerance: float = Field(
        1e-6,
        gt=0,
        title="Tolerance for agreement",
        description="largest range of honest opinions that counts as agreement, in units of opinion",
    )
    patience: int = declare_patience_field()
    max_steps: int | None = Field(  # type: ignore[assignment]  # all other models have a number
        None,
        ge=1,
        le=10_000_000,
        title="Fixed step limit",
        description="maximal number of steps in a run; none: 1,000, but slow runs of linear and w-msr go on until "
        "they rest, for up to 50,000 steps without traitors and 100,000 with constant lies",
    )
    parties: Parties = declare_parties_field()

    usable: ClassVar[Collection[Coordinates]] = tuple(Coordinates)
    """The kinds of rules that work for the opinions of this model."""

    acting: ClassVar[tuple[str, ...]] = ("rule", "conduct")
    sometimes_idle: ClassVar[tuple[str, ...]] = ("patience",)
    standard_attacks: ClassVar[tuple[str, ...]] = ("silent", "extreme", "equivocating", "colluding", "drift")
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion(
        success="tolerated", safety=("validity",)
    )
    has_dynamic_links: ClassVar[bool] = True

    briefs_traitors: ClassVar[bool] = True
    """Whether the model accepts conducts that need its rules in words."""

    per_party: ClassVar[tuple[str, ...]] = (
        "conduct",
        "rule.epsilon",
        "rule.susceptibility",
        "rule.stubbornness",
    )

    conduct_hooks: ClassVar[tuple[str, ...]] = ("check", "under", "quote_by")

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry.

        A conduct must be able to quote opinions, and a rule must work for the kind of opinions that the model has.
        """
        if parameter == "rule":
            return rules[entry].coordinates in cls.usable
        if parameter == "conduct" and conducts[entry].needs_briefing:
            return cls.briefs_traitors
        return parameter != "conduct" or conducts[entry].works_on("opinions")

    @property
    def waits_at_rest(self) -> bool:
        """Whether code of the user may act after a quiet step, so that a run needs `patience` such steps."""
        return may_act_later(self.rule, "__call__") or (self.traitors > 0 and may_lie_later(self.conduct))

    def limited_sizes(self) -> Sizes:
        return estimate_run_sizes(self.network, self.rule, self.traitors, self._placements)

    @model_validator(mode="after")
    def _check_parameters_fit(self) -> AveragingScenario:
        """Check that the parameters fit the network, if its nodes and links are the same in every replicate."""
        if not (self.conduct.needs_briefing and self.briefs_traitors):
            self.conduct.check(opinions=True)
        if self.rule.coordinates not in self.usable:
            raise InputError(
                f"rule={self.rule} works only for opinions that are numbers",
                f"use one of {', '.join(self.choices('rule'))}",
            )

        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        fixed = self._build_fixed_links()
        is_directed = self._is_declared_directed() if fixed is None else fixed.directed
        if is_directed:
            self._set_default("weights", schemes.choose("uniform"))

        self._check_trust_matrix(is_network_random=fixed is None)
        self._check_contacts(fixed)
        if is_directed and self.rule.contact is Contact.PAIR:
            self._check_pairs(fixed, has_matrix=own_matrix is not None)
        if isinstance(self.network, ChangingTopology) and not self.weights.is_local:
            raise InputError(
                f"weights={self.weights} do not work if links change during a run",
                "use weights=metropolis, max-degree, uniform or constant(alpha=...)",
                setting="weights",
                changes=[("weights", "metropolis")],
            )

        if fixed is not None:
            check_enough_honest_parties(self.traitors, fixed.name, fixed.n)
            self.rule.check(fixed.n)
            for part in find_parts_with_agents(self, self.rule):
                part.assign_parts_to_parties(fixed.node_labels)
            network, _ = build_fixed_network_and_weights(self.topology, self.weights)
            self.initial.opinions(network, np.random.default_rng(0))
            self.placement.check_fit(network, self.traitors)
        elif self.network.size is not None:
            check_enough_honest_parties(self.traitors, str(self.network), int(self.network.size[0]))
        return self

    def _is_declared_directed(self) -> bool:
        """Return whether the parameters of a random network ask for arcs."""
        return getattr(remove_wrappers(self.network), "directed", False)

    def _build_fixed_links(self) -> Network | None:
        """Return the network at the start of a run; None if its shape is random. Delays and numbers are examples."""
        if remove_wrappers(self.network).is_random:
            return None
        network: Network = build(self.topology, np.random.default_rng(0), changing=True)
        return network

    def _check_trust_matrix(self, *, is_network_random: bool) -> None:
        """Raise InputError if the user's trust matrix does not fit the network or the rule."""
        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        if own_matrix is None:
            return

        if own_matrix.labels is not None and is_network_random:
            raise InputError(
                f"weights={own_matrix.name} has names, but the nodes of network={self.network} have none",
                "give the matrix without names",
            )
        if own_matrix.entries.data.min() < 0 and not self.rule.is_linear:
            raise InputError(
                f"{own_matrix.name} has the entry {own_matrix.entries.data.min():.6g}, but rule={self.rule} "
                "compares opinions, so a negative weight has no meaning for it",
                "use rule=linear, or weights of at least 0",
                changes=[("rule", "linear")],
            )
        if not self.rule.uses_weights:
            raise InputError(
                f"rule={self.rule} treats all neighbours alike, so it cannot use the weights of {own_matrix.name}",
                "give only the links, as the parameter network, or use another rule, such as linear or w-msr",
            )

    def _check_contacts(self, fixed: Network | None) -> None:
        """Raise InputError if the rule's meetings do not fit the network, which is None if it is random."""
        ignores_link_weights = self.rule.contact is not Contact.ALL and not self.rule.uses_weights
        if ignores_link_weights and fixed is not None and fixed.edge_weights is not None:
            raise InputError(
                f"rule={self.rule} gives all neighbours the same probability, but the links of {fixed.name} have "
                f"weights",
                _WEIGHTS_ADVICE,
            )

        if self.rule.has_groups and (fixed is None or fixed.m < fixed.n * (fixed.n - 1) // 2):
            raise InputError(
                f"rule={self.rule} divides all parties into groups, in which everybody hears everybody",
                f"use a complete network, such as network='complete(n={99 if fixed is None else fixed.n})'",
                changes=[("network", f"complete(n={99 if fixed is None else fixed.n})")],
            )

    def _check_pairs(self, fixed: Network | None, *, has_matrix: bool) -> None:
        """Raise InputError unless all neighbours in a directed network hear each other. It is None if it is random."""
        if fixed is not None and fixed.is_mutual and fixed.changes is None:
            return
        inner = remove_wrappers(self.network)
        has_all_arcs = isinstance(inner, ErdosRenyi) and inner.p == 1
        if has_all_arcs and self.weights.keeps_directions and not isinstance(self.network, ChangingTopology):
            return

        # push-sum is the usual rule for directed networks, but it cannot use weights
        is_weighted = has_matrix or (fixed is not None and fixed.edge_weights is not None)
        start = f"rule={self.rule} {ONE_WAY_LINKS}, but"
        rule = "voter" if is_weighted else "push-sum"
        if has_matrix and self.network == self.default_of("network"):
            raise InputError(
                f"{start} some trust in the matrix is not returned",
                f"use rule={rule}, or a matrix whose entry (j, i) is positive whenever (i, j) is",
                changes=[("rule", rule)],
            )

        fields = type(find_innermost_topology(self.network)).model_fields
        change = "undirected=either" if "undirected" in fields else "directed=false"
        raise InputError(
            f"{start} the network is directed",
            f"use rule={rule}, or {change} as a parameter of the network",
            changes=[("rule", rule)],
        )

    def _describe_use_of_link_weights(self) -> str:
        uses_weights = self.rule.uses_weights
        if self.rule.contact is Contact.ALL and not self.weights.reads_link_weights:
            uses_weights = False
        return "" if uses_weights else "weights not used"

    def _respects_link_directions(self) -> bool:
        return self.weights.keeps_directions

    def cautions(self) -> list[str]:
        """Also warn if the test for rest can overlook an opinion that a traitor passes on."""
        sentences = super().cautions()
        if not (self.traitors and isinstance(self.rule, Sznajd) and self.rule.divided):
            return sentences
        fixed = self._build_fixed_links()
        is_one_way = self._is_declared_directed() if fixed is None else not fixed.is_mutual
        if is_one_way and self.weights.keeps_directions and not isinstance(self.network, ChangingTopology):
            sentences.append(
                Caution.decisive(
                    "rule",
                    f"with rule={self.rule} on a directed network, a run can end without agreement although a party "
                    "may still adopt an opinion that it hears through a traitor",
                    value=self.rule,
                    fix="use divided=false, or an undirected network",
                    plain="on a directed network, a run can end without agreement although an opinion could still "
                    "spread through a traitor",
                )
            )
        return sentences

    def idle_settings(self) -> list[str]:
        """Return a sentence for each property of the links that the run ignores, and for needless patience."""
        sentences = super().idle_settings() + list_idle_patience(self, waits=self.waits_at_rest)
        if self.rule.has_groups:
            sentences += self._describe_links_that_groups_ignore()
        if any(inner.high for inner in list_delay_wrappers(self.network)[1:]):
            sentences.append(
                Caution.idle(
                    "network",
                    "the inner delays have no effect",
                    reason="an outer delayed replaces them",
                    fix="use delayed only once, with the total delays as low and high",
                    plain="two delays were stated for the same links, but only one of them applies",
                )
            )
        return sentences

    def _describe_links_that_groups_ignore(self) -> list[Caution]:
        network, _ = build_fixed_network_and_weights(self.topology, self.weights)
        ignored = []
        if not is_complete(network) or network.edge_weights is not None or isinstance(self.weights, Trust):
            ignored.append("the weights and the directions of links have no effect")
        links, period = foresee_links(network)
        if period != 1 or links is None or links.m < network.m:
            ignored.append("failed or inactive links have no effect on who meets")
        return [
            Caution.idle(
                "network",
                finding,
                reason="the rule divides all parties into random groups",
                fix="use rule='galam(shared=false)'",
                plain=f"{finding} if a rule divides all parties into random groups",
            )
            for finding in ignored
        ]

    def _derive_default_network(self) -> Topology | None:
        """Return the links of a trust matrix, if `weights` has one."""
        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        if own_matrix is None:
            return super()._derive_default_network()
        return Given(network=remember_network(own_matrix.network), connected="any")
