"""Provide the form that puts a project on a committee's agenda."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, time
from typing import Any, NamedTuple

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, for_document
from secretariat.core.locale_formatting import format_date, format_long_date, format_short_date
from secretariat.core.name_comparison import is_same_name
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.features.committees.ui.shared.person_choices import build_person_picker
from secretariat.features.projects.commands import ScheduleProjectReview
from secretariat.features.projects.rows import CommitteeMeetingChoice, ProjectRow
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.name_picker import Outsiders
from secretariat.ui.widgets.tags_edit import NamesEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


class ScheduleChoices(NamedTuple):
    """Hold what the form that puts a project on an agenda offers. ``meetings`` are those that have not ended."""

    meetings: Sequence[CommitteeMeetingChoice]
    committees: Sequence[CommitteeRow]
    last_committee_id: int | None
    people: Sequence[CommitteePersonChoice]


def _format_meeting_deadline(project: ProjectRow) -> str:
    if project.closes_on is None or project.days is None:
        return ""
    return _(
        "The call closes on {closing}. The committee must meet by {date}.",
        closing=format_date(project.closes_on),
        date=format_long_date(project.days.committee_on),
    )


def _list_committee_options(choices: ScheduleChoices) -> list[tuple[int | None, str]]:
    """List the committees that may examine a project. Until one has, offer to create the labelling committee."""
    options: list[tuple[int | None, str]] = [
        (committee.id, committee.name) for committee in choices.committees if committee.kind in JOINABLE_KINDS
    ]
    if choices.last_committee_id is None and for_document(_("Labelling committee")) not in dict(options).values():
        options.insert(0, (None, _("Labelling committee, to be created")))
    return options


class ProjectScheduleForm(FormWidget):
    """Choose a meeting for a project, or describe a new one. An empty committee also needs its members."""

    def __init__(self, project: ProjectRow, choices: ScheduleChoices, day_edit: DateEdit) -> None:
        super().__init__()
        self._project = project
        self._choices = choices
        self._meetings = [choice for choice in choices.meetings if choice.held_on <= (project.closes_on or date.max)]

        options = [(choice.id, f"{format_short_date(choice.held_on)} · {choice.title}") for choice in self._meetings]
        self._meeting_combo = ComboField([*options, (None, _("A new meeting"))])
        self._committee_combo = ComboField(_list_committee_options(choices))
        self.add("meeting_id", _("Meeting"), self._meeting_combo, help=_format_meeting_deadline(project))
        self._new_meeting_fields = (
            self.add("body_id", _("Body"), self._committee_combo, 6),
            self.add("held_on", _("Day"), day_edit, 3),
            self.add("starts", _("Time"), TimeEdit(), 3),
        )

        self._person_picker = build_person_picker(choices.people, Outsiders.ADDED)
        self._members_field = self.add(
            "members",
            _("Committee members"),
            NamesEdit(self._person_picker, name=_("Committee members")),
            help=_("This committee has no member yet. Choose people in the list, or type the name of an outsider."),
        )

        self._meeting_combo.currentIndexChanged.connect(lambda _index: self.update_visibility())
        self._committee_combo.currentIndexChanged.connect(lambda _index: self.update_visibility())

    def propose_meeting(self, today: date) -> dict[str, Any]:
        """Select the last committee's next meeting if it is in time, and return the values for a new meeting."""
        last_id = self._choices.last_committee_id
        deadline = self._project.days.committee_on if self._project.days else None
        suitable_ids = [
            choice.id
            for choice in self._meetings
            if choice.body_id == last_id and today <= choice.held_on <= (deadline or date.max)
        ]
        meeting_id = suitable_ids[0] if suitable_ids else None  # None is the option of a new meeting
        combo = self._meeting_combo
        combo.setCurrentIndex(combo.count() - 1 if meeting_id is None else combo.findData(meeting_id))

        day = max(deadline, today) if deadline else None
        is_taken = any(choice.body_id == last_id and choice.held_on == day for choice in self._choices.meetings)
        return {"body_id": last_id, "held_on": None if is_taken else day, "starts": time(10), "members": ()}

    def update_visibility(self) -> None:
        for field in self._new_meeting_fields:
            field.setVisible(self._meeting_combo.value() is None)
        self._members_field.setVisible(self._is_committee_empty())

    def build_command(self, typed: dict[str, Any]) -> ScheduleProjectReview:
        """Build the command. Raises ``ValidationError`` if the committee would have no member."""
        members: tuple[CommitteePersonChoice | str, ...] = ()
        if self._is_committee_empty():
            members = tuple(self._find_person(text) for text in typed["members"])
            if not members:
                raise ValidationError({"members": UserError(N_("Name at least one member of the committee."))})
        return ScheduleProjectReview(project_id=self._project.id, **typed | {"members": members})

    def _is_committee_empty(self) -> bool:
        body_ids = {choice.id: choice.body_id for choice in self._meetings}
        body_id = body_ids.get(self._meeting_combo.value(), self._committee_combo.value())
        return not any(committee.id == body_id and committee.sitting_count for committee in self._choices.committees)

    def _find_person(self, text: str) -> CommitteePersonChoice | str:
        """Return the person whom a text names, or the text itself for an outsider."""
        if text in self._person_picker.choices:
            return self._person_picker.choices[text].value
        return next((person for person in self._choices.people if is_same_name(person.name, text)), text)
