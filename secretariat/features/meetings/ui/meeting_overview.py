"""Show one meeting: its header and steps, its agenda and its quorum."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QDropEvent, QKeyEvent, QMouseEvent, QPainter, QResizeEvent
from PySide6.QtWidgets import (
    QAbstractItemView,
    QBoxLayout,
    QFrame,
    QMenu,
    QStackedWidget,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QWidget,
)

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, join_details
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan
from secretariat.features.meetings.planning.rules import SUGGESTION_LABELS
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.rows import AgendaRow, MeetingDetail, RollDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note, is_too_young_to_vote
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.standard_resolutions import omit_standard_text
from secretariat.features.meetings.rules.states import (
    ENDED_MEETING_STATES,
    HELD_MEETING_STATES,
    LOCKED_MINUTES,
    AssemblyPart,
    Ballot,
    MeetingState,
)
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.text.quorum import explain_quorum, format_quorum_summary
from secretariat.features.meetings.ui import meeting_labels
from secretariat.features.meetings.ui.deadlines_card import MeetingDeadlinesCard
from secretariat.features.meetings.ui.documents_card import DocumentsCard
from secretariat.features.meetings.ui.meeting_labels import format_truncated_names
from secretariat.features.meetings.ui.statute_checks_card import StatuteChecksCard
from secretariat.ui import indicator_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.kit.master_detail_page import DetailHeading
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    fill_layout,
    icon_button,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn, SectionTitle
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.progress_stepper import ProgressStepper
from secretariat.ui.widgets.text_list import TextList

RIGHT_WIDTH = 352
SIDE_WIDTH = 440
_STACKED_BELOW_WIDTH = 820
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX
_ROW_HEIGHT = 39
_MENU_BUTTON_WIDTH = 40


class MeetingQuorumCard(CardPanel):
    """Show the required quorum and the attendance recorded so far."""

    roll_requested = Signal()
    tool_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.heading = SectionTitle(_("Quorum"), role="sub")
        self.article = label("", "small")
        self.heading.layout_().addWidget(self.article)

        self.gauge = Gauge(160)
        self.legend = Legend()
        self.sentence = label("", "small", wrap=True)
        self.steps = label("", "small", wrap=True)
        self.steps.hide()

        self.roll = button(_("Electoral roll"), "link", compact=True, on=self.roll_requested.emit)
        self.tool_link = button("", "link", compact=True, on=self.tool_requested.emit)
        self.compute = button(_("Show the calculation"), "link", compact=True, on=self.toggle_computation)

        self.add(
            self.heading,
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
            self.steps,
            row(self.roll, None, self.compute),
            row(self.tool_link, None),
        )

    def toggle_computation(self) -> None:
        """Show or hide the steps that compute the quorum."""
        self.steps.setVisible(self.steps.isHidden())
        self.show_tool_link(self.tool_link.text())
        self.compute.setText(_("Show the calculation") if self.steps.isHidden() else _("Hide the calculation"))

    def show_tool_link(self, title: str) -> None:
        """Offer, under the computation, the tool of an optional feature for the roll; an empty title hides it."""
        self.tool_link.setText(title)
        self.tool_link.setVisible(bool(title) and not self.steps.isHidden())

    def show_quorum(self, roll: RollDetail, count: QuorumCount) -> None:
        """Show the quorum of a roll against the attendance counted."""
        quorum = roll.quorum if roll.quorum.base == count.base else roll.opening_quorum
        parts = _build_attendance_parts(count)
        attending_count = count.counted
        needed = quorum.threshold or 0

        self.legend.set_parts([part for part in parts if part.value])
        self.legend.setVisible(bool(attending_count))
        self.heading.text.setText(_("Quorum") if attending_count or quorum.threshold is None else _("Quorum to reach"))
        self.article.setText(_("{article} of the statutes", article=quorum.article) if quorum.article else "")

        if attending_count:
            figure = str(attending_count)
            caption = _("for {needed} required", needed=needed)
        else:
            figure = str(needed)
            caption = _("required of {base}", base=quorum.base)
        sentence = format_quorum_summary(quorum)
        self.gauge.set_gauge(
            parts,
            total=max(quorum.base, 1),
            threshold=needed,
            figure=figure,
            caption=caption,
            sentence=_("Quorum: {figure} {caption}. {sentence}", figure=figure, caption=caption, sentence=sentence),
        )
        self.gauge.setVisible(quorum.threshold is not None)

        has_members = quorum.member_count or attending_count
        self.sentence.setText(sentence if has_members else capitalise_first(format_vote_count(0)))
        self.steps.setText(
            "\n".join(f"{number}. {step}" for number, step in enumerate(explain_quorum(quorum), start=1))
        )


def _build_attendance_parts(count: QuorumCount) -> list[BarPart]:
    """Build the segments of the gauge: one for each way of attending that counts, labelled with its number."""

    def build_part(value: int, token: str, text: str) -> BarPart:
        return BarPart(value=value, token=token, text=f"{value:n} {text}")

    parts = [build_part(count.room, "info_fill", _("in person"))]
    if count.counts_remote:
        parts.append(build_part(count.remote, "accent", _("remotely")))
    if count.counts_represented:
        text = ngettext("member represented", "members represented", count.represented)
        parts.append(build_part(count.represented, "plum_fill", text))
    parts.append(build_part(count.advance, "warn_fill", _("by advance vote")))
    return parts


class _AgendaItemDelegate(QStyledItemDelegate):
    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(200, theme.current().px(_ROW_HEIGHT))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        view = self.parent()
        assert isinstance(view, AgendaList)
        item = view.rows[index.row()]
        look = theme.current()
        box = option.rect

        has_focus = bool(option.state & QStyle.StateFlag.State_HasFocus)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        if has_focus:
            painter.fillRect(box, look.color("selected"))
            painter.fillRect(QRect(box.left(), box.top(), 3, box.height()), look.color("accent"))
        elif is_hovered:
            painter.fillRect(box, look.color("hover"))

        half = box.height() // 2
        subtitle = format_agenda_item_subtitle(item)
        title_height = half if subtitle else box.height()
        painter.setFont(look.font("small", 600))
        painter.setPen(look.color("text2"))
        number_box = QRect(box.left() + 16, box.top() + 1, 26, title_height)
        painter.drawText(number_box, int(Qt.AlignmentFlag.AlignVCenter), str(item.position))

        # The menu button and the pills take their width from the right edge.
        more = icon_pixmap("more", "text2", 16, painter.device().devicePixelRatioF())
        painter.drawPixmap(QPoint(box.right() - 31, box.center().y() - 8), more)
        pill = meeting_labels.build_ballot_pill(item.ballot)
        right = self._paint_pill(painter, pill, box, box.right() - _MENU_BUTTON_WIDTH)
        if item.is_late:
            late = indicator_painting.PillSpec(text=_("Not on the convocation"), tone="warn", sign="act")
            right = self._paint_pill(painter, late, box, right - 6)

        left = box.left() + 44
        width = right - left - 8
        draw_elided_text(
            painter, look.font("bodym"), "text", item.title, QRect(left, box.top() + 1, width, title_height)
        )
        draw_elided_text(painter, look.font("small"), "text2", subtitle, QRect(left, box.top() + half, width, half - 1))

    @staticmethod
    def _paint_pill(painter: QPainter, pill: indicator_painting.PillSpec, box: QRect, right: int) -> int:
        """Paint a small pill that ends at ``right``, and return where it starts."""
        size = indicator_painting.pill_size(pill, True)
        left = right - size.width()
        pixmap = indicator_painting.pill_pixmap(pill, painter.device().devicePixelRatioF(), True)
        painter.drawPixmap(QPoint(left, box.center().y() - size.height() // 2), pixmap)
        return left


def format_agenda_item_subtitle(item: AgendaRow) -> str:
    """Format an agenda item's second line: extraordinary part, presenter and first line of details."""
    details = item.details.strip().split("\n")[0]
    part = _("Extraordinary part") if item.part is AssemblyPart.EXTRAORDINARY else ""
    return join_details(part, item.presenter, details)


