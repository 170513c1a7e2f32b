"""Ask for a new association in three steps: identity, year and file."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPushButton, QStackedWidget, QWidget

from secretariat.application.initial_setup import CURRENCIES, InitialSetup
from secretariat.core import locale_formatting
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import ASSOCIATION_SUFFIX, safe_file_name
from secretariat.core.i18n import _
from secretariat.core.identifier_validation import check_email, check_rna
from secretariat.core.money import get_currency
from secretariat.core.postcode_lookup import check_postcode, departement_label, find_departement
from secretariat.features.association.rules import (
    CURRENCY_LABELS,
    TERRITORY_LABELS,
    YEAR_KIND_LABELS,
    MembershipYearKind,
    Territory,
)
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.shell.unsafe_database_location_banner import format_new_file_warning, get_default_database_folder
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.stepper_and_timeline import ProgressStep, ProgressStepper
from secretariat.ui.widgets.tag_and_town_fields import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

if TYPE_CHECKING:
    from secretariat.application import Application

_MONTHS = tuple(range(1, 13))


class IdentityStep(FormWidget):
    """Ask for the association's identity and the user's name."""

    territory_changed = Signal(object)

    def __init__(self, actor: str) -> None:
        super().__init__()
        self.territory = EnumField(Territory, TERRITORY_LABELS)
        self.currency = ComboField([(code, _(name)) for code, name in CURRENCY_LABELS])
        postcode = QLineEdit()
        self.add("name", _("Name of the association"), QLineEdit(), 8, required=True)
        self.add("short_name", _("Short name"), QLineEdit(), 4)
        self.add("street", _("Street"), QLineEdit(), 6)
        self.add("postcode", _("Postcode"), postcode, 2, check=self._check_postcode)
        self.add("city", _("Town"), QLineEdit(), 4)
        self.add("territory", _("Territory"), self.territory, 6)
        self.add("currency", _("Currency"), self.currency, 3, help=_("It cannot change once amounts are recorded."))
        self.add("rna", _("RNA number"), QLineEdit(), 3, check=_make_validator(check_rna), help=_("W and nine digits"))
        self.add("email", _("E-mail of the association"), QLineEdit(), 6, check=_make_validator(check_email))
        self.add(
            "actor",
            _("Your name"),
            QLineEdit(actor),
            6,
            required=True,
            help=_("It is noted beside each action in the history."),
        )
        self.finish()
        self._is_territory_manual = False
        self.territory.activated.connect(lambda _index: self._on_territory_chosen())
        postcode.textEdited.connect(self._on_postcode_edited)

    def file_name(self) -> str:
        """Return a safe file name derived from the association's name."""
        return safe_file_name(self.value("short_name") or self.value("name"))

    def _on_territory_chosen(self) -> None:
        self._is_territory_manual = True
        self._apply_territory()

    def _on_postcode_edited(self, text: str) -> None:
        """Derive the territory and currency from a complete postcode, unless the user chose a territory."""
        code = "".join(text.split())
        if self._is_territory_manual or len(code) != 5 or not code.isdecimal():
            return
        territory = Territory.CALEDONIE if code.startswith("988") else Territory.METROPOLE
        if territory is not self.territory.value():
            self.territory.set_value(territory)
            self._apply_territory()

    def _apply_territory(self) -> None:
        self.currency.set_value(CURRENCIES[self.territory.value()])
        self.validate("postcode")
        self.territory_changed.emit(self.territory.value())

    def _check_postcode(self, text: Any) -> tuple[str, str] | None:
        territory = self.territory.value().value
        return make_field_validator(
            lambda typed: find_departement(check_postcode(typed, territory)), departement_label
        )(text)


