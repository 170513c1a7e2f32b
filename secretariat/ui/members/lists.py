"""Criteria on any fields, combined: shown at once, or saved under a name as a list that stays alive."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.formats import number
from secretariat.base.i18n import _, ngettext
from secretariat.directory.criteria import (
    CANDIDATES,
    FORMER,
    GROUP,
    LATE,
    UP_TO_DATE,
    Sort,
    Subject,
    listing,
    plain,
    read_criterion,
    subject_of,
    typed_value,
)
from secretariat.directory.rules import STATUS_LABELS
from secretariat.members.commands import SaveList
from secretariat.members.rows import SavedListRow
from secretariat.members.rules import PARTY_KIND_LABELS
from secretariat.members.rules.criteria import Criterion, Relation
from secretariat.members.rules.extra import extra_text
from secretariat.ui.act import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import button, clear, column, icon_button, label, named, row, set_shown, show_added
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

Typed = tuple[str, str, str]
_COUNT_MS = 150


class CriterionLine(QWidget):
    """A field, how it is compared, and with what: a word that is chosen, or a text that is typed."""

    changed = Signal()

    def __init__(self, page: MembersPage, typed: Sequence[str], remove: Callable[[CriterionLine], None]) -> None:
        super().__init__()
        self._page, (key, test, text) = page, typed
        known = page.filtering.subjects
        self._known = known | {key: subject_of(key, known)}
        self.field = named(ComboField([(each.key, each.title) for each in self._known.values()]), _("Field"))
        self.test = named(ComboField(), _("Comparison"))
        self.word, self.text = named(ComboField(), _("Value")), named(QLineEdit(text), _("Value"))
        drop = icon_button("x", _("Remove this criterion"), on=lambda: remove(self))
        self.setLayout(row((self.field, 4), (self.test, 4), (row(self.word, self.text, spacing=0), 4), drop))
        self.field.set_value(key)
        self._offer(test, text)
        self.field.activated.connect(lambda _at: self._offer())
        self.test.activated.connect(lambda _at: self._ask_value())
        for signal in (self.field.activated, self.test.activated, self.word.activated, self.text.textEdited):
            signal.connect(lambda _value: self.changed.emit())

    @property
    def subject(self) -> Subject:
        return self._known[self.field.value()]

    def typed(self) -> Typed:
        text = (self.word.value() or "") if self.subject.sort is Sort.WORD else self.text.text()
        return self.subject.key, str(self.test.value()), text

    def _offer(self, test: str = "", text: str = "") -> None:
        subject = self.subject
        self.test.set_options([(each, _(each.label)) for each in subject.sort.value])
        self.test.set_value(test if test in subject.sort.value else subject.sort.value[0])
        words = _words_of(subject, self._page) if subject.sort is Sort.WORD else {}
        words |= {text: text} if text and text not in words else {}  # nobody answers it today
        self.word.set_options([("", _("Choose…")), *words.items()])
        self.word.set_value(text)
        self.text.setText(text)
        self._ask_value()

    def _ask_value(self) -> None:
        sort, test = self.subject.sort, self.test.value()
        set_shown(self.word, sort is Sort.WORD)
        set_shown(self.text, sort is not Sort.WORD)
        for each in (self.word, self.text):
            each.setEnabled(test not in (Relation.EMPTY, Relation.FILLED))
        self.text.setPlaceholderText(_("dd/mm/yyyy") if sort is Sort.DAY and test is not Relation.LAST_DAYS else "")


class CriteriaEdit(QWidget):
    """Criteria one below the other: ``value()`` is what is typed, ``checked_value()`` what it means."""

    value_changed = Signal(object)

    def __init__(self, page: MembersPage) -> None:
        super().__init__()
        self._page = page
        self.lines: list[CriterionLine] = []
        self._lines = column(spacing=6)
        self.more = button(_("Add a criterion"), "link", icon="plus", compact=True, on=self._add_one)
        self.count = label("", "strong")
        self.setLayout(column(self._lines, row(self.more, None, self.count), spacing=6))
        self._counting = pause(self, _COUNT_MS, self._say_count)

    def value(self) -> tuple[list[str], ...]:
        return tuple([*each.typed()] for each in self.lines)

    def checked_value(self) -> tuple[Criterion, ...]:
        """Raises the refusal of the first line that cannot be read."""
        today = self._page.setting.today
        return tuple(read_criterion(each.subject, each.test.value(), each.typed()[2], today) for each in self.lines)

    def set_value(self, typed: Sequence[Sequence[str]]) -> None:
        self.setFocusProxy(self.more)
        clear(self._lines)
        self.lines = []
        for each in typed:
            self._add(each)
        self._say_count()

    def _add(self, typed: Sequence[str]) -> CriterionLine:
        line = CriterionLine(self._page, typed, self._remove)
        line.changed.connect(self._changed)
        self.lines.append(line)
        self._lines.addWidget(line)
        show_added(self._lines)
        self.setFocusProxy(self.lines[0].field)
        return line

    def _add_one(self) -> None:
        self._add(("departement" if self.lines else GROUP, "", "")).field.setFocus()
        self._changed()

    def _remove(self, line: CriterionLine) -> None:
        self.more.setFocus()
        self.set_value([each.typed() for each in self.lines if each is not line])
        self._changed()

    def _changed(self) -> None:
        self._counting.start()
        self.value_changed.emit(self.value())

    def _say_count(self) -> None:
        try:
            keeps = listing(self.checked_value(), self._page.filtering.subjects, self._page.setting.today)
        except Refusal:
            self.count.clear()
            return
        count = sum(map(keeps, self._page.model.rows))
        self.count.setText(ngettext("{count} member today", "{count} members today", count, shown=number(count)))


def _words_of(subject: Subject, page: MembersPage) -> dict[str, str]:
    """What a field that holds one of several words may be, by the value of its criterion."""
    setting = page.setting
    own = {
        GROUP: {state: page.filtering.word_of(state) for state in (UP_TO_DATE, LATE, CANDIDATES, FORMER)},
        "status": {status.value: _(label) for status, label in STATUS_LABELS.items()},
        "kind": {kind.value: _(label) for kind, label in PARTY_KIND_LABELS.items()},
        "category": {str(each.id): each.name for each in setting.categories},
        "college": {str(each.id): each.name for each in setting.colleges},
    }
    for field in setting.extra_fields:
        own[f"extra.{field.name}"] = {plain(each): extra_text(each) for each in field.choices or (True, False)}
    if subject.key in own:
        return own[subject.key]
    return {each.value: each.text for each in page.toolbar.filters[subject.key].choices}


def open_list(page: MembersPage, saved: SavedListRow | None = None) -> FormDialog:
    """Combine criteria, beginning with those in force; or change a list that was ``saved``."""
    form, edit, filtering, members = Form(), CriteriaEdit(page), page.filtering, page.app.members
    form.add(
        "criteria",
        _("Criteria"),
        edit,
        missing=_("Add at least one criterion."),
        help=_("All must hold; “is” said twice of one field means either."),
    )
    name = QLineEdit()
    name.setPlaceholderText(_("For example: Late payers of the Loire"))
    form.add("name", _("Name of the list"), name, missing=_("Give the list a name, or show it without saving."))
    made: list[int] = []

    def make(values: dict[str, Any]) -> SaveList:
        shown = {"id": saved.id, "version": saved.version} if saved else {}
        return SaveList(name=values["name"], criteria=edit.checked_value(), **shown)

    def show() -> None:
        if form.validate("criteria"):
            filtering.show_criteria(edit.checked_value())
            dialog.accept()

    def remove(list_id: int) -> None:
        act(
            page.context,
            lambda _progress: members.remove_saved_list(list_id),
            on_done=lambda _none: dialog.accept(),
            on_refused=dialog.show_refusal,
            owner=dialog,
        )

    dialog = FormDialog(
        page,
        form,
        title=saved.name if saved else _("A list of your own"),
        verb=_("Save the list"),
        subtitle=_("A saved list stays alive: who answers its criteria enters it, who no longer does leaves it."),
        make=make,
        send=lambda command: made.append(members.save_list(command)),
        then=lambda: filtering.follow_list(made[-1]) if made else None,
        size=QSize(800, 480),
        draft_name=f"list:{saved.id if saved else 'new'}",
    )
    dialog.footer.insertWidget(2, button(_("Show without saving"), on=show))
    dialog.record.setEnabled(not page.app.store.is_read_only)
    if saved is not None and not page.app.store.is_read_only:
        dialog.footer.insertWidget(0, button(_("Remove the list"), "quiet", icon="trash", on=lambda: remove(saved.id)))
    criteria, known = saved.criteria if saved else filtering.asked(), filtering.subjects
    typed = [(each.field, each.test, typed_value(each, subject_of(each.field, known))) for each in criteria]
    dialog.begin({"name": saved.name if saved else "", "criteria": typed or [(GROUP, "", "")]})
    if not criteria:
        form.focus("criteria")
    return dialog
