"""Provide the dialogs that pick two duplicate records, merge them field by field, and separate them again."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QBoxLayout, QGridLayout, QSizePolicy, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_date, format_list, join_details
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.merge_consequences import ConsequenceLine, DuplicateDueBox, build_wrapped_label
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.merge.rows import (
    EnrolmentComparison,
    FieldComparison,
    MergePreview,
    RecordCard,
    UnmergePreview,
)
from secretariat.features.merge.rules import ComparedValue, PartyKindMismatchError
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    LayoutItem,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    label,
    row,
    set_layout_spacing,
    set_shown,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

MergeCallback = Callable[[int], object]

_TITLE_WIDTH = 104
_NARROW_WIDTH = 1100
_STEP_BY_KEY = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1, Qt.Key.Key_Return: 1, Qt.Key.Key_Enter: 1}
_SIDE_BY_KEY = {Qt.Key.Key_Left: 0, Qt.Key.Key_Right: 1}


class MergeValueButton(QAbstractButton):
    """Show one record's value of a field, with its note. It is checked if the merge keeps this value."""

    step_requested = Signal(int)
    side_requested = Signal(int)

    def __init__(self, value: ComparedValue, name: str) -> None:
        super().__init__()
        self.setCheckable(True)
        self.setAccessibleName(" ".join((name, value.text or _("Not filled in"), value.note)))

        # The zero-width space lets a long e-mail address wrap.
        self.value_label = label(value.text.replace("@", "\u200b@") or NOTHING, wrap=True)
        parts = [self.value_label]
        if value.note:
            parts.append(label(value.note, "small", wrap=True))
        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            part.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
            part.setWordWrap(True)
        self.setLayout(column(None, *parts, None, spacing=0, margins=(12, 5, 32, 5)))
        self.setMinimumHeight(theme.current().px(44))

    def choose(self, is_chosen: bool) -> None:
        """Show the value as chosen, or dim it."""
        self.setChecked(is_chosen)
        set_prop(self.value_label, role="medium" if is_chosen else "muted")

    def nextCheckState(self) -> None:
        """Do not toggle on click, so that a chosen value cannot be unchecked."""

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Change field on Up and Down, choose on Left and Right, and leave Ctrl keys to the dialog."""
        key = Qt.Key(event.key())
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            event.ignore()
        elif key in _STEP_BY_KEY:
            self.step_requested.emit(_STEP_BY_KEY[key])
        elif key in _SIDE_BY_KEY:
            self.side_requested.emit(_SIDE_BY_KEY[key])
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the rounded frame, highlighted and ticked if the value is chosen."""
        current_theme = theme.current()
        painter = QPainter(self)
        width = 2 if self.hasFocus() else 1
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)

        if self.hasFocus():
            edge = "focus"
        elif self.isChecked():
            edge = "accent"
        else:
            edge = "border"
        painter.setPen(QPen(current_theme.color(edge), width))
        painter.setBrush(current_theme.color("accent_soft" if self.isChecked() else "surface"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(width / 2, width / 2, -width / 2, -width / 2), 6, 6)

        if self.isChecked():
            tick = icon_pixmap("check", "accent_text", 16, self.devicePixelRatioF())
            painter.drawPixmap(self.width() - 27, (self.height() - 16) // 2, tick)
        painter.end()


class MergeFieldChooser(QWidget):
    """Let the user choose a value for each differing field, as a single tab stop.

    ``sources`` maps each field key to the id of the record that supplies the value.
    """

    def __init__(self, comparison: MergePreview, chosen: Mapping[str, int], *, shows_same: bool = False) -> None:
        """Build the grid. ``chosen`` holds the user's earlier choices, which override the defaults."""
        super().__init__()
        self._ids = (comparison.kept.id, comparison.absorbed.id)
        self.chosen = {field.key: chosen[field.key] for field in comparison.differences if field.key in chosen}
        self.sources = {field.key: field.source for field in comparison.differences} | self.chosen
        self.value_buttons: dict[str, tuple[MergeValueButton, MergeValueButton]] = {}

        grid = _build_grid()
        for index, field in enumerate(comparison.differences):
            self._add_field_row(grid, index, field, comparison)
        for index, enrolment in enumerate(comparison.enrolments, len(comparison.differences)):
            _add_enrolment_row(grid, index, enrolment)

        self.same = wrap_layout(_build_identical_fields_grid(comparison))
        self.unfold = button("", "link", compact=True, on=lambda: self._show_same(self.same.isHidden()))
        same_text = ngettext("{count} field is the same.", "{count} fields are the same.", len(comparison.same))
        foot_items: list[LayoutItem] = [label(same_text, "small"), self.unfold, None]
        if comparison.differences:
            foot_items += (KeyCap("←"), KeyCap("→"), label(_("choose"), "small"), 6)
            foot_items += (KeyCap("Up"), KeyCap("Down"), label(_("field"), "small"))
        self.setLayout(column(grid, row(*foot_items, spacing=5), self.same, None, spacing=10))

        self._show_same(shows_same)
        self.unfold.setEnabled(bool(comparison.same))
        self._set_focus_target(next(iter(self.value_buttons), ""))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, super().minimumSizeHint().height())

    def choose(self, key: str, side: int) -> None:
        """Keep the left (0) or the right (1) value of a field."""
        self.sources[key] = self.chosen[key] = self._ids[side]
        for index, value_button in enumerate(self.value_buttons[key]):
            value_button.choose(index == side)
        self._set_focus_target(key)
        self.setFocus()

    def _add_field_row(self, grid: QGridLayout, index: int, field: FieldComparison, comparison: MergePreview) -> None:
        key = field.key
        grid.addWidget(label(field.title, "muted", wrap=True), index, 0)
        kept = MergeValueButton(field.kept, f"{field.title}, {comparison.kept.name}")
        absorbed = MergeValueButton(field.absorbed, f"{field.title}, {comparison.absorbed.name}")
        self.value_buttons[key] = kept, absorbed

        for side, value_button in enumerate(self.value_buttons[key]):
            value_button.choose(self.sources[key] == self._ids[side])
            value_button.clicked.connect(lambda _checked=False, side=side: self.choose(key, side))
            value_button.side_requested.connect(lambda side: self.choose(key, side))
            value_button.step_requested.connect(lambda step: self._focus_field(index + step))
            grid.addWidget(value_button, index, side + 1)

    def _focus_field(self, index: int) -> None:
        if 0 <= index < len(self.value_buttons):
            self._set_focus_target([*self.value_buttons][index])
            self.setFocus()

    def _set_focus_target(self, key: str) -> None:
        """Make the chosen value of the given field the widget's only tab stop."""
        self.setFocusProxy(self.unfold)
        for name, both in self.value_buttons.items():
            for value_button in both:
                is_target = name == key and value_button.isChecked()
                value_button.setFocusPolicy(Qt.FocusPolicy.StrongFocus if is_target else Qt.FocusPolicy.ClickFocus)
                if is_target:
                    self.setFocusProxy(value_button)

    def _show_same(self, is_shown: bool) -> None:
        self.same.setVisible(is_shown)
        self.unfold.setText(_("Hide them") if is_shown else _("See them"))


def _add_enrolment_row(grid: QGridLayout, index: int, enrolment: EnrolmentComparison) -> None:
    """Show a season's two enrolments, between which there is nothing to choose."""
    title = label(enrolment.title, "muted", wrap=True)
    title.setFixedWidth(theme.current().px(_TITLE_WIDTH))
    grid.addWidget(title, index, 0)
    for side, text in enumerate((enrolment.kept, enrolment.absorbed), 1):
        value = label(text or NOTHING, wrap=True)
        value.setContentsMargins(12, 5, 12, 5)
        grid.addWidget(value, index, side)


def build_merge_headers(comparison: MergePreview, *, is_narrow: bool) -> QWidget:
    """Build the column headers of the kept and absorbed records, without avatars if ``is_narrow``."""
    grid = _build_grid()
    grid.addWidget(QWidget(), 0, 0)
    sides: tuple[tuple[RecordCard, str, Tone], ...] = (
        (comparison.kept, _("Kept record"), "accent"),
        (comparison.absorbed, _("Merged record"), "neutral"),
    )

    for index, (card, caption, tone) in enumerate(sides, 1):
        items: list[LayoutItem] = []
        if not is_narrow:
            items.append(Avatar(card.name, 36, square=not comparison.is_person))
        items.append((_build_header(card, Pill(caption, tone, small=True)), 1))
        grid.addLayout(row(*items, spacing=10), 0, index)
    return wrap_layout(grid)


def _build_header(card: RecordCard, pill: Pill) -> QWidget:
    name = ElidedLabel(card.name, "strong")
    name.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
    header = wrap_layout(column(row(name, pill, None), ElidedLabel(card.detail, "small"), spacing=1))
    header.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    return header


def _build_identical_fields_grid(comparison: MergePreview) -> QGridLayout:
    grid = _build_grid()
    for index, field in enumerate(comparison.same):
        grid.addWidget(label(field.title, "small", wrap=True), index, 0)
        grid.addWidget(ElidedLabel(join_details(field.kept.text, field.kept.note)), index, 1, 1, 2)
    return grid


def _build_grid() -> QGridLayout:
    grid = QGridLayout()
    set_layout_spacing(grid, spacing=8)
    grid.setHorizontalSpacing(12)
    grid.setColumnMinimumWidth(0, theme.current().px(_TITLE_WIDTH))
    for index in (1, 2):
        grid.setColumnStretch(index, 1)
    return grid


class MergeDialog(ModalDialog):
    """Compare two records, then merge them or mark them as distinct.

    ``then`` receives the id of the kept record in both cases. With a ``step`` label (« 2 sur 3 »), submitting is
    ignored for a moment, so that the key press that ended the previous dialog merges nothing here.
    """

    help_page = "doublons"

    def __init__(
        self, page: BaseMembersPage, comparison: MergePreview, *, step: str = "", then: MergeCallback | None = None
    ) -> None:
        if comparison.is_person:
            title = _("Merge the two records of this person")
        else:
            title = _("Merge the two records of this organisation")
        super().__init__(page, title, size=QSize(1224, 640))

        self._page = page
        self._then = then
        self.comparison = comparison
        self.field_chooser = MergeFieldChooser(comparison, {})
        self.duplicate_due_boxes: list[DuplicateDueBox] = []

        self.swap = button(
            _("Keep the other record"),
            icon="refresh",
            compact=True,
            on=self._swap,
            tip=_("The kept record keeps its number and joining date"),
        )
        self.head.insertWidget(1, Pill(step, "info"), 0, Qt.AlignmentFlag.AlignTop)
        self.head.insertWidget(2, self.swap, 0, Qt.AlignmentFlag.AlignTop)

        self._build_body()
        self._build_footer()

        self._repeat_guard = make_debounce_timer(
            self, QGuiApplication.styleHints().mouseDoubleClickInterval(), lambda: None
        )
        if step:
            self._repeat_guard.start()

        self._show_comparison(comparison)
        self.live = LiveQuery(self, page.context)
        self._load_comparison(comparison.kept.id)

    def _build_body(self) -> None:
        self._headers = column(margins=(26, 12, 20, 8))
        self._left = Panel("surface", margins=(26, 2, 20, 12))
        self._right = Panel("surface", margins=(16, 14, 14, 12))
        left = wrap_layout(column(self._headers, (ScrollColumn(self._left), 1), spacing=0))
        right = ScrollColumn(self._right)
        for part in (left, right):
            part.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Expanding)
        right.setMinimumWidth(theme.current().px(326))

        self.problems = FormErrorSummary()
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.setSpacing(0)
        fill_layout(
            self.body,
            divider_line(),
            (row((left, 2), divider_line(vertical=True), (right, 1), spacing=0), 1),
            self.problems,
        )

    def _build_footer(self) -> None:
        clear_layout(self.footer)
        undo_hint = build_wrapped_label(
            _("You can separate the records later, but any credit notes will stay."), "small"
        )
        fill_layout(self.footer, ThemedIcon("undo"), (undo_hint, 1))
        button_text = (
            _("They are different people") if self.comparison.is_person else _("They are different organisations")
        )
        self.distinct_button = self.add_button(button_text, on=self._mark_distinct)
        self.merge_button = self.add_form_buttons(_("Merge"), on=self.submit)

    def _load_comparison(self, kept_id: int) -> None:
        ids = self.comparison.kept.id, self.comparison.absorbed.id
        self.live.set_query(
            lambda app: app.merge.compare(*ids, kept_id=kept_id),
            self._on_comparison_loaded,
            on_refused=self._on_load_error,
        )

    def _on_comparison_loaded(self, comparison: MergePreview) -> None:
        before = self.comparison
        if comparison == before:
            return

        self._show_comparison(comparison)
        is_swapped = comparison.kept.id != before.kept.id
        has_changed = comparison.kept != before.kept or comparison.absorbed != before.absorbed
        if has_changed and not is_swapped:
            self.problems.show_message(_("One of these records has just changed. Check them again."))

    def _show_comparison(self, comparison: MergePreview) -> None:
        self.comparison = comparison
        before = self.field_chooser
        had_focus = self.focusWidget() is not self.swap

        # Rebuild the widgets, carrying over what the user has chosen.
        chosen = {box.kept_due_id for box in self.duplicate_due_boxes if box.is_chosen}
        self.field_chooser = MergeFieldChooser(comparison, before.chosen, shows_same=not before.same.isHidden())
        self.duplicate_due_boxes = [
            DuplicateDueBox(duplicate, comparison, chosen) for duplicate in comparison.duplicate_dues
        ]
        before.deleteLater()

        is_narrow = self._page.window().width() < theme.current().px(_NARROW_WIDTH)
        headers = build_merge_headers(comparison, is_narrow=is_narrow)
        result_title = label(_("Result of the merge"), "sub")
        consequences = [ConsequenceLine(effect) for effect in comparison.effects]
        _refill_layout(self._headers, headers)
        _refill_layout(self._left.content, self.field_chooser)
        _refill_layout(self._right.content, result_title, *self.duplicate_due_boxes, *consequences, None)

        signs = _("In common: {fields}.", fields=format_list(comparison.signs)) if comparison.signs else ""
        rule = _("For each difference, the more recent value is proposed.") if comparison.differences else ""
        self.set_subtitle(" ".join(filter(None, (signs, rule))))

        set_shown(self.swap, comparison.can_swap)
        self.merge_button.setEnabled(not comparison.obstacle)
        if warning := comparison.obstacle or comparison.doubt:
            self.problems.show_message(warning)
        else:
            self.problems.show_invalid_fields({})
        if had_focus:
            self.field_chooser.setFocus()

    @needs(Permission.SECRETARIAT)
    def submit(self) -> None:
        """Merge the two records with the selected values."""
        if self._repeat_guard.isActive():
            return

        kept = self.comparison.kept
        absorbed = self.comparison.absorbed
        service = self._page.app.merge
        command = MergeRecords(
            kept_id=kept.id,
            absorbed_id=absorbed.id,
            versions=(kept.version, absorbed.version),
            sources=dict(self.field_chooser.sources),
            staying=frozenset(box.kept_due_id for box in self.duplicate_due_boxes),
        )
        self._run_action(lambda: service.merge(command))

    @needs(Permission.COMMON)
    def _mark_distinct(self) -> None:
        service = self._page.app.merge
        comparison = self.comparison
        self._run_action(lambda: service.mark_not_duplicates(comparison.kept.id, comparison.absorbed.id))

    def _run_action(self, work: Callable[[], object]) -> None:
        self.live.clear()
        act(
            self._page.context,
            lambda _progress: work(),
            on_done=self._on_done,
            on_refused=self._on_action_error,
            owner=self,
        )

    def _on_done(self, _result: object) -> None:
        self.accept()
        self._page.reload_and_show_record(self.comparison.kept.id)
        if self._then is not None:
            self._then(self.comparison.kept.id)

    def _on_action_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))
        self._load_comparison(self.comparison.kept.id)

    def _on_load_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))
        self.merge_button.setEnabled(False)

    def _swap(self) -> None:
        self._load_comparison(self.comparison.absorbed.id)


