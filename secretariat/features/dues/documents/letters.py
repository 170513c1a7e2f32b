"""Render the letters about dues: calls, renewals, reminders, formal notices, receipts and certificates."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_long_date, format_money
from secretariat.core.tones import OptionalTone
from secretariat.features.dues.documents.letter_blocks import (
    MAX_REFERENCE_LENGTH,
    build_dues_table,
    build_enrolment_link,
    build_headcount_coupon,
    build_owed_shares_table,
    build_payment_instructions,
    build_payments_table,
    build_shares_table,
    join_due_references,
)
from secretariat.features.dues.rows.debts import Debtor
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rows.payments import Payer
from secretariat.features.dues.rows.shares import NamedShare
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome, get_headcount_date
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.reminder_schedule import REMINDER_GRACE_PERIOD, ReminderLevel, list_reminder_dates
from secretariat.features.dues.rules.settlement import MIN_PAYMENT_TERM
from secretariat.features.dues.text.dues_phrases import (
    format_due_period,
    format_dues_phrase,
    format_dues_title,
    format_earlier_dues,
    format_family_dues_phrase,
    format_payments_total,
    format_reminders_phrase,
)
from secretariat.features.dues.text.enrolment_phrases import format_activities_phrase, format_applied_discount
from secretariat.features.dues.text.letter_template_types import (
    COUPON,
    DEBTS_TABLE,
    DUES_REMINDER,
    DUES_TABLE,
    PAYMENT_INSTRUCTIONS,
    PAYMENTS,
    SHARES_TABLE,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_engine import Placeholder
from secretariat.pdf.letter_content import LetterPart


@dataclass(frozen=True, kw_only=True)
class DebtLetters(LetterCorrespondence):
    """Base class of letters about money owed; ``debtors`` are the possible recipients by party id."""

    debtors: Mapping[int, Debtor]

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, OptionalTone]:
        """Return a message giving the total that the addressees owe, and its neutral tone."""
        owed = sum((self._get_debtor(addressee).owed for addressee in addressees), ZERO)
        return _("{amount} to ask for", amount=self._format_money(owed)), "neutral"

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the debtor's dues table or payment instructions; return None for other placeholders."""
        debtor = self._get_debtor(addressee)
        if placeholder == DUES_TABLE:
            return build_dues_table(debtor.dues, self.stationery.association.currency, self.stationery.on)
        if placeholder == PAYMENT_INSTRUCTIONS:
            return build_payment_instructions(
                self.stationery.association,
                debtor.owed,
                join_due_references(debtor.dues),
                with_link=any(due.is_due for due in debtor.dues),
            )
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the debtor's dues and the total owed."""
        debtor = self._get_debtor(addressee)
        return {**self._build_dues_values(debtor, debtor.dues), "owed": self._format_money(debtor.owed)}

    def _get_debtor(self, addressee: Addressee) -> Debtor:
        """Return an addressee's debtor.

        For a family's joint letter, it has all the family's dues, and the history of the member who was reminded most.
        """
        if not addressee.joint_ids:
            return self.debtors[addressee.party_id]

        family = [self.debtors[party_id] for party_id in addressee.joint_ids]
        most_reminded = max(
            family, key=lambda debtor: len(list_reminder_dates(debtor.reminder_history, debtor.late_after))
        )
        dues = sorted((due for debtor in family for due in debtor.dues), key=lambda due: due.year)
        bounces = tuple(bounce for debtor in family for bounce in debtor.bounces)
        return replace(most_reminded, dues=tuple(dues), bounces=bounces)

    def _build_dues_values(self, debtor: Debtor, dues: Collection[DueRow]) -> dict[str, Any]:
        """Build the merge values that describe some of a debtor's dues."""
        received = sum((due.paid for due in dues), ZERO)
        is_family = len({due.party_id for due in dues}) > 1
        return {
            "dues": format_family_dues_phrase(dues) if is_family else format_dues_phrase(dues, debtor.reader),
            "dues_title": format_dues_title(dues),
            "received": self._format_money(received) if received else "",
            "due_on": format_date(min(due.due_on for due in dues)),
        }

    def _format_money(self, amount: Decimal) -> str:
        return format_money(amount, self.stationery.association.currency)


