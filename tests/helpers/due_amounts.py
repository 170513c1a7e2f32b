"""Set the amount of a due, and read that of a renewal, as the form of an enrolment does."""

from datetime import date
from decimal import Decimal

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.dues import DueRow


def set_due_amount(
    app: Application, due: DueRow, amount: Decimal | int, reason: str, changed_on: date | None = None
) -> None:
    """Give a due another total from a date on; without one, correct a mistake."""
    command = SaveEnrolment(
        party_ids=(due.party_id,),
        year=due.year,
        amount=Decimal(amount),
        reason=reason,
        changed_on=changed_on,
        is_mistake=changed_on is None,
    )
    app.dues.save_enrolment(command)


def quote_renewal(app: Application, party_id: int, year: int) -> Decimal:
    """Return what renewing a member for the season that starts in ``year`` would cost."""
    return app.dues.quote_enrolment(SaveEnrolment(party_ids=(party_id,), year=year, is_renewal=True)).after
