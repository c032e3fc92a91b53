"""Gains: with which gains averaging with an integrator is stable.

**Question.** A controller has a proportional gain a and an integral gain b. With which gains does the disagreement
vanish?
**Design.** The parties start with random opinions, and none of them has a bias.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["gains"]

# no pair is exactly on the boundary, where the disagreement neither falls nor grows
_PROPORTIONAL = [round(0.032 + 0.055 * place, 3) for place in range(16)]
_INTEGRAL = [round(0.05 + 0.05 * place, 3) for place in range(16)]
_A, _B = "`controller.proportional`", "`controller.integral`"
_STABLE = f"{_B} < {_A} and 5 * (2 * {_A} - {_B}) < 4"

gains = Study(
    name="gains",
    question="For which controller gains is averaging with an integrator stable?",
    model="biased-averaging",
    factors={
        "controller": "integral",
        "controller.proportional": _PROPORTIONAL,
        "controller.integral": _INTEGRAL,
        "network": "petersen",
        "biased": 0,
        "allow_unstable": True,
        "max_steps": 300,
    },
    seed=1,
    record=(),
    figures=("stability-region",),
    answer=Answer(
        "It is stable if the integral gain is below the proportional gain, and the latter is not too large. At each "
        "step, a party corrects its opinion by two terms: the proportional gain (a) times its present differences "
        "from its neighbours, and the integral gain (b) times the sum of all past differences. The parties come to "
        "agree if 0 < b < a and 2a - b < 4/L. The number L tends to be higher if parties have more neighbours; it is "
        "the largest eigenvalue of the network's Laplacian matrix, here {eigenvalue}. The disagreement fell at every "
        "tested pair of gains inside this region, and grew at every pair outside it.",
        eigenvalue=cell("largest_eigenvalue", of_rows="greatest"),
        start=cell("initial_disagreement", of_rows="greatest"),
        inside=cell("final_disagreement", where=_STABLE, of_rows="greatest"),
        outside=cell("final_disagreement", where=f"not ({_STABLE})", of_rows="least"),
        holds="inside < start < outside and abs(eigenvalue - 5) < 1e-9",
    ),
    small=Small(
        factors={"controller.proportional": [0.1, 0.3, 0.6], "controller.integral": [0.05, 0.2, 0.5]}
    ),
    expected_cautions={
        "cut-runs": (
            "The study asks only whether the disagreement falls or grows, which it does slowly near the boundary."
        ),
    },
)