def _format_accessible_text(item: AgendaRow) -> str:
    parts = (
        str(item.position),
        item.title,
        format_agenda_item_subtitle(item),
        meeting_labels.build_ballot_pill(item.ballot).text,
    )
    return ", ".join(filter(None, parts))


class AgendaList(TextList):
    """List agenda items. ``moved`` carries an item's id and its new position, from 1.

    ``opened``, ``removed``, ``resolution_requested`` and ``election_requested`` carry the item's row;
    ``part_requested`` also the target part of a mixed assembly.
    """

    moved = Signal(int, int)
    opened = Signal(object)
    removed = Signal(object)
    resolution_requested = Signal(object)
    election_requested = Signal(object)
    report_requested = Signal()
    part_requested = Signal(object, object)
    add_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setItemDelegate(_AgendaItemDelegate(self))
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setMouseTracking(True)
        self.setDragDropMode(QAbstractItemView.DragDropMode.InternalMove)
        self.setDefaultDropAction(Qt.DropAction.MoveAction)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setAccessibleName(_("Agenda"))
        self.setToolTip(_("Double-click an item to edit it. Drag it to move it."))

        self.rows: list[AgendaRow] = []
        self.doubleClicked.connect(lambda index: self.opened.emit(self.rows[index.row()]))
        self._is_fixed = False
        self._is_mixed = False

    def set_items(self, items: Sequence[AgendaRow], *, is_fixed: bool, is_mixed: bool = False) -> None:
        """Show the agenda items; ``is_fixed`` if the meeting is over, ``is_mixed`` if it has two parts."""
        current = self.current_row()
        self._is_fixed = is_fixed
        self._is_mixed = is_mixed
        self.setDragEnabled(not is_fixed)

        # After the meeting, a standard text such as « L’assemblée approuve… » would read as its decision.
        self.rows = [replace(item, details=omit_standard_text(item.details)) if is_fixed else item for item in items]
        self.set_texts([_format_accessible_text(item) for item in self.rows])
        if current is not None:
            self.setCurrentRow(next((number for number, item in enumerate(items) if item.id == current.id), -1))
        self.setFixedHeight(theme.current().px(_ROW_HEIGHT) * max(1, len(items)) + 2)

    def current_row(self) -> AgendaRow | None:
        return self.rows[self.currentRow()] if self.currentIndex().isValid() else None

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Move the item on Alt+Up or Alt+Down, open it on Enter or F2, and remove it on Delete."""
        row = self.current_row()
        alt = event.modifiers() & Qt.KeyboardModifier.AltModifier
        step = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}.get(Qt.Key(event.key()))
        if row is not None and alt and step is not None and not self._is_fixed:
            if 1 <= row.position + step <= self.count():
                self.moved.emit(row.id, row.position + step)
        elif row is not None and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_F2):
            self.opened.emit(row)
        elif row is not None and event.key() == Qt.Key.Key_Delete:
            self.removed.emit(row)
        else:
            super().keyPressEvent(event)

    def dropEvent(self, event: QDropEvent) -> None:
        """Emit `moved` with the dragged item's new position, without reordering the list itself."""
        row = self.current_row()
        point = event.position().toPoint()
        index = self.indexAt(point)
        target = index.row() if index.isValid() else self.count()
        if index.isValid() and point.y() > self.visualRect(index).center().y():
            target += 1

        event.setDropAction(Qt.DropAction.IgnoreAction)
        event.accept()
        if row is not None:
            position = target if target >= row.position else target + 1
            if position != row.position:
                self.moved.emit(row.id, position)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Open the item's menu when the dots at its right edge are clicked."""
        super().mouseReleaseEvent(event)
        row = self.current_row()
        point = event.position().toPoint()
        is_on_dots = point.x() >= self.viewport().width() - _MENU_BUTTON_WIDTH and self.indexAt(point).isValid()
        if row is not None and is_on_dots and event.button() is Qt.MouseButton.LeftButton:
            self.build_item_menu(row).popup(event.globalPosition().toPoint())

    def contextMenuEvent(self, event: Any) -> None:
        row = self.current_row()
        if row is None:
            return
        self.build_item_menu(row).exec(event.globalPos())

    def build_item_menu(self, row: AgendaRow) -> QMenu:
        """Build the context menu of an agenda item."""
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self.opened.emit(row), needs=Permission.SECRETARIAT)
        if row.subject is AgendaSubject.ACTIVITY:
            menu.addAction(_("Open the annual report"), self.report_requested.emit)

        def add_change(text: str, on: Callable[[], None], *, applies: bool = True) -> None:
            """Add an entry that changes the agenda, hidden once the meeting is over."""
            action = menu.addAction(text, on, needs=Permission.SECRETARIAT)
            action.setVisible(applies and not self._is_fixed)

        if row.ballot is not Ballot.NONE:
            add_change(_("Resolution and voting rule…"), lambda: self.resolution_requested.emit(row))
            add_change(_("Election and candidates…"), lambda: self.election_requested.emit(row))
        if self._is_mixed:
            is_ordinary = row.part is AssemblyPart.ORDINARY
            other = AssemblyPart.EXTRAORDINARY if is_ordinary else AssemblyPart.ORDINARY
            text = _("Move to the extraordinary part") if is_ordinary else _("Move to the ordinary part")
            add_change(text, lambda: self.part_requested.emit(row, other))

        add_change(_("Move up"), lambda: self.moved.emit(row.id, row.position - 1), applies=row.position > 1)
        add_change(
            _("Move down"), lambda: self.moved.emit(row.id, row.position + 1), applies=row.position < self.count()
        )
        add_change(_("Remove"), lambda: self.removed.emit(row))
        return menu


