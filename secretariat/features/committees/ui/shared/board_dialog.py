"""Enter the board and the bureau, or a commission, and record who arrives, leaves or changes office."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from itertools import pairwise
from typing import Any

from PySide6.QtCore import QSize, QTimer
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import (
    BoardLine,
    Seat,
    has_own_board,
    list_filled_offices,
    list_taken_offices,
    step_down,
)
from secretariat.features.committees.commands import SaveBoard
from secretariat.features.committees.rows import BoardChoices, CommitteePersonChoice
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    ORIGIN_LABELS,
    PROTOCOL_ORDER,
    SINGLE_OFFICES,
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    find_feminine_title,
    parse_offices,
)
from secretariat.features.committees.ui.shared.board_fields import build_signature_field
from secretariat.features.committees.ui.shared.board_table import BoardTable, build_fixed_text, format_line_office
from secretariat.features.committees.ui.shared.person_choices import describe_person
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.enter_key_filter import EnterKeyFilter
from secretariat.ui.widgets.name_picker import NamePicker, StackedNamePicker


class BoardForm(BoardTable):
    """The table in which the board is typed. Rows ``0``, ``1``… are for newcomers, and a filled one adds the next.

    A cell follows the other rows for as long as it shows what the form proposed.
    """

    def __init__(self, choices: BoardChoices, kind: CommitteeKind, today: Callable[[], date]) -> None:
        super().__init__(choices.people, choices.organisations, is_commission=kind not in GOVERNING_KINDS)
        self._choices = choices
        self._today = today
        self._usual_seat = Seat.BUREAU if kind is CommitteeKind.BUREAU else Seat.BOARD
        self._names = [describe_person(person) for person in choices.people]
        self._organisation_names = [NameChoice(id_, name, name) for id_, name in choices.organisations.items()]
        self._civilities = dict.fromkeys(("", "Mme", "M.", *(person.civility for person in choices.people)))
        self._lines: dict[str, BoardLine] = {}  # of those in office, by row
        self._new_rows: list[str] = []
        self._row_keys: dict[str, list[str]] = {}
        self._detail_keys: set[str] = set()  # of the fields that « More » shows
        self._proposals: dict[str, Any] = {}  # by key

        self.add("changed_on", _("Date of the change"), DateEdit(DateTense.EITHER, today=today), 3)
        if not self.is_commission:
            text = _("These people were already in office. There is nothing to declare.")
            self.add("is_undated", _("First entry"), QCheckBox(text), 9, value=choices.is_first_entry)

    def add_rows(self) -> None:
        """Add the first rows. Call it once the form is in its dialog, since a new parent restyles every field."""
        choices = self._choices
        self.show_lines(choices.lines)

        # A first bureau starts with those whom the members' records name, and with the three usual offices.
        proposed = [line for line in choices.proposed if f"of_{line.person}" not in self._lines]
        if choices.is_first_entry and len(choices.lines) <= 1:
            vacant = SINGLE_OFFICES - list_filled_offices((*choices.lines, *proposed))
            proposed += [BoardLine(person="", offices=(office,)) for office in PROTOCOL_ORDER if office in vacant]
        for line in proposed:
            row = self._add_newcomer()
            self._set(f"person_{row}", self.people.get(line.person) if isinstance(line.person, int) else None)
            self._set(f"office_{row}", format_line_office(line, ""))
            if line.person and not line.offices:
                self._set(f"seat_{row}", Seat.BUREAU)
        self._add_newcomer()
        self.changed.connect(lambda _key: self.refresh())
        self.refresh()

    @property
    def day(self) -> date | None:
        return SINCE_ALWAYS if not self.is_commission and self.value("is_undated") else self.value("changed_on")

    def show_lines(self, lines: Sequence[BoardLine]) -> None:
        """Show those in office on the form's date."""
        self._lines = {f"of_{line.person}": line for line in lines}
        for row, line in self._lines.items():
            if row not in self.rows:
                assert isinstance(line.person, int)
                self._add_person(row, build_fixed_text(self.people[line.person].name))
                self._propose(f"civility_{row}", self.people[line.person].civility)
            # An office left over from another date would seem to be taken from its holder.
            self._propose(f"office_{row}", format_line_office(line, self.value(f"civility_{row}")))
            self._propose(f"seat_{row}", line.seat)
            self._propose(f"organisation_{row}", line.organisation_id)
            self._propose(f"origin_{row}", line.origin)
            self._propose(f"planned_end_on_{row}", line.planned_end_on)
            self._propose(f"signature_{row}", line.signature)

    def _add_person(self, row: str, name: QWidget) -> None:
        civility = ComboField([(text, text) for text in self._civilities])
        civility.setMinimumContentsLength(2)  # a narrow table needs the room for the office
        first_index = len(self.fields)
        self.add_row(
            row,
            name,
            NamePicker(self._organisation_names, hint=" "),
            ("civility", _("Mr/Ms"), civility, 1),
            ("details", _("Details"), QCheckBox(_("More")), 1),
        )
        details_index = len(self.fields)
        self.add(f"origin_{row}", _("Origin"), EnumField(MandateOrigin, ORIGIN_LABELS), 4)
        self.add(f"planned_end_on_{row}", _("Planned end"), DateEdit(DateTense.COMING, today=self._today), 4)
        self.add(f"signature_{row}", _("Authority under the statutes"), build_signature_field(), 4)
        self._detail_keys.update(list(self.fields)[details_index:])
        self._row_keys[row] = list(self.fields)[first_index:]
        self._proposals |= {key: self.value(key) for key in self._row_keys[row]}

        # Qt would put a row that is added later after the dialog's buttons.
        controls = [field.control for field in self.fields.values()]
        for previous, control in pairwise(controls[first_index - 1 :]):
            QWidget.setTabOrder(previous, control)

    def _add_newcomer(self) -> str:
        row = str(len(self._new_rows))
        self._new_rows.append(row)
        name = StackedNamePicker(self._names)
        self._add_person(row, name)
        hint = "help", _("This person will be added, but not as a member.")
        self.set_check(f"person_{row}", lambda person: hint if isinstance(person, str) else None)
        EnterKeyFilter(name, partial(self._focus_next_name, row))
        return row

    def _focus_next_name(self, row: str) -> None:
        if self.validate(f"person_{row}") and row != self._new_rows[-1]:
            key = f"person_{int(row) + 1}"
            self.focus(key)
            QTimer.singleShot(0, self, partial(scroll_into_view, self.fields[key]))  # once a hint has moved it

    def _leave_name_field(self) -> None:
        """Leave Enter to :meth:`_focus_next_name`."""

    def _set(self, key: str, value: object) -> None:
        control = self.fields[key].control
        was_blocked = control.blockSignals(True)
        set_control_value(control, value)
        control.blockSignals(was_blocked)

    def _is_typed(self, key: str) -> bool:
        return bool(self.value(key) != self._proposals[key])

    def _propose(self, key: str, value: object) -> None:
        if key in self.fields:
            if not self._is_typed(key) and value != self.value(key):
                self._set(key, value)
            self._proposals[key] = value

    def restore_draft(self, draft: Mapping[str, Any]) -> None:
        while f"person_{len(self._new_rows)}" in draft:
            self._add_newcomer()
        super().restore_draft(draft)
        self.refresh()

    def refresh(self) -> None:
        """Replace the holders of the offices that are taken, seat the officers, and show the fields that apply."""
        if self.get_control(f"person_{self._new_rows[-1]}", NamePicker).text():
            self._add_newcomer()
        for row in self._new_rows:
            person = self.value(f"person_{row}")
            is_known = isinstance(person, CommitteePersonChoice)
            self._propose(f"civility_{row}", person.civility if is_known else "")
            self._propose(f"organisation_{row}", person.organisation_id if is_known else None)

        typed = {row: line for row in self.rows if (line := self._read_line(row))}
        taken = list_taken_offices((self._lines.get(row), line) for row, line in typed.items())
        had_board = has_own_board(self._lines.values())
        has_board = had_board or has_own_board(
            typed[row] for row in self._new_rows if row in typed and not typed[row].offices
        )
        for row in self.rows:
            former = self._lines.get(row)
            self._propose_office_and_seat(row, taken, had_board=had_board, has_board=has_board)

            is_shown = former is not None or row in self._new_rows
            is_replaced = former is not None and not taken.isdisjoint(former.offices)
            hidden = set() if self.value(f"details_{row}") else set(self._detail_keys)
            if not is_replaced or self._is_typed(f"office_{row}"):
                hidden.add(f"shares_{row}")
            for key in self._row_keys[row]:
                self.fields[key].setVisible(is_shown and key not in hidden)
            self.get_seat_field(row).offer(Seat.NONE, is_offered=former is not None)
        self.fields["changed_on"].setEnabled(self.day != SINCE_ALWAYS)

    def _propose_office_and_seat(
        self, row: str, taken: set[MandateFunction], *, had_board: bool, has_board: bool
    ) -> None:
        former = self._lines.get(row)
        seats_officers = has_board and self._choices.includes_officers
        if former is not None:
            civility = self.value(f"civility_{row}")
            line = step_down(former, () if self.value(f"shares_{row}") else taken, has_board=seats_officers)
            if self._is_typed(f"seat_{row}") and not self._allows_offices(self.value(f"seat_{row}")):
                line = step_down(line, line.offices, has_board=seats_officers)
            self._propose(f"office_{row}", format_line_office(line, civility))
            self.get_office_field(row).show_kept_office(format_line_office(former, civility))

        offices, _title = self._read_office(row)
        seat = self._usual_seat if former is None else former.seat
        if offices and not self.is_commission:
            seat = Seat.BUREAU if former is None else seat | Seat.BUREAU
            if seats_officers and (former is None or not had_board):
                seat = Seat.BOTH
        elif former is not None and not offices:
            seat = step_down(former, former.offices, has_board=seats_officers).seat
        self._propose(f"seat_{row}", seat)

    def _allows_offices(self, seat: Seat) -> bool:
        return bool(seat if self.is_commission else seat & Seat.BUREAU)

    def _read_office(self, row: str) -> tuple[tuple[MandateFunction, ...], str]:
        """Return the offices and the title of a row. If its text was left alone, they are kept as stored."""
        text = self.value(f"office_{row}")
        civility = self.value(f"civility_{row}")
        former = self._lines.get(row)
        if former is not None and text == format_line_office(former, civility):
            return former.offices, former.title
        offices, title = parse_offices(text)
        return offices, title or ("" if civility else find_feminine_title(text))

    def _read_line(self, row: str) -> BoardLine | None:
        """Return the line of a row; None if it is empty or hidden."""
        person = self.value(f"person_{row}") if row in self._new_rows else None
        line = self._lines.get(row)
        if person:
            line = BoardLine(person=person if isinstance(person, str) else person.person_id)
        if line is None:
            return None

        offices, title = self._read_office(row)
        return replace(
            line,
            seat=self.value(f"seat_{row}"),
            offices=offices,
            title=title,
            organisation_id=self.value(f"organisation_{row}") if self.organisations else line.organisation_id,
            civility=self.value(f"civility_{row}") if self._is_typed(f"civility_{row}") else "",
            origin=self.value(f"origin_{row}"),
            planned_end_on=self.value(f"planned_end_on_{row}"),
            signature=self.value(f"signature_{row}"),
        )

    def replaces_somebody(self) -> bool:
        """Return whether somebody in office changes office or leaves."""
        lines = ((former, self._read_line(row)) for row, former in self._lines.items())
        return any(line and (line.offices != former.offices or not line.seat) for former, line in lines)

    def build_command(self, commission_id: int | None) -> SaveBoard:
        """Build the command from the rows that changed. Raises ``UserError`` if the table contradicts itself."""
        self.refresh()
        if self.day is None:
            raise ValidationError({"changed_on": UserError(N_("Enter the date of the change."))})

        typed = {row: line for row in self.rows if (line := self._read_line(row))}
        taken = list_taken_offices((self._lines.get(row), line) for row, line in typed.items())
        lines: dict[object, BoardLine] = {}
        for row, line in typed.items():
            if line.offices and not self._allows_offices(line.seat):
                message = N_("This office is held in the executive committee. Choose it, or delete the office.")
                raise ValidationError({f"seat_{row}": UserError(message)})
            if row in self._new_rows and f"of_{line.person}" in self._lines:
                message = N_("This person is already in the table. Change the line that she is on.")
                raise ValidationError({f"person_{row}": UserError(message)})
            if other := lines.get(line.person):  # A name that is typed beside two offices holds both.
                offices = sorted({*other.offices, *line.offices}, key=PROTOCOL_ORDER.__getitem__)
                lines[line.person] = replace(other, offices=tuple(offices), title="", seat=other.seat | line.seat)
            elif line != self._lines.get(row) or not taken.isdisjoint(line.offices):
                lines[line.person] = line

        changed_on = None if self.day == SINCE_ALWAYS else self.day
        return SaveBoard(lines=tuple(lines.values()), changed_on=changed_on, commission_id=commission_id)


