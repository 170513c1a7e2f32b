"""What stands in the middle of a sitting where nothing is voted: its opening, a point talked about, its end."""

from __future__ import annotations

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QGridLayout, QLineEdit, QWidget

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.bodies.rows import MandateRow
from secretariat.bodies.rules import Function
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.ui.meetings.words import some_names
from secretariat.ui.scans import read_codes
from secretariat.ui.sitting import words
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.sitting.officer_names import half_names, whole_names
from secretariat.ui.sitting.picker import PersonPicker
from secretariat.ui.sitting.resolution import plain_text
from secretariat.ui.sitting.seat import StripSeat
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.widgets.basics import KeyCap, Pill, boxed, button, column, label, row, spaced
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card


class OpeningCard(Card):
    """Opens the sitting, or says that it cannot be held; also changes its officers once it is open."""

    open_asked = Signal(object)
    failed_asked = Signal(object)
    officers_given = Signal(object)
    advance_asked = Signal()
    arrivals_asked = Signal(object)
    left = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(24, 20, 24, 20), spacing=14, parent=parent)
        self._meeting_id = 0
        self._chair_id: int | None = None
        self._live: LiveSitting | None = None
        self._in_office: tuple[MandateRow, ...] = ()
        self._actor = ""
        self.title = label(_("Open the sitting"), "title")
        self.said = label("", "muted", wrap=True)
        self.chair = PersonPicker(_("Three letters, then Enter"), _("Answers"), parent=self)
        self.chair.hide()  # its field and its answers stand in the grid
        self.chair.field.setAccessibleName(_("Chair of the sitting"))
        self.chair.most_lines = 3
        self.chair.answers.setFocusPolicy(Qt.FocusPolicy.ClickFocus)  # ↓ leads there; Tab, to the next officer
        read_codes(self.chair.field, reads=False)  # people are arriving while the cursor is here
        self.secretary, self.tellers = QLineEdit(), QLineEdit()
        grid = QGridLayout()
        spaced(grid, spacing=12)
        self.chair_row = FieldRow(_("Chair of the sitting"), self.chair.field)
        grid.addWidget(self.chair_row, 0, 0, 1, 2)
        grid.addLayout(column(self.chair.said, self.chair.answers, spacing=4), 1, 0, 1, 2)
        grid.addWidget(FieldRow(_("Secretary of the sitting"), self.secretary), 2, 0)
        grid.addWidget(FieldRow(_("Tellers"), self.tellers), 2, 1)
        self.half_named = label("", "small", tone="warn", wrap=True)
        self.half_named.hide()
        grid.addWidget(self.half_named, 3, 0, 1, 2)
        self.strip = ResultStrip()
        self.unsent = ResultStrip(
            "warn",
            _("No sending of convocations is noted"),
            _("What is decided without a convocation may be annulled."),
        )
        self.open = button(_("Open the sitting"), "primary", icon="play", large=True, on=self.act)
        self.failed = button(_("Record that the quorum fails"), icon="x", large=True, on=self._fail)
        self.keep = button(_("Record the officers"), "primary", large=True, on=self._give_officers)
        self.back = button(_("Back"), "quiet", on=self.left.emit)
        self.advance = button(_("Take in the votes"), icon="download", on=self.advance_asked.emit)
        self.noted = ResultStrip("info")
        self.take_noted = button(_("Check them in"), icon="check", compact=True, on=self._take_noted)
        self.noted.add_action(self.take_noted)
        key = KeyCap(pgettext("key", "Enter"))
        self.seat = StripSeat(boxed(row(self.open, key, 8, self.failed, self.keep, self.back, None)))
        self.add(self.title, self.said, self.noted, grid, self.strip, self.unsent, row(self.advance, None), self.seat)
        self.chair.picked.connect(self._choose_chair)
        self.chair.nobody.connect(lambda _text: self._go_to_secretary())
        self.chair.field.textEdited.connect(lambda _text: self._forget_chair())
        self.secretary.returnPressed.connect(self.tellers.setFocus)
        self.tellers.returnPressed.connect(self._next)
        for field in (self.secretary, self.tellers):
            field.editingFinished.connect(self._complete_names)

    def know(self, in_office: tuple[MandateRow, ...], actor: str) -> None:
        """Take who holds a mandate and who works here: they are named in one word, like those who are there."""
        self._in_office, self._actor = in_office or self._in_office, actor

    def show_live(self, live: LiveSitting, finder: Finder) -> None:
        """Show the quorum of this moment, and officers already known; what is typed stays."""
        is_other = self._live is None or self._live.sheet.meeting.id != live.sheet.meeting.id
        self._live, self._meeting_id = live, live.sheet.meeting.id
        self.chair.finder = finder
        if is_other:
            self._fill(live)
        elif not live.is_open and not self.chair.field.text() and not self.chair.field.hasFocus():
            self._fill_chair(live)
        if not (live.is_open or self.secretary.text() or self.secretary.isModified() or self.secretary.hasFocus()):
            self.secretary.setText(self._secretary_there(live))
        quorum = live.moment.quorum
        is_open = live.is_open
        self.title.setText(_("Officers of the sitting") if is_open else _("Open the sitting"))
        if quorum.threshold is None:
            self.strip.set_result("ok", _("No quorum is asked for"), words.margin_sentence(quorum))
        elif quorum.is_reached:
            self.strip.set_result("ok", _("The quorum is reached"), words.missing_text(quorum))
        else:
            why = f"{words.missing_text(quorum)} {words.uncounted_text(live)}"
            self.strip.set_result("warn", _("The quorum is not reached yet"), why.strip())
        self.strip.setVisible(not is_open)
        names = [live.name(each.party_id) for each in _noted(live)]
        said = ngettext(
            "{count} person was noted present beforehand", "{count} persons were noted present beforehand", len(names)
        )
        self.noted.set_result("info", *((said, some_names(names)) if names else ("", "")))
        meeting = live.sheet.meeting
        self.unsent.setVisible(not is_open and (meeting.convened_on is None or bool(meeting.to_send_count)))
        self.said.setText(
            _(
                "Names are corrected until the next vote, or until who chairs has left."
                " After that, whoever else is named takes over now, and the minutes say so."
            )
            if is_open
            else _("People are checked in at the left. Votes are taken once the sitting is open.")
        )
        self.advance.setVisible(not is_open and bool(ways_in_advance(live.sheet.statutes)))
        self.open.setVisible(not is_open)
        self.failed.setVisible(not is_open and not quorum.is_reached)
        self.open.setEnabled(quorum.is_reached)
        self.keep.setVisible(is_open)
        self.back.setVisible(is_open)

    def fill_officers(self) -> None:
        """Show the officers recorded."""
        if self._live is not None:
            self._fill(self._live)

    def _fill(self, live: LiveSitting) -> None:
        self._fill_chair(live)
        self.secretary.setText(live.sheet.secretary)
        self.tellers.setText(live.sheet.tellers)
        self.half_named.hide()

    def _secretary_there(self, live: LiveSitting) -> str:
        """The secretary of the association, once there in person."""
        holders = {seat.person for seat in self._in_office if seat.function is Function.SECRETARY}
        return min(holders & _there(live).keys(), default="") if holders else ""

    def known_names(self) -> set[str]:
        """Who is named in one word."""
        there = _there(self._live) if self._live is not None else {}
        return {*there, *(seat.person for seat in self._in_office), self._actor} - {""}

    def _complete_names(self) -> None:
        """Write out, where it was typed, each name that was only begun; say which the minutes would print by half."""
        there = _there(self._live) if self._live is not None else {}
        known = self.known_names()
        fields: list[QLineEdit] = [self.secretary, self.tellers]
        if self._chair_id is None:
            fields.insert(0, self.chair.field)
        for field in fields:
            if (whole := whole_names(field.text(), known)) != field.text().strip():
                field.setText(whole)
                if field is self.chair.field:
                    self._chair_id = there.get(whole)
                    self.chair.answers.hide()
        half = next((name for field in fields for name in half_names(field.text())), "")
        self.half_named.setText(_("“{name}”: write first name and family name, as the minutes give them.", name=half))
        self.half_named.setVisible(bool(half))

    def _go_to_secretary(self) -> None:
        self._complete_names()
        self.secretary.setFocus()
        self.secretary.selectAll()

    def _fill_chair(self, live: LiveSitting) -> None:
        """Who was named; else the president, once there: nobody who is away chairs because a field said so."""
        sheet, president = live.sheet, live.sheet.president_id
        is_proposed = not sheet.chaired_by and president is not None and live.is_there(president)
        self._chair_id = sheet.chair_id or (president if is_proposed else None)
        name = sheet.chaired_by or (_person(live, self._chair_id) if self._chair_id is not None else "")
        if self._chair_id is not None and live.elector(self._chair_id) is None:
            self._chair_id = None
        self.chair.field.setText(name)

    def command(self) -> OpenSitting:
        """What is typed."""
        self._complete_names()
        return OpenSitting(
            meeting_id=self._meeting_id,
            chair_id=self._chair_id,
            chaired_by=self.chair.field.text().strip(),
            secretary=self.secretary.text().strip(),
            tellers=self.tellers.text().strip(),
        )

    def act(self) -> None:
        """Entrée: open, when the quorum is there; on the other buttons, what they say."""
        if self.failed.hasFocus():
            self._fail()
        elif self.take_noted.hasFocus():
            self._take_noted()
        elif self.keep.hasFocus():
            self._give_officers()
        elif not self.open.isHidden() and self.open.isEnabled():
            self.open_asked.emit(self.command())

    def _take_noted(self) -> None:
        if self._live is not None:
            self.arrivals_asked.emit(_noted(self._live))

    def _fail(self) -> None:
        self.failed_asked.emit(self.command())

    def _give_officers(self) -> None:
        self.officers_given.emit(self.command())

    def _next(self) -> None:
        target = self.open if self.keep.isHidden() else self.keep
        wanted = target if target.isEnabled() else self.failed
        # Once this Entrée is over: it goes to a button, and does not press it.
        QTimer.singleShot(0, wanted, wanted.setFocus)

    def _forget_chair(self) -> None:
        self._chair_id = None

    def _choose_chair(self, party_id: int, _with_control: bool) -> None:
        live = self._live
        if live is not None and party_id:
            self._chair_id = party_id
            self.chair.field.setText(_person(live, party_id))
            self.chair.answers.hide()
        self._go_to_secretary()


