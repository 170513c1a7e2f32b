"""Lay out the report's headline tiles and cards, each with its editable sentence."""

from __future__ import annotations

from collections.abc import Collection
from functools import cached_property

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent, QTextCursor
from PySide6.QtWidgets import QApplication, QGridLayout, QPlainTextEdit, QPushButton, QSizePolicy, QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING
from secretariat.core.roles import Permission
from secretariat.core.routes import EventsRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.reports import text as reports_text
from secretariat.features.reports.card_sentences import has_outdated_numbers, suggest_card_sentence
from secretariat.features.reports.commands import SaveReportSentence
from secretariat.features.reports.indicators import get_all_indicators, get_indicator, list_indicators
from secretariat.features.reports.rows import AnnualReport, CardSentence, IndicatorFigure, ReportDetail
from secretariat.features.reports.rules import CARDS_WITH_SENTENCE, FACT_CARDS, FigureUnit, ReportCard
from secretariat.features.reports.ui.bar_charts import (
    FigureBarChart,
    FigureChartRow,
    FigureValueList,
    StackedFigureBar,
    YearsLegend,
)
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.double_submit_guard import FormSubmission
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import FieldMessage
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel

ALL_FIGURES_PREFIX = "all:"
"""Prefix that, followed by a card, forms the key of the list of all its figures."""
_MAX_LINES = {ReportCard.FIRMS: 4}
_DEFAULT_MAX_LINES = 12
_MIN_WIDTH_FOR_TWO_COLUMNS = 820
_TILES_PER_COLUMN = 3
_INITIAL_CARDS = (ReportCard.KINDS, ReportCard.AREAS, ReportCard.FIRMS, ReportCard.COMERS)
_NEVER_CAME_KEY = "comers:0"


