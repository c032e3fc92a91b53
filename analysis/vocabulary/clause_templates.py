"""The wording of built-in settings in captions and notes.

A template has the parameters of a part in braces. ``{size:vote}`` adds a noun, as in "2 votes", and ``{at:step}`` adds
the model's unit of time. ``{rows:a}`` adds an article, and ``{nodes:nodes}`` gives "nodes 0 and 3". ``{name}`` stands
for the words of the part, and ``{step}`` for the unit of time. ``{cost:own}`` can be an attribute of the party.

A passage in square brackets is left out if one of its parameters is unknown, as it is if a sweep varies it. After
``[?``, it also needs a parameter that the user has set. ``[first|second]`` has a second passage for these cases.
``<are|is>`` has the words for several traitors and for one. Parameters without a place in the template follow in
parentheses.
"""

__all__ = ["DECISIVE_CLAUSES", "TEMPLATES_OF_PARAMETERS", "TEMPLATES_OF_PARTS", "TEMPLATES_OF_VALUES"]

_SIZE = "[? of {n:node}]"
_TACTIC = "the {name} tactic[ with β = {beta}]"

TEMPLATES_OF_PARTS = {
    "network": {
        "": "{name:a} network" + _SIZE,
        **dict.fromkeys(("balanced-tree", "hypercube"), "{name:a}"),
        **dict.fromkeys(("gnm", "path", "ring", "star", "wheel"), "{name:a}" + _SIZE),
        **dict.fromkeys(("grid", "torus"), "[{rows:a} × {columns} {name}|{name:a}]"),
        "adaptive": "[{of}|a network], whose discordant links break[ with probability {p}]",
        "delayed": "[{of}|a network], whose links have delays[ of {low} to {high:step}]",
        "failing": "[{of}|a network], whose links fail[ with probability {p} per step]",
        "shuffled": "[{of}|a network], whose nodes are numbered at random",
        "switching": "[{of}|a network], whose links take turns[ in {parts:group}]",
        "davis-southern-women": "the network of Davis's Southern Women",
        "florentine-families": "the network of Florentine families",
        "karate": "Zachary's karate club network",
        "les-miserables": "the network of Les Misérables",
        "petersen": "the Petersen graph",
        "random-regular": "a random regular network" + _SIZE + "[ with degree {d}]",
        "watts-strogatz": "a Watts-Strogatz network"
        + _SIZE
        + "[ with degree {k} and rewiring probability {p}]",
        "barabasi-albert": "a Barabási-Albert network" + _SIZE + "[ with m = {m}]",
        "erdos-renyi": "an Erdős-Rényi network" + _SIZE + "[ with link probability {p}]",
        "file": "[the network in the file {path}|a network from a file]",
        "given": "[the network {label}|a given network]",
    },
    "conduct": {
        "": "<use|uses> the {name} attack",
        "bluff": "<bluff|bluffs>[ by {share} of the largest credible lie]",
        "breach": "<break the deals that they sign|breaks the deals that it signs>[? with probability {p}]",
        "colluding": "<collude|colludes>",
        "corrupting": "<corrupt their|corrupts its> messages[? with probability {p}]",
        "crash": "<crash|crashes>[ after {at:step}][ and <restart|restarts> {recover:step} later]",
        "delaying": "<delay their|delays its> messages[ by {by:step}]",
        "drift": "<let their|lets its> quotes drift[ by {rate} per step]",
        "equivocating": "<equivocate|equivocates>",
        "extreme": "<quote|quotes> extreme values",
        "forging": "<forge|forges> messages",
        "honest": "<act|acts> honestly",
        "hunting": "<crash when they become|crashes when it becomes> leader",
        "inventing": "<invent|invents> rival offers",
        "language-model": "<follow|follows> [the language model {model}|a language model]",
        "misreport": "<misreport|misreports>[ by a factor of {factor}]",
        "plausible": "<quote|quotes> the most extreme plausible value",
        "random": "<send|sends> random values",
        "replaying": "<replay|replays> messages",
        "ring": "<form|forms> a bidding ring",
        "selective": "<send|sends> messages to only some parties",
        "shill": "<make|makes> shill offers",
        "silent": "<stay|stays> silent",
        "slander": "<make|makes> false accusations",
        "stale": "<answer|answers> from an old state",
        "stubborn": "<quote|quotes> a fixed value[ of {value}]",
        "attribute": "<follow|follows> the conduct in the node attribute[ {attribute}]",
    },
    "placement": {
        "": "<are|is> placed by the rule {name}",
        "among": "<are|is> drawn from [the group {value}|a group of nodes][ (by the attribute {attribute})]",
        "around": "<surround|is next to> one victim",
        "attribute": "<are|is> marked by [the node attribute {attribute}|a node attribute]",
        "buyer": "<are buyers|is a buyer>",
        "cut": "<occupy|occupies> a smallest cut, if there is one",
        "first": "<occupy|occupies> [?<the nodes from|the node at> position {after}|<the first nodes|the first node>]",
        "given": "<occupy|occupies> [{nodes:nodes}|given nodes]",
        "highest-degree": "<occupy the best-connected nodes|occupies the best-connected node>",
        "last": "<occupy the last nodes|occupies the last node>",
        "local": "<are|is> placed at random[, with at most {most} next to any honest node]",
        "random": "<are|is> placed at random",
        "seller": "<are sellers|is a seller>",
        "spare-witnesses": "<are never witnesses|is never a witness>",
        "witnesses": "<take the places of witnesses first|takes the place of a witness>",
        "worst": "<have|has> the worst placement that a search[ with {draws:random draw}] found",
    },
    "channel": {
        "": "messages pass through {name:a} channel",
        "bridge": "the network is split into two halves that only one node connects[ from {step} {at} to {until}]",
        "constant": "messages have a constant delay[ of {delay:step}]",
        "duplication": "messages are duplicated[ with probability {p}]",
        "exponential": "delays are exponential[ with a mean of {mean:step}]",
        "heavy-tailed": "delays are heavy-tailed",
        "leader-partition": "the leader is cut off[ from {step} {at} to {until}]",
        "link-delay": "delays follow the weights of the links",
        "loss": "messages are lost[ with probability {p}]",
        "majority-ring": "each node reaches a different majority[ from {step} {at} to {until}]",
        "partition": "the network is partitioned[ from {step} {at} to {until}]",
        "reordering": "messages are subject to reordering",
        "stabilisation": "the network stabilises[ at {step} {at}]",
        "uniform": "delays are uniform[ between {low} and {high:step}]",
    },
    "initial": {
        "": "initial values follow the {name} distribution",
        "attribute": "initial values come from [the parties' attribute {attribute}|an attribute of the parties]",
        "bits": "initial values are random bits[ that are 1 with probability {p}]",
        "categories": "initial values are drawn from[ {k}] categories",
        "given": "initial values are [{values}|given]",
        "halves": "the parties start in two camps[ at {low} and {high}]",
        "normal": "initial values are normally distributed[ with mean {mean} and standard deviation {sd}]",
        "ramp": "initial values are evenly spaced[ from {low} to {high}]",
        "uniform": "initial values are uniform[ between {low} and {high}]",
    },
    "mechanism": {
        "": "the mechanism is {name}",
        "merkle": "prices come with Merkle proofs",
        "quorum": "a price needs a quorum[ of {size:vote}]",
        **dict.fromkeys(("signed-median", "signed-quorum"), "the mechanism is {name:a}"),
    },
    "domain": {
        "": "negotiations concern {name:a}",
        "file": "preferences come from [the file {path}|a file]",
        "flat": "negotiations concern the lease of a flat",
        "given": "preferences are given",
        "items": "several kinds of goods are divided",
        "job-points": "negotiations concern a job offer",
        "pie": "a pie[ of size {size}] is divided",
        "random": "preferences[ over {issues:issue}] are random",
        "trade": (
            "the first party of a session buys one good[ worth {value:own}] from the second"
            "[, whose cost is {cost:own}][?, and the discount factor per round is {discount}]"
        ),
    },
    "valuation": {
        "": "values and costs follow the {name} design",
        "common-values": "[?{buyers:buyer} have|buyers have] a common value[ between {low} and {high}]",
        "file": "values and costs come from [the file {path}|a file]",
        "given": "values and costs are given",
        "private-values": (
            "one seller faces [?{buyers:buyer}|buyers] with private values"
            "[, uniform between {low} and {high}]"
        ),
        "smith": "values and costs are those of Smith's first experiment",
        "uniform": "values and costs[? of {buyers:buyer} and {sellers:seller}] are uniform[ between {low} and {high}]",
    },
    "reputation": {
        "": "the reputation system is {name}",
        "accusers": "traders are banned after [{q:accusation}|some accusations]",
        "none": "there is no reputation system",
        "own": "traders avoid those who cheated them",
    },
    "institution": {"": "trade takes place in {name:a}", "posted-prices": "prices are posted"},
    "procedure": {"": "bargaining is by {name}", "single-text": "the parties revise a single text"},
    "parties": {
        "": "the parties come from a table",
        "file": "the parties come from [the file {path}|a file]",
    },
    "protocol": {
        "": "the protocol is {name}",
        "ben-or-byzantine": "the protocol is the Byzantine variant of Ben-Or",
        **dict.fromkeys(("dissemination", "masking"), "the protocol uses {name}"),
        **dict.fromkeys(
            (
                "merkle-disk",
                "minimum",
                "oral-messages",
                "phase-king",
                "ratification",
                "read-one",
                "signed-messages",
            ),
            "the {name} protocol is used",
        ),
    },
    "scheduler": {"": "the {name} scheduler orders the messages"},
    "rivals": {"": "opponents use " + _TACTIC},
    "rule": {"": "updates follow the {name} rule"},
    "sellers": {"": "sellers use the {name} strategy"},
    "tactic": {"": "the first party uses " + _TACTIC},
    "tactics": {"": "<use|uses> " + _TACTIC},
    "trader": {"shaded": "bids and asks are shaded", "": "bids and asks follow the {name} strategy"},
    "traders": {"": "<use|uses> the {name} strategy"},
    "buyers": {"": "buyers use the {name} strategy"},
    "other traders": {"": "the other traders use the {name} strategy"},
    "traders by default": {"": "traders use the {name} strategy by default"},
    "parties by default": {"": "parties use " + _TACTIC + " by default"},
    "sparing the sender": {"": "<are|is> never the sender of a broadcast"},
    "stubborn in initial": {"": "<stick to their own initial values|sticks to its initial value>"},
    "stubborn in domain": {"": "<insist on their best outcomes|insists on its best outcome>"},
    "stubborn in trader": {"": "<repeat their own first quotes|repeats its first quote>"},
    "stubborn in witnesses": {"": "<stick to their own guesses|sticks to its own guess> of the price"},
    "all parties": {"": "all parties use " + _TACTIC},
    "other parties": {"": "any other party uses " + _TACTIC},
    "weights": {
        "": "links have {name} weights",
        "best-condition": "the weights of the links have the best condition number",
        "best-constant": "links have the best constant weight",
        "fastest": "links have the weights with the fastest convergence",
    },
}
"""By field and part. The entry "" is for all other parts, including the user's.

Networks are nouns. Conducts, placements, and the tactics and strategies of single parties are what a subject does.
"""

