"""The released names of the layer `analysis`."""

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
    "analysis.browser.transport": {
        "Transport": Arguments(
            "playing", "browser:transport", "the parameters runs and pause", old_value=(1, _is_number)
        ),
    },
    "analysis.browser.verdict_panel": {"Judged": Keywords({"told": "text"})},
    "analysis.labels": {
        "spelled_out": Wrapper("runs:spelled_out", "accord.analysis.runs.object_texts.spelled_out"),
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
        "write_lines": Wrapper("reports:write_lines", "accord.analysis.reports.document.write_document"),
        "reproduction_lines": Arguments(
            "session", "reports:reproduction_lines", "reproduction_lines(result)"
        ),
    },
    "analysis.questions.threshold_answer": {"Threshold.remark": Alias("caution")},
    "analysis.reports.games": {"Hindsight.remarks": Alias("comments")},
    "analysis.reports.methods": {
        "provenance": Arguments("session", "reports:provenance", "provenance(result)")
    },
    "analysis.reports.report": {"markdown": Alias("analysis.reports.tables:markdown")},
    "analysis.reports.tables": {"ROWS": Alias("analysis.statistics.excerpts:ROWS")},
    "analysis.runs.frames": {
        "like_the_first": Wrapper(
            "statistics:like_the_first", "runs.groupby(columns), and take the first group"
        )
    },
    "analysis.runs.scenarios": {
        "Row": Alias("analysis.runs.setting_columns:Row"),
        "UNKNOWN": Alias("analysis.runs.stored_scenarios:UNKNOWN"),
        "complete": Alias("analysis.runs.setting_columns:complete"),
        "legible": Alias("analysis.runs.object_texts:legible"),
        "merged": Alias("analysis.runs.object_texts:merged"),
        "number_of_parties": Alias("analysis.runs.sizes:number_of_parties"),
        "price_ranges": Alias("analysis.runs.stored_scenarios:price_ranges"),
        "scenario_of": Alias("analysis.runs.stored_scenarios:scenario_of"),
        "setting_warnings": Alias("analysis.runs.stored_scenarios:list_setting_cautions"),
        "some_scenarios": Alias("analysis.runs.stored_scenarios:some_scenarios"),
        "spelled_out": Alias("analysis.runs.object_texts:spelled_out"),
        "typical_runs": Alias("analysis.runs.selections:typical_runs"),
        "values": Alias("analysis.runs.stored_scenarios:values"),
        "with_sizes": Alias("analysis.runs.sizes:with_sizes"),
        "without_traitors": Alias("analysis.runs.selections:without_traitors"),
        "chosen": Wrapper("runs:chosen", "Catalogue.choose"),
        "is_linear": Wrapper("runs:is_linear", "rules.choose(rule).is_linear"),
        "model_of": Wrapper("runs:model_of", "recorded_model, which reads the column `model` of a frame"),
        "rebuild": Wrapper("runs:rebuild", "accord.analysis.runs.rebuilding.rebuild"),
        "retold": Wrapper("runs:retold", f"{_SUBJECTS}.opinions.trajectory"),
    },
    "analysis.runs.stored_scenarios": {"setting_warnings": Alias("list_setting_cautions")},
    "analysis.runs.verdicts": {
        "Stability": Alias("analysis.runs.delay_bounds:Stability"),
        **_prediction("proven_bound", "messages.proven_bound"),
        "stability": Wrapper("predictions:stability", "accord.analysis.runs.delay_bounds.stability"),
    },
    "analysis.statistics.by_factor": {"draw": Alias("analysis.sweep_plots.main_effects:draw")},
    "analysis.statistics.intervals": {
        "bootstrap": Wrapper("statistics:bootstrap", "mean_interval, which gives Student's t interval"),
        "wilson": Wrapper("statistics:wilson", "share_interval, which gives Clopper and Pearson's interval"),
    },
    "analysis.statistics.summary": {
        "under_worst": Wrapper("statistics:under_worst", "DataFrame.groupby and min"),
        "varying": Wrapper("statistics:varying", "DataFrame.nunique"),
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
        name: Alias(f"analysis.runs.delay_bounds:{name}") for name in ("Stability", "stability")
    },
    "analysis.subjects.negotiation": {
        "table_of": Wrapper("runs:table_of", "accord.analysis.runs.rebuilding.rebuild(row).run().tables[0]"),
    },
    "analysis.sweep_plots": {
        "html": Alias("analysis.notebook:html"),
        "plot": Alias("analysis.plotting:plot"),
    },
    "analysis.sweep_plots.estimates": {
        "Estimates": Arguments(
            "bounds", "estimates:create_estimates", "Estimates with clipped intervals in numbers"
        )
    },
}
