"""Manage the holder, price and payments of event registrations (docs/design/money.md#tickets)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, time
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount, get_currency
from secretariat.core.text_normalization import capitalize_name, collapse_spaces, name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import query_method
from secretariat.features.association.models import Association
from secretariat.features.dues.service.payment_checks import check_payment_editable
from secretariat.features.events.commands.tickets import (
    EditRegistration,
    RefundTicket,
    RenameReason,
    SetTicketTypes,
)
from secretariat.features.events.models import Event, EventOption, Registration
from secretariat.features.events.queries.event_members import load_event_members
from secretariat.features.events.queries.events import load_zone_and_currency
from secretariat.features.events.queries.participant_import import load_directory_index
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.events.queries.tickets import (
    late_pay_as_guests,
    load_event_prices,
    load_registration_price_category,
)
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import get_registration_day, local_time_to_utc
from secretariat.features.events.rules.participant_import.directory_index import KnownEmployers
from secretariat.features.events.rules.tickets import PriceSource, TicketChoice, carry_ticket_types
from secretariat.features.events.service.participant_import import ParticipantImportActions
from secretariat.features.events.service.registration_holders import relink_registration, rename_person
from secretariat.features.events.service.registrations import lock_event
from secretariat.features.events.service.repricing import reprice_places
from secretariat.features.events.service.series import choose_following_events
from secretariat.features.events.ticket_ledger import ANY_TICKET_SITE, TicketLedger, check_past_date
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.models import Payment, TicketReceivable, Transaction
from secretariat.features.ledger.mutations import add_transaction, delete_transaction
from secretariat.features.ledger.queries.accounts import load_account_id_for
from secretariat.features.ledger.receiving import get_or_create_online_account_id
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import PaymentMethod


class NoOverpaymentError(UserError):
    """Raised when keeping an overpayment although no refund is due."""


class TicketsService(ParticipantImportActions):
    """Import participants, correct registrations, and manage ticket types, options and ticket payments."""

    late_pay_as_guests = query_method(late_pay_as_guests)

    def known_employers(self, day: date) -> KnownEmployers:
        """Return what a registration's organisation is matched against, for an event that starts on ``day``."""
        with self._store.read() as unit:
            member_ids = frozenset(load_event_members(unit.session, day))
            return KnownEmployers(index=load_directory_index(unit.session), member_ids=member_ids)

    def edit_registration(self, command: EditRegistration) -> None:
        """Correct the holder and price of a registration; a changed name is matched again.

        For a person of the directory, the command must state whether the name was misspelt, which also corrects their
        record, or another person attends. Raises ``ValidationError``.
        """
        with self._store.write(N_("Registration of {name} changed"), name=capitalize_name(command.name)) as unit:
            event = lock_event(unit, unit.get(Registration, command.registration_id).event_id)
            row = unit.edit(Registration, command.registration_id, command.version)
            check_past_date("registered_on", command.registered_on, self._today(unit))

            email = command.email
            is_other_holder = (name_key(command.name), command.organisation_name) != (
                row.folded_name,
                row.organisation_name,
            )
            if is_other_holder:
                email = relink_registration(unit, row, command)
            elif command.name != row.name and row.person_id and command.renaming is RenameReason.MISSPELT:
                rename_person(unit, row.person_id, command.name)

            row.name = capitalize_name(command.name)
            row.folded_name = name_key(command.name)
            row.email = email
            row.note = command.note
            is_redated = _set_registration_day(event, row, command.registered_on)
            with unit.session.no_autoflush:  # an edited row is written once; see ``WriteUnit.edit``
                _set_price(unit, event, row, command)

            if row.receivable_id is not None:
                ledger = TicketLedger(unit)
                if is_redated:
                    ledger.date_debts({row.receivable_id})
                ledger.record_change(Registration.id == row.id)

    def refund(self, command: RefundTicket) -> None:
        """Record a refund for a registration.

        Raises ``ValidationError`` for a future date or more than was paid, and a ``UserError`` for a likely duplicate.
        """
        with self._store.write() as unit:
            row = _lock_registration(unit, command.registration_id)
            amount = _validate_amount(unit, "amount", command.amount)
            currency_code = load_zone_and_currency(unit.session).currency
            if command.paid_on > self._today(unit):
                raise ValidationError(
                    {"paid_on": UserError(N_("This date is in the future. Record the payment once it has been made."))}
                )
            if amount > row.paid:
                message = N_("The refund cannot exceed the amount paid ({amount}).")
                raise ValidationError({"amount": UserError(message, amount=format_money(row.paid, currency_code))})
            if not command.is_another:
                _check_not_refunded_yet(row, command, currency_code)

            unit.label(
                N_("Refund of {amount} to {name} recorded"),
                amount=format_money(amount, currency_code),
                name=row.debtor_name,
            )
            assert row.receivable_id is not None  # something was paid
            debt = unit.get(TicketReceivable, row.receivable_id)
            account_id = load_account_id_for(unit.session, command.method)
            if command.method is PaymentMethod.CARD and any(payment.is_online for payment in row.payments):
                account_id = get_or_create_online_account_id(unit, ANY_TICKET_SITE)

            refund = Transaction(
                account_id=account_id,
                paid_on=command.paid_on,
                amount=-amount,
                method=command.method,
                description=debt.description,
                party_id=debt.party_id,
                payer=debt.counterparty,
            )
            add_transaction(unit, refund, [SplitDraft(-amount, debt.id)])

    def delete_payment(self, payment_id: int) -> None:
        """Cancel a ticket payment recorded by mistake, which keeps its number, or delete a refund.

        Raises ``NotFoundError``, or ``PaymentNotEditableError`` if it is on a deposit slip or a statement.
        """
        with self._store.write() as unit:
            payment = unit.get(Transaction, payment_id)
            unit.label(N_("Payment of {name} removed"), name=get_payer_name(unit, payment))
            check_payment_editable(unit, payment, is_matched=payment.is_cleared)  # type: ignore[arg-type]
            if isinstance(payment, Payment):
                reverse_payment(unit, payment, _("Entered by mistake"), self._today(unit))
            else:
                delete_transaction(unit, payment)

    def keep_overpaid(self, registration_id: int, kept_on: date | None = None) -> None:
        """Record that the association keeps a registration's overpayment instead of refunding it.

        Raises ``NoOverpaymentError`` if there is none.
        """
        with self._store.write() as unit:
            row = _lock_registration(unit, registration_id)
            if row.left >= 0:
                raise NoOverpaymentError(N_("There is nothing to refund to {name}."), name=row.name)

            amount_text = format_money(-row.left, load_zone_and_currency(unit.session).currency)
            unit.label(N_("{amount} of {name} kept by the association"), amount=amount_text, name=row.name)
            assert row.receivable_id is not None  # something was paid
            debt = unit.get(TicketReceivable, row.receivable_id)
            TicketLedger(unit).keep_overpayment(debt, -row.left, kept_on)

    def set_ticket_types(self, command: SetTicketTypes) -> None:
        """Replace an event's ticket types and options; places follow their new prices.

        Raises ``ValidationError`` for an invalid price.
        """
        with self._store.write() as unit:
            event = lock_event(unit, command.event_id)
            former = load_event_prices(unit.session, event)
            check_value_unchanged(command.previous, (former.ticket_choices, late_pay_as_guests(unit.session)))

            unit.label(N_("Ticket types and options of “{title}” changed"), title=event.title)
            ticket_choices = [
                ticket_choice._replace(
                    name=collapse_spaces(ticket_choice.name),
                    price=_validate_amount(unit, f"price_{index}", ticket_choice.price),
                )
                for index, ticket_choice in enumerate(command.ticket_choices)
                if ticket_choice.name.strip()
            ]
            for association in unit.session.scalars(select(Association)):
                association.late_pay_as_guests = command.late_pay_as_guests
            if tuple(ticket_choices) == former.ticket_choices:
                return

            former_prices = {event: former}
            _write_ticket_types(unit, event, ticket_choices)
            title = _("Change the following sessions too?")
            for later in choose_following_events(unit.session, event, title, after=event.starts_at):
                former_prices[later] = load_event_prices(unit.session, later)
                later_types = former_prices[later].ticket_choices
                _write_ticket_types(unit, later, carry_ticket_types(later_types, former.ticket_choices, ticket_choices))
            reprice_places(unit, former_prices)


