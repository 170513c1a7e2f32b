"""Test that every file reader either reads a randomly damaged file or refuses it, and never imports part of it.

``SECRETARIAT_PROOFS=full`` tries 2 000 files for each reader; ``-s`` prints the outcomes.
"""

from __future__ import annotations

import io
import itertools
import re
import time
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import date
from email.message import EmailMessage
from pathlib import Path
from pkgutil import resolve_name
from random import Random
from tempfile import TemporaryDirectory
from types import ModuleType
from unittest.mock import patch

import pytest
from PIL import Image
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas
from sqlalchemy import func, select

import secretariat.features.bank.reading.sandboxed_statement_reader
import secretariat.features.events.service.participant_import
import secretariat.features.evoting.cli
import secretariat.features.member_import.service
import secretariat.formats.bounce_parser
import secretariat.formats.eml_reader
import secretariat.formats.table_reader
import secretariat.formats.text_extraction
import secretariat.pdf.enclosures
import secretariat.pdf.image_sanitizing
import secretariat.pdf.page_rasterizer
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import SecretariatError
from secretariat.core.progress import Progress
from secretariat.core.sandbox import SandboxProcess
from secretariat.db.checksum import compute_checksum_in_worker
from secretariat.features.bank.reading.statement_file import propose_statement_columns
from secretariat.features.bank.service import BankService
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.evoting.ui import online_vote_dialog
from secretariat.features.members.models import Membership
from secretariat.features.newsletter.service import NewsletterService, UnknownReaderError
from secretariat.formats.sandboxed_readers import open_list_file, open_table
from secretariat.formats.table_writer import write_table
from secretariat.formats.text_extraction import extract_all_text, extract_document_pages
from secretariat.pdf.enclosures import insert_enclosures
from secretariat.pdf.image_reduction import reduce_image_in_sandbox, reduce_paper_photo, reduce_paper_photo_in_sandbox
from secretariat.pdf.page_rasterizer import render_pdf_page
from secretariat.pdf.picture_page import render_picture_page
from tests.helpers import bounce_samples, member_imports
from tests.helpers.club import create_club
from tests.helpers.discovery import (
    find_importers,
    find_modules,
    read_sources,
)
from tests.helpers.families import add_person
from tests.helpers.formats.statement_samples import CFONB, HELLOASSO, OFX, camt
from tests.helpers.formats.statement_samples import LISTS as LISTS_OF_BANKS
from tests.helpers.formats.workbook_samples import HTML, SPREADSHEETML, XLS
from tests.helpers.services import evoting_sample, tickets_sample
from tests.helpers.services.dues_sample import prepare
from tests.helpers.services.import_files import create_association
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.stress_rounds import rounds
from tests.helpers.tables import dump_tables

COUNT = rounds(12, 2_000)
pytestmark = [pytest.mark.release, pytest.mark.timeout(120 + COUNT)]
MAX_SECONDS = 60
CSV = (
    "Raison sociale;SIRET;CP;Commune;Courriel;Effectif;Entrée le\r\n"
    "Épicerie d’essai;73282932000074;79000;Niort;e@essai.example;4;01/03/2024\r\n"
    '"Menuiserie; Fayolle";;16000;Angoulême;m@essai.example;12;2019\r\n'
)
CARDS = (
    "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Claire Aubert\r\nN:Aubert;Claire;;Mme;\r\nORG:Écume;Bureau\r\n"
    "TEL;TYPE=CELL:06 12 34 56 78\r\nADR;TYPE=WORK:;;1 rue du Port;Niort;;79000;France\r\n"
    "NOTE;ENCODING=QUOTED-PRINTABLE:=C3=A9t=C3=A9\r\nEND:VCARD\r\n"
)
ODD_NUMBERS = (b"0", b"-1", b"1048576", b"99999999999999999999", b"1e308", b"A" * 3)


def _build_workbook(extension: str) -> bytes:
    with TemporaryDirectory() as folder:
        file = Path(folder, f"liste{extension}")
        headers, *rows = [line.split(";") for line in CSV.replace('"', "").splitlines()]
        write_table(file, headers, [[*row[:5], 12, date(2026, 1, 9)] for row in rows], title="Adhérents")
        return file.read_bytes()


