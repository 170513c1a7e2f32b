"""One mailing beside the list: its figures, what is to be redone, and who got what."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.base import formats
from secretariat.base.i18n import _, ngettext
from secretariat.base.text import is_found
from secretariat.directory.places import Dues, OneEvent, OneMeeting
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import ON_THE_WAY, REACHED, TO_REDO, MessageState
from secretariat.ui.context import UiContext
from secretariat.ui.draw import BarPart
from secretariat.ui.live import Live
from secretariat.ui.mailing import words
from secretariat.ui.mailing.actions import MailingActions
from secretariat.ui.mailing.card import SaidLeft
from secretariat.ui.mailing.columns import found_by
from secretariat.ui.mailing.left import open_left
from secretariat.ui.mailing.message import open_message
from secretariat.ui.mailing.messages import open_readers
from secretariat.ui.mailing.redo import RedoSection
from secretariat.ui.mailing.returned import open_returned
from secretariat.ui.widgets.basics import Pill, boxed, button, column, icon_button, label, line, row, set_shown
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.lines import Entry, EntryList
from secretariat.ui.widgets.panels import Panel, Section, SidePanel
from secretariat.ui.widgets.plain import PlainMenu

WIDTH = 392
_SHOWN = 8
Shown = tuple[MailingRow, tuple[MessageRow, ...], tuple[int, ...]]  # and the letters that are no longer true


class Figure(QWidget):
    """A number and what it counts."""

    def __init__(self, tone: str = "") -> None:
        super().__init__()
        self._number, self._text = label("", "fig", tone=tone), label("", "small")
        self.setLayout(column(self._number, self._text, spacing=0))

    def say(self, number: int, text: str) -> None:
        """Nothing is said of none."""
        self._number.setText(formats.number(number))
        self._text.setText(text)
        set_shown(self, bool(number))


class MailingPanel(SidePanel):
    """Follows the mailing that is chosen."""

    def __init__(self, context: UiContext, actions: MailingActions, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._context, self._actions = context, actions
        self._row: MailingRow | None = None
        self._messages: tuple[MessageRow, ...] = ()
        self._listed: tuple[MessageRow, ...] = ()
        self._untrue: tuple[int, ...] = ()
        self.search = ""
        self.family, self.state = Pill(), Pill()
        self.more = icon_button("more", _("More actions"), on=self._open_more)
        self.set_head(4, self.family, self.state, None, self.more)
        self._build_figures()
        self.redo = RedoSection(context, actions)
        self.redo.returned_asked.connect(lambda: open_returned(self, context))
        self._redo = self._add_part(self.redo)
        self._build_letters()
        self._build_readers()
        self.body.add(None)
        self._live = Live(self, context)

    def _add_part(self, section: QWidget) -> QWidget:
        """Add a part that comes and goes with its hairline."""
        part = boxed(column(line(), section, spacing=0))
        self.add_section(part, rule=False)
        return part

    def _build_figures(self) -> None:
        self.title = label("", "title", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.delivered, self.posted, self.waiting, self.failed = Figure("ok"), Figure(), Figure(), Figure("bad")
        self.bar = StackBar(thickness=8)
        part = Panel("surface", margins=(16, 4, 16, 12), spacing=10)
        part.add(
            column(self.title, self.detail, spacing=1),
            row((self.delivered, 1), (self.posted, 1), (self.waiting, 1), (self.failed, 1)),
            self.bar,
        )
        self.add_section(part, rule=False)

    def _build_letters(self) -> None:
        self._printed, self._drafted = label("", "medium"), label("", "medium")
        self.posted_all, self.sent_all = SaidLeft(_("They are posted")), SaidLeft(_("Everything has left"))
        self.print_all = button(_("Print…"), "link", on=self._print_letters, compact=True)
        self.moved = label("", "small", tone="warn", wrap=True)
        self.untrue = label("", "small", tone="warn", wrap=True)
        self.keep = button("", "link", compact=True, on=lambda: self._actions.keep_letters(self._untrue))
        parts = []
        for said, more, left, state in (
            (self._printed, (self.print_all,), self.posted_all, MessageState.PRINTED),
            (self._drafted, (), self.sent_all, MessageState.DRAFTED),
        ):
            left.all_asked.connect(partial(self._record_left, state))
            left.some_asked.connect(self._choose_left)
            section = Section()
            section.add(row(said, None, *more, left))
            if state is MessageState.PRINTED:
                section.add(self.moved, self.untrue, row(self.keep, None))
            parts.append(self._add_part(section))
        self._to_post, self._to_send = parts

    def _build_readers(self) -> None:
        self.readers = EntryList(8)
        self.all_readers = button("", "link", on=self.open_readers, compact=True)
        section = Section()
        section.add(row(label(_("Recipients"), "strong"), None, self.all_readers), self.readers)
        self.add_section(section)

    def take_focus(self) -> None:
        """Go to the first reader."""
        lines = self.readers.lines()
        if lines:
            lines[0].setFocus(Qt.FocusReason.OtherFocusReason)

    # Showing

    def show_mailing(self, mailing_id: int, search: str = "") -> None:
        """Read a mailing and its messages; those who answer to a ``search`` come first."""
        self.search = search

        def read(app: Application) -> Shown:
            outbox = app.outbox
            return outbox.mailing(mailing_id), outbox.messages(mailing_id), outbox.untrue_letters(mailing_id)

        self._live.ask(read, self._show, on_refused=lambda _held_back: self.closed.emit())

    def _show(self, shown: Shown) -> None:
        self._row, self._messages, self._untrue = shown
        mailing = self._row
        self.family.set_state(words.family(mailing))
        state = words.standing(mailing)
        self.state.set_state(state.text, state.tone, state.sign)
        self.title.setText(mailing.title)
        at = self._context.local(mailing.created_at)
        day = f"{formats.weekday(at.date())} {words.day_of(at.date(), self._context.today())}"
        when = _("{date} at {time}", date=day[:1].upper() + day[1:], time=formats.time_text(at.time()))
        self.detail.setText(" · ".join(filter(None, (when, mailing.created_by))))
        self._show_figures(mailing)
        self._show_readers()

    def _show_figures(self, mailing: MailingRow) -> None:
        emails = sum(mailing.emails.get(state, 0) for state in REACHED)
        letters = sum(mailing.letters.get(state, 0) for state in REACHED)
        waiting = mailing.count((*ON_THE_WAY, MessageState.DRAFTED, MessageState.PRINTED))
        failed = mailing.count(TO_REDO)
        figures = (
            (self.delivered, emails, "ok_fill", ngettext("e-mail delivered", "e-mails delivered", emails)),
            (self.posted, letters, "plum_fill", ngettext("letter posted", "letters posted", letters)),
            (self.waiting, waiting, "neutral_fill", _("to leave")),
            (self.failed, failed, "bad_fill", _("to redo")),
        )
        for figure, number, _token, text in figures:
            figure.say(number, text)
        parts = [BarPart(value=number, token=token, text=text) for _f, number, token, text in figures if number]
        self.bar.set_parts(parts, sentence=", ".join(f"{each.value:.0f} {each.text}" for each in parts))
        printed, drafted = mailing.letters.get(MessageState.PRINTED, 0), mailing.emails.get(MessageState.DRAFTED, 0)
        self._printed.setText(ngettext("{count} letter to post", "{count} letters to post", printed))
        self._drafted.setText(ngettext("{count} draft to send", "{count} drafts to send", drafted))
        moved = [each.name for each in self._messages if words.has_moved(each)]
        self.moved.setText(_("The address has changed since: {names}. Correct the envelope.", names=", ".join(moved)))
        self.moved.setVisible(bool(moved))
        untrue = [each.name for each in self._messages if each.id in self._untrue]
        names = ", ".join(untrue[:_SHOWN]) + ("…" if len(untrue) > _SHOWN else "")
        self.untrue.setText(_("What the letter says has changed since: {names}.", names=names))
        self.untrue.setVisible(bool(untrue))
        self.keep.setText(ngettext("Do not post this letter", "Do not post these {count} letters", len(untrue)))
        self.keep.setVisible(bool(untrue) and not self._context.opened.store.is_read_only)
        self._to_post.setVisible(bool(printed))
        self._to_send.setVisible(bool(drafted))

    def _show_readers(self) -> None:
        replaced = {each.replaces_id for each in self._messages}
        # With a trouble: refused, or put off by the reader's own server.
        troubled = (each for each in self._messages if each.state in TO_REDO or (each.trouble and each.reply))
        to_redo = [each for each in troubled if each.id not in replaced]
        has_letters = any(each.state is MessageState.POSTED for each in self._messages)
        self.redo.show_messages(to_redo, has_letters=has_letters)
        self._redo.setVisible(bool(to_redo) or has_letters)
        found = [each for each in self._messages if self.search and is_found(self.search, found_by(each))]
        others = [each for each in self._messages if each not in to_redo]
        others.sort(key=lambda each: (each.state is not MessageState.LATER, not words.has_moved(each)))
        self._listed = tuple((found or others or self._messages)[:_SHOWN])
        self.readers.set_entries([self._entry(each) for each in self._listed])
        for at, reader in enumerate(self.readers.lines()):
            if not reader.property("answers"):
                reader.setProperty("answers", True)
                reader.clicked.connect(partial(self._open_message, at))
        total = len(self._messages)
        self.all_readers.setText(_("All {count}", count=formats.number(total)))
        self.all_readers.setVisible(total > len(self._listed))

    def _entry(self, message: MessageRow) -> Entry:
        tone = "bad" if message.state in TO_REDO else "text2"
        sent_on = self._context.local(self._row.created_at).date() if self._row is not None else self._context.today()
        said = words.what_became(message, self._context.local, sent_on)  # its day stands above
        return Entry(
            title=message.name, detail=said, icon=words.icon(message), icon_tone=tone, tip=_("See what was sent")
        )

    # Asking

    def _open_message(self, at: int, _is_checked: bool = False) -> None:
        if at < len(self._listed):
            open_message(self, self._context, self._listed[at])

    def open_readers(self) -> None:
        """Every reader, with a search."""
        if self._row is not None:
            open_readers(self, self._context, self._row)

    def _record_left(self, state: MessageState) -> None:
        if self._row is not None:
            chosen = [each.id for each in self._messages if each.state is state]
            self._actions.record_left(self._row.id, message_ids=chosen)

    def _print_letters(self) -> None:
        if self._row is not None:
            self._actions.print_letters(self._row)

    def _choose_left(self) -> None:
        if self._row is not None:
            open_left(self, self._context, self._row.id)

    def _open_more(self) -> None:
        if self._row is not None:
            menu = PlainMenu(self)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            self.fill_menu(menu, self._row)
            menu.popup(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))

    def fill_menu(self, menu: QMenu, mailing: MailingRow) -> None:
        """What may be done with a mailing as it stands."""
        go, about, acts = self._context.go_to, mailing.about_id, self._actions
        if mailing.about_table == "meeting" and about is not None:
            menu.addAction(_("Open the meeting"), lambda: go(OneMeeting(about)))
        elif mailing.about_table == "event" and about is not None:
            menu.addAction(_("Open the event"), lambda: go(OneEvent(about)))
        elif mailing.about_table == "campaign":
            menu.addAction(_("See the dues"), lambda: go(Dues()))
        menu.addAction(_("All recipients…"), lambda: open_readers(self, self._context, mailing))
        if any(each in mailing.letters for each in (MessageState.POSTED, MessageState.RETURNED)):
            menu.addAction(_("A letter came back…"), lambda: open_returned(self, self._context))
        if mailing.count(words.LEAVING):  # the card shows one mailing only
            menu.addSeparator()
            text, call = (_("Resume"), acts.go_on) if mailing.is_paused else (_("Suspend"), acts.pause)
            menu.addAction(text, lambda: call(mailing.id))
        if mailing.count(words.LEAVING) and not mailing.count(REACHED):
            menu.addAction(_("Hold it back"), lambda: self._actions.take_back(mailing.id))
