"""What the outbox takes, keeps and tells; nothing leaves here."""

from __future__ import annotations

import tracemalloc
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader
from sqlalchemy import update

from secretariat.application import Application
from secretariat.application.post import as_mail
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.documents.page import Paper
from secretariat.mailing.commands import TakeMailing
from secretariat.mailing.records import Message, MessageFile
from secretariat.mailing.rows import DueMessage, File, OutgoingMessage
from secretariat.mailing.rules import COPY, MessageState, ReturnReason, Trouble
from secretariat.members.commands import AddMember, EditMember
from secretariat.members.records import Category, Membership, Party
from secretariat.members.rules import Channel
from secretariat.store.attachments import LARGEST
from tests.helpers.mail_server import USER
from tests.services.mail_sample import company, founded, states, take, to

pytestmark = pytest.mark.both_databases


def pdf(own: str, font: bytes) -> File:
    """A paper whose font is that of all others, and whose words are its own."""
    streams = b"".join(
        b"%d 0 obj\n<</Length %d>>\nstream\n%s\nendstream\nendobj\n" % (rank, len(each), each)
        for rank, each in enumerate((own.encode() * 20, font, own.encode()), start=1)
    )
    return File(name="Convocation.pdf", content=b"%PDF-1.7\n" + streams + b"%%EOF\n")


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    founded(app)


def letter(party_id: int, name: str, channel: Channel = Channel.PAPER) -> OutgoingMessage:
    """A letter with its page."""
    address = f"{name}\n1 rue du Port\n79000 NIORT"
    return OutgoingMessage(party_id=party_id, name=name, channel=channel, address=address, files=(pdf(name, b"f"),))


def test_files_come_back_as_they_were_and_what_they_share_is_kept_once(app: Application) -> None:
    font = bytes(range(256)) * 130
    files = [pdf(f"Lecteur {rank}", font) for rank in range(50)]
    before = _kept(app)
    mailing = take(
        app,
        *(
            to(company(app, f"E{rank}", f"e{rank}@asso.example"), f"E{rank}", f"e{rank}@asso.example", files=[file])
            for rank, file in enumerate(files)
        ),
    )
    rows = sorted(app.outbox.messages(mailing), key=lambda row: row.id)
    assert [app.outbox.content(row.id).files for row in rows] == [(file,) for file in files]
    assert _kept(app) - before < len(font) + 50 * 500


def test_each_message_leaves_with_its_own_files_though_several_are_read_together(app: Application) -> None:
    large = File(name="Comptes.ods", content=bytes(range(256)) * 2_000, media_type="application/octet-stream")
    files = [(pdf(f"Lecteur {rank}", b"font" * 2_000), *[large] * (rank % 30 == 1)) for rank in range(70)]
    take(app, *(to(0, f"E{rank}", f"e{rank}@asso.example", files=own) for rank, own in enumerate(files)))
    assert [due.content.files for due in iter(lambda: app.outbox.next_message(USER), None)] == files


def _kept(app: Application) -> int:
    from sqlalchemy import func, select

    from secretariat.store.attachments import attachment

    with app.store.read() as unit:
        return unit.session.scalar(select(func.coalesce(func.sum(func.length(attachment.c.content)), 0))) or 0


@pytest.mark.parametrize("content", [b"", b"a", b"/Length 5000>>stream\n" * 3, b"/Length 9000>>stream\n" + b"x" * 8000])
def test_any_file_comes_back_whole(app: Application, content: bytes) -> None:
    found = company(app, "Abeille", "abeille@asso.example")
    file = File(name="a.bin", content=content, media_type="application/octet-stream")
    for _each in range(2):
        mailing = take(app, to(found, "Abeille", "abeille@asso.example", files=[file, file]))
        (row,) = app.outbox.messages(mailing)
        assert app.outbox.content(row.id).files == (file, file)


