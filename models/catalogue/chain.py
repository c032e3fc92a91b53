"""Chain: miners extend the longest chain of blocks that they know, and one of them can attack.

Miners find blocks at random times, in proportion to their computing power (proof of work). A miner adds its block to
the longest chain that it knows. If it knows several chains of this length, it takes the one that it received first. A
block needs time for each link on its way to the others. If another miner finds a block in this time, the chain forks,
and one branch becomes stale: the miners leave it later. One step of the model is one block.

Miner 0 can attack in two ways. To spend money twice, it pays a merchant, and secretly mines a chain without this
payment. The merchant delivers when the payment has enough confirmations, which are the blocks from the payment on. If
the secret chain is then longer than the chain of the others, the attacker publishes it, and the payment disappears. As
in Rosenfeld's analysis, the attacker has mined one block before it pays, and its chain must become strictly longer. A
selfish miner keeps its blocks secret, and publishes them when others would otherwise overtake it. The others then have
worked in vain more often than the attacker.

**Emergence.** The computing power, the delays and the attack determine which blocks remain in the longest chain.
**Objectives.** Miners want blocks in the longest chain. An attacker also wants to remove the blocks of others.
**Adaptation.** If the difficulty adjusts, it returns the growth of the chain to the intended speed.
**Sensing.** A miner knows the blocks that have reached it. An attacker also knows its secret blocks.

**Names.** Blockchain, Bitcoin.
"""

from bisect import bisect_left
from typing import Annotated, Any, ClassVar, Literal, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, Field, model_validator

from ...core.cautions import Caution
from ...core.columns import Column
from ...core.compiled import is_worthwhile
from ...core.errors import InputError
from ...core.fields import Proportion
from ...core.loop_cache import Loops
from ..agreement import AgreementModel
from ..chains import mining
from ..chains.cuts import groups_without
from ..chains.lags import distances
from ..chains.mining import Attack, Blocks, Luck, Progress, Rules
from ..declarations import Assumptions, Feature, Theory
from ..networks.built import build_undirected_network, check_enough_honest_parties
from ..networks.routes import is_complete
from ..networks.topologies import Topology, topologies
from ..parties.numbering import declare_shuffling
from ..scenario import Scenario, Traitors
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status
lazy from ..chains import loops

__all__ = ["Chain"]

_ATTACKS = {"none": Attack.NONE, "double-spend": Attack.DOUBLE_SPEND, "selfish": Attack.SELFISH}
_PER_BLOCK = 10.0  # microseconds that a block takes without numba


class ChainScenario(Scenario):
    """Parameters of `Chain`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete", "network of the miners: who sends blocks to whom"
    )
    delay: float = Field(
        1.0,
        ge=0,
        le=1e9,
        description="time that a block needs for each link",
        json_schema_extra={"unit": "rounds"},
    )
    interval: float = Field(
        100.0,
        gt=0,
        le=1e9,
        description="mean time between two blocks, at the initial difficulty",
        json_schema_extra={"unit": "rounds"},
    )
    adjustment: int = Field(
        0,
        ge=0,
        description="number of blocks after which the difficulty adjusts, so that the longest chain gets one block per "
        "interval; 0: it never adjusts",
    )
    # the command line reads the word "none" as None
    attack: Annotated[
        Literal["none", "double-spend", "selfish"],
        BeforeValidator(lambda word: "none" if word is None else word),
    ] = Field(
        "none", description="what miner 0 does: follow the protocol, spend money twice, or mine selfishly"
    )
    share: float | None = Field(
        None,
        ge=0,
        description="share of the computing power that miner 0 has, less than one half; the others have equal shares; "
        "None: all miners have equal shares",
    )
    confirmations: int = Field(
        6,
        ge=1,
        le=1000,
        description="number of blocks, from the block with a payment on, after which the payment counts as final",
    )
    patience: int = Field(
        50, ge=1, description="number of blocks by which a double-spender falls behind before it gives up"
    )
    gamma: Proportion = Field(
        0.0,
        description="probability that a miner extends the selfish miner's chain if it knows another one of the same "
        "length",
    )
    max_steps: int = Field(1000, ge=1, le=10_000_000, description="number of blocks that the miners find")

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    of_traitors: ClassVar[tuple[str, ...]] = ("attack",)

    def traitors_by_kind(self) -> list[Traitors]:
        return [] if self.attack == "none" else [Traitors("traitor", self.attack, "attack")]

    @model_validator(mode="after")
    def _fits(self) -> ChainScenario:
        """Check the attacker's share, and the number of miners if it is known."""
        if self.share is not None and self.share >= 0.5:
            raise InputError(
                f"share={self.share:g}: with half of the computing power or more, an attacker can replace every block",
                "use share < 0.5",
            )
        size = self.network.size
        if size is not None and not self.network.is_random:
            self._check(int(size[0]))
        return self

    def cautions(self) -> list[str]:
        """Add a caution if the attacker could divide the other miners, which its attack does not use."""
        if self.attack == "none" or self.network.is_random:
            return super().cautions()
        network = build_undirected_network(self.network, np.random.default_rng(0))
        if is_complete(network) or groups_without(network, [0]).max() <= network.components.max() + 1:
            return super().cautions()
        return [
            *super().cautions(),
            Caution.decisive(
                "attack",
                f"in network={self.network}, miner 0 could partition the network, but it forwards all blocks",
                value=self.attack,
                consequence="the results understate its power",
                fix="use the model ledgers for this attack, or a network such as ring",
                plain="the attacker could partition the network but forwards all blocks, so the results understate its "
                "power",
            ),
        ]

    def _check(self, nodes: int) -> None:
        """Check that at least one miner besides miner 0 follows the protocol."""
        check_enough_honest_parties(1, f"network={self.network}", nodes, honest=1)
        if self.share is None and nodes == 2 and self.attack != "none":
            raise InputError(
                f"network={self.network}: one of two equal miners has half of the computing power, so that it can "
                "replace every block",
                "use share=0.3, or a larger network",
                setting="network",
                changes=[("share", 0.3)],
            )


