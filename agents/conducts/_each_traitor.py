"""Calls of `quote`, `claim` and `honours`: one for each traitor, unless the conduct takes arrays."""

from dataclasses import fields, replace
from typing import Any, TypeIs

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.array_types import Flags, Indices
from ...core.party_calls import call_for_each_party
from ._base import Claims, Conduct, Joined, Values, View

__all__ = ["claim_for_traitors", "honour_for_traitors", "quote_and_mark_truths", "quote_for_traitors"]


def quote_for_traitors(conduct: Conduct, speakers: ArrayLike, view: View) -> Values:
    """Return the quotes of traitors with one conduct. `speakers` has the traitor of each entry."""
    if conduct._is_called_for_each_traitor("quote"):
        quotes, is_passed_on = quote_and_mark_truths(conduct, speakers, view)
        return view.own if is_passed_on.all() else quotes
    if _is_joined(conduct):
        return conduct._chain_quotes(view, lambda part, seen: quote_for_traitors(part, speakers, seen))
    return conduct.quote(view)


def quote_and_mark_truths(conduct: Conduct, speakers: ArrayLike, view: View) -> tuple[Values, Flags]:
    """Return the quotes, and for each one whether its call has returned `View.own` unchanged."""
    shape = view.own.shape
    if not conduct._is_called_for_each_traitor("quote"):
        quotes = quote_for_traitors(conduct, speakers, view)
        return quotes, np.full(shape, quotes is view.own)

    owners = np.broadcast_to(speakers, shape).ravel()
    is_passed_on = np.zeros(len(owners), dtype=np.bool_)
    is_single = shape == (1,)  # a lazy view then need not compute all its arrays
    arrays = {} if is_single else _flatten_arrays(view, shape)

    def quote(entries: Indices) -> Values:
        own_view = view if is_single else View(**_select_entries(arrays, entries), step=view.step)
        truths = own_view.own.tobytes()  # the conduct may lie by changing this array
        own_quotes = conduct._of_traitor(owners.item(entries[0])).quote(own_view)
        is_passed_on[entries] = own_quotes is own_view.own and own_quotes.tobytes() == truths
        return own_quotes

    quotes = call_for_each_party(conduct.quote, owners, quote, float)
    return quotes.reshape(shape), is_passed_on.reshape(shape)


def claim_for_traitors(conduct: Conduct, owners: ArrayLike, claims: Claims) -> Values:
    """Return the claims of traitors with one conduct. `owners` has the traitor of each entry."""
    if _is_joined(conduct):
        for part in conduct.parts:
            claims = replace(claims, truth=claim_for_traitors(part, owners, claims))
        return claims.truth
    if not conduct._is_called_for_each_traitor("claim"):
        return conduct.claim(claims)

    shape = claims.truth.shape
    nodes = np.broadcast_to(owners, shape).ravel()
    arrays = _flatten_arrays(claims, shape)

    def claim(entries: Indices) -> Values:
        return conduct._of_traitor(nodes.item(entries[0])).claim(Claims(**_select_entries(arrays, entries)))

    return call_for_each_party(conduct.claim, nodes, claim, float).reshape(shape)


def honour_for_traitors(conduct: Conduct, nodes: ArrayLike, luck: Values, is_due: ArrayLike = True) -> Flags:
    """Return whether traitors with one conduct honour their deals. Only the entries that are due have a meaning."""
    if _is_joined(conduct):
        kept: Flags = np.all(
            [honour_for_traitors(part, nodes, luck, is_due) for part in conduct.parts], axis=0
        )
        return kept
    if not conduct._is_called_for_each_traitor("honours"):
        return conduct.honours(luck)

    due = np.broadcast_to(is_due, luck.shape)
    traitors, draws = np.broadcast_to(nodes, luck.shape)[due], luck[due]

    def honour(deal: Indices) -> Flags:
        return conduct._of_traitor(traitors.item(deal[0])).honours(draws[deal])

    kept = np.ones(luck.shape, dtype=np.bool_)
    kept[due] = call_for_each_party(conduct.honours, np.arange(len(draws)), honour, bool)
    return kept


def _is_joined(conduct: Conduct) -> TypeIs[Joined]:
    return Joined in type(conduct).__mro__  # much faster than `isinstance` for an abstract class


def _flatten_arrays(arrays: View | Claims, shape: tuple[int, ...]) -> dict[str, NDArray[Any]]:
    """Return each array with one axis, by the name of its field. `step` is no array."""
    named = {field.name: getattr(arrays, field.name) for field in fields(arrays) if field.name != "step"}
    return {
        name: (array if np.shape(array) == shape else np.broadcast_to(array, shape)).ravel()
        for name, array in named.items()
    }


def _select_entries(arrays: dict[str, NDArray[Any]], entries: Indices) -> dict[str, Any]:
    return {name: array[entries] for name, array in arrays.items()}
