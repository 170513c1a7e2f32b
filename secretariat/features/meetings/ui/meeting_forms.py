"""Provide the forms of a meeting, an agenda item, a document title and a second meeting."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from datetime import date
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.rows import CommitteeRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import VENUE_FIELDS, SaveDocument, SaveMeeting
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.planning.rows import SecondMeetingWindow
from secretariat.features.meetings.planning.text import format_carried_proxies, format_second_meeting_dates
from secretariat.features.meetings.rows import AgendaRow, DocumentRow, MeetingDetail
from secretariat.features.meetings.ui.agenda_item_fields import AgendaItemFields
from secretariat.features.meetings.ui.meeting_labels import list_meeting_kinds
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import button, fill_layout, label, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.name_picker import PersonNameEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget, set_control_value

_COMMITTEE_KINDS = {
    MeetingKind.BOARD: (CommitteeKind.BOARD,),
    MeetingKind.BUREAU: (CommitteeKind.BUREAU,),
    MeetingKind.COMMISSION: (CommitteeKind.COMMISSION, CommitteeKind.CLUB, CommitteeKind.COMMITTEE),
}
_FIRST_CONVOCATION = 1
_SECOND_MEETING_DIALOG_SIZE = QSize(520, 360)


class MeetingForm(FormWidget):
    """Show the fields of a meeting. Fields specific to general assemblies are hidden for other kinds.

    A short form keeps the rare fields under « Plus d’options », except those that hold a value.
    """

    def __init__(self, parent: QWidget | None = None, *, is_short: bool = False) -> None:
        super().__init__(parent=parent)
        self.is_short = is_short
        self._folded: set[str] = set()
        self._last_venues: Mapping[int, Mapping[str, Any]] = {}
        self._proposed: Mapping[str, Any] = {}
        self.today = read_system_date()
        self.saved_date: date | None = None
        self._committees: tuple[CommitteeRow, ...] = ()
        self.offers_typical_agenda = True

        candidacy = QPlainTextEdit()
        candidacy.setMaximumHeight(72)
        self.kind = ComboField(list_meeting_kinds(()))
        self.body = ComboField([(None, "")])
        self.typical_agenda_checkbox = QCheckBox(_("Prefill the agenda (usual and carried-over items)"))

        self.add("kind", pgettext("meeting", "Type"), self.kind, 6)
        self.add("body_id", _("Body"), self.body, 6)
        self.add_text("title", _("Title"), help=_("Optional"))
        held_on = DateEdit(DateTense.MEETING, today=self._today)
        self.add("held_on", _("Day"), held_on, 4, required=True, check=self._check_date)
        self.add_time("starts", _("Start time"), span=3)
        self.add_time("ends", _("End time"), span=3)
        ranks = ComboField([(_FIRST_CONVOCATION, _("First")), (2, _("Second"))])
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
        )

        self.add_widget(self.typical_agenda_checkbox)
        self.more = button(_("More options"), "link", compact=True, on=self._unfold)
        self._more_row = wrap_layout(row(self.more, None))
        self.add_widget(self._more_row)

        self.kind.currentIndexChanged.connect(lambda _index: self._on_kind_changed())
        self.body.currentIndexChanged.connect(lambda _index: self._propose_last_venue())

    def prepare(
        self, committees: tuple[CommitteeRow, ...], today: date, last_venues: Mapping[int, Mapping[str, Any]]
    ) -> None:
        """Set the committees to choose from, the current date, and the hour and place to propose by committee id."""
        self._committees = committees
        self.today = today
        self._last_venues = last_venues
        self._proposed = {}
        shown = {"kind", "body_id"} | {"held_on", *VENUE_FIELDS}.difference(LOCATION_FACTS)
        self._folded = self.fields.keys() - shown if self.is_short else set()
        self._on_kind_changed()

    def update_visibility(self) -> None:
        """Show the fields of the chosen kind, and unfold those that hold a value."""
        raw = self.get_raw_input()
        kind = self.kind.value()
        filled = {key for key, value in raw.items() if value}
        if raw.get("rank") == _FIRST_CONVOCATION:  # the default
            filled.discard("rank")
        self._folded -= filled
        if not filled.isdisjoint(LOCATION_FACTS):  # One part of the location unfolds the others.
            self._folded -= set(LOCATION_FACTS)

        for key, field in self.fields.items():
            if key == "body_id":
                field.setVisible(self.body.count() > 1 or kind is MeetingKind.COMMISSION)
            else:
                applies = kind in ASSEMBLIES or field not in self.assembly_fields
                field.setVisible(applies and key not in self._folded)
        self._more_row.setVisible(bool(self._folded))

    def _unfold(self) -> None:
        self._folded = set()
        self.update_visibility()
        self.focus("title")

    def _propose_last_venue(self) -> None:
        """Fill in the hour and place of the committee's last meeting, without replacing what was typed."""
        before = self._proposed
        self._proposed = self._last_venues.get(self.body.value(), {})
        typed = {key for key in VENUE_FIELDS if self._is_typed(key, before.get(key))}
        if not typed.isdisjoint(("room", *LOCATION_FACTS)):  # Half of another address would be wrong.
            typed |= {"room", *LOCATION_FACTS}

        if before or self._proposed:
            for key in VENUE_FIELDS:
                if key not in typed:
                    set_control_value(self.fields[key].control, self._proposed.get(key))
        self.update_visibility()

    def _is_typed(self, key: str, proposed: Any) -> bool:
        return bool(self.get_raw_input()[key]) and (not proposed or self.value(key) != proposed)

    def _on_kind_changed(self) -> None:
        kind = self.kind.value()
        is_assembly = kind in ASSEMBLIES
        kinds = (CommitteeKind.ASSEMBLY,) if is_assembly else _COMMITTEE_KINDS[kind]
        options = [(body.id, body.name) for body in self._committees if body.kind in kinds]
        self.body.set_options(options or [(None, _("Will be created automatically"))])
        self.body.setCurrentIndex(max(0, self.body.currentIndex()))
        self._propose_last_venue()
        self.typical_agenda_checkbox.setVisible(self.offers_typical_agenda)

    def _check_date(self, day: date) -> tuple[str, str] | None:
        if day == self.saved_date:
            return None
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
        self._form = MeetingForm(is_short=is_short)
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

    def open_new(
        self, committees: tuple[CommitteeRow, ...], today: date, last_venues: Mapping[int, Mapping[str, Any]]
    ) -> None:
        """Start the form for a new meeting, restoring the draft if there is one."""
        self._detail = None
        self._form.offers_typical_agenda = True
        self._form.typical_agenda_checkbox.setChecked(True)
        values = dict.fromkeys(self._form.fields) | {"kind": MeetingKind.ORDINARY, "rank": _FIRST_CONVOCATION}
        self._open(values, committees, today, last_venues, _("New meeting"), "meeting:new", _("Create the meeting"))

    def open_existing(self, detail: MeetingDetail, committees: tuple[CommitteeRow, ...]) -> None:
        """Fill the form with an existing meeting, restoring unsaved edits if there are any."""
        self._detail = detail
        self._form.offers_typical_agenda = False
        values = {key: getattr(detail, key) for key in self._form.fields}
        self._open(values, committees, detail.today, {}, _("Edit the meeting"), f"meeting:{detail.id}", _("Save"))

    def _open(
        self,
        values: dict[str, Any],
        committees: tuple[CommitteeRow, ...],
        today: date,
        last_venues: Mapping[int, Mapping[str, Any]],
        title: str,
        draft: str,
        verb: str,
    ) -> None:
        self._form.saved_date = None if self._detail is None else self._detail.held_on
        self._form.kind.set_options(list_meeting_kinds(self._features, kept=values["kind"]))
        self._form.kind.set_value(values["kind"])
        self._form.set_values(values)  # What the form held before must not unfold a field.
        self._form.prepare(committees, today, last_venues)

        self.record.setText(verb)
        self.begin(values, title=title, draft_name=draft)
        self._form.update_visibility()
        if self._form.is_short:
            self._form.focus("kind" if self._detail is None else "held_on")

    def _build_command(self, values: dict[str, Any]) -> SaveMeeting:
        form = self._form
        if values["kind"] not in ASSEMBLIES:
            values = {key: value for key, value in values.items() if form.fields[key] not in form.assembly_fields}

        checkbox = form.typical_agenda_checkbox
        return SaveMeeting(
            **values,
            with_typical_agenda=checkbox.isVisibleTo(form) and checkbox.isChecked(),
            meeting_id=self._detail.id if self._detail else None,
            version=self._detail.version if self._detail else None,
        )


