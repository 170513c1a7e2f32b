"""Render the letters about an event."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_iban, format_money
from secretariat.features.events.documents.event_phrases import (
    format_event_dates,
    format_event_prices,
    format_event_schedule,
    format_event_venue,
)
from secretariat.features.events.letter_templates import CHANGE, LINK
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    EventState,
    EventStatus,
    PlaceStanding,
    get_place_standing,
)
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import LetterLink, LetterPart

CALENDAR = "date"
"""Enclosure key of the event's calendar file."""


@dataclass(frozen=True, kw_only=True)
class EventLetters(LetterCorrespondence):
    """Render letters about an event; ``people`` are its registrations by party id, not addressed as members."""

    event_detail: EventDetail
    people: Mapping[int, RegistrationRow]
    calendar: MailAttachment

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the remote attendance link, unless the person has no place or the event is called off."""
        link = self.event_detail.link
        if placeholder != LINK or not link or self._get_standing(addressee) is not PlaceStanding.CONFIRMED:
            return None
        if self.event_detail.row.state in CALLED_OFF_STATES:
            return None
        return LetterLink(label=_("To take part remotely:"), address=link)

    def _get_standing(self, addressee: Addressee) -> PlaceStanding:
        """Return whether the addressee has a place. An invited member, who has no registration, counts as confirmed."""
        person = self.people.get(addressee.party_id)
        if person is None:
            # A pupil is told of a change without having registered.
            return PlaceStanding.NO_PLACE if self.kind == CHANGE.name else PlaceStanding.CONFIRMED
        return get_place_standing(person.state, is_over=self.event_detail.row.status is EventStatus.HELD)

    def is_member(self, addressee: Addressee) -> bool:
        return addressee.party_id not in self.people

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the merge values for the event and for the addressee's registration and balance."""
        detail = self.event_detail
        event = detail.row
        person = self.people.get(addressee.party_id)
        balance = person.uncovered if person is not None else ZERO  # negative if a refund is owed
        standing = self._get_standing(addressee)
        reader = self.readers[addressee.party_id]

        return {
            "event": event.title,
            "event_when": format_event_schedule(event),
            "event_day": format_event_dates(event),
            "event_place": format_event_venue(detail),
            "event_link": bool(detail.link),
            "event_description": detail.description,
            "event_price": format_event_prices(detail),
            "event_places": str(event.capacity or ""),
            "participant": (person or reader).name,
            "price_account": self._format_price(person),
            "how_to_pay": self._format_payment_instructions(),
            "price_due": format_money(balance, detail.currency) if balance > 0 else "",
            "refund_due": format_money(-balance, detail.currency) if balance < 0 else "",
            "is_in_bcc": addressee.is_in_bcc,
            "is_waiting": standing is PlaceStanding.WAITING,
            "has_no_place": standing is PlaceStanding.NO_PLACE,
            "is_cancelled": event.state is EventState.CANCELLED,
            "is_postponed": event.state is EventState.POSTPONED,
        }

    def _format_price(self, person: RegistrationRow | None) -> str:
        """Format the price, with the amounts received and left if it is partly paid."""
        currency = self.event_detail.currency
        price = person.price if person else self.event_detail.member_price
        paid = person.paid + person.held if person else ZERO
        if not 0 < paid < price:
            return format_money(price, currency)
        return _(
            "{price}, of which {paid} received: {left} left to pay",
            price=format_money(price, currency),
            paid=format_money(paid, currency),
            left=format_money(price - paid, currency),
        )

    def _format_payment_instructions(self) -> str:
        association = self.stationery.association
        if association.iban:
            return _("by transfer (IBAN {iban})", iban=format_iban(association.iban))
        return _("to the office of the association")

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Add the calendar entry for those who have a place. One that calls the event off goes to all."""
        files = super().build_enclosures(addressee, keys)
        has_place = self._get_standing(addressee) is PlaceStanding.CONFIRMED
        if CALENDAR in keys and (has_place or self.event_detail.row.state in CALLED_OFF_STATES):
            return (*files, self.calendar)
        return files
