"""Old ways to compose the records of runs."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from ...models.agreement import AgreementModel
from ...models.records import Record
from ...models.verdict import Judgement, Verdict


def _compose_many(
    cls: type[AgreementModel],
    judged: Sequence[Sequence[Judgement]],
    steps: Sequence[int],
    outcomes: Mapping[str, Sequence[Any]],
    step_columns: Iterable[Mapping[str, Any]],
) -> list[Record]:
    runs = zip(judged, steps, step_columns, *outcomes.values(), strict=True)
    return [
        cls.compose_record(
            Verdict(cls.properties, tuple(judgements)),
            clock,
            dict(zip(outcomes, row, strict=True)),
            columns,
            {},
        )
        for judgements, clock, columns, *row in runs
    ]


compose_many = classmethod(_compose_many)


def initialise_collected_data(
    initialise: Callable[..., None], self: Any, model: object, simulator: Any, column: Callable[[str], str]
) -> None:
    """Create the collected data of a Mesa model. The function `column` returns the column of a reporter."""
    kind = type(self)
    names = property(lambda data: {name: column(name) for name in kind._column_of_reporter.fget(data)})
    self.__class__ = type(kind.__name__, (kind,), {"_column_of_reporter": names})
    initialise(self, model, simulator, ())
