"""Moved modules: the import paths of earlier versions still work.

For example, `accord.agents.rules.w_msr` is now `accord.agents.opinions.rules.w_msr`. Programs, pickles and manifests
that use the old path get the new module and a DeprecationWarning. When you move a module, add it to `_FOLDERS`, or to
`MOVED` if its name changes. This also covers its submodules. If you rename the file of an entry in a catalogue, the old
name becomes a synonym of the entry.
"""

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import Any

from ..core.user_line import warn_at_user_line

__all__ = ["DIAGRAM_VIEWS", "MOVED", "current_name"]

_FOLDERS = {
    ("agents", "core"): "advice by_party catalogue errors fields parameters permissions shell",
    ("agents", "agents.bargaining"): "acceptances opponents outcomes preferences profile solutions tactics",
    ("agents", "agents.exchange"): "edgeworth exchanges",
    ("agents", "agents.messages"): "abstaining keys lockstep machine outage protocols quota relay twins",
    ("agents", "agents.stores"): "client command owner",
    ("agents", "agents.stores.registers"): "quorums register",
    ("agents.ledger", "agents.stores"): "fold log",
    ("agents.ledger", "agents.stores.hotstuff"): "blocks tree validator",
    ("agents.ledger", "agents.stores.pbft"): "certificates phases replica slots",
    ("agents.protocols", "agents.stores.protocols"): (
        "abd dissemination hotstuff masking merkle_disk pbft raft read_one"
    ),
    ("analysis", "analysis.drawing"): "heat_map median_lines node_link state_graph stress_layout style",
    ("analysis.drawing", "analysis"): "labels",
    ("analysis.pictures", "analysis"): "notebook",
    ("analysis.browser", "analysis.subjects"): "held_values",
    ("analysis.drawing", "analysis.diagrams"): "sketch",
    ("analysis.drawing", "analysis.pictures"): "plots",
    ("analysis", "analysis.reports"): (
        "citation methods odd plain_text references report side_by_side sources tables"
    ),
    ("analysis", "analysis.runs"): "frames quantities rebuilding scenarios separation verdicts",
    ("analysis", "analysis.statistics"): "by_factor comparisons intervals summary",
    ("analysis", "analysis.subjects"): (
        "deal_prices defences negotiation_traces nemeses opinion_clusters opinions tactic_payoffs treaties"
    ),
    ("experiments", "experiments.designs"): (
        "design levels nesting parts plan planning precision sampling tables"
    ),
    ("experiments", "experiments.executors"): "block packet progress running",
    ("experiments", "experiments.folders"): (
        "journal layout links locking manifest sessions shard_tables shards store"
    ),
    ("experiments", "experiments.frames"): "column_page controls outcomes selecting tidying",
    ("experiments", "experiments.maintenance"): (
        "contents corrections growing meanings merging rewriting verifying"
    ),
    ("experiments", "experiments.model_checking"): "exploration exploring",
    ("experiments", "experiments.sharing"): "bundle_texts bundling comparing replaying run_file",
    ("experiments", "experiments.user_code"): (
        "loading model_source own_modules own_parts provenance stored_files"
    ),
    ("experiments", "models.spreadsheets"): "conditions",
    ("experiments.designs", "models.spreadsheets"): "conditions",
    ("experiments.maintenance", "experiments.past_faults"): (
        "affected_runs corrections earlier_plans filled_caches inner_settings inputs late_faults missed_stalls "
        "mixtures old_networks old_seeds outdated restored_scenarios shared_state stored_parts truthful_traitors "
        "worst_placements"
    ),
    ("models", "models.bargaining"): "bargain domains genius procedures",
    ("models", "models.deals"): "deal inequality quotes",
    ("models", "models.dispatch"): "cases economic_dispatch",
    ("models", "models.exchange"): "endowments holdings",
    ("models", "models.market"): "institutions order_book valuations",
    ("models", "models.matching"): "balanced links manea matchings",
    ("models", "models.messages"): "borders channels guarantees pool schedulers shrinking simulation",
    ("models.mesa_model", "models.society"): (
        "class_gains copying declared_topic guessed_topic honest_values imitation says server_room society spreading "
        "topic undeclared_topics"
    ),
    ("models.networks.formats", "models.spreadsheets"): "decimals sheet",
    ("models", "models.stores"): "audit histories linearizability",
}
"""The modules that are now in another folder, by their old and their new folder."""
DIAGRAM_VIEWS = (
    "accusations answers branches gains holdings ledger majority messengers offers pairs payoffs plane "
    "offer_space price_path proof_tree proposals robots schedule server_logs sessions settled_blocks shard_boxes "
    "critical_section supply_and_demand told_values votes waiting"
)
"""The views that had a module of their own. Today, the browser draws them from diagrams."""

