"""Prepare a message to press contacts for the composer."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.features.mail.addressees import build_addressee, build_guest_recipient
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.press.correspondence import PRESS_MESSAGE, PressLetters
from secretariat.features.press.queries import load_press_contacts
from secretariat.features.press.rows import PressContactRow


class PressLettersService(LetterServiceBase):
    """The service that addresses a message to press contacts."""

    @document_language()
    def build_letters(self, contact_ids: Collection[int] = ()) -> PressLetters:
        """Build a blank message to some contacts, or else to all. Those who opted out are excluded (NET-71)."""
        with self._store.read() as unit:
            contacts = load_press_contacts(unit.session, self._today(unit))
            if contact_ids:
                contacts = tuple(contact for contact in contacts if contact.id in contact_ids)

            recipients = [_build_recipient(contact) for contact in contacts]
            letters = PressLetters(
                **self._load_letter_fields(unit, PRESS_MESSAGE, recipients, attach_letter=False),
                title=_(PRESS_MESSAGE.label),
                detail_title=_("Area covered"),
                addressees=tuple(map(_build_addressee, contacts, recipients)),
            )
        return letters.with_body(letters.body)


def _build_recipient(contact: PressContactRow) -> MemberAddressee:
    return build_guest_recipient(build_stand_in_id(contact.id), contact.medium, contact.email, person=contact.name)


def _build_addressee(contact: PressContactRow, recipient: MemberAddressee) -> Addressee:
    """Build a contact's line in the list of recipients. An inactive one may be included by hand, but not a refusal."""
    if contact.refused_on is not None:
        refusal = N_("opted out of releases on {date}"), {"date": format_date(contact.refused_on)}
        return replace(build_addressee(recipient, contact.area), exclusion_reason=refusal, may_be_included=False)
    if contact.is_stale:
        return build_addressee(recipient, contact.area, (N_("no contact for three years"), {}))
    return build_addressee(recipient, contact.area)
