"""Letters about an event."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.base.formats import iban, money
from secretariat.base.i18n import _
from secretariat.documents.letter_parts import Link, Part
from secretariat.events.phrases import LINK
from secretariat.events.printing import day_text, place_text, when_text
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import EventState, RegistrationState
from secretariat.events.rules.tickets import ZERO
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File

CALENDAR = "date"
"""The key of the file that puts an event into an agenda."""
OFF = frozenset({EventState.CANCELLED, EventState.POSTPONED})
"""What will not take place as it was announced."""


@dataclass(frozen=True, kw_only=True)
class EventLetters(WrittenLetters):
    """Letters about an event; ``people`` are its registrations by party, none of whom is written to as a member."""

    sheet: EventSheet
    people: Mapping[int, RegistrationRow]
    calendar: File

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        person, link = self.people.get(addressee.party_id), self.sheet.link
        if place != LINK or not link or (person is not None and person.state is RegistrationState.WAITING):
            return None
        return None if self.sheet.row.state in OFF else Link(words=_("To take part remotely:"), address=link)

    def is_member(self, addressee: Addressee) -> bool:
        return addressee.party_id not in self.people

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        sheet, event, person = self.sheet, self.sheet.row, self.people.get(addressee.party_id)
        price = max(person.price - person.paid, ZERO) if person is not None else ZERO
        reader = self.readers[addressee.party_id]
        return {
            "event": event.title,
            "event_when": when_text(event),
            "event_day": day_text(event),
            "event_place": place_text(sheet),
            "event_link": bool(sheet.link),
            "event_description": sheet.description,
            "event_price": money(sheet.member_price, sheet.currency) if sheet.member_price else "",
            "event_places": str(event.capacity or ""),
            "participant": (person or reader).name,
            "price_account": self._account(person),
            "how_to_pay": self._how_to_pay(),
            "price_due": money(price, sheet.currency) if price else "",
            "is_waiting": person is not None and person.state is RegistrationState.WAITING,
            "is_cancelled": event.state is EventState.CANCELLED,
            "is_postponed": event.state is EventState.POSTPONED,
        }

    def _account(self, person: RegistrationRow | None) -> str:
        """The whole price, and what is left of it once a part came."""
        currency = self.sheet.currency
        price, paid = (person.price, person.paid) if person is not None else (self.sheet.member_price, ZERO)
        if not 0 < paid < price:
            return money(price, currency)
        return _(
            "{price}, of which {paid} received: {left} left to pay",
            price=money(price, currency),
            paid=money(paid, currency),
            left=money(price - paid, currency),
        )

    def _how_to_pay(self) -> str:
        association = self.stationery.association
        if association.iban:
            return _("by transfer (IBAN {iban})", iban=iban(association.iban))
        return _("to the office of the association")

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        return (*super().enclosed(addressee, keys), *((self.calendar,) if CALENDAR in keys else ()))
