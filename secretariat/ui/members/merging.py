"""Two records that are one: what differs is chosen, what follows is read, and nothing is asked again."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QSizePolicy

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.lives.commands import Merge
from secretariat.lives.rows import Comparison
from secretariat.lives.rules import OtherKinds
from secretariat.members.rows import TwinsRow
from secretariat.members.rules import PartyKind
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.gestures import press
from secretariat.ui.live import Live
from secretariat.ui.members.merging_follows import ConsequenceLine, DoubleBox, wrapped
from secretariat.ui.members.merging_sides import Sides, heads
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    Pill,
    boxed,
    button,
    clear,
    column,
    fill,
    label,
    line,
    row,
    set_shown,
    show_added,
)
from secretariat.ui.widgets.editor import Problems
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.recording import records

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

Then = Callable[[int], object]
_NARROW = 1100


class MergeDialog(SheetDialog):
    """``then`` is given the id of the kept record once the two are merged, or told apart.

    Where it is one ``step`` of several (« 2 sur 3 »), the key that ended the one before records nothing here.
    """

    def __init__(self, page: MembersPage, seen: Comparison, *, step: str = "", then: Then | None = None) -> None:
        one = N_("These two records are the same person"), N_("These two records are the same organisation")
        super().__init__(page, _(one[not seen.is_person]), size=QSize(1224, 640))
        self._page, self._then, self.seen = page, then, seen
        self.sides = Sides(seen, {})
        self.doubles: list[DoubleBox] = []
        self.swap = button(
            _("Keep the other record"),
            icon="refresh",
            compact=True,
            on=self._swap,
            tip=_("The kept record keeps its number and its day of joining"),
        )
        for at, widget in enumerate((Pill(step, "info"), self.swap), 1):
            self.head.insertWidget(at, widget, 0, Qt.AlignmentFlag.AlignTop)
        self._build_body()
        self._build_foot()
        self._settling = pause(self, QGuiApplication.styleHints().mouseDoubleClickInterval(), lambda: None)
        if step:
            self._settling.start()
        self._show(seen)
        self.live = Live(self, page.context)
        self._ask(seen.kept.id)

    def _build_body(self) -> None:
        self._heads = column(margins=(26, 12, 20, 8))
        self._left = Panel("surface", margins=(26, 2, 20, 12))
        self._right = Panel("surface", margins=(16, 14, 14, 12))
        left, right = boxed(column(self._heads, (ScrollColumn(self._left), 1), spacing=0)), ScrollColumn(self._right)
        for part in (left, right):
            part.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Expanding)
        right.setMinimumWidth(theme.current().px(326))
        self.problems = Problems()
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.setSpacing(0)
        fill(self.body, line(), (row((left, 2), line(vertical=True), (right, 1), spacing=0), 1), self.problems)

    def _build_foot(self) -> None:
        clear(self.footer)
        promise = wrapped(_("Nothing is erased: “Separate” gives both records back, even in six months."), "small")
        fill(self.footer, Picture("undo"), (promise, 1))
        said = _("They are two persons") if self.seen.is_person else _("They are two organisations")
        self.apart = self.add_button(said, on=self._tell_apart)
        self.record = self.add_button(_("Merge"), "primary", icon="check", on=self.submit)
        self.footer.addWidget(KeyCap("Ctrl+Return"))

    def _ask(self, kept_id: int) -> None:
        ids = self.seen.kept.id, self.seen.absorbed.id
        self.live.ask(lambda app: app.lives.compare(*ids, kept_id=kept_id), self._read, on_refused=self._refused)

    def _read(self, seen: Comparison) -> None:
        before = self.seen
        if seen != before:
            self._show(seen)
            if seen.kept.id == before.kept.id and (seen.kept, seen.absorbed) != (before.kept, before.absorbed):
                self.problems.show_sentence(_("One of these records was just changed elsewhere: read them again."))

    def _show(self, seen: Comparison) -> None:
        self.seen, before, had_keyboard = seen, self.sides, self.focusWidget() is not self.swap
        chosen = {each.staying for each in self.doubles if each.is_chosen}
        self.sides = Sides(seen, before.chosen, shows_same=not before.same.isHidden())
        self.doubles = [DoubleBox(each, seen, chosen) for each in seen.doubles]
        before.deleteLater()
        for layout, parts in (
            (self._heads, (heads(seen, is_narrow=self._page.window().width() < theme.current().px(_NARROW)),)),
            (self._left.content, (self.sides,)),
            (
                self._right.content,
                (
                    label(_("What goes with the kept record"), "sub"),
                    *self.doubles,
                    *map(ConsequenceLine, seen.consequences),
                    None,
                ),
            ),
        ):
            clear(layout)
            fill(layout, *parts)
            show_added(layout)
        signs = _("In common: {fields}.", fields=enumeration(seen.signs)) if seen.signs else ""
        rule = _("For each difference, the more recent value is proposed.") if seen.points else ""
        self.set_subtitle(" ".join(filter(None, (signs, rule))))
        set_shown(self.swap, seen.can_swap)
        is_open = not self._page.app.store.is_read_only
        self.apart.setEnabled(is_open)
        self.record.setEnabled(is_open and not seen.obstacle)
        if warning := seen.obstacle or seen.doubt:
            self.problems.show_sentence(warning)
        else:
            self.problems.show_points({})
        if had_keyboard:
            self.sides.setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not records(event):
            super().keyPressEvent(event)
        elif self.record.isEnabled():
            press(self.record, self.submit)

    def submit(self) -> None:
        """Merge as it is shown."""
        if self._settling.isActive():
            return
        kept, absorbed, lives = self.seen.kept, self.seen.absorbed, self._page.app.lives
        command = Merge(
            kept_id=kept.id,
            absorbed_id=absorbed.id,
            versions=(kept.version, absorbed.version),
            sources=dict(self.sides.sources),
            staying=frozenset(each.staying for each in self.doubles),
        )
        self._do(lambda: lives.merge(command))

    def _tell_apart(self) -> None:
        lives, seen = self._page.app.lives, self.seen
        self._do(lambda: lives.tell_apart(seen.kept.id, seen.absorbed.id))

    def _do(self, work: Callable[[], object]) -> None:
        self.live.forget()
        act(self._page.context, lambda _progress: work(), on_done=self._done, on_refused=self._failed, owner=self)

    def _done(self, _result: object) -> None:
        self.accept()
        self._page.follow_record(self.seen.kept.id)
        if self._then is not None:
            self._then(self.seen.kept.id)

    def _failed(self, refusal: Refusal) -> None:
        self.problems.show_sentence(str(refusal))
        self._ask(self.seen.kept.id)

    def _refused(self, refusal: Refusal) -> None:
        self.problems.show_sentence(str(refusal))
        self.record.setEnabled(False)

    def _swap(self) -> None:
        self._ask(self.seen.absorbed.id)


def open_merge(page: MembersPage, one_id: int, other_id: int, *, step: str = "", then: Then | None = None) -> None:
    """Compare two records; of a person and an organisation, offer to make the one a contact of the other."""
    lives, context = page.app.lives, page.context

    def attach() -> None:
        from secretariat.ui.members.firms import open_becoming

        both = (row for row in page.model.rows if row.id in (one_id, other_id))
        person, firm = sorted(both, key=lambda row: row.kind is not PartyKind.PERSON)
        open_becoming(page, person, firm.id)

    def refused(refusal: Refusal) -> None:
        action = _("Attach the person as a contact") if isinstance(refusal, OtherKinds) else ""
        context.notify(str(refusal), kind="refused", action=action, on_action=attach)

    act(
        context,
        lambda _progress: lives.compare(one_id, other_id),
        on_refused=refused,
        owner=page,
        on_done=lambda seen: MergeDialog(page, seen, step=step, then=then).open(),
    )


def merge_all(page: MembersPage, party_ids: Sequence[int], done: int = 1) -> None:
    """Merge records one after the other, each with what is kept of those before; ``done`` of them are in the first."""
    count = done + len(party_ids) - 1
    if len(party_ids) > 1:
        step = _("{at} of {count}", at=done + 1, count=count) if count > 2 else ""
        open_merge(
            page,
            party_ids[0],
            party_ids[1],
            step=step,
            then=lambda kept_id: merge_all(page, (kept_id, *party_ids[2:]), done + 1),
        )


def merge_twins(page: MembersPage, done: int = 0) -> None:
    """Go through the records that look alike, pair by pair."""
    members = page.app.members

    def begin(twins: Sequence[TwinsRow]) -> None:
        count = done + len(twins)
        if twins:
            step = _("{at} of {count}", at=done + 1, count=count) if count > 1 else ""
            first = twins[0]
            open_merge(page, first.one_id, first.other_id, step=step, then=lambda _id: merge_twins(page, done + 1))
        elif not done:
            page.context.notify(_("No records look alike. To merge two, tick them, then “Other actions”, “Merge…”."))

    act(page.context, lambda _progress: members.twins(), on_done=begin, owner=page)
