"""Test that erasure finds a name inside archives, e-mails and office documents."""

from __future__ import annotations

from datetime import date
from email.message import EmailMessage
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.attachments import attachment
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.services.accounting_sample import set_clock_date
from tests.helpers.services.dues_sample import add_member
from tests.helpers.services.grants import granted
from tests.helpers.services.privacy_sample import GUEST, attach_file, find_person, zipped
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, prepare_workshop, ticket

pytestmark = pytest.mark.gate


@pytest.fixture
def guest_id(app: Application, clock: FixedClock) -> int:
    """Return the id of a guest who paid for a workshop that is over."""
    event_id = prepare_workshop(app)
    order = ticket(1, GUEST, "od@ailleurs.example", "90,00")
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, order))
    set_clock_date(clock, date(2027, 7, 1))
    return find_person(app, GUEST).id


@pytest.fixture
def files_kept_by_law(app: Application, guest_id: int, tmp_path: Path) -> None:
    """Store two accounting archives and a grant document. All but ``mars.zip`` name the guest."""
    app.closing.export_archive(tmp_path / "mars.zip", AccountingPeriod(date(2027, 1, 1), date(2027, 3, 31)))
    app.closing.export_archive(tmp_path / "juin.zip", AccountingPeriod(date(2027, 4, 1), date(2027, 6, 30)))

    attendance_list = tmp_path / "présents.txt"
    attendance_list.write_text(GUEST, "utf-8")
    grant_id = granted(app)
    app.service(GrantsService).attach_files(grant_id, [attendance_list])


def list_stored_files(app: Application) -> set[str]:
    with app.store.read() as unit:
        return set(unit.session.scalars(select(attachment.c.file_name)))


def build_email_with(docx: bytes) -> bytes:
    message = EmailMessage()
    message.add_attachment(docx, maintype="application", subtype="octet-stream", filename="a.docx")
    return bytes(message)


DOCX_WITH_NAME = zipped({"word/document.xml": GUEST})

# By file name: a content that holds the guest's name in a nested part.
FILES_WITH_NAME = {
    # A document in an archive in an archive, after an unreadable file.
    "a.zip": zipped({"abîmé.pdf": "%PDF-", "b.zip": zipped({"liste.docx": DOCX_WITH_NAME})}),
    "photos.zip": zipped({f"{GUEST}.png": b"\x89PNG"}),
    "pied.docx": zipped({"word/document.xml": "Bonjour", "word/footer1.xml": f"<w:t>{GUEST}</w:t>"}),
    # The name is split over two runs of text.
    "exposé.pptx": zipped({"ppt/slides/slide1.xml": "<a:t>Ombeline </a:t><a:t>Dratzkow</a:t></a:p><a:t>Fin</a:t>"}),
    "message.eml": build_email_with(DOCX_WITH_NAME),
}


@pytest.mark.parametrize("file_name", FILES_WITH_NAME)
def test_erasure_deletes_a_file_with_the_name_in_a_nested_part(app: Application, guest_id: int, file_name: str) -> None:
    attach_file(app, add_member(app, "Lanterne"), file_name, FILES_WITH_NAME[file_name])
    assert file_name in list_stored_files(app)

    app.anonymise([guest_id], with_documents=True)

    assert list_stored_files(app) == set()


def test_erasure_keeps_an_archive_that_names_only_other_people(app: Application, guest_id: int) -> None:
    attach_file(app, add_member(app, "Lanterne"), "autre.zip", zipped({"liste.txt": "Pim Zwolle"}))

    app.anonymise([guest_id], with_documents=True)

    assert list_stored_files(app) == {"autre.zip"}


@pytest.mark.usefixtures("files_kept_by_law")
def test_the_plan_says_that_accounting_archives_and_grant_documents_are_kept_ten_years(
    app: Application, guest_id: int
) -> None:
    reasons = app.privacy.plan_erasure([guest_id]).by_law

    # Each reason is a label, followed by the number of files in brackets.
    assert [" ".join(reason[reason.index("(") :].split()) for reason in reasons] == [
        "(1) : à conserver dix ans, jusqu’au 30/06/2037.",
        "(1) : à conserver dix ans, jusqu’au 01/07/2037.",
    ]


@pytest.mark.usefixtures("files_kept_by_law")
def test_erasure_after_ten_years_deletes_the_archives_and_grant_documents_that_name_the_person(
    app: Application, guest_id: int, clock: FixedClock
) -> None:
    set_clock_date(clock, date(2037, 7, 2))

    app.anonymise([guest_id], with_documents=True)

    assert list_stored_files(app) == {"mars.zip"}
