"""Drawing: the styles, fonts and layouts that `figures`, `diagrams` and `pictures` share. It has no whole picture."""
