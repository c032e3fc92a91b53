"""Players: run a model in which each party plays a given strategy.

Each replicate has its own random numbers, and seats the players of a role on its nodes in a random order. The payoffs
are therefore those of a party that knows its role, but not its node or its private values.
"""

from collections.abc import Collection, Iterable, Sequence
from functools import cached_property
from typing import Any, NamedTuple
from zlib import crc32

import numpy as np
import pandas as pd

from ....agents.conducts.honest import Honest
from ....agents.conducts.named import Named
from ....core.errors import InputError, UnknownNameError
from ....core.text_form import text_to_value
from ....experiments.result import Result
from ....experiments.user_code.model_types import has_network
from ....models.agreement import AgreementModel
from ....models.deals.base import DealingModel
from ....models.scenario import Scenario
from ....models.seeds import Seed, derive_seeds
from ...subjects.games import Floats
from ...subjects.incentives import ORDER_OF_MOVES, accounts
from ..stages import Stage, Stages
from .menus import HONEST, Choice, Menu

__all__ = ["PARTY", "Players", "Seating"]

PARTY = "party"
"""The role of parties that have no other one."""
Seating = tuple[Choice, ...]
"""The strategy of the player in each seat."""


class _Seat(NamedTuple):
    role: str
    node: int
    label: str
    role_in_model: str


