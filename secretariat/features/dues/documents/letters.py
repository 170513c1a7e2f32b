"""Render the letters about dues: calls, renewals, reminders, formal notices, receipts and certificates."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_long_date, format_money
from secretariat.core.tones import OptionalTone
from secretariat.features.dues.documents.letter_blocks import (
    build_dues_table,
    build_headcount_coupon,
    build_payment_instructions,
    build_payments_table,
    join_due_references,
)
from secretariat.features.dues.rows.debts import Debtor
from secretariat.features.dues.rows.dues import DueRow, Payer
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome, get_headcount_date
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.reminder_schedule import REMINDER_GRACE_PERIOD, ReminderLevel, list_reminder_dates
from secretariat.features.dues.rules.settlement import MIN_PAYMENT_TERM
from secretariat.features.dues.text.dues_phrases import (
    format_due_period,
    format_dues_phrase,
    format_dues_title,
    format_earlier_dues,
    format_payment_dates,
    format_payments_total,
    format_reminders_phrase,
)
from secretariat.features.dues.text.enrolment_phrases import format_activities_phrase, format_applied_discount
from secretariat.features.dues.text.letter_template_types import (
    COUPON,
    DEBTS_TABLE,
    DUES_TABLE,
    PAYMENT_INSTRUCTIONS,
    PAYMENTS,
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
        owed = sum((self.debtors[addressee.party_id].owed for addressee in addressees), ZERO)
        return _("{amount} to ask for", amount=self._format_money(owed)), "neutral"

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the debtor's dues table or payment instructions; return None for other placeholders."""
        debtor = self.debtors[addressee.party_id]
        if placeholder in (DUES_TABLE, DEBTS_TABLE):
            return build_dues_table(debtor.dues, self.stationery.association.currency, self.stationery.on)
        if placeholder == PAYMENT_INSTRUCTIONS:
            return build_payment_instructions(
                self.stationery.association, debtor.owed, join_due_references(debtor.dues)
            )
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the debtor's dues and the total owed."""
        debtor = self.debtors[addressee.party_id]
        return {**self._build_dues_values(debtor, debtor.dues), "owed": self._format_money(debtor.owed)}

    def _build_dues_values(self, debtor: Debtor, dues: Collection[DueRow]) -> dict[str, Any]:
        """Build the merge values that describe some of a debtor's dues."""
        received = sum((due.paid for due in dues), ZERO)
        return {
            "dues": format_dues_phrase(dues, debtor.reader),
            "dues_title": format_dues_title(dues),
            "received": self._format_money(received) if received else "",
            "due_on": format_date(min(due.due_on for due in dues)),
        }

    def _format_money(self, amount: Decimal) -> str:
        return format_money(amount, self.stationery.association.currency)


@dataclass(frozen=True, kw_only=True)
class DuesCallLetters(DebtLetters):
    """Render the call for one year's dues, including unpaid dues of earlier years."""

    year: int
    enrollees: Mapping[int, tuple[Enrollee, ...]] = field(default_factory=dict)  # by due id
    activity_names: Mapping[int, str] = field(default_factory=dict)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the headcount coupon for a due with a bracket, or else the inherited block."""
        due = self._get_due(addressee)
        if placeholder == COUPON and due.bracket:
            return build_headcount_coupon(self.stationery.association, self.debtors[addressee.party_id], due)
        return super().build_placeholder_part(placeholder, addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the due's year, amount, period, headcount, reduction and arrears to the template values."""
        debtor = self.debtors[addressee.party_id]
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
        return next(due for due in self.debtors[addressee.party_id].dues if due.year == self.year)