MOVED = {
    f"{old}.{name}": f"{new}.{name}" for (old, new), names in _FOLDERS.items() for name in names.split()
} | {
    **{f"analysis.browser.views.{name}": "analysis.browser.plots" for name in DIAGRAM_VIEWS.split()},
    "compiled": "core.compiled",
    "display": "core.display",
    "lazy": "core.lazy",
    "moved": "compat.moved",
    "released": "compat",
    "agents.lookup": "core.name_search",
    "agents.crowd": "agents.messages.batch",
    "agents.ledger": "agents.merkle",
    "agents.ledger.merkle": "agents.merkle.tree",
    "agents.party.votes": "agents.quorum",
    "agents.puppet": "agents.messages.faulty_machine",
    "agents.register_client": "agents.stores.registers.client",
    "agents.register_protocol": "agents.stores.registers.base",
    "agents.rules": "agents.opinions.rules",
    "agents.signed": "agents.messages.signature_chain",
    "agents.traders": "agents.market.traders",
    "analysis.browser.behind": "analysis.browser.cell_runs",
    "analysis.browser.grid": "compat.wrappers.grid",
    "analysis.browser.trail": "analysis.subjects.held_values",
    "analysis.browser.trouble": "analysis.browser.error_messages",
    "analysis.deal_predictions": "analysis.subjects",
    "analysis.run_plots.diagrams.concessions": "analysis.run_plots.diagrams.offers",
    "analysis.run_plots.diagrams.market_prices": "analysis.run_plots.diagrams.supply_and_demand",
    "analysis.run_plots.diagrams.ratifications": "analysis.run_plots.diagrams.votes",
    "analysis.diagrams": "analysis.run_plots.diagrams",
    "analysis.drawing": "analysis.styles",
    "analysis.encounters": "analysis.subjects.tournaments",
    "analysis.entries": "analysis.reports.catalogue_entries",
    "analysis.figures.double_auction": "analysis.figures.bilateral_trade",
    "analysis.figures.efficiency": "analysis.figures.negotiation_welfare",
    "analysis.figures.power_network": "analysis.figures.network_gains",
    "analysis.figures.rounds": "analysis.figures.consensus_rounds",
    "analysis.measures.double_auction": "analysis.measures.bilateral_trade",
    "analysis.measures.rounds": "analysis.measures.consensus_rounds",
    "analysis.measures.threshold": "analysis.measures.protocol_threshold",
    "analysis.pictures": "analysis.sweep_plots",
    "analysis.pictures.main": "analysis.diagrams",
    "analysis.pictures.many_runs": "analysis.sweep_plots.picture",
    "analysis.pictures.one_run": "analysis.run_plots.picture",
    "analysis.pictures.plots": "analysis.run_plots.rendering",
    "analysis.predictions": "analysis.subjects",
    "analysis.reports.plain_text": "analysis.reports.escaping",
    "analysis.reports.shown": "analysis.reports.result_report",
    "analysis.reports.side_by_side": "analysis.reports.parallel",
    "analysis.sequence_chart": "analysis.sequences.chart",
    "analysis.sequence_lines": "analysis.sequences.lines",
    "analysis.sequence_sheet": "analysis.sequences.sheet",
    "analysis.sequence_text": "analysis.sequences.text",
    "analysis.sequences": "analysis.run_plots.sequences",
    "experiments.designs.run_warnings": "experiments.designs.run_cautions",
    "experiments.designs.setting_warnings": "experiments.designs.setting_cautions",
    "analysis.subjects.bias": "analysis.subjects.regulation",
    "analysis.subjects.coordination": "analysis.subjects.two_generals",
    "analysis.subjects.deal_prices": "analysis.subjects.market",
    "analysis.subjects.defences": "analysis.subjects.settlement",
    "analysis.subjects.mesa_space": "analysis.subjects.mesa_model",
    "analysis.subjects.mining": "analysis.subjects.chains",
    "analysis.subjects.negotiation_traces": "analysis.subjects.negotiation",
    "analysis.subjects.nemeses": "analysis.subjects.stores",
    "analysis.subjects.opinion_clusters": "analysis.subjects.opinions",
    "analysis.subjects.responses": "analysis.subjects.guarantees",
    "analysis.subjects.scaling": "analysis.subjects.ledgers",
    "analysis.subjects.speakers": "analysis.subjects.language",
    "analysis.subjects.tactic_payoffs": "analysis.subjects.tournaments",
    "analysis.subjects.wealth": "analysis.subjects.exchange",
    "analysis.theory.competitive": "analysis.theory.zero_intelligence",
    "analysis.theory.cost": "analysis.theory.message_cost",
    "analysis.theory.double_auction": "analysis.theory.bilateral_trade",
    "analysis.traces": "analysis.subjects.negotiation",
    "commands.entries": "commands.listing",
    "commands.error_places": "core.error_places",
    "models.signatures": "models.declarations",
    "experiments.executors.copies": "experiments.executors.forks",
    "experiments.executors.pickling": "core.pickling",
    "experiments.folder_files": "experiments.folders.file_names",
    "experiments.schema": "experiments.frames.columns",
    "experiments.shared_columns": "experiments.frames.columns",
    "models.assembly": "models.treaties.setup",
    "models.bargain_files": "models.bargaining.files",
    "models.bargaining.interface": "models.bargaining.scenario",
    "models.cluster": "models.stores.setup",
    "models.consistency": "models.stores.registers.consistency",
    "models.continuation": "models.bargaining.legislature.continuation",
    "models.council": "models.messages.setup",
    "models.course": "models.opinions.batch",
    "models.dealing_model": "models.deals.base",
    "models.delivery": "models.dispatch.judge",
    "models.exchange.meetings": "models.exchange.pairs",
    "models.exchange.terms": "models.exchange.encounters",
    "models.exchange_audit": "models.exchange.audit",
    "models.exchange_terms": "models.exchange.encounters",
    "models.floor": "models.market.session",
    "models.lying": "models.bargaining.liars",
    "models.market.interface": "models.market.scenario",
    "models.market_monitors": "models.market.judge",
    "models.meetings": "models.exchange.pairs",
    "models.mesa_model.society_channel": "models.society.channel",
    "models.mesa_model.society_constructor": "models.society.constructor",
    "models.mesa_model.society_kinds": "models.society.kinds",
    "models.mesa_model.society_reporters": "models.society.reporters",
    "models.mesa_model.society_run": "models.society.run",
    "models.mesa_model.society_scenario": "models.society.scenario",
    "models.mesa_model.society_state": "models.society.state",
    "models.message_model": "models.messages.base",
    "models.messages.interface": "models.messages.scenario",
    "models.monitors": "models.messages.judge",
    "models.networks.design": "models.networks.optimal_weights",
    "models.networks.formats.beginnings": "models.networks.formats.recognition",
    "models.networks.matrix_files": "models.networks.formats.matrix",
    "models.price_ledger.own_servers": "compat.wrappers.price_ledger",
    "models.schedule": "models.messages.trace",
    "models.schedules": "models.market.supply_demand",
    "models.side_by_side": "models.messages.batch",
    "models.standing": "models.bargaining.deal_quality",
    "models.store_model": "models.stores.base",
    "models.table": "models.bargaining.session",
}
"""The next path of each moved module, by its old path. Both paths omit the leading ``accord``."""


