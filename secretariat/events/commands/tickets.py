"""What may be asked about places: a list taken in, a registration corrected, money noted, tariffs and options."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email
from secretariat.base.text import bare, squeeze
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules.lists.columns import Held
from secretariat.events.rules.lists.steps import Answers
from secretariat.events.rules.tickets import Offer
from secretariat.interchange.shapes import Table

_NEGATIVE = N_("A price cannot be negative.")


@dataclass(frozen=True, slots=True, kw_only=True)
class ListFile:
    """A file of participants as it was read, and what each of its columns holds; ``is_told`` by its headers."""

    name: str
    table: Table = field(repr=False)
    held: tuple[Held, ...]
    is_told: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeList:
    """Register the people of a file, of a pasted text, or of both; what is still to be chosen is left out."""

    event_id: int
    file: ListFile | None = None
    text: str = ""
    answers: Answers = field(default_factory=Answers)


class Renaming(enum.StrEnum):
    """Why the name of a person of the directory changes on a list."""

    MISSPELT = "misspelt"
    REPLACED = "replaced"


@dataclass(frozen=True, slots=True, kw_only=True)
class EditRegistration:
    """Change a registration as it was shown (``version``); without a ``price`` it is what the event asks of them.

    ``options`` are answers by question; empty ones are dropped. Raises ``Invalid`` by field name.
    """

    registration_id: int
    version: int
    name: str
    renaming: Renaming | None = None
    organisation_name: str = ""
    email: str = ""
    tariff: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    price: Decimal | None = None
    note: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        if not any(sign.isalpha() for sign in self.name):
            check.refuse("name", N_("Give the name of the person."))
        check.read("email", check_email)
        if self.price is not None and self.price < 0:
            check.refuse("price", _NEGATIVE)
        answered = {squeeze(asked): squeeze(answer) for asked, answer in self.options.items() if answer.strip()}
        object.__setattr__(self, "options", answered)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class NotePayment:
    """Note money that came for a place, or that was given back (``is_refund``). Raises ``Invalid`` by field name.

    ``paid`` is what the place had received when it was shown. What looks noted is refused unless it ``is_another``.
    """

    registration_id: int
    amount: Decimal
    paid_on: date
    method: PaymentMethod
    is_refund: bool = False
    paid: Decimal | None = None
    is_another: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if self.amount <= 0:
            check.refuse("amount", N_("Type an amount above zero."))
        check.word("method", PaymentMethod)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetOffers:
    """Give an event its tariffs and options, and say for all events whether members who are late pay as guests.

    Raises ``Invalid`` under ``name_0``, ``price_0``…, by the rank of the offer.
    """

    event_id: int
    offers: tuple[Offer, ...]
    late_pay_as_guests: bool
    over: tuple[tuple[Offer, ...], bool] | None = None  # both, as they were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        names = [bare(each.name) for each in self.offers]
        for at, offer in enumerate(self.offers):
            if not names[at] and offer.price:
                check.refuse(f"name_{at}", N_("Say what this price is for."))
            elif names[at] and names[at] in names[:at]:
                check.refuse(f"name_{at}", N_("“{name}” is there already: choose another name."), name=offer.name)
            if offer.price < 0:
                check.refuse(f"price_{at}", _NEGATIVE)
        check.finish()