def _describe_first_node(scenario: ChainScenario) -> str:
    return "" if scenario.attack == "none" else "the first node attacks"


class Chain(AgreementModel[ChainScenario]):
    """A chain of blocks with proof of work, in which the longest chain counts.

    Attributes
    ----------
    network : Network
        The miners.
    blocks : Blocks
        All blocks, with their parents, heights, finders and times. Entries after the last block have no meaning.
    traitors : (t,) array
        The attacker, miner 0, if there is one.
    powers : (n,) array
        The share of the computing power that each miner has.

    References
    ----------
    .. [1] S. Nakamoto, "Bitcoin: a peer-to-peer electronic cash system" (2008), https://bitcoin.org/bitcoin.pdf.
    .. [2] M. Rosenfeld, "Analysis of hashrate-based double spending" (2014), arXiv:1402.2009.
    .. [3] I. Eyal, E. G. Sirer, "Majority is not enough: Bitcoin mining is vulnerable" (2013), arXiv:1311.0243.

    Examples
    --------
    >>> model = Chain(attack="selfish", share=0.4, delay=0, max_steps=100_000, rng=1).run()
    >>> round(model.outcome()["revenue"], 2)  # more than the share of 0.4
    0.48
    """

    Scenario = ChainScenario
    party_nouns = ("miner", "miners")
    headlines = ("stale", "revenue", "double_spent")
    reported_assumptions = Assumptions(
        choices=("network", "attack"),
        default_sources={"share": ("n",)},
        alternatives=(declare_shuffling(_describe_first_node),),
        numbered_role=_describe_first_node,
    )
    has: ClassVar[tuple[str, ...]] = (Feature.NETWORK,)
    theory: ClassVar[tuple[str, ...]] = (Theory.MINING,)
    quantity = ("blocks in the longest chain", "blocks")
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "miners never leave a branch in which a payment was final",
            "a payment was final",
            "a final payment disappeared",
            violation="a payment had disappeared although it was final",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "at least half of the blocks in the longest chain come from miners that follow the protocol",
            "the longest chain has blocks",
            "the attacker found most blocks",
            violation="the attacker had found more than half of the blocks in the longest chain",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "payments become final",
            "miners found blocks",
            violation="no payment was final",
            success="the chain contained final payments",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("number of miners"),
        "share": Column.of_number("share of the computing power that miner 0 has"),
        "lag": Column.of_rounds("mean time that a block takes to a random miner, including its finder"),
        "duration": Column.of_rounds("time of the last block"),
        "height": Column("int64", "blocks", "length of the longest published chain"),
        "stale": Column.of_number("share of all blocks that are not in the longest published chain"),
        "longest_branch": Column(
            "int64", "blocks", "length of the longest published branch that became stale"
        ),
        "double_spent": Column.of_flag("whether the attacker spent money twice"),
        "revenue": Column.of_number(
            "share of the blocks in the longest chain that miner 0 found; missing if there are none"
        ),
        "income": Column(
            "float64",
            "1 / interval",
            "blocks of miner 0 in the longest chain per intended interval of blocks",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "blocks", "blocks that are not in the longest chain, so far"),
        "time": Column.of_rounds("time at which the block was found"),
        "height": Column("int64", "blocks", "length of the longest chain, so far"),
        "difficulty": Column.of_number(
            "mean time between two blocks after this block, as a multiple of the intended interval"
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the miner"),
        "label": Column.of_text("name of the miner"),
        "role": Column.of_text("negotiator or traitor"),
        "power": Column.of_number("share of the computing power that the miner has"),
        "found": Column("int64", "blocks", "blocks that the miner found"),
        "kept": Column("int64", "blocks", "blocks of the miner in the longest published chain"),
    }

    def setup(self) -> None:
        """Draw the times and the finders of all blocks."""
        scenario = self.scenario
        self.network = build_undirected_network(scenario.network, self.seed.stream(Purpose.NETWORK))
        n, size = self.network.n, scenario.max_steps
        scenario._check(n)
        self.traitors: NDArray[np.intp] = np.arange(scenario.attack != "none")
        share = 1 / n if scenario.share is None else scenario.share
        self.powers = np.full(n, (1 - share) / (n - 1))
        self.powers[0] = share
        # with gamma 0 or 1, no chance is involved
        divided = scenario.attack == "selfish" and 0 < scenario.gamma < 1
        self._luck = Luck(
            gaps=self.seed.stream(Purpose.SCHEDULE).standard_exponential(size),
            finders=self.seed.stream(Purpose.COIN).random(size),
            ties=self.seed.stream(Purpose.CONDUCT).random(size) if divided else np.zeros(size),
        )
        if scenario.attack == "double-spend":  # the attacker has found one block before it pays
            self._luck.gaps[0], self._luck.finders[0] = 0, -1
        if scenario.delay:
            self._lags = scenario.delay * distances(self.network)
        else:  # even without a delay, no block reaches another component
            groups = self.network.components
            self._lags = np.where(groups[:, None] == groups, 0.0, np.inf)
        self._rules = Rules(
            int(_ATTACKS[scenario.attack]),
            share,
            scenario.gamma,
            scenario.confirmations,
            scenario.patience,
            scenario.interval,
            scenario.adjustment,
        )
        self.blocks = Blocks.genesis(size)
        self._progress = Progress.start(scenario.adjustment)
        self._settled: tuple[int, NDArray[np.int64], int] | None = None  # by the number of blocks

    def advance(self) -> None:
        """Let a miner find the next block."""
        self._mine(self.clock)

    def run(self) -> Self:
        """Find all blocks, and return the model. The result is the same as with single steps, but faster."""
        if self.running and self.can_skip_steps:
            self._mine(self.scenario.max_steps)
            self._end_run_at_step(int(self._progress.last[0]))
        return super().run()

    def _mine(self, until: int) -> None:
        """Let the miners find blocks until there are `until`, or until the attack is over."""
        loops = self._loops(until - int(self._progress.last[0]))
        loops.mine(until, self.blocks, self._luck, self._lags, self._rules, self._progress)
        self.running = not self._progress.over[0]

    @staticmethod
    def _loops(blocks: int) -> Any:
        """Return the module with the loops over blocks: the compiled one, if this saves time."""
        if not is_worthwhile(blocks * _PER_BLOCK, Loops.CHAINS):
            return mining
        return loops

    def _longest(self) -> tuple[NDArray[np.int64], int]:
        """Return the number of blocks that each miner has in the longest published chain, (n,), and a length.

        The length is that of the longest other published branch.
        """
        last = int(self._progress.last[0])
        if self._settled is None or self._settled[0] != last:
            main, roots = np.zeros(last + 1, dtype=np.bool_), np.zeros(last + 1, dtype=np.int32)
            kept = np.zeros(self.network.n, dtype=np.int64)
            branch = int(self._loops(last).settle(last, self.blocks, main, roots, kept))
            self._settled, self._main = (last, kept, branch), main
        return self._settled[1:]

    def main_chain(self) -> NDArray[np.bool_]:
        """Return whether each block so far is in the longest published chain. The first one is the genesis block."""
        self._longest()
        return self._main

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The number of blocks that each miner has in the longest published chain, (n,)."""
        return self._longest()[0].astype(float)

    def _date_lost_payment(self) -> int:
        """Return the first step with a stale branch that had a final payment. There must be such a branch now."""
        last, blocks = int(self._progress.last[0]), self.blocks

        def is_lost(step: int) -> bool:
            secret = blocks.published > blocks.found[step] if step < last else False
            then = blocks._replace(published=np.where(secret, np.inf, blocks.published))
            arrays = (
                np.zeros(step + 1, np.bool_),
                np.zeros(step + 1, np.int32),
                np.zeros(self.network.n, np.int64),
            )
            return bool(self._loops(step).settle(step, then, *arrays) >= self.scenario.confirmations)

        return bisect_left(range(last), True, key=is_lost)

    def _date_majority(self) -> int:
        """Return the step since which the attacker has had most blocks of the longest published chain."""
        last, blocks = int(self._progress.last[0]), self.blocks
        leads = [0]  # the attacker's blocks minus the others, in the chain that ends with each block
        for block in range(1, last + 1):
            leads.append(leads[blocks.parents[block]] + (1 if blocks.finders[block] == 0 else -1))

        tip, since = 0, 0.0
        for block in np.argsort(blocks.published[: last + 1], kind="stable").tolist():
            if blocks.published[block] < np.inf and blocks.heights[block] > blocks.heights[tip]:
                if leads[tip] <= 0:
                    since = blocks.published[block]
                tip = block
        return int(np.searchsorted(blocks.found[:last], since))

    def judge(self) -> list[Judgement]:
        kept, branch = self._longest()
        height, own = int(kept.sum()), int(kept[0])
        final = height >= self.scenario.confirmations
        attacker = (0,) if self.scenario.attack != "none" else ()
        reason = f"a branch with {branch} blocks became stale"
        most = attacker and 2 * own > height
        return [
            Judgement(Status.VIOLATED, self._date_lost_payment(), attacker, reason)
            if branch >= self.scenario.confirmations
            else Judgement(Status.HELD, vacuous=not final),
            Judgement(Status.VIOLATED, self._date_majority(), attacker, f"it found {own} of {height} blocks")
            if most
            else Judgement(Status.HELD, vacuous=not height),
            Judgement(Status.HELD, self.clock)
            if final
            else Judgement(Status.INCONCLUSIVE, reason="the run was too short for a final payment"),
        ]

    # Columns ------------------------------------------------------------------------------------

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the success of a double spend, if a miner attempts one."""
        is_attempted = "attack" in runs.columns and runs["attack"].eq("double-spend").any()
        return "double_spent" if is_attempted else None

    def outcome(self) -> dict[str, Any]:
        kept, branch = self._longest()
        last, height, own = int(self._progress.last[0]), int(kept.sum()), int(kept[0])
        duration = float(self.blocks.found[last])
        lag = float((self.powers @ self._lags).mean())
        return {
            "nodes": self.network.n,
            "share": float(self.powers[0]),
            "lag": lag,
            "duration": duration,
            "height": height,
            "stale": 1 - height / last if last else 0.0,
            "longest_branch": branch,
            "double_spent": bool(self._progress.over[0] == 1),
            "revenue": own / height if height else np.nan,
            "income": own * self.scenario.interval / duration if duration else 0.0,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, time, height and difficulty."""
        steps = np.arange(self._progress.last[0] + 1)
        heights = np.maximum.accumulate(self.blocks.heights[: len(steps)])
        return {
            "step": steps,
            "disagreement": (steps - heights).astype(float),
            "time": self.blocks.found[: len(steps)].copy(),
            "height": heights.astype(np.int64),
            "difficulty": self.blocks.difficulties[: len(steps)].copy(),
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the power and the blocks of each miner, at the current step."""
        n = self.network.n
        finders = self.blocks.finders[1 : self._progress.last[0] + 1]
        return {
            **self.build_identity_columns(n, self.traitors),
            "power": self.powers.copy(),
            "found": np.bincount(finders, minlength=n),
            "kept": self._longest()[0].copy(),
        }
