"""Provide a dialog that submits one form, and stays open to show any error."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.ui.kit.settings_section import SettingsSection

T = TypeVar("T")


class FormDialog(ModalDialog, FormFrame):
    """Show a form in a modal dialog and submit it as a command.

    Args:
        verb: Label of the submit button.
        make: Builds the command from the form values; may raise ``ValidationError``.
        send: Executes the command in a worker thread.
        then: Called after success.
        draft_name: Key under which the input is kept until it is saved or discarded.
        over: Parent dialog; by default the page's window.
    """

    def __init__(
        self,
        page: Page | SettingsSection,
        form: FormWidget,
        *,
        title: str,
        subtitle: str = "",
        verb: str,
        make: Callable[[dict[str, Any]], Any],
        send: Callable[[Any], Any],
        then: Callable[[], Any] | None = None,
        size: QSize | None = None,
        draft_name: str,
        over: ModalDialog | None = None,
    ) -> None:
        super().__init__(over or page, title, subtitle, size=size or QSize(640, 420))
        self._page = page
        self._context = page.context
        self._then = then
        self.attach_form(form, make, lambda command: self.execute_command(page.context, command, send))
        self._draft_name = draft_name
        form.finish()

        body = Panel("surface", margins=(0, 0, 8, 0))
        self.body.addWidget(ScrollColumn(body), 1)
        body.add(form)  # last, because each new ancestor restyles every field
        self.body.addWidget(self.problems)
        self.record = self.add_form_buttons(verb, on=self.submit)

    def begin(self, values: dict[str, Any] | None = None) -> None:
        """Fill the form with any further values, restore any draft and open the dialog."""
        self.form.set_values(values or {})
        self.enable_draft(self._context.drafts, self._draft_name, self.form)
        self.finished.connect(lambda _result: self._page.show_pending_drafts())
        self.open()
        self.form.focus_first_empty()

    def close_after_save(self) -> None:
        self.finish()

    def finish(self, _result: object = None) -> None:
        """Close the dialog after success and call the ``then`` callback."""
        then = self._then
        self.accept()
        if then is not None:
            then()


def open_record_dialog(
    page: Page,
    form: FormWidget,
    title: str,
    build_command: Callable[[], T],
    save: Callable[[T], int],
    *,
    size: QSize,
    then: Callable[[int], object],
    over: ModalDialog | None = None,
) -> FormDialog:
    """Show a form in a dialog. ``save`` runs in a worker thread; ``then`` receives the id that it returns."""
    saved_ids: list[int] = []

    def pass_on_saved_id() -> None:
        if saved_ids:
            then(saved_ids[-1])

    dialog = FormDialog(
        page,
        form,
        title=title,
        verb=_("Save"),
        size=size,
        make=lambda _values: build_command(),
        send=lambda command: saved_ids.append(save(command)),
        then=pass_on_saved_id,
        draft_name=form.draft_name,
        over=over,
    )
    dialog.begin({})
    form.focus(next(iter(form.fields)))
    return dialog
