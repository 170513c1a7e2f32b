"""The four cards of « Comptable »: what is missing, the sum, the pieces, the lock."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QLabel, QWidget

from secretariat.base.formats import money, short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.books.phrases import difference_text, gap_words, standing_text, term_words
from secretariat.books.printing import kind_of, name_of
from secretariat.books.printing.tables import Table
from secretariat.books.rows import Accounts, Gap, Lack, Piece
from secretariat.books.rules.periods import DAY
from secretariat.books.rules.totals import Term
from secretariat.directory.places import BankLines, LateDues, NewPayment, NewSlip, Payments, Place
from secretariat.ui.widgets.basics import (
    Picture,
    Pill,
    Tile,
    boxed,
    button,
    clear,
    column,
    icon_button,
    label,
    line,
    named,
    row,
    set_shown,
    show_added,
    spaced,
)
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card

_MARGINS = (16, 12, 16, 12)
_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


def _remedy(lack: Lack) -> tuple[str, str, Place | Piece | None]:
    """The pictogram of what is missing, the verb that sees to it, and where; nowhere for unlocking."""
    return {
        Lack.NO_STATEMENT: ("bank", pgettext("books", "Import"), BankLines()),
        Lack.STATEMENT: ("bank", pgettext("books", "Import"), BankLines()),
        Lack.DISAGREEING: ("alert", _("See to it"), BankLines()),
        Lack.APART: ("alert", pgettext("books", "See"), BankLines()),
        Lack.LATER: ("clock", pgettext("books", "See"), BankLines()),
        Lack.UNSEEN: ("alert", pgettext("books", "See"), Payments()),
        Lack.TWICE: ("link", pgettext("books", "Match"), BankLines()),
        Lack.LATE_LINES: ("lock", _("Unlock…"), None),
        Lack.CHEQUES: ("cheque", _("Bring to the bank"), NewSlip()),
        Lack.KEPT: ("clock", pgettext("books", "See"), NewPayment()),
        Lack.BOUNCES: ("alert", _("See to it"), BankLines()),
        Lack.GONE_BACK: ("alert", pgettext("books", "See"), Payments()),
        Lack.LINES: ("link", _("Explain"), BankLines()),
        Lack.SLIPS: ("cheque", pgettext("books", "Match"), BankLines()),
        Lack.CREDITS: ("euro", pgettext("books", "See"), Payments()),
        Lack.LEFT: ("door", pgettext("books", "See"), LateDues()),
        Lack.PLACES: ("calendar", pgettext("books", "See"), Piece.PLACES),
    }[lack]


def piece_behind(accounts: Accounts, term: Term) -> Piece | None:
    """The list that adds up to a total, where the screen shows another figure: of all years, or of today."""
    if term is Term.CALLED:
        years = {each.year for each in accounts.dues if each.called}
        is_earlier = any(each.owed_before and each.year == accounts.year for each in accounts.dues)
        return Piece.DUES if accounts.dues and (is_earlier or years != {accounts.year}) else None
    if term is Term.OWED_AFTER:
        return Piece.OWED if accounts.is_over and accounts.total(term).amount else None
    return Piece.PAYMENTS if term is not Term.OWED_BEFORE and accounts.payments else None


def _amount(role: str = "medium") -> QLabel:
    made = label("", role)
    made.setAlignment(_RIGHT)
    return made


def _wrapped(text: str, role: str) -> QLabel:
    """No higher than its lines at the width that it has: the page would scroll for nothing."""
    made = label(text, role)
    made.setWordWrap(True)
    return made


class GapsCard(Card):
    """``remedy_asked`` gives where something is seen to or listed, or nothing where the lock is in the way."""

    remedy_asked = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.title, self.note = label("", "sub"), _wrapped("", "small")
        self._lines = column(spacing=10)
        self._shown: object = None
        self.add(self.title, self._lines, self.note)

    def show_accounts(self, accounts: Accounts, *, can_write: bool) -> None:
        """Under a lock, what is missing is seen to on a day that is open; only the statements no longer change."""
        gaps, is_locked = accounts.gaps, accounts.locking is not None
        missing = ngettext("{count} thing is missing", "{count} things are missing", len(gaps))
        self.title.setText(missing if gaps else _("Nothing is missing"))
        self.note.setText(
            _("Nothing is blocked: what remains is pointed out to the accountant.")
            if gaps
            else _("Of the statements, cheques and payments that the program knows of.")
        )
        if self._shown != (gaps, is_locked):  # the cursor stays on its button
            self._shown = (gaps, is_locked)
            clear(self._lines)
            for gap in gaps:
                is_open = not is_locked or gap.lack not in (Lack.NO_STATEMENT, Lack.STATEMENT, Lack.DISAGREEING)
                is_held = is_locked and gap.lack in (Lack.APART, Lack.LATER)  # unlocking puts lines on their days
                self._lines.addWidget(self._line(gap, accounts.association.currency, can_write and is_open, is_held))
            show_added(self._lines)

    def _line(self, gap: Gap, code: str, has_remedy: bool, is_held: bool) -> QWidget:
        (icon, verb, place), (said, detail) = _remedy(Lack.LATE_LINES if is_held else gap.lack), gap_words(gap, code)
        words = column(_wrapped(said, "medium"), _wrapped(detail, "small"), spacing=0)
        made = row(Tile(icon, "bad" if icon == "bank" else "warn", 32), (words, 1), spacing=10)
        if has_remedy:
            remedy = button(verb, compact=True, on=partial(self.remedy_asked.emit, place))
            made.addWidget(named(remedy, f"{verb}, {said}"))
        return boxed(made)


class TotalsCard(Card):
    """``term_chosen`` gives the line whose screen, or whose difference, is asked for."""

    term_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS)
        self.title = ElidedLabel("", "sub")
        self.amounts = {term: _amount("strong" if term is Term.OWED_AFTER else "medium") for term in Term}
        self.links = {term: button("", "link", compact=True, on=partial(self.term_chosen.emit, term)) for term in Term}
        self._marks = {term: Picture("check", "ok") for term in Term}
        names = {term: label("", "strong" if term is Term.OWED_AFTER else "") for term in Term}
        self._words = {term: (label("", "medium"), names[term], ElidedLabel("", "small")) for term in Term}
        grid = QGridLayout()
        spaced(grid)
        grid.setVerticalSpacing(2)
        grid.addWidget(self.title, 0, 0, 1, 3)
        grid.addWidget(label(_("as on the screen"), "small"), 0, 4, 1, 2)
        for at, term in enumerate(Term, start=1):
            sign, name, count = self._words[term]
            grid.addWidget(sign, 2 * at, 0)
            grid.addLayout(row(name, (count, 1)), 2 * at, 1)
            grid.addWidget(self.amounts[term], 2 * at, 2)
            grid.addWidget(self._marks[term], 2 * at, 4)
            grid.addWidget(self.links[term], 2 * at, 5, Qt.AlignmentFlag.AlignLeft)
            grid.setRowMinimumHeight(2 * at, 28)
        grid.addWidget(line(), 2 * len(Term) - 1, 0, 1, 6)
        grid.setColumnStretch(1, 1)
        for at, width in ((0, 14), (3, 4), (5, 170)):
            grid.setColumnMinimumWidth(at, width)
        self.add(grid)

    def show_accounts(self, accounts: Accounts) -> None:
        """Each amount is that of the screen or the list which its link opens, as at the first or the last day."""
        year = accounts.year
        self.title.setText(_("The accounts of dues {year}", year=year).strip())
        screens = {
            Term.OWED_BEFORE: _("Period before"),
            Term.OWED_AFTER: pgettext("dues", "To collect"),
            Term.CALLED: _("Campaign {year}", year=year),
        }
        for total in accounts.totals:
            term, said, off = total.term, term_words(accounts, total), difference_text(accounts, total)
            for shown, text in zip(self._words[term], said, strict=True):
                shown.setText(text)
            self.amounts[term].setText(money(abs(total.amount), accounts.association.currency))
            self._marks[term].set_picture(*(("alert", "bad") if off else ("check", "ok")))
            link = _("See the detail") if piece_behind(accounts, term) else screens.get(term, _("Payments"))
            link = _("{difference} · Report it", difference=off) if off else link
            self.links[term].setText(link)
            self.links[term].setAccessibleDescription(f"{said[1]}, {self.amounts[term].text()}")


class PieceLine(QWidget):
    """One piece: ticked or not, what it holds, its kind and its total."""

    look_asked = Signal()
    siren_asked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.tick = QCheckBox()
        self.tick.setChecked(True)
        self.title, self.detail = ElidedLabel("", "medium"), ElidedLabel("", "small")
        self.complete = button(_("Give the SIRET"), "link", compact=True, on=self.siren_asked.emit)
        self.kind, self.amount = Pill(small=True), named(_amount(), "", least=104)
        self.look = icon_button("file", _("Look at it"), compact=True, on=self.look_asked.emit)
        words = column(self.title, self.detail, spacing=0)
        self.setLayout(row(self.tick, (words, 1), self.complete, self.kind, self.amount, self.look))

    def show_table(self, accounts: Accounts, piece: Piece, table: Table) -> None:
        """A FEC that cannot be named says so; the journal then comes as a workbook."""
        kind, detail = {".txt": "FEC", ".pdf": "PDF"}.get(kind_of(accounts, piece, table), "Excel"), table.detail
        lacks_siren = piece is Piece.JOURNAL and accounts.wants_fec and not accounts.has_fec
        if lacks_siren or kind == "FEC":
            first = _("No FEC without the SIREN") if lacks_siren else name_of(accounts, piece, table)
            detail = f"{first} · {detail}"
        set_shown(self.complete, lacks_siren)
        self.title.setText(table.title)
        self.detail.setText(detail)
        self.kind.set_state(kind)
        self.amount.setText(money(table.total, accounts.association.currency))
        self.tick.setAccessibleName(table.title)
        self.look.setAccessibleDescription(table.title)


class PiecesCard(Card):
    """What goes into the file; a piece that holds nothing is not shown."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.lines = {piece: PieceLine() for piece in Piece}
        self.add(
            row(label(_("In the file"), "sub"), None, label(_("one .zip file, with a first page"), "small")),
            *self.lines.values(),
        )

    def show_tables(self, accounts: Accounts, tables: Mapping[Piece, Table]) -> None:
        for piece, shown in self.lines.items():
            set_shown(shown, piece in tables)
            if piece in tables:
                shown.show_table(accounts, piece, tables[piece])

    def chosen(self) -> list[Piece]:
        """The pieces that are shown and ticked."""
        return [piece for piece, shown in self.lines.items() if not shown.isHidden() and shown.tick.isChecked()]