class BoardDialog(FormDialog):
    """The dialog around a ``BoardForm``, which shows the board of the date that is typed."""

    form: BoardForm
    help_page = "bureau"

    def __init__(
        self, page: Page, form: BoardForm, commission_id: int | None, then: Callable[[], object] | None
    ) -> None:
        super().__init__(
            page,
            form,
            title=_("Who is in this commission?") if form.is_commission else _("Officers and board"),
            subtitle=_("Type each name, then press Enter. Somebody who is not a member can be added too."),
            verb=_("Save"),
            make=lambda _values: form.build_command(commission_id),
            send=page.context.opened.committees.save_board,
            then=then,
            size=QSize(1260, 720),
            draft_name=f"board:{commission_id or 0}",
        )
        form.add_rows()
        self._commission_id = commission_id
        self._shown_day = form.day
        self.assumes_first_entry = False
        form.changed.connect(self.follow_form)

    def follow_form(self, key: str = "") -> None:
        form = self.form
        self.assumes_first_entry &= key != "is_undated"
        if self.assumes_first_entry and form.replaces_somebody():  # That is a change, which needs its date.
            form.get_control("is_undated", QCheckBox).setChecked(False)

        if form.day is not None and form.day != self._shown_day:
            self._shown_day = form.day
            load = partial(self._context.opened.committees.board_lines, form.day, self._commission_id)
            act(self._context, lambda _progress: load(), on_done=self._show_lines)

    def _show_lines(self, lines: Sequence[BoardLine]) -> None:
        self.form.show_lines(lines)
        self.form.refresh()


