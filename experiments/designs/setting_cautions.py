"""The cautions of a sweep about settings that cannot change the runs, or that decide them unnoticed."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sized

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, quote_value
from ...core.parameters import Parameters, get_public_name, has_own_code
from ...core.standard_attacks import LATER_ATTACKS
from ...models.declarations import TRAITOR_COUNTS
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.parties.hooks import ignored_hooks
from ...models.parties.scenario import PartyScenario
from ...models.placements.attribute import Attribute
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .design import Design, replace_network_synonyms
from .factors import build_part
from .levels import levels_to_cells

__all__ = ["SettingCautions", "describe_unmatched_texts", "is_about_network_sizes"]

_NUMBER = re.compile(r"-?\d+(\.\d+)?(e[-+]?\d+)?")
_QUOTED_TEXT = re.compile(r"""'([^']*)'|"([^"]*)\"""")


class SettingCautions:
    """The cautions about settings, which are collected from the scenarios of a sweep."""

    def __init__(self) -> None:
        # Idle settings cannot change the runs, and decisive ones decide them unnoticed. The key of a caution is its
        # text without numbers, so cautions that differ only in a swept number count as one.
        self._idle_cautions: dict[str, Caution] = {}
        self._decisive_cautions: dict[str, Caution] = {}
        self._points: dict[Caution, list[int]] = {}  # the points at which each caution arose
        self._point_count = 0
        self._attack_points: dict[str, set[int]] = {}  # the points of each of the model's standard attacks
        # for each of `Scenario.switched_rules`: True if it applies at some point, and False if it does not at some
        self._rule_states: dict[str, set[bool]] = {}
        # the names in `Scenario.sometimes_idle` and in `Scenario.idle_in_baselines` that have an effect at some point
        self._used_parameters: set[str] = set()
        self._needed_subjects: set[str] = set()
        # an ordered set of the methods of the user's classes that some point calls, as (class, name)
        self._called_hooks: dict[tuple[type, str], None] = {}
        self._max_traitors: dict[str, int] = {}  # the greatest number of traitors so far, by parameter
        self._unmarked_column = ""  # a column for `placement` that marks nobody
        self._default_sizes: dict[str, int] = {}  # the nodes of each topology that has its default size
        self._stated_sizes: dict[
            str, set[int]
        ] = {}  # the numbers of nodes that the user gave to each topology

    def add(self, scenario: Scenario) -> None:
        """Add the scenario of the next point."""
        idle_subjects = self._note_cautions(scenario)
        self._note_standard_attack(scenario)
        self._point_count += 1

        for sentence, applies in scenario.switched_rules().items():
            self._rule_states.setdefault(sentence, set()).add(applies)
        self._used_parameters |= set(scenario.sometimes_idle) - idle_subjects
        self._needed_subjects |= set(scenario.idle_in_baselines) - idle_subjects

        self._note_traitor_counts(scenario)
        self._note_network_size(scenario)

    def _note_cautions(self, scenario: Scenario) -> set[str]:
        """Record the cautions of the present point, and return the subjects of those about idle settings."""
        called: list[tuple[type, str]] = []
        if has_own_code(scenario) and isinstance(scenario, PartyScenario):
            called += scenario.list_called_hooks()
        self._called_hooks |= dict.fromkeys(called)

        # hooks are judged at the end, because it is enough if one point calls them
        about_hooks = ignored_hooks(called)
        idle = [caution for caution in scenario._list_idle_cautions() if caution not in about_hooks]
        self._add_cautions(self._idle_cautions, idle)
        self._add_cautions(self._decisive_cautions, scenario.cautions())
        return {caution.subject for caution in idle}

    def _add_cautions(self, cautions_by_text: dict[str, Caution], sentences: Iterable[str]) -> None:
        for sentence in sentences:
            caution = Caution.of(sentence, CautionKind.DECISIVE_SETTING)
            first = cautions_by_text.setdefault(_NUMBER.sub("", sentence), caution)
            self._points.setdefault(first, []).append(self._point_count)

    def _note_standard_attack(self, scenario: Scenario) -> None:
        """Record which standard attack the present point uses. An attack that the sweep lacks keeps an empty set.

        A sweep counts as complete without the `LATER_ATTACKS`, so these get no empty set.
        """
        for attack in scenario.standard_attacks:
            if str(vars(scenario)["conduct"]) == attack:
                self._attack_points.setdefault(attack, set()).add(self._point_count)
            elif attack not in LATER_ATTACKS:
                self._attack_points.setdefault(attack, set())

    def _note_traitor_counts(self, scenario: Scenario) -> None:
        for parameter, count in scenario.count_traitors_by_parameter().items():
            self._max_traitors[parameter] = max(self._max_traitors.get(parameter, 0), count)
        if self._max_traitors.get("traitors") == 0 and not self._unmarked_column:
            self._unmarked_column = _find_unmarked_column(scenario)

    def _note_network_size(self, scenario: Scenario) -> None:
        network = scenario.__dict__.get("network")
        if isinstance(network, Topology) and network.size is not None:
            name = get_public_name(type(find_innermost_topology(network)))
            nodes = int(network.size[0])  # the size is (nodes, edges)
            if network.has_default_size:
                self._default_sizes[name] = nodes
            elif find_innermost_topology(network).size_parameters:
                self._stated_sizes.setdefault(name, set()).add(nodes)

    def get_points(self, caution: Caution) -> list[int]:
        """Return the points that a caution concerns; empty if it is about the sweep as a whole."""
        return self._points.get(caution, [])

    def accept_default_sizes(self) -> None:
        """Treat the sizes of all networks so far as chosen by the user."""
        self._default_sizes.clear()

    def accept_defaults_of_parts(self, stored: Iterable[Caution]) -> None:
        """Treat parameters such as `domain.steps` as chosen by the user, unless a stored caution is about them."""
        subjects = {caution.subject for caution in stored}
        for text, caution in list(self._decisive_cautions.items()):
            if "." in caution.subject and caution.subject not in subjects:
                del self._decisive_cautions[text]

    def of_default_sizes(self) -> list[Caution]:
        """Return a caution if a topology has its default size, and another topology has a different size."""
        defaults = {*self._default_sizes.values()}
        without_default = {
            name: nodes for name, nodes in self._stated_sizes.items() if name not in self._default_sizes
        }
        of_other_sizes = {name: nodes for name, nodes in without_default.items() if not nodes & defaults}
        if not defaults or (len(defaults) == 1 and not of_other_sizes):
            return []
        if len(defaults) == 1:
            name, nodes = next(iter(self._default_sizes.items()))
            other, sizes_of_other = next(iter(of_other_sizes.items()))
            return [
                Caution(
                    f"{name} has its default of {nodes} nodes, but {other} has {min(sizes_of_other)}, so the results "
                    "mix the effects of size and topology; state both sizes, or give them one size with network.n",
                    CautionKind.DECISIVE_SETTING,
                    subject="network",
                )
            ]
        sizes = ", ".join(f"{name} {nodes}" for name, nodes in self._default_sizes.items())
        return [
            Caution(
                f"the networks have different default numbers of nodes ({sizes}), so the results mix the effects of "
                "size and topology; give them one size, such as network.n=64",
                CautionKind.DECISIVE_SETTING,
                subject="network",
            )
        ]

    def of_sweep(self, levels: Mapping[str, Sized]) -> list[Caution]:
        """Return the cautions for a sweep whose factors have these levels."""
        switched = [sentence for sentence, states in self._rule_states.items() if len(states) > 1]
        decisive = [*self._decisive_cautions.values(), *switched]
        return [
            *(
                Caution.of(sentence, CautionKind.IDLE_SETTING)
                for sentence in self._list_idle_sentences(levels)
            ),
            *(Caution.of(sentence, CautionKind.DECISIVE_SETTING) for sentence in decisive),
        ]

    def _list_idle_sentences(self, levels: Mapping[str, Sized]) -> list[str]:
        """Return the sentences about settings without effect.

        A setting with one level needs no sentence if some point uses it. For example, a comparison of institutions can
        set `shouts` for the one institution that needs them. Conducts and placements need some point with traitors.
        """
        parameters = {factor.partition(".")[0] for factor in levels}
        varied = {factor.partition(".")[0] for factor, values in levels.items() if len(values) > 1}
        fixes = {count_parameter: f"add {count_parameter}=1" for count_parameter in TRAITOR_COUNTS.values()}
        if SHARE in parameters:
            fixes["traitors"] = f"use a larger {SHARE}"
        if self._unmarked_column:
            fixes["traitors"] = (
                f"the column {quote_value(self._unmarked_column)} marks nobody, so mark the traitors there with 1, "
                "yes, true or traitor"
            )

        excused_subjects = (self._used_parameters - varied) | self._needed_subjects
        idle = [
            caution for caution in self._idle_cautions.values() if caution.subject not in excused_subjects
        ]

        sentences: list[str] = [*ignored_hooks(self._called_hooks)]
        sentences += [caution for caution in idle if not self._is_about_standard_attack(caution)]
        for name, count_parameter in TRAITOR_COUNTS.items():
            if name in parameters and self._max_traitors.get(count_parameter) == 0:
                sentence = f"{name} has no effect, because all runs have {count_parameter}=0; {fixes[count_parameter]}"
                sentences.append(Caution.idle(name, sentence))
        return sentences

    def _is_about_standard_attack(self, caution: Caution) -> bool:
        """Return whether a caution about the conduct arose only for standard attacks, in a sweep that has them all."""
        if caution.subject != "conduct" or not all(self._attack_points.values()):
            return False
        other_points = set(self._points[caution]).difference(*self._attack_points.values())
        return not other_points


