"""The sentence under a card: read, or corrected where it stands."""

from __future__ import annotations

from functools import cached_property

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QTextCursor
from PySide6.QtWidgets import QApplication, QPlainTextEdit, QSizePolicy, QWidget

from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.i18n import _
from secretariat.base.text import squeeze
from secretariat.reports.commands import SaveSentence
from secretariat.reports.phrases.sentences import is_outdated, proposed
from secretariat.reports.rows import Report, Sentence
from secretariat.reports.rules import Card
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import button, column, icon_button, label, line, named, row
from secretariat.ui.widgets.fields import FieldFoot
from secretariat.ui.widgets.sending import Sending


class SentenceField(QWidget):
    """Entrée keeps what was typed, and so does going elsewhere; Échap gives it up."""

    kept = Signal()
    left = Signal()
    given_up = Signal()
    proposal_asked = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.sending = Sending(self)
        self.text = named(QPlainTextEdit(), _("Sentence under these figures"))
        self.text.setTabChangesFocus(True)
        self.text.setFixedHeight(self.text.fontMetrics().lineSpacing() * 3 + 22)
        self.foot = FieldFoot()
        self.again = button(_("Propose again"), "link", icon="refresh", compact=True, on=self.proposal_asked.emit)
        cancel, keep = button(_("Cancel"), "quiet", compact=True), button(_("Save"), compact=True, on=self.kept.emit)
        cancel.clicked.connect(self.given_up)
        self.setLayout(column(self.text, self.foot, row(self.again, None, cancel, keep), spacing=6))
        self.refuse("")
        for each in (self.text, self.again, cancel, keep):
            each.installEventFilter(self)

    def refuse(self, said: str) -> None:
        """Say what is wrong with it, or nothing."""
        self.foot.say("error", said)
        set_prop(self.text, state="error" if said else "")

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusOut:
            QTimer.singleShot(0, self, self._look)
        elif isinstance(event, QKeyEvent) and event.type() in (QEvent.Type.KeyPress, QEvent.Type.ShortcutOverride):
            is_enter = watched is self.text and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
            if is_enter or event.key() == Qt.Key.Key_Escape:
                event.accept()
                if event.type() == QEvent.Type.KeyPress:
                    (self.kept if is_enter else self.given_up).emit()
                return True
        return False

    def _look(self) -> None:
        focus = QApplication.focusWidget()
        is_elsewhere = focus is not None and focus.window() is self.window() and not self.isAncestorOf(focus)
        if is_elsewhere and not self.isHidden() and self.isEnabled():
            self.left.emit()


