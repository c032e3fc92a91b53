"""Tables for papers, in LaTeX. They need only the package booktabs, and fit a page of the class `article`.

1. `listing` or `grid` turns a DataFrame into the plain texts of a `content.Table`, with the `proper_names` of levels.
   The note below it comes from the vocabulary's `definitions`, `notes` on the numbers, and `settings` of the runs.
2. `layout` divides this table into parts that fit the page. It relies on `widths`, so LaTeX need not be installed.
3. `floats` writes each part as an environment `table`, and `characters` keeps texts from becoming markup.
"""
