"""Test that an e-mail is sent only once, despite forks of the shared folder and wrong clocks."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from datetime import UTC, timedelta
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.missing_actions_text import format_reports
from secretariat.core.clock import FixedClock
from secretariat.db.migrate import get_head_revision, get_migrations_folder
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.sharing.shared_folder import NotPublishedError
from secretariat.db.store import Store
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.members.models import Erasure
from secretariat.features.members.rules.members import Channel
from tests.helpers.mail_server import USER
from tests.helpers.services.dues_letters_sample import addressee, create_debtors
from tests.helpers.services.mail_sample import add_association, add_recipient, build_email, queue_messages, states
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.shared_association import Volunteer, pay

pytestmark = pytest.mark.release


def _queue(app: Application, *names: str) -> int:
    emails = [build_email(add_recipient(app, name, "a@example.org"), name, "a@example.org") for name in names]
    return queue_messages(app, *emails)


def _send_next(app: Application, state: MessageState = MessageState.ACCEPTED) -> str | None:
    if (email := app.outbox.claim_next_email(USER)) is None:
        return None
    app.outbox.record_outcome(email.number, state)
    return email.content.name


def _lose_version(loser: Volunteer, winner: Volunteer) -> Application:
    app = winner.open(takes_over=True)
    add_recipient(app, "Autre", "autre@example.org")
    pay(app, 222)
    winner.close()
    with pytest.raises(NotPublishedError):
        loser.close()
    return loser.open()


def test_a_computer_sends_only_what_it_queued_or_took_over(marie: Volunteer, paul: Volunteer) -> None:
    mailing = _queue(marie.open(), "Aube", "Brume")
    _send_next(marie.app, MessageState.REFUSED)
    marie.close()
    # Paul's computer leaves Marie's queue alone, but sends the message that he resends.

    app = paul.open()
    assert _send_next(app) is None
    assert app.outbox.find_next_due_time([USER]) is None
    app.outbox.resend([app.outbox.messages(mailing)[0].id], held_s=0)
    assert [_send_next(app), _send_next(app)] == ["Aube", None]

    # He takes over the rest, which Marie's computer then no longer sends.
    assert app.outbox.mailing(mailing).hold == "elsewhere"
    assert app.outbox.release(mailing) == 1
    paul.close()

    marie.open().shared_folder.stop_sharing()
    assert _send_next(marie.open()) is None
    assert _send_next(paul.open()) == "Brume"


def test_mail_sent_in_a_lost_version_counts_as_sent_and_the_rest_is_uncertain(
    marie: Volunteer, paul: Volunteer
) -> None:
    mailing = _queue(marie.open(), "Aube", "Brume")
    marie.app.shared_folder.publish()
    _send_next(marie.app)
    app = _lose_version(marie, paul)
    assert _send_next(app) is None
    marie.close()
    assert states(paul.open().outbox.messages(mailing)) == {"Aube": "accepted", "Brume": "uncertain"}


def test_lost_mailing_is_recovered_once_and_not_filed_under_another_member(marie: Volunteer, paul: Volunteer) -> None:
    app = marie.open()
    member_id = app.overview.rows()[0].id
    lost_id = add_recipient(app, "Brume", "b@example.org")
    emails = build_email(member_id, "Atelier", "a@example.org"), build_email(lost_id, "Brume", "b@example.org")
    queue_messages(app, *emails)
    assert [_send_next(app), _send_next(app)] == ["Atelier", "Brume"]

    # The winning version gives Brume's id to somebody else. A second opening must not recover the mailing again.
    _lose_version(marie, paul)
    app = marie.open()
    (mailing,) = app.outbox.mailings()
    rows = app.outbox.messages(mailing.id)
    assert [(row.party_id, row.state) for row in rows] == [(member_id, "accepted"), (0, "accepted")]
    assert app.outbox.message_content(rows[1].id).text == emails[1].text

    report = format_reports(app.store.list_missing_actions(), "Marie", UTC)
    assert "Ces 2 e-mails sont déjà partis : ne les renvoyez pas." in " ".join(report.split())


def _send_from_copy(
    app: Application, folder: Path, write: Callable[[Application], Correspondence], *party_ids: int
) -> Path:
    """Send letters by e-mail from another version of the file, and return that version."""
    version = folder / "version.secretariat"
    app.copy_to(version)
    other = Application(Store.open(version, clock=app.clock, workstation="other"))
    queue_mailing(other, write(other), dict.fromkeys(party_ids, (Channel.EMAIL,)), enclosures=(), sender=USER, held_s=0)
    for _party_id in party_ids:
        assert _send_next(other)
    other.close_without_backup()
    return version


def test_a_recovered_reminder_is_not_offered_again_and_undoes_no_erasure(app: Application, tmp_path: Path) -> None:
    members = create_debtors(app)
    version = _send_from_copy(
        app, tmp_path, lambda other: other.dues_letters.prepare_reminders(), members["Awa"], members["Yann"]
    )
    with app.store.write("Erased") as unit:
        unit.add(Erasure(party_id=members["Yann"], erased_on=app.today, erased_by="Paul"))
    assert addressee(app.dues_letters.prepare_reminders(), members["Awa"]).exclusion_reason is None

    app.outbox.recover_sent_mail(version)
    assert addressee(app.dues_letters.prepare_reminders(), members["Awa"]).exclusion_reason is not None
    assert app.outbox.party_messages(members["Yann"]) == ()


def test_recovered_convocations_convene_the_meeting(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)

    def write(other: Application) -> Correspondence:
        return other.meetings.convocation_letters(sample.meeting_id, with_candidates=False)

    app.outbox.recover_sent_mail(_send_from_copy(app, tmp_path, write, sample.members["Abeille"]))
    assert addressee(write(app), sample.members["Abeille"]).exclusion_reason is not None
    with app.store.read() as unit:
        assert unit.get(Meeting, sample.meeting_id).convened_on == app.today


@pytest.mark.parametrize("days", [-400, 400])
def test_a_wrong_clock_holds_queued_mail_until_it_is_corrected_or_the_mail_is_released(
    app: Application, clock: FixedClock, days: int
) -> None:
    add_association(app)
    mailing = _queue(app, "Aube", "Brume")

    clock.instant += timedelta(days=days)
    assert _send_next(app) is None
    assert app.outbox.find_next_due_time([USER]) is None
    assert app.outbox.mailing(mailing).hold == "date"

    clock.instant -= timedelta(days=days)
    assert _send_next(app) == "Aube"

    clock.instant += timedelta(days=days)
    app.outbox.release(mailing)
    assert _send_next(app) == "Brume"


def test_mail_is_recovered_from_a_version_in_an_older_format(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    awa = create_debtors(app)["Awa"]
    version = _send_from_copy(app, tmp_path, lambda other: other.dues_letters.prepare_reminders(), awa)

    # Make the version look older: give it a former column name, and the program a migration that renames it.
    with raw_connection(version, mode="rw") as connection:
        connection.execute("ALTER TABLE message RENAME COLUMN reply TO answer")
        connection.commit()
    content = version.read_bytes()

    migrations = shutil.copytree(get_migrations_folder(), tmp_path / "migrations")
    (migrations / "versions" / "9999_next.py").write_text(
        f"from alembic import op\nrevision = '9999'\ndown_revision = '{get_head_revision()}'\n"
        "def upgrade(): op.execute('ALTER TABLE message RENAME COLUMN answer TO reply')\n",
        encoding="utf-8",
    )
    monkeypatch.setattr("secretariat.db.migrate.get_migrations_folder", lambda: migrations)

    app.outbox.recover_sent_mail(version)

    assert addressee(app.dues_letters.prepare_reminders(), awa).exclusion_reason is not None
    assert version.read_bytes() == content
