"""Test which imported and attached files erasure deletes, keeps, or lists as unreadable."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from io import BytesIO
from pathlib import Path

import pypdfium2
import pytest
from PIL import Image
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.meetings.models.meetings import Annex, Meeting
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.privacy.rows import ErasurePlan, RemainingCopies
from secretariat.features.privacy.text import describe_erasure_plan
from tests.helpers import member_imports
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import statement
from tests.helpers.services.evoting_sample import prepare_evoting
from tests.helpers.services.privacy_sample import (
    add_person_member,
    attach_file,
    find_values_in_tables,
    resign_member,
    send_email_to,
    zipped,
)

pytestmark = pytest.mark.gate

ADDRESS = "yq@kermesse.example"


@pytest.fixture
def firm(app: Application) -> int:
    return dues_sample.prepare(app)["Brume"]


@pytest.fixture
def person_ids(app: Application, firm: int) -> list[int]:
    party_id = add_person_member(app, "Ysolde", "Quillévéré", email=ADDRESS)
    resign_member(app, party_id)
    return [party_id]


def build_pdf(*pages: str, field: str = "", password: str | None = None, has_picture: bool = False) -> bytes:
    canvas = Canvas(BytesIO(), encrypt=password)
    for text in pages:
        canvas.drawString(50, 700, text)
        if has_picture:
            canvas.drawImage(ImageReader(Image.new("L", (8, 8))), 50, 500)
        if field:
            canvas.acroForm.textfield(value=field)
        canvas.showPage()
    return canvas.getpdfdata()


def embed_in_pdf(content: bytes) -> bytes:
    with pypdfium2.PdfDocument(build_pdf("Rapport")) as document:
        document.new_attachment("liste.csv").set_data(content)
        buffer = BytesIO()
        document.save(buffer)
    return buffer.getvalue()


def describe_section(plan: ErasurePlan, heading: str) -> str:
    """Return the text that the user reads under one heading of the plan."""
    sections = dict(describe_erasure_plan(plan, RemainingCopies()))
    return "\n".join(sections[heading])


@dataclass(frozen=True)
class ImportedVote:
    """Hold an online vote, the file that it came from, and the contact whom that file names."""

    id: int
    meeting_id: int
    file_digest: str
    file_content: bytes
    voter_id: int
    voter_name: str


@pytest.fixture
def vote(app: Application, clock: FixedClock) -> ImportedVote:
    """Import a firm's vote from « votes.csv », close the meeting, and let the firm resign."""
    sample = prepare_evoting(app, clock)
    member = app.members.member(sample.members[1])
    (contact,) = member.contacts
    lines = ("E-mail;Votant;Rapport moral", f"{member.email};{contact.name};Pour")
    sample.import_votes(*lines)
    content = "\n".join(lines).encode()

    with app.store.write("Held") as unit:
        digest = store_attachment(unit.session, content, file_name="votes.csv", media_type="application/octet-stream")
        unit.session.scalars(select(OnlineVote)).one().digest = digest  # Version 1.2.0 kept the file.
        unit.get(Meeting, sample.meeting).state = MeetingState.CLOSED
    resign_member(app, sample.members[1], app.today)

    with app.store.read() as unit:
        row = unit.session.scalars(select(OnlineVote)).one()
        return ImportedVote(
            id=row.id,
            meeting_id=sample.meeting,
            file_digest=row.digest,
            file_content=content,
            voter_id=contact.person_id,
            voter_name=contact.name,
        )


def test_a_file_of_online_votes_is_listed_and_deleted_while_the_vote_stays(
    app: Application, vote: ImportedVote
) -> None:
    plan = app.privacy.plan_erasure([vote.voter_id])
    assert any(title.startswith("votes.csv") for title in plan.documents)

    app.anonymise([vote.voter_id], with_documents=True)

    with app.store.read() as unit:
        assert unit.get(OnlineVote, vote.id).digest == vote.file_digest
    # Only the attendance sheet still names the voter.
    assert find_values_in_tables(app, (vote.voter_name,)) == {("roll_line", vote.voter_name)}
    with app.store.read() as unit, pytest.raises(NotFoundError):
        load_attachment_content(unit.session, vote.file_digest)


def test_a_file_of_online_votes_annexed_to_the_minutes_is_listed_and_kept(app: Application, vote: ImportedVote) -> None:
    with app.store.write("Annexed") as unit:
        unit.add(Annex(meeting_id=vote.meeting_id, title="Votes", file_name="votes.csv", digest=vote.file_digest))

    plan = app.privacy.plan_erasure([vote.voter_id])
    assert any(title.startswith("votes.csv") for title in plan.kept_files)
    assert plan.documents == ()

    app.anonymise([vote.voter_id], with_documents=True)

    with app.store.read() as unit:
        assert unit.get(OnlineVote, vote.id).digest == vote.file_digest
        assert load_attachment_content(unit.session, vote.file_digest) == vote.file_content


