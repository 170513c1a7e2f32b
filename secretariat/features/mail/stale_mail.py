"""Check, just before sending, whether a queued message is out of date."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from secretariat.features.charters.queries import (
    has_answered_signature_request,
    has_signature_lapsed,
    is_edition_outdated,
)
from secretariat.features.dues.queries.letter_recipients_and_staleness import (
    has_cancelled_invoice,
    has_debt_changed,
    has_new_headcounts,
    has_reversed_payment,
)
from secretariat.features.events.service.event_mailings import is_event_message_stale, is_registration_cancelled
from secretariat.features.mail.queries import PendingMessage
from secretariat.features.mail.rules import StaleReason
from secretariat.features.meetings.service.convocations import is_convocation_stale
from secretariat.features.members.models import Membership
from secretariat.features.members.queries import is_absorbed
from secretariat.features.members.rules import ENDED
from secretariat.features.merge.queries.mail_to_deceased import is_for_deceased
from secretariat.features.newsletter.service import is_newsletter_opted_out
from secretariat.features.press.queries import has_release_changed, is_release_unwanted
from secretariat.features.projects.service.letter_and_pdf_generation import is_project_letter_stale


def _have_memberships_ended(message: PendingMessage) -> bool:
    ended = Membership.state.in_(ENDED)
    return all(
        message.has_changed(Membership, ended & (Membership.party_id == party_id)) for party_id in message.party_ids
    )


_CHECKS_BY_KINDS: Mapping[tuple[str, ...], Mapping[Callable[[PendingMessage], bool], StaleReason]] = {
    ("convocation", "cancellation"): {is_convocation_stale: StaleReason.MEETING},
    ("invitation", "event_change"): {is_event_message_stale: StaleReason.EVENT},
    ("registration", "event_reminder"): {
        is_event_message_stale: StaleReason.EVENT,
        is_registration_cancelled: StaleReason.PLACE,
    },
    ("dues_call", "dues_correction", "reminder", "formal_notice"): {has_debt_changed: StaleReason.OWED},
    ("invoice",): {has_cancelled_invoice: StaleReason.OWED, has_debt_changed: StaleReason.OWED},
    ("copy",): {has_cancelled_invoice: StaleReason.OWED},
    ("receipt", "payment_certificate"): {has_reversed_payment: StaleReason.PAYMENT},
    ("headcount_request",): {has_new_headcounts: StaleReason.ANSWERED},
    ("welcome", "membership_certificate"): {_have_memberships_ended: StaleReason.LEFT},
    ("newsletter",): {is_newsletter_opted_out: StaleReason.CONSENT},
    ("project_opinion", "project_news"): {is_project_letter_stale: StaleReason.PROJECT},
    ("pledge_request",): {
        is_edition_outdated: StaleReason.TEXT,
        has_answered_signature_request: StaleReason.ANSWERED,
        _have_memberships_ended: StaleReason.LEFT,
    },
    ("pledge_certificate",): {has_signature_lapsed: StaleReason.SIGNATURE},
    ("press_release",): {has_release_changed: StaleReason.TEXT, is_release_unwanted: StaleReason.RELEASE},
    # Never stale: dated documents, free-text letters, and the proxy form, which is only sent with a convocation.
    ("minutes", "credit_note", "data_answer", "thanks", "letter", "proxy"): {},
}
STALE_CHECKS = {kind: checks for kinds, checks in _CHECKS_BY_KINDS.items() for kind in kinds}
"""By template name, a mapping from each staleness test to the reason reported when the test is true."""


def find_stale_reason(message: PendingMessage) -> StaleReason | None:
    """Return the reason why a queued message must no longer be sent, or None if it is still valid."""
    if is_absorbed(message.session, message.party_ids):
        return StaleReason.MERGED
    if is_for_deceased(message):
        return StaleReason.DECEASED
    return next(
        (reason for applies, reason in STALE_CHECKS.get(message.mailing.kind, {}).items() if applies(message)), None
    )
