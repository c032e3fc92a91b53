"""The offers of a negotiation on a page."""

from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.transcript import as_html, said
from accord.analysis.reports.games import MoveText
from accord.models import Averaging, Negotiation


def test_all_tactics_have_a_transcript_up_to_the_present_step() -> None:
    playback = Playback(Negotiation, Address("negotiation", {"domain": "pie", "tactic": "stubborn"}, step=3))
    assert len(said(playback)) == 3
    assert list(map(str, said(playback, 1))) == ["Round 3: party 0 offered share = 1"]
    assert said(Playback(Averaging, Address("averaging"))) == []


def test_names_and_texts_are_escaped() -> None:
    html = as_html([MoveText("<i>ann</i> left", "", "<b>&")])
    assert "&lt;i&gt;ann" in html
    assert "<q>&lt;b&gt;&amp;</q>" in html
