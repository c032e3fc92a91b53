"""The released names of the layer `analysis`."""

from collections.abc import Mapping

from ..entries import Alias, Arguments, Entry, Keywords, Wrapper
from ..moved import DIAGRAM_VIEWS

_SUBJECTS = "accord.analysis.subjects"


def _is_number(value: object) -> bool:
    return isinstance(value, int | float)


def _has_network(value: object) -> bool:
    return hasattr(value, "network")


def _prediction(name: str, successor: str) -> dict[str, Entry]:
    """Return the entry of a function in `wrappers.predictions`, whose successor is in `analysis.subjects`."""
    return {name: Wrapper(f"predictions:{name}", f"{_SUBJECTS}.{successor}")}


NAMES: dict[str, dict[str, Entry]] = {
    "analysis.browser.cell_runs": {
        "changed_since": Alias("analysis.browser.reopening:changed_since"),
        "kind_of": Alias("analysis.browser.reopening:kind_of"),
    },
    "analysis.browser.cells": {"Cell": Keywords({"telling": "valued"}), "Cell.telling": Alias("valued")},
    "analysis.browser.control_panel": {
        "ControlPanel": Arguments(
            "go_to", "browser:control_panel", "the parameter show, which gets a Playback"
        ),
    },
    "analysis.browser.curves": {"dashes": Wrapper("views:dashes", "curve with dashed=True")},
    "analysis.browser.diagram": {
        "links": Arguments("model", "browser:links", "links with model.network", old_value=(0, _has_network))
    },
    "analysis.browser.error_messages": {"told": Alias("message_of")},
    "analysis.browser.many_runs": {"suggested": Alias("analysis.browser.suggested_levels:suggest_levels")},
    "analysis.browser.model_page": {
        "Run": Arguments("go_to open_model plays", "browser:run", "ModelPage", old_value=(1, callable)),
    },
    "analysis.browser.plots": {
        "first_opinions": Wrapper("views:first_opinions", "the opinions of a new model"),
        **{
            name: Wrapper(f"views:{name}", f"views[{name.replace('_', '-')!r}]")
            for name in DIAGRAM_VIEWS.split()
        },
    },
    "analysis.browser.selection": {"properties": Alias("analysis.runs.outcomes:list_properties")},
    "analysis.browser.transport": {
        "Transport": Arguments(
            "playing", "browser:transport", "the parameters runs and pause", old_value=(1, _is_number)
        ),
    },
    "analysis.browser.verdict_panel": {"Judged": Keywords({"told": "text"})},
    "analysis.labels": {
        "find_name": Alias("analysis.vocabulary.text_forms:find_name"),
        "level_labels": Alias("analysis.vocabulary.text_forms:level_labels"),
        "panel_title": Alias("analysis.vocabulary.text_forms:panel_title"),
        "show_names": Alias("analysis.vocabulary.text_forms:show_names"),
        "spelled_out": Wrapper("runs:spelled_out", "accord.analysis.runs.spelling.spell_out_texts"),
    },
    "analysis.questions.fitting.fit_answer": {"Fit.caveats": Alias("notes")},
    "analysis.questions.fitting.likelihood": {
        "Prediction.draws": Wrapper("fitting:draws", "scipy.stats.multivariate_t with df=10"),
    },
    "analysis.questions.fitting.report": {
        "summary": Wrapper("fitting:summary", "Fit.answer and Fit.warnings")
    },
    "analysis.questions.game.equilibria": {
        "Equilibria": Keywords({"caveats": "cautions"}),
        "Equilibria.caveats": Alias("cautions"),
    },
    "analysis.questions.report_parts": {
        "figure_lines": Wrapper("report_sections:question_figure_lines", "save_report_figure"),
        "write_lines": Wrapper("reports:write_lines", "accord.analysis.reports.document.write_document"),
        "reproduction_lines": Arguments(
            "session", "reports:reproduction_lines", "reproduction_lines(result)"
        ),
    },
    "analysis.questions.response": {
        name: Alias(f"analysis.questions.conditions:{name}")
        for name in ("is_condition", "mark_refuted_runs", "success_of", "successes")
    },
    "analysis.browser.sweep_results": {
        "prefer_traitor_effects": Arguments(
            "factors", "traitor_effects:prefer_effects", "prefer_traitor_effects(results, runs)"
        ),
    },
    "analysis.runs.traitor_effects": {
        "has_stopped_baselines_early": Wrapper(
            "traitor_effects:has_stopped_baselines_early", "the missing values of honest_change"
        ),
        "replace_gains_by_changes": Arguments(
            "factors",
            "traitor_effects:replace_gains",
            "replace_gains_by_changes(names, runs, against)",
            old_value=(2, lambda factors: not isinstance(factors, Mapping | None)),
        ),
    },
    "analysis.questions.threshold_answer": {"Threshold.remark": Alias("caution")},
    "analysis.reports.catalogue_entries": {
        "PARTIAL": Alias("MODEL_SPECIFIC_KINDS"),
        "catalogue": Alias("load_catalogue"),
        "closest": Alias("suggest_names"),
        "explain": Alias("analysis.reports.entry_texts:explain_entry"),
        "explain_own": Alias("analysis.reports.entry_texts:explain_own_class"),
        "find": Alias("find_entries"),
        "kind_of": Alias("parse_kind"),
        "models_with": Alias("list_accepting_models"),
    },
    "analysis.reports.circumstances": {
        "circumstances": Alias("describe_circumstances"),
        "conduct_lines": Alias("describe_conducts"),
        "network_lines": Alias("describe_networks"),
    },
    "analysis.reports.citation": {"citation": Alias("format_citation"), "bibtex": Alias("format_bibtex")},
    "analysis.reports.dialogue": {"dialogue": Alias("describe_dialogue")},
    "analysis.browser.cell_texts": {"remark_with_ranges": Alias("describe_tally_of_cells")},
    "analysis.questions.tally": {"remark_on": Alias("describe_tally")},
    "analysis.reports.escaping": {
        "code": Alias("format_code"),
        "code_block": Alias("format_code_block"),
        "csv_text": Alias("format_csv"),
        "escaped": Alias("escape_markdown"),
        "for_spreadsheets": Alias("escape_formulas"),
        "image": Alias("format_image"),
        "link": Alias("format_link"),
    },
    "analysis.reports.first_screen": {
        "FirstScreen.signs": Wrapper("reports:signs", "FirstScreen.explain_symbols()"),
        "FirstScreen": Keywords(
            {
                "own_words": "measure_answers",
                "is_complete": "answer_stands_alone",
                "caveats": "notes",
                "warnings": "cautions",
            }
        ),
        "FirstScreen.warnings": Alias("cautions"),
        "FirstScreen.caveats": Alias("notes"),
        "FirstScreen.lines": Alias("to_markdown"),
        "FirstScreen.heading": Alias("table_caption"),
        "FirstScreen.is_complete": Alias("answer_stands_alone"),
        "FirstScreen.own_words": Alias("measure_answers"),
        "MOST_ROWS": Alias("MAX_ROWS"),
    },
    "analysis.reports.parallel": {"side_by_side": Alias("call_in_parallel")},
    "analysis.reports.prompts": {"prompts": Alias("describe_prompts")},
    "analysis.reports.result_report": {
        "report_of": Alias("write_result_report"),
        "study_of": Alias("rebuild_study"),
    },
    "analysis.reports.summary_labels": {
        "apply_level_names": Keywords({"names": "result_names"}),
        "label_summary": Keywords({"names": "result_names"}),
    },
    "analysis.robustness.variants": {
        "list_unvaried_assumptions": Alias("analysis.robustness.unvaried:list_unvaried_defaults"),
    },
    "analysis.runs.delay_bounds": {"stability": Alias("find_stability")},
    "analysis.runs.level_names": {
        "list_names": Alias("find_level_names"),
        "name_columns": Alias("name_levels_in_table"),
    },
    "analysis.statistics.cells": {
        "format_cells": Keywords({"equal": "equal_decimals"}),
        "cells": Alias("format_cells"),
        "plain": Alias("format_plain_table"),
    },
    "analysis.statistics.pairs": {
        "Pairs.difference": Alias("subtract_partners"),
        "Pairs.complete": Alias("drop_unpaired"),
    },
    "analysis.statistics.summary_tables": {"name_row": Keywords({"but": "omit"})},
    "analysis.sweep_plots.marks": {"drop_crowded_remarks": Alias("drop_crowded_annotations")},
    "analysis.reports.game_results": {
        "SessionReview": Keywords({"remarks": "comments"}),
        "SessionReview.remarks": Alias("comments"),
    },
    "analysis.reports.games": {
        "Line": Alias("MoveText"),
        "Hindsight": Alias("analysis.reports.game_results:SessionReview"),
        "briefing": Alias("describe_rules"),
        "conclusion": Alias("analysis.reports.game_results:describe_results"),
        "decision": Alias("describe_decision"),
        "hindsight": Alias("analysis.reports.game_results:review_session"),
        "lines": Alias("describe_moves"),
        "names_in": Alias("name_parties"),
        "persons": Alias("find_persons"),
        "points": Alias("format_points"),
        "printable": Alias("make_printable"),
        "terms": Alias("format_terms"),
        "worth": Alias("describe_worth"),
    },
    "analysis.reports.references": {
        "References.bibtex": Alias("format_bibtex"),
        "References.listed": Alias("format_list"),
        "References.number": Alias("cite"),
        "cited": Alias("list_cited_works"),
        "entries": Alias("read_bibtex_entries"),
        "key": Alias("make_bibtex_key"),
    },
    "analysis.reports.sources": {
        "sources": Alias("collect_references"),
        "description": Alias("describe_class"),
        "parameters_of": Alias("collect_settings"),
        "parts_of": Alias("walk_used_parts"),
        "used_entries": Alias("find_used_entries"),
    },
    "analysis.reports.comparison": {
        "Comparison.line": Wrapper(
            "report_sections:comparison_line", "accord.analysis.reports.answer.describe_comparison"
        ),
        "Comparison.table": Wrapper(
            "report_sections:comparison_table", "accord.analysis.reports.comparison_table.tabulate_comparison"
        ),
    },
    "analysis.reports.document": {
        "figure_lines": Wrapper(
            "report_sections:figure_lines", "accord.analysis.reports.exhibits.save_figure"
        ),
        "table_lines": Alias("analysis.questions.report_parts:table_lines"),
    },
    "analysis.reports.interactions": {
        "write_interaction": Wrapper("report_sections:write_interaction", "build_interaction_section"),
    },
    "analysis.reports.methods": {
        "design": Alias("describe_design"),
        "provenance": Alias("describe_provenance"),
        "describe_provenance": Arguments("session", "reports:provenance", "describe_provenance(result)"),
        "number_of_replicates": Alias("describe_replicates"),
        "random_numbers": Alias("describe_random_numbers"),
        "table_of_factors": Alias("tabulate_factors"),
    },
    "analysis.reports.overview": {
        "headline_figure": Wrapper(
            "report_sections:headline_figure", "accord.analysis.reports.outcome_figures.draw_headline_figure"
        ),
        "overview": Wrapper("report_sections:overview", "build_overview"),
    },
    "analysis.reports.report": {
        "fitting": Alias("analysis.reports.suggestions:find_suitable_entries"),
        "BUG": Alias("analysis.reports.sections:BUG"),
        "markdown": Alias("analysis.reports.tables:format_markdown_table"),
    },
    "analysis.reports.sections": {
        "Section": Wrapper("report_sections:Section", "MeasureSection or FigureSection"),
        "sections": Wrapper("report_sections:sections", "compute_sections"),
    },
    "analysis.reports.short_summary": {
        "short_summary": Alias("build_short_summary"),
        "_Summary": Alias("analysis.reports.printed_summary:_Summary"),  # pickled summaries name it
        "for_readers": Alias("analysis.reports.summary_labels:label_summary"),
        "latex_of": Alias("analysis.reports.latex_summary:format_latex_summary"),
        "latex_table": Alias("analysis.reports.latex_summary:format_latex_table"),
        "name_factors": Alias("analysis.reports.summary_labels:apply_level_names"),
        "printable_summary": Alias("analysis.reports.printed_summary:build_printed_summary"),
    },
    "analysis.reports.study_answer": {"columns_of": Alias("list_cited_columns")},
    "analysis.reports.tables": {
        "typeset_table": Keywords({"equal": "equal_decimals"}),
        "format_markdown_table": Keywords({"equal": "equal_decimals"}),
        "cells": Alias("analysis.statistics.cells:format_cells"),
        "latex": Alias("typeset_table"),
        "markdown": Alias("format_markdown_table"),
        "markdown_row": Alias("format_markdown_row"),
        "plain": Alias("analysis.statistics.cells:format_plain_table"),
        "tex": Alias("escape_latex"),
        "without_absolute_paths": Alias("shorten_paths"),
        "ROWS": Alias("analysis.statistics.excerpts:EXCERPT_ROWS"),
    },
    "analysis.runs.deal_results": {
        "honest_settings": Alias("analysis.runs.honest_repeat:find_honest_settings"),
        "in_words": Alias("describe_tiles"),
        "tiles": Alias("build_tiles"),
        "without_lies": Alias("analysis.runs.honest_repeat:repeat_without_lies"),
    },
    "analysis.runs.frames": {
        "group_numbers": Alias("number_groups"),
        "require": Alias("require_rows_and_columns"),
        "require_model": Alias("require_model_declarations"),
        "at_the_end": Alias("select_last_steps"),
        "finished": Alias("select_finished_runs"),
        "marked_rows": Alias("select_marked_rows"),
        "like_the_first": Wrapper(
            "statistics:like_the_first", "runs.groupby(columns), and take the first group"
        ),
    },
    "analysis.runs.headlines": {
        "Headlines": Keywords({"remark": "note"}),
        "Headlines.remark": Alias("note"),
        "headlines": Alias("find_headlines"),
        "find_frame_headlines": Arguments(
            "keeps_honest_gain", "statistics:find_frame_headlines", "find_stable_headlines"
        ),
    },
    "analysis.runs.object_texts": {
        "legible": Alias("analysis.runs.spelling:spell_out_objects"),
        "merged": Alias("merge_object_texts"),
        "spelled_out": Alias("analysis.runs.spelling:spell_out_texts"),
    },
    "analysis.runs.outcomes": {
        "equal_replicates": Alias("analysis.runs.replicates:describe_equal_replicates"),
        "numbers": Alias("list_numeric_outcomes"),
        "one_replicate": Alias("analysis.runs.replicates:describe_single_replicate"),
        "properties": Alias("list_properties"),
    },
    "analysis.runs.rebuilding": {
        "rebuild_models": Keywords({"instead": "build_substitute"}),
        "rebuild": Alias("rebuild_model"),
        "rebuilt": Alias("rebuild_models"),
    },
    "analysis.runs.reporters": {
        "reporters": Alias("analysis.runs.reporter_names:find_reporters"),
        "reporter_means": Alias("average_reporters"),
        "with_reporter_advice": Alias("add_reporter_advice"),
        "with_reporters": Alias("add_reporter_means"),
    },
    "analysis.runs.scenarios": {
        "recorded_model": Alias("analysis.runs.setting_columns:find_model_class"),
        "design_points": Alias("analysis.runs.setting_columns:find_design_points"),
        "origin": Alias("analysis.runs.setting_columns:list_origin_columns"),
        "settings": Alias("analysis.runs.setting_columns:list_settings"),
        "beside_runs": Alias("join_run_settings"),
        "with_settings": Alias("add_default_settings"),
        "finished_runs": Alias("require_finished_runs"),
        "UNKNOWN": Alias("analysis.runs.stored_fields:UNKNOWN"),
        "complete": Alias("analysis.runs.setting_columns:explain_missing_columns"),
        "legible": Alias("analysis.runs.spelling:spell_out_objects"),
        "merged": Alias("analysis.runs.object_texts:merge_object_texts"),
        "number_of_parties": Alias("analysis.runs.sizes:count_parties"),
        "price_ranges": Alias("analysis.runs.stored_scenarios:list_price_ranges"),
        "scenario_of": Alias("analysis.runs.stored_scenarios:read_scenario"),
        "setting_warnings": Alias("analysis.runs.stored_scenarios:list_setting_cautions"),
        "some_scenarios": Alias("analysis.runs.stored_scenarios:sample_scenarios"),
        "spelled_out": Alias("analysis.runs.spelling:spell_out_texts"),
        "typical_runs": Alias("analysis.runs.selections:select_typical_runs"),
        "values": Alias("analysis.runs.stored_fields:read_field_values"),
        "with_sizes": Alias("analysis.runs.sizes:separate_sizes"),
        "without_traitors": Alias("analysis.runs.selections:select_honest_runs"),
        "chosen": Wrapper("runs:chosen", "Catalogue.choose"),
        "is_linear": Wrapper("runs:is_linear", "rules.choose(rule).is_linear"),
        "model_of": Wrapper("runs:model_of", "find_model_class, which reads the column `model` of a frame"),
        "rebuild": Wrapper("runs:rebuild", "accord.analysis.runs.rebuilding.rebuild_model"),
        "retold": Wrapper("runs:retold", f"{_SUBJECTS}.opinions.trajectory"),
    },
    "analysis.runs.selections": {
        "typical_runs": Alias("select_typical_runs"),
        "without_traitors": Alias("select_honest_runs"),
    },
    "analysis.runs.separation": {
        "describe_shown_levels": Alias("analysis.vocabulary.shown_levels:describe_shown_levels"),
        "described_choice": Alias("analysis.vocabulary.shown_levels:describe_shown_levels"),
        "unmixed": Alias("select_unmixed_runs"),
    },
    "analysis.runs.setting_columns": {
        "recorded_model": Alias("find_model_class"),
        "complete": Alias("explain_missing_columns"),
        "design_points": Alias("find_design_points"),
        "origin": Alias("list_origin_columns"),
        "settings": Alias("list_settings"),
    },
    "analysis.runs.single": {"result_of": Alias("convert_to_result")},
    "analysis.runs.sizes": {
        "number_of_parties": Alias("count_parties"),
        "with_sizes": Alias("separate_sizes"),
    },
    "analysis.runs.starts": {"starts": Alias("generate_starts")},
    "analysis.runs.stored_levels": {
        "from_cells": Alias("build_from_cells"),
        "levels_in": Alias("list_cell_levels"),
    },
    "analysis.runs.stored_scenarios": {
        "UNKNOWN": Alias("analysis.runs.stored_fields:UNKNOWN"),
        "read_field": Alias("analysis.runs.stored_fields:read_field"),
        "price_ranges": Alias("list_price_ranges"),
        "scenario_of": Alias("read_scenario"),
        "some_scenarios": Alias("sample_scenarios"),
        "values": Alias("analysis.runs.stored_fields:read_field_values"),
        "setting_warnings": Alias("list_setting_cautions"),
    },
    "analysis.runs.verdicts": {
        "ATTACK": Alias("ATTACK_FACTORS"),
        "HARM": Alias("ADVERSE_FACTORS"),
        "safety_properties": Alias("list_safety_properties"),
        "Stability": Alias("analysis.runs.delay_bounds:Stability"),
        **_prediction("proven_bound", "messages.proven_bound"),
        "stability": Wrapper("predictions:stability", "accord.analysis.runs.delay_bounds.find_stability"),
    },
    "analysis.statistics.by_factor": {
        "CAPTION": Alias("MAIN_EFFECTS_CAPTION"),
        "MOST": Alias("MAX_LISTED_LEVELS"),
        "is_sample": Alias("has_sampled_design"),
        "factors_of": Alias("find_varied_factors"),
        "groups_of": Alias("group_points"),
        "mean_of": Alias("average_points"),
        "quantities_of": Alias("list_quantities"),
        "by_factor": Alias("summarise_by_factor"),
        "drawn_factors": Alias("list_drawn_factors"),
        "suits": Alias("should_show_by_factor"),
        "draw": Alias("analysis.sweep_plots.main_effects:draw"),
    },
    "analysis.statistics.comparisons": {
        "contradicts": Alias("mark_contradictions"),
        "significant": Alias("mark_significant_rows"),
    },
    "analysis.statistics.digests": {
        "LONG": Alias("MAX_UNSHORTENED_ROWS"),
        "digest_of": Alias("build_digest"),
        "by_parameters": Alias("split_into_parameters"),
        "some_levels": Alias("select_levels"),
        "some_settings": Alias("select_representative_rows"),
        "without_implied": Alias("drop_implied_settings"),
    },
    "analysis.statistics.directions": {
        "baseline_of": Alias("choose_baseline"),
        "directions": Alias("compute_directions"),
    },
    "analysis.statistics.effects": {"effects": Alias("compute_effects")},
    "analysis.statistics.endings": {
        "Outcome.declare_share": Alias("pad_as_fraction"),
        "Outcome.ends": Alias("compute_range"),
        "read_outcome": Keywords({"as_stored": "keep_stored_verdicts"}),
        "CONVERGED": Alias("MAX_CONVERGED_ERROR"),
        "RANGES": Alias("analysis.statistics.ending_notes:RANGE_NOTE"),
        "describe_violation_steps": Alias("analysis.statistics.ending_notes:describe_violation_steps"),
        "held": Alias("judge_properties"),
        "outcome_of": Alias("read_outcome"),
        "title_of": Alias("analysis.statistics.result_titles:find_result_title"),
        "at_steps": Alias("analysis.statistics.step_values:read_values_at_steps"),
        "counts_in_words": Alias("analysis.statistics.ending_notes:describe_endings"),
    },
    "analysis.statistics.excerpts": {
        "ROWS": Alias("EXCERPT_ROWS"),
        "excerpt": Alias("select_excerpt"),
        "left_out": Alias("describe_excerpt"),
        "with_all_levels": Alias("add_missing_levels"),
    },
    "analysis.statistics.intervals": {
        "mean_intervals": Alias("estimate_group_means"),
        "stratified": Alias("combine_strata"),
        "bootstrap": Wrapper("statistics:bootstrap", "mean_interval, which gives Student's t interval"),
        "wilson": Wrapper("statistics:wilson", "share_interval, which gives Clopper and Pearson's interval"),
    },
    "analysis.statistics.of_result": {
        "column_names": Alias("list_column_names"),
        "pairs_against": Alias("analysis.statistics.pairs:pair_with_baseline"),
        "pairs_of": Alias("analysis.statistics.pairs:pair_runs"),
        "summary_of": Alias("summarise_result"),
        "summarise_result": Arguments(
            "keeps_honest_gain", "statistics:summarise_result", "summarise_for_frame"
        ),
    },
    "analysis.statistics.summary": {
        "summarise": Keywords({"chance": "is_known_random"}),
        "keys": Alias("analysis.statistics.summary_tables:list_key_columns"),
        "row_name": Alias("analysis.statistics.summary_tables:name_row"),
        "spread": Alias("analysis.statistics.summary_tables:spread_levels"),
        "without_intervals": Alias("analysis.statistics.summary_tables:drop_intervals"),
        "ratio_terms": Alias("analysis.statistics.intervals:compute_ratio_terms"),
        "under_worst": Wrapper("statistics:under_worst", "DataFrame.groupby and min"),
        "varying": Wrapper("statistics:varying", "DataFrame.nunique"),
    },
    "analysis.statistics.tallies": {
        "by_step": Alias("analysis.statistics.step_values:tabulate_steps"),
        "duration": Alias("build_duration"),
        "gap": Alias("count_gaps"),
        "gaps_in_words": Alias("analysis.statistics.ending_notes:describe_gaps"),
        "opposite": Alias("negate_share"),
        "safe": Alias("judge_safety"),
    },
    # the names of the modules `predictions` and `deal_predictions`
    "analysis.subjects": {
        "Cut": Alias("analysis.subjects.stores:Cut"),
        "Division": Alias("analysis.subjects.bargaining:Division"),
        "Forecast": Alias("analysis.subjects.market:Forecast"),
        "Prediction": Arguments(
            "initial rate",
            "predictions:init_prediction",
            f"{_SUBJECTS}.opinions.Decay",
            old_value=(1, _is_number),
        ),
        "Rounds": Alias("analysis.subjects.messages:Rounds"),
        "Wealth": Alias("analysis.subjects.exchange:Wealth"),
        "stubborn_value": Alias("analysis.subjects.opinions:stubborn_value"),
        **_prediction("approval_of", "treaties.approval"),
        **_prediction("auction_weight", "bargaining.auction_weight"),
        **_prediction("ben_or_rounds", "messages.rounds"),
        **_prediction("cut_of", "stores.cut"),
        **_prediction("division_of", "bargaining.division"),
        **_prediction("false_accepts_of", "stores.false_accepts"),
        **_prediction("first_share", "bargaining.first_share"),
        **_prediction("market_of", "market.forecast"),
        **_prediction("pays_of", "exchange.pays"),
        **_prediction("predict", "opinions.decay"),
        **_prediction("prediction_of", "opinions.decay"),
        **_prediction("proposer_share_of", "bargaining.proposer_share"),
        **_prediction("ratified_of", "treaties.ratified"),
        **_prediction("wealth_of", "exchange.wealth"),
    },
    "analysis.subjects.bargaining": {
        "is_equilibrium": Arguments(
            "break_off",
            "predictions:is_equilibrium",
            "the parameter break_off of division",
            old_value=(3, _is_number),
        ),
    },
    "analysis.subjects.legislature": {"some_quotas": Wrapper("statistics:some_quotas", "DataFrame.query")},
    "analysis.subjects.messages": {
        "Stability": Alias("analysis.runs.delay_bounds:Stability"),
        "stability": Alias("analysis.runs.delay_bounds:find_stability"),
    },
    "analysis.subjects.negotiation": {
        "table_of": Wrapper(
            "runs:table_of", "accord.analysis.runs.rebuilding.rebuild_model(row).run().tables[0]"
        ),
    },
    "analysis.sweep_plots": {
        "html": Alias("analysis.notebook:html"),
        "plot": Alias("analysis.plotting:plot"),
    },
    "analysis.sweep_plots.estimates": {
        "Estimates": Arguments(
            "bounds",
            "estimates:create_estimates",
            "Estimates with clipped intervals in numbers",
            old_value=(8, lambda value: isinstance(value, tuple)),
        )
    },
}
