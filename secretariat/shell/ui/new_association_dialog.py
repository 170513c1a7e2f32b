"""Ask, on one page, for the little that a new association needs."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QButtonGroup, QCheckBox, QGridLayout, QLineEdit, QPushButton, QRadioButton, QWidget

from secretariat.application.initial_setup import CURRENCIES, InitialSetup, get_default_start_month
from secretariat.core import locale_formatting
from secretariat.core.cloud_folders import CloudDestination, find_cloud_destination
from secretariat.core.file_names import ASSOCIATION_SUFFIX, MEMBER_LIST_PATTERNS, safe_file_name
from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.money import get_currency
from secretariat.core.structs import Struct
from secretariat.features.association.rules import Territory
from secretariat.features.dues.ui.shared.brackets_editor import BracketsEditor
from secretariat.features.dues.ui.shared.family_discount_field import FamilyDiscountField
from secretariat.features.dues.ui.shared.rates_editor import ActivitiesEditor, RatesEditor
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.ui.shared.price_fields import PriceTaxField
from secretariat.shell.ui.cloud_backups import ask_online_backups
from secretariat.shell.ui.unsafe_database_location_banner import format_new_file_warning, get_default_database_folder
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import button, column, label, row, with_accessible_name, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.field_row import FieldMessage
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

_SIZE = QSize(880, 620)
_LABEL_HEIGHT = 32  # that of a field, so that a label stays beside the first line of its control


class NewAssociationRequest(Struct, frozen=True):
    """Hold the answers: the file to create, its content, the user's name, and the member list to import next."""

    file: Path
    setup: InitialSetup
    actor: str = ""
    member_list: Path | None = None
    cloud_offer: CloudDestination | None = None  # where it was proposed to keep the backups, if she answered
    accepts_cloud_offer: bool = False


class RequiredTextField(QWidget):
    """Edit a text that must not be blank, with ``missing`` as the error below it."""

    def __init__(self, text: str, missing: str) -> None:
        super().__init__()
        self.edit = QLineEdit(text)
        self.error = ""
        self._missing = missing
        self._message = FieldMessage()
        self.setLayout(column(self.edit, self._message, spacing=2))
        self.setFocusProxy(self.edit)
        self.edit.textEdited.connect(lambda _text: self._show_error(""))
        self._show_error("")

    def value(self) -> str:
        return " ".join(self.edit.text().split())

    def validate(self) -> bool:
        """Return whether the field is filled; otherwise show the error and focus it."""
        self._show_error("" if self.value() else self._missing)
        if self.error:
            self.edit.setFocus()
            scroll_into_view(self.edit)
        return not self.error

    def _show_error(self, text: str) -> None:
        self.error = text
        self._message.show_message("error", text)
        set_prop(self.edit, state="error" if text else "")


class MemberKindField(QWidget):
    """Choose who the members are, with one radio button for each kind."""

    value_changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.buttons = {kind: QRadioButton(_(kind.label)) for kind in MemberKind}
        group = QButtonGroup(self)
        for choice in self.buttons.values():
            group.addButton(choice)
        self.buttons[MemberKind.PERSONS].setChecked(True)
        group.buttonToggled.connect(self.value_changed)
        self.setLayout(row(*self.buttons.values(), None, spacing=20))
        self.setMinimumHeight(_LABEL_HEIGHT)

    def value(self) -> MemberKind:
        return next((kind for kind, choice in self.buttons.items() if choice.isChecked()), MemberKind.PERSONS)


