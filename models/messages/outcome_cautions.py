"""Cautions about sweeps whose traitors are missing or too weak, or whose scores measure something unexpected."""

from collections.abc import Sequence

lazy import pandas as pd

from ...agents.conducts import conducts
from ...agents.conducts.named import Named
from ...agents.messages.protocols import Faults
from ...core.by_party import FromAttribute
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ...core.standard_attacks import BYZANTINE
from ..scenario import Scenario
from ..verdict import Kind, Property
from .abandoned_runs import mark_abandoned_runs
from .run_settings import number_settings, read_parameter

__all__ = ["list_attack_cautions", "list_quorum_cautions", "list_tolerance_cautions"]


def list_attack_cautions(
    runs: pd.DataFrame, scenario_class: type[Scenario], properties: Sequence[Property]
) -> list[Caution]:
    """Return a caution if traitors broke nothing where a guarantee is missing, and not all attacks were tried."""
    safety = [claim.name for claim in properties if claim.kind is Kind.SAFETY]
    if not {*safety, "covered", "termination", "traitor_nodes"} <= set(runs.columns):
        return []
    runs = runs[runs["traitor_nodes"].fillna("").ne("")]
    if "liars" in runs.columns:  # faulty clients are among these nodes, but have a conduct of their own
        runs = runs[read_parameter(runs, scenario_class, "traitors").ne("0")]

    count = _count_unshaken_settings(runs, scenario_class, safety) if len(runs) else 0
    if not count:
        return []
    settings = "1 setting" if count == 1 else f"{count:,} settings"
    caution = Caution(
        f"safety held in {settings} outside the proven bounds or with lossy links, but these traitors may be too weak",
        CautionKind.MILD_CONDUCT,
        subject="conduct",
        fix=f'sweep with conduct="{BYZANTINE}" to try {", ".join(scenario_class.standard_attacks)}',
        caption="these traitors may be too weak",
        plain=f"in {settings}, the protocol may only seem safe, because not all standard attacks were tried",
    )
    return [caution]


def _count_unshaken_settings(runs: pd.DataFrame, scenario_class: type[Scenario], safety: list[str]) -> int:
    """Count the settings that look good, perhaps only because of their traitors. A setting pools what they control."""
    pooled = ("conduct", *scenario_class.tolerance_criterion.pooled)
    settings = number_settings(runs, scenario_class, pooled)
    names = read_parameter(runs, scenario_class, "conduct").str.partition("(")[0]
    attacks = scenario_class.standard_attacks
    attack_counts = names.where(names.isin(attacks)).groupby(settings).transform("nunique")

    is_examined = attack_counts < len(attacks)
    is_chosen = any(name.partition(".")[0] == "conduct" for name in runs.columns)
    are_liars = _mark_liars(runs, scenario_class)
    # a user who chooses crashes wants no lies, and a default that lies is a strong attack
    is_examined &= are_liars if is_chosen else ~are_liars

    is_unproven = ~runs["covered"].astype(bool)
    marks = runs[[]].assign(
        broken=runs[safety].isin(["violated"]).any(axis=1),
        finished=runs["termination"].isin(["held"]) & ~mark_abandoned_runs(runs),
        unproven=is_unproven,
        lossy=_mark_lossy_channels(runs, scenario_class),
    )
    shares = marks[is_examined].groupby(settings[is_examined]).mean()
    safe = shares[shares["broken"] == 0]
    if not is_chosen:  # the default is a crash, which is itself a strong attack on lossy links
        return int((safe["unproven"].gt(0) & safe["finished"].eq(1)).sum())
    survives_without_proof = safe["unproven"].gt(0) & safe["finished"].gt(0)
    mostly_survives_losses = safe["lossy"].gt(0) & safe["finished"].gt(0.5)
    return int((survives_without_proof | mostly_survives_losses).sum())


def _mark_lossy_channels(runs: pd.DataFrame, scenario_class: type[Scenario]) -> BoolSeries:
    channels = read_parameter(runs, scenario_class, "channel").str.replace("loss(p=0.0)", "")
    return channels.str.contains("loss") & (runs.get("channel.p") != 0)


def _mark_liars(runs: pd.DataFrame, scenario_class: type[Scenario]) -> BoolSeries:
    levels = read_parameter(runs, scenario_class, "conduct")
    return levels.isin([level for level in levels.unique() if _is_lie(level)])


def _is_lie(level: str) -> bool:
    """Return whether a conduct does more than crash, or lose and delay messages."""
    try:
        conduct = conducts.choose(level)
    except InputError:  # a user's class is not imported for this
        return True
    if isinstance(conduct, FromAttribute):  # only the table of parties shows its conducts
        return False
    parts = conduct.by_name.values() if isinstance(conduct, Named) else [conduct]
    return any(part.faults is Faults.BYZANTINE for part in parts)


def list_tolerance_cautions(runs: pd.DataFrame, scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution if a sweep compares values of `f` without traitors.

    An `f` that follows from other factors, such as the size of the network, is not compared. A sweep of
    schedulers needs no traitors, because the scheduler is its adversary.
    """
    if "scheduler" in runs.columns and runs["scheduler"].nunique() > 1:
        return []
    if not {"f", "traitor_nodes"} <= set(runs.columns) or runs["traitor_nodes"].dropna().ne("").any():
        return []
    if "traitors" in runs.columns and runs["traitors"].any():  # an adaptive conduct may corrupt nobody
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    settings = runs[factors].astype(str).drop_duplicates()
    if not settings.assign(f="").duplicated().any():
        return []
    caution = Caution(
        "f varies, but no run has traitors",
        CautionKind.NO_TRAITORS,
        subject="f",
        reason="f only configures the protocol",
        fix="to test what it tolerates, also vary traitors",
        results=("succeeded", "solved", "served_share", "all_answered", "consistent", "one_deal"),
        caption="f varies, but no run has traitors",
        plain="the protocol is configured for different numbers of faults, but no run has traitors",
    )
    return [caution]


def list_quorum_cautions(runs: pd.DataFrame, scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution if stores seem to serve their clients, although they have lost their quorum for good."""
    if not {"quorum_lost", "served_share"} <= set(runs.columns):
        return []
    # servers that are silent from the start can cut off one client, while the others are served to the end
    has_failed_later = read_parameter(runs, scenario_class, "conduct") != "silent"
    count = int((has_failed_later & runs["quorum_lost"].eq(True) & runs["served_share"].gt(0)).sum())
    if not count:
        return []
    share = f"{count:,} of {len(runs):,} runs"
    caution = Caution(
        f"{share} served some commands but lost a quorum for good",
        CautionKind.UNFAIR_COMPARISON,
        consequence="served_share and throughput can be work from before the loss",
        fix="to see which clusters survive, use quorum_lost",
        results=("served_share", "throughput"),
        plain=f"in {share}, commands count as served although a quorum was lost for good",
    )
    return [caution]
