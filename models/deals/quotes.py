"""Quotes: the numbers that parties hear from their neighbours, some of whom may lie."""

from collections.abc import Callable
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct, View
from ...agents.conducts._several import quoters, quotes_of
from ..networks.network import Network

__all__ = ["Lies", "Quotes", "average_quotes", "quoted"]

Values = NDArray[np.float64]
Nodes = NDArray[np.intp]

_SAME = 1e-12


class _Lazy:
    """An array of a view that has the same number for all quotes. It is computed when a conduct first reads it."""

    def __init__(self, number: Callable[[Any], Any]) -> None:
        self._number = number

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, view: Any, owner: type) -> Any:
        if view is None:
            return self
        values = view.__dict__[self._name] = np.empty(view.own.shape)
        values[...] = self._number(view)
        return values


class _LazyView(View):
    """A view for few quotes. Most conducts read few of its arrays, and the others would take most of a round."""

    low: Any = _Lazy(lambda view: view._believed[0])
    high: Any = _Lazy(lambda view: view._believed[1])
    honest_low: Any = _Lazy(lambda view: view._honest.min() if len(view._honest) else 0.0)
    honest_high: Any = _Lazy(lambda view: view._honest.max() if len(view._honest) else 0.0)
    honest_mean: Any = _Lazy(lambda view: view._honest.mean() if len(view._honest) else 0.0)
    _honest: Any = cached_property(lambda view: view._find_honest())


def quoted(
    conduct: Conduct,
    luck: np.random.Generator,
    step: int,
    *,
    speakers: Nodes,
    own: Values,
    opening: Values,
    listener: Values,
    believed: tuple[float, float | Values],
    honest: Values | Callable[[], Values],
    turn: Values,
) -> Values:
    """Return what a conduct quotes in place of the honest quotes `own`, in an array of the same shape.

    `Lies.tell` explains the other parameters, and `View` explains `turn`. If `honest` is a function, it is called only
    for a conduct that needs its result.
    """
    view = object.__new__(_LazyView)  # the constructor would ask for all arrays
    view.__dict__.update(
        step=step,
        own=own,
        opening=opening,
        listener=listener,
        turn=turn,
        luck=luck.random(own.shape) if conduct.needs_luck else np.zeros(own.shape),
        _believed=believed,
    )
    view.__dict__["_find_honest" if callable(honest) else "_honest"] = honest
    return quotes_of(conduct, speakers, view)


def average_quotes(own: Values, speakers: Nodes, quotes: Values) -> Values:
    """Return the values `own`, (n,), with the mean of its quotes for each speaker; NaN if it was always silent.

    >>> average_quotes(np.zeros(3), np.array([1, 1, 2]), np.array([2.0, 4.0, np.nan])).tolist()
    [0.0, 3.0, nan]
    """
    spoken, means = ~np.isnan(quotes), np.array(own, dtype=np.float64)
    count = np.bincount(speakers[spoken], minlength=len(own))
    total = np.bincount(speakers[spoken], quotes[spoken], minlength=len(own))
    means[speakers] = np.nan
    np.divide(total, count, out=means, where=count > 0)
    return means