def _refill_layout(layout: QBoxLayout, *items: LayoutItem) -> None:
    clear_layout(layout)
    fill_layout(layout, *items)
    show_added_widgets(layout)


def open_merge_dialog(
    page: BaseMembersPage, one_id: int, other_id: int, *, step: str = "", then: MergeCallback | None = None
) -> None:
    """Open the merge dialog on two records.

    If one is a person and the other an organisation, offer to make the person a contact instead.
    """
    service = page.app.merge
    context = page.context

    def add_as_contact() -> None:
        from secretariat.features.members_tab.ui.become_contact_dialog import open_become_contact_dialog

        rows = (row for row in page.model.rows if row.id in (one_id, other_id))
        person, firm = sorted(rows, key=lambda row: row.kind is not PartyKind.PERSON)
        open_become_contact_dialog(page, person, firm.id)

    def on_error(error: UserError) -> None:
        action = _("Add the person as a contact") if isinstance(error, PartyKindMismatchError) else ""
        context.notify(str(error), kind="refused", action=action, on_action=add_as_contact)

    act(
        context,
        lambda _progress: service.compare(one_id, other_id),
        on_refused=on_error,
        owner=page,
        on_done=lambda comparison: MergeDialog(page, comparison, step=step, then=then).open(),
    )


def merge_records_in_sequence(page: BaseMembersPage, party_ids: Sequence[int], done: int = 1) -> None:
    """Open a merge dialog for each record in turn, against the result of the previous merge.

    ``done`` is the number of records already combined in the first id.
    """
    count = done + len(party_ids) - 1
    if len(party_ids) > 1:
        step = _("{at} of {count}", at=done + 1, count=count) if count > 2 else ""
        open_merge_dialog(
            page,
            party_ids[0],
            party_ids[1],
            step=step,
            then=lambda kept_id: merge_records_in_sequence(page, (kept_id, *party_ids[2:]), done + 1),
        )


