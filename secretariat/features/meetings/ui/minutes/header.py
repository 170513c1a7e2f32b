"""Show the fields above the text of the minutes, from which the opening and the signatures are written."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice, match_names
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.meetings.minutes.rows import MinutesHeader, MinutesPage
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import column, label, make_placeholder_edit, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.name_picker import NamePicker, build_text_picker
from secretariat.ui.widgets.result_strip import ResultStrip


def _complete_name(picker: NamePicker[str], likely: Collection[str]) -> str:
    """Return the name typed, after replacing a single word with the only name, or ``likely`` name, that it starts."""
    text = collapse_spaces(picker.text())
    matches = match_names(text, picker.choices.values()).started if len(text.split()) == 1 else ()
    matches = [match for match in matches if match.value in likely] or matches
    if len(matches) != 1:
        return text
    picker.set_value(matches[0].value)
    return matches[0].value


class MinutesHeaderFields(QWidget):
    """Edit the title, date, hours, place and officers of the meeting. Each field is saved when it is left."""

    saved = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._app = context.opened
        self._meeting_id = 0
        self._shown: MinutesHeader | None = None
        self._people: tuple[str, ...] = ()
        self._members: tuple[str, ...] = ()

        kinds = [(kind, _(kind.label)) for kind in (MinutesKind.MINUTES, MinutesKind.SHORT)]
        self.kind = with_accessible_name(ComboField(kinds), _("Title"), width=170)
        self.day = with_accessible_name(DateEdit(DateTense.MEETING, today=context.today), _("Date"), width=150)
        self.hour = with_accessible_name(TimeEdit(), _("Time"), width=84)
        self.hour.setPlaceholderText(_("Time"))
        self.closes = with_accessible_name(TimeEdit(), _("End time"), width=112)
        self.closes.setPlaceholderText(_("End time"))
        self.place = make_placeholder_edit(_("Place"))
        self.chair = with_accessible_name(build_text_picker(()), _("Chair of the meeting"))
        self.secretary = with_accessible_name(build_text_picker(()), _("Secretary of the meeting"))
        self.scrutineers = make_placeholder_edit(_("Scrutineers"))
        self.lists_agenda = QCheckBox(_("List the agenda"))
        self.warning = ResultStrip("warn")

        names = row()
        for picker in (self.chair, self.secretary):
            picker.lists_on_click = True
            picker.value_changed.connect(self._on_name_chosen)
            names.addWidget(label(picker.accessibleName(), "small"))
            names.addWidget(picker, 1)
        names.addWidget(self.scrutineers, 1)
        when_and_where = row(self.kind, self.day, self.hour, (self.place, 1), self.closes, self.lists_agenda)
        self.setLayout(column(when_and_where, names, self.warning, spacing=6))

        self.kind.activated.connect(self.save)
        self.lists_agenda.clicked.connect(self.save)
        for field in (self.day, self.hour, self.closes, self.place, self.chair, self.secretary, self.scrutineers):
            field.editingFinished.connect(self.save)

    def show_page(self, page: MinutesPage) -> None:
        """Fill the fields whose stored value changed, so that what is being typed in another stays."""
        before = self._shown if page.meeting_id == self._meeting_id else None
        header = page.header
        self._meeting_id = page.meeting_id
        self._shown = header

        if page.people != self._people:
            self._people = page.people
            self._offer_names()

        if before is None:
            committees = self._app.committees
            act(self._context, lambda _p: committees.person_choices(), on_done=self._on_members_loaded, owner=self)
            self.warning.set_result("warn", "")

        controls = {
            "kind": self.kind,
            "held_on": self.day,
            "starts": self.hour,
            "closes": self.closes,
            "place": self.place,
            "chair": self.chair,
            "secretary": self.secretary,
            "scrutineers": self.scrutineers,
            "lists_agenda": self.lists_agenda,
        }
        for name, control in controls.items():
            if before is None or getattr(before, name) != getattr(header, name):
                set_control_value(control, getattr(header, name))
        if not self.place.hasFocus():
            self.place.setCursorPosition(0)
        self.scrutineers.setVisible(not page.is_brief)

    def _on_members_loaded(self, members: Iterable[CommitteePersonChoice]) -> None:
        self._members = tuple(member.name for member in members)
        self._offer_names()

    def _offer_names(self) -> None:
        choices = [NameChoice(name, name) for name in dict.fromkeys((*self._people, *self._members))]
        for picker in (self.chair, self.secretary):
            picker.set_choices(choices)

    def _on_name_chosen(self, name: object) -> None:
        if name:
            self.save()

    def save(self) -> bool:
        """Start saving the fields that changed. Return False, and say why, if the date or the hour is wrong."""
        before = self._shown
        if before is None:
            return True

        try:
            day = self.day.checked_value()
            hour = self.hour.checked_value()
            closes = self.closes.checked_value()
        except UserError as error:
            self._show_error(error)
            return False
        if day is None:
            self.warning.set_result("warn", _("Enter the date of the meeting."))
            return False

        after = replace(
            before,
            kind=MinutesKind(self.kind.value()),
            held_on=day,
            starts=hour,
            closes=closes,
            scrutineers=collapse_spaces(self.scrutineers.text()),
            lists_agenda=self.lists_agenda.isChecked(),
            place=collapse_spaces(self.place.text()),
            chair=_complete_name(self.chair, self._people),
            secretary=_complete_name(self.secretary, self._people),
        )
        if after != before:
            self.warning.set_result("warn", "")
            self._shown = after
            meeting_id = self._meeting_id
            job = act(
                self._context,
                lambda _p: self._app.minutes.save_header(meeting_id, before, after),
                on_refused=self._show_error,
                owner=self,
                is_quiet=after.held_on == before.held_on,
            )
            job.ended.connect(self.saved)
        return True

    def _show_error(self, error: UserError) -> None:
        self.warning.set_result("warn", str(error))
