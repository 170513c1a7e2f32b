"""Provide the dialog that merges two records field by field, and open it on one pair or on several in turn."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QBoxLayout, QSizePolicy

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.roles import Permission
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.ui.merge_consequences import ConsequenceLine, DuplicateDueBox, build_wrapped_label
from secretariat.features.members_tab.ui.merge_field_chooser import MergeFieldChooser, build_merge_headers
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.merge.rows import (
    MergePreview,
)
from secretariat.features.merge.rules import PartyKindMismatchError
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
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
    set_shown,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

MergeCallback = Callable[[int], object]

_NARROW_WIDTH = 1100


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
    if len(party_ids) < 2:
        return

    one_id, other_id, *later_ids = party_ids
    step = _("{at} of {count}", at=done + 1, count=count) if count > 2 else ""
    open_merge_dialog(
        page,
        one_id,
        other_id,
        step=step,
        then=lambda kept_id: merge_records_in_sequence(page, (kept_id, *later_ids), done + 1),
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
