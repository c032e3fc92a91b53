"""Tables for papers, in LaTeX. They need only the package booktabs, and fit a page of the class `article`.

1. `arrangement` turns a summary into the plain texts of a `content.Table`, whose numbers come from `entries`. `listing`
   does this for any other DataFrame, with the `proper_names` of levels.
2. `summary_note` writes the note, which `short_note` keeps short, and the comments with the exact `settings`. `notes`
   has the sentences that other tables need too.
3. `layout` divides this table into parts that fit the page. It relies on `widths`, so LaTeX need not be installed.
4. `floats` writes each part as an environment `table`, and `styles.latex_text` keeps texts from becoming markup.
"""
