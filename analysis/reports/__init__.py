"""Reports: texts, tables and references about the runs of a study.

A `Result` and its `Study` go in. Out come ``report.md``, ``report.html``, and the folders ``tables/`` and ``figures/``.
`report.write_report` takes three steps:

1. `findings` computes the facts, and saves their tables and figures. `sections` does this for the measures and figures
   that the study names. Without measures, `overview` compares the model's main results between the settings, and
   `main_means` states its answer. The answer, its cautions, one figure and one table form the `first_screen`.
2. The facts become lines of Markdown. `methods` adds what was run, and `sources` the works to cite.
3. `document` writes the Markdown file, and converts it to HTML.

A summary is a single table: `printed_summary` makes it for Python, `short_summary` for the terminal, and
`latex_summary` for papers. `explaining` and `odd` describe models. All outputs format their tables with `tables`, and
escape users' texts with `escaping`.
"""
