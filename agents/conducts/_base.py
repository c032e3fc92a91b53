"""The base class of conducts, and the definitions that they share."""

from abc import ABC
from collections.abc import Callable, Sequence
from copy import copy
from dataclasses import dataclass, replace
from enum import IntEnum
from typing import Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name
from ...core.party_calls import takes_arrays
from ...core.party_state import copy_for_party
from ...core.promises import makes_promise
from ..language.briefing import Briefing
from ..messages.base import Faults
from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Effect
from ..reputation.outlook import Outlook, Plan
lazy from . import conducts

__all__ = ["SCHEMING", "Claims", "Conduct", "Joined", "QuotePattern", "View"]


Values = NDArray[np.float64]
Setting = Literal["opinions", "messages", "deals"]

_METHODS: dict[Setting, tuple[str, ...]] = {
    "opinions": ("quote",),
    "messages": ("puppet",),
    "deals": ("quote", "claim", "honours"),
}

SCHEMING = ("plan", "keeps", "accuses")
"""The methods of a conduct that only markets call."""


class QuotePattern(IntEnum):
    """What a conduct promises about its quotes in a model of opinions. Each promise includes the previous one."""

    UNKNOWN = 0
    """The conduct promises nothing."""
    MEMORYLESS = 1
    """The quotes depend only on the view, so it does no harm to ask for them after a run has ended."""
    FIXED = 2
    """Each listener hears the same quote in every step, as long as the links stay the same."""


@dataclass(frozen=True, kw_only=True)
class View:
    """The information that traitors have when they quote, which includes the current opinions of honest parties.

    A view belongs to one traitor. Each array has one entry for each neighbour that hears its quote. If the conduct sets
    `takes_arrays`, the entries can belong to many traitors and runs. If parties make deals, the opinions are the
    numbers that they quote, such as prices. In a market, however, `listener` and the honest opinions are limit prices:
    the value or cost of each trader's next unit.

    Parameters
    ----------
    step
        Number of the current step, from 1.
    own
        The opinion that the traitor would quote if it were honest. Return this array itself as long as the traitor
        does not lie. Its neighbours then hear it like an honest party.
    opening
        The traitor's initial opinion.
    listener
        The current opinion of the neighbour that hears the quote.
    low, high
        The smallest and the largest initial opinion of the run's honest parties. In most models with deals, these are
        the lowest and the highest credible quote instead. The range from `low` to `high` is called the hull.
    honest_low, honest_high, honest_mean
        The smallest, the largest and the mean current opinion of the run's honest parties.
    turn
        Position of the neighbour in the list of the traitor's listeners, from 0 (first) to 1 (last) in equal steps.
    luck
        Uniform random numbers in [0, 1), drawn again in every step. They can be zeros if the conduct's `needs_luck` is
        false.
    """

    step: int
    own: Values
    opening: Values
    listener: Values
    low: Values
    high: Values
    honest_low: Values
    honest_high: Values
    honest_mean: Values
    turn: Values
    luck: Values

    @property
    def width(self) -> Values:
        """The width of the hull, or 1 if the width is 0. Conducts use it as the unit for the size of a lie."""
        width = self.high - self.low
        return np.where(width > 0, width, 1.0)


@dataclass(frozen=True)
class Claims:
    """The true values and costs of a traitor, from which a conduct computes what it claims in deals.

    Each array has one entry for each value or cost of the traitor. The meaning of an entry depends on the model. For
    example, it is the value of a unit that the traitor wants to buy, a reservation value, or a marginal cost. If the
    conduct sets `takes_arrays`, the arrays contain all its traitors in the run, so that they can collude.

    Parameters
    ----------
    truth
        The true values and costs.
    buys
        True if the traitor gains from a claim below the truth, as with a buyer's value. False if it gains from a claim
        above the truth, as with a cost or a reservation value.
    low, high
        The lowest and the highest claim that other parties believe.
    """

    truth: Values
    buys: NDArray[np.bool_]
    low: Values
    high: Values

    @property
    def best(self) -> Values:
        """The claims that favour the traitors most: the lowest credible values and the highest credible costs."""
        return np.where(self.buys, self.low, self.high)

    @property
    def worst(self) -> Values:
        """The claims that favour the traitors least: the highest credible values and the lowest credible costs."""
        return np.where(self.buys, self.high, self.low)


