"""The file of the accountant: its first page and its pieces, in one archive."""

from __future__ import annotations

import hashlib
import io
import zipfile
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from secretariat.base.formats import date_text, money, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.money import currency
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.books.phrases import difference_text, gap_words, gifts_text, span_text, standing_text, term_words
from secretariat.books.printing.tables import Cell, Table, fec_lines, tables
from secretariat.books.rows import Accounts, Piece
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.listing import Align, Column, Listing, write_listing
from secretariat.documents.summary import Part, Summary, write_summary
from secretariat.documents.target import Target
from secretariat.interchange.fec import fec_bytes, fec_name
from secretariat.interchange.writers import write_table

_RULES = (
    N_(
        "The entries follow from the calls, payments, slips and bank lines that were recorded. They are a part of the "
        "association’s accounts, and nobody has certified them."
    ),
    N_(
        "Dues are owed from the day of their call; called before their year, they are deferred income until it begins. "
        "A reduction, a cancellation, an unpaid cheque or a refund is dated of its own day."
    ),
    N_(
        "A transfer is at the bank from the day of its payment, a cheque from the day of its slip. A bank line that is "
        "not explained is in the suspense account, even if its payment was typed too."
    ),
    N_(
        "Only what members owe or advanced, deferred income and cheques in hand are brought forward: the opening "
        "balances of the bank and of the other accounts are not."
    ),
)
_LANDSCAPE_FROM = 7


def kind_of(accounts: Accounts, piece: Piece, table: Table) -> str:
    """The ending of a piece's file."""
    return ".txt" if piece is Piece.JOURNAL and accounts.has_fec else ".pdf" if table.is_paper else ".xlsx"


def name_of(accounts: Accounts, piece: Piece, table: Table) -> str:
    """Its name in the archive."""
    ending = kind_of(accounts, piece, table)
    if ending == ".txt":
        return fec_name(accounts.association.siret[:9], accounts.span.last_on)
    return safe_file_name(table.title + ending)


def write_piece(
    target: Target, accounts: Accounts, table: Table, head: Letterhead, progress: Progress | None = None
) -> int:
    """Write a piece on paper, with its period, its day and its total; the number of pages."""
    code, rows = accounts.association.currency, [*table.rows, table.totals()]
    figures = {at for row in rows for at, cell in enumerate(row) if isinstance(cell, (int, Decimal))}
    columns = (
        Column(title=title, width=width, align=Align.RIGHT if at in figures else Align.LEFT)
        for at, (title, width) in enumerate(table.headers)
    )
    listing = Listing(
        letterhead=head,
        title=table.title,
        notes=_notes(accounts),
        columns=tuple(columns),
        rows=[[_text(cell, code) for cell in row] for row in rows],
        is_landscape=len(table.headers) >= _LANDSCAPE_FROM,
    )
    return write_listing(target, listing, progress=progress)


