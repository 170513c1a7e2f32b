"""Read back deposit slips."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.dues.reads.slips import pile_lines
from secretariat.dues.records import Payment
from secretariat.dues.rows.piles import PileLine


def read_slip_lines(app: Application, slip_id: int) -> tuple[PileLine, ...]:
    """Return the cheques of a slip in the order in which they were entered."""
    today = app.today
    with app.store.read() as unit:
        return pile_lines(unit.session, today, Payment.slip_id == slip_id)
