"""Test what the outbox queues, stores and reports. Nothing is sent here."""

from __future__ import annotations

import tracemalloc
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.letter_reprinting import print_letters, print_resent_letters
from secretariat.features.mail.models import Message
from secretariat.features.mail.outbox_email import build_outbox_mail
from secretariat.features.mail.queries.messages import load_previous_messages
from secretariat.features.mail.rows import ClaimedEmail, MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.kinds import COPY_MAILING_KIND
from secretariat.features.mail.rules.message_states import MessageState, ReturnReason
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.rules.members import Channel
from secretariat.net.smtp_replies import BounceReason
from secretariat.pdf.writer import PdfWriter
from tests.helpers.mail_server import USER
from tests.helpers.services.mail_sample import add_association, add_recipient, build_email, queue_messages, states

pytestmark = pytest.mark.both_databases


def build_pdf(text: str, font: bytes) -> MailAttachment:
    """Build a PDF attachment with two streams of ``text`` and the given font stream."""
    streams = b"".join(
        b"%d 0 obj\n<</Length %d>>\nstream\n%s\nendstream\nendobj\n" % (rank, len(stream), stream)
        for rank, stream in enumerate((text.encode() * 20, font, text.encode()), start=1)
    )
    return MailAttachment(name="Convocation.pdf", content=b"%PDF-1.7\n" + streams + b"%%EOF\n")


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    add_association(app)


def build_letter(party_id: int, name: str, channel: Channel = Channel.PAPER) -> OutgoingMessage:
    """Build an outgoing letter with a PDF attachment."""
    address = f"{name}\n1 rue du Port\n79000 NIORT"
    return OutgoingMessage(
        party_id=party_id, name=name, channel=channel, address=address, files=(build_pdf(name, b"f"),)
    )


def test_attachments_are_read_back_unchanged_and_their_shared_font_is_stored_once(app: Application) -> None:
    font = bytes(range(256)) * 130
    files = [build_pdf(f"Lecteur {rank}", font) for rank in range(50)]
    before = _measure_stored_bytes(app)

    mailing = queue_messages(
        app,
        *(
            build_email(
                add_recipient(app, f"E{rank}", f"e{rank}@asso.example"),
                f"E{rank}",
                f"e{rank}@asso.example",
                files=[file],
            )
            for rank, file in enumerate(files)
        ),
    )

    rows = sorted(app.outbox.messages(mailing), key=lambda row: row.id)
    assert [app.outbox.message_content(row.id).files for row in rows] == [(file,) for file in files]
    assert _measure_stored_bytes(app) - before < len(font) + 50 * 500


def test_each_claimed_email_has_its_own_files_though_several_are_loaded_together(app: Application) -> None:
    large = MailAttachment(name="Comptes.ods", content=bytes(range(256)) * 2_000, media_type="application/octet-stream")
    files = []
    for rank in range(70):
        personal_file = build_pdf(f"Lecteur {rank}", b"font" * 2_000)
        files.append((personal_file, large) if rank % 30 == 1 else (personal_file,))

    emails = [build_email(0, f"E{rank}", f"e{rank}@asso.example", files=files[rank]) for rank in range(70)]
    queue_messages(app, *emails)

    assert [due.content.files for due in iter(lambda: app.outbox.claim_next_email(USER), None)] == files


def _measure_stored_bytes(app: Application) -> int:
    from sqlalchemy import func, select

    from secretariat.db.attachments import attachment

    with app.store.read() as unit:
        return unit.session.scalar(select(func.coalesce(func.sum(func.length(attachment.c.content)), 0))) or 0


@pytest.mark.parametrize("content", [b"", b"a", b"/Length 5000>>stream\n" * 3, b"/Length 9000>>stream\n" + b"x" * 8000])
def test_any_attachment_is_read_back_unchanged(app: Application, content: bytes) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    file = MailAttachment(name="a.bin", content=content, media_type="application/octet-stream")

    # The second mailing finds the attachment already stored.
    for _index in range(2):
        mailing = queue_messages(app, build_email(party_id, "Abeille", "abeille@asso.example", files=[file, file]))
        (row,) = app.outbox.messages(mailing)
        assert app.outbox.message_content(row.id).files == (file, file)


