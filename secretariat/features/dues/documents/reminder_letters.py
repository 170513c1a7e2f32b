"""Render the reminders and formal notices sent to those who are late."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, Self

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_list, format_long_date
from secretariat.features.dues.documents.letter_blocks import (
    build_dues_table,
    build_owed_shares_table,
)
from secretariat.features.dues.documents.letters import DebtLetters
from secretariat.features.dues.rows.debts import Debtor
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.shares import NamedShare
from secretariat.features.dues.rules.reminder_schedule import REMINDER_GRACE_PERIOD, ReminderLevel
from secretariat.features.dues.text.dues_phrases import (
    format_reminders_phrase,
)
from secretariat.features.dues.text.letter_template_types import (
    DEBTS_TABLE,
    DUES_REMINDER,
    DUES_TABLE,
)
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart

_STRIKING_OFF = re.compile(r"\bradi(?:ation|ée?s?|er|erons)\b", re.IGNORECASE)
"""Letters are always in French, and an association may have written this threat in its own words."""


def _find_striking_words(text: str) -> set[str]:
    """Return the words of a text that speak of striking off, without their agreement."""
    return {word.lower().rstrip("es") for word in _STRIKING_OFF.findall(text)}


class StrikingOffError(UserError):
    """Raised when a text would threaten to strike off somebody who has already left."""


@dataclass(frozen=True, kw_only=True)
class ReminderLetters(DebtLetters):
    """Render the reminder of the right level for each debtor.

    ``assembly`` is the date of the next general assembly at which only paid-up members vote.
    """

    assembly: date | None = None
    credit_notes: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by number of the invoice they lower
    shares: Mapping[int, tuple[NamedShare, ...]] = field(default_factory=dict)  # by due id

    @property
    def has_joint_letters(self) -> bool:
        return self.kind == DUES_REMINDER.name and not self.has_member_details

    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Render an addressee's letter. Raises ``StrikingOffError`` if it would threaten a former member with that."""
        letter = super().build_letter(addressee, by_email=by_email)
        if self._get_debtor(addressee).left_on is not None:
            paragraphs = [text for part in letter.parts if isinstance(part, LetterParagraphs) for text in part.texts]
            wording = " ".join((letter.subject, *paragraphs)).replace(addressee.name, "")
            # Only the words of the text count: « Radier » is also a surname.
            if _find_striking_words(wording) & _find_striking_words(self.full_text):
                raise StrikingOffError(N_("has left, and your text speaks of striking off"))
        return letter

    def exclude_threatened_leavers(self) -> Self:
        """Return a copy that leaves out the former members to whom the text would speak of striking off."""
        if not _STRIKING_OFF.search(self.full_text):
            return self
        return replace(self, addressees=tuple(map(self._exclude_if_threatened, self.addressees)))

    def _exclude_if_threatened(self, addressee: Addressee) -> Addressee:
        if addressee.exclusion_reason is None and self._get_debtor(addressee).left_on is not None:
            try:
                self.build_letter(addressee, by_email=bool(addressee.email))
            except UserError as error:
                return replace(addressee, exclusion_reason=(error.message, error.values))
        return addressee

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the inherited block, but list each person's lines for a family or for dues with activities."""
        dues = [
            replace(due, credit_notes=self.credit_notes.get(due.invoice, ()))
            for due in self._list_dated_dues(addressee)
        ]
        has_activities = any(share.activity_id for due in dues for share in self.shares.get(due.id, ()))
        if placeholder == DUES_TABLE and (addressee.joint_ids or has_activities):
            return build_owed_shares_table(dues, self.shares, self.stationery.association.currency)
        if placeholder in (DUES_TABLE, DEBTS_TABLE):
            return build_dues_table(dues, self.stationery.association.currency, self.stationery.on, is_reminder=True)
        return super().build_placeholder_part(placeholder, addressee)

    def format_variant_name(self, addressee: Addressee) -> str:
        debtor = self._get_debtor(addressee)
        level = debtor.cycle.choose_level(debtor.late_debts)
        return _("Reminder") if level is ReminderLevel.NOTICE else _(level.label)

    def list_reminded_ids(self, addressee: Addressee) -> list[int]:
        return [due.id for due in self.debtors[addressee.party_id].dues]

    def format_subtitle(self, addressee: Addressee) -> str:
        return self.format_variant_name(addressee)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add reminder history, bounced payment, reply deadline and assembly date to the template values."""
        debtor = self._get_debtor(addressee)
        debts = debtor.late_debts
        common_dates = [day for day in debts[0].reminder_dates if all(day in debt.reminder_dates for debt in debts)]
        most_reminded = debtor.cycle.list_most_reminded(debts)
        threatened = [due for due in debtor.dues if any(debt.id == due.id for debt in most_reminded)]
        parts = [part for due in self._list_dated_dues(addressee) for part in due.list_payable_parts()]
        names_member = any(self.debtors[id_].left_on is None for id_ in addressee.joint_ids or (addressee.party_id,))

        return {
            **super().build_extra_values(addressee),
            "due_on": self._format_dated_amounts(parts),
            "bounced": self._format_bounced_payment(addressee),
            "earlier_reminders": format_reminders_phrase(common_dates),
            "partial_reminders": self._format_partial_reminders(debtor, common_dates),
            "most_reminded_dues": self._format_dues(debtor, threatened) if len(threatened) < len(debts) else "",
            "is_last_reminder": len(most_reminded[0].reminder_dates) + 1 == debtor.cycle.count,
            "answer_by": format_date(self.stationery.on + REMINDER_GRACE_PERIOD),
            "assembly": format_long_date(self.assembly) if self.assembly and names_member else "",
            "is_still_member": debtor.left_on is None,
        }

    def _list_dated_dues(self, addressee: Addressee) -> list[DueRow]:
        """List the debtor's dues with the dates to quote: that of a refused instalment, else the due date."""
        dues = []
        for due in self._get_debtor(addressee).dues:
            if due.refused_on is not None:
                dues.append(replace(due, due_on=due.refused_on))
            else:
                dues.append(due)
        return dues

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

    def _format_partial_reminders(self, debtor: Debtor, common_dates: Collection[date]) -> str:
        """Cite the reminders that named only some of the dues, each with those dues; empty if there is none."""
        dues_by_dates: dict[tuple[date, ...], list[DueRow]] = {}
        for due, debt in zip(debtor.dues, debtor.late_debts, strict=True):
            if own_dates := tuple(day for day in debt.reminder_dates if day not in common_dates):
                dues_by_dates.setdefault(own_dates, []).append(due)

        phrases = [
            _("of {dues} in {reminders}", dues=self._format_dues(debtor, dues), reminders=format_reminders_phrase(days))
            for days, dues in dues_by_dates.items()
        ]
        return format_list(phrases)


@dataclass(frozen=True, kw_only=True)
class PaymentReminderLetters(ReminderLetters):
    """Render the reminder for places and sales, which has one level and says nothing of membership."""

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number) and super().is_member(addressee)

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

    def list_reminded_ids(self, addressee: Addressee) -> list[int]:
        """List the dues for which the notice threatens. It only asks for the others, whose reminders go on."""
        debtor = self.debtors[addressee.party_id]
        return [debt.id for debt in debtor.cycle.list_most_reminded(debtor.late_debts)]

    def format_variant_name(self, addressee: Addressee) -> str:
        return ""

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Add the days allowed to pay and the statute article on striking off to the template values."""
        return {
            **super().build_extra_values(addressee),
            "days_to_pay": ngettext("{count} day", "{count} days", self.days_to_pay),
            "striking_article": self.article,
        }
