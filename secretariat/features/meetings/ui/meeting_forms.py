"""Create or edit a meeting."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.rows import CommitteeRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import VENUE_FIELDS, SaveMeeting
from secretariat.features.meetings.rows import LastMeeting, MeetingDetail
from secretariat.features.meetings.rules.committee_names import has_own_name
from secretariat.features.meetings.rules.states import FIRST_CONVOCATION, SECOND_CONVOCATION
from secretariat.features.meetings.ui.meeting_labels import list_meeting_kinds
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import button, row, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget

_COMMITTEE_KINDS = {
    MeetingKind.BOARD: (CommitteeKind.BOARD,),
    MeetingKind.BUREAU: (CommitteeKind.BUREAU,),
    MeetingKind.COMMISSION: (CommitteeKind.COMMISSION, CommitteeKind.CLUB, CommitteeKind.COMMITTEE),
}


class MeetingForm(FormWidget):
    """Show the fields of a meeting. Fields specific to general assemblies are hidden for other kinds.

    A short form keeps the rare fields under « Plus d’options », except those that hold a value.
    """

    def __init__(self, features: Collection[str], *, is_short: bool = False) -> None:
        super().__init__()
        self.is_short = is_short
        self._unused = set() if "evoting" in features else {"voting_link", "voting_instructions"}
        self._folded: set[str] = set()
        self._last_meetings: Sequence[LastMeeting] = ()
        self._proposed: Mapping[str, Any] = {}
        self.today = read_system_date()
        self.saved_date: date | None = None
        self._committees: tuple[CommitteeRow, ...] = ()

        candidacy = QPlainTextEdit()
        instructions = QPlainTextEdit(placeholderText=_("When the vote opens and closes, and how to sign in"))
        for edit in (candidacy, instructions):
            edit.setMaximumHeight(72)
        self.kind = ComboField(list_meeting_kinds(()))
        self.committee = ComboField([(None, "")])

        self.add("kind", pgettext("meeting", "Type"), self.kind, 6)
        self.add("committee_id", _("Body"), self.committee, 6)
        self.add_text("title", _("Title"), help=_("Optional"))
        held_on = DateEdit(DateTense.MEETING, today=self._today)
        self.add("held_on", _("Day"), held_on, 4, required=True, check=self._check_date)
        self.add_time("starts", _("Start time"), span=3)
        self.add_time("ends", _("End time"), span=3)
        ranks = ComboField([(FIRST_CONVOCATION, _("First")), (SECOND_CONVOCATION, _("Second"))])
        rank = self.add("rank", _("Convocation"), ranks, 2)

        if not is_short:
            self.add_section(_("Where"))
        self.add_text("room", _("Place") if is_short else _("Room"), span=6)
        self.add_text("street", _("Address"), span=6)
        self.add_text("postcode", _("Postcode"), span=3)
        self.add_text("city", _("Town"), span=9)
        self.add_text("video_link", _("Video link"), span=9)
        self.add_time("video_opens", _("Opens at"), span=3)

        if not is_short:
            self.add_section(_("Convocation"))
        self.add_text("convened_by", _("Convened by"), span=12, help=_("In French, for example “le président”"))
        self.assembly_fields = (
            rank,
            self.add("proxies_due_on", _("Deadline for proxies"), DateEdit(DateTense.COMING, today=self._today), 4),
            self.add("proxies_due_at", _("Time"), TimeEdit(), 3),
            self.add("roll_on", _("Roll drawn up on"), DateEdit(DateTense.COMING, today=self._today), 5),
            self.add(
                "candidacies_due_on",
                _("Deadline for candidacies"),
                DateEdit(DateTense.COMING, today=self._today),
                5,
                help=_("If empty, your statutes apply"),
            ),
            self.add("candidacy_text", _("Call for candidates"), candidacy),
            self.add("voting_link", _("Link of the online vote"), QLineEdit()),
            self.add("voting_instructions", _("How to vote online"), instructions),
            self.add("prints_standard_texts", _("Resolutions"), QCheckBox(_("Print the standard texts too"))),
        )

        self.more = button(_("More options"), "link", compact=True, on=self._unfold)
        self._more_row = wrap_layout(row(self.more, None))
        self.add_widget(self._more_row)

        self.kind.currentIndexChanged.connect(lambda _index: self._on_kind_changed())
        self.committee.currentIndexChanged.connect(lambda _index: self._propose_values())

    def prepare(self, committees: tuple[CommitteeRow, ...], today: date, last_meetings: Sequence[LastMeeting]) -> None:
        """Set the committees to choose from, the current date, and the meetings from which a new one starts."""
        self._committees = committees
        self.today = today
        self._last_meetings = last_meetings
        self._proposed = {}
        venue_without_address = set(VENUE_FIELDS) - set(LOCATION_FACTS)
        shown = {"kind", "committee_id"} | {"held_on", *venue_without_address}
        self._folded = self.fields.keys() - shown if self.is_short else set()
        self._on_kind_changed()

    def update_visibility(self) -> None:
        """Show the fields of the chosen kind, and unfold those that hold a value."""
        raw = self.get_raw_input()
        kind = self.kind.value()
        filled = {key for key, value in raw.items() if value}
        if raw.get("rank") == FIRST_CONVOCATION:  # the default
            filled.discard("rank")
        self._folded -= filled
        if not filled.isdisjoint(LOCATION_FACTS):  # One part of the location unfolds the others.
            self._folded -= set(LOCATION_FACTS)

        for key, field in self.fields.items():
            if key == "committee_id":
                field.setVisible(self.committee.count() > 1 or kind is MeetingKind.COMMISSION)
            else:
                applies = kind in ASSEMBLIES or field not in self.assembly_fields
                field.setVisible(applies and key not in self._folded | (self._unused - filled))
        self._more_row.setVisible(bool(self._folded))

    def _unfold(self) -> None:
        self._folded = set()
        self.update_visibility()
        self.focus("title")

    def _find_last_meeting(self) -> LastMeeting | None:
        chosen = (self.kind.value(), self.committee.value())
        return next((last for last in self._last_meetings if (last.kind, last.committee_id) == chosen), None)

    def get_proposed_values(self) -> dict[str, Any]:
        """Return the hour and place of the last meeting of this kind, and today's date for a committee.

        A committee's meeting is most often entered to write its minutes, unless one is already planned.
        """
        last = self._find_last_meeting()
        proposed = dict(last.venue) if last else {}
        is_planned = last is not None and last.held_on >= self.today
        if self.saved_date is None and self.kind.value() not in ASSEMBLIES and not is_planned:
            proposed["held_on"] = self.today
        return proposed

    def _propose_values(self) -> None:
        """Fill in the proposed values, without replacing what was typed."""
        before = self._proposed
        self._proposed = self.get_proposed_values()
        keys = {*before, *self._proposed}
        typed = {key for key in (*VENUE_FIELDS, "held_on") if self._is_typed(key, before.get(key))}
        if not typed.isdisjoint(("room", *LOCATION_FACTS)):  # Half of another address would be wrong.
            typed |= {"room", *LOCATION_FACTS}

        for key in keys - typed:
            set_control_value(self.fields[key].control, self._proposed.get(key))
        self.update_visibility()

    def _is_typed(self, key: str, proposed: object) -> bool:
        return bool(self.get_raw_input()[key]) and (not proposed or self.value(key) != proposed)

    def _on_kind_changed(self) -> None:
        kind = self.kind.value()
        is_assembly = kind in ASSEMBLIES
        kinds = (CommitteeKind.ASSEMBLY,) if is_assembly else _COMMITTEE_KINDS[kind]
        options = [(committee.id, committee.name) for committee in self._committees if committee.kind in kinds]
        self.committee.set_options(options or [(None, _("Will be created automatically"))])
        self.committee.setCurrentIndex(max(0, self.committee.currentIndex()))
        self._propose_values()

    def _check_date(self, day: date) -> tuple[str, str] | None:
        if day == self.saved_date:
            return None
        if (last := self._find_last_meeting()) and last.held_on == day:
            return "warning", _("A meeting of this type already exists on that day.")
        if day < self.today and self.saved_date is None:
            return "warning", _("This meeting has already taken place.")
        return check_upcoming_date(day, self.today)

    def _today(self) -> date:
        return self.today


class MeetingEditor(FormPanel):
    """Edit a meeting and emit a ``SaveMeeting`` for the page to run."""

    def __init__(
        self, drafts: FormDrafts, features: Collection[str], parent: QWidget | None = None, *, is_short: bool = False
    ) -> None:
        self._detail: MeetingDetail | None = None
        self._features = features
        self._form = MeetingForm(features, is_short=is_short)
        super().__init__(
            self._form,
            self._build_command,
            title=_("New meeting"),
            verb=_("Create the meeting"),
            drafts=drafts,
            draft_name="meeting:new",
            parent=parent,
        )

    @property
    def is_new(self) -> bool:
        return self._detail is None

    def open_new(self, committees: tuple[CommitteeRow, ...], today: date, last_meetings: Sequence[LastMeeting]) -> None:
        """Start the form on the committee that met last, or else on an assembly. A draft is restored."""
        self._detail = None
        values = dict.fromkeys(self._form.fields) | {"kind": MeetingKind.ORDINARY, "rank": FIRST_CONVOCATION}
        if last := next((meeting for meeting in last_meetings if meeting.kind not in ASSEMBLIES), None):
            values |= {"kind": last.kind, "committee_id": last.committee_id}
        self._open(values, committees, today, last_meetings, _("New meeting"), "meeting:new", _("Create the meeting"))

    def open_existing(self, detail: MeetingDetail, committees: tuple[CommitteeRow, ...]) -> None:
        """Fill the form with an existing meeting, restoring unsaved edits if there are any."""
        self._detail = detail
        values = {key: getattr(detail, key) for key in self._form.fields}
        self._open(values, committees, detail.today, (), _("Edit the meeting"), f"meeting:{detail.id}", _("Save"))

    def _open(
        self,
        values: dict[str, Any],
        committees: tuple[CommitteeRow, ...],
        today: date,
        last_meetings: Sequence[LastMeeting],
        title: str,
        draft: str,
        verb: str,
    ) -> None:
        self._form.saved_date = None if self._detail is None else self._detail.held_on
        kinds = list_meeting_kinds(self._features, kept=values["kind"])
        self._form.kind.set_options([(kind, _find_own_name(kind, committees) or label) for kind, label in kinds])
        self._form.kind.set_value(values["kind"])
        self._form.set_values(values)  # What the form held before must not unfold a field.
        self._form.prepare(committees, today, last_meetings)
        if values["committee_id"] is not None:
            self._form.committee.set_value(values["committee_id"])

        self.record.setText(verb)
        self.begin(values | self._form.get_proposed_values(), title=title, draft_name=draft)
        self._form.update_visibility()
        if self._form.is_short:
            self._form.focus("kind" if self._detail is None else "held_on")

    def _build_command(self, values: dict[str, Any]) -> SaveMeeting:
        form = self._form
        if values["kind"] not in ASSEMBLIES:
            values = {key: value for key, value in values.items() if form.fields[key] not in form.assembly_fields}

        return SaveMeeting(
            **values,
            with_typical_agenda=self.is_new,
            meeting_id=self._detail.id if self._detail else None,
            version=self._detail.version if self._detail else None,
        )


def _find_own_name(kind: MeetingKind, committees: Sequence[CommitteeRow]) -> str:
    """Return the name that the association gave its only board or bureau; empty for a usual name or another kind."""
    if kind not in (MeetingKind.BOARD, MeetingKind.BUREAU):
        return ""
    names = [committee.name for committee in committees if committee.kind in _COMMITTEE_KINDS[kind]]
    return names[0] if len(names) == 1 and has_own_name(kind, names[0]) else ""
