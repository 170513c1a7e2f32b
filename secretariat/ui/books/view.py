"""« Comptable »: see what is missing, make one file of a period, then lock it."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QMenu, QWidget

from secretariat.application import Application
from secretariat.association.printing import letterhead
from secretariat.base.databases import read_chosen
from secretariat.base.dates import add_months
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, enumeration, short_date
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.progress import Progress
from secretariat.books.phrases import file_name, span_text
from secretariat.books.printing import write_piece
from secretariat.books.printing.tables import Table, tables
from secretariat.books.rows import Accounts, MadeFile, Piece
from secretariat.books.rules.periods import Span
from secretariat.books.rules.totals import Term
from secretariat.directory.places import Dues, Identity, LateDues, Payments, Place, YearOfDues
from secretariat.interchange.messages import Attachment, Mail, write_mail
from secretariat.store.attachments import LARGEST, refuse_useless
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.books.cards import GapsCard, LockCard, PiecesCard, TotalsCard, piece_behind
from secretariat.ui.books.forms import open_numbers, open_unlocking
from secretariat.ui.books.periods import PeriodField
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.bug import BugDialog
from secretariat.ui.dues.side import LOW
from secretariat.ui.handing import open_file
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.printing import preview_print
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import Pill, button, column, icon_button, line, row, shortcut_hint, stacked
from secretariat.ui.widgets.panels import EmptyState, PageHeader, Panel, ScrollColumn, centred
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.steps import Step, StepsRail
from secretariat.ui.widgets.tabbing import set_tab_order

_NARROW = 1100


class AccountsView(Page):
    """A part of Cotisations: the head with its three steps, and four cards in two columns or in one."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self._can_write = context, not context.opened.store.is_read_only
        self.accounts: Accounts | None = None
        self._tables: dict[Piece, Table] = {}
        self._is_narrow: bool | None = None
        self._is_making = False
        self.pill, self.period, self.steps = Pill(), PeriodField(self), StepsRail()
        self.make = button(
            _("Make the file"),
            "primary",
            icon="download",
            on=self.export_rows,
            tip=shortcut_hint(_("Make the file"), "Ctrl+E"),
        )
        self.more = icon_button("more", _("More actions"), on=self._show_more)
        self.header = PageHeader(_("File for the accountant"), "", self.period, self.make, self.more)
        self.header.beside.insertWidget(1, self.pill)
        self._head = Panel("surface", margins=(24, 10, 24, 10), spacing=8)
        self._head.add(self.header, self.steps)
        self.gaps, self.totals, self.pieces = GapsCard(), TotalsCard(), PiecesCard()
        self.locking = LockCard(self.lock)
        self._body = Panel("window", margins=(24, 12, 24, 12))
        self._left, self._right = column(self.totals, self.pieces, None, spacing=12), column(None, spacing=12)
        self._columns = row((self._left, 7), (self._right, 3), spacing=16)
        self._body.add(self._columns, None)
        self.empty = EmptyState("table", "")
        self._stack = stacked(centred(self.empty, "window"), ScrollColumn(self._body))
        self.setLayout(column(self._head, line(), (self._stack, 1), spacing=0))
        self._arrange(is_narrow=False)
        self.live = Live(self, context)
        self._connect()
        self.make.setEnabled(False)
        self.choose(None)

    def _connect(self) -> None:
        self.period.chosen.connect(self.choose)
        self.steps.chosen.connect(self._go_to_step)
        self.gaps.remedy_asked.connect(self._see_to)
        self.totals.term_chosen.connect(self._follow)
        for piece, shown in self.pieces.lines.items():
            shown.tick.toggled.connect(self._say_steps)
            shown.look_asked.connect(partial(self.look_at, piece))
            shown.siren_asked.connect(lambda: self.context.go_to(Identity()))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        for each in (self.steps, self.header.subtitle):
            each.setVisible(self.height() >= LOW)
        self._arrange(is_narrow=self.width() < theme.current().px(_NARROW))

    def _arrange(self, *, is_narrow: bool) -> None:
        """In one column, what is missing comes first."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            for card in (self.gaps, self.locking):  # taken out otherwise, a card keeps the height that it had
                self._left.removeWidget(card)
                self._right.removeWidget(card)
            layout = self._left if is_narrow else self._right
            layout.insertWidget(0, self.gaps)
            layout.insertWidget(layout.count() - 1, self.locking)
            self._columns.setStretch(1, 0 if is_narrow else 3)

    def _order_keys(self) -> None:
        """Tab follows the steps, whenever a button was made."""
        buttons = [each for card in self.areas()[1:] for each in card.findChildren(QAbstractButton)]
        set_tab_order(self, (self.period, self.make, self.more, self.steps, *buttons))

    # Reading

    def choose(self, span: Span | None) -> None:
        """Show the accounts of a period; by default of the year in hand, which then stays the one shown."""
        shown = [span]

        def read(app: Application) -> tuple[Accounts, dict[Piece, Table]]:
            accounts = app.books.accounts(shown[0])
            shown[0] = accounts.span
            return accounts, tables(accounts)

        self.live.ask(read, self._show, on_refused=self._say_unread)

    def _show(self, found: tuple[Accounts, dict[Piece, Table]]) -> None:
        accounts, self._tables = found
        self.accounts = accounts
        said = span_text(accounts.span)
        self.header.subtitle.setText(said if accounts.is_over else _("{span} · not over: provisional file", span=said))
        self.period.show_accounts(accounts)
        self.make.setText(_("Make the file again") if accounts.given else _("Make the file"))
        self.make.setEnabled(not accounts.is_empty)
        self.empty.set_texts(
            _("Nothing happened in {year}", year=accounts.year)
            if accounts.year
            else _("Nothing happened in this period"),
            _("Choose another period above."),
        )
        self.empty.set_actions([])
        self._stack.setCurrentIndex(0 if accounts.is_empty else 1)
        self.gaps.show_accounts(accounts, can_write=self._can_write)
        self.totals.show_accounts(accounts)
        self.pieces.show_tables(accounts, self._tables)
        self.locking.show_accounts(accounts, can_write=self._can_write)
        self.pill.set_state(*_state(accounts))
        self._say_steps()
        if self._body.isVisible():
            self._order_keys()

    def _say_unread(self, refusal: Refusal) -> None:
        """Figures that may be old are not left in sight."""
        self.empty.set_texts(_("The dues could not be read"), str(refusal))
        self.empty.set_actions([button(_("Try again"), "primary", icon="refresh", on=self.live.again)])
        self._stack.setCurrentIndex(0)

    def _say_steps(self) -> None:
        if (accounts := self.accounts) is None:
            return
        given, is_locked, count = accounts.given, accounts.locking is not None, len(self.pieces.chosen()) + 1
        made = ngettext("{count} piece", "{count} pieces", count)
        if given is not None:
            made = _("To be sent again") if given.is_outdated else _("made on {date}", date=short_date(given.made_on))
        is_given = given is not None and not given.is_outdated
        told = ngettext("{count} point told of", "{count} points told of", len(accounts.gaps))
        points = told if is_given and accounts.gaps else _points(accounts)
        steps = (
            ("check", pgettext("books", "Check"), points, is_locked or is_given or not accounts.gaps),
            ("make", _("Make and send"), made, is_given),
            ("lock", pgettext("books", "Lock"), _("until {date}", date=short_date(accounts.span.last_on)), is_locked),
        )
        now = next((key for key, _name, _detail, is_done in steps if not is_done), "")
        self.steps.set_steps(
            [
                Step(
                    key=key, name=name, detail=detail, state="done" if is_done else "current" if key == now else "later"
                )
                for key, name, detail, is_done in (() if accounts.is_empty else steps)
            ]
        )

    # What is asked

    def export_rows(self) -> None:
        """Ask where, then make the file of what is ticked."""
        accounts, books = self.accounts, self.context.opened.books
        if accounts is None or accounts.is_empty or self._is_making:
            return
        target = self.context.ask_save(self, _("Make the file"), file_name(accounts), ((_("ZIP archive"), "*.zip"),))
        if target is not None:
            self._is_making = True
            act(
                self.context,
                partial(books.make_file, target, accounts.span, self.pieces.chosen()),
                lane="files",
                title=_("Making the accountant’s file"),
                on_done=partial(self._made, accounts, target),
                owner=self,
            ).ended.connect(self._ended)

    def _ended(self) -> None:
        self._is_making = False

    def _made(self, accounts: Accounts, target: Path, made: MadeFile) -> None:
        said = _("“{name}” made, the same as before", name=target.name) if made.is_same else ""
        self.context.notify(
            said or _("“{name}” made", name=target.name),
            written=target,
            action=_("Prepare the e-mail"),
            on_action=partial(self._prepare_mail, accounts, target),
        )
        if self.steps.isHidden() and accounts.is_over and accounts.locking is None:  # nothing else points to it
            self._go_to_step("lock")

    def _prepare_mail(self, accounts: Accounts, archive: Path) -> None:
        """A draft for the mail program, with the file: only the accountant's address is left to type."""
        context, name, period = self.context, accounts.association.name, span_text(accounts.span)

        def write(_progress: Progress) -> Path:
            try:
                content = read_chosen(archive, LARGEST)
            except OSError as error:
                raise Refusal(N_("“{name}” is no longer there: it was moved or deleted."), name=archive.name) from error
            refuse_useless(content, archive.name)
            attached = Attachment(name=archive.name, content=content, kind="application/zip")
            draft = passing(passing_folder("drafts") / f"{archive.stem}.eml")
            text = _(
                "Hello,\n\nPlease find attached our file {span}. Its first page gives the totals, and says what "
                "is missing.\n\n{name}",
                span=period,
                name=name,
            )
            subject = _("{name}: accounts {span}", name=name, span=period)
            write_mail(draft, Mail(name="", email="", subject=subject, text=text, attachments=(attached,)))
            return draft

        act(context, write, lane="files", on_done=partial(open_file, context), owner=self)

    def look_at(self, piece: Piece) -> None:
        """Show a piece on paper, whatever its kind in the file."""
        accounts, table, association = self.accounts, self._tables[piece], self.context.opened.association
        assert accounts is not None

        def write(target: Path, progress: Progress) -> int:
            return write_piece(target, accounts, table, letterhead(accounts.association, association.logo()), progress)

        preview_print(self.context, self, write, title=table.title, file_name=f"{table.title}.pdf")

    def lock(self) -> None:
        """Ask, then lock; Entrée answers « Pas maintenant »."""
        accounts, books = self.accounts, self.context.opened.books
        assert accounts is not None
        dues, payments = (accounts.total(term).count for term in (Term.CALLED, Term.RECEIVED))
        held = [ngettext("{count} due", "{count} dues", dues)]
        held.append(ngettext("{count} payment", "{count} payments", payments))
        if slips := len({each.slip for each in accounts.cheques}):
            held.append(ngettext("{count} deposit of cheques", "{count} deposits of cheques", slips))
        said = _("{things} can no longer change, nor anything before them.", things=enumeration(held))
        if count := len(accounts.gaps):
            said += " " + ngettext("{count} point is not settled.", "{count} points are not settled.", count)
        question = _("Lock the accounts until {date}?", date=short_date(accounts.span.last_on))
        if self.context.ask(self, question, said, verb=pgettext("books", "Lock"), safe=_("Not now")):
            self.make.setFocus()
            act(self.context, lambda _progress: books.lock(accounts.span.last_on))

    def menu(self) -> QMenu:
        """What is seldom needed."""
        menu, accounts = PlainMenu(self), self.accounts
        if accounts is not None:
            is_locked = accounts.locked_until is not None and accounts.locked_until >= accounts.span.first_on
            unlock = menu.addAction(_("Unlock…"), partial(open_unlocking, self, accounts))
            unlock.setEnabled(self._can_write and is_locked)
            numbers = menu.addAction(_("Numbers of the accounts") + "…", partial(open_numbers, self, accounts))
            numbers.setEnabled(self._can_write)
            for each in {each.digest: each for each in accounts.files}.values():
                said = _("Save the file of {date} again…", date=short_date(each.made_on))
                menu.addAction(said, partial(self._save_given, file_name(accounts), each.digest))
        return menu

    def _save_given(self, name: str, digest: str) -> None:
        """What the accountant holds, whatever the accounts say today."""
        context = self.context
        if (target := context.ask_save(self, _("Make the file"), name, ((_("ZIP archive"), "*.zip"),))) is not None:
            said = _("“{name}” made, the same as before", name=target.name)
            act(
                context,
                lambda _progress: context.opened.books.write_given(digest, target),
                lane="files",
                owner=self,
                on_done=lambda _none: context.notify(said, written=target),
            )

    def _show_more(self) -> None:
        menu = self.menu()
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.popup(self.more.mapToGlobal(QPoint(self.more.width() - menu.sizeHint().width(), self.more.height())))

    def _see_to(self, place: Place | Piece | None) -> None:
        if isinstance(place, Piece):
            self.look_at(place)
        elif place is not None:
            self.context.go_to(place)
        elif self.accounts is not None:
            open_unlocking(self, self.accounts)

    def _follow(self, term: Term) -> None:
        """To the screen that an amount equals; a difference is a fault of the program, to be reported."""
        accounts = self.accounts
        assert accounts is not None
        span = accounts.span
        if accounts.total(term).difference:
            BugDialog(self, "\n".join(map(str, (span, *accounts.totals))), accounts.figures[:8].upper()).open()
        elif (piece := piece_behind(accounts, term)) is not None:
            self.look_at(piece)
        elif term is Term.OWED_BEFORE:
            months = 3 if span in accounts.quarters else 12
            self.choose(Span(add_months(span.first_on, -months), span.eve))
        elif term is Term.CALLED:
            is_called = any(each.year == accounts.year for each in accounts.dues)
            self.context.go_to(YearOfDues(span.first_on.year) if is_called else Dues())
        else:
            self.context.go_to(LateDues() if term is Term.OWED_AFTER else Payments())

    def _go_to_step(self, key: str) -> None:
        card = {"check": self.gaps, "make": self.pieces}.get(key, self.locking)
        keep_in_sight(card)
        usable = (each for each in card.findChildren(QAbstractButton) if each.isVisible() and each.isEnabled())
        next(usable, self.make).setFocus(Qt.FocusReason.TabFocusReason)

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self._head, self.gaps, self.totals, self.pieces, self.locking]


def _points(accounts: Accounts) -> str:
    count = len(accounts.gaps)
    said = ngettext("{count} point to settle", "{count} points to settle", count)
    return said if count else pgettext("books", "Complete")


def _state(accounts: Accounts) -> tuple[str, str, str]:
    """The words, the tone and the sign of the pill beside the title."""
    if accounts.is_empty:
        return "", "neutral", ""
    if accounts.given is not None and accounts.given.is_outdated:
        return _("To be sent again"), "warn", "act"
    if accounts.locking is not None:
        return _("Locked on {date}", date=date_text(accounts.locking.locked_on)), "ok", "done"
    if accounts.gaps:
        return _points(accounts), "warn", "part"
    return (_points(accounts), "ok", "done") if accounts.is_over else (_("Provisional"), "info", "wait")
