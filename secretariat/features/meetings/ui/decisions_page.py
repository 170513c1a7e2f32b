"""List and search the decisions of all meetings (CA-7)."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.ui.shared.person_choices import (
    build_person_picker,
)
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.routes import DecisionsRoute, MeetingRoute
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.ui.shared.decision_columns import build_decision_columns
from secretariat.ui.actions import act
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.widgets.name_picker import Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget


class DecisionsPage(ListPage[DecisionRow]):
    title = N_("Decisions")
    permission = Permission.SECRETARIAT
    new_label = N_("New decision")
    search_hint = N_("Decision, person…")
    empty_icon = "checkcircle"
    empty_title = N_("No decision yet")
    empty_hint = N_("The decisions written in your minutes will be listed here.")

    _meeting_id: int | None = None  # the meeting from which the user came

    def load(self, app: Application) -> Sequence[DecisionRow]:
        return app.decisions.decisions()

    def add_columns(self, columns: Columns[DecisionRow]) -> None:
        columns.extend(build_decision_columns())

    def get_all_label(self) -> str:
        return pgettext("decisions", "All")

    def summarize(self, row: DecisionRow) -> RecordSummary:
        return RecordSummary(
            _("Decision {reference}", reference=row.reference),
            [_("{meeting} of {date}", meeting=row.meeting, date=format_short_date(row.held_on))],
            {
                _("Text"): row.text,
                _("In charge"): row.responsible,
                pgettext("decision", "Due"): format_short_date(row.due_on) if row.due_on else "",
            },
        )

    def list_actions(self, row: DecisionRow) -> list[MenuItem]:
        show_meeting = partial(self.context.go_to, MeetingRoute(row.meeting_id))
        return [self.get_edit_action(row), (_("Show the meeting"), show_meeting, True), self.get_delete_action(row)]

    def go_to(self, route: Route) -> None:
        if isinstance(route, DecisionsRoute):
            self._meeting_id = route.meeting_id
            self.live.call_when_loaded(partial(self._select_target, route))

    def _select_target(self, route: DecisionsRoute) -> None:
        for row in self.rows:
            if row.id == route.decision_id or row.meeting_id == route.meeting_id:
                self.list.clear_filters()
                self.select_row(row.id)
                return

    def edit(self, row: DecisionRow | None) -> None:
        app = self.context.opened
        act(
            self.context,
            lambda _progress: (
                app.meetings.meetings(),
                app.committees.committees_in_use(),
                app.committees.person_choices(),
            ),
            on_done=lambda choices: self._open_editor(row, *choices),
            owner=self,
        )

    def _open_editor(
        self,
        row: DecisionRow | None,
        meetings: Sequence[MeetingRow],
        committees: Sequence[CommitteeRow],
        people: Sequence[CommitteePersonChoice],
    ) -> None:
        if not meetings:
            self.context.notify(_("A decision belongs to a meeting. Create the meeting first."), kind="refused")
            return

        responsible = build_person_picker(people, Outsiders.AS_TYPED)
        bodies: dict[int | None, str] = {None: _("The committee that met")}
        bodies.update((body.id, body.name) for body in committees)
        if row is not None:
            known_person = next((person for person in people if person.person_id == row.person_id), None)
            responsible.set_value(known_person or row.responsible)
            bodies.setdefault(row.body_id, row.body)

        form = FormWidget(self.context, "decision", row)
        text = form.add_paragraphs("text", _("Decision"), row.text if row else "", required=True)
        if row is None:
            self._add_meeting_field(form, meetings)
        form.add(
            "responsible",
            _("Person in charge"),
            responsible,
            help=_("With a person in charge or a due date, a task is created too."),
        )
        due_on = form.add_date(
            "due_on", pgettext("decision", "Due"), row.due_on if row else None, tense=DateTense.COMING
        )
        body_id = form.add_choice("body_id", _("Followed up by"), row.body_id if row else None, list(bodies.items()))

        def build_command() -> SaveDecision:
            person = responsible.known_value()
            return SaveDecision(
                decision_id=form.record_id,
                version=form.version,
                meeting_id=row.meeting_id if row else form.value("meeting_id"),
                text=text(),
                person_id=person.person_id if person else None,
                responsible=responsible.outsider(),
                due_on=due_on(),
                body_id=body_id(),
            )

        title = _("Edit the decision") if row else _("New decision")
        self.open_form(form, title, build_command, self.context.opened.decisions.save_decision)

    def _add_meeting_field(self, form: FormWidget, meetings: Sequence[MeetingRow]) -> None:
        """Add the choice of a meeting, proposing the one from which the user came, or else the last one held."""
        meetings = sorted(meetings, key=lambda meeting: meeting.sort_key, reverse=True)
        last_held = next((meeting for meeting in meetings if meeting.held_on <= self.context.today()), meetings[-1])
        proposed = next((meeting for meeting in meetings if meeting.id == self._meeting_id), last_held)

        choices = [(meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}") for meeting in meetings]
        form.add_choice("meeting_id", _("Meeting"), proposed.id, choices)

    def delete(self, app: Application, row: DecisionRow) -> None:
        app.decisions.remove(row.id, row.version)
