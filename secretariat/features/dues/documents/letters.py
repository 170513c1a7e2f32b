"""Render the call for dues and its variants, on the base class of all letters about money owed."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_money
from secretariat.core.money import get_currency
from secretariat.core.tones import OptionalTone
from secretariat.features.dues.documents.letter_blocks import (
    build_dues_table,
    build_payment_instructions,
    build_size_coupon,
    join_due_references,
)
from secretariat.features.dues.rows.debts import Debtor
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment, sum_overdue
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.text.dues_phrases import (
    format_due_period,
    format_dues_phrase,
    format_dues_title,
    format_earlier_dues,
    format_family_dues_phrase,
)
from secretariat.features.dues.text.enrolment_phrases import format_activities_phrase, format_applied_discount
from secretariat.features.dues.text.letter_template_types import (
    COUPON,
    DUES_TABLE,
    PAYMENT_INSTRUCTIONS,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.pdf.letter_content import LetterPart


@dataclass(frozen=True, kw_only=True)
class DebtLetters(LetterCorrespondence):
    """Base class of letters about money owed; ``debtors`` are the possible recipients by party id."""

    debtors: Mapping[int, Debtor]

    @property
    def asks_for_payment(self) -> bool:
        return PAYMENT_INSTRUCTIONS.mark in self.body

    def is_member(self, addressee: Addressee) -> bool:
        return self._get_debtor(addressee).left_on is None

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
                years={due.year for due in debtor.dues if due.is_due},
            )
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the debtor's dues and the total owed."""
        debtor = self._get_debtor(addressee)
        return {**self._build_dues_values(debtor, debtor.dues), "owed": self._format_money(debtor.owed)}

    def _get_debtor(self, addressee: Addressee) -> Debtor:
        """Return an addressee's debtor.

        For a family's joint letter, it has all the family's dues, each with its own reminders.
        """
        if not addressee.joint_ids:
            return self.debtors[addressee.party_id]

        family = [self.debtors[party_id] for party_id in addressee.joint_ids]
        history = {due_id: letters for debtor in family for due_id, letters in debtor.reminder_history.items()}
        dues = sorted((due for debtor in family for due in debtor.dues), key=lambda due: due.year)
        bounces = tuple(bounce for debtor in family for bounce in debtor.bounces)
        # The letter is for former members as soon as it names one.
        left_on = max((debtor.left_on for debtor in family if debtor.left_on), default=None)
        return replace(family[0], dues=tuple(dues), bounces=bounces, reminder_history=history, left_on=left_on)

    def _build_dues_values(self, debtor: Debtor, dues: Collection[DueRow]) -> dict[str, Any]:
        """Build the merge values that describe some of a debtor's dues."""
        received = sum((due.paid for due in dues), ZERO)
        return {
            "dues": self._format_dues(debtor, dues),
            "dues_title": format_dues_title(dues),
            "received": self._format_money(received) if received else "",
            "due_on": format_date(min(due.due_on for due in dues)),
        }

    def _format_dues(self, debtor: Debtor, dues: Collection[DueRow]) -> str:
        """Name some of a debtor's dues; a family's letter says whose they are."""
        is_family = len({due.party_id for due in debtor.dues}) > 1
        return format_family_dues_phrase(dues) if is_family else format_dues_phrase(dues, debtor.reader)

    def _format_dated_amounts(self, parts: Iterable[ScheduledInstalment]) -> str:
        """Format what follows « depuis le » or « au plus tard le »: one date, or several with their amounts."""
        amounts: dict[date, Decimal] = {}
        for part in parts:
            amounts[part.due_on] = amounts.get(part.due_on, ZERO) + part.amount

        if len(amounts) == 1:
            return format_date(min(amounts))

        first, *later = (f"{format_date(day)} ({self._format_money(amounts[day])})" for day in sorted(amounts))
        return format_list([first, *(_("on {date_and_amount}", date_and_amount=text) for text in later)])

    def _format_money(self, amount: Decimal) -> str:
        return format_money(amount, self.stationery.association.currency)


