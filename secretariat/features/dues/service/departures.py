"""Ask whether the dues of a leaving member stay owed, and again if she comes back (docs/design/money.md#enrolments)."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.structs import Struct
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.dues.models import Campaign, Due, Enrolment, StoredShare
from secretariat.features.dues.queries.advances import load_advance_holder_ids
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.queries.due_states import DueState, load_due_states
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.queries.record_changes import load_record_changes
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.rules.shares import DueShare, ShareKey, ShareKind, list_priced_amounts, sum_shares
from secretariat.features.dues.service.advances import redo_allocations
from secretariat.features.dues.service.due_changes import announce_change_date, set_amount_by_hand
from secretariat.features.dues.service.stored_shares import add_share_by_hand
from secretariat.features.ledger.corrections import (
    load_amount_date,
)
from secretariat.features.ledger.invoicing import ask_to_credit_first
from secretariat.features.ledger.models import Receivable, ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import LATEST, ZERO
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.queries.season_members import narrow_to_parties

# The reasons of a due's dated lines, by which a return finds what a departure wrote off.

_MAX_LISTED_DEBTS = 8


class _Debt(Struct, frozen=True, kw_only=True):
    """Hold the part of a due that concerns those who leave or return on a date, and the lines that it comes from.

    ``paid`` and ``held`` are the parts of ``amount`` that were received, or are covered by held cheques.
    """

    state: DueState
    names: str
    amount: Decimal
    lines: Sequence[tuple[ShareKey, Decimal]]
    on: date
    paid: Decimal = ZERO
    held: Decimal = ZERO


def follow_departures(unit: WriteUnit) -> None:
    """Ask about the dues of those whose departure or return an action records. Their enrolments stay."""
    changes = load_record_changes(unit.session, unit.row_changes)
    if changes.leaver_ids:
        debts = list(_iter_leaver_debts(unit.session, changes.leaver_ids))
        # Cancelling a due, instead of lowering it, would take the member off the lists of her season.
        for debt in _drop_kept_invoices(unit, _choose_write_offs(unit.session, debts), is_write_off=True):
            _change_amount(unit, debt, is_write_off=True)
        _notify_other_debts(unit, changes.leaver_ids)

    if returning_ids := changes.new_ids | changes.staying_ids:
        debts = list(_iter_written_off_debts(unit.session, returning_ids))
        if debts and _ask_to_restore(unit.session, debts):
            for debt in _drop_kept_invoices(unit, debts):
                is_mistake = any(member.party_id in changes.staying_ids for member in debt.state.enrollees)
                _restore_amount(unit, debt, is_mistake=is_mistake)

    _notify_missing_seasons(unit, changes.wrong_departure_dates)
    unit.session.flush()


def take_back_moved_write_offs(unit: WriteUnit) -> None:
    """Put back what a departure whose date is corrected took off dues, and the payments that it made advances.

    ``follow_departures`` then asks about these amounts again, as they stand on the right date.
    """
    unit.session.flush()
    changes = load_record_changes(unit.session, unit.row_changes)
    moved_ids = changes.leaver_ids & changes.wrong_departure_dates.keys()
    if not moved_ids:
        return

    debts = _drop_kept_invoices(unit, list(_iter_written_off_debts(unit.session, moved_ids)))
    if not debts:
        return

    for debt in debts:
        _restore_amount(unit, debt, is_mistake=True)
    unit.session.flush()

    # No notice says that an advance was used, since the next question may free it again.
    notice_count = len(unit.notices)
    redo_allocations(unit, load_advance_holder_ids(unit.session, [debt.state.due.id for debt in debts], ()))
    del unit.notices[notice_count:]
    unit.session.flush()


def _notify_missing_seasons(unit: WriteUnit, wrong_dates: Mapping[int, date]) -> None:
    """Name the seasons of which a wrong departure may have deprived members; an ended enrolment leaves no trace."""
    for party_id, wrong_on in wrong_dates.items():
        left_on = load_latest_membership(unit, party_id).left_on or date.max
        query = select(Campaign).where(
            Campaign.origin != DuesOrigin.UNCALLED,
            Campaign.ends_on >= wrong_on,
            Campaign.starts_on < left_on,
            Campaign.year.not_in(select(Enrolment.year).filter_by(party_id=party_id)),
        )
        if seasons := [campaign.year_label for campaign in unit.session.scalars(query.order_by(Campaign.year))]:
            notice = _(
                "{name} has no dues for {seasons}. If they are owed, choose “Dues › Renew” on the record.",
                name=unit.get(Party, party_id).name,
                seasons=format_list(seasons),
            )
            unit.notices.append(notice)


def _drop_kept_invoices(unit: WriteUnit, debts: Sequence[_Debt], *, is_write_off: bool = False) -> Sequence[_Debt]:
    """Leave out the debts whose invoices the user keeps, so that the departure or return is saved all the same."""
    sign = 1 if is_write_off else -1
    decreases = {debt.state.due.id: sign * debt.amount for debt in debts if debt.state.is_invoiced}
    if not decreases or ask_to_credit_first(unit, decreases):
        return debts
    return [debt for debt in debts if not debt.state.is_invoiced]


def _notify_other_debts(unit: WriteUnit, leaver_ids: Collection[int]) -> None:
    """Name the places and sales that leavers have not paid, which a departure does not cancel."""
    rows = load_other_debts(unit.session, LATEST, narrow_to_parties(Receivable.party_id, leaver_ids))
    debts = [row for row in rows if row.party_id in leaver_ids and row.unpaid > 0]
    if not debts:
        return

    names = list(dict.fromkeys(debt.invoice or debt.label for debt in debts))
    listed = ", ".join(names[:_MAX_LISTED_DEBTS])
    if len(names) > _MAX_LISTED_DEBTS:
        listed += "…"
    amount = format_money(sum((debt.unpaid for debt in debts), ZERO), load_currency(unit.session))
    unit.notices.append(_("Apart from dues, {amount} is still to be paid: {debts}.", amount=amount, debts=listed))


def _iter_leaver_debts(session: Session, leaver_ids: Collection[int]) -> Iterator[_Debt]:
    """Yield what may be given up of leavers' dues, for every season."""
    due_ids = select(Enrolment.due_id).where(narrow_to_parties(Enrolment.party_id, leaver_ids)).correlate(None)
    dues = load_due_rows(session, LATEST, Due.id.in_(due_ids), Due.cancelled_on.is_(None))
    if not dues:
        return

    states = load_due_states(session, LATEST, Due.id.in_(due_ids))
    all_shares = load_due_shares(session, [due.id for due in dues])
    departures = select(Membership.id, Membership.left_on).where(Membership.left_on.is_not(None))
    left_on_by_id = dict(session.execute(departures).all())
    for due in dues:
        if debt := _find_leaver_debt(due, states[due.id], all_shares[due.id], leaver_ids, left_on_by_id):
            yield debt


