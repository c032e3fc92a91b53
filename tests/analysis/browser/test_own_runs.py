"""The page runs no copy of a user's model, and its threads do not share the global generators."""

import random
import time
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import accord
from accord.analysis.browser import Address, Playback
from accord.analysis.browser.length import Length, find_length
from accord.experiments.user_code.loading import load_model
from accord.models.seeds import GlobalNumbers, make_threads_take_turns


def draw_slowly():
    time.sleep(0.002)  # lets another thread run
    return random.random()  # noqa: S311


class Lottery(accord.Society):
    def step(self):
        for agent in self.at:
            agent.gain += draw_slowly()
        self.running = self.steps < 4


def open_lottery(seed):
    return Playback(load_model(Lottery), Address("lottery", {"network": "ring(n=4)", "max_steps": "9"}, seed))


def test_the_end_is_unknown_until_the_run_reaches_it():
    playback = open_lottery(1)
    assert find_length(playback, Event()) == Length(9, is_guess=True)
    playback.go(9)
    playback.go(1)
    assert find_length(playback, Event()) == Length(4)


def test_two_tabs_have_the_results_of_single_runs():
    def play(playback):
        playback.go(9)
        return [agent.gain for agent in playback.model.mesa_model.at]

    alone = [play(open_lottery(seed)) for seed in (1, 2)]
    with ThreadPoolExecutor(2) as tabs:
        assert [*tabs.map(play, [open_lottery(1), open_lottery(2)])] == alone


def test_all_threads_of_a_server_take_turns():
    def draw_numbers(seed):
        with GlobalNumbers(seed):
            return [draw_slowly() for _ in range(9)]

    alone = [draw_numbers(1), draw_numbers(2)]
    with make_threads_take_turns(), ThreadPoolExecutor(2) as tabs:
        assert [*tabs.map(draw_numbers, (1, 2))] == alone