def test_thousands_of_messages_take_no_more_memory_than_hundreds(app: Application) -> None:
    found = company(app, "Abeille", "abeille@asso.example")

    def most(count: int) -> int:
        def made() -> Iterator[OutgoingMessage]:
            for rank in range(count):
                yield to(found, "Abeille", "abeille@asso.example", files=[pdf(f"{rank}", b"%d" % rank * 8_000)])

        tracemalloc.start()
        app.outbox.take(TakeMailing(title="Lettre", sender="a@asso.example", messages=made()))
        _now, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        return peak

    app.store.end_steps()  # a file at rest is read whole, by another thread
    most(10)
    assert most(2_000) < most(500) + 2_000_000


def test_an_impossible_address_or_file_keeps_nobody_else_here(app: Application) -> None:
    found = company(app, "Abeille", "abeille@asso.example")
    heavy = File(name="Film.mp4", content=bytes(LARGEST + 1), media_type="video/mp4")
    mailing = take(
        app,
        to(found, "Abeille,\n« et » Cie", "abeille@asso.example"),
        to(found, "Accent", "hélène@asso.example"),
        to(found, "Rien", "nulle part"),
        to(found, "Lourd", "lourd@asso.example", files=[heavy]),
    )
    rows = {row.name: row for row in app.outbox.messages(mailing)}
    assert states(rows.values()) == {
        "Abeille, « et » Cie": "waiting",
        "Accent": "refused",
        "Rien": "refused",
        "Lourd": "refused",
    }
    assert (rows["Accent"].trouble, rows["Lourd"].trouble) == (Trouble.UNKNOWN, Trouble.HEAVY)
    with pytest.raises(Refusal):  # the same files are as heavy as before
        app.outbox.send_again([rows["Lourd"].id])
    with pytest.raises(Refusal):
        take(app, to(found, "Lourd", "lourd@asso.example", files=[heavy]))
    with pytest.raises(Refusal):
        take(app)


def test_one_mailing_is_one_entry_and_is_taken_back_as_long_as_nothing_left(app: Application) -> None:
    found = company(app, "Abeille", "abeille@asso.example")
    before = len(app.history())
    mailing = take(app, to(found, "Abeille", "abeille@asso.example"), letter(found, "Abeille"))
    assert len(app.history()) == before + 1
    app.outbox.take_back(mailing)
    assert app.outbox.mailings() == app.outbox.to_party(found) == ()
    with pytest.raises(Refusal):
        app.redo()  # it would leave at once
    mailing = take(app, letter(found, "Abeille"))
    app.outbox.record_left(mailing)
    with pytest.raises(Refusal):
        app.outbox.take_back(mailing)


def test_what_is_written_again_takes_the_place_of_what_waits(app: Application, clock: FixedClock) -> None:
    found, other = (company(app, name, f"{name}@asso.example") for name in ("abeille", "balise"))

    def write(*party_ids: int) -> int:
        clock.instant = clock.instant.replace(minute=clock.instant.minute + 1)
        messages = [letter(party_id, f"{party_id}") for party_id in party_ids]
        about = {"kind": "invitation", "about_table": "event", "about_id": 7}
        return app.outbox.take(TakeMailing(title="Invitation", messages=messages, **about))  # type: ignore[arg-type]

    first, second = write(found, other), write(found)
    assert [row.party_id for row in app.outbox.messages(first)] == [other]
    assert set(app.outbox.already("invitation", "event", 7)) == {found, other}
    app.undo()
    assert [row.party_id for row in app.outbox.messages(first)] == [found, other]
    assert second not in [row.id for row in app.outbox.mailings()]


def test_printed_is_not_posted_and_posted_may_come_back(app: Application) -> None:
    found = company(app, "Abeille", "abeille@asso.example")
    mailing = take(app, letter(found, "Abeille"), letter(found, "Main", Channel.HAND))
    assert states(app.outbox.messages(mailing)) == {"Abeille": "printed", "Main": "printed"}
    posted = next(row for row in app.outbox.messages(mailing) if row.name == "Abeille")
    with pytest.raises(Refusal):
        app.outbox.record_return(posted.id, ReturnReason.GONE)
    assert app.outbox.record_left(mailing) == 2
    assert states(app.outbox.messages(mailing)) == {"Abeille": "posted", "Main": "handed"}
    with pytest.raises(Refusal):
        app.outbox.record_left(mailing)
    assert [row.id for row in app.outbox.posted_letters("abeille")] == [posted.id]
    app.outbox.record_return(posted.id, ReturnReason.GONE)
    (row,) = app.outbox.mailings("ABEILLE")
    assert app.outbox.mailings("a’beille") == (row,)
    assert row.letters == {MessageState.RETURNED: 1, MessageState.HANDED: 1}
    app.undo()
    assert states(app.outbox.messages(mailing))["Abeille"] == "posted"


