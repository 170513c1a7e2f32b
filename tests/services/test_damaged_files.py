"""Every reader is given valid files with damage: each is read or refused in one sentence, and nothing comes in by half.

``SECRETARIAT_PROOFS=full`` tries 2 000 for each; ``-s`` shows what became of them.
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
from email.message import EmailMessage, Message
from functools import partial
from pathlib import Path
from pkgutil import resolve_name
from random import Random
from tempfile import TemporaryDirectory
from types import ModuleType
from unittest.mock import patch
from urllib.response import addinfourl

import pytest
from PIL import Image
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas
from sqlalchemy import func, select

import secretariat.documents.merging
import secretariat.documents.pictures
import secretariat.documents.rendering
import secretariat.dues.service.headcounts
import secretariat.events.service.lists
import secretariat.interchange.announcements
import secretariat.interchange.emails
import secretariat.interchange.paper_texts
import secretariat.interchange.reports
import secretariat.interchange.statements.reading
import secretariat.interchange.tables
import secretariat.interchange.votes
import secretariat.members.transfer.service
import secretariat.subsidies.service.expenses
from secretariat.application import Application
from secretariat.base.apart import Apart
from secretariat.base.clock import FixedClock
from secretariat.base.errors import SecretariatError
from secretariat.base.progress import Progress
from secretariat.documents.merging import put_behind
from secretariat.documents.rendering import rendered
from secretariat.dues.commands.scales import NoteHeadcounts
from secretariat.events.commands.tickets import TakeList
from secretariat.interchange import announcements
from secretariat.interchange.foreign import open_file, open_table, open_votes
from secretariat.interchange.paper_texts import all_words, open_documents
from secretariat.interchange.writers import write_table
from secretariat.meetings.voting.rules.online.reading import Answers, examine
from secretariat.members.records import Membership
from secretariat.newsletter.service.letters import UnknownReader
from secretariat.store.seal import digest_apart
from tests.helpers import reports
from tests.helpers.discovery import (
    find_importers,
    find_modules,
    read_sources,
)
from tests.helpers.proofs import rounds
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.tables import tables_of
from tests.interchange.shapes import HTML, SPREADSHEETML, XLS
from tests.interchange.statement_samples import CFONB, HELLOASSO, OFX, camt
from tests.interchange.statement_samples import LISTS as LISTS_OF_BANKS
from tests.services import tickets_sample
from tests.services.dues_sample import prepare
from tests.services.import_files import found
from tests.services.online_sample import FILES, online, sample
from tests.services.online_sample import read as read_votes
from tests.services.test_subsidies import granted

COUNT = rounds(12, 2_000)
pytestmark = [pytest.mark.slow, pytest.mark.timeout(120 + COUNT)]
LONGEST = 60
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
FIGURES = (b"0", b"-1", b"1048576", b"99999999999999999999", b"1e308", b"A" * 3)


def _written(extension: str) -> bytes:
    with TemporaryDirectory() as folder:
        file = Path(folder, f"liste{extension}")
        headers, *rows = [line.split(";") for line in CSV.replace('"', "").splitlines()]
        write_table(file, headers, [[*row[:5], 12, date(2026, 1, 9)] for row in rows], title="Adhérents")
        return file.read_bytes()


LISTS: dict[str, Callable[[], bytes]] = {
    "csv": lambda: CSV.encode("cp1252"),
    "vcf": CARDS.encode,
    "xlsx": lambda: _written(".xlsx"),
    "ods": lambda: _written(".ods"),
    "xls": lambda: XLS,
    "xml": SPREADSHEETML.encode,
    "html": HTML.encode,
}


def damage(data: bytes, chance: Random) -> bytes:
    """The same file after a bad stick, a cut line or a bad program; of packed files also what they hold."""
    if data.startswith(b"PK") and chance.random() < 0.7:
        made = io.BytesIO()
        with zipfile.ZipFile(io.BytesIO(data)) as source, zipfile.ZipFile(made, "w") as target:
            hurt = chance.choice(source.namelist())
            for name in source.namelist():
                content = source.read(name)
                target.writestr(name, _damage(content, chance) if name == hurt else content)
        return made.getvalue()
    return _damage(data, chance)


def _damage(data: bytes, chance: Random) -> bytes:
    hurt = bytearray(data)
    for _time in range(chance.choice((1, 1, 1, 2, 4))):
        if not hurt:
            break
        at, length = chance.randrange(len(hurt)), chance.choice((1, 1, 2, 4, 64, 512))
        match chance.randrange(9):
            case 0:
                hurt[at] ^= 1 << chance.randrange(8)
            case 1:
                hurt[at : at + length] = chance.randbytes(length)
            case 2:
                hurt[at : at + length] = bytes(length)
            case 3:
                hurt[at : at + length] = b"\xff" * length
            case 4:
                del hurt[at:]
            case 5:
                del hurt[at : at + length]
            case 6:
                hurt[at:at] = hurt[at : at + length] * chance.choice((1, 3, 200))
            case _:
                figures = list(re.finditer(rb"\d+", hurt))
                if figures:
                    hurt[slice(*chance.choice(figures).span())] = chance.choice(FIGURES)
    return bytes(hurt)


def tried(kind: str, valid: bytes, read: Callable[[bytes], object]) -> None:
    """Give a reader its damaged files: it may refuse them with a sentence, in time."""
    read(valid)
    told: Counter[str] = Counter()
    slowest = 0.0
    for number in range(COUNT):
        data = damage(valid, Random(f"{kind} {number}"))
        start = time.monotonic()
        try:
            read(data)
            told["taken"] += 1
        except SecretariatError as refusal:
            told["refused" if str(refusal) else "refused without a word"] += 1
        except Exception as error:
            error.add_note(f"{kind} {number}")
            raise
        slowest = max(slowest, time.monotonic() - start)
        assert slowest < LONGEST, f"{kind} {number}"
    assert told.keys() <= {"taken", "refused"}
    print(f"{kind}: {dict(told)}, the slowest in {slowest:.1f} s")


READERS: dict[Callable[..., None], set[Callable[..., object]]] = {}


def reads(*works: Callable[..., object]) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Say which works of the process apart a test feeds."""

    def noted(test: Callable[..., None]) -> Callable[..., None]:
        READERS[test] = set(works)
        return test

    return noted


