"""Several conducts in one run: each traitor has its own."""

from collections.abc import Iterator, Sequence
from dataclasses import fields
from typing import Any, Self

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.by_party import PerParty
from ...core.errors import InputError
from ..messages.base import Faults
from . import Claims, Conduct, QuotePattern, View, conducts
from ._base import Values
from ._each_traitor import claim_for_traitors, honour_for_traitors, quote_for_traitors

__all__ = ["Several", "claims_of", "honoured_by", "map_nodes_to_conducts", "quoters", "quotes_of"]


class Several(PerParty, Conduct):
    """Base of the conducts that differ between parties. Only traitors with the same conduct lie together."""

    # `PerParty` provides `_names` and `_values`: the names and the conducts of the parties, in the order of the nodes.
    # The properties `by_node` and `by_name` return these conducts. An honest party has None.
    _kinds: tuple[Conduct, ...] = ()  # the different conducts
    _places: Any = None  # an array with the index of each node's conduct in `_kinds`; -1 for an honest node

    def value(self, entry: Any) -> Conduct | None:
        """Return the conduct of a party; None if it is honest."""
        if not isinstance(entry, Conduct):
            name = "" if entry is None else str(entry).strip().lower()
            entry = conducts.choose(name or "honest")
        conduct: Conduct = entry
        if conduct.adaptive or isinstance(conduct, Several):
            raise InputError(f"{conduct} chooses the traitors itself", "use the conduct of a single traitor")
        return conduct if conduct.lies else None

    def among(self, names: Any, entries: Any) -> Self:
        """Return a copy with the conducts of some parties, which have these names and entries."""
        copy = super().among(names, entries)
        kinds, kind_indices = _group_conducts(copy.by_node)
        copy._kinds = tuple(kinds)
        copy._places = np.array(kind_indices)
        # Nodes with equal conducts share one object.
        copy._values = tuple(None if index < 0 else kinds[index] for index in kind_indices)
        return copy

    def copy_for_nodes(self, names: Sequence[str], roles: Sequence[str]) -> Self:
        """Return a copy for the nodes of a run. Their names count first, because some models sort the nodes."""
        # A party keeps the conduct that is stored under its name. Only an unknown name gets the conduct of its node.
        by_name = self.by_name
        parties = zip(names, self.by_node, strict=False)
        entries = [by_name.get(name, conduct_of_node) for name, conduct_of_node in parties]
        return self.among(names, entries)

    def of(self, node: int, name: str | None) -> Conduct:
        """Return the conduct of a traitor. Its name counts first, because some models sort the nodes."""
        conduct_of_name = self.by_node[self._names.index(name)] if name in self._names else None
        conduct: Conduct = conduct_of_name or self.by_node[node]
        return conduct

    def parts_for(self, nodes: ArrayLike, shape: tuple[int, ...]) -> Iterator[tuple[Conduct, Any]]:
        """Yield each conduct of these nodes, with the mask of its entries in an array of this shape."""
        kind_indices = np.broadcast_to(self._places[nodes], shape)
        used_indices = np.unique(kind_indices[kind_indices >= 0])
        return ((self._kinds[index], kind_indices == index) for index in used_indices)

    @property
    def kinds(self) -> tuple[Conduct, ...]:
        """The different conducts of the traitors."""
        return self._kinds

    @property
    def singles(self) -> tuple[Conduct, ...]:
        """The single conducts of all traitors."""
        return tuple(single for conduct in self._kinds for single in conduct.singles)

    @property
    def needs_luck(self) -> bool:  # type: ignore[override]  # it depends on the parties
        """Whether one of the conducts reads `View.luck`."""
        return any(conduct.needs_luck for conduct in self._kinds)

    @property
    def is_constant(self) -> bool:  # type: ignore[override]
        return all(conduct.is_constant for conduct in self._kinds)

    @property
    def faults(self) -> Faults:
        """The worst kind of fault among the conducts."""
        return max((conduct.faults for conduct in self._kinds), default=Faults.BYZANTINE)

    @property
    def passes(self) -> bool:
        """Whether there are traitors, and all of them become honest at some time."""
        return bool(self._kinds) and all(conduct.passes for conduct in self._kinds)

    @property
    def quotes(self) -> bool:
        """Whether some conduct can lie about opinions; also True if there are no traitors."""
        return not self._kinds or any(conduct.quotes for conduct in self._kinds)

    def _find_quote_pattern(self) -> QuotePattern:
        """Return what all conducts guarantee about their quotes, for example that these never change."""
        return min((conduct._find_quote_pattern() for conduct in self._kinds), default=QuotePattern.FIXED)

    def quote_by(self, speakers: NDArray[np.intp], view: View) -> Values:
        """Return the quotes of all traitors. Each conduct sees only the entries of its own traitors."""
        # An entry is one element of the arrays in `view`, and `speakers` has the node that quotes it.
        quotes = np.empty(view.own.shape)
        for conduct, mask in self.parts_for(speakers, quotes.shape):
            # A conduct with `stands_for` is a user's class of agents. The model itself asks these agents for quotes.
            if not hasattr(conduct, "stands_for"):
                view_of_part = View(**_entries(view, mask), step=view.step)
                quotes[mask] = quote_for_traitors(conduct, _select(speakers, mask), view_of_part)
        return quotes

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        for conduct in self._kinds:
            conduct.check(opinions=opinions, n=n)

    def check_dealing(self) -> None:
        for conduct in self._kinds:
            conduct.check_dealing()

    def check_trading(self) -> None:
        for conduct in self._kinds:
            conduct.check_trading()

    @property
    def schemes(self) -> bool:
        """Whether some conduct needs the methods that only markets call."""
        return any(conduct.schemes for conduct in self._kinds)


