"""Show one recipient's message beside the composer, as an e-mail or as a letter."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QTimer, Signal
from PySide6.QtGui import (
    QResizeEvent,
)
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_file_size
from secretariat.core.routes import PreviousPageRoute
from secretariat.features.mail.correspondence import ObstacleSource
from secretariat.features.mail.email_weight import EmailWeight
from secretariat.features.mail.family_letters import address_together
from secretariat.features.mail.ui.composer.email_preview import EmailPreview
from secretariat.features.mail.ui.composer.rendering import (
    AttachmentPreview,
    MailPreviewRequest,
    RenderedMailPreview,
    render_mail_preview,
    weigh_preview,
)
from secretariat.features.mail.ui.composer.variant_selector import TextVariantSelector
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    icon_button,
    label,
    make_stack,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import make_centred_panel
from secretariat.ui.widgets.pdf_preview import PdfPreview
from secretariat.ui.widgets.result_strip import ResultStrip

PAUSE_MS = 150
PREVIEW_HEADER_HEIGHT = 49  # pixels
_NAVIGATION_WIDTH = 330  # pixels of the header used by the arrows, name and position
_MIN_NAME_CHARS = 14
_EMPTY, _MAIL, _PAGES = range(3)  # the views of the preview pane
_REMEDY_LABELS = {
    ObstacleSource.TEXT: N_("Edit the text"),
    ObstacleSource.SUBJECT: N_("Go back and complete it"),
    ObstacleSource.SENDER: N_("Complete"),
}


class MailPreviewPane(QFrame):
    """Preview a message, rendered after a short delay.

    ``stepped`` requests the next (1) or previous (-1) recipient.
    """

    stepped = Signal(int)
    sender_details_requested = Signal()
    edit_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.setProperty("panel", "sunken")
        self._context = context
        self._request: MailPreviewRequest | None = None
        self._pdf_party_id: int | None = None  # recipient whose letter is in the PDF view
        self._is_attachment_open = False
        self._obstacle = ""
        self._remedy = ObstacleSource.TEXT
        header = self._build_header()

        self.fault = ResultStrip("bad", "")
        self.change = button(_("Edit the text"), "link", icon="edit", on=self._on_fix_clicked)
        self.fault.add_action(self.change)

        self.mail = EmailPreview()
        self.pages = PdfPreview(context.runner, has_bar=False)
        self._bar = self._build_page_bar()
        self.empty_state = EmptyState("people", "", has_help=False)
        self._stack = make_stack(make_centred_panel(self.empty_state, "sunken"), self.mail, self.pages)
        self.setLayout(
            column(header, self._second_row, divider_line(), self.fault, self._bar, (self._stack, 1), spacing=0)
        )
        self._bar.hide()

        self.pages.page_changed.connect(self._on_page_changed)
        self._render_timer = make_debounce_timer(self, PAUSE_MS, self._start_rendering)
        self._resize_timer = make_debounce_timer(self, PAUSE_MS, self._size_pages)
        self.mail.file_requested.connect(self._show_file)
        self.mail.edit_requested.connect(self.edit_requested)
        self.mail.text.clicked.connect(self._on_body_clicked)

    def _build_header(self) -> QWidget:
        """Build the bar that names the recipient, and the second row for text variants that do not fit in it."""
        self.name = ElidedLabel("", "strong")
        self.position_label = label("", "small")
        self.versions = TextVariantSelector()
        self.options = icon_button("settings", _("Text, attachments, checks"), kind="secondary")
        self.options.setCheckable(True)
        previous = icon_button(
            "left", _("Previous recipient"), on=lambda: self.stepped.emit(-1), repeatable=True, key="Alt+←"
        )
        following = icon_button(
            "right", _("Next recipient"), on=lambda: self.stepped.emit(1), repeatable=True, key="Alt+→"
        )

        self._inline_layout = row(self.versions)
        self._second_row_layout = row(None, margins=(12, 0, 16, 8))
        self._second_row = wrap_layout(self._second_row_layout)
        self._second_row.setProperty("panel", "surface")
        self._second_row.hide()
        self.versions.changed.connect(self._position_variants)

        navigation = (previous, following, 4, self.name, self.position_label)
        header = wrap_layout(row(*navigation, None, self._inline_layout, self.options, margins=(12, 0, 16, 0)))
        header.setProperty("panel", "surface")
        header.setFixedHeight(PREVIEW_HEADER_HEIGHT - 1)
        return header

    def _build_page_bar(self) -> QWidget:
        self._attached = ElidedLabel("", "strong")
        self._page = label("", "small")
        self._back = button(_("Back to the message"), "link", icon="back", on=self.close_attachment)
        return wrap_layout(
            row(
                self._back,
                (self._attached, 1),
                self._page,
                icon_button("left", _("Previous page"), on=lambda: self.pages.turn(-1), compact=True, repeatable=True),
                icon_button("right", _("Next page"), on=lambda: self.pages.turn(1), compact=True, repeatable=True),
                margins=(12, 4, 12, 4),
            )
        )

    def _on_body_clicked(self) -> None:
        """Open the editor on a click in a message that is still incomplete."""
        if self.change.isVisible():
            self.edit_requested.emit()

    def _position_variants(self) -> None:
        """Put the variant selector beside the recipient's name, or on its own row if it does not fit."""
        versions = self.versions
        fits_inline = versions.fit(self.width() - theme.current().px(_NAVIGATION_WIDTH))
        is_below = not fits_inline and not versions.isHidden()
        was_below = not self._second_row.isHidden()
        if is_below != was_below:
            was_hidden = versions.isHidden()
            layout = self._second_row_layout if is_below else self._inline_layout
            layout.addWidget(versions)
            versions.setHidden(was_hidden)
            self._second_row.setVisible(is_below)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Reposition the variant selector, and schedule a refresh if letter pages are shown."""
        super().resizeEvent(event)
        self._position_variants()
        if self._stack.currentIndex() == _PAGES:
            self._resize_timer.start()

    def show_obstacle(self, text: str, remedy: ObstacleSource = ObstacleSource.TEXT) -> None:
        """Show above the preview what blocks sending or is missing, with a button to fix it."""
        self._obstacle = text
        self._remedy = remedy
        self.change.setText(_(_REMEDY_LABELS[remedy]))
        self.fault.set_result("warn", text)

    def _on_fix_clicked(self) -> None:
        if self._remedy is ObstacleSource.TEXT:
            self.edit_requested.emit()
        elif self._remedy is ObstacleSource.SENDER:
            self.sender_details_requested.emit()
        else:
            self._context.go_to(PreviousPageRoute())

    def set_compact(self, is_compact: bool) -> None:
        """Use smaller margins when space is limited."""
        self.mail.set_compact(is_compact)

    def show_position(self, name: str, position: int, count: int) -> None:
        """Show the previewed recipient's name and position, such as « 12 sur 182 »; 0 hides the position."""
        self.name.setText(name)
        # In a narrow header, the start of the name stays visible.
        self.name.setMinimumWidth(self.name.fontMetrics().horizontalAdvance(name[:_MIN_NAME_CHARS]))
        self.position_label.setText(_("{at} of {count}", at=position, count=count) if position else "")

    def set_empty_state(self, title: str, text: str, *actions: QPushButton) -> None:
        """Set the texts and buttons shown when there is no message to preview."""
        self.empty_state.set_texts(title, text)
        self.empty_state.set_actions(actions)

    def show_preview(self, request: MailPreviewRequest | None) -> None:
        """Schedule the preview of a recipient's message, or show the empty state for None."""
        self._request = request
        if request is None:
            self._render_timer.stop()
            self._switch_view(_EMPTY)
        else:
            self._render_timer.start()

    def _start_rendering(self) -> None:
        request = self._request
        if request is not None:
            act(
                self._context,
                lambda _p: render_mail_preview(request),
                on_done=self._on_rendered,
                owner=self,
                lane="files",
            ).hide_progress()

    def _on_rendered(self, preview: RenderedMailPreview) -> None:
        if preview.request is not self._request:
            return

        self.fault.set_result("bad" if preview.fault else "warn", preview.fault or self._obstacle)
        if preview.letter is not None:
            self.mail.show_letter(preview.letter, address_together(preview.group)[0])
            self._switch_view(_MAIL)
            act(
                self._context,
                lambda _p: weigh_preview(preview),
                on_done=partial(self._on_attachments_built, preview.request),
                owner=self,
                lane="files",
            ).hide_progress()
        elif preview.pages:
            party_id = preview.request.addressee.party_id
            is_same_recipient = party_id == self._pdf_party_id
            self._show_pages(preview.pages, self.pages.page if is_same_recipient else preview.request.text.page)
            self._pdf_party_id = party_id
        else:  # what is still shown is another recipient's message, or another mailing's
            self.set_empty_state(_("No preview"), "")
            self._switch_view(_EMPTY)

    def _on_attachments_built(
        self, request: MailPreviewRequest, built: tuple[Sequence[AttachmentPreview], EmailWeight]
    ) -> None:
        files, weight = built
        if request is self._request:
            self.mail.show_files(files)
            self.mail.weight.setText(format_file_size(weight.size))
            if refusal := weight.find_refusal(by_microsoft=request.by_microsoft):
                self.fault.set_result("bad", str(refusal))

    # Pages

    def _show_pages(self, content: bytes, page: int = 1) -> None:
        self._switch_view(_PAGES)
        self.pages.show_pdf(content, max(1, page))
        # Wait until the layout is updated.
        QTimer.singleShot(0, self.pages, self._size_pages)

    def _size_pages(self) -> None:
        if self._request is not None and self._request.fits_whole_page:
            self.pages.fit()
        else:
            self.pages.zoom_to_reading_size()

    def _show_file(self, attachment: AttachmentPreview) -> None:
        """Show an attachment's pages instead of the message."""
        if attachment.page_count:
            self._show_pages(attachment.pages)
            self._attached.setText(attachment.label)
            self._is_attachment_open = True
            self._back.show()
            self._bar.show()

    def close_attachment(self) -> bool:
        """Go back from an attachment to the message; return false if no attachment was open."""
        if not self._is_attachment_open:
            return False
        self._switch_view(_MAIL)
        return True

    def _on_page_changed(self, page: int, count: int) -> None:
        """Update the page bar, which is hidden for a one-page letter."""
        self._page.setText(_("page {page} of {count}", page=page, count=count))
        self._bar.setVisible(self._stack.currentIndex() == _PAGES and (count > 1 or self._is_attachment_open))

    def _switch_view(self, view: int) -> None:
        self._attached.setText("")
        self._pdf_party_id = None
        self._is_attachment_open = False
        self._back.hide()
        self._bar.setVisible(view == _PAGES and self.pages.page_count > 1)
        self._stack.setCurrentIndex(view)
