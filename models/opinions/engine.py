"""The array engine: it updates the opinions of many runs at once, with one rule and one conduct of traitors.

**State.** The opinions of all parties in all runs are one array, whose arrangement `Layout` explains. A traitor's entry
is its true opinion. Its lies are kept apart as quotes, with one quote for each honest listener.

**One step.** All runs make a step together:

1. If the network is dynamic, its links change.
2. The conduct chooses the traitors' quotes. NaN means silence. `PendingFaults` notes which quotes are still true.
3. `Replacements` lists what listeners hear instead of a current opinion: a quote, or an old opinion on a link with a
   delay. These numbers are called `said`.
4. The rule computes the next state. If parties hear all their neighbours, `Averages` applies a linear rule, and
   `AllNeighbours` any other. If they hear random neighbours, `RandomContacts` applies it.
5. `Statistics` measures the honest opinions. `Batch` uses the results to decide which runs are over.

If the next opinions depend only on the current ones, `leap` makes several steps at once, and computes the statistics of
all of them together. Long runs of few parties are then much faster. With numba, compiled loops make these steps.
If the traitors react to the opinions, a leap makes its steps one by one, but still saves time by noting and judging
them together.

**Invariants.** The results of a run are the same to the last bit, whichever other runs are in the array. To ensure
this, each run has its own random numbers, and sums use an order that does not depend on the width of the array.

A new rule is one file in `agents/opinions/rules`, and needs no change here. A new way to meet belongs in `Meetings`.

In the shapes of arrays, n counts the nodes of a run, R the runs, and s the steps of the latest `step` or `leap`.
"""

from collections.abc import Callable, Sequence
from functools import partial

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct, QuotePattern, View
from ...agents.conducts._honest_quotes import ask_for_quotes
from ...agents.conducts.drift import Drift
from ...agents.conducts.random import Random
from ...agents.opinions.rules import Contact, Rule
from ...core.array_types import Flags, Indices, Values
from ...core.compiled import is_worthwhile
from ...core.loop_cache import Loops
from ...core.parameters import has_own_code
from ..networks.routes import is_complete
from .all_neighbours import AllNeighbours
from .averages import Averages
from .layout import Layout
from .odds import Odds
from .pending_faults import PendingFaults
from .random_contacts import RandomContacts
from .replacements import Replacements
from .setup import Setting, change_links
from .statistics import Lies, Statistics
from .transit import Transit
lazy from .loops import greatest_changes

__all__ = ["Lies", "Opinions", "Setting"]