@pytest.mark.release
def test_thousands_of_messages_take_no_more_memory_than_hundreds(app: Application) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")

    def measure_peak_memory(count: int) -> int:
        def iter_messages() -> Iterator[OutgoingMessage]:
            for rank in range(count):
                yield build_email(
                    party_id, "Abeille", "abeille@asso.example", files=[build_pdf(f"{rank}", b"%d" % rank * 8_000)]
                )

        tracemalloc.start()
        app.outbox.enqueue(QueueMailing(title="Lettre", sender="a@asso.example", messages=iter_messages()))
        _now, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        return peak

    # A first small run fills the caches, which would otherwise be measured.
    measure_peak_memory(10)
    assert measure_peak_memory(2_000) < measure_peak_memory(500) + 2_000_000


def test_an_invalid_address_or_oversized_file_refuses_only_its_own_message(app: Application) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    heavy = MailAttachment(name="Film.mp4", content=bytes(MAX_ATTACHMENT_SIZE + 1), media_type="video/mp4")

    mailing = queue_messages(
        app,
        build_email(party_id, "Abeille,\n« et » Cie", "abeille@asso.example"),
        build_email(party_id, "Accent", "hélène@asso.example"),
        build_email(party_id, "Rien", "nulle part"),
        build_email(party_id, "Lourd", "lourd@asso.example", files=[heavy]),
    )

    rows = {row.name: row for row in app.outbox.messages(mailing)}
    assert states(rows.values()) == {
        "Abeille, « et » Cie": "waiting",
        "Accent": "refused",
        "Rien": "refused",
        "Lourd": "refused",
    }
    assert (rows["Accent"].trouble, rows["Lourd"].trouble) == (BounceReason.MALFORMED, BounceReason.HEAVY)
    with pytest.raises(UserError):  # the same files are as heavy as before
        app.outbox.resend([rows["Lourd"].id])


def test_a_mailing_whose_only_email_is_too_heavy_is_refused(app: Application) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    heavy = MailAttachment(name="Film.mp4", content=bytes(MAX_ATTACHMENT_SIZE + 1), media_type="video/mp4")

    with pytest.raises(UserError):
        queue_messages(app, build_email(party_id, "Lourd", "lourd@asso.example", files=[heavy]))


def test_a_mailing_without_messages_is_refused(app: Application) -> None:
    with pytest.raises(UserError):
        queue_messages(app)


def test_a_mailing_is_one_history_entry_and_can_be_withdrawn_until_something_is_sent(app: Application) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    before = len(app.history())
    mailing = queue_messages(
        app, build_email(party_id, "Abeille", "abeille@asso.example"), build_letter(party_id, "Abeille")
    )
    assert len(app.history()) == before + 1

    app.outbox.withdraw(mailing)
    assert app.outbox.mailings() == app.outbox.party_messages(party_id) == ()
    with pytest.raises(UserError):
        app.redo()  # it would leave at once

    mailing = queue_messages(app, build_letter(party_id, "Abeille"))
    app.outbox.mark_sent(mailing)
    with pytest.raises(UserError):
        app.outbox.withdraw(mailing)


def test_a_new_message_about_the_same_subject_replaces_the_unsent_one(app: Application, clock: FixedClock) -> None:
    party_id, other = (add_recipient(app, name, f"{name}@asso.example") for name in ("abeille", "balise"))

    def write(*party_ids: int) -> int:
        clock.instant = clock.instant.replace(minute=clock.instant.minute + 1)
        messages = [build_letter(party_id, f"{party_id}") for party_id in party_ids]
        about = {"kind": "invitation", "about_table": "event", "about_id": 7}
        return app.outbox.enqueue(QueueMailing(title="Invitation", messages=messages, **about))  # type: ignore[arg-type]

    first = write(party_id, other)
    second = write(party_id)
    assert [row.party_id for row in app.outbox.messages(first)] == [other]
    with app.store.read() as unit:
        assert set(load_previous_messages(unit.session, "invitation", "event", 7, app.today)) == {party_id, other}

    app.undo()
    assert [row.party_id for row in app.outbox.messages(first)] == [party_id, other]
    assert second not in [row.id for row in app.outbox.mailings()]


