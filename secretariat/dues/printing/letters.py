"""Calls, reminders and formal notices: one letter for all that a member owes."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.base.formats import date_text, long_date, money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.documents.letter_parts import Part
from secretariat.dues.phrases import dues_named, dues_title, earlier_named, period_text, reminders_named
from secretariat.dues.phrases.wordings import COUPON, SETTLING, TABLE
from secretariat.dues.printing import dues_table, headcount_coupon, reference_of, settling
from secretariat.dues.rows import DueRow
from secretariat.dues.rows.debtors import Debtor
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.headcounts import Outcome, counted_from
from secretariat.dues.rules.reminders import PATIENCE, Level, reminders_of
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee


@dataclass(frozen=True, kw_only=True)
class DebtLetters(WrittenLetters):
    """What letters about money owed have in common; ``debtors`` are those who may be written to, by party."""

    debtors: Mapping[int, Debtor]

    def standing(self, chosen: Collection[Addressee]) -> tuple[str, str]:
        owed = sum((self.debtors[each.party_id].owed for each in chosen), ZERO)
        return _("{amount} to ask for", amount=self._money(owed)), "neutral"

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        debtor = self.debtors[addressee.party_id]
        if place == TABLE:
            return dues_table(debtor.dues, self.stationery.association.currency)
        if place == SETTLING:
            return settling(self.stationery.association, debtor.owed, reference_of(debtor.dues))
        return None

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        debtor = self.debtors[addressee.party_id]
        return {**self._of(debtor, debtor.dues), "owed": self._money(debtor.owed)}

    def _of(self, debtor: Debtor, dues: Collection[DueRow]) -> dict[str, Any]:
        """What is said of some of the dues of a member."""
        received = sum((due.paid for due in dues), ZERO)
        return {
            "dues": dues_named(dues, debtor.reader),
            "dues_title": dues_title(dues),
            "received": self._money(received) if received else "",
            "due_on": date_text(min(due.due_on for due in dues)),
        }

    def _money(self, amount: Decimal) -> str:
        return money(amount, self.stationery.association.currency)


@dataclass(frozen=True, kw_only=True)
class CallLetters(DebtLetters):
    """The call for the dues of one year, with what is still owed of earlier ones."""

    year: int

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        due = self._due(addressee)
        if place == COUPON and due.bracket:
            return headcount_coupon(self.stationery.association, self.debtors[addressee.party_id], due)
        return super().part_at(place, addressee)

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        debtor, due = self.debtors[addressee.party_id], self._due(addressee)
        count = due.headcount if due.bracket else 0
        return {
            **super().own_values(addressee),
            **self._of(debtor, [due]),
            "year": due.label,
            "called": self._money(due.called),
            "period": period_text(due),
            "headcount": ngettext("{count} employee", "{count} employees", count) if count else "",
            "reduction": due.reduction,
            "earlier_dues": earlier_named([each for each in debtor.dues if each is not due]),
        }

    def _due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self.debtors[addressee.party_id].dues if due.year == self.year)


@dataclass(frozen=True, kw_only=True)
class RequestLetters(CallLetters):
    """What asks again for the headcount that the dues of a year depend on, and for no money."""

    def standing(self, chosen: Collection[Addressee]) -> tuple[str, str]:
        return WrittenLetters.standing(self, chosen)

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        due = self._due(addressee)
        return {**super().own_values(addressee), "counted_on": date_text(counted_from(due.starts_on, due.called_on))}


@dataclass(frozen=True, kw_only=True)
class CorrectionLetters(CallLetters):
    """What says that another headcount changed a call; ``credits`` are what members have paid too much, by party."""

    credits: Mapping[int, Decimal]

    def version(self, addressee: Addressee) -> str:
        due = self._due(addressee)
        if due.balance:
            return pgettext("dues", "Late") if due.overdue else pgettext("dues", "To come")
        return _(Outcome.CREDIT.label) if addressee.party_id in self.credits else pgettext("dues", "Paid")

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        return None if place == SETTLING and not self._due(addressee).balance else super().part_at(place, addressee)

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        due, credit = self._due(addressee), self.credits.get(addressee.party_id)
        last = due.corrections[-1]
        change = sum(line.amount for line in due.corrections if line.reason == last.reason)  # with its tax
        return {
            **super().own_values(addressee),
            "called_before": self._money(due.called - change),
            "owed": self._money(due.balance) if due.balance else "",
            "credit": self._money(credit) if credit else "",
            "is_late": bool(due.overdue),
        }


@dataclass(frozen=True, kw_only=True)
class ReminderLetters(DebtLetters):
    """The reminder that each one's delay asks for; ``assembly`` is the next one at which only who has paid votes."""

    assembly: date | None = None

    def version(self, addressee: Addressee) -> str:
        return _(self._level(addressee).label)

    def subtitle_of(self, addressee: Addressee) -> str:
        return self.version(addressee)

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {
            **super().own_values(addressee),
            "bounced": self._bounced(addressee),
            "earlier_reminders": reminders_named(self._reminders(addressee)),
            "is_last_reminder": len(self._reminders(addressee)) + 1 == self.debtors[addressee.party_id].cycle.count,
            "answer_by": date_text(self.stationery.on + PATIENCE),
            "assembly": long_date(self.assembly) if self.assembly else "",
        }

    def _bounced(self, addressee: Addressee) -> str:
        """« le chèque n° 4440004 de 600,00 € »: who sent one takes a plain reminder for a mistake."""
        if (bounce := self.debtors[addressee.party_id].bounce) is None:
            return ""
        amount = self._money(bounce.amount)
        if bounce.cheque_number:
            return _("the cheque no. {number} of {amount}", number=bounce.cheque_number, amount=amount)
        return _("the payment of {amount}", amount=amount)

    def _reminders(self, addressee: Addressee) -> tuple[date, ...]:
        debtor = self.debtors[addressee.party_id]
        return reminders_of(debtor.written, debtor.since)

    def _level(self, addressee: Addressee) -> Level:
        return self.debtors[addressee.party_id].cycle.level(len(self._reminders(addressee)))


@dataclass(frozen=True, kw_only=True)
class NoticeLetters(ReminderLetters):
    """The formal notice that may precede a striking off: a registered letter, never an e-mail."""

    days_to_pay: int
    article: str

    def version(self, addressee: Addressee) -> str:
        return ""

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {
            **super().own_values(addressee),
            "days_to_pay": ngettext("{count} day", "{count} days", self.days_to_pay),
            "striking_article": self.article,
        }
