"""Provide sample people with personal data in many tables, and search a database for that data."""

from __future__ import annotations

import re
import subprocess
import sys
import zlib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, time
from decimal import Decimal
from io import BytesIO
from itertools import chain
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.text_normalization import normalize
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.attachments import store_attachment
from secretariat.db.model_base import Base
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.models import Event
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import MessageFile
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.commands import AddConsent, AddContact, AddMember, ChangeState, EditMember, NewContact
from secretariat.features.members.rules.members import Channel, ContactRoleKind, PartyKind, Purpose, State
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.tasks.commands import AddNote, SaveTask
from secretariat.features.tasks.models import PartyFile
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import add_invoicing_details, statement
from tests.helpers.services.bank_sample import accept_first_proposals

MEMBER_NAME = "Ysolde Quillévéré"
PERSONAL_VALUES = (
    "Ysolde",
    "Quillévéré",
    "quillevere",
    "Trégarantec",
    "tregarantec",
    "yq@kermesse",
    "ancienne@kermesse",
    "639981234",
    "39 98 12 34",
    "venelle des Korrigans",
    "FR7630006000011234567890189",
    "luthière",
    "1971-04-23",
    "divorce",
    "contrebasse",
    "sans gluten",
)
CONTACT = "Aurèle Vasseneix"
GUEST = "Ombeline Dratzkow"
_RELATION_FILES_SQL = """SELECT relname, pg_read_binary_file(pg_relation_filepath(oid)) FROM pg_class
    WHERE pg_relation_size(oid) > 0 AND (relnamespace::regnamespace::text IN ('public', 'pg_toast')
    OR relname = 'pg_statistic')"""


@dataclass(frozen=True)
class PrivacySample:
    """Hold the ids of the former member, a company, its contact and an event."""

    member: int
    firm: int
    contact: int
    event: int


def add_event(app: Application, day: date, title: str = "Petit-déjeuner") -> int:
    starts_at = datetime.combine(day, time(9), ZoneInfo("Europe/Paris"))
    with app.store.write("An event") as unit:
        return unit.add(
            Event(uid=f"{title}{day}", title=title, starts_at=starts_at, ends_at=starts_at, changed_at=starts_at)
        ).id


def add_person_member(app: Application, first_name: str, last_name: str, **values: object) -> int:
    return app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            first_name=first_name,
            last_name=last_name,
            category_id=dues_sample.SCHOOLS,
            joined_on=date(2015, 3, 1),
            **values,
        )  # type: ignore[arg-type]
    )


def resign_member(app: Application, party_id: int, on: date = date(2027, 5, 20)) -> None:
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=on, reason="Après son divorce"))


def zipped(files: dict[str, str | bytes]) -> bytes:
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def attach_file(app: Application, party_id: int, name: str, content: bytes) -> int:
    with app.store.write("File {name}", name=name) as unit:
        digest = store_attachment(unit.session, content, file_name=name, media_type="text/plain")
        return unit.add(PartyFile(party_id=party_id, digest=digest, name=name, added_at=unit.now)).id


def send_email_to(app: Application, *party_ids: int, body: str = "", kind: str = "letter") -> int:
    """Queue an e-mail with its letter attached, mark it as sent and return the mailing id."""
    letters = app.member_letters.build_letters(party_ids, kind)
    if body:
        letters = letters.with_body(body)
    keys = [enclosure.key for enclosure in letters.enclosures if enclosure.make is None]
    channels = dict.fromkeys(party_ids, (Channel.EMAIL,))
    mailing_id = queue_mailing(app, letters, channels, enclosures=keys, sender="bureau@example.org", held_s=0)

    while (message := app.outbox.claim_next_email("bureau@example.org")) is not None:
        app.outbox.record_outcome(message.number, MessageState.ACCEPTED, f"250 <{message.content.address}> ok")
    app.outbox.finish_delivery_run()
    return int(mailing_id)


def prepare_former_member(app: Application) -> PrivacySample:
    """Create a member with a name change, a bank payment, a registration, notes and mail, who resigned in May."""
    firm = dues_sample.prepare(app)["Brume"]
    add_invoicing_details(app)
    member_id = _add_renamed_member(app)
    version = app.members.member(firm).version
    app.members.edit_member(EditMember(party_id=firm, version=version, email="a@brume.example"))
    app.members.add_consent(
        AddConsent(party_id=member_id, purpose=Purpose.IMAGE, given_on=date(2027, 1, 5), wording="Oui")
    )
    _pay_due_by_transfer(app, member_id)

    event = add_event(app, date(2027, 3, 9))
    app.events.register(RegisterParticipant(event_id=event, person_id=member_id, note="sans gluten"))
    app.events.register(RegisterParticipant(event_id=event, name=GUEST, email="od@ailleurs.example"))

    task = SaveTask(party_id=member_id, text="Rappeler pour le divorce")
    app.tasks.add_note(AddNote(party_id=member_id, text="Parle de son divorce", tasks=(task,)))
    app.tasks.remove_note(app.tasks.add_note(AddNote(party_id=member_id, text="Vend sa contrebasse")))
    app.tasks.add_note(AddNote(party_id=firm, text="Venus par Mme QUILLÉVÉRÉ (06.39.98.12.34), à remercier"))
    attach_file(app, member_id, "attestation.txt", "Certificat de luthière".encode())
    send_email_to(app, member_id, firm, body="{{ salutation }}\n\nBonjour {{ member }}, et bravo à Ysolde Quillévéré.")

    person = NewContact(
        first_name="Aurèle", last_name="Vasseneix", email="av@brume.example", roles=(ContactRoleKind.INVOICING,)
    )
    app.members.add_contact(AddContact(organisation_id=firm, contact=person))
    resign_member(app, member_id)
    return PrivacySample(member_id, firm, find_person(app, CONTACT).id, event)


