"""Each way of voting, played by the keys in the window of a sitting: the resolution or election is in the middle."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.ui.sitting.page import SittingPage
from tests.ui.hands import Hands


def choose_way(hands: Hands, number: int, texts: Sequence[str] = ()) -> None:
    """M, then 1 to 5; the ``texts`` of versions or proposals are typed where they are asked for."""
    hands.type(f"m{number}")
    hands.wait()
    for text in texts:
        hands.type(text)
        hands.press("Return")
    if texts:
        hands.press("Ctrl+Return")
        hands.wait()


def count_keys(hands: Hands, keys: str) -> None:
    """« a9 b38 c5 sr » between versions, « p53 c1 ar » on a whole list; the first letter opens the vote."""
    for count in keys.split():
        hands.type(count)
    hands.wait(1000)


def count_boxes(hands: Hands, *numbers: int | str) -> None:
    """Numbers or « r », with Tab between them: mentions line by line, or ballots, blank, null, then yes and no."""
    for at, number in enumerate(numbers):
        if at:
            hands.press("Tab")
        hands.type(str(number))
    hands.wait(1000)


def strip_of(page: SittingPage) -> tuple[str, str, str]:
    """What the strip says, its detail and its button, with plain spaces."""
    is_vote = page.centre.is_on(page.vote)
    strip, button = (page.vote.strip, page.vote.proclaim) if is_vote else (page.election.strip, page.election.main)
    text, detail, verb = (" ".join(each.text().split()) for each in (strip.text, strip.detail, button))
    return text, detail, verb