TEMPLATES_OF_VALUES: dict[str, dict[object, str]] = {
    "Trading network": {None: "all traders can trade with each other"},
    "Number of faulty clients": {1: "one client is faulty", "": "{value} clients are faulty"},
    "Number of retransmissions": {1: "there is one retransmission"},
    "Escrow": {True: "payments are held in escrow", False: "there is no escrow"},
    "Head start for traitors": {
        True: "traitors have a head start of one round over the witnesses",
        False: "traitors have no head start",
    },
    "Channel affects lies": {True: "the channel also affects lies", False: "lies bypass the channel"},
    "Relaying": {True: "messages are relayed where links are missing", False: "messages are not relayed"},
    "Runs outside the bounds allowed": {
        True: "runs outside the protocol's proven bounds are allowed",
        False: "runs outside the protocol's proven bounds are not allowed",
    },
    "Configured fault threshold f": {
        "": "the fault threshold is f = {value}",
        "traitors": "the fault threshold f is the number of traitors",
    },
    "Fixed step limit": {"": "runs have at most {value:step}"},
    "Step limit": {"": "runs have at most {value:step}"},
    "Fixed time limit": {"": "runs have at most {value:round}"},
    "Time limit": {"": "runs have at most {value:round}"},
    "Fixed limit on events": {"": "runs have at most {value:event}"},
    "Number of trading periods": {1: "trading lasts one period", "": "trading lasts {value:period}"},
    "Limit on quotes per period": {"": "a period has at most {value:quote}"},
    "Limit on deals per party": {"": "each party signs at most {value:deal}"},
    "Number of commands per client": {"": "each client sends {value:command}"},
    "Number of bargaining pairs": {
        1: "the ledger records one negotiation",
        "": "the ledger records {value:negotiation}",
    },
    "Witnesses": {
        1: "there is one witness",
        "": "there are {value} witnesses",
        list: "the witnesses are {value:nodes}",
    },
    "Collusion among traitors": {True: "traitors collude", False: "traitors do not collude"},
    "Information": {
        "private": "information is private",
        "utilities": "the parties know each other's utilities",
        "complete": "information is complete",
    },
    "Discounted utilities": {"all": "all utilities are discounted", "deals": "only deals are discounted"},
    "Rival offers": {
        "hidden": "rival offers are hidden",
        "told": "parties can tell of rival offers",
        "signed": "parties can prove rival offers",
    },
    "Side with mixed strategies": {
        "both": "the mix applies to buyers and sellers",
        "buyers": "the mix applies only to buyers",
        "sellers": "the mix applies only to sellers",
    },
}
"""By title, because other models can give the same name another meaning. The entry "" is for all other numbers."""

