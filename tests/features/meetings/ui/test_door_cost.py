"""Test that a tick at the door takes few SQL statements, whatever the size of the association."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import time
from itertools import islice, product
from pathlib import Path

import pytest
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.pipeline import Pipeline
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club
from tests.helpers.services.holding import record_vote, tick
from tests.helpers.services.online_orders import import_members_list
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.ui.page_setup import make_settle, meetings_page, new_file, recording_context

pytestmark = pytest.mark.gate

MAX_STATEMENTS = 39
SYLLABLES = ("ba", "cor", "du", "fel", "gri", "lan", "mo", "nis", "pra", "ro", "sau", "tex", "vi")


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    yield from new_file(tmp_path, clock)


def open_assembly(app: Application, size: int) -> tuple[int, list[int]]:
    """Tick half of the members, ten of whom hold a proxy. Return the meeting and the roll's party ids."""
    create_club(app)
    names = ("".join(parts).title() for parts in islice(product(SYLLABLES, repeat=3), size))
    import_members_list(app, "\n".join(("Nom;Prénom", *(f"{name};Anne" for name in names))).encode(), year=2026)
    set_rule(app, "max_proxies", 2, MeetingKind.ORDINARY)

    meeting = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(20), with_typical_agenda=True)
    meeting_id = app.meetings.save_meeting(meeting)
    party_ids = [entry.party_id for entry in app.meetings.roll(meeting_id).entries]
    assert len(party_ids) == size

    tick(app, meeting_id, party_ids[3 : size // 2])
    for holder_id, giver_id in zip(party_ids[1:11], reversed(party_ids), strict=False):
        app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=giver_id, holder_id=holder_id))
    return meeting_id, party_ids


def count_tick(page: MeetingsPage, runner: JobRunner, party_id: int) -> int:
    """Count the statements of a tick and of all that the page reloads after it."""
    statements: list[str] = []

    def note(_connection: object, _cursor: object, statement: str, *_more: object) -> None:
        statements.append(statement)

    settle = make_settle(runner)
    settle()
    door = page.attendance
    line = next(line for line in door.model.rows if line.row.party_id == party_id)
    event.listen(page.app.store.engine, "before_cursor_execute", note)
    door.table.ticked.emit([line], True)
    settle()
    event.remove(page.app.store.engine, "before_cursor_execute", note)

    shown = tuple(line.row for line in door.model.rows)
    assert shown == page.app.meetings.attendance(door._meeting_id)
    assert next(row for row in shown if row.party_id == party_id).presence == "present"
    return len(statements)


@pytest.mark.parametrize("size", [200, 2000])
def test_a_tick_takes_under_forty_statements(
    app: Application, runner: JobRunner, app_theme: Theme, monkeypatch: pytest.MonkeyPatch, size: int
) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)
    meeting_id, (member, holder, late_holder, *_others) = open_assembly(app, size)

    for context in recording_context(app, runner, app_theme, []):
        context.features -= {"takeover_guard"}  # Its alerts follow a pause, and not each tick.
        for page in meetings_page(context, make_settle(runner)):
            page.go_to_step(MeetingStep.ATTEND)
            counts = [count_tick(page, runner, member), count_tick(page, runner, holder)]

            for title in ("Budget", "Comptes", "Tarifs"):
                record_vote(app, meeting_id, add_resolution(app, meeting_id, title), 50, 3)
            counts.append(count_tick(page, runner, late_holder))

    assert max(counts) <= MAX_STATEMENTS
