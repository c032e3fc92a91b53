"""Old names of the models whose parties send messages."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ...models.messages.base import MessageScenario
from ...models.messages.batch import BatchResult
from ...models.messages.judge import Account, judge
from ...models.networks.built import size_of
from ...models.verdict import Judgement


def _borne(self: MessageScenario) -> int:
    return self.tolerated(int(size_of(self.network)[0]))


borne = property(_borne)


def judged(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`. An old account has no claims, so 0, 1 and all inputs count as proposed."""
    return judge(replace(account, claims={0, 1, *account.inputs, *account.claims}))


def minutes(initialise: Callable[..., None], self: BatchResult, *args: Any, **kwargs: Any) -> None:
    """Create the results of a run from fields that lack `claims`."""
    initialise(self, *args[:6], frozenset(), *args[6:], **kwargs)