class Lies:
    """The quotes of traitors to their neighbours on a network, round by round.

    Parameters
    ----------
    network
        The network of the parties. Neighbours quote numbers to each other.
    traitors : (k,)
        Nodes of the traitors.
    conduct
        Behaviour of the traitors. If it does not change quotes, traitors quote honestly.
    luck
        Random generator of the traitors.

    Attributes
    ----------
    speakers, listeners : (l,)
        The l pairs of a traitor (speaker) and one of its neighbours (listener), sorted by traitor and then by
        neighbour. There are no pairs if the conduct does not change quotes.
    quoted : (l,)
        The latest quote for each pair; NaN is silence. The array is empty before the first round.
    exposed : set of int
        Traitors that gave different quotes to two honest parties. These parties are neighbours of each other, so they
        can compare the quotes.
    """

    def __init__(
        self, network: Network, traitors: Nodes, conduct: Conduct, luck: np.random.Generator
    ) -> None:
        self._network, self._conduct, self._luck = network, conduct, luck
        lying = np.flatnonzero(np.isin(network.rows, quoters(conduct, traitors)))
        self.speakers: Nodes = network.rows[lying].astype(np.intp)
        self.listeners: Nodes = network.indices[lying].astype(np.intp)
        rank = lying - network.indptr[self.speakers]
        self._turn = rank / np.maximum(network.degrees[self.speakers] - 1, 1)
        self._heard_by_honest = ~np.isin(self.listeners, traitors)
        self._silent: set[int] = set(self.speakers.tolist())
        self.quoted: Values = np.empty(0)
        self.exposed: set[int] = set()

    @cached_property
    def _pairs(self) -> tuple[Nodes, Nodes]:
        """All pairs of quotes from the same traitor that two honest parties can compare, as two index arrays, (p,).

        Two parties can compare quotes if they are neighbours of each other. `_compare` removes the pairs of a traitor
        when it is exposed.
        """
        ones, others = list[int](), list[int]()
        place = np.full(self._network.n, -1)
        for speaker in np.unique(self.speakers):
            heard = np.flatnonzero((self.speakers == speaker) & self._heard_by_honest)
            place[self.listeners[heard]] = heard
            for one in heard.tolist():
                near = place[self._network.neighbours(self.listeners[one])]
                near = near[near > one]
                ones += [one] * len(near)
                others += near.tolist()
            place[self.listeners[heard]] = -1
        return np.array(ones, dtype=np.intp), np.array(others, dtype=np.intp)

    def tell(
        self,
        step: int,
        *,
        own: Values,
        opening: Values,
        listener: Values,
        believed: tuple[float, float | Values],
        honest: Values,
        seen: float,
    ) -> Values:
        """Return the traitors' quotes for this round, (l,); NaN is silence.

        Parameters
        ----------
        step
            Number of the current step, from 1.
        own, opening, listener : (l,)
            For each pair, the quote that the traitor would make now if it were honest (`own`), the quote that it would
            have made at the start (`opening`), and the quote that the listener would make now if it were honest
            (`listener`).
        believed
            The lowest and the highest credible quote.
        honest
            The quotes of all honest parties.
        seen
            Two quotes count as different if they differ by more than this number.
        """
        quotes = quoted(
            self._conduct,
            self._luck,
            step,
            speakers=self.speakers,
            own=own,
            opening=opening,
            listener=listener,
            believed=believed,
            honest=honest,
            turn=self._turn,
        )
        return self.note(quotes, seen)

    def in_advance(self, steps: NDArray[np.int64], opening: Values, believed: tuple[float, float]) -> Values:
        """Return the quotes of several coming steps, (steps, l). Call `note` with a row when its step has come.

        The conduct must not need the current quotes of other parties, and must accept an array as `View.step`.
        """
        shape = len(steps), len(self.speakers)
        unknown = np.full(shape, np.nan)
        if not len(self.speakers):
            return unknown
        column: Any = steps[:, None]
        return quoted(
            self._conduct,
            self._luck,
            column,
            speakers=self.speakers,
            own=unknown,
            opening=np.broadcast_to(opening, shape),
            listener=unknown,
            believed=believed,
            honest=unknown[0],
            turn=np.broadcast_to(self._turn, shape),
        )

    def note(self, quotes: Values, seen: float = _SAME) -> Values:
        """Let the traitors make the quotes of a round, (l,), and return them. `tell` explains `seen`."""
        self.quoted = quotes
        if self._silent:
            self._silent.difference_update(self.speakers[~np.isnan(quotes)].tolist())
        self._compare(seen)
        return quotes

    def _compare(self, seen: float) -> None:
        """Let honest parties compare the latest quotes of the traitors that are not exposed yet."""
        ones, others = self._pairs
        if not len(ones):
            return
        differences = self.quoted[ones] - self.quoted[others]
        if np.count_nonzero(differences):
            caught = self.speakers[ones[np.abs(differences) > seen]]
            if len(caught):
                self.exposed.update(caught.tolist())
                left = ~np.isin(self.speakers[ones], caught)
                self._pairs = ones[left], others[left]

    @property
    def silent(self) -> list[int]:
        """Traitors that have neighbours to quote to, but have always been silent."""
        return sorted(self._silent)


