"""Answer an access request: export a person's data and files, and find the address to send them to (GDPR-3)."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import write_atomically
from secretariat.core.untrusted_files import mark_as_downloaded
from secretariat.db.attachments import attachment
from secretariat.features.association.queries import load_stationery
from secretariat.features.kept_items.models import KeptItem
from secretariat.features.mail.addressees import build_guest_recipient
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import AddressBook
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.privacy.documents import build_dossier_json, build_personal_data_pdf
from secretariat.features.privacy.dossier import load_dossier
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.selected_subjects import load_selected_subjects
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.tasks.models import PartyFile
from secretariat.pdf.atomic_file_output import PdfWriteError


def has_attached_files(session: Session, subjects: Collection[DataSubjectRow]) -> bool:
    """Return whether a file is attached to the record of any of these people."""
    party_ids = {party_id for subject in subjects for party_id in subject.party_ids}
    has_own_file = not party_ids.isdisjoint(session.scalars(select(PartyFile.party_id)))
    return has_own_file or bool(_list_kept_files(session, subjects))


def load_subject_files(session: Session, person: DataSubjectRow) -> tuple[MailAttachment, ...]:
    """Load the files attached to a person's records, with their content."""
    query = select(PartyFile.name, attachment.c.content, attachment.c.media_type).order_by(PartyFile.id)
    query = query.join(attachment, attachment.c.digest == PartyFile.digest)
    kept = select(KeptItem.file_name, attachment.c.content, attachment.c.media_type).order_by(KeptItem.id)
    kept = kept.join(attachment, attachment.c.digest == KeptItem.digest)
    rows = [
        *session.execute(query.where(PartyFile.party_id.in_(person.party_ids))),
        *session.execute(kept.where(KeptItem.id.in_(_list_kept_files(session, [person])))),
    ]
    return tuple(MailAttachment(name=name, content=bytes(content), media_type=kind) for name, content, kind in rows)


def _list_kept_files(session: Session, subjects: Collection[DataSubjectRow]) -> list[int]:
    """List the ids of the people's items from an earlier version that have a file."""
    party_ids = {party_id for subject in subjects for party_id in subject.party_ids}
    other_rows = {row for subject in subjects for row in subject.other_rows}
    return [
        item.id
        for item in session.scalars(select(KeptItem).where(KeptItem.digest.is_not(None)))
        if {item.party_id, item.person_id} & party_ids or (KeptItem.__tablename__, item.id) in other_rows
    ]


def export_dossier(session: Session, person_id: int, target: Path, today: date, actor: str) -> None:
    """Write all data held on a person as JSON if ``target`` ends in ``.json``, else as a PDF.

    Raises ``PdfWriteError`` if the file cannot be written.
    """
    build_file = build_dossier_json if target.suffix.lower() == ".json" else build_personal_data_pdf
    (person,) = load_selected_subjects(session, [person_id], today)
    export = build_file(load_dossier(session, person, today), load_stationery(session, today, actor))

    with write_atomically(target, kind=PdfWriteError) as file:
        file.write_bytes(export.content)
    mark_as_downloaded(target)  # it holds the person's attachments


def build_subject_recipient(session: Session, person: DataSubjectRow, on: date) -> MemberAddressee:
    """Build the mail recipient for a non-member: the request's address, else own, else work.

    The address of a former job is never used, because others now read that mailbox.
    """
    request_emails = select(DataRequest.email).where(
        DataRequest.party_id == person.id, DataRequest.answered_on.is_(None)
    )
    own_email = "" if person.has_left_email else person.email
    email = next(filter(None, session.scalars(request_emails.order_by(DataRequest.id.desc()))), own_email)

    if not person.has_record:
        return build_guest_recipient(person.id, person.name, email, is_person=True)
    party = session.get_one(Party, person.id)
    book = AddressBook(session, on, [person.id])
    return book.find_reader(party, number=person.number, given_email=email, is_email_final=True)
