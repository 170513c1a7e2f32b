"""Ask whether a due that was cancelled on one of two merged records also ends the other record's."""

from sqlalchemy import func, select

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.merged_enrolments import load_enrolment_pairs
from secretariat.features.dues.service.due_changes import cancel_unowed_due, delete_enrolment
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid


def end_dues_cancelled_on_other_record(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Offer, for each season, to cancel a record's due if a user has cancelled that of the other record."""
    for pair in load_enrolment_pairs(unit.session, kept_id, absorbed_id):
        due = pair.staying_due
        cancelled = None if pair.dropped.due_id is None else unit.get(Due, pair.dropped.due_id)
        if due is None or cancelled is None or cancelled.cancelled_on is None or cancelled.is_withdrawn:
            continue

        is_shared = unit.session.scalar(select(func.count(Enrolment.id)).filter_by(due_id=due.id)) != 1
        if not is_shared and _ask_to_cancel(unit, due, cancelled):
            delete_enrolment(unit, pair.staying)
            cancel_unowed_due(unit, due, _("Called twice: {reference} stays", reference=cancelled.reference))


@screen_language()
def _ask_to_cancel(unit: WriteUnit, due: Due, cancelled: Due) -> bool:
    amount, _paid = load_amount_and_paid(unit.session, due.id)
    question = ActionQuestion(
        title=_("Is this due still owed?"),
        text=_(
            "The due {cancelled} was cancelled. The other record has {other}, of {amount}, for the same season.",
            cancelled=cancelled.reference,
            other=due.reference,
            amount=format_money(amount, load_currency(unit.session)),
        ),
        proposed=_("Keep this due"),
        alternative=_("Cancel it too"),
        has_default=False,
    )
    return chooses_alternative(question)
