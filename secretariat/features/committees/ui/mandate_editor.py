"""Provide the form for editing a mandate."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.commands import SaveMandate
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow, MandateRow
from secretariat.features.committees.rules import (
    JOINABLE_KINDS,
    ORIGIN_LABELS,
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    format_mandate_title,
)
from secretariat.features.committees.ui.shared.board_fields import build_signature_field
from secretariat.features.committees.ui.shared.person_choices import (
    announce_new_person,
    build_person_picker,
    describe_person,
)
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.name_picker import Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit


def _format_predecessor(mandate: MandateRow) -> str:
    if mandate.starts_on == SINCE_ALWAYS:
        return f"{mandate.person} ({mandate.committee})"
    since = format_short_date(mandate.starts_on)
    return _("{name} ({body}, since {date})", name=mandate.person, body=mandate.committee, date=since)


def _find_holder_choice(people: Sequence[CommitteePersonChoice], mandate: MandateRow) -> CommitteePersonChoice:
    """Return the choice for a mandate's holder and organisation, or build one if the list lacks it."""
    for choice in people:
        if choice.person_id == mandate.person_id and choice.organisation_id == mandate.organisation_id:
            return choice

    return CommitteePersonChoice(
        person_id=mandate.person_id,
        name=mandate.person,
        organisation="",
        search_key="",
        organisation_id=mandate.organisation_id,
    )


