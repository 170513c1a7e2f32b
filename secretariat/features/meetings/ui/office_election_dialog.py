"""Record or correct an election to offices in one form."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.ui.shared.officers_dialog import OfficersForm, find_page
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesPosition
from secretariat.features.meetings.offices.commands import SaveOfficeElection
from secretariat.features.meetings.offices.rows import OfficeElectionChoices, OfficeElectionRow
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

_COUNTS = tuple(spec.name for spec in fields(SaveOfficeElection) if spec.name.endswith("_count"))
_RESULT_FIELDS = (*_COUNTS, *(spec.name for spec in fields(SaveOfficeElection) if spec.name.startswith("is_")))


class OfficeElectionForm(OfficersForm):
    """Name the people elected, and optionally the result of the vote."""

    def __init__(self, choices: OfficeElectionChoices, election: OfficeElectionRow | None) -> None:
        officers = election.officers if election else ()
        pairs = [(office, officer.person_id) for officer in officers for office in officer.offices]
        super().__init__(choices.people, pairs, main_span=4)
        newcomers = {(office, row.person_id) for row in officers if row.is_newcomer for office in row.offices}
        self._undated_offices = choices.undated_offices | newcomers
        self._stay_keys = {person_id: f"stays_{person_id}" for person_id, _name in choices.plain_members}
        for person_id, name in choices.plain_members:
            key = self._stay_keys[person_id]
            self.add(key, name, QCheckBox(_("Stays on the executive committee")), 4)
            self.initial_values[key] = election is None or person_id not in election.leaving_ids
        self._was_in_office = QCheckBox()
        self.add("was_in_office", "", self._was_in_office).title.hide()
        voters = ComboField([(False, _("The general assembly")), (True, _("The board of directors"))])
        self.add("is_by_board", _("Elected by"), voters).setVisible(choices.is_assembly)
        self._is_unanimous = QCheckBox(_("Unanimously"))
        self.add("is_unanimous", _("Result of the vote"), self._is_unanimous, 3)
        for key, title in zip(_COUNTS, (_("For"), _("Against"), _("Abstentions")), strict=True):
            counter = CountEdit()
            counter.setPlaceholderText(_("Optional"))
            self.add(key, title, counter, 3)
        self.add("is_accepted", "", QCheckBox(_("The people elected accept their offices"))).title.hide()
        self.initial_values |= {"was_in_office": not newcomers, "is_by_board": False, "is_accepted": True}
        if election is not None:
            self.initial_values |= {key: getattr(election, key) for key in _RESULT_FIELDS}
        for field in self.person_fields.values():
            field.textChanged.connect(self._ask_about_undated)
            field.textChanged.connect(self._ask_who_stays)
        self.changed.connect(self._ask_about_undated)
        self._ask_about_undated()

    def _ask_who_stays(self) -> None:
        """Show the tick boxes of the plain members who are not elected again."""
        elected_ids = {getattr(field.value(), "person_id", None) for field in self.person_fields.values()}
        for person_id, key in self._stay_keys.items():
            self.fields[key].setVisible(person_id not in elected_ids)

    def _list_undated(self) -> dict[int, str]:
        """Return, by id, the names of the chosen people who were entered as holding that office since always."""
        return {
            person.person_id: person.name
            for office, person in self.list_rows({key: self.value(key) for key in self.fields if key not in _COUNTS})
            if isinstance(person, CommitteePersonChoice) and (office, person.person_id) in self._undated_offices
        }

    def _ask_about_undated(self) -> None:
        """Ask whether they were elected again: the officers may have been entered after the meeting."""
        names = list(self._list_undated().values())
        self._was_in_office.setText(_("Already in office before this meeting: {names}", names=format_list(names)))
        self.fields["was_in_office"].setVisible(bool(names))

    def build_election(self, values: dict[str, Any], **identifiers: Any) -> SaveOfficeElection:
        return SaveOfficeElection(
            officers=self.build_command(values).officers,
            newcomer_ids=frozenset(() if values["was_in_office"] else self._list_undated()),
            leaving_ids=frozenset(person_id for person_id, key in self._stay_keys.items() if not values[key]),
            **{key: values[key] for key in _RESULT_FIELDS},
            **identifiers,
        )


def open_office_election_dialog(
    owner: QWidget,
    meeting_id: int,
    item_id: int | None = None,
    then: Callable[[], object] | None = None,
    spot: MinutesPosition | None = None,
) -> None:
    """Open the form over the page of ``owner``, on the election of an agenda item or else the meeting's first."""
    page = find_page(owner)
    service = page.context.opened.office_elections

    def show(choices: OfficeElectionChoices) -> None:
        election = next((row for row in choices.elections if item_id in (None, row.agenda_item_id)), None)
        form = OfficeElectionForm(choices, election)
        identifiers: dict[str, Any] = (
            {"id": election.id, "version": election.version} if election else {"agenda_item_id": item_id, "spot": spot}
        )
        dialog = FormDialog(
            page,
            form,
            title=_("Election of officers"),
            subtitle=_("Just elected: {names}.", names=format_list(choices.just_elected))
            if 0 < len(choices.just_elected) <= 8
            else _("Leave empty the offices that were not put to the vote."),
            verb=_("Save"),
            make=lambda values: form.build_election(values, meeting_id=meeting_id, **identifiers),
            send=service.save,
            then=then,
            size=QSize(720, (540 if choices.is_assembly else 470) + (70 if choices.plain_members else 0)),
            draft_name=f"offices:{meeting_id}:{election.id if election else 0}:{item_id or 0}",
        )
        if election is not None:

            def remove() -> None:
                act(
                    page.context,
                    lambda _progress: service.remove(election.id),
                    on_done=dialog.finish,
                    on_refused=dialog.show_error,
                    owner=dialog,
                )

            dialog.footer.insertWidget(0, button(_("Remove this election"), "quiet", icon="trash", on=remove))
        dialog.begin(form.initial_values)

    act(page.context, lambda _progress: service.choices(meeting_id), on_done=show, owner=page)
