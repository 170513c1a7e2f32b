"""Name the lines of dues for letters."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import normalize
from secretariat.db.id_chunks import chunk_ids
from secretariat.features.dues.models import Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rows.shares import NamedShare
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.shares import DueShare, ShareKey, ShareKind, list_priced_amounts, sum_shares
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.dues_options import load_activity_names
from secretariat.features.members.queries.season_members import narrow_to_parties

_LABELS = {
    ShareKind.ENTRY_FEE: N_("Entry fee"),
    ShareKind.ADJUSTMENT: N_("Adjustment"),
    ShareKind.TAX: N_("VAT"),
    ShareKind.SETTLED: N_("Already settled"),
}


def load_named_shares(session: Session, dues: Collection[DueRow]) -> dict[int, tuple[NamedShare, ...]]:
    """Load the lines of dues by due id, with their prices."""
    by_due = load_due_shares(session, [due.id for due in dues])
    namer = _ShareNamer(session, {share.party_id for shares in by_due.values() for share in shares})
    activity_prices = _load_activity_prices(session, by_due.keys())

    named = {}
    for due in dues:
        lines = namer.name(by_due[due.id], due.category, is_shared=bool(due.covered))
        named[due.id] = _add_prices(lines, due.full_amount, activity_prices.get(due.id, {}))
    return named


def _load_activity_prices(session: Session, due_ids: Collection[int]) -> dict[int | None, dict[ShareKey, Decimal]]:
    """Load by due id the prices at which its members took their activities."""
    query = select(Enrolment.due_id, Enrolment.party_id, EnrolmentActivity.activity_id, EnrolmentActivity.amount)
    query = query.join_from(Enrolment, EnrolmentActivity)

    prices: dict[int | None, dict[ShareKey, Decimal]] = defaultdict(dict)
    for chunk in chunk_ids(due_ids):
        for due_id, party_id, activity_id, price in session.execute(query.where(Enrolment.due_id.in_(chunk))):
            prices[due_id][ShareKey(party_id, activity_id)] = price
    return prices


def _add_prices(
    shares: Iterable[NamedShare], rate: Decimal, activity_prices: Mapping[ShareKey, Decimal]
) -> tuple[NamedShare, ...]:
    priced = []
    for share in shares:
        activity_price = activity_prices.get(ShareKey(share.party_id, share.activity_id), ZERO)
        priced.append(replace(share, price=rate if share.kind is ShareKind.RATE else activity_price))
    return tuple(priced)


def name_planned_shares(
    session: Session, prices: SeasonPrices, dues: Collection[PlannedDue]
) -> dict[int, tuple[NamedShare, ...]]:
    """Name the lines of planned dues by the party id of their first enrollee: full prices, then their own discounts.

    The family discount is not deducted.
    """
    namer = _ShareNamer(session, {share.party_id for due in dues for share in due.shares})
    named = {}
    for due in dues:
        is_shared = len(due.enrollees) > 1 or due.due_id is not None
        full = _list_shares_without(prices, due, due.enrollees)
        activity_prices = {
            ShareKey(member.party_id, activity_id): price
            for member in due.enrollees
            for activity_id, price in member.activities.items()
        }
        rate = due.full_amount if due.due_id is None else ZERO  # the due that it joins has charged the rate
        named[due.party_id] = _add_prices(namer.name(full, due.category, is_shared=is_shared), rate, activity_prices)

        # The family discount replaces a smaller one of her own.
        family_reduced = [member for member in due.enrollees if member.family_reduction]
        if own_discount := sum_shares(full) - sum_shares(_list_shares_without(prices, due, family_reduced)):
            line = NamedShare(
                party_id=due.party_id,
                kind=ShareKind.ADJUSTMENT,
                amount=-own_discount,
                person=format_list([member.name for member in due.enrollees if member.discount]),
                label=_("Discount"),
            )
            named[due.party_id] += (line,)
    return named


def _list_shares_without(prices: SeasonPrices, due: PlannedDue, members: Sequence[Enrollee]) -> Sequence[DueShare]:
    """Return the lines of a due without the discounts, their own or the family's, of some of its members."""
    if not any(member.family_reduction or member.discount for member in members):
        return due.shares

    unreduced = [
        replace(member, family_reduction=ZERO, discount=None) if member in members else member
        for member in due.enrollees
    ]
    full = dict(list_priced_amounts(prices.plan_due(unreduced).shares))
    taken_off = {key: full[key] - amount for key, amount in list_priced_amounts(prices.plan_due(due.enrollees).shares)}
    return [
        replace(share, amount=share.amount + taken_off.pop(ShareKey(share.party_id, share.activity_id), ZERO))
        for share in due.shares
    ]


def load_joined_balances(session: Session, on: date, renewals: Collection[PlannedDue]) -> dict[int, NamedShare]:
    """Load as one line what is unpaid on the household's due that a renewal joins, by its first enrollee's id."""
    joiner_ids = {due.due_id: due.party_id for due in renewals if due.due_id is not None}
    lines = {}
    for due in load_due_rows(session, on, Due.id.in_(joiner_ids)):
        if due.unpaid > 0:
            lines[joiner_ids[due.id]] = NamedShare(
                party_id=due.party_id,
                kind=ShareKind.ADJUSTMENT,
                amount=due.unpaid,
                person=format_list([due.name, *(member.name for member in due.covered)]),
                label=_("Enrolment still to be paid"),
            )
    return lines


class _ShareNamer:
    def __init__(self, session: Session, party_ids: Collection[int]) -> None:
        self._activities = load_activity_names(session)
        self._people = dict(
            session.execute(select(Party.id, Party.name).where(narrow_to_parties(Party.id, party_ids))).all()
        )

    def name(self, shares: Sequence[DueShare], rate_name: str, *, is_shared: bool) -> tuple[NamedShare, ...]:
        """Name the lines of one due: the rate, the activities person by person, then the rest."""
        is_shared = is_shared or len({share.party_id for share in shares}) > 1
        named = []
        for share in sorted(shares, key=lambda share: (share.kind.value, share.party_id, share.activity_id or 0)):
            is_common = is_shared and share.activity_id is None
            line = NamedShare(
                party_id=share.party_id,
                kind=share.kind,
                activity_id=share.activity_id,
                amount=share.amount,
                person="" if is_common else self._people[share.party_id],
                label=self._format_label(share, rate_name),
            )
            named.append(line)
        return tuple(named)

    def _format_label(self, share: DueShare, rate_name: str) -> str:
        if share.activity_id is not None:
            return self._activities[share.activity_id]
        if share.kind is ShareKind.RATE:
            if normalize(rate_name).startswith(normalize(pgettext("of a person", "Membership"))):
                return rate_name
            return _("Membership ({rate})", rate=rate_name)
        return _(_LABELS[share.kind])