class ReportSentenceField(QWidget):
    """Edit a report sentence. Enter, Escape or leaving the field saves it."""

    save_requested = Signal()
    exited = Signal()
    cancelled = Signal()
    proposal_requested = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.sending = FormSubmission(self)
        self.text = with_accessible_name(QPlainTextEdit(), _("Comment on these figures"))
        self.text.setTabChangesFocus(True)
        self.text.setFixedHeight(self.text.fontMetrics().lineSpacing() * 3 + 22)
        self.foot = FieldMessage()

        self.propose_button = button(
            _("Restore the suggested text"), "link", icon="refresh", compact=True, on=self.proposal_requested.emit
        )
        cancel = button(_("Discard the draft"), compact=True, on=self.cancelled.emit)
        save = button(_("Save"), "primary", compact=True, on=self.save_requested.emit)

        self.setLayout(column(self.text, self.foot, row(self.propose_button, None), row(None, cancel, save), spacing=6))
        self.show_error("")
        for widget in (self.text, self.propose_button, cancel, save):
            widget.installEventFilter(self)

    def show_error(self, message: str) -> None:
        """Show an error below the field; an empty message clears it."""
        self.foot.show_message("error", message)
        set_prop(self.text, state="error" if message else "")

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Save on Enter, and detect when the user leaves the editor by Escape or by moving the focus."""
        if event.type() == QEvent.Type.FocusOut:
            QTimer.singleShot(0, self, self._check_focus_lost)
            return False
        if not isinstance(event, QKeyEvent) or event.type() not in (QEvent.Type.KeyPress, QEvent.Type.ShortcutOverride):
            return False

        if watched is self.text and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            signal = self.save_requested
        elif event.key() == Qt.Key.Key_Escape:
            signal = self.exited
        else:
            return False

        # Accepting the override keeps the key from the window's shortcuts; it then comes back as a key press.
        event.accept()
        if event.type() == QEvent.Type.KeyPress:
            signal.emit()
        return True

    def _check_focus_lost(self) -> None:
        focus = QApplication.focusWidget()
        is_elsewhere = focus is not None and focus.window() is self.window() and not self.isAncestorOf(focus)
        if is_elsewhere and not self.isHidden() and self.isEnabled():
            self.exited.emit()


class ReportSentenceBox(QWidget):
    """Show a card's editable sentence; unsaved text is kept as a draft, even across restarts."""

    def __init__(self, context: UiContext, card: ReportCard) -> None:
        super().__init__()
        self._context = context
        self._card = card
        self._year_label = ""
        self._year = 0
        self._sentence = CardSentence("")
        self.is_open = False
        self.is_frozen = False
        self._base_text = ""  # the stored text when editing began
        self._last_seen_text = ""  # the stored text as of the last conflict

        self.text_label = label("", wrap=True)
        self.text_label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.pencil = icon_button("edit", _("Edit the comment"), on=self.start_editing, key="F2")
        rule = divider_line()
        rule.setFixedHeight(1)
        self.outdated_warning = label("", "small", tone="warn", wrap=True)
        self.outdated_warning.hide()

        self._main_layout = column(
            rule, row((self.text_label, 1), self.pencil), self.outdated_warning, spacing=6, margins=(6, 0, 0, 0)
        )
        self.setLayout(self._main_layout)

    @cached_property
    def field(self) -> ReportSentenceField:
        """Return the sentence editor, building it on first use."""
        field = ReportSentenceField(self)
        self._main_layout.addWidget(field)

        after: QWidget = self.pencil
        for widget in field.findChildren(QWidget):
            if widget.focusPolicy() & Qt.FocusPolicy.TabFocus and widget.focusProxy() is None:
                QWidget.setTabOrder(after, widget)
                after = widget

        field.save_requested.connect(self.save)
        field.exited.connect(self._on_exited)
        field.cancelled.connect(self._discard_and_close)
        field.proposal_requested.connect(self._restore_proposal)
        field.text.textChanged.connect(self._save_draft)
        return field

    def show_sentence(self, report: AnnualReport) -> None:
        """Show the report's sentence for this card, and resume editing if a draft exists."""
        if self.is_open and (report.year != self._year or report.frozen_on is not None):
            self._close()

        self._year_label = report.label
        self._year = report.year
        self.is_frozen = report.frozen_on is not None
        self._sentence = report.sentences.get(self._card, CardSentence(""))

        placeholder = "" if self.is_frozen else _("No comment.")
        self.text_label.setText(self._sentence.text or placeholder)
        set_prop(self.text_label, role="" if self._sentence.text else "faint")
        self.setVisible(bool(self.text_label.text()))

        needs_review = has_outdated_numbers(report, self._card)
        warning = ""
        if needs_review:
            suggestion = suggest_card_sentence(report, self._card)
            warning = _("The figures have changed. Suggested text: {sentence}", sentence=suggestion)
        self.outdated_warning.setText(warning)
        self.outdated_warning.setVisible(needs_review)

        self.pencil.setVisible(not self.is_frozen and not self.is_open)
        if not self.is_open and not self.is_frozen and self._context.drafts.get(self._get_draft_key()):
            self._open_editor()

    @needs(Permission.COMMON)
    def start_editing(self) -> None:
        """Open and focus the sentence's editor, or explain that the report is frozen."""
        if self.is_frozen:
            message = _("The {year} report is frozen. Choose “Create a new version” to edit it.", year=self._year_label)
            self._context.notify(message, kind="refused")
            return
        if not self.is_open:
            self._open_editor()
        self.field.text.setFocus()

    def save(self) -> None:
        """Save the typed sentence, or just close the editor if it is unchanged."""
        field = self.field
        service = self._context.opened.reports
        if collapse_spaces(field.text.toPlainText()) == self._sentence.text:
            self._discard_and_close()
            return

        try:
            command = SaveReportSentence(
                year=self._year, card=self._card, text=field.text.toPlainText(), over=self._last_seen_text
            )
        except UserError as error:
            field.show_error(str(error))
            return

        name = self._get_draft_key()
        submit_form_command(
            self._context,
            field,
            command,
            service.save_sentence,
            owner=self,
            on_done=lambda _nothing: self._on_saved(name, command),
            on_refused=self._on_save_failed,
        )

    def _on_exited(self) -> None:
        if self._last_seen_text == self._base_text:  # leaving the field must not overwrite a colleague's sentence
            self.save()

    def _on_save_failed(self, error: UserError) -> None:
        message = str(error)
        if isinstance(error, StaleRecordError) and "text" in error.values:
            self._last_seen_text = str(error.values["text"])
            message = _("{told}. Save again to replace it.", told=message)
        self.field.show_error(message)

    def _on_saved(self, name: str, command: SaveReportSentence) -> None:
        self._context.drafts.discard(name)
        if name == self._get_draft_key():
            self._sentence = CardSentence(command.text, is_typed=True)
            self.text_label.setText(command.text)
            self._close()

    @needs(Permission.COMMON)
    def _restore_proposal(self) -> None:
        service = self._context.opened.reports
        year = self._year
        if self._sentence.is_typed:
            act(self._context, lambda _progress: service.reset_sentence(year, self._card), owner=self)
        self._discard_and_close()

    def _get_draft_key(self) -> str:
        return f"report:{self._year}:{self._card}"

    def _open_editor(self) -> None:
        draft = self._context.drafts.get(self._get_draft_key()) or {}
        self._base_text = self._last_seen_text = str(draft.get("over", self._sentence.text))
        self.field.text.setPlainText(str(draft.get("text", self._sentence.text)))
        self.field.text.moveCursor(QTextCursor.MoveOperation.End)
        self.field.show_error("")

        self.is_open = True
        self.field.show()
        if self.pencil.hasFocus():
            self.field.text.setFocus()
        self.text_label.hide()
        self.pencil.hide()

    def _save_draft(self) -> None:
        if self.is_open:
            self._context.drafts.save(
                self._get_draft_key(), {"text": self.field.text.toPlainText(), "over": self._base_text}
            )

    def _discard_and_close(self) -> None:
        self._context.drafts.discard(self._get_draft_key())
        self._close()

    def _close(self) -> None:
        focus = QApplication.focusWidget()
        self.is_open = False
        self.text_label.show()
        self.pencil.setVisible(not self.is_frozen)
        if focus is not None and self.field.isAncestorOf(focus):
            self.pencil.setFocus()
        self.field.hide()


