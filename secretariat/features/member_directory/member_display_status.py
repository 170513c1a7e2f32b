"""Derive a member's displayed status from the membership state and the dues status."""

from __future__ import annotations

import enum
from collections.abc import Mapping

from secretariat.core.i18n import N_, get_choice_labels
from secretariat.features.dues.rules import DuesStatus
from secretariat.features.events.rules import RegistrationState
from secretariat.features.members.rules import STATE_LABELS, State


class MemberStatus(enum.StrEnum):
    """List the values of the « Statut » column."""

    UP_TO_DATE = "up_to_date"
    PARTLY = "partly"
    DUE = "due"
    LATE = "late"
    NOT_CALLED = "not_called"
    EXEMPT = "exempt"
    PROSPECT = "prospect"
    CANDIDATE = "candidate"
    SUSPENDED = "suspended"
    RESIGNED = "resigned"
    STRUCK_OFF = "struck_off"
    EXCLUDED = "excluded"
    DISSOLVED = "dissolved"
    DECEASED = "deceased"


STATUS_LABELS: Mapping[MemberStatus, str] = {
    MemberStatus.UP_TO_DATE: N_("Up to date"),
    MemberStatus.PARTLY: N_("Partly paid"),
    MemberStatus.DUE: N_("To pay"),
    MemberStatus.LATE: N_("Late"),
    MemberStatus.NOT_CALLED: N_("Not called"),
    MemberStatus.EXEMPT: N_("Exempt"),
    **{MemberStatus(state.value): label for state, label in STATE_LABELS.items() if state is not State.ACTIVE},
}

REGISTRATION_LABELS = get_choice_labels(RegistrationState)


def compute_member_status(state: State, dues_status: DuesStatus) -> MemberStatus:
    """Return the dues status for an active member, and the membership state for any other."""
    return MemberStatus(dues_status.value if state is State.ACTIVE else state.value)
