"""What is done with the notes, the files and the lines of the record that is shown."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QPoint, Qt
from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.directory.places import InJournal, NotingCall, OneMember, Particulars
from secretariat.directory.rows import NOTES_OF_RECORD, JournalLine, WholeRecord
from secretariat.members.commands import EditContact
from secretariat.notes.rows import FileRow
from secretariat.notes.rules import WRITTEN_KINDS
from secretariat.ui.act import act
from secretariat.ui.handing import open_file
from secretariat.ui.icons import icon
from secretariat.ui.mailing.message import open_message
from secretariat.ui.notes.drops import DropVeil
from secretariat.ui.notes.forms import open_note
from secretariat.ui.notes.journal import JournalView
from secretariat.ui.notes.journal_pane import JournalPane
from secretariat.ui.notes.reader import LineReader, Offer
from secretariat.ui.notes.tasks import edit_task_in_hand
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.typed_ahead import TypedAhead
from secretariat.ui.written import write_file

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


class Noting(QObject):
    """Asks the application; the window says what was done, with « Annuler »."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self._page, self._context, self._inspector = page, page.context, page.inspector
        self._place: OneMember | None = None  # that is gone to, until its record is there
        self._ahead = TypedAhead(page)
        self.veil = DropVeil(page.inspector, self._keeper, self.keep)
        page.inspector.line_asked.connect(self.open)
        page.inspector.journal_made.connect(self._serve)
        page.inspector.box.note.clicked.connect(self._edit_pinned)
        page.inspector.phone_asked.connect(self._add_phone)
        page.inspector.composer.outgrown.connect(lambda: page.arrangement.set_large(True))

    def _serve(self, pane: JournalPane) -> None:
        pane.file_asked.connect(self.choose_file)
        pane.view.opened.connect(self.open)
        pane.view.remove_asked.connect(self.remove)
        pane.view.menu_asked.connect(self.show_menu)

    # Places and keys

    def go_to(self, place: OneMember) -> None:
        """A record is being shown: go on to what the place names in it."""
        self._place = place
        self._ahead.drop()
        if isinstance(place, NotingCall):
            self._ahead.begin(anywhere=True)  # the members may not be read yet, and the caller speaks already
        self.arrive()
        if self._place is not None:
            self._page.read_record()

    def arrive(self, record: WholeRecord | None = None) -> None:
        """A line of the journal waits for the ``record`` to be read; the cursor does not: somebody is calling."""
        place, inspector = self._place, self._inspector
        if place is None or inspector.composer.party_id != place.party_id:
            if record:  # it is in no list
                self._place = None
                self._ahead.drop()
            return
        if record is None and any(map(records, self._ahead.keys)):
            return  # the tasks of a call name its contact
        inspector.composer.set_caller(place.person_id)
        if isinstance(place, InJournal):
            if record is None:
                return
            self._page.editing.close_keeping()
            self._page.arrangement.set_large(True)
            named = [each for each in record.journal if _is_named(each, place)]
            inspector.journal.show_whole()
            inspector.journal.view.setFocus()
            for line in named[-1:]:
                inspector.journal.view.choose(line.key)
        elif isinstance(place, Particulars):
            if record is None:
                return
            self._ask_particulars(place)
        elif isinstance(place, NotingCall) and self.begin() and inspector.composer.is_open:
            self._ahead.replay()
        self._ahead.drop()
        self._place = None

    def _ask_particulars(self, place: Particulars) -> None:
        from secretariat.ui.members.contact import open_contact

        page = self._page
        assert page.sheet is not None
        detail = page.sheet.detail
        if contact := next((each for each in detail.contacts if each.person_id == place.person_id), None):
            open_contact(page, detail.id, detail.name, contact).form.focus("profession")
        elif place.person_id == detail.id:
            page.editing.open_edit(detail.id)

    def begin(self) -> bool:
        """Ctrl+J; false without a record."""
        page, composer = self._page, self._inspector.composer
        if composer.party_id is None:
            return False
        page.editing.close_keeping()
        page.arrangement.open_panel()
        if page.sheet is None or page.sheet.detail.id != composer.party_id:
            page.read_record()
        if composer.is_open:
            composer.take_focus()
        else:
            self._context.notify(composer.text.placeholderText(), kind="refused")
        return True

    @contextmanager
    def following(self, survivors: Mapping[int, int]) -> Iterator[None]:
        """Around a change of the list: who types for a record that was absorbed goes on in the one that was kept."""
        composer = self._inspector.composer
        kept_id, is_typing = survivors.get(composer.party_id or 0), self._page.focusWidget() is composer.text
        composer.follow_merges(survivors)
        yield
        if kept_id and is_typing:
            self._page.show_record(kept_id)
            self.go_to(NotingCall(kept_id))

    def edit_in_hand(self) -> bool:
        """F2 on a task or on a note; false elsewhere."""
        focused, inspector = QApplication.focusWidget(), self._inspector
        if focused is inspector.box.note:
            self._edit_pinned()
            return True
        line = focused.current_line() if isinstance(focused, JournalView) else None
        if line is not None and self._is_editable(line):
            self._edit(line)
            return True
        return edit_task_in_hand(focused)

    # Lines

    def open(self, line: JournalLine) -> None:
        """Show what a line speaks of."""
        if line.place is not None:
            self._context.go_to(line.place)
        elif line.message is not None:
            open_message(self._page, self._context, line.message)
        elif line.files and line.note is None:
            self._open_file(line.files[0])
        else:
            LineReader(self._page, line, self.offers(line)).open()

    def offers(self, line: JournalLine) -> list[Offer]:
        """What may be done with a line, beside opening it."""
        found: list[Offer] = []
        note, task, record = line.note, line.task, self._inspector.record
        if line.files and note is not None:
            found.append((_("Open in the mail program"), "mail", partial(self._open_file, line.files[0])))
        elif line.files:
            found.append((_("Save a copy…"), "download", partial(self._save_file, line.files[0])))
        if not self._keeper():
            return found
        pinned = record.pinned.note if record and record.pinned else None
        if self._is_editable(line):
            found.append((_("Edit"), "edit", partial(self._edit, line)))
        if note is not None:
            pin = self._doing(lambda app: app.notes.pin_note(note.id, pinned=note != pinned))
            found.append((_("Unpin") if note == pinned else _("Pin"), "star", pin))
        elif line.key == NOTES_OF_RECORD and pinned is not None:
            found.append((_("Pin"), "star", self._doing(lambda app: app.notes.pin_note(pinned.id, pinned=False))))
        if task is not None:
            reopen = self._doing(lambda app: app.notes.finish_task(task.id, done=False))
            found.append((_("To do again"), "undo", reopen))
        if note or task or line.files:
            found.append((_("Delete"), "trash", partial(self.remove, line)))
        return found

    def show_menu(self, line: JournalLine, at: QPoint) -> None:
        """The menu of a line."""
        menu = PlainMenu(self._inspector)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for said, sign, call in ((_("Open"), "expand", partial(self.open, line)), *self.offers(line)):
            menu.addAction(icon(sign), said).triggered.connect(lambda _checked=False, call=call: call())
        menu.popup(at)

    def remove(self, line: JournalLine) -> None:
        """Remove a note, a file or a task that was done; undone with Ctrl+Z."""
        note, task, files = line.note, line.task, line.files
        if not self._keeper():
            self._context.notify(self._inspector.composer.text.placeholderText(), kind="refused")
        elif note is not None:
            self._doing(lambda app: app.notes.remove_note(note.id))()
        elif task is not None:
            self._doing(lambda app: app.notes.remove_task(task.id))()
        elif files:
            self._doing(lambda app: app.notes.remove_file(files[0].id))()
        else:
            said = _("Only notes and files are deleted here: open this line to change it.")
            self._context.notify(said, kind="refused")

    def _is_editable(self, line: JournalLine) -> bool:
        is_written = line.key == NOTES_OF_RECORD or (line.note is not None and line.note.kind in WRITTEN_KINDS)
        return is_written and bool(self._keeper())

    def _edit(self, line: JournalLine) -> None:
        if self._page.sheet is not None:
            open_note(self._page, self._page.sheet.detail, line.note)

    def _edit_pinned(self) -> None:
        record = self._inspector.record
        if record is not None and (line := record.pinned) is not None:
            (self._edit if self._is_editable(line) else self.open)(line)

    def _doing(self, call: Callable[[Application], Any]) -> Callable[[], object]:
        app = self._page.app
        return lambda: act(self._context, lambda _progress: call(app))

    # Files

    def _keeper(self) -> str:
        """The name of the record that is shown, unless nothing may be added to it."""
        sheet, composer = self._page.sheet, self._inspector.composer
        return sheet.detail.name if sheet and sheet.detail.id == composer.party_id and composer.is_open else ""

    def choose_file(self) -> None:
        """Ask for a file to keep."""
        if path := self._context.ask_open(self._page, _("Keep with {name}", name=self._keeper())):
            self.keep((path,))

    def keep(self, paths: Sequence[Path]) -> None:
        """Keep files with the record that is shown; its journal goes to the first, which may be of another day."""
        notes, composer = self._page.app.notes, self._inspector.composer
        if (party_id := composer.party_id) is None:
            return

        def show(ids: list[int]) -> None:
            is_read = self._inspector.is_large and self._inspector.isVisible() and not composer.text.hasFocus()
            if is_read and composer.party_id == party_id:
                self.go_to(InJournal(party_id, file_id=ids[0]))

        act(
            self._context,
            lambda progress: notes.keep_files(party_id, paths, progress),
            on_done=show,
            owner=self,
            title=_("Keeping the files"),
        )

    def _open_file(self, file: FileRow) -> None:
        notes = self._page.app.notes

        def copy(_progress: Progress) -> Path:
            target = passing(passing_folder("records") / safe_file_name(file.name))
            _write(target, notes.file_content(file.id))
            return target

        act(self._context, copy, on_done=partial(open_file, self._context), owner=self)

    def _save_file(self, file: FileRow) -> None:
        notes, said = self._page.app.notes, _("Save a copy")
        if target := self._context.ask_save(self._page, said, file.name):
            write_file(
                self._context,
                target,
                lambda _progress: _write(target, notes.file_content(file.id)),
                title=said,
                said=lambda _done: _("“{name}” saved", name=target.name),
                owner=self._page,
            )

    def _add_phone(self) -> None:
        record = self._inspector.record
        if record is not None and (new := record.new_phone) is not None:
            command = EditContact(
                contact_id=new.contact.id,
                version=new.contact.version,
                territory=self._page.setting.territory,
                **{"mobile" if new.is_mobile else "phone": new.number},
            )
            self._doing(lambda app: app.members.edit_contact(command))()


def _is_named(line: JournalLine, place: InJournal) -> bool:
    if place.file_id is not None:
        return any(each.id == place.file_id for each in line.files[:1])
    return line.note is not None and line.note.id == place.note_id


def _write(target: Path, content: bytes) -> None:
    with replacing(target) as partial_file:
        partial_file.write_bytes(content)
