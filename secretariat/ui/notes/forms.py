"""The small forms of a task and of a note that is corrected."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QSize, QTimer, Signal
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QComboBox, QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import NOTHING
from secretariat.base.i18n import _
from secretariat.members.commands import EditMember
from secretariat.members.rows import MemberDetail
from secretariat.notes.commands import EditNote, SaveTask
from secretariat.notes.phrases import task_sentence
from secretariat.notes.rows import NoteRow, TaskRow
from secretariat.notes.rules import WRITTEN_KINDS, SaidTask, colleague_named
from secretariat.notes.rules.sentences import without_day
from secretariat.ui.act import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form


class ColleagueField(QComboBox):
    """A name chosen among those who work in the file, or typed; empty for everybody."""

    value_changed = Signal(str)

    def __init__(self, colleagues: Sequence[str]) -> None:
        super().__init__()
        self.setEditable(True)
        self.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)
        self.addItems([*colleagues, _("Everybody")])
        self.setCompleter(completion(colleagues, self, _("For whom")))
        self.editTextChanged.connect(self.value_changed)

    def value(self) -> str:
        return "" if self.currentText() == _("Everybody") else self.currentText().strip()

    def set_value(self, name: str | None) -> None:
        self.setCurrentIndex(self.findText(name or _("Everybody")))
        self.setEditText(name or _("Everybody"))


def open_task(
    page: Page, colleagues: Sequence[str], task: TaskRow | None, party: tuple[int, str] | None, text: str
) -> FormDialog:
    """Type a task or change one. While its day is empty, one that its words name is proposed below them."""
    context = page.context
    form = Form()
    app, today = context.opened, context.today()
    day = DateEdit(Tense.COMING, today=lambda: today)
    party_id, name = (task.party_id, task.party) if task else party or (None, "")
    colleagues = tuple(filter(None, dict.fromkeys((app.store.actor, *colleagues))))

    def meant(values: dict[str, Any]) -> SaidTask:
        if task is None and not day.text().strip():
            return SaidTask(*without_day(values["text"], today))
        return SaidTask(values["text"], values["due_on"])

    def understood(_text: str) -> tuple[str, str] | None:
        said = meant(form.values())
        return ("ok", task_sentence(said, today)) if said.due_on != form.value("due_on") else None

    def stranger(typed: str) -> tuple[str, str] | None:
        if found := colleague_named(typed, colleagues):
            return None if found == typed else ("ok", found)
        return "warning", _("Nobody works in this file under this name: tell them yourself.")

    def make(values: dict[str, Any]) -> SaveTask:
        said = meant(values)
        return SaveTask(
            id=task.id if task else None,
            version=task.version if task else None,
            party_id=party_id,
            text=said.text,
            due_on=said.due_on,
            assignee=values["assignee"],
        )

    form.add(
        "text",
        _("What there is to do"),
        words := QLineEdit(),
        required=True,
        check=understood,
        missing=_("Type what there is to do."),
    )
    form.add("due_on", _("By when"), day, 5)
    form.add("assignee", _("For whom"), ColleagueField(colleagues), 7, check=stranger)
    form.changed.connect(lambda _key: form.value("text") and form.validate("text"))
    dialog = FormDialog(
        page,
        form,
        title=_("Change the task") if task else _("New task"),
        subtitle=name,
        verb=_("Save"),
        make=make,
        send=app.notes.save_task,
        size=QSize(600, 330),
        draft_name=f"task:{task.id}" if task else f"task:new:{party_id or ''}",
    )
    if task is not None:

        def remove() -> None:
            act(context, lambda _progress: app.notes.remove_task(task.id), on_done=dialog.finish, owner=dialog)

        dialog.footer.insertWidget(0, button(_("Delete"), "danger", icon="trash", on=remove))
    dialog.begin(
        {"text": task.text, "due_on": task.due_on, "assignee": task.assignee}
        if task
        else {"text": text, "assignee": app.store.actor}
    )
    form.focus("text")
    if text:  # a caller's number is gone on from: the first key would erase it
        QTimer.singleShot(0, words, lambda: words.end(False))
    if text:
        form.validate("text")
    return dialog


def open_note(page: Page, detail: MemberDetail, note: NoteRow | None) -> FormDialog:
    """Correct a note; without one, the notes that stand in the record itself."""
    app, text = page.context.opened, QPlainTextEdit()
    form = Form()
    if note is None:
        form.add("notes", _("Notes"), text)
        dialog = FormDialog(
            page,
            form,
            title=_("Notes of the record"),
            subtitle=detail.name,
            verb=_("Save"),
            size=QSize(640, 380),
            make=lambda values: EditMember(party_id=detail.id, version=detail.version, **values),
            send=app.members.edit_member,
            draft_name=f"notes:{detail.id}",
        )
        dialog.begin({"notes": detail.notes})
    else:
        people = {None: NOTHING} | {each.person_id: each.name for each in detail.contacts}
        people |= {note.person_id: note.person} if note.person_id else {}
        form.add("text", _("What was said"), text, required=True)
        form.add("kind", _("Kind"), ComboField([(kind, _(kind.label)) for kind in WRITTEN_KINDS]), 5)
        form.add("person_id", _("With whom"), ComboField([*people.items()]), 7)
        dialog = FormDialog(
            page,
            form,
            title=_("Change the note"),
            subtitle=detail.name,
            verb=_("Save"),
            size=QSize(640, 420),
            make=lambda values: EditNote(id=note.id, version=note.version, **values),
            send=app.notes.edit_note,
            draft_name=f"note:{note.id}",
        )
        dialog.begin({"text": note.text, "kind": note.kind, "person_id": note.person_id})
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    return dialog
