"""The model of "Does slashing protect a price oracle?", in docs/stakes.md."""

from itertools import zip_longest
from typing import Literal

import accord
import mesa
import numpy as np


class Contract(mesa.Agent):
    """The node that publishes the price."""


class Reporter(mesa.Agent):
    """A node that observes the price, and has money at stake."""


class Oracle(accord.Society):
    """A contract publishes the stake-weighted median of signed reports, and slashes those far from it."""

    def __init__(
        self,
        slash: float = 0.6,  # the share of its stake that a caught reporter loses
        liars: Literal["fixed", "moving"] = "fixed",
        inequality: float = 0.0,  # the standard deviation of the initial log stakes
        network: str = "star(n=16)",
        placement: str = "among(Reporter)",
        conduct: str = "misreport(factor=1.2)",
        **settings,
    ) -> None:
        settings |= {"network": network, "placement": placement, "conduct": conduct}
        super().__init__(lambda node, _: Reporter if node else Contract, **settings)
        self.slash = slash
        self.liars = liars
        self.contract, *self.reporters = self.at
        for reporter in self.reporters:
            reporter.stake = self.rng.lognormal(0, inequality)
        self.price = self.published = 100.0
        self.errors = []  # of each day's published price, in per cent
        self.datacollector = mesa.DataCollector({"percent_bias": lambda model: np.mean(model.errors)})

    def step(self) -> None:
        self.price *= self.rng.lognormal(0, 0.02)
        seen = {reporter: self.price * self.rng.uniform(0.98, 1.02) for reporter in self.reporters}
        ledger = self.spread(self.price, self.reporters, "signed-median", prices=(0, 1000), observations=seen)
        reports = {said.signer: said.value for said in ledger.statements[self.contract] if said.is_valid}
        if reports:
            self.settle_reports(reports)
        self.errors.append(100 * (self.published / self.price - 1))
        self.datacollector.collect(self)
        if self.liars == "moving":
            self.corrupt_richest()

    def settle_reports(self, reports: dict) -> None:
        """Publish the weighted median, and slash the reporters who missed it by more than 5 %."""
        stakes = [reporter.stake for reporter in reports]
        self.published = np.quantile([*reports.values()], 0.5, weights=stakes, method="inverted_cdf")
        for reporter, value in reports.items():
            if abs(value / self.published - 1) > 0.05:
                reporter.stake *= 1 - self.slash

    def corrupt_richest(self) -> None:
        """Move the lies to the reporters with the largest stakes, and break ties at random."""
        lies = [reporter.conduct for reporter in self.reporters if reporter.conduct]
        ranking = sorted(self.reporters, key=lambda reporter: (-reporter.stake, self.random.random()))
        for reporter, lie in zip_longest(ranking, lies):
            reporter.conduct = lie