def current_name(module: str) -> str:
    """Return the current import path of a module.

    >>> current_name("accord.agents.rules.w_msr"), current_name("numpy")
    ('accord.agents.opinions.rules.w_msr', 'numpy')
    """
    package, _, path = module.partition(".")
    if package != "accord":
        return module
    above, below = path, ""
    while above:
        if above in MOVED:
            return current_name(f"{package}.{MOVED[above]}{below}")
        above, _, last = above.rpartition(".")
        below = f".{last}{below}"
    return module


class _MovedSpec(ModuleSpec):
    """The specification of an old name. With ``python -m``, relative imports start from the folder of the new name."""

    @property
    def parent(self) -> str:
        """The package that contains the module now."""
        return current_name(self.name).rpartition(".")[0]


class _Finder(MetaPathFinder, Loader):
    """An import hook that finds moved modules under their old names."""

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        return None if current_name(fullname) == fullname else _MovedSpec(fullname, self)

    def get_code(self, fullname: str) -> CodeType | None:
        """Return the code of the moved module, which ``python -m`` runs."""
        name = current_name(fullname)
        spec = find_spec(name)
        loader: Any = spec and spec.loader
        code: CodeType | None = loader.get_code(name)
        return code

    def exec_module(self, module: ModuleType) -> None:
        """Put the moved module in place of the empty module that Python created."""
        old, new = module.__name__, current_name(module.__name__)
        warn_at_user_line(f"{old} is now {new}; import it from there", DeprecationWarning)
        sys.modules[old] = import_module(new)


# The hook must be first. Otherwise Python's own finder would load the files of a moved package a second time, under
# their old names.
sys.meta_path.insert(0, _Finder())