@pytest.fixture(autouse=True)
def _readers_reached(request: pytest.FixtureRequest) -> Iterator[None]:
    with patch.object(Apart, "ask", autospec=True, side_effect=Apart.ask) as asked:
        yield
    assert {resolve_name(call.args[1]) for call in asked.mock_calls} >= READERS.get(request.function, set())


def test_every_reader_is_given_damaged_files() -> None:
    works = {
        resolve_name(f"{named_module or module.__name__}:{function}")
        for module in find_modules(re.escape(f"{Apart.__module__} import"))
        for named_module, function in re.findall(
            r'"(?:\{__name__\}|(secretariat\.[\w.]+)):(\w+)"', read_sources()[module.__name__]
        )
    }
    assert works == {digest_apart}.union(*READERS.values())  # that one sums up our own file


@pytest.fixture
def target(tmp_path: Path, empty_file: Path) -> str:
    """A file: servers read nothing else."""
    file = tmp_path / "test.secretariat"
    file.write_bytes(empty_file.read_bytes())
    return str(file)


@pytest.mark.parametrize("kind", LISTS)
@reads(secretariat.interchange.tables.parts)
def test_a_damaged_list_is_read_whole_or_refused(app: Application, tmp_path: Path, kind: str) -> None:
    """IMPORT-05: no crash, no hang, nothing unforeseen."""
    found(app)
    file = tmp_path / f"liste.{kind}"

    def members() -> int:
        with app.store.read() as unit:
            return unit.session.scalar(select(func.count()).select_from(Membership)) or 0

    times = itertools.count()

    def read(data: bytes) -> None:
        file.write_bytes(data)
        if next(times) % 10:  # writing takes much longer than reading
            app.imports.import_file(file, dry_run=True)
            return
        before = members()
        try:
            if new := app.imports.import_file(file).to_create:
                assert members() == before + new
                app.undo()
        finally:
            assert members() == before

    tried(kind, LISTS[kind](), read)


Taker = tuple[str, Callable[[Path], object]]


def _tickets(app: Application) -> Taker:
    event_id = tickets_sample.workshop(app)

    def take(file: Path) -> None:
        app.tickets.events_for(file)
        command = TakeList(event_id=event_id, file=app.tickets.open_list(file))
        app.tickets.examine(command)
        app.tickets.take_list(command)

    return "\n".join((tickets_sample.HELLOASSO, *tickets_sample.TWELVE[:4])), take


def _expenses(app: Application) -> Taker:
    found(app)
    table = (
        "Date;Compte;Libellé;Réalisé 2026;Prévu\n12/03/2026;641;Salaires;1 000,50;900\n"
        "01/04/2026;6132;Loyer;300;\n;;;1 300,50;900\n;756;Cotisations;9;9\n"
    )
    return table, partial(app.subsidies.import_expenses, granted(app))