class LockCard(Card):
    """What locking does, and its button; or who locked, and when."""

    def __init__(self, on_lock: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.pill, self.text = Pill(), _wrapped("", "small")
        self.lock = button("", icon="lock", on=on_lock)
        self.add(
            row(Picture("lock"), label(pgettext("books", "Lock"), "sub"), None, self.pill),
            self.text,
            (self.lock, Qt.AlignmentFlag.AlignLeft),
        )

    def show_accounts(self, accounts: Accounts, *, can_write: bool) -> None:
        last_on, locking, until = accounts.span.last_on, accounts.locking, accounts.locked_until
        first = standing_text(accounts) if locking else ""
        if not locking and until is not None and until >= accounts.span.first_on:
            first = _("The accounts are locked already, until {date}.", date=short_date(until))
        said = (
            _("The accounts no longer change until {date}.", date=short_date(locking.until))
            if locking
            else _("Afterwards, the accounts no longer change until {date}.", date=short_date(last_on))
        )
        later = _(
            "An unpaid cheque or a mistake is noted on the day it is found, and the accountant’s figures stay true."
        )
        self.text.setText(f"{first} {said} {later}".strip())
        if locking:
            self.pill.set_state(pgettext("books", "Locked"), "ok", "done")
        else:
            self.pill.set_state(pgettext("books", "Open"), "info", "wait")
        self.lock.setText(
            _("Lock until {date}", date=short_date(last_on))
            if accounts.is_over
            else _("Lock from {date} on", date=short_date(last_on + DAY))
        )
        self.lock.setEnabled(accounts.is_over and can_write)
        set_shown(self.lock, locking is None)
