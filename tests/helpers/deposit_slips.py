"""Read back deposit slips."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.dues.queries.deposit_slips_and_batches import load_batch_lines
from secretariat.features.dues.rows.deposit_slips_and_batches import PaymentBatchLine
from secretariat.features.ledger.models import Payment


def read_deposit_slip_lines(app: Application, slip_id: int) -> tuple[PaymentBatchLine, ...]:
    """Return the cheques of a slip in the order in which they were entered."""
    today = app.today
    with app.store.read() as unit:
        return load_batch_lines(unit.session, today, Payment.slip_id == slip_id)
