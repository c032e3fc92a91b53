"""The Byzantine threshold: how many traitors n parties can tolerate.

**Question.** For each protocol, there is a proof that it tolerates f traitors if the number n of parties reaches a
certain bound. Does the protocol then tolerate all behaviours and positions of the traitors? Does it fail with one party
fewer?
**Design.** The study runs all protocols of the model `generals` that tolerate lies, except ratification, which the
study `treaty` covers. At least two parties are honest. The protocol is configured for the actual number of traitors,
even if n is below the proven bound. The positions of the traitors matter, because party 0 is the sender of a broadcast,
and in protocols with kings, parties 0 to f are the kings, one after another. The placement first(after=1) leaves party
0 honest. Without traitors, conduct and placement have no effect, so these runs use only one of each. In a broadcast,
`equivocating` and `colluding` lie only through the sender, so they do not run with placements that never include it.
The replicates differ in inputs, coin flips and random positions.
Two protocols have restrictions. With four or five traitors, the protocol oral-messages sends up to 891,000 messages in
a run. These runs use only conducts that can be simulated on arrays, which is faster. Below its bound, Ben-Or's protocol
may never end, so these runs stop after 30 steps.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["byzantine_threshold"]

# below the bound, no protocol may solve all runs; within it, only Ben-Or's coins may delay a run beyond the limit
_SURPRISING = (
    "nodes < least and solved == 1 or nodes >= least and solved < 1 and protocol != 'ben-or-byzantine'"
)

byzantine_threshold = Study(
    name="byzantine-threshold",
    question="How many traitors can n parties tolerate?",
    answer=Answer(
        "Fewer than a third without signatures, and all but two in a signed broadcast. Against 2 traitors, it took "
        "{oral:.0f} parties for every run to succeed with oral messages, but only {signed:.0f} with the signatures of "
        "Dolev-Strong. Some protocols tolerate fewer: phase king needed {king:.0f} parties against 1 traitor.",
        oral=cell("solved_from", protocol="oral-messages", traitors=2, nodes=7),
        signed=cell("solved_from", protocol="dolev-strong", traitors=2, nodes=7),
        king=cell("solved_from", protocol="phase-king", traitors=1, nodes=7),
        surprises=cell("solved", where=_SURPRISING, of_rows="count"),
        holds="oral == 7 and signed == 4 and king > 4 and surprises == 0",
    ),
    model="generals",
    factors={
        "protocol": [
            "oral-messages",
            "signed-messages",
            "dolev-strong",
            "bracha",
            "phase-king",
            "berman-garay-perry",
            "ben-or-byzantine",
            "approximate",
        ],
        "network": "complete",
        "network.n": range(3, 14),
        "traitors": range(6),
        "f": "traitors",
        "initial": "bits",
        "conduct": ["silent", "corrupting", "equivocating", "colluding", "forging", "random"],
        "placement": ["random", "first", "last", "first(after=1)"],
        "allow_below_bound": True,
        "max_steps": [100, 30],
    },
    where=(
        "traitors <= `network.n` - 2"
        " and (traitors > 0 or conduct == 'silent' and placement == 'random')"
        " and not (conduct in ['equivocating', 'colluding'] and placement in ['last', 'first(after=1)']"
        " and protocol in ['oral-messages', 'signed-messages', 'dolev-strong', 'bracha'])"
        " and (traitors <= 3 or protocol != 'oral-messages' or conduct not in ['forging', 'random'])"
        " and (max_steps == 30) == (protocol == 'ben-or-byzantine' and `network.n` <= 5 * traitors)"
    ),
    replicates=100,
    seed=1,
    record=(),
    measures=("protocol-threshold",),
    figures=("phase-diagram",),
    small=Small(
        factors={
            "protocol": ["oral-messages", "dolev-strong", "bracha", "phase-king"],
            "network.n": range(3, 8),
            "traitors": range(3),
            "conduct": ["silent", "corrupting", "colluding"],
        },
        replicates=5,
    ),
    expected_cautions={
        "mild-conduct": (
            "The study judges each protocol by the most harmful of several conducts, so some of them may do no harm."
        ),
        "untested-validity": (
            "The study tries mixed inputs and lying senders, because these put agreement to the hardest test."
        ),
        "unfair-comparison": (
            "Lying senders are among the attacks, and the study reports violations of safety separately."
        ),
        "cut-runs": "Ben-Or's protocol has no fixed duration, and with too few parties it may never decide.",
    },
)
