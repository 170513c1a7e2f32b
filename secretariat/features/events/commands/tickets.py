"""Define the commands to import participants, edit registrations, record payments and set ticket types."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.email_validation import check_email
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
from secretariat.features.events.rules.tickets import TicketChoice
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.payment_questions import PaymentAnswers
from secretariat.importing.values import ValueAnswers

_NEGATIVE_PRICE_ERROR = N_("A price cannot be negative.")


@dataclass(frozen=True, slots=True, kw_only=True)
class ParticipantFile:
    """A file of participants, read as a table."""

    name: str
    table: ParsedTable = field(repr=False)


class ImportParticipants(Struct, frozen=True, kw_only=True):
    """Register the people of a file, a pasted text or both; lines that still need a decision are skipped.

    ``columns`` and ``values`` say what the columns and the unknown values of the table are.
    """

    event_id: int
    file: ParticipantFile | None = None
    text: str = ""
    answers: ParticipantImportAnswers = msgspec.field(default_factory=ParticipantImportAnswers)
    values: ValueAnswers = msgspec.field(default_factory=dict)
    columns: Mapping[int, str] = msgspec.field(default_factory=dict)
    records_payments: bool = True
    payments: PaymentAnswers = msgspec.field(default_factory=PaymentAnswers)


class RenameReason(enum.StrEnum):
    """Reason for changing the name on the registration of a person from the directory."""

    MISSPELT = "misspelt"
    REPLACED = "replaced"


class EditRegistration(Struct, frozen=True, kw_only=True):
    """Update a registration that is still at ``version``; without ``price``, the event's price applies.

    ``options`` are answers by question; empty ones are dropped. Raises ``ValidationError`` by field name.
    """

    registration_id: int
    version: int
    name: str
    renaming: RenameReason | None = None
    organisation_name: str = ""
    email: str = ""
    ticket_type: str = ""
    options: Mapping[str, str] = msgspec.field(default_factory=dict)
    price: Decimal | None = None
    note: str = ""
    registered_on: date | None = None  # None: unchanged

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if not any(char.isalpha() for char in self.name):
            check.add_error("name", N_("Give the name of the person."))
        check.parse("email", check_email)
        if self.price is not None and self.price < 0:
            check.add_error("price", _NEGATIVE_PRICE_ERROR)

        answered = {
            collapse_spaces(question): collapse_spaces(answer)
            for question, answer in self.options.items()
            if answer.strip()
        }
        set_frozen_field(self, "options", answered)

        check.check_years()
        check.finish()


class RefundTicket(Struct, frozen=True, kw_only=True):
    """Record that money paid for a registration was given back.

    ``paid`` is the total received as last displayed. A probable duplicate is rejected unless ``is_another`` is set.
    Raises ``ValidationError`` by field name.
    """

    registration_id: int
    amount: Decimal
    paid_on: date
    method: PaymentMethod
    paid: Decimal | None = None
    is_another: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if self.amount <= 0:
            check.add_error("amount", N_("Enter an amount above zero."))
        check.parse_choice("method", PaymentMethod)
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetTicketTypes:
    """Set an event's ticket types and options, and whether members with overdue dues pay guest prices at all events.

    Raises ``ValidationError`` with keys such as ``name_0`` and ``price_0``, by index of the ticket type.
    """

    event_id: int
    ticket_choices: tuple[TicketChoice, ...]
    late_pay_as_guests: bool
    previous: tuple[tuple[TicketChoice, ...], bool] | None = None  # both values as last displayed

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        name_keys = [name_key(ticket_choice.name) for ticket_choice in self.ticket_choices]
        for index, ticket_choice in enumerate(self.ticket_choices):
            key = name_keys[index]
            if not key and ticket_choice.price:
                check.add_error(f"name_{index}", N_("Enter a name for this ticket type or option."))
            elif key and key in name_keys[:index]:
                check.add_error(
                    f"name_{index}", N_("“{name}” already exists. Choose another name."), name=ticket_choice.name
                )
            if ticket_choice.price < 0:
                check.add_error(f"price_{index}", _NEGATIVE_PRICE_ERROR)
        check.finish()
