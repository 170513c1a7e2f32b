"""Preview the current recipient's e-mail or letter in the middle of the composer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from PySide6.QtCore import QSignalBlocker, QTimer, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.routes import IdentitySettingsRoute, PreviousPageRoute, SignatoriesRoute
from secretariat.features.mail.correspondence import ObstacleSource
from secretariat.features.mail.ui.composer.email_preview import EmailPreview
from secretariat.features.mail.ui.composer.preview_rendering import (
    AttachmentPreview,
    MailPreviewRequest,
    RenderedMailPreview,
    build_attachment_previews,
    render_mail_preview,
)
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    make_stack,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import EmptyState, make_centred_panel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.pdf_preview import PdfPreview

PAUSE_MS = 150
PREVIEW_HEADER_HEIGHT = 49  # pixels
_MAX_SEGMENTS = 3
_NAVIGATION_WIDTH = 330  # pixels of the header used by the arrows, name and position
_EMPTY, _MAIL, _PAGES = range(3)
_REMEDIES = {
    ObstacleSource.TEXT: (N_("Change the text"), None),
    ObstacleSource.SUBJECT: (N_("Go back and complete it"), PreviousPageRoute()),
    ObstacleSource.IDENTITY: (N_("Give the address"), IdentitySettingsRoute()),
    ObstacleSource.SIGNATORIES: (N_("Add a signatory"), SignatoriesRoute()),
}


class TextVariantSelector(QWidget):
    """List the variants of the text with their recipient counts; ``chosen`` carries a variant's name."""

    chosen = Signal(str)
    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._title = label("", "small")
        self._choice = row()
        self._counts: Mapping[str, int] = {}
        self._segment: SegmentedControl | None = None
        self._combo = with_accessible_name(ComboField(), _("Versions of the text"))
        self._combo.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)  # as far as there is room
        self._combo.currentTextChanged.connect(self._combo.setToolTip)
        self._combo.activated.connect(lambda _index: self.chosen.emit(self._combo.value()))
        self.setLayout(row(self._title, self._choice, self._combo))
        self.hide()

    def show_variants(self, counts: Mapping[str, int], title: str) -> None:
        """Show the recipient count of each text variant; hide the selector if there is only one."""
        set_shown(self, len(counts) > 1)
        self._title.setText(
            title or ngettext("{count} version of the text", "{count} versions of the text", len(counts))
        )
        if counts == self._counts:
            return
        self._counts = dict(counts)
        clear_layout(self._choice)
        self._combo.set_options([(name, f"{count} · {name}") for name, count in counts.items()])
        self._combo.setCurrentIndex(0)
        self._segment = None
        if 0 < len(counts) <= _MAX_SEGMENTS:
            options = [(name, f"{name} {count}") for name, count in counts.items()]
            self._segment = SegmentedControl(options, name=_("Versions of the text"))
            self._segment.chosen.connect(self.chosen)
            self._choice.addWidget(self._segment)
        self.changed.emit()

    def set_current(self, name: str) -> None:
        """Highlight the previewed variant without emitting ``chosen``."""
        if name in self._counts:
            self._combo.set_value(name)
            if self._segment is not None:
                with QSignalBlocker(self._segment):
                    self._segment.choose(name)

    def fit(self, width: int) -> bool:
        """Shrink to a width by dropping the title, then using a combo box; return whether it fits."""
        part = self._segment if self._segment and self._segment.sizeHint().width() <= width else self._combo
        for widget in (self._segment, self._combo):
            if widget is not None:
                widget.setVisible(widget is part)
        remaining = width - part.sizeHint().width()
        self._title.setVisible(remaining >= self._title.sizeHint().width() + self._choice.spacing())
        return remaining >= 0


