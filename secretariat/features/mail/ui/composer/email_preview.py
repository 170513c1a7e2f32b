"""Preview an e-mail, with its header and its attachments."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QCoreApplication, QEvent, QSize, Qt, Signal
from PySide6.QtGui import (
    QTextCursor,
)
from PySide6.QtWidgets import QPushButton, QSizePolicy

from secretariat.core.i18n import _, ngettext
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.ui.composer.email_body_view import EmailBodyView
from secretariat.features.mail.ui.composer.rendering import (
    AttachmentPreview,
)
from secretariat.pdf.letter_content import (
    Letter,
)
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    ThemedIcon,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn

_MAX_WIDTH = 760

_MAX_TILE_WIDTH = 240  # two tiles stand side by side on a small window

_SCROLL_MARGIN = 48  # pixels kept visible above and below a change


class MailAttachmentTile(QPushButton):
    """Show an attachment as a button that opens its pages."""

    def __init__(self, attachment: AttachmentPreview) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)

        pages = ngettext("{count} page", "{count} pages", attachment.page_count) if attachment.page_count else ""
        if attachment.owner:
            pages = ", ".join(filter(None, (attachment.owner, pages)))
        elif attachment.page_count and attachment.is_personal:
            pages = _("{pages}, personalised", pages=pages)

        labels = column(
            ElidedLabel(attachment.label, "medium"), ElidedLabel(pages or attachment.file.name, "small"), spacing=0
        )
        self.setLayout(row(ThemedIcon("file"), labels, spacing=10, margins=(12, 5, 12, 5)))
        self.setAccessibleName(f"{attachment.label}, {pages}")
        self.setToolTip(attachment.file.name)

    def sizeHint(self) -> QSize:
        """Return the size of the contents, capped at the maximum tile width."""
        # Qt measures a button by its text, and this one has none.
        layout = self.layout()
        size = layout.sizeHint() if layout is not None else super().sizeHint()
        return QSize(min(size.width(), theme.current().px(_MAX_TILE_WIDTH)), size.height())

    def minimumSizeHint(self) -> QSize:
        layout = self.layout()
        return layout.minimumSize() if layout is not None else super().minimumSizeHint()


def _find_first_difference(before: str, after: str) -> int:
    for position, (old_char, new_char) in enumerate(zip(before, after, strict=False)):
        if old_char != new_char:
            return position
    return min(len(before), len(after))


class EmailPreview(ScrollColumn):
    """Preview an e-mail; ``file_requested`` carries the attachment that was clicked."""

    file_requested = Signal(object)
    edit_requested = Signal()

    def __init__(self) -> None:
        holder = Panel("sunken", margins=(0,), spacing=0)
        super().__init__(holder)

        self.subject = label("", "sub", wrap=True)
        self.edit = icon_button("edit", _("Edit the text"), on=self.edit_requested.emit)
        self._avatar = Avatar("", 36)
        self._sender = ElidedLabel("", "strong")
        self._from = ElidedLabel("", "small")
        self._reader = ElidedLabel("", "strong")
        self._to = ElidedLabel("", "small")
        self.weight = label("", "small")
        self.weight.setToolTip(_("Size of the e-mail, with its pictures and attachments"))
        self._files = FlowLayout(spacing=8)
        self._files_box = wrap_layout(self._files)
        self.text = EmailBodyView()

        addresses = column(
            row(self._sender, (self._from, 1)), row(label(_("to"), "small"), self._reader, (self._to, 1)), spacing=1
        )
        self.card = CardPanel(margins=(24, 16, 24, 24), spacing=12)
        self.card.add(
            row((self.subject, 1), (self.edit, Qt.AlignmentFlag.AlignTop)),
            row(self._avatar, (addresses, 1), self.weight, spacing=12),
            self._files_box,
            divider_line(),
            self.text,
        )
        self.card.setMaximumWidth(_MAX_WIDTH)
        self._margin_layout = row(None, (self.card, 100), None, spacing=0)
        holder.add(self._margin_layout, None)
        self.set_compact(False)

    def set_compact(self, is_compact: bool) -> None:
        """Use smaller margins around the e-mail when space is limited."""
        horizontal, vertical = (12, 10) if is_compact else (24, 20)
        set_layout_spacing(self._margin_layout, horizontal, vertical, spacing=0)

    def show_sender(self, name: str, address: str) -> None:
        """Show the sender's name, avatar and address."""
        self._avatar.set_name(name)
        self._sender.setText(name)
        self._from.setText(address)

    def show_letter(self, letter: Letter, addressee: Addressee) -> None:
        """Show a recipient's e-mail from the top, or scroll to the first change if only the body changed."""
        previous_header = (self._to.whole_text(), self.subject.text())
        before = self.text.toPlainText()

        self.subject.setText(letter.subject)
        if addressee.is_in_bcc:
            self._reader.setText(_("Recipients in Bcc"))
            self._to.setText("")
        else:
            self._reader.setText(addressee.addressed_to or addressee.person or addressee.name)
            self._to.setText(addressee.email)
        self.text.show_letter(letter)

        if previous_header != (self._to.whole_text(), letter.subject):
            self.verticalScrollBar().setValue(0)
        elif (after := self.text.toPlainText()) != before:
            self._scroll_to(_find_first_difference(before, after))

    def _scroll_to(self, position: int) -> None:
        """Scroll to a character position, after processing pending layout requests."""
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        cursor = QTextCursor(self.text.document())
        cursor.setPosition(min(position, self.text.document().characterCount() - 1))
        line = self.text.viewport().mapTo(self.viewport(), self.text.cursorRect(cursor).center())
        self.ensureVisible(0, line.y() + self.verticalScrollBar().value(), 0, _SCROLL_MARGIN)

    def show_files(self, files: Sequence[AttachmentPreview]) -> None:
        """Show one tile per attachment."""
        clear_layout(self._files)
        for attachment in files:
            tile = MailAttachmentTile(attachment)
            tile.clicked.connect(lambda _checked=False, attachment=attachment: self.file_requested.emit(attachment))
            self._files.addWidget(tile)
        set_shown(self._files_box, bool(files))
