"""Provide the member editor panel, with live hints and duplicate warnings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.application import Application
from secretariat.core.countries import parse_country_code
from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice
from secretariat.core.postcode_lookup import departement_label
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rows import SimilarRow
from secretariat.features.members.rules.field_definitions import (
    CONTACT_DETAIL,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import PartyKind, State, find_departement_or_province
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.editor_data import MemberEditorData, format_dues_hint
from secretariat.features.members_tab.ui.editor_form import MemberForm
from secretariat.features.members_tab.ui.form_value_conversion import (
    build_add_member_command,
    build_edit_member_command,
    build_member_form_values,
    build_new_member_values,
    build_quoted_member,
)
from secretariat.features.members_tab.ui.note_task_preview import NoteTaskPreview
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.form_panel import FormPanel

_MAIN_ADDRESS_PREFIX = ""
_DUPLICATE_DEBOUNCE_MS = 350
_MIN_DUPLICATE_NAME_LENGTH = 3


def _show_hint(field: FieldRow, hint: tuple[str, str] | None) -> None:
    """Show a (state, text) hint under a field, or clear its message."""
    state, text = hint or ("", "")
    field.set_state(state, text)


class MemberEditor(FormPanel):
    """Edit a new or existing member and emit an ``AddMember`` or ``EditMember`` command on save.

    ``duplicate_requested`` emits the id of a similar record to open, ``merge_requested`` the id of a similar record to
    merge with the edited one.
    """

    duplicate_requested = Signal(int)
    merge_requested = Signal(int)

    def __init__(
        self,
        context: UiContext,
        data: MemberEditorData,
        names: Sequence[NameChoice[int]],
        *,
        members: Sequence[MemberRow] = (),
        extras: Mapping[str, QWidget] | None = None,
        parent: QWidget | None = None,
    ) -> None:
        self.data = data
        self.member_form = MemberForm(data, names, context.features, members=members, extras=extras)
        super().__init__(
            self.member_form,
            self._build_member_command,
            title=self._title(),
            verb=_("Create the member") if data.is_new else _("Save"),
            drafts=context.drafts,
            draft_name=data.draft_name,
            parent=parent,
        )
        self._context = context
        self._duplicate: SimilarRow | None = None
        self._duplicate_timer = make_debounce_timer(self, _DUPLICATE_DEBOUNCE_MS, self._find_duplicates)

        self._set_up_departement_hint(_MAIN_ADDRESS_PREFIX)
        self._set_up_departement_hint("postal_")
        self._set_up_departement_hint("billing_")
        if data.kind is PartyKind.ORGANISATION:
            self._set_up_dues_hint()

        self._name_field = self.form.fields[self._name_key]
        self._duplicate_button = button(
            _("Open") if data.is_new else _("Compare"), "link", compact=True, on=self._on_duplicate_clicked
        )
        self._duplicate_button.hide()
        self._name_field.add_action(self._duplicate_button)
        self.member_form.set_check(self._name_key, self._compute_duplicate_warning)

        self.note_tasks = NoteTaskPreview(
            self.form, lambda: self.data.detail.notes if self.data.detail else "", self._typed_name, data.setting.today
        )
        self.form.changed.connect(self._on_field_edited)

    def start(self, name: str = "", typed: Mapping[str, Any] | None = None) -> None:
        """Fill the form with the member's values, or with the defaults of a new member.

        ``typed`` is input to carry over, for example after switching between person and organisation.
        """
        if self.data.detail is None:
            values = build_new_member_values(self.data, name)
        else:
            values = build_member_form_values(self.data)
        self.begin(values, subtitle=self._subtitle())
        if typed:
            self.form.restore_draft(typed)

        self.member_form.show_relevant_fields()
        self._update_departement_hint(_MAIN_ADDRESS_PREFIX)
        self._update_dues_hint()
        self._update_titles()
        self.note_tasks.refresh()

        if (enrolment := self.member_form.enrolment) is not None:
            self.add_summary(enrolment.total)
            enrolment.start(self._context, self._build_quoted_member)

    # A new member's enrolment

    def _build_quoted_member(self, year: int) -> AddMember:
        assert self.member_form.enrolment is not None
        return build_quoted_member(self.data, self.form.values(), year, self.member_form.enrolment.choices.read_edit())

    # Titles

    def _update_titles(self) -> None:
        """Label a new record as a prospect or a member, according to the chosen state."""
        if not self.data.is_new:
            return

        if self.form.value("state") == State.PROSPECT:
            self.title.setText(_("New prospect"))
            self.subtitle.setText(_("A prospect gets no dues request and no convocation"))
            self.record.setText(_("Create the prospect"))
        else:
            self.title.setText(self._title())
            self.subtitle.setText(self._subtitle())
            self.record.setText(_("Create the member"))

    def _title(self) -> str:
        return _("New member") if self.data.detail is None else self.data.detail.name

    def _subtitle(self) -> str:
        detail = self.data.detail
        if detail is None:
            return _("Number {number} will be given when it is saved.", number=self.data.next_number)
        return _("No. {number}", number=detail.membership.number) if detail.membership is not None else ""

    @property
    def _name_key(self) -> str:
        return "name" if self.data.kind is PartyKind.ORGANISATION else "last_name"

    # Live hints

    def _set_up_departement_hint(self, prefix: str) -> None:
        fields = self.form.fields
        if f"{prefix}postcode" not in fields or not self.data.setting.member_kind.has_organisations:
            return
        for name in ("postcode", "city"):
            control = fields[f"{prefix}{name}"].control
            assert isinstance(control, QLineEdit)
            control.textEdited.connect(lambda _text: self._update_departement_hint(prefix))
        self.member_form.set_check(f"{prefix}city", lambda _value: self._compute_departement_hint(prefix))

    def _compute_departement_hint(self, prefix: str) -> tuple[str, str] | None:
        postcode = str(self.form.value(f"{prefix}postcode"))
        city = str(self.form.value(f"{prefix}city"))
        code = find_departement_or_province(
            postcode, city, parse_country_code(str(self.form.value(f"{prefix}country") or ""))
        )
        return ("ok", departement_label(code)) if code else None

    def _update_departement_hint(self, prefix: str) -> None:
        field = self.form.fields[f"{prefix}city"]
        self.form.validate(f"{prefix}city")
        if not field.state:
            _show_hint(field, self._compute_departement_hint(prefix))

    def _set_up_dues_hint(self) -> None:
        self.member_form.set_check(self.data.measure.value, lambda _value: self._compute_dues_hint())
        if self.member_form.enrolment is not None:
            self.member_form.enrolment.rate.activated.connect(lambda _index: self._update_dues_hint())

    def _compute_dues_hint(self) -> tuple[str, str] | None:
        category_id = self.form.value("category_id") if self.data.is_new else self.data.category_id
        measure = self.data.measure
        hint = format_dues_hint(self.data, category_id, self.form.value(measure), self.form.value(measure.date_key))
        return ("ok", hint) if hint else None

    def _update_dues_hint(self) -> None:
        field = self.form.fields.get(self.data.measure)
        if field is not None and field.state != "error":
            _show_hint(field, self._compute_dues_hint())

    def _on_field_edited(self, key: str) -> None:
        if key == "state":
            self._update_titles()
        if key in ("notes", self._name_key, "first_name"):
            self.note_tasks.refresh()
        if key in tuple(SizeMeasure):
            self._update_size_date(SizeMeasure(key))
        if key in (self.data.measure, self.data.measure.date_key):
            self._update_dues_hint()
        if key in (self._name_key, "first_name", *list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION)):
            self._duplicate_timer.start()

    def _update_size_date(self, measure: SizeMeasure) -> None:
        """Propose a date for an edited headcount or turnover, unless the user has typed one."""
        date_edit = self.form.fields[measure.date_key].control
        detail = self.data.detail
        stored = detail.get_latest_size(measure) if detail is not None else None
        stored_on = stored.counted_on if stored is not None else None
        if isinstance(date_edit, DateEdit) and detail is not None and date_edit.value() == stored_on:
            setting = self.data.setting
            date_edit.set_value(max(setting.recounted_on or setting.today, stored_on or date.min))

    # Duplicate detection

    def _typed_name(self) -> str:
        form = self.form
        if self.data.kind is PartyKind.PERSON:
            return f"{form.value('first_name')} {form.value('last_name')}".strip()
        return str(form.value("name"))

    def _find_duplicates(self) -> None:
        if self._context.app is None:  # the association was closed during the pause in typing
            return

        app = self._app
        form = self.form
        name = self._typed_name()
        siret = str(form.value("siret")) if "siret" in form.fields else ""
        postcode = str(form.value("postcode"))
        email = str(form.value("email"))
        except_id = self.data.detail.id if self.data.detail is not None else None

        if len(name) < _MIN_DUPLICATE_NAME_LENGTH and not siret:
            self._show_duplicates(())
            return
        act(
            self._context,
            lambda _progress: app.members.find_similar(name, postcode, siret, email, except_id),
            on_done=self._show_duplicates,
            owner=self,
        )

    def _show_duplicates(self, duplicates: tuple[SimilarRow, ...]) -> None:
        self._duplicate = duplicates[0] if duplicates else None
        self._duplicate_button.setVisible(self._duplicate is not None)
        if self._name_field.state != "error":
            _show_hint(self._name_field, self._compute_duplicate_warning(""))

    def _compute_duplicate_warning(self, _value: object) -> tuple[str, str] | None:
        if self._duplicate is None:
            return None
        return "warning", _(
            "A similar record exists: {name}, no. {number}.", name=self._duplicate.name, number=self._duplicate.number
        )

    def _on_duplicate_clicked(self) -> None:
        if self._duplicate is None:
            return
        if self.data.is_new:
            self.duplicate_requested.emit(self._duplicate.party_id)
        else:
            self.merge_requested.emit(self._duplicate.party_id)

    # Saving

    @property
    def _app(self) -> Application:
        return self._context.opened

    def _build_member_command(self, values: dict[str, Any]) -> object:
        if self.data.is_new:
            return build_add_member_command(self.data, values)
        return build_edit_member_command(self.data, values)