def review_duplicates(page: BaseMembersPage, done: int = 0) -> None:
    """Open the merge dialog on each pair of likely duplicates. ``done`` counts the pairs already reviewed."""
    members = page.app.members

    def open_first_pair(pairs: Sequence[DuplicatePairRow]) -> None:
        count = done + len(pairs)
        if pairs:
            step = _("{at} of {count}", at=done + 1, count=count) if count > 1 else ""
            first = pairs[0]
            open_merge_dialog(
                page, first.one_id, first.other_id, step=step, then=lambda _id: review_duplicates(page, done + 1)
            )
        elif not done:
            page.context.notify(
                _("No duplicates were found. To merge two records, select them, then choose Other actions › Merge.")
            )

    act(page.context, lambda _progress: members.duplicates(), on_done=open_first_pair, owner=page)


def _build_picker_columns(similar_ids: Collection[int]) -> tuple[TableColumn, ...]:
    def format_status(row: MemberRow) -> str:
        return _("Possible duplicate") if row.id in similar_ids else cell_values.format_member_status(row.status)

    return (
        TableColumn(
            key="number", title=lambda: _("No."), kind="muted", width=58, sort=cell_values.member_number_sort_key
        ),
        TableColumn(key="name", title=lambda: _("Name"), kind="strong", width=220, stretch=3),
        TableColumn(
            key="city", title=lambda: _("Town"), text=cell_values.format_city, kind="muted", width=150, stretch=1
        ),
        TableColumn(key="status", title=lambda: _("Status"), kind="muted", width=130, text=format_status),
    )


