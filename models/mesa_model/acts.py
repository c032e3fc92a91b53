"""Acts: the calls in which the traitors of a `Society` could deviate. A run without any has tested no conduct."""

from collections import Counter
from collections.abc import Collection, Iterable
from functools import partial
from inspect import getattr_static, isfunction
from typing import Any

import mesa

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.forging import Forging
from ...agents.conducts.replaying import Replaying
from ...agents.party.dealing import HOOKS
from ...agents.party.parts import Agents
from ...agents.traitor import Traitor
from ...core.cautions import Caution
from ...core.parameters import get_public_name
from ..dissemination.lies import can_server_follow_conduct
from ..mesa_bridge.versions import count_steps_begun
from .talk import can_fall_silent, is_misreport, is_silent_in_step, names_word

__all__ = [
    "DEALS",
    "SPREAD_PRICES",
    "Acts",
    "can_act",
    "can_affect_price_spreading",
    "count_acts",
    "find_acts",
    "keeps_silent",
    "reports_nothing_to_lie_about",
]

# what traitors are asked about in `bargain` and `clear`, and in `spread`
DEALS = "values and costs in deals"
SPREAD_PRICES = "prices in spread"

_NEVER_ACTED = "a conduct of the traitors never came into play, and had no effect"
_COULD_NOT_LIE = "a conduct of the traitors could lie about nothing that they were asked, and had no effect"
_MAX_NAMED_SUBJECTS = 3


class Acts:
    """Counts the calls of conducts, and of the methods of users' traitors.

    Attributes
    ----------
    occasions : set
        The methods of a conduct, such as "quote", that the model would have called if all agents were traitors.
        "spread" stands for the methods by which conducts state prices, "silence" for `silent` and `crash`, and
        "misreport" for this conduct in `hear`.
    actors : set
        The `unique_id` of each agent whose present conduct has acted.
    former_conducts : list
        The texts of the conducts that have acted, and that an agent has since lost.
    """

    def __init__(self) -> None:
        self.occasions: set[str] = set()
        self.actors: set[int] = set()
        self.former_conducts: list[str] = []
        self._calls: Counter[type] = Counter()  # by the class of the conduct or of the traitor
        self._could_lie = False
        # until a traitor could lie: what traitors were asked about, and their single conducts by name
        self._subjects: set[str] = set()
        self._asked: dict[str, Conduct] = {}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(vars(Acts()) | state)  # old pickles lack some attributes

    def note_question(self, agent: mesa.Agent, subject: str, *, can_lie: bool = False) -> None:
        """Take note that an agent with a conduct is asked about something. A call of the conduct may follow."""
        self._could_lie = self._could_lie or can_lie or bool(self._calls)
        if not self._could_lie:
            self._subjects.add(subject)
            conduct = conducts.choose(getattr(agent, "conduct", None) or "honest")
            self._asked |= {_name_conduct(part): part for part in conduct.singles if part.lies}

    def count(self, agent: mesa.Agent, method: str) -> None:
        """Count a call of a method of an agent's conduct, if it has one."""
        if choice := getattr(agent, "conduct", None):
            for part in conducts.choose(choice).singles:
                if not isinstance(part, Agents) and _has_method(part, method):
                    self._calls[type(part)] += 1
                    self.actors.add(agent.unique_id)

    def watch_traitor_only_methods(self, agent: mesa.Agent, traitor: type, honest: type) -> None:
        """Count the first call of a method that the class `traitor` adds to the class `honest`.

        The user's code makes these calls. Until the first one, attributes of the agent stand in for its methods.
        """
        inherited = {*honest.__mro__, *Traitor.__mro__} - {traitor}
        added = {name for owner in traitor.__mro__ if owner not in inherited for name in vars(owner)}
        for name in sorted(added):
            if not name.startswith("__") and isfunction(getattr_static(agent, name)):
                vars(agent).setdefault(name, partial(self._make_first_call, agent, traitor, name))

    def stop_watching_methods(self, agent: mesa.Agent) -> None:
        """Remove the attributes that stand in for the methods of an agent."""
        for name, value in [*vars(agent).items()]:
            if isinstance(value, partial) and value.func == self._make_first_call:
                del vars(agent)[name]

    def _make_first_call(
        self, agent: mesa.Agent, traitor: type, method: str, /, *args: Any, **kwargs: Any
    ) -> Any:
        self._calls[traitor] += 1
        self.actors.add(agent.unique_id)
        self.stop_watching_methods(agent)
        return getattr(type(agent), method)(agent, *args, **kwargs)

    def list_idle_cautions(self, parts: Iterable[Conduct]) -> list[Caution]:
        """Return the cautions about the single conducts that could not lie, and about idle ones among `parts`."""
        could_lie = self._could_lie or bool(self._calls) or any(map(_may_act_unasked, self._asked.values()))
        unable = {} if could_lie else self._asked
        others = (self.describe_idle(part) for part in parts if _name_conduct(part) not in unable)
        return [*map(self._describe_unable, unable.values()), *filter(None, others)]

    def _describe_unable(self, part: Conduct) -> Caution:
        name = _name_conduct(part)
        subjects = sorted(self._subjects)
        named = ", ".join(subjects[:_MAX_NAMED_SUBJECTS])
        if len(subjects) > _MAX_NAMED_SUBJECTS:
            named += ", ..."

        fix = "choose another conduct, or honest if your own code plays the traitors"
        attributes = [subject for subject in subjects if subject not in (DEALS, SPREAD_PRICES)]
        if attributes and (part.quotes or _has_method(part, "misreport")):
            fix = f"declare its lies with says = accord.Says({attributes[0]}=[...]), or {fix}"
        return Caution.idle(
            "conduct",
            f"conduct={name} did not act",
            value=name,
            reason=f"it cannot lie about what the traitors were asked ({named})",
            fix=fix,
            plain=_COULD_NOT_LIE,
        )

    def describe_idle(self, part: Conduct) -> Caution | None:
        """Return the caution about a single conduct that was never called; otherwise None."""
        kinds = part.classes if isinstance(part, Agents) else [type(part)]
        if not part.lies or any(self._calls[kind] for kind in kinds):
            return None
        if isinstance(part, Agents):
            return Caution.idle(
                "conduct",
                f"conduct={kinds[0].__name__} did not act",
                value=kinds[0].__name__,
                reason="none of its methods was called",
                fix="hear and spread call quote, and your model must call step, as in self.agents.do('step')",
                plain=_NEVER_ACTED,
            )

        name = get_public_name(type(part))
        if can_act(part, self.occasions):
            return Caution.idle(
                "conduct",
                f"conduct={name} did not act",
                value=name,
                reason="no such traitor spoke or traded",
                fix="check that your model gives traitors a turn",
                plain=_NEVER_ACTED,
            )
        calls = _name_needed_calls(part)
        return Caution.idle(
            "conduct",
            f"conduct={name} did not act",
            value=name,
            reason=f"it needs a call of {calls}",
            fix="choose another conduct, or honest if your own code plays the traitors",
            plain=_NEVER_ACTED,
        )


