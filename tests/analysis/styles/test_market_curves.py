"""The curves of a market."""

from accord.analysis.styles.market_curves import controls, curves
from accord.models.market.interventions import Interventions
from accord.models.market.supply_demand import Schedules
from matplotlib.figure import Figure


def test_a_tax_raises_supply_and_controls_are_lines() -> None:
    ax = Figure().add_subplot()
    curves(ax, Schedules(((5, 8),), ((3, 4),), 0, 10), 2)
    controls(ax, Interventions(floor=0, reserve=2))
    shown = {each.get_label(): each.get_data().values.tolist() for each in ax.patches}
    assert shown == {"Demand": [8, 5], "Supply": [3, 4], "Supply plus tax": [5, 6]}
    assert [(each.get_label(), each.get_ydata()[0]) for each in ax.lines] == [
        ("Floor", 0),
        ("Reserve price", 2),
    ]
