"""Switch to a secret ballot at the voters' request, as the statutes allow (AG-26)."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, ngettext
from secretariat.features.meetings.live_meeting.models import LiveMeetingNote
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.rules.enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.service.base_and_state_checks import VotingNotAllowedError, VotingServiceBase
from secretariat.features.meetings.voting.service.resolution_setup import change_vote_procedure


class TooFewRequestersError(UserError):
    """Raised when fewer voters request a secret ballot than the statutes require."""


class TooManyRequestersError(UserError):
    """Raised when more voters request a secret ballot than take part in the vote."""


class SecretBallotRequestActions(VotingServiceBase):
    """Handle requests for a secret ballot."""

    def request_secret_ballot(self, resolution_id: int, requester_count: int, version: int | None = None) -> None:
        """Make a vote secret at the request of some voters, and add a note for the minutes.

        Raises ``VotingNotAllowedError`` if the statutes give no such right, ``TooFewRequestersError`` or
        ``TooManyRequestersError``.
        """
        with self._store.write("") as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._lock_resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Secret ballot on resolution {number} asked for"), number=resolution.number)
            rules = queries.load_statutes_for_part(unit.session, meeting, resolution.part, resolution.agenda_item_id)
            attendees = self._load_attendance(unit, meeting, resolution.part, unit.now).present
            needed, article = (
                rules.compute_secret_ballot_threshold(len(attendees)),
                rules.articles.get("secret_if_asked_by", ""),
            )
            if needed is None:
                raise VotingNotAllowedError(
                    N_("The statutes let nobody impose a secret ballot: choose it as the way of voting, if all agree.")
                )
            if requester_count < max(needed, 1):
                raise TooFewRequestersError(
                    N_("The statutes want {needed} voters at least to impose a secret ballot, and {count} ask for it."),
                    needed=max(needed, 1),
                    count=requester_count,
                )
            present = len(self._load_resolution_voters(unit, meeting, resolution, unit.now).channels)
            if requester_count > present:
                raise TooManyRequestersError(
                    N_("{count} voters cannot ask for it: {present} take part in this vote."),
                    count=requester_count,
                    present=present,
                )
            change_vote_procedure(unit, meeting, resolution, VoteProcedure.SECRET)
            unit.add(
                LiveMeetingNote(
                    meeting_id=meeting.id,
                    agenda_item_id=resolution.agenda_item_id,
                    at=unit.now,
                    text=_format_minutes_note(resolution.number, requester_count, article),
                )
            )


def _format_minutes_note(number: int, requester_count: int, article: str) -> str:
    citation = f" ({article})" if article else ""
    return ngettext(
        "One voter asks for a secret ballot on resolution {number}{article}.",
        "{count} voters ask for a secret ballot on resolution {number}{article}.",
        requester_count,
        number=number,
        article=citation,
    )
