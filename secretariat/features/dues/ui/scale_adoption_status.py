"""Show whether a dues scale was adopted, based on its resolution and never on its date alone."""

from __future__ import annotations

from datetime import date, timedelta
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import LinkScaleResolution
from secretariat.features.dues.rows import ScaleRow
from secretariat.features.dues.rows.scales_and_headcounts import AssemblyResolution, AssemblyVotes
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import Pill, button, row

_MAX_RESOLUTIONS = 30
_MAX_VOTE_DELAY = timedelta(days=183)  # assemblies often vote the scale of a year that has begun


class ScaleAdoptionStatus(QWidget):
    """Show a scale's vote status and, once the scale is saved, a button to choose its resolution."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context, self._votes = context, AssemblyVotes()
        self._scale: ScaleRow | None = None
        self._effective_on: date | None = None
        self._is_changed = False
        self.pill = Pill()
        self.choose = button(
            _("Vote…"),
            "link",
            on=self._show_menu,
            compact=True,
            tip=_("Choose the resolution that approves this scale"),
        )
        self.setLayout(row(self.pill, self.choose, spacing=2))
        self._live = LiveQuery(self, context, lambda app: app.dues.assembly_votes(), self._on_votes_loaded)

    def show_scale(self, scale: ScaleRow | None, effective_on: date | None, *, is_changed: bool) -> None:
        """Show the vote status of a saved scale, or of a new one (None).

        With ``is_changed``, a past vote no longer applies.
        """
        self._scale, self._effective_on, self._is_changed = scale, effective_on, is_changed
        self._update_status()

    @property
    def resolution(self) -> AssemblyResolution | None:
        """Return the resolution linked to the scale; None if the scale was edited after the vote."""
        resolution_id = self._scale.resolution_id if self._scale is not None else None
        linked = next((candidate for candidate in self._votes.resolutions if candidate.id == resolution_id), None)
        return None if linked is not None and self._is_changed and linked.is_decided else linked

    def _on_votes_loaded(self, votes: AssemblyVotes) -> None:
        self._votes = votes
        self._update_status()

    def _update_status(self) -> None:
        linked, scale = self.resolution, self._scale
        if linked is None:
            next_on = _guess_vote_date(scale, self._effective_on, self._votes)
            text = _("To be voted on {day}", day=format_date(next_on)) if next_on else ""
            self.pill.set_state(text, "info", "wait")
        elif not linked.is_decided:
            self.pill.set_state(_("To be voted on {day}", day=format_date(linked.held_on)), "info", "wait")
        elif linked.is_adopted:
            text = _("Voted on {day}, no. {number}", day=format_date(linked.held_on), number=linked.number)
            self.pill.set_state(text, "ok", "done")
        else:
            self.pill.set_state(_("Not adopted on {day}", day=format_date(linked.held_on)), "bad", "act")
        self.pill.setToolTip(_format_resolution(linked) if linked else "")
        can_link = scale is not None and not self._is_changed
        self.choose.setVisible(can_link and bool(self._votes.resolutions))

    def build_menu(self) -> QMenu:
        """Build the menu of recent general meeting resolutions to link the scale to."""
        menu, linked = PlainMenu(self), self.resolution
        for candidate in (*self._votes.resolutions[:_MAX_RESOLUTIONS], None):
            action = menu.addAction(
                _format_resolution(candidate) if candidate else _("No resolution"),
                partial(self._link_resolution, candidate),
            )
            action.setCheckable(True)
            action.setChecked(candidate == linked)
        return menu

    @needs(Permission.MONEY)
    def _show_menu(self) -> None:
        self.build_menu().popup(self.choose.mapToGlobal(self.choose.rect().bottomLeft()))

    def _link_resolution(self, resolution: AssemblyResolution | None) -> None:
        if self._scale is not None:
            app = self._context.opened
            command = LinkScaleResolution(id=self._scale.id, resolution_id=resolution.id if resolution else None)
            act(self._context, lambda _progress: app.dues.link_scale_resolution(command), owner=self)


def format_unvoted_scale_warning(scale: ScaleRow, votes: AssemblyVotes) -> str:
    """Return a warning if a dues scale awaits its vote or was rejected; otherwise an empty string."""
    linked = next((candidate for candidate in votes.resolutions if candidate.id == scale.resolution_id), None)
    day = _guess_vote_date(scale, scale.effective_on, votes) if linked is None else linked.held_on
    if day is None or (linked is not None and linked.is_adopted):
        return ""
    if linked is not None and linked.is_decided:
        return _("The assembly of {day} did not adopt this scale.", day=format_date(day))
    return _(
        "This scale goes to the vote on {day}. If you request the dues now, it can no longer be changed.",
        day=format_date(day),
    )


def _guess_vote_date(scale: ScaleRow | None, effective_on: date | None, votes: AssemblyVotes) -> date | None:
    """Return the date of the general meeting likely to vote on a scale without a resolution, or None."""
    is_new = effective_on is not None and not (scale and scale.years)
    return (
        votes.next_on
        if is_new and votes.next_on and votes.next_on - _MAX_VOTE_DELAY <= (effective_on or date.min)
        else None
    )


def _format_resolution(resolution: AssemblyResolution) -> str:
    return f"{format_short_date(resolution.held_on)} · {resolution.number}. {resolution.title}"
