"""Provide the base classes of the settings sections."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any, ClassVar, TypeVar

from PySide6.QtWidgets import QLineEdit, QPushButton, QTextEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.notice_overlay import focus_into
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import column, divider_line, fill_layout, label, row
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application


C = TypeVar("C")


class SettingsSection(QWidget):
    """Show one settings page, with errors at its top. ``load`` is called each time it is shown."""

    permission: ClassVar[Permission | None] = None  # without it, the whole section is disabled

    def __init__(self, context: UiContext, title: str, text: str = "") -> None:
        super().__init__()
        self.context = context
        self._live = LiveQuery(self, context)
        self._live.is_shown = lambda: self.isVisible() and not self._is_editing()

        self.body = Panel("surface", margins=(24, 16, 24, 20), spacing=12)
        self.strip = ResultStrip("bad")
        self.strip.hide()
        self.head = row(label(title, "title"), None, spacing=8)
        self.body.add(self.head)
        if text:
            self.body.add(label(text, "muted", wrap=True))
        self.body.add(self.strip)

        self.scroller = ScrollColumn(self.body)
        self.outer = column((self.scroller, 1), spacing=0)
        self.setLayout(self.outer)
        self.has_form_buttons = False

        if reason := context.find_refusal(self.permission):
            restrict(self.permission, self.body)
            self.outer.insertLayout(0, row(ResultStrip("info", reason), margins=(24, 12, 24, 0)))

    @property
    def app(self) -> Application:
        return self.context.opened

    def add_form_buttons(self, save: Callable[[], object]) -> QPushButton:
        """End the section with the buttons of a form, which replace the dialog's own, and return the main one."""
        self.has_form_buttons = True
        self.form_footer = FormFooter(margins=(24, 14, 26, 16))
        fill_layout(self.outer, divider_line(), self.form_footer)
        return self.form_footer.add_form_buttons(_("Save"), on=save, on_close=self.close_dialog, needs=self.permission)

    def close_dialog(self) -> None:
        self.window().close()

    def load(self) -> None:
        """Load and display the section's data."""

    def go_to(self, route: Route) -> None:
        """Show what a route names within the section."""

    def activate(self) -> None:
        """React to a click on the section's entry. By default, the focus stays in the list of sections."""

    def on_escape(self) -> bool:
        """Handle Escape; return True if handled, or False to let the dialog close."""
        return False

    def take_focus(self) -> None:
        """Focus the section's first control."""
        focus_into(self.body)

    def show_pending_drafts(self) -> None:
        """Do nothing when a ``FormDialog`` closes: the form restores its draft when it is reopened."""

    def run_query(self, work: Callable[[Application], Any], then: Callable[[Any], Any]) -> None:
        """Run a query in the background and pass its result to ``then``.

        Reruns it when the data changes, unless the user is typing in the section.
        """
        self._live.set_query(work, then, on_refused=self.show_error)

    def _is_editing(self) -> bool:
        focus = self.focusWidget()
        return isinstance(focus, (QLineEdit, QTextEdit)) and not isinstance(focus, SearchField)

    def run_change(
        self, work: Callable[[Application], Any], then: Callable[[Any], Any] | None = None, title: str = ""
    ) -> Job:
        """Run a database change in the background, then reload the section."""
        app = self.app

        def run(_progress: Progress) -> Any:
            return work(app)

        return act(
            self.context,
            run,
            on_done=self._make_done_handler(then),
            on_refused=self.show_error,
            owner=self,
            title=title,
        )

    def submit(
        self, form: FormWidget, command: C, perform: Callable[[Application, C], Any], then: Callable[[Any], Any]
    ) -> Job:
        """Execute a form's command in the background, then reload the section."""
        app = self.app

        def run(submitted: C) -> Any:
            return perform(app, submitted)

        return submit_form_command(
            self.context,
            form,
            command,
            run,
            on_done=self._make_done_handler(then),
            on_refused=self.show_error,
            owner=self,
        )

    def _make_done_handler(self, then: Callable[[Any], Any] | None) -> Callable[[Any], None]:
        def done(result: Any) -> None:
            self.strip.hide()
            if then is not None:
                then(result)
            self.load()

        return done

    def show_error(self, error: UserError) -> None:
        """Show an error at the top of the section."""
        self.strip.set_result("bad", str(error))
        self.strip.show()
        self.scroller.ensureWidgetVisible(self.strip)


class FormSection(SettingsSection):
    """Show a section made of one form. Subclasses define ``build_command`` and ``execute_command``."""

    def __init__(self, context: UiContext, title: str, text: str = "") -> None:
        super().__init__(context, title, text)
        self.form = FormWidget()
        self.body.add((self.form, 1))
        self.record = self.add_form_buttons(self.save)
        self.form_footer.offer_discard(self._discard_draft)
        self.form.submitted.connect(self.save)
        self.form.changed.connect(self._save_draft)
        self._is_filling = False

    @abstractmethod
    def build_command(self, values: dict[str, Any]) -> Any:
        """Build the save command from the form values. Raises ``ValidationError``."""

    @abstractmethod
    def execute_command(self, app: Application, command: Any) -> Any:
        """Execute the save command, in the database thread."""

    def draft_name(self) -> str:
        """Return the name under which the section's unsaved input is kept."""
        return f"settings:{type(self).__name__}"

    def fill(self, values: dict[str, Any]) -> None:
        """Fill the form with the saved values, then restore any draft over them."""
        self._is_filling = True
        self.form.set_values(values)
        draft = self.context.drafts.get(self.draft_name())
        self.form.sending.forget_draft = partial(self.context.drafts.discard, self.draft_name())
        if draft is not None:
            self.form.restore_draft(draft)
            self.strip.set_result("info", _("Your unsaved changes were recovered."))
            self.strip.show()
        self.form_footer.set_has_draft(draft is not None)
        self._is_filling = False

    def _discard_draft(self) -> None:
        self.context.drafts.discard(self.draft_name())
        self.close_dialog()

    def _save_draft(self, _key: str) -> None:
        if self._is_filling:
            return
        edited = self.form.build_draft()
        self.form_footer.set_has_draft(bool(edited))
        if edited:
            self.context.drafts.save(self.draft_name(), edited)
        else:  # back to the saved values, so there is no draft
            self.context.drafts.discard(self.draft_name())

    def save(self) -> None:
        """Save the form, or focus its first invalid field."""
        command = build_command_from_form(self.form, self.build_command, on_refused=self.show_error)
        if command is not None:
            name = self.draft_name()
            self.submit(self.form, command, self.execute_command, lambda _result: self.context.drafts.discard(name))

    def show_error(self, error: UserError) -> None:
        """Show the error on its fields and focus the first, or else as a general message."""
        if show_field_errors(self.form, error):
            self.form.focus(self.form.invalid_keys()[0])
        else:
            super().show_error(error)
