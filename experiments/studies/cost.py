"""Cost: the number of messages for one decision.

**Question.** How many messages does agreement take without faults, if the protocol is configured for the largest number
f of traitors that it tolerates?
**Design.** The study runs all protocols of the model `generals`. The condition `where` selects the largest f for each
protocol and number of parties. Oral-messages and flood-set run only with few parties, because they need too many
messages. In the runs themselves, no party is a traitor, all inputs are 1, and each message takes one round. All runs
with the same settings then send the same number of messages, so one replicate is enough.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["cost"]

cost = Study(
    name="cost",
    question="How many messages does a decision take?",
    answer=Answer(
        "Among 13 parties, a decision takes between {commit:,.0f} messages (two-phase commit) and {oral:,.0f} (oral "
        "messages), with Bracha's broadcast at {bracha:,.0f}. No faults occur in these runs, but each protocol is "
        "configured to tolerate as many as it can.",
        commit=cell("messages", protocol="two-phase-commit", nodes=13),
        oral=cell("messages", protocol="oral-messages", nodes=13),
        bracha=cell("messages", protocol="bracha", nodes=13),
        least=cell("messages", nodes=13, of_rows="least"),
        most=cell("messages", nodes=13, of_rows="greatest"),
        holds="commit == least and oral == most",
    ),
    model="generals",
    factors={
        "protocol": [
            "minimum",
            "flood-set",
            "two-phase-commit",
            "paxos",
            "ben-or",
            "ben-or-byzantine",
            "bracha",
            "ratification",
            "signed-messages",
            "dolev-strong",
            "phase-king",
            "berman-garay-perry",
            "approximate",
            "oral-messages",
        ],
        "network": "complete",
        "network.n": [4, 7, 10, 13, 16, 25, 40, 64, 100],
        "f": [*range(10), *range(11, 16), 19, 21, 23, 24, 31, 33, 38, 39, 49, 62, 63, 98, 99],
        "initial": "bits(p=1)",
    },
    where=(
        "protocol == 'two-phase-commit' and f == 0"
        " or protocol == 'minimum' and f == `network.n` - 1"
        " or protocol == 'flood-set' and f == `network.n` - 1 and `network.n` <= 64"
        " or protocol in ['paxos', 'ben-or'] and f == (`network.n` - 1) // 2"
        " or protocol == 'ben-or-byzantine' and f == (`network.n` - 1) // 5"
        " or protocol in ['bracha', 'ratification', 'berman-garay-perry', 'approximate']"
        " and f == (`network.n` - 1) // 3"
        " or protocol == 'oral-messages' and f == (`network.n` - 1) // 3 and `network.n` <= 13"
        " or protocol in ['signed-messages', 'dolev-strong'] and f == `network.n` - 2"
        " or protocol == 'phase-king' and f == (`network.n` - 1) // 4"
    ),
    record=(),
    measures=("message-cost",),
    figures=("message-cost",),
    small=Small(factors={"network.n": [4, 7, 10, 13]}),
)
