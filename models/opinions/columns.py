"""The columns of the model `Averaging`: their declarations, and the functions that compute them."""

from functools import partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.opinions.rules import Contact, Rule
from ...core.array_types import Indices, Values
from ...core.columns import Column, Worse
from ..records import PARTY_POSITION, SOLVED_FOR_REST, TRAITOR_NODES, format_party_names
from .setup import Setting

__all__ = [
    "OUTCOMES",
    "PARTY_OUTCOMES",
    "STEP_OUTCOMES",
    "measure_message_size",
    "outcome",
    "party_columns",
    "sd",
    "sd_column",
    "step_columns",
]


LOW, HIGH, MEAN, DISAGREEMENT = range(4)  # the places of the four statistics in `Opinions.measures`


def sd_column(opinions: str, *, worse: Worse) -> Column:
    """Return the declaration of a column with the standard deviation of some opinions."""
    meaning = (
        f"standard deviation of the {opinions}, with the divisor n - 1 for n opinions; 0 for a single one"
    )
    return Column.of_opinion(
        meaning, title=f"Standard deviation of {opinions}", worse=worse, is_magnitude=True
    )


def sd(disagreement: Any, n: int) -> Any:
    """Return the standard deviation of n opinions, from the Euclidean norm of their deviations from the mean."""
    return disagreement / max(n - 1, 1) ** 0.5


def _declare_mean_and_range(time: str, *, can_be_bit: bool) -> dict[str, Column]:
    """Return the columns with the mean, the lowest and the highest honest opinion. `time` is "initial" or "final"."""
    declare = partial(Column, "float64", "opinion", can_be_bit=can_be_bit, worse="neither")
    opinion = f"{time} honest opinion"
    return {
        f"{time}_mean": declare(f"mean of the {opinion}s", title=f"Mean {opinion}"),
        f"{time}_low": declare(f"smallest {opinion}", title=f"Lowest {opinion}"),
        f"{time}_high": declare(f"largest {opinion}", title=f"Highest {opinion}"),
    }


def _declare_disagreement(time: str, *, worse: Worse) -> Column:
    meaning = f"Euclidean norm of the {time} honest opinions' deviations from their mean"
    return Column.of_opinion(
        meaning, title=f"{time.capitalize()} disagreement (Euclidean norm)", worse=worse, is_magnitude=True
    )


OUTCOMES: dict[str, Column] = {
    "nodes": Column.of_parties("parties in the network", title="Number of parties", worse="neither"),
    "edges": Column("int64", "edges", "links in the network", title="Number of links", worse="neither"),
    "messages": Column.of_messages(
        "opinions that honest parties sent or received", title="Number of messages", worse="neither"
    ),
    "bytes": Column(
        "int64",
        "bytes",
        "size of all messages, with 8 bytes for each opinion, and for the mass that push-sum sends with it",
        title="Total size of messages (bytes)",
        worse="neither",
    ),
    "value": Column(
        "float64",
        "opinion",
        "mean of the final honest opinions; missing if they do not agree",
        can_be_bit=True,
        is_agreed_value=True,
        title="Consensus value",
        worse="neither",
    ),
    **_declare_mean_and_range("initial", can_be_bit=False),
    **_declare_mean_and_range("final", can_be_bit=True),
    "initial_disagreement": _declare_disagreement("initial", worse="neither"),
    "final_disagreement": _declare_disagreement("final", worse="higher"),
    "initial_sd": sd_column("initial honest opinions", worse="neither"),
    "final_sd": sd_column("final honest opinions", worse="higher"),
    "mean_error": Column.of_opinion(
        "largest distance between the mean of the honest opinions and its initial value, over all steps",
        title="Largest drift of the honest mean",
        worse="higher",
        is_magnitude=True,
    ),
    "traitor_nodes": TRAITOR_NODES,
    "solved_for_rest": SOLVED_FOR_REST,
}


def measure_message_size(rule: Rule, coordinates: int = 1) -> int:
    """Return the bytes of one message. It has an opinion and, in push-sum, also a mass."""
    masses = 1 if rule.contact is Contact.PUSH else 0
    return 8 * (coordinates + masses)


def outcome(
    setting: Setting,
    rule: Rule,
    first: Values,
    last: Values,
    *,
    messages: int,
    mean_error: float,
    agreed: bool,
    is_solved: bool,
) -> dict[str, Any]:
    """Return the values of `OUTCOMES` for a run.

    `first` and `last` are the four statistics of the initial and the final honest opinions.
    """
    honest = setting.network.n - len(setting.traitors)
    return {
        "nodes": setting.network.n,
        "edges": setting.network.m,
        "messages": messages,
        "bytes": measure_message_size(rule) * messages,
        "value": float(last[MEAN]) if agreed else np.nan,
        "initial_mean": float(first[MEAN]),
        "initial_low": float(first[LOW]),
        "initial_high": float(first[HIGH]),
        "final_mean": float(last[MEAN]),
        "final_low": float(last[LOW]),
        "final_high": float(last[HIGH]),
        "initial_disagreement": float(first[DISAGREEMENT]),
        "final_disagreement": float(last[DISAGREEMENT]),
        "initial_sd": sd(float(first[DISAGREEMENT]), honest),
        "final_sd": sd(float(last[DISAGREEMENT]), honest),
        "mean_error": mean_error,
        "traitor_nodes": format_party_names(np.sort(setting.traitors).tolist(), setting.network.labels),
        "solved_for_rest": is_solved,
    }


STEP_OUTCOMES: dict[str, Column] = {
    "disagreement": Column.of_opinion(
        "Euclidean norm of the honest opinions' deviations from their mean",
        title="Disagreement (Euclidean norm)",
        worse="higher",
        is_magnitude=True,
    ),
    "range": Column.of_opinion(
        "range of the honest opinions", title="Range of honest opinions", worse="higher", is_magnitude=True
    ),
    "mean": Column.of_opinion("mean of the honest opinions", title="Mean honest opinion"),
    "sd": sd_column("honest opinions", worse="higher"),
}


def step_columns(history: Values) -> dict[str, NDArray[Any]]:
    """Return the step numbers and `STEP_OUTCOMES` without `sd`. `history` has the statistics of each step, (4, s)."""
    return {
        "step": np.arange(history.shape[1]),
        "disagreement": history[DISAGREEMENT],
        "range": history[HIGH] - history[LOW],
        "mean": history[MEAN],
    }


PARTY_OUTCOMES: dict[str, Column] = {
    "party": PARTY_POSITION,
    "label": Column.of_text("the node's name"),
    "role": Column.of_text("negotiator or traitor"),
    "opinion": Column.of_opinion(
        "the party's own opinion; a traitor can quote other opinions", title="Opinion"
    ),
}


def party_columns(setting: Setting, steps: Indices, opinions: Values) -> dict[str, NDArray[Any]]:
    """Return the step numbers and the values of `PARTY_OUTCOMES`. The opinions have one row for each step, (s, n)."""
    n = setting.network.n
    roles = np.full(n, "negotiator", dtype=object)
    roles[setting.traitors] = "traitor"
    return {
        "step": np.repeat(steps, n),
        "party": np.tile(np.arange(n), len(steps)),
        "label": np.tile(np.array(setting.network.node_labels, dtype=object), len(steps)),
        "role": np.tile(roles, len(steps)),
        "opinion": opinions.ravel(),
    }
