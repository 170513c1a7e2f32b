"""Where the vote of a scale stands: as its resolution says, never as its day lets suppose."""

from __future__ import annotations

from datetime import date, timedelta
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _
from secretariat.directory.rows import AssemblyVotes, PutToVote
from secretariat.dues.commands import TieScale
from secretariat.dues.rows import ScaleRow
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.widgets.basics import Pill, button, row
from secretariat.ui.widgets.plain import PlainMenu

_OFFERED = 30
_LATE = timedelta(days=183)  # assemblies often vote the scale of a year that has begun
_UNDECIDED = (ResolutionState.PENDING, ResolutionState.OPEN)


class ScaleVote(QWidget):
    """The pill, and the choice of the resolution once the scale is saved."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context, self._votes = context, AssemblyVotes()
        self._scale: ScaleRow | None = None
        self._effective_on: date | None = None
        self._is_changed = False
        self.pill = Pill()
        self.choose = button(
            _("Vote…"), "link", on=self._offer, compact=True, tip=_("Choose the resolution that votes it")
        )
        self.setLayout(row(self.pill, self.choose, spacing=2))
        self._live = Live(self, context, lambda app: app.directory.assembly_votes(), self._read)

    def show_scale(self, scale: ScaleRow | None, effective_on: date | None, *, is_changed: bool) -> None:
        """Speak of a scale as it is stored, or of a new one; one that ``is_changed`` is not the one that was voted."""
        self._scale, self._effective_on, self._is_changed = scale, effective_on, is_changed
        self._say()

    @property
    def resolution(self) -> PutToVote | None:
        """The resolution that speaks of the scale as it stands on the screen."""
        tied = self._scale.resolution_id if self._scale is not None else None
        found = next((each for each in self._votes.resolutions if each.id == tied), None)
        return None if found is not None and self._is_changed and found.state not in _UNDECIDED else found

    def _read(self, votes: AssemblyVotes) -> None:
        self._votes = votes
        self._say()

    def _say(self) -> None:
        found, scale = self.resolution, self._scale
        if found is None:
            next_on = _coming(scale, self._effective_on, self._votes)
            said = _("To be voted on {day}", day=date_text(next_on)) if next_on else ""
            self.pill.set_state(said, "info", "wait")
        elif found.state in _UNDECIDED:
            self.pill.set_state(_("To be voted on {day}", day=date_text(found.held_on)), "info", "wait")
        elif found.state is ResolutionState.ADOPTED:
            said = _("Voted on {day}, no. {number}", day=date_text(found.held_on), number=found.number)
            self.pill.set_state(said, "ok", "done")
        else:
            self.pill.set_state(_("Not adopted on {day}", day=date_text(found.held_on)), "bad", "act")
        self.pill.setToolTip(_named(found) if found else "")
        can_tie = scale is not None and not self._is_changed and not self._context.opened.store.is_read_only
        self.choose.setVisible(can_tie and bool(self._votes.resolutions))

    def menu(self) -> QMenu:
        """The resolutions of the latest general meetings."""
        menu, tied = PlainMenu(self), self.resolution
        for each in (*self._votes.resolutions[:_OFFERED], None):
            action = menu.addAction(_named(each) if each else _("No resolution"), partial(self._tie, each))
            action.setCheckable(True)
            action.setChecked(each == tied)
        return menu

    def _offer(self) -> None:
        self.menu().popup(self.choose.mapToGlobal(self.choose.rect().bottomLeft()))

    def _tie(self, resolution: PutToVote | None) -> None:
        if self._scale is not None:
            app = self._context.opened
            command = TieScale(id=self._scale.id, resolution_id=resolution.id if resolution else None)
            act(self._context, lambda _progress: app.dues.tie_scale(command), owner=self)


def unvoted_text(scale: ScaleRow, votes: AssemblyVotes) -> str:
    """What is to be known before dues are called by a scale; nothing of one that is voted, or waits for no vote."""
    found = next((each for each in votes.resolutions if each.id == scale.resolution_id), None)
    day = _coming(scale, scale.effective_on, votes) if found is None else found.held_on
    if day is None or (found is not None and found.state is ResolutionState.ADOPTED):
        return ""
    if found is not None and found.state not in _UNDECIDED:
        return _("The assembly of {day} did not adopt this scale.", day=date_text(day))
    return _(
        "This scale is not voted yet: the assembly meets on {day}. Once called, its amounts no longer change.",
        day=date_text(day),
    )


def _coming(scale: ScaleRow | None, effective_on: date | None, votes: AssemblyVotes) -> date | None:
    """The day of the assembly that a scale without a resolution seems to wait for."""
    is_new = effective_on is not None and not (scale and scale.years)
    return votes.next_on if is_new and votes.next_on and votes.next_on - _LATE <= (effective_on or date.min) else None


def _named(resolution: PutToVote) -> str:
    return f"{short_date(resolution.held_on)} · {resolution.number}. {resolution.title}"
