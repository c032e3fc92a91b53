"""PPO from Stable-Baselines3 in the Gymnasium environment, against rivals that it has not met in training.

PPO has its default settings, except gamma=1, because the only reward comes at the end. PPO and the default tactic get
the same random domains, so their differences are paired. The intervals do not cover other seeds of the training.
"""

from collections.abc import Iterator
from importlib import import_module
from importlib.util import find_spec
from time import process_time
from typing import Any

import accord
import numpy as np
from accord.analysis.statistics.intervals import mean_interval
from accord.models import Negotiation
from accord.models.seeds import Seed

STEPS, EPISODES, SEED, DEADLINE = 40_960, 300, 9000, 10
POOL = ["time-dependent", "time-dependent(beta=2)", "micro"]
UNSEEN = [
    "tit-for-tat",
    "random",
    "time-dependent(beta=1)",
    "time-dependent(beta=0.05, trade_off=0.1)",
    "stubborn",
]


def measure() -> Iterator[str]:
    """Train PPO once, and yield its mean gain against each rival with a 95 % interval."""
    if not find_spec("stable_baselines3"):
        yield "Skipped, because stable-baselines3 is not installed"
        return
    import_module("torch").set_num_threads(1)
    env = accord.environment("negotiation", gymnasium=True, rivals=POOL, deadline=DEADLINE)
    start = process_time()
    learner = import_module("stable_baselines3").PPO("MlpPolicy", env, gamma=1, seed=1).learn(STEPS)
    yield f"Training: {learner.num_timesteps:,} steps in {process_time() - start:.0f} s"
    for rival in (*UNSEEN, *POOL):
        learned, default = _learned(learner, rival), _default(rival)
        yield (
            f"{rival}, {'in the pool' if rival in POOL else 'not met'}: PPO {_shown(learned)}, "
            f"default tactic {_shown(default)}, difference {_shown(learned - default)}"
        )


def _learned(learner: Any, rival: str) -> np.ndarray:
    """Return the gain of the learner in each episode."""
    env = accord.environment("negotiation", gymnasium=True, rivals=rival, deadline=DEADLINE)
    gains = []
    for episode in range(EPISODES):
        observation, _ = env.reset(seed=None if episode else SEED)
        ended = cut = False
        while not (ended or cut):
            observation, reward, ended, cut, _ = env.step(learner.predict(observation, deterministic=True)[0])
        gains.append(reward)
    return np.array(gains)


def _default(rival: str) -> np.ndarray:
    """Return the gain of the default tactic in the same episodes."""
    models = (Negotiation(rivals=rival, deadline=DEADLINE, rng=Seed(SEED, run)) for run in range(EPISODES))
    return np.array([model.run().gains()[0] for model in models])


def _shown(values: np.ndarray) -> str:
    low, high = mean_interval(values)
    return f"{values.mean():.3f} ({low:.3f} to {high:.3f})"
