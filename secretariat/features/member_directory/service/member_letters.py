"""Prepare letters to members. Imported only when a letter is written."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association.queries import load_customised_template_names
from secretariat.features.mail.rows import Enclosure, MailAttachment, build_addressee
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.text.member_templates import (
    CERTIFICATE,
    DATA_ANSWER,
    LETTER,
    TEMPLATES,
    list_custom_templates,
)
from secretariat.features.mail.text.template_engine import with_custom_merge_fields
from secretariat.features.member_directory import queries
from secretariat.features.member_directory.member_letter_content import DATA_JSON_KEY, DATA_PDF_KEY, MemberLetters
from secretariat.features.members.queries.addressees import find_contact_ids_by_name, load_addressees
from secretariat.features.members.queries.custom_fields import load_custom_fields, load_extra_values
from secretariat.features.members.queries.preferred_email_address import LETTER_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules import ContactRoleKind
from secretariat.features.privacy.rows import PersonalDataDossier
from secretariat.features.reports.year_summary import build_year_summary_enclosure


class MemberLettersService(LetterServiceBase):
    """Prepare the letters that can be sent to any member."""

    def build_letters(
        self, party_ids: Collection[int], kind: str = LETTER.name, people: Mapping[int, str] | None = None
    ) -> MemberLetters:
        """Build the letters of a template for these members.

        The answer to a data request may also go to any person of ``app.privacy``.

        Args:
            kind: Name of the template.
            people: By party id, the name of a contact who replaces the usual recipient.
        """
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            kinds = (*TEMPLATES, *list_custom_templates(load_customised_template_names(session)))
            template = next((candidate for candidate in kinds if candidate.name == kind), LETTER)
            template = with_custom_merge_fields(template, tuple(field.name for field in load_custom_fields(session)))
            contact_ids = find_contact_ids_by_name(session, on, people or {})
            recipients = load_addressees(
                session,
                on,
                (ContactRoleKind.COMMUNICATION, *LETTER_RECIPIENT_ROLES),
                party_ids,
                contact_ids=contact_ids,
            )
            since = queries.load_joining_details(session, recipients)
            answer: dict[str, Any] = {}
            if template == DATA_ANSWER:
                recipients, answer = self._prepare_data_answer(session, party_ids, recipients, on)
            frame = self._load_letter_fields(
                unit, template, recipients.values(), attach_letter=template == CERTIFICATE, with_card=True
            )
            frame["enclosures"] += (build_year_summary_enclosure(self._store, recipients),)
            letters = MemberLetters(
                **frame | answer,
                title=_(template.label),
                kinds=kinds,
                since=since,
                extras=load_extra_values(session),
                addressees=tuple(
                    build_addressee(reader)
                    for reader in sorted(recipients.values(), key=lambda reader: reader.sort_key)
                ),
            )
            return letters.with_body(letters.body)

    def _prepare_data_answer(
        self, session: Session, ids: Collection[int], members: Mapping[int, MemberAddressee], on: date
    ) -> tuple[dict[int, MemberAddressee], dict[str, Any]]:
        """Return the recipients of a personal data answer, members or not, and its extra letter arguments."""
        from secretariat.features.privacy.access_request import (
            build_subject_recipient,
            has_attached_files,
            load_dossier,
            load_subject_files,
        )
        from secretariat.features.privacy.queries.data_subjects import load_subjects_by_id

        people = load_subjects_by_id(session, ids, on)

        @cache
        def load_cached_dossier(key: int) -> PersonalDataDossier:
            with self._store.read() as unit:
                return load_dossier(unit.session, people[key], on)

        def load_record_files(key: int) -> tuple[MailAttachment, ...]:
            with self._store.read() as unit:
                return load_subject_files(unit.session, people[key])

        # Unticked by default: a record's documents may mention other people and must be reviewed first.
        documents = Enclosure(
            key="documents", label=_("Documents of the record"), is_selected=False, make=load_record_files
        )
        enclosures = (
            Enclosure(key=DATA_PDF_KEY, label=_("Data that is kept")),
            Enclosure(key=DATA_JSON_KEY, label=_("The same for another program"), is_printed=False),
            *((documents,) if has_attached_files(session, people.values()) else ()),
        )
        recipients = {
            key: members.get(key) or build_subject_recipient(session, person) for key, person in people.items()
        }
        strangers = frozenset(key for key, person in people.items() if key not in members or person.tie)
        return recipients, {"enclosures": enclosures, "dossier": load_cached_dossier, "strangers": strangers}