def test_a_letter_that_came_back_is_printed_again_for_the_address_of_today(app: Application, tmp_path: Path) -> None:
    found = company(app, "Abeille", "")
    with app.store.write("A member joins") as unit:
        category = unit.add(Category(name="Entreprises")).id
        unit.add(Membership(party_id=found, number="7", category_id=category, joined_on=date(2020, 1, 1)))
        party = unit.get(Party, found)
        party.street, party.postcode, party.city = "1 rue du Port", "79000", "Niort"
    sheet = BytesIO()
    with Paper(sheet, title="Lettre", author="Amis") as paper:
        paper.page(paper.ink())
    page = File(name="Lettre.pdf", content=sheet.getvalue())
    mailing = take(app, replace(letter(found, "Abeille"), files=(page,)))
    app.outbox.record_left(mailing)
    (row,) = app.outbox.messages(mailing)
    app.outbox.record_return(row.id, ReturnReason.GONE)
    member = app.members.member(found)
    app.members.edit_member(EditMember(party_id=found, version=member.version, street="9 quai de la Sèvre"))
    (row,) = app.outbox.messages(mailing)
    assert row.is_ready
    app.outbox.send_again([row.id])
    target = tmp_path / "lettres.pdf"
    assert app.print_again(mailing, target) == 1
    cover, *kept = PdfReader(target).pages
    assert "9 QUAI DE LA SEVRE" in cover.extract_text().upper()
    assert len(kept) == 1
    assert app.print_letters(mailing, target) == 1
    assert len(PdfReader(target).pages) == 2


def test_members_who_share_an_e_mail_each_have_it_in_their_sheet(app: Application) -> None:
    ids = [company(app, name, "siege@asso.example") for name in ("Abeille", "Balise")]
    file = File(name="a.pdf", content=b"%PDF")
    first = to(ids[0], "Abeille", "siege@asso.example", files=(file,))
    shared = replace(first, also_for=(replace(first, party_id=ids[1], name="Balise"),))
    mailing = take(app, shared)
    for party_id in ids:
        (row,) = app.outbox.to_party(party_id)
        assert app.outbox.content(row.id).files == (file,)
    assert app.outbox.mailing(mailing).reader_count == 2


def _shared(app: Application, sender: str = USER) -> tuple[int, list[int]]:
    """One e-mail with the papers of two members; its mailing and the members."""
    ids = {name: company(app, name, "siege@asso.example") for name in ("Abeille", "Balise")}
    first, second = (
        to(each, name, "siege@asso.example", files=(File(name=f"{name}.pdf", content=name.encode()),))
        for name, each in ids.items()
    )
    shared = replace(first, also_for=(replace(second, subject=first.subject, text=first.text),))
    return take(app, shared, sender=sender), list(ids.values())


def _leaving(app: Application, state: MessageState) -> list[tuple[str, list[str]]]:
    """Where each e-mail that is due goes, and with which files."""
    found = []
    while (due := app.outbox.next_message(USER)) is not None:
        app.outbox.end(due.number, state, "550 5.1.1" if state is MessageState.REFUSED else "250 ok")
        found.append((due.content.address, [each.name for each in due.content.files]))
    return found


@pytest.mark.parametrize("moved", [0, 1])
def test_who_shared_an_address_gets_only_his_own_papers_at_a_new_one(app: Application, moved: int) -> None:
    mailing, ids = _shared(app)
    names = ["Abeille.pdf", "Balise.pdf"]
    assert _leaving(app, MessageState.REFUSED) == [("siege@asso.example", names)]
    version = app.members.member(ids[moved]).version
    app.members.edit_member(EditMember(party_id=ids[moved], version=version, email="ailleurs@asso.example"))
    app.outbox.send_again([row.id for row in app.outbox.messages(mailing)], held_s=0)
    assert dict(_leaving(app, MessageState.ACCEPTED)) == {
        "ailleurs@asso.example": [names[moved]],
        "siege@asso.example": [names[1 - moved]],
    }


