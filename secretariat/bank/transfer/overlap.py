"""The lines of a file that earlier files brought: banks word one movement differently in each format, or each week."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.bank.records import BankAccount, BankLine, BankStatement
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.texts import TICKET, are_same_words
from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.interchange.statements.shapes import Section, StatementLine
from secretariat.store.bulk import runs


class _Known(NamedTuple):
    said: str
    reference: str
    is_same_layout: bool


class Overlap:
    """Knows the lines that earlier files told of an account, by day and amount; each is one line only.

    A line is one of them when its text fits too. Where none fits it is a twin: only the user knows. HelloAsso exports
    each form by itself: there only the same payer is the same, and in the same layout only the same order.
    """

    def __init__(self, session: Session, account: BankAccount, layout: str) -> None:
        self._session, self._is_online = session, account.is_online
        told = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
        self._periods = {(each.first_on, each.last_on) for each in told}
        self._is_same_layout = {each.id: each.layout == layout for each in told}
        found = (each.shared["prints"] for each in told if each.layout == layout and each.shared)
        self._before = {print_: int(id_) for prints in found for id_, print_ in prints.items()}  # not asked again
        self._days: set[date] = set()
        self._lines: dict[tuple[date, int], dict[int, _Known]] = {}
        self._doubted: list[StatementLine] = []
        self._orders: dict[tuple[date, str, str], set[int]] = {}  # what a site told in another layout
        self._ids: set[int] = set()
        self._prints: dict[str, int] = {}
        self.is_answered = False  # the user said that a twin is the known line: that is to be kept

    def sift(self, lines: Sequence[StatementLine], known: Mapping[int, int]) -> list[StatementLine]:
        """The lines that are surely new; ``known`` are ids by fingerprint. Those that may be known are kept back."""
        self._ids.update(known.values())
        unknown = [each for each in lines if each.fingerprint not in known]
        self._read({each.booked_on for each in unknown} - self._days)
        self._doubted += filter(self._may_be_known, unknown)
        return [each for each in unknown if not self._may_be_known(each)]

    def settle(self) -> None:
        """Once all were sifted: find the known lines that no fingerprint took, by their texts."""
        for lines in self._lines.values():
            for id_ in self._ids.intersection(lines):
                del lines[id_]
        for line in self._doubted:
            if (id_ := self._before.get(line.fingerprint, 0)) in self._free(line):
                self._take(id_, line)
        taken, left = set(self._prints.values()), []
        for line in (each for each in self._doubted if each.fingerprint not in taken):
            if id_ := next((id_ for id_, known in self._free(line).items() if self._fits(known, line)), 0):
                self._take(id_, line)
            else:
                left.append(line)
        self._doubted = left

    def told_otherwise(self) -> StatementLine | None:
        """Once settled: a line of an order that is known by other amounts, as by its tickets and by its payment."""
        return next((each for each in self._doubted if self._of_order(each) - self._ids), None)

    def twins(self) -> Iterator[tuple[Movement, str]]:
        """Once settled: each twin, with the text of the known line that no other one is."""
        for line in () if self._is_online else self._doubted:
            if (known := next(iter(self._free(line).values()), None)) is not None:
                yield Movement(0, line.booked_on, Decimal(line.amount).scaleb(-2), self._said(line)), known.said

    def rest(self, *, are_same: bool) -> list[StatementLine]:
        """Those that were kept back and are new."""
        new = []
        for line in self._doubted:
            if are_same and not self._is_online and (free := self._free(line)):
                self._take(next(iter(free)), line)
                self.is_answered = True
            else:
                new.append(line)
        return new

    def refunds(self, section: Section) -> Iterator[StatementLine]:
        """Money out, on the last day of the file, for the known orders that it calls refunded and no longer paid."""
        for day, amount, email, reference, said in section.refunded:
            same = select(BankLine).filter_by(email=email, reference=reference, booked_on=date.fromisoformat(day))
            same = same.where(BankLine.statement_id.in_(self._is_same_layout))
            # A ticket is itself by its number, whatever was made of its promo code.
            its = BankLine.amount == Decimal(amount).scaleb(-2)
            its = its | (BankLine.text == said) if TICKET.search(said) else its
            found = self._session.scalars(same.where(its).order_by(BankLine.text != said, BankLine.id))
            if (paid := next((each for each in found.all() if each.id not in self._ids), None)) is not None:
                self._ids.add(paid.id)
                on, text = max(section.last_on or date.min, paid.booked_on), _("Refunded: {text}", text=paid.text)
                yield StatementLine(-paid.id, on, -int(paid.amount * 100), text, paid.payer, "", email, reference, None)

    def shared(self) -> dict[str, object] | None:
        """The known lines that were found, as a statement keeps them."""
        found = [list(each) for each in runs(sorted(self._ids), len(self._ids))]
        return {"runs": found, "prints": self._prints} if found else None

    def _read(self, days: set[date]) -> None:
        self._days |= days
        if told := [day for day in days if any(first <= day <= last for first, last in self._periods)]:
            earlier = BankLine.statement_id.in_(self._is_same_layout)
            query = select(BankLine).where(earlier, BankLine.booked_on.in_(told)).order_by(BankLine.id)
            for line in self._session.scalars(query):
                known = _Known(self._said(line), line.reference, self._is_same_layout[line.statement_id])
                self._lines.setdefault((line.booked_on, int(line.amount.scaleb(2))), {})[line.id] = known
                if self._is_online and line.reference and line.amount > 0 and not known.is_same_layout:
                    self._orders.setdefault((line.booked_on, line.reference, known.said), set()).add(line.id)

    def _of_order(self, line: StatementLine) -> set[int]:
        if not self._orders or line.amount <= 0:
            return set()
        return self._orders.get((line.booked_on, line.reference, self._said(line)), set())

    def _may_be_known(self, line: StatementLine) -> bool:
        return (line.booked_on, line.amount) in self._lines or bool(self._of_order(line))

    def _free(self, line: StatementLine) -> dict[int, _Known]:
        return self._lines.get((line.booked_on, line.amount), {})

    def _take(self, id_: int, line: StatementLine) -> None:
        del self._free(line)[id_]
        self._ids.add(id_)
        self._prints[str(id_)] = line.fingerprint

    def _said(self, line: StatementLine | BankLine) -> str:
        if self._is_online:
            return fold(line.email or line.payer)
        return line.text if line.payer in line.text else f"{line.text} {line.payer}"

    def _fits(self, known: _Known, line: StatementLine) -> bool:
        """In one layout the bank only adds words to a line, or takes some away; its reference stays."""
        said, is_same_reference = self._said(line), known.reference == line.reference
        if self._is_online:
            return known.said == said and (not known.is_same_layout or (is_same_reference and bool(line.reference)))
        if not known.is_same_layout:
            return are_same_words(known.said, said)
        short, long = sorted((set(fold(each).split()) for each in (known.said, said)), key=len)
        return is_same_reference and short <= long and are_same_words(known.said, said)
