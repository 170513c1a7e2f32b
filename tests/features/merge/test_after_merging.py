"""Test actions on records that were merged, and successive merges."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Message
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.features.members.rules.members import Channel
from secretariat.features.merge.rules import CannotMergeError, CannotUnmergeError
from tests.helpers.services.duplicates_sample import DuplicatesSample, edit, merge, prepare_duplicates
from tests.helpers.services.events import draft
from tests.helpers.services.privacy_sample import add_person_member, resign_member
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.gate

SENDER = "bureau@example.org"
ABSORBED_REFUSAL = "fusionnée avec «\u00a0Tramontane I"


def create_event(app: Application) -> int:
    return app.events.create_event(draft("Soirée", date(2027, 6, 22)))


def test_an_absorbed_firm_is_found_by_the_phone_number_that_was_not_kept(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    edit(app, duplicates.old, phone="05 36 49 00 01")
    edit(app, duplicates.new, phone="05 36 49 92 82")
    merge(app, duplicates.old, duplicates.new, sources={"phone": duplicates.old})
    assert app.members.member(duplicates.old).phone == "+33536490001"
    assert app.search.find("05 36 49 92 82").sections[0].results[0].route.party_id == duplicates.old


def test_a_merge_and_its_separation_each_add_one_journal_line_and_no_field_change(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    before = {party_id: app.overview.load_record(party_id).journal for party_id in (duplicates.old, duplicates.new)}

    merge_id = merge(app, duplicates.old, duplicates.new)
    app.merge.unmerge(merge_id)

    for party_id, lines in before.items():
        added = [line for line in app.overview.load_record(party_id).journal if line not in lines]
        assert len(added) == 2
        # The key of an action's line starts with "act:". That of changed fields would start with "changes:".
        assert all(line.key.startswith("act:") for line in added)
        assert any("sépar" in line.title for line in added)


def test_two_merges_into_one_record_must_be_separated_latest_first(app: Application) -> None:
    """Test that the name is restored: the second merge overwrote the one that the first had set."""
    duplicates = prepare_duplicates(app)
    before = dump_tables(app.store)
    brume = duplicates.members["Brume"]
    first = merge(app, duplicates.old, duplicates.new, sources={"name": duplicates.new})
    second = merge(app, duplicates.old, brume, sources={"name": brume})

    assert "Atelier Brume" in app.merge.preview_unmerge(first).obstacle
    with pytest.raises(CannotUnmergeError, match="Atelier Brume"):
        app.merge.unmerge(first)

    app.merge.unmerge(second)
    app.merge.unmerge(first)
    assert dump_tables(app.store) == before


@pytest.mark.parametrize(
    "write",
    [
        pytest.param(
            lambda app, id_: app.members.add_contact(
                AddContact(organisation_id=id_, contact=NewContact(last_name="Roy"))
            ),
            id="contact",
        ),
        pytest.param(lambda app, id_: edit(app, id_, phone="04 71 00 00 52"), id="edit"),
        pytest.param(
            lambda app, id_: app.dues.record_payment(
                RecordPayment(party_id=id_, paid_on=app.today, amount=Decimal(10), keep_credit=True)
            ),
            id="payment",
        ),
    ],
)
def test_nothing_is_written_on_an_absorbed_record(app: Application, write: Callable[..., object]) -> None:
    duplicates = prepare_duplicates(app)
    merge(app, duplicates.old, duplicates.new, sources={"name": duplicates.old})
    before = dump_tables(app.store)

    with pytest.raises(UserError, match=ABSORBED_REFUSAL):
        write(app, duplicates.new)

    assert dump_tables(app.store) == before


def test_nobody_is_registered_under_the_id_of_an_absorbed_firm(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    event_id = create_event(app)
    merge(app, duplicates.old, duplicates.new, sources={"name": duplicates.old})
    before = dump_tables(app.store)

    with pytest.raises(UserError, match=ABSORBED_REFUSAL):
        app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", organisation_id=duplicates.new))

    assert dump_tables(app.store) == before


def queue_to_both_records(app: Application, text: Correspondence, duplicates: DuplicatesSample) -> int:
    """Queue the text for both records at one address, with its letter attached, and return the mailing id."""
    readers = [
        replace(addressee, email="a@tramontane.example.org")
        for addressee in text.addressees
        if addressee.party_id in (duplicates.old, duplicates.new)
    ]
    text = replace(text, addressees=tuple(readers))
    channels = {addressee.party_id: (Channel.EMAIL,) for addressee in readers}
    return queue_mailing(app, text, channels, enclosures=[text.letter_key], sender=SENDER, held_s=0)


def count_emails(app: Application) -> int:
    """Count the distinct e-mails: messages that are sent together share their number."""
    with app.store.read() as unit:
        return len({message.number for message in unit.session.query(Message)})


def send_queued_emails(app: Application) -> list[OutgoingMessage]:
    sent = []
    while (email := app.outbox.claim_next_email(SENDER)) is not None:
        sent.append(email.content)
        app.outbox.record_outcome(email.number, MessageState.ACCEPTED)
    return sent


def test_of_two_convocations_queued_before_a_merge_only_that_of_the_kept_record_is_sent(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    mailing_id = queue_to_both_records(app, app.meetings.convocation_letters(duplicates.meeting_id), duplicates)
    assert count_emails(app) == 2

    merge(app, duplicates.old, duplicates.new)

    (sent,) = send_queued_emails(app)
    assert sent.party_id == duplicates.old
    assert len(sent.files) == 1
    assert {row.reply for row in app.outbox.messages(mailing_id)} == {"", StaleReason.MERGED}


def test_one_email_queued_for_both_records_before_a_merge_holds_only_the_kept_records_letter(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    text = app.member_letters.build_letters((duplicates.old, duplicates.new)).with_body("Bonjour")
    mailing_id = queue_to_both_records(app, text, duplicates)
    assert count_emails(app) == 1

    merge(app, duplicates.old, duplicates.new)

    (sent,) = send_queued_emails(app)
    assert sent.party_id == duplicates.old
    assert len(sent.files) == 1
    assert {row.reply for row in app.outbox.messages(mailing_id)} == {"", StaleReason.MERGED}


def test_a_message_queued_only_for_the_absorbed_record_is_still_sent(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    text = app.member_letters.build_letters([duplicates.new])
    queue_mailing(app, text, {duplicates.new: (Channel.EMAIL,)}, enclosures=[], sender=SENDER, held_s=0)
    merge(app, duplicates.old, duplicates.new)
    assert app.outbox.claim_next_email(SENDER) is not None


def test_a_registration_under_the_name_of_an_absorbed_firm_goes_to_the_kept_firm(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    event_id = create_event(app)
    merge(app, duplicates.old, duplicates.members["Brume"], sources={"name": duplicates.old})
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", organisation_name="atelier brume"))
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text="Zoé Lenoir, Atelier Brume"))
    assert [row.organisation_id for row in app.events.registrations(event_id)] == [duplicates.old] * 2


def test_an_anonymised_record_can_be_neither_merged_nor_separated(app: Application) -> None:
    prepare_duplicates(app)
    anonymised = add_person_member(app, "Ysolde", "Quillévéré")
    duplicate = add_person_member(app, "Ysolde", "Quillevere")
    other = add_person_member(app, "Ysolde", "Trégarantec")
    merge_id = merge(app, anonymised, duplicate)
    resign_member(app, anonymised)
    app.anonymise([anonymised])

    with pytest.raises(CannotMergeError, match="anonym"):
        merge(app, anonymised, other)
    with pytest.raises(CannotUnmergeError, match="anonym"):
        app.merge.unmerge(merge_id)
