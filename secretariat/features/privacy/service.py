"""Provide the service for personal data exports, retention, erasure and requests."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from operator import attrgetter
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.server_limits import allow_long_work
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.rules.members import Purpose
from secretariat.features.privacy.commands import SaveDataRequest, SaveRetentionYears
from secretariat.features.privacy.models import DataRequest, Retention, RetentionExtension
from secretariat.features.privacy.queries.data_requests import load_data_requests, load_retention_years
from secretariat.features.privacy.rows import (
    DataSubjectRow,
    ErasurePlan,
    ErasureResult,
    PersonalDataDossier,
    is_party_id,
)
from secretariat.features.privacy.rules.data_rights import DataSubjectRight, years_after


class PrivacyService(BaseService):
    """Manage personal data; people are identified by the ``id`` of their ``DataSubjectRow``.

    Code that the dashboard does not need is imported lazily.
    """

    requests = query_method(load_data_requests)
    retention_years = query_method(load_retention_years)

    def people(self) -> tuple[DataSubjectRow, ...]:
        """Return every person in the database by name: members, contacts, guests, deleted records."""
        from secretariat.features.privacy.queries.data_subjects import load_data_subjects

        with self._store.read() as unit:
            return load_data_subjects(unit.session, self._today(unit))

    def expired_people(self, by: date | None = None) -> tuple[DataSubjectRow, ...]:
        """Return the people whose retention ends before ``by`` (default today), earliest first."""
        with self._store.read() as unit:
            day = by or self._today(unit)

        expired = [person for person in self.people() if person.is_expired(day)]
        return tuple(sorted(expired, key=attrgetter("until")))

    def dossier(self, person_id: int) -> PersonalDataDossier:
        """Return all data held on a person or organisation. Raises ``NotFoundError`` if the id is unknown."""
        from secretariat.features.privacy.dossier import load_dossier
        from secretariat.features.privacy.queries.selected_subjects import load_selected_subjects

        with self._store.read() as unit:
            today = self._today(unit)
            (person,) = load_selected_subjects(unit.session, [person_id], today)
            return load_dossier(unit.session, person, today)

    @document_language()
    def write_dossier(self, person_id: int, target: Path) -> None:
        """Write all data held on a person as a PDF, or as JSON if the name ends in ``.json``.

        Raises ``NotFoundError`` if the id is unknown, and ``PdfWriteError`` if the file cannot be written.
        """
        from secretariat.features.privacy.access_request import export_dossier

        with self._store.read() as unit:
            export_dossier(unit.session, person_id, target, self._today(unit), self._store.person)

    def plan_erasure(self, person_ids: Collection[int], progress: Progress | None = None) -> ErasurePlan:
        """Preview what ``anonymise`` would erase and keep, or what blocks it.

        Raises ``UserError`` if no id is given, and ``NotFoundError`` if one is unknown.
        """
        from secretariat.features.privacy.erasure import preview_erasure

        with self._store.read() as unit:
            return preview_erasure(unit.session, person_ids, self._today(unit), progress or Progress())

    def anonymise(
        self,
        person_ids: Collection[int],
        *,
        with_documents: bool = False,
        with_firm_details: bool = False,
        progress: Progress | None = None,
    ) -> ErasureResult:
        """Erase these people irreversibly and atomically from tables, files and history (GDPR-5).

        Other parties' documents that name them are deleted only ``with_documents``, and the plan's ``firm_details``
        only ``with_firm_details``.

        Raises ``UserError`` if no id is given, ``NotFoundError`` if one is unknown, and ``ErasureBlockedError`` if the
        plan has an obstacle.
        """
        from secretariat.features.privacy.erasure import anonymise

        with self._store.write() as unit:
            allow_long_work(unit.session.connection())  # every document is read
            names, traces = anonymise(
                unit,
                person_ids,
                self._today(unit),
                with_documents,
                progress or Progress(),
                with_firm_details=with_firm_details,
            )
        return ErasureResult(names=names, traces=traces, is_wiped=self.wipe())

    def wipe(self) -> bool:
        """Wipe erased data from the database's free space; return False if it must be retried."""
        from secretariat.db.secure_erase import wipe_file, wipe_server
        from secretariat.db.sharing.seen_actions import rewrite_action_details

        self._store.check_permission(Permission.COMMON)
        file = self._store.file
        if file is None:
            return wipe_server(self._store.engine)
        rewrite_action_details(file, is_erasing=True)
        return wipe_file(file)

    def extend_retention(self, person_ids: Collection[int], reason: str = "") -> None:
        """Keep these people's data for one year from today.

        Raises ``UserError`` if no id is given, and ``NotFoundError`` if one is unknown.
        """
        from secretariat.features.privacy.queries.selected_subjects import load_selected_subjects

        with self._store.write() as unit:
            today = self._today(unit)
            subjects = load_selected_subjects(unit.session, person_ids, today)
            until = years_after(today, 1)

            if len(subjects) == 1:
                unit.label(N_("{name} kept until {date}"), name=subjects[0].name, date=format_date(until))
            else:
                unit.label(N_("{count} people kept until {date}"), count=len(subjects), date=format_date(until))

            for person in subjects:
                extension = RetentionExtension(until=until, reason=collapse_spaces(reason))
                if person.has_record:
                    extension.party_id = person.id
                else:
                    extension.name = person.name
                    extension.email = person.email
                unit.add(extension)

    def save_retention_years(self, command: SaveRetentionYears) -> None:
        """Save the retention period of each category of people."""
        with self._store.write(N_("Retention periods changed")) as unit:
            saved_years = load_retention_years(unit.session)
            check_value_unchanged(command.over, saved_years)

            rows = {row.relationship: row for row in unit.session.scalars(select(Retention))}
            for category, years in command.years.items():
                if years is not None and years != saved_years[category]:
                    row = rows.get(category) or Retention(relationship=category)
                    row.years = years
                    unit.add(row)

    def save_request(self, command: SaveDataRequest) -> int:
        """Add or update a GDPR request and return its id. A new objection unsubscribes the person.

        Raises ``ValidationError`` for a future date, and ``StaleRecordError`` if the request was changed meanwhile.
        """
        message = N_("Request of {name} changed") if command.id else N_("Request of {name} noted")
        with self._store.write(message, name=command.name) as unit:
            today = self._today(unit)
            future_error = UserError(N_("This date is in the future."))
            days = {"received_on": command.received_on, "answered_on": command.answered_on}
            errors = {field: future_error for field, day in days.items() if day is not None and day > today}
            if errors:
                raise ValidationError(errors)

            party_id = command.person_id if is_party_id(command.person_id) else None
            was_objection = (
                command.id is not None and unit.load(DataRequest, command.id).kind is DataSubjectRight.OBJECTION
            )
            is_objection = command.kind is DataSubjectRight.OBJECTION
            if is_objection and not was_objection:
                _unsubscribe(unit, party_id, command)
            elif was_objection and not is_objection:
                _notify_if_still_unsubscribed(unit, party_id, command.name)
            return unit.save(DataRequest, command.id, command, party_id=party_id, skipped=("person_id",)).id

    def remove_request(self, request_id: int) -> None:
        """Delete a GDPR request entered by mistake."""
        with self._store.write() as unit:
            row = unit.load(DataRequest, request_id)
            unit.label(N_("Request of {name} removed"), name=row.name)
            if row.kind is DataSubjectRight.OBJECTION:
                _notify_if_still_unsubscribed(unit, row.party_id, row.name)
            unit.delete(row)


def _unsubscribe(unit: WriteUnit, party_id: int | None, command: SaveDataRequest) -> None:
    """Record an objection as the refusal that mailings read."""
    if party_id is None:
        unit.notices.append(
            _("{name} has no record. Leave this person out of your e-mails yourself.", name=command.name)
        )
        return

    withdraw_party_consent(unit, party_id, Purpose.NEWSLETTER, command.received_on, "")
    unit.notices.append(
        _("{name} will get no more news or invitations by e-mail, but still convocations and dues.", name=command.name)
    )


def _notify_if_still_unsubscribed(unit: WriteUnit, party_id: int | None, name: str) -> None:
    if party_id is not None and load_consent_states(unit.session, Purpose.NEWSLETTER).get(party_id) is False:
        unit.notices.append(
            _("{name} stays unsubscribed. To change this, edit the record, under “Consents”.", name=name)
        )