class AgendaItemEditor(FormPanel):
    """Edit an agenda item beside its meeting and emit a ``SaveAgendaItem``."""

    def __init__(self, context: UiContext) -> None:
        form = FormWidget()
        self._context = context
        self.presenter = PersonNameEdit()
        self.item_fields = AgendaItemFields(context, form, self.presenter)
        super().__init__(
            form, self.item_fields.build_command, title=_("Agenda item"), verb=_("Save"), drafts=context.drafts
        )

    def open_item(self, detail: MeetingDetail, item: AgendaRow | None) -> None:
        """Fill the form with an agenda item, or start a new one if ``item`` is None."""
        self.begin(
            self.item_fields.prepare(detail, item),
            title=_("Edit the agenda item") if item else _("New item"),
            draft_name=f"item:{item.id}" if item else f"item:new:{detail.id}",
        )
        self.form.focus("title")  # The first empty field is optional, and far below.
        committees = self._context.opened.committees
        act(
            self._context,
            lambda _progress: {person.name for person in committees.person_choices()},
            on_done=self.presenter.set_names,
            owner=self,
        )


class DocumentTitleEditor(FormPanel):
    """Emit a ``SaveDocument`` without a file, to announce an expected document or to rename one."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._meeting_id = 0
        self._document: DocumentRow | None = None
        form = FormWidget()
        form.add_text("title", _("Title of the document"), required=True, help=_("You can attach the file later."))
        super().__init__(form, self._build_command, title=_("Document"), verb=_("Save"), drafts=drafts, parent=parent)

    def open_document(self, meeting_id: int, document: DocumentRow | None) -> None:
        """Fill the form with a document's title, or start a new document if ``document`` is None."""
        self._meeting_id = meeting_id
        self._document = document
        name = f"document:{document.id}" if document else f"document:new:{meeting_id}"
        self.begin(
            {"title": document.title if document else ""},
            title=_("Rename the document") if document else _("New document"),
            draft_name=name,
        )

    def _build_command(self, values: dict[str, Any]) -> SaveDocument:
        return SaveDocument(
            meeting_id=self._meeting_id,
            title=values["title"],
            document_id=self._document.id if self._document else None,
            version=self._document.version if self._document else None,
        )


