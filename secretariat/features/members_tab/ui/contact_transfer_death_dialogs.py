"""Provide dialogs for a contact's change of employer or death, and for making a member a contact."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.identifier_validation import check_email
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.merge_consequences import build_wrapped_label
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import BecomeContact, ChangeFirm, RecordDeath
from secretariat.features.merge.rows import ContactAffiliation, DepartureImpact
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    LayoutItem,
    ThemedIcon,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.validated_form_grid import FormWidget

_STAYS = "stays"
_FOLLOWS = "follows"
_MAX_NAME_LENGTH = 18


class ContactHandoverCard(CardPanel):
    """Let the user choose a successor, and the registrations and clubs that follow a departing contact.

    ``value()`` returns these choices as command fields. They survive a reload.
    """

    def __init__(self, *, is_death: bool = False) -> None:
        super().__init__(margins=(16, 2, 12, 2), spacing=0)
        self._is_death = is_death
        self.line_count = 0
        self.departure: DepartureImpact | None = None
        self.successor: ComboField | None = None
        self.registrations: dict[int, SegmentedControl] = {}
        self.clubs: dict[int, SegmentedControl] = {}
        self._chosen: dict[tuple[str, int], Any] = {}

    def value(self) -> dict[str, Any]:
        """Return the chosen successor, and the registrations and clubs that follow the contact."""

        def following_ids(choices: dict[int, SegmentedControl]) -> frozenset[int]:
            return frozenset(id_ for id_, segment in choices.items() if segment.current() == _FOLLOWS)

        successor_id = (self.successor.value() or None) if self.successor else None
        registrations = following_ids(self.registrations)
        clubs = following_ids(self.clubs)
        return {"successor_id": successor_id, "registrations": registrations, "clubs": clubs}

    def set_departure(self, departure: DepartureImpact) -> None:
        """Show one line per role or registration of the departing contact."""
        if departure == self.departure:
            return
        self.departure = departure
        self.successor = None
        self.registrations = {}
        self.clubs = {}
        self.setFocusProxy(None)  # type: ignore[arg-type]
        clear_layout(self.content)
        for index, widget in enumerate(
            [*self._iter_line_widgets(departure)] or [_build_line("check", _("Nothing else to decide"), None)]
        ):
            self.add(*([divider_line()] if index else []), widget)
            self.line_count = index + 1
        show_added_widgets(self.content)
        choices = (segment.findChildren(QWidget)[0] for segment in (*self.registrations.values(), *self.clubs.values()))
        self.setFocusProxy(self.successor or next(choices, None))  # type: ignore[arg-type]

    def _iter_line_widgets(self, departure: DepartureImpact) -> Iterator[QWidget]:
        if departure.is_representative and not departure.has_firm_left:
            yield self._build_successor_line(departure)
        name = departure.former_firm.name
        stays = _("Stays with {name}", name=name) if len(name) <= _MAX_NAME_LENGTH else _("Stays there")
        for item in departure.registrations:
            yield self._build_choice_line("calendar", item, stays, self.registrations)
        for item in departure.clubs:
            yield self._build_choice_line("people", item, pgettext("firm", "Ends"), self.clubs)
        for item in departure.seats:
            undecided = () if self._is_death else (label(_("to be decided"), "small"),)
            yield _build_line("alert", item.title, build_wrapped_label(item.detail, "small"), *undecided)
        for item in departure.others:
            yield _build_line("building", item.title, build_wrapped_label(item.detail, "small"))

    def _build_successor_line(self, departure: DepartureImpact) -> QWidget:
        title = _("Representative of {name}", name=departure.former_firm.name)
        options = [*((colleague.id, colleague.name) for colleague in departure.colleagues), (0, _("Seat to fill"))]
        field = with_accessible_name(ComboField(options), title, width=220)
        hint = build_wrapped_label("", "small")
        proposed = next((colleague.id for colleague in departure.colleagues if colleague.is_alternate), 0)
        chosen = self._chosen.get((title, 0), proposed)
        field.set_value(chosen if chosen in dict(options) else proposed)

        def update_hint() -> None:
            name = field.currentText()
            if not field.value():
                hint.setText(_("No replacement is named. A task will remind you"))
            elif departure.is_convened:
                hint.setText(_("{name} will vote instead. A task will remind you to send the convocation", name=name))
            else:
                hint.setText(_("{name} receives the convocations and votes", name=name))

        field.currentIndexChanged.connect(lambda _index: update_hint())
        field.activated.connect(lambda _index: self._chosen.update({(title, 0): field.value()}))
        update_hint()
        self.successor = field
        return _build_line("usercheck", join_details(title, departure.assembly), hint, field)

    def _build_choice_line(
        self, icon: str, item: ContactAffiliation, stays: str, segments: dict[int, SegmentedControl]
    ) -> QWidget:
        if not item.is_open:
            return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"))
        choice = segments[item.id] = SegmentedControl(
            ((_STAYS, stays), (_FOLLOWS, pgettext("firm", "Follows"))), name=item.title
        )
        choice.choose(self._chosen.get((icon, item.id), _FOLLOWS if item.follows else _STAYS))
        choice.chosen.connect(lambda key: self._chosen.update({(icon, item.id): key}))
        return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"), choice)


def _build_line(icon: str, title: str, detail: QWidget | None, *trailing: QWidget) -> QWidget:
    labels = column(build_wrapped_label(title, "medium"), *filter(None, [detail]), spacing=0)
    sign = ThemedIcon(icon, "warn" if icon == "alert" else "text2")
    return wrap_layout(row(sign, (labels, 1), *trailing, spacing=12, margins=(0, 7, 0, 7)))


_HANDOVER_KEY = "settled"
_LINE_HEIGHT = 52  # pixels per handover line


@needs(Permission.SECRETARIAT)
def open_employer_change_dialog(
    page: BaseMembersPage,
    contact_id: int,
    initial_values: Mapping[str, Any] | None = None,
    then: Callable[[], Any] | None = None,
) -> None:
    """Open the dialog that moves a contact to another organisation, prefilled with ``initial_values``."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_departure(contact_id),
        owner=page,
        on_done=lambda departure: _show_employer_change_dialog(page, departure, initial_values or {}, then),
    )


