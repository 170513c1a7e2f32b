"""The card above « Envois »: what is leaving, how far it has come, and what holds it up."""

from __future__ import annotations

from datetime import datetime, timedelta

from PySide6.QtCore import QPoint, Qt, QTimer, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.mailing.rows import MailingRow
from secretariat.mailing.rules import REACHED, Halt, MessageState
from secretariat.ui.draw import BarPart
from secretariat.ui.icons import set_icon
from secretariat.ui.mailing import words
from secretariat.ui.mailing.postman import Postman
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, icon_button, label, row, set_shown
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.plain import PlainMenu

_SECOND = 1_000


class SaidLeft(QWidget):
    """« C’est posté »: all of them today; below the arrow another day, or only some."""

    all_asked = Signal()
    some_asked = Signal()

    def __init__(self, text: str, kind: str = "link", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.all = button(text, kind, on=self.all_asked.emit, compact=True)
        self.more = icon_button("down", _("Another day, or only some"), on=self._open_menu, compact=True)
        self.setLayout(row(self.all, self.more, spacing=0))

    def _open_menu(self) -> None:
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(_("Another day, or only some…"), self.some_asked.emit)
        menu.popup(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))


class LeavingCard(Card):
    """Shows one mailing; asks the page for what may be done with it."""

    pause_asked = Signal(int)
    go_on_asked = Signal(int)
    give_up_asked = Signal(object)
    left_asked = Signal(int)
    some_left_asked = Signal(int)
    print_asked = Signal(object)
    opened = Signal(int)
    account_asked = Signal()

    def __init__(self, postman: Postman, seat: str, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 12, 16, 12), spacing=10, parent=parent)
        self._postman, self._seat = postman, seat
        self._row: MailingRow | None = None
        self.title = label("", "sub")
        self.pill = Pill()
        self.hold = button("", icon="pause", on=self._hold, compact=True)
        self.give_up = button(
            _("Do not send the rest"), "quiet", on=lambda: self.give_up_asked.emit(self._row), compact=True
        )
        self.sent = SaidLeft(_("Everything has left"), "secondary")
        self.bar = StackBar(thickness=12)
        self.done = label("", "strong")
        self.rest = label("", "small")
        self.printed = label("", "medium")
        self.posted = SaidLeft(_("They are posted"))
        again = button(_("Print…"), "link", on=lambda: self.print_asked.emit(self._row), compact=True)
        self._letters = boxed(row(Picture("printer"), self.printed, again, self.posted, spacing=8))
        self.strip = ResultStrip()
        self._mend = button("", "link", on=self._mend_it, compact=True)
        self.strip.add_action(self._mend)
        self.add(
            row(self.title, self.pill, None, self.give_up, self.hold, self.sent, spacing=10),
            self.bar,
            row(self.done, self.rest, None, self._letters),
            self.strip,
        )
        for said in (self.posted, self.sent):
            said.all_asked.connect(lambda: self.left_asked.emit(self._id()))
            said.some_asked.connect(lambda: self.some_left_asked.emit(self._id()))
        self._tick = QTimer(self)
        self._tick.setInterval(_SECOND)
        self._tick.timeout.connect(self._say)
        postman.changed.connect(self._say)
        self.hide()

    def show_row(self, leaving: MailingRow | None) -> None:
        """Show a mailing that is leaving, or nothing."""
        self._row = leaving
        self._say()
        set_shown(self, leaving is not None)

    def _id(self) -> int:
        return self._row.id if self._row is not None else 0

    def _say(self) -> None:
        leaving = self._row
        if leaving is None:
            self._tick.stop()
            return
        now = self._postman.now()
        held = leaving.held_until - now if leaving.held_until is not None else timedelta()
        is_held = held > timedelta() and not leaving.is_paused
        (self._tick.start if is_held else self._tick.stop)()
        self.title.setText(leaving.title)
        is_mine = leaving.seat == self._seat or leaving.sender in self._postman.senders()
        is_leaving = bool(leaving.count(words.LEAVING))
        self._say_state(leaving, round(held.total_seconds()) if is_held else 0, is_mine)
        self.hold.setText(_("Resume") if leaving.is_paused else _("Suspend"))
        set_icon(self.hold, "play" if leaving.is_paused else "pause")
        self.hold.setVisible(is_mine and is_leaving)
        self.give_up.setVisible(is_mine and is_leaving and leaving.is_paused)
        self.sent.setVisible(is_mine and not is_leaving)
        self._say_progress(leaving, is_mine)
        self._say_trouble(leaving, is_mine)

    def _say_state(self, leaving: MailingRow, held_s: int, is_mine: bool) -> None:
        drafted = leaving.emails.get(MessageState.DRAFTED, 0)
        if not leaving.count(words.LEAVING):
            said = ngettext("{count} draft to send", "{count} drafts to send", drafted)
            self.pill.set_state(said, "warn", "part")
        elif held_s:
            self.pill.set_state(_("Leaves in {count} s", count=held_s), "info", "wait")
        elif not leaving.is_paused and is_mine and self._postman.halt is Halt.NETWORK:
            self.pill.set_state(_("Waiting for the network"), "warn", "part")
        elif not leaving.is_paused and is_mine and self._postman.halt is not None:
            self.pill.set_state(_("Waiting"), "warn", "part")
        else:
            state = words.leaving(leaving)
            self.pill.set_state(state.text, state.tone, state.sign)

    def _say_progress(self, leaving: MailingRow, is_mine: bool) -> None:
        total = words.all_of(leaving.emails)
        done = sum(leaving.emails.get(state, 0) for state in REACHED)
        said = ngettext(
            "{count} e-mail delivered of {total}", "{count} e-mails delivered of {total}", done, total=total
        )
        self.bar.set_parts([BarPart(value=done, token="info_fill", text=said)], total=total, sentence=said)
        self.done.setText(said)
        waiting, refused = leaving.count(words.LEAVING), leaving.emails.get(MessageState.REFUSED, 0)
        rest = [ngettext("{count} e-mail refused", "{count} e-mails refused", refused)] if refused else []
        if not is_mine:
            rest.append(_("from the computer of {name}", name=leaving.created_by))
        elif waiting and not leaving.is_paused and self._postman.halt is None:
            rest.append(words.minutes_left(waiting * self._postman.pace_s))
            rest.append(_("leave the program open"))
        self.rest.setText(" · ".join(rest))
        printed = leaving.letters.get(MessageState.PRINTED, 0)
        self.printed.setText(ngettext("{count} letter to post", "{count} letters to post", printed))
        self._letters.setVisible(bool(printed))

    def _say_trouble(self, leaving: MailingRow, is_mine: bool) -> None:
        """What holds it up and what to do about it; else that it went on, and that nobody was written to twice."""
        post, uncertain = self._postman, leaving.emails.get(MessageState.UNCERTAIN, 0)
        halt = post.halt if is_mine and leaving.count(words.LEAVING) else None
        verb = ""
        if halt is Halt.PASSWORD:
            self.strip.set_result(
                "bad",
                _("{name} refuses the password", name=post.said),
                _("Nothing is lost: the messages leave once it is corrected."),
            )
            verb = _("Correct")
        elif halt is Halt.UNTYPED:
            self.strip.set_result(
                "warn",
                _("Type the password of {address} again", address=post.said),
                _("This computer does not keep it. Nothing is lost: the messages leave then."),
            )
            verb = _("Type it")
        elif halt is Halt.ACCOUNT:
            self.strip.set_result(
                "warn",
                _("No address to send from on this computer"),
                _("Nothing is lost: the messages leave once there is one."),
            )
            verb = _("Choose it")
        elif halt is Halt.LIMIT and post.until is not None:
            said = _("Goes on {at}: {reason}", at=self._hour(post.until), reason=post.said)
            self.strip.set_result("info", said)
        elif halt is Halt.SERVER:
            self.strip.set_result("warn", post.said, _("Nothing is lost: it is tried again in a moment."))
        elif uncertain:
            said = ngettext("{count} uncertain message", "{count} uncertain messages", uncertain)
            self.strip.set_result("warn", said, _("The line was cut while it left: it is not sent again by itself."))
            verb = _("See")
        elif is_mine and post.resumed is not None and leaving.created_at < post.resumed[0]:
            self.strip.set_result("info", self._resumed(post.resumed), _("Nobody was written to twice."))
        else:
            self.strip.set_result("info", "")
        self._mend.setText(verb)
        self._mend.setVisible(bool(verb))

    def _resumed(self, resumed: tuple[datetime, timedelta | None]) -> str:
        at, cut = resumed
        if cut is None:
            return _("Gone on {at}, where the program had been closed", at=self._hour(at))
        minutes = max(1, round(cut.total_seconds() / 60))
        return ngettext(
            "Gone on {at}, after {count} minute without a network",
            "Gone on {at}, after {count} minutes without a network",
            minutes,
            at=self._hour(at),
        )

    def _hour(self, at: datetime) -> str:
        local = self._postman.local
        return words.at_hour(local(at), local(self._postman.now()).date())

    def _hold(self) -> None:
        if self._row is not None:
            (self.go_on_asked if self._row.is_paused else self.pause_asked).emit(self._row.id)

    def _mend_it(self) -> None:
        if self._postman.halt in (Halt.PASSWORD, Halt.UNTYPED, Halt.ACCOUNT):
            self.account_asked.emit()
        else:
            self.opened.emit(self._id())
