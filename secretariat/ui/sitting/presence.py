"""The left of the sitting: the quorum of this moment, check-in, departures, and who came and went."""

from __future__ import annotations

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import no_vote_text
from secretariat.meetings.sitting.rules import Elector, Mode
from secretariat.ui.sitting import words
from secretariat.ui.sitting.correction import CorrectionPanel
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.sitting.people import PeopleList, PersonLine
from secretariat.ui.sitting.picker import PersonPicker
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.widgets.basics import KeyCap, Pill, button, column, label, line, row
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel

WIDTH = 336
GAUGE, SMALL_GAUGE = 226, 140
_DOUBLED = 1500  # milliseconds: an Entrée too many after a name or a card opens no sitting


class QuorumPanel(Panel):
    """The gauge, its legend, and how much is left over or missing."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(16, 12, 16, 12), spacing=4, parent=parent)
        self.title, self.pill = label(_("Quorum"), "sub"), Pill()
        self.gauge = Gauge(GAUGE)
        self.legend = Legend()
        self.sentence = label("", "small", wrap=True)
        self.add(
            row(self.title, None, self.pill),
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
        )

    def show_moment(self, live: LiveSitting) -> None:
        """Show who counts now."""
        quorum, statutes = live.quorum, live.sheet.statutes
        self.title.setText(_("Quorum") if live.part_quorum is None else _("Quorum, extraordinary part"))
        has_remote = statutes.quorum_counts_remote or quorum.threshold is None
        parts = words.quorum_parts(quorum, with_remote=has_remote, with_proxies=statutes.quorum_counts_represented)
        margin = words.margin_sentence(quorum)
        caption = words.quorum_unit(quorum)
        if quorum.threshold is None:
            self.pill.set_state(_("No quorum"), "neutral", "none")
        elif quorum.is_reached:
            self.pill.set_state(_("Reached"), "ok", "done")
        else:
            # Before the opening people are still coming: nothing is wrong yet.
            self.pill.set_state(_("Not reached"), "bad" if live.is_open else "warn", "act")
        self.gauge.set_gauge(
            parts,
            total=max(quorum.base, 1),
            threshold=quorum.threshold or 0,
            figure=f"{quorum.counted}",
            caption=caption,
            sentence=_(
                "Quorum: {figure} {caption}. {state}.", figure=quorum.counted, caption=caption, state=self.pill.text
            ),
        )
        self.legend.set_parts(words.quorum_parts(quorum, with_proxies=statutes.proxies_allowed))
        self.sentence.setText(margin)

    def set_low(self, is_low: bool) -> None:
        """Take less room on a low window."""
        self.gauge.set_width(SMALL_GAUGE if is_low else GAUGE)
        self.sentence.setVisible(not is_low)


class DoorPanel(Panel):
    """F2: somebody arrives. F3: somebody leaves, and may give a pouvoir to somebody who stays."""

    arrives = Signal(int, object, str)  # with the number of the card
    leaves = Signal(int, object)
    undo_asked = Signal(int)
    newcomers_asked = Signal()
    opening_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(16, 10, 16, 8), spacing=8, parent=parent)
        self._undoes = 0
        self._resting = QTimer(self, singleShot=True, interval=_DOUBLED)
        self._lender: QWidget | None = None  # what had the cursor when an arrival was begun there
        self._live: LiveSitting | None = None
        self._finder = Finder(())
        self._leaving: int | None = None
        self.title = label(_("Arrivals"), "sub")
        self.mode = Segment(((Mode.ROOM.value, _("Room")), (Mode.REMOTE.value, _("Video"))), name=_("How they attend"))
        self.departure = button(_("Departure"), "link", compact=True, on=self.begin_departure)
        self.arrival = PersonPicker(_("Card or name of the member"), _("Answers"), large=True)
        self.arrival.field.setToolTip(_("Enter: in the room or as chosen; Ctrl+Enter: the other way."))
        self.leaver = PersonPicker(_("Who leaves?"), _("People present"), large=True)
        self.holder = PersonPicker(_("Proxy to… (Enter: none)"), _("People present"), large=True)
        self.who = label("", "strong", wrap=True)
        self.correction = CorrectionPanel()
        self.said = ResultStrip()
        self.undo = button(_("Undo"), "link", compact=True, on=lambda: self.undo_asked.emit(self._undoes))
        self.said.add_action(self.undo)
        self.newcomers = button(
            _("A new member?"),
            "link",
            compact=True,
            on=self.newcomers_asked.emit,
            tip=_("Add who joined since the roll was frozen"),
        )
        self._key = KeyCap("F2")
        self.back = button(_("Back"), "link", compact=True, on=self.end_departure)
        self._head = row(self.title, None, self.mode, self._key, self.back)
        self.add(
            self._head,
            self.who,
            self.arrival,
            self.leaver,
            self.holder,
            self.correction,
            row(self.said, None, self.departure),
            row(self.newcomers, None),
        )
        self._connect()
        self.end_departure()
        self.say("ok", "")

    def _connect(self) -> None:
        self.arrival.picked.connect(self._arrive)
        self.arrival.nobody.connect(self._say_nobody)
        self.arrival.nobody.connect(self._offer_newcomers)
        self.arrival.nobody.connect(self.give_back)
        self.arrival.field.textEdited.connect(self._begin_looking)
        self.arrival.answers.selectionModel().currentChanged.connect(lambda *_places: self._offer_correction())
        self.correction.begun.connect(self._ask_reason)
        self.leaver.picked.connect(self._choose_leaver)
        self.leaver.nobody.connect(self._say_nobody)
        self.leaver.field.left_out.connect(self.end_departure)
        self.holder.picked.connect(self._leave)
        self.holder.nobody.connect(self._say_nobody)
        self.holder.field.left_out.connect(self.begin_departure)

    def set_live(self, live: LiveSitting, finder: Finder) -> None:
        """Work on another sitting, or on the same one read again."""
        meeting = live.sheet.meeting
        if self._live is None or self._live.sheet.meeting.id != meeting.id:
            self._resting.start()
            is_by_video = bool(meeting.video_link) and not meeting.place and live.sheet.statutes.remote_allowed
            self.mode.choose((Mode.REMOTE if is_by_video else Mode.ROOM).value)
        self._live, self._finder = live, finder
        self.correction.is_frozen = meeting.roll_frozen_at is not None
        for picker in (self.arrival, self.leaver, self.holder):
            picker.finder = finder
            picker.describe = self._describe
        self.arrival.last = lambda: frozenset(live.there())
        self.leaver.keep = live.is_there
        self.holder.keep = lambda party_id: party_id in live.moment.present and party_id != self._leaving
        self.setEnabled(live.sheet.closed_at is None)

    @property
    def chosen_mode(self) -> Mode:
        return Mode(self.mode.current())

    @property
    def is_departing(self) -> bool:
        return not self.leaver.isHidden() or not self.holder.isHidden()

    @property
    def is_busy(self) -> bool:
        """Whether Échap first goes back to arrivals."""
        return self.is_departing or self.correction.is_asking

    def begin_arrival(self) -> None:
        """F2."""
        self._lender, self.arrival.has_keys = None, True
        self.end_departure()
        self.arrival.field.setFocus()
        self.arrival.field.selectAll()

    def begin_with(self, text: str) -> bool:
        """A name or a code was begun elsewhere and goes on here; false once the door is closed."""
        if self.isEnabled():
            lender = self.window().focusWidget()
            self.begin_arrival()
            self._lender, self.arrival.has_keys = lender, False  # « A2 » may still be meant as a count
            self.arrival.field.insert(text)
        return self.isEnabled()

    def give_back(self) -> bool:
        """Put the cursor back where an arrival was begun without F2, so that counting goes on; whether there is one."""
        lender, self._lender, self.arrival.has_keys = self._lender, None, True
        if lender is None or not isValid(lender) or not lender.isVisible():
            return False
        self.arrival.clear()
        lender.setFocus()
        return True

    def take_focus(self) -> None:
        """What the window asks of a search field."""
        self.begin_arrival()

    def begin_departure(self) -> None:
        """F3."""
        self._leaving = None
        self._show(self.leaver)
        self.title.setText(_("Departure"))
        self.leaver.clear()
        self.leaver.field.setFocus()

    def end_departure(self) -> None:
        """Back to arrivals."""
        focus = self.focusWidget()
        had_focus = focus is not None and focus is not self.arrival.field and focus.isVisibleTo(self)
        self._leaving = None
        self.title.setText(_("Arrivals"))
        self._show(self.arrival)
        if had_focus:
            self.arrival.field.setFocus()

    def say(self, tone: str, text: str, detail: str = "", *, undoes: int = 0) -> None:
        """Say in place what was done or refused; « Annuler » takes back the entry that it ``undoes``."""
        self._undoes = undoes
        self.undo.setVisible(bool(undoes))
        self.newcomers.hide()
        self.said.set_result(tone, text, detail)
        self.said.setAccessibleName(f"{text}. {detail}" if detail else text)

    def _begin_looking(self, _text: str) -> None:
        self.said.hide()
        self.newcomers.hide()
        self._offer_correction()

    def _offer_newcomers(self) -> None:
        """Who is not found at an assembly may have joined that evening."""
        self.newcomers.setVisible(self._live is not None and self._live.sheet.meeting.kind in ASSEMBLIES)

    def _offer_correction(self) -> None:
        """Below the answers, for the current one when it has no vote."""
        current = self.arrival.answers.current_id() if self.arrival.field.text() else None
        live = self._live
        self.correction.offer_for(live.elector(current) if live is not None and current is not None else None)

    def _ask_reason(self) -> None:
        for widget in (self.arrival, self.said, self.departure):
            widget.hide()
        self.back.show()

    def _show(self, picker: PersonPicker) -> None:
        is_arrival = picker is self.arrival
        for each in (self.arrival, self.leaver, self.holder):
            each.setVisible(each is picker)
            if each is not picker:
                each.clear()
        self.correction.offer_for(None)
        for beside in (self.departure, self.mode, self._key):
            beside.setVisible(is_arrival)
        self.back.setVisible(not is_arrival)
        self.who.setVisible(picker is self.holder)

    def _describe(self, elector: Elector) -> PersonLine:
        live = self._live
        assert live is not None
        last = live.last_of(elector.party_id)
        detail = " · ".join(part for part in (elector.representative, elector.number) if part)
        if not live.is_there(elector.party_id):
            if not elector.may_vote:
                detail = no_vote_text(elector.reasons) or _("no vote")
            return PersonLine(
                id=elector.party_id,
                icon="user" if elector.may_vote else "alert",
                token="text2" if elector.may_vote else "warn",
                text=elector.name,
                detail=detail,
            )
        at = live.clock(last.at) if last is not None else ""
        picture, token = words.MODE_ICONS[last.mode if last is not None else Mode.ROOM]
        return PersonLine(
            id=elector.party_id,
            icon=picture,
            token=token,
            text=elector.name,
            detail=detail,
            right=at,
            is_faint=self.arrival.isVisibleTo(self),
        )

    def _arrive(self, party_id: int, with_control: bool) -> None:
        live, is_doubled = self._live, self._resting.isActive()
        self._resting.start()
        if live is None:
            return
        if not party_id:
            if not is_doubled and not live.is_open and live.there():
                self.opening_asked.emit()
            return
        mode = self.chosen_mode
        if with_control:
            mode = Mode.REMOTE if mode is Mode.ROOM else Mode.ROOM
        last = live.last_of(party_id)
        if live.is_there(party_id) and last is not None and last.mode is mode:
            self.say("warn", live.name(party_id), _("already checked in at {time}", time=live.clock(last.at)))
        else:
            self.arrives.emit(party_id, mode, self._finder.card_number(self.arrival.field.text()))
        self.arrival.clear()
        self.give_back()
        if not self.correction.is_asking:  # who came in without a vote may still pay at the door
            self.correction.offer_for(live.elector(party_id))

    def _choose_leaver(self, party_id: int, _with_control: bool) -> None:
        live = self._live
        if live is None or not party_id:
            return
        self._leaving = party_id
        may_give_proxy = party_id in live.moment.present or party_id in live.sheet.non_voting_giver_ids
        if may_give_proxy and live.sheet.statutes.proxies_allowed:
            said = _("{name} leaves.", name=live.name(party_id))
            if givers := [live.name(each) for each in live.moment.givers_of(party_id)]:
                said += " " + ngettext(
                    "The proxy of {names} will no longer be counted in these hands.",
                    "The proxies of {names} will no longer be counted in these hands.",
                    len(givers),
                    names=enumeration(givers),
                )
            self.who.setText(said)
            self._show(self.holder)
            self.holder.field.setFocus()
        else:
            self._leave(0, False)

    def _leave(self, holder_id: int, _with_control: bool) -> None:
        if self._leaving is not None:
            self.leaves.emit(self._leaving, holder_id or None)

    def _say_nobody(self, text: str) -> None:
        self.say("warn", text)


class PresenceColumn(QWidget):
    """Quorum, door, and the list of arrivals and departures."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFixedWidth(WIDTH)
        self._is_low = False
        self.quorum = QuorumPanel()
        self.door = DoorPanel()
        self.movements = PeopleList(_("Arrivals and departures"))
        self.movements.setMinimumHeight(24)  # answers and the gauge come first on a low window
        self.none = label(_("Nobody has come yet. Scan a card, or type three letters and Enter."), "small", wrap=True)
        self.none.setContentsMargins(16, 8, 16, 8)
        rest = Panel("surface", margins=(0,), spacing=0)
        rest.add(self.none, (self.movements, 1))
        rest.content.addStretch(0)
        self.setLayout(column(self.quorum, line(), self.door, (rest, 1), spacing=0))

    def set_low(self, is_low: bool) -> None:
        """Take less room on a low window."""
        self._is_low = is_low
        self.none.setVisible(not is_low and not self.movements.lines())
        self.quorum.set_low(is_low)
        for picker in (self.door.arrival, self.door.leaver, self.door.holder):
            picker.most_lines = 2 if is_low else 5

    def show_live(self, live: LiveSitting) -> None:
        """Show the moment and the movements."""
        self.quorum.show_moment(live)
        lines = words.movement_lines(live)
        self.movements.show_lines(lines)
        self.none.setVisible(not lines and not self._is_low)
        self.movements.setVisible(bool(lines))