@dataclass(frozen=True, kw_only=True)
class DuesCallLetters(DebtLetters):
    """Render the call for the dues of the season that starts in ``year``, with unpaid dues of earlier seasons."""

    year: int
    enrollees: Mapping[int, tuple[Enrollee, ...]] = field(default_factory=dict)  # by due id
    activity_names: Mapping[int, str] = field(default_factory=dict)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the headcount coupon for a due with a bracket, or else the inherited block."""
        due = self._get_due(addressee)
        if placeholder == COUPON and due.bracket:
            return build_headcount_coupon(self.stationery.association, self._get_debtor(addressee), due)
        return super().build_placeholder_part(placeholder, addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the due's year, amount, period, headcount, reduction and arrears to the template values."""
        debtor = self._get_debtor(addressee)
        due = self._get_due(addressee)
        count = due.headcount if due.bracket else 0
        enrollees = self.enrollees.get(due.id, ())

        due_on = due.due_on
        if due.is_automatic or (due.awaits_call and due.overdue):
            # Such a due became payable without a call, but a call gives time to pay.
            due_on = max(due_on, self.stationery.on + MIN_PAYMENT_TERM)

        return {
            **super().build_extra_values(addressee),
            **self._build_dues_values(debtor, [due]),
            "due_on": format_date(due_on),
            "year": due.label,
            "called": self._format_money(due.called),
            "period": format_due_period(due),
            "headcount": ngettext("{count} employee", "{count} employees", count) if count else "",
            "reduction": due.reduction,
            "activities": format_activities_phrase(enrollees, self.activity_names),
            "discount": format_applied_discount(enrollees, due.reduction, self.stationery.association.currency),
            "earlier_dues": format_earlier_dues([other for other in debtor.dues if other is not due]),
        }

    def _get_due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self._get_debtor(addressee).dues if due.year == self.year)