def _headcounts(app: Application) -> Taker:
    prepare(app)
    table = "N° adhérent;Nom;Effectif\n;atelier brume;30\n2;;10 salariés\n;Inconnue;5\n;Nacelle;6\n"
    return table, lambda file: app.dues.note_headcounts(NoteHeadcounts(counts=app.dues.read_answers(file).counts))


TAKERS = {
    secretariat.events.service.lists: _tickets,
    secretariat.subsidies.service.expenses: _expenses,
    secretariat.dues.service.headcounts: _headcounts,
}


def test_whatever_takes_a_table_is_given_damaged_ones() -> None:
    takers = find_importers(open_table, open_file)
    assert takers == {*TAKERS, secretariat.members.transfer.service}  # that one above, in every format


@pytest.mark.parametrize("module", TAKERS)
@reads(secretariat.interchange.tables.parts)
def test_a_damaged_table_is_taken_as_one_action_or_refused(
    app: Application, tmp_path: Path, module: ModuleType
) -> None:
    table, take = TAKERS[module](app)
    file, before = tmp_path / "tableau.csv", tables_of(app.store)

    def read(data: bytes) -> None:
        file.write_bytes(data)
        last = app.history(limit=1)
        take(file)
        if app.history(limit=1) != last:
            app.undo()

    tried(TAKERS[module].__name__, table.encode(), read)
    assert tables_of(app.store) == before


STATEMENTS = {
    "banque": LISTS_OF_BANKS["Crédit agricole"],
    "cfonb": CFONB,
    "ofx": OFX,
    "camt": camt(),
    "helloasso": HELLOASSO,
    "qif": LISTS_OF_BANKS["QIF"],
}


@pytest.mark.parametrize("kind", STATEMENTS)
@reads(secretariat.interchange.statements.reading.parts)
def test_a_damaged_statement_is_taken_whole_or_refused(app: Application, kind: str) -> None:
    found(app)
    times = itertools.count()

    def read(data: bytes) -> None:
        if next(times) % 5:
            app.bank.import_file(data, adds_account=True, dry_run=True)
        elif added := app.bank.import_file(data, adds_account=True).added_count:
            assert len(app.bank.lines()) == added
            app.undo()
        assert not app.bank.lines()

    tried(kind, STATEMENTS[kind].encode(), read)


@pytest.mark.parametrize("name", ["limesurvey.csv", "zoom-sondage.csv", "loomio.csv", "belenios-resultat.json"])
@reads(secretariat.interchange.votes.parts)
def test_a_damaged_vote_file_is_taken_whole_or_refused(app: Application, clock: FixedClock, name: str) -> None:
    held = online(app, clock)
    ground, times = app.voting.online_ground(held.meeting), itertools.count()
    valid, others = (FILES / name).read_bytes(), (sample("belenios-emargement.txt"), sample("belenios-election.json"))

    def read(data: bytes) -> None:
        files = (*others, read_votes(data))
        if examine(ground, files, Answers()).hitch is None and not next(times) % 40:
            held.take(*files)
            app.undo()

    assert open_votes(valid).rows == read_votes(valid).rows  # read in this process, nothing unforeseen is a refusal
    tried(name, valid, read)


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
@reads(secretariat.documents.pictures.drawn)
def test_a_damaged_picture_is_drawn_or_refused(app: Application, kind: str) -> None:
    found(app)
    made = io.BytesIO()
    Image.effect_noise((90, 60), 50).convert("RGB").save(made, kind)
    tried(kind, made.getvalue(), app.association.set_logo)


@reads(secretariat.documents.merging.rewritten, secretariat.documents.rendering.parts)
def test_a_damaged_pdf_is_drawn_and_goes_behind_letters_or_is_named(tmp_path: Path) -> None:
    canvas = Canvas(made := io.BytesIO(), pageCompression=0, invariant=1)  # damage reaches what the page draws
    canvas.beginForm("head")
    canvas.drawImage(ImageReader(Image.linear_gradient("L").resize((9, 9))), 60, 700, 90, 90)
    canvas.endForm()
    canvas.doForm("head")
    for at in range(9):
        canvas.drawString(60, 60 * at, "Comptes de l’année")
        canvas.circle(300, 60 * at, 20, fill=1)
    canvas.save()
    letters, valid = tmp_path / "letters.pdf", made.getvalue()

    def draw(data: bytes) -> bytes:
        page = rendered(data, 1, (200, 300), Progress())
        assert len(page.pixels) in (0, 4 * page.width * page.height)
        return page.pixels

    def read(data: bytes) -> None:
        draw(data)
        letters.write_bytes(valid)
        put_behind(letters, [(0, 1)], [[("Comptes", data)]])
        draw(letters.read_bytes())

    assert len(set(draw(valid))) > 2
    tried("pdf", valid, read)


