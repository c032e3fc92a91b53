from accord.compat.wrappers.grid import Cell, grid


def test_each_cell_has_its_place_its_text_and_its_kind() -> None:
    chart = grid(["ann", "bob"], ["first"], [[Cell("yes", "60%"), Cell("no")]], {"yes": "#000", "no": "#fff"})
    data = chart["series"][0]["data"]
    assert [each["value"] for each in data] == [[0, 0, 0], [0, 1, 1]]
    assert [each["name"] for each in data] == ["ann: 60%", "bob: no"]
    assert [each["label"] for each in chart["visualMap"]["pieces"]] == ["yes", "no"]
