"""What is recorded from the window of a sitting, each call away from the window."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import MeetingStep, OneMeeting
from secretariat.meetings.phrases import clauses, votes_text
from secretariat.meetings.rules import Part
from secretariat.meetings.sitting.commands import CheckIn, CheckOut, CorrectRoll, OpenSitting, TakeNote
from secretariat.meetings.sitting.rows import CheckedIn
from secretariat.meetings.sitting.rules import Mode
from secretariat.meetings.voting.commands import SaveResolution
from secretariat.meetings.voting.rules.majority import MajorityRule
from secretariat.store.operations import present_operation
from secretariat.ui.act import act
from secretariat.ui.meetings.words import some_names
from secretariat.ui.sitting import words
from secretariat.ui.sitting.vote_actions import VoteActions

if TYPE_CHECKING:
    from secretariat.ui.sitting.page import SittingPage


class SittingActions(VoteActions):
    """One method per action; refusals are said in place where there is one, else in the notice bar."""

    def __init__(self, page: SittingPage) -> None:
        super().__init__(page)
        self.arrivals: set[str] = set()  # the operations whose answer the door shows by itself

    # The door

    def check_in(self, party_id: int, mode: Mode, card: str = "") -> None:
        page, sitting = self._page, self._app.sitting
        command = CheckIn(meeting_id=page.meeting_id, party_id=party_id, mode=mode, card=card)
        name = page.live.name(party_id) if page.live is not None else ""
        page.presence.door.say("neutral", name, _("being checked in…"))

        def done(answer: CheckedIn) -> None:
            live = page.live
            if live is not None and live.sheet.meeting.id == command.meeting_id:
                before = live.moment
                live.arrived(answer)
                page.arrived()
                givers = len(live.moment.givers_of(answer.party_id))
                detail = _(
                    "{time}, {votes}",
                    time=live.clock(answer.at),
                    votes=words.in_hand(live.moment, answer.party_id, givers),
                )
                entailed = words.arrival_entails(before, live.moment, answer.party_id)
                detail = f"{detail}. {entailed}" if entailed else detail
                ahead = words.voted_already(live, answer.party_id, page.points)
                page.presence.door.say(
                    "warn" if ahead else "ok", answer.person or answer.name, clauses((detail, ahead)), undoes=page.heard
                )

        def refused(refusal: Refusal) -> None:
            page.presence.door.say("warn", str(refusal))

        def work(_progress: object) -> CheckedIn:
            self.arrivals.add(present_operation().number)
            return sitting.check_in(command)

        act(self._context, work, on_done=done, on_refused=refused, owner=page)

    def check_in_all(self, arrivals: list[CheckIn]) -> None:
        meeting_id = self._page.meeting_id
        self._page.presence.door.begin_arrival()
        self._do(lambda: self._app.sitting.check_in_all(meeting_id, arrivals))

    def correct_roll(self, party_id: int, reason: str, votes: int) -> None:
        """Give somebody at the door the right to vote, and check in who is not there yet."""
        page, sitting = self._page, self._app.sitting
        door, live = page.presence.door, page.live
        assert live is not None
        correction = CorrectRoll(
            meeting_id=page.meeting_id, party_id=party_id, may_vote=True, reason=reason, votes=votes
        )
        arrival = CheckIn(meeting_id=page.meeting_id, party_id=party_id, mode=door.chosen_mode)
        name, is_there = live.name(party_id), live.is_there(party_id)

        def work(_progress: object) -> None:
            sitting.correct_roll(correction)
            if not is_there:
                sitting.check_in(arrival)

        def done(_none: object) -> None:
            door.begin_arrival()
            door.say("ok", name, _("{votes}; {reason}", votes=votes_text(votes), reason=reason), undoes=page.heard)

        act(self._context, work, on_done=done, on_refused=lambda refusal: door.say("warn", str(refusal)), owner=page)

    def add_newcomers(self) -> None:
        """Put on the roll who joined since it was frozen; they are then checked in like anybody."""
        page, door = self._page, self._page.presence.door

        def done(names: tuple[str, ...]) -> None:
            door.begin_arrival()
            door.say("ok", some_names(names), _("added to the roll"), undoes=page.heard)

        act(
            self._context,
            lambda _progress: self._app.sitting.add_newcomers(page.meeting_id),
            on_done=done,
            on_refused=lambda refusal: door.say("warn", str(refusal)),
            owner=page,
        )

    def check_out(self, party_id: int, holder_id: int | None) -> None:
        page = self._page
        door = page.presence.door

        def done(_movement: int) -> None:
            live = page.live
            name = live.name(party_id) if live is not None else ""
            holder = live.name(holder_id) if live is not None and holder_id is not None else ""
            detail = (
                pgettext("movement", "left, proxy to {name}", name=holder) if holder else pgettext("movement", "left")
            )
            door.say("ok", name, detail, undoes=page.heard)
            door.end_departure()

        def work(_progress: object) -> int:
            command = CheckOut(meeting_id=page.meeting_id, party_id=party_id, holder_id=holder_id)
            return self._app.sitting.check_out(command)

        act(self._context, work, on_done=done, on_refused=lambda refusal: door.say("warn", str(refusal)), owner=page)

    def undo(self, entry_id: int) -> None:
        """Take back what the door said last, and nothing else."""
        self._page.presence.door.say("ok", "")
        self._do(lambda: self._app.undo(entry_id))

    # The sitting

    def open_sitting(self, command: OpenSitting) -> None:
        """Open it; items to be voted whose resolution nobody wrote get one."""

        def work() -> None:
            self._app.voting.make_resolutions(command.meeting_id)
            self._app.sitting.open_sitting(command)

        self._do(work, then=self._begin)

    def _begin(self, _result: object) -> None:
        self._page.live, self._page.current, self._page.focus_when_read = None, "", True
        self._page.load()

    def record_failure(self, command: OpenSitting) -> None:
        """The quorum fails: the sitting is opened and closed without one."""
        self._page.agenda.notes.keep_typed()
        self._record_failure(command)

    def _has_failed(self) -> bool:
        """Whether nothing was decided and nothing can be for want of a quorum."""
        live, points = self._page.live, self._page.points
        votes = [point for point in points if point.resolution is not None or point.election is not None]
        is_voted = any(
            (point.resolution is not None and point.resolution.figures is not None)
            or (point.election is not None and point.election.round_rows)
            for point in votes
        )
        return live is not None and bool(votes) and not live.moment.quorum.is_reached and not is_voted

    def _record_failure(self, opening: OpenSitting | None = None) -> None:
        sitting, meeting_id = self._app.sitting, self._page.meeting_id

        def work() -> None:
            if opening is not None and sitting.sheet(meeting_id).opened_at is None:
                sitting.open_sitting(opening)
            sitting.close_sitting(meeting_id, without_quorum=True)

        if self._context.ask(
            self._page,
            _("Record that the quorum fails?"),
            _("The sitting ends without deciding anything, and a second meeting is called."),
            verb=_("Record that the quorum fails"),
            is_final=True,
        ):
            self._do(work, then=self._focus_again)

    def change_officers(self, command: OpenSitting) -> None:
        self._do(lambda: self._app.sitting.change_officers(command), then=lambda _none: self._page.show_point())

    def pause_or_resume(self) -> None:
        live, sitting, meeting_id = self._page.live, self._app.sitting, self._page.meeting_id
        if live is not None and live.is_open:
            self._do(lambda: sitting.resume(meeting_id) if live.is_paused else sitting.pause(meeting_id))

    def close(self, *, asks: bool = False) -> None:
        """Close the sitting, after a question when something was not voted; without a quorum it may have failed."""
        page = self._page
        if page.live is None or not page.live.is_open:
            return
        page.agenda.notes.keep_typed()
        if self._has_failed():
            self._record_failure()
            return
        votes = [point for point in page.points if point.resolution is not None or point.election is not None]
        held = [point.election for point in votes if point.election is not None and point.is_running]
        left = [point.title for point in votes if not point.is_done and point.election not in held]
        given_up = [election.title for election in held if election.needs_next]
        said = []
        if left:
            said.append(_("Not voted yet: {titles}.", titles=", ".join(left)))
        if given_up:
            said.append(_("No further round, seats stay vacant: {titles}.", titles=", ".join(given_up)))
        if asks and not said:  # Entrée, which led through all the points, is soon struck once too often
            said.append(_("Nothing can be put to the vote afterwards."))
        if said and not self._context.ask(
            page,
            _("Close the sitting?"),
            " ".join(said),
            verb=_("Close the sitting"),
            is_final=True,
        ):
            return
        meeting_id = page.meeting_id
        page.current = "end"
        self._do(lambda: self._app.sitting.close_sitting(meeting_id), then=lambda _none: self.write_minutes())

    def convene_again(self) -> None:
        """Go and prepare the second convocation."""
        self._context.go_to(OneMeeting(self._page.meeting_id, MeetingStep.SECOND))

    def write_minutes(self) -> None:
        """Go to the minutes."""
        self._context.go_to(OneMeeting(self._page.meeting_id, MeetingStep.MINUTES))

    def take_note(self, text: str) -> None:
        page, point = self._page, self._page.point()
        command = TakeNote(
            meeting_id=page.meeting_id, text=text, agenda_item_id=point.item_id if point is not None else None
        )

        def refused(refusal: Refusal) -> None:
            page.agenda.notes.show_typed(text)
            self._context.notify(str(refusal), kind="refused")

        act(self._context, lambda _progress: self._app.sitting.take_note(command), on_refused=refused, owner=page)

    def begin_resolution(self) -> None:
        """Write a resolution: on the item that is talked about, or was voted already, else on none of the agenda."""
        page = self._page
        live = page.live
        if live is None or not live.is_open or page.centre.is_adding:
            return
        page.vote.keep_now()
        meeting, voting, point = live.sheet.meeting, self._app.voting, page.point()
        item_id = (point.item_id or 0) if point is not None and (point.is_done or point.is_talk) else 0

        def show(rules: dict[Part, MajorityRule]) -> None:
            page.centre.setCurrentWidget(page.centre.adding)
            page.centre.adding.open_for(meeting, rules, item_id)

        self._do(lambda: voting.proposed_rules(meeting.id), then=show)

    def add_resolution(self, command: SaveResolution) -> None:
        """Add it, and go to it unless a vote is running."""
        page, adding = self._page, self._page.centre.adding

        def added(resolution_id: int) -> None:
            adding.close_recorded()
            if not any(point.is_running for point in page.points):
                page.choose_point(f"resolution:{resolution_id}")

        adding.carry_out(self._context, command, self._app.voting.save_resolution, added)