def _find_leaver_debt(
    due: DueRow,
    state: DueState,
    shares: Sequence[DueShare],
    leaver_ids: Collection[int],
    left_on_by_membership: Mapping[int, date | None],
) -> _Debt | None:
    """Return the leavers' whole part of a due that starts after their departure, or else what is unpaid of it."""
    leavers = {member.party_id: member.name for member in state.enrollees if member.party_id in leaver_ids}
    if not leavers:
        return None

    departure_dates = {member.party_id: left_on_by_membership.get(member.membership_id) for member in state.enrollees}
    left_on = max(departure_dates[party_id] or date.min for party_id in leavers)
    is_later = due.starts_on >= left_on

    if is_later:
        has_others = any(day is None or day > due.starts_on for day in departure_dates.values())
    else:
        has_others = not all(departure_dates.values())
    if has_others:
        # Those who stay owe the household's rate and their own activities.
        shares = [share for share in shares if share.kind is ShareKind.ACTIVITY and share.party_id in leavers]

    amount = min(due.called if is_later else due.unpaid, sum_shares(shares))
    if amount <= 0:
        return None

    # Lowering a due takes off what is unpaid, then frees its held cheques, then its payments.
    covered = max(amount - due.unpaid, ZERO)
    held = min(covered, due.held)
    return _Debt(
        state=state,
        names=format_list(list(leavers.values())),
        amount=amount,
        lines=list_priced_amounts(shares),
        on=left_on,
        paid=covered - held,
        held=held,
    )