_STEP_OVERHEAD = 300  # microseconds for numpy's calls in a step, in addition to about one for each party
# Numbers of links that a compiled loop handles in the time of the other work in a leap, and of one call of a conduct
_LINKS_PER_LEAP = 100_000
_LINKS_PER_ASKING = 5_000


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
    last_steps_with_new_lie : (R,) or None
        The latest step in which a lie began or changed; 0 if there was none. The quotes of a truthful traitor are not
        lies. None for a language model, because each further step of its run would need more calls.
    quotes : (k,)
        The opinions that traitors quoted in the last step, with one entry for each pair of a traitor and an honest
        neighbour. The arrays `speakers`, `listeners` and `runs` describe the pairs. `honest_quotes` contains the
        traitors' own opinions at that time.
    transit : Transit or None
        The mass on its way, for rules with the contact "push" on links with delays.
    """

    measures: Values
    last_steps_with_new_lie: Indices | None = None
    _initial_replaced: Replacements | None = None  # on the initial links, if these change

    def __init__(
        self,
        settings: Sequence[Setting],
        rule: Rule,
        conduct: Conduct,
        *,
        joined: bool = False,
    ) -> None:
        self._settings = list(settings)
        self._rule = rule
        self._conduct = conduct.under(str(rule)) if conduct.needs_briefing else conduct
        self._quote_pattern = self._conduct._find_quote_pattern()
        self.is_joined = joined
        self._needs = rule.needs()

        networks = [setting.network for setting in settings]
        delays = [0 if network.delays is None else int(network.delays.max(initial=0)) for network in networks]
        self._longest_delays: Indices = np.array(delays)  # by run
        self.longest_delay = max(delays)
        self.is_changing = any(network.changes is not None for network in networks)

        self._openings = np.stack([setting.opinions for setting in settings], axis=1)
        self._past = [self._openings] * self.longest_delay  # earlier opinions, oldest first
        self.transit: Transit | None = None
        if rule.contact is Contact.PUSH and self.longest_delay:
            self.transit = Transit(self.longest_delay, *self._openings.shape)
        self.faults = PendingFaults(self._openings.shape, has_own_code=has_own_code(conduct))
        self._is_compiled = False  # whether to use compiled loops
        self._arrange_runs(self._openings.copy())
        if self.is_changing and len(self.runs):
            self._initial_replaced = self._replaced
        self._before = self._state  # the state before the last step
        self._states: Values | None = None  # all states from the first to the last step of `leap`
        self._changing_lies: Lies | None = None  # the lies of the latest leap, unless its quotes were fixed

        self.quotes = self.honest_quotes = np.full(len(self.runs), np.nan)
        self.restless = np.zeros((1, len(settings)), dtype=bool)
        if not conduct.needs_briefing:
            self.last_steps_with_new_lie = np.zeros(len(settings), dtype=np.intp)
        self._update_statistics()
        self._hull_low, self._hull_high = self.low, self.high  # the range of the initial honest opinions

    def _arrange_runs(self, now: Values, mass: Values | None = None) -> None:
        """Arrange the runs in the state, and prepare the updates of their opinions.

        `mass` is the mass of each party, (n, R), for rules with the contact "push".
        """
        settings = self._settings
        self._layout = Layout([setting.network for setting in settings])
        self._state = self._layout.state(now)

        self.honest = np.ones(now.shape, dtype=np.bool_)
        for run, setting in enumerate(settings):
            self.honest[setting.traitors, run] = False
        self._statistics = Statistics(self._layout, self.honest)

        self._replaced = self._list_replacements(self._layout)
        self.runs = self._replaced.runs
        self.speakers = self._replaced.speakers
        self.listeners = self._replaced.listeners
        self._quotes_per_run: list[int] = np.bincount(self.runs, minlength=len(settings)).tolist()

        self._generators = [setting.chance for setting in settings if setting.chance is not None]
        self._prepare_updates(mass)

    def _list_replacements(self, layout: Layout) -> Replacements:
        traitors = [setting.traitors for setting in self._settings]
        return Replacements(layout, traitors, self.honest, has_chains=self._rule.contact is Contact.CHAIN)

    def _prepare_updates(self, mass: Values | None) -> None:
        """Create the objects that apply the rule to the state."""
        settings, rule, layout, replaced = self._settings, self._rule, self._layout, self._replaced
        self._complete: list[int] = []  # the runs with a fast form of the rule
        has_fast_form = type(rule).on_complete_network is not Rule.on_complete_network
        if has_fast_form and self.honest.all():
            undelayed = np.flatnonzero(self._longest_delays == 0).tolist()
            self._complete = [run for run in undelayed if is_complete(settings[run].network)]

        self._averages: Averages | None = None
        self._neighbours: AllNeighbours | None = None
        matrices = [setting.matrix for setting in settings]
        if rule.contact is Contact.ALL and rule.is_linear:
            self._averages = Averages(layout, matrices, replaced)
        elif rule.contact is Contact.ALL:
            self._neighbours = AllNeighbours(rule, layout, matrices, replaced, self._complete, self.is_joined)

        # a random rule that hears all neighbours needs the contacts too, but only for `are_absorbed`
        self._contacts: RandomContacts | None = None
        if rule.is_random():
            honest = layout.state(self.honest).ravel()
            mass = None if mass is None else layout.state(mass).ravel()
            has_odds = rule.uses_weights and rule.contact is not Contact.ALL
            odds = Odds.of(settings, layout) if has_odds else None
            self._contacts = RandomContacts(
                rule,
                layout,
                honest,
                replaced.said_by,
                replaced.said_to,
                mass,
                odds,
                transit=self.transit,
                delays=replaced.delays,
                joined=self.is_joined,
            )

    @property
    def now(self) -> Values:
        """The current opinions, (n, R), as a writable view."""
        return self._layout.by_run(self._state)

    @property
    def conduct(self) -> Conduct:
        """The conduct of the traitors."""
        return self._conduct

    @property
    def present(self) -> Setting:
        """The setting of the first run, with the links and the weights of the latest step."""
        return self._settings[0]

    def get_setting(self, run: int) -> Setting:
        """Return the setting of a run, with the links and the weights of the latest step."""
        return self._settings[run]

    def list_audible_opinions(self, run: int) -> Values:
        """Return the earlier opinions of a run that can still arrive, and then the current ones, (delay + 1, n)."""
        oldest = len(self._past) - self._longest_delays[run]
        return np.stack([opinions[:, run] for opinions in (*self._past[oldest:], self.now)])

    # A step ---------------------------------------------------------------------------------------

    def step(self, clock: int) -> None:
        """Make one step. `clock` is the number of the step, counted from 1."""
        if self.is_changing:
            self._change_links()
        self._update_quotes(clock)
        said = self._list_said_opinions()

        before = self._state
        self._is_compiled = is_worthwhile(before.size + _STEP_OVERHEAD, Loops.OPINIONS)
        self._state = self._compute_next_state(before, said, self._before)
        self._before = before
        self._states = None

        if self._past:
            self._past = [*self._past[1:], self._layout.by_run(before).copy()]
        self._update_statistics()

    def _list_said_opinions(self) -> Values:
        return self._replaced.opinions(self.quotes, self._past, self.mark_true_quotes())

    def mark_true_quotes(self) -> Flags:
        """Return whether each of the latest quotes comes from a traitor whose fault has not begun, (k,)."""
        return self.faults.mark_true_quotes(self._replaced)

    def _compute_next_state(self, before: Values, said: Values, earlier: Values) -> Values:
        """Return the next state, given the present one, the replaced opinions, and the state one step earlier."""
        if self._averages is not None:
            return self._averages.step(before, said)

        if self._neighbours is not None:
            extras = self._collect_extras(earlier)
            if "luck" in self._needs:
                luck = [generator.random(self._layout.n) for generator in self._generators]  # by run
                extras["luck"] = self._layout.state(np.stack(luck, axis=1))
            return self._neighbours.step(before, said, extras, is_compiled=self._is_compiled)

        assert self._contacts is not None
        extras = self._collect_flat_extras(earlier)
        is_true = self.mark_true_quotes()
        after = self._contacts.step(
            before.reshape(-1), self._generators, said, extras, is_compiled=self._is_compiled, is_true=is_true
        )
        return after.reshape(before.shape)

    @property
    def memories(self) -> Indices:
        """Number of earlier states that the next opinions of each run depend on, besides the current one, (R,)."""
        return self._longest_delays + 1 if "previous" in self._needs else self._longest_delays

    @property
    def memory(self) -> int:
        """The longest memory of any run."""
        return int(self.memories.max())

    @property
    def can_leap(self) -> bool:
        """Whether the next opinions depend only on the current ones and the clock, so that `leap` is possible."""
        if self._rule.contact is not Contact.ALL or self._needs or self._complete:
            return False
        if self.is_changing or self.longest_delay or self.faults.is_any_pending:
            return False
        return self.has_fixed_quotes or self._quote_pattern is QuotePattern.MEMORYLESS

    @property
    def has_fixed_quotes(self) -> bool:
        """Whether each listener hears the same quotes in every step of a leap."""
        return self._quote_pattern is QuotePattern.FIXED or not len(self.runs)

    @property
    def step_size(self) -> int:
        """Number of opinions that a leap keeps for each step, or of quotes if these are more."""
        if self._conduct.is_constant:  # such a traitor usually has one quote for all its listeners
            return self._state.size
        return max(self._state.size, len(self.quotes))

    def count_cheap_steps(self) -> int:
        """Return how many steps of a leap take about as long as its start and its judgement."""
        updates = self._averages or self._neighbours
        if not (self._is_compiled and updates is not None and updates.has_loop):
            return 0
        links = self._layout.count_links_of_all_runs()
        calls = 0 if self.has_fixed_quotes or self._has_planned_quotes else _LINKS_PER_ASKING
        return _LINKS_PER_LEAP // (self._state.size + links + calls)

    def leap(self, clock: int, steps: int) -> None:
        """Make several steps, with the same results as `step`. `clock` is the number of the first one."""
        with np.errstate(over="ignore", invalid="ignore"):  # some runs diverge before the last step
            if self.has_fixed_quotes:
                self._leap_with_fixed_quotes(clock, steps)
            else:
                self._leap_with_changing_quotes(clock, steps)

    def forget_leap(self, final_measures: Values) -> None:
        """After the end of all runs, free the states of the last leap, which can have gone beyond this end."""
        self._state, self._before, self._states = self._state.copy(), self._before.copy(), None
        self.measures = final_measures[:, None]
        self.low, self.high, self.mean, self.disagreement = final_measures

    def _leap_with_fixed_quotes(self, clock: int, steps: int) -> None:
        """Ask the traitors once, and then compute all states and their statistics together."""
        self._update_quotes(clock)
        self._changing_lies = None
        self.restless = np.concatenate([self.restless, np.zeros((steps - 1, self._layout.runs), dtype=bool)])

        states = np.empty((steps + 1, *self._state.shape))
        states[0] = self._state
        self._is_compiled = is_worthwhile(steps * (self._state.size + _STEP_OVERHEAD), Loops.OPINIONS)
        self._fill_states(states)
        self._states = states
        self._before = states[-2]
        self._state = states[-1]
        self.honest_quotes = states[-2].reshape(-1)[self._replaced.said_by]
        self._update_statistics()

    def _leap_with_changing_quotes(self, clock: int, steps: int) -> None:
        """Compute the quotes and the states of several steps, and then note all lies together."""
        states = np.empty((steps + 1, *self._state.shape))
        states[0] = self._state
        quotes = np.empty((steps + 1, len(self.runs)))  # beginning with those of the step before the leap
        quotes[0] = self.quotes

        self._is_compiled = is_worthwhile(steps * (self._state.size + _STEP_OVERHEAD), Loops.OPINIONS)
        if self._has_planned_quotes:
            self._play_planned_quotes(clock, quotes[1:], states)
        else:
            self._play_reacting_quotes(clock, quotes[1:], states)
        self._states = states
        self._before = states[-2]
        self._state = states[-1]

        own = states[:-1].reshape(steps, -1)[:, self._replaced.said_by]
        self.quotes, self.honest_quotes = quotes[-1], own[-1]
        self._note_changed_quotes(clock, quotes[:-1], quotes[1:])
        lied, sizes = self._statistics.lies(quotes[1:], own, self.runs)
        self._changing_lies = Lies(lied, sizes, self._replaced.count_by_run(np.isnan(quotes[1:])))

    @property
    def _has_planned_quotes(self) -> bool:
        """Whether the quotes depend only on the initial opinions, the step and chance."""
        return type(self._conduct) in (Drift, Random)

    def _play_planned_quotes(self, clock: int, quotes: Values, states: Values) -> None:
        """Fill the quotes and the states of a leap. The conduct quotes for all steps at once, by broadcasting."""
        steps = np.arange(clock, clock + len(quotes))[:, None]
        quotes[:] = self._conduct.quote(self._build_view(steps))
        fill = self._choose_way_to_fill_states()
        fill(quotes, states)
        self._states = states
        self._update_statistics()

    def _play_reacting_quotes(self, clock: int, quotes: Values, states: Values) -> None:
        """Fill the quotes and the states of a leap step by step, so that the traitors can react to each."""
        measures = np.empty((len(self.measures), len(quotes), self._layout.runs))
        fill = self._choose_way_to_fill_states()
        for step in range(len(quotes)):
            quotes[step], _ = self._ask_for_quotes(self._build_view(clock + step))
            self._states = states[step : step + 2]
            fill(quotes[step : step + 1], self._states)
            self._state = states[step + 1]
            self._update_statistics()
            measures[:, step] = self.measures[:, 0]
        self.measures = measures

    def _fill_states(self, states: Values) -> None:
        """Compute the states after the first one, with the present quotes."""
        fill = self._choose_way_to_fill_states()
        fill(np.atleast_2d(self.quotes), states)

    def _choose_way_to_fill_states(self) -> Callable[[Values, Values], None]:
        """Return a function that takes rows of quotes and some states, and computes the states after the first."""
        updates = self._averages or self._neighbours
        assert updates is not None
        if self._is_compiled and updates.has_loop:
            return updates.bind_loop()
        return partial(_fill_states_with_numpy, updates)

    def _update_quotes(self, clock: int) -> None:
        """Let the traitors quote opinions, and note the runs in which a quote has changed."""
        self.restless = np.zeros((1, self._layout.runs), dtype=bool)
        if not len(self.runs):
            return

        view = self._build_view(clock)
        previous = self.quotes
        self.honest_quotes = view.own
        self.quotes, is_passed_on = self._ask_for_quotes(view)
        if not self.has_fixed_quotes:
            self.faults.note_quotes(self._replaced, self.quotes, is_passed_on, self._state, self._openings)
        self._note_changed_quotes(clock, np.atleast_2d(previous), self.quotes)

    def _note_changed_quotes(self, clock: int, previous: Values, quotes: Values) -> None:
        """Note the runs in which a quote has changed. `previous` has a row for each step from `clock` on."""
        stays_silent = np.isnan(previous) & np.isnan(quotes)  # NaN differs from itself
        has_changed = (quotes != previous) & ~stays_silent
        self.restless = self._replaced.count_by_run(has_changed) > 0
        if self.last_steps_with_new_lie is None:
            return

        has_new_lie = self.restless
        if self.faults.is_any_pending:
            is_new_lie = has_changed & ~self.mark_true_quotes()
            has_new_lie = self._replaced.count_by_run(is_new_lie) > 0
        steps, runs = has_new_lie.nonzero()
        np.maximum.at(self.last_steps_with_new_lie, runs, clock + steps)

    def _ask_for_quotes(self, view: View) -> tuple[Values, Flags]:
        return ask_for_quotes(self._conduct, self.speakers, view, self.runs)

    def _change_links(self) -> None:
        """Let the links of each run change, and compute their weights."""
        now = self.now.copy()
        before = self._layout.by_run(self._before)
        mass = self.mass

        self._settings = change_links(self._settings, now, joined=self.is_joined)
        self._arrange_runs(now, mass)
        if self._initial_replaced is not None:
            self._replaced.restore_turns(self._initial_replaced)
        self._before = self._layout.state(before)
        self._states = None
        self.quotes = self.honest_quotes = np.full(len(self.runs), np.nan)

    def _collect_extras(self, earlier: Values) -> dict[str, Values]:
        """Return those of the further arguments `first`, `previous` and `node` that the rule needs.

        They are arranged like the state. `earlier` is the state one step before the present one.
        """
        layout = self._layout
        extras: dict[str, Values] = {}
        if "first" in self._needs:
            extras["first"] = layout.state(self._openings)
        if "previous" in self._needs:
            extras["previous"] = earlier
        if "node" in self._needs:
            extras["node"] = layout.state(np.tile(np.arange(layout.n)[:, None], layout.runs))
        return extras

    def _collect_flat_extras(self, earlier: Values) -> dict[str, Values]:
        """Return the further arguments of the rule, with one entry for each party."""
        return {name: values.reshape(-1) for name, values in self._collect_extras(earlier).items()}

    def _build_view(self, clock: int | Indices) -> View:
        """Return what the traitors know when they choose their quotes, with one entry for each quote.

        If `clock` is a column of several steps, the luck has a row for each.
        """
        rows = () if isinstance(clock, int) else np.shape(clock)[:1]
        luck = []
        if self._conduct.needs_luck:
            for setting, quotes in zip(self._settings, self._quotes_per_run, strict=True):
                luck.append(setting.luck.random((*rows, quotes)))

        # the quotes come first among the replacements, before the delayed opinions
        flat, runs = self._state.reshape(-1), self.runs
        return View(
            step=clock,  # type: ignore[arg-type]  # only conducts that broadcast get a column
            own=flat[self._replaced.said_by[: len(runs)]],
            opening=self._openings[self.speakers, runs],
            listener=flat[self._replaced.said_to[: len(runs)]],
            low=self._hull_low[runs],
            high=self._hull_high[runs],
            honest_low=self.low[runs],
            honest_high=self.high[runs],
            honest_mean=self.mean[runs],
            turn=self._replaced.turn,
            luck=np.concatenate(luck, axis=-1) if luck else np.zeros(len(runs)),
        )

    # Statistics -----------------------------------------------------------------------------------

    def _update_statistics(self) -> None:
        """Compute the statistics of the last steps."""
        states = self._state[None] if self._states is None else self._states[1:]
        self.measures = self._statistics.of(states, is_compiled=self._is_compiled)
        self.low, self.high, self.mean, self.disagreement = self.measures[:, -1]

    def measure_moves(self, steps: Indices, runs: Indices) -> Values:
        """Return the greatest change of an honest opinion in each of the given steps and runs, (k,).

        `steps` are indices of the last steps, as in `measures`.
        """
        if self._states is None:
            changes = self.get_last_changes()[:, runs]
        elif self._is_compiled:
            found = np.empty(len(steps))
            steps = np.ascontiguousarray(steps)  # numba would compile the loop again for an array with gaps
            greatest_changes(self._states, self.honest, self._layout.n, steps, runs, found)
            return found
        else:
            states = self._layout.each_by_run(self._states)
            changes = (states[steps + 1, :, runs] - states[steps, :, runs]).T
        return self._statistics.greatest(changes, runs)

    def get_last_changes(self) -> Values:
        """Return how the opinions of all parties have changed in the latest step, (n, R)."""
        return self._layout.by_run(self._state - self._before)

    def predict_changes(self) -> Values | None:
        """Return the changes in the next step if no lie changes, (n, R); None if the rule cannot be tried."""
        if self._rule.is_random() or not self._rule.takes_arrays:
            return None
        said = self._list_said_opinions().copy()
        (true,) = np.nonzero(self.mark_true_quotes())
        said[true] = self.now[self.speakers[true], self.runs[true]]
        return self._layout.by_run(self._compute_next_state(self._state, said, self._before) - self._state)

    def mark_runs_moved_by(self, lie: float) -> Flags:
        """Return for each run whether honest parties that agree on 0 would move if all traitors told this lie, (R,)."""
        agreed = np.zeros_like(self._state)
        said = np.zeros_like(self._list_said_opinions())
        said[: len(self.quotes)] = lie
        after = self._layout.by_run(self._compute_next_state(agreed, said, agreed))
        is_moved: Flags = ((after != 0) & self.honest).any(axis=0)
        return is_moved

    def mark_runs_sensitive_to(self, lie: float) -> Flags:
        """Return for each run whether the size of a lie just beyond the honest opinions matters now, (R,).

        Unlike `mark_runs_moved_by`, this also suits a rule that depends on the level of the opinions.
        """
        edges = (self.high if lie > 0 else self.low)[self.runs]
        outcomes = []
        for distance in (lie, 2 * lie):
            said = self._list_said_opinions().copy()
            said[: len(self.quotes)] = edges + distance
            outcomes.append(
                self._layout.by_run(self._compute_next_state(self._state, said, self._state)).copy()
            )
        is_sensitive: Flags = ((outcomes[0] != outcomes[1]) & self.honest).any(axis=0)
        return is_sensitive

    def get_opinions_after(self, step: int, run: int) -> Values:
        """Return the opinions in a run after one of the last steps, (n,)."""
        if self._states is None:
            return self.now[:, run]
        return self._layout.each_by_run(self._states)[step + 1, :, run]

    def measure_lies(self) -> Lies:
        """Compare the traitors' quotes in the last steps with their own opinions."""
        _, steps, runs = self.measures.shape
        if not len(self.runs):
            sizes = np.zeros((steps, runs))
            return Lies(sizes.astype(np.bool_), sizes, sizes.astype(np.int64))

        if self._states is None:
            lied, sizes = self._statistics.lies(self.quotes, self.honest_quotes[None], self.runs)
            return Lies(lied, sizes, self._silent[None])
        if self._changing_lies is not None:
            return self._changing_lies

        # the quotes of this leap were fixed, but the traitors' own opinions moved
        speakers, quotes = self._replaced.said_by[: len(self.runs)], self.quotes
        is_new = np.ones(len(quotes), dtype=np.bool_)  # a traitor usually says the same to all listeners
        is_new[1:] = (speakers[1:] != speakers[:-1]) | (quotes[1:] != quotes[:-1])
        own = self._states[:-1].reshape(steps, -1)[:, speakers[is_new]]
        lied, sizes = self._statistics.lies(quotes[is_new], own, self.runs[is_new])
        return Lies(lied, sizes, np.broadcast_to(self._silent, lied.shape))

    @property
    def _silent(self) -> NDArray[np.int64]:
        """Number of listeners in each run to which a traitor said nothing in the last step, (R,)."""
        silent: NDArray[np.int64] = self._replaced.count_by_run(np.isnan(self.quotes)[None])[0]
        return silent

    @property
    def sent(self) -> NDArray[np.int64]:
        """Number of opinions that honest parties sent or received in the last step, (R,).

        It is counted only if parties hear random neighbours or if links change. Otherwise, it is 0.
        """
        if self._contacts is not None and self._rule.contact is not Contact.ALL:
            return self._contacts.sent
        if not self.is_changing:
            return np.zeros(self._layout.runs, dtype=np.int64)
        links = np.array([setting.links_of_honest for setting in self._settings], dtype=np.int64)
        return links - self._silent

    @property
    def mass(self) -> Values | None:
        """The mass of each party, (n, R), for rules with the contact "push"; otherwise None."""
        mass = None if self._contacts is None else self._contacts.mass
        return None if mass is None else self._layout.by_run(mass.reshape(self._state.shape))

    def are_absorbed(self, runs: Indices, limit: float) -> Flags:
        """Return for each of the given runs whether no random contact can change an opinion by more than `limit`."""
        if self._contacts is None:
            return np.ones(len(runs), dtype=np.bool_)
        extras = self._collect_flat_extras(self._before)
        said = self._list_said_opinions()
        return self._contacts.are_absorbed(self._state.reshape(-1), runs, limit, said, extras)

    def keep_runs(self, runs: Indices) -> None:
        """Remove all runs except the given ones."""
        now = self.now[:, runs]
        before = self._layout.by_run(self._before)[:, runs]
        mass = None if self.mass is None else self.mass[:, runs]

        is_kept = np.isin(self.runs, runs)
        self.quotes = self.quotes[is_kept]
        self.honest_quotes = self.honest_quotes[is_kept]
        self.restless = self.restless[-1:, runs]
        if self.last_steps_with_new_lie is not None:
            self.last_steps_with_new_lie = self.last_steps_with_new_lie[runs]

        self._settings = [self._settings[run] for run in runs]
        self._past = [opinions[:, runs] for opinions in self._past]
        self._openings = self._openings[:, runs]
        self._hull_low = self._hull_low[runs]
        self._hull_high = self._hull_high[runs]
        self._longest_delays = self._longest_delays[runs]
        self.faults.keep_runs(runs)
        if self.transit is not None:
            self.transit.keep_runs(runs)

        self._arrange_runs(now, mass)
        if self._initial_replaced is not None:
            networks = [setting.network.initial or setting.network for setting in self._settings]
            self._initial_replaced = self._list_replacements(Layout(networks))
            self._replaced.restore_turns(self._initial_replaced)
        self._before = self._layout.state(before)
        self._states = None
        self._update_statistics()


def _fill_states_with_numpy(updates: Averages | AllNeighbours, said: Values, states: Values) -> None:
    """Compute the states after the first one. `said` has one row for each step, or one for all of them."""
    is_fixed = len(said) == 1  # runs then often end in a cycle of one or two states
    for step in range(1, len(states)):
        if is_fixed and step > 2 and np.array_equal(states[step - 1], states[step - 3]):
            cycle = states[step - 2 : step]
            states[step:] = cycle[np.arange(len(states) - step) % 2]
            break
        states[step] = updates.step(states[step - 1], said[0 if is_fixed else step - 1])
