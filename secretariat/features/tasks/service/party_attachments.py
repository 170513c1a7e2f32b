"""Attach files and saved e-mails to a party."""

from __future__ import annotations

from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.attachments import (
    check_attachment_file_size,
    load_attachment_content,
    read_attachment_file,
    store_attachment,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.members.models import Party
from secretariat.features.members.queries import load_contacts
from secretariat.features.tasks.models import Note, PartyFile
from secretariat.features.tasks.rules import MAX_NOTE_LENGTH, NoteKind
from secretariat.features.tasks.task_mutations import load_writable_party

if TYPE_CHECKING:
    from secretariat.formats.eml_reader import ParsedEmail

MAX_FILES_AT_ONCE = 30
_FIRST_YEAR = 1990  # an e-mail dated before this year is treated as undated


class FileAlreadyAttachedError(UserError):
    """Raised when the party already has a file with the same content."""


class PartyFileActions(BaseService):
    """Attach, read and remove the files of parties."""

    def attach_files(self, party_id: int, paths: Sequence[Path], progress: Progress | None = None) -> list[int]:
        """Attach files to a party atomically, skipping duplicates, and return the new ids.

        A saved e-mail (.eml) also becomes a note, with its attachments as files. Sizes are checked before anything is
        read, and reading can be cancelled through ``progress``.
        Raises ``FileAlreadyAttachedError`` if no file is new, ``ArchivedPartyError``, ``UserError`` for too many or too
        large files, and ``InfrastructureError`` for an unreadable file.
        """
        from secretariat.formats.eml_reader import read_email

        if len(paths) > MAX_FILES_AT_ONCE:
            raise UserError(
                N_("These are {count} files: drop {most} at a time at most."), count=len(paths), most=MAX_FILES_AT_ONCE
            )
        for path in paths:
            check_attachment_file_size(path)
        files_by_digest = {}
        for path in paths:
            content = read_attachment_file(path, progress)
            is_email = path.suffix.casefold() == ".eml"
            email = read_email(content, longest=MAX_NOTE_LENGTH, progress=progress) if is_email else None
            files_by_digest[sha256(content).hexdigest()] = path.name, content, email
        with self._store.write("") as unit:
            party = load_writable_party(unit, party_id)
            existing_digests = set(unit.session.scalars(select(PartyFile.digest).where(PartyFile.party_id == party.id)))
            new = [file for digest, file in files_by_digest.items() if digest not in existing_digests]
            if paths and not new:
                raise FileAlreadyAttachedError(
                    N_("“{file}” is kept with {name} already."), file=paths[0].name, name=party.name
                )
            ids = []
            for name, content, email in new:
                note_id = None if email is None else self._add_email_note(unit, party, email)
                ids.append(_add_party_file(unit, party, note_id, name, content))
                for attachment in email.files if email else ():
                    _add_party_file(unit, party, note_id, *attachment)
            if len(new) == 1:
                unit.label(N_("“{file}” kept with {name}"), file=new[0][0], name=party.name)
            else:
                unit.label(N_("{count} files kept with {name}"), count=len(new), name=party.name)
            return ids

    def _add_email_note(self, unit: WriteUnit, party: Party, email: ParsedEmail) -> int:
        """Add a note dated when the e-mail was sent, and return its id.

        A sender who is not a contact of the party is named above the text.
        """
        party_contacts = load_contacts(unit.session, self._today(unit), organisation_ids=[party.id])
        address = email.address.casefold()
        person_id = next(
            (contact.person_id for contact in party_contacts if address and contact.email.casefold() == address), None
        )
        sender = f"{email.sender} <{email.address}>" if email.sender else email.address
        text = email.text if person_id else "\n\n".join((_("Written by {sender}", sender=sender), email.text))
        sent_at = min(email.at, unit.now) if email.at and email.at.year >= _FIRST_YEAR else unit.now
        return unit.add(
            Note(
                party_id=party.id,
                person_id=person_id,
                kind=NoteKind.EMAIL,
                at=sent_at,
                author=unit.actor,
                subject=email.subject,
                text=text,
            )
        ).id

    def file_content(self, file_id: int) -> bytes:
        """Return the content of an attached file. Raises ``UserError`` if it does not exist."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(PartyFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Detach a file from its party; the content stays in the database for undo."""
        with self._store.write("") as unit:
            file = unit.get(PartyFile, file_id)
            unit.label(N_("“{file}” taken off the record"), file=file.name)
            unit.delete(file)


def _add_party_file(unit: WriteUnit, party: Party, note_id: int | None, name: str, content: bytes) -> int:
    from mimetypes import guess_type

    digest = store_attachment(
        unit.session, content, file_name=name, media_type=guess_type(name)[0] or "application/octet-stream"
    )
    return unit.add(
        PartyFile(party_id=party.id, note_id=note_id, digest=digest, name=name, added_at=unit.now, author=unit.actor)
    ).id
