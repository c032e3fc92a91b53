"""Statistics: means, shares and intervals over many runs.

The input is a frame with one row for each run. The output is a *summary*: a table with one row for each setting, which
has the mean or share of each result with its confidence interval. `of_result` takes a sweep through steps 1 to 3.

1. `endings` turns a result into an `Outcome`: its value in each run, and the reasons why some runs lack it. `tallies`
   applies the same rule to events and durations, and `carried_steps` to the frame of steps.
2. `summary` groups the runs by their settings, and builds the table.
3. `observations` combines the runs that share random numbers, and estimates each mean with a formula of `intervals`.
4. `directions` and `comparisons` test whether means differ from a baseline or from theory. `effects` and `by_factor`
   show which factors matter.
5. `summary_tables`, `digests` and `excerpts` choose the rows and columns to show, and `cells` writes them as texts.
"""
