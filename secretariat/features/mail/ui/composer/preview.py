"""Render and show one recipient's message, as an e-mail or as a letter."""

from __future__ import annotations

import io
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from math import ceil

from PySide6.QtCore import QCoreApplication, QEvent, QSignalBlocker, QSize, Qt, QTimer, Signal
from PySide6.QtGui import (
    QImage,
    QKeyEvent,
    QMouseEvent,
    QResizeEvent,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextFrameFormat,
    QTextLength,
    QTextOption,
    QTextTableFormat,
)
from PySide6.QtWidgets import QFrame, QPushButton, QSizePolicy, QTextBrowser, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.routes import PreviousPageRoute
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.family_letters import address_together
from secretariat.features.mail.rows import Addressee, Enclosure
from secretariat.pdf.enclosures import count_pdf_pages, sanitize_pdf
from secretariat.pdf.letter_content import (
    Letter,
    LetterImage,
    LetterLink,
    LetterList,
    LetterNews,
    LetterParagraphs,
    LetterPart,
    LetterTable,
    PaymentInstructions,
    ReplyCoupon,
)
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    make_stack,
    row,
    set_layout_spacing,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, EmptyState, Panel, ScrollColumn, make_centred_panel
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.pdf_preview import PdfPreview

_LINE_HEIGHT = 130  # per cent
_MAX_IMAGE_WIDTH = 480
_GAP = 10
_INDENT = 28
_LABEL_WIDTH = 144
_DATE_WIDTH = 100
_BOLD = re.compile(r"<b>(.*?)</b>", re.S)
_SCROLL_KEYS = (Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown)
_NARROW_WIDTH = 420
_MAX_NARROW_COLUMNS = 3
_MAX_WIDTH = 760
_MAX_TILE_WIDTH = 240  # two tiles stand side by side on a small window
_SCROLL_MARGIN = 48  # pixels kept visible above and below a change
PAUSE_MS = 150
PREVIEW_HEADER_HEIGHT = 49  # pixels
_MAX_SEGMENTS = 3
_NAVIGATION_WIDTH = 330  # pixels of the header used by the arrows, name and position
_MIN_NAME_CHARS = 14
_EMPTY, _MAIL, _PAGES = range(3)  # the views of the preview pane
_REMEDY_LABELS = {
    ObstacleSource.TEXT: N_("Edit the text"),
    ObstacleSource.SUBJECT: N_("Go back and complete it"),
    ObstacleSource.SENDER: N_("Complete"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class MailPreviewRequest:
    """Specify the message to preview: its addressee, channels and enclosure keys.

    ``group`` lists all those who share the e-mail or the envelope, the addressee included.
    """

    text: Correspondence
    addressee: Addressee
    group: Sequence[Addressee]
    by_email: bool
    keys: Collection[str]
    fits_whole_page: bool = False  # however small the page becomes


@dataclass(frozen=True, slots=True, kw_only=True)
class RenderedMailPreview:
    """Hold the text of an e-mail, the PDF of a letter, or the error that prevented rendering."""

    request: MailPreviewRequest
    letter: Letter | None = None
    pages: bytes = b""
    fault: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentPreview:
    """Hold an e-mail attachment for display; ``page_count`` is 0 if it is not a readable PDF."""

    label: str
    owner: str  # the person whose paper it is, or empty
    is_personal: bool
    name: str
    pages: bytes
    page_count: int


def render_mail_preview(request: MailPreviewRequest) -> RenderedMailPreview:
    """Render one recipient's e-mail or letter; a ``UserError`` is returned in ``fault``."""
    try:
        if request.by_email:
            return RenderedMailPreview(request=request, letter=request.text.build_email_letter(request.group))
        return RenderedMailPreview(request=request, pages=render_letter_pdf(request))
    except UserError as error:
        return RenderedMailPreview(request=request, fault=str(error))


def render_letter_pdf(request: MailPreviewRequest) -> bytes:
    """Render one recipient's paper letter and its enclosures as a PDF."""
    target = io.BytesIO()
    request.text.write_pages(target, request.group, request.keys)
    return target.getvalue()


def count_letter_pages(text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> int:
    """Count the pages of the addressees' letters, including enclosures."""
    target = io.BytesIO()
    text.write_pages(target, addressees, keys)
    return count_pdf_pages(target.getvalue())


def find_longer_letters(
    text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]
) -> tuple[str, ...]:
    """Return the names of the addressees whose letters have more pages than the shortest one."""
    counts = [count_letter_pages(text, (addressee,), keys) for addressee in addressees]
    return tuple(addressee.name for addressee, count in zip(addressees, counts, strict=True) if count > min(counts))


def build_attachment_previews(request: MailPreviewRequest) -> tuple[AttachmentPreview, ...]:
    """Build the previews of the files attached to one recipient's e-mail, in order."""
    previews = []
    for enclosure in list_enclosures(request.text):
        if enclosure.key in request.keys:
            previews += _build_enclosure_previews(request, enclosure)
    return tuple(previews)


def _build_enclosure_previews(request: MailPreviewRequest, enclosure: Enclosure) -> list[AttachmentPreview]:
    """Build the previews of one enclosure; a file that is the same for several members comes once."""
    is_letter = enclosure.key == request.text.letter_key
    group = request.text.join_addressees(request.group) if is_letter else request.group
    files_by_content = {}
    for addressee in group:
        owner = addressee.name if enclosure.is_personal and addressee.family else ""
        for file in request.text.build_attachments(addressee, (enclosure.key,)):
            files_by_content[file.content] = file, owner

    previews = []
    for file, owner in files_by_content.values():
        if not file.is_pdf:
            pages = b""
        elif enclosure.is_personal:
            pages = file.content
        else:
            pages = sanitize_pdf(file.content)
        previews.append(
            AttachmentPreview(
                label=enclosure.label,
                owner=owner,
                is_personal=enclosure.is_personal,
                name=file.name,
                pages=pages,
                page_count=count_pdf_pages(pages) if pages else 0,
            )
        )
    return previews


def list_enclosures(text: Correspondence) -> tuple[Enclosure, ...]:
    """List the correspondence's own enclosures, then the files added in the composer."""
    added = (
        Enclosure(
            key=file.name, label=file.name.rpartition(".")[0] or file.name, is_personal=False, is_printed=file.is_pdf
        )
        for file in text.attached_files
    )
    return (*text.enclosures, *added)


class EmailBodyView(QTextBrowser):
    """Show selectable e-mail text at its full height; emit ``clicked`` for a click that selects nothing."""

    clicked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._letter: Letter | None = None
        self._is_narrow = False
        self.setProperty("bare", True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setOpenLinks(False)
        self.setAccessibleName(_("Text of the message"))
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.document().setDocumentMargin(0)
        theme.current().changed.connect(self._render)

    def show_letter(self, letter: Letter) -> None:
        """Display a letter's content as the e-mail body."""
        self._letter = letter
        self._render()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Emit `clicked` on a left click, unless text is selected."""
        super().mouseReleaseEvent(event)
        if event.button() == Qt.MouseButton.LeftButton and not self.textCursor().hasSelection():
            self.clicked.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Pass the scrolling keys on to the enclosing scroll area."""
        if event.key() in _SCROLL_KEYS and not event.modifiers():
            event.ignore()
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the height to the text, rendering it again when switching between narrow and wide."""
        super().resizeEvent(event)
        if self._is_narrow != (self.width() < _NARROW_WIDTH):
            self._is_narrow = not self._is_narrow
            self._render()
        self._fit_height()

    def _fit_height(self) -> None:
        self.setFixedHeight(max(20, ceil(self.document().size().height()) + 2))

    def _render(self) -> None:
        if self._letter is None:
            return

        self.clear()
        cursor = QTextCursor(self.document())
        above, coupons = self._letter.split_coupons()
        for part in above:
            self._insert_part(cursor, part)
        for signatory in self._letter.signatories:
            self._insert_paragraph(cursor, signatory.name, strong=True, gap=0)
            if signatory.role:
                self._insert_paragraph(cursor, signatory.role)
        for coupon in coupons:
            self._insert_part(cursor, coupon)
        self._fit_height()

    def _insert_part(self, cursor: QTextCursor, part: LetterPart) -> None:
        if isinstance(part, LetterParagraphs):
            for paragraph in part.paragraphs:
                self._insert_paragraph(cursor, paragraph)
        elif isinstance(part, LetterList):
            self._insert_list(cursor, part)
        elif isinstance(part, LetterTable):
            if self._is_narrow and len(part.titles) > _MAX_NARROW_COLUMNS:
                self._insert_table_as_lines(cursor, part)
            else:
                self._insert_table(cursor, part)
        elif isinstance(part, PaymentInstructions):
            if part.link is not None:
                self._insert_part(cursor, part.link)
            self._insert_paragraph(cursor, part.title, strong=True, gap=2)
            for name, value in part.lines:
                self._insert_paragraph(cursor, f"{name}\t<b>{value}</b>", gap=0, indent=_LABEL_WIDTH)
            self._insert_paragraph(cursor, "", gap=0)
        elif isinstance(part, LetterLink):
            self._insert_paragraph(cursor, part.label, gap=0)
            self._insert_paragraph(cursor, part.address)
        elif isinstance(part, LetterNews):
            self._insert_news(cursor, part)
        elif isinstance(part, LetterImage):
            self._insert_paragraph(cursor, "")
            picture = QImage.fromData(part.content)
            cursor.insertImage(picture.scaledToWidth(min(_MAX_IMAGE_WIDTH, picture.width())))
        elif isinstance(part, ReplyCoupon):
            self._insert_paragraph(cursor, part.title, strong=True, gap=2)
            for name in part.labels:
                self._insert_paragraph(cursor, f"{name} …", gap=0)
            self._insert_paragraph(cursor, part.return_text)

    def _insert_list(self, cursor: QTextCursor, part: LetterList) -> None:
        self._insert_paragraph(cursor, part.title, strong=True, gap=2)
        for number, point in enumerate(part.points, start=1):
            if point.heading:
                self._insert_paragraph(cursor, point.heading, strong=True, gap=2)
            lines = [f"{number}.\t{point.title}", *(f"\t{detail}" for detail in point.details)]
            for rank, line in enumerate(lines, start=1):
                is_last = number == len(part.points) and rank == len(lines)
                self._insert_paragraph(cursor, line, gap=_GAP if is_last else 0, indent=_INDENT)

    def _insert_news(self, cursor: QTextCursor, part: LetterNews) -> None:
        if part.title:
            self._insert_paragraph(cursor, part.title, strong=True, gap=2)
        for rank, item in enumerate(part.items, start=1):
            continues = item.detail or (item.day and rank < len(part.items))
            _start_paragraph(cursor, gap=0 if continues else _GAP, indent=_DATE_WIDTH if item.day and item.text else 0)

            if item.day:
                cursor.insertText(item.day + ("\t" if item.text else " "), _build_char_format(token="text2"))

            for index, (text, address) in enumerate(item.pieces):
                if address:
                    token = "accent_text"
                elif text == item.note:
                    token = "ok"
                else:
                    token = "text"
                cursor.insertText(" · " if index else "", _build_char_format(token="text2"))
                cursor.insertText(text, _build_char_format(token=token, strong=bool(item.detail)))

            if item.detail:
                _start_paragraph(cursor, gap=_GAP)
                cursor.insertText(item.detail, _build_char_format(token="text2"))

    def _insert_paragraph(
        self, cursor: QTextCursor, text: str, *, strong: bool = False, gap: int = _GAP, indent: int = 0
    ) -> None:
        """Insert a paragraph, with ``<b>…</b>`` in bold."""
        _start_paragraph(cursor, gap=gap, indent=indent)
        for rank, piece in enumerate(_BOLD.split(text)):
            if piece:
                is_bold = rank % 2 == 1  # the pattern's group gives every second piece
                cursor.insertText(piece, _build_char_format(strong=strong or is_bold))

    def _insert_table_as_lines(self, cursor: QTextCursor, part: LetterTable) -> None:
        """Insert each row as a title above one labelled line per cell, where a table would not fit."""
        for title, *cells in _list_body_rows(part):
            labelled_cells = zip(part.titles[1:], cells, strict=True)
            lines = tuple((name, value) for name, value in labelled_cells if name and value)
            self._insert_part(cursor, PaymentInstructions(title=title, lines=lines))

    def _insert_table(self, cursor: QTextCursor, part: LetterTable) -> None:
        table_format = QTextTableFormat()
        table_format.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
        table_format.setBorder(0)
        table_format.setBorderStyle(QTextFrameFormat.BorderStyle.BorderStyle_None)
        table_format.setCellPadding(3)
        table_format.setCellSpacing(0)
        table_format.setBottomMargin(_GAP)

        rows = [part.titles, *_list_body_rows(part)]
        table = cursor.insertTable(len(rows), len(part.titles), table_format)
        for line, texts in enumerate(rows):
            for index, text in enumerate(texts):
                cell = table.cellAt(line, index).firstCursorPosition()
                block = QTextBlockFormat()
                is_figure = index in part.figures
                block.setAlignment(Qt.AlignmentFlag.AlignRight if is_figure else Qt.AlignmentFlag.AlignLeft)
                cell.setBlockFormat(block)
                is_total = bool(part.total) and line == len(rows) - 1
                cell.insertText(text, _build_char_format(strong=is_total, token="text" if line else "text2"))
        cursor.movePosition(QTextCursor.MoveOperation.End)


def _list_body_rows(table: LetterTable) -> list[tuple[str, ...]]:
    """Return a table's rows, followed by its total if it has one."""
    return [*table.rows, table.total] if table.total else list(table.rows)


def _start_paragraph(cursor: QTextCursor, *, gap: int, indent: int = 0) -> None:
    """Start a paragraph; ``indent`` sets a hanging indent and a tab stop, in pixels."""
    block = QTextBlockFormat()
    block.setLineHeight(_LINE_HEIGHT, int(QTextBlockFormat.LineHeightTypes.ProportionalHeight.value))
    block.setBottomMargin(gap)
    if indent:
        block.setLeftMargin(indent)
        block.setTextIndent(-indent)
        block.setTabPositions([QTextOption.Tab(indent, QTextOption.TabType.LeftTab)])

    if cursor.position():
        cursor.insertBlock(block)
    else:
        cursor.setBlockFormat(block)


def _build_char_format(*, strong: bool = False, token: str = "text") -> QTextCharFormat:
    look = theme.current()
    char_format = QTextCharFormat()
    char_format.setFont(look.font("bodyb" if strong else "body"))
    char_format.setForeground(look.color(token))
    return char_format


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
            ElidedLabel(attachment.label, "medium"), ElidedLabel(pages or attachment.name, "small"), spacing=0
        )
        self.setLayout(row(ThemedIcon("file"), labels, spacing=10, margins=(12, 5, 12, 5)))
        self.setAccessibleName(f"{attachment.label}, {pages}")
        self.setToolTip(attachment.name)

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
        self._files = FlowLayout(spacing=8)
        self._files_box = wrap_layout(self._files)
        self.text = EmailBodyView()

        addresses = column(
            row(self._sender, (self._from, 1)), row(label(_("to"), "small"), self._reader, (self._to, 1)), spacing=1
        )
        self.card = CardPanel(margins=(24, 16, 24, 24), spacing=12)
        self.card.add(
            row((self.subject, 1), (self.edit, Qt.AlignmentFlag.AlignTop)),
            row(self._avatar, (addresses, 1), spacing=12),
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
        self._reader.setText(addressee.addressed_to or addressee.person or addressee.name)
        self._to.setText(addressee.email)
        self.text.show_letter(letter)

        if previous_header != (addressee.email, letter.subject):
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
            options = [(name, _("{name}: {value}", name=name, value=count)) for name, count in counts.items()]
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
    sender_details_requested = Signal()
    edit_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.setProperty("panel", "sunken")
        self._context = context
        self._request: MailPreviewRequest | None = None
        self._pdf_party_id = 0  # recipient whose letter is in the PDF view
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
        is_below = not versions.fit(self.width() - theme.current().px(_NAVIGATION_WIDTH)) and not versions.isHidden()
        if is_below == self._second_row.isHidden():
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
            self.mail.show_letter(preview.letter, address_together(preview.request.group)[0])
            self._switch_view(_MAIL)
            act(
                self._context,
                lambda _p: build_attachment_previews(preview.request),
                on_done=partial(self._on_attachments_built, preview.request),
                owner=self,
                lane="files",
            ).hide_progress()
        elif preview.pages:
            party_id = preview.request.addressee.party_id
            is_same_recipient = party_id == self._pdf_party_id
            self._show_pages(preview.pages, self.pages.page if is_same_recipient else preview.request.text.page)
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
        if self._request is not None and self._request.fits_whole_page:
            self.pages.fit()
        else:
            self.pages.zoom_to_reading_size()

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
