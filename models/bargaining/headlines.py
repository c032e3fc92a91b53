"""The results that a sweep of negotiations shows first. They depend on what its runs compare."""

import re
from typing import Any

from ..records import find_price_column, has_traitors, list_entry_names

__all__ = ["choose_headlines", "choose_lead", "compares_tactics"]


def choose_headlines(runs: Any, usual: tuple[str, ...]) -> tuple[str, ...]:
    """Return the headlines. The total gain follows the efficiency, whose mean ignores the size of the stakes.

    With discounting, the total gain leads, because the efficiency also ignores the cost of delay. If the
    reservation values vary, the utilities lead: a better outside option raises a party's utility, but lowers
    its gain, which is measured from this option. A single issue already shows who is better off.
    """
    names = list(_choose_gains_and_price(runs, usual))
    issue = _find_single_issue(runs)
    if issue is not None and issue not in names:
        place = 2 if names[0] == "first_role_gain" else 1  # the gains of the two sides stay together
        names.insert(place, issue)
    if "realised_efficiency" in runs.columns and "total_gain" in runs.columns:
        place = 0 if _has_discounting(runs) else names.index("realised_efficiency") + 1
        names.insert(place, "total_gain")
    if issue is None and _varies_reservation(runs):
        names = ["utility", "rival_utility", *names]
    return tuple(names)


def choose_lead(runs: Any) -> str | None:
    """Return the gain of the first side if both play the equilibrium: they agree at once, and only the split varies.

    If the reservation values vary, this gain would fall as the party's position improves, so it does not lead.
    With traitors, the gain of the honest parties leads, because the first side can be either the liar or its victim.
    """
    is_equilibrium = list_entry_names(runs, "tactic") == list_entry_names(runs, "rivals") == {"equilibrium"}
    if _has_one_victim(runs):
        return "honest_gain"  # readers see its change
    if _varies_reservation(runs):
        return None
    if not is_equilibrium:
        # the advantage of a tactic would mix the runs in which it lies with those in which it is the victim
        hides_traitors = has_traitors(runs) and compares_tactics(runs) and not _has_discounting(runs)
        return "realised_efficiency" if hides_traitors else None
    if has_traitors(runs):
        return "honest_gain"
    return "first_role_gain" if _has_roles(runs) else "first_party_gain"


def _has_one_victim(runs: Any) -> bool:
    """Return whether each run is a single session, and the runs show what traitors change for the honest party."""
    if not has_traitors(runs) or _has_roles(runs) or not {"tables", "honest_change"} <= set(runs.columns):
        return False
    return bool((runs["tables"] == 1).all() and runs["honest_change"].notna().all())


def _has_roles(runs: Any) -> bool:
    """Return whether the gains of the roles lead. In one session, they are those of the parties."""
    if "first_role_gain" not in runs.columns or not runs["first_role_gain"].count():
        return False
    has_several_sessions = "tables" in runs.columns and bool((runs["tables"] > 1).any())
    return has_several_sessions or "roles" in runs.columns or "capacity" in runs.columns


def _choose_gains_and_price(runs: Any, usual: tuple[str, ...]) -> tuple[str, ...]:
    """Return the headlines, with the price and the gain of each side. A mean over all would hide who gains."""

    def select_columns_with_values(*names: str) -> tuple[str, ...]:
        present = [name for name in names if name in runs.columns]
        return tuple(name for name in present if runs[name].count())

    issues = [name for name in runs.columns if str(name).startswith("issue_")]
    price = find_price_column(select_columns_with_values(*issues))
    has_capacity = "capacity" in runs.columns and (runs["capacity"].dropna().astype(str) != "None").any()
    has_roles = _has_roles(runs)
    has_traitor_gains = select_columns_with_values("traitor_gain")

    sides: tuple[str, ...] = ("first_role_gain", "other_roles_gain") if has_roles else ()
    pooled: tuple[str, ...] = usual[2:]
    if has_roles and not has_traitor_gains:
        pooled = tuple(name for name in pooled if name != "honest_gain")

    advantage = select_columns_with_values("advantage") if compares_tactics(runs) else ()

    if has_capacity:  # a share of all sessions would count those that no capacity permits
        return (*advantage, *sides, *price, "possible_deal_share", "blocking_pairs", usual[0], *pooled)

    sides = sides or select_columns_with_values("first_party_gain", "other_parties_gain")
    gains = (*pooled, *sides) if has_traitor_gains else (*sides, *pooled)
    first = (*advantage, usual[0], *price)
    if len(first) == 2:  # short summaries have four of these, and must not separate the first two gains
        return (*first, *gains[:2], *usual[1:2], *gains[2:])
    return (*first, *usual[1:2], *gains)


def compares_tactics(runs: Any) -> bool:
    """Return whether the tactics vary, and the parties have no roles."""
    tactics = [name for name in runs.columns if _is_tactic_column(name)]
    return not _has_roles(runs) and any(runs[name].nunique() > 1 for name in tactics)


def _has_discounting(runs: Any) -> bool:
    """Return whether some run has a domain whose parameter `discount` is below 1."""
    discounts = re.findall(r"\d[\d.e-]*", " ".join(_list_domain_levels(runs, "discount")))
    return any(float(discount) < 1 for discount in discounts)


def _varies_reservation(runs: Any) -> bool:
    """Return whether some kind of domain occurs with different reservation values."""
    if "domain.reservation" in runs.columns:
        return len(_list_domain_levels(runs, "reservation")) > 1
    if "domain" not in runs.columns:
        return False

    domains = runs[["domain"]].dropna().astype(str).drop_duplicates()
    kinds = domains["domain"].str.split("(").str[0]
    return any(len(_list_domain_levels(group, "reservation")) > 1 for _, group in domains.groupby(kinds))


def _list_domain_levels(runs: Any, parameter: str) -> set[str]:
    """Return the values of a parameter of the domains, as texts. An empty text stands for the default."""
    if f"domain.{parameter}" in runs.columns:
        return set(runs[f"domain.{parameter}"].dropna().astype(str))
    if "domain" not in runs.columns:
        return set()

    domains = runs["domain"].dropna().astype(str).unique()
    matches = [re.search(rf"\b{parameter}=(\[.*?\]|[^,)]+)", domain) for domain in domains]
    return {match[1] if match else "" for match in matches}


def _find_single_issue(runs: Any) -> str | None:
    """Return the column of the only issue, if it has values. Issues with words appear only in the column `deal`."""
    issues = [str(name) for name in runs.columns if str(name).startswith("issue_")]
    if len(issues) != 1 or not runs[issues[0]].count():
        return None
    deals = runs["deal"].dropna().unique() if "deal" in runs.columns else ()
    return None if any(deal.count("=") > 1 for deal in deals) else issues[0]


def _is_tactic_column(name: str) -> bool:
    return name == "tactic" or name.startswith(("tactic.", "rivals."))
