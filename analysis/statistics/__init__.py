"""Statistics: means, shares and intervals over many runs.

The input is a frame with one row for each run. The output is a *summary*: a table with one row for each setting, which
has the mean or share of each result with its confidence interval. `of_result` takes a sweep through steps 1 to 3.

1. `endings` turns a result, such as the price, into an `Outcome`: its value in each run, and the reasons why some runs
   lack it. `tallies` does this for events and durations. For a comparison, `pairs` subtracts the baseline's values.
2. `summary` builds the table. `grouping` can choose the settings that define its rows.
3. `observations` combines the runs that share random numbers, and estimates each mean with a formula of `intervals`.
   `equal_replicates` finds the deterministic settings, which get no interval.
4. `directions` and `comparisons` test whether means differ from a baseline or from theory. `effects` and `by_factor`
   show which factors matter.
5. `summary_tables`, `digests` and `excerpts` choose the rows and columns to show. `cells` formats the numbers,
   `result_titles` names the columns, and `ending_notes` writes the notes on runs that did not end normally.

For means over time, `step_values` and `carried_steps` extend runs of different lengths to the same steps.
"""