def _add_renamed_member(app: Application) -> int:
    """Add Ysolde, then change her last name and her e-mail address."""
    member_id = add_person_member(
        app,
        "Ysolde",
        "Trégarantec",
        civility="Mme",
        email="ancienne@kermesse.example",
        mobile="06 39 98 12 34",
        street="7 venelle des Korrigans",
        postcode="63000",
        city="Clermont-Ferrand",
        profession="luthière",
        iban="FR76 3000 6000 0112 3456 7890 189",
        born_on=date(1971, 4, 23),
        notes="Joue de la contrebasse",
    )
    app.members.edit_member(
        EditMember(party_id=member_id, version=1, last_name="Quillévéré", email="yq@kermesse.example")
    )
    return member_id


def _pay_due_by_transfer(app: Application, member_id: int) -> None:
    """Call the dues of 2027, and match the member's due with a bank line that names her."""
    flat_line = ScaleLineRow(
        category_id=dues_sample.SCHOOLS, category="Écoles", from_headcount=0, to_headcount=None, amount=Decimal(45)
    )
    lines = (*dues_sample.build_brackets(), flat_line)
    scale = app.dues.save_scale(SaveScale(name="Barème", effective_on=date(2027, 1, 1), lines=lines))
    app.dues.call_dues(dues_sample.build_dues_call(scale))

    reference = next(due.reference for due in app.dues.campaign_detail().rows if due.party_id == member_id)
    line_id = statement(app, (date(2027, 2, 3), "FRAIS", -3), (date(2027, 2, 4), f"VIR QUILLEVERE {reference}", 45))
    accept_first_proposals(app, next(line for line in app.service(BankService).unmatched_lines() if line.id == line_id))


def find_person(app: Application, name: str) -> DataSubjectRow:
    (person,) = (row for row in app.privacy.people() if row.name == name)
    return person


def iter_stored_values(app: Application) -> Iterator[tuple[str, bytes]]:
    """Yield ``(table name, bytes)`` for every stored value.

    Compressed values are also yielded decompressed, and message attachments reassembled.
    """
    with app.store.read() as unit:
        for table in Base.metadata.tables.values():
            for value in chain.from_iterable(unit.session.execute(select(table))):
                yield table.name, value if isinstance(value, bytes) else str(value).encode()
                if isinstance(value, bytes) and value.startswith(b"z"):  # the mark of a compressed value
                    with suppress(zlib.error):
                        yield table.name, zlib.decompress(value[1:])
        for pieces in unit.session.scalars(select(MessageFile.pieces)):
            yield "sent", assemble_blobs(unit.session, [pieces], {})[0]


def find_values_in(content: bytes, values: tuple[str, ...] = PERSONAL_VALUES) -> set[str]:
    """Return the values that occur in ``content``, ignoring case and accents."""
    text = normalize(content.decode("utf-8", "ignore"))
    return {value for value in values if normalize(value) in text or re.search(value.encode("latin-1"), content)}


def find_values_in_tables(app: Application, values: tuple[str, ...] = PERSONAL_VALUES) -> set[tuple[str, str]]:
    """Return ``(table name, value)`` for each value that is still stored."""
    return {(table, value) for table, content in iter_stored_values(app) for value in find_values_in(content, values)}


def read_database_files(app: Application) -> dict[str, bytes]:
    """Return the raw bytes of the SQLite file and its journal, or of each PostgreSQL relation, by name."""
    if app.store.file is None:
        with app.store.engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
            connection.exec_driver_sql("CHECKPOINT")
            return dict(connection.exec_driver_sql(_RELATION_FILES_SQL).all())
    return {path.name: _read_in_subprocess(path) for path in app.store.file.parent.glob(f"{app.store.file.name}*")}


def _read_in_subprocess(file: Path) -> bytes:
    """Read a file in a subprocess: closing a descriptor here would drop this process's locks.

    See docs/design/storage.md#integrity.
    """
    code = "import sys; sys.stdout.buffer.write(open(sys.argv[1], 'rb').read(0 if sys.argv[1][-4:] == '-shm' else -1))"
    return subprocess.run([sys.executable, "-S", "-c", code, file], capture_output=True, check=True).stdout
