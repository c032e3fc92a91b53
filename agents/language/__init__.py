"""Language models as parties: how accord asks them, checks their answers, and records the answers.

A `Speaker` builds requests and checks answers. `ask` returns the recorded answer to a request, or asks the server and
records its answer. A run can therefore be repeated without a server.
"""

from ...core.lazy import attach
lazy from .records import kept_in as kept_in
lazy from .records import recorded_in as recorded_in
lazy from .scripted import scripted_server as scripted_server

__getattr__, __dir__ = attach(__name__)
