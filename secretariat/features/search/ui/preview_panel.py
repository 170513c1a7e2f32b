"""Preview the selected search result: a passage in context, or a briefing on a caller."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFont, QResizeEvent, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QLayout, QSizePolicy, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_day_month
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.core.search_excerpts import HighlightedText, highlight_matches
from secretariat.features.search.rows import CallerBriefingLine, SearchResult
from secretariat.features.search.ui.palette_items import PaletteItem
from secretariat.hookspecs.search import SearchEntrySource, SearchGroup
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.icons import set_icon
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

PREVIEW_WIDTH = 376
_MARGIN = 20
_PADDING = 16
_CARD_INSET = 2 * (_MARGIN + _PADDING + 2)  # the width of the panel that a card's text cannot use
_MIN_TEXT_HEIGHT = 18
_MAX_FACT_LENGTH = 80  # characters; three lines at most
_TOP = Qt.AlignmentFlag.AlignTop


class SearchPreviewPanel(Panel):
    """Preview a search result with its action buttons.

    ``follow_up_requested`` carries the decision that followed a passage of the minutes.
    """

    open_requested = Signal()
    copy_requested = Signal()
    note_requested = Signal()
    follow_up_requested = Signal(object)
    height_changed = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(_MARGIN, 16), spacing=10)
        self._context = context
        self._follow_up: SearchResult | None = None
        self._member: MemberRoute | None = None

        head = self._build_head()
        self._build_contact_row()
        self._build_excerpt_card()
        self._build_briefing_card()
        self._build_buttons()
        for control in (self.text, self.note, self.open, self.copy, self.follow_up_button):
            control.setFocusPolicy(Qt.FocusPolicy.NoFocus)

        self._content = wrap_layout(
            column(
                head,
                self._contact_row,
                (self._card, 1_000),
                (self.briefing, 1_000),
                row(self.note, self.open, self.copy, None),
                None,
                row(self.follow_up_button, None),
                spacing=10,
            )
        )
        self.add(self._content)
        self._content.hide()
        self._live = LiveQuery(self, context)

    def _build_head(self) -> QLayout:
        self._avatar = Avatar("", 48)
        self.title = label("", "sub", wrap=True)
        self.subtitle = label("", "small", wrap=True)
        self.pill = Pill()
        for widget in (self.title, self.subtitle):
            widget.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
            widget.setWordWrap(True)  # set again to restore height-for-width after the size policy
        return row(self._avatar, (column(self.title, self.subtitle, spacing=2), 1), (self.pill, _TOP), spacing=12)

    def _build_contact_row(self) -> None:
        self.phone = label()
        self.email = ElidedLabel()
        self._by_phone = wrap_layout(row(ThemedIcon("phone"), self.phone, spacing=6))
        self._by_email = wrap_layout(row(ThemedIcon("mail"), (self.email, 1), spacing=6))
        self._contact_row = wrap_layout(row(self._by_phone, (self._by_email, 100), None, spacing=16))

    def _build_excerpt_card(self) -> None:
        self.text = QTextEdit()
        self.text.setProperty("bare", True)
        self.text.setReadOnly(True)
        self.text.setLineWrapMode(QTextEdit.LineWrapMode.FixedPixelWidth)
        self.text.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.text.setAccessibleName(_("Excerpt"))
        self.text.document().setDocumentMargin(0)
        self.text.setMinimumHeight(_MIN_TEXT_HEIGHT)

        self._card = Panel("card", margins=(_PADDING, 12))
        self._card.add(self.text)

    def _build_briefing_card(self) -> None:
        self._facts = column(spacing=9)
        facts = Panel("surface", margins=(0,))
        facts.add(self._facts)
        self._briefing_scroll = ScrollColumn(facts)  # a long briefing does not fit in a short window
        self._briefing_scroll.setMinimumHeight(_MIN_TEXT_HEIGHT)

        self._briefing_title = label(_("Summary"), "strong")
        self.briefing = Panel("card", margins=(_PADDING, 12), spacing=9)
        self.briefing.add(self._briefing_title, self._briefing_scroll)

    def _build_buttons(self) -> None:
        self.note = button(
            _("Note the call"), "primary", icon="phone", on=self.note_requested.emit, needs=Permission.COMMON
        )
        self.open = button("", "primary", on=self.open_requested.emit)
        self.copy = button(_("Copy the sentence"), icon="note", on=self.copy_requested.emit)
        self.follow_up_button = button(
            "", "link", icon="link", on=lambda: self.follow_up_requested.emit(self._follow_up)
        )

    @property
    def needed_height(self) -> int:
        """Return the height needed to show the whole preview at the default width."""
        inner = self._content.layout()
        if inner is None or self._content.isHidden():
            return 0

        more = sum(
            widget.maximumHeight() - widget.minimumHeight()
            for widget in (self.text, self._briefing_scroll)
            if widget.isVisibleTo(self)
        )
        return inner.minimumHeightForWidth(theme.current().px(PREVIEW_WIDTH) - 2 * _MARGIN) + more + 32

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_facts()

    def show_hit(self, hit: PaletteItem | None) -> None:
        """Preview a palette item, or clear the panel for None."""
        self._content.setVisible(hit is not None)
        self._load_briefing(hit.member if hit is not None else None)
        if hit is None:
            return

        self._show_head(hit)
        self._show_contact_details(hit.result)
        self._show_text(hit.result)
        self._show_buttons(hit)
        self._show_follow_up(hit.result)
        self.height_changed.emit()

    def _show_head(self, hit: PaletteItem) -> None:
        source = hit.result.entry.source if hit.result else SearchEntrySource(hit.title.text, hit.detail.text)
        self.title.setText(source.title)
        self.subtitle.setText(source.subtitle)

        if not source.status:
            self.pill.set_state("")
        elif source.is_final:
            self.pill.set_state(source.status, "ok", "done")
        else:
            self.pill.set_state(source.status, "warn", "part")

        self._avatar.set_name(source.title)
        self._avatar.setVisible(hit.member is not None)

    def _show_contact_details(self, result: SearchResult | None) -> None:
        phone = result.matched_phone.number if result else ""
        email = result.entry.email if result else ""
        self.phone.setText(phone)
        self.email.setText(email)

        self._by_phone.setVisible(bool(phone))
        self._by_email.setVisible(bool(email))
        self._contact_row.setVisible(bool(phone or email))

    def _show_buttons(self, hit: PaletteItem) -> None:
        self.note.setVisible(hit.accepts_call_note)
        is_sentence = hit.result is not None and not hit.result.entry.title
        self.copy.setVisible(is_sentence)

        if hit.member:
            verb = _("Open the record")
        elif is_sentence:
            verb = _("Open at this place")
        else:
            verb = _("Open")
        self.open.setText(verb)
        theme.set_prop(self.open, kind="secondary" if hit.accepts_call_note else "primary")
        set_icon(self.open, "user" if hit.member else hit.icon)

    def _show_follow_up(self, result: SearchResult | None) -> None:
        self._follow_up = self._context.opened.search.find_follow_up_decision(result) if result else None
        self.follow_up_button.setVisible(self._follow_up is not None)
        if self._follow_up is None:
            return

        decision = self._follow_up.entry
        if decision.day is not None:
            day = format_short_day_month(decision.day, self._context.today())
            self.follow_up_button.setText(
                _("Follow-up: decision of {day}, {state}", day=day, state=decision.state.lower())
            )

    def _show_text(self, result: SearchResult | None) -> None:
        """Show the matching sentence in context, under its heading unless that is already the title."""
        lines: list[HighlightedText] = []
        has_heading = False
        if result is not None and result.entry.group is not SearchGroup.PEOPLE:
            lines += result.context_sentences
            heading = result.entry.heading or result.entry.title
            if lines and heading and heading != result.entry.source.title:
                lines.insert(0, highlight_matches(heading, result.query))
                has_heading = True

        self._card.setVisible(bool(lines))
        self.text.clear()
        cursor = QTextCursor(self.text.document())
        block = QTextBlockFormat()
        block.setLineHeight(130, QTextBlockFormat.LineHeightTypes.ProportionalHeight.value)
        cursor.setBlockFormat(block)
        block.setTopMargin(6)

        for index, line in enumerate(lines):
            if index > 0:
                cursor.insertBlock(block)
            _insert_highlighted(cursor, line, is_strong=has_heading and index == 0)
        self._fit_text()

    def _fit_text(self) -> None:
        width = self.width() if self.isVisible() else theme.current().px(PREVIEW_WIDTH)
        measured = self.text.document().clone()
        # clone() loses the first block's format
        QTextCursor(measured).setBlockFormat(self.text.document().firstBlock().blockFormat())
        measured.setDefaultFont(theme.current().font("body"))

        # Always reserve the scroll bar's width, or its appearance would wrap a line and keep it visible.
        text_width = width - _CARD_INSET - self.text.verticalScrollBar().sizeHint().width()
        self.text.setLineWrapColumnOrWidth(text_width)
        measured.setTextWidth(text_width)
        self.text.setMaximumHeight(max(_MIN_TEXT_HEIGHT, int(measured.size().height()) + 2))
        self._card.setMaximumHeight(self.text.maximumHeight() + 26)

    def _load_briefing(self, member: MemberRoute | None) -> None:
        if member is None:
            self.briefing.hide()
        if member == self._member:
            return

        self._member = member
        if member is None:
            self._live.clear()
        else:
            self.briefing.hide()  # never show the previous caller's briefing under this name
            self._live.set_query(
                lambda app: app.search.caller_briefing(member.party_id, member.person_id), self._show_facts
            )

    def _show_facts(self, facts: Sequence[CallerBriefingLine]) -> None:
        clear_layout(self._facts)
        for fact in facts:
            self._facts.addWidget(_build_fact_row(fact))
        show_added_widgets(self._facts)
        self.briefing.setVisible(bool(facts))
        self._fit_facts()
        self.height_changed.emit()

    def _fit_facts(self) -> None:
        text_width = self.width() - _CARD_INSET - self._briefing_scroll.verticalScrollBar().sizeHint().width()
        self._briefing_scroll.setMaximumHeight(max(_MIN_TEXT_HEIGHT, self._facts.heightForWidth(text_width)))
        title_height = self._briefing_title.sizeHint().height()
        self.briefing.setMaximumHeight(self._briefing_scroll.maximumHeight() + title_height + 35)


def _build_fact_row(fact: CallerBriefingLine) -> QWidget:
    text_label = label(
        fact.text if len(fact.text) <= _MAX_FACT_LENGTH else f"{fact.text[:_MAX_FACT_LENGTH]}…", wrap=True
    )
    text_label.setMinimumWidth(40)  # a long word must not widen the panel
    return wrap_layout(
        row((ThemedIcon(fact.icon, fact.tone), _TOP), (text_label, 1), (label(fact.when, "small"), _TOP), spacing=10)
    )


def _insert_highlighted(cursor: QTextCursor, highlighted: HighlightedText, *, is_strong: bool) -> None:
    plain = QTextCharFormat()
    match_format = QTextCharFormat()
    plain.setFontWeight(QFont.Weight.DemiBold if is_strong else QFont.Weight.Normal)
    match_format.setFontWeight(QFont.Weight.DemiBold)
    match_format.setBackground(theme.current().color("warn_soft"))

    position = 0
    for start, end in highlighted.marks:
        cursor.insertText(highlighted.text[position:start], plain)
        cursor.insertText(highlighted.text[start:end], match_format)
        position = end
    cursor.insertText(highlighted.text[position:], plain)