def test_a_list_that_was_both_imported_and_attached_is_deleted(
    app: Application, firm: int, person_ids: list[int], tmp_path: Path
) -> None:
    file = tmp_path / "liste.csv"
    file.write_text(f"Entreprise;Notes\nLanterne;Voir {ADDRESS}\n", "utf-8")
    member_imports.import_file(app, file)
    attach_file(app, firm, file.name, file.read_bytes())

    app.anonymise(person_ids, with_documents=True)
    assert not find_values_in_tables(app, (ADDRESS,))


def test_a_bank_statement_that_names_the_person_outside_its_lines_is_listed_and_kept(
    app: Application, person_ids: list[int]
) -> None:
    statement(app, (date(2027, 2, 3), "FRAIS", -3))
    with app.store.write("A column that was not imported") as unit:
        row = unit.session.scalars(select(BankStatement)).one()
        row.file_name = "février.csv"
        row.digest = store_attachment(unit.session, ADDRESS.encode(), file_name=row.file_name, media_type="")

    plan = app.privacy.plan_erasure(person_ids)
    assert "février.csv" in describe_section(plan, "Données conservées avec le nom, comme la loi le demande")

    app.anonymise(person_ids, with_documents=True)
    assert find_values_in_tables(app, (ADDRESS,)) == {("attachment", ADDRESS)}


def list_stored_files(app: Application, names: Iterable[str]) -> set[str]:
    """Return those of the file names that are still among the attachments."""
    return {name for table, name in find_values_in_tables(app, tuple(names)) if table == "attachment"}


def test_unreadable_files_are_listed_and_never_deleted(app: Application, firm: int, person_ids: list[int]) -> None:
    unreadable = {
        "photo.png": b"\x89PNG",
        "scan.pdf": build_pdf("Page de garde", ""),  # the second page has no text
        "formulaire.pdf": build_pdf("Inscription", field=ADDRESS),
        "secret.pdf": build_pdf(ADDRESS, password="secret"),
        "illustre.pdf": build_pdf("Liste", has_picture=True),
        "illustre.docx": zipped({"word/document.xml": "Liste", "word/media/image1.png": b"\x89PNG"}),
        "illustre.rtf": rb"{\rtf1 Liste {\pict\pngblip 89504e47}}",
        "illustre.html": b'<p>Liste</p><img src="data:image/png;base64,iVBORw0K">',
        "ancien.doc": b"\xd0\xcf\x11\xe0\0",
        "lot.zip": zipped({"a.txt": "Bonjour", "b.pdf": "%PDF-"}),
    }
    for name, content in unreadable.items():
        attach_file(app, firm, name, content)

    plan = app.privacy.plan_erasure(person_ids)
    assert plan.documents == ()
    assert plan.unread_files == tuple(f"{name} · Atelier Brume" for name in unreadable)
    assert "scan.pdf" in describe_section(plan, "Fichiers non vérifiés")

    app.anonymise(person_ids, with_documents=True)
    assert list_stored_files(app, unreadable) == set(unreadable)


def test_a_readable_file_is_listed_and_deleted_only_if_it_holds_the_address(
    app: Application, firm: int, person_ids: list[int]
) -> None:
    with_address = {
        "liste.pdf": build_pdf(ADDRESS),
        "annexe.pdf": embed_in_pdf(ADDRESS.encode()),
        "inscrits.xlsx": zipped({"xl/sharedStrings.xml": f"<si>{ADDRESS}</si>"}),
    }
    clean = {
        "autre.pdf": build_pdf("Bonjour"),
        "lettre.docx": zipped(
            {"word/document.xml": "Bonjour", "word/styles.xml": "<a/>", "docProps/thumbnail.png": b"\x89PNG"}
        ),
        "message.eml": b"From: a@b.example\nTo: c@d.example\nSubject: Bonjour\n\nMerci\n",
    }
    for name, content in (with_address | clean).items():
        attach_file(app, firm, name, content)

    plan = app.privacy.plan_erasure(person_ids)
    assert plan.documents == tuple(f"{name} · Atelier Brume" for name in with_address)
    assert plan.unread_files == ()

    app.anonymise(person_ids, with_documents=True)
    assert list_stored_files(app, with_address | clean) == set(clean)


def test_a_picture_on_the_record_being_erased_is_not_listed(app: Application, person_ids: list[int]) -> None:
    attach_file(app, person_ids[0], "portrait.png", b"\x89PNG-")

    plan = app.privacy.plan_erasure(person_ids)

    assert plan.documents == ()
    assert plan.unread_files == ()


def test_a_letter_sent_to_somebody_else_without_the_name_is_not_listed(app: Application, person_ids: list[int]) -> None:
    other_id = add_person_member(app, "Pim", "Zwolle", email="pim@ailleurs.example")
    send_email_to(app, other_id, body="Bonjour")

    plan = app.privacy.plan_erasure(person_ids)

    assert plan.documents == ()
    assert plan.unread_files == ()
