"""Average the neighbours' opinions, but stay attached to the first opinion.

**Rule.** x_i <- s_i sum_j w_ij x_j + (1 - s_i) x_i(0), where j runs over the neighbours and i itself, and s_i is the
susceptibility of party i. By default, s_i = 1 - w_ii: parties that trust themselves more are less susceptible. The
stubbornness of a party is 1 - s_i. A party whose links are all down has w_ii = 1, so by default it returns to x_i(0).
**Guarantee.** If every party can hear, directly or through others, some party with s < 1, the opinions converge to
(I - S W)^-1 (I - S) x(0), where S is the diagonal matrix of the susceptibilities. The limits are usually different, so
the parties do not agree. With s = 1 for all parties, this is linear averaging.
**Cost.** One opinion per edge and direction in each step.
**Names.** Friedkin-Johnsen model, social influence network theory, averaging with stubborn parties, anchoring.

References
----------
.. [1] N. E. Friedkin, E. C. Johnsen, "Social influence and opinions", Journal of Mathematical Sociology 15
       (1990) 193-206, doi:10.1080/0022250X.1990.9990069.
.. [2] S. E. Parsegov, A. V. Proskurnikov, R. Tempo, N. E. Friedkin, "Novel multidimensional models of opinion
       dynamics in social networks", IEEE Transactions on Automatic Control 62 (2017) 2270-2285,
       doi:10.1109/TAC.2016.2613905.

Examples
--------
>>> float(FriedkinJohnsen(susceptibility=0.5)(0.0, heard=[1.0, 4.0], weights=[0.25, 0.25], first=1.0))
1.125
"""

from collections.abc import Mapping
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field, field_serializer, field_validator, model_validator

from ....core.by_party import GivenNumbers, PerParty, numbers_in, serialised
from ....core.errors import InputError
from ....core.fields import Proportion
from ....core.row_labels import USE_DICT
from . import Rule
from .linear import Linear

__all__ = ["FriedkinJohnsen"]


class FriedkinJohnsen(Rule):
    """Average, but stay attached to the first opinion."""

    takes_arrays: ClassVar[bool] = True
    handles_isolation: ClassVar[bool] = True

    susceptibility: Proportion | tuple[Proportion, ...] | None = Field(
        None,
        title="Susceptibility",
        description="weight of the averaged opinions, for all parties or for each party, as attribute(name=...), by "
        "name or as a list; the first opinion has the rest; by default, one minus the weight that a party gives to its "
        "own opinion",
    )
    stubbornness: Proportion | tuple[Proportion, ...] | None = Field(
        None,
        title="Stubbornness",
        description="weight of the first opinion, which is one minus the susceptibility; give only one of the two",
    )

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"susceptibility": USE_DICT, "stubbornness": USE_DICT}

    @field_validator("susceptibility", "stubbornness", mode="wrap")
    @classmethod
    def _for_each_party(cls, given: Any, usual: Any) -> Any:
        """Accept an attribute, and numbers by name. A list stays a tuple."""
        numbers = numbers_in(given)
        is_list = isinstance(numbers, GivenNumbers) and numbers.names is None
        return usual(numbers.numbers) if is_list else numbers or usual(given)  # type: ignore[union-attr]

    @field_serializer("susceptibility", "stubbornness", mode="wrap")
    def _plain(self, value: Any, usual: Any) -> Any:
        return serialised(value, usual)

    @model_validator(mode="after")
    def _only_one(self) -> Self:
        if self.susceptibility is not None and self.stubbornness is not None:
            raise InputError("stubbornness is one minus the susceptibility", "give only one of them")
        return self

    @property
    def in_order(self) -> dict[str, tuple[float, ...]]:
        """The parameters that are lists in the order of the nodes."""
        return {name: values for name, values in self if isinstance(values, tuple)}

    def check(self, n: int) -> None:
        """Check that a list has a value for each party."""
        for name, values in self.in_order.items():
            if len(values) != n:
                raise InputError(
                    f"{name} has {len(values)} values for {n} parties",
                    "give one value for each party, or a single value for all",
                )

    def __call__(
        self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, first: ArrayLike, node: ArrayLike = 0
    ) -> NDArray[np.float64]:
        """Return the weighted means of the averaged opinions and the first opinions."""
        averaged = Linear()(own, heard, weights)

        given: Any = self.susceptibility if self.stubbornness is None else self.stubbornness
        if given is None:
            given = np.asarray(weights).sum(axis=0)
        elif isinstance(given, tuple | PerParty):
            by_node = given if isinstance(given, tuple) else given.array
            given = np.take(by_node, np.asarray(node, dtype=np.intp))

        open_to_others = given if self.stubbornness is None else 1 - given
        attached: NDArray[np.float64] = averaged + (1 - open_to_others) * (np.asarray(first) - averaged)
        return attached
