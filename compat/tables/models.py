"""The released names of the layer `models`."""

from numbers import Integral

from ..entries import Alias, Arguments, Entry, Keywords, Removed, Wrapper
from . import networks

_FLOOR = Keywords({"floor": "session"})

NAMES: dict[str, dict[str, Entry]] = {
    **networks.NAMES,
    "models.agreement": {
        "AgreementModel.names_of": Alias("format_party_names"),
        "AgreementModel.uses_own_code": Alias("involves_user_code"),
        "AgreementModel.compose": Alias("compose_record"),
        "AgreementModel.identities": Alias("build_identity_columns"),
        "together": Alias("models.mesa_bridge.batches:guard_batch_simulation"),
        "AgreementModel.compose_many": Wrapper(
            "records:compose_many", "AgreementModel.compose_record for each run"
        ),
    },
    "models.bargaining.alternatives": {
        "Alternatives.prepare": Alias("prepare_round"),
        "Alternatives.update": Alias("note_round"),
        "Alternatives.final": Alias("finalise_results"),
    },
    "models.bargaining.checks": {"check": Alias("check_scenario"), "used_tactics": Alias("collect_tactics")},
    "models.bargaining.deal_quality": {
        "gained": Alias("measure_session"),
        "standing": Alias("solve_bargain"),
    },
    "models.bargaining.liars": {"lies": Alias("apply_lies")},
    "models.bargaining.offers": {
        "offer_columns": Alias("build_offer_columns"),
        "values_text": Alias("describe_outcome"),
    },
    "models.bargaining.rounds": {
        "Rounds.play": Alias("play_round"),
        "Rounds.complete": Alias("complete_round"),
        "Rounds.settle": Alias("settle_sessions"),
    },
    "models.bargaining.saving": {
        "save": Arguments(
            "bargain",
            "bargaining:save",
            "Bargain.save",
            old_value=(0, lambda first: hasattr(first, "profiles")),
        ),
    },
    "models.bargaining.scenario": {
        "NegotiationScenario.capacities": Alias("list_deal_capacities"),
        "NegotiationScenarioLike": Alias("NegotiationScenario"),
    },
    "models.bargaining.seating": {
        "named": Alias("name_parties"),
        "seated": Alias("seat_parties"),
        "SeatedModel": Alias("models.catalogue.negotiation:Negotiation"),
    },
    "models.bargaining.setup": {
        "opened": Alias("open_sessions"),
        "tactics_of": Wrapper("bargaining:tactics_of", "Negotiation.seating.tactics"),
        "named": Alias("models.bargaining.seating:name_parties"),
        "seated": Alias("models.bargaining.seating:seat_parties"),
    },
    "models.bargaining.stability": {"stable_range": Alias("find_stable_range")},
    "models.bargaining.stable_deals": {
        "drawn_lots": Alias("draw_lots"),
        "efficient": Alias("find_efficient_outcomes"),
        "stable_deals": Alias("find_stable_deals"),
    },
    "models.catalogue.averaging": {
        "Averaging.disagreement_vector": Wrapper(
            "opinions:disagreement_vector", "Averaging.opinions minus the mean of the honest ones"
        ),
    },
    "models.catalogue.disks": {"Told": Alias("models.stores.disks.judge:CheckedClaim")},
    "models.catalogue.dispatch": {
        "Dispatch.delivery": Wrapper("dispatch:delivery", "Dispatch.prices, powers, delivered and verdict"),
    },
    "models.catalogue.generals": {"Generals.messages_of": Alias("build_messages")},
    "models.catalogue.price_ledger": {
        "PriceLedger.build_messages": Wrapper("messages:build_server_messages", "Server.send"),
        "PriceLedger.messages_of": Wrapper("messages:build_server_messages", "Server.send"),
        "build_dissemination_task": Alias("models.price_ledger.setup:build_dissemination_task"),
    },
    "models.catalogue.registers": {
        "Registers.promise": Wrapper("stores:promise", "scenario.protocol.promise"),
    },
    "models.mesa_model.acts": {"Acts.warn_of_truth_in_hear": Alias("note_talk")},
    "models.mesa_model.cautions": {"collect_warnings": Alias("core.cautions:collect_cautions")},
    "models.messages.outcome_cautions": {
        "list_validity_cautions": Alias("models.messages.validity_cautions:list_validity_cautions"),
    },
    "models.deals.base": {
        "run_gains": Wrapper("gains:run_gains", "accord.models.deals.base.summarise_gains"),
        "party_gains": Wrapper("gains:party_gains", "accord.models.deals.base.tabulate_gains"),
        "ModelWithGains": Alias("DealingModel"),
        "DealingScenario.check_seats": Alias("check_parties_fit_network"),
        "DealingModel.shared_parties": Alias("build_shared_party_columns"),
    },
    "models.dissemination.post": {
        "Post.send_addressed_lies": Wrapper("price_ledger:send_addressed_lies", "Post.send_lies"),
    },
    "models.deals.frame": {"deal_columns": Alias("build_deal_columns")},
    "models.declarations": {
        "show_parameters": Alias("add_parameters_to_signature_and_docstring"),
        "members": Alias("parse_enum_members"),
    },
    "models.dispatch.economic_dispatch": {
        "feedback_limit": Alias("models.dispatch.convergence:feedback_limit"),
    },
    "models.dispatch.judge": {
        "Delivery": Wrapper("dispatch:Delivery", "accord.models.dispatch.judge.Account"),
        "judge": Keywords({"delivery": "account"}),
        "judged": Alias("judge"),
    },
    "models.dispatch.scenario": {
        "DispatchScenario.gentle": Arguments("units weights", "dispatch:gentle", "gentle(course)"),
    },
    "models.exchange.audit": {
        "Audit.account": Alias("build_account_for_judge"),
        "Audit.judged": Wrapper(
            "exchange:judge_properties", "accord.models.exchange.judge.judge(audit.build_account_for_judge())"
        ),
        "PROPERTIES": Alias("models.exchange.judge:PROPERTIES"),
    },
    "models.exchange.batch": {
        "Run": Alias("models.catalogue.exchange:Exchange"),
        "group_size": Arguments(
            "model",
            "exchange:group_size",
            "group_size(model.units)",
            old_value=(0, lambda first: hasattr(first, "scenario")),
        ),
    },
    "models.exchange.encounters": {
        "Encounters": Arguments(
            "hull",
            "exchange:encounters",
            "Encounters(first, second, honest_rates)",
            old_value=(3, lambda rates: len(rates) == 2),
        ),
        "Encounters.hull": Wrapper("exchange:step_hull", "Encounters.honest_rates[:2]"),
        "Encounters.whims": Alias("draws"),
        "Met": Alias("Outcome"),
        "Terms": Keywords({"meetings": "pairs"}),
        "Terms.hull": Wrapper("exchange:hull", "Terms.honest_rates(units)[:2]"),
        "Terms.meetings": Alias("pairs"),
    },
    "models.exchange.pairs": {"Meetings": Wrapper("exchange:Meetings", "accord.models.exchange.pairs.Pairs")},
    "models.market.acting": {"PeriodModel": Alias("models.catalogue.market:Market")},
    "models.market.batch": {"fits": Alias("can_run_together"), "play": Alias("simulate_runs")},
    "models.market.community": {
        "Community.close": Alias("close_period"),
        "Community.open": Alias("open_period"),
    },
    "models.market.frame": {"transactions": Alias("build_transaction_columns")},
    "models.market.institutions": {"Auction.trade": _FLOOR, "Institution.trade": _FLOOR},
    "models.market.institutions.call_auction": {"CallAuction.trade": _FLOOR},
    "models.market.institutions.continuous_double_auction": {"ContinuousDoubleAuction.trade": _FLOOR},
    "models.market.institutions.posted_prices": {"PostedPrices.trade": _FLOOR},
    "models.market.judge": {
        "kept": Alias("select_honoured_deals"),
        "MarketAccount": Wrapper("market:MarketAccount", "accord.models.market.judge.Account"),
        "judged": Alias("judge"),
    },
    "models.market.minds": {
        "Minds": Alias("TraderPopulation"),
        "TraderPopulation.begin": Alias("begin_period"),
        "TraderPopulation.end": Alias("end_period"),
        "TraderPopulation.widen": Alias("widen_range"),
        "TraderPopulation.forms": Alias("compile_strategies"),
        "TraderPopulation.remember": Alias("restore_memories"),
    },
    "models.market.order_book": {"Meeting": Alias("Match")},
    "models.market.periods": {
        "Periods.begin": Alias("apply_schedules"),
        "Periods.close": Alias("record_period"),
    },
    "models.market.results": {
        "Benchmark.mean_price": Wrapper("market:mean_price", "Results.outcomes()['equilibrium_price']"),
        "Results": Arguments(
            "due price surplus",
            "market:results",
            "Results with a Benchmark",
            old_value=(4, lambda benchmark: hasattr(benchmark, "shape")),
        ),
        **{
            f"Results.{name}": Wrapper(f"market:{name}", f"Results.benchmark.{name}")
            for name in ("due", "price", "surplus")
        },
    },
    "models.market.scenario": {
        "MarketScenario.everybody": Alias("build_all_to_all_network"),
        "MarketScenario.own_strategies": Alias("find_individual_strategies"),
        "MarketScenarioLike": Alias("MarketScenario"),
    },
    # `floor.Floor` is another class: a base of `Session`
    "models.market.session": {
        "Floor": Alias("Session"),
        "Session.forms": Alias("compile_strategies"),
        "Session.minds": Alias("population"),
        "Session.play": Alias("run_compiled_period"),
    },
    "models.market.setup": {"seated": Alias("seat_traders_and_name_nodes")},
    "models.market.strategies": {"assigned": Alias("assign_strategies")},
    "models.matching.balanced": {"offers": Keywords({"told": "claimed"})},
    "models.mesa_model": {"accepting": Alias("models.mesa_model.model:add_open_parameters")},
    "models.mesa_model.constructor": {"constructor": Alias("inspect_constructor")},
    "models.mesa_model.model": {
        "MesaModel.scenario_fields": Alias("build_scenario_fields"),
        "accepting": Alias("add_open_parameters"),
        "deals": Alias("models.mesa_model.deal_records:deals"),
    },
    "models.society.constructor": {
        "probe_settings_passed_to_society": Alias("_probe_settings_passed_to_society")
    },
    "models.society.scenario": {
        "creating": Alias("models.society.constructor:bind_next_society_to_run"),
        "receive": Alias("models.society.constructor:check_settings_and_take_run"),
    },
    "models.mesa_model.collected": {
        "Collected": Arguments(
            "column",
            "records:initialise_collected_data",
            "Collected(model, simulator, taken)",
            old_value=(3, callable),
        ),
    },
    "models.society.topic": {"Topic.statement": Alias("make_statement")},
    "models.messages.base": {
        "MessageModel.decided": Alias("collect_decisions"),
        "MessageModel.convened": Alias("draw_setup"),
        "MessageModel.council": Alias("party_setup"),
        "declare_relay_field": Alias("models.messages.scenario:declare_relay_field"),
    },
    "models.messages.batch": {
        "batch_results": Alias("simulate_batches"),
        "BatchResult": Arguments(
            "",
            "messages:minutes",
            "BatchResult with accusations as a keyword",
            old_value=(7, lambda claims: isinstance(claims, tuple)),
        ),
        "Minutes": Alias("BatchResult"),
        "simulate_batches": Keywords({"councils": "setups"}),
        "played": Alias("simulate_batches"),
    },
    "models.messages.guarantees": {
        "are_bound": Alias("is_safety_required_of_traitors"),
        "reckoned": Alias("effective_traitors"),
        "unowed": Alias("unguaranteed"),
    },
    "models.messages.judge": {
        "Account": Keywords({"not_owed": "unguaranteed", "truthful": "bound"}),
        "Account.not_owed": Alias("unguaranteed"),
        "Account.truthful": Alias("bound"),
        "judged": Wrapper("messages:judged", "accord.models.messages.judge.judge"),
    },
    "models.messages.scenario": {
        "MessageScenario.borne": Wrapper("messages:borne", "MessageScenario.tolerated(nodes)"),
        "MessageScenarioLike": Wrapper("messages:MessageScenarioLike", "accord.models.MessageScenario"),
    },
    "models.messages.setup": {
        "Council": Alias("MessageSetup"),
        "MessageSetup.personas": Alias("honest_copies"),
        "MessageSetup.put_in": Alias("draw_inputs"),
        "MessageSetup.voices": Alias("honest_copies"),
    },
    "models.messages.simulation": {"Simulation.concerns_only": Alias("has_events_only_at")},
    "models.messages.trace": {"Script.owed": Alias("guaranteed")},
    "models.opinions": {
        "Opinions": Alias("models.opinions.engine:Opinions"),
        "Setting": Alias("models.opinions.setup:Setting"),
        "from_each_node": Alias("models.opinions.reductions:from_each_node"),
        "over_nodes": Alias("models.opinions.reductions:over_nodes"),
    },
    "models.opinions.batch": {
        "Batch.account": Alias("build_account_for_judge"),
        "Batch.expected_steps": Alias("estimate_steps_to_agreement"),
        "Batch.final_range": Alias("measure_honest_opinion_range"),
        "Batch.judgements": Wrapper(
            "opinions:judgements", "accord.models.opinions.judge.judge(batch.build_account_for_judge(run))"
        ),
        "Batch.stride": Alias("choose_stride"),
        "Batch.thresholds": Alias("compute_thresholds"),
        "Batch.violations": Wrapper(
            "opinions:violations", "accord.models.opinions.judge.judge(batch.build_account_for_judge(run))"
        ),
        "Course": Alias("Batch"),
    },
    "models.opinions.engine": {
        "Opinions.hull": Wrapper("opinions:hull", "Opinions.low and Opinions.high before the first step"),
        "Opinions.keep": Alias("keep_runs"),
        "Opinions.lies": Alias("measure_lies"),
        "Opinions.move": Wrapper("opinions:move", "Opinions.measure_moves"),
        "Opinions.moves": Alias("measure_moves"),
        "Opinions.quiet": Alias("are_absorbed"),
        "Opinions.state": Alias("get_opinions_after"),
    },
    "models.opinions.judge": {
        "Account": Arguments(
            "mean_error",
            "opinions:account",
            "Account with shifted=(step, distance)",
            old_value=(12, lambda shifted: isinstance(shifted, Integral)),
        ),
    },
    "models.opinions.layout": {"Layout.joined": Keywords({"matrices": "weights"})},
    "models.opinions.meetings": {"together": Alias("group_independent_meetings")},
    "models.opinions.random_contacts": {"RandomContacts.quiet": Alias("are_absorbed")},
    "models.opinions.setup": {
        "OpinionScenario": Alias("models.opinions.scenario:AveragingScenario"),
        "initial_settings": Alias("draw_initial_settings"),
        "same_in_all_runs": Alias("build_fixed_network_and_weights"),
    },
    "models.opinions.stepped": {"WeightedModel": Alias("models.catalogue.averaging:Averaging")},
    "models.parties.joining": {
        "innermost": Alias("models.networks.topologies._base:find_innermost_topology")
    },
    "models.parties.scenario": {"PartyScenario.called_hooks": Alias("list_called_hooks")},
    "models.parties.tables": {"parties_field": Alias("declare_parties_field")},
    "models.price_ledger.run_notes": {
        "count_slow_seconds": Wrapper("price_ledger:count_slow_seconds", "the column `seconds` of the runs")
    },
    "models.price_ledger.scenario": {
        "PriceLedgerScenario.find_slow_parameter": Wrapper(
            "price_ledger:find_slow_parameter", "PriceLedgerScenario.has_fast_path"
        ),
        "PriceLedgerScenario.list_topics": Wrapper(
            "price_ledger:list_topics",
            "accord.models.dissemination.own_servers.interface.list_server_topics(scenario.mechanism)",
        ),
    },
    "models.price_ledger.stage": {
        "LedgerStage.ask_traitor": Wrapper("price_ledger:ask_traitor", "LedgerStage.ask_traitors")
    },
    "models.records": {"names_of": Alias("format_party_names")},
    "models.scenario": {
        "Scenario.planned_steps": Alias("count_planned_steps"),
        "Scenario.reading_notes": Alias("list_notes_on_inputs"),
        "Scenario.setting_warnings": Wrapper("scenarios:setting_warnings", "Scenario.list_all_cautions"),
        "Scenario.undotted": Alias("merge_dotted_parameters"),
    },
    "models.seeds": {
        "derived_seeds": Alias("derive_seeds"),
        "many_runs": Alias("defer_restoring_generators"),
        "numbers_for": Alias("seed_global_numbers"),
    },
    "models.settlement.price_search": {
        "PriceSearch": Arguments(
            "endowments matrix quotes precision", None, "PriceSearch(buys, ends, rule, forwarding, opening)"
        ),
        "PriceSearch.excess": Removed("PriceSearch.collect and PriceSearch.run"),
        "spectral_gap": Wrapper(
            "opinions:spectral_gap", "1 - accord.models.networks.convergence.spectral_rate(weights)"
        ),
    },
    "models.spreadsheets.conditions": {"evaluated": Alias("evaluate_condition")},
    "models.stores.audit": {"Audit.reckoned": Alias("computed")},
    "models.stores.base": {
        "StoreModel.foisted": Alias("faulty_writes"),
        "StoreModel.in_rounds": Wrapper("stores:in_rounds", "accord.models.stores.judge.in_rounds"),
        "StoreModel.termination": Wrapper(
            "stores:termination", "accord.models.stores.judge.judge(model.answers())"
        ),
        "TERMINATION": Wrapper("stores:TERMINATION", "accord.models.stores.judge.PROPERTIES"),
    },
    "models.stores.registers.consistency": {
        "preserved": Wrapper("stores:preserved", "the property durability of the model Servers"),
        "same_order": Alias("models.stores.judge:same_order"),
    },
    "models.stores.setup": {
        "Cluster": Alias("StoreSetup"),
        "StoreScenarioLike": Alias("models.stores.scenario:StoreScenario"),
    },
    "models.treaties.setup": {
        "Assembly": Alias("TreatySetup"),
        "TreatyScenarioLike": Alias("models.catalogue.treaty:TreatyScenario"),
    },
    "models.optimisation.data_sets": {
        "require_finite": Alias("models.optimisation.data_sets._base:require_finite")
    },
    "models.verdict": {
        "Verdict.caveat": Alias("safety_note"),
        "judged_columns": Alias("judgements_to_columns"),
    },
}