MESSAGES = {
    "report": reports.arrived(reports.POSTFIX, "<1@asso.example>"),
    "answer": b"From: =?utf-8?q?L=C3=A9a?= <lea@x.example>\r\nDate: Tue, 1 Jun 2027 10:00:00 +0200\r\n"
    b"Subject: =?utf-8?q?Ne_plus_recevoir_la_lettre?=\r\n\r\nMerci.\r\n",
}


@pytest.mark.parametrize("kind", MESSAGES)
@reads(secretariat.interchange.reports.heads, secretariat.interchange.reports.failure)
def test_a_damaged_message_is_read_or_left_alone(app: Application, kind: str) -> None:
    found(app)

    def read(data: bytes) -> None:
        with suppress(UnknownReader):
            assert app.outbox.take_report(data) is None
            assert app.newsletter.take_answer(data) is None

    tried(kind, MESSAGES[kind], read)


@reads(secretariat.interchange.announcements.read)
def test_a_damaged_page_gives_words_or_none(monkeypatch: pytest.MonkeyPatch) -> None:
    def read(data: bytes) -> None:
        monkeypatch.setattr(announcements, "urlopen", lambda *_, **__: addinfourl(io.BytesIO(data), Message(), ""))
        "".join(announcements.page_behind("marches.example")).encode()

    tried("page", HTML.encode(), read)


def _word() -> bytes:
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", '<w:p><w:t>Bail d&#8217;été</w:t></w:p><w:br w:type="page"/>Fin')
    return made.getvalue()


def _paper() -> bytes:
    return statutes_pdf((FINGERPRINT,))


def _saved_email() -> bytes:
    message = EmailMessage()
    message["From"], message["Subject"] = "Léa Roux <lea@x.example>", "Procès-verbal"
    message["Date"] = "Fri, 28 May 2027 09:40:00 +0200"
    message.set_content(f"<p>Voilà&#160;: {FINGERPRINT}</p>", subtype="html", charset="iso-8859-1")
    message.add_attachment(_word(), "application", "octet-stream", filename="bail d’été.docx")
    message.set_boundary("partie")
    return message.as_bytes()


FINGERPRINT = f"SHA-256 {'0123456789abcdef' * 4}"
STAMP = Path(__file__).parents[1] / "interchange" / "stamp.tsr"  # by « openssl ts », with a key that was thrown away
PAPERS = {"pdf": _paper, "eml": _saved_email, "tsr": STAMP.read_bytes}
DOCUMENTS = {"pdf": _paper, "docx": _word, "xlsx": LISTS["xlsx"], "txt": LISTS["csv"], "eml": _saved_email}


@reads(secretariat.documents.merging.texts)
def test_damaged_statutes_are_kept_or_refused(app: Application) -> None:
    found(app)
    tried("statutes", statutes_pdf(), lambda data: app.statutes.attach(data, "statuts.pdf", date(2026, 1, 1)))


@reads(secretariat.interchange.emails.parts)
def test_a_damaged_email_is_kept_with_its_record_or_refused(app: Application, tmp_path: Path) -> None:
    member, file = prepare(app)["Caillou"], tmp_path / "message.eml"

    def read(data: bytes) -> None:
        file.write_bytes(data)
        (kept,) = app.notes.keep_files(member, [file])
        assert app.notes.file_content(kept) == data
        app.undo()

    tried("saved e-mail", _saved_email(), read)


@pytest.mark.parametrize("kind", PAPERS)
@reads(secretariat.interchange.paper_texts.parts)
def test_a_damaged_paper_is_compared_with_the_register_or_refused(app: Application, tmp_path: Path, kind: str) -> None:
    found(app)
    file = tmp_path / f"papier.{kind}"

    def read(data: bytes) -> None:
        file.write_bytes(data)
        assert app.register.compare([file]).testimonies

    tried(f"witness {kind}", PAPERS[kind](), read)


@pytest.mark.parametrize("kind", DOCUMENTS)
@reads(secretariat.interchange.paper_texts.document, secretariat.interchange.paper_texts.unpacked)
def test_a_damaged_document_gives_words_or_none(kind: str) -> None:
    waiting: list[bytes] = []
    pages = open_documents(iter(waiting.pop, None))  # one after the other, as the search reads them

    def read(data: bytes) -> None:
        waiting.append(data)
        "".join((*next(pages), all_words(data))).encode()

    tried(f"document {kind}", DOCUMENTS[kind](), read)
