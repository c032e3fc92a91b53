"""The work behind the rounds of `price-ledger`: the user's classes of agents, the fast paths, and the cautions.

A run is played in one of four ways. The last two give the same numbers as the first.

- `Rounds`: the agents of `agents.py` make their steps.
- `ServerRounds`: the user's servers make their steps.
- `ArrayRounds`: numpy or a compiled loop averages for all servers. Only `run` chooses this.
- `play_on_arrays`: compiled loops play all rounds at once. Only `run` chooses this.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from logging import getLogger
from math import nan

from ...agents.mechanisms.averaging import Averaging
from ...core.cautions import Caution, issue_caution
from ...core.errors import InputError
from ...core.notes import log_note_once
from ...core.parameters import is_of_accord
from ..dissemination.arrays.choice import are_arrays_worthwhile
from ..dissemination.arrays.playing import play_on_arrays
from ..dissemination.arrays.rounds import ArrayRounds
from ..dissemination.cautions import describe_failed_double
from ..dissemination.history import Ending, History
from ..dissemination.own_servers.rounds import ServerRounds
from ..dissemination.playing import can_use_array_rounds
from ..dissemination.rounds import Rounds
from ..dissemination.solving import solve_unsettled_ledgers
from ..dissemination.task import Task
from ..opinions.finality import has_own_steps
from ..records import Detail
from .agents import LedgerServer, LyingServer
from .base import LedgerModel
from .negotiation import (
    create_negotiators,
    describe_missing_deal,
    negotiate_deals,
    negotiate_without_model_agents,
    register_own_negotiators,
)
from .run_notes import describe_noisy_ending
from .setup import build_dissemination_task
from .stage import LedgerStage

__all__ = ["LedgerEngine"]

_BUILT_IN_SERVERS = (LedgerServer, LyingServer)
_LOGGER = getLogger("accord.models.catalogue.price_ledger")  # notes have the name of the model


@dataclass(slots=True)
class _OwnTurn:
    """The turn of a user's agent. The rounds prepare its inbox or its opinion, and then call it."""

    take_turn: Callable[[int], None]
    node: int

    def step(self) -> None:
        self.take_turn(self.node)


