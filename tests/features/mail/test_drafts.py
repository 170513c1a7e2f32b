"""Test the drafts that a user sends herself: their recipients, their files, their date and their to-do item."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from email import message_from_bytes, policy
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.mail import FEATURE
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.letter_reprinting import print_letters
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.members.commands import ChangeState, EditMember
from secretariat.features.members.models import Consent, Party
from secretariat.features.members.rules.members import Channel, PartyKind, Purpose, State
from secretariat.hookspecs.dashboard import TODO_ITEMS
from tests.helpers.services import events
from tests.helpers.services.dues_letters_sample import create_debtors, pay
from tests.helpers.services.mail_sample import build_email, queue_messages
from tests.helpers.services.meetings_sample import prepare

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]


def open_draft(app: Application, mailing_id: int) -> Path | None:
    """Write a mailing's first draft as « Ouvrir le brouillon » does; return None if nobody is left in it."""
    draft = app.outbox.withdraw_stale_recipients(app.outbox.drafts(mailing_id)[0])
    return app.draft_files.write_temporary_draft(draft) if draft is not None else None


def read_bcc(file: Path | None) -> list[str]:
    assert file is not None
    header = message_from_bytes(file.read_bytes(), policy=policy.default)["Bcc"]
    return [address.addr_spec for address in header.addresses]


def queue_batch(app: Application, **party_ids: int) -> int:
    messages = [
        replace(build_email(party_id, name, f"{name}@exemple.fr"), subject="Sortie", text="Bonjour", batch=1)
        for name, party_id in party_ids.items()
    ]
    return queue_messages(app, *messages, sender="")


def queue_reminder(app: Application, party_id: int) -> int:
    return queue_mailing(app, app.dues_letters.prepare_reminders(), {party_id: (Channel.EMAIL,)}, enclosures=())


def set_email(app: Application, party_id: int, address: str) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, email=address))


def list_todo_routes(app: Application) -> list[object]:
    return [item.route for load in TODO_ITEMS.enabled([FEATURE.name]) for item in load(app, app.clock.now())]


def test_a_reader_who_has_died_is_left_out_of_the_batch(app: Application) -> None:
    members = create_debtors(app)
    mailing_id = queue_batch(app, awa=members["Awa"], yann=members["Yann"])

    app.members.change_state(ChangeState(party_id=members["Awa"], state=State.DECEASED, since=app.today))

    assert read_bcc(open_draft(app, mailing_id)) == ["yann@exemple.fr"]
    assert app.outbox.mark_sent(mailing_id) == 1


def test_the_personal_draft_of_a_reader_who_has_died_does_not_open(app: Application) -> None:
    awa = create_debtors(app)["Awa"]
    mailing_id = queue_messages(app, build_email(awa, "Awa", "awa@exemple.fr"), sender="")

    app.members.change_state(ChangeState(party_id=awa, state=State.DECEASED, since=app.today))

    assert open_draft(app, mailing_id) is None


def test_a_batch_takes_an_address_that_was_corrected_since(app: Application) -> None:
    members = create_debtors(app)
    set_email(app, members["Awa"], "awa@exemple.fr")
    mailing_id = queue_batch(app, awa=members["Awa"], yann=members["Yann"])

    set_email(app, members["Awa"], "awa@nouveau.example")

    assert read_bcc(open_draft(app, mailing_id)) == ["awa@nouveau.example", "yann@exemple.fr"]


def test_a_personal_draft_takes_an_address_that_was_corrected_since(app: Application) -> None:
    awa = create_debtors(app)["Awa"]
    set_email(app, awa, "awa@exemple.fr")
    mailing_id = queue_reminder(app, awa)

    set_email(app, awa, "awa@nouveau.example")

    file = open_draft(app, mailing_id)
    assert file is not None
    (recipient,) = message_from_bytes(file.read_bytes(), policy=policy.default)["To"].addresses
    assert recipient.addr_spec == "awa@nouveau.example"


def test_a_reader_who_has_unsubscribed_since_is_left_out_of_the_batch(app: Application) -> None:
    members = create_debtors(app)
    mailing_id = queue_batch(app, awa=members["Awa"], yann=members["Yann"])

    with app.store.write("Awa unsubscribes") as unit:
        unit.add(
            Consent(party_id=members["Awa"], purpose=Purpose.NEWSLETTER, given_on=app.today, withdrawn_on=app.today)
        )

    assert read_bcc(open_draft(app, mailing_id)) == ["yann@exemple.fr"]


def test_an_erased_reader_leaves_the_batch_and_the_file_that_was_opened(app: Application) -> None:
    members = create_debtors(app)
    with app.store.write("A guest is added") as unit:
        roux = unit.add(Party(kind=PartyKind.PERSON, name="Roux", sort_key="roux", folded_name="roux")).id
    mailing_id = queue_batch(app, roux=roux, yann=members["Yann"])
    file = open_draft(app, mailing_id)
    assert file is not None

    app.privacy.anonymise([roux])

    assert not file.exists()
    file = open_draft(app, mailing_id)
    assert read_bcc(file) == ["yann@exemple.fr"]
    assert file is not None
    assert b"Bonjour" in file.read_bytes()


