"""A member who left traces everywhere, a contact, a guest; and how a database is searched as an inspector would."""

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
from pathlib import Path
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.application import Application
from secretariat.base.text import fold
from secretariat.dues.commands import SaveScale
from secretariat.dues.rules.scales import ScaleLineRow
from secretariat.events.commands import Register
from secretariat.events.records import Event
from secretariat.mailing.records import MessageFile
from secretariat.mailing.rules import MessageState
from secretariat.members.commands import AddConsent, AddContact, AddMember, ChangeState, EditMember, NewContact
from secretariat.members.rules import Channel, PartyKind, Purpose, Role, State
from secretariat.notes.commands import AddNote, SaveTask
from secretariat.notes.records import PartyFile
from secretariat.privacy.rows import PersonRow
from secretariat.store.attachments import keep
from secretariat.store.base import Base
from secretariat.store.pieces import joined
from tests.services import dues_sample
from tests.services.bank_sample import take
from tests.services.books_sample import registered, statement

HER = "Ysolde Quillévéré"
HER_VALUES = (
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
CONTACT, GUEST = "Aurèle Vasseneix", "Ombeline Dratzkow"


@dataclass(frozen=True)
class Sample:
    """Ids of records."""

    her: int
    firm: int
    contact: int
    event: int


def an_event(app: Application, day: date, title: str = "Petit-déjeuner") -> int:
    at = datetime.combine(day, time(9), ZoneInfo("Europe/Paris"))
    with app.store.write("An event") as unit:
        return unit.add(Event(uid=f"{title}{day}", title=title, starts_at=at, ends_at=at, changed_at=at)).id


def a_person(app: Application, first_name: str, last_name: str, **facts: object) -> int:
    return app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            first_name=first_name,
            last_name=last_name,
            category_id=dues_sample.SCHOOLS,
            joined_on=date(2015, 3, 1),
            **facts,
        )  # type: ignore[arg-type]
    )


def leave(app: Application, party_id: int, on: date = date(2027, 5, 20)) -> None:
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=on, reason="Après son divorce"))


def a_file(app: Application, party_id: int, name: str, content: bytes) -> int:
    with app.store.write("File {name}", name=name) as unit:
        digest = keep(unit.session, content, file_name=name, media_type="text/plain")
        return unit.add(PartyFile(party_id=party_id, digest=digest, name=name, added_at=unit.now)).id


def write_to(app: Application, *party_ids: int, body: str = "", kind: str = "letter") -> int:
    """An e-mail with its letter enclosed, which has left."""
    text = app.member_letters.to(party_ids, kind)
    text = text.with_body(body) if body else text
    keys = [each.key for each in text.enclosures if each.make is None]
    chosen = dict.fromkeys(party_ids, (Channel.EMAIL,))
    mailing_id = app.write_out(text, chosen, enclosures=keys, sender="bureau@example.org", held_s=0)
    while (due := app.outbox.next_message("bureau@example.org")) is not None:
        app.outbox.end(due.number, MessageState.ACCEPTED, f"250 <{due.content.address}> ok")
    app.outbox.tell()
    return int(mailing_id)


