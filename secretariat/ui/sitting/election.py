"""An election in the middle of the sitting: rounds, ballots, votes of each candidate, lots, who is elected."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.fields import made_from
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.voting.commands import RecordRound
from secretariat.meetings.voting.phrases import round_explanation
from secretariat.meetings.voting.rows import ElectionRow, RoundRow, VoterRow
from secretariat.meetings.voting.rules.elections import RoundOutcome, keeps_seat, needs_absolute
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.meetings.voting.rules.words import (
    ELECTION_KIND_LABELS,
    ElectionKind,
    ResolutionState,
    RoundState,
    VoteMethod,
    Way,
)
from secretariat.ui.pause import pause
from secretariat.ui.sitting import words
from secretariat.ui.sitting.candidates import CandidatesCard
from secretariat.ui.sitting.digits import CountField
from secretariat.ui.sitting.election_words import (
    counted_text,
    elected_text,
    judged,
    mandates_text,
    online_text,
    seats_text,
    undated,
    vacant_text,
)
from secretariat.ui.sitting.reading import Preview
from secretariat.ui.sitting.resolution import ballot_link, candidates_link, flowing, import_link, tighten, way_tag
from secretariat.ui.sitting.round_boxes import fill_boxes, with_online
from secretariat.ui.sitting.seat import StripSeat
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.sitting.voters import VotersCard
from secretariat.ui.widgets.basics import KeyCap, Pill, button, column, label, row
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.tabbing import set_tab_order

KEEP_MS = 700


@dataclass(frozen=True, slots=True)
class _ElectionPrompt:
    """The content of the result strip, with the label (``action``) and the state of its main button."""

    tone: str
    text: str
    detail: str
    action: str
    is_enabled: bool = True


class ElectionView(QWidget):
    """Shows one election; asks for what is to be recorded by signals."""

    open_asked = Signal(int)
    counts_typed = Signal(object)
    close_asked = Signal(int, object, bool, bool)
    way_pressed = Signal()
    whole_asked = Signal()
    print_asked = Signal()
    candidates_asked = Signal()
    import_asked = Signal()
    lot_asked = Signal(int, object)  # with those whose day of birth would decide
    end_asked = Signal(int)
    withdraw_asked = Signal(int)
    next_asked = Signal()
    marked = Signal(int, int, bool)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._election: ElectionRow | None = None
        self._live: LiveSitting | None = None
        self._is_paused = False
        self._following = ""
        self._preview: Preview | None = None
        self._before: RecordRound | None = None  # what is in the file, over which one types
        self.card, self.place, self.secret = Card(margins=(20, 14, 20, 14), spacing=8), Pill(), Pill()
        self.way, self.ballot = way_tag(self.way_pressed.emit), ballot_link(self.print_asked.emit)
        self.stand = candidates_link(self.candidates_asked.emit)
        self.whole = button(
            _("A seat for each: vote the whole list at once"),
            "link",
            icon="people",
            compact=True,
            on=self.whole_asked.emit,
        )
        self.bring = import_link(self.import_asked.emit)
        self.title = label("", "title", wrap=True)
        self.said = label("", "lead", wrap=True)
        self.card.add(row((flowing(self.place, self.secret, self.way), 1), self.ballot), self.title, self.said)
        self.ballots, self.blank, self.null = (
            CountField(_("Ballots in the box")),
            CountField(_("Blank")),
            CountField(_("Null")),
        )
        self._totals = Card(margins=(20, 10, 20, 10), spacing=4)
        self._totals.add(
            row(
                label(_("Ballots in the box"), "medium"),
                self.ballots,
                16,
                label(_("Blank")),
                self.blank,
                16,
                label(_("Null")),
                self.null,
                None,
            )
        )
        self.expressed = label("", "small", wrap=True)
        self._totals.add(self.expressed)
        self.candidates = CandidatesCard()
        self.candidates.typed.connect(self._typed)
        self.candidates.moved.connect(self._move)
        self.candidates.withdraw_asked.connect(self.withdraw_asked)
        self.candidates.arranged.connect(self._order_boxes)
        self.strip = ResultStrip()
        self.seat = StripSeat(self.strip)
        self.main = button("", "primary", icon="right", large=True, on=self.act)
        self.lot = button(_("Draw lots"), icon="grid", large=True, on=self._draw)
        self.end = button(_("End the election"), large=True, on=self._end)
        self.enter_key = KeyCap(pgettext("key", "Enter"))
        for each in (self.lot, self.end, self.main, self.enter_key):
            self.strip.add_action(each)
        self.voters, self._votes = VotersCard(), 0
        self.voters.hide()
        self.voters.marked.connect(self._mark)
        self.setLayout(
            column(
                self.card,
                self._totals,
                self.candidates,
                self.seat,
                flowing(self.stand, self.whole, self.bring),
                self.voters,
                spacing=12,
            )
        )
        self._keep = pause(self, KEEP_MS, self._say_typed)
        for field in (self.ballots, self.blank, self.null):
            field.textEdited.connect(self._typed)
            field.moved.connect(self._move)

    # What is shown

    def show_election(
        self,
        election: ElectionRow,
        live: LiveSitting,
        *,
        is_paused: bool,
        following: str,
        preview: Preview | None,
        voters: Sequence[VoterRow] = (),
        has_item: bool = False,
    ) -> None:
        """Show an election as it was read; numbers being typed stay."""
        self._election, self._live, self._is_paused = election, live, is_paused
        self._following, self._preview = following, preview
        round_ = self._open_round
        number = election.round_rows[-1].number if election.round_rows else 1
        self.place.set_state(_("Round {number} of {count}", number=number, count=election.rounds), "info")
        self.way.setText(_(ELECTION_KIND_LABELS[election.kind]))
        self.way.setEnabled(not election.is_closed and all(each.figures is None for each in election.round_rows))
        self.ballot.setVisible(not election.is_closed and bool(election.standing))
        self.bring.setVisible(not election.is_closed and bool(ways_in_advance(live.sheet.statutes)))
        is_prepared = not election.round_rows and not election.is_closed
        self.stand.setVisible(is_prepared and has_item)
        self.whole.setVisible(is_prepared and election.fits_seats and election.way is Way.FOR_AGAINST)
        self.secret.set_state(_("Secret ballot") if election.is_secret else "", "plum")
        self.title.setText(election.title)
        seats = ngettext("{count} seat to fill", "{count} seats to fill", election.seats)
        body = _("{seats} in “{body}”.", seats=seats, body=election.body)
        approved = _("Those who have more yes than no are elected, up to the number of seats.")
        self.said.setText(f"{body} {approved}" if self._is_approved else body)
        if self.candidates.show_candidates(election, round_):
            self._before = None
            self._order_boxes()
        shown = round_ or (election.round_rows[-1] if election.round_rows else None)
        if shown is not None:
            self._show_counts(shown)
        for field in (self.ballots, self.blank, self.null, *self.candidates.boxes):
            field.setReadOnly(round_ is None)
        self._totals.setVisible(shown is not None)
        self._votes = sum(each.votes for each in voters)  # with those who voted and left, or in advance
        self.voters.show_voters(
            voters,
            VoteMethod.SECRET,
            ResolutionState.OPEN if round_ is not None else ResolutionState.PENDING,
            round_.voted_votes if round_ is not None else 0,
        )
        self._refresh()

    def _show_counts(self, shown: RoundRow) -> None:
        papers = {"ballot_count": self.ballots, "blank_count": self.blank, "null_count": self.null}
        noes = {-id_: field for id_, field in self.candidates.noes.items()}
        fill_boxes({**papers, **self._fields, **noes}, shown, self._command(shown))
        self.go_on_from(made_from(RecordRound, shown, round_id=shown.id))

    def follow(self, live: LiveSitting) -> None:
        """Somebody came or left."""
        self._live = live
        if self._election is not None:
            self._refresh()

    def take_focus(self) -> None:
        """Go to the first number, or to the button."""
        (self.ballots if self._open_round is not None else self.main).setFocus()

    def act(self) -> None:
        """Entrée: what the button says."""
        election = self._election
        if election is None or not self.main.isEnabled() or self.main.isHidden():
            return
        round_ = self._open_round
        if round_ is not None:
            self._keep.stop()
            self.close_asked.emit(round_.id, self._command(round_), self._is_approved, self._may_leave_tie)
        elif election.is_closed:
            self.next_asked.emit()
        elif self._is_to_end:
            self._end()
        else:
            self.open_asked.emit(election.id)

    def set_compact(self, is_compact: bool) -> None:
        """Take less room on a small window."""
        self.candidates.set_compact(is_compact)
        self.said.setVisible(not is_compact)
        tighten(self.card, is_compact)

    @property
    def takes_rest(self) -> bool:
        """Whether R means something."""
        return self._is_approved and self._open_round is not None

    def take_rest(self) -> Callable[[], None]:
        """R: a box of yes or no takes the valid ballots that the other leaves; what takes that back."""
        line = next((each.fields for each in self.candidates.lines.values() if self.focusWidget() in each.fields), [])
        field = next((each for each in (self.ballots, *line) if each is self.focusWidget()), None)
        if field is None:
            return lambda: None
        before, left = field.text(), self._expressed - sum(each.number for each in line if each is not field)

        def put(text: str) -> None:
            field.setText(text)
            self._typed(text)

        online = self._open_round.online_ballots if self._open_round is not None else 0
        put(str(max(left if line else self._votes - online, 0)))
        return lambda: put(before)

    def keep_now(self) -> None:
        """Record what is typed without waiting for the pause."""
        if self._keep.isActive():
            self._keep.stop()
            self._say_typed()

    @property
    def _is_approved(self) -> bool:
        return self._election is not None and self._election.kind is ElectionKind.APPROVAL

    @property
    def _may_leave_tie(self) -> bool:
        outcome = self._preview.outcome if self._preview is not None else None
        return outcome is not None and outcome.tie is not None and outcome.tie.may_wait

    @property
    def _expressed(self) -> int:
        return self.ballots.number - self.blank.number - self.null.number

    @property
    def _is_to_end(self) -> bool:
        """Whether an election has no further round: none is due, or the sitting is over."""
        election, live = self._election, self._live
        is_over = live is not None and live.sheet.closed_at is not None
        return election is not None and (is_over or not election.needs_next)

    @property
    def _fields(self) -> dict[int, CountField]:
        return self.candidates.fields

    @property
    def _open_round(self) -> RoundRow | None:
        rounds = self._election.round_rows if self._election is not None else ()
        return rounds[-1] if rounds and rounds[-1].state is RoundState.OPEN else None

    # Counting

    def _order_boxes(self) -> None:
        set_tab_order(self, (self.null, *self.candidates.boxes, self.lot, self.end, self.main))

    def _move(self, field: CountField, by: int) -> None:
        """To the next number that is typed, after the last one to the button; by 0 there at once, or proclaim."""
        fields = [self.ballots, self.blank, self.null, *self.candidates.boxes]
        at = fields.index(field) + by
        if not by and self.main.text() == _("Proclaim the election"):
            self.act()
        elif by and 0 <= at < len(fields):
            fields[at].setFocus()
        elif by >= 0:
            self.main.setFocus()

    def _typed(self, _text: str) -> None:
        self._preview = None
        self._refresh()
        self._keep.start()

    def _command(self, round_: RoundRow) -> RecordRound:
        room = RecordRound(
            round_id=round_.id,
            ballot_count=self.ballots.number,
            blank_count=self.blank.number,
            null_count=self.null.number,
            votes={id_: field.number for id_, field in self._fields.items() if field.text() and field.isEnabled()},
            against={id_: field.number for id_, field in self.candidates.noes.items() if field.number},
            before=self._before,
        )
        return with_online(room, round_, {id_ for id_, field in self._fields.items() if field.isEnabled()})

    def go_on_from(self, recorded: RecordRound) -> None:
        """What is typed from now on is typed over this."""
        self._before = replace(recorded, before=None)

    def _say_typed(self) -> None:
        round_ = self._open_round
        if round_ is not None:
            self.counts_typed.emit(self._command(round_))

    def _draw(self) -> None:
        round_ = self._open_round
        if round_ is not None and self._election is not None:
            self.lot_asked.emit(round_.id, undated(self._election, self._preview))

    def _end(self) -> None:
        if self._election is not None:
            self.end_asked.emit(self._election.id)

    def _mark(self, party_id: int, is_on: bool) -> None:
        round_ = self._open_round
        if round_ is not None:
            self.marked.emit(round_.id, party_id, is_on)

    def _refresh(self) -> None:
        election, live = self._election, self._live
        if election is None or live is None:
            return
        round_, expressed = self._open_round, self._expressed
        present, online = max(live.moment.votes, self._votes), round_.online_ballots if round_ is not None else 0
        # Online votes alone would be a partial result: show none until the ballots of the room are counted.
        awaits_room = bool(online) and present > online and not self.ballots.text()
        self.candidates.show_result(election, None if awaits_room else self._preview, expressed)
        expressed += round_.online.expressed if round_ is not None and not awaits_room else 0
        outcome = self._preview.outcome if self._preview is not None and not awaits_room else None
        self._update_count_summary(election, live, expressed, present - online)
        self._update_secondary_buttons(election, outcome)
        prompt = self._build_final_prompt(election) or self._build_blocked_prompt(live)
        if prompt is None and round_ is not None:
            prompt = self._build_counting_prompt(election, round_, expressed, present, awaits_room=awaits_room)
            if self._is_approved and prompt.is_enabled:
                prompt = self._adapt_prompt_to_approval(prompt, election, outcome)
        self._show_prompt(prompt or self._build_next_round_prompt(election))

    def _update_count_summary(self, election: ElectionRow, live: LiveSitting, expressed: int, room_votes: int) -> None:
        """Show how the latest round was decided or, until then, how many votes are counted."""
        explanation = round_explanation(election.round_rows[-1], election) if election.round_rows else ()
        is_absolute = needs_absolute(
            election.kind, len(election.round_rows), election.rounds, live.sheet.statutes.first_round_is_absolute
        )
        summary = counted_text(election, max(expressed, 0), room_votes, is_absolute=is_absolute)
        self.expressed.setText(" ".join(explanation) or f"{summary} {online_text(self._open_round)}".strip())

    def _update_secondary_buttons(self, election: ElectionRow, outcome: RoundOutcome | None) -> None:
        """Update the buttons that break a tie and that end the election between two rounds."""
        is_round_open = self._open_round is not None
        self.lot.setVisible(is_round_open and outcome is not None and outcome.tie is not None)
        self.lot.setText(_("Dates of birth…") if undated(election, self._preview) else _("Draw lots"))
        is_between_rounds = bool(election.round_rows) and not is_round_open and not election.is_closed
        self.end.setVisible(is_between_rounds and not self._is_to_end)
        self.end.setText(_("Leave vacant") if self._is_approved else _("End the election"))

    def _build_final_prompt(self, election: ElectionRow) -> _ElectionPrompt | None:
        """Return the prompt of an election that is closed or only remains to be ended, else ``None``."""
        if election.is_closed:
            action = _("Go to {number}", number=self._following) if self._following else _("Finish")
            detail = vacant_text(election) or mandates_text(election)
            return _ElectionPrompt("ok", elected_text(election), detail, action)
        if self._open_round is None and self._is_to_end:
            has_elected = any(map(keeps_seat, election.candidates))
            tone, action = ("ok", _("Proclaim those elected")) if has_elected else ("neutral", self.end.text())
            return _ElectionPrompt(tone, elected_text(election), vacant_text(election), action)
        return None

    def _build_blocked_prompt(self, live: LiveSitting) -> _ElectionPrompt | None:
        """Return the prompt of a meeting that has lost its quorum or is suspended, else ``None``."""
        # Voters who left while the tellers were counting do not block the round.
        have_voters_left = self._open_round is not None and self.ballots.number > live.moment.votes
        if not (live.moment.quorum.is_reached or have_voters_left):
            tone, text, detail = "bad", _("The quorum is lost"), words.missing_text(live.moment.quorum)
        elif self._is_paused:
            tone, text, detail = "warn", _("The sitting is suspended"), _("Resume it to go on.")
        else:
            return None
        return _ElectionPrompt(tone, text, detail, _("Close the round"), is_enabled=False)

    def _build_counting_prompt(
        self, election: ElectionRow, round_: RoundRow, expressed: int, present: int, *, awaits_room: bool
    ) -> _ElectionPrompt:
        """Check the counts typed for the open round, and return the prompt to close that round."""
        counts = self._command(round_)
        action = _("On to round {number}", number=round_.number + 1) if self._may_leave_tie else _("Close the round")
        is_enabled, tone, text, detail = judged(
            0 if awaits_room else counts.ballot_count,
            expressed,
            [counts.votes.get(id_, 0) + counts.against.get(id_, 0) for id_ in self.candidates.lines],
            present=present,
            marked=round_.voted_votes if round_.voted_votes > round_.online_ballots else 0,  # the room is listed
            preview=self._preview,
            is_approved=self._is_approved,
            asks_age=bool(undated(election, self._preview)),
        )
        return _ElectionPrompt(tone, text, detail, action, is_enabled=is_enabled)

    def _adapt_prompt_to_approval(
        self, prompt: _ElectionPrompt, election: ElectionRow, outcome: RoundOutcome | None
    ) -> _ElectionPrompt:
        """Adapt the prompt of an open round to a yes/no election: ask for missing counts, or show the seats filled."""
        action = prompt.action if outcome is not None and outcome.vacant else _("Proclaim the election")
        if self.ballots.number and not all(field.text() for field in self._fields.values() if field.isEnabled()):
            detail = _("Type the yes and the no of each candidate; R gives the rest.")
            return _ElectionPrompt("neutral", _("Round open"), detail, action, is_enabled=False)
        is_complete = not self.ballots.number or all(field.text() for field in self.candidates.boxes)
        if prompt.tone == "info" and outcome is not None and is_complete:
            return _ElectionPrompt(*seats_text(election, election.seats - outcome.vacant), action)
        return replace(prompt, action=action)

    def _build_next_round_prompt(self, election: ElectionRow) -> _ElectionPrompt:
        """Return the prompt to open the first round, or one more."""
        if self._is_approved and election.round_rows:
            return _ElectionPrompt(*seats_text(election, election.seats - election.vacant), _("New round"))
        number = len(election.round_rows) + 1
        action = _("Open round {number}", number=number)
        text = elected_text(election) if number > 1 else _("The election is not open yet")
        detail = ngettext("{count} seat to fill", "{count} seats to fill", election.vacant)
        return _ElectionPrompt("neutral", text, detail, action, is_enabled=bool(self._fields))

    def _show_prompt(self, prompt: _ElectionPrompt) -> None:
        self.strip.set_result(prompt.tone, prompt.text, prompt.detail)
        self.main.setText(prompt.action)
        self.main.setEnabled(prompt.is_enabled)
        for field in self.candidates.boxes:  # once the result is sorted, only the main button is left to go to
            field.ends = prompt.is_enabled and self.candidates.is_sorted
