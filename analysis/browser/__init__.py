"""The browser: watch a run of any model step by step, and explore the results of a sweep.

A `Playback` is a run that can show any of its steps. An `Address` is the text in the address bar that opens a run at a
step. `controls` are the inputs for the parameters of a scenario, and `views` are the charts. These parts are plain
Python. Only the pages and their server need Solara (the extra `browser`).

`for_solara_viz` shows a model in Mesa's own page, SolaraViz. This page cannot go back to an earlier step. After an
invalid input, it cannot keep the last valid run.

>>> from accord.analysis.browser.address import Address
>>> from accord.analysis.browser.playback import Playback
>>> from accord.models import Averaging
>>> Playback(Averaging, Address("averaging", {"network": "petersen"}, seed=1, step=5)).model.clock
5
"""

from ...core.lazy import attach
lazy from . import views as views
lazy from .address import Address as Address
lazy from .mesa_page import for_solara_viz as for_solara_viz
lazy from .playback import Playback as Playback

__getattr__, __dir__ = attach(__name__)