class Conduct(Parameters, ABC):
    """Base class of conducts, which define how a traitor's behaviour differs from that of an honest party.

    A conduct overrides at least one of the methods `quote`, `puppet`, `claim` and `honours`, or one of those for
    markets: `plan`, `keeps` and `accuses`.

    `quote` and `claim` are called for one traitor, and `honours` for one deal. They can return one value for all
    entries. Attributes with a leading underscore are state, of which these methods have one copy for each traitor. But
    all traitors share the state of a conduct with methods for markets, whose `outlook` names the traitor.

    Attributes
    ----------
    takes_arrays
        True if `quote`, `claim` and `honours` take the entries of many traitors and runs at once, which is faster. A
        subclass that overrides one of them does not inherit this for that method.
    needs_luck
        True if `quote` may read `View.luck`. This is the default unless the conduct sets `takes_arrays` or
        `is_constant`.
    is_constant
        True if `quote` returns the same opinions in every step. Long runs are then much faster.
    quote_pattern : QuotePattern
        A weaker promise than `is_constant`, which also speeds up long runs of `averaging`.
    settles
        True if `quote` has no memory, clock or chance. A run then does not wait for a later lie.
    needs_briefing
        True if the conduct needs the rules of the model in words. Models that state them then call `under`, `claim_by`
        and `honours_by`. All other models refuse the conduct.
    in_markets_only
        The parameters that only markets accept.
    faults : Faults
        The kind of fault. If a protocol tolerates only milder kinds, it guarantees nothing. For example, a protocol
        that tolerates only crashes guarantees nothing if a party lies.
    adaptive : bool
        True if there are no traitors at the start. `tempted` then chooses the parties to corrupt during the run.
    """

    takes_arrays: ClassVar[bool] = False
    needs_luck: ClassVar[bool] = property(lambda conduct: conduct._may_quote_by_chance())  # type: ignore[assignment]
    is_constant: ClassVar[bool] = False
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.UNKNOWN
    settles: ClassVar[bool | None] = None
    needs_briefing: ClassVar[bool] = False
    in_markets_only: ClassVar[tuple[str, ...]] = ()

    @property
    def faults(self) -> Faults:
        """The kind of fault; Byzantine by default."""
        return Faults.BYZANTINE

    def at_once(self, traitors: int) -> int:
        """Return the greatest number of traitors that are faulty at the same time, out of `traitors` in total."""
        return traitors

    @property
    def lies(self) -> bool:
        """Whether the conduct differs from honest behaviour; True by default, and False only for `honest`."""
        return True

    @property
    def fault_delay(self) -> float:
        """The least number of rounds for which a single conduct follows a message protocol; 0 by default."""
        return 0.0

    @property
    def passes(self) -> bool:
        """Whether all traitors become honest at some time and then stay honest; False by default."""
        return False

    @property
    def adaptive(self) -> bool:
        """Whether parties are corrupted during the run; False by default."""
        return False

    @property
    def singles(self) -> tuple[Conduct, ...]:
        """The single conducts that this conduct consists of; usually only the conduct itself."""
        return (self,)

    def quote(self, view: View) -> Values:
        """Return the quoted opinions, one for each entry of the view; NaN if the traitor says nothing."""
        raise self._unable("quotes no opinions", "opinions")

    def quote_by(self, speakers: NDArray[np.intp], view: View) -> Values:
        """Return the quotes of the traitors at the nodes `speakers`, one for each entry of the view."""
        return self.quote(view)

    def _has_constant_quotes(self) -> bool:
        """Return `is_constant`, unless this class has inherited it from a conduct with other quotes."""
        return self.is_constant and makes_promise(type(self), "is_constant", "quote")

    def _is_called_for_each_traitor(self, method: str) -> bool:
        """Return whether the class overrides a method, such as "claim", and does not ask for arrays."""
        return not takes_arrays(self, method) and getattr(type(self), method) is not getattr(Conduct, method)

    def _may_quote_by_chance(self) -> bool:
        """Return whether `quote` is called for each traitor, and the class does not promise that it has no chance."""
        # A conduct with `stands_for` is a user's class of agents, which have their own random numbers.
        if not self._is_called_for_each_traitor("quote") or hasattr(type(self), "stands_for"):
            return False
        return not self._has_constant_quotes()

    def _of_traitor(self, node: int) -> Conduct:
        """Return the object that has the state of one traitor."""
        return copy_for_party(self, node) if self.__pydantic_private__ and not self.schemes else self

    def _honours_deal(self, node: int, luck: float) -> bool:
        """Return the answer of `honours` for one deal of a traitor."""
        own = self._of_traitor(node) if self._is_called_for_each_traitor("honours") else self
        return bool(np.all(own.honours(np.array([luck]))))

    def _find_quote_pattern(self) -> QuotePattern:
        """Return what the conduct promises. A subclass may quote differently, so it inherits no `quote_pattern`."""
        if self._has_constant_quotes():
            return QuotePattern.FIXED
        return self.quote_pattern if "quote_pattern" in vars(type(self)) else QuotePattern.UNKNOWN

    def of(self, node: int, name: str | None) -> Conduct:
        """Return the conduct of the traitor with this node and name. Usually, all traitors have the same one."""
        return self

    def puppet(self, role: Role) -> Puppet:
        """Return the faulty machine that a traitor runs instead of the honest machine."""
        raise self._unable("sends no messages", "messages")

    def claim(self, claims: Claims) -> Values:
        """Return the values and costs that the traitors claim in deals; by default the true ones."""
        return claims.truth

    def honours(self, luck: Values) -> NDArray[np.bool_]:
        """Return whether each signed deal is honoured, given a uniform random number in [0, 1) for each deal."""
        return np.ones_like(luck, dtype=np.bool_)

    def plan(self, outlook: Outlook, plan: Plan) -> Plan:
        """Return what a traitor does in the next period of a market. `plan` is what it would do otherwise."""
        return plan

    def keeps(self, outlook: Outlook, partner: int, price: float, luck: float) -> bool:
        """Return whether a traitor honours a deal of a market. By default, `honours` decides."""
        return self._honours_deal(outlook.node, luck)

    def accuses(self, outlook: Outlook, true: Sequence[int], listener: int | None) -> Sequence[int]:
        """Return the nodes that a traitor accuses after a period of a market.

        `true` has the honest traders that failed it. `listener` is a neighbour, or None if everybody listens.
        """
        return true

    @property
    def schemes(self) -> bool:
        """Whether the conduct needs a market to call `plan`, `keeps` or `accuses`."""
        return any(map(self.defines, SCHEMING))

    def under(self, rule: str) -> Conduct:
        """Return the conduct that quotes opinions to parties with this rule. By default, the rule does not matter."""
        return self

    def claim_by(self, owners: NDArray[np.intp], claims: Claims, briefing: Briefing) -> Values:
        """Return the claims of the traitors at the nodes `owners`, one for each entry of `claims`."""
        return self.claim(claims)

    def honours_by(self, traitor: int, deal: str, briefing: Briefing) -> bool:
        """Return whether a traitor honours the deal that the text describes."""
        return self._honours_deal(traitor, briefing.luck())

    def tempted(self, node: int, n: int, effects: Sequence[Effect], corrupted: tuple[int, ...]) -> bool:
        """Return whether to corrupt an honest party that is about to produce these effects, such as messages."""
        return False

    @classmethod
    def works_on(cls, setting: Setting) -> bool:
        """Return whether the conduct has a method for the given setting."""
        return any(map(cls.defines, _METHODS[setting]))

    @classmethod
    def defines(cls, method: str) -> bool:
        """Return whether the conduct overrides a method, such as "claim"."""
        return getattr(cls, method) is not getattr(Conduct, method)

    @property
    def quotes(self) -> bool:
        """Whether parties of an opinion model can have this conduct."""
        return type(self).works_on("opinions")

    @property
    def acts(self) -> bool:
        """Whether parties that send messages can have this conduct."""
        return type(self).works_on("messages")

    @property
    def deals(self) -> bool:
        """Whether parties that make deals can have this conduct."""
        return type(self).works_on("deals")

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        """Raise InputError if the conduct does not work in a model.

        `opinions` is True for a model of opinions, and False for a model with messages. If the number of parties `n` is
        given, all node ids in the conduct's parameters must be from 0 to n-1.
        """
        if opinions and not self.quotes:
            raise self._unable("quotes no opinions", "opinions")
        if not opinions and not self.acts:
            raise self._unable("sends no messages", "messages")

    def check_dealing(self) -> None:
        """Raise InputError unless parties that make deals can have this conduct."""
        if not self.deals and self.defines("keeps"):
            raise InputError(
                f"conduct={self}: only the model market calls keeps", "define honours for other models"
            )
        if not self.deals:
            raise self._unable("makes no deals, because it only changes messages", "deals")

    def check_trading(self) -> None:
        """Raise InputError unless the traders of a market can have this conduct."""
        if not self.schemes:
            self.check_dealing()

    def _unable(self, reason: str, setting: Setting) -> InputError:
        able = [name for name, kind in conducts.items() if kind.works_on(setting)]
        return InputError(
            f"conduct={self}: {get_public_name(type(self))} {reason}", f"use one of {', '.join(able)}"
        )

    def __add__(self, other: Conduct) -> Conduct:
        """Join two conducts for messages or deals. The other conduct changes the results of this one."""
        return Joined(parts=(*_parts(self), *_parts(other)))