class SentenceBox(QWidget):
    """What is typed is kept as a draft until it is recorded, also when the window closes."""

    def __init__(self, context: UiContext, card: Card) -> None:
        super().__init__()
        self._context, self._card = context, card
        self._year, self._said, self.is_open, self.is_frozen = 0, Sentence(""), False, False
        self._over = self._seen = ""  # what stood there when the typing began, and what was told since
        self.words = label("", wrap=True)
        self.words.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.pencil = icon_button("edit", _("Correct the sentence"), on=self.open, key="F2")
        rule = line()
        rule.setFixedHeight(1)
        self.doubt = label("", "small", tone="warn", wrap=True)
        self.doubt.hide()
        self._whole = column(rule, row((self.words, 1), self.pencil), self.doubt, spacing=6, margins=(6, 0, 0, 0))
        self.setLayout(self._whole)

    @cached_property
    def field(self) -> SentenceField:
        made = SentenceField(self)
        self._whole.addWidget(made)
        after: QWidget = self.pencil
        for each in made.findChildren(QWidget):
            if each.focusPolicy() & Qt.FocusPolicy.TabFocus and each.focusProxy() is None:
                QWidget.setTabOrder(after, each)
                after = each
        made.kept.connect(self.record)
        made.left.connect(self._leave)
        made.given_up.connect(self._end)
        made.proposal_asked.connect(self._propose)
        made.text.textChanged.connect(self._keep)
        return made

    def show_sentence(self, report: Report) -> None:
        """That of a report; one that was being typed for it is taken up again."""
        if self.is_open and (report.year != self._year or report.frozen_on is not None):
            self._close()
        self._year, self.is_frozen = report.year, report.frozen_on is not None
        self._said = report.sentences.get(self._card, Sentence(""))
        self.words.setText(self._said.text or ("" if self.is_frozen else _("No sentence.")))
        set_prop(self.words, role="" if self._said.text else "faint")
        self.setVisible(bool(self.words.text()))
        is_old = is_outdated(report, self._card)
        self.doubt.setText(
            _("To read over. The figures now say: {sentence}", sentence=proposed(report, self._card)) if is_old else ""
        )
        self.doubt.setVisible(is_old)
        self.pencil.setVisible(not self.is_frozen and not self.is_open)
        if not self.is_open and not self.is_frozen and self._context.drafts.get(self._name()):
            self._begin()

    def open(self) -> None:
        """Let the sentence become a field."""
        if self.is_frozen:
            said = _("The report of {year} is frozen. Choose “Make the report again” to change it.", year=self._year)
            self._context.notify(said, kind="refused")
            return
        if not self.is_open:
            self._begin()
        self.field.text.setFocus()

    def record(self) -> None:
        """Keep what is typed."""
        field, service = self.field, self._context.opened.reports
        if squeeze(field.text.toPlainText()) == self._said.text:
            self._end()
            return
        try:
            command = SaveSentence(year=self._year, card=self._card, text=field.text.toPlainText(), over=self._seen)
        except Refusal as refusal:
            field.refuse(str(refusal))
            return
        name = self._name()
        send(
            self._context,
            field,
            command,
            service.save_sentence,
            owner=self,
            on_done=lambda _nothing: self._recorded(name, command),
            on_refused=self._refused,
        )

    def _leave(self) -> None:
        if self._seen == self._over:  # going elsewhere does not replace a colleague's sentence
            self.record()

    def _refused(self, refusal: Refusal) -> None:
        said = str(refusal)
        if isinstance(refusal, StaleRecord) and "text" in refusal.values:
            self._seen, said = str(refusal.values["text"]), _("{told}. Save again to replace it.", told=said)
        self.field.refuse(said)

    def _recorded(self, name: str, command: SaveSentence) -> None:
        self._context.drafts.forget(name)
        if name == self._name():
            self._said = Sentence(command.text, is_typed=True)
            self.words.setText(command.text)
            self._close()

    def _propose(self) -> None:
        service, year = self._context.opened.reports, self._year
        if self._said.is_typed:
            act(self._context, lambda _progress: service.propose_again(year, self._card), owner=self)
        self._end()

    def _name(self) -> str:
        return f"report:{self._year}:{self._card}"

    def _begin(self) -> None:
        draft = self._context.drafts.get(self._name()) or {}
        self._over = self._seen = str(draft.get("over", self._said.text))
        self.field.text.setPlainText(str(draft.get("text", self._said.text)))
        self.field.text.moveCursor(QTextCursor.MoveOperation.End)
        self.field.refuse("")
        self.is_open = True
        self.field.show()
        if self.pencil.hasFocus():
            self.field.text.setFocus()
        self.words.hide()
        self.pencil.hide()

    def _keep(self) -> None:
        if self.is_open:
            self._context.drafts.keep(self._name(), {"text": self.field.text.toPlainText(), "over": self._over})

    def _end(self) -> None:
        self._context.drafts.forget(self._name())
        self._close()

    def _close(self) -> None:
        focus, self.is_open = QApplication.focusWidget(), False
        self.words.show()
        self.pencil.setVisible(not self.is_frozen)
        if focus is not None and self.field.isAncestorOf(focus):
            self.pencil.setFocus()
        self.field.hide()
