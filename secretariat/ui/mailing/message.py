"""The exact message that somebody got, with its files, from the copy that was kept."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QButtonGroup, QLineEdit, QPushButton, QTextBrowser, QWidget

from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.mailing.rows import File, MessageRow, OutgoingMessage
from secretariat.mailing.rules import MessageState
from secretariat.members.rules import Channel
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.handing import open_file
from secretariat.ui.icons import set_icon
from secretariat.ui.mailing import words
from secretariat.ui.printing import save_pdf, send_to_printer
from secretariat.ui.widgets.basics import add_page, line, named, row, stacked
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.pdf_preview import PdfPreview

_SIZE, _NAV_WIDTH = QSize(980, 680), 232
_PDF = "application/pdf"


class MessageDialog(SheetDialog):
    """At the left what it is made of, at the right the part that is chosen."""

    def __init__(self, parent: QWidget, context: UiContext, message: MessageRow) -> None:
        became = words.what_became(message, context.local, context.today())
        super().__init__(parent, message.subject or message.title, f"{message.name} · {became}", size=_SIZE)
        self._context = context
        self.text = QTextBrowser()
        self.text.setAccessibleName(_("Message"))
        self.text.setOpenLinks(False)
        self.text.setProperty("bare", True)
        self.pages = PdfPreview(context.runner)
        self._stack = stacked(self.text)
        add_page(self._stack, self.pages)
        self._group = QButtonGroup(self)
        self.parts = Panel("surface", margins=(0, 4, 12, 4), spacing=2)
        self.parts.setFixedWidth(_NAV_WIDTH)
        self.body.addLayout(row(self.parts, line(vertical=True), (self._stack, 1)), 1)
        self.add_button(_("Close"), on=self.accept)
        self.save = self.add_button(_("Save as…"), icon="download", on=self._save)
        self.print = self.add_button(_("Print…"), icon="printer", on=self._print)
        self.again = self.add_button(_("Send it again"), icon="send", on=partial(self._send_copy, message.id))
        self.again.setToolTip(_("The very same e-mail, to the address of today"))
        has_left = message.channel is Channel.EMAIL and message.state is MessageState.ACCEPTED
        self.again.setVisible(has_left and bool(context.postman.senders()) and not context.opened.store.is_read_only)
        self.keep = self.add_button(_("Do not post it"), icon="x", on=partial(self._keep, message))
        self.keep.setVisible(message.state is MessageState.PRINTED and not context.opened.store.is_read_only)
        self.tracking = named(QLineEdit(maxLength=40), _("Number of the registered letter"))
        if message.channel is Channel.REGISTERED and message.state is not MessageState.WITHDRAWN:
            self._ask_tracking(message)
        self._paper: File | None = None
        self._show_part(None)
        app = context.opened
        act(context, lambda _progress: app.outbox.content(message.id), on_done=self._show, owner=self)

    def _ask_tracking(self, message: MessageRow) -> None:
        """The number that the post gave it is kept as soon as it is typed, however the sheet is left."""
        context, field = self._context, self.tracking

        def keep() -> None:
            if field.isModified():
                field.setModified(False)
                app, number = context.opened, field.text()
                act(context, lambda _progress: app.outbox.record_tracking(message.id, number))

        field.setText(message.reply)
        field.setReadOnly(context.opened.store.is_read_only)
        field.editingFinished.connect(keep)
        self.finished.connect(keep)
        self.parts.add(FieldRow(field.accessibleName(), field), 12)

    def _show(self, content: OutgoingMessage) -> None:
        if content.page:
            self.text.setHtml(content.page)
        else:
            self.text.setPlainText(content.text)
        self.again.setEnabled(bool(content.text))  # of a draft that somebody sent long ago no copy was kept
        if content.text or content.page:
            self._add(_("Message"), "mail", partial(self._show_part, None))
        for file in content.files:
            self._add(file.name, "file", partial(self._show_file, file))
        self.parts.add(None)
        first = self._group.buttons()
        if first:
            first[0].click()
            first[0].setFocus()

    def _add(self, text: str, icon: str, show: object) -> None:
        part = QPushButton(text.replace("&", "&&"))
        part.setProperty("kind", "nav")
        part.setCheckable(True)
        part.setAutoDefault(False)
        part.setToolTip(text)
        set_icon(part, icon, "text2", 16, on_token="accent_text")
        part.clicked.connect(lambda _checked=False: show())  # type: ignore[operator]
        self._group.addButton(part)
        self.parts.add(part)

    def _show_part(self, paper: File | None) -> None:
        """The text, or a paper, which can be printed and kept."""
        self._paper = paper
        self._stack.setCurrentWidget(self.text if paper is None else self.pages)
        for verb in (self.save, self.print):
            verb.setVisible(paper is not None)

    def _send_copy(self, message_id: int) -> None:
        app = self._context.opened
        sender = app.accounts()[0].address
        act(
            self._context,
            lambda _progress: app.outbox.send_copy(message_id, sender),
            on_done=lambda _mailing_id: self.accept(),
            owner=self,
        )

    def _keep(self, message: MessageRow) -> None:
        context, title = self._context, _("Do not post the letter to {name}?", name=message.name)
        if context.ask(self, title, _("It is noted as never sent. Another can be written."), verb=_("Do not post it")):
            app = context.opened
            act(
                context,
                lambda _progress: app.outbox.keep_letters([message.id]),
                on_done=lambda _none: self.accept(),
                owner=self,
            )

    def _save(self) -> None:
        if self._paper is not None:
            save_pdf(self._context, self, safe_file_name(self._paper.name), self._paper.content)

    def _print(self) -> None:
        if self._paper is not None:
            send_to_printer(self._context, self, self._paper.content, self.pages.page_count, on_done=self.accept)

    def _show_file(self, file: File) -> None:
        if file.media_type == _PDF:
            self.pages.show_pdf(file.content)
            self._show_part(file)
            return

        def write(_progress: Progress) -> Path:
            copy = passing(passing_folder("messages") / safe_file_name(file.name))
            copy.write_bytes(file.content)
            return copy

        act(self._context, write, lane="files", on_done=lambda copy: open_file(self._context, copy), owner=self)


def open_message(parent: QWidget, context: UiContext, message: MessageRow) -> MessageDialog:
    """Show it over the window."""
    dialog = MessageDialog(parent, context, message)
    dialog.open()
    return dialog
