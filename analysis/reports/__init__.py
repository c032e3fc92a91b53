"""Reports: texts, tables and references about the runs of a study.

A `Result` and its `Study` go in. Out come ``report.md``, ``report.html``, and the folders ``tables/`` and ``figures/``.
`report.write_report` takes four steps:

1. `sections` computes the study's measures and draws its figures. Without measures, `overview` compares the model's
   headline results between the settings.
2. The question, the answer, the cautions, one figure and one table form the `first_screen`.
3. The other sections become Markdown. `methods` adds what was run, and `sources` the works to cite.
4. `document` writes the Markdown file, and converts it to HTML.

A summary is a single table: `printed_summary` makes it for Python, `short_summary` for the terminal, and
`latex_summary` for papers. `explaining` and `odd` describe models. All outputs format their tables with `tables`, and
escape users' texts with `plain_text`.
"""
