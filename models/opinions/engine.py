"""The array engine: it updates the opinions of many runs at once, with one rule and one conduct of traitors.

The opinions of all runs are one array, whose arrangement `Layout` explains. All runs make a step together. `Averages`
updates the opinions under linear rules, and `AllNeighbours` under other rules in which parties hear all their
neighbours. If parties hear random neighbours, `RandomContacts` updates the opinions.

If the next opinions depend only on the current ones, `leap` makes several steps at once, and computes the statistics of
all of them together. Long runs of few parties are then much faster. With numba, compiled loops make these steps.

The results of a run are the same to the last bit, no matter which other runs are in the array. To ensure this, sums
over neighbours and nodes use a fixed order that does not depend on the width of the array.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct, View
from ...agents.opinions.rules import Contact, Rule
from ...core.compiled import is_worthwhile
from ...core.loop_cache import Loops
from ..networks.routes import is_complete
from .all_neighbours import AllNeighbours
from .averages import Averages
from .layout import Layout
from .odds import Odds
from .random_contacts import RandomContacts
from .replacements import Replacements
from .setup import Setting
from .statistics import Statistics

__all__ = ["Opinions", "Setting"]

Values = NDArray[np.float64]
Indices = NDArray[np.intp]

_CALLS = 300  # microseconds for numpy's calls in a step, in addition to about one for each party


class Opinions:
    """Opinions of R runs on networks of n nodes each. If the runs are `joined`, they are the coordinates of vectors.

    Attributes
    ----------
    now : (n, R)
        The current opinions. A traitor's entry is its own opinion, which it updates by the rule. It can quote other
        opinions.
    honest : (n, R) of bool
    low, high, mean, disagreement : (R,)
        Minimum, maximum and mean of the honest opinions, and the Euclidean norm of their deviations from the mean.
    measures : (4, s, R)
        These four statistics after each of the last s steps, which is 1 unless `leap` made several steps.
    restless : (s, R) of bool
        Whether the traitors' quotes changed before each of these steps.
    quotes : (k,)
        The opinions that traitors quoted in the last step, with one entry for each pair of a traitor and an honest
        neighbour. The arrays `speakers`, `listeners` and `runs` describe the pairs. `honest_quotes` contains the
        traitors' own opinions at that time.
    """

    def __init__(
        self, settings: Sequence[Setting], rule: Rule, conduct: Conduct, *, joined: bool = False
    ) -> None:
        self._settings = list(settings)
        self._rule, self._conduct, self._joined = rule, conduct, joined
        if conduct.needs_briefing:
            self._conduct = conduct.under(str(rule))
        self._needs = rule.needs()
        self._openings = np.stack([each.opinions for each in settings], axis=1)
        networks = [each.network for each in settings]
        self.is_changing = any(each.changes is not None for each in networks)
        self.longest_delay = max(
            0 if each.delays is None else int(each.delays.max(initial=0)) for each in networks
        )
        # the opinions before the current ones, oldest first
        self._past = [self._openings] * self.longest_delay
        self._is_fast = False  # whether to use compiled loops
        self._place(self._openings.copy())
        self._before = self._state  # the state before the last step
        self._states: Values | None = None  # all states from the first to the last step of `leap`
        self.quotes = self.honest_quotes = np.full(len(self.runs), np.nan)
        self.restless = np.zeros((1, len(settings)), dtype=bool)
        self._measure()
        self._hull_low, self._hull_high = self.low, self.high

    def _place(self, now: Values, mass: Values | None = None) -> None:
        """Arrange the runs in the state, and prepare the updates of their opinions.

        `mass` is the mass of each party, (n, R), for rules with the contact "push".
        """
        settings, rule = self._settings, self._rule
        networks, matrices = [each.network for each in settings], [each.matrix for each in settings]
        self._layout = layout = Layout(networks)
        self._state = layout.state(now)
        self.honest = np.ones(now.shape, dtype=np.bool_)
        for run, each in enumerate(settings):
            self.honest[each.traitors, run] = False
        self._statistics = Statistics(layout, self.honest)
        self._replaced = replaced = Replacements(
            layout,
            [setting.traitors for setting in settings],
            self.honest,
            has_chains=rule.contact is Contact.CHAIN,
        )
        self.runs, self.speakers, self.listeners = replaced.runs, replaced.speakers, replaced.listeners
        lies = np.bincount(self.runs, minlength=layout.runs)
        self._luck = [(each.luck, int(number)) for each, number in zip(settings, lies, strict=True)]

        self._complete: list[int] = []  # the runs with a fast form of the rule
        has_fast_form = type(rule).on_complete_network is not Rule.on_complete_network
        if has_fast_form and self.honest.all() and not self.longest_delay:
            self._complete = [run for run, each in enumerate(networks) if is_complete(each)]
        self._averages: Averages | None = None
        self._neighbours: AllNeighbours | None = None
        self._contacts: RandomContacts | None = None
        if rule.contact is Contact.ALL and rule.is_linear:
            self._averages = Averages(layout, matrices, replaced)
        elif rule.contact is Contact.ALL:
            self._neighbours = AllNeighbours(rule, layout, matrices, replaced, self._complete, self._joined)
        if rule.is_random():
            honest = layout.state(self.honest).ravel()
            mass = None if mass is None else layout.state(mass).ravel()
            odds = (
                Odds.of(settings, layout) if rule.uses_weights and rule.contact is not Contact.ALL else None
            )
            self._contacts = RandomContacts(
                rule, layout, honest, replaced.said_by, replaced.said_to, mass, odds
            )

    @property
    def now(self) -> Values:
        """The current opinions, (n, R), as a writable view."""
        return self._layout.by_run(self._state)

    @property
    def present(self) -> Setting:
        """The setting of the first run, with the links and the weights of the latest step."""
        return self._settings[0]

    # A step ---------------------------------------------------------------------------------------

    def step(self, clock: int) -> None:
        """Make one step. `clock` is the number of the step, counted from 1."""
        if self.is_changing:
            self._change_links()
        self._quote(clock)
        said = self._replaced.opinions(self.quotes, self._past)
        before = self._state
        self._is_fast = is_worthwhile(before.size + _CALLS, Loops.OPINIONS)
        self._state = self._next(before, said, self._before)
        self._before, self._states = before, None
        if self._past:
            self._past = [*self._past[1:], self._layout.by_run(before).copy()]
        self._measure()

    def _next(self, before: Values, said: Values, earlier: Values) -> Values:
        """Return the next state, given the present one, the replaced opinions, and the state one step earlier."""
        if self._averages is not None:
            return self._averages.step(before, said)
        if self._neighbours is not None:
            extras = self._extras(earlier) | self._drawn()
            return self._neighbours.step(before, said, extras, is_compiled=self._is_fast)
        assert self._contacts is not None
        extras = {name: values.reshape(-1) for name, values in self._extras(earlier).items()}
        after = self._contacts.step(
            before.reshape(-1), self._chances, said, extras, is_compiled=self._is_fast
        )
        return after.reshape(before.shape)

    @property
    def memory(self) -> int:
        """Number of earlier states that the next opinions depend on, in addition to the current one."""
        return self.longest_delay + ("previous" in self._needs)

    @property
    def can_leap(self) -> bool:
        """Whether the next opinions depend only on the current ones, so that `leap` is possible."""
        return (
            self._rule.contact is Contact.ALL
            and not (self._needs or self.is_changing or self.longest_delay or self._complete)
            and (self._conduct.is_constant or not len(self.runs))
        )

    def leap(self, clock: int, steps: int) -> None:
        """Make several steps, with the same results as `step`. `clock` is the number of the first one."""
        self._quote(clock)
        self.restless = np.concatenate([self.restless, np.zeros((steps - 1, self._layout.runs), dtype=bool)])
        states = np.empty((steps + 1, *self._state.shape))
        states[0] = self._state
        self._is_fast = is_worthwhile(steps * (self._state.size + _CALLS), Loops.OPINIONS)
        with np.errstate(over="ignore", invalid="ignore"):  # some runs diverge before the last step
            self._continue(states)
            self._states, self._before, self._state = states, states[-2], states[-1]
            self.honest_quotes = states[-2].reshape(-1)[self._replaced.said_by]
            self._measure()

    def _continue(self, states: Values) -> None:
        """Compute the states after the first one. Runs often end in a cycle of one or two states."""
        updates, said = self._averages or self._neighbours, self.quotes
        assert updates is not None
        if self._is_fast and updates.has_loop:
            updates.fill(states, said)
            return
        for step in range(1, len(states)):
            if step > 2 and np.array_equal(states[step - 1], states[step - 3]):
                states[step:] = states[step - 2 : step][np.arange(len(states) - step) % 2]
                break
            states[step] = updates.step(states[step - 1], said)

    def _quote(self, clock: int) -> None:
        """Let the traitors quote opinions."""
        self.restless = np.zeros((1, self._layout.runs), dtype=bool)
        if len(self.runs):
            view = self._view(clock)
            before_quotes, self.honest_quotes = self.quotes, view.own
            self.quotes = self._quotes(view)
            silent = np.isnan(before_quotes) & np.isnan(self.quotes)
            changed = (self.quotes != before_quotes) & ~silent
            self.restless[0] = np.bincount(self.runs, weights=changed, minlength=self._layout.runs) > 0

    def _quotes(self, view: View) -> Values:
        return self._conduct.quote_by(self.speakers, view)

    def _change_links(self) -> None:
        """Let the links of each run change, and compute their weights."""
        now, before, mass = self.now.copy(), self._layout.by_run(self._before), self.mass
        for run, setting in enumerate(self._settings):
            if setting.network.changes is None or setting.links is None or setting.scheme is None:
                continue
            if run and self._joined:  # all coordinates have the links of the first one
                network, matrix = self._settings[0].network, self._settings[0].matrix
            else:
                network = setting.network.advanced(setting.links, now[:, run])
                matrix = setting.scheme.matrix(network)
            self._settings[run] = replace(setting, network=network, matrix=matrix)
        self._place(now, mass)
        self._before, self._states = self._layout.state(before), None
        self.quotes = self.honest_quotes = np.full(len(self.runs), np.nan)

    def _extras(self, earlier: Values) -> dict[str, Values]:
        """Return the earlier opinions and the node ids that the rule needs, arranged like the state."""
        extras: dict[str, Any] = {}
        if "first" in self._needs:
            extras["first"] = self._layout.state(self._openings)
        if "previous" in self._needs:
            extras["previous"] = earlier
        if "node" in self._needs:
            extras["node"] = self._layout.state(
                np.tile(np.arange(self._layout.n)[:, None], self._layout.runs)
            )
        return extras

    def _drawn(self) -> dict[str, Values]:
        """Return the random numbers that the rule needs, arranged like the state."""
        if "luck" not in self._needs:
            return {}
        return {
            "luck": self._layout.state(
                np.stack([each.random(self._layout.n) for each in self._chances], axis=1)
            )
        }

    @property
    def _chances(self) -> list[np.random.Generator]:
        """The generators of random numbers for the rule."""
        return [each.chance for each in self._settings if each.chance is not None]

    def _view(self, clock: int) -> View:
        luck = [source.random(n) for source, n in self._luck] if self._conduct.needs_luck else []
        flat, runs = self._state.reshape(-1), self.runs
        return View(
            step=clock,
            own=flat[self._replaced.said_by[: len(runs)]],
            opening=self._openings[self.speakers, runs],
            listener=flat[self._replaced.said_to[: len(runs)]],
            low=self._hull_low[runs],
            high=self._hull_high[runs],
            honest_low=self.low[runs],
            honest_high=self.high[runs],
            honest_mean=self.mean[runs],
            turn=self._replaced.turn,
            luck=np.concatenate(luck) if luck else np.zeros(len(runs)),
        )

    # Statistics -----------------------------------------------------------------------------------

    def _measure(self) -> None:
        """Compute the statistics of the last steps."""
        states = self._state[None] if self._states is None else self._states[1:]
        self.measures = self._statistics.of(states, is_compiled=self._is_fast)
        self.low, self.high, self.mean, self.disagreement = self.measures[:, -1]

    def moves(self, steps: Indices, runs: Indices) -> Values:
        """Return the greatest change of an honest opinion in each of the given steps and runs, (k,).

        `steps` are indices of the last steps, as in `measures`.
        """
        if self._states is None:
            changes = self._layout.by_run(self._state - self._before)[:, runs]
        elif self._is_fast:
            from .loops import greatest_changes

            found = np.empty(len(steps))
            greatest_changes(self._states, self.honest, self._layout.n, steps, runs, found)
            return found
        else:
            states = self._layout.each_by_run(self._states)
            changes = (states[steps + 1, :, runs] - states[steps, :, runs]).T
        return self._statistics.greatest(changes, runs)

    def state(self, step: int, run: int) -> Values:
        """Return the opinions in a run after one of the last steps, (n,)."""
        return (
            self.now[:, run]
            if self._states is None
            else self._layout.each_by_run(self._states)[step + 1, :, run]
        )

    def lies(self) -> tuple[NDArray[np.bool_], Values, NDArray[np.int64]]:
        """Compare the traitors' quotes with their own opinions.

        Returns
        -------
        lied : (s, R)
            Whether a traitor quoted another opinion than its own in each of the last steps.
        sizes : (s, R)
            The greatest difference between the two.
        silent : (R,)
            Number of listeners that hear nothing in each of these steps.
        """
        steps = self.measures.shape[1]
        if not len(self.runs):
            nothing = np.zeros((steps, self._layout.runs))
            return nothing.astype(np.bool_), nothing, np.zeros(self._layout.runs, dtype=np.int64)
        silent = self._silent
        if self._states is None:
            return *self._statistics.lies(self.quotes, self.honest_quotes[None], self.runs), silent
        speakers, quotes = self._replaced.said_by[: len(self.runs)], self.quotes
        is_new = np.ones(len(quotes), dtype=np.bool_)  # a traitor usually says the same to all listeners
        is_new[1:] = (speakers[1:] != speakers[:-1]) | (quotes[1:] != quotes[:-1])
        own = self._states[:-1].reshape(steps, -1)[:, speakers[is_new]]
        return *self._statistics.lies(quotes[is_new], own, self.runs[is_new]), silent

    @property
    def _silent(self) -> NDArray[np.int64]:
        """Number of listeners in each run to which a traitor said nothing in the last step, (R,)."""
        silent = np.bincount(self.runs, weights=np.isnan(self.quotes), minlength=self._layout.runs)
        return silent.astype(np.int64)

    @property
    def sent(self) -> NDArray[np.int64]:
        """Number of opinions that honest parties sent or received in the last step, (R,).

        It is counted only if parties hear random neighbours or if links change. Otherwise, it is 0.
        """
        if self._contacts is not None and self._rule.contact is not Contact.ALL:
            return self._contacts.sent
        if not self.is_changing:
            return np.zeros(self._layout.runs, dtype=np.int64)
        return np.array([each.links_of_honest for each in self._settings]) - self._silent

    @property
    def mass(self) -> Values | None:
        """The mass of each party, (n, R), for rules with the contact "push"; otherwise None."""
        mass = None if self._contacts is None else self._contacts.mass
        return None if mass is None else self._layout.by_run(mass.reshape(self._state.shape))

    def quiet(self, runs: Indices, limit: float) -> NDArray[np.bool_]:
        """Return for each of the given runs whether no random contact can change an opinion by more than `limit`."""
        if self._contacts is None:
            return np.ones(len(runs), dtype=np.bool_)
        extras = {name: values.reshape(-1) for name, values in self._extras(self._before).items()}
        said = self._replaced.opinions(self.quotes, self._past)
        return self._contacts.quiet(self._state.reshape(-1), runs, limit, said, extras)

    def keep(self, runs: Indices) -> None:
        """Remove all runs except the given ones."""
        now, before = self.now[:, runs], self._layout.by_run(self._before)[:, runs]
        mass = None if self.mass is None else self.mass[:, runs]
        kept = np.isin(self.runs, runs)
        self.quotes, self.honest_quotes = self.quotes[kept], self.honest_quotes[kept]
        self.restless = self.restless[-1:, runs]
        self._settings = [self._settings[run] for run in runs]
        self._past = [each[:, runs] for each in self._past]
        self._openings = self._openings[:, runs]
        self._hull_low, self._hull_high = self._hull_low[runs], self._hull_high[runs]
        self._place(now, mass)
        self._before, self._states = self._layout.state(before), None
        self._measure()