def lived(app: Application) -> Sample:
    """She joined under another name, paid through the bank, came, was called and written to, and left in May."""
    firm = dues_sample.prepare(app)["Brume"]
    registered(app)
    her = a_person(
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
    app.members.edit_member(EditMember(party_id=her, version=1, last_name="Quillévéré", email="yq@kermesse.example"))
    version = app.members.member(firm).version
    app.members.edit_member(EditMember(party_id=firm, version=version, email="a@brume.example"))
    app.members.add_consent(AddConsent(party_id=her, purpose=Purpose.IMAGE, given_on=date(2027, 1, 5), wording="Oui"))
    flat = ScaleLineRow(
        category_id=dues_sample.SCHOOLS, category="Écoles", from_headcount=0, to_headcount=None, amount=Decimal(45)
    )
    lines = (*dues_sample.brackets(), flat)
    scale = app.dues.save_scale(SaveScale(name="Barème", effective_on=date(2027, 1, 1), lines=lines))
    app.dues.call_dues(dues_sample.terms(scale))
    reference = next(each.reference for each in app.dues.campaign_sheet().rows if each.party_id == her)
    line_id = statement(app, (date(2027, 2, 3), "FRAIS", -3), (date(2027, 2, 4), f"VIR QUILLEVERE {reference}", 45))
    take(app, next(each for each in app.bank.waiting() if each.id == line_id))
    event = an_event(app, date(2027, 3, 9))
    app.events.register(Register(event_id=event, person_id=her, note="sans gluten"))
    app.events.register(Register(event_id=event, name=GUEST, email="od@ailleurs.example"))
    task = SaveTask(party_id=her, text="Rappeler pour le divorce")
    app.notes.add_note(AddNote(party_id=her, text="Parle de son divorce", tasks=(task,)))
    app.notes.remove_note(app.notes.add_note(AddNote(party_id=her, text="Vend sa contrebasse")))
    app.notes.add_note(AddNote(party_id=firm, text="Venus par Mme QUILLÉVÉRÉ (06.39.98.12.34), à remercier"))
    a_file(app, her, "attestation.txt", "Certificat de luthière".encode())
    write_to(app, her, firm, body="{{ salutation }}\n\nBonjour {{ member }}, et bravo à Ysolde Quillévéré.")
    person = NewContact(first_name="Aurèle", last_name="Vasseneix", email="av@brume.example", roles=(Role.INVOICING,))
    app.members.add_contact(AddContact(organisation_id=firm, contact=person))
    leave(app, her)
    return Sample(her, firm, known(app, CONTACT).id, event)


def known(app: Application, name: str) -> PersonRow:
    (found,) = (each for each in app.privacy.people() if each.name == name)
    return found


def contents(app: Application) -> Iterator[tuple[str, bytes]]:
    """Every value of every table, what is packed unpacked, and every message as its reader got it."""
    with app.store.read() as unit:
        for table in Base.metadata.tables.values():
            for value in (value for row in unit.session.execute(select(table)) for value in row):
                yield table.name, value if isinstance(value, bytes) else str(value).encode()
                if isinstance(value, bytes) and value[:1] == b"z":
                    with suppress(zlib.error):
                        yield table.name, zlib.decompress(value[1:])
        for pieces in unit.session.scalars(select(MessageFile.pieces)):
            yield "sent", joined(unit.session, [pieces], {})[0]


def found_in(content: bytes, values: tuple[str, ...] = HER_VALUES) -> set[str]:
    """In any case, with or without accents."""
    text = fold(content.decode("utf-8", "ignore"))
    return {each for each in values if fold(each) in text or re.search(each.encode("latin-1"), content)}


def left_in_tables(app: Application, values: tuple[str, ...] = HER_VALUES) -> set[tuple[str, str]]:
    return {(table, each) for table, content in contents(app) for each in found_in(content, values)}


def bytes_of(app: Application) -> dict[str, bytes]:
    """The file with its journal, read by another process; of a server, the files of all that its database holds."""
    if app.store.file is None:
        with app.store.engine.connect().execution_options(isolation_level="AUTOCOMMIT") as link:
            link.exec_driver_sql("CHECKPOINT")
            return dict(link.exec_driver_sql(_ON_THE_SERVER).all())
    return {each.name: _read_apart(each) for each in app.store.file.parent.glob(f"{app.store.file.name}*")}


_ON_THE_SERVER = """SELECT relname, pg_read_binary_file(pg_relation_filepath(oid)) FROM pg_class
    WHERE pg_relation_size(oid) > 0 AND (relnamespace::regnamespace::text IN ('public', 'pg_toast')
    OR relname = 'pg_statistic')"""


def _read_apart(file: Path) -> bytes:
    """Closing a descriptor of an open file would take its locks from this process (decision 022)."""
    code = "import sys; sys.stdout.buffer.write(open(sys.argv[1], 'rb').read(0 if sys.argv[1][-4:] == '-shm' else -1))"
    return subprocess.run([sys.executable, "-S", "-c", code, file], capture_output=True, check=True).stdout
