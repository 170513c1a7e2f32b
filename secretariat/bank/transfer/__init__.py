"""Brings the lines of a statement in: each once, however often, and in whatever format, it is told."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain, count

from sqlalchemy import select

from secretariat.association.records import Association
from secretariat.bank.phrases import QUESTIONS, twins_question
from secretariat.bank.records import BankAccount, BankLayout, BankLine, BankStatement
from secretariat.bank.rows import TakenStatement
from secretariat.bank.rules import is_same_account
from secretariat.bank.transfer.overlap import Overlap
from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.interchange.statements.shapes import Question, Section, StatementFile, StatementLine
from secretariat.store.attachments import LARGEST, keep
from secretariat.store.units import WriteUnit

_SHOWN = 4


class WhichAccount(Refusal):
    """The file names an account that is not known, or none where there are several."""


class Unanswered(Refusal):
    """A list cannot be read before its ``question`` is answered."""

    def __init__(self, question: Question) -> None:
        super().__init__(QUESTIONS[question.about])
        self.question = question


class Arrival:
    """One file on its way in.

    ``account_id`` is the account that the user named, ``adds`` whether it may be one that is not known.
    """

    def __init__(
        self, unit: WriteUnit, file: StatementFile, file_name: str, *, account_id: int | None, adds: bool
    ) -> None:
        # Who imports at the same moment waits here, then sees these lines.
        unit.session.execute(select(Association.id).with_for_update())
        self._unit, self._file, self._file_name = unit, file, file_name
        self._chosen = None if account_id is None else unit.get(BankAccount, account_id)
        known = select(BankAccount).where(BankAccount.is_online == file.is_online).order_by(BankAccount.id)
        self._known: Sequence[BankAccount] = list(unit.session.scalars(known))
        self._adds = adds or not self._known
        self._layout = unit.session.scalar(select(BankLayout).where(BankLayout.layout == file.layout))
        self._new: list[BankAccount] = []
        self._accounts = [self._account(each) for each in file.sections]
        self._statements: dict[int, BankStatement] = {}
        self._added = [0] * len(file.sections)
        self._signs: set[bool] = set()

    def take(self, progress: Progress, twins: str = "") -> tuple[TakenStatement, ...]:
        """Write what is new. ``twins`` says what lines are that only their day and amount tie to known ones.

        Raises ``Cancelled``, and :class:`Unanswered` where that is not said.
        """
        sections = self._file.sections
        total, done = sum(each.count for each in sections), 0
        others, later = [self._told_otherwise(at) for at in range(len(sections))], [0] * len(sections)
        for at, lines in self._file.blocks:
            progress.update(done, total, _("Reading the statement"))
            done += len(lines)
            later[at] += sum(line.amount for line in lines if line.booked_on > (sections[at].closing_on or date.max))
            self._signs.update(line.amount > 0 for line in lines if line.amount)
            self._write(at, others[at].sift(lines, self._known_prints(at, lines)))
        if not twins and (pairs := [pair for each in others for pair in each.twins()]):
            raise Unanswered(twins_question(pairs, self._accounts[0].currency))
        for at, section in enumerate(sections):
            self._write(at, others[at].rest(are_same=twins == "same"))
            if others[at].is_answered or (not section.count and not self._is_known_balance(at)):
                self._statement(at)
            if (statement := self._statements.get(at)) is not None:
                statement.shared = others[at].shared()
                if later[at] and statement.closing is not None:  # the balance that was told is not the last one
                    statement.closing, statement.closing_on = statement.closing + _amount(later[at]), statement.last_on
        return tuple(self._taken(at, section) for at, section in enumerate(sections))

    def _write(self, at: int, lines: Sequence[StatementLine]) -> None:
        if lines:
            whose = {"account_id": self._accounts[at].id, "statement_id": self._statement(at).id}
            rows = [line._asdict() | whose | {"amount": _amount(line.amount)} for line in lines]
            self._unit.insert_rows(BankLine, rows)
            self._added[at] += len(lines)

    def keep(self, content: bytes) -> None:
        """Keep the file as it came, for the accountant, if it told anything new."""
        if self._statements and len(content) <= LARGEST:
            kind = "application/octet-stream"
            digest = keep(self._unit.session, content, file_name=self._file_name, media_type=kind)
            for statement in self._statements.values():
                statement.digest = digest

    def remember(self, answers: Mapping[str, str]) -> None:
        """Keep what was answered for the next file of the same layout, and whose it is if the file does not say it."""
        row = self._layout or BankLayout(layout=self._file.layout, answers={})
        is_named = any(each.number for each in self._file.sections)
        account_id = row.account_id if is_named or self._chosen is None else self._chosen.id
        kept = {**row.answers, **{about: answer for about, answer in answers.items() if about != "twins"}}
        if len(self._signs) > 1:  # next month's file may hold credits only
            kept["signed"] = "yes"
        if (row.account_id, row.answers) != (account_id, kept):
            row.account_id, row.answers = account_id, kept
            self._unit.add(row)

    def _account(self, section: Section) -> BankAccount:
        """Whose lines these are. Raises :class:`WhichAccount`."""
        everyone = [*self._known, *self._new]
        if section.number:
            same = (each for each in everyone if each.number and is_same_account(each.number, section.number))
            if (found := next(same, None)) is not None:
                return found
        if self._chosen is not None and len({each.number for each in self._file.sections}) == 1:
            self._chosen.number = self._chosen.number or section.number
            return self._chosen
        if not section.number:
            usual = self._layout.account_id if self._layout else None
            whose = [each for each in everyone if each.id == usual] or everyone
            if len(whose) == 1 and not (self._adds and self._known):
                return whose[0]
        if not self._adds:
            names = enumeration([each.name for each in self._known[:_SHOWN]])
            if section.number:
                raise WhichAccount(
                    N_("This statement is of another account, {number}. Add it, or say which one it is: {names}."),
                    number=section.number, names=names,
                )  # fmt: skip
            raise WhichAccount(N_("This file does not say which account it is of. Choose one: {names}."), names=names)
        self._new.append(self._unit.add(self._made(section)))
        return self._new[-1]

    def _made(self, section: Section) -> BankAccount:
        currency = section.currency or self._unit.session.scalar(select(Association.currency)) or ""
        end = section.number[-4:]
        name = "HelloAsso" if self._file.is_online else _("Account …{end}", end=end) if end else _("Bank account")
        names = {each.name for each in (*self._known, *self._new)}
        if name in names:
            others = (_("Account {number}", number=each) for each in chain([section.number] * bool(end), count(2)))
            name = next(each for each in others if each not in names)
        return BankAccount(name=name, number=section.number, currency=currency, is_online=self._file.is_online)

    def _known_prints(self, at: int, lines: Sequence[StatementLine]) -> dict[int, int]:
        """The ids of the lines that a copy of this file brought, by fingerprint."""
        same = BankLine.fingerprint.in_([line.fingerprint for line in lines])
        query = select(BankLine.fingerprint, BankLine.id).where(BankLine.account_id == self._accounts[at].id, same)
        return dict(self._unit.session.execute(query).all())

    def _told_otherwise(self, at: int) -> Overlap:
        """The lines of the same days that came from files of another layout."""
        section, session = self._file.sections[at], self._unit.session
        other = (BankStatement.account_id == self._accounts[at].id, BankStatement.layout != self._file.layout)
        if section.first_on is None or section.last_on is None:
            return Overlap()
        same = (*other, BankStatement.last_on >= section.first_on, BankStatement.first_on <= section.last_on)
        told = session.execute(select(BankStatement.first_on, BankStatement.last_on).where(*same))
        periods = [(first_on, last_on) for first_on, last_on in told]
        found = Overlap(periods, is_online=self._file.is_online)
        if periods:
            days = BankLine.booked_on.between(section.first_on, section.last_on)
            query = select(BankLine).join(BankStatement, BankStatement.id == BankLine.statement_id)
            copies = select(BankStatement.shared).filter_by(account_id=self._accounts[at].id, layout=self._file.layout)
            for shared in filter(None, session.scalars(copies)):
                found.found_before(shared)
            for line in session.scalars(query.where(*other, days)):
                found.add(line)
        return found

    def _statement(self, at: int) -> BankStatement:
        """What the file tells of an account, written with its first new line."""
        if at not in self._statements:
            section = self._file.sections[at]
            first_on = section.first_on or section.closing_on or self._unit.now.date()
            self._statements[at] = self._unit.add(
                BankStatement(
                    account_id=self._accounts[at].id, file_name=self._file_name, layout=self._file.layout,
                    first_on=first_on, last_on=section.last_on or first_on, line_count=section.count,
                    total=_amount(section.total), opening=_known(section.opening), closing=_known(section.closing),
                    closing_on=section.closing_on, unread_count=section.unread_count,
                )
            )  # fmt: skip
        return self._statements[at]

    def _is_known_balance(self, at: int) -> bool:
        """Whether an account without a movement had the same balance on the same day in another file."""
        section = self._file.sections[at]
        found = select(BankStatement.id).where(
            BankStatement.account_id == self._accounts[at].id, BankStatement.closing == _known(section.closing),
            BankStatement.closing_on == section.closing_on,
        )  # fmt: skip
        return self._unit.session.scalar(found.limit(1)) is not None

    def _taken(self, at: int, section: Section) -> TakenStatement:
        return TakenStatement(
            account=self._accounts[at].name, currency=self._accounts[at].currency, first_on=section.first_on,
            last_on=section.last_on, line_count=section.count, added_count=self._added[at],
            total=_amount(section.total), opening=_known(section.opening), closing=_known(section.closing),
            pending_count=section.pending, unread_count=section.unread_count,
            unread=tuple((line, cell) for line, cell in section.unread),
        )  # fmt: skip


def _amount(hundredths: int) -> Decimal:
    return Decimal(hundredths).scaleb(-2)


def _known(hundredths: int | None) -> Decimal | None:
    return None if hundredths is None else _amount(hundredths)
