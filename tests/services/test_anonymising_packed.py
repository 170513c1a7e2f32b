"""Who is named inside of what is packed is found there: it goes, or it is told that it stays."""

from __future__ import annotations

from datetime import date
from email.message import EmailMessage
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.books.rules.periods import Span
from secretariat.store.attachments import attachment
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import Paper
from tests.services.books_sample import go_to
from tests.services.dues_sample import add_member
from tests.services.privacy_sample import GUEST, a_file, known
from tests.services.test_subsidies import granted
from tests.services.tickets_sample import HELLOASSO, of_file, ticket, workshop


@pytest.fixture
def her(app: Application, clock: FixedClock) -> list[int]:
    app.tickets.take_list(of_file(workshop(app), HELLOASSO, ticket(1, GUEST, "od@ailleurs.example", "90,00")))
    go_to(clock, date(2027, 7, 1))
    return [known(app, GUEST).id]


def zipped(files: dict[str, str | bytes]) -> bytes:
    with ZipFile(made := BytesIO(), "w", ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return made.getvalue()


def kept(app: Application) -> set[str]:
    with app.store.read() as unit:
        return set(unit.session.scalars(select(attachment.c.file_name)))


def test_archives_enclosures_and_the_margins_of_a_text_are_looked_through(app: Application, her: list[int]) -> None:
    firm, word, message = add_member(app, "Lanterne"), zipped({"word/document.xml": GUEST}), EmailMessage()
    message.add_attachment(word, maintype="application", subtype="octet-stream", filename="a.docx")
    files = {
        "a.zip": zipped({"abîmé.pdf": "%PDF-", "b.zip": zipped({"liste.docx": word})}),
        "photos.zip": zipped({f"{GUEST}.png": b"\x89PNG"}),
        "pied.docx": zipped({"word/document.xml": "Bonjour", "word/footer1.xml": f"<w:t>{GUEST}</w:t>"}),
        "exposé.pptx": zipped({"ppt/slides/slide1.xml": "<a:t>Ombeline </a:t><a:t>Dratzkow</a:t></a:p><a:t>Fin</a:t>"}),
        "message.eml": bytes(message),
        "autre.zip": zipped({"liste.txt": "Pim Zwolle"}),
    }
    for name, content in files.items():
        a_file(app, firm, name, content)
    app.anonymise(her, with_documents=True)
    assert kept(app) == {"autre.zip"}


def test_the_files_of_the_accountant_and_of_a_subsidy_are_told_and_go_after_ten_years(
    app: Application, her: list[int], clock: FixedClock, tmp_path: Path
) -> None:
    app.books.make_file(tmp_path / "mars.zip", Span(date(2027, 1, 1), date(2027, 3, 31)))
    app.books.make_file(tmp_path / "juin.zip", Span(date(2027, 4, 1), date(2027, 6, 30)))
    (sheet := tmp_path / "présents.txt").write_text(GUEST, "utf-8")
    app.subsidies.keep_files(granted(app), StepKind.REPORT, Paper.OTHER, [sheet])
    told = [" ".join(each.partition("(")[2].split()) for each in app.privacy.plan_erasure(her).by_law]
    assert told == ["1) : dix ans, jusqu’au 30/06/2037.", "1) : dix ans, jusqu’au 01/07/2037."]
    go_to(clock, date(2037, 7, 2))
    app.anonymise(her, with_documents=True)
    assert kept(app) == {"mars.zip"}