LISTS: dict[str, Callable[[], bytes]] = {
    "csv": lambda: CSV.encode("cp1252"),
    "vcf": CARDS.encode,
    "xlsx": lambda: _build_workbook(".xlsx"),
    "ods": lambda: _build_workbook(".ods"),
    "xls": lambda: XLS,
    "xml": SPREADSHEETML.replace("Montant", "Notes").encode,  # an import would ask what the amounts are
    "html": HTML.encode,
}


def damage(data: bytes, rng: Random) -> bytes:
    """Corrupt the data at random; for a ZIP archive, usually corrupt one of its entries."""
    if data.startswith(b"PK") and rng.random() < 0.7:
        buffer = io.BytesIO()
        with zipfile.ZipFile(io.BytesIO(data)) as source, zipfile.ZipFile(buffer, "w") as target:
            damaged_name = rng.choice(source.namelist())
            for name in source.namelist():
                content = source.read(name)
                target.writestr(name, _damage_bytes(content, rng) if name == damaged_name else content)
        return buffer.getvalue()
    return _damage_bytes(data, rng)


def _damage_bytes(data: bytes, rng: Random) -> bytes:
    damaged = bytearray(data)
    for _time in range(rng.choice((1, 1, 1, 2, 4))):
        if not damaged:
            break

        offset = rng.randrange(len(damaged))
        length = rng.choice((1, 1, 2, 4, 64, 512))
        match rng.randrange(9):
            case 0:
                damaged[offset] ^= 1 << rng.randrange(8)
            case 1:
                damaged[offset : offset + length] = rng.randbytes(length)
            case 2:
                damaged[offset : offset + length] = bytes(length)
            case 3:
                damaged[offset : offset + length] = b"\xff" * length
            case 4:
                del damaged[offset:]
            case 5:
                del damaged[offset : offset + length]
            case 6:
                damaged[offset:offset] = damaged[offset : offset + length] * rng.choice((1, 3, 200))
            case _:
                numbers = list(re.finditer(rb"\d+", damaged))
                if numbers:
                    damaged[slice(*rng.choice(numbers).span())] = rng.choice(ODD_NUMBERS)
    return bytes(damaged)


def check_damaged_variants(kind: str, valid: bytes, read: Callable[[bytes], object]) -> None:
    """Check that ``read`` accepts each damaged variant of ``valid``, or refuses it with a message, in time."""
    read(valid)

    outcomes: Counter[str] = Counter()
    slowest = 0.0
    for number in range(COUNT):
        data = damage(valid, Random(f"{kind} {number}"))
        start = time.monotonic()
        try:
            read(data)
            outcomes["taken"] += 1
        except SecretariatError as expected_error:
            outcomes["refused" if str(expected_error) else "refused without a message"] += 1
        except Exception as error:
            error.add_note(f"{kind} {number}")
            raise
        slowest = max(slowest, time.monotonic() - start)
        assert slowest < MAX_SECONDS, f"{kind} {number}"

    assert outcomes.keys() <= {"taken", "refused"}
    print(f"{kind}: {dict(outcomes)}, the slowest in {slowest:.1f} s")


READERS_BY_TEST: dict[Callable[..., None], set[Callable[..., object]]] = {}