def test_members_who_share_an_address_have_one_draft_with_the_papers_of_both(app: Application, tmp_path: Path) -> None:
    (draft,) = app.write_drafts(_shared(app, sender="")[0], tmp_path)
    assert all(name in draft.read_text() for name in ("Abeille.pdf", "Balise.pdf"))


def test_two_texts_to_one_address_are_two_drafts(app: Application, tmp_path: Path) -> None:
    first = to(company(app, "Abeille", "siege@asso.example"), "Abeille", "siege@asso.example")
    second = replace(first, party_id=company(app, "Balise", "siege@asso.example"), name="Balise", text="Autre somme")
    assert len(app.write_drafts(take(app, first, second, sender=""), tmp_path)) == 2


def test_a_shared_e_mail_that_was_kept_as_one_is_copied_to_no_other_address(app: Application) -> None:
    mailing, ids = _shared(app)
    first, second = app.outbox.messages(mailing)
    with app.store.write("As before") as unit:
        unit.session.execute(update(MessageFile).where(MessageFile.message_id == second.id).values(message_id=first.id))
    app.members.edit_member(EditMember(party_id=ids[0], version=app.members.member(ids[0]).version, email="a@b.fr"))
    (copy,) = app.outbox.messages(app.outbox.send_copy(first.id, USER))
    assert copy.address == "siege@asso.example"


def test_the_kept_e_mail_lacks_the_papers_of_who_was_withdrawn_from_it(app: Application) -> None:
    first, second = app.outbox.messages(_shared(app)[0])
    with app.store.write("Withdrawn") as unit:
        unit.get(Message, second.id).state = MessageState.WITHDRAWN
    assert _leaving(app, MessageState.ACCEPTED) == [("siege@asso.example", ["Abeille.pdf"])]
    assert [each.name for each in app.outbox.content(first.id).files] == ["Abeille.pdf"]


def test_the_copy_of_a_letter_that_can_be_left_says_how(app: Application) -> None:
    letter = to(company(app, "Abeille", "a@asso.example"), "Abeille", "a@asso.example")
    link = '<a href="mailto:b@asso.example?subject=Ne%20plus%20recevoir%20la%20lettre">'
    told = [as_mail(DueMessage(number="", kind=COPY, content=replace(letter, page=page))) for page in (link, "")]
    assert [each.leaving for each in told] == ["Ne plus recevoir la lettre", ""]


def test_a_mailing_is_found_by_the_subject_of_its_messages(app: Application) -> None:
    message = to(company(app, "Abeille", "a@asso.example"), "Abeille", "a@asso.example")
    mailing = take(app, replace(message, subject="Déménagement du siège"))
    assert [row.id for row in app.outbox.mailings("siege demenagement")] == [mailing]
    assert not app.outbox.mailings("siege social")


def test_only_a_registered_letter_takes_the_number_of_the_post(app: Application) -> None:
    (plain,) = app.outbox.messages(take(app, letter(company(app, "Abeille", ""), "Abeille")))
    with pytest.raises(Refusal, match="recommand"):
        app.outbox.record_tracking(plain.id, "1A 123")


BOUNCE = """From: MAILER-DAEMON@mx.example
To: secretariat@asso.example
Subject: Undelivered
MIME-Version: 1.0
Content-Type: multipart/report; report-type=delivery-status; boundary="b"

--b
Content-Type: text/plain

Sorry.
--b
Content-Type: message/delivery-status

Reporting-MTA: dns; mx.example

Final-Recipient: rfc822; abeille@asso.example
Action: {action}
Status: 5.2.2
Diagnostic-Code: smtp; 552 5.2.2 Mailbox full

--b
Content-Type: text/rfc822-headers

Message-ID: {number}
Subject: Convocation

--b--
"""


