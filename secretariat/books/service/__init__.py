"""The accounts of a period, and the file that is made of them."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.actions import reading
from secretariat.association.printing import letterhead
from secretariat.association.reads import logo
from secretariat.base.errors import EnvironmentFault, NotFound, Refusal
from secretariat.base.i18n import N_
from secretariat.base.leftovers import passing
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.books import reads
from secretariat.books.commands import NumberAccounts
from secretariat.books.phrases import span_text
from secretariat.books.printing import Archive
from secretariat.books.reads.gaps import of_places
from secretariat.books.records import AccountNumber, Handover
from secretariat.books.rows import Accounts, MadeFile, PaidPlace, Piece, Volunteered
from secretariat.books.rules.periods import Span
from secretariat.books.service.locking import LockActions
from secretariat.store.attachments import LARGEST, content_of, keep
from secretariat.store.following import refuse_overtaken
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit


class NothingHappened(Refusal):
    """There is nothing to give of a period."""


class BooksService(LockActions):
    """Derives the accounts, makes the file of the accountant, and locks; each method is one action or one read."""

    account_numbers = reading(reads.account_numbers)

    def __init__(
        self,
        store: Store,
        *,
        volunteered: Callable[[Session, date, date], tuple[Volunteered, ...]],
        for_places: Callable[[Session, date, date], Decimal],
        places: Callable[[Session, date, date], tuple[PaidPlace, ...]],
    ) -> None:
        """They read the time given in a period, and the money noted for places: both stand above the accounts."""
        super().__init__(store)
        self._volunteered, self._for_places, self._places = volunteered, for_places, places

    def accounts(self, span: Span | None = None) -> Accounts:
        """The accounts of a period; by default of last year while it awaits its lock, else of this one."""
        with self._store.read() as unit:
            return self._accounts(unit, span)

    def _accounts(self, unit: ReadUnit, span: Span | None) -> Accounts:
        found = reads.accounts(unit.session, span, self._today(unit))
        gaps = (*found.gaps, *of_places(self._for_places(unit.session, *found.span)))
        places = self._places(unit.session, *found.span)
        return replace(found, gaps=gaps, places=places, volunteered=self._volunteered(unit.session, *found.span))

    def number_accounts(self, command: NumberAccounts) -> None:
        """Give accounts the numbers that the accountant uses, in every period."""
        with self._store.write(N_("Numbers of the accounts changed")) as unit:
            refuse_overtaken(command.over, reads.account_numbers(unit.session))
            rows = {row.account: row for row in unit.session.scalars(select(AccountNumber))}
            for account, number in command.numbers.items():
                if account in rows:
                    rows[account].number = number
                elif number != account.value:
                    unit.add(AccountNumber(account=account, number=number))

    def make_file(
        self, target: Path, span: Span, pieces: Collection[Piece] = tuple(Piece), progress: Progress | None = None
    ) -> MadeFile:
        """Write the archive, whole or not at all, and keep it. Made again it is the same file: as long as it would say
        the same, and under a lock whatever else changed since. Nothing is locked by this.

        Raises ``NothingHappened``, ``EnvironmentFault`` and ``Cancelled``.
        """
        with self._store.read() as unit:
            accounts = self._accounts(unit, span)
            if accounts.is_empty:
                raise NothingHappened(N_("Nothing happened {span}: choose another period."), span=span_text(span))
            originals = reads.originals(unit.session, span) if Piece.LINES in pieces else ()
            archive = Archive(accounts, pieces, letterhead(accounts.association, logo(unit.session)), originals)
            contents, words = "/".join(archive.names), archive.words()
            kept = _made_before(unit.session, accounts, contents, words)
        with replacing(target) as partial, TemporaryDirectory(prefix=partial.stem, dir=partial.parent) as folder:
            try:
                content = kept or archive.content(passing(Path(folder)), progress or Progress())
            except EnvironmentFault as fault:  # of a piece, whose name would tell nothing
                raise fault.__cause__ or fault from None
            partial.write_bytes(content)
        digest = hashlib.sha256(content).hexdigest()
        is_last = accounts.given is not None and accounts.given.digest == digest
        if not is_last and not self._store.is_read_only:
            with self._store.write(N_("File for the accountant made, {span}"), span=span_text(span)) as write:
                if len(content) <= LARGEST:
                    keep(write.session, content, file_name=target.name, media_type="application/zip")
                write.add(
                    Handover(
                        first_on=span.first_on,
                        last_on=span.last_on,
                        made_on=accounts.today,
                        made_by=write.actor,
                        contents=contents,
                        digest=digest,
                        figures=accounts.figures,
                        words=words,
                    )
                )
        return MadeFile(digest=digest, names=archive.names, is_same=kept is not None)

    def write_given(self, digest: str, target: Path) -> None:
        """Write a file that was made before, byte for byte. Raises ``NotFound`` of one too large to be kept."""
        with self._store.read() as unit:
            content = content_of(unit.session, digest)
        with replacing(target) as partial:
            partial.write_bytes(content)


def _made_before(session: Session, accounts: Accounts, contents: str, words: str) -> bytes | None:
    for made in reads.files_of(session, accounts.span):
        is_final = accounts.locking is not None and made.made_on > made.last_on and made.figures == accounts.figures
        if not made.is_withdrawn and made.contents == contents and (is_final or made.words == words):
            try:
                return content_of(session, made.digest)
            except NotFound:  # it was too large to be kept
                return None
    return None