def test_a_letter_goes_from_printed_to_posted_and_only_then_can_be_returned(app: Application) -> None:
    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    mailing = queue_messages(app, build_letter(party_id, "Abeille"), build_letter(party_id, "Main", Channel.HAND))
    assert states(app.outbox.messages(mailing)) == {"Abeille": "printed", "Main": "printed"}
    posted = next(row for row in app.outbox.messages(mailing) if row.name == "Abeille")

    with pytest.raises(UserError):
        app.outbox.record_return(posted.id, ReturnReason.GONE)

    assert app.outbox.mark_sent(mailing) == 2
    assert states(app.outbox.messages(mailing)) == {"Abeille": "posted", "Main": "handed"}
    with pytest.raises(UserError):
        app.outbox.mark_sent(mailing)

    # The posted letter is found by name, and its return is recorded, then undone.
    assert [row.id for row in app.outbox.search_posted_letters("abeille")] == [posted.id]
    app.outbox.record_return(posted.id, ReturnReason.GONE)
    (row,) = app.outbox.mailings("ABEILLE")
    assert app.outbox.mailings("a’beille") == (row,)
    assert row.letters == {MessageState.RETURNED: 1, MessageState.HANDED: 1}
    app.undo()
    assert states(app.outbox.messages(mailing))["Abeille"] == "posted"


def test_a_returned_letter_is_printed_again_with_the_current_address(app: Application, tmp_path: Path) -> None:
    party_id = add_recipient(app, "Abeille", "")
    with app.store.write("A member joins") as unit:
        category = unit.add(Category(name="Entreprises")).id
        unit.add(Membership(party_id=party_id, number="7", category_id=category, joined_on=date(2020, 1, 1)))
        party = unit.get(Party, party_id)
        party.street = "1 rue du Port"
        party.postcode = "79000"
        party.city = "Niort"

    buffer = BytesIO()
    with PdfWriter(buffer, title="Lettre", author="Amis") as document:
        document.add_page(document.new_canvas())
    page = MailAttachment(name="Lettre.pdf", content=buffer.getvalue())

    mailing = queue_messages(app, replace(build_letter(party_id, "Abeille"), files=(page,)))
    app.outbox.mark_sent(mailing)
    (row,) = app.outbox.messages(mailing)
    app.outbox.record_return(row.id, ReturnReason.GONE)

    member = app.members.member(party_id)
    app.members.edit_member(EditMember(party_id=party_id, version=member.version, street="9 quai de la Sèvre"))
    (row,) = app.outbox.messages(mailing)
    assert row.is_ready

    app.outbox.resend([row.id])
    target = tmp_path / "lettres.pdf"
    assert print_resent_letters(app, mailing, target) == 1
    cover, *original_pages = PdfReader(target).pages
    assert "9 QUAI DE LA SEVRE" in cover.extract_text().upper()
    assert len(original_pages) == 1

    assert print_letters(app, mailing, target) == 1
    assert len(PdfReader(target).pages) == 2


def test_a_shared_email_shows_in_the_messages_of_each_member(app: Application) -> None:
    ids = [add_recipient(app, name, "siege@asso.example") for name in ("Abeille", "Balise")]
    file = MailAttachment(name="a.pdf", content=b"%PDF")
    first = build_email(ids[0], "Abeille", "siege@asso.example", files=(file,))
    shared = replace(first, also_for=(replace(first, party_id=ids[1], name="Balise"),))
    mailing = queue_messages(app, shared)
    for party_id in ids:
        (row,) = app.outbox.party_messages(party_id)
        assert app.outbox.message_content(row.id).files == (file,)
    assert app.outbox.mailing(mailing).reader_count == 2


def _queue_shared_email(app: Application, sender: str = USER) -> tuple[int, list[int]]:
    """Queue one e-mail with the documents of two members, and return the ids of the mailing and the members."""
    ids = {name: add_recipient(app, name, "siege@asso.example") for name in ("Abeille", "Balise")}
    first, second = (
        build_email(
            party_id, name, "siege@asso.example", files=(MailAttachment(name=f"{name}.pdf", content=name.encode()),)
        )
        for name, party_id in ids.items()
    )
    shared = replace(first, also_for=(replace(second, subject=first.subject, text=first.text),))
    return queue_messages(app, shared, sender=sender), list(ids.values())


