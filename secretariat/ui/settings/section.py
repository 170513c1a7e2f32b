"""One part of the settings: a scrolling body, and at its foot what records a form."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtWidgets import QLineEdit, QTextEdit, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.overlay import focus_into
from secretariat.ui.widgets.basics import button, column, fill, label, line, row
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.recording import point_at, recorded_command

if TYPE_CHECKING:
    from secretariat.application import Application


C = TypeVar("C")


class Section(QWidget):
    """A page of the settings; ``load`` is called each time it is shown. Refusals are said at its top."""

    def __init__(self, context: UiContext, window: Any, title: str, text: str = "") -> None:
        super().__init__()
        self.context = context
        self.main_window = window
        self._live = Live(self, context)
        self._live.is_shown = lambda: self.isVisible() and not self._is_typed_in()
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

    @property
    def app(self) -> Application:
        return self.context.opened

    def load(self) -> None:
        """Read what the section shows."""

    def take_focus(self) -> None:
        """Go to its first control."""
        focus_into(self.body)

    def read(self, work: Callable[[Application], Any], then: Callable[[Any], Any]) -> None:
        """Read away from the window, then show; again when it changes, unless somebody is typing here."""
        self._live.ask(work, then, on_refused=self.refuse)

    def _is_typed_in(self) -> bool:
        focus = self.focusWidget()
        return isinstance(focus, (QLineEdit, QTextEdit)) and not isinstance(focus, SearchField)

    def change(
        self, work: Callable[[Application], Any], then: Callable[[Any], Any] | None = None, title: str = ""
    ) -> Job:
        """Change something, then read the section again."""
        app = self.app

        def run(_progress: Progress) -> Any:
            return work(app)

        return act(self.context, run, on_done=self._done(then), on_refused=self.refuse, owner=self, title=title)

    def send(self, form: Form, command: C, perform: Callable[[Application, C], Any], then: Callable[[Any], Any]) -> Job:
        """Record what was typed in a form, then read the section again."""
        app = self.app

        def run(given: C) -> Any:
            return perform(app, given)

        return send(self.context, form, command, run, on_done=self._done(then), on_refused=self.refuse, owner=self)

    def _done(self, then: Callable[[Any], Any] | None) -> Callable[[Any], None]:
        def done(result: Any) -> None:
            self.strip.hide()
            if then is not None:
                then(result)
            self.load()

        return done

    def refuse(self, refusal: Refusal) -> None:
        """Say why something was not done."""
        self.strip.set_result("bad", str(refusal))
        self.strip.show()
        self.scroller.ensureWidgetVisible(self.strip)


class FormSection(Section):
    """A section that is a form; ``command`` makes the request from its values, ``perform`` grants it."""

    def __init__(self, context: UiContext, window: Any, title: str, text: str = "") -> None:
        super().__init__(context, window, title, text)
        self.form = Form()
        self.body.add((self.form, 1))
        self.record = button(_("Save"), "primary", on=self.save)
        self.foot = row(None, self.record, margins=(24, 10, 24, 12))
        fill(self.outer, line(), self.foot)
        self.form.submitted.connect(self.save)
        self.form.changed.connect(self._keep_draft)
        self._is_filling = False

    @abstractmethod
    def command(self, values: dict[str, Any]) -> Any:
        """The request that the values make. Raises ``Invalid``."""

    @abstractmethod
    def perform(self, app: Application, command: Any) -> Any:
        """Grant the request (database lane)."""

    def draft_name(self) -> str:
        """What was typed and not recorded is kept under this name, and shown again with the section."""
        return f"settings:{type(self).__name__}"

    def fill(self, values: dict[str, Any]) -> None:
        """Show what is recorded, then over it what was typed and not recorded."""
        self._is_filling = True
        self.form.set_values(values)
        draft = self.context.drafts.get(self.draft_name())
        self.form.sending.forget_draft = partial(self.context.drafts.forget, self.draft_name())
        if draft is not None:
            self.form.set_typed(draft)
            self.strip.set_result("info", _("Here is what you had typed and not recorded yet."))
            self.strip.show()
        self._is_filling = False

    def _keep_draft(self, _key: str) -> None:
        if self._is_filling:
            return
        edited = self.form.edited()
        if edited:
            self.context.drafts.keep(self.draft_name(), edited)
        else:  # typed back as it was: there is nothing to speak of at the next visit
            self.context.drafts.forget(self.draft_name())

    def save(self) -> None:
        """Record the form, or go to its first error."""
        command = recorded_command(self.form, self.command, on_refused=self.refuse)
        if command is not None:
            name = self.draft_name()
            self.send(self.form, command, self.perform, lambda _result: self.context.drafts.forget(name))

    def refuse(self, refusal: Refusal) -> None:
        if point_at(self.form, refusal):
            self.form.focus(self.form.wrong_keys()[0])
        else:
            super().refuse(refusal)
