"""The accounts and their statements; each call that brings one in is one action."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from secretariat.association.actions import reading
from secretariat.bank import reads
from secretariat.bank.reads.matching import waiting_days
from secretariat.bank.records import BankStatement
from secretariat.bank.rows import AccountFinding, TakenFile
from secretariat.bank.service.files import keep_shared, remove_file
from secretariat.bank.service.matches import MatchActions
from secretariat.bank.transfer import Arrival, Unanswered
from secretariat.base.errors import Cancelled
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.interchange.foreign import open_statement
from secretariat.store.undo import UndoLog

_STALE = timedelta(days=548)  # the accounts of a year are closed within six months of its end


class _OnlyTried(Cancelled):
    """All that was written is taken back: the user only wanted to know."""


class BankService(MatchActions):
    """Reads bank statements, and payments of HelloAsso, keeps each of their lines once, and what it is."""

    accounts = reading(reads.accounts)
    statements = reading(reads.statements)
    lines = reading(reads.lines)
    waiting_days = reading(waiting_days)

    def register_counters(self, log: UndoLog) -> None:
        """No undoing takes a line away that another file holds too."""
        super().register_counters(log)
        log.guard(keep_shared)

    def remove_statement(self, statement_id: int) -> None:
        """Take back what one file told of an account; lines that another file holds too stay.

        Raises ``StillExplained``, and ``Locked`` for lines of a locked period.
        """
        with self._store.write("") as unit:
            statement = unit.get(BankStatement, statement_id)
            unit.label(N_("Bank statement “{file}” removed"), file=statement.file_name)
            remove_file(unit, statement)

    def missing(self) -> tuple[AccountFinding, ...]:
        """The days and the money that no file told."""
        with self._store.read() as unit:
            return tuple(reads.missing(unit.session))

    def set_balance(self, statement_id: int, closing: Decimal) -> None:
        """Note the balance at the end of a statement whose file told none."""
        with self._store.write(N_("Balance of the statement typed")) as unit:
            statement = unit.get(BankStatement, statement_id)
            statement.closing, statement.closing_on = closing, statement.last_on

    def import_file(
        self,
        source: Path | bytes,
        *,
        file_name: str = "",
        answers: Mapping[str, str] | None = None,
        account_id: int | None = None,
        adds_account: bool = False,
        dry_run: bool = False,
        progress: Progress | None = None,
    ) -> TakenFile:
        """Take what is new in a file: all of it or nothing; a dry run only tells what it would bring.

        Raises :class:`Unanswered`, ``WhichAccount``, ``Untrue``, ``UnreadableFile``, ``EnvironmentFault`` and
        ``Cancelled``.
        """
        from secretariat.interchange.tables import read_bytes

        progress = progress or Progress()
        name = file_name or (source.name if isinstance(source, Path) else "?")
        with self._store.read() as unit:
            remembered = reads.answers(unit.session)
        content = read_bytes(source, progress) if isinstance(source, Path) else source
        file = open_statement(content, file_name=name, answers=answers, remembered=remembered, progress=progress)
        if file.question is not None:
            raise Unanswered(file.question)
        try:
            with self._store.write(N_("Bank statement “{file}” imported"), file=name) as write:
                arrival = Arrival(write, file, name, account_id=account_id, adds=adds_account)
                taken = arrival.take(progress, (answers or {}).get("twins", ""))
                arrival.keep(content)
                arrival.remember(answers or {})
                write.session.flush()
                found, long_ago = tuple(reads.missing(write.session)), write.now.date() - _STALE
                if dry_run:
                    raise _OnlyTried
        except _OnlyTried:
            pass
        last_on = max((each.last_on for each in taken if each.last_on and each.added_count), default=date.max)
        return TakenFile(
            file_name=name,
            statements=taken,
            is_doubled=file.is_doubled,
            is_written=not dry_run,
            findings=found,
            stale_on=last_on if last_on < long_ago else None,
        )
