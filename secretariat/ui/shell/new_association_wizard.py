"""Collect the details of a new association in three steps, then create it in one call."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.shell.new_association_steps import FileLocationStep, IdentityStep, YearStep
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.stepper_and_timeline import ProgressStep, ProgressStepper
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application

_SIZE = QSize(820, 640)


class NewAssociationWizard(ModalDialog):
    """Show the three forms in turn. Enter in a form's last field moves on, and finally creates the association."""

    def __init__(self, parent: QWidget | None, context: UiContext, source: Path | None = None) -> None:
        """Build the wizard. ``source`` is a member list that will be imported after the creation."""
        subtitle = _("Everything can be changed later in the settings.")
        if source is not None:
            subtitle = _("The members of “{name}” are imported next.", name=source.name)
        super().__init__(parent, _("New association"), subtitle, size=_SIZE)
        self._context = context
        self._step_index = 0
        self.identity = IdentityStep(context.settings.actor)
        self.year = YearStep()
        self.file_step = FileLocationStep(context)
        self.steps: tuple[FormWidget, ...] = (self.identity, self.year, self.file_step)
        self.rail = ProgressStepper()
        self.rail.chosen.connect(self._on_step_chosen)
        self.body.addWidget(self.rail)
        self.stack = QStackedWidget()
        for form in self.steps:
            panel = Panel("surface", margins=(0,), spacing=0)
            panel.add((form, 1))
            self.stack.addWidget(ScrollColumn(panel))
            form.submitted.connect(self.go_next)
        self.body.addWidget(self.stack, 1)
        self.back = self.add_button(_("Back"), on=self.go_back)
        self.next = self.add_button(_("Continue"), "primary", on=self.go_next)
        self.identity.territory_changed.connect(self.year.set_territory)
        self._show_step(0)
        self._initial_input = self._get_input()

    def reject(self) -> None:
        """Close the wizard, asking for confirmation if anything was typed."""
        if self._get_input() == self._initial_input or self._context.ask(
            self, _("Leave without creating the association?"), _("What you typed here is forgotten."), verb=_("Leave")
        ):
            super().reject()

    def _get_input(self) -> list[dict[str, Any]]:
        return [form.get_raw_input() for form in self.steps[:-1]]

    def go_next(self) -> None:
        """Validate the current step and show the next one, or finish after the last."""
        form = self.steps[self._step_index]
        if not form.validate_all():
            form.focus(form.invalid_keys()[0])
            return
        if self._step_index == 0:
            self.file_step.suggest_path(self.identity.file_name())
        if self._step_index == len(self.steps) - 1:
            self._finish()
        else:
            self._show_step(self._step_index + 1)

    def go_back(self) -> None:
        """Show the previous step, if any."""
        if self._step_index:
            self._show_step(self._step_index - 1)

    def build_request(self) -> InitialSetup:
        """Build the request that creates the association from the forms. Raises ``ValidationError``."""
        return InitialSetup.from_values({**self.identity.values(), **self.year.values()})

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Swallow Enter so that it does not trigger the dialog's default button."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return
        super().keyPressEvent(event)

    def _finish(self) -> None:
        try:
            self.build_request()
        except ValidationError as validation_error:
            self._show_errors(validation_error)
            return
        self.accept()

    def _show_errors(self, validation_error: ValidationError) -> None:
        for index, form in enumerate(self.steps):
            wrong = [key for key, error in validation_error.errors.items() if form.set_error(key, str(error))]
            if wrong:
                self._show_step(index)
                form.focus(wrong[0])
                return
        self.set_subtitle(str(validation_error))

    def _on_step_chosen(self, key: str) -> None:
        index = int(key)
        if index < self._step_index or all(form.validate_all() for form in self.steps[:index]):
            self._show_step(index)

    def _show_step(self, index: int) -> None:
        self._step_index = index
        names = (_("Association"), _("Year and dues"), _("File"))
        self.rail.set_steps(
            [
                ProgressStep(key=str(i), name=name, state="done" if i < index else "current" if i == index else "later")
                for i, name in enumerate(names)
            ]
        )
        self.stack.setCurrentIndex(index)
        self.back.setVisible(index > 0)
        self.next.setText(_("Create the association") if index == len(self.steps) - 1 else _("Continue"))
        self.steps[index].focus_first_empty()


def ask_new_association(
    parent: QWidget | None, context: UiContext, source: Path | None = None
) -> tuple[Path, Callable[[Application], None]] | None:
    """Run the wizard and return (file to create, function that fills it), or None if cancelled.

    The user's name is saved in the workstation's settings immediately.
    """
    dialog = NewAssociationWizard(parent, context, source)
    try:
        if dialog.exec() != NewAssociationWizard.DialogCode.Accepted:
            return None
        founding, file = dialog.build_request(), dialog.file_step.file()
        actor = str(dialog.identity.value("actor")).strip()
    finally:
        dialog.deleteLater()
    if actor:
        context.settings.actor = actor
        context.settings.save()
        show = getattr(parent, "show_actor", None)
        if show is not None:
            show()

    def setup(app: Any) -> None:
        if actor:
            app.store.actor = actor
        founding.perform(app)

    return file, setup