class AgendaCard(CardPanel):
    """Show the agenda, a link to add an item, and the items suggested by earlier meetings.

    ``suggestions_accepted`` carries the keys of the suggestions to add.
    """

    add_requested = Signal()
    suggestions_accepted = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(0, 10, 0, 8), spacing=6, parent=parent)
        self.heading = SectionTitle(
            _("Agenda"),
            link=_("Add an item"),
            on_link=self.add_requested.emit,
            needs=Permission.SECRETARIAT,
            icon="plus",
            role="sub",
        )
        self.heading.setContentsMargins(16, 0, 16, 0)
        self.items = AgendaList()
        self.empty = label("", "small", wrap=True)
        self.empty.setContentsMargins(16, 0, 16, 6)
        self._suggestions: tuple[AgendaSuggestion, ...] = ()
        self.suggestions_button = button("", "link", icon="undo", compact=True, on=self._open_suggestions_menu)
        holder = wrap_layout(row(self.suggestions_button, None, margins=(10, 0, 16, 0)))
        self._suggestions_row = holder
        self.add(self.heading, self.items, self.empty, holder)

    def show_suggestions(self, suggestions: Sequence[AgendaSuggestion]) -> None:
        """Show how many agenda items earlier meetings left for this one."""
        self._suggestions = tuple(suggestions)
        count = len(self._suggestions)
        self.suggestions_button.setText(
            ngettext(
                "{count} item carried over from earlier meetings",
                "{count} items carried over from earlier meetings",
                count,
            )
        )
        self.suggestions_button.setToolTip(
            "\n".join(f"{suggestion.title} ({suggestion.why})" for suggestion in self._suggestions)
        )
        self._suggestions_row.setVisible(bool(self._suggestions))

    def build_suggestions_menu(self) -> QMenu:
        """Build the menu that adds one or all of the suggested items to the agenda."""
        menu = PlainMenu(self)
        if len(self._suggestions) > 1:
            menu.addAction(_("Add all to the agenda")).triggered.connect(
                lambda: self.suggestions_accepted.emit(tuple(suggestion.key for suggestion in self._suggestions))
            )
            menu.addSeparator()
        for suggestion in self._suggestions:
            text = f"{_(SUGGESTION_LABELS[suggestion.kind])} : {suggestion.title}"
            menu.addAction(text).triggered.connect(partial(self._on_suggestion_chosen, suggestion.key))
        return menu

    @needs(Permission.SECRETARIAT)
    def _open_suggestions_menu(self) -> None:
        self.build_suggestions_menu().popup(
            self.suggestions_button.mapToGlobal(self.suggestions_button.rect().bottomLeft())
        )

    def _on_suggestion_chosen(self, key: str, _checked: bool = False) -> None:
        self.suggestions_accepted.emit((key,))

    def show_detail(self, detail: MeetingDetail) -> None:
        """Show the agenda of a meeting."""
        is_over = detail.state in ENDED_MEETING_STATES
        self.items.set_items(detail.agenda, is_fixed=is_over, is_mixed=detail.kind is MeetingKind.MIXED)
        self.items.setVisible(bool(detail.agenda))
        self.empty.setVisible(not detail.agenda)
        self.empty.setText(
            _("No item yet.") if detail.is_informal else _("The agenda is empty. Only listed items can be voted on.")
        )
        if self.heading.link is not None:
            self.heading.link.setVisible(not is_over)


