"""The cautions of a sweep about settings that cannot change the runs, or that decide them unnoticed."""

# Terms in this file:
#
# - A point is one combination of the factors' levels, and has one scenario. Points are numbered as they are added.
# - A caution is a sentence (a subclass of str) with a `kind`, and with a `subject`, the parameter that it is about.
# - A setting is idle if it cannot change the runs. It is decisive if it determines them in a way that is easy to miss.
# - A hook is a method of a user's class that the model can call.
# - A conduct is the behaviour of traitors. The standard attacks are the conducts for which conduct="byzantine" stands.

from collections.abc import Iterable, Mapping, Sized

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name, has_own_code
from ...core.standard_attacks import LATER_ATTACKS
from ...models.agreement import AgreementModel
from ...models.declarations import TRAITOR_COUNTS
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.parties.hooks import ignored_hooks
from ...models.parties.scenario import PartyScenario
from ...models.placements.attribute import Attribute
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .design import Design
from .idle_levels import add_idle_levels, find_idle_conduct

__all__ = ["SettingCautions", "is_about_network_sizes"]


class SettingCautions:
    """The cautions about settings, which are collected from the scenarios of a sweep of a model."""

    def __init__(self, model: type[AgreementModel] = AgreementModel) -> None:
        self._model = model
        self._point_count = 0

        # The cautions so far, by their topic, and the points at which each of them arose.
        self._idle_cautions: dict[str, Caution] = {}
        self._decisive_cautions: dict[str, Caution] = {}
        self._points_by_caution: dict[Caution, list[int]] = {}

        # The other attributes collect facts that can only be judged for the whole sweep. Each group is filled by one
        # of the methods `_note_...`, which explains it.
        self._called_hooks: dict[tuple[type, str], None] = {}  # an ordered set of (class, name of the method)

        self._required_attacks: set[str] = set()
        self._used_attacks: set[str] = set()
        self._points_with_standard_attack: set[int] = set()

        self._rule_states: dict[str, set[bool]] = {}

        self._excused_unless_varied: set[str] = set()
        self._always_excused: set[str] = set()

        self._max_traitors: dict[str, int] = {}
        self._points_with_traitors: dict[str, list[int]] = {}
        self._unmarked_column = ""

        self._default_sizes: dict[str, int] = {}
        self._stated_sizes: dict[str, set[int]] = {}

    def add(self, scenario: Scenario) -> None:
        """Add the scenario of the next point."""
        point = self._point_count
        hook_cautions = self._note_called_hooks(scenario)
        true_cautions = self._model.select_cautions(scenario._list_idle_cautions())
        # A later point may call a hook that this one ignores, so `_list_idle_cautions` judges the hooks at the end.
        idle_cautions = [caution for caution in true_cautions if caution not in hook_cautions]
        self._add_cautions(self._idle_cautions, idle_cautions, point)
        self._add_cautions(self._decisive_cautions, scenario.cautions(), point)
        self._note_standard_attack(scenario, point)
        self._point_count += 1

        self._note_rule_states(scenario)
        self._note_excused_parameters(scenario, idle_cautions)
        self._note_traitor_counts(scenario, point)
        self._note_network_size(scenario)

    def _add_cautions(
        self, cautions_by_topic: dict[str, Caution], sentences: Iterable[str], point: int
    ) -> None:
        """Record the cautions of a point. If several differ only in their numbers, the first stands for all of them."""
        for sentence in sentences:
            # `Caution.of` gives this kind only to a plain string. A caution keeps its own kind.
            caution = Caution.of(sentence, CautionKind.DECISIVE_SETTING)
            caution = cautions_by_topic.setdefault(caution.topic, caution)
            self._points_by_caution.setdefault(caution, []).append(point)

    def _note_called_hooks(self, scenario: Scenario) -> list[Caution]:
        """Record the hooks that a scenario calls, and return the cautions about those that it ignores."""
        called_hooks: list[tuple[type, str]] = []
        if has_own_code(scenario) and isinstance(scenario, PartyScenario):  # "own code" is that of the user
            called_hooks += scenario.list_called_hooks()
        self._called_hooks |= dict.fromkeys(called_hooks)
        return ignored_hooks(called_hooks)

    def _note_standard_attack(self, scenario: Scenario, point: int) -> None:
        """Record the attacks that a sweep needs to count as "byzantine", and whether this point uses a standard one."""
        if not scenario.standard_attacks:
            return
        # a sweep without the `LATER_ATTACKS` still counts as "byzantine"
        self._required_attacks |= set(scenario.standard_attacks) - LATER_ATTACKS
        conduct = str(vars(scenario)["conduct"])
        if conduct in scenario.standard_attacks:
            self._used_attacks.add(conduct)
            self._points_with_standard_attack.add(point)

    def _note_rule_states(self, scenario: Scenario) -> None:
        """Record which rules of the model are on at this point. A setting can switch such a rule as a side effect.

        The key of a rule is the sentence that the sweep shows if the rule is on at some points, and off at others.
        """
        for sentence, is_on in scenario.switched_rules().items():
            self._rule_states.setdefault(sentence, set()).add(is_on)

    def _note_excused_parameters(self, scenario: Scenario, idle_cautions: Iterable[Caution]) -> None:
        """Record the parameters that have an effect at this point, and so need no caution if they are idle at others.

        The scenario lists the parameters that can be excused in this way. Those in `sometimes_idle` are excused only if
        the sweep does not vary them, and those in `idle_in_baselines` always.
        """
        idle_parameters = set().union(*map(_name_idle_setting, idle_cautions))
        self._excused_unless_varied |= set(scenario.sometimes_idle) - idle_parameters
        self._always_excused |= set(scenario.idle_in_baselines) - idle_parameters

    def _note_traitor_counts(self, scenario: Scenario, point: int) -> None:
        """Record the greatest value so far of each parameter that counts traitors, and the points with traitors.

        A column in the user's table can mark the traitors. If it marks nobody, also record the name of this column.
        """
        for parameter, count in scenario.count_traitors_by_parameter().items():
            self._max_traitors[parameter] = max(self._max_traitors.get(parameter, 0), count)
            if count:
                self._points_with_traitors.setdefault(parameter, []).append(point)
        if self._max_traitors.get("traitors") == 0 and not self._unmarked_column:
            self._unmarked_column = _find_unmarked_column(scenario)

    def _note_network_size(self, scenario: Scenario) -> None:
        """Record the number of nodes under the name of the topology, as its default or as a size that the user gave."""
        network = scenario.__dict__.get("network")
        if isinstance(network, Topology) and network.size is not None:
            topology = find_innermost_topology(network)  # such as the ring in failing(of=ring)
            name = get_public_name(type(topology))
            nodes = int(network.size[0])  # the size is (nodes, edges)
            if network.has_default_size:
                self._default_sizes[name] = nodes
            elif topology.size_parameters:
                self._stated_sizes.setdefault(name, set()).add(nodes)

    def get_points(self, caution: Caution) -> list[int]:
        """Return the points that a caution concerns; empty if it is about the sweep as a whole."""
        return self._points_by_caution.get(caution, [])

    def name_levels(self, caution: Caution, design: Design) -> Caution:
        """Add the levels that it concerns to a caution about an idle conduct. Other cautions stay as they are."""
        points = self.get_points(caution)
        conduct_parameter = find_idle_conduct(caution)
        if not points or not conduct_parameter:
            return caution

        points_with_traitors = self._points_with_traitors.get(TRAITOR_COUNTS[conduct_parameter], [])
        named = add_idle_levels(caution, points, points_with_traitors, design)
        self._points_by_caution[named] = points
        return named

    def accept_default_sizes(self) -> None:
        """Treat the sizes of all networks so far as chosen by the user."""
        self._default_sizes.clear()

    def accept_defaults_of_parts(self, stored: Iterable[Caution]) -> None:
        """Treat parameters such as `domain.steps` as chosen by the user, unless a stored caution is about them."""
        subjects = {caution.subject for caution in stored}
        for topic, caution in list(self._decisive_cautions.items()):
            is_about_part = "." in caution.subject
            if is_about_part and caution.subject not in subjects:
                del self._decisive_cautions[topic]

    def of_default_sizes(self) -> list[Caution]:
        """Return a caution if a topology has its default size, and another topology has a different size."""
        if not self._default_sizes:
            return []
        if len(set(self._default_sizes.values())) > 1:
            sizes = ", ".join(f"{name} {nodes}" for name, nodes in self._default_sizes.items())
            finding = f"the networks have different default numbers of nodes ({sizes})"
            return [_describe_unequal_sizes(finding, "give them one size, such as network.n=64")]

        # all defaults are equal, so look for another topology that never has this size
        name, nodes = next(iter(self._default_sizes.items()))
        for other, sizes_of_other in self._stated_sizes.items():
            if other not in self._default_sizes and nodes not in sizes_of_other:
                finding = f"{name} has its default of {nodes} nodes, but {other} has {min(sizes_of_other)}"
                return [
                    _describe_unequal_sizes(finding, "state both sizes, or give them one size with network.n")
                ]
        return []

    def of_sweep(self, levels: Mapping[str, Sized]) -> list[Caution]:
        """Return the cautions for a sweep whose factors have these levels."""
        # these rules are on at some points, and off at others
        switched = [sentence for sentence, states in self._rule_states.items() if len(states) > 1]
        decisive = [*self._decisive_cautions.values(), *switched]
        cautions = self._list_idle_cautions(levels)
        cautions += [Caution.of(sentence, CautionKind.DECISIVE_SETTING) for sentence in decisive]
        return cautions

    def _list_idle_cautions(self, levels: Mapping[str, Sized]) -> list[Caution]:
        """Return the cautions about settings without effect.

        A setting with one level needs no caution if some point uses it. For example, a comparison of institutions can
        set `shouts` for the one institution that needs them. Conducts and placements need some point with traitors.
        """
        # A factor such as "network.n" belongs to the parameter "network".
        parameters = {factor.partition(".")[0] for factor in levels}
        varied = {factor.partition(".")[0] for factor, values in levels.items() if len(values) > 1}

        excused_subjects = (self._excused_unless_varied - varied) | self._always_excused
        idle = [
            caution
            for caution in self._idle_cautions.values()
            if excused_subjects.isdisjoint(_name_idle_setting(caution))
        ]

        cautions = ignored_hooks(self._called_hooks)
        cautions += [caution for caution in idle if not self._is_caused_by_byzantine(caution)]
        # `TRAITOR_COUNTS` maps a parameter such as "conduct" to the one that counts its parties, such as "traitors"
        for name, count_parameter in TRAITOR_COUNTS.items():
            if name in parameters and self._max_traitors.get(count_parameter) == 0:
                advice = self._advise_adding_traitors(count_parameter, has_share=SHARE in parameters)
                reason = f"all runs have {count_parameter}=0"
                side, _, choice = name.rpartition("_")  # as in client_conduct
                parties = f"faulty {side}s" if side else "traitors"
                plain = f"no run has {parties}, so their {choice} has no effect"
                if name == "corruptible":
                    plain = "no run has traitors, so the limit on who can be one has no effect"
                cautions.append(
                    Caution.idle(name, f"{name} has no effect", reason=reason, fix=advice, plain=plain)
                )
        return cautions

    def _advise_adding_traitors(self, count_parameter: str, *, has_share: bool) -> str:
        if count_parameter == "traitors" and self._unmarked_column:
            return (
                f"the column {quote_value(self._unmarked_column)} marks nobody, so mark the traitors there with 1, "
                "yes, true or traitor"
            )
        if count_parameter == "traitors" and has_share:
            return f"use a larger {SHARE}"
        return f"add {count_parameter}=1"

    def _is_caused_by_byzantine(self, caution: Caution) -> bool:
        """Return whether a caution about the conduct arose only for the attacks in a sweep of conduct="byzantine"."""
        if caution.subject != "conduct":
            return False
        is_byzantine_sweep = self._required_attacks.issubset(self._used_attacks)
        points = self._points_by_caution[caution]
        return is_byzantine_sweep and self._points_with_standard_attack.issuperset(points)


def is_about_network_sizes(caution: Caution) -> bool:
    """Return whether a caution says that the networks of a sweep have different sizes."""
    return caution.kind == CautionKind.DECISIVE_SETTING and caution.subject in ("network", "network.n")


def _describe_unequal_sizes(finding: str, fix: str) -> Caution:
    consequence = "the results mix the effects of size and topology"
    plain = f"the networks differ in size, so {consequence}"
    return Caution.decisive("network", finding, consequence=consequence, fix=fix, plain=plain)


def _name_idle_setting(caution: Caution) -> set[str]:
    """Return the names under which a scenario can excuse an idle setting, such as "conduct" and "conduct=slander"."""
    return {caution.subject, f"{caution.subject}={caution.value}"}


def _find_unmarked_column(scenario: Scenario) -> str:
    """Return the name of the column that places the traitors if it marks nobody; otherwise an empty string."""
    placement = vars(scenario).get("placement")
    if not isinstance(placement, Attribute) or not isinstance(scenario, PartyScenario):
        return ""
    try:
        marked = placement.marked(scenario._get_party_network())
    except InputError:  # a run without traitors may not need the column
        return ""
    return "" if marked else placement.attribute
