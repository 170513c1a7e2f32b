"""Written is not sent: convocations wait until somebody says that they left (MAIL-01)."""

from __future__ import annotations

from datetime import date, timedelta
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.mailing.records import Message
from secretariat.mailing.rules import MessageState
from secretariat.mailing.service.following import WrongDay
from secretariat.mailing.service.taking import LeftAlready
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.preparing.rules import Standing, Step
from secretariat.meetings.rules import MeetingState
from secretariat.members.rules import Channel
from tests.helpers.meetings import generate_minutes
from tests.helpers.tables import tables_of
from tests.services.meetings_sample import Sample, convoke, note_left, prepare, usual

TODAY = date(2027, 6, 1)


def state(app: Application, sample: Sample) -> tuple[MeetingState, int]:
    """Where the meeting stands, and how many convocations wait."""
    sheet = app.meetings.sheet(sample.meeting_id)
    (row,) = [row for row in app.meetings.meetings() if row.id == sample.meeting_id]
    assert row.to_send_count == sheet.to_send_count
    return sheet.state, sheet.to_send_count


def by_channel(app: Application, sample: Sample) -> int:
    """Everybody who can be reached is written to, without an account: drafts and letters."""
    channels = usual(app, sample.meeting_id)
    return convoke(app, sample.meeting_id, party_ids=channels, channels=channels, enclosures=["convocation"])


def sending(app: Application, sample: Sample) -> Standing:
    (found,) = [each for each in app.preparing.plan(sample.meeting_id).deadlines if each.step is Step.SENDING]
    return found.standing


def test_who_receives_e_mail_has_a_message_ready_to_send_with_the_letter_in_it(
    app: Application, tmp_path: Path
) -> None:
    """MAIL-01."""
    sample = prepare(app)
    mailing = by_channel(app, sample)
    emails = [row for row in app.meetings.register(sample.meeting_id) if row.channel is Channel.EMAIL]
    folder = tmp_path / "Courriels"
    folder.mkdir()
    assert len(app.write_drafts(mailing, folder)) == len(emails)
    found = {}
    for file in folder.iterdir():
        message = message_from_bytes(file.read_bytes(), policy=default)
        assert isinstance(message, EmailMessage)
        assert message["X-Unsent"] == "1"
        (letter,) = message.iter_attachments()
        assert letter.get_content().startswith(b"%PDF")
        found[file.stem] = message["To"].addresses[0].addr_spec
    assert len(found) == len(emails) > 0
    assert set(found.values()) == {row.address for row in emails}


def test_what_is_written_is_not_sent(app: Application, tmp_path: Path) -> None:
    """MAIL-01."""
    sample = prepare(app)
    by_channel(app, sample)
    count = len(app.meetings.register(sample.meeting_id))
    assert state(app, sample) == (MeetingState.DRAFT, count)
    assert sending(app, sample) is not Standing.DONE
    assert "adressée le" not in generate_minutes(app, sample.meeting_id)
    assert note_left(app, sample.meeting_id) == count
    assert state(app, sample) == (MeetingState.CONVENED, 0)
    assert sending(app, sample) is Standing.DONE
    assert app.meetings.sheet(sample.meeting_id).convened_on == TODAY
    assert "adressée le 1er juin 2027" in generate_minutes(app, sample.meeting_id)


def test_what_still_waits_keeps_the_sending_open(app: Application, tmp_path: Path) -> None:
    """MAIL-01."""
    sample = prepare(app)
    by_channel(app, sample)
    rows = app.meetings.register(sample.meeting_id)
    emails = tuple(row.id for row in rows if row.channel is Channel.EMAIL)
    note_left(app, sample.meeting_id, ids=emails)
    assert state(app, sample) == (MeetingState.DRAFT, len(rows) - len(emails))
    assert sending(app, sample) is not Standing.DONE
    minutes = generate_minutes(app, sample.meeting_id)
    assert "par courriel" in minutes
    assert "par courrier" not in minutes
    note_left(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.CONVENED, 0)


def test_who_was_refused_is_convened_by_what_is_written_in_its_place(app: Application) -> None:
    """An address that no server takes; everybody else has his convocation, then he is handed a letter."""
    sample = prepare(app)
    by_channel(app, sample)
    refused = next(row for row in app.meetings.register(sample.meeting_id) if row.party_id == sample.members["Abeille"])
    with app.store.write("The server refuses") as unit:
        unit.get(Message, refused.id).state = MessageState.REFUSED
    note_left(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.DRAFT, 1)
    by_hand = {refused.party_id: Channel.HAND}
    convoke(app, sample.meeting_id, party_ids=by_hand, channels=by_hand)
    assert state(app, sample) == (MeetingState.DRAFT, 1)
    note_left(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.CONVENED, 0)


def test_made_again_before_it_left_it_waits_once(app: Application, tmp_path: Path) -> None:
    """MAIL-01."""
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    count = state(app, sample)[1]
    convoke(app, sample.meeting_id, tmp_path / "b.pdf")
    assert state(app, sample) == (MeetingState.DRAFT, count)
    assert sum(row.waits for row in app.meetings.register(sample.meeting_id)) == count
    app.undo()
    assert sum(row.waits for row in app.meetings.register(sample.meeting_id)) == count


def test_the_day_of_sending_is_one_that_can_be(app: Application, clock: FixedClock, tmp_path: Path) -> None:
    """MAIL-01."""
    sample = prepare(app)
    assert note_left(app, sample.meeting_id) == 0
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    for day in (TODAY - timedelta(days=1), TODAY + timedelta(days=1)):
        with pytest.raises(WrongDay):
            note_left(app, sample.meeting_id, day)
    clock.instant += timedelta(days=2)
    note_left(app, sample.meeting_id, TODAY + timedelta(days=1))
    assert {row.sent_on for row in app.meetings.register(sample.meeting_id)} == {TODAY + timedelta(days=1)}


def test_what_joined_the_agenda_between_making_and_sending_was_not_announced(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    """MAIL-01."""
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    clock.instant += timedelta(hours=1)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Achat d’un local"))
    note_left(app, sample.meeting_id)
    assert [item.is_late for item in app.meetings.sheet(sample.meeting_id).agenda][-2:] == [False, True]


def test_convocations_noted_as_sent_are_withdrawn_only_after_their_sending(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    made, count = app.undo_log.next_undo(), state(app, sample)[1]
    note_left(app, sample.meeting_id)
    before = tables_of(app.store)
    with pytest.raises(LeftAlready):
        app.undo(made)
    assert tables_of(app.store) == before
    app.undo()
    assert state(app, sample) == (MeetingState.DRAFT, count)
    app.undo(made)
    assert state(app, sample) == (MeetingState.DRAFT, 0)