def is_about_network_sizes(caution: Caution) -> bool:
    """Return whether a caution says that the networks of a sweep have different sizes."""
    has_default_sizes = caution.kind == CautionKind.DECISIVE_SETTING and caution.subject == "network"
    return has_default_sizes or caution.startswith("network.n does not apply")


def describe_unmatched_texts(kind: type[Scenario], design: Design) -> Iterator[str]:
    """Yield a sentence for each text in `where` that means a level, but differs from the label of this level.

    Such a text matches no point. It cannot be given another meaning, because folders store the condition.
    """
    where = replace_network_synonyms(design.where, design.levels.get("network", ())) if design.where else ""
    # a match has one group for single quotes and one for double quotes, and one of them is empty
    texts = dict.fromkeys(map("".join, _QUOTED_TEXT.findall(where)))
    if not texts:
        return

    for factor, levels in design.levels.items():
        for level in levels:
            if isinstance(level, tuple) and str(level) in texts:
                yield f"where: no level of {factor} is written as {str(level)!r}; write {levels_to_cells([level])[0]!r}"
        if factor not in kind.model_fields or not any(isinstance(level, Parameters) for level in levels):
            continue
        labels = set(map(str, levels))
        for text in texts:
            if text in labels or "(" not in text:
                continue
            meant_label = str(build_part(kind.model_fields[factor], text))
            if meant_label in labels:
                yield f"where: no level of {factor} is written as {text!r}; write {meant_label!r}"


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