class MailPreviewPane(QFrame):
    """Preview a message, rendered after a short delay.

    ``stepped`` requests the next (1) or previous (-1) recipient.
    """

    stepped = Signal(int)
    edit_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.setProperty("panel", "sunken")
        self._context = context
        self._request: MailPreviewRequest | None = None
        self._pdf_party_id = 0  # recipient whose letter is in the PDF view
        self.name, self.position_label = ElidedLabel("", "strong"), label("", "small")
        self.versions = TextVariantSelector()
        self.options = icon_button("settings", _("Text, attachments, checks"), kind="secondary")
        self.options.setCheckable(True)
        previous = icon_button(
            "left", _("Previous reader"), on=lambda: self.stepped.emit(-1), repeatable=True, key="Alt+←"
        )
        following = icon_button(
            "right", _("Next reader"), on=lambda: self.stepped.emit(1), repeatable=True, key="Alt+→"
        )
        self._inline_layout, self._second_row_layout = row(self.versions), row(None, margins=(12, 0, 16, 8))
        self._second_row = wrap_layout(self._second_row_layout)
        self._second_row.setProperty("panel", "surface")
        self._second_row.hide()
        self.versions.changed.connect(self._position_variants)
        bar = wrap_layout(
            row(
                previous,
                following,
                4,
                self.name,
                self.position_label,
                None,
                self._inline_layout,
                self.options,
                margins=(12, 0, 16, 0),
            )
        )
        bar.setProperty("panel", "surface")
        bar.setFixedHeight(PREVIEW_HEADER_HEIGHT - 1)
        self.fault = ResultStrip("bad", "")
        self.change = button(_("Change the text"), "link", icon="edit", on=self._on_fix_clicked)
        self.fault.add_action(self.change)
        self._obstacle, self._remedy = "", ObstacleSource.TEXT
        self.mail = EmailPreview()
        self.pages = PdfPreview(context.runner, has_bar=False)
        self._attached, self._page = ElidedLabel("", "strong"), label("", "small")
        self._back = button(_("Back to the message"), "link", icon="back", on=self.close_attachment)
        self._bar = wrap_layout(
            row(
                self._back,
                (self._attached, 1),
                self._page,
                icon_button("left", _("Previous page"), on=lambda: self.pages.turn(-1), compact=True, repeatable=True),
                icon_button("right", _("Next page"), on=lambda: self.pages.turn(1), compact=True, repeatable=True),
                margins=(12, 4, 12, 4),
            )
        )
        self.empty_state = EmptyState("people", "")
        self._stack = make_stack(make_centred_panel(self.empty_state, "sunken"), self.mail, self.pages)
        self.setLayout(
            column(bar, self._second_row, divider_line(), self.fault, self._bar, (self._stack, 1), spacing=0)
        )
        self._bar.hide()
        self.pages.page_changed.connect(self._on_page_changed)
        self._render_timer = make_debounce_timer(self, PAUSE_MS, self._start_rendering)
        self._resize_timer = make_debounce_timer(self, PAUSE_MS, self._size_pages)
        self.mail.file_requested.connect(self._show_file)
        self.mail.edit_requested.connect(self.edit_requested)
        self.mail.text.clicked.connect(self._on_body_clicked)

    def _on_body_clicked(self) -> None:
        """Open the editor on a click in a message that is still incomplete."""
        if self.change.isVisible():
            self.edit_requested.emit()

    def _position_variants(self) -> None:
        """Put the variant selector beside the recipient's name, or on its own row if it does not fit."""
        versions = self.versions
        is_below = not versions.fit(self.width() - theme.current().px(_NAVIGATION_WIDTH)) and not versions.isHidden()
        if is_below == self._second_row.isHidden():
            was_hidden = versions.isHidden()
            (self._second_row_layout if is_below else self._inline_layout).addWidget(versions)
            versions.setHidden(was_hidden)
            self._second_row.setVisible(is_below)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Reposition the variant selector, and schedule a refresh if letter pages are shown."""
        super().resizeEvent(event)
        self._position_variants()
        if self._stack.currentIndex() == _PAGES:
            self._resize_timer.start()

    def show_obstacle(self, text: str, remedy: ObstacleSource = ObstacleSource.TEXT) -> None:
        """Show above the preview why sending is blocked, with a button to fix it."""
        self._obstacle, self._remedy = text, remedy
        self.change.setText(_(_REMEDIES[remedy][0]))
        self.fault.set_result("warn", text)

    def _on_fix_clicked(self) -> None:
        if (route := _REMEDIES[self._remedy][1]) is None:
            self.edit_requested.emit()
        else:
            self._context.go_to(route)

    def set_compact(self, is_compact: bool) -> None:
        """Use smaller margins when space is limited."""
        self.mail.set_compact(is_compact)

    def show_position(self, name: str, position: int, count: int) -> None:
        """Show the previewed recipient's name and position, such as « 12 sur 182 »; 0 hides the position."""
        self.name.setText(name)
        # the name has priority
        self.name.setMinimumWidth(self.name.fontMetrics().horizontalAdvance(name[:14]))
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
            self.mail.show_letter(preview.letter, preview.request.addressee)
            self._switch_view(_MAIL)
            act(
                self._context,
                lambda _p: build_attachment_previews(preview.request),
                on_done=partial(self._on_attachments_built, preview.request),
                owner=self,
                lane="files",
            ).hide_progress()
        elif preview.pages:
            party_id, before = preview.request.addressee.party_id, self._pdf_party_id
            self._show_pages(preview.pages, self.pages.page if party_id == before else preview.request.text.page)
            self._pdf_party_id = party_id

    def _on_attachments_built(self, request: MailPreviewRequest, files: Sequence[AttachmentPreview]) -> None:
        if request is self._request:
            self.mail.show_files(files)

    # Pages

    def _show_pages(self, content: bytes, page: int = 1) -> None:
        self._switch_view(_PAGES)
        self.pages.show_pdf(content, max(1, page))
        # Wait until the layout is updated.
        QTimer.singleShot(0, self.pages, self._size_pages)

    def _size_pages(self) -> None:
        (
            self.pages.fit
            if self._request is not None and self._request.fits_whole_page
            else self.pages.zoom_to_reading_size
        )()

    def _show_file(self, attachment: AttachmentPreview) -> None:
        """Show an attachment's pages instead of the message."""
        if attachment.page_count:
            self._show_pages(attachment.pages)
            self._attached.setText(attachment.label)
            self._back.show()
            self._bar.show()

    def close_attachment(self) -> bool:
        """Go back from an attachment to the message; return false if no attachment was open."""
        if self._back.isHidden():
            return False
        self._switch_view(_MAIL)
        return True

    def _on_page_changed(self, page: int, count: int) -> None:
        """Update the page bar, which is hidden for a one-page letter."""
        self._page.setText(_("page {page} of {count}", page=page, count=count))
        self._bar.setVisible(self._stack.currentIndex() == _PAGES and (count > 1 or not self._back.isHidden()))

    def _switch_view(self, page: int) -> None:
        self._attached.setText("")
        self._pdf_party_id = 0
        self._back.hide()
        self._bar.setVisible(page == _PAGES and self.pages.page_count > 1)
        self._stack.setCurrentIndex(page)
