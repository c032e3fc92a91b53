"""Random tables of links from economics and network science, together with the columns that have their ends."""

import random
from collections.abc import Iterator
from typing import NamedTuple

import pandas as pd


class LinkTable(NamedTuple):
    """A table that must be read rightly if it is plain, and may also be refused if it is not."""

    frame: pd.DataFrame
    ends: list[str]
    is_plain: bool
    is_plain_without_header: bool


def draw_tables(n: int, rows: int, seed: int) -> Iterator[LinkTable]:
    """Yield tables with `rows` links among `n` persons. A star marks the columns with the ends."""
    rng = random.Random(seed)  # noqa: S311

    def draw(low, high, form=None):
        numbers = [rng.randint(low, high) for _ in range(rows)]
        return numbers if form is None else [*map(form.format, numbers)]

    def pick(words):
        return rng.choices(words.split(), k=rows)

    def build(header, *columns, plain=False, bare=False):
        names = header.replace("*", "").split(",")
        ends = [name[1:] for name in header.split(",") if name.startswith("*")]
        return LinkTable(pd.DataFrame(dict(zip(names, columns, strict=True))), ends, plain, bare)

    i, j = zip(*(rng.sample(range(1, n + 1), 2) for _ in range(rows)), strict=True)
    p, q = ([f"p{number}" for number in ids] for ids in (i, j))
    a, b = draw(1, n, "a{}"), draw(1, 15, "b{}")
    years_i, years_j = ([1950 + number for number in ids] for ids in (i, j))
    phone_i, phone_j = ([700_000_000 + 7919 * number for number in ids] for ids in (i, j))
    others, brokers, sessions = draw(n + 1, 2 * n), draw(1, 5), draw(1, 4)
    fractions = [round(rng.uniform(0.1, 9), 3) for _ in range(rows)]
    times, dates = draw(1_300_000_000, 1_400_000_000), draw(10, 28, "2024-03-{}")

    # A few rows without a common name could also describe persons, unless the header names two parties.
    is_long = rows > 20

    yield build("*caller,*callee,minutes", i, j, draw(1, 60), plain=True)
    yield build("*caller,*callee,seconds,date", phone_i, phone_j, draw(1, 900), dates, plain=True)
    yield build("*farmer,*trader,kg", a, b, draw(1, 500), plain=True, bare=True)
    yield build("*farmer,*trader,kg", i, others, draw(1, 500), plain=True)
    yield build("*farmer,*trader,sacks", a, b, draw(1, 50), plain=True, bare=True)
    yield build("*firm,*bank,loan_amount,year", i, brokers, draw(1, 500), draw(2001, 2005), plain=True)
    yield build("*firm,*supplier,share", i, others, fractions, plain=True, bare=True)
    yield build("*lender,*borrower", p, q, plain=True, bare=True)
    yield build("*u,*v,weight", i, j, draw(1, 7), plain=is_long, bare=is_long)
    yield build("*u,*v,weight,time", i, j, draw(1, 7), times, plain=is_long, bare=is_long)
    yield build("*u,*v,x", i, j, fractions, plain=is_long, bare=True)
    yield build("*u,*v,x", p, q, draw(1, 99), plain=is_long, bare=True)
    yield build("*u,*v,when", i, j, dates, plain=is_long, bare=True)
    yield build("*u,*v,stamp", i, j, times, plain=is_long, bare=is_long)
    yield build("*citing,*cited,n_citations", years_i, years_j, draw(1, 9), plain=is_long, bare=is_long)
    yield build(
        "*author,*coauthor,papers,since", p, q, draw(1, 9), draw(1990, 2020), plain=is_long, bare=is_long
    )
    yield build("*user,*item,rating,timestamp", i, draw(1, 3 * n), draw(1, 5), times, plain=is_long)
    yield build("year,*exporter,*importer,good", draw(2001, 2005), p, q, pick("oil tea"), plain=True)
    yield build("session,*buyer,price,*seller", sessions, i, draw(10, 99), others, plain=True)
    yield build("kind,*source,*target", pick("kin work"), i, j, plain=True)

    yield build("session,*subject,*partner,offer", sessions, i, j, draw(10, 99))
    yield build("session,*subject,*partner,offer", sessions, i, others, fractions)
    yield build("session,*subject,*broker", sessions, i, brokers)
    yield build("sitzung,*person,*makler", sessions, i, draw(n + 1, n + 3))
    yield build("sitzung,*wer,*wen,angebot", sessions, years_i, years_j, draw(10, 99))
    yield build("runde,*wer,*wen", draw(1, 10), i, j)
    yield build("runde,*wer,*wen", draw(1, 10), i, others)
    yield build("runde,*wer,*wen", draw(1, n), i, j)
    yield build("tag,*wer,*wen", dates, i, others)
    yield build("tag,*wer,*wen", dates, p, others)
    yield build("day,*caller,*callee,minutes", draw(1, 30), phone_i, phone_j, draw(1, 60))
    yield build("lauf,*wer,*wen", sessions, i, phone_j)
    yield build("t,*i,*j", sorted(times), i, j)
    yield build("nr,*wer,*wen", range(rows), i, brokers)
    yield build("group,*proposer,*responder", pick("A B C"), p, q)
    yield build("arm,*proposer,*responder", pick("low high"), i, others)
    yield build("arm,sex,*wer,*wen", pick("low high"), pick("f m"), i, j)
    yield build("village,*household,*lends_to", draw(1, 5), i, j)
    yield build("sector,*firm,*bank,loan", pick("food steel"), a, b, draw(1, 500))
    yield build("year,*reporter,*partner,value", draw(2001, 2005), p, q, draw(1, 500))
    yield build("*firm,city,*supplier", p, pick("Lima Cusco Puno"), q)
    yield build("*student,class,*partner", i, sessions, j)
    yield build("*worker,gender,*employer", a, pick("f m"), b)
    yield build("*worker,shift,*plant", i, sessions, others)
    yield build("*user,rating,*item", i, draw(1, 5), others)
    yield build("*id,*partner,gift", i, j, draw(1, n))
    yield build("*id,*makler,gabe", range(1, rows + 1), brokers, fractions)
    yield build("*subject,*partner,choice1,choice2", i, j, draw(1, 3), draw(1, 3))
    yield build("*firm,*supplier,product", p, q, pick("oil tea"))
