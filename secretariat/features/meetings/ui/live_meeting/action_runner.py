"""Run an action of the live meeting window in the background."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from secretariat.features.meetings.ui.live_meeting.view import LiveMeetingView
from secretariat.ui.actions import act

T = TypeVar("T")


def run_action(page: LiveMeetingView, work: Callable[[], T], then: Callable[[T], object] | None = None) -> None:
    """Run ``work`` in the background, then pass its result to ``then`` in the GUI thread."""
    act(page.context, lambda _progress: work(), on_done=then, owner=page)


def run_then_focus(page: LiveMeetingView, work: Callable[[], object]) -> None:
    """Run ``work`` in the background; if it succeeds, the page takes the focus at its next load."""
    run_action(page, work, then=lambda _result: page.focus_at_next_load())
