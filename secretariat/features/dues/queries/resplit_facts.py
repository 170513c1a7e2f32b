"""Load together what it takes to split several payments again."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.statement_cache import load_record_groups
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.advances import AdvanceHistory, load_advance_history
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.queries.shared_payments import load_original_split_groups, load_shares_entered_first
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment, Receivable, ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import LATEST
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.households import load_household_ids

_Key = tuple[str, int]


class ResplitFacts(Struct, frozen=True, kw_only=True):
    """The records needed to split one payment again.

    ``other_debts`` are the places and sales that it may pay, and ``entered_first`` is as in
    :func:`load_shares_entered_first`.
    """

    payment: Payment
    splits: Sequence[SplitDraft]
    named_ids: Sequence[int]
    history: AdvanceHistory
    dues: Mapping[int, Due]
    other_debts: Sequence[DueRow]
    entered_first: Mapping[int, Decimal]


def get_member_id(payment: Payment) -> int:
    assert payment.party_id is not None  # the payments to split again are selected by their member
    return payment.party_id


def load_next_resplits(session: Session, named_ids: Mapping[Payment, Sequence[int]], today: date) -> list[ResplitFacts]:
    """Load the facts of those payments that depend on no earlier one: the first of each family.

    ``named_ids`` has the payments in date order, each with the debts that it names. A family is all who are linked by
    a household, a group of companies, a debt or a payment.
    """
    party_ids = set(map(get_member_id, named_ids))
    history = load_advance_history(session, party_ids, load_first_unlocked_date(session), today)
    splits = load_original_split_groups(session, [payment.id for payment in named_ids])
    other_debts = _load_payable_debts(session, named_ids, splits)

    links = _list_links(session, history, party_ids)
    for payment, debt_ids in named_ids.items():
        all_ids = (*debt_ids, *(debt.id for debt in other_debts[payment]))
        links += [(("payment", payment.id), ("debt", debt_id)) for debt_id in all_ids]
    families = _find_families(links)

    firsts: dict[_Key, Payment] = {}
    for payment in named_ids:
        firsts.setdefault(families["payment", payment.id], payment)

    histories = _split_history(history, families)
    dues = {id_: rows[0] for id_, rows in load_record_groups(session, Due.id, history.dues).items()}
    entered_first = load_shares_entered_first(session, {payment: named_ids[payment] for payment in firsts.values()})
    return [
        ResplitFacts(
            payment=payment,
            splits=splits[payment.id],
            named_ids=named_ids[payment],
            history=histories[family],
            dues={due_id: dues[due_id] for due_id in sorted(histories[family].dues)},
            other_debts=other_debts[payment],
            entered_first=entered_first[payment],
        )
        for family, payment in firsts.items()
    ]


def _load_payable_debts(
    session: Session, named_ids: Mapping[Payment, Sequence[int]], splits: Mapping[int, Sequence[SplitDraft]]
) -> dict[Payment, list[DueRow]]:
    """Load the places and sales that each payment names or its member owes, if it pays them or they are unpaid."""
    payable: dict[Payment, list[DueRow]] = {}
    payments = list(named_ids)
    for ranks in chunk_ids(range(len(payments))):
        batch = [payments[rank] for rank in ranks]
        ids = {debt_id for payment in batch for debt_id in named_ids[payment]}
        is_concerned = Receivable.party_id.in_(set(map(get_member_id, batch))) | Receivable.id.in_(ids)
        debts = load_other_debts(session, LATEST, is_concerned, settled=ids)

        ranked = {debt.id: rank for rank, debt in enumerate(debts)}
        changes = load_record_groups(session, ReceivableAdjustment.receivable_id, ranked)
        owed_ids = defaultdict[int | None, list[int]](list)
        for debt in debts:
            owed_ids[debt.party_id].append(debt.id)

        for payment in batch:
            paid_ids = {split.receivable_id for split in splits[payment.id]}
            own_ranks = {ranked[id_] for id_ in (*named_ids[payment], *owed_ids[payment.party_id]) if id_ in ranked}
            payable[payment] = [
                debt
                for debt in (debts[rank] for rank in sorted(own_ranks))
                if (debt.balance > 0 or debt.id in paid_ids)
                and debt.called_on <= payment.paid_on
                # A place that has since been cancelled, given up or repriced keeps what it had.
                and all(change.noted_on <= payment.paid_on for change in changes[debt.id])
            ]
    return payable


def _list_links(session: Session, history: AdvanceHistory, party_ids: Collection[int]) -> list[tuple[_Key, _Key]]:
    """List the pairs of a history's payments, dues and payers that belong to one family."""
    links: list[tuple[_Key, _Key]] = []
    for payment in history.payments.values():
        links += [(("payment", payment.id), ("debt", due_id)) for due_id in payment.due_ids]
        if payment.party_id is not None:
            links.append((("payment", payment.id), ("party", payment.party_id)))
    for move in (*history.fixed, *history.automatic):
        if move.due_id is not None:
            links.append((("payment", move.payment_id), ("debt", move.due_id)))
    for due in history.dues.values():
        links += [(("payment", cover.payment_id), ("debt", due.id)) for cover in due.covers]

    # A renewal made by one payment changes the price of a relative's.
    if len(party_ids) > 1:
        links += [(("party", id_), ("household", other)) for id_, other in load_household_ids(session).items()]
        links += [(("party", id_), ("party", group.id)) for id_, group in load_company_groups(session).items()]
    return links


def _find_families(links: Collection[tuple[_Key, _Key]]) -> dict[_Key, _Key]:
    """Return for each linked key one key that stands for all those linked to it, directly or not."""
    neighbours = defaultdict[_Key, list[_Key]](list)
    for first, second in links:
        neighbours[first].append(second)
        neighbours[second].append(first)

    families: dict[_Key, _Key] = {}
    for start in neighbours:
        pending = [start]
        while pending:
            if (key := pending.pop()) not in families:
                families[key] = start
                pending += neighbours[key]
    return families


def _split_history(history: AdvanceHistory, families: Mapping[_Key, _Key]) -> dict[_Key | None, AdvanceHistory]:
    histories = defaultdict[_Key | None, AdvanceHistory](AdvanceHistory)
    for due in history.dues.values():
        histories[families.get(("debt", due.id))].dues[due.id] = due
    for payment in history.payments.values():
        histories[families.get(("payment", payment.id))].payments[payment.id] = payment
    for move in history.fixed:
        histories[families.get(("payment", move.payment_id))].fixed.append(move)
    for move in history.automatic:
        histories[families.get(("payment", move.payment_id))].automatic.append(move)
    return histories
