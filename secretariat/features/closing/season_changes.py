"""Protect the accounts when the dates of the season change (docs/design/money.md#financial-years)."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    load_association,
    load_financial_years,
    load_locked_until,
    load_today,
)
from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind, compute_membership_period
from secretariat.features.dues.models import Due
from secretariat.features.ledger.models import Split, Transaction


def prepare_season_change(unit: WriteUnit, kind: MembershipYearKind, month: int) -> bool:
    """Return whether the seasons may change, asking if dues were paid.

    If they may, the financial years that have a past are stored, so that they keep their dates. Raises ``UserError`` if
    the user insists although the running season is partly locked.
    """
    session = unit.session
    association = load_association(session)
    today = load_today(unit)
    old = compute_membership_period(association.year_kind, association.year_start_month, today)
    new = compute_membership_period(kind, month, today)
    is_rolling = kind is MembershipYearKind.ROLLING
    if old == new and is_rolling == (association.year_kind is MembershipYearKind.ROLLING):
        return True

    has_paid_dues = session.scalar(select(Split.id).where(Split.receivable_id.in_(select(Due.id))).limit(1))
    if has_paid_dues and not chooses_alternative(_build_season_question(new, is_rolling=is_rolling)):
        unit.notices.append(_("The season keeps its dates."))
        return False

    locked_until = load_locked_until(session)
    if has_paid_dues and locked_until and locked_until >= old.starts_on:
        raise UserError(N_("The accounts of this season are partly locked. Unlock them to change its dates."))

    has_past = session.scalar(select(Transaction.id).where(Transaction.booked_on < old.starts_on).limit(1))
    if (locked_until or has_past) and old != new and not association.financial_year_starts:
        association.financial_year_starts = load_financial_years(session).format_starts()
        unit.notices.append(_("The financial years keep their dates. Change them in “Closing of the accounts”."))
    return True


def _build_season_question(season: MembershipPeriod, *, is_rolling: bool) -> ActionQuestion:
    if is_rolling:
        effect = _("Some dues are already paid. Each membership would run from its joining date.")
    else:
        effect = _(
            "Some dues are already paid. The current season would run from {first} to {last}, which may change the "
            "dates of these memberships.",
            first=format_short_date(season.starts_on),
            last=format_short_date(season.ends_on),
        )

    advice = _("To change only the financial year, keep the season and open “Closing of the accounts” in the settings.")
    return ActionQuestion(
        title=_("Change the dates of the season?"),
        text=f"{effect}\n\n{advice}",
        proposed=_("Keep the season"),
        alternative=_("Move the season"),
    )
