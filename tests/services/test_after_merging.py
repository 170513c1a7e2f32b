"""What is done after a merge by somebody who does not know of it, and merges that lie upon each other."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.dues.commands import RecordPayment
from secretariat.events.commands import Register
from secretariat.events.commands.tickets import TakeList
from secretariat.lives.rules import CannotMerge, CannotSeparate
from secretariat.mailing.records import Message
from secretariat.mailing.rules import MessageState, Moot
from secretariat.members.commands import AddContact, NewContact
from secretariat.members.rules import Channel
from tests.helpers.tables import tables_of
from tests.services.privacy_sample import a_person, leave
from tests.services.test_events import draft
from tests.services.twins_sample import edit, merge, twins

SENDER = "bureau@example.org"


def an_evening(app: Application) -> int:
    return app.events.create_event(draft("Soirée", date(2027, 6, 22)))


def test_an_absorbed_firm_is_found_by_the_number_that_was_not_kept(app: Application) -> None:
    both = twins(app)
    edit(app, both.old, phone="05 36 49 00 01")
    edit(app, both.new, phone="05 36 49 92 82")
    merge(app, both.old, both.new, sources={"phone": both.old})
    assert app.members.member(both.old).phone == "+33536490001"
    assert app.search.find("05 36 49 92 82").sections[0].answers[0].place.party_id == both.old


def test_a_separation_is_one_line_of_the_journal_and_no_change_of_fields(app: Application) -> None:
    both = twins(app)
    before = {each: app.directory.record(each).journal for each in (both.old, both.new)}
    app.lives.separate(merge(app, both.old, both.new))
    for party_id, lines in before.items():
        added = [line for line in app.directory.record(party_id).journal if line not in lines]
        assert [line.key.partition(":")[0] for line in added] == ["act", "act"]
        assert any("sépar" in line.title for line in added)


def test_of_two_records_that_one_absorbed_the_later_is_separated_first(app: Application) -> None:
    """Else it kept the name of the first for good: that is what the second merge had written over."""
    both = twins(app)
    before, others = tables_of(app.store), (both.new, both.members["Brume"])
    first, second = (merge(app, both.old, each, sources={"name": each}) for each in others)
    assert "Atelier Brume" in app.lives.separation(first).obstacle
    with pytest.raises(CannotSeparate, match="Atelier Brume"):
        app.lives.separate(first)
    app.lives.separate(second)
    app.lives.separate(first)
    assert tables_of(app.store) == before


@pytest.mark.parametrize(
    "write",
    [
        lambda app, id_: app.members.add_contact(AddContact(organisation_id=id_, contact=NewContact(last_name="Roy"))),
        lambda app, id_: app.events.register(Register(event_id=1, name="Luc Roy", organisation_id=id_)),
        lambda app, id_: edit(app, id_, phone="04 71 00 00 52"),
        lambda app, id_: app.dues.record_payment(
            RecordPayment(party_id=id_, paid_on=app.today, amount=Decimal(10), keep_credit=True)
        ),
    ],
)
def test_nothing_is_written_on_an_absorbed_record(app: Application, write: Callable[..., object]) -> None:
    both = twins(app)
    an_evening(app)
    merge(app, both.old, both.new, sources={"name": both.old})
    before = tables_of(app.store)
    with pytest.raises(Refusal, match="fusionnée avec «\u00a0Tramontane I"):
        write(app, both.new)
    assert tables_of(app.store) == before


@pytest.mark.parametrize("is_one_email", [False, True])
def test_one_message_leaves_for_two_records_that_became_one(app: Application, *, is_one_email: bool) -> None:
    """Of a convocation each has its own; a text that is the same goes to their one address with the papers of both."""
    both = twins(app)
    ids = (both.old, both.new)
    if is_one_email:
        text = app.member_letters.to(ids).with_body("Bonjour")
    else:
        text = app.meetings.convocation_letters(both.meeting_id)
    readers = [replace(each, email="a@tramontane.example.org") for each in text.addressees if each.party_id in ids]
    text, chosen = replace(text, addressees=tuple(readers)), {each.party_id: (Channel.EMAIL,) for each in readers}
    mailing_id = app.write_out(text, chosen, enclosures=[text.own], sender=SENDER, held_s=0)
    with app.store.read() as unit:
        assert len({each.number for each in unit.session.query(Message)}) == 2 - is_one_email
    merge(app, both.old, both.new)
    left = []
    while (due := app.outbox.next_message(SENDER)) is not None:
        left.append((due.content.party_id, len(due.content.files)))
        app.outbox.end(due.number, MessageState.ACCEPTED)
    assert left == [(both.old, 1)]
    assert {row.reply for row in app.outbox.messages(mailing_id)} == {"", Moot.MERGED}


def test_what_waits_for_the_absorbed_record_alone_still_leaves(app: Application) -> None:
    both = twins(app)
    text = app.member_letters.to([both.new])
    app.write_out(text, {both.new: (Channel.EMAIL,)}, enclosures=[], sender=SENDER, held_s=0)
    merge(app, both.old, both.new)
    assert app.outbox.next_message(SENDER) is not None


def test_who_gives_the_former_name_of_a_firm_comes_for_that_firm(app: Application) -> None:
    both, event_id = twins(app), an_evening(app)
    merge(app, both.old, both.members["Brume"], sources={"name": both.old})
    app.events.register(Register(event_id=event_id, name="Luc Roy", organisation_name="atelier brume"))
    app.tickets.take_list(TakeList(event_id=event_id, text="Zoé Lenoir, Atelier Brume"))
    assert [row.organisation_id for row in app.events.registrations(event_id)] == [both.old] * 2


def test_who_is_anonymous_is_neither_merged_nor_separated(app: Application) -> None:
    twins(app)
    gone, twin, other = (a_person(app, "Ysolde", name) for name in ("Quillévéré", "Quillevere", "Trégarantec"))
    made = merge(app, gone, twin)
    leave(app, gone)
    app.anonymise([gone])
    with pytest.raises(CannotMerge, match="anonym"):
        merge(app, gone, other)
    with pytest.raises(CannotSeparate, match="anonym"):
        app.lives.separate(made)