def covers_readers(*readers: Callable[..., object]) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Declare the sandboxed readers that the decorated test must reach."""

    def register(test: Callable[..., None]) -> Callable[..., None]:
        READERS_BY_TEST[test] = set(readers)
        return test

    return register


@pytest.fixture(autouse=True)
def _check_declared_readers_are_reached(request: pytest.FixtureRequest) -> Iterator[None]:
    with patch.object(SandboxProcess, "run", autospec=True, side_effect=SandboxProcess.run) as sandbox_run:
        yield
    reached = {resolve_name(call.args[1]) for call in sandbox_run.mock_calls}
    assert reached >= READERS_BY_TEST.get(request.function, set())


def test_every_reader_is_given_damaged_files() -> None:
    # A reader is named to the sandbox by a string, "module:function", in a module that imports the sandbox.
    readers = {
        resolve_name(f"{named_module or module.__name__}:{function}")
        for module in find_modules(re.escape(f"{SandboxProcess.__module__} import"))
        for named_module, function in re.findall(
            r'"(?:\{__name__\}|(secretariat\.[\w.]+)):(\w+)"', read_sources()[module.__name__]
        )
    }
    # The checksum worker reads only the association's own file.
    assert readers == {compute_checksum_in_worker}.union(*READERS_BY_TEST.values())


@pytest.fixture
def target(tmp_path: Path, empty_file: Path) -> str:
    """Use an SQLite file only, since these tests do not depend on the backend."""
    file = tmp_path / "test.secretariat"
    file.write_bytes(empty_file.read_bytes())
    return str(file)


@pytest.mark.parametrize("kind", LISTS)
@covers_readers(secretariat.formats.table_reader.stream_table)
def test_a_damaged_list_is_read_whole_or_refused(app: Application, tmp_path: Path, kind: str) -> None:
    create_association(app)
    file = tmp_path / f"liste.{kind}"

    def count_members() -> int:
        with app.store.read() as unit:
            return unit.session.scalar(select(func.count()).select_from(Membership)) or 0

    call_numbers = itertools.count()

    def read(data: bytes) -> None:
        file.write_bytes(data)
        if next(call_numbers) % 10:  # writing takes much longer than reading
            member_imports.import_file(app, file, dry_run=True)
            return

        before = count_members()
        try:
            if new := member_imports.import_file(app, file).to_create:
                assert count_members() == before + new
                app.undo()
        finally:
            assert count_members() == before

    check_damaged_variants(kind, LISTS[kind](), read)


# A valid table, and the function that imports it from a file.
ImportCase = tuple[str, Callable[[Path], object]]


def _prepare_ticket_import(app: Application, _clock: FixedClock) -> ImportCase:
    event_id = tickets_sample.prepare_workshop(app)

    def import_table(file: Path) -> None:
        app.tickets.guess_events_for_file(file)
        command = ImportParticipants(event_id=event_id, file=app.tickets.read_participant_file(file))
        app.tickets.preview_import(command)
        app.tickets.import_participants(command)

    return "\n".join((tickets_sample.HELLOASSO, *tickets_sample.TWELVE_TICKETS[:4])), import_table


def _prepare_vote_import(app: Application, clock: FixedClock) -> ImportCase:
    sample = evoting_sample.prepare_evoting(app, clock)
    table = "Numéro;Rapport moral;Comptes 2025\n1;Pour;Contre\n4;Contre;Abstention\n5;Pour;Pour\n"
    return table, lambda file: evoting_sample.import_table(app, sample.meeting, open_table(file))


TABLE_IMPORTS = {
    secretariat.features.evoting.cli: _prepare_vote_import,
    secretariat.features.events.service.participant_import: _prepare_ticket_import,
}


def test_every_module_that_imports_a_table_is_given_damaged_tables() -> None:
    importers = find_importers(open_table, open_list_file)
    # The member import has its own test above, in every format. The dialog of votes calls what their command calls.
    assert importers == {*TABLE_IMPORTS, secretariat.features.member_import.service, online_vote_dialog}


@pytest.mark.parametrize("module", TABLE_IMPORTS)
@covers_readers(secretariat.formats.table_reader.stream_table)
def test_a_damaged_table_is_imported_as_one_action_or_refused(
    app: Application, clock: FixedClock, tmp_path: Path, module: ModuleType
) -> None:
    table, import_table = TABLE_IMPORTS[module](app, clock)
    file = tmp_path / "tableau.csv"
    expected = [dump_tables(app.store)]

    def read(data: bytes) -> None:
        file.write_bytes(data)
        (last,) = app.history(limit=1)
        import_table(file)
        newest, previous = app.history(limit=2)
        assert last.id in (newest.id, previous.id)
        if newest.id != last.id and newest.is_undoable:
            app.undo()
        elif newest.id != last.id:  # votes that follow others erase their totals, so they cannot be undone
            assert module is secretariat.features.evoting.cli
            expected.append(dump_tables(app.store))
        assert dump_tables(app.store) == expected[-1]

    check_damaged_variants(TABLE_IMPORTS[module].__name__, table.encode(), read)
    assert dump_tables(app.store) == expected[-1]


STATEMENTS = {
    "banque": LISTS_OF_BANKS["Crédit agricole"],
    "cfonb": CFONB,
    "ofx": OFX,
    "camt": camt(),
    "helloasso": HELLOASSO,
    "qif": LISTS_OF_BANKS["QIF"],
}


@pytest.mark.parametrize("kind", STATEMENTS)
@covers_readers(secretariat.features.bank.reading.sandboxed_statement_reader.stream_statement)
def test_a_damaged_statement_is_imported_whole_or_refused(app: Application, kind: str) -> None:
    create_association(app)
    call_numbers = itertools.count()

    def read(data: bytes) -> None:
        if next(call_numbers) % 5:  # only one call in five writes
            app.service(BankService).import_file(data, adds_account=True, dry_run=True)
        elif added := app.service(BankService).import_file(data, adds_account=True).added_count:
            assert len(app.service(BankService).lines()) == added
            app.undo()
        assert not app.service(BankService).lines()

    check_damaged_variants(kind, STATEMENTS[kind].encode(), read)


@covers_readers(secretariat.features.bank.reading.sandboxed_statement_reader.stream_statement_columns)
def test_the_columns_of_a_damaged_statement_are_proposed_or_refused(tmp_path: Path) -> None:
    file = tmp_path / "releve.csv"

    def read(data: bytes) -> None:
        file.write_bytes(data)
        proposal = propose_statement_columns(file, {})
        assert len(proposal.matches) == len(proposal.headers)

    check_damaged_variants(
        "columns", "Date;Libellé;Montant\n05/01/2026;VIR ÉCUME;300,00\n06/01/2026;FRAIS;-4,50\n".encode(), read
    )


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
@covers_readers(reduce_image_in_sandbox)
def test_a_damaged_logo_is_redrawn_or_refused(app: Application, kind: str) -> None:
    create_association(app)
    buffer = io.BytesIO()
    Image.effect_noise((90, 60), 50).convert("RGB").save(buffer, kind)
    check_damaged_variants(kind, buffer.getvalue(), app.association.set_logo)


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
@covers_readers(secretariat.pdf.image_sanitizing.redraw_image_in_sandbox)
def test_a_damaged_picture_is_printed_on_a_page_or_left_out(kind: str) -> None:
    buffer = io.BytesIO()
    Image.effect_noise((90, 60), 50).convert("RGB").save(buffer, kind)
    assert render_picture_page(buffer.getvalue()).startswith(b"%PDF")
    check_damaged_variants(kind, buffer.getvalue(), render_picture_page)


@covers_readers(reduce_paper_photo_in_sandbox)
def test_a_damaged_photo_of_a_paper_is_reduced_or_kept() -> None:
    buffer = io.BytesIO()
    Image.effect_noise((2600, 400), 50).save(buffer, "JPEG", quality=95)
    assert len(reduce_paper_photo(buffer.getvalue())) < len(buffer.getvalue())
    check_damaged_variants("JPEG", buffer.getvalue(), reduce_paper_photo)


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
@covers_readers(secretariat.pdf.image_sanitizing.crop_portrait_in_sandbox)
def test_a_damaged_photo_is_reduced_or_refused(app: Application, kind: str) -> None:
    create_club(app)
    party_id = add_person(app, "Anne Roy")
    buffer = io.BytesIO()
    Image.effect_noise((90, 60), 50).convert("RGB").save(buffer, kind)
    check_damaged_variants(kind, buffer.getvalue(), lambda data: app.photos.set_photo(party_id, data))


@covers_readers(secretariat.pdf.enclosures.rewrite_pdf_in_sandbox, secretariat.pdf.page_rasterizer.rasterize_page)
def test_a_damaged_pdf_is_rendered_and_enclosed_with_letters_or_refused(tmp_path: Path) -> None:
    canvas = Canvas(buffer := io.BytesIO(), pageCompression=0, invariant=1)  # damage reaches what the page draws
    canvas.beginForm("head")
    canvas.drawImage(ImageReader(Image.linear_gradient("L").resize((9, 9))), 60, 700, 90, 90)
    canvas.endForm()
    canvas.doForm("head")
    for line in range(9):
        canvas.drawString(60, 60 * line, "Comptes de l’année")
        canvas.circle(300, 60 * line, 20, fill=1)
    canvas.save()

    letters = tmp_path / "letters.pdf"
    valid = buffer.getvalue()

    def draw(data: bytes) -> bytes:
        page = render_pdf_page(data, 1, (200, 300), Progress())
        assert len(page.pixels) in (0, 4 * page.width * page.height)
        return page.pixels

    def read(data: bytes) -> None:
        draw(data)
        letters.write_bytes(valid)
        insert_enclosures(letters, [(0, 1)], [[("Comptes", data)]])
        draw(letters.read_bytes())

    assert len(set(draw(valid))) > 2  # the undamaged page is not blank
    check_damaged_variants("pdf", valid, read)


MESSAGES = {
    "report": bounce_samples.build_raw_report(bounce_samples.POSTFIX, "<1@asso.example>"),
    "answer": b"From: =?utf-8?q?L=C3=A9a?= <lea@x.example>\r\nDate: Tue, 1 Jun 2027 10:00:00 +0200\r\n"
    b"Subject: =?utf-8?q?Ne_plus_recevoir_la_lettre?=\r\n\r\nMerci.\r\n",
}


@pytest.mark.parametrize("kind", MESSAGES)
@covers_readers(secretariat.formats.bounce_parser.stream_reply_headers, secretariat.formats.bounce_parser.stream_bounce)
def test_a_damaged_message_is_processed_as_neither_bounce_nor_unsubscription(app: Application, kind: str) -> None:
    create_association(app)

    def read(data: bytes) -> None:
        with suppress(UnknownReaderError):
            assert app.outbox.import_bounce_report(data) is None
            assert app.service(NewsletterService).process_unsubscribe_reply(data) is None

    check_damaged_variants(kind, MESSAGES[kind], read)


def _build_docx() -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", '<w:p><w:t>Bail d&#8217;été</w:t></w:p><w:br w:type="page"/>Fin')
    return buffer.getvalue()


def _build_pdf() -> bytes:
    return statutes_pdf((FINGERPRINT,))


def _build_email() -> bytes:
    message = EmailMessage()
    message["From"] = "Léa Roux <lea@x.example>"
    message["Subject"] = "Procès-verbal"
    message["Date"] = "Fri, 28 May 2027 09:40:00 +0200"
    message.set_content(f"<p>Voilà&#160;: {FINGERPRINT}</p>", subtype="html", charset="iso-8859-1")
    message.add_attachment(_build_docx(), "application", "octet-stream", filename="bail d’été.docx")
    message.set_boundary("partie")
    return message.as_bytes()


FINGERPRINT = f"code {'0123456789abcdef' * 4}"
EVIDENCE_BUILDERS = {"pdf": _build_pdf, "eml": _build_email}
DOCUMENTS = {"pdf": _build_pdf, "docx": _build_docx, "xlsx": LISTS["xlsx"], "txt": LISTS["csv"], "eml": _build_email}


def test_damaged_statutes_are_kept_or_refused(app: Application) -> None:
    create_association(app)
    check_damaged_variants(
        "statutes", statutes_pdf(), lambda data: app.statutes.attach_pdf(data, "statuts.pdf", date(2026, 1, 1))
    )


@covers_readers(secretariat.formats.eml_reader.stream_email_parts)
def test_a_damaged_email_is_kept_with_its_record_or_refused(app: Application, tmp_path: Path) -> None:
    member = prepare(app)["Caillou"]
    file = tmp_path / "message.eml"

    def read(data: bytes) -> None:
        file.write_bytes(data)
        (file_id,) = app.tasks.attach_files(member, [file])
        assert app.tasks.file_content(file_id) == data
        app.undo()

    check_damaged_variants("saved e-mail", _build_email(), read)


@pytest.mark.parametrize("kind", EVIDENCE_BUILDERS)
@covers_readers(secretariat.formats.text_extraction.stream_pdf_or_email_pages)
def test_a_damaged_evidence_file_is_compared_with_the_minute_book_or_refused(
    app: Application, tmp_path: Path, kind: str
) -> None:
    create_association(app)
    file = tmp_path / f"papier.{kind}"

    def read(data: bytes) -> None:
        file.write_bytes(data)
        assert app.minute_book.verify_against([file]).evidence_checks

    check_damaged_variants(f"witness {kind}", EVIDENCE_BUILDERS[kind](), read)


@pytest.mark.parametrize("kind", DOCUMENTS)
@covers_readers(
    secretariat.formats.text_extraction.stream_document_pages, secretariat.formats.text_extraction.stream_nested_texts
)
def test_a_damaged_document_gives_valid_text_or_is_refused(kind: str) -> None:
    waiting: list[bytes] = []
    pages = extract_document_pages(iter(waiting.pop, None))  # one after the other, as the search reads them

    def read(data: bytes) -> None:
        waiting.append(data)
        "".join((*next(pages), extract_all_text(data).text)).encode()  # raises on a lone surrogate

    check_damaged_variants(f"document {kind}", DOCUMENTS[kind](), read)