class MergeTargetPicker(ModalDialog):
    """Pick the record to compare with ``member``. The records in ``similar_ids`` are listed first."""

    def __init__(self, page: BaseMembersPage, member: MemberRow, similar_ids: Collection[int]) -> None:
        super().__init__(page, _("Merge {name} with…", name=member.name), size=QSize(720, 480))
        self._page = page
        self._member = member
        self.model = RowTableModel(_build_picker_columns(similar_ids), parent=self)
        self.view = RowTableView(self.model, name=_("Members"))

        self.search = SearchField(
            _("Name, SIRET, town…") if page.context.member_kind.has_organisations else _("Name, town…")
        )
        self.search.connect_table(self.view)
        self.search.entered.connect(self.compare)

        self.problems = FormErrorSummary()
        self.body.addWidget(self.search)
        self.body.addWidget(wrap_in_card(self.view), 1)
        self.body.addWidget(self.problems)
        self.add_form_buttons(_("Compare"), icon="right", on=self.compare)

        self.view.activated_row.connect(lambda _row: self.compare())
        self.model.shown_changed.connect(self._select_first_row)
        others = (row for row in page.model.rows if row.id != member.id)
        self.model.replace(tuple(sorted(others, key=lambda row: row.id not in similar_ids)))
        self.search.setFocus()

    def _select_first_row(self) -> None:
        self.problems.show_invalid_fields({})
        if self.model.rowCount():
            self.view.selectRow(0)

    def compare(self) -> None:
        """Close the picker and open the merge dialog with the selected record."""
        if not self.model.rowCount() or (other := self.view.current_row()) is None:
            self.problems.show_message(_("No record is selected. Type only the beginning of the name."))
            self.search.setFocus()
            return
        self.accept()
        open_merge_dialog(self._page, self._member.id, other.id)