def _iter_written_off_debts(session: Session, party_ids: Collection[int]) -> Iterator[_Debt]:
    """Yield what their departure took off the dues of the seasons in which members take part again."""
    due_ids = (
        select(Enrolment.due_id)
        .join(ReceivableAdjustment, ReceivableAdjustment.receivable_id == Enrolment.due_id)
        .where(narrow_to_parties(Enrolment.party_id, party_ids), ReceivableAdjustment.is_for_departure)
    )
    if not (written_off_ids := set(session.scalars(due_ids))):
        return

    for state in load_due_states(session, LATEST, Due.id.in_(written_off_ids)).values():
        members = [member for member in state.enrollees if member.party_id in party_ids]
        back_on = min((member.joined_on or date.min for member in members), default=date.max)
        if back_on > state.due.ends_on:
            continue

        lines = _load_written_off_lines(session, state.due, party_ids)
        amount = -sum((line.amount for line in state.lines if line.is_for_departure), ZERO)
        if len(members) < len(state.enrollees):
            amount = min(amount, sum(lines.values(), ZERO))
        if amount > 0:
            names = format_list([member.name for member in members])
            yield _Debt(state=state, names=names, amount=amount, lines=list(lines.items()), on=back_on)


def _load_written_off_lines(session: Session, due: Due, party_ids: Collection[int]) -> dict[ShareKey, Decimal]:
    """Load what was taken by hand off each line of a due that concerns some members, or no member in particular."""
    lines: dict[ShareKey, Decimal] = {}
    for row in load_records_by(session, StoredShare.due_id, due.id):
        if row.is_by_hand and (row.party_id is None or row.party_id in party_ids):
            key = ShareKey(row.party_id or due.party_id, row.activity_id)
            lines[key] = lines.get(key, ZERO) - row.amount
    return lines


def _choose_write_offs(session: Session, debts: Sequence[_Debt]) -> list[_Debt]:
    """Ask about the seasons that began before the departure, then about the later ones; list the debts given up."""
    begun = [debt for debt in debts if debt.state.due.starts_on < debt.on]
    later = [debt for debt in debts if debt.state.due.starts_on >= debt.on]

    chosen = []
    if begun and _ask_to_write_off(session, begun):
        chosen += begun
    # These are asked about too, because statutes may require notice of a resignation.
    if later and _ask_to_cancel_later_dues(session, later):
        chosen += later
    return chosen


@screen_language()
def _ask_to_cancel_later_dues(session: Session, debts: Sequence[_Debt]) -> bool:
    question = ActionQuestion(
        title=_("Cancel the dues for the period after the departure?"),
        text=_format_debts(session, debts),
        proposed=_("Keep the amount owed"),
        alternative=_("Waive {amount}", amount=_format_total(session, debts)),
        highlights_alternative=True,
    )
    return chooses_alternative(question)


@screen_language()
def _ask_to_write_off(session: Session, debts: Sequence[_Debt]) -> bool:
    question = ActionQuestion(
        title=_("Are the unpaid dues still owed?"),
        text=_format_debts(session, debts),
        proposed=_("Keep the amount owed"),
        alternative=_("Waive {amount}", amount=_format_total(session, debts)),
    )
    return chooses_alternative(question)


@screen_language()
def _ask_to_restore(session: Session, debts: Sequence[_Debt]) -> bool:
    question = ActionQuestion(
        title=_("Are the dues cancelled at the departure owed again?"),
        text=_format_debts(session, debts),
        proposed=_("Ask for nothing"),
        alternative=_("Ask for {amount} again", amount=_format_total(session, debts)),
        highlights_alternative=True,
    )
    return chooses_alternative(question)