class Archive:
    """The pieces that are wanted and hold something, behind the first page; ``names`` are those of their files.

    The ``originals``, names and bytes of what the banks sent, lie in a folder, numbered: banks give all one name.
    """

    def __init__(
        self, accounts: Accounts, pieces: Collection[Piece], head: Letterhead, originals: Iterable[tuple[str, bytes]]
    ) -> None:
        self._accounts, self._head = accounts, head
        self._folder = safe_file_name(_("Original statements"))
        self._originals = {
            f"{self._folder}/{safe_file_name(f'{rank:02} {name}')}": content
            for rank, (name, content) in enumerate(originals, start=1)
        }
        chosen = {piece: table for piece, table in tables(accounts).items() if piece in pieces}
        self._tables = {name_of(accounts, piece, table): table for piece, table in chosen.items()}
        self.names = (safe_file_name("0 " + _("Overview") + ".pdf"), *self._tables)

    def words(self) -> str:
        """The fingerprint of all that it says, but the day on which it is made."""
        said = (replace(self._summary(), notes=()), self._accounts.is_over, self._tables, *self._originals)
        return hashlib.sha256(repr(said).encode()).hexdigest()

    def content(self, folder: Path, progress: Progress) -> bytes:
        """The archive; workbooks pass through ``folder``. Raises ``Cancelled`` and ``EnvironmentFault``."""
        made, stamp = io.BytesIO(), (*self._accounts.today.timetuple()[:3], 12, 0, 0)
        names = (*self.names, *self._originals)
        with zipfile.ZipFile(made, "w") as archive:
            for done, name in enumerate(names):
                progress.update(done, len(names), name)
                entry = zipfile.ZipInfo(name, stamp)
                entry.external_attr = 0o644 << 16
                archive.writestr(entry, self._file(name, folder, progress), zipfile.ZIP_DEFLATED)
        progress.update(len(names), len(names))
        return made.getvalue()

    def _file(self, name: str, folder: Path, progress: Progress) -> bytes:
        if name in self._originals:
            return self._originals[name]
        accounts, table, paper = self._accounts, self._tables.get(name), io.BytesIO()
        if table is None:
            write_summary(paper, self._summary())
        elif name.endswith(".txt"):
            return fec_bytes(fec_lines(accounts))
        elif table.is_paper:
            write_piece(paper, accounts, table, self._head, progress)
        else:
            is_whole = not currency(accounts.association.currency).decimals
            rows = [*table.rows, table.totals(), (), *((note,) for note in (self._head.name, *_notes(accounts)))]
            cells = [[int(cell) if is_whole and isinstance(cell, Decimal) else cell for cell in row] for row in rows]
            headers = [title for title, _width in table.headers]
            write_table(folder / name, headers, cells, title=table.title, progress=progress)
            return (folder / name).read_bytes()
        return paper.getvalue()

    def _summary(self) -> Summary:
        accounts, code = self._accounts, self._accounts.association.currency
        amount = Column(title=_("Total"), width=2.2, align=Align.RIGHT)
        sums = []
        for total in accounts.totals:
            sign, name, count = term_words(accounts, total)
            agreed = difference_text(accounts, total) or _("the same")
            sums.append((f"{sign} {name}".strip(), count, money(abs(total.amount), code), agreed))
        held = [(name, table.detail, money(table.total, code)) for name, table in self._tables.items()]
        if files := len(self._originals):
            sent = ngettext("{count} file, as the bank sent it", "{count} files, as the bank sent them", files)
            held.append((self._folder, sent, ""))
        parts = (
            Part(
                title=_("Dues"),
                rows=sums,
                columns=(
                    Column(title=_("Line"), width=4.2),
                    Column(title=_("How many"), width=5),
                    amount,
                    Column(title=_("In the journal"), width=2.2, align=Align.RIGHT),
                ),
            ),
            Part(
                title=_("What is missing"),
                rows=[gap_words(gap, code) for gap in accounts.gaps],
                columns=(Column(title=_("Point to settle")), Column(title=_("What becomes of it"))),
                texts=() if accounts.gaps else (_("Nothing that the program can see."),),
            ),
            Part(
                title=_("In the file"),
                columns=(Column(title=_("File"), width=4.6), Column(title=_("What it holds"), width=4.6), amount),
                rows=held,
            ),
            Part(title=_("How the entries are made"), texts=(*map(_, _RULES), *filter(None, [gifts_text(accounts)]))),
        )
        return Summary(letterhead=self._head, title=_("File for the accountant"), notes=_notes(accounts), parts=parts)


def _notes(accounts: Accounts) -> tuple[str, ...]:
    made = _("Period {span}; drawn up on {date}.", span=span_text(accounts.span), date=date_text(accounts.today))
    return tuple(filter(None, (made, standing_text(accounts))))


def _text(cell: Cell, code: str) -> str:
    if isinstance(cell, Decimal):
        return money(cell, code)
    return short_date(cell) if isinstance(cell, date) else "" if cell is None else str(cell)
