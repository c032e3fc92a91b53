"""The vocabulary: the words in which figures, tables, reports and pages name results, factors and levels.

A title is declared beside its definition: as the `title` of a parameter's `Field`, of a `Column` or of a `Property`. It
has at most six words, followed by its unit in brackets, as in "Median latency (rounds)". `results` and `factors` look
the titles up, and `levels` writes the values of a factor. `text_forms` does so without a result, and
`settings` names those of one run. `cautions` has the sentences that warn a reader.

Captions and notes need whole sentences. `setting_sentences` writes those on the `fixed_values` of a sweep, from
`setting_clauses`, the `size_sentence`, the `traitor_sentences`, the `compared_parts`, the `own_parameters` and
the `named_levels`. `default_notes` and `level_defaults` have those on the defaults that change with a factor.
`clauses` fills the `clause_templates` with `parts` and `plain_values`. `level_phrases` puts a level into a sentence
about results, and `sweeps` gives a sweep its title.

The console speaks to the programmer instead, and shows what can be typed. `factor_labels` has these forms.
"""
