"""Produce the default texts, PDF and e-mails of a press release."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_, Reason, _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_association_detail, load_stationery
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.mail.addressees import (
    MemberAddressee,
    build_addressee,
    build_guest_recipient,
    find_already_sent_reason,
)
from secretariat.features.mail.correspondence import ObstacleSource
from secretariat.features.mail.queries.messages import load_previous_messages
from secretariat.features.mail.rows import Addressee, Enclosure
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id
from secretariat.features.mail.service.common_letter_data import LetterServiceBase, fall_back_on_sending_address
from secretariat.features.press import queries
from secretariat.features.press.correspondence import RELEASE_PDF_KEY, PressReleaseLetters
from secretariat.features.press.documents import build_release_document, format_press_contact, write_release
from secretariat.features.press.models import PressRelease
from secretariat.features.press.report_figures import load_press_release_figures
from secretariat.features.press.rows import PressContactRow, PressFigures, ReleaseDefaults, ReleaseRow
from secretariat.features.press.text import RELEASE, format_press_figures, format_quote_warning
from secretariat.pdf.atomic_file_output import Target


class PressDocumentsService(LetterServiceBase):
    """Produce what a press release becomes: its first draft, its PDF and its e-mails."""

    def build_release_defaults(self) -> ReleaseDefaults:
        """Build the initial texts of a new press release.

        The body uses today's figures; « À propos » uses the last frozen report, if any (NET-73). The contact is that of
        the last release that has one, else the current user.
        """
        with self._store.read() as unit:
            now = self._store.clock.now()
            association = load_association_detail(unit.session)
            current_figures, frozen_figures = load_press_release_figures(unit.session, now)
            releases = queries.load_releases(unit.session, now)

            last_contact = next((release.contact for release in releases if release.contact), "")
            is_caledonian = association.territory is Territory.CALEDONIE
            return ReleaseDefaults(
                figures=format_press_figures(association.name, current_figures, is_caledonian=is_caledonian),
                about=_format_about(association, frozen_figures, is_caledonian=is_caledonian),
                contact=last_contact or format_press_contact(self._store.person, association),
            )

    @document_language()
    def write_release(self, release_id: int, target: Target) -> int:
        """Write a press release as a PDF and return the page count.

        Raises ``NotFoundError`` if the release no longer exists, and ``PdfWriteError`` if the file cannot be written.
        """
        with self._store.read() as unit:
            release = self._load_release(unit, release_id)
            stationery = fall_back_on_sending_address(unit, load_stationery(unit.session, self._today(unit), ""))

        letterhead = build_letterhead(stationery.association, stationery.logo)
        return write_release(target, letterhead, build_release_document(release, stationery.association))

    @document_language()
    def build_letters(self, release_id: int) -> PressReleaseLetters:
        """Build the e-mails that send a press release to all contacts.

        Excludes contacts who opted out and, during an embargo, those who do not accept embargoes (NET-71, NET-74).
        Raises ``NotFoundError`` if the release no longer exists.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            release = self._load_release(unit, release_id)
            contacts = queries.load_press_contacts(unit.session, today)
            already_sent = load_previous_messages(
                unit.session, RELEASE.name, PressRelease.__tablename__, release_id, today
            )

            recipients = [_build_recipient(contact) for contact in contacts]
            addressees = tuple(
                _build_addressee(contact, recipient, release, find_already_sent_reason(already_sent, recipient))
                for contact, recipient in zip(contacts, recipients, strict=True)
            )

            letter_fields = self._load_letter_fields(unit, RELEASE, recipients)
            letter_fields["stationery"] = fall_back_on_sending_address(unit, letter_fields["stationery"])
            letter_fields["enclosures"] = (Enclosure(key=RELEASE_PDF_KEY, label=_(RELEASE.label), is_personal=False),)
            return PressReleaseLetters(
                **letter_fields,
                release=release,
                title=_(RELEASE.label),
                subtitle=release.title,
                detail_title=_("Area covered"),
                outbox_title=f"{_(RELEASE.label)} · {release.title}",
                about_table=PressRelease.__tablename__,
                about_id=release_id,
                addressees=addressees,
                obstacle=format_quote_warning(release),
                remedy=ObstacleSource.SUBJECT,
            )

    def _load_release(self, unit: ReadUnit, release_id: int) -> ReleaseRow:
        unit.get(PressRelease, release_id)  # raises ``NotFoundError``
        releases = queries.load_releases(unit.session, self._store.clock.now())
        return next(release for release in releases if release.id == release_id)


def _format_about(association: AssociationDetail, figures: PressFigures | None, *, is_caledonian: bool) -> str:
    """Write the « À propos » paragraph: the tagline, a past year's figures and the web site, where known."""
    sentences = []
    if association.tagline:
        sentences.append(f"{association.tagline.rstrip('.')}.")
    if figures is not None:
        sentences.append(format_press_figures(association.name, figures, is_caledonian=is_caledonian, is_past=True))
    if association.website:
        sentences.append(association.website)
    return " ".join(sentences)


def _build_recipient(contact: PressContactRow) -> MemberAddressee:
    return build_guest_recipient(build_stand_in_id(contact.id), contact.medium, contact.email, person=contact.name)


def _build_addressee(
    contact: PressContactRow, recipient: MemberAddressee, release: ReleaseRow, already_sent: Reason | None
) -> Addressee:
    """Build a contact's line in the list of recipients, with any reason not to send the release."""
    reason = already_sent
    if reason is None and contact.is_stale:
        reason = (N_("no contact for three years"), {})
    addressee = build_addressee(recipient, contact.area, reason)

    # Unlike the reasons above, these cannot be overridden.
    if exclusion := _find_exclusion_reason(contact, release):
        return replace(addressee, exclusion_reason=exclusion, may_be_included=False)
    return addressee


def _find_exclusion_reason(contact: PressContactRow, release: ReleaseRow) -> Reason | None:
    if contact.refused_on is not None:
        return N_("opted out of releases on {date}"), {"date": format_date(contact.refused_on)}
    if release.is_embargoed and not contact.accepts_embargo:
        return N_("has not accepted embargoes"), {}
    return None
