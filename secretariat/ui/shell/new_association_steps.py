"""Provide the three forms of the new association wizard."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from secretariat.application.initial_setup import CURRENCIES
from secretariat.core import locale_formatting
from secretariat.core.errors import UserError
from secretariat.core.file_names import safe_file_name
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
from secretariat.ui.shell.unsafe_database_location_banner import (
    SUFFIX,
    format_new_file_warning,
    get_default_database_folder,
)
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.tag_and_town_fields import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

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
        file = folder / f"{stem}{SUFFIX}"
        while file.exists():
            counter += 1
            file = folder / f"{stem}-{counter}{SUFFIX}"
        self.path.setText(str(file))
        self.validate("file")

    def file(self) -> Path:
        """Return the chosen path, with the extension and a name that is valid on every system."""
        file = self._get_typed_path()
        return file.with_name(safe_file_name(file.name)) if file.name else file

    def _get_typed_path(self) -> Path:
        text = self.path.text().strip()
        return Path(text if text.endswith(SUFFIX) else text + SUFFIX)

    def _browse(self) -> None:
        chosen = self._context.ask_save(
            self, _("File of the association"), self.file().name, [(_("Secrétariat files"), f"*{SUFFIX}")]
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