def test_a_failure_report_counts_only_when_it_quotes_one_of_our_messages(app: Application) -> None:
    from sqlalchemy import select

    from secretariat.mailing.records import Message

    found = company(app, "Abeille", "abeille@asso.example")
    take(app, to(found, "Abeille", "abeille@asso.example"))
    with app.store.read() as unit:
        number = unit.session.scalar(select(Message.number))
    for action, quoted in (("failed", "<other@asso.example>"), ("delayed", number)):
        assert app.outbox.take_report(BOUNCE.format(action=action, number=quoted).encode()) is None
    assert app.outbox.take_report(f"From: ami@x.example\nIn-Reply-To: {number}\n\nMerci {number}".encode()) is None
    row = app.outbox.take_report(BOUNCE.format(action="failed", number=number).encode())
    assert row is not None
    assert (str(row.state), row.trouble, row.reply) == ("refused", Trouble.FULL, "552 5.2.2 Mailbox full")


def test_what_a_server_reports_is_nobodys_to_undo(app: Application) -> None:
    mailing = take(app, to(company(app, "Abeille", "abeille@asso.example"), "Abeille", "abeille@asso.example"))
    due = app.outbox.next_message(USER)
    assert due is not None
    app.outbox.end(due.number, MessageState.ACCEPTED)
    app.outbox.take_report(BOUNCE.format(action="failed", number=due.number).encode())
    with pytest.raises(Refusal):
        app.undo()
    assert states(app.outbox.messages(mailing)) == {"Abeille": "refused"}


def _refused(app: Application, reply: str) -> int:
    """A member whose e-mail was refused; the id of the message."""
    with app.store.write("Category") as unit:
        category_id = unit.add(Category(name="Entreprises")).id
    party_id = app.members.add_member(AddMember(name="Abeille", email="a@asso.example", category_id=category_id))
    mailing = take(app, to(party_id, "Abeille", "a@asso.example"))
    due = app.outbox.next_message(USER)
    assert due is not None
    app.outbox.end(due.number, MessageState.REFUSED, reply)
    return app.outbox.messages(mailing)[0].id


def _give_address(app: Application) -> int:
    (row,) = app.directory.rows()
    place = {"street": "1 rue du Port", "postcode": "79000", "city": "Niort"}
    app.members.edit_member(EditMember(party_id=row.id, version=row.version, **place))
    return row.id


def test_a_refused_e_mail_goes_by_post_once_there_is_an_address(app: Application) -> None:
    message_id, pages = _refused(app, "550 5.1.1 unknown"), BytesIO()
    with pytest.raises(Refusal, match="adresse postale"):
        app.outbox.send_again([message_id], by_post=True)
    party_id = _give_address(app)
    app.outbox.send_again([message_id], by_post=True)
    (mailing,) = app.outbox.mailings()
    assert (mailing.emails, mailing.letters) == ({}, {MessageState.PRINTED: 1})
    app.print_again(mailing.id, pages)
    printed = PdfReader(pages).pages[0].extract_text()
    assert all(each in printed for each in ("79000 NIORT", "Bonjour Abeille"))
    app.outbox.record_left(mailing.id)
    assert [row.state for row in app.outbox.to_party(party_id)] == [MessageState.POSTED, MessageState.REFUSED]


@pytest.mark.parametrize(("reply", "is_dead"), [("550 5.1.1 unknown", True), ("552 5.2.2 mailbox full", False)])
def test_an_address_that_does_not_exist_is_not_used_again_unasked(app: Application, reply: str, is_dead: bool) -> None:
    _refused(app, reply)
    refused = app.outbox.refused_addresses()
    (reader,) = app.member_letters.to([app.directory.rows()[0].id]).avoiding(refused).addressees
    assert (reader.aside is not None, reader.may_be_included) == (is_dead, True)
    (reader,) = app.member_letters.to([_give_address(app)]).avoiding(refused).addressees
    assert (reader.aside, reader.channel) == (None, Channel.PAPER if is_dead else Channel.EMAIL)


@pytest.mark.parametrize("reply", ["451 temporarily unavailable", "553 5.1.8 Sender address rejected", "550 no relay"])
def test_an_address_is_not_dead_for_what_passes_or_blames_the_sender(app: Application, reply: str) -> None:
    _refused(app, reply)
    assert not app.outbox.refused_addresses()