def _drain_outbox(app: Application, state: MessageState) -> list[tuple[str, list[str]]]:
    """Give each due e-mail the outcome ``state``, and return the address and file names of each."""
    deliveries = []
    while (due := app.outbox.claim_next_email(USER)) is not None:
        app.outbox.record_outcome(due.number, state, "550 5.1.1" if state is MessageState.REFUSED else "250 ok")
        deliveries.append((due.content.address, [file.name for file in due.content.files]))
    return deliveries


@pytest.mark.parametrize("moved", [0, 1])
def test_a_member_who_shared_an_address_gets_only_her_own_files_at_a_new_one(app: Application, moved: int) -> None:
    mailing, ids = _queue_shared_email(app)
    names = ["Abeille.pdf", "Balise.pdf"]
    assert _drain_outbox(app, MessageState.REFUSED) == [("siege@asso.example", names)]

    version = app.members.member(ids[moved]).version
    app.members.edit_member(EditMember(party_id=ids[moved], version=version, email="ailleurs@asso.example"))
    app.outbox.resend([row.id for row in app.outbox.messages(mailing)], held_s=0)

    assert dict(_drain_outbox(app, MessageState.ACCEPTED)) == {
        "ailleurs@asso.example": [names[moved]],
        "siege@asso.example": [names[1 - moved]],
    }


def test_members_who_share_an_address_have_one_draft_with_the_papers_of_both(app: Application, tmp_path: Path) -> None:
    (draft,) = app.draft_files.write(_queue_shared_email(app, sender="")[0], tmp_path)
    assert all(name in draft.read_text() for name in ("Abeille.pdf", "Balise.pdf"))


def test_two_texts_to_one_address_are_two_drafts(app: Application, tmp_path: Path) -> None:
    first = build_email(add_recipient(app, "Abeille", "siege@asso.example"), "Abeille", "siege@asso.example")
    second = replace(
        first, party_id=add_recipient(app, "Balise", "siege@asso.example"), name="Balise", text="Autre somme"
    )
    assert len(app.draft_files.write(queue_messages(app, first, second, sender=""), tmp_path)) == 2


def test_a_shared_email_omits_the_files_of_a_withdrawn_recipient(app: Application) -> None:
    first, second = app.outbox.messages(_queue_shared_email(app)[0])
    with app.store.write("Withdrawn") as unit:
        unit.get(Message, second.id).state = MessageState.WITHDRAWN
    assert _drain_outbox(app, MessageState.ACCEPTED) == [("siege@asso.example", ["Abeille.pdf"])]
    assert [file.name for file in app.outbox.message_content(first.id).files] == ["Abeille.pdf"]


def test_the_copy_of_a_newsletter_takes_its_unsubscribe_subject_from_the_link(app: Application) -> None:
    message = build_email(add_recipient(app, "Abeille", "a@asso.example"), "Abeille", "a@asso.example")
    link = '<a href="mailto:b@asso.example?subject=Ne%20plus%20recevoir%20la%20lettre">'
    emails = [
        build_outbox_mail(ClaimedEmail(number="", kind=COPY_MAILING_KIND, content=replace(message, page=page)))
        for page in (link, "")
    ]
    assert [email.unsubscribe_subject for email in emails] == ["Ne plus recevoir la lettre", ""]


def test_a_mailing_is_found_by_the_subject_of_its_messages(app: Application) -> None:
    message = build_email(add_recipient(app, "Abeille", "a@asso.example"), "Abeille", "a@asso.example")
    mailing = queue_messages(app, replace(message, subject="Déménagement du siège"))
    assert [row.id for row in app.outbox.mailings("siege demenagement")] == [mailing]
    assert not app.outbox.mailings("siege social")


def test_a_tracking_number_is_refused_for_an_ordinary_letter(app: Application) -> None:
    (plain,) = app.outbox.messages(queue_messages(app, build_letter(add_recipient(app, "Abeille", ""), "Abeille")))
    with pytest.raises(UserError, match="recommand"):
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

    from secretariat.features.mail.models import Message

    party_id = add_recipient(app, "Abeille", "abeille@asso.example")
    queue_messages(app, build_email(party_id, "Abeille", "abeille@asso.example"))
    with app.store.read() as unit:
        number = unit.session.scalar(select(Message.number))

    for action, quoted in (("failed", "<other@asso.example>"), ("delayed", number)):
        assert app.outbox.import_bounce_report(BOUNCE.format(action=action, number=quoted).encode()) is None
    assert (
        app.outbox.import_bounce_report(f"From: ami@x.example\nIn-Reply-To: {number}\n\nMerci {number}".encode())
        is None
    )

    row = app.outbox.import_bounce_report(BOUNCE.format(action="failed", number=number).encode())
    assert row is not None
    assert (str(row.state), row.trouble, row.reply) == ("refused", BounceReason.FULL, "552 5.2.2 Mailbox full")


