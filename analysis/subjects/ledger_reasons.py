"""Reasons: sentences that say why a server of `price-ledger` has its entry, and which claims it has rejected.

The reasons come from the servers' own memories. Those of a user's mechanism are unknown, so its sentences only name the
witnesses and traitors among a server's neighbours.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import numpy as np

from ...agents.mechanisms import Entry
from ...agents.mechanisms.averaging import Averaging
from ...agents.mechanisms.merkle import Merkle
from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.signed_quorum import SignedQuorum
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ...agents.messages.machine import is_value
from ...models.dissemination.evidence import Evidence
from ...models.dissemination.rounds import Rounds
from ..labels import join_names, number, party_name, plural
lazy from ...models.catalogue.price_ledger import PriceLedger

__all__ = ["Reasons", "Vote"]

_MAX_ITEMS = 6  # in one list of a sentence
_MAX_REPEATED_MESSAGES = 1_000_000


class Vote(NamedTuple):
    """A price that one server has sent to another."""

    sender: int
    listener: int
    is_true: bool


class Reasons:
    """The reasons of all servers at the present step of a run.

    Attributes
    ----------
    unsigned : set of int
        The liars that send nothing, because they neither have nor imitate the signature of a witness.
    """

    def __init__(self, model: PriceLedger) -> None:
        self._model = model
        self._mechanism = model.scenario.mechanism
        self._traitors = set(model.traitors.tolist())
        self._entries = _read_entries(model)
        self._worst_deals = _find_worst_deals(model)
        self.unsigned = _find_unsigned_liars(model) if self._entries else set()

    @property
    def omits_claims(self) -> bool:
        """Whether claims may have been rejected or outvoted, but the run is too long to find them."""
        checks_claims = isinstance(self._mechanism, Merkle | SignedQuorum)
        return checks_claims and bool(self._traitors) and _is_too_long_to_repeat(self._model)

    def find_rejections(self) -> list[tuple[int, int]]:
        """Return the sender and the honest listener of the claims whose signature or proof has failed its check."""
        honest = [node for node in self._entries if node not in self._traitors]
        return [(sender, node) for node in honest for sender in self._find_rejected_senders(node)]

    def find_outvoted_claims(self) -> list[tuple[int, int]]:
        """Return the witnesses whose signed vote has lost, each with an honest neighbour that has counted it."""
        if not self._entries or type(self._mechanism) not in (SignedQuorum, SignedMedian):
            return []

        claims = []
        for node in self._worst_deals:
            outvoted = {
                signer for entry in self._entries[node] for signer in self._find_outvoted_signers(entry)
            }
            claims += [(int(sender), node) for sender in self._model.neighbours(node) if sender in outvoted]
        return claims

    def find_counted_votes(self) -> list[Vote]:
        """Return the votes that each learner has counted for its worst entry, or the proof that it has accepted."""
        if not self._entries:
            return []

        votes = []
        for node, deal in self._worst_deals.items():
            entry = self._entries[node][deal]
            if type(self._mechanism) is Quorum:
                votes += [
                    Vote(voter, node, self._is_true(price, deal)) for voter, price in entry.votes.items()
                ]
            elif type(self._mechanism) is Merkle and entry.source is not None:
                votes.append(Vote(entry.source, node, self._is_true(entry.price, deal)))
        return votes

    def find_arriving_votes(self) -> list[Vote]:
        """Return the prices that each learner will receive for its worst entry in the next step."""
        model = self._model
        if not (model.prices and model.running and isinstance(model.rounds, Rounds)):
            return []

        votes = set()
        for node, deal in self._worst_deals.items():
            for mail in model.rounds.post.get_inbox(node, deal):
                if is_value(mail.value) and self._listens_to_sender(node, deal, mail.sender):
                    votes.add(Vote(mail.sender, node, self._is_true(mail.value, deal)))
        return sorted(votes)

    def _listens_to_sender(self, node: int, deal: int, sender: int) -> bool:
        """Return whether a message from another server may still affect an entry."""
        kind = type(self._mechanism)
        if kind not in (Quorum, Merkle, SignedQuorum):
            return sender != node
        entry = self._entries[node][deal]
        has_voted = kind is Quorum and sender in entry.votes
        return entry.price is None and not has_voted

    def _is_true(self, price: Any, deal: int) -> bool:
        audit = self._model.audit
        return bool(abs(price - audit.prices[deal]) <= audit.limits[deal])

    def explain_server(self, node: int) -> str:
        """Return the sentences about a server. Of several deals, they describe the one with its worst entry."""
        model = self._model
        name = party_name(model.label(node), "Server")
        if node in self._traitors:
            role = "a witness and a traitor" if node in model.witness_nodes else "a traitor"
            text = f"{name} is {role} with the conduct {model.conducts[node]}."
            if node in self.unsigned:
                text += " It sends nothing, because it cannot sign for a witness."
            return text
        if not model.prices:
            return f"{name} has no price, because no deal has been closed."

        if node in model.witness_nodes:
            prices = _join_items([number(price) for price in model.prices])
            return f"{name} is a witness, and received {prices} from the negotiators.{self._describe_rejections(node)}"

        deal = self._worst_deals[node]
        text = f"{name} {self._describe_entry(node, deal)}{self._give_reason(node, deal)}."
        text += self._describe_rejections(node)
        if len(model.prices) > 1:
            text += f"\nThis is deal {deal}. Whole ledger: {model.holding(node)}"
        return text

    def _describe_entry(self, node: int, deal: int) -> str:
        price = self._model.ledger(node)[deal]
        truth = self._model.prices[deal]
        if price is None:
            return f"has no price (true price: {number(truth)})"
        verb = "holds" if self._mechanism.converges else "recorded"
        if price == truth:
            return f"{verb} the true price {number(price)}"
        return f"{verb} {number(price)} (true price: {number(truth)})"

    def _give_reason(self, node: int, deal: int) -> str:
        """Return the end of the sentence about an entry."""
        explanations: dict[type, Callable[[Entry], str]] = {
            Quorum: self._explain_votes,
            SignedQuorum: self._explain_signatures,
            SignedMedian: self._explain_median,
            Merkle: self._explain_proof,
            Averaging: self._explain_mean,
            TrimmedAveraging: self._explain_mean,
        }
        explain = explanations.get(type(self._mechanism))
        if explain is None or not self._entries:
            return self._describe_neighbours(node)
        return explain(self._entries[node][deal])

    def _explain_votes(self, entry: Entry) -> str:
        if entry.price is None:
            assert hasattr(self._mechanism, "size")
            return _explain_waiting(entry, "vote", self._mechanism.size)
        voters = [voter for voter, price in entry.votes.items() if price == entry.price]
        return f", after {'a vote' if len(voters) == 1 else 'votes'} from {self._name_servers(voters)}"

    def _explain_signatures(self, entry: Entry) -> str:
        if entry.price is None:
            return _explain_waiting(entry, "signed vote", len(entry.witnesses) // 2 + 1)
        signers = [signer for signer, price in entry.votes.items() if price == entry.price]
        text = f", which a majority of the witnesses has signed: {self._name_servers(signers)}"
        if outvoted := self._find_outvoted_signers(entry):
            text += f". They outvoted {self._name_servers(outvoted)}"
        return text

    def _explain_median(self, entry: Entry) -> str:
        assert isinstance(self._mechanism, SignedMedian)
        if not entry.votes:
            return ", because no signed vote has reached it"
        votes = plural(len(entry.votes), "signed vote")
        if entry.price is None:
            return f". It has {votes}, but needs {self._mechanism.count_needed_votes(len(entry.witnesses))}"

        statistic = {0.0: "mean", 0.5: "median"}.get(self._mechanism.trim, "trimmed mean")
        text = f", the {statistic} of {votes} from {self._name_servers(list(entry.votes))}"
        if outvoted := self._find_outvoted_signers(entry):
            text += f". It ignored {self._name_servers(outvoted)} as too extreme"
        return text

    def _find_outvoted_signers(self, entry: Entry) -> list[int]:
        """Return the witnesses that have signed a price which is no part of the entry."""
        if entry.price is None:
            return []
        mechanism = self._mechanism
        kept = set(mechanism.trim_votes(entry)) if isinstance(mechanism, SignedMedian) else {entry.price}
        return [signer for signer, price in entry.votes.items() if price not in kept]

    def _explain_proof(self, entry: Entry) -> str:
        if entry.source is None:
            return ", because no claim with a valid proof has reached it"
        return f", after a valid proof from {self._name_servers([entry.source])}"

    def _explain_mean(self, entry: Entry) -> str:
        if entry.price is None:
            return ", because the honest servers have not yet begun"
        if entry.previous is None or not entry.memory:
            return ", which is its own guess"

        assert hasattr(self._mechanism, "trusted")
        trusted = Counter(self._mechanism.trusted(entry.previous, entry.memory.values()))
        used: list[str] = []
        ignored: list[str] = []
        for sender, opinion in sorted(entry.memory.items()):
            group = used if trusted[opinion] > 0 else ignored
            group.append(f"{number(opinion)} from {self._name_servers([sender])}")
            trusted[opinion] -= 1

        own = f"its own {number(entry.previous)}"
        text = f", the mean of {_join_items([own, *used])}" if used else ", as in the step before"
        return f"{text}. It ignored {_join_items(ignored)} as too extreme" if ignored else text

    def _describe_neighbours(self, node: int) -> str:
        neighbours = {int(neighbour) for neighbour in self._model.neighbours(node)}
        witnesses = self._name_servers([*neighbours & self._model.witness_nodes])
        traitors = self._name_servers([*neighbours & self._traitors])
        return f". Witnesses among its neighbours: {witnesses}. Traitors among them: {traitors}"

    def _find_rejected_senders(self, node: int) -> list[int]:
        return sorted({sender for entry in self._entries.get(node, ()) for sender in entry.rejected})

    def _describe_rejections(self, node: int) -> str:
        senders = self._find_rejected_senders(node)
        if not senders:
            return ""
        evidence = "proof" if isinstance(self._mechanism, Merkle) else "signature"
        return f" It rejected claims from {self._name_servers(senders)}, which had no valid {evidence}."

    def _name_servers(self, nodes: Sequence[int]) -> str:
        labels = [self._model.label(node) for node in sorted(nodes)]
        if not labels:
            return "none"
        if not labels[0].isdecimal():
            return _join_items(labels)
        return f"{'server' if len(labels) == 1 else 'servers'} {_join_items(labels)}"


def _read_entries(model: PriceLedger) -> dict[int, list[Entry]]:
    """Return the memories of the servers, if they follow a built-in mechanism or a subclass of one."""
    mechanism = model.scenario.mechanism
    if not model.prices or not isinstance(mechanism, Averaging | Merkle | Quorum | SignedQuorum):
        return {}
    return {} if _is_too_long_to_repeat(model) else dict(model.rounds.entries)


def _is_too_long_to_repeat(model: PriceLedger) -> bool:
    # The fast path keeps no memories, so `model.rounds` repeats its run. A figure must not wait long for that.
    return "rounds" not in vars(model) and model.outcome()["messages"] > _MAX_REPEATED_MESSAGES


def _find_worst_deals(model: PriceLedger) -> dict[int, int]:
    """Return each learner's first deal with a false entry of the greatest error, or else with a missing one, or 0."""
    if not model.prices:
        return {}
    audit = model.audit
    badness = np.where(audit.is_missing, 1.0, 0.0)
    badness = np.where(audit.is_false, 2 + np.round(audit.errors / audit.scales, 9), badness)
    return dict(zip(audit.learners, badness.argmax(axis=1).tolist(), strict=True))


def _find_unsigned_liars(model: PriceLedger) -> set[int]:
    if type(model.scenario.mechanism) not in (SignedQuorum, SignedMedian):
        return set()
    task = model.rounds.task
    unsigned = set()
    for coalition in task.coalitions:
        evidence = Evidence(task, coalition)
        if not (coalition.signers or evidence.forges or evidence.replays):
            unsigned.update(coalition.nodes)
    return unsigned.intersection(task.liars)


def _explain_waiting(entry: Entry, noun: str, needed: int) -> str:
    """Return why the votes so far decide nothing."""
    tally = Counter(entry.votes.values()).most_common()
    if not tally:
        return f", because no {noun} has reached it"
    votes = _join_items([f"{plural(count, noun)} for {number(price)}" for price, count in tally])
    _, most = tally[0]
    obstacle = "a tie decides nothing" if most >= needed else f"a price needs {needed}"
    return f". It has {votes}, but {obstacle}"


def _join_items(items: Sequence[str]) -> str:
    if len(items) > _MAX_ITEMS + 1:
        items = [*items[:_MAX_ITEMS], f"{len(items) - _MAX_ITEMS} more"]
    return join_names(items)
