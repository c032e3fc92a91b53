"""All neighbours: how opinions change if each party hears all its neighbours, and the rule is not linear."""

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, partial

import numpy as np

from ...agents.opinions.rules import Coordinates, Rule
from ...core.array_types import Indices, Values
from ...core.parameters import has_own_code
from .equal_weights import EqualWeights, Weights
from .isolation import mark_isolated_parties, update_isolated_parties
from .layout import Layout
from .neighbourhoods import Crowd, LinksByDegree, Neighbourhoods
from .replacements import Replacements
from .single_calls import SingleCalls
lazy from .loops import form, updates

__all__ = ["AllNeighbours"]


_NOTHING: Mapping[str, Values] = {}
# Number of neighbours from which numpy sorts their opinions faster than the compiled loop
_MAX_DEGREE_IN_LOOP = 500
# Number of opinions that take less time than another search for vectors, such as geometric medians
_CHEAP_PADDING = 5_000


class AllNeighbours:
    """Parties that update their opinions at the same time, in several runs.

    In the runs `complete`, all parties are honest and hear each other. The rule has a fast form for them. `Averages`
    and `Opinions` describe the other parameters.
    """

    skipped_nodes: frozenset[int] = frozenset()
    """The parties of a single run that do not follow the rule. Set it before the first step."""

    def __init__(
        self,
        rule: Rule,
        layout: Layout,
        matrices: Sequence[Weights],
        replaced: Replacements,
        complete: Sequence[int],
        joined: bool,
    ) -> None:
        self._rule = rule
        self._layout = layout
        self._complete = complete
        self._orders: dict[int, Indices] = {}  # the parties of complete runs in the order of their opinions
        # a rule for vectors sees numbers as vectors with one coordinate
        self._adds_axis = rule.coordinates is Coordinates.TOGETHER and not joined

        self._neighbourhoods: Neighbourhoods | Crowd | None = None
        if len(complete) < layout.runs:
            matrix = layout.joined(matrices)
            columns = layout.runs if layout.is_shared else 1
            listener, column = np.divmod(replaced.said_to, columns)
            cheap = _CHEAP_PADDING if rule.coordinates is Coordinates.TOGETHER else 0
            lies = listener, replaced.links, column
            self._neighbourhoods = (
                Crowd(layout.n, matrix.other, columns, *lies)
                if isinstance(matrix, EqualWeights)
                else Neighbourhoods(*layout.heard, layout.link_weights(matrix), columns, *lies, cheap)
            )

        # the rows that hear nobody, but may still move; a convex rule leaves them where they are
        self._isolated = np.zeros(0, dtype=np.intp)
        if isinstance(self._neighbourhoods, Neighbourhoods) and not rule.promises_convexity():
            self._isolated = np.flatnonzero(
                [mark_isolated_parties(rule, network) for network in layout.networks]
            )

    def step(
        self,
        before: Values,
        said: Values,
        extras: Mapping[str, Values] = _NOTHING,
        *,
        is_compiled: bool = False,
    ) -> Values:
        """Return the next state.

        `said` has the opinions that replace others. The rule's `extras` are arranged like the state. With
        `is_compiled`, a compiled loop is used if there is one for this rule.
        """
        if is_compiled and self.has_loop:
            states = np.empty((2, *before.shape))
            states[0] = before
            self.bind_loop()(np.atleast_2d(said), states)
            after: Values = states[1]
        elif not self._rule.takes_arrays:
            after = self._call_rule_for_each_party(before, said, extras)
        else:
            after = self._apply_rule_to_listeners(before, said, extras)
            if len(self._isolated):
                after[self._isolated] = self._update_isolated_parties(before, extras)

        for run in self._complete:
            self._update_complete_run(before, after, run)
        return after

    def _update_complete_run(self, before: Values, after: Values, run: int) -> None:
        """Apply the rule's fast form for complete networks, which needs the opinions in ascending order."""
        opinions = self._layout.by_run(before)[:, run]
        ranked = opinions[self._orders[run]] if run in self._orders else opinions
        if run not in self._orders or (ranked[1:] < ranked[:-1]).any():
            self._orders[run] = np.argsort(opinions, kind="stable")  # a step rarely changes the order
            ranked = opinions[self._orders[run]]

        self._layout.by_run(after)[self._orders[run], run] = self._rule.on_complete_network(ranked)

    @cached_property
    def has_loop(self) -> bool:
        """Whether a compiled loop can apply the rule, and is faster than numpy."""
        if (
            type(self._rule).form_for_one_party() is None
            or not isinstance(self._neighbourhoods, Neighbourhoods)
            or self._rule.needs()
            or len(self._isolated)
        ):
            return False
        if not self._rule.ranks_opinions:
            return True

        # the loop sorts by insertion, so its time for a party grows with the square of the number of neighbours
        degrees = np.diff(self._neighbourhoods.indptr).astype(np.float64)
        return bool(degrees @ degrees <= _MAX_DEGREE_IN_LOOP * degrees.sum())

    def bind_loop(self) -> Callable[[Values, Values], None]:
        """Return a compiled loop that takes rows of `said` and some states, and computes those after the first."""
        links = self._neighbourhoods
        assert isinstance(links, Neighbourhoods)
        return partial(updates, *form(self._rule), self._layout.n, *links.short, links.weights, links.said_at)

    def _call_rule_for_each_party(self, before: Values, said: Values, extras: Mapping[str, Values]) -> Values:
        """Return the next state under a rule without `takes_arrays`."""
        links = self._neighbourhoods
        if links is None:
            return before.copy()
        if isinstance(links, Crowd):
            return self._call_rule_in_crowd(links, before, said, extras)

        heard = before.take(links.indices, axis=0)  # (links, columns)
        heard[links.link, links.column] = said
        return self._calls.apply_rule(before, heard, links.weights, extras)

    @cached_property
    def _calls(self) -> SingleCalls:
        links = self._neighbourhoods
        assert isinstance(links, Neighbourhoods)
        is_updated = np.diff(links.indptr) > 0
        is_updated[self._isolated] = True
        is_updated[list(self.skipped_nodes)] = False
        return SingleCalls(self._rule, links.indptr, np.flatnonzero(is_updated), links.columns)

    def _call_rule_in_crowd(
        self, crowd: Crowd, before: Values, said: Values, extras: Mapping[str, Values]
    ) -> Values:
        after = before.copy()
        for bucket in crowd.buckets:
            nodes = bucket.nodes
            slots, listeners, columns = bucket.places
            heard = before[bucket.neighbours.T]  # (listeners, neighbours, columns)
            heard[listeners, slots, columns] = said[bucket.lies]

            indptr = np.arange(len(nodes) + 1) * (crowd.n - 1)
            updated = np.flatnonzero(~np.isin(nodes, list(self.skipped_nodes)))
            calls = SingleCalls(self._rule, indptr, updated, crowd.columns)
            more = {name: values[nodes] for name, values in extras.items()}
            heard_by_link = heard.reshape(-1, crowd.columns)
            after[nodes] = calls.apply_rule(before[nodes], heard_by_link, bucket.weights.ravel(), more)
        return after

    def _apply_rule_to_listeners(self, before: Values, said: Values, extras: Mapping[str, Values]) -> Values:
        """Return the state in which all parties with neighbours have applied the rule."""
        links = self._neighbourhoods
        if self._may_count_padding and isinstance(links, Neighbourhoods) and not links.is_regular:
            return self._apply_rule_by_degree(links.by_degree, before, said, extras)
        return self._apply_rule_to_buckets(before, said, extras)

    @cached_property
    def _may_count_padding(self) -> bool:
        """Whether the rule is a user's. Only the built-in rules are known to ignore further entries of NaN."""
        return has_own_code(self._rule)

    def _apply_rule_by_degree(
        self, links: LinksByDegree, before: Values, said: Values, extras: Mapping[str, Values]
    ) -> Values:
        """Apply the rule to arrays with exactly one entry for each neighbour."""
        heard = before.take(links.speakers, axis=0)  # (links, columns)
        heard[links.places] = said
        return links.groups.apply_rule(self._apply_rule, before, heard, links.weights, extras)

    def _apply_rule_to_buckets(self, before: Values, said: Values, extras: Mapping[str, Values]) -> Values:
        """Apply the rule to arrays that are padded to a few sizes, unless all parties have the same degree."""
        after = before.copy()
        if self._neighbourhoods is None:
            return after

        for bucket in self._neighbourhoods.buckets:
            heard = before[bucket.neighbours]  # (neighbours, listeners, columns)
            heard[bucket.silent] = np.nan
            heard[bucket.places] = said[bucket.lies]

            own = before[bucket.hearers]
            more = {name: values[bucket.hearers] for name, values in extras.items()}
            after[bucket.nodes] = self._apply_rule(own, heard, bucket.weights, **more)[: len(bucket.nodes)]
        return after

    def _update_isolated_parties(self, before: Values, extras: Mapping[str, Values]) -> Values:
        more = {name: values[self._isolated] for name, values in extras.items()}
        return update_isolated_parties(self._rule, partial(self._apply_rule, **more), before[self._isolated])

    def _apply_rule(self, own: Values, heard: Values, weights: Values, **more: Values) -> Values:
        if self._adds_axis:
            more = {name: values[..., None] for name, values in more.items()}
            after: Values = self._rule(own[..., None], heard[..., None], weights[..., None], **more)[..., 0]
        else:
            after = self._rule(own, heard, weights, **more)
        return after
