"""Derive a member's displayed status from the membership state and the dues status."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from decimal import Decimal

from secretariat.core.i18n import N_, _, get_choice_labels, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.member_kind import MemberKind
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.members.rules.members import STATE_LABELS, State


class MemberStatus(enum.StrEnum):
    """List the values of the « Statut » column."""

    UP_TO_DATE = "up_to_date"
    CHEQUES_HELD = "cheques_held"
    PARTLY = "partly"
    DUE = "due"
    LATE = "late"
    NOT_CALLED = "not_called"
    TO_RENEW = "to_renew"
    NEXT_SEASON = "next_season"
    EXEMPT = "exempt"
    PROSPECT = "prospect"
    CANDIDATE = "candidate"
    WAITING = "waiting"
    SUSPENDED = "suspended"
    RESIGNED = "resigned"
    STRUCK_OFF = "struck_off"
    EXCLUDED = "excluded"
    DISSOLVED = "dissolved"
    DECEASED = "deceased"


STATUS_LABELS: Mapping[MemberStatus, str] = {
    MemberStatus.UP_TO_DATE: N_("Up to date"),
    MemberStatus.CHEQUES_HELD: N_("Deferred cheques"),
    MemberStatus.PARTLY: N_("Partly paid"),
    MemberStatus.DUE: N_("To pay"),
    MemberStatus.LATE: N_("Late"),
    MemberStatus.NOT_CALLED: N_("Not called"),
    MemberStatus.TO_RENEW: N_("To renew"),
    MemberStatus.NEXT_SEASON: N_("Next season"),
    MemberStatus.EXEMPT: N_("Exempt"),
    **{MemberStatus(state.value): label for state, label in STATE_LABELS.items() if state is not State.ACTIVE},
}

REGISTRATION_LABELS = get_choice_labels(RegistrationState)
UNPAID_STATUSES = frozenset((DuesStatus.LATE, DuesStatus.DUE, DuesStatus.PARTLY))


def compute_member_status(state: State, dues_status: DuesStatus) -> MemberStatus:
    """Return the dues status for an active member, and the membership state for any other."""
    return MemberStatus(dues_status.value if state is State.ACTIVE else state.value)


def is_state_offered(state: State | MemberStatus, member_kind: MemberKind) -> bool:
    """Return whether a state can be chosen. An association of persons has no prospects and nobody is dissolved."""
    return member_kind.has_organisations or state.value not in (State.PROSPECT, State.DISSOLVED)


def format_member_payment_status(
    status: MemberStatus, balance: Decimal, currency: str, household_balance: Decimal, renewal: Decimal | None
) -> str:
    """Format a status as an association of persons reads it: « Payé », « Doit 40,00 € », or the membership state."""
    if status.value in UNPAID_STATUSES:
        debt = _format_debt(balance, household_balance, currency)
        return debt if renewal is None else _("{debt}, to renew", debt=debt)
    if status is MemberStatus.TO_RENEW:
        return format_renewal(renewal, currency)

    if status is MemberStatus.NOT_CALLED:
        return pgettext("dues", "Not requested")
    return pgettext("place", "Paid") if status is MemberStatus.UP_TO_DATE else _(STATUS_LABELS[status])


def format_renewal(amount: Decimal | None, currency: str) -> str:
    """Return « À renouveler », with the amount expected if there is one."""
    text = _(STATUS_LABELS[MemberStatus.TO_RENEW])
    return f"{text} ({format_money(amount, currency)})" if amount else text


def _format_debt(balance: Decimal, household_balance: Decimal, currency: str) -> str:
    if balance <= 0:
        return _("Not paid")
    amount = format_money(balance, currency)
    if household_balance >= balance:
        return _("The household owes {amount}", amount=amount)
    if household_balance:
        return _("Owes {amount} with the household", amount=amount)
    return _("Owes {amount}", amount=amount)