def test_the_reminder_of_somebody_who_has_paid_does_not_open(app: Application) -> None:
    horizon = create_debtors(app)["Horizon"]
    mailing_id = queue_reminder(app, horizon)
    pay(app, horizon, "100")

    assert open_draft(app, mailing_id) is None
    assert [row.reply for row in app.outbox.messages(mailing_id)] == [StaleReason.OWED]


def test_a_draft_that_was_in_fact_sent_can_be_confirmed_after_undoing_its_withdrawal(app: Application) -> None:
    horizon = create_debtors(app)["Horizon"]
    mailing_id = queue_reminder(app, horizon)
    pay(app, horizon, "100")
    open_draft(app, mailing_id)

    app.undo()

    assert app.outbox.mark_sent(mailing_id) == 1


def test_a_deleted_file_is_written_again(app: Application) -> None:
    mailing_id = queue_batch(app, awa=create_debtors(app)["Awa"])
    file = open_draft(app, mailing_id)
    assert file is not None
    shutil.rmtree(file.parents[2])

    assert read_bcc(open_draft(app, mailing_id)) == ["awa@exemple.fr"]


@pytest.mark.parametrize(
    "settle",
    [
        lambda app, mailing_id: app.outbox.mark_sent(mailing_id),
        lambda app, mailing_id: app.outbox.cancel_remaining(mailing_id),
        lambda app, mailing_id: app.outbox.withdraw(mailing_id),
        lambda app, _mailing_id: app.undo(),
    ],
    ids=["confirmed", "abandoned", "withdrawn", "undone"],
)
def test_a_settled_mailing_loses_its_files_and_the_others_keep_theirs(
    app: Application, settle: Callable[[Application, int], object]
) -> None:
    awa = create_debtors(app)["Awa"]
    first, second = (queue_batch(app, awa=awa) for _count in range(2))
    files = [open_draft(app, first), open_draft(app, second)]

    settle(app, second)

    assert [file is not None and file.exists() for file in files] == [True, False]


@pytest.mark.release
def test_a_convocation_confirmed_days_later_counts_from_the_day_given(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    text = app.meetings.convocation_letters(sample.meeting_id, with_candidates=False)
    mailing_id = queue_mailing(app, text, {sample.members["Abeille"]: (Channel.EMAIL,)}, enclosures=())
    sent_on = app.today + timedelta(days=1)
    clock.instant += timedelta(days=5)
    assert app.meetings.detail(sample.meeting_id).convened_on is None

    app.outbox.mark_sent(mailing_id, sent_on, app.outbox.drafts(mailing_id)[0].message_ids)

    assert app.meetings.detail(sample.meeting_id).convened_on == sent_on


def test_an_unsent_reminder_leads_to_its_own_mailing(app: Application) -> None:
    horizon = create_debtors(app)["Horizon"]
    mailing_id = queue_reminder(app, horizon)
    (held,) = (debtor.held for debtor in app.dues.debts_detail().rows if debtor.id == horizon)
    assert held is not None
    assert held.mailing_id == mailing_id


@pytest.mark.parametrize("table", ["event", "meeting"])
def test_drafts_leave_the_home_page_once_what_they_announce_is_past(
    app: Application, clock: FixedClock, table: str
) -> None:
    sample = prepare(app)
    event_id = app.events.create_event(events.draft(on=app.today + timedelta(days=9)))
    about_id = sample.meeting_id if table == "meeting" else event_id

    def queue(title: str) -> int:
        message = build_email(sample.members["Abeille"], "Abeille", "abeille@exemple.fr")
        command = QueueMailing(kind=title, title=title, about_table=table, about_id=about_id, messages=[message])
        return app.outbox.enqueue(command)

    announcement = queue("Annonce")
    assert list_todo_routes(app) == [MailingRoute(announcement)]

    clock.instant += timedelta(days=400)
    assert list_todo_routes(app) == []

    thanks = queue("Merci")
    assert list_todo_routes(app) == [MailingRoute(thanks)]


def test_the_convocation_of_a_past_meeting_does_not_open_and_can_still_be_confirmed(
    app: Application, clock: FixedClock
) -> None:
    sample = prepare(app)
    text = app.meetings.convocation_letters(sample.meeting_id, with_candidates=False)
    mailing_id = queue_mailing(app, text, {sample.members["Abeille"]: (Channel.EMAIL,)}, enclosures=())
    sent_on = app.today
    clock.instant += timedelta(days=400)

    with pytest.raises(UserError, match="confirmez"):
        open_draft(app, mailing_id)

    assert app.outbox.mark_sent(mailing_id, sent_on) == 1
    assert app.meetings.detail(sample.meeting_id).convened_on == sent_on


def test_the_letter_of_somebody_who_has_paid_is_left_out_of_the_printing(app: Application, tmp_path: Path) -> None:
    members = create_debtors(app)
    text = app.dues_letters.prepare_reminders()
    party_ids = [row.party_id for row in text.addressees if row.address_lines and not row.exclusion_reason]
    mailing_id = queue_mailing(app, text, dict.fromkeys(party_ids, (Channel.PAPER,)), enclosures=())
    pay(app, members["Horizon"], "1200")

    stale_ids = app.outbox.find_stale_letters(mailing_id, checks_all=True)

    assert print_letters(app, mailing_id, tmp_path / "letters.pdf", stale_ids=stale_ids) == len(party_ids) - 1
