"""Contacts, releases and coverage: one method per action."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import association_sheet, time_zone
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_phone
from secretariat.mailing.records import Mailing
from secretariat.press import reads
from secretariat.press.commands import SaveCoverage, SavePressContact, SaveRelease
from secretariat.press.records import Coverage, PressContact, Release
from secretariat.press.rows import PressContactRow, ReleaseRow
from secretariat.press.rules import article_key

_TO_COME = N_("This day is still to come: record what has happened.")


class PressService(Actions):
    """Keeps who is told the news, what they were told, and what they published."""

    coverage = reading(reads.coverage)

    def contacts(self) -> tuple[PressContactRow, ...]:
        """Everybody, by medium and name."""
        with self._store.read() as unit:
            return reads.contacts(unit.session, self._today(unit))

    def releases(self) -> tuple[ReleaseRow, ...]:
        """The latest first."""
        with self._store.read() as unit:
            return reads.releases(unit.session, self._store.clock.now())

    def save_contact(self, command: SavePressContact) -> int:
        """Add or change a contact; its id. Raises ``Invalid``, ``NotFound``, ``StaleRecord``."""
        with self._store.write("") as unit:
            today = self._today(unit)
            for other in reads.contacts(unit.session, today):
                if command.email and other.id != command.id and other.email.casefold() == command.email.casefold():
                    said = N_("This address is that of {name} already: change that contact instead.")
                    raise Invalid({"email": Refusal(said, name=other.called)})
            if command.heard_on is not None and command.heard_on > today:
                raise Invalid({"heard_on": Refusal(_TO_COME)})
            try:
                phone = command.phone and check_phone(command.phone, association_sheet(unit.session).territory.value)
            except Refusal as refusal:
                raise Invalid({"phone": refusal}) from refusal
            kept = None if command.id is None else unit.get(PressContact, command.id)
            unit.label(N_("Press contact recorded: {name}"), name=command.name or command.medium)
            return unit.save(
                PressContact,
                command.id,
                command,
                phone=phone,
                heard_on=command.heard_on or (kept.heard_on if kept else today),
                refused_on=((kept and kept.refused_on) or today) if command.refuses else None,
            ).id

    def remove_contact(self, contact_id: int) -> None:
        """Remove a contact; what he was sent stays in the outbox. Raises ``NotFound``."""
        with self._store.write("") as unit:
            contact = unit.get(PressContact, contact_id)
            unit.label(N_("Press contact deleted: {name}"), name=contact.name or contact.medium)
            unit.delete(contact)

    def save_release(self, command: SaveRelease) -> int:
        """Add or change a release; its id. What was sent keeps its copy. Raises ``NotFound``, ``StaleRecord``."""
        with self._store.write(N_("Press release recorded")) as unit:
            at = None
            if command.embargo_on is not None and command.embargo_time is not None:
                at = datetime.combine(command.embargo_on, command.embargo_time, ZoneInfo(time_zone(unit.session)))
            return unit.save(Release, command.id, command, embargo_at=at).id

    def remove_release(self, release_id: int) -> None:
        """Remove a release that was never sent; articles about it stay. Raises ``Refusal``, ``NotFound``."""
        with self._store.write(N_("Press release deleted")) as unit:
            release = unit.get(Release, release_id)
            sent = select(Mailing.id).where(
                Mailing.about_table == Release.__tablename__, Mailing.about_id == release_id
            )
            if unit.session.scalar(sent.limit(1)):
                raise Refusal(N_("This release was given to the outbox: it stays, as all that was sent."))
            for article in unit.session.scalars(select(Coverage).where(Coverage.release_id == release_id)).all():
                article.release_id = None
            unit.session.flush()
            unit.delete(release)

    def save_coverage(self, command: SaveCoverage) -> int:
        """Note an article or change its note; its id. Raises ``Invalid`` for one that is noted already."""
        with self._store.write(N_("Press mention recorded")) as unit:
            if command.published_on > self._today(unit):
                raise Invalid({"published_on": Refusal(_TO_COME)})
            if command.release_id is not None:
                unit.get(Release, command.release_id)
            key = article_key(command.link, command.medium, command.title, command.published_on)
            for other in reads.coverage(unit.session):
                if (
                    other.id != command.id
                    and article_key(other.link, other.medium, other.title, other.published_on) == key
                ):
                    said = Refusal(
                        N_("This article is noted already: “{title}”, {medium}, {date}."),
                        title=other.title,
                        medium=other.medium,
                        date=date_text(other.published_on),
                    )
                    raise Invalid({"link" if command.link else "title": said})
            return unit.save(Coverage, command.id, command).id

    def remove_coverage(self, coverage_id: int) -> None:
        """Remove the note of an article. Raises ``NotFound``."""
        with self._store.write(N_("Press mention deleted")) as unit:
            unit.delete(unit.get(Coverage, coverage_id))
