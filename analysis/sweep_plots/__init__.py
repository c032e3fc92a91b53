"""Plots of a sweep, which ``result.plot()`` draws: any result against the factors. Begin with `picture`."""
