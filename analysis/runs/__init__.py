"""Runs: the frames of runs with all their settings, and quantities that combine several columns.

The input is a `Result` or its frame of runs, which has only the factors and the recorded results. The output is a frame
that describes each run completely, for statistics and figures. Callers take the steps that they need:

1. Check the frame (`frames`), and find its model and its settings (`setting_columns`).
2. Read the cells as values (`stored_levels`, `stored_fields`), and the rows as scenarios (`stored_scenarios`).
3. Add the settings that were not factors (`scenarios`, `sizes`), with readable texts (`object_texts`, `spelling`,
   `level_names`).
4. Find the results of the model (`outcomes`, `verdicts`, `quantities`) and of the user's code (`reporter_names`,
   `reporters`, `renamed_columns`). Pick the `headlines`, and list what can mislead (`cautions`, `frame_cautions`,
   `replicates`).
5. Choose the runs to show (`selections`, `separation`).
6. Add what theory expects (`predictions`, `delay_bounds`), or build a run's model again (`rebuilding`, `starts`).

The other modules start from a model instead. `single` turns it into a result. `deal_numbers` measures its deals,
`honest_repeat` measures them again without lies, and `deal_results` shows both.
"""
