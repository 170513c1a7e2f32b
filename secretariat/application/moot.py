"""What is asked again of each kind of letter before it leaves: nobody is written what is no longer so."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from secretariat.dues.reads.debtors import bears_credited, counted_since, owed_since, unpaid_since
from secretariat.events.service.letters import event_is_moot, place_is_given_up
from secretariat.lives.reads.deceased import is_for_deceased
from secretariat.mailing.reads import Leaving
from secretariat.mailing.rules import Moot
from secretariat.meetings.service.convocations import convocation_is_moot
from secretariat.members.reads import is_absorbed
from secretariat.members.records import Membership
from secretariat.members.rules import ENDED
from secretariat.newsletter.service import letter_is_refused
from secretariat.pledges.reads import has_answered, signature_has_lapsed, text_is_outdated
from secretariat.press.reads import release_is_corrected, release_is_unwanted
from secretariat.projects.service.papers import project_is_moot


def _has_left(it: Leaving) -> bool:
    ended = Membership.state.in_(ENDED)
    return all(it.has_changed(Membership, ended & (Membership.party_id == each)) for each in it.party_ids)


_ASKED: Mapping[tuple[str, ...], Mapping[Callable[[Leaving], bool], Moot]] = {
    ("convocation", "cancellation"): {convocation_is_moot: Moot.MEETING},
    ("invitation", "event_change"): {event_is_moot: Moot.EVENT},
    ("registration", "event_reminder"): {event_is_moot: Moot.EVENT, place_is_given_up: Moot.PLACE},
    ("dues_call", "dues_correction", "reminder", "formal_notice"): {owed_since: Moot.OWED},
    ("invoice",): {bears_credited: Moot.OWED, owed_since: Moot.OWED},
    ("copy",): {bears_credited: Moot.OWED},
    ("receipt", "payment_certificate"): {unpaid_since: Moot.PAYMENT},
    ("headcount_request",): {counted_since: Moot.ANSWERED},
    ("welcome", "membership_certificate"): {_has_left: Moot.LEFT},
    ("newsletter",): {letter_is_refused: Moot.CONSENT},
    ("project_opinion", "project_news"): {project_is_moot: Moot.PROJECT},
    ("pledge_request",): {text_is_outdated: Moot.TEXT, has_answered: Moot.ANSWERED, _has_left: Moot.LEFT},
    ("pledge_certificate",): {signature_has_lapsed: Moot.SIGNATURE},
    ("press_release",): {release_is_corrected: Moot.TEXT, release_is_unwanted: Moot.RELEASE},
    # Dated papers, somebody's own words, and the form that only goes with a convocation.
    ("minutes", "credit_note", "data_answer", "thanks", "letter", "proxy"): {},
}
DOUBTS = {kind: doubts for kinds, doubts in _ASKED.items() for kind in kinds}
"""By the name of a wording, each question with what is said when its answer is yes."""


def is_moot(it: Leaving) -> Moot | None:
    """Why it stays here, if it does."""
    if is_absorbed(it.session, it.party_ids):
        return Moot.MERGED
    if is_for_deceased(it):
        return Moot.DECEASED
    return next((why for holds, why in DOUBTS.get(it.mailing.kind, {}).items() if holds(it)), None)