def _write_ticket_types(unit: WriteUnit, event: Event, ticket_choices: Sequence[TicketChoice]) -> None:
    rows = list(unit.session.scalars(select(EventOption).filter_by(event_id=event.id).order_by(EventOption.id)))
    for row in rows[len(ticket_choices) :]:
        unit.delete(row)

    for index, ticket_choice in enumerate(ticket_choices):
        row = rows[index] if index < len(rows) else EventOption(event_id=event.id)
        row.name = ticket_choice.name
        row.price = ticket_choice.price
        row.is_ticket_type = ticket_choice.is_ticket_type
        unit.add(row)


def _set_registration_day(event: Event, row: Registration, day: date | None) -> bool:
    """Give a place the day on which it was taken, and return whether that changed it."""
    if day is None or day == get_registration_day(row.registered_at, event.first_day, event.time_zone):
        return False
    if day > event.first_day:
        message = N_("This date is after the event. Enter the day of the event or an earlier one.")
        raise ValidationError({"registered_on": UserError(message)})

    row.registered_at = local_time_to_utc(day, time(12), event.time_zone)
    return True


def _set_price(unit: WriteUnit, event: Event, row: Registration, command: EditRegistration) -> None:
    """Save a place's ticket type, options and price, and note whether that price is the event's."""
    prices = load_event_prices(unit.session, event)
    category = load_registration_price_category(unit.session, row, event, prices)
    former_rate = prices.compute_price(category, row.ticket_type, row.options or {})
    rate = prices.compute_price(category, command.ticket_type, command.options)
    price = rate if command.price is None else _validate_amount(unit, "price", command.price)

    # The form sends the price back even when only the name or a note was changed.
    if command.price is None or (price, rate) != (row.price, former_rate):
        row.price_source = PriceSource.RATE if price == rate else PriceSource.HAND
    row.ticket_type = command.ticket_type
    row.options = dict(command.options) or None
    row.price = price


