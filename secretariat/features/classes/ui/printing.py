"""Preview the teachers' lists and the timetable."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from io import BytesIO

from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.features.classes.documents import write_teacher_lists, write_timetable
from secretariat.features.classes.routes import PrintClassListsRoute, PrintTimetableRoute
from secretariat.features.classes.service import ClassService
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import PrintPreview, preview_print
from secretariat.ui.widgets.basic_controls import label, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField


class _WrittenLists(Struct, frozen=True):
    title: str
    content: bytes
    detail_titles: Mapping[str, str]


def preview_teacher_lists(window: QWidget, context: UiContext, route: PrintClassListsRoute) -> None:
    act(
        context,
        partial(_write_lists, context.opened, route, ""),
        lane="files",
        title=_("Creating the list"),
        owner=window,
        on_done=lambda written: TeacherListPreview(window, context, route, written).open(),
    )


def _write_lists(app: Application, route: PrintClassListsRoute, detail: str, progress: Progress) -> _WrittenLists:
    service = app.service(ClassService)
    lists = service.teacher_lists(route.year, [route.activity_id] if route.activity_id else [], detail)
    target = BytesIO()
    write_teacher_lists(target, app.association.letterhead(), lists, progress)
    title = lists[0].row.name if route.activity_id else _("Lists of pupils")
    return _WrittenLists(title, target.getvalue(), service.detail_titles())


class TeacherListPreview(PrintPreview):
    """The preview of teachers' lists, with the choice of a further column.

    That choice is not remembered: the notes may hold what the next teacher is not meant to read.
    """

    help_page = "liste-cours"

    def __init__(
        self, window: QWidget, context: UiContext, route: PrintClassListsRoute, written: _WrittenLists
    ) -> None:
        super().__init__(window, context, written.title, safe_file_name(f"{written.title}.pdf"), written.content)
        self._route = route
        self.detail = ComboField([("", _("No other column")), *written.detail_titles.items()])
        self.detail.activated.connect(self._write_again)

        title = _("Add a column")
        self.body.insertLayout(0, row(label(title), with_accessible_name(self.detail, title, width=260), None))
        self.preview.show_pdf(written.content, 1)

    def _write_again(self) -> None:
        detail = self.detail.value()

        def show(written: _WrittenLists) -> None:
            if detail == self.detail.value():
                self._content = written.content
                self.preview.show_pdf(written.content, 1)
                self._allow_output(True)

        # The former list may have a column that she has just taken off.
        self._allow_output(False)
        write = partial(_write_lists, self._context.opened, self._route, detail)
        act(self._context, write, lane="files", owner=self, on_done=show)

    def _allow_output(self, is_allowed: bool) -> None:
        self.print_button.setEnabled(is_allowed)
        self.save_button.setEnabled(is_allowed)


def preview_timetable(window: QWidget, context: UiContext, route: PrintTimetableRoute) -> None:
    app = context.opened
    preview_print(
        context,
        window,
        lambda target, progress: write_timetable(
            target, app.association.letterhead(), app.service(ClassService).classes(route.year), progress
        ),
        title=_("Timetable"),
        file_name=_("Timetable") + ".pdf",
    )
