"""Tell the financial report what the dues charge for."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from decimal import Decimal

import msgspec
from sqlalchemy import and_, func, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import ActivityChange, Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rules.shares import ShareKey, ShareKind, sum_shares
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.ledger.rules.result_parts import DueLines, divide_amount
from secretariat.features.members.models import Activity, FormerChoice


class _LaterChanges(Struct, kw_only=True):
    """What happened to a due after a date: the net sum added, and the activities taken up and left since."""

    amount: Decimal = ZERO
    added: set[ShareKey] = msgspec.field(default_factory=set)
    left: dict[int | None, Decimal] = msgspec.field(default_factory=dict)  # prices by activity id


def load_due_lines(session: Session, receivable_ids: Collection[int], on: date) -> dict[int, DueLines]:
    """Load by id the lines that the dues with an activity had on a date, each above zero.

    A sum taken off the whole due is no line, so all lines bear it in proportion. Tax is no income.
    """
    currency = load_currency(session)
    changes_by_due = _load_later_changes(session, on)
    lines_by_due: dict[int, DueLines] = {}
    for due_id, all_shares in load_due_shares(session, receivable_ids).items():
        shares = [share for share in all_shares if share.kind not in (ShareKind.TAX, ShareKind.SETTLED)]
        changes = changes_by_due.get(due_id)
        lines: dict[int | None, Decimal] = {}
        for share in shares:
            if share.amount > 0 and not (changes and ShareKey(share.party_id, share.activity_id) in changes.added):
                lines[share.activity_id] = lines.get(share.activity_id, ZERO) + share.amount

        # Only the latest lines are stored. What the due then charged beyond them was for the activities left since.
        if changes and (rest := sum_shares(shares) - changes.amount - sum(lines.values(), ZERO)) > 0:
            for activity_id, amount in divide_amount(rest, changes.left, currency).items():
                lines[activity_id] = lines.get(activity_id, ZERO) + amount
        if any(lines):
            lines_by_due[due_id] = dict(sorted(lines.items(), key=lambda line: line[0] or 0))
    return lines_by_due


def _load_later_changes(session: Session, on: date) -> dict[int | None, _LaterChanges]:
    """Load by due id the changes after a date, of the dues that were adjusted or lost an activity since."""
    changes: defaultdict[int | None, _LaterChanges] = defaultdict(_LaterChanges)
    adjustments = select(ReceivableAdjustment.receivable_id, ReceivableAdjustment.amount).where(
        ReceivableAdjustment.noted_on > on,
        ReceivableAdjustment.kind.not_in((AdjustmentKind.VAT, AdjustmentKind.SETTLED)),
    )
    for due_id, amount in session.execute(adjustments):
        changes[due_id].amount += amount
    adjusted_ids = set(changes)

    is_changed = and_(
        FormerChoice.party_id == Enrolment.party_id, FormerChoice.year == Enrolment.year, FormerChoice.changed_on > on
    )
    changed_ids = select(Enrolment.id).join(FormerChoice, is_changed).correlate(None)
    taken: defaultdict[int, set[int]] = defaultdict(set)  # activity ids by enrolment id
    for link in session.scalars(select(EnrolmentActivity).where(EnrolmentActivity.enrolment_id.in_(changed_ids))):
        taken[link.enrolment_id].add(link.activity_id)
    class_changes: defaultdict[int, list[ActivityChange]] = defaultdict(list)
    for change in session.scalars(select(ActivityChange).where(ActivityChange.enrolment_id.in_(changed_ids))):
        class_changes[change.enrolment_id].append(change)

    # The first later change, which is read last, remembers what the enrolment held on that date.
    query = select(Enrolment, FormerChoice.activity_ids).join(FormerChoice, is_changed)
    rows = session.execute(query.order_by(FormerChoice.changed_on.desc(), FormerChoice.id.desc()))
    activity_ids = set(session.scalars(select(Activity.id)))
    for enrolment, former_ids in dict(rows.all()).items():
        own_changes = class_changes[enrolment.id]
        prices = {change.activity_id: change.price for change in own_changes}
        charged_then = {*former_ids, *(change.activity_id for change in own_changes if change.changed_on <= on)}
        due_changes = changes[enrolment.due_id]
        due_changes.added |= {
            ShareKey(enrolment.party_id, id_) for id_ in taken[enrolment.id].union(prices) - charged_then
        }
        for id_ in sorted(activity_ids.intersection(former_ids) - taken[enrolment.id]):
            due_changes.left[id_] = due_changes.left.get(id_, ZERO) + (prices.get(id_) or Decimal(1))

    # A due that was neither requested nor paid is repriced as of its own date.
    return {due_id: later for due_id, later in changes.items() if due_id in adjusted_ids or later.left}


def count_supplements(session: Session, period: AccountingPeriod) -> dict[int, int]:
    """Count by activity id the supplements of the dues earned in a period, except those given up by its end."""
    changes = select(func.coalesce(func.sum(ReceivableAdjustment.amount), 0)).where(
        ReceivableAdjustment.receivable_id == Due.id,
        ReceivableAdjustment.kind != AdjustmentKind.SETTLED,
        ReceivableAdjustment.noted_on <= period.last_on,
    )
    query = (
        select(EnrolmentActivity.activity_id, func.count())
        .join(Activity, Activity.id == EnrolmentActivity.activity_id)
        .join(Enrolment, Enrolment.id == EnrolmentActivity.enrolment_id)
        .join(Due, Due.id == Enrolment.due_id)
        .where(Activity.is_supplement, is_due_active(period.last_on), Due.amount + changes.scalar_subquery() > ZERO)
        .where(Due.called_on <= period.last_on, Due.starts_on <= period.last_on)
        .where((Due.called_on >= period.first_on) | (Due.starts_on >= period.first_on))
    )
    return dict(session.execute(query.group_by(EnrolmentActivity.activity_id)).all())