class Joined(Conduct):
    """Several joined conducts. Each one changes the results of the previous one."""

    takes_arrays: ClassVar[bool] = True

    parts: tuple[Conduct, ...] = Field(description="joined conducts, in the order in which they are applied")

    @property
    def faults(self) -> Faults:
        """The worst kind of fault among the joined conducts."""
        return max(part.faults for part in self.parts)

    @property
    def lies(self) -> bool:
        """Whether any of the joined conducts differs from honest behaviour."""
        return any(part.lies for part in self.parts)

    @property
    def adaptive(self) -> bool:
        """Whether any of the joined conducts is adaptive."""
        return any(part.adaptive for part in self.parts)

    @property
    def singles(self) -> tuple[Conduct, ...]:
        """The single conducts, in the order in which they are applied."""
        return tuple(single for part in self.parts for single in part.singles)

    def tempted(self, node: int, n: int, effects: Sequence[Effect], corrupted: tuple[int, ...]) -> bool:
        """Return whether any of the joined conducts would corrupt the party."""
        return any(part.tempted(node, n, effects, corrupted) for part in self.parts)

    def puppet(self, role: Role) -> Puppet:
        """Return the faulty machine of the last conduct, which wraps the faulty machines of the other conducts."""
        *inner, last = self.parts
        for part in inner:
            role = role.inside(part.puppet)
        return last.puppet(role)

    @property
    def quotes(self) -> bool:
        """Whether any of the joined conducts quotes opinions."""
        return any(part.quotes for part in self.parts)

    @property
    def needs_luck(self) -> bool:  # type: ignore[override]  # it depends on the parts
        """Whether any of the joined conducts needs random numbers."""
        return any(part.needs_luck for part in self.parts)

    def quote(self, view: View) -> Values:
        """Return the quotes of the last conduct.

        Each conduct treats the quotes of the previous conduct as honest opinions, but cannot break its silence.
        """
        return self._chain_quotes(view, lambda part, seen: part.quote(seen))

    def _chain_quotes(self, view: View, ask: Callable[[Conduct, View], Values]) -> Values:
        """Return the result of `quote`, given a function that asks one of the joined conducts."""
        is_silent = np.zeros((), dtype=np.bool_)
        for part in self.parts:
            if part.quotes:
                quotes = ask(part, view)
                if is_silent.any():
                    quotes = np.where(is_silent, np.nan, quotes)
                if quotes is not view.own:
                    is_silent = np.isnan(quotes)
                view = copy(view)  # `replace` would compute all arrays of a lazy view
                vars(view)["own"] = quotes
        return view.own

    def claim(self, claims: Claims) -> Values:
        """Return the claims of the last conduct.

        Each conduct treats the claims of the previous conduct as the true values and costs.
        """
        for part in self.parts:
            claims = replace(claims, truth=part.claim(claims))
        return claims.truth

    def honours(self, luck: Values) -> NDArray[np.bool_]:
        """Return whether each deal is honoured, which requires that all joined conducts honour it."""
        kept: NDArray[np.bool_] = np.all([part.honours(luck) for part in self.parts], axis=0)
        return kept

    def _honours_deal(self, node: int, luck: float) -> bool:
        answers = [part._honours_deal(node, luck) for part in self.parts]  # each part hears of each deal
        return all(answers)

    def plan(self, outlook: Outlook, plan: Plan) -> Plan:
        """Return the plan of the last conduct. Each conduct changes the plan of the previous one."""
        for part in self.parts:
            plan = part.plan(outlook, plan)
        return plan

    def keeps(self, outlook: Outlook, partner: int, price: float, luck: float) -> bool:
        """Return whether all joined conducts honour a deal of a market."""
        return all(part.keeps(outlook, partner, price, luck) for part in self.parts)

    def accuses(self, outlook: Outlook, true: Sequence[int], listener: int | None) -> Sequence[int]:
        """Return the accusations of the last conduct. Each conduct treats those of the previous one as true."""
        for part in self.parts:
            true = part.accuses(outlook, true, listener)
        return true

    @property
    def schemes(self) -> bool:
        """Whether any of the joined conducts needs the methods for markets."""
        return any(part.schemes for part in self.parts)

    def check_trading(self) -> None:
        """Check each of the joined conducts."""
        for part in self.parts:
            part.check_trading()

    def check_dealing(self) -> None:
        """Check each of the joined conducts."""
        for part in self.parts:
            part.check_dealing()

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        """Check each conduct.

        In opinion models, conducts cannot be joined. Traitors only quote there, and the last conduct's quote would
        replace all others.
        """
        if opinions:
            raise InputError(
                f"conduct={self}: conducts can be joined for messages and deals only", "use a single conduct"
            )
        for part in self.parts:
            part.check(opinions=opinions, n=n)

    @property
    def joined(self) -> tuple[Parameters, ...]:
        """The joined conducts, in the order in which they are applied."""
        return self.parts

    def canonical(self) -> dict[str, Any]:
        """Return the canonical forms of the joined conducts."""
        return {"name": "+", "parts": [part.canonical() for part in self.parts]}


def _parts(conduct: Conduct) -> tuple[Conduct, ...]:
    return conduct.parts if isinstance(conduct, Joined) else (conduct,)