def _noted(live: LiveSitting) -> list[CheckIn]:
    return [
        CheckIn(meeting_id=live.sheet.meeting.id, party_id=party_id, mode=mode, person=person)
        for party_id, mode, person in live.sheet.noted
        if not live.is_there(party_id)
    ]


def _there(live: LiveSitting) -> dict[str, int | None]:
    """The persons who are there, each with the voter for whom they came."""
    came = {party_id: live.last_of(party_id) for party_id in live.there()}
    return {
        (last.person if last is not None else "") or _person(live, party_id): (
            party_id if live.elector(party_id) is not None else None
        )
        for party_id, last in came.items()
    }


def _person(live: LiveSitting, party_id: int) -> str:
    """Who sits: in an assembly the person of a member, in a body the holder of the seat."""
    elector = live.elector(party_id)
    if elector is not None and live.sheet.meeting.kind in ASSEMBLIES and elector.representative:
        return elector.representative
    return live.name(party_id)


class ClosedCard(Card):
    """After the closing: what was held, and where to go on."""

    left = Signal()
    second_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(24, 20, 24, 20), spacing=12, parent=parent)
        self.title = label("", "title", wrap=True)
        self.text = label("", "muted", wrap=True)
        self.minutes = button(_("Go to the minutes"), "primary", large=True, icon="file", on=self.left.emit)
        self.second = button(
            _("Prepare the second convocation"), "primary", large=True, icon="send", on=self.second_asked.emit
        )
        self.add(self.title, self.text, row(self.minutes, self.second, None))

    def take_focus(self) -> None:
        """Go to what comes next."""
        (self.minutes if self.second.isHidden() else self.second).setFocus()

    def act(self) -> None:
        """Entrée: to the minutes, or to the second convocation."""
        (self.left if self.second.isHidden() else self.second_asked).emit()

    def show_live(self, live: LiveSitting) -> None:
        """Say how it ended."""
        sheet = live.sheet
        assert sheet.closed_at is not None
        has_failed = sheet.meeting.state is MeetingState.QUORUM_FAILED
        at = live.clock(sheet.closed_at)
        self.title.setText(
            _("The quorum was not reached at {time}", time=at)
            if has_failed
            else _("The sitting was closed at {time}", time=at)
        )
        said = words.missing_text(live.moment.quorum)
        self.text.setText(
            _("{figures} A second meeting is called on the same agenda.", figures=said)
            if has_failed
            else _("Arrivals, departures, votes and notes are kept: the minutes are written from them.")
        )
        self.minutes.setVisible(not has_failed)
        self.second.setVisible(has_failed)