def describe_figure(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Describe a figure in one line: « Webinaires : 1 918, 15 événements, 1 400 en 2025, + 37 % »."""
    parts = (
        reports_text.format_figure_value(report, figure),
        reports_text.format_figure_basis(report, figure),
        reports_text.format_compared_value_with_year(report, figure),
        reports_text.format_figure_change(figure).strip("="),
    )
    return _(
        "{name}: {figures}",
        name=reports_text.format_figure_label(report, figure),
        figures=", ".join(filter(None, parts)),
    )


class FigureTile(QPushButton):
    """Show a headline figure with its value in the comparison year."""

    def __init__(self, key: str) -> None:
        super().__init__()
        self.key = key
        self.setProperty("kind", "card")
        self.setCheckable(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)

        self.title = ElidedLabel(_(get_indicator(key).label), "small")
        self.figure = ElidedLabel("…", "fig")
        self.before = ElidedLabel("", "small")
        self.setAccessibleName(self.title.whole_text())
        self.setLayout(column(self.title, self.figure, self.before, spacing=1, margins=(12, 10, 4, 10)))
        for child in (self.title, self.figure, self.before):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def show_figure(self, report: AnnualReport, figure: IndicatorFigure) -> None:
        """Show the figure's value with its comparison or, failing that, the basis of a rate."""
        self.figure.setText(reports_text.format_headline_value(report, figure))
        basis = reports_text.format_figure_basis(report, figure) if figure.unit is FigureUnit.RATE else ""
        self.before.setText(reports_text.format_compared_value_with_year(report, figure) or basis)
        self.setAccessibleName(describe_figure(report, figure))
        self.setToolTip(self.accessibleName())

    def show_unknown(self) -> None:
        """Show "No data" in place of the figure."""
        self.figure.setText(NOTHING)
        self.before.setText(_("No data"))
        self.setAccessibleName(_("{name}: {figures}", name=self.title.whole_text(), figures=_("No data")))
        self.setToolTip(self.accessibleName())

    def sizeHint(self) -> QSize:
        layout = self.layout()
        return layout.sizeHint() if layout is not None else super().sizeHint()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Click the tile on Enter."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.click()
        else:
            super().keyPressEvent(event)


class ReportFigureCard(Panel):
    """Show a card's title, figures and sentence; its top-right link emits ``link_requested``."""

    link_requested = Signal()

    def __init__(self, context: UiContext, card: ReportCard, parent: QWidget) -> None:
        super().__init__("card", margins=(10, 10, 10, 8), spacing=4, parent=parent)
        self.card = card
        self.title = ElidedLabel(_(card.label), "sub")
        self.hint = label("", "small")
        self.title.setMinimumHeight(26)
        self.legend = YearsLegend()
        icon = "mail" if card is ReportCard.COMERS else ""
        permission = Permission.COMMON if card is ReportCard.COMERS else None  # this link writes to members
        self.link = button("", "link", icon=icon, compact=True, on=self.link_requested.emit, needs=permission)

        self.lines: StackedFigureBar | FigureValueList | FigureBarChart
        if card is ReportCard.COMERS:
            self.lines = StackedFigureBar()
        elif card in FACT_CARDS:
            self.lines = FigureValueList()
        else:
            self.lines = FigureBarChart()

        self.sentence = ReportSentenceBox(context, card)
        head = row((self.title, 1), self.hint, self.legend, self.link, spacing=12, margins=(6, 0, 6, 0))
        self.add(head, self.lines, None, self.sentence)
        for widget in (self.legend, self.link, self.sentence):
            widget.hide()

    def show_figures(self, detail: ReportDetail) -> None:
        """Fill the card's title, chart, link, legend and commentary from the report."""
        report = detail.report
        card = self.card
        figures = report.get_card_figures(card)
        max_lines = _MAX_LINES.get(card, _DEFAULT_MAX_LINES)
        asides = reports_text.format_secondary_values(card, figures)
        chart_lines = tuple(
            _build_chart_line(report, figure, aside) for figure, aside in zip(figures[:max_lines], asides, strict=False)
        )
        self.title.setText(reports_text.format_card_title(report, card))
        self.lines.set_lines(self.title.whole_text(), chart_lines)

        # The corner beside the title shows the link, else the legend, else the hint.
        link = _("See all {count}", count=len(figures)) if len(figures) > max_lines else ""
        absent_count = len(detail.lines.get(_NEVER_CAME_KEY, ()))
        if card is ReportCard.COMERS and absent_count:
            link = ngettext("Write to this member", "Write to these {count} members", absent_count)
        self.link.setText(link)
        self.link.setVisible(bool(link))

        has_legend = card is ReportCard.KINDS and not link and any(figure.before is not None for figure in figures)
        self.legend.set_years(report.label, report.compared_label)
        self.legend.setVisible(has_legend)

        has_hint = not link and not has_legend and any(line.aside for line in chart_lines)
        aside_title = reports_text.format_secondary_title(card) if has_hint else ""
        self.hint.setText(_("in grey: {what}", what=aside_title) if aside_title else "")
        self.hint.setVisible(bool(aside_title))

        self.sentence.show_sentence(report)


def _build_chart_line(report: AnnualReport, figure: IndicatorFigure, aside: str) -> FigureChartRow:
    is_fact = figure.indicator.card in FACT_CARDS
    if is_fact:
        comparison = reports_text.format_compared_value_with_year(report, figure)
    else:
        comparison = reports_text.format_figure_change(figure)
    return FigureChartRow(
        key=figure.key,
        label=reports_text.format_figure_label(report, figure),
        aside="" if is_fact else aside,
        value=figure.value,
        before=figure.before,
        figure=reports_text.format_figure_value(report, figure),
        description=describe_figure(report, figure),
        beside=comparison,
    )


class ReportCardGrid(QWidget):
    """Lay out all cards; ``opened`` and ``reached`` carry the key of a clicked or arrowed-to figure."""

    opened = Signal(str)
    reached = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._detail: ReportDetail | None = None
        self._layout_state: tuple[object, ...] = ()
        self.tiles = {
            key: FigureTile(key) for key, indicator in get_all_indicators().items() if indicator.card is ReportCard.HEAD
        }
        self._tile_keys: Collection[str] = list_indicators(context.features, context.member_kind).keys()
        self._initial_cards = _INITIAL_CARDS if context.member_kind.has_organisations else (ReportCard.KINDS,)

        self._tile_grid = QGridLayout()
        self._card_grid = QGridLayout()
        self.setLayout(column(self._tile_grid, self._card_grid, None, spacing=12, margins=(24, 16, 16, 16)))
        for grid in (self._tile_grid, self._card_grid):
            set_layout_spacing(grid, spacing=12)
        for key, tile in self.tiles.items():
            tile.setParent(self)
            tile.clicked.connect(lambda _checked=False, key=key: self.opened.emit(key))

        to_events = button(_("See the events"), icon="calendar", on=lambda: context.go_to(EventsRoute()))
        self.empty = EmptyState("calendar", "", "", [to_events])
        self._empty_card = make_centred_panel(self.empty, "card")
        self._empty_card.setParent(self)
        self._empty_card.hide()

        self.cards = {card: self._build_card(card) for card in ReportCard if card in CARDS_WITH_SENTENCE}
        self._visible_cards: list[QWidget] = [self.cards[card] for card in self._initial_cards]
        self._lay_out()

    def _build_card(self, card: ReportCard) -> ReportFigureCard:
        widget = ReportFigureCard(self._context, card, self)
        widget.lines.opened.connect(self.opened)
        widget.lines.reached.connect(self.reached)
        if card is ReportCard.COMERS:
            widget.link_requested.connect(self._write_to_absent_members)
        else:
            widget.link_requested.connect(lambda: self.opened.emit(f"{ALL_FIGURES_PREFIX}{card}"))
        set_shown(widget, card in self._initial_cards)
        return widget

    def show_detail(self, detail: ReportDetail) -> None:
        """Display a report, hiding the cards that have no figures."""
        self._detail = detail
        report = detail.report
        self._tile_keys = detail.counted_keys | {figure.key for figure in report.figures}
        for key, tile in self.tiles.items():
            if figure := report.get(key):
                tile.show_figure(report, figure)
            else:
                tile.show_unknown()

        self._visible_cards = []
        if not report.figures:
            self.empty.set_texts(
                reports_text.format_no_figures_notice(report), _("Choose another year with the arrow beside the title.")
            )
            self._visible_cards.append(self._empty_card)
        elif not report.value("events"):
            self.empty.set_texts(
                _("No event recorded in {year}", year=reports_text.format_report_period_name(report)),
                _("Events and their attendance will be counted here."),
            )
            self._visible_cards.append(self._empty_card)

        for card, widget in self.cards.items():
            if report.get_card_figures(card):
                widget.show_figures(detail)
                self._visible_cards.append(widget)
        self._lay_out()

    def set_chosen(self, key: str) -> None:
        """Highlight the figure whose rows are displayed; an empty key clears the highlight."""
        for tile in self.tiles.values():
            tile.setChecked(tile.key == key)
        for card in self.cards.values():
            card.lines.set_chosen(key)

    def find_containing_card(self, widget: QWidget | None) -> ReportFigureCard | None:
        """Return the card that contains a widget, or None."""
        return next((card for card in self.cards.values() if widget is not None and card.isAncestorOf(widget)), None)

    def _write_to_absent_members(self) -> None:
        if self._detail is not None:
            lines = self._detail.lines[_NEVER_CAME_KEY]
            party_ids = tuple(line.lead_id for line in lines if line.lead_id is not None)
            self._context.go_to(WriteToMembersRoute(party_ids))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the cards in one or two columns to suit the width."""
        super().resizeEvent(event)
        self._lay_out()

    def _lay_out(self) -> None:
        columns = 2 if self.width() >= _MIN_WIDTH_FOR_TWO_COLUMNS else 1
        tiles: list[QWidget] = [tile for key, tile in self.tiles.items() if key in self._tile_keys]
        layout_state = (columns, *tiles, *self._visible_cards)
        if layout_state == self._layout_state:
            return
        self._layout_state = layout_state

        all_widgets: list[QWidget] = [*self.tiles.values(), self._empty_card, *self.cards.values()]
        _refill_grid(self._tile_grid, all_widgets, tiles, columns=min(_TILES_PER_COLUMN * columns, len(tiles)))
        _refill_grid(self._card_grid, all_widgets, self._visible_cards, columns=columns)
        for widget in all_widgets:
            widget.setVisible(widget in tiles or widget in self._visible_cards)


def _refill_grid(grid: QGridLayout, removed: list[QWidget], added: list[QWidget], *, columns: int) -> None:
    # Merely taking the layout item out would keep its outdated height.
    for widget in removed:
        grid.removeWidget(widget)

    for index in range(max(columns, grid.columnCount())):
        grid.setColumnStretch(index, 1 if index < columns else 0)
    for index, widget in enumerate(added):
        grid.addWidget(widget, index // columns, index % columns)
