"""Test that drafts and letters with corrected minutes or a former signer are made again, and never sent as they are."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time, timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import delete

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.signers import select_signers
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.mail.letter_reprinting import print_letters
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import MailingSource
from secretariat.features.mail.routes import RemakeMailingRoute, WriteToMembersRoute
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.mail.service.remaking import OutdatedMailingError, OutdatedSignerError
from secretariat.features.mail.templates import load_correspondence
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import Channel, State
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.minute_book import finish_again, send_minutes
from tests.helpers.services.after_the_assembly import held

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

PLAN = MailAttachment(name="Plan.txt", content=b"plan", media_type="text/plain")
SENDER = "bureau@exemple.fr"


class SignedMailing:
    """Messages to Anne and Bruno, but not to Chloé, that the president Victor signs."""

    def __init__(self, app: Application, channel: Channel = Channel.EMAIL, sender: str = "") -> None:
        self.app = app
        create_club(app)
        self.victor = add_person(app, "Victor Barre")
        address = {"street": "1, rue Haute", "postcode": "79000", "city": "Niort"}
        self.readers = [
            add_person(app, f"{name} Roux", email=f"{name}@exemple.fr", **address)
            for name in ("Anne", "Bruno", "Chloe")
        ]
        self.bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
        self.elect(self.victor, days_ago=100)

        text = load_correspondence(app, WriteToMembersRoute(tuple(self.readers), "welcome"), {})
        assert [signer.name for signer in text.chosen_signers] == ["Victor Barre"]
        text = replace(text.with_body("Le gala est avancé."), subject="Gala", attached_files=(PLAN,))
        channels = dict.fromkeys(self.readers[:2], (channel,))
        self.id = queue_mailing(app, text, channels, enclosures=[PLAN.name], sender=sender, held_s=0)

    def forget_signers(self) -> None:
        """Leave the mailing as version 2.0.0 stored it."""
        with self.app.store.write_upkeep("") as unit:
            unit.session.execute(delete(MailingSource))

    def elect(self, person_id: int, days_ago: int = 0) -> None:
        starts_on = self.app.today - timedelta(days=days_ago)
        self.app.committees.save_mandate(
            SaveMandate(
                committee_id=self.bureau, person_id=person_id, function=MandateFunction.PRESIDENT, starts_on=starts_on
            )
        )

    def record_death(self, days_ago: int = 0) -> None:
        since = self.app.today - timedelta(days=days_ago)
        self.app.members.change_state(ChangeState(party_id=self.victor, state=State.DECEASED, since=since))

    def open_draft(self) -> None:
        assert self.app.outbox.withdraw_stale_recipients(self.app.outbox.drafts(self.id)[0]) is not None


@pytest.fixture
def mailing(app: Application) -> SignedMailing:
    return SignedMailing(app)


@pytest.mark.parametrize("days_ago", [0, 10], ids=["today", "recorded late"])
def test_a_draft_whose_signer_has_died_does_not_open(mailing: SignedMailing, days_ago: int) -> None:
    mailing.open_draft()
    mailing.record_death(days_ago)

    with pytest.raises(OutdatedSignerError, match="Victor Barre"):
        mailing.open_draft()


@pytest.mark.parametrize("channel", [Channel.EMAIL, pytest.param(Channel.PAPER, marks=pytest.mark.release)])
def test_a_mailing_of_an_earlier_version_is_stopped_by_the_death_of_its_signer(
    app: Application, channel: Channel
) -> None:
    mailing = SignedMailing(app, channel)
    mailing.forget_signers()
    app.outbox.check_not_outdated(mailing.id)

    mailing.record_death(days_ago=10)

    with pytest.raises(OutdatedSignerError, match="Victor Barre"):
        app.outbox.check_not_outdated(mailing.id)


def test_a_mailing_of_an_earlier_version_is_not_stopped_by_a_former_officer_who_did_not_sign(
    app: Application, mailing: SignedMailing
) -> None:
    mailing.forget_signers()
    mailing.elect(mailing.readers[0], days_ago=400)

    mailing.open_draft()


@pytest.mark.parametrize("is_earlier_version", [False, True])
def test_a_queued_email_does_not_leave_once_its_signer_is_replaced(
    app: Application, clock: FixedClock, is_earlier_version: bool
) -> None:
    mailing = SignedMailing(app, sender=SENDER)
    if is_earlier_version:
        mailing.forget_signers()
    clock.instant += timedelta(days=1)
    assert app.outbox.claim_next_email(SENDER) is not None

    mailing.elect(mailing.readers[2])

    assert app.outbox.claim_next_email(SENDER) is None
    _first, second = app.outbox.messages(mailing.id)
    assert (second.state, second.reply) == (MessageState.WITHDRAWN, StaleReason.SIGNATURE)


def test_an_outdated_draft_can_still_be_confirmed_with_its_date(
    app: Application, mailing: SignedMailing, clock: FixedClock
) -> None:
    sent_on = app.today
    clock.instant += timedelta(days=3)
    mailing.record_death()

    assert app.outbox.mark_sent(mailing.id, on=sent_on) == 2
    app.outbox.check_not_outdated(mailing.id)


def test_a_mailing_is_made_again_with_its_text_and_files_for_those_who_did_not_get_it(
    app: Application, mailing: SignedMailing
) -> None:
    anne, bruno, chloe = mailing.readers
    app.outbox.mark_sent(
        mailing.id, message_ids=[row.id for row in app.outbox.messages(mailing.id) if row.party_id == anne]
    )
    mailing.elect(chloe)

    app.outbox.withdraw_outdated(mailing.id)
    text = load_correspondence(app, RemakeMailingRoute(mailing.id), {})

    assert (text.subject, text.body, text.attached_files) == ("Gala", "Le gala est avancé.", (PLAN,))
    assert [row.party_id for row in text.addressees if row.exclusion_reason is None] == [bruno]
    assert text.chosen_signers == select_signers(app.association.signers())
    assert [signer.person_id for signer in text.chosen_signers] == [chloe]

    app.undo()
    assert [row.state for row in app.outbox.messages(mailing.id)] == [MessageState.ACCEPTED, MessageState.DRAFTED]


def test_the_text_of_a_letter_to_one_person_is_erased_with_her(app: Application, mailing: SignedMailing) -> None:
    anne = add_person(app, "Anne Zola", email="zola@exemple.fr")
    app.dues.save_enrolment(SaveEnrolment(party_ids=(anne,), year=app.association.period().year, amount=Decimal(0)))
    text = load_correspondence(app, WriteToMembersRoute((anne,), "welcome"), {})
    mailing_id = queue_mailing(app, text, {anne: (Channel.EMAIL,)}, enclosures=())
    assert app.outbox.recipe(mailing_id) is not None

    app.members.change_state(ChangeState(party_id=anne, state=State.RESIGNED, since=app.today))
    app.privacy.anonymise([anne])

    assert app.outbox.recipe(mailing_id) is None


def test_letters_with_corrected_minutes_are_not_printed_and_are_made_again_with_the_new_version(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    app.minute_book.finish(meeting)
    text = load_correspondence(app, SendMinutesRoute(meeting), {})
    reader = next(row for row in text.addressees if row.address_lines)
    mailing_id = queue_mailing(app, text, {reader.party_id: (Channel.PAPER,)}, enclosures=["document-0"])
    assert print_letters(app, mailing_id, tmp_path / "first.pdf") == 1

    clock.instant += timedelta(minutes=5)
    corrected = finish_again(app, meeting)
    with pytest.raises(OutdatedMailingError, match="corrigé"):
        print_letters(app, mailing_id, tmp_path / "second.pdf")

    app.outbox.withdraw_outdated(mailing_id)
    remade = load_correspondence(app, RemakeMailingRoute(mailing_id), {})
    (enclosed,) = remade.build_attachments(reader, ["document-0"])
    assert enclosed.content == app.minute_book.signed_document_pdf(corrected)
    assert sum(row.exclusion_reason is None for row in remade.addressees) > 1


def test_minutes_prepared_before_the_hour_of_the_meeting_still_open(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    clock.instant = datetime.combine(app.meetings.detail(meeting).held_on, time(7), app.zone)
    app.minute_book.finish(meeting)
    mailing_id = send_minutes(app, app.minute_book.build_minutes_letters(meeting))
    clock.instant += timedelta(days=2)

    assert app.outbox.withdraw_stale_recipients(app.outbox.drafts(mailing_id)[0]) is not None
