"""Provide the forms that edit a decision and record its outcome."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.ui.shared.person_field import CommitteePersonField
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import HORIZON_LABELS, DecisionHorizon
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.validated_form_grid import FormWidget


class ResponsibleField(CommitteePersonField):
    """Accept a known person or any free-text name."""

    def set_value(self, value: object) -> None:
        """Set the person in charge, accepting a plain string as free text."""
        if isinstance(value, str):
            self.setText(value)
        else:
            super().set_value(value)


class DecisionEditor(RecordEditor):
    """Edit a decision and emit a ``SaveDecision``.

    ``meeting_chosen`` requests the resolutions of the selected meeting.
    """

    meeting_chosen = Signal(int)

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._decision: DecisionRow | None = None
        self._today = date.today()
        self._resolutions: dict[int, ResolutionRow] = {}
        self._selected_resolution_id: int | None = None
        self._people: Sequence[CommitteePersonChoice] = ()
        self.meeting = ComboField()
        self.resolution = ComboField([(None, "—")])
        self.text = QPlainTextEdit()
        self.responsible = ResponsibleField()
        self.body = ComboField([(None, "")])
        form = FormWidget()
        form.add("meeting_id", _("Meeting"), self.meeting, required=True)
        form.add("resolution_id", _("Resolution"), self.resolution)
        form.add("text", _("Decision"), self.text, required=True)
        form.add("responsible", _("Person in charge"), self.responsible, help=_("A known person, or any name"))
        form.add("due_on", pgettext("decision", "Due"), DateEdit(DateTense.COMING, today=lambda: self._today), 6)
        form.add("horizon", pgettext("decision", "Horizon"), EnumField(DecisionHorizon, HORIZON_LABELS), 6)
        form.add("body_id", _("Followed up by"), self.body)
        super().__init__(
            form, self._build_command, title=_("New decision"), verb=_("Record"), drafts=drafts, parent=parent
        )
        self.meeting.activated.connect(self._request_resolutions)
        self.resolution.activated.connect(self._on_resolution_selected)

    def open_decision(
        self,
        decision: DecisionRow | None,
        *,
        meetings: Sequence[MeetingRow],
        committees: Sequence[CommitteeRow],
        people: Sequence[CommitteePersonChoice],
        meeting_id: int | None,
        today: date,
    ) -> None:
        """Fill the form with a decision, or start a new one for ``meeting_id`` if ``decision`` is None."""
        self._decision, self._people, self._today = decision, people, today
        self.meeting.set_options(
            [(meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}") for meeting in meetings]
        )
        self.meeting.setEnabled(decision is None)
        names = {body.id: body.name for body in committees}
        if decision is not None and decision.body_id is not None:
            names[decision.body_id] = decision.body
        self.body.set_options([(None, _("The body of the meeting")), *names.items()])
        self.responsible.set_choices(people)
        meeting_id = meeting_id or (meetings[0].id if meetings else None)
        values = dict.fromkeys(self.form.fields) | {"meeting_id": meeting_id, "horizon": DecisionHorizon.SHORT}
        if decision is not None:
            values = {key: getattr(decision, key) for key in self.form.fields}
            values |= {"responsible": self._find_responsible(decision), "resolution_id": None}  # resolutions load later
        self._selected_resolution_id = decision.resolution_id if decision is not None else None
        self.set_resolutions(())
        name = f"decision:{decision.id}" if decision else f"decision:new:{values['meeting_id']}"
        title = _("Edit the decision") if decision else _("New decision")
        self.begin(values, title=title, subtitle=decision.reference if decision else " ", draft_name=name)
        self._request_resolutions()
        if decision is None:
            self.text.setFocus()

    def set_resolutions(self, resolutions: Sequence[ResolutionRow]) -> None:
        """Fill the resolution drop-down with the resolutions of the selected meeting."""
        self._resolutions = {resolution.id: resolution for resolution in resolutions}
        self.resolution.set_options(
            [
                (None, _("None: decided without a vote")),
                *(
                    (resolution.id, _("No. {number}: {title}", number=resolution.number, title=resolution.title))
                    for resolution in resolutions
                ),
            ]
        )
        self.resolution.set_value(
            self._selected_resolution_id if self._selected_resolution_id in self._resolutions else None
        )
        self.form.fields["resolution_id"].setVisible(bool(resolutions))

    def _find_responsible(self, decision: DecisionRow) -> CommitteePersonChoice | str:
        matches = (person for person in self._people if person.person_id == decision.person_id)
        return next(matches, decision.responsible)

    def _request_resolutions(self, _index: int = 0) -> None:
        meeting_id = self.meeting.value()
        if meeting_id is not None:
            self.meeting_chosen.emit(meeting_id)

    def _on_resolution_selected(self, _index: int = 0) -> None:
        """Copy the text of the selected resolution into the decision field if that field is empty."""
        self._selected_resolution_id = self.resolution.value()
        resolution = self._resolutions.get(self._selected_resolution_id or 0)
        if resolution is not None and not self.text.toPlainText().strip():
            self.text.setPlainText(resolution.text or resolution.title)

    def _build_command(self, values: dict[str, Any]) -> SaveDecision:
        person: CommitteePersonChoice | None = values.pop("responsible")
        decision = self._decision
        if decision is not None and not self._resolutions:
            values["resolution_id"] = decision.resolution_id  # the resolutions are not loaded yet
        return SaveDecision(
            **values,
            person_id=person.person_id if person else None,
            responsible="" if person else self.responsible.text().strip(),
            decision_id=decision.id if decision else None,
            version=decision.version if decision else None,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class EndDecision:
    """Hold the result of the outcome form: done or dropped, the date and a comment."""

    decision: DecisionRow
    is_done: bool
    outcome: str
    on: date | None


class OutcomeEditor(RecordEditor):
    """Ask for the outcome of a decision, or the reason to drop it, and emit an :class:`EndDecision`."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._decision: DecisionRow | None = None
        self._today = date.today()
        self._is_done = True
        form = FormWidget()
        self.outcome = QPlainTextEdit()
        form.add("on", _("Day"), DateEdit(DateTense.PAST, today=lambda: self._today), 6, required=True)
        self.outcome_field = form.add("outcome", _("What came of it"), self.outcome)
        super().__init__(form, self._build_command, title=_("Done"), verb=_("Record"), drafts=drafts, parent=parent)

    def open_outcome(self, decision: DecisionRow, *, is_done: bool, today: date) -> None:
        """Prepare the form to mark a decision as done or, if ``is_done`` is false, as dropped."""
        self._decision, self._is_done, self._today = decision, is_done, today
        self.outcome_field.title.setText(_("What came of it") if is_done else _("Why it is dropped"))
        self.begin(
            {"on": today, "outcome": ""},
            title=_("Decision done") if is_done else _("Decision dropped"),
            subtitle=decision.reference,
            draft_name=f"decision-end:{decision.id}",
        )
        self.outcome.setFocus()

    def _build_command(self, values: dict[str, Any]) -> EndDecision:
        assert self._decision is not None
        return EndDecision(decision=self._decision, is_done=self._is_done, outcome=values["outcome"], on=values["on"])