class SecondMeetingDialog(ModalDialog, FormFrame):
    """Ask for the date and time of the second meeting. ``on_called`` receives the new meeting's id."""

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        window: SecondMeetingWindow,
        on_called: Callable[[int], Any],
    ) -> None:
        super().__init__(parent, _("Call a second meeting"), detail.title, size=_SECOND_MEETING_DIALOG_SIZE)
        self._context = context
        self._app = context.opened
        self._on_called = on_called

        self.form = FormWidget()
        self.form.add(
            "held_on",
            _("Day"),
            DateEdit(DateTense.COMING, today=lambda: detail.today),
            6,
            required=True,
            check=lambda day: check_upcoming_date(day, detail.today),
        )
        self.form.add_time("starts", _("Start time"), span=6)
        self.form.set_values({"held_on": window.proposed_on or window.earliest_on, "starts": detail.starts})
        self.enable_draft(context.drafts, f"second:{detail.id}", self.form)

        summary = f"{format_second_meeting_dates(window)} {format_carried_proxies(window)}".strip()
        self.summary = label(summary, wrap=True)
        self.body.addWidget(self.summary)
        self.body.addWidget(
            label(
                _("The agenda, documents, resolutions and candidates are copied from the first meeting."),
                "small",
                wrap=True,
            )
        )

        self.attach_form(self.form, lambda values: CallSecondMeeting(meeting_id=detail.id, **values), self._send)
        fill_layout(self.body, self.form, self.problems, None)
        self.call = self.add_form_buttons(
            _("Prepare the second meeting"), icon="calendar", on=self.submit, is_default=True
        )

        held_on = self.form.fields["held_on"].control
        assert isinstance(held_on, QLineEdit)
        held_on.setFocus()

    def _send(self, command: CallSecondMeeting) -> None:
        self.execute_command(self._context, command, self._app.planning.call_second_meeting, self._on_done)

    def _on_done(self, meeting_id: int) -> None:
        self.accept()
        self._on_called(meeting_id)
