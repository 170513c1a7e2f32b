"""Answer an access request: resolve the person, build the export and find the address."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date
from functools import partial
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.postal_addresses import get_address_country
from secretariat.db.attachments import attachment
from secretariat.features.association.queries import load_association_detail, load_stationery
from secretariat.features.events.queries.letter_recipients import build_guest_recipient
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.members.importing.existing_member_values import format_field_value
from secretariat.features.members.importing.importable_fields import BY_KEY
from secretariat.features.members.models import Party
from secretariat.features.members.queries import resolve_merged_party_id
from secretariat.features.members.queries.addressees import build_addressee
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.personal_data_export_files import build_dossier_json, build_dossier_pdf
from secretariat.features.privacy.queries.data_subjects import load_data_subjects, load_organisation_subject
from secretariat.features.privacy.queries.subject_access_export import build_dossier
from secretariat.features.privacy.rows import DataSubjectRow, PersonalDataDossier
from secretariat.features.tasks.models import PartyFile
from secretariat.pdf.atomic_file_output import PdfWriteError


def load_subjects_by_id(session: Session, person_ids: Collection[int], today: date) -> dict[int, DataSubjectRow]:
    """Map ids to people or organisations, following merges. Raises ``NotFoundError``."""
    all_subjects, subjects = {subject.id: subject for subject in load_data_subjects(session, today)}, {}
    for requested_id in person_ids:
        key = resolve_merged_party_id(session, requested_id) if requested_id > 0 else requested_id
        if (person := all_subjects.get(key) or load_organisation_subject(session, key)) is None:
            raise NotFoundError(N_("This person is no longer in the file."))
        subjects[requested_id] = person
    return subjects


def load_selected_subjects(session: Session, person_ids: Collection[int], today: date) -> list[DataSubjectRow]:
    """Load the distinct people with these ids. Raises ``UserError`` if no id is given."""
    if not person_ids:
        raise UserError(N_("Choose at least one person."))
    return list({subject.id: subject for subject in load_subjects_by_id(session, person_ids, today).values()}.values())


def load_dossier(session: Session, person: DataSubjectRow, today: date) -> PersonalDataDossier:
    """Load all data held on a person, labelling and formatting fields as member exports do."""
    facts = {name: (field.label, partial(format_field_value, name)) for name, field in BY_KEY.items()}
    return build_dossier(session, person, today, facts | {Party.name.key: (_("Name"), str)})


def has_attached_files(session: Session, subjects: Iterable[DataSubjectRow]) -> bool:
    """Return whether a file is attached to the record of any of these people."""
    return not {id_ for subject in subjects for id_ in subject.party_ids}.isdisjoint(
        session.scalars(select(PartyFile.party_id))
    )


def load_subject_files(session: Session, person: DataSubjectRow) -> tuple[MailAttachment, ...]:
    """Load the files attached to a person's records, with their content."""
    query = select(PartyFile.name, attachment.c.content, attachment.c.media_type).order_by(PartyFile.id)
    query = query.join(attachment, attachment.c.digest == PartyFile.digest)
    rows = session.execute(query.where(PartyFile.party_id.in_(person.party_ids)))
    return tuple(MailAttachment(name=name, content=bytes(content), media_type=kind) for name, content, kind in rows)


def export_dossier(session: Session, person_id: int, target: Path, today: date, actor: str) -> None:
    """Write all data held on a person as JSON if ``target`` ends in ``.json``, else as a PDF."""
    build_file = build_dossier_json if target.suffix.lower() == ".json" else build_dossier_pdf
    (person,) = load_selected_subjects(session, [person_id], today)
    export = build_file(load_dossier(session, person, today), load_stationery(session, today, actor))
    with write_atomically(target, kind=PdfWriteError) as file:
        file.write_bytes(export.content)


def build_subject_recipient(session: Session, person: DataSubjectRow) -> MemberAddressee:
    """Build the mail recipient for a non-member: the request's address, else own, else work.

    The address of a former job is never used, because others now read that mailbox.
    """
    request_emails = select(DataRequest.email).where(
        DataRequest.party_id == person.id, DataRequest.answered_on.is_(None)
    )
    own_email = "" if person.has_left_email else person.email
    email = next(filter(None, session.scalars(request_emails.order_by(DataRequest.id.desc()))), own_email)
    if person.id < 0:
        return build_guest_recipient(person.id, person.name, email)
    home = get_address_country(load_association_detail(session).address)
    recipient = build_addressee(
        session.get_one(Party, person.id), number="", email=email, people=(), postal=None, home=home
    )
    return replace(recipient, number=person.number)
