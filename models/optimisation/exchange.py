"""Exchange: what parties hear from their neighbours in each step of an algorithm, and what they compute from it."""

from collections.abc import Iterator, Sequence
from functools import cached_property

import numpy as np
from scipy.sparse import csr_array

from ...agents.conducts import Conduct
from ...agents.conducts.drift import Drift
from ...agents.conducts.random import Random
from ...agents.opinions.rules import Coordinates, Rule
from ...core.array_types import Indices, Values
from ..deals.quotes import Quotes, average_quotes
from ..networks.network import Network
from ..opinions.changing_lies import bound_later_quotes, list_changing_conducts
from ..opinions.neighbour_table import NeighbourTable
from .private_losses import PrivateLosses

__all__ = ["Exchange"]

_SMALL_LIE = 1e-6  # within every usual bound of confidence
_MAX_DILUTION = 1e4  # a lie moves a party that heeds it by at least its size divided by this number


class Exchange:
    """The parties of an optimisation, as `accord.agents.optimisation.algorithms.Parties`.

    Parameters
    ----------
    losses
        The private losses.
    network, matrix
        The network, and its symmetric matrix of weights.
    rule
        The rule by which honest parties combine what they hear. It is applied to each coefficient separately,
        unless it is a rule for vectors.
    traitors : (k,)
        Nodes of the traitors.
    conduct
        Behaviour of the traitors. It chooses each coefficient that they send. Traitors compute their own estimates like
        honest parties.
    luck
        Random generator of the traitors.

    Attributes
    ----------
    messages : int
        Number of vectors that parties have sent to neighbours. Silent traitors count as well.
    lied : bool
        Whether a traitor has sent a false value or stayed silent.
    """

    _changing_conducts: Sequence[Drift | Random] = ()  # for pickles that lack the attribute

    def __init__(
        self,
        losses: PrivateLosses,
        network: Network,
        matrix: csr_array,
        rule: Rule,
        traitors: Indices,
        conduct: Conduct,
        luck: np.random.Generator,
    ) -> None:
        self.gradient, self.minimum = losses.gradient, losses.minimum
        self.messages = 0
        self.lied = False
        self._links, self._rule, self._matrix = len(network.indices), rule, matrix
        self._honest = np.setdiff1d(np.arange(network.n), traitors)
        self._quotes = Quotes(network, traitors, conduct, (0.0, 0.0), luck)
        self._table = NeighbourTable(rule, self._quotes.silent)
        self.influence: Values = 1 - matrix.diagonal()[:, None]
        self._given = np.asarray(matrix[network.rows, network.indices])  # in the order of network.indices
        self._heeded = self._given[np.isin(network.rows, traitors) & conduct.quotes]
        self._starts = network.indptr[:-1]
        self._openings: dict[int, Values] = {}
        self._time = 0
        self._stated: Values | None = None  # the latest lies about the first coefficient of the estimates
        self._changing_conducts = list_changing_conducts(conduct) if len(self._quotes.lies.speakers) else ()
        # by place, if lies change: the latest vectors, and the quotes for each of their coefficients
        self._said: dict[int, tuple[Values, list[Values]]] = {}

    @cached_property
    def _weights(self) -> Values:
        """The weight of each neighbour, (d, n), in the order of `Quotes.neighbours`."""
        silent = self._quotes.silent
        links = np.where(silent, 0, self._starts + np.arange(len(silent))[:, None])
        return np.where(silent, 0.0, self._given[links])

    def mean(self, vectors: Values, place: int = 0) -> Values:
        """Let all parties send a vector to their neighbours, and return what each party computes by the rule.

        `place` is 0 for estimates. If parties send further vectors in a step, these are 1, 2 and so on.
        """
        self._time += place == 0
        if place == 0:
            self._stated = None
        self.messages += self._links
        opening = self._openings.setdefault(place, vectors)
        quotes = [self._lie(*column) for column in zip(vectors.T, opening.T, strict=True)]
        if self._changing_conducts:
            self._said[place] = vectors, quotes
        return self._combine_vectors(vectors, quotes)

    def can_later_lies_move_parties(self, rest: float) -> bool:
        """Return whether a later quote of `drift` or `random` can change an honest result by more than `rest`.

        A rule may ignore a lie below the estimates, and yet heed it above them, where it joins another lie.
        """
        if not self._changing_conducts:
            return False
        if not self._rule.takes_arrays:  # such a rule is never tried out, so any other quote may count
            return any(self._can_quotes_change(place, rest) for place in self._said)

        for place, (vectors, quotes) in self._said.items():
            present = self._combine_vectors(vectors, quotes)
            for tried in self._list_later_quotes(place, max(_SMALL_LIE, _MAX_DILUTION * rest)):
                changes = np.abs(self._combine_vectors(vectors, list(tried.T)) - present)
                if changes[self._honest].max() > rest:
                    return True
        return False

    def _can_quotes_change(self, place: int, rest: float) -> bool:
        """Return whether a later quote can lie closer to the honest values than the present one."""
        _, columns = self._said[place]
        present = np.column_stack(columns)
        later_quotes = self._list_later_quotes(place, _SMALL_LIE)
        return any((np.abs(later - present) > rest).any() for later in later_quotes)

    def _list_later_quotes(self, place: int, distance: float) -> Iterator[Values]:
        """Yield the later quotes, (l, coefficients), that come closest to lying just beyond the honest values."""
        vectors, columns = self._said[place]
        quotes, lies = np.column_stack(columns), self._quotes.lies
        opening = self._openings[place]
        start, honest, own = opening[self._honest], vectors[self._honest], vectors[lies.listeners]
        aims = honest.min(axis=0) - distance, own - distance, own + distance, honest.max(axis=0) + distance

        for conduct in self._changing_conducts:
            lowest, highest = bound_later_quotes(
                conduct, self._time, opening[lies.speakers], start.min(axis=0), start.max(axis=0)
            )
            has_conduct = (lowest <= quotes) & (quotes <= highest)  # others are silent, or lie differently
            for aim in aims:
                yield np.where(has_conduct, np.clip(aim, lowest, highest), quotes)

    def stated(self, own: Values) -> Values:
        """Return the first coefficients `own`, (n,), with the mean of its latest quotes for each party that lies."""
        return average_quotes(own, *self.get_latest_quotes())

    def get_latest_quotes(self) -> tuple[Indices, Values]:
        """Return the speaker and the value of each latest quote of the first coefficient; NaN is silence."""
        speakers = self._quotes.lies.speakers
        return speakers, np.full(len(speakers), np.nan) if self._stated is None else self._stated

    def _lie(self, values: Values, opening: Values) -> Values:
        """Let the traitors choose the values of one coefficient that they send, and return them, (l,)."""
        lies = self._quotes.lies
        speakers, listeners = lies.speakers, lies.listeners
        if len(speakers):
            start = opening[self._honest]
            lies.tell(
                self._time,
                own=values[speakers],
                opening=opening[speakers],
                listener=values[listeners],
                believed=(float(start.min()), float(start.max())),
                honest=values[self._honest],
                seen=0.0,
            )
            self.lied = self.lied or bool((lies.quoted != values[speakers]).any())
            if self._stated is None:
                self._stated = lies.quoted
        return lies.quoted

    def _combine_vectors(self, vectors: Values, quotes: Sequence[Values]) -> Values:
        """Return each party's new vector, given the traitors' quotes for each coefficient."""
        columns = zip(vectors.T, quotes, strict=True)
        is_called_by_party = not (self._rule.takes_arrays or self._rule.is_linear)
        if is_called_by_party or self._rule.coordinates is Coordinates.TOGETHER:
            heard = np.stack([self._quotes.heard(*column) for column in columns], axis=2)
            return self._table.apply_rule(vectors, heard, self._weights[..., None])
        return np.column_stack([self._combine_values(*column) for column in columns])

    def _combine_values(self, values: Values, quotes: Values) -> Values:
        """Return each party's new value of one coefficient, (n,)."""
        if not self._rule.is_linear:
            return self._table.apply_rule(values, self._quotes.heard(values, quotes), self._weights)
        lies = self._quotes.lies
        speakers, listeners = lies.speakers, lies.listeners
        means: Values = self._matrix @ values
        if len(speakers):
            heard = np.where(np.isnan(quotes), values[listeners], quotes)
            np.add.at(means, listeners, self._heeded * (heard - values[speakers]))
        return means