@needs(Permission.SECRETARIAT)
def open_merge_target_picker(page: BaseMembersPage, row: MemberRow) -> None:
    """Open the dialog that picks a record to merge with this member, likely duplicates first."""
    members = page.app.members
    act(
        page.context,
        lambda _progress: members.find_similar(row.name, row.postcode, row.siret, row.own_email, row.id),
        owner=page,
        on_done=lambda matches: MergeTargetPicker(page, row, {similar.party_id for similar in matches}).open(),
    )


class UnmergeDialog(ModalDialog):
    """Undo one merge and select the restored record."""

    def __init__(self, page: BaseMembersPage, preview: UnmergePreview) -> None:
        merge = preview.merge
        subtitle = ""
        if merge.number:
            subtitle = _(
                "Merged on {date}. The record will get its number {number} back.",
                date=format_date(merge.merged_on),
                number=merge.number,
            )

        super().__init__(page, _("Separate {name}", name=merge.name), subtitle, size=QSize(600, 480))
        self._page = page
        self._merge = merge

        lines = Panel("surface", margins=(0, 0, 8, 0), spacing=8)
        for title, part in preview.sections:
            lines.add(label(title, "strong"), *map(ConsequenceLine, part), 6)
        lines.add(None)

        self.problems = FormErrorSummary()
        self.body.addWidget(ScrollColumn(lines), 1)
        self.body.addWidget(self.problems)

        self.unmerge_button = self.add_form_buttons(_("Separate"), icon="split", on=self.submit)
        self.form_footer.close_button.setFocus()
        self.unmerge_button.setEnabled(not preview.obstacle)
        if preview.obstacle:
            self.problems.show_message(preview.obstacle)

    @needs(Permission.SECRETARIAT)
    def submit(self) -> None:
        """Undo the merge of the two records."""
        context = self._page.context
        service = self._page.app.merge
        merge_id = self._merge.id
        act(context, lambda _progress: service.unmerge(merge_id), on_done=self._on_done, on_refused=self._on_error)

    def _on_done(self, _result: object) -> None:
        self.accept()
        self._page.reload_and_show_record(self._merge.absorbed_id if self._merge.number else self._merge.kept_id)

    def _on_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))


def open_unmerge_dialog(page: BaseMembersPage, merge_id: int) -> None:
    """Open the dialog that shows the effects of undoing a merge."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_unmerge(merge_id),
        owner=page,
        on_done=lambda preview: UnmergeDialog(page, preview).open(),
    )