class Quotes:
    """The prices that parties on a network quote to each other, round by round.

    Every party holds a price. An honest party quotes this price. A traitor that lies about prices holds the price that
    it quotes, or the mean if it quotes several. A silent traitor holds the price that it would quote if it were honest.

    Parameters
    ----------
    network
        The network of the parties. Neighbours quote prices to each other.
    traitors : (k,)
        Nodes of the traitors.
    conduct
        Behaviour of the traitors. If it does not change quotes, traitors quote honestly.
    believed
        The lowest and the highest credible price.
    luck
        Random generator of the traitors.

    Attributes
    ----------
    neighbours : (d, n)
        The neighbours of each node, one column for each node, where d is the greatest number of neighbours. Shorter
        columns are padded with the node itself.
    silent : (d, n) of bool
        True where `neighbours` is padded.
    lies : Lies
        The traitors' quotes.
    """

    def __init__(
        self,
        network: Network,
        traitors: Nodes,
        conduct: Conduct,
        believed: tuple[float, float],
        luck: np.random.Generator,
    ) -> None:
        n, degrees = network.n, network.degrees
        slot = np.arange(int(degrees.max(initial=0)))[:, None]
        self.silent: NDArray[np.bool_] = slot >= degrees
        edge = np.where(self.silent, 0, network.indptr[:-1] + slot)
        self.neighbours: Nodes = np.where(
            self.silent, np.arange(n), network.indices[edge] if network.m else 0
        )
        self.lies, self._believed = Lies(network, traitors, conduct, luck), believed
        self._honest = np.setdiff1d(np.arange(n), traitors)
        slots, listeners = np.nonzero(np.isin(self.neighbours, self.lies.speakers) & ~self.silent)
        order = np.lexsort((listeners, self.neighbours[slots, listeners]))  # the same order as in `lies`
        self._places = slots[order], listeners[order]
        self._is_padded = bool(self.silent.any())
        counts = np.bincount(self.lies.speakers, minlength=n)
        self._liars = np.flatnonzero(counts)
        self._counts = counts[self._liars].astype(np.float64)

    def say(self, step: int, wanted: Values, opening: Values) -> Values:
        """Let all parties quote a price, and return the prices that they hold, (n,).

        Parameters
        ----------
        step
            Number of the current step, from 1.
        wanted, opening : (n,)
            The prices that all parties would quote if they were honest: the current prices (`wanted`) and the first
            prices (`opening`).
        """
        speakers, listeners = self.lies.speakers, self.lies.listeners
        if not len(speakers):
            return wanted
        quotes = self.lies.tell(
            step,
            own=wanted[speakers],
            opening=opening[speakers],
            listener=wanted[listeners],
            believed=self._believed,
            honest=wanted[self._honest],
            seen=_SAME,
        )
        silent = np.isnan(quotes)
        if not np.count_nonzero(silent):
            held = wanted.copy()
            held[self._liars] = np.bincount(speakers, quotes)[self._liars] / self._counts
            return held
        spoken = ~silent
        count = np.bincount(speakers[spoken], minlength=len(wanted))
        total = np.bincount(speakers[spoken], quotes[spoken], minlength=len(wanted))
        return np.where(count > 0, total / np.maximum(count, 1), wanted)

    def in_advance(self, steps: NDArray[np.int64], opening: Values) -> Values:
        """Return the traitors' quotes in several coming steps, (steps, l); see `Lies.in_advance`."""
        return self.lies.in_advance(steps, opening[self.lies.speakers], self._believed)

    @cached_property
    def sources(self) -> Nodes:
        """The place of each heard price, (d, n), among the n prices that parties hold and then the traitors' quotes."""
        sources = self.neighbours.copy()
        sources[self._places] = sources.shape[1] + np.arange(len(self.lies.speakers))
        return sources

    def heard(self, held: Values, quotes: Values | None = None) -> Values:
        """Return the prices that parties hear from neighbours, (d, n), one column for each party.

        Entries are NaN where a neighbour is silent or `neighbours` is padded. `quotes`, (l,), replace the traitors'
        latest ones.
        """
        heard: Values = held[self.neighbours]
        if self._is_padded:
            heard[self.silent] = np.nan
        heard[self._places] = self.lies.quoted if quotes is None else quotes
        return heard

    def of(self, node: int) -> dict[int, float]:
        """Return the latest quotes of a traitor that lies about prices, by neighbour; empty for other parties."""
        own = self.lies.speakers == node
        return dict(zip(self.lies.listeners[own].tolist(), self.lies.quoted[own].tolist(), strict=True))
