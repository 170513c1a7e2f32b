"""The cards of a year's report: the large figures, then one card for each question, in one or two columns."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QGridLayout, QPushButton, QSizePolicy, QWidget

from secretariat.base.formats import NOTHING
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import Events, WritingToMembers
from secretariat.reports import phrases
from secretariat.reports.rows import Figure, Report, ReportSheet
from secretariat.reports.rules import FACTS, SAID, Card, Unit
from secretariat.reports.rules.indicators import INDICATORS
from secretariat.ui.context import UiContext
from secretariat.ui.reports.lines import Drawn, FactLines, FigureLines, StackLines, YearsLegend
from secretariat.ui.reports.sentence import SentenceBox
from secretariat.ui.widgets.basics import button, column, label, row, set_shown, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import EmptyState, Panel, centred

ALL = "all:"
"""Before a card, the key of the list of all its figures."""
_MOST = {Card.FIRMS: 4}
_USUAL_MOST = 12
_TWO_COLUMNS = 820
_FIRST = (Card.KINDS, Card.AREAS, Card.FIRMS, Card.COMERS)
_NEVER = "comers:0"


def in_words(report: Report, figure: Figure) -> str:
    """« Webinaires : 1 918, 15 événements tenus, 1 400 en 2025, + 37 % »."""
    parts = (
        phrases.value_text(report, figure),
        phrases.basis_text(report, figure),
        phrases.before_sentence(report, figure),
        phrases.change_text(figure).strip("="),
    )
    return _("{name}: {figures}", name=phrases.label_of(report, figure), figures=", ".join(filter(None, parts)))


class FigureTile(QPushButton):
    """A large figure, with what it was before."""

    def __init__(self, key: str) -> None:
        super().__init__()
        self.key = key
        self.setProperty("kind", "card")
        self.setCheckable(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.title = ElidedLabel(_(INDICATORS[key].label), "small")
        self.figure, self.before = ElidedLabel("…", "fig"), ElidedLabel("", "small")
        self.setAccessibleName(self.title.whole_text())
        self.setLayout(column(self.title, self.figure, self.before, spacing=1, margins=(12, 10, 4, 10)))
        for child in (self.title, self.figure, self.before):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def show_figure(self, report: Report, figure: Figure) -> None:
        self.figure.setText(phrases.large_text(report, figure))
        basis = phrases.basis_text(report, figure) if figure.unit is Unit.RATE else ""
        self.before.setText(phrases.before_sentence(report, figure) or basis)
        self.setAccessibleName(in_words(report, figure))
        self.setToolTip(self.accessibleName())

    def show_unknown(self) -> None:
        self.figure.setText(NOTHING)
        self.before.setText(_("No data"))
        self.setAccessibleName(_("{name}: {figures}", name=self.title.whole_text(), figures=_("No data")))
        self.setToolTip(self.accessibleName())

    def sizeHint(self) -> QSize:
        made = self.layout()
        return made.sizeHint() if made is not None else super().sizeHint()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.click()
        else:
            super().keyPressEvent(event)


class FigureCard(Panel):
    """A title, its figures, its sentence. ``link_asked`` when what stands at its top right is pressed."""

    link_asked = Signal()

    def __init__(self, context: UiContext, card: Card, parent: QWidget) -> None:
        super().__init__("card", margins=(10, 10, 10, 8), spacing=4, parent=parent)
        self.card = card
        self.title, self.hint = ElidedLabel(_(card.label), "sub"), label("", "small")
        self.title.setMinimumHeight(26)
        self.legend = YearsLegend()
        icon = "mail" if card is Card.COMERS else ""
        self.link = button("", "link", icon=icon, compact=True, on=self.link_asked.emit)
        self.lines = StackLines() if card is Card.COMERS else FactLines() if card in FACTS else FigureLines()
        self.sentence = SentenceBox(context, card)
        head = row((self.title, 1), self.hint, self.legend, self.link, spacing=12, margins=(6, 0, 6, 0))
        self.add(head, self.lines, None, self.sentence)
        for each in (self.legend, self.link, self.sentence):
            each.hide()

    def show_figures(self, sheet: ReportSheet) -> None:
        report, card = sheet.report, self.card
        figures, most = report.of(card), _MOST.get(card, _USUAL_MOST)
        drawn = tuple(map(partial(_drawn, report), figures[:most], phrases.asides(card, figures)))
        self.title.setText(phrases.card_title(report, card))
        self.lines.set_lines(self.title.whole_text(), drawn)
        link = _("See all {count}", count=len(figures)) if len(figures) > most else ""
        if card is Card.COMERS and (never := len(sheet.lines.get(_NEVER, ()))):
            link = ngettext("Write to that member", "Write to those {count}", never)
        self.link.setText(link)
        self.link.setVisible(bool(link))
        has_legend = card is Card.KINDS and not link and any(each.before is not None for each in figures)
        self.legend.set_years(report.label, report.compared_label)
        self.legend.setVisible(has_legend)
        aside = "" if has_legend or link else phrases.aside_title(card)
        self.hint.setText(aside and _("in grey: {what}", what=aside))
        self.hint.setVisible(bool(aside))
        self.sentence.show_sentence(report)


def _drawn(report: Report, figure: Figure, aside: str) -> Drawn:
    is_fact = figure.indicator.card in FACTS
    return Drawn(
        key=figure.key,
        label=phrases.label_of(report, figure),
        aside="" if is_fact else aside,
        value=figure.value,
        before=figure.before,
        figure=phrases.value_text(report, figure),
        said=in_words(report, figure),
        beside=phrases.before_sentence(report, figure) if is_fact else phrases.change_text(figure),
    )


class Cards(QWidget):
    """``opened`` gives the key of a figure whose rows are asked for, ``reached`` that of one that an arrow led to."""

    opened = Signal(str)
    reached = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._sheet: ReportSheet | None = None
        self._laid: tuple[object, ...] = ()
        self.tiles = {key: FigureTile(key) for key, each in INDICATORS.items() if each.card is Card.HEAD}
        self._top, self._grid = QGridLayout(), QGridLayout()
        self.setLayout(column(self._top, self._grid, None, spacing=12, margins=(24, 16, 16, 16)))
        for grid in (self._top, self._grid):
            spaced(grid, spacing=12)
        for key, tile in self.tiles.items():
            tile.setParent(self)
            tile.clicked.connect(lambda _checked=False, key=key: self.opened.emit(key))
        to_events = button(_("See the events"), icon="calendar", on=lambda: context.go_to(Events()))
        self.empty = EmptyState("calendar", "", "", [to_events])
        self._nothing = centred(self.empty, "card")
        self._nothing.setParent(self)
        self._nothing.hide()
        self.cards = {card: self._card(card) for card in Card if card in SAID}
        self._shown: list[QWidget] = [self.cards[card] for card in _FIRST]
        self._lay_out()

    def _card(self, card: Card) -> FigureCard:
        made = FigureCard(self._context, card, self)
        made.lines.opened.connect(self.opened)
        made.lines.reached.connect(self.reached)
        made.link_asked.connect(self._write if card is Card.COMERS else lambda: self.opened.emit(f"{ALL}{card}"))
        set_shown(made, card in _FIRST)
        return made

    def show_sheet(self, sheet: ReportSheet) -> None:
        """Show another report, or the same after a change."""
        self._sheet, report = sheet, sheet.report
        for key, tile in self.tiles.items():
            if figure := report.get(key):
                tile.show_figure(report, figure)
            else:
                tile.show_unknown()
        self._shown = []
        if not report.figures:
            self.empty.set_texts(
                phrases.no_figures_text(report), _("Choose another year with the arrow beside the title.")
            )
            self._shown.append(self._nothing)
        elif not report.value("events"):
            self.empty.set_texts(
                _("No event recorded in {year}", year=phrases.period_name(report)),
                _("Those that are recorded, with who came, are counted here."),
            )
            self._shown.append(self._nothing)
        for card, made in self.cards.items():
            if report.of(card):
                made.show_figures(sheet)
                self._shown.append(made)
        self._lay_out()

    def set_chosen(self, key: str) -> None:
        """Mark the figure whose rows are shown; none for an empty key."""
        for tile in self.tiles.values():
            tile.setChecked(tile.key == key)
        for card in self.cards.values():
            card.lines.set_chosen(key)

    def card_of(self, widget: QWidget | None) -> FigureCard | None:
        """The card that holds a widget."""
        return next((card for card in self.cards.values() if widget is not None and card.isAncestorOf(widget)), None)

    def _write(self) -> None:
        if self._sheet is not None:
            self._context.go_to(WritingToMembers(tuple(line.lead_id or 0 for line in self._sheet.lines[_NEVER])))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def _lay_out(self) -> None:
        columns = 2 if self.width() >= _TWO_COLUMNS else 1
        if (columns, *self._shown) == self._laid:
            return
        self._laid = (columns, *self._shown)
        everything: list[QWidget] = [self._nothing, *self.cards.values()]
        tiles: list[QWidget] = [*self.tiles.values()]
        for grid, things, count in ((self._top, tiles, 3 * columns), (self._grid, self._shown, columns)):
            for thing in (*tiles, *everything):  # an item that was only taken out would keep a height that is old
                grid.removeWidget(thing)
            for at in range(max(count, grid.columnCount())):
                grid.setColumnStretch(at, at < count)
            for at, thing in enumerate(things):
                grid.addWidget(thing, at // count, at % count)
        for thing in everything:
            thing.setVisible(thing in self._shown)
