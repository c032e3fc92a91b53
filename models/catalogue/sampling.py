"""Sampling: voters agree on one of two opinions by asking small random samples of the others again and again.

In each round, every voter that has not decided asks k random others for their opinion. If at least alpha of them give
the same answer, the round is a success for this opinion. The rules of the Snow family differ in what follows:

- **Slush**: the voter adopts the opinion. It decides after beta rounds.
- **Snowflake**: the voter adopts the opinion. It decides after beta successes in a row for the same opinion.
- **Snowball**: the voter counts all successes of each opinion, and adopts an opinion if it has had more successes than
  its own. After beta successes in a row for the same opinion, it decides for this opinion, even if the other one has
  had more successes in total. Descriptions of Snowball differ in this point; this is the variant of AvalancheGo.

Some voters can lie. The strongest lie is to support the less frequent opinion with just enough answers that both
opinions get equally many. This keeps the votes balanced, so that nobody decides.

The samples are not drawn one by one. The number of equal answers in a sample without replacement has a hypergeometric
distribution, and the model draws directly whether a voter has a success. The results have the same distribution.

**Emergence.** Small random differences grow until almost all voters have the same opinion.
**Objectives.** Honest voters follow the rule. Liars try to prevent a decision.
**Sensing.** A voter knows the answers to its own questions. Liars know the opinions of all voters.
"""

from functools import lru_cache
from typing import Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator
lazy from scipy.stats import hypergeom

from ...agents.negotiator import Negotiator
from ...agents.traitor import Traitor
from ...core.array_types import Flags, Indices, Values
from ...core.columns import Column, Duration
from ...core.errors import InputError
from ...core.fields import Proportion
from ..agreement import AgreementModel
from ..declarations import AGREEMENT, Assumptions, Event, Feature, ResultRules, Theory
from ..limits import PARTIES, Sizes
from ..networks.built import check_enough_honest_parties
from ..records import rows_to_step_columns
from ..scenario import Scenario, Traitors
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["Sampling"]

# The time to compute one chance of a success grows with the number of voters, and a run needs only a few of the
# possible chances. They are therefore computed on demand, in blocks of this size.
_BLOCK = 32

_ROUNDS_TO_MAJORITY = 100


class SamplingScenario(Scenario):
    """Parameters of `Sampling`."""

    rule: Literal["slush", "snowflake", "snowball"] = Field(
        "snowball", description="rule by which voters adopt opinions and decide"
    )
    voters: int = Field(1000, ge=2, le=10_000_000, description="number of voters")
    k: int = Field(20, ge=1, description="number of other voters that a voter asks in each round")
    alpha: int = Field(
        14,
        ge=1,
        description="number of equal answers that make a success: more than half of k, and at most k",
    )
    beta: int = Field(
        20,
        ge=1,
        description="number of successes in a row after which a voter decides; for slush, the number of rounds",
    )
    split: Proportion = Field(0.5, description="share of the honest voters whose first opinion is 1")
    traitors: int = Field(0, ge=0, description="number of voters that lie")
    lie: Literal["balance", "minority", "opposite", "random", "silent"] = Field(
        "balance",
        description="answer of the liars: opinions that balance all answers (balance), the opinion that fewer honest "
        "voters have (minority), the opinion that the asking voter does not have (opposite), a random one in each "
        "round (random), or none (silent)",
    )
    max_steps: int = Field(1000, ge=1, le=10_000_000, description="maximal number of rounds")

    # the parameters that describe the traitors
    of_traitors: ClassVar[tuple[str, ...]] = ("traitors", "lie")

    def traitors_by_kind(self) -> list[Traitors]:
        return [Traitors("traitor", self.lie, "lie")] if self.traitors else []

    def limited_sizes(self) -> Sizes:
        return {PARTIES: self.voters}

    def count_planned_steps(self) -> dict[str, int]:
        """Return one step for each round that a voter needs before it can decide, and time to form a majority."""
        return {"beta": self.beta + _ROUNDS_TO_MAJORITY}

    @model_validator(mode="after")
    def _fits(self) -> SamplingScenario:
        """Check that the numbers fit together."""
        check_enough_honest_parties(self.traitors, f"voters={self.voters}", self.voters)
        if self.k >= self.voters:
            raise InputError(
                f"k={self.k}: a voter cannot ask more than the {self.voters - 1} others",
                f"use k <= {self.voters - 1}, or more voters",
                setting="k",
            )
        if not self.k / 2 < self.alpha <= self.k:
            raise InputError(
                f"alpha={self.alpha} must be more than half of k={self.k}, and at most k",
                f"use alpha={self.k // 2 + 1}..{self.k}",
                setting="alpha",
            )
        return self