def _is_coming(detail: MeetingDetail) -> bool:
    return detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and not detail.is_past


def _find_next_step(detail: MeetingDetail) -> tuple[MeetingStep, str]:
    """Return the next step of a meeting that is neither cancelled nor in progress, and the text of its button."""
    # From the day of the meeting on.
    is_held = detail.is_past or detail.state in HELD_MEETING_STATES
    if detail.has_short_minutes and detail.held_on <= detail.today:
        return MeetingStep.MINUTES, _("Open the notes")
    if is_held or (detail.is_informal and detail.held_on == detail.today):
        is_written = detail.minutes_state in LOCKED_MINUTES
        return MeetingStep.MINUTES, _("Read the minutes") if is_written else _("Write the minutes")
    if detail.held_on == detail.today:
        return MeetingStep.SITTING, _("Start the meeting")

    # While convocations remain to be sent.
    if detail.sending_id:
        return MeetingStep.CONVENE, _("Track sending")
    if detail.sending_progress is not None:
        return MeetingStep.CONVENE, _("Mark as sent") if detail.sending_progress.to_note else _("View the mailing")
    if detail.state is MeetingState.DRAFT:
        return MeetingStep.CONVENE, _("Announce the new date") if detail.postponements else _("Convene")
    if detail.unconvened:
        count = len(detail.unconvened)
        return MeetingStep.CONVENE, ngettext("Convene {count} member", "Convene {count} members", count)

    # Once everybody is convened.
    if detail.is_informal:
        return MeetingStep.MINUTES, _("Write the minutes")
    if detail.shows_proxies:
        return MeetingStep.PROXIES, _("Proxies")
    return MeetingStep.ATTEND, _("Sign in")


