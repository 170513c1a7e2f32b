"""Brings the lines of a statement in: each once, however often, and in whatever format, it is told."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import chain, count, islice

from sqlalchemy import select

from secretariat.association.records import Association
from secretariat.bank.phrases import OF_ONE_FILE, QUESTIONS, twins_question
from secretariat.bank.records import BankAccount, BankLayout, BankLine, BankStatement
from secretariat.bank.rows import TakenStatement
from secretariat.bank.rules import is_same_account
from secretariat.bank.transfer.overlap import Overlap
from secretariat.bank.transfer.whose import Fit, fit
from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.money import XPF
from secretariat.base.progress import Progress
from secretariat.interchange.statements.shapes import Question, Section, StatementFile, StatementLine
from secretariat.store.attachments import LARGEST, keep
from secretariat.store.units import WriteUnit

_SHOWN = 4
_BLOCK = 2_000
_AHEAD = timedelta(days=366)  # banks announce a debit, but not that long before


class WhichAccount(Refusal):
    """The file names an account that is not known, or none while its lines do not tell which one it is."""


class Untrue(Refusal):
    """A file tells what cannot be: a day far ahead, cents of francs, or a known order by other amounts."""


class Unanswered(Refusal):
    """A list cannot be read before its ``question`` is answered."""

    def __init__(self, question: Question) -> None:
        super().__init__(QUESTIONS[question.about.split()[0]])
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
        self._first = list(islice(file.blocks, 1))
        whose: dict[tuple[str, str], BankAccount] = {}
        for at, section in enumerate(file.sections):
            if section.last_on is not None and section.last_on > unit.now.date() + _AHEAD:
                message = N_("“{file}” goes until {day}: check its days, and the date of this computer.")
                raise Untrue(message, file=file_name, day=short_date(section.last_on))
            if (section.number, section.currency) not in whose:
                whose[section.number, section.currency] = self._account(at, section)
        self._accounts = [whose[each.number, each.currency] for each in file.sections]
        self._statements: dict[int, BankStatement] = {}
        self._added = [0] * len(file.sections)
        self._signs: set[bool] = set()

    def take(self, progress: Progress, twins: str = "") -> tuple[TakenStatement, ...]:
        """Write what is new. ``twins`` says what lines are that only their day and amount tie to known ones.

        Raises ``Cancelled``, :class:`Untrue`, and :class:`Unanswered` where that is not said.
        """
        sections = self._file.sections
        total, done = sum(each.count for each in sections), 0
        others = [Overlap(self._unit.session, each, self._file.layout) for each in self._accounts]
        later = [0] * len(sections)
        for at, lines in chain(self._first, self._file.blocks):
            if self._accounts[at].currency == XPF.code and any(line.amount % 100 for line in lines):
                message = N_("“{file}” has amounts with cents, and “{name}” is kept in francs: check the file.")
                raise Untrue(message, file=self._file_name, name=self._accounts[at].name)
            progress.update(done, total, _("Reading the statement"))
            done += len(lines)
            later[at] += sum(line.amount for line in lines if line.booked_on > (sections[at].closing_on or date.max))
            self._signs.update(line.amount > 0 for line in lines if line.amount)
            self._write(at, others[at].sift(lines, self._known_prints(at, lines)))
        for each in others:
            each.settle()
            if again := each.told_otherwise():
                message = N_(
                    "The order {order} of {day} came already in another export, with other amounts: it would "
                    "count twice. Keep to one kind of export, or export only the days that are missing."
                )
                raise Untrue(message, order=again.reference, day=short_date(again.booked_on))
        if not twins and (pairs := [pair for each in others for pair in each.twins()]):
            raise Unanswered(twins_question(pairs, self._accounts[0].currency))
        for at, section in enumerate(sections):
            rest = others[at].rest(are_same=twins == "same")
            for refund in others[at].refunds(section):
                rest.append(refund)
                section.count, section.total = section.count + 1, section.total + refund.amount
                section.pending -= 1
                section.first_on, section.last_on = section.first_on or refund.booked_on, refund.booked_on
            for start in range(0, len(rest), _BLOCK):  # a file that tells an account twice keeps each line back twice
                known = self._known_prints(at, block := rest[start : start + _BLOCK])
                self._write(at, [line for line in block if line.fingerprint not in known])
            if others[at].is_answered or not (section.count or section.refunded or self._is_known_balance(at)):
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
        """Keep the file as it came, for the accountant, if it told anything new. Not that of a site: it holds what
        people answered to its form."""
        if self._statements and not self._file.is_online and len(content) <= LARGEST:
            kind = "application/octet-stream"
            digest = keep(self._unit.session, content, file_name=self._file_name, media_type=kind)
            for statement in self._statements.values():
                statement.digest = digest

    def remember(self, answers: Mapping[str, str]) -> None:
        """Keep what was answered for the next file of the same layout, and whose it is if the file does not say it."""
        row = self._layout or BankLayout(layout=self._file.layout, answers={})
        is_named = any(each.number for each in self._file.sections)
        account_id = row.account_id if is_named or self._chosen is None else self._chosen.id
        kept = {**row.answers, **{about: answer for about, answer in answers.items() if about not in OF_ONE_FILE}}
        if len(self._signs) > 1:  # next month's file may hold credits only
            kept["signed"] = "yes"
        if (row.account_id, row.answers) != (account_id, kept):
            row.account_id, row.answers = account_id, kept
            self._unit.add(row)

    def _account(self, at: int, section: Section) -> BankAccount:
        """Whose lines these are. Raises :class:`WhichAccount`."""
        everyone = [each for each in (*self._known, *self._new) if _share_currency(each, section)]
        if section.number:
            same = (each for each in everyone if each.number and is_same_account(each.number, section.number))
            if (found := next(same, None)) is not None:
                return found
        if self._chosen is not None and len({each.number for each in self._file.sections}) == 1:
            if not _share_currency(self._chosen, section):
                message = N_("This statement is in {currency}, and “{name}” is not: add its account.")
                raise WhichAccount(message, currency=section.currency, name=self._chosen.name)
            self._chosen.number = self._chosen.number or section.number
            return self._chosen
        if not section.number and not self._adds and (found := self._unnamed(at, everyone)) is not None:
            return found
        if not self._adds:
            names = enumeration([each.name for each in self._known[:_SHOWN]])
            if section.number:
                raise WhichAccount(
                    N_("This statement is of another account, {number}. Add it, or say which one it is: {names}."),
                    number=section.number,
                    names=names,
                )
            if len(self._known) == 1:
                raise WhichAccount(
                    N_(
                        "This file does not say its account, and does not go on from the statements of “{name}”. "
                        "Is it of another account?"
                    ),
                    name=names,
                )
            raise WhichAccount(N_("This file does not say which account it is of. Choose one: {names}."), names=names)
        self._new.append(self._unit.add(self._made(section)))
        return self._new[-1]

    def _unnamed(self, at: int, accounts: Sequence[BankAccount]) -> BankAccount | None:
        """The one account that a file without a number goes with."""
        usual = self._layout.account_id if self._layout else None
        if self._file.is_online:  # each form is exported by itself
            whose = [each for each in accounts if each.id == usual] or accounts
        else:
            session, section, layout = self._unit.session, self._file.sections[at], self._file.layout
            lines = [line for its, block in self._first if its == at for line in block]
            fits = [fit(session, each, section, lines, None if each.id == usual else layout) for each in accounts]
            whose = [each for each, its in zip(accounts, fits, strict=True) if Fit.DOUBTED < its == max(fits)]
        return whose[0] if len(whose) == 1 else None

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

    def _statement(self, at: int) -> BankStatement:
        """What the file tells of an account, written with its first new line."""
        if at not in self._statements:
            section = self._file.sections[at]
            first_on = section.first_on or section.closing_on or self._unit.now.date()
            self._statements[at] = self._unit.add(
                BankStatement(
                    account_id=self._accounts[at].id,
                    file_name=self._file_name,
                    layout=self._file.layout,
                    first_on=first_on,
                    last_on=section.last_on or first_on,
                    line_count=section.count,
                    total=_amount(section.total),
                    opening=_known(section.opening),
                    closing=_known(section.closing),
                    closing_on=section.closing_on,
                    unread_count=section.unread_count,
                )
            )
        return self._statements[at]

    def _is_known_balance(self, at: int) -> bool:
        """Whether an account without a movement had the same balance on the same day in another file."""
        section = self._file.sections[at]
        found = select(BankStatement.id).where(
            BankStatement.account_id == self._accounts[at].id,
            BankStatement.closing == _known(section.closing),
            BankStatement.closing_on == section.closing_on,
        )
        return self._unit.session.scalar(found.limit(1)) is not None

    def _taken(self, at: int, section: Section) -> TakenStatement:
        return TakenStatement(
            account=self._accounts[at].name,
            currency=self._accounts[at].currency,
            first_on=section.first_on,
            last_on=section.last_on,
            line_count=section.count,
            added_count=self._added[at],
            total=_amount(section.total),
            opening=_known(section.opening),
            closing=_known(section.closing),
            pending_count=section.pending,
            foreign_count=section.foreign,
            unread_count=section.unread_count,
            unread=tuple((line, cell) for line, cell in section.unread),
        )


def _share_currency(account: BankAccount, section: Section) -> bool:
    return not section.currency or account.currency in ("", section.currency)


def _amount(hundredths: int) -> Decimal:
    return Decimal(hundredths).scaleb(-2)


def _known(hundredths: int | None) -> Decimal | None:
    return None if hundredths is None else _amount(hundredths)