class YearStep(FormWidget):
    """Ask for the membership year, the dues amount and the colleges."""

    def __init__(self) -> None:
        super().__init__()
        self.kind = EnumField(MembershipYearKind, YEAR_KIND_LABELS)
        self.month = ComboField([(month, locale_formatting.format_month_number(month)) for month in _MONTHS])
        self.amount = MoneyEdit()
        self.add("year_kind", _("Membership year"), self.kind, 6)
        self.add("year_start_month", _("It begins in"), self.month, 6)
        self.add(
            "due_amount",
            _("Yearly dues of a member"),
            self.amount,
            6,
            help=_("Leave it empty for a scale by headcount or by category: it is typed in the Dues tab."),
        )
        self.add(
            "colleges",
            _("Colleges of voters, if there are any"),
            TagsEdit(name=_("Colleges")),
            6,
            help=_("For example: companies, training, public bodies. Enter after each."),
        )
        self.finish()
        self.kind.activated.connect(lambda _index: self._update_month_enabled())
        self._update_month_enabled()

    def set_territory(self, territory: Territory) -> None:
        """Switch the dues amount field to the territory's currency."""
        self.amount.set_currency(get_currency(CURRENCIES[territory]))

    def _update_month_enabled(self) -> None:
        self.month.setEnabled(self.kind.value() is MembershipYearKind.FIXED)


class FileLocationStep(FormWidget):
    """Ask where to create the database file, warning about synchronised folders."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._is_path_manual = False
        self.path = PathField(self._browse)
        self.add("file", _("File of the association"), self.path, check=self._check_path, required=True)
        self.add_widget(
            label(
                _(
                    "One file holds the whole association: members, dues, events, meetings, papers. A backup is made "
                    "each time it is closed after a change."
                ),
                "muted",
                wrap=True,
            )
        )
        self.finish()

    def suggest_path(self, name: str) -> None:
        """Fill in an unused file name in the documents folder, unless the user has browsed for one."""
        if self._is_path_manual:
            return
        folder, stem, counter = get_default_database_folder(), name.lower().replace(" ", "-") or "association", 1
        file = folder / f"{stem}{ASSOCIATION_SUFFIX}"
        while file.exists():
            counter += 1
            file = folder / f"{stem}-{counter}{ASSOCIATION_SUFFIX}"
        self.path.setText(str(file))
        self.validate("file")

    def file(self) -> Path:
        """Return the chosen path, with the extension and a name that is valid on every system."""
        file = self._get_typed_path()
        return file.with_name(safe_file_name(file.name)) if file.name else file

    def _get_typed_path(self) -> Path:
        text = self.path.text().strip()
        return Path(text if text.endswith(ASSOCIATION_SUFFIX) else text + ASSOCIATION_SUFFIX)

    def _browse(self) -> None:
        chosen = self._context.ask_save(
            self, _("File of the association"), self.file().name, [(_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}")]
        )
        if chosen is not None:
            self._is_path_manual = True
            self.path.setText(str(chosen))
            self.validate("file")

    def _check_path(self, text: Any) -> tuple[str, str] | None:
        file = self.file()
        if not file.is_absolute() or not file.parent.is_dir():
            return "error", _("This folder does not exist: choose another one.")
        if file.exists():
            return "error", _("This file exists already: choose another name.")
        warning = format_new_file_warning(file)
        if not warning and file != self._get_typed_path():
            warning = _("The file will be called “{name}”, a name that every system takes.", name=file.name)
        return ("warning", warning) if warning else None


class PathField(QWidget):
    """Edit a path in a text field with a browse button."""

    def __init__(self, on_browse: Any) -> None:
        super().__init__()
        self.edit = QLineEdit()
        self.edit.setAccessibleName(_("File of the association"))
        self.browse: QPushButton = button(_("Choose…"), icon="folder", on=on_browse)
        layout = row(self.edit, self.browse)
        layout.setContentsMargins(0, 0, 0, 0)
        self.setLayout(layout)
        self.setFocusProxy(self.edit)

    def text(self) -> str:
        return self.edit.text()

    def setText(self, text: str) -> None:
        self.edit.setText(text)

    def value(self) -> str:
        return self.edit.text().strip()

    def set_value(self, value: Any) -> None:
        self.edit.setText(str(value or ""))


def _make_validator(check: Any) -> Any:
    def validate(value: Any) -> tuple[str, str] | None:
        try:
            check(str(value))
        except UserError as error:
            return "error", str(error)
        return None

    return validate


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
