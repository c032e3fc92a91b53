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
_TEXT = re.compile(r"""'([^']*)'|"([^"]*)\"""")


class SettingCautions:
    """The cautions about settings, which are collected from the scenarios of a sweep."""

    def __init__(self) -> None:
        self._sentences: dict[str, Caution] = {}  # by their text without numbers, which a sweep can vary
        self._cautions: dict[str, Caution] = {}  # in the same way
        self._points: dict[Caution, list[int]] = {}  # where each of these arose
        self._point_count = 0
        self._attack_points: dict[str, set[int]] = {}  # the points of each of the model's standard attacks
        self._rules: dict[str, set[bool]] = {}  # whether each of `Scenario.switched_rules` applies
        self._used: set[str] = set()  # those of `Scenario.sometimes_idle` that some point uses
        self._needed: set[str] = set()  # the same for `Scenario.idle_in_baselines`
        self._calls: dict[tuple[type, str], None] = {}  # a hook needs only one point that calls it
        self._most: dict[str, int] = {}  # the greatest number of traitors so far, by parameter
        self._unmarked_column = ""  # a column for `placement` that marks nobody
        self._sizes: dict[str, int] = {}  # the nodes of each topology that has its default size
        self._chosen: dict[str, set[int]] = {}  # the numbers of nodes that the user gave to each topology

    def add(self, scenario: Scenario) -> None:
        """Add the scenario of the next point."""
        called: list[tuple[type, str]] = []
        if has_own_code(scenario) and isinstance(scenario, PartyScenario):
            called += scenario.list_called_hooks()
        self._calls |= dict.fromkeys(called)
        of_hooks = ignored_hooks(called)
        sentences = [sentence for sentence in scenario._list_idle_cautions() if sentence not in of_hooks]
        for known, of_point in ((self._sentences, sentences), (self._cautions, scenario.cautions())):
            for sentence in of_point:
                caution = Caution.of(sentence, CautionKind.DECISIVE_SETTING)
                first = known.setdefault(_NUMBER.sub("", sentence), caution)
                self._points.setdefault(first, []).append(self._point_count)

        for attack in scenario.standard_attacks:
            if str(vars(scenario)["conduct"]) == attack:
                self._attack_points.setdefault(attack, set()).add(self._point_count)
            elif attack not in LATER_ATTACKS:
                self._attack_points.setdefault(attack, set())
        self._point_count += 1

        for sentence, applies in scenario.switched_rules().items():
            self._rules.setdefault(sentence, set()).add(applies)
        subjects = {caution.subject for caution in sentences}
        self._used |= set(scenario.sometimes_idle) - subjects
        self._needed |= set(scenario.idle_in_baselines) - subjects

        for count, number in scenario.count_traitors_by_parameter().items():
            self._most[count] = max(self._most.get(count, 0), number)
        if self._most.get("traitors") == 0 and not self._unmarked_column:
            self._unmarked_column = _find_unmarked_column(scenario)

        network = scenario.__dict__.get("network")
        if isinstance(network, Topology) and network.size is not None:
            name = get_public_name(type(find_innermost_topology(network)))
            nodes = int(network.size[0])
            if network.has_default_size:
                self._sizes[name] = nodes
            elif find_innermost_topology(network).size_parameters:
                self._chosen.setdefault(name, set()).add(nodes)

    def get_points(self, caution: Caution) -> list[int]:
        """Return the points that a caution concerns; empty if it is about the sweep as a whole."""
        return self._points.get(caution, [])

    def accept_default_sizes(self) -> None:
        """Treat the sizes of all networks so far as chosen by the user."""
        self._sizes.clear()

    def accept_defaults_of_parts(self, stored: Iterable[Caution]) -> None:
        """Treat parameters such as `domain.steps` as chosen by the user, unless a stored caution is about them."""
        subjects = {caution.subject for caution in stored}
        for text, caution in list(self._cautions.items()):
            if "." in caution.subject and caution.subject not in subjects:
                del self._cautions[text]

    def of_default_sizes(self) -> list[Caution]:
        """Return a caution if a topology has its default size, and another topology has a different size."""
        defaults = {*self._sizes.values()}
        without_default = {name: nodes for name, nodes in self._chosen.items() if name not in self._sizes}
        others = {name: nodes for name, nodes in without_default.items() if not nodes & defaults}
        if not defaults or (len(defaults) == 1 and not others):
            return []
        if len(defaults) == 1:
            name, nodes = next(iter(self._sizes.items()))
            other, chosen = next(iter(others.items()))
            return [
                Caution(
                    f"{name} has its default of {nodes} nodes, but {other} has {min(chosen)}, so the results mix the "
                    "effects of size and topology; state both sizes, or give them one size with network.n",
                    CautionKind.DECISIVE_SETTING,
                    subject="network",
                )
            ]
        sizes = ", ".join(f"{name} {nodes}" for name, nodes in self._sizes.items())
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
        switched = [sentence for sentence, applies in self._rules.items() if len(applies) > 1]
        decisive = [*self._cautions.values(), *switched]
        return [
            *(Caution.of(sentence, CautionKind.IDLE_SETTING) for sentence in self._idle(levels)),
            *(Caution.of(sentence, CautionKind.DECISIVE_SETTING) for sentence in decisive),
        ]

    def _idle(self, levels: Mapping[str, Sized]) -> list[str]:
        """Return the sentences about settings without effect.

        A setting with one level needs no sentence if some point uses it. For example, a comparison of institutions can
        set `shouts` for the one institution that needs them. Conducts and placements need some point with traitors.
        """
        named = {factor.partition(".")[0] for factor in levels}
        varied = {factor.partition(".")[0] for factor, values in levels.items() if len(values) > 1}
        fixes = {count: f"add {count}=1" for count in TRAITOR_COUNTS.values()}
        if SHARE in named:
            fixes["traitors"] = f"use a larger {SHARE}"
        if self._unmarked_column:
            fixes["traitors"] = (
                f"the column {quote_value(self._unmarked_column)} marks nobody, so mark the traitors there with 1, "
                "yes, true or traitor"
            )

        silent = (self._used - varied) | self._needed
        idle = [caution for caution in self._sentences.values() if caution.subject not in silent]

        sentences: list[str] = [*ignored_hooks(self._calls)]
        sentences += [caution for caution in idle if not self._is_about_standard_attack(caution)]
        for name, count in TRAITOR_COUNTS.items():
            if name in named and self._most.get(count) == 0:
                sentence = f"{name} has no effect, because all runs have {count}=0; {fixes[count]}"
                sentences.append(Caution.idle(name, sentence))
        return sentences

    def _is_about_standard_attack(self, caution: Caution) -> bool:
        """Return whether a caution blames a standard attack in a sweep that has them all, so that others can act."""
        if caution.subject != "conduct" or not all(self._attack_points.values()):
            return False
        return not set(self._points[caution]).difference(*self._attack_points.values())


