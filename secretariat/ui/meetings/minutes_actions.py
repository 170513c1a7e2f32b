"""What is done from the page of the minutes: a fact added where the cursor is, or the one under it put right."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime, timedelta
from functools import partial
from zoneinfo import ZoneInfo

from PySide6.QtCore import QObject

from secretariat.base.i18n import N_, _
from secretariat.directory.places import Sitting
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.rules.subjects import standard_text
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.commands import WriteResolution
from secretariat.meetings.writing.rows import MinutesPage
from secretariat.meetings.writing.rules.checker import Check, Goal, is_for_or_against
from secretariat.meetings.writing.rules.entries import Entry, Told, spot_at
from secretariat.meetings.writing.rules.facts import AnnexFact, ElectionFact, NoteFact, PauseFact, ResolutionFact
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.meetings import minutes_counts as counts
from secretariat.ui.meetings import minutes_facts as facts
from secretariat.ui.meetings import minutes_votes as votes
from secretariat.ui.meetings.minutes_offers import Offer, TextOffers
from secretariat.ui.meetings.minutes_text import MinutesText

_JUST_AFTER = timedelta(milliseconds=1)
_SENTENCES = (
    N_("The floor is given to those present."),
    N_("No question is asked."),
    N_("Nobody asking for the floor any more, the text is put to the vote."),
    N_("This information is noted."),
    N_("This item is put off to the next meeting."),
)
_FIELDS = {
    "who chaired": "chaired_by",
    "who kept the minutes": "secretary",
    "the tellers of the election": "tellers",
    "the place of the meeting": "room",
    "the hour of the closing": "closed_at",
}


class MinutesActions(QObject):
    """``keep`` is called before each action, so that what was typed is there when the fact arrives."""

    def __init__(self, context: UiContext, text: MinutesText, keep: Callable[[], object]) -> None:
        super().__init__(text)
        self._context, self._text, self._keep = context, text, keep
        self.page: MinutesPage | None = None
        self.offers = TextOffers(text, hour=self._hour, correct=self.correct)
        self.offers.correction = lambda: _("Correct in the sitting") if self._corrections() else ""

    def show_page(self, page: MinutesPage, *, is_woven: bool) -> list[Offer]:
        """Work on these facts from now on; what can be added to their text."""
        self.page, self.offers.speakers = page, page.speakers
        is_closed, state = page.sitting.closed_at is not None, page.sitting.meeting.state
        is_held = state not in (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)
        has_texts = any(item.resolutions for item in page.facts.all_items) and not page.facts.has_failed
        found = [
            Offer(text, partial(self._add, call), icon=icon, cap=f"/ {letter}")
            for letter, text, icon, call, is_offered in (
                ("M", _("Text changed in the sitting"), "edit", self._add_change, is_woven and has_texts),
                ("P", _("Arrival or departure"), "user", facts.ask_movement, is_woven and is_closed),
                ("V", _("Forgotten vote"), "vote", self._add_vote, is_woven and is_held),
                ("S", _("Suspension"), "pause", facts.ask_pause, is_woven and is_closed),
                ("A", _("Annex"), "file", facts.ask_annex, is_woven),
                ("T", _("Standard text"), "list", self._add_sentence, True),
                ("O", _("Observer"), "people", facts.ask_observer, is_woven),
            )
            if is_offered and not self._text.isReadOnly()
        ]
        self.offers.additions = found
        return found

    def _hour(self) -> datetime | None:
        if self.page is None or self.page.sitting.opened_at is None:
            return None
        before = self._text.facts_before()
        at = (before[-1].instant if before else None) or self.page.sitting.opened_at
        return min(at + _JUST_AFTER, self.page.sitting.closed_at or at + _JUST_AFTER)

    def _here(self) -> facts.Here:
        page = self.page
        assert page is not None
        self._keep()
        meeting, place = page.sitting.meeting, self._text.place()
        begun = datetime.combine(meeting.held_on, meeting.starts, ZoneInfo(meeting.time_zone))
        last = next((each for each in self._text.facts_before() if each.told is not Told.ANNEX), None)
        return facts.Here(
            context=self._context,
            parent=self._text,
            page=page,
            at=self._hour() or self._last_vote() or begun,
            item_id=last.item_id if last else None,
            spot=spot_at(place.paragraphs[: place.rank + 1]),
        )

    def _last_vote(self) -> datetime | None:
        before = self._text.facts_before()
        return before[-1].instant + _JUST_AFTER if before and before[-1].instant else None

    def _add(self, call: Callable[[facts.Here], object]) -> None:
        self._text.setFocus()
        call(self._here())

    def _choose(self, offers: list[Offer], width: int = 380) -> None:
        """Ask which, unless there is one only."""

        def take(offer: Offer) -> None:
            self.offers.list.hide()
            offer.take()

        if len(offers) == 1:
            offers[0].take()
        else:
            self._text.ensureCursorVisible()
            self.offers.offer([each._replace(take=partial(take, each)) for each in offers], width)

    def _resolutions(self, here: facts.Here) -> list[ResolutionFact]:
        """Those of the item of the cursor."""
        return [
            each for item in here.page.facts.all_items if (item.id or None) == here.item_id for each in item.resolutions
        ]

    def _add_change(self, here: facts.Here) -> None:
        found = self._resolutions(here) or [each for item in here.page.facts.all_items for each in item.resolutions]
        self._choose(
            [
                Offer(votes.called(each), partial(votes.ask_text, here, each, is_changed=True), icon="edit")
                for each in found
            ]
        )

    def _add_vote(self, here: facts.Here) -> None:
        left = [each for each in self._resolutions(here) if each.tally is None and is_for_or_against(each)]
        offers = [Offer(votes.called(each), partial(votes.ask_vote, here, each), icon="vote") for each in left]
        self._choose([*offers, Offer(_("Another text"), partial(votes.ask_vote, here), icon="plus")])

    def _add_sentence(self, here: facts.Here) -> None:
        meeting = here.page.sitting.meeting
        usual = [standard_text(each.subject, meeting.kind) for each in meeting.agenda if each.id == here.item_id]
        texts = (*(() if self._resolutions(here) else filter(None, usual)), *map(_, _SENTENCES))
        self._choose([Offer(each, partial(self._write, each), icon="list") for each in texts], 560)

    def _write(self, sentence: str) -> None:
        self._text.make_room()
        cursor = self._text.textCursor()
        before = cursor.block().text()[: cursor.positionInBlock()]
        self._text.insertPlainText(f" {sentence}" if before[-1:].strip() else sentence)

    def correct(self) -> None:
        """Put right the fact in which the cursor stands."""
        if offers := self._corrections():
            self._choose(offers)

    def _corrections(self) -> list[Offer]:
        entry, page = self._text.fact(), self.page
        if entry is None or page is None or self._text.isReadOnly():
            return []
        return [Offer(text, partial(self._add, call), icon="edit") for text, call in self._ways_to_correct(entry, page)]

    def _ways_to_correct(self, entry: Entry, page: MinutesPage) -> list[tuple[str, Callable[[facts.Here], object]]]:
        fact, is_open = entry.fact, page.sitting.meeting.state is MeetingState.OPEN
        if isinstance(fact, ResolutionFact):
            ways: list[tuple[str, Callable[[facts.Here], object]]] = [
                (_("Text of the resolution"), partial(votes.ask_text, fact=fact))
            ]
            if fact.text and not fact.presented_text:
                ways.append((_("Text changed in the sitting"), partial(votes.ask_text, fact=fact, is_changed=True)))
            return ways if is_open else [*ways, *counts.of_resolution(fact)]
        if isinstance(fact, ElectionFact):
            return list(counts.of_election(fact))
        if isinstance(fact, NoteFact):
            return [("", partial(facts.ask_note, note_id=fact.id))]
        if isinstance(fact, AnnexFact):
            return [("", partial(facts.ask_annex_title, annex=fact))]
        if entry.told is Told.ANNEXES:
            return [(each.title, partial(facts.ask_annex_title, annex=each)) for each in page.facts.annexes]
        if entry.told in (Told.OPENING, Told.END):
            return [("", partial(facts.ask_opening, first="closed_at" if entry.told is Told.END else ""))]
        if entry.told in (Told.MOVEMENT, Told.PAUSE) and is_open:
            return [("", lambda here: self._context.go_to(Sitting(here.meeting_id)))]
        if isinstance(fact, PauseFact):
            return [("", partial(facts.ask_pause, pause_id=fact.id))]
        if entry.told is Told.MOVEMENT:
            return [("", partial(facts.ask_movement, movement_id=int(entry.key.split()[1])))]
        if entry.told is Told.ATTENDANCE and page.sitting.closed_at is not None:
            return [(_("Arrival or departure"), facts.ask_arrival), (_("Observer"), facts.ask_observer)]
        return []

    def mend(self, check: Check) -> None:
        """Open what completes a thing that is missing in the page."""
        here = self._here()
        found = (each for item in here.page.facts.all_items for each in item.resolutions if each.id == check.subject_id)
        if check.goal is Goal.OPENING:
            facts.ask_opening(here, _FIELDS.get(check.reason[0], ""))
        elif check.goal is Goal.CONVOCATION:
            facts.ask_convocation(here)
        elif check.goal is Goal.MANDATES:
            votes.ask_mandates(here, check.subject_id, check.usual if isinstance(check.usual, date) else None)
        elif check.goal is Goal.RESOLUTION:
            votes.ask_text(here, next(found))
        elif (
            fact := next(found)
        ).state is ResolutionState.OPEN or here.page.sitting.meeting.state is MeetingState.OPEN:
            self._context.go_to(Sitting(here.meeting_id))
        else:
            votes.ask_vote(here, fact)

    def take_usual(self, check: Check) -> None:
        """Take the standard text, or the usual day."""
        writing, usual = self._context.opened.writing, check.usual
        self._keep()
        if isinstance(usual, date):
            act(self._context, lambda _p: writing.end_mandates(check.subject_id, usual), owner=self)
        elif usual:
            command = WriteResolution(resolution_id=check.subject_id, text=usual)
            act(self._context, lambda _p: writing.write_resolution(command), owner=self)
