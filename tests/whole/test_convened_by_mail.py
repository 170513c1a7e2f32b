"""The assembly of the demonstration is convened: real e-mails, letters in their order, and the meeting knows when."""

from __future__ import annotations

import shutil
from collections import defaultdict
from datetime import timedelta
from email.message import EmailMessage
from pathlib import Path

import keyring
import pytest

from secretariat.application.post import Postman
from secretariat.base import servers
from secretariat.base.clock import FixedClock, SystemClock
from secretariat.base.settings import Settings
from secretariat.bootstrap import open_association
from secretariat.interchange.messages import network_address
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rows import Addressee
from secretariat.meetings.rows import Leaving
from secretariat.meetings.rules import MeetingState
from secretariat.members.rules import Channel
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, MailServer, mail_server
from tests.helpers.reading import pages_of
from tests.services.mail_sample import account


def _words(content: bytes) -> str:
    return " ".join(pages_of(content).split())


def test_an_assembly_is_convened_by_e_mail_and_by_post(
    demonstration: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(servers, "_in_hand", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)
    monkeypatch.setattr(Postman, "pace_s", 0.0)
    clock = FixedClock(SystemClock().now())
    app = open_association(shutil.copy(demonstration, tmp_path / "demo.secretariat"), Settings(), clock=clock)
    meeting = app.meetings.find(app.next_assembly_reference())
    text = app.meetings.convocation_letters(meeting)
    readers = [each for each in text.addressees if each.aside is None]
    keys = [each.key for each in text.enclosures if each.is_on]
    with mail_server() as server:
        found = account(server)
        servers.keep_password(found.place, PASSWORD)
        app.accounts = lambda: (found,)
        letters = tmp_path / "lettres.pdf"
        mailing = app.write_out(
            text,
            {each.party_id: (each.channel,) for each in readers},
            enclosures=keys,
            sender=found.address,
            letters_to=letters,
        )
        assert app.deliver().sent == 0
        clock.instant += timedelta(seconds=21)
        assert app.deliver().sent == len(server.accepted)
        assert not server.behaviour.refuses
    by_mail = [each for each in readers if each.channel is Channel.EMAIL]
    by_post = [each for each in readers if each.channel is not Channel.EMAIL]
    assert (len(by_mail), len(server.accepted), len(by_post)) == (153, 153, 31)
    _check_messages(text, by_mail, server)
    pages = _words(letters.read_bytes())
    places = [pages.index(" ".join(each.name.split())) for each in by_post]
    assert places == sorted(places)
    sheet = app.meetings.sheet(meeting)
    assert sheet.state is MeetingState.DRAFT
    assert sheet.leaving == Leaving(
        emails=len(by_mail), emails_left=len(by_mail), letters_here=len(by_post), to_note=len(by_post)
    )
    assert app.meetings.recipient_count(sheet.id) == 31, "the first page counts who has not got it yet"
    app.outbox.record_left(mailing)
    sheet = app.meetings.sheet(meeting)
    assert (sheet.state, sheet.convened_on, sheet.leaving) == (MeetingState.CONVENED, sheet.today, None)
    app.close()


def _check_messages(text: Correspondence, readers: list[Addressee], server: MailServer) -> None:
    """Each has one message, and with it the convocation and the proxy form made in his name; nobody has another's."""
    assert len(server.readers) == len(set(server.readers))
    papers = {
        reader: {_words(each.get_content()) for each in server.message(reader).iter_attachments() if _is_pdf(each)}
        for reader in server.readers
    }
    expected: defaultdict[str, set[str]] = defaultdict(set)
    text.make_ahead(readers, ["convocation"])
    for each in readers:
        (own,) = text.enclosed(each, ["convocation"])
        said = _words(own.content)
        assert " ".join(each.name.split()) in said
        assert f"N° {each.number}" in said  # on the proxy form
        expected[network_address(each.email)].add(said)
    assert papers == expected


def _is_pdf(part: object) -> bool:
    return isinstance(part, EmailMessage) and part.get_content_type() == "application/pdf"
