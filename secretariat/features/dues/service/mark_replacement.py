"""Let the money that is put on a due replace its mark « Réglé avant l'import » (docs/design/money.md#enrolments).

A payment only gets a split on the due. What it replaces is written here, as a ``SETTLED`` line that names the payment,
so that every balance, paper and account reads the right amount.
"""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_states import DueState, load_due_states
from secretariat.features.dues.queries.marked_dues import load_marked_due_ids, load_marked_due_payments
from secretariat.features.dues.rules.mark_replacement import MarkedDuePayment, compute_replacements
from secretariat.features.dues.service.due_changes import add_settlement_line
from secretariat.features.ledger.models import Payment, Split
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind


def replace_marks(unit: WriteUnit, *, gives_back: bool) -> None:
    """Make the marks follow the payments that an action added or changed. An invoice fixes the amount of its due.

    With ``gives_back``, a mark also gets back what a payment no longer replaces. Until then that part looks unpaid, so
    that a later payment can take it when it is split again.
    """
    session = unit.session
    session.flush()
    split_ids = unit.list_changed_ids(Split)
    due_ids = load_marked_due_ids(session, unit.list_changed_ids(Due), unit.list_changed_ids(Payment))
    if not due_ids:
        return

    states = load_due_states(session, load_today(unit), Due.id.in_(due_ids))
    payments = load_marked_due_payments(session, due_ids, split_ids)
    changes = []
    for due_id, state in states.items():
        if not state.is_invoiced:
            former = state.settled
            _replace_mark(unit, state, payments[due_id], gives_back=gives_back)
            changes.append(state.settled - former)

    if replaced := -sum((change for change in changes if change < 0), ZERO):
        amount = format_money(replaced, load_currency(session))
        unit.notices.append(_("The amount “Settled before the import” goes down by {amount}.", amount=amount))
    if restored := sum((change for change in changes if change > 0), ZERO):
        amount = format_money(restored, load_currency(session))
        unit.notices.append(_("The amount “Settled before the import” goes back up by {amount}.", amount=amount))


def _replace_mark(
    unit: WriteUnit, state: DueState, payments: Mapping[int, MarkedDuePayment], *, gives_back: bool
) -> None:
    former = state.replacements
    changes = [(line.noted_on, line.amount) for line in state.lines if not line.is_replacement]
    marked_on = min(line.noted_on for line in state.lines if line.kind is AdjustmentKind.SETTLED)
    mark = state.settled + sum(former.values())

    amounts = compute_replacements([(date.min, state.due.amount), *changes], mark, payments, former, marked_on)
    if not gives_back:
        amounts = {id_: max(amount, former.get(id_, ZERO)) for id_, amount in amounts.items()}
    for payment_id, amount in amounts.items():
        paid_on = payments[payment_id].paid_on if payment_id in payments else None
        _write_replacement(unit, state, payment_id, amount, paid_on and max(paid_on, marked_on))

    # The price may have fallen below the mark while a payment replaced it.
    received = sum((payment.amount for payment in payments.values()), ZERO)
    if gives_back and former and (excess := min(received - state.total, state.settled)) > 0:
        lowered_on = max(load_first_unlocked_date(unit.session), *(day for day, _change in changes))
        state.lines.append(add_settlement_line(unit, state.due, -excess, lowered_on))


def _write_replacement(unit: WriteUnit, state: DueState, payment_id: int, amount: Decimal, on: date | None) -> None:
    """Make a payment's lines add up to an amount from a date, by default their own, or from the first open day."""
    open_on = load_first_unlocked_date(unit.session)
    lines = [line for line in state.lines if line.is_replacement and line.payment_id == payment_id]
    open_lines = [line for line in lines if line.noted_on >= open_on]
    open_amount = amount - sum(line.amount for line in lines if line.noted_on < open_on)
    on = max(on or lines[-1].noted_on, open_on)

    wanted = [(on, open_amount)] if open_amount else []
    if [(line.noted_on, line.amount) for line in open_lines] == wanted:
        return

    for line in open_lines:
        state.lines.remove(line)
        unit.delete(line)
    if open_amount:
        state.lines.append(add_settlement_line(unit, state.due, -open_amount, on, payment_id))
    unit.touch(state.due)