def _format_total(session: Session, debts: Sequence[_Debt]) -> str:
    return format_money(sum((debt.amount for debt in debts), ZERO), load_currency(session))


def _format_debts(session: Session, debts: Sequence[_Debt]) -> str:
    lines = [_format_debt(session, debt) for debt in debts[:_MAX_LISTED_DEBTS]]
    if len(debts) > _MAX_LISTED_DEBTS:
        lines.append("…")

    if paid := sum((debt.paid for debt in debts), ZERO):
        amount = format_money(paid, load_currency(session))
        lines.append(_("If you waive it, the {amount} already paid becomes an advance.", amount=amount))
    if any(debt.state.is_invoiced for debt in debts):
        lines.append(_("Changing an invoiced due needs a credit note."))
    return "\n".join(lines)


def _format_debt(session: Session, debt: _Debt) -> str:
    currency = load_currency(session)
    season = session.get_one(Campaign, debt.state.due.campaign_id).year_label
    amount = format_money(debt.amount, currency)
    text = _("{name}: {amount} for {season}", name=debt.names, amount=amount, season=season)

    parts = []
    if debt.paid:
        parts.append(_("{amount} already paid", amount=format_money(debt.paid, currency)))
    if debt.held:
        parts.append(_("{amount} in cheques to deposit", amount=format_money(debt.held, currency)))
    if not parts:
        return text
    return _("{debt}, including {parts}", debt=text, parts=format_list(parts))


def _restore_amount(unit: WriteUnit, debt: _Debt, *, is_mistake: bool) -> None:
    """Put a debt back on its due. A write-off made by mistake is deleted if it can be, so that no loss is booked."""
    state = debt.state
    write_offs = [line for line in state.lines if line.is_for_departure and line.amount < 0]
    is_whole = -sum((line.amount for line in write_offs), ZERO) == debt.amount
    is_open = all(line.noted_on >= load_first_unlocked_date(unit.session) for line in write_offs)
    if not (is_mistake and is_whole and is_open) or state.is_invoiced:
        _change_amount(unit, debt, is_write_off=False)
        return

    for line in write_offs:
        unit.delete(unit.get(ReceivableAdjustment, line.id))
    unit.touch(state.due)
    unit.session.flush()
    _share_change(unit, debt, sign=1)


def _change_amount(unit: WriteUnit, debt: _Debt, *, is_write_off: bool) -> None:
    """Take a debt off its due or put it back, by a dated line."""
    state = debt.state
    sign = -1 if is_write_off else 1
    reason = _("No longer a member") if is_write_off else _("Member readmitted")
    total = state.total + sign * debt.amount
    # A waiver can be booked as a bad debt, which a due that was paid is not.
    is_waiver = is_write_off and not debt.paid
    on = _choose_date(unit, debt)
    set_amount_by_hand(unit, state.due, total, on, reason=reason, is_waiver=is_waiver, is_for_departure=True)
    _share_change(unit, debt, sign=sign)


def _share_change(unit: WriteUnit, debt: _Debt, *, sign: int) -> None:
    """Spread over the lines of a due a debt that was just taken off or put back, starting with the largest."""
    state = debt.state
    due_id = state.due.id
    new_tax = load_due_states(unit.session, LATEST, Due.id == due_id)[due_id].tax
    rest = debt.amount - abs(new_tax - state.tax)
    largest_first = sorted(debt.lines, key=lambda line: line[1], reverse=True)
    for key, amount in largest_first:
        if (part := min(amount, rest)) > 0:
            add_share_by_hand(unit, due_id, key, sign * part)
            rest -= part


def _choose_date(unit: WriteUnit, debt: _Debt) -> date:
    """Return the day of the departure or return, unless it is to come, locked, or before the due's last change."""
    due = debt.state.due
    return announce_change_date(unit, due, max(debt.on, load_amount_date(unit, due)))