def _group_conducts(by_node: Sequence[Conduct | None]) -> tuple[list[Conduct], list[int]]:
    """Return the different conducts, and the index of each node's conduct among them; -1 for an honest node."""
    kinds: list[Conduct] = []
    index_by_conduct: dict[Conduct, int] = {}
    kind_indices = [-1] * len(by_node)
    for node, conduct in enumerate(by_node):
        if conduct is None:
            continue
        new_index = len(kinds)
        try:
            index = index_by_conduct.setdefault(conduct, new_index)  # only a new conduct gets the new index
        except TypeError:  # a parameter, such as a list, has no hash
            index = kinds.index(conduct) if conduct in kinds else new_index
        if index == new_index:
            kinds.append(conduct)
        kind_indices[node] = index
    return kinds, kind_indices


def _entries(arrays: View | Claims, mask: NDArray[np.bool_]) -> dict[str, Any]:
    """Return the entries that the mask selects from each array, by the name of its field. `step` is no array."""
    names = (field.name for field in fields(arrays) if field.name != "step")
    return {name: _select(getattr(arrays, name), mask) for name in names}


def _select(array: ArrayLike, mask: NDArray[np.bool_]) -> NDArray[Any]:
    """Return the entries that a mask selects from an array that broadcasts to its shape."""
    selected: NDArray[Any] = np.broadcast_to(array, mask.shape)[mask]
    return selected


def map_nodes_to_conducts(conduct: Conduct, traitors: NDArray[np.intp]) -> dict[int, Conduct]:
    """Return the conduct of each traitor in deals, by node."""
    differs_by_node = isinstance(conduct, Several)
    return {node: conduct.of(node, None) if differs_by_node else conduct for node in traitors.tolist()}


def quoters(conduct: Conduct, traitors: NDArray[np.intp]) -> NDArray[np.intp]:
    """Return the traitors whose conduct changes quotes."""
    conduct_by_node = map_nodes_to_conducts(conduct, traitors)
    changes_quotes = [traitor_conduct.quotes for traitor_conduct in conduct_by_node.values()]
    return traitors[changes_quotes]


def quotes_of(conduct: Conduct, speakers: NDArray[np.intp], view: View) -> Values:
    """Return the quotes of traitors in deals. `speakers` has the node of each entry."""
    if isinstance(conduct, Several):
        return conduct.quote_by(speakers, view)
    return quote_for_traitors(conduct, speakers, view)


def claims_of(conduct: Conduct, owners: ArrayLike, claims: Claims) -> Values:
    """Return the values and costs that traitors claim. `owners` has the node of each entry."""
    if not isinstance(conduct, Several):
        return claim_for_traitors(conduct, owners, claims)
    claimed = claims.truth.astype(np.float64)
    for group_conduct, mask in conduct.parts_for(owners, claimed.shape):
        group_claims = Claims(**_entries(claims, mask))
        claimed[mask] = claim_for_traitors(group_conduct, _select(owners, mask), group_claims)
    return claimed


def honoured_by(
    conduct: Conduct, nodes: ArrayLike, luck: Values, is_due: ArrayLike = True
) -> NDArray[np.bool_]:
    """Return whether these nodes would honour their deals. Only the entries in which a traitor `is_due` count."""
    if not isinstance(conduct, Several):
        return honour_for_traitors(conduct, nodes, luck, is_due)
    honoured = np.ones(luck.shape, dtype=np.bool_)
    for group_conduct, mask in conduct.parts_for(nodes, luck.shape):
        honoured[mask] = honour_for_traitors(
            group_conduct, _select(nodes, mask), luck[mask], _select(is_due, mask)
        )
    return honoured
