"""Files and e-mails kept with a record."""

from __future__ import annotations

from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.members.reads import contacts
from secretariat.members.records import Party
from secretariat.notes.changes import open_record
from secretariat.notes.records import Note, PartyFile
from secretariat.notes.rules import LONGEST_NOTE, NoteKind
from secretariat.store.attachments import content_of, keep, read_attached, refuse_large
from secretariat.store.units import WriteUnit

if TYPE_CHECKING:
    from secretariat.interchange.emails import Email

MOST_AT_ONCE = 30
_FIRST_YEAR = 1990  # a message that says it is older has no date


class KeptAlready(Refusal):
    """The record has this very file."""


class FileActions(Actions):
    """Keeps, gives back and removes the files of records."""

    def keep_files(self, party_id: int, paths: Sequence[Path], progress: Progress | None = None) -> list[int]:
        """Keep files with a record, all or none, but those that it has already; their ids. A saved e-mail becomes a
        note, with its attachments as files.

        Raises ``AttachmentTooLarge`` before anything is read, ``KeptAlready``, ``Archived``, ``Refusal``,
        ``EnvironmentFault`` for a file that cannot be read, ``Cancelled``.
        """
        from secretariat.interchange.emails import read_email

        if len(paths) > MOST_AT_ONCE:
            raise Refusal(
                N_("These are {count} files: drop {most} at a time at most."), count=len(paths), most=MOST_AT_ONCE
            )
        for path in paths:
            refuse_large(path)
        read = {}
        for path in paths:
            content = read_attached(path, progress)
            is_email = path.suffix.casefold() == ".eml"
            email = read_email(content, longest=LONGEST_NOTE, progress=progress) if is_email else None
            read[sha256(content).hexdigest()] = path.name, content, email
        with self._store.write("") as unit:
            party = open_record(unit, party_id)
            held = set(unit.session.scalars(select(PartyFile.digest).where(PartyFile.party_id == party.id)))
            new = [each for digest, each in read.items() if digest not in held]
            if paths and not new:
                raise KeptAlready(N_("“{file}” is kept with {name} already."), file=paths[0].name, name=party.name)
            ids = []
            for name, content, email in new:
                note_id = None if email is None else self._note_email(unit, party, email)
                ids.append(_keep(unit, party, note_id, name, content))
                for each in email.files if email else ():
                    _keep(unit, party, note_id, *each)
            if len(new) == 1:
                unit.label(N_("“{file}” kept with {name}"), file=new[0][0], name=party.name)
            else:
                unit.label(N_("{count} files kept with {name}"), count=len(new), name=party.name)
            return ids

    def _note_email(self, unit: WriteUnit, party: Party, email: Email) -> int:
        """Dated when it was sent; who wrote it is a contact, else is named above its text."""
        known = contacts(unit.session, self._today(unit), organisation_ids=[party.id])
        address = email.address.casefold()
        person_id = next((each.person_id for each in known if address and each.email.casefold() == address), None)
        sender = f"{email.sender} <{email.address}>" if email.sender else email.address
        text = email.text if person_id else "\n\n".join((_("Written by {sender}", sender=sender), email.text))
        at = min(email.at, unit.now) if email.at and email.at.year >= _FIRST_YEAR else unit.now
        return unit.add(
            Note(
                party_id=party.id,
                person_id=person_id,
                kind=NoteKind.EMAIL,
                at=at,
                author=unit.actor,
                subject=email.subject,
                text=text,
            )
        ).id

    def file_content(self, file_id: int) -> bytes:
        """The bytes of a file of a record. Raises ``NotFound``."""
        with self._store.read() as unit:
            return content_of(unit.session, unit.get(PartyFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Take a file off its record; its bytes stay, for undoing that. Raises ``NotFound``."""
        with self._store.write("") as unit:
            file = unit.get(PartyFile, file_id)
            unit.label(N_("“{file}” taken off the record"), file=file.name)
            unit.delete(file)


def _keep(unit: WriteUnit, party: Party, note_id: int | None, name: str, content: bytes) -> int:
    from mimetypes import guess_type

    digest = keep(unit.session, content, file_name=name, media_type=guess_type(name)[0] or "application/octet-stream")
    return unit.add(
        PartyFile(party_id=party.id, note_id=note_id, digest=digest, name=name, added_at=unit.now, author=unit.actor)
    ).id