class MandateEditor(FormPanel):
    """Edit a mandate and produce a ``SaveMandate`` command for the parent view to run."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._mandate: MandateRow | None = None
        self._today = read_system_date()
        self._kinds: dict[int, CommitteeKind] = {}

        self.person = build_person_picker(outsiders=Outsiders.ADDED)
        self.committee = ComboField([(None, "")])
        self.function = ComboField([(function, _(function.label)) for function in MandateFunction])
        form = FormWidget()
        form.add("committee_id", _("Member of"), self.committee)
        form.add("person", _("Person"), self.person, required=True, check=announce_new_person)
        form.add("function", pgettext("mandate", "Position"), self.function, 6)
        form.add_text("title", _("Printed title"), span=6, help=_("For example “Co-president”"))

        signature = form.add(
            "signature",
            _("Authority under the statutes"),
            build_signature_field(),
            help=_("Printed on the list for the prefecture. It does not change who signs your letters."),
        )

        self._start = DateEdit(DateTense.EITHER, today=lambda: self._today)
        form.add("starts_on", _("Since"), self._start, 6, required=True)
        planned_end = DateEdit(DateTense.COMING, today=lambda: self._today)
        form.add("planned_end_on", _("Planned end"), planned_end, 6, help=_("Default: the usual term"))
        self._end = DateEdit(DateTense.EITHER, today=lambda: self._today)
        form.add("ended_on", _("Ended on"), self._end, 6)
        self._end_reason = QLineEdit()
        form.add("end_reason", _("Reason for ending"), self._end_reason, 6, help=_("Resignation, relocation…"))

        # These fields concern the board and the bureau; see ``_on_committee_changed``.
        self.replaces = ComboField([(None, "—")])
        self._governing_fields = (
            signature,
            form.add("origin", _("Origin"), EnumField(MandateOrigin, ORIGIN_LABELS), 6),
            form.add("lot", _("Renewal group"), CountEdit(), 6),
            form.add("replaces_id", _("Takes over the seat of"), self.replaces),
        )

        super().__init__(
            form, self._build_command, title=_("New mandate"), verb=_("Save"), drafts=drafts, parent=parent
        )
        self.committee.currentIndexChanged.connect(lambda _index: self._on_committee_changed())

    def open_mandate(
        self,
        committees: Sequence[CommitteeRow],
        people: Sequence[CommitteePersonChoice],
        *,
        mandates: Sequence[MandateRow] = (),
        mandate: MandateRow | None,
        committee_id: int | None,
        today: date,
    ) -> None:
        """Open the form for a mandate or, if ``mandate`` is None, for a new one in the committee ``committee_id``."""
        self._mandate = mandate
        self._today = today
        self._kinds = {committee.id: committee.kind for committee in committees}

        self.committee.set_options([(committee.id, committee.name) for committee in committees])
        self.person.set_choices(map(describe_person, people))
        latest_first = sorted(mandates, key=lambda other: (other.starts_on, other.id), reverse=True)
        others = [other for other in latest_first if mandate is None or other.id != mandate.id]

        if mandate is None:
            values = self._build_new_values(committee_id or (committees[0].id if committees else None))
        else:
            holder = _find_holder_choice(people, mandate)
            values = {key: getattr(mandate, key) for key in self.form.fields}
            values |= {"title": mandate.given_title, "person": holder}
            if mandate.starts_on == SINCE_ALWAYS:
                values["starts_on"] = None
            self.person.add_choice(describe_person(holder))

        # As a value, the date would be saved, and would stay when the death or exclusion is corrected.
        departure = mandate.ending_departure if mandate else None
        self._end.setPlaceholderText(format_short_date(departure.on) if departure else _("dd/mm/yyyy"))
        self._end_reason.setPlaceholderText(departure.reason if departure else "")

        self.replaces.set_options([(None, "—"), *((other.id, _format_predecessor(other)) for other in others)])
        draft_name = f"mandate:{mandate.id}" if mandate else "mandate:new"
        self.begin(values, title=_("Edit the mandate") if mandate else _("New mandate"), draft_name=draft_name)
        self._on_committee_changed()

    def _build_new_values(self, committee_id: int | None) -> dict[str, Any]:
        """Build the values of a new seat in a commission or a club, which starts today."""
        values: dict[str, Any] = dict.fromkeys(self.form.fields)
        values |= {"committee_id": committee_id, "function": MandateFunction.MEMBER, "origin": MandateOrigin.ELECTED}
        return values | {"starts_on": self._today}

    @property
    def _allows_empty_start(self) -> bool:
        """Return whether an empty start means since always, as for the first mandates of a board."""
        return self._mandate is not None and self._mandate.starts_on == SINCE_ALWAYS

    @property
    def _kind(self) -> CommitteeKind:
        return self._kinds.get(self.committee.value(), CommitteeKind.BOARD)

    def _on_committee_changed(self) -> None:
        """Adapt the function titles, and hide the election and signature fields for clubs and commissions."""
        self.function.set_options(
            [(function, format_mandate_title(function, kind=self._kind)) for function in MandateFunction]
        )
        self._show_start_requirement()

        for key, field in self.form.fields.items():
            if field in self._governing_fields:
                field.setVisible(self._kind not in JOINABLE_KINDS or self._has_recorded_value(key))

    def _show_start_requirement(self) -> None:
        self.form.set_required("starts_on", not self._allows_empty_start)
        self.form.fields["starts_on"].mark_required(not self._allows_empty_start)
        self._start.setPlaceholderText(_("Already in office") if self._allows_empty_start else "")

    def _has_recorded_value(self, key: str) -> bool:
        """Return whether the edited mandate has another value than the default in a form field."""
        if self._mandate is None:
            return False
        return getattr(self._mandate, key) not in (None, MandateOrigin.ELECTED)

    def _build_command(self, values: dict[str, Any]) -> SaveMandate:
        choice = values.pop("person")
        person = choice if isinstance(choice, CommitteePersonChoice) else None
        if self._allows_empty_start:
            values["starts_on"] = values["starts_on"] or SINCE_ALWAYS

        return SaveMandate(
            **{key: value for key, value in values.items() if not self.form.fields[key].isHidden()},
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            new_person=choice if isinstance(choice, str) else "",
            mandate_id=self._mandate.id if self._mandate else None,
            version=self._mandate.version if self._mandate else None,
        )