class Sampling(AgreementModel[SamplingScenario]):
    """Voters that ask random samples of each other: Slush, Snowflake and Snowball.

    Attributes
    ----------
    opinions : (n,) array
        The current opinion of each voter, 0 or 1. The first voters are the liars, whose opinions have no meaning.
    traitors : (t,) array
        The numbers of the liars.
    decided : (n,) array
        Whether each voter has decided.

    References
    ----------
    .. [1] Team Rocket, M. Yin, K. Sekniqi, R. van Renesse, E. G. Sirer, "Scalable and probabilistic leaderless BFT
           consensus through metastability" (2019), arXiv:1906.08936.
    .. [2] A. Buchwald, S. Buttolph, A. Lewis-Pye, P. O'Grady, K. Sekniqi, "Frosty: bringing strong liveness guarantees
           to the Snow family of consensus protocols" (2024), arXiv:2404.14250.

    Examples
    --------
    >>> model = Sampling(rng=1).run()
    >>> str(model.verdict.agreement), 20 <= model.outcome()["decision_time"] <= 45
    ('held', True)
    """

    Scenario = SamplingScenario
    party_nouns = ("voter", "voters")
    headlines = ("decided", "agreement", "decision_time")
    result_rules = ResultRules(events=(Event.counted_by("decided", "a decision"), AGREEMENT))
    reported_assumptions = Assumptions(choices=("rule",))
    has: ClassVar[tuple[str, ...]] = (Feature.OPINIONS,)
    theory: ClassVar[tuple[str, ...]] = (Theory.SAMPLING,)
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "no two honest voters decide differently",
            "at least two honest voters decided",
            "honest voters decided differently",
            violation="two honest voters had decided differently",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "if all honest voters have the same first opinion, none of them decides for the other one",
            "all honest voters had the same first opinion, and some decided",
            violation="honest voters decided for an opinion that none of them had at first",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "all honest voters decide",
            "voters asked each other",
            violation="some honest voters were still undecided",
            success="all honest voters had decided",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "decision_time": Column.of_rounds(
            "time at which the last honest voter decided; missing if some honest voters never decided",
            duration=Duration(ends_with_agreement=True),
        ),
        "decided": Column.of_number("share of the honest voters that decided"),
        "majority": Column.of_number("share of the honest voters with the more frequent opinion at the end"),
        "messages": Column.of_messages("questions and answers, including those that liars withhold"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_number("share of the honest voters with the less frequent opinion"),
        "decided": Column.of_number("share of the honest voters that have decided"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the voter"),
        "label": Column.of_text("name of the voter"),
        "role": Column.of_text("negotiator or traitor"),
        "opinion": Column.of_number("opinion of the voter: 0 or 1"),
        "successes": Column.of_integer("successes in a row for the same opinion, up to the decision"),
        "decided": Column.of_flag("whether the voter has decided", is_outcome=True),
    }

    def setup(self) -> None:
        """Give the voters their first opinions, in random order."""
        scenario = self.scenario
        n = scenario.voters
        liars = scenario.traitors
        honest = n - liars
        starts_with_one = np.arange(honest) < round(scenario.split * honest)
        # Opinions are stored as truth values. The liars are the first voters, so `[liars:]` selects the honest ones.
        self._holds_one = np.zeros(n, dtype=np.bool_)
        self._holds_one[liars:] = self.seed.stream(Purpose.INITIAL).permutation(starts_with_one)

        self.traitors: Indices = np.arange(liars)
        self._mean_lie = np.nan  # the mean answer of the liars in the last round; NaN if they were silent
        self.decided = np.zeros(n, dtype=np.bool_)
        self._initial_opinions = self._holds_one.copy()
        self._last_success_opinion = self._holds_one.copy()
        self._streak = np.zeros(n, dtype=np.int64)  # successes in a row for `_last_success_opinion`
        self._lead = np.zeros(n, dtype=np.int64)  # successes of opinion 1 minus successes of opinion 0
        self._luck = self.seed.stream(Purpose.SCHEDULE)
        self._luck_of_liars = self.seed.stream(Purpose.CONDUCT)

        self._messages = 0
        self._decision_step = 0  # at the end of a run in which all decide, the step of the last decision
        # the step in which an honest voter first decided each opinion
        self._first_decisions: dict[bool, int] = {}
        self._steps = [self._measure_shares()]  # one row of the frame `steps` for each step

    def advance(self) -> None:
        """Let all undecided voters ask a sample of the others."""
        scenario = self.scenario
        liars = scenario.traitors
        active = ~self.decided
        active[:liars] = False
        self._messages += 2 * scenario.k * int(active.sum())  # questions and answers

        ones = int(self._holds_one[liars:].sum())
        zeros = len(self._holds_one) - liars - ones

        lies = self._count_lies(ones, zeros)
        self._record_mean_lie(ones, zeros, lies)
        chances_for_one, chances_for_zero = self._compute_chances(ones, zeros, lies)

        # The two successes exclude each other, so one random number decides: low for 1, and high for 0.
        opinions = self._holds_one.astype(np.intp)
        luck = self._luck.random(len(opinions))
        for_one = active & (luck < chances_for_one[opinions])
        for_zero = active & (luck >= 1 - chances_for_zero[opinions])
        self._update_voters(for_one, for_zero, active)

        if self.decided[liars:].any() and active.any():
            self._record_decisions()
        self._steps.append(self._measure_shares())
        self.running = not self.decided[liars:].all()

    def _record_mean_lie(self, ones: int, zeros: int, lies: list[tuple[int, int]]) -> None:
        """Record the share of 1 among the answers that all liars would give to all honest voters."""
        liars = self.scenario.traitors
        if not liars or self.scenario.lie == "silent":
            return
        (ones_told_to_zeros, _), (ones_told_to_ones, _) = lies
        ones_told = zeros * ones_told_to_zeros + ones * ones_told_to_ones
        self._mean_lie = ones_told / ((zeros + ones) * liars)

    def _compute_chances(self, ones: int, zeros: int, lies: list[tuple[int, int]]) -> tuple[Values, Values]:
        """Return the chances of a success for 1, and those for 0. Their index is the opinion of the asking voter."""
        chances_for_one, chances_for_zero = np.zeros(2), np.zeros(2)
        for opinion, (false_ones, false_zeros) in enumerate(lies):
            holders = ones if opinion == 1 else zeros
            if holders:
                # a voter does not ask itself
                other_ones, other_zeros = (ones - 1, zeros) if opinion == 1 else (ones, zeros - 1)
                chances_for_one[opinion] = self._chance(other_ones + false_ones)
                chances_for_zero[opinion] = self._chance(other_zeros + false_zeros)
        return chances_for_one, chances_for_zero

    def _record_decisions(self) -> None:
        """Update `_decision_step` and `_first_decisions`, after a round by whose end some voters have decided."""
        liars = self.scenario.traitors
        self._decision_step = self.clock
        decisions = self._holds_one[liars:][self.decided[liars:]]
        if not decisions.all():
            self._first_decisions.setdefault(False, self.clock)
        if decisions.any():
            self._first_decisions.setdefault(True, self.clock)

    def _chance(self, answers: int) -> float:
        """Return the chance of a success for an opinion with which this many other voters answer."""
        block, offset = divmod(answers, _BLOCK)
        others = len(self._holds_one) - 1
        return float(_chances(others, self.scenario.k, self.scenario.alpha, block)[offset])

    def _count_lies(self, ones: int, zeros: int) -> list[tuple[int, int]]:
        """Return two pairs: the lies for a voter with the opinion 0, and those for a voter with the opinion 1.

        Each pair has the numbers of liars that answer with 1 and with 0. The arguments `ones` and `zeros` are the
        numbers of honest voters with these opinions.
        """
        liars, lie = self.scenario.traitors, self.scenario.lie
        if not liars or lie == "silent":
            return [(0, 0), (0, 0)]
        if lie == "opposite":
            return [(liars, 0), (0, liars)]
        if lie == "random":
            false_ones = int(self._luck_of_liars.binomial(liars, 0.5))
        elif lie == "balance":
            # Solve ones + false_ones = zeros + (liars - false_ones), and round up. There may be too few liars for it.
            balancing_ones = (liars + zeros - ones + 1) // 2
            false_ones = min(max(balancing_ones, 0), liars)
        else:  # "minority"
            false_ones = liars if ones < zeros else 0
        return [(false_ones, liars - false_ones)] * 2

    def _update_voters(self, for_one: Flags, for_zero: Flags, active: Flags) -> None:
        """Update opinions and counters after a round, and let voters decide.

        `for_one` and `for_zero` mark the voters with a success for this opinion. `active` marks those that asked.
        """
        scenario = self.scenario
        success = for_one | for_zero
        # A success for the other opinion starts a new streak at 1, and a round without success resets it to 0.
        continues_streak = success & (for_one == self._last_success_opinion)
        streak = np.where(continues_streak, self._streak + 1, success.astype(np.int64))
        self._streak = np.where(active, streak, self._streak)
        self._last_success_opinion = np.where(success, for_one, self._last_success_opinion)
        if scenario.rule == "snowball":
            self._lead += for_one
            self._lead -= for_zero
            self._holds_one = np.where(for_one & (self._lead > 0), True, self._holds_one)
            self._holds_one = np.where(for_zero & (self._lead < 0), False, self._holds_one)
        else:
            self._holds_one = np.where(success, for_one, self._holds_one)

        if scenario.rule != "slush":
            decides = active & (self._streak >= scenario.beta)
            self._holds_one = np.where(decides, for_one, self._holds_one)  # the opinion of the streak
            self.decided |= decides
        elif self.clock >= scenario.beta:
            self.decided |= active

    def _measure_shares(self) -> tuple[float, float]:
        """Return the shares of honest voters with the less frequent opinion, and of those that have decided."""
        honest = slice(self.scenario.traitors, None)
        share = float(self._holds_one[honest].mean())
        return min(share, 1 - share), float(self.decided[honest].mean())

    @property
    def opinions(self) -> Values:
        """The current opinion of each voter, (n,)."""
        return self._holds_one.astype(float)

    @property
    def mean_quotes(self) -> Values:
        """The mean answer of all liars in the last round, for each voter, (n,); NaN means silence."""
        return np.full(len(self._holds_one), self._mean_lie)

    def parties(self) -> None:
        """Create a `Negotiator` or a `Traitor` for each voter."""
        for voter in range(len(self._holds_one)):
            agent_class = Traitor if voter < self.scenario.traitors else Negotiator
            agent_class(self, voter)

    def judge(self) -> list[Judgement]:
        return [self._judge_agreement(), self._judge_validity(), self._judge_termination()]

    def _judge_agreement(self) -> Judgement:
        honest = slice(self.scenario.traitors, None)
        decisions = self._holds_one[honest][self.decided[honest]]
        has_both_opinions = decisions.any() and not decisions.all()
        if has_both_opinions:
            step = max(self._first_decisions.values())  # when the second opinion was first decided
            return Judgement(Status.VIOLATED, step, self._find_disagreeing_voters())
        # a judgement is vacuous if the run never put the property to the test
        return Judgement(Status.HELD, vacuous=len(decisions) < 2)

    def _judge_validity(self) -> Judgement:
        honest = slice(self.scenario.traitors, None)
        initial = self._initial_opinions[honest]
        decided = self.decided[honest]
        began_alike = bool(initial.all() or not initial.any())
        decided_otherwise = decided & (self._holds_one[honest] != initial[0])
        changed_voters = np.flatnonzero(decided_otherwise) + self.scenario.traitors  # ids among all voters
        if began_alike and len(changed_voters):
            other_opinion = not initial[0]
            return Judgement(Status.VIOLATED, self._first_decisions[other_opinion], (int(changed_voters[0]),))
        return Judgement(Status.HELD, vacuous=not began_alike or not decided.any())

    def _judge_termination(self) -> Judgement:
        undecided = int((~self.decided[self.scenario.traitors :]).sum())
        if not undecided:
            return Judgement(Status.HELD, self._decision_step)
        reason = f"{undecided} honest voters have not decided after {self.clock} rounds"
        return Judgement(Status.INCONCLUSIVE, reason=reason)

    def _find_disagreeing_voters(self) -> tuple[int, ...]:
        """Return one honest voter that decided for 0, and one that decided for 1."""
        decided = np.flatnonzero(self.decided)
        decided_one = decided[self._holds_one[decided]]
        decided_zero = decided[~self._holds_one[decided]]
        return int(decided_zero[0]), int(decided_one[0])

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        minority, decided = self._steps[-1]
        return {
            "decision_time": float(self._decision_step) if decided == 1 else np.nan,
            "decided": decided,
            "majority": 1 - minority,
            "messages": self._messages,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and decided."""
        return rows_to_step_columns(self._steps, Sampling.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the opinion and the counter of each voter, at the current step."""
        return {
            **self.build_identity_columns(len(self._holds_one), self.traitors),
            "opinion": self.opinions,
            "successes": self._streak.copy(),
            "decided": self.decided.copy(),
        }


@lru_cache(maxsize=4096)
def _chances(others: int, k: int, alpha: int, block: int = 0) -> Values:
    """Return the chance of a success for an opinion, by the number of other voters that answer with it.

    The result has at most `_BLOCK` entries. The first one is for ``block * _BLOCK`` voters.

    >>> _chances(3, 2, 2).round(3).tolist()  # both answers must be equal
    [0.0, 0.0, 0.333, 1.0]
    """
    answers = np.arange(block * _BLOCK, min((block + 1) * _BLOCK, others + 1))
    # `sf(alpha - 1, ...)` is the probability of at least alpha such answers in a sample of k
    return np.asarray(hypergeom.sf(alpha - 1, others, answers, k))