def test_a_bounce_report_cannot_be_undone(app: Application) -> None:
    mailing = queue_messages(
        app, build_email(add_recipient(app, "Abeille", "abeille@asso.example"), "Abeille", "abeille@asso.example")
    )
    due = app.outbox.claim_next_email(USER)
    assert due is not None
    app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
    app.outbox.import_bounce_report(BOUNCE.format(action="failed", number=due.number).encode())

    with pytest.raises(UserError):
        app.undo()
    assert states(app.outbox.messages(mailing)) == {"Abeille": "refused"}


def _record_refused_email(app: Application, reply: str) -> int:
    """Record a refused e-mail to a new member and return the message's id."""
    with app.store.write("Category") as unit:
        category_id = unit.add(Category(name="Entreprises")).id
    party_id = app.members.add_member(AddMember(name="Abeille", email="a@asso.example", category_id=category_id))
    mailing = queue_messages(app, build_email(party_id, "Abeille", "a@asso.example"))
    due = app.outbox.claim_next_email(USER)
    assert due is not None
    app.outbox.record_outcome(due.number, MessageState.REFUSED, reply)
    return app.outbox.messages(mailing)[0].id


def _give_address(app: Application) -> int:
    (row,) = app.overview.rows()
    address = {"street": "1 rue du Port", "postcode": "79000", "city": "Niort"}
    app.members.edit_member(EditMember(party_id=row.id, version=row.version, **address))
    return row.id


def test_a_refused_e_mail_goes_by_post_once_there_is_an_address(app: Application) -> None:
    message_id = _record_refused_email(app, "550 5.1.1 unknown")
    pages = BytesIO()
    with pytest.raises(UserError, match="adresse postale"):
        app.outbox.resend([message_id], by_post=True)

    party_id = _give_address(app)
    app.outbox.resend([message_id], by_post=True)
    (mailing,) = app.outbox.mailings()
    assert (mailing.emails, mailing.letters) == ({}, {MessageState.PRINTED: 1})

    print_resent_letters(app, mailing.id, pages)
    printed = PdfReader(pages).pages[0].extract_text()
    assert all(phrase in printed for phrase in ("79000 NIORT", "Bonjour Abeille"))

    app.outbox.mark_sent(mailing.id)
    assert [row.state for row in app.outbox.party_messages(party_id)] == [MessageState.POSTED, MessageState.REFUSED]


@pytest.mark.parametrize(("reply", "is_dead"), [("550 5.1.1 unknown", True), ("552 5.2.2 mailbox full", False)])
def test_an_unknown_address_is_excluded_from_later_mailings_or_replaced_by_paper(
    app: Application, reply: str, is_dead: bool
) -> None:
    _record_refused_email(app, reply)
    refused = app.outbox.bounced_addresses()
    (reader,) = (
        app.member_letters.build_letters([app.overview.rows()[0].id]).without_bounced_addresses(refused).addressees
    )
    assert (reader.exclusion_reason is not None) == is_dead
    assert reader.may_be_included

    (reader,) = app.member_letters.build_letters([_give_address(app)]).without_bounced_addresses(refused).addressees
    assert reader.exclusion_reason is None
    assert reader.channel == (Channel.PAPER if is_dead else Channel.EMAIL)


@pytest.mark.parametrize("reply", ["451 temporarily unavailable", "553 5.1.8 Sender address rejected", "550 no relay"])
def test_a_temporary_or_sender_error_does_not_mark_the_address_as_bounced(app: Application, reply: str) -> None:
    _record_refused_email(app, reply)
    assert not app.outbox.bounced_addresses()


def test_a_long_pasted_text_finds_no_mailing(app: Application) -> None:
    assert app.outbox.mailings("mot " * 1500) == ()
