"""Chains: miners who find blocks, the times that blocks take through a network, and votes on blocks."""

from ...core.lazy import attach
lazy from ..catalogue.chain import Chain as Chain
lazy from ..catalogue.ledgers import Ledgers as Ledgers
lazy from ..catalogue.sampling import Sampling as Sampling
lazy from ..catalogue.shards import Shards as Shards

__getattr__, __dir__ = attach(__name__)