def is_about_network_sizes(caution: Caution) -> bool:
    """Return whether a caution says that the networks of a sweep have different sizes."""
    has_default_sizes = caution.kind == CautionKind.DECISIVE_SETTING and caution.subject == "network"
    return has_default_sizes or caution.startswith("network.n does not apply")


def describe_unmatched_texts(kind: type[Scenario], design: Design) -> Iterator[str]:
    """Yield a sentence for each text in `where` that means a level, but differs from the label of this level.

    Such a text matches no point. It cannot be given another meaning, because folders store the condition.
    """
    where = replace_network_synonyms(design.where, design.levels.get("network", ())) if design.where else ""
    texts = dict.fromkeys(map("".join, _TEXT.findall(where)))
    if not texts:
        return

    for factor, levels in design.levels.items():
        for level in levels:
            if isinstance(level, tuple) and str(level) in texts:
                yield f"where: no level of {factor} is written as {str(level)!r}; write {levels_to_cells([level])[0]!r}"
        if factor not in kind.model_fields or not any(isinstance(level, Parameters) for level in levels):
            continue
        known = set(map(str, levels))
        for text in texts:
            if text in known or "(" not in text:
                continue
            meant = str(build_part(kind.model_fields[factor], text))
            if meant in known:
                yield f"where: no level of {factor} is written as {text!r}; write {meant!r}"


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
