"""The vocabulary: the words in which figures, tables, reports and pages name results, factors and levels.

A title is declared beside its definition: as the `title` of a parameter's `Field`, of a `Column` or of a `Property`. It
has at most six words, followed by its unit in brackets, as in "Median latency (rounds)". `results` and `factors` look
the titles up, and `levels` writes the values of a factor. `text_forms` does so without a result, and
`settings` lists them for a caption. `cautions` has the sentences that warn a reader.

Tables and reports need whole sentences. `setting_sentences` writes those on the `fixed_values` of a sweep, from
`clauses` and the `size_sentence`. `level_phrases` puts a level into a sentence about results, and `sweeps`
gives a sweep its title.

The console speaks to the programmer instead, and shows what can be typed. `factor_labels` has these forms.
"""