TEMPLATES_OF_PARAMETERS: dict[str, dict[object, str]] = {
    "Deals clear the order book": {
        True: "deals clear the order book",
        False: "deals do not clear the order book",
    },
    "Data lost in a crash": {
        "nothing": "no data are lost",
        "memory": "only persisted data survive",
        "disk": "all data are lost",
    },
    "Groups of the partition": {list: "{value:groups}"},
    "Blocked direction": {
        "both": "both directions are blocked",
        "out": "only messages from the listed nodes are blocked",
        "in": "only messages to the listed nodes are blocked",
    },
}
"""The same for the parameters that follow a part in parentheses."""

DECISIVE_CLAUSES = {
    "accusers": "a ban needs {q:accusation}",
    "bluff": "bluffs are {share} of the largest credible lie",
    "crash": "crashes occur at time {at}",
    "local": "the local placement puts at most {most:traitor} next to any honest node",
    "misreport": "misreports have a factor of {factor}",
    "quorum": "the plain quorum needs {size:vote}",
    "signed-median": "the signed median trims a share of {trim} of the votes on each side",
    "trimmed-averaging": "trimmed averaging has f = {f}",
    "worst": "the worst placement comes from a search with {draws:random draw}",
}
"""For the compared parts whose names do not show their decisive parameter."""
