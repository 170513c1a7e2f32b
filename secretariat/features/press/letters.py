"""Produce the default texts, PDF and e-mails of a press release. Imported on first use."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_, Reason, _, document_language
from secretariat.core.locale_formatting import format_date, format_phone
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_association_detail, load_stationery
from secretariat.features.association.rules import Territory
from secretariat.features.mail.correspondence import ObstacleSource
from secretariat.features.mail.queries import load_previous_messages
from secretariat.features.mail.rows import Enclosure, build_addressee, build_guest_recipient, find_already_sent_reason
from secretariat.features.mail.service.common_letter_data import LetterServiceBase, fall_back_on_sending_address
from secretariat.features.press import queries
from secretariat.features.press.documents import (
    RELEASE_PDF_KEY,
    PressReleaseLetters,
    build_release_document,
    write_release,
)
from secretariat.features.press.models import PressRelease
from secretariat.features.press.records import PressContactRow, ReleaseDefaults, ReleaseRow
from secretariat.features.press.report_figures import load_press_release_figures
from secretariat.features.press.text import RELEASE, format_press_figures, format_quote_warning
from secretariat.pdf.atomic_file_output import Target


class PressDocumentsService(LetterServiceBase):
    """Produce press releases."""

    def build_release_defaults(self) -> ReleaseDefaults:
        """Build the initial texts of a new press release.

        The body uses today's figures; « À propos » uses the last approved report, if any (NET-73). The contact is that
        of the last release, else the current user.
        """
        with self._store.read() as unit:
            session = unit.session
            now = self._store.clock.now()
            association = load_association_detail(session)
            current, approved = load_press_release_figures(session, now)
            is_caledonian = association.territory is Territory.CALEDONIE
            if approved:
                approved_figures = format_press_figures(
                    association.name, approved, is_caledonian=is_caledonian, is_past=True
                )
            else:
                approved_figures = ""
            about = (
                association.tagline and f"{association.tagline.rstrip('.')}.",
                approved_figures,
                association.website,
            )
            contact = next((release.contact for release in queries.load_releases(session, now) if release.contact), "")
            return ReleaseDefaults(
                figures=format_press_figures(association.name, current, is_caledonian=is_caledonian),
                about=" ".join(filter(None, about)),
                contact=contact
                or ", ".join(
                    filter(
                        None,
                        (self._store.person, association.phone and format_phone(association.phone), association.email),
                    )
                ),
            )

    @document_language()
    def write_release(self, release_id: int, target: Target) -> int:
        """Write a press release as a PDF and return the page count. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            release = self._load_release(unit, release_id)
            letter_stationery = fall_back_on_sending_address(unit, load_stationery(unit.session, self._today(unit), ""))
        return write_release(
            target,
            build_letterhead(letter_stationery.association, letter_stationery.logo),
            build_release_document(release, letter_stationery.association),
        )

    @document_language()
    def build_letters(self, release_id: int) -> PressReleaseLetters:
        """Build the e-mails that send a press release to all contacts.

        Excludes contacts who opted out and, during an embargo, those who do not accept embargoes (NET-71, NET-74).
        Raises ``NotFoundError``.
        """
        with self._store.read() as unit:
            session = unit.session
            on = self._today(unit)
            release = self._load_release(unit, release_id)
            people = queries.load_press_contacts(session, on)
            recipients = {
                contact.id: build_guest_recipient(-contact.id, contact.medium, contact.email, person=contact.name)
                for contact in people
            }
            already_sent = load_previous_messages(session, RELEASE.name, PressRelease.__tablename__, release_id, on)
            letter_addressees = []
            for contact in people:
                exclusion = _find_exclusion_reason(contact, release)
                reader = recipients[contact.id]
                stale: Reason | None = (N_("no contact for three years"), {}) if contact.is_stale else None
                recipient = build_addressee(
                    reader, contact.area, find_already_sent_reason(already_sent, reader) or stale
                )
                letter_addressees.append(
                    replace(recipient, exclusion_reason=exclusion, may_be_included=False) if exclusion else recipient
                )
            frame = self._load_letter_fields(unit, RELEASE, recipients.values())
            frame["stationery"] = fall_back_on_sending_address(unit, frame["stationery"])
            frame["enclosures"] = (Enclosure(key=RELEASE_PDF_KEY, label=_(RELEASE.label), is_personal=False),)
            return PressReleaseLetters(
                **frame,
                release=release,
                title=_(RELEASE.label),
                subtitle=release.title,
                detail_title=_("Area covered"),
                outbox_title=f"{_(RELEASE.label)} · {release.title}",
                about_table=PressRelease.__tablename__,
                about_id=release_id,
                addressees=tuple(letter_addressees),
                obstacle=format_quote_warning(release),
                remedy=ObstacleSource.SUBJECT,
            )

    def _load_release(self, unit: ReadUnit, release_id: int) -> ReleaseRow:
        unit.get(PressRelease, release_id)
        return next(
            release
            for release in queries.load_releases(unit.session, self._store.clock.now())
            if release.id == release_id
        )


def _find_exclusion_reason(contact: PressContactRow, release: ReleaseRow) -> Reason | None:
    if contact.refused_on is not None:
        return N_("opted out of releases on {date}"), {"date": format_date(contact.refused_on)}
    if release.is_embargoed and not contact.accepts_embargo:
        return N_("has not accepted embargoes"), {}
    return None
