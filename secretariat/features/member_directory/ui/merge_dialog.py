"""Provide the dialog that merges two duplicate records, with a choice for each differing field."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QSizePolicy

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.features.member_directory.ui.merge_consequences import (
    ConsequenceLine,
    DuplicateDueBox,
    build_wrapped_label,
)
from secretariat.features.member_directory.ui.merge_field_chooser import MergeFieldChooser, build_merge_headers
from secretariat.features.member_directory.ui.page_base import BaseMembersPage
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules import PartyKind
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.merge.rows import MergePreview
from secretariat.features.merge.rules import PartyKindMismatchError
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.double_click_guard import call_unless_busy
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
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
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.record_editor import FormErrorSummary

MergeCallback = Callable[[int], object]
_NARROW_WIDTH = 1100


class MergeDialog(ModalDialog):
    """Compare two records, then merge them or mark them as distinct.

    ``then`` receives the id of the kept record in both cases. With a ``step`` label (« 2 sur 3 »), submitting is
    ignored for a moment, so that the key press that ended the previous dialog merges nothing here.
    """

    def __init__(
        self, page: BaseMembersPage, comparison: MergePreview, *, step: str = "", then: MergeCallback | None = None
    ) -> None:
        titles = N_("These two records are the same person"), N_("These two records are the same organisation")
        super().__init__(page, _(titles[not comparison.is_person]), size=QSize(1224, 640))
        self._page, self._then, self.comparison = page, then, comparison
        self.field_chooser = MergeFieldChooser(comparison, {})
        self.duplicate_due_boxes: list[DuplicateDueBox] = []
        self.swap = button(
            _("Keep the other record"),
            icon="refresh",
            compact=True,
            on=self._swap,
            tip=_("The kept record keeps its number and its day of joining"),
        )
        for index, widget in enumerate((Pill(step, "info"), self.swap), 1):
            self.head.insertWidget(index, widget, 0, Qt.AlignmentFlag.AlignTop)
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
        left, right = (
            wrap_layout(column(self._headers, (ScrollColumn(self._left), 1), spacing=0)),
            ScrollColumn(self._right),
        )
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
            _("Nothing is erased: “Separate” gives both records back, even in six months."), "small"
        )
        fill_layout(self.footer, ThemedIcon("undo"), (undo_hint, 1))
        button_text = _("They are two persons") if self.comparison.is_person else _("They are two organisations")
        self.distinct_button = self.add_button(button_text, on=self._mark_distinct)
        self.merge_button = self.add_button(_("Merge"), "primary", icon="check", on=self.submit)
        self.footer.addWidget(KeyCap("Ctrl+Return"))

    def _load_comparison(self, kept_id: int) -> None:
        ids = self.comparison.kept.id, self.comparison.absorbed.id
        self.live.set_query(
            lambda app: app.merge.compare(*ids, kept_id=kept_id),
            self._on_comparison_loaded,
            on_refused=self._on_load_error,
        )

    def _on_comparison_loaded(self, comparison: MergePreview) -> None:
        before = self.comparison
        if comparison != before:
            self._show_comparison(comparison)
            if comparison.kept.id == before.kept.id and (comparison.kept, comparison.absorbed) != (
                before.kept,
                before.absorbed,
            ):
                self.problems.show_message(_("One of these records was just changed elsewhere: read them again."))

    def _show_comparison(self, comparison: MergePreview) -> None:
        self.comparison, before, had_focus = comparison, self.field_chooser, self.focusWidget() is not self.swap
        chosen = {box.kept_due_id for box in self.duplicate_due_boxes if box.is_chosen}
        self.field_chooser = MergeFieldChooser(comparison, before.chosen, shows_same=not before.same.isHidden())
        self.duplicate_due_boxes = [
            DuplicateDueBox(duplicate, comparison, chosen) for duplicate in comparison.duplicate_dues
        ]
        before.deleteLater()
        for layout, parts in (
            (
                self._headers,
                (
                    build_merge_headers(
                        comparison, is_narrow=self._page.window().width() < theme.current().px(_NARROW_WIDTH)
                    ),
                ),
            ),
            (self._left.content, (self.field_chooser,)),
            (
                self._right.content,
                (
                    label(_("What goes with the kept record"), "sub"),
                    *self.duplicate_due_boxes,
                    *map(ConsequenceLine, comparison.effects),
                    None,
                ),
            ),
        ):
            clear_layout(layout)
            fill_layout(layout, *parts)
            show_added_widgets(layout)
        signs = _("In common: {fields}.", fields=format_list(comparison.signs)) if comparison.signs else ""
        rule = _("For each difference, the more recent value is proposed.") if comparison.differences else ""
        self.set_subtitle(" ".join(filter(None, (signs, rule))))
        set_shown(self.swap, comparison.can_swap)
        can_write = not self._page.app.store.is_read_only
        self.distinct_button.setEnabled(can_write)
        self.merge_button.setEnabled(can_write and not comparison.obstacle)
        if warning := comparison.obstacle or comparison.doubt:
            self.problems.show_message(warning)
        else:
            self.problems.show_invalid_fields({})
        if had_focus:
            self.field_chooser.setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Merge on Ctrl+Enter if the merge button is enabled."""
        if not is_submit_key(event):
            super().keyPressEvent(event)
        elif self.merge_button.isEnabled():
            call_unless_busy(self.merge_button, self.submit)

    def submit(self) -> None:
        """Merge the two records with the selected values."""
        if self._repeat_guard.isActive():
            return
        kept, absorbed, service = self.comparison.kept, self.comparison.absorbed, self._page.app.merge
        command = MergeRecords(
            kept_id=kept.id,
            absorbed_id=absorbed.id,
            versions=(kept.version, absorbed.version),
            sources=dict(self.field_chooser.sources),
            staying=frozenset(box.kept_due_id for box in self.duplicate_due_boxes),
        )
        self._run_action(lambda: service.merge(command))

    def _mark_distinct(self) -> None:
        service, comparison = self._page.app.merge, self.comparison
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


def open_merge_dialog(
    page: BaseMembersPage, one_id: int, other_id: int, *, step: str = "", then: MergeCallback | None = None
) -> None:
    """Open the merge dialog on two records.

    If one is a person and the other an organisation, offer to make the person a contact instead.
    """
    service, context = page.app.merge, page.context

    def attach() -> None:
        from secretariat.features.member_directory.ui.contact_transfer_death_dialogs import open_become_contact_dialog

        both = (row for row in page.model.rows if row.id in (one_id, other_id))
        person, firm = sorted(both, key=lambda row: row.kind is not PartyKind.PERSON)
        open_become_contact_dialog(page, person, firm.id)

    def on_error(error: UserError) -> None:
        action = _("Attach the person as a contact") if isinstance(error, PartyKindMismatchError) else ""
        context.notify(str(error), kind="refused", action=action, on_action=attach)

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
            page.context.notify(_("No records look alike. To merge two, tick them, then “Other actions”, “Merge…”."))

    act(page.context, lambda _progress: members.duplicates(), on_done=open_first_pair, owner=page)