class NewAssociationDialog(ModalDialog):
    """Show the creation page. Enter moves to the next field; ``request`` holds the answers once accepted."""

    help_page = "creer-association"

    def __init__(self, parent: QWidget | None, context: UiContext, member_list: Path | None = None) -> None:
        """Build the page. ``member_list`` is a file that the user has already chosen to import."""
        subtitle = _("Everything can be changed later in the settings.")
        if member_list is not None:
            subtitle = _("The members of “{name}” are imported next.", name=member_list.name)
        super().__init__(parent, _("New association"), subtitle, size=_SIZE)

        self.request: NewAssociationRequest | None = None
        self._context = context
        self._member_list = member_list
        self._chosen_file: Path | None = None
        self._is_month_chosen = False

        self.name = RequiredTextField("", _("Type the name of the association."))
        self.member_kind = MemberKindField()
        self.month = ComboField([(month, locale_formatting.format_month_number(month)) for month in range(1, 13)])
        self.rates = RatesEditor(has_discounts=False, min_rows=3)
        self.brackets = BracketsEditor()
        self.has_brackets = ComboField([(False, _("By category")), (True, _("By headcount"))])
        self.vat = PriceTaxField()
        with_accessible_name(self.has_brackets, _("Rates"), min_width=180)
        self._network_choices = wrap_layout(row(self.has_brackets, (self.vat, 1), margins=(0, 0, 0, 6)))
        self._rates_hint = label(_("Optional if your list gives the rates and the amounts."), "muted", wrap=True)
        self.activities = ActivitiesEditor()
        self.activities_link = button(_("Classes and supplements…"), "link", compact=True, on=self._show_activities)
        self._activities_box = wrap_layout(column(label(_("Activities"), "strong"), self.activities, spacing=4))
        self._activities_box.hide()
        self.family_discount = FamilyDiscountField()
        self.family_link = button(_("Family discount") + "…", "link", compact=True, on=self._show_family_discount)
        self._family_box = wrap_layout(column(label(_("Family discount"), "strong"), self.family_discount, spacing=4))
        self._family_box.hide()
        links = row(self.activities_link, self.family_link, None)
        self._club_prices = wrap_layout(column(self._activities_box, links, self._family_box, margins=(0, 6, 0, 0)))
        self.actor = RequiredTextField(context.settings.actor, _("Type your name."))
        self.more = button(_("More options"), "link", compact=True, on=self._show_options)
        self.options = self._build_options()
        self.body.addWidget(ScrollColumn(self._build_fields()), 1)

        import_text = _("Import my list…") if member_list is None else _("Import my list")
        self.import_button = self.add_form_buttons(import_text, icon="upload", on=self.import_list)
        self.start_button = self.add_button(_("Start without a list"), on=self.start_empty)

        self._connect_signals()
        self._set_tab_order()
        self._follow_territory()
        self._follow_member_kind()
        self._initial_input = self._get_input()
        self.name.setFocus()

    def _build_options(self) -> QWidget:
        self.caledonia_box = QCheckBox(_("Association of New Caledonia (amounts in CFP francs)"))
        self._location = label("", "muted", wrap=True)
        self._location_message = FieldMessage()
        self._location_message.show_message("", "")
        change = button(_("Choose another location…"), "link", compact=True, on=self.choose_location)
        options = wrap_layout(column(self.caledonia_box, row((self._location, 1), change), self._location_message))
        options.hide()
        return options

    def _build_fields(self) -> QWidget:
        grid = QGridLayout()
        grid.setHorizontalSpacing(20)
        grid.setVerticalSpacing(12)
        grid.setColumnStretch(1, 1)
        self.month.setMinimumWidth(180)
        prices = column(self._network_choices, self.rates, self.brackets, self._rates_hint, spacing=2)
        prices.addWidget(self._club_prices)

        lines = (
            (_("Name of the association"), self.name, self.name.edit),
            (_("Your members are"), self.member_kind, self.member_kind),
            (_("The year starts in"), wrap_layout(row(self.month, None)), self.month),
            (_("Rates"), wrap_layout(prices), self.rates),
            (_("Your name"), self.actor, self.actor.edit),
        )

        for index, (text, widget, control) in enumerate(lines):
            with_accessible_name(control, text)
            title = label(text, "field")
            title.setMinimumHeight(_LABEL_HEIGHT)
            grid.addWidget(title, index, 0, Qt.AlignmentFlag.AlignTop)
            grid.addWidget(widget, index, 1, Qt.AlignmentFlag.AlignTop)
        grid.addLayout(column(row(self.more, None), self.options, spacing=0), len(lines), 1)

        panel = Panel("surface", margins=(0, 4, 4, 0), spacing=0)
        panel.add(grid, None)
        return panel

    def _connect_signals(self) -> None:
        self.member_kind.value_changed.connect(self._follow_member_kind)
        self.month.activated.connect(self._on_month_chosen)
        self.rates.finished.connect(self.actor.edit.setFocus)
        self.activities.finished.connect(self.actor.edit.setFocus)
        self.has_brackets.currentIndexChanged.connect(self._show_prices)
        self.vat.currentIndexChanged.connect(self._show_prices)
        self.brackets.changed.connect(self._set_tab_order)
        self.caledonia_box.toggled.connect(self._follow_territory)
        self.name.edit.textChanged.connect(self._show_location)

    def _set_tab_order(self) -> None:
        stops: list[QWidget] = [self.name.edit, *self.member_kind.buttons.values(), self.month]
        stops += [self.has_brackets, self.vat, *self.brackets.list_tab_stops()]
        for line in self.rates.lines:
            stops += [line.name, line.amount, line.payer]
        stops += [self.rates.add_button, *self.activities.list_tab_stops(), self.activities_link]
        stops += [self.family_link, *self.family_discount.list_tab_stops(), self.actor.edit]
        stops += [self.import_button, self.start_button, self.form_footer.close_button, self.more, self.caledonia_box]
        set_tab_order(self, stops)

    def import_list(self) -> None:
        """Check the answers, ask for the member list unless it is known, and accept. Cancelling keeps the page."""
        if not self._validate():
            return
        kinds = [(_("Lists of members"), MEMBER_LIST_PATTERNS)]
        member_list = self._member_list or self._context.ask_open(self, _("Import my list"), kinds)
        if member_list is not None:
            self._finish(member_list)

    def start_empty(self) -> None:
        """Check the answers and accept, without a member list."""
        if self._validate():
            self._finish(None)

    def file(self) -> Path:
        """Return the file that the user chose, or else an unused one named after the association."""
        if self._chosen_file is not None:
            return self._chosen_file
        stem = safe_file_name(self.name.value() or "association").lower().replace(" ", "-")
        folder = get_default_database_folder()

        counter = 1
        file = folder / f"{stem}{ASSOCIATION_SUFFIX}"
        while file.exists():
            counter += 1
            file = folder / f"{stem}-{counter}{ASSOCIATION_SUFFIX}"
        return file

    def choose_location(self) -> None:
        """Ask where to create the file. An existing file is refused, and a risky folder is warned about."""
        kinds = [(_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}")]
        file = self._context.ask_save(self, _("File of the association"), self.file().name, kinds)
        if file is None:
            return
        if file.exists():
            self._location_message.show_message("error", _("This file exists already: choose another name."))
            return

        self._chosen_file = file
        self._location_message.show_message("warning", format_new_file_warning(file))
        self._show_location()

    def reject(self) -> None:
        """Close the page, asking for confirmation if anything was typed."""
        if self._get_input() == self._initial_input or self._confirm_leaving():
            super().reject()

    def _confirm_leaving(self) -> bool:
        title = _("Leave without creating the association?")
        return self._context.ask(self, title, _("Your changes will be lost."), verb=_("Leave"), safe=_("Back"))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Press the focused button on Enter, or else move to the next field."""
        if is_submit_key(event) or event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)
        elif event.isAutoRepeat():
            return
        elif isinstance(focused := self.focusWidget(), QPushButton):
            focused.click()
        elif focused is self.actor.edit:
            self.import_button.setFocus(Qt.FocusReason.TabFocusReason)
        else:
            self.focusNextChild()

    def _validate(self) -> bool:
        # From the bottom up, so that the first error keeps the focus.
        prices = self.brackets if self.has_brackets.value() else self.rates
        answers = [field.validate() for field in (self.actor, self.family_discount, self.activities, prices, self.name)]
        return all(answers)

    def _finish(self, member_list: Path | None) -> None:
        rates = () if self.has_brackets.value() else self.rates.rates()
        brackets = self.brackets.brackets() if self.has_brackets.value() else ()
        setup = InitialSetup.from_answers(
            self.name.value(), self.member_kind.value(), self.month.value(), self._get_territory(), rates
        )
        setup = replace(
            setup,
            brackets=brackets,
            taxation=self._get_taxation(),
            family_discount=self.family_discount.value(),
            activities=self.activities.activities(),
        )
        self.request = NewAssociationRequest(self.file(), setup, self.actor.value(), member_list)
        self.accept()

    def _get_input(self) -> tuple[object, ...]:
        prices = (
            self.rates.rates(),
            self.brackets.brackets(),
            self.activities.activities(),
            self.family_discount.value(),
        )
        return self.name.value(), prices, self.actor.value()

    def _get_taxation(self) -> Taxation | None:
        return self.vat.value() if self.member_kind.value().has_organisations else None

    def _get_territory(self) -> Territory:
        return Territory.CALEDONIE if self.caledonia_box.isChecked() else Territory.METROPOLE

    def _follow_territory(self) -> None:
        territory = self._get_territory()
        currency = get_currency(CURRENCIES[territory])
        self.rates.set_currency(currency)
        self.brackets.set_currency(currency)
        self.activities.set_currency(currency)
        self.family_discount.set_currency(currency)
        self.vat.set_currency(currency)

    def _follow_member_kind(self) -> None:
        kind = self.member_kind.value()
        self.rates.set_households_offered(kind.has_persons)
        self._rates_hint.setVisible(kind is MemberKind.PERSONS)
        if not self._is_month_chosen:
            self.month.set_value(get_default_start_month(kind))

        self._club_prices.setVisible(kind.has_persons)
        if not kind.has_persons:
            self.activities.set_activities(())
            self.family_discount.set_value(None)

        self._network_choices.setVisible(kind.has_organisations)
        if not kind.has_organisations:
            self.has_brackets.set_value(False)
        elif kind is MemberKind.ORGANISATIONS and not self.rates.rates():
            self.has_brackets.set_value(True)
        self._show_prices()

    def _show_prices(self) -> None:
        self.brackets.setVisible(self.has_brackets.value())
        self.rates.setVisible(not self.has_brackets.value())
        for editor in (self.rates, self.brackets, self.activities):
            editor.set_taxation(self._get_taxation())

    def _show_activities(self) -> None:
        self._activities_box.show()
        self.activities.setFocus()
        scroll_into_view(self.activities)
        self.activities_link.hide()

    def _show_family_discount(self) -> None:
        self._family_box.show()
        self.family_discount.setFocus()
        scroll_into_view(self.family_discount)
        self.family_link.hide()

    def _on_month_chosen(self) -> None:
        self._is_month_chosen = True

    def _show_options(self) -> None:
        self.options.show()
        self.caledonia_box.setFocus()
        self.more.hide()
        self._show_location()

    def _show_location(self) -> None:
        if not self.options.isHidden():
            self._location.setText(_("Saved in the folder “{name}”", name=self.file().parent.name))
            self._location.setToolTip(str(self.file()))


def ask_new_association(
    parent: QWidget | None, context: UiContext, member_list: Path | None = None
) -> NewAssociationRequest | None:
    """Show the creation page, ask about online backups, and return the answers; None if the user gives up."""
    dialog = NewAssociationDialog(parent, context, member_list)
    try:
        dialog.exec()
        request = dialog.request
    finally:
        dialog.deleteLater()

    if request is None or (offer := find_cloud_destination()) is None:
        return request
    accepts = ask_online_backups(context, parent, offer.name, is_protected=False)
    return request if accepts is None else replace(request, cloud_offer=offer, accepts_cloud_offer=accepts)
