"""What is done after a merge by somebody who does not know of it, and merges that lie upon each other."""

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
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.features.members.rules.members import Channel
from secretariat.features.merge.rules import CannotMergeError, CannotUnmergeError
from tests.helpers.services.duplicates_sample import edit, merge, prepare_duplicates
from tests.helpers.services.events import draft
from tests.helpers.services.privacy_sample import add_person_member, resign_member
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.gate

SENDER = "bureau@example.org"


def an_evening(app: Application) -> int:
    return app.events.create_event(draft("Soirée", date(2027, 6, 22)))


def test_an_absorbed_firm_is_found_by_the_number_that_was_not_kept(app: Application) -> None:
    both = prepare_duplicates(app)
    edit(app, both.old, phone="05 36 49 00 01")
    edit(app, both.new, phone="05 36 49 92 82")
    merge(app, both.old, both.new, sources={"phone": both.old})
    assert app.members.member(both.old).phone == "+33536490001"
    assert app.search.find("05 36 49 92 82").sections[0].results[0].route.party_id == both.old


def test_a_separation_is_one_line_of_the_journal_and_no_change_of_fields(app: Application) -> None:
    both = prepare_duplicates(app)
    before = {party_id: app.overview.load_record(party_id).journal for party_id in (both.old, both.new)}
    app.merge.unmerge(merge(app, both.old, both.new))
    for party_id, lines in before.items():
        added = [line for line in app.overview.load_record(party_id).journal if line not in lines]
        assert [line.key.partition(":")[0] for line in added] == ["act", "act"]
        assert any("sépar" in line.title for line in added)


def test_of_two_records_that_one_absorbed_the_later_is_separated_first(app: Application) -> None:
    """Else it kept the name of the first for good: that is what the second merge had written over."""
    both = prepare_duplicates(app)
    before = dump_tables(app.store)
    others = (both.new, both.members["Brume"])
    first, second = (merge(app, both.old, party_id, sources={"name": party_id}) for party_id in others)
    assert "Atelier Brume" in app.merge.preview_unmerge(first).obstacle
    with pytest.raises(CannotUnmergeError, match="Atelier Brume"):
        app.merge.unmerge(first)
    app.merge.unmerge(second)
    app.merge.unmerge(first)
    assert dump_tables(app.store) == before


@pytest.mark.parametrize(
    "write",
    [
        lambda app, id_: app.members.add_contact(AddContact(organisation_id=id_, contact=NewContact(last_name="Roy"))),
        lambda app, id_: app.events.register(RegisterParticipant(event_id=1, name="Luc Roy", organisation_id=id_)),
        lambda app, id_: edit(app, id_, phone="04 71 00 00 52"),
        lambda app, id_: app.dues.record_payment(
            RecordPayment(party_id=id_, paid_on=app.today, amount=Decimal(10), keep_credit=True)
        ),
    ],
)
def test_nothing_is_written_on_an_absorbed_record(app: Application, write: Callable[..., object]) -> None:
    both = prepare_duplicates(app)
    an_evening(app)
    merge(app, both.old, both.new, sources={"name": both.old})
    before = dump_tables(app.store)
    with pytest.raises(UserError, match="fusionnée avec «\u00a0Tramontane I"):
        write(app, both.new)
    assert dump_tables(app.store) == before


@pytest.mark.parametrize("is_one_email", [False, True])
def test_one_message_leaves_for_two_records_that_became_one(app: Application, *, is_one_email: bool) -> None:
    """Of a convocation each has its own; a text that is the same goes to their one address with both attachments."""
    both = prepare_duplicates(app)
    ids = (both.old, both.new)
    if is_one_email:
        text = app.member_letters.build_letters(ids).with_body("Bonjour")
    else:
        text = app.meetings.convocation_letters(both.meeting_id)
    readers = [
        replace(addressee, email="a@tramontane.example.org")
        for addressee in text.addressees
        if addressee.party_id in ids
    ]
    text = replace(text, addressees=tuple(readers))
    chosen = {addressee.party_id: (Channel.EMAIL,) for addressee in readers}
    mailing_id = queue_mailing(app, text, chosen, enclosures=[text.letter_key], sender=SENDER, held_s=0)
    with app.store.read() as unit:
        assert len({message.number for message in unit.session.query(Message)}) == 2 - is_one_email
    merge(app, both.old, both.new)
    left = []
    while (due := app.outbox.claim_next_email(SENDER)) is not None:
        left.append((due.content.party_id, len(due.content.files)))
        app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
    assert left == [(both.old, 1)]
    assert {row.reply for row in app.outbox.messages(mailing_id)} == {"", StaleReason.MERGED}


def test_what_waits_for_the_absorbed_record_alone_still_leaves(app: Application) -> None:
    both = prepare_duplicates(app)
    text = app.member_letters.build_letters([both.new])
    queue_mailing(app, text, {both.new: (Channel.EMAIL,)}, enclosures=[], sender=SENDER, held_s=0)
    merge(app, both.old, both.new)
    assert app.outbox.claim_next_email(SENDER) is not None


def test_who_gives_the_former_name_of_a_firm_comes_for_that_firm(app: Application) -> None:
    both = prepare_duplicates(app)
    event_id = an_evening(app)
    merge(app, both.old, both.members["Brume"], sources={"name": both.old})
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", organisation_name="atelier brume"))
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text="Zoé Lenoir, Atelier Brume"))
    assert [row.organisation_id for row in app.events.registrations(event_id)] == [both.old] * 2


def test_who_is_anonymous_is_neither_merged_nor_separated(app: Application) -> None:
    prepare_duplicates(app)
    gone, twin, other = (add_person_member(app, "Ysolde", name) for name in ("Quillévéré", "Quillevere", "Trégarantec"))
    merge_id = merge(app, gone, twin)
    resign_member(app, gone)
    app.anonymise([gone])
    with pytest.raises(CannotMergeError, match="anonym"):
        merge(app, gone, other)
    with pytest.raises(CannotUnmergeError, match="anonym"):
        app.merge.unmerge(merge_id)
