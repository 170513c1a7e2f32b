"""Enter votes by keyboard for the current resolution or election of a live meeting."""

from __future__ import annotations

from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from tests.helpers.ui.simulated_user import SimulatedUser


def choose_voting_method(user: SimulatedUser, number: int) -> None:
    """Choose voting method 1 to 3 with the M key."""
    user.type(f"m{number}")
    user.wait()


def count_keys(user: SimulatedUser, keys: str) -> None:
    """Type counts such as « p53 c1 ar »; the first key opens the vote."""
    for count in keys.split():
        user.type(count)
    user.wait(1000)


def count_boxes(user: SimulatedUser, *numbers: int | str) -> None:
    """Type numbers or « r », separated by Tab: mentions row by row, or ballots, blank, null, yes and no."""
    for index, number in enumerate(numbers):
        if index:
            user.press("Tab")
        user.type(str(number))
    user.wait(1000)


def read_result_strip(page: LiveMeetingPage) -> tuple[str, str, str]:
    """Return the result strip's ``(text, detail, button text)`` with whitespace collapsed."""
    if page.centre.is_showing(page.vote):
        strip = page.vote.strip
        button = page.vote.proclaim
    else:
        strip = page.election.strip
        button = page.election.main

    text, detail, verb = (" ".join(widget.text().split()) for widget in (strip.text, strip.detail, button))
    return text, detail, verb
