"""Follow the pictures of formatted texts into papers, seals, e-mails, erasure and the full export."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, timedelta
from email import message_from_bytes, policy
from email.message import Message
from pathlib import Path

import docx
import pytest
from PIL import Image
from pypdf import PdfReader
from sqlalchemy import func, select, update

from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.errors import UserError
from secretariat.core.rich_text import parse_markdown
from secretariat.db.attachments import attachment
from secretariat.features.annual_report.commands import SaveReportChapter
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.mail.email_weight import EmailWeight
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.mail.sender import MailSender
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import Channel, State
from secretariat.pdf.rich_text_to_email import render_parts_html
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, mail_server
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.full_export import export
from tests.helpers.services.holding import write_notes
from tests.helpers.services.mail_sample import account, build_email, queue_messages
from tests.helpers.text_pictures import make_photo, make_picture, name_picture

pytestmark = pytest.mark.gate


@pytest.fixture(autouse=True)
def anne(app: Application) -> int:
    create_club(app)
    president = add_person(app, "Anne Royer", civility="Mme", email="anne@example.org")
    enter_officers(app, ((MandateFunction.PRESIDENT, president),))
    return president


@pytest.fixture
def leaver(app: Application) -> int:
    party_id = add_person(app, "Ysolde Quillévéré", email="yq@example.org", joined_on=date(2020, 9, 1))
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2022, 6, 1)))
    return party_id


def add_picture(app: Application, content: bytes, description: str = "Plan", file_name: str = "plan.png") -> str:
    return f'![{description}]({app.pictures.add(content, file_name)} "medium")'


def load_picture(app: Application, markdown: str) -> bytes:
    (content,) = app.pictures.load(markdown).values()
    return content


def write_email(app: Application, party_id: int, address: str, markdown: str) -> OutgoingMessage:
    pictures = app.pictures.load(markdown)
    page = render_parts_html(parse_markdown(markdown), pictures, "#000000")
    return replace(build_email(party_id, "Lectrice", address), page=page, pictures=tuple(pictures.values()))


def list_inline_pictures(message: Message) -> list[object]:
    parts = (part for part in message.walk() if part.get_content_disposition() == "inline")
    return [part.get_payload(decode=True) for part in parts]


def write_minutes(app: Application, text: str) -> int:
    return write_notes(app, app.today - timedelta(days=3), f"Un débat.\n\n{text}")


def count_stored_bytes(app: Application) -> int:
    with app.store.read() as unit:
        return int(unit.session.scalar(select(func.sum(func.length(attachment.c.content)))) or 0)


def test_a_photo_is_reduced_and_loses_its_metadata_when_it_enters_the_file(app: Application) -> None:
    stored = load_picture(app, add_picture(app, make_photo()))

    assert len(stored) <= 220_000
    assert count_stored_bytes(app) == len(stored)
    with Image.open(io.BytesIO(stored)) as picture:
        assert 800 < picture.width <= 1200
        assert not picture.getexif()


def test_finished_minutes_print_their_picture_at_its_width(app: Application) -> None:
    meeting = write_minutes(app, add_picture(app, make_picture()))
    app.minute_book.finish(meeting)
    pdf = io.BytesIO()
    word = io.BytesIO()

    app.minute_book.print_minutes(meeting, pdf)
    app.minute_book.export_minutes_docx(meeting, word)

    assert [image.image.size for page in PdfReader(pdf).pages for image in page.images] == [(300, 200)]
    assert "Plan" not in extract_pdf_text(pdf.getvalue())
    (shape,) = docx.Document(word).inline_shapes
    assert round(shape.width.mm) == 102
    assert shape._inline.docPr.get("descr") == "Plan"


def test_the_seal_of_minutes_covers_their_pictures(app: Application) -> None:
    app.minute_book.finish(write_minutes(app, add_picture(app, make_picture())))
    assert "image" not in str(app.minute_book.verify())

    with app.store.write() as unit:
        forged = update(attachment).where(attachment.c.file_name == "plan.png")
        unit.session.execute(forged.values(content=make_picture(colour="red")))

    assert "une image a été modifiée" in str(app.minute_book.verify())


def test_minutes_that_show_a_picture_of_another_file_cannot_be_finished(app: Application) -> None:
    meeting = write_minutes(app, f'![]({name_picture(b"elsewhere")} "small")')
    with pytest.raises(UserError, match="Une image du procès-verbal"):
        app.minute_book.finish(meeting)


def test_a_picture_is_stored_once_for_all_readers_and_arrives_inline(
    app: Application, anne: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(MailSender, "pace_s", 0.0)
    markdown = add_picture(app, make_photo((600, 400)))
    picture = load_picture(app, markdown)
    before = count_stored_bytes(app)

    with mail_server() as server:
        mail_account = account(server)
        credentials.save_password(mail_account.keyring_key, PASSWORD)
        app.list_usable_mail_accounts = lambda: (mail_account,)
        queue_messages(app, *(write_email(app, anne, f"n{rank}@example.org", markdown) for rank in range(3)))
        app.deliver()

    assert count_stored_bytes(app) - before < 1.1 * len(picture)
    assert [list_inline_pictures(server.message(reader)) for reader in server.readers] == [[picture]] * 3


def test_a_draft_carries_its_pictures(app: Application, anne: int, tmp_path: Path) -> None:
    markdown = add_picture(app, make_picture())
    mailing = queue_messages(app, write_email(app, anne, "anne@example.org", markdown), sender="")

    (file,) = app.draft_files.write(mailing, tmp_path / "drafts")

    draft = message_from_bytes(file.read_bytes(), policy=policy.default)
    assert list_inline_pictures(draft) == [load_picture(app, markdown)]


def test_a_message_shows_its_picture_in_the_email_and_in_the_letter(
    app: Application, anne: int, tmp_path: Path
) -> None:
    markdown = add_picture(app, make_picture())
    text = app.member_letters.build_letters([anne], "letter")
    text = text.with_pictures(app.pictures.load(markdown)).with_body(markdown)
    letters = tmp_path / "lettres.pdf"

    mailing = queue_mailing(app, text, {anne: (Channel.EMAIL, Channel.PAPER)}, enclosures=(), letters_to=letters)

    (file,) = app.draft_files.write(mailing, tmp_path / "drafts")
    assert list_inline_pictures(message_from_bytes(file.read_bytes())) == [load_picture(app, markdown)]
    assert [image.image.size for page in PdfReader(letters).pages for image in page.images] == [(300, 200)]


def test_the_heaviest_picture_or_file_of_a_refused_email_is_named(app: Application, anne: int) -> None:
    email = write_email(app, anne, "anne@example.org", add_picture(app, make_photo((600, 400)), "Le <stand>"))
    small_files = tuple(MailAttachment(name=f"{rank}.pdf", content=bytes(10_000)) for rank in range(210))
    film = MailAttachment(name="Film.mp4", content=bytes(3_000_000))

    def find_refusal(*files: MailAttachment, by_microsoft: bool = True) -> str:
        refusal = EmailWeight.from_message(replace(email, files=files)).find_refusal(by_microsoft=by_microsoft)
        return " ".join(str(refusal or "").split())

    assert find_refusal() == find_refusal(film, by_microsoft=False) == ""
    assert "l’image « Le <stand> »" in find_refusal(*small_files)
    assert "le fichier « Film.mp4 »" in find_refusal(film)


def test_erasure_deletes_the_pictures_that_only_her_mail_showed(app: Application, anne: int, leaver: int) -> None:
    personal = add_picture(app, make_picture(colour="red"), file_name="elle.png")
    common = add_picture(app, make_picture(colour="blue"))
    mailing = queue_messages(
        app,
        write_email(app, leaver, "yq@example.org", f"{personal}\n\n{common}"),
        write_email(app, anne, "anne@example.org", common),
    )
    app.outbox.cancel_remaining(mailing)

    assert app.privacy.plan_erasure([leaver]).unread_files == ("plan.png · Convocation",)
    app.privacy.anonymise([leaver])

    assert not app.pictures.load(personal)
    assert app.pictures.load(common)


def test_erasure_offers_to_delete_a_sent_picture_that_bears_her_name(
    app: Application, anne: int, leaver: int, tmp_path: Path
) -> None:
    markdown = add_picture(app, make_picture(), "Ysolde Quillévéré au stand")
    queue_messages(app, write_email(app, anne, "anne@example.org", markdown))

    assert app.privacy.plan_erasure([leaver]).documents == ("plan.png · Convocation",)
    app.privacy.anonymise([leaver], with_documents=True)

    assert not app.pictures.load(markdown)
    assert not [name for name in export(app, tmp_path) if name.endswith(".png")]


def test_erasure_keeps_the_pictures_of_finished_minutes(app: Application, leaver: int) -> None:
    markdown = add_picture(app, make_picture(), file_name="Ysolde Quillévéré.png")
    app.minute_book.finish(write_minutes(app, markdown))
    verification = str(app.minute_book.verify())

    assert any("Quillévéré.png" in title for title in app.privacy.plan_erasure([leaver]).unread_files)
    app.privacy.anonymise([leaver], with_documents=True)

    assert str(app.minute_book.verify()) == verification


def test_the_full_export_has_each_picture_once(app: Application, anne: int, tmp_path: Path) -> None:
    texts = [add_picture(app, make_picture(colour=colour)) for colour in ("red", "green", "blue")]
    write_minutes(app, texts[0])
    app.annual_report.save_chapter(SaveReportChapter(year=2026, key="president", title="", text=texts[1]))
    queue_messages(app, *(write_email(app, anne, f"n{rank}@example.org", texts[2]) for rank in range(2)))

    files = export(app, tmp_path)

    pictures = sorted(content for name, content in files.items() if name.endswith(".png"))
    assert pictures == sorted(load_picture(app, text) for text in texts)
    (report,) = (content for name, content in files.items() if name.endswith("Rapport d’activité.pdf"))
    assert len({image.name for page in PdfReader(io.BytesIO(report)).pages for image in page.images}) == 1