def _show_employer_change_dialog(
    page: BaseMembersPage, departure: DepartureImpact, initial_values: Mapping[str, Any], then: Callable[[], Any] | None
) -> None:
    form = FormWidget()
    handover = ContactHandoverCard()
    former_employer = departure.former_firm
    former_card = Panel("soft", margins=(14, 8, 14, 8))
    labels = column(
        label(pgettext("firm", "Leaves"), "small"),
        ElidedLabel(former_employer.name, "strong"),
        ElidedLabel(former_employer.detail, "small"),
        spacing=0,
    )
    former_card.add(
        row(Avatar(former_employer.name, 36, square=True), (column(None, labels, None, spacing=0), 1), spacing=12)
    )
    _add_new_employer_fields(
        page, form, pgettext("firm", "Joins"), (former_card, 1), ThemedIcon("right"), excluded_id=former_employer.id
    )
    form.add(_HANDOVER_KEY, _("To decide for {name}", name=former_employer.name), handover)
    handover.set_departure(departure)

    def build_command(values: dict[str, Any]) -> ChangeFirm:
        handover_values = values.pop(_HANDOVER_KEY)
        latest = handover.departure or departure
        return ChangeFirm(contact_id=departure.contact_id, version=latest.version, **values, **handover_values)

    dialog = FormDialog(
        page,
        form,
        title=_("{name} changes employer", name=departure.name),
        verb=_("Change employer"),
        subtitle=_("Past attendance still counts for {name}.", name=former_employer.name),
        size=_compute_dialog_size(880, 364, handover),
        make=build_command,
        send=page.app.merge.change_firm,
        then=then,
        draft_name=f"firm:{departure.contact_id}",
    )
    values = {"since": page.setting.today, **initial_values}
    _start_dialog(
        page,
        dialog,
        handover,
        values,
        partial(page.app.merge.preview_departure, departure.contact_id),
        "since",
        "organisation_id",
    )
    if form.value("organisation_id"):
        form.validate("organisation_id")


