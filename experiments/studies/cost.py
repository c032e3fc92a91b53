"""Cost: the number of messages for one decision.

**Question.** How many messages does agreement take without faults, if the protocol is configured for the largest number
f of traitors that it tolerates?
**Design.** The study runs all protocols of the model `generals`, with the default of f. Oral-messages and flood-set run
only with few parties, because they need too many messages. In the runs themselves, no party is a traitor, all inputs
are 1, and each message takes one round. All runs with the same settings then send the same number of messages, so one
replicate is enough.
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
        "initial": "bits(p=1)",
    },
    where="(protocol != 'flood-set' or `network.n` <= 64) and (protocol != 'oral-messages' or `network.n` <= 13)",
    record=(),
    measures=("message-cost",),
    figures=("message-cost",),
    small=Small(factors={"network.n": [4, 7, 10, 13]}),
)
