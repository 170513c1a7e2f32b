"""Where the vote of a scale stands: as its resolution says, never as its day lets suppose."""

from __future__ import annotations

from datetime import date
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
        self.choose = button(_("Vote…"), "link", on=self._offer, compact=True,
                             tip=_("Choose the resolution that votes it"))  # fmt: skip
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
        found, scale, next_on = self.resolution, self._scale, self._votes.next_on
        if found is None:
            is_coming = not (scale and scale.years) and next_on and next_on <= (self._effective_on or date.min)
            said = _("To be voted on {day}", day=date_text(next_on)) if next_on and is_coming else ""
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


def _named(resolution: PutToVote) -> str:
    return f"{short_date(resolution.held_on)} · {resolution.number}. {resolution.title}"
