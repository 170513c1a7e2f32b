"""Read back deposit slips."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.dues.queries.payment_batches import load_slip_lines
from secretariat.features.dues.rows.deposits import PaymentBatchLine


def read_deposit_slip_lines(app: Application, slip_id: int) -> tuple[PaymentBatchLine, ...]:
    """Return the cheques of a slip in the order in which they were entered."""
    today = app.today
    with app.store.read() as unit:
        return load_slip_lines(unit.session, today, slip_id)