@dataclass(frozen=True, kw_only=True)
class DuesCallLetters(DebtLetters):
    """Render the call for the dues of the season that starts in ``year``, with unpaid dues of earlier seasons."""

    year: int
    enrollees: Mapping[int, tuple[Enrollee, ...]] = field(default_factory=dict)  # by due id
    activity_names: Mapping[int, str] = field(default_factory=dict)
    supplement_ids: frozenset[int] = frozenset()
    is_taxed: bool = False
    measure: SizeMeasure = SizeMeasure.HEADCOUNT

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the headcount coupon for a due with a bracket, or else the inherited block."""
        due = self._get_due(addressee)
        if placeholder == COUPON and due.bracket:
            return build_size_coupon(
                self.stationery.association, self.readers[addressee.party_id], self.measure, due.called_on
            )
        return super().build_placeholder_part(placeholder, addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the due's year, amount, period, headcount, reduction and arrears to the template values."""
        debtor = self._get_debtor(addressee)
        due = self._get_due(addressee)
        enrollees = self.enrollees.get(due.id, ())
        called = self._format_money(due.called)
        parts = due.unpaid_parts or due.list_payable_parts()
        reduction = due.reduction
        if not reduction and any(member.family_reduction for member in enrollees):
            reduction = pgettext("name of a reduction", "family")

        return {
            **super().build_extra_values(addressee),
            **self._build_dues_values(debtor, [due]),
            "due_on": self._format_dated_amounts(parts),
            "deadline": self._format_deadline(parts),
            "year": due.label,
            "called": _("{amount} including tax", amount=called) if self.is_taxed else called,
            "rest": self._format_money(due.unpaid),
            "period": format_due_period(due),
            **_build_size_values(
                self, self.measure, self.measure.pick(due.headcount, due.turnover) if due.bracket else None
            ),
            "reduction": reduction,
            "activities": format_activities_phrase(enrollees, self.activity_names, self.supplement_ids),
            "discount": format_applied_discount(enrollees, due.reduction, self.stationery.association.currency),
            "earlier_dues": format_earlier_dues([other for other in debtor.dues if other is not due]),
        }

    def _format_deadline(self, parts: Sequence[ScheduledInstalment]) -> str:
        """Format « au plus tard le … », or « dès réception » for what is late already."""
        on = self.stationery.on
        to_come = [part for part in parts if part.due_on >= on]
        if not to_come:
            return _("on receipt")

        dates = self._format_dated_amounts(to_come)
        if not (overdue := sum_overdue(parts, on)):
            return _("by {dates} at the latest", dates=dates)
        if len(to_come) == 1:
            dates += f" ({self._format_money(to_come[0].amount)})"
        return _(
            "on receipt ({amount}), then by {dates} at the latest", amount=self._format_money(overdue), dates=dates
        )

    def _get_due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self._get_debtor(addressee).dues if due.year == self.year)


@dataclass(frozen=True, kw_only=True)
class HeadcountRequestLetters(LetterCorrespondence):
    """Render the letters that ask members for their headcount or turnover on the date ``counted_on``.

    ``headcounts`` are those known for that date, by party id, and ``season`` names the season that they price.
    """

    headcounts: Mapping[int, int | None]
    measure: SizeMeasure
    counted_on: date
    season: str

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the headcount coupon, which is this letter's only block."""
        return build_size_coupon(
            self.stationery.association, self.readers[addressee.party_id], self.measure, self.counted_on
        )

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the season, the known headcount and the date on which to count."""
        return {
            "year": self.season,
            **_build_size_values(self, self.measure, self.headcounts[addressee.party_id]),
            "by_turnover": self.measure is SizeMeasure.TURNOVER,
            "counted_on": format_date(self.counted_on),
        }


def _build_size_values(letters: LetterCorrespondence, measure: SizeMeasure, size: int | None) -> dict[str, str]:
    """Build the template value of each measure. Only that of the scale has a text, if the size is known."""
    currency = get_currency(letters.stationery.association.currency)
    return {
        other.value: other.format_size(size, currency) if size and other is measure else "" for other in SizeMeasure
    }
