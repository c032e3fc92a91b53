import pytest
from accord.analysis.run_plots.diagrams.holdings import holdings
from accord.analysis.run_plots.diagrams.payoffs import payoffs
from accord.analysis.run_plots.diagrams.plots import Plot
from accord.analysis.run_plots.diagrams.proposals import proposals
from accord.analysis.run_plots.diagrams.schedule import schedule
from accord.models import Coalition, Dispatch, Exchange, Legislature


def bars(plot: Plot) -> dict[str, list[float]]:
    return {each.name: each.xy[:, 0].round(6).tolist() for each in plot.marks if each.name}


def test_a_proposer_pays_two_partners_what_they_want() -> None:
    (plot,) = proposals(Legislature(network="complete(n=5)", discount=0.8, rng=1).run())
    assert bars(plot) == {
        "Proposer": [68],
        "Votes yes": [16] * 2,
        "Votes no": [0] * 2,
        "Least share that it wants": [16] * 4,
    }
    assert plot.title == "Proposal 1 passes with 3 votes; it needs 3"


def test_members_and_others_are_beside_no_and_full_cooperation() -> None:
    assert bars(payoffs(Coalition(rng=1).run())[0]) == {
        "Member": [11.5] * 3,
        "Outside": [15.5] * 7,
        "No cooperation": [9.5] * 10,
        "Full cooperation": [50] * 10,
    }


def test_money_is_beside_the_start() -> None:
    model = Exchange(exchange="coin", endowment="equal", network="complete(n=4)", max_steps=9, rng=1).run()
    shown = bars(holdings(model)[0])
    assert (shown["Honest party"], shown["At the start"]) == (model.wealth.tolist(), [10] * 4)


def test_a_unit_that_claims_high_costs_delivers_too_little() -> None:
    plot, _ = schedule(Dispatch(traitors=1, placement="first", conduct="misreport", rng=1).run())
    assert bars(plot)["Traitor"][0] < bars(plot)["Cheapest schedule"][0] == pytest.approx(393.2, abs=0.1)
    assert "unit 0 claims a cost of 9.66, truly 8.78" in bars(plot)