class TalkCard(Card):
    """Title and details of the point; Entrée goes on, after the last one to the closing."""

    next_asked = Signal()
    close_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 16, 20, 16), spacing=10, parent=parent)
        self._is_last = False
        self.place, self.kind = Pill(), Pill()
        self.title = label("", "title", wrap=True)
        self.text = label("", "lead", wrap=True)
        self.next = button("", "primary", icon="right", large=True, on=self.act)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.add(row(self.place, self.kind, None), self.title, self.text, row(self.next, self.key, None))

    def show_point(self, point: Point, *, following: str) -> None:
        """Show an item of the agenda."""
        self.place.set_state(_("Point {number}", number=point.number), "info")
        self.kind.set_state(_("No vote"), "neutral")
        self.title.setText(point.title)
        item = point.item
        said = [item.presenter, plain_text(item.details)] if item is not None else []
        self.text.setText("\n".join(part for part in said if part))
        self.text.setVisible(any(said))
        self._offer(_("Go to {number}", number=following) if following else "")

    def show_end(self) -> None:
        """Nothing is left to be voted."""
        self.place.set_state("")
        self.kind.set_state(_("Agenda done"), "ok", "done")
        self.title.setText(_("Every point has been dealt with"))
        self.text.setText(_("Close the sitting (F9) when nobody asks to speak any more. Notes may still be taken."))
        self.text.show()
        self._offer("")

    def act(self) -> None:
        """Entrée."""
        (self.close_asked if self._is_last else self.next_asked).emit()

    def _offer(self, verb: str) -> None:
        self._is_last = not verb
        self.next.setText(verb or _("Close the sitting"))