def _lock_registration(unit: WriteUnit, registration_id: int) -> RegistrationRow:
    event = lock_event(unit, unit.get(Registration, registration_id).event_id)
    return next(
        row for row in load_registration_rows(unit.session, event.id, now=unit.now) if row.id == registration_id
    )


def _check_not_refunded_yet(row: RegistrationRow, command: RefundTicket, currency_code: str) -> None:
    """Reject a repeated refund that has the same date or exceeds the balance.

    Also reject any amount if the total paid is no longer the one displayed.
    """
    exceeds_balance = command.amount > -row.left
    for payment in row.payments:
        if payment.amount == -command.amount and (payment.on == command.paid_on or exceeds_balance):
            raise DuplicatePaymentError(
                N_("A refund of {amount} to {name} is already recorded on {date}."),
                amount=format_money(command.amount, currency_code),
                name=row.name,
                date=format_short_date(payment.on),
            )

    if command.paid not in (None, row.paid):
        raise DuplicatePaymentError(
            N_("The amount paid by {name} has changed in the meantime. It is now {amount}."),
            name=row.name,
            amount=format_money(row.paid, currency_code),
        )


def _validate_amount(unit: WriteUnit, field: str, amount: Decimal) -> Decimal:
    try:
        return check_amount(amount, get_currency(load_zone_and_currency(unit.session).currency))
    except UserError as error:
        raise ValidationError({field: error}) from error