class Players:
    """The parties of a model, ordered by role.

    Parameters
    ----------
    stages
        Runs the sweeps, with the model and its settings.
    menu
        The strategies by role or by the name of a party. The key "*" stands for each other role.
    progress
        Whether to show progress bars.

    Attributes
    ----------
    roles : list of str
        The role of each seat.
    menu : dict
        The strategies of each of these roles.
    sweeps : dict
        All sweeps so far, by name.

    Raises
    ------
    InputError
        If the menu names an unknown role.
    """

    def __init__(self, stages: Stages, menu: Menu, progress: bool | None) -> None:
        self.stages = stages
        self.progress = progress
        self._named = {*menu}
        self.sweeps: dict[str, Result] = {}
        self._seats: dict[int, list[_Seat]] = {}
        self._first = self._seated(Stage.TABLE, 0)
        self.roles = [seat.role for seat in self._first]
        unknown_roles = self._named - {*self.roles, "*"}
        if unknown_roles:
            raise UnknownNameError("role", min(unknown_roles), {*self.roles})
        self.menu = {role: menu.get(role, menu.get("*", [HONEST])) for role in self.roles}

    @cached_property
    def scenarios(self) -> list[Scenario]:
        """The scenario of each role and strategy. Raises InputError if the model refuses a strategy."""
        return [self.scenario(role, choice) for role in self.menu for choice in self.menu[role]]

    def scenario(self, role: str, choice: Choice) -> Scenario:
        """Return the scenario in which a whole role plays a strategy. Raise InputError if the model refuses it."""
        seating = [choice if seat_role == role else HONEST for seat_role in self.roles]
        space = self.stages.space
        return space.model.Scenario(**{**space.settings, **self._point(seating, self._first, choice.parts)})

    def gains(self, seatings: Sequence[Sequence[Seating]], stage: Stage) -> Floats:
        """Run the seatings of each replicate. Return the gain in each seat, which is NaN if the run failed.

        The result has the shape (replicates, seatings, seats).
        """
        columns = [*zip(*seatings, strict=True)]
        distinct = {column: place for place, column in enumerate(dict.fromkeys(columns))}
        all_seatings = [seating for column in distinct for seating in column]
        choices = [choice for seating in all_seatings for choice in seating]
        parameters = {name for choice in {*choices} for name in choice.parts}
        seats = [self._seated(stage, replicate) for replicate in range(len(seatings))]
        points = [
            self._point(column[replicate], of_replicate, parameters)
            for replicate, of_replicate in enumerate(seats)
            for column in distinct
        ]

        # the name depends on the runs, so that one folder can serve several menus and sizes
        checksum = crc32(str([len(seats), *self.roles, *(choice.text for choice in choices)]).encode())
        name = f"{stage.name.lower()}/{checksum:08x}"
        shown = self.progress if stage is Stage.TABLE else False
        self.sweeps[name] = self.stages.sweep(points, name, 1, stage, len(distinct), shown)

        gains = accounts(self.sweeps[name].parties)[0].reindex(columns=range(len(self.roles)), fill_value=0)
        by_node = gains.reindex(range(len(points))).to_numpy().reshape(len(seats), len(distinct), -1)
        nodes = np.array([[[seat.node for seat in of_replicate]] for of_replicate in seats])
        by_seat = np.take_along_axis(by_node, nodes, axis=2)
        return by_seat[:, [distinct[column] for column in columns]]

    @property
    def errors(self) -> list[str]:
        """The error of each run that has failed so far."""
        return [error for result in self.sweeps.values() for error in result.failed["error"]]

    def _point(
        self, seating: Iterable[Choice], seats: list[_Seat], parameters: Collection[str]
    ) -> dict[str, Any]:
        """Return the values of the parameters that give single parties their conducts, tactics and traders."""
        players = sorted(zip((seat.label for seat in seats), seating, strict=True), key=lambda pair: pair[0])
        point = {}
        for name in sorted({"conduct", *parameters}):
            value = self.stages.space.settings.get(name, {})
            parts = text_to_value(value) if isinstance(value, str) else getattr(value, "by_name", value)
            point[name] = {str(label): part for label, part in parts.items()}
            point[name] |= {label: choice.parts[name] for label, choice in players if name in choice.parts}

        chosen = {label for label, choice in players if "tactics" in choice.parts}
        for seat in seats:
            if seat.role_in_model in chosen and seat.label not in point["tactics"]:
                raise InputError(
                    f"{seat.role_in_model} is the name of a party and of a role, so its tactic would also apply to "
                    f"{seat.label}; rename the party"
                )

        # the conduct of a party that is named like a role would also apply to the other parties of this role
        namesakes = {seat.label: Honest() for seat in seats if seat.role_in_model in point["conduct"]}
        point["conduct"] = dict(sorted((namesakes | point["conduct"]).items()))
        return point | {"conduct": Named.given(point["conduct"] or {players[0][0]: Honest()})}

    def _seated(self, stage: Stage, replicate: int) -> list[_Seat]:
        """Return the seats in one replicate of a stage. Names and roles can depend on the random numbers."""
        seed = int(derive_seeds(self.stages.seed_of(stage), np.array([replicate]))[0])
        if seed not in self._seats:
            kind = self.stages.space.model
            model = kind(kind.Scenario(**self.stages.space.settings), rng=Seed(seed, 0), record=("parties",))
            assert has_network(model)
            labels = model.network.node_labels
            roles = _roles_in(model)
            order = np.random.default_rng(seed).permutation(len(labels)).tolist()
            singles = self._named - {*roles, PARTY, "*"}  # a key that names a role and a party means the role
            played = [
                label if label in singles else self._role(role)
                for label, role in zip(labels, roles, strict=True)
            ]
            seats = [_Seat(played[node], node, labels[node], roles[node]) for node in order]
            seats.sort(key=lambda seat: seat.role)
            if self._seats and self.roles != [seat.role for seat in seats]:
                raise InputError(
                    "the number of parties in a role differs between runs; fix the network and the roles, or pool all "
                    f"parties with menu={{'{PARTY}': [...]}}"
                )
            self._seats[seed] = seats
        return self._seats[seed]

    def _role(self, role: str) -> str:
        """Return a party's role in the game. The order of moves is a role only if the menu names it."""
        if role in ORDER_OF_MOVES and self._named.isdisjoint(ORDER_OF_MOVES):
            role = ""
        if role in self._named:
            return role
        if PARTY in self._named:
            return PARTY
        return role or PARTY


def _roles_in(model: AgreementModel) -> list[str]:
    """Return the role of each node before a run; empty texts if parties have none, or change sides."""
    assert isinstance(model, DealingModel)
    if len(model.node_roles):
        return [str(role or "") for role in model.node_roles]
    rows = pd.DataFrame(model.party_columns())
    sides: Any = rows.groupby("party")["side"].unique() if "side" in rows else []
    is_fixed = len(sides) == model.network.n and all(len(of_party) == 1 for of_party in sides)
    return [str(of_party[0]) for of_party in sides] if is_fixed else [""] * model.network.n
