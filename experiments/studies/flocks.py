"""Flocks: how noise and traitors destroy the common direction of a swarm.

**Question.** Robots move in the mean direction of their neighbours (the Vicsek model). Noise and traitors disturb this
direction. When does the flock lose it?
**Design.** The greatest noise gives an almost random direction in each step. Traitors always keep their first direction
(`stubborn`), or move randomly (`random`).
"""

from ..study import Answer, Small, Study, cell

__all__ = ["flocks"]

flocks = Study(
    name="flocks",
    question="How much noise, and how many traitors, does the common direction of a flock survive?",
    model="swarm",
    factors={
        "behaviour": "vicsek",
        "robots": 100,
        "noise": [0, 1, 2, 3, 4, 5, 6],
        "traitors": [0, 5, 20],
        "conduct": ["stubborn", "random"],
        "max_steps": 300,
    },
    replicates=5,
    seed=1,
    record=(),
    measures=("flock-order",),
    figures=("flock-order",),
    answer=Answer(
        "The flock keeps a common direction (an order above 0.5) at a noise of {survived} radians, but loses it at "
        "{lost}, the next level tested. Uncoordinated traitors disturb the alignment less: without noise, the "
        "order stays at {order:.2f} or more with up to {traitors} of them, but they can still turn the flock.",
        survived=cell("noise", traitors=0, where="order > 0.5", of_rows="greatest"),
        lost=cell("noise", traitors=0, where="order <= 0.5", of_rows="least"),
        order=cell("order", noise=0, of_rows="least"),
        traitors=cell("traitors", of_rows="greatest"),
        holds="survived < lost and order > 0.5",
    ),
    small=Small(
        factors={
            "noise": [0, 2, 6],
            "traitors": [0, 5],
            "conduct": "stubborn",
            "robots": 30,
            "max_steps": 60,
        },
        replicates=2,
    ),
)
