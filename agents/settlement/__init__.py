"""Settlement: accounts of goods and money, blocks of transfers with receipts, and evidence against liars."""

from ...core.lazy import attach
lazy from .accounts import Accounts as Accounts
lazy from .accounts import Result as Result
lazy from .accounts import transfers as transfers
lazy from .evidence import Evidence as Evidence
lazy from .evidence import convicted as convicted

__getattr__, __dir__ = attach(__name__)
