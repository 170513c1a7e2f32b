"""Written is not sent: convocations wait until somebody says that they left."""

from __future__ import annotations

from datetime import date, timedelta
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, MessageState
from secretariat.features.mail.service.delivery_tracking import InvalidMailDateError
from secretariat.features.mail.service.queueing import AlreadySentError
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.planning.rules import DeadlineStatus, PlanningStep
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.rules.members import Channel
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.meetings_sample import (
    MeetingSample,
    convoke,
    list_convocations,
    load_default_channels,
    mark_convocations_sent,
    prepare,
)
from tests.helpers.tables import dump_tables

TODAY = date(2027, 6, 1)


def state(app: Application, sample: MeetingSample) -> tuple[MeetingState, int]:
    """Where the meeting stands, and how many convocations wait."""
    detail = app.meetings.detail(sample.meeting_id)
    (row,) = [row for row in app.meetings.meetings() if row.id == sample.meeting_id]
    assert row.to_send_count == detail.to_send_count
    return detail.state, detail.to_send_count


def by_channel(app: Application, sample: MeetingSample) -> int:
    """Everybody who can be reached is written to, without an account: drafts and letters."""
    channels = load_default_channels(app, sample.meeting_id)
    return convoke(app, sample.meeting_id, party_ids=channels, channels=channels, enclosures=["convocation"])


def sending(app: Application, sample: MeetingSample) -> DeadlineStatus:
    (sending,) = [
        deadline for deadline in app.planning.plan(sample.meeting_id).deadlines if deadline.step is PlanningStep.SENDING
    ]
    return sending.status


def test_who_receives_e_mail_has_a_message_ready_to_send_with_the_letter_in_it(
    app: Application, tmp_path: Path
) -> None:
    sample = prepare(app)
    mailing = by_channel(app, sample)
    emails = [row for row in list_convocations(app, sample.meeting_id) if row.channel is Channel.EMAIL]
    folder = tmp_path / "Courriels"
    folder.mkdir()
    assert len(app.draft_files.write(mailing, folder)) == len(emails)
    addresses = {}
    for file in folder.iterdir():
        message = message_from_bytes(file.read_bytes(), policy=default)
        assert isinstance(message, EmailMessage)
        assert message["X-Unsent"] == "1"
        (letter,) = message.iter_attachments()
        assert letter.get_content().startswith(b"%PDF")
        addresses[file.stem] = message["To"].addresses[0].addr_spec
    assert len(addresses) == len(emails) > 0
    assert set(addresses.values()) == {row.address for row in emails}


def test_what_is_written_is_not_sent(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    by_channel(app, sample)
    count = len(list_convocations(app, sample.meeting_id))
    assert state(app, sample) == (MeetingState.DRAFT, count)
    assert sending(app, sample) is not DeadlineStatus.DONE
    assert "envoyée le" not in generate_minutes(app, sample.meeting_id)
    assert mark_convocations_sent(app, sample.meeting_id) == count
    assert state(app, sample) == (MeetingState.CONVENED, 0)
    assert sending(app, sample) is DeadlineStatus.DONE
    assert app.meetings.detail(sample.meeting_id).convened_on == TODAY
    assert "envoyée le 1er juin 2027" in generate_minutes(app, sample.meeting_id)


def test_what_still_waits_keeps_the_sending_open(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    by_channel(app, sample)
    rows = list_convocations(app, sample.meeting_id)
    emails = tuple(row.id for row in rows if row.channel is Channel.EMAIL)
    mark_convocations_sent(app, sample.meeting_id, ids=emails)
    assert state(app, sample) == (MeetingState.DRAFT, len(rows) - len(emails))
    assert sending(app, sample) is not DeadlineStatus.DONE
    minutes = generate_minutes(app, sample.meeting_id)
    assert "par e-mail" in minutes
    assert "par courrier" not in minutes
    mark_convocations_sent(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.CONVENED, 0)


def test_who_was_refused_is_convened_by_what_is_written_in_its_place(app: Application) -> None:
    """An address that no server takes; everybody else has his convocation, then he is handed a letter."""
    sample = prepare(app)
    by_channel(app, sample)
    refused = next(
        row for row in list_convocations(app, sample.meeting_id) if row.party_id == sample.members["Abeille"]
    )
    with app.store.write("The server rejects the e-mails") as unit:
        unit.get(Message, refused.id).state = MessageState.REFUSED
    mark_convocations_sent(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.DRAFT, 1)
    by_hand = {refused.party_id: Channel.HAND}
    convoke(app, sample.meeting_id, party_ids=by_hand, channels=by_hand)
    assert state(app, sample) == (MeetingState.DRAFT, 1)
    mark_convocations_sent(app, sample.meeting_id)
    assert state(app, sample) == (MeetingState.CONVENED, 0)


def test_made_again_before_it_left_it_waits_once(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    count = state(app, sample)[1]
    convoke(app, sample.meeting_id, tmp_path / "b.pdf")
    assert state(app, sample) == (MeetingState.DRAFT, count)
    assert sum(row.state in MANUAL_SEND_STATES for row in list_convocations(app, sample.meeting_id)) == count
    app.undo()
    assert sum(row.state in MANUAL_SEND_STATES for row in list_convocations(app, sample.meeting_id)) == count


def test_the_day_of_sending_is_one_that_can_be(app: Application, clock: FixedClock, tmp_path: Path) -> None:
    sample = prepare(app)
    assert mark_convocations_sent(app, sample.meeting_id) == 0
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    for day in (TODAY - timedelta(days=1), TODAY + timedelta(days=1)):
        with pytest.raises(InvalidMailDateError):
            mark_convocations_sent(app, sample.meeting_id, day)
    clock.instant += timedelta(days=2)
    mark_convocations_sent(app, sample.meeting_id, TODAY + timedelta(days=1))
    assert {row.sent_on for row in list_convocations(app, sample.meeting_id)} == {TODAY + timedelta(days=1)}


def test_what_joined_the_agenda_between_making_and_sending_was_not_announced(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    clock.instant += timedelta(hours=1)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Achat d’un local"))
    mark_convocations_sent(app, sample.meeting_id)
    assert [item.is_late for item in app.meetings.detail(sample.meeting_id).agenda][-2:] == [False, True]


def test_convocations_noted_as_sent_are_withdrawn_only_after_their_sending(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    convoke(app, sample.meeting_id, tmp_path / "a.pdf")
    undo_entry = app.undo_log.next_undo()
    count = state(app, sample)[1]
    mark_convocations_sent(app, sample.meeting_id)
    before = dump_tables(app.store)
    with pytest.raises(AlreadySentError):
        app.undo(undo_entry)
    assert dump_tables(app.store) == before
    app.undo()
    assert state(app, sample) == (MeetingState.DRAFT, count)
    app.undo(undo_entry)
    assert state(app, sample) == (MeetingState.DRAFT, 0)
