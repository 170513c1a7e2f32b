"""Provide the service that edits press contacts, releases and coverage."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_phone
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_association_detail, load_time_zone
from secretariat.features.mail.models import Mailing
from secretariat.features.press import queries
from secretariat.features.press.models import PressContact, PressCoverage, PressRelease
from secretariat.features.press.records import (
    PressContactRow,
    ReleaseRow,
    SavePressContact,
    SavePressCoverage,
    SavePressRelease,
    article_key,
)

_FUTURE_DATE_MESSAGE = N_("This date is in the future. Enter today or an earlier date.")


class PressService(BaseService):
    """Manage press contacts, press releases and press mentions."""

    coverage = query_method(queries.load_coverage)

    def contacts(self) -> tuple[PressContactRow, ...]:
        """Return all press contacts, sorted by medium and name."""
        with self._store.read() as unit:
            return queries.load_press_contacts(unit.session, self._today(unit))

    def releases(self) -> tuple[ReleaseRow, ...]:
        """Return the press releases, newest first."""
        with self._store.read() as unit:
            return queries.load_releases(unit.session, self._store.clock.now())

    def save_contact(self, command: SavePressContact) -> int:
        """Add or update a press contact and return its id.

        Raises ``ValidationError``, ``NotFoundError`` or ``StaleRecordError``.
        """
        with self._store.write() as unit:
            today = self._today(unit)
            for other in queries.load_press_contacts(unit.session, today):
                if command.email and other.id != command.id and other.email.casefold() == command.email.casefold():
                    message = N_("This address already belongs to {name}. Edit that contact instead.")
                    raise ValidationError({"email": UserError(message, name=other.display_name)})
            if command.heard_on is not None and command.heard_on > today:
                raise ValidationError({"heard_on": UserError(_FUTURE_DATE_MESSAGE)})
            try:
                phone = command.phone and check_phone(
                    command.phone, load_association_detail(unit.session).territory.value
                )
            except UserError as error:
                raise ValidationError({"phone": error}) from error
            existing = None if command.id is None else unit.get(PressContact, command.id)
            unit.label(N_("Press contact recorded: {name}"), name=command.name or command.medium)
            return unit.save(
                PressContact,
                command.id,
                command,
                phone=phone,
                heard_on=command.heard_on or (existing.heard_on if existing else today),
                refused_on=((existing and existing.refused_on) or today) if command.refuses else None,
            ).id

    def remove_contact(self, contact_id: int) -> None:
        """Delete a press contact; its messages stay in the outbox. Raises ``NotFoundError``."""
        with self._store.write() as unit:
            contact = unit.get(PressContact, contact_id)
            unit.label(N_("Press contact deleted: {name}"), name=contact.name or contact.medium)
            unit.delete(contact)

    def save_release(self, command: SavePressRelease) -> int:
        """Add or update a press release and return its id. Messages already sent do not change.

        Raises ``NotFoundError`` or ``StaleRecordError``.
        """
        with self._store.write(N_("Press release recorded")) as unit:
            embargo_at = None
            if command.embargo_on is not None and command.embargo_time is not None:
                embargo_at = datetime.combine(
                    command.embargo_on, command.embargo_time, ZoneInfo(load_time_zone(unit.session))
                )
            return unit.save(PressRelease, command.id, command, embargo_at=embargo_at).id

    def remove_release(self, release_id: int) -> None:
        """Delete a press release, keeping its press mentions.

        Raises ``UserError`` if it was ever queued for sending, or ``NotFoundError``.
        """
        with self._store.write(N_("Press release deleted")) as unit:
            release = unit.get(PressRelease, release_id)
            sent = select(Mailing.id).where(
                Mailing.about_table == PressRelease.__tablename__, Mailing.about_id == release_id
            )
            if unit.session.scalar(sent.limit(1)):
                raise UserError(N_("This release has been sent or queued and cannot be deleted."))
            for article in unit.session.scalars(
                select(PressCoverage).where(PressCoverage.release_id == release_id)
            ).all():
                article.release_id = None
            unit.session.flush()
            unit.delete(release)

    def save_coverage(self, command: SavePressCoverage) -> int:
        """Add or update a press mention and return its id. Raises ``ValidationError`` for a duplicate."""
        with self._store.write(N_("Press mention recorded")) as unit:
            if command.published_on > self._today(unit):
                raise ValidationError({"published_on": UserError(_FUTURE_DATE_MESSAGE)})
            if command.release_id is not None:
                unit.get(PressRelease, command.release_id)
            key = article_key(command.link, command.medium, command.title, command.published_on)
            for other in queries.load_coverage(unit.session):
                if (
                    other.id != command.id
                    and article_key(other.link, other.medium, other.title, other.published_on) == key
                ):
                    error = UserError(
                        N_("This article is already recorded: “{title}”, {medium}, {date}."),
                        title=other.title,
                        medium=other.medium,
                        date=format_date(other.published_on),
                    )
                    raise ValidationError({"link" if command.link else "title": error})
            return unit.save(PressCoverage, command.id, command).id

    def remove_coverage(self, coverage_id: int) -> None:
        """Delete a press mention. Raises ``NotFoundError``."""
        with self._store.write(N_("Press mention deleted")) as unit:
            unit.delete(unit.get(PressCoverage, coverage_id))
