"""Test that erasure lists the imported and attached files that it keeps, and those that it cannot read."""

from datetime import date
from io import BytesIO
from pathlib import Path

import pypdfium2
import pytest
from reportlab.pdfgen.canvas import Canvas
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.rules.import_preview import VoteImportOptions
from secretariat.features.evoting.service import EvotingService
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.meetings.models.meetings import Annex, Meeting
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.privacy.rows import RemainingCopies
from secretariat.features.privacy.text import describe_erasure_plan
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import statement
from tests.helpers.services.evoting_sample import build_vote_file, prepare_evoting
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


def build_pdf(*pages: str, field: str = "", password: str | None = None) -> bytes:
    canvas = Canvas(BytesIO(), encrypt=password)
    for text in pages:
        canvas.drawString(50, 700, text)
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


@pytest.mark.parametrize("is_annexed", [False, True])
def test_a_file_of_online_votes_is_listed_in_the_plan_and_deleted_unless_annexed(
    app: Application, clock: FixedClock, is_annexed: bool
) -> None:
    sample = prepare_evoting(app, clock)
    service = app.service(EvotingService)
    (contact,) = app.members.member(sample.members[1]).contacts
    address = app.members.member(sample.members[1]).email
    votes = build_vote_file("E-mail;Votant;Résolution 1", f"{address};{contact.name};Pour")
    service.import_online_votes(
        ImportOnlineVotes(meeting_id=sample.meeting, files=(votes,), answers=VoteImportOptions())
    )

    with app.store.write("Held") as unit:
        digest = unit.get(OnlineVote, 1).digest
        unit.get(Meeting, sample.meeting).state = MeetingState.CLOSED
        if is_annexed:
            unit.add(Annex(meeting_id=sample.meeting, title="Votes", file_name="votes.csv", digest=digest))
    resign_member(app, sample.members[1], app.today)

    plan = app.privacy.plan_erasure([contact.person_id])
    assert "votes.csv" in str(plan.kept_files if is_annexed else plan.documents)
    assert bool(plan.documents) != is_annexed

    app.anonymise([contact.person_id], with_documents=True)
    with app.store.read() as unit:
        assert unit.get(OnlineVote, 1).digest == digest
        if is_annexed:
            assert load_attachment_content(unit.session, digest) == votes.content
            return
    assert find_values_in_tables(app, (contact.name,)) == {("roll_line", contact.name)}  # the attendance sheet
    with pytest.raises(NotFoundError, match="restent comptés"):
        service.load_imported_file(1)


def test_a_list_that_was_both_imported_and_attached_is_deleted(
    app: Application, firm: int, person_ids: list[int], tmp_path: Path
) -> None:
    file = tmp_path / "liste.csv"
    file.write_text(f"Entreprise;Notes\nLanterne;Voir {ADDRESS}\n", "utf-8")
    app.imports.import_file(file)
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
    assert "février.csv" in str(describe_erasure_plan(plan, RemainingCopies()))

    app.anonymise(person_ids, with_documents=True)
    assert find_values_in_tables(app, (ADDRESS,)) == {("attachment", ADDRESS)}


def test_unreadable_files_are_listed_and_never_deleted(app: Application, firm: int, person_ids: list[int]) -> None:
    unread = {
        "photo.png": b"\x89PNG",
        "scan.pdf": build_pdf("Page de garde", ""),
        "formulaire.pdf": build_pdf("Inscription", field=ADDRESS),
        "secret.pdf": build_pdf(ADDRESS, password="secret"),
        "ancien.doc": b"\xd0\xcf\x11\xe0\0",
        "lot.zip": zipped({"a.txt": "Bonjour", "b.pdf": "%PDF-"}),
    }
    with_address = {
        "liste.pdf": build_pdf(ADDRESS),
        "annexe.pdf": embed_in_pdf(ADDRESS.encode()),
        "inscrits.xlsx": zipped({"xl/sharedStrings.xml": f"<si>{ADDRESS}</si>"}),
    }
    clean = {
        "autre.pdf": build_pdf("Bonjour"),
        "lettre.docx": zipped({"word/document.xml": "Bonjour", "word/styles.xml": "<a/>", "logo.png": b"\x89PNG"}),
        "message.eml": b"From: a@b.example\nTo: c@d.example\nSubject: Bonjour\n\nMerci\n",
    }

    for name, content in (unread | with_address | clean).items():
        attach_file(app, firm, name, content)
    attach_file(app, person_ids[0], "portrait.png", b"\x89PNG-")
    send_email_to(app, add_person_member(app, "Pim", "Zwolle", email="pim@ailleurs.example"), body="Bonjour")

    plan = app.privacy.plan_erasure(person_ids)
    assert plan.documents == tuple(f"{name} · Atelier Brume" for name in with_address)
    assert plan.unread_files == tuple(f"{name} · Atelier Brume" for name in unread)
    assert "scan.pdf" in str(dict(describe_erasure_plan(plan, RemainingCopies()))["Fichiers non vérifiés"])

    app.anonymise(person_ids, with_documents=True)
    stored = find_values_in_tables(app, (*unread, *with_address, *clean))
    assert {name for table, name in stored if table == "attachment"} == {*unread, *clean}