@needs(Permission.SECRETARIAT)
def open_board_dialog(
    page: Page,
    then: Callable[[], object] | None = None,
    *,
    kind: CommitteeKind = CommitteeKind.BOARD,
    committee_id: int | None = None,
    held_on: date = date.max,
) -> None:
    """Open the table as it stands today, or at an earlier meeting of a committee; call ``then`` once it is saved."""
    day = min(held_on, page.context.today())
    commission_id = None if kind in GOVERNING_KINDS else committee_id
    load = partial(page.context.opened.committees.board_choices, day, kind, commission_id)

    def show(choices: BoardChoices) -> None:
        form = BoardForm(choices, kind, page.context.today)
        dialog = BoardDialog(page, form, commission_id, then)
        dialog.assumes_first_entry = choices.is_first_entry and len(choices.lines) > 1
        dialog.begin({"changed_on": day} if form.is_commission else {})
        dialog.follow_form()
        form.focus("changed_on" if form.day is None else "person_0")

    act(page.context, lambda _progress: load(), on_done=show, owner=page)


def format_members_question(kind: CommitteeKind) -> str:
    if kind is CommitteeKind.BUREAU:
        return _("Who are the officers?")
    return _("Who sits on the board?") if kind is CommitteeKind.BOARD else _("Who is in this commission?")