def reports_nothing_to_lie_about(caution: Caution) -> bool:
    """Return whether a caution says that the traitors of a run were asked, and could lie about nothing."""
    return caution.plain == _COULD_NOT_LIE


def _name_conduct(part: Conduct) -> str:
    return part.classes[0].__name__ if isinstance(part, Agents) else get_public_name(type(part))


def _may_act_unasked(part: Conduct) -> bool:
    """Return whether a conduct is a class of traitors without an answer to any call, so it acts in other ways."""
    return isinstance(part, Agents) and not any(map(part.classes[0].defines, ("quote", *HOOKS)))


def _name_needed_calls(part: Conduct) -> str:
    """Return the calls in which a single conduct can act."""
    if is_misreport(part):
        return "bargain, clear, spread, or hear for an attribute that allows lies"
    if part.quotes or isinstance(part, Forging):
        return "spread, or of hear for an attribute that allows lies"
    return "bargain or clear"


def can_act(conduct: Conduct, occasions: Collection[str]) -> bool:
    """Return whether a conduct has one of some methods. A class of traitors can also act in any other method."""
    return any(
        isinstance(part, Agents) or any(map(partial(_has_method, part), occasions))
        for part in conduct.singles
    )


def can_affect_price_spreading(single: Conduct) -> bool:
    """Return whether a single conduct acts in `spread`, which has no other deal to replay."""
    if isinstance(single, Replaying) or names_word(single):
        return False
    return single.lies and can_server_follow_conduct(type(single))


def _has_method(part: Conduct, method: str) -> bool:
    match method:
        case "spread":
            return can_affect_price_spreading(part)
        case "silence":
            return can_fall_silent(part)
        case "misreport":
            return is_misreport(part) or isinstance(part, Forging)  # which overstates, too
    return part.defines(method)


def find_acts(agent: mesa.Agent) -> Acts | None:
    """Return the acts of an agent's model; None if this is no society."""
    acts: Acts | None = getattr(agent.model, "_acts_of_accord", None)
    return acts


def count_acts(agent: mesa.Agent, *methods: str) -> None:
    """Count calls of an agent's conduct, if its model is a society."""
    acts = find_acts(agent)
    if acts is not None:
        acts.occasions.update(methods)
        if getattr(agent, "conduct", None):
            for method in methods:
                acts.count(agent, method)


def keeps_silent(agent: mesa.Agent) -> bool:
    """Return whether an agent is silent or has crashed. The question counts as a call of these conducts."""
    count_acts(agent, "silence")
    choice = getattr(agent, "conduct", None)
    return bool(choice) and is_silent_in_step(conducts.choose(choice), count_steps_begun(agent.model))
