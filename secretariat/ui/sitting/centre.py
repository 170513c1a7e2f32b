"""The middle of the sitting: the vote, the election or the item in hand, its opening and its end."""

from __future__ import annotations

from functools import cached_property

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.meetings.voting.rows import ResolutionRow
from secretariat.ui.drafts import Drafts
from secretariat.ui.sitting.adding import AddingEditor
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.election import ElectionView
from secretariat.ui.sitting.opening import ClosedCard, OpeningCard, TalkCard
from secretariat.ui.sitting.put import DoubtStrip, NobodyStands
from secretariat.ui.sitting.reading import Read
from secretariat.ui.sitting.recusal import RecusalPanel, SecrecyPanel
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.sitting.vote import VoteView
from secretariat.ui.sitting.way_list import WayList
from secretariat.ui.widgets.basics import add_page, boxed, column
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.panels import Panel, ScrollColumn

_FEW = 5  # candidates, with whose lines the result still fits a small screen


class Centre(QStackedWidget):
    """One part at a time; above the vote, what is asked about it for a moment. ``written`` gives a new resolution."""

    written = Signal(object)
    writing_left = Signal()

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.opening, self.closed, self.talk = OpeningCard(), ClosedCard(), TalkCard()
        self.vote, self.election = VoteView(), ElectionView()
        self.recusal, self.secrecy = RecusalPanel(), SecrecyPanel()
        self.asides = (self.recusal, self.secrecy)
        self.nobody_stands = NobodyStands()
        self.doubt = DoubtStrip()
        self._columns: dict[QWidget, ScrollColumn] = {}
        self._pages: dict[QWidget, QWidget] = {}
        self._holders: dict[QWidget, Panel] = {}
        self._is_compact, self._point = False, ""
        for part in (self.opening, self.vote, self.election, self.talk, self.closed):
            holder = self._holders[part] = Panel("window", margins=(24, 16, 24, 12), spacing=12)
            if part is self.vote:
                holder.add(*self.asides, self.nobody_stands)
            holder.add(part, None)
            self._columns[part] = ScrollColumn(holder)
            self._pages[part] = self._columns[part]
            if isinstance(part, (OpeningCard, VoteView, ElectionView)):
                self._pages[part] = boxed(column((self._columns[part], 1), part.seat.foot, spacing=0))
            add_page(self, self._pages[part])
        self._holders[self.vote].content.insertWidget(0, self.doubt)
        self.over: list[WayList] = []  # what lies over a part for a moment
        self._drafts = drafts
        self._resolution_id = 0

    @cached_property
    def adding(self) -> AddingEditor:
        """The form of a resolution, built when one is first written."""
        made = AddingEditor(self._drafts)
        made.setMinimumWidth(1)  # the window may be as narrow as the other parts let it
        made.recorded.connect(self.written)
        made.closed.connect(self.writing_left)
        self.addWidget(made)
        return made

    @property
    def is_adding(self) -> bool:
        """Whether a resolution, or the texts that it chooses between, is being written."""
        return isinstance(self.currentWidget(), Editor)

    def bring(self, part: QWidget) -> None:
        """Show a part."""
        if self.currentWidget() is not self._pages[part]:
            self.setCurrentWidget(self._pages[part])

    def is_on(self, part: QWidget) -> bool:
        """Whether a part is the one shown."""
        return self.currentWidget() is self._pages[part]

    def set_compact(self, *, is_narrow: bool, is_low: bool) -> None:
        """Take less room on a small window."""
        self._is_compact = is_narrow or is_low
        self.vote.set_compact(self._is_compact)
        self.election.set_compact(is_narrow)
        for holder in self._holders.values():
            holder.content.setContentsMargins(24, *((8, 24, 4) if is_low else (16, 24, 12)))
        self._pin()

    def _pin(self) -> None:
        """Entrée proclaims nothing that is out of sight."""
        entry, lines = self.vote.entry, len(self.election.candidates.lines)
        self.vote.seat.pin(self._is_compact or (entry is not None and len(entry.sheet.resolution.stage.letters) > 3))
        self.opening.seat.pin(self._is_compact)
        self.election.seat.pin(self._is_compact or lines > _FEW)

    def act(self) -> bool:
        """Entrée: what the part shown does; false when it does nothing."""
        if self.is_adding:
            return True
        if self.doubt.act():
            return True
        if self.is_on(self.vote) and not self.secrecy.isHidden():
            self.secrecy.act()
            return True
        if self.is_on(self.vote) and not self.nobody_stands.isHidden():
            self.nobody_stands.enter.click()
            return True
        for part in (self.opening, self.vote, self.election, self.talk, self.closed):
            if self.is_on(part):
                part.act()
                return True
        return False

    def leave_aside(self) -> bool:
        """Close what is asked for a moment; false when nothing is."""
        if isinstance(editor := self.currentWidget(), Editor):
            editor.close_keeping()
            return True
        asked: list[WayList | RecusalPanel | SecrecyPanel] = [*self.over, *self.asides]
        for aside in asked:
            if not aside.isHidden():
                aside.leave()
                return True
        return False

    def show_read(self, read: Read, live: LiveSitting, point: Point | None, following: str) -> None:
        """Show what was read; ``following`` names the next point to be dealt with."""
        for part in (self.vote, self.election):
            part.voters.codes = live.sheet.codes
        self.nobody_stands.show_point(point)
        self.vote.enter_key.setVisible(self.nobody_stands.isHidden())
        self.vote.card.point = point.number if point is not None else 0
        above = self._holders[self.vote if read.vote is not None else self.election]
        if self.doubt.parentWidget() is not above:
            above.content.insertWidget(0, self.doubt)
        self.doubt.show_doubt(read.doubt)
        if read.vote is not None:
            is_done = read.vote.resolution.closed_at is not None or read.vote.has_ended
            moment = live.sheet.moment(read.vote.at) if is_done else live.moment
            self.vote.show_sheet(
                read.vote,
                moment,
                count=len(read.resolutions),
                following=following,
                is_paused=live.is_paused,
                statutes=live.sheet.statutes,
                whole=point.whole if point is not None else None,
            )
            self._show_asides(read.vote.resolution)
        if point is not None and point.election is not None:
            self.election.show_election(
                point.election,
                live,
                is_paused=live.is_paused,
                following=following,
                preview=read.preview,
                voters=read.round_voters,
                has_item=point.item is not None,
            )
        elif point is not None and point.resolution is None:
            self.talk.show_point(point, following=following)
        self._pin()
        self.choose(live, point)
        if read.current != self._point:  # another point is read from its title
            self._point = read.current
            for each in self._columns.values():
                each.verticalScrollBar().setValue(0)

    def choose(self, live: LiveSitting, point: Point | None, *, ends_writing: bool = False) -> None:
        """Show the part that fits a point, before, during and after the sitting; what is being written stays."""
        if self.is_adding and live.is_open and not ends_writing:
            return
        if live.sheet.closed_at is not None and (point is None or not (point.is_done or point.is_running)):
            self.closed.show_live(live)
            self.bring(self.closed)
        elif not live.is_open and live.sheet.closed_at is None:
            self.bring(self.opening)
        elif point is None:
            self.talk.show_end()
            self.bring(self.talk)
        elif point.resolution is not None:
            self.bring(self.vote)
        else:
            self.bring(self.election if point.election is not None else self.talk)

    def _show_asides(self, resolution: ResolutionRow) -> None:
        self.recusal.show_resolution(resolution)
        if resolution.id != self._resolution_id:
            self._resolution_id = resolution.id
            for aside in self.asides:
                aside.hide()