class MeetingView(QFrame):
    """Show one meeting, and emit a signal for each action that the user requests."""

    main_requested = Signal(str)
    documents_requested = Signal(QWidget)
    more_requested = Signal(QWidget)
    step_requested = Signal(str)
    member_requested = Signal(int)
    earlier_statutes_requested = Signal()

    def __init__(self, parent: QWidget | None = None, *, is_club: bool = False) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self._is_club = is_club
        self._is_folded = is_club
        self.detail: MeetingDetail | None = None
        self.roll: RollDetail | None = None
        self.plan: MeetingPlan | None = None
        self._main_step = MeetingStep.CONVENE

        self.pill = Pill()
        self.documents_button = button(
            _("Documents"), icon="file", on=lambda: self.documents_requested.emit(self.documents_button)
        )
        self.main = button(_("Convene"), "primary", icon="send", on=lambda: self.main_requested.emit(self._main_step))
        self.more = icon_button(
            "more", _("Other actions"), on=lambda: self.more_requested.emit(self.more), kind="secondary"
        )
        self.header = DetailHeading(self.more, self.documents_button, self.main, pill=self.pill)

        self.rail = ProgressStepper()
        self.rail.chosen.connect(self.step_requested)
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=14)
        head.add(self.header, self.rail)

        self.agenda = AgendaCard()
        self.documents = DocumentsCard()
        self.planning = MeetingDeadlinesCard()
        self.rules = StatuteChecksCard()
        self.quorum = MeetingQuorumCard()

        left = Panel("window", margins=(0,), spacing=12)
        self._build_advice_strips()
        left.add(self.later_statutes, self.statutes_offer, self.renewal_warning, self.guardian_warning)
        self.show_advice(False, {})
        left.add(self.agenda, self.documents, self.planning, None)

        self.summary_panel = Panel("window", margins=(0,), spacing=12)
        self.unfold_button = button(_("Show the voters and deadlines"), "link", compact=True, on=self._unfold)
        self.summary_panel.add(self.rules, self.quorum, row(self.unfold_button, None), None)
        self.right = self.summary_panel

        body = Panel("window", margins=(20, 12, 20, 16), spacing=0)
        self._columns = QBoxLayout(QBoxLayout.Direction.LeftToRight)
        set_layout_spacing(self._columns, spacing=16)
        fill_layout(self._columns, (left, 1), self.right)
        body.add(self._columns)

        self.side = QStackedWidget()
        self.side.setFixedWidth(SIDE_WIDTH)
        self._edge = divider_line(vertical=True)
        self._scroller = ScrollColumn(body)
        self.setLayout(
            column(head, divider_line(), (row((self._scroller, 1), self._edge, self.side, spacing=0), 1), spacing=0)
        )
        self.right.setFixedWidth(RIGHT_WIDTH)
        self.show_side(None)

    def _build_advice_strips(self) -> None:
        self.statutes_offer = ResultStrip("info")
        self.guardian_warning = ResultStrip("warn")
        self.statutes_offer.add_action(button(_("Answer the questions"), on=self.rules.statutes_requested.emit))
        self._minor_id = 0
        self.guardian_warning.add_action(
            button(_("Open the record"), on=lambda: self.member_requested.emit(self._minor_id))
        )

        self.later_statutes = ResultStrip("warn")
        self.later_statutes.add_action(
            button(_("Apply the statutes"), on=self.earlier_statutes_requested.emit, needs=Permission.SECRETARIAT)
        )
        self.show_later_statutes(None)

        self.renewal_warning = ResultStrip("warn")
        self.departures_button = button(_("Record departures…"))
        self.renewal_warning.add_action(self.departures_button)
        self.show_unrenewed(())

    def show_meeting(
        self,
        detail: MeetingDetail,
        roll: RollDetail,
        plan: MeetingPlan | None = None,
        suggestions: tuple[AgendaSuggestion, ...] = (),
    ) -> None:
        """Show or refresh a meeting with its roll, deadlines and agenda suggestions."""
        self.detail = detail
        self.roll = roll
        self.plan = plan
        self._update_header()
        spec = meeting_labels.build_meeting_state_pill(detail)
        self.pill.set_state(spec.text, spec.tone, spec.sign)
        self.rail.set_steps(meeting_labels.build_meeting_steps(detail, is_club=self._is_club))

        self.agenda.show_detail(detail)
        is_coming = _is_coming(detail)
        self.agenda.show_suggestions(suggestions if is_coming and detail.first_meeting_id is None else ())
        self.documents.show_documents(detail.documents)

        has_children = any(find_guardian_note(row.reasons) or is_too_young_to_vote(row.reasons) for row in roll.entries)
        self.rules.show_detail(detail, plan if is_coming else None, has_children=has_children)
        self.quorum.roll.setVisible(detail.kind in ASSEMBLIES)
        self._show_optional_cards()
        self.right.setVisible(self.side.isHidden() and not detail.is_informal)
        self._update_main_button(detail)

    def _show_optional_cards(self) -> None:
        """Show the deadlines and the quorum. A club's assembly folds them, except a quorum that must be reached."""
        if self.detail is None or self.roll is None:
            return
        is_folded = self._is_folded and self.detail.kind in ASSEMBLIES
        has_deadlines = _is_coming(self.detail) and self.plan is not None and len(self.plan.deadlines) > 1
        needs_quorum = self.roll.quorum.threshold is not None
        self.planning.show_plan(self.plan if has_deadlines and not is_folded else None)
        self.quorum.setVisible(self.detail.shows_quorum and (needs_quorum or not is_folded))
        self.unfold_button.setVisible(is_folded and (has_deadlines or not needs_quorum))

    def _unfold(self) -> None:
        self._is_folded = False
        self._show_optional_cards()

    def show_later_statutes(self, first_on: date | None) -> None:
        """Offer to apply the statutes that the meeting ignores, given their date; None hides the offer."""
        if first_on == SINCE_ALWAYS:
            self.later_statutes.set_result(
                "warn",
                _("Your statutes are not applied to this meeting"),
                _("The meeting was convened before you entered them."),
            )
        elif first_on is not None:
            self.later_statutes.set_result(
                "warn",
                _("Your statutes are not applied to this meeting"),
                _(
                    "Your statutes are recorded as starting on {day}. Were they already in force on the date of "
                    "this meeting?",
                    day=format_date(first_on),
                ),
            )
        self.later_statutes.setVisible(first_on is not None)

    def show_advice(self, offers_statutes: bool, minors_without_guardian: Mapping[int, str]) -> None:
        """Offer the questions on the statutes, and name the minors (by party id) whose guardian is missing."""
        self.statutes_offer.set_result(
            "info",
            _("What do your statutes say?") if offers_statutes else "",
            _(
                "You may convene without answering. All members then vote, with no quorum and no limit on proxies, and"
                " 15 days’ notice is advised."
            ),
        )
        self.statutes_offer.setVisible(offers_statutes)

        names = list(minors_without_guardian.values())
        self._minor_id = next(iter(minors_without_guardian), 0)
        title = ngettext("{count} minor has no legal guardian", "{count} minors have no legal guardian", len(names))
        if names:
            advice = _("Enter the legal guardian before convening: {names}.", names=format_truncated_names(names))
        else:
            advice = ""
        self.guardian_warning.set_result("warn", title if names else "", advice)
        self.guardian_warning.setVisible(bool(names))

    def show_unrenewed(self, names: Sequence[str]) -> None:
        """Name the members who have not renewed, so that those who have left are not convened."""
        if not names:
            self.renewal_warning.set_result("warn", "")
            return
        title = ngettext("{count} member has not renewed", "{count} members have not renewed", len(names))
        advice = ngettext(
            "{names} will be convened, unless you record a departure.",
            "{names} will be convened, unless you record their departure.",
            len(names),
            names=format_truncated_names(names),
        )
        self.renewal_warning.set_result("warn", title, advice)

    def _update_main_button(self, detail: MeetingDetail) -> None:
        """Set the primary button to the meeting's next step."""
        if detail.state is MeetingState.CANCELLED:
            self._main_step = MeetingStep.CONVENE
            self.main.setText(_("Notify the recipients"))
            was_announced = detail.convened_on is not None or detail.issued_count > 0 or bool(detail.postponements)
            self.main.setVisible(was_announced and not detail.is_past)
            return

        second = self.plan.second if self.plan is not None else None
        if second is not None and second.meeting_id is None:
            self._main_step = MeetingStep.SECOND
            self.main.setText(_("Call a second meeting"))
            self.main.show()
            return

        if detail.state is MeetingState.OPEN:
            self._main_step = MeetingStep.SITTING
            self.main.setText(_("Resume the meeting"))
            self.main.show()
            return

        self._main_step, text = _find_next_step(detail)
        self.main.setText(text)
        is_first_sending = self._main_step is MeetingStep.CONVENE and not (detail.sending_id or detail.to_send_count)
        is_change = is_first_sending or self._main_step in (MeetingStep.SECOND, MeetingStep.SITTING)
        restrict(Permission.SECRETARIAT if is_change else None, self.main)
        self.main.show()

    def show_side(self, widget: QWidget | None) -> None:
        """Show an editor on the right in place of the rules and quorum cards. None restores the cards."""
        if widget is not None:
            if self.side.indexOf(widget) < 0:
                self.side.addWidget(widget)
            self.side.setCurrentWidget(widget)

        self.side.setVisible(widget is not None)
        self._edge.setVisible(widget is not None)
        self.right.setVisible(widget is None and not (self.detail is not None and self.detail.is_informal))
        self._update_side_layout()

    @property
    def _is_narrow(self) -> bool:
        return self.width() < _STACKED_BELOW_WIDTH

    def _update_header(self) -> None:
        detail = self.detail
        if detail is not None:
            title = meeting_labels.format_short_title(detail) if self._is_narrow else detail.title
            self.header.set_texts(title, meeting_labels.format_date_and_venue(detail, is_short=self._is_narrow))

            count = str(len(detail.documents)) if detail.documents else ""
            full_label = "  ".join(filter(None, (_("Documents"), count)))
            self.documents_button.setText(count if self._is_narrow else full_label)  # leave space for the title
            self.documents_button.setAccessibleName(full_label)
            self.documents_button.setToolTip(full_label)

    def _update_side_layout(self) -> None:
        """Let the editor replace the overview in a narrow window, and place it alongside in a wide one."""
        has_side = not self.side.isHidden()
        self._scroller.setVisible(not (has_side and self._is_narrow))
        self.side.setMaximumWidth(_UNLIMITED_WIDTH if self._is_narrow else SIDE_WIDTH)
        self.side.setMinimumWidth(0 if self._is_narrow else SIDE_WIDTH)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the header and cards to the width, stacking the columns when narrow."""
        super().resizeEvent(event)
        self.documents.set_narrow(self._is_narrow)
        is_narrow = self._is_narrow
        self._update_header()
        self._update_side_layout()

        wanted = QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight
        if self._columns.direction() != wanted:
            self._columns.setDirection(wanted)
            self.right.setMinimumWidth(0 if is_narrow else RIGHT_WIDTH)
            self.right.setMaximumWidth(_UNLIMITED_WIDTH if is_narrow else RIGHT_WIDTH)