@needs(Permission.SECRETARIAT)
def open_death_dialog(page: BaseMembersPage, contact_id: int, then: Callable[[], Any] | None = None) -> None:
    """Open the dialog that records the death of a contact and hands over the contact's roles."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_death(contact_id),
        owner=page,
        on_done=lambda departure: _show_death_dialog(page, departure, then),
    )


def _show_death_dialog(page: BaseMembersPage, departure: DepartureImpact, then: Callable[[], Any] | None) -> None:
    form = FormWidget()
    handover = ContactHandoverCard(is_death=True)
    form.add(
        "died_on", _("Date of death"), DateEdit(DateTense.PAST, today=lambda: page.setting.today), 4, required=True
    )
    form.add(_HANDOVER_KEY, _("To decide for {name}", name=departure.former_firm.name), handover)
    handover.set_departure(departure)

    def build_command(values: dict[str, Any]) -> RecordDeath:
        return RecordDeath(
            contact_id=departure.contact_id,
            version=(handover.departure or departure).version,
            died_on=values["died_on"],
            successor_id=values[_HANDOVER_KEY]["successor_id"],
        )

    dialog = FormDialog(
        page,
        form,
        title=_("Death of {person}", person=departure.name),
        verb=_("Record the death"),
        subtitle=_("The history is kept. The membership of {name} does not change.", name=departure.former_firm.name),
        size=_compute_dialog_size(780, 270, handover),
        make=build_command,
        send=page.app.merge.record_death,
        then=then,
        draft_name=f"death:{departure.contact_id}",
    )
    values = {"died_on": page.setting.today}
    _start_dialog(
        page, dialog, handover, values, partial(page.app.merge.preview_death, departure.contact_id), "died_on"
    )


def _compute_dialog_size(width: int, base_height: int, handover: ContactHandoverCard) -> QSize:
    """Return a dialog size that is tall enough for all handover lines."""
    return QSize(width, theme.current().px(base_height + _LINE_HEIGHT * handover.line_count))


def _start_dialog(
    page: BaseMembersPage,
    dialog: FormDialog,
    handover: ContactHandoverCard,
    values: dict[str, Any],
    load_departure: Callable[..., DepartureImpact],
    *keys: str,
) -> None:
    """Open the dialog and reload its handover lines whenever one of the fields in ``keys`` changes.

    ``load_departure`` receives the values of those fields.
    """
    for index, part in enumerate((ThemedIcon("undo"), label(_("Can be undone"), "small"))):
        dialog.footer.insertWidget(index, part)
    live = LiveQuery(dialog, page.context)

    def reload_handover(key: str) -> None:
        if key in keys:
            typed = [dialog.form.value(field_key) for field_key in keys]
            live.set_query(lambda _app: load_departure(*typed), handover.set_departure, on_refused=_ignore_error)

    dialog.form.changed.connect(reload_handover)
    dialog.begin(values)
    reload_handover(keys[0])


def open_become_contact_dialog(
    page: BaseMembersPage, person: MemberRow, organisation_id: int | None = None
) -> FormDialog:
    """Open the dialog that makes an existing person a contact of an organisation."""
    form = FormWidget()
    _add_new_employer_fields(page, form, _("Organisation"))
    if not person.has_left:
        form.add_checkbox("resigns", _("Membership period"), text=_("The personal membership ends on that day"))
    dialog = FormDialog(
        page,
        form,
        title=_("{name} becomes a contact", name=person.name),
        verb=_("Add the contact"),
        subtitle=_("The record and its history are kept."),
        size=QSize(720, 430),
        make=lambda values: BecomeContact(person_id=person.id, **values),
        send=page.app.merge.become_contact,
        draft_name=f"becoming:{person.id}",
    )
    dialog.begin({"since": page.setting.today, "organisation_id": organisation_id})
    return dialog


def _add_new_employer_fields(
    page: BaseMembersPage, form: FormWidget, title: str, *before: LayoutItem, excluded_id: int = 0
) -> None:
    """Add the fields for the new organisation, start date, function and e-mail.

    The ``before`` items are placed to the left of the organisation's card.
    """
    firms = {row.id: row for row in page.model.rows if row.kind is PartyKind.ORGANISATION and row.id != excluded_id}

    def describe_firm(id_: int) -> tuple[str, str]:
        return "ok", join_details(_("No. {number}", number=firms[id_].number), firms[id_].city)

    unknown = N_("No record has this name. Choose an organisation from the list, or add it as a prospect first.")
    field = NamePicker(map(describe_member, firms.values()), unknown=unknown)
    card = Panel("soft", margins=(14, 6, 14, 6))
    avatar = Avatar("?", 36, square=True)
    form.add_widget(wrap_layout(row(*before, (card, 1))))
    form_field = form.add(
        "organisation_id",
        title,
        field,
        check=describe_firm,
        help=_("Type the beginning of its name"),
        missing=_("Choose the organisation."),
    )
    card.add(row(avatar, (form_field, 1), spacing=12))

    def show(id_: int | None) -> None:
        avatar.set_name(firms[id_].name if id_ else "?")
        form_field.set_state(*(describe_firm(id_) if id_ else ("", "")))

    field.textChanged.connect(lambda: show(field.known_value()))
    form.add("since", _("From"), DateEdit(DateTense.EITHER, today=lambda: page.setting.today), 3, required=True)
    form.add_text("function", _("Position"), span=4)
    form.add("email", _("New e-mail"), FormattedCodeEdit(check_email), 5)


def _ignore_error(_error: UserError) -> None:
    """Ignore the error of a contact that no longer exists: saving will report it."""