class LedgerEngine(LedgerModel):
    """The base class of `PriceLedger`, which carries out the stages of its rounds."""

    # The start ----------------------------------------------------------------------------------

    def _start_with_empty_ledgers(self) -> None:
        """Create the state before the first round, and prepare the user's agents."""
        self.prices = []
        self._sales = []
        self._has_turn = False
        self._may_skip_servers = False

        self.stage = LedgerStage(self) if self.scenario.has_own_agents else None
        if self.stage is not None:
            self._start_own_agents(self.stage)
        self._earlier_steps = []

    @cached_property
    def _task(self) -> Task:  # type: ignore[override]  # a cached property is writable
        """The task of the servers. Until the deals are closed, it has no prices, and most runs never read it."""
        return build_dissemination_task(self, [])

    def _start_own_agents(self, stage: LedgerStage) -> None:
        """Call the ``__init__`` of the user's agents. Servers need the price there, so the deals are closed now."""
        self._look()
        for negotiator in stage.negotiators.values():
            stage.initialise_agent(negotiator)
        if stage.followers or stage.liars:
            prices = self.rounds.task.prices
            for liar in stage.quoting:
                liar._opinion_of_accord = prices[0] if prices else nan
                stage.initialise_agent(liar)

    def _add_server(self, server_class: type[LedgerServer | LyingServer], node: int) -> None:
        """Create a built-in agent on a node, unless the user has given a class for it."""
        if self.stage is not None:
            own_agents = self.stage.liars if self._is_liar(node) else self.stage.followers
            if node in own_agents:
                self.register_agent(own_agents[node])
                return
        server_class(self, node)

    def _add_negotiators(self) -> None:
        """Create a seller and a buyer for each deal, unless the user has given a class for them."""
        if self.stage is not None and self.stage.negotiators:
            register_own_negotiators(self, self.stage.negotiators.values())
            return

        negotiators = create_negotiators(self)
        for seller, buyer, sale in zip(negotiators[::2], negotiators[1::2], self._sales, strict=False):
            if sale is not None:  # the fast path has closed the deal
                seller.sale = buyer.sale = sale._replace(buyer=buyer, seller=seller)

    # One round ----------------------------------------------------------------------------------

    def _close_deals(self) -> None:
        """Let the negotiators bargain, unless the user's agents needed the prices earlier, and open the ledgers."""
        rounds = self.rounds
        self._open_ledgers(rounds.task, rounds.history)

    def _open_ledgers(self, task: Task, history: History) -> None:
        """Hand the prices to the witnesses."""
        self._task = task
        self._history = history
        self.prices = list(task.prices)
        self.guesses = task.guesses
        if not self.prices and self.issues_warnings:
            issue_caution(describe_missing_deal(self.scenario.tactic))

    def _begin_round(self) -> Iterable[LedgerServer | LyingServer | _OwnTurn]:
        """Begin a round, and return the servers that act in it; none if arrays act for them."""
        rounds = self.rounds
        if isinstance(rounds, ArrayRounds):
            return ()
        self._has_turn = True
        turns = self._turns_of_own_servers
        return (turns.get(node) or self._find_server(rounds, node) for node in rounds.begin_round())

    @cached_property
    def _turns_of_own_servers(self) -> dict[int, _OwnTurn]:
        """The turn of each server that follows a class of the user, by node."""
        rounds = self.rounds
        if not isinstance(rounds, ServerRounds):
            return {}
        followers = (node for node in range(self.network.n) if node not in rounds.lies)
        return {node: _OwnTurn(rounds.follow_mechanism, node) for node in followers}

    def _find_server(self, rounds: Rounds, node: int) -> LedgerServer | LyingServer | _OwnTurn:
        """Return the built-in agent on a node, or else the turn of the user's traitor."""
        server = self._agent_of_node.get(node)
        if isinstance(server, _BUILT_IN_SERVERS):
            return server
        return _OwnTurn(rounds.take_turn, node)

    def check_turn(self) -> None:
        """Raise InputError if an agent is told to act outside a round, because it would then act twice."""
        if not self._has_turn:
            raise InputError(
                f"the agents of {type(self).__name__} act together, once in each round",
                "call model.step(), and step only agents of your own",
            )

    def get_rounds_in_turn(self) -> Rounds:
        """Return the rounds to a server that makes its step. Raises InputError outside a round."""
        self.check_turn()
        rounds = self.rounds
        assert isinstance(rounds, Rounds)  # array rounds give no turns
        return rounds

    def _audit_ledgers_and_deliver_messages(self) -> None:
        """End a round. `ArrayRounds` first act for all servers."""
        self._has_turn = False
        rounds = self.rounds
        if isinstance(rounds, ArrayRounds):
            rounds.play_round()
        else:
            rounds.end_round()
        if self.stage is not None:
            self._keep_reporters_of_calm(self.stage)

    def _stop_if_at_rest(self) -> None:
        """Stop the run if the ledgers no longer change. After the last round, issue the cautions."""
        has_deadline = self.stage is not None and self.stage.has_fixed_steps and bool(self.prices)
        self.running = has_deadline or self._history.ending is None
        if self.running and self.clock < self.scenario.max_steps:
            return

        if self.issues_warnings:
            for caution in self._describe_failed_double():
                issue_caution(caution)
        if self.stage is not None:
            self.stage.check_names()
        if has_deadline:
            self._history.ending = Ending.AT_REST
        self._solve_at_default_limit()
        if self.issues_warnings:
            for note in describe_noisy_ending(self.scenario, self._history):
                log_note_once(note, _LOGGER)

    def _solve_at_default_limit(self) -> None:
        """Solve for the state of rest if the default limit has cut a run of accord's own steps."""
        is_cut = self._history.ending is None and self._history.clock == self.scenario.max_steps
        if not is_cut or "max_steps" in self.scenario.model_fields_set or has_own_steps(type(self)):
            return
        if not (self._looked_at and self._has_changed_servers()):
            solve_unsettled_ledgers(self._task, self._history)

    def cautions_of_run(self) -> tuple[str, ...]:
        if self.clock and not self.prices:
            return (describe_missing_deal(self.scenario.tactic),)
        of_agents = () if self.stage is None else self.stage.cautions
        of_ending = describe_noisy_ending(self.scenario, self._history)
        return (*of_agents, *self._describe_failed_double(), *of_ending)

    def _describe_failed_double(self) -> list[Caution]:
        error = self._history.error_of_double
        return [describe_failed_double(self.scenario.mechanism, error)] if error else []

    # The choice among the four ways -------------------------------------------------------------

    @cached_property
    def rounds(self) -> Rounds | ArrayRounds:
        """The rounds of the servers. The negotiations take place when these are first needed."""
        if self._may_skip_servers and not (self._looked_at or self.has_own_code):
            self._sales = negotiate_without_model_agents(self)
        else:
            self._has_turn = True
            self._sales = negotiate_deals(self, self.negotiators)
            self._has_turn = False
        return self._create_rounds()

    def _create_rounds(self) -> Rounds | ArrayRounds:
        task = build_dissemination_task(self, [sale.price for sale in self._sales if sale])
        if self._may_skip_servers and can_use_array_rounds(task):
            return ArrayRounds(task, None if self.stage is None else self.stage.ask_traitors)
        if self.stage is None:
            return self._repeat_skipped_rounds(Rounds(task))
        if self.stage.followers:
            return ServerRounds(task, self.stage, self.scenario.max_steps, self.stage.ask_traitors)
        return Rounds(task, self.stage.ask_traitors)

    def _repeat_skipped_rounds(self, rounds: Rounds) -> Rounds:
        """Bring new rounds up to date after the compiled loops, which keep neither messages nor memories."""
        if self._history.clock:
            for _ in range(self._history.clock):
                rounds.play_round(rounds.take_turn)
            self._history = rounds.history
            self._solve_at_default_limit()
        return rounds

    def _try_fast_paths(self) -> None:
        """Play the whole run with compiled loops, or else allow `ArrayRounds`, if nobody would see a difference."""
        if self._can_use_arrays():
            unused_numbers = self.rng.bit_generator.state
            self._sales = negotiate_without_model_agents(self)
            task = build_dissemination_task(self, [sale.price for sale in self._sales if sale])
            history = play_on_arrays(task, self.scenario.max_steps)
            if history is None:  # `rounds` negotiates again, and must reach the same prices
                self.rng.bit_generator.state = unused_numbers
            else:
                self._open_ledgers(task, history)
                self._end_run_at_step(history.clock)
                self._solve_at_default_limit()

        if self._can_skip_servers():
            self._may_skip_servers = True
            if "rounds" in vars(self):  # the user's traitors have already needed the prices
                self.rounds = self._create_rounds()
            if self.stage is None and not self.has_own_code and Detail.TRAJECTORIES not in self.record:
                self._play_array_rounds()

    def _play_array_rounds(self) -> None:
        """Play the whole run without the model's steps, if `ArrayRounds` act for the servers."""
        rounds = self.rounds
        if not isinstance(rounds, ArrayRounds):
            return
        self._close_deals()
        try:
            rounds.play_until_end(self.scenario.max_steps)
        finally:
            self._end_run_at_step(rounds.history.clock)
            self.running = True  # the user can interrupt the run, and then read or continue it
        self._stop_if_at_rest()
        self.running = False

    def _can_skip_servers(self) -> bool:
        """Return whether the servers average by accord's own steps, so that `ArrayRounds` may act for them."""
        is_new = self.clock == 0 and self.running
        if not (is_new and self.can_skip_steps and isinstance(self.scenario.mechanism, Averaging)):
            return False
        if self.stage is None:
            return not self._looked_at
        return not (self.stage.followers or self._has_changed_servers())

    def _has_changed_servers(self) -> bool:
        """Return whether the user has given a built-in server another class or another step."""
        built_in = [agent for agent in self.agents if isinstance(agent, _BUILT_IN_SERVERS)]
        has_new_step = any("step" in vars(server) for server in built_in)
        has_new_class = not all(map(is_of_accord, {type(server) for server in built_in}))
        return has_new_step or has_new_class

    def _can_use_arrays(self) -> bool:
        """Return whether nothing needs the single steps. Agents that exist already may have been changed."""
        is_untouched = self.clock == 0 and not self._looked_at
        if not (is_untouched and self.running and self.can_skip_steps) or Detail.TRAJECTORIES in self.record:
            return False
        scenario = self.scenario
        return scenario.has_fast_path and are_arrays_worthwhile(
            scenario.mechanism, self.network, len(self.witness_nodes), scenario.pairs
        )