@dataclass(frozen=True, kw_only=True)
class RenewalLetters(LetterCorrespondence):
    """Render the invitations to renew; ``renewals`` and their members' ``credits`` are by the reader's party id."""

    renewals: Mapping[int, PlannedDue]
    earlier_debts: Mapping[int, Decimal]
    credits: Mapping[int, Decimal]
    activity_names: Mapping[int, str]

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the payment instructions. No due exists yet, so the reference is the season and the member's name."""
        due = self.renewals[addressee.party_id]
        to_pay = due.owed - self.credits[addressee.party_id]
        if placeholder != PAYMENT_INSTRUCTIONS or to_pay <= 0:
            return None
        subject = pgettext("column", "Dues {year}", year=due.label)
        reference = f"{subject} {due.enrollees[0].name}"
        return build_payment_instructions(self.stationery.association, to_pay, reference)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the season, those who would renew and the amount expected."""
        due = self.renewals[addressee.party_id]
        credit = self.credits[addressee.party_id]
        currency = self.stationery.association.currency
        debt = self.earlier_debts[addressee.party_id]
        membership = _("your membership")
        if len(due.enrollees) > 1 or due.enrollees[0].is_minor or self.readers[addressee.party_id].is_organisation:
            membership = _("the membership of {member}", member=format_list([member.name for member in due.enrollees]))
        return {
            "year": due.label,
            "period": _("from {start} to {end}", start=format_date(due.starts_on), end=format_date(due.ends_on)),
            "membership": membership,
            "expected": format_money(due.owed, currency),
            "earlier_debt": format_money(debt, currency) if debt else "",
            "credit": format_money(credit, currency) if credit else "",
            "activities": format_activities_phrase(due.enrollees, self.activity_names),
            "discount": format_applied_discount(due.enrollees, due.reduction, currency),
        }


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

    def format_variant_name(self, addressee: Addressee) -> str:
        return _(self._get_level(addressee).label)

    def format_subtitle(self, addressee: Addressee) -> str:
        return self.format_variant_name(addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add reminder history, bounced payment, reply deadline and assembly date to the template values."""
        return {
            **super().build_extra_values(addressee),
            "bounced": self._format_bounced_payment(addressee),
            "earlier_reminders": format_reminders_phrase(self._get_reminder_dates(addressee)),
            "is_last_reminder": len(self._get_reminder_dates(addressee)) + 1
            == self.debtors[addressee.party_id].cycle.count,
            "answer_by": format_date(self.stationery.on + REMINDER_GRACE_PERIOD),
            "assembly": format_long_date(self.assembly) if self.assembly else "",
        }

    def _format_bounced_payment(self, addressee: Addressee) -> str:
        """Name the debtor's bounced payment, if any; without it the reminder would look like a mistake."""
        if (bounce := self.debtors[addressee.party_id].bounce) is None:
            return ""
        amount = self._format_money(bounce.amount)
        if bounce.cheque_number:
            return _("the cheque no. {number} of {amount}", number=bounce.cheque_number, amount=amount)
        return _("the payment of {amount}", amount=amount)

    def _get_reminder_dates(self, addressee: Addressee) -> tuple[date, ...]:
        debtor = self.debtors[addressee.party_id]
        return list_reminder_dates(debtor.reminder_history, debtor.late_after)

    def _get_level(self, addressee: Addressee) -> ReminderLevel:
        return self.debtors[addressee.party_id].cycle.get_next_level(len(self._get_reminder_dates(addressee)))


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


@dataclass(frozen=True, kw_only=True)
class DuesCertificateLetters(ReceiptLetters):
    """Render certificates stating to third parties that a member has paid one year's dues."""

    year: int
    enrollees: Mapping[int, tuple[Enrollee, ...]]  # by due id
    activity_names: Mapping[int, str]

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the due's year, period, amount and payment dates."""
        due = self._get_due(addressee)
        amount = self._format_money(due.called)
        return {
            "year": due.label,
            "period": format_due_period(due),
            "called": _("{amount} for the household", amount=amount) if due.covered else amount,
            "activities": format_activities_phrase(self.enrollees.get(due.id, ()), self.activity_names),
            "paid": format_payment_dates(
                [
                    payment
                    for payment in self.payers[addressee.party_id].payments
                    if due.reference in payment.allocated_to
                ]
            ),
        }

    def _get_due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self.payers[addressee.party_id].dues if due.year == self.year)