@dataclass(frozen=True, kw_only=True)
class RenewalLetters(LetterCorrespondence):
    """Render the invitations to renew; ``renewals`` and their members' ``credits`` are by the reader's party id."""

    renewals: Mapping[int, PlannedDue]
    shares: Mapping[int, tuple[NamedShare, ...]]
    earlier_debts: Mapping[int, Mapping[int, Decimal]]  # then by due id, since relatives may share one
    credits: Mapping[int, Decimal]
    activity_names: Mapping[int, str]

    @property
    def has_joint_letters(self) -> bool:
        return not self.has_member_details

    def join_addressees(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Join a family's letters, unless rolling years give its members different periods."""
        if len({self.renewals[addressee.party_id].starts_on for addressee in group}) > 1:
            return list(group)
        return super().join_addressees(group)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the lines if there are several, or the payment instructions."""
        association = self.stationery.association
        dues = self._list_dues(addressee)
        credit = self._sum_credit(dues)

        shares = [share for due in dues for share in self.shares[due.party_id]]
        if placeholder == SHARES_TABLE and len(shares) > 1:
            return build_shares_table(shares, association.currency, [(_("Amount paid in advance"), credit)])

        to_pay = sum((due.owed for due in dues), ZERO) - credit
        if placeholder != PAYMENT_INSTRUCTIONS:
            return None
        if to_pay <= 0:
            return build_enrolment_link(association)

        # No due exists yet, so the reference is the season and the members' names.
        subject = pgettext("column", "Dues {year}", year=dues[0].label)
        names = ", ".join(due.enrollees[0].name for due in dues)
        return build_payment_instructions(
            association, to_pay, f"{subject} {names}"[:MAX_REFERENCE_LENGTH], with_link=True
        )

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the season, those who would renew and the amount expected."""
        dues = self._list_dues(addressee)
        first = dues[0]
        currency = self.stationery.association.currency
        credit = self._sum_credit(dues)
        debts = {due_id: amount for due in dues for due_id, amount in self.earlier_debts[due.party_id].items()}
        debt = sum(debts.values(), ZERO)

        members = [member for due in dues for member in due.enrollees]
        membership = _("your membership")
        if len(members) > 1 or members[0].is_minor or self.readers[addressee.party_id].is_organisation:
            membership = _("the membership of {member}", member=format_list([member.name for member in members]))

        discounts = {format_applied_discount(due.enrollees, due.reduction, currency) for due in dues}
        return {
            "year": first.label,
            "period": _("from {start} to {end}", start=format_date(first.starts_on), end=format_date(first.ends_on)),
            "membership": membership,
            "enrolment_link": self.stationery.association.enrolment_url,
            "expected": format_money(sum((due.owed for due in dues), ZERO), currency),
            "earlier_debt": format_money(debt, currency) if debt else "",
            "credit": format_money(credit, currency) if credit else "",
            "activities": format_activities_phrase(members, self.activity_names),
            "discount": discounts.pop() if len(discounts) == 1 else "",
        }

    def _list_dues(self, addressee: Addressee) -> list[PlannedDue]:
        return [self.renewals[party_id] for party_id in addressee.joint_ids or (addressee.party_id,)]

    def _sum_credit(self, dues: Sequence[PlannedDue]) -> Decimal:
        """Return the credit that enrolling would use. A member's credit pays only her own due."""
        return sum((min(self.credits[due.party_id], due.owed) for due in dues), ZERO)


@dataclass(frozen=True, kw_only=True)
class HeadcountRequestLetters(DuesCallLetters):
    """Render the letters that ask members again for their headcount, without asking for payment."""

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, OptionalTone]:
        return LetterCorrespondence.format_status(self, addressees)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the date on which employees are counted to the template values."""
        due = self._get_due(addressee)
        return {
            **super().build_extra_values(addressee),
            "counted_on": format_date(get_headcount_date(due.starts_on, due.called_on)),
        }


@dataclass(frozen=True, kw_only=True)
class CorrectionLetters(DuesCallLetters):
    """Render the letters announcing a call corrected for a new headcount; ``credits`` are overpayments by party id."""

    credits: Mapping[int, Decimal]

    def format_variant_name(self, addressee: Addressee) -> str:
        """Name the letter's variant after the corrected due's state: late, to come, in credit or paid."""
        due = self._get_due(addressee)
        if due.balance:
            return pgettext("dues", "Late") if due.overdue else pgettext("dues", "To come")
        return _(HeadcountOutcome.CREDIT.label) if addressee.party_id in self.credits else pgettext("dues", "Paid")

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the inherited block, omitting the payment instructions if the due is settled."""
        if placeholder == PAYMENT_INSTRUCTIONS and not self._get_due(addressee).balance:
            return None
        return super().build_placeholder_part(placeholder, addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the amount before correction, the balance, credit and lateness to the template values."""
        due = self._get_due(addressee)
        credit = self.credits.get(addressee.party_id)
        last = due.corrections[-1]
        change = sum(line.amount for line in due.corrections if line.reason == last.reason)  # tax included
        return {
            **super().build_extra_values(addressee),
            "called_before": self._format_money(due.called - change),
            "owed": self._format_money(due.balance) if due.balance else "",
            "credit": self._format_money(credit) if credit else "",
            "is_late": bool(due.overdue),
        }


@dataclass(frozen=True, kw_only=True)
class ReminderLetters(DebtLetters):
    """Render the reminder of the right level for each debtor.

    ``assembly`` is the date of the next general meeting at which only paid-up members vote.
    """

    assembly: date | None = None
    shares: Mapping[int, tuple[NamedShare, ...]] = field(default_factory=dict)  # by due id
    invoice_dates: Mapping[int, date] = field(default_factory=dict)  # the due dates on invoices, by due id

    @property
    def has_joint_letters(self) -> bool:
        return self.kind == DUES_REMINDER.name and not self.has_member_details

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the inherited block, but list each person's lines for a family or for dues with activities."""
        dues = self._list_dated_dues(addressee)
        has_activities = any(share.activity_id for due in dues for share in self.shares.get(due.id, ()))
        if placeholder == DUES_TABLE and (addressee.joint_ids or has_activities):
            return build_owed_shares_table(dues, self.shares, self.stationery.association.currency)
        if placeholder in (DUES_TABLE, DEBTS_TABLE):
            return build_dues_table(dues, self.stationery.association.currency, self.stationery.on, is_reminder=True)
        return super().build_placeholder_part(placeholder, addressee)

    def format_variant_name(self, addressee: Addressee) -> str:
        return _(self._get_level(addressee).label)

    def format_subtitle(self, addressee: Addressee) -> str:
        return self.format_variant_name(addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add reminder history, bounced payment, reply deadline and assembly date to the template values."""
        return {
            **super().build_extra_values(addressee),
            "due_on": self._format_due_dates(addressee),
            "bounced": self._format_bounced_payment(addressee),
            "earlier_reminders": format_reminders_phrase(self._get_reminder_dates(addressee)),
            "is_last_reminder": len(self._get_reminder_dates(addressee)) + 1 == self._get_debtor(addressee).cycle.count,
            "answer_by": format_date(self.stationery.on + REMINDER_GRACE_PERIOD),
            "assembly": format_long_date(self.assembly) if self.assembly else "",
        }

    def _list_dated_dues(self, addressee: Addressee) -> list[DueRow]:
        """List the debtor's dues with the dates to quote: that of an instalment, else that of the invoice."""
        dues = []
        for due in self._get_debtor(addressee).dues:
            if due.refused_on is not None:
                dues.append(replace(due, due_on=due.refused_on))
            elif self.invoice_dates.get(due.id, date.max) <= self.stationery.on and not due.instalments:
                dues.append(replace(due, due_on=self.invoice_dates[due.id]))
            else:
                dues.append(due)
        return dues

    def _format_due_dates(self, addressee: Addressee) -> str:
        """Format what follows « depuis le »: the due date or, if there are several, each with its amount."""
        amounts: dict[date, Decimal] = {}
        for due in self._list_dated_dues(addressee):
            amounts[due.due_on] = amounts.get(due.due_on, ZERO) + due.balance
        if len(amounts) == 1:
            return format_date(min(amounts))

        first, *later = (f"{format_date(day)} ({self._format_money(amounts[day])})" for day in sorted(amounts))
        return format_list([first, *(_("since {date_and_amount}", date_and_amount=text) for text in later)])

    def _format_bounced_payment(self, addressee: Addressee) -> str:
        """Name the debtor's bounced payment, if any; without it the reminder would look like a mistake."""
        debtor = self._get_debtor(addressee)
        if (bounce := debtor.bounce) is None:
            refused_on = max((due.refused_on for due in debtor.dues if due.refused_on), default=None)
            return _("the HelloAsso payment of {day}", day=format_date(refused_on)) if refused_on else ""

        amount = self._format_money(bounce.amount)
        if bounce.cheque_number:
            return _("the cheque no. {number} of {amount}", number=bounce.cheque_number, amount=amount)
        return _("the payment of {amount}", amount=amount)

    def _get_reminder_dates(self, addressee: Addressee) -> tuple[date, ...]:
        debtor = self.debtors[self._get_debtor(addressee).reader.party_id]
        return list_reminder_dates(debtor.reminder_history, debtor.late_after)

    def _get_level(self, addressee: Addressee) -> ReminderLevel:
        return self._get_debtor(addressee).cycle.get_next_level(len(self._get_reminder_dates(addressee)))


@dataclass(frozen=True, kw_only=True)
class PaymentReminderLetters(ReminderLetters):
    """Render the reminder for places and sales, which has one level and says nothing of membership."""

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number)

    def format_variant_name(self, addressee: Addressee) -> str:
        return ""

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        values = super().build_extra_values(addressee)
        return {**values, "debts": values["dues"]}


@dataclass(frozen=True, kw_only=True)
class FormalNoticeLetters(ReminderLetters):
    """Render the formal notice that may precede a striking off; sent by registered letter, never by e-mail."""

    days_to_pay: int
    article: str

    def format_variant_name(self, addressee: Addressee) -> str:
        return ""

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the days allowed to pay and the statute article on striking off to the template values."""
        return {
            **super().build_extra_values(addressee),
            "days_to_pay": ngettext("{count} day", "{count} days", self.days_to_pay),
            "striking_article": self.article,
        }


@dataclass(frozen=True, kw_only=True)
class ReceiptLetters(LetterCorrespondence):
    """Render one receipt per payer, numbered after the payments so that a reprint has the same numbers."""

    payers: Mapping[int, Payer]

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the addressee's payments; return None for other placeholders."""
        if placeholder == PAYMENTS:
            return build_payments_table(self.payers[addressee.party_id].payments, self._currency)
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the total paid, what it paid, the gift, the credit and the balance owed."""
        payer = self.payers[addressee.party_id]
        credit = sum((payment.credit for payment in payer.payments), ZERO)
        return {
            "payments": format_payments_total(payer.payments, self._currency),
            "dues": format_dues_phrase(payer.dues, payer.reader),
            "credit": self._format_money(credit) if self.is_member(addressee) else "",  # others have no next dues
            "gift": self._format_money(sum((payment.gift for payment in payer.payments), ZERO)),
            "owed": self._format_money(sum((due.unpaid for due in payer.dues), ZERO)),
        }

    @property
    def _currency(self) -> str:
        return self.stationery.association.currency

    def _format_money(self, amount: Decimal) -> str:
        """Format an amount; empty for zero."""
        return format_money(amount, self._currency) if amount else ""
