"""Plots of one run, which ``model.plot()`` and the browser show.

`picture` chooses the panels. `diagrams` describes the picture of each model as plain data, which `rendering` draws with
matplotlib. `sequences` has the charts of messages.
"""
