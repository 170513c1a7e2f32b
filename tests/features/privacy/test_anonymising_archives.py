"""Who is named inside of what is packed is found there: it goes, or it is told that it stays."""

from __future__ import annotations

from datetime import date
from email.message import EmailMessage
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.attachments import attachment
from secretariat.features.grants.rules import GrantDocumentKind, GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.services.accounting_sample import set_clock_date
from tests.helpers.services.dues_sample import add_member
from tests.helpers.services.grants import granted
from tests.helpers.services.privacy_sample import GUEST, attach_file, find_person, zipped
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, prepare_workshop, ticket

pytestmark = pytest.mark.gate


@pytest.fixture
def her(app: Application, clock: FixedClock) -> list[int]:
    app.tickets.import_participants(
        build_list_import(prepare_workshop(app), HELLOASSO, ticket(1, GUEST, "od@ailleurs.example", "90,00"))
    )
    set_clock_date(clock, date(2027, 7, 1))
    return [find_person(app, GUEST).id]


def kept(app: Application) -> set[str]:
    with app.store.read() as unit:
        return set(unit.session.scalars(select(attachment.c.file_name)))


def test_archives_enclosures_and_the_margins_of_a_text_are_looked_through(app: Application, her: list[int]) -> None:
    firm = add_member(app, "Lanterne")
    docx = zipped({"word/document.xml": GUEST})
    message = EmailMessage()
    message.add_attachment(docx, maintype="application", subtype="octet-stream", filename="a.docx")
    files = {
        "a.zip": zipped({"abîmé.pdf": "%PDF-", "b.zip": zipped({"liste.docx": docx})}),
        "photos.zip": zipped({f"{GUEST}.png": b"\x89PNG"}),
        "pied.docx": zipped({"word/document.xml": "Bonjour", "word/footer1.xml": f"<w:t>{GUEST}</w:t>"}),
        "exposé.pptx": zipped({"ppt/slides/slide1.xml": "<a:t>Ombeline </a:t><a:t>Dratzkow</a:t></a:p><a:t>Fin</a:t>"}),
        "message.eml": bytes(message),
        "autre.zip": zipped({"liste.txt": "Pim Zwolle"}),
    }
    for name, content in files.items():
        attach_file(app, firm, name, content)
    app.anonymise(her, with_documents=True)
    assert kept(app) == {"autre.zip"}


def test_the_files_of_the_accountant_and_of_a_grant_are_told_and_go_after_ten_years(
    app: Application, her: list[int], clock: FixedClock, tmp_path: Path
) -> None:
    app.closing.export_archive(tmp_path / "mars.zip", AccountingPeriod(date(2027, 1, 1), date(2027, 3, 31)))
    app.closing.export_archive(tmp_path / "juin.zip", AccountingPeriod(date(2027, 4, 1), date(2027, 6, 30)))
    (attendance_file := tmp_path / "présents.txt").write_text(GUEST, "utf-8")
    app.service(GrantsService).attach_files(
        granted(app), GrantStepKind.REPORT, GrantDocumentKind.OTHER, [attendance_file]
    )
    retained = [" ".join(reason.partition("(")[2].split()) for reason in app.privacy.plan_erasure(her).by_law]
    assert retained == [
        "1) : à conserver dix ans, jusqu’au 30/06/2037.",
        "1) : à conserver dix ans, jusqu’au 01/07/2037.",
    ]
    set_clock_date(clock, date(2037, 7, 2))
    app.anonymise(her, with_documents=True)
    assert kept(app) == {"mars.zip"}
