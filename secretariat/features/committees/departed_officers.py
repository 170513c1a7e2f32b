"""Ask whether the officers who have left the association stay in office, before a paper certifies them (CA-10)."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason, _, screen_language
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.committees.queries.officers import load_officer_mandates, select_held
from secretariat.features.committees.rows import MandateRow


def settle_departed_officers(unit: WriteUnit, day: date, *, stay: bool | None = None) -> None:
    """Confirm or end on a day the mandates of those who left, and of whom nobody has said since that they stay.

    ``stay`` answers for all of them. Without it, raises ``UserError`` if nobody can be asked.
    """
    departures = _load_unsettled_departures(unit.session, day)
    holders = {row.person_id: (row.person, reason) for row, reason in departures}
    if not holders:
        return

    answers = _ask_who_stays(list(holders.values()), day) if stay is None else [stay] * len(holders)
    stays_by_person = dict(zip(holders, answers, strict=True))
    for row, _reason in departures:
        mandate = unit.get(Mandate, row.id)
        if stays_by_person[row.person_id]:
            mandate.confirmed_on = day
        else:
            mandate.ended_on = day
    unit.session.flush()


def settle_before_certifying(store: Store, day: date, *, stay: bool | None = None) -> None:
    """Run :func:`settle_departed_officers` as an action of its own, only if there is somebody to ask about."""
    if store.query(_load_unsettled_departures, day):
        with store.write(N_("Mandates of those who left updated")) as unit:
            settle_departed_officers(unit, day, stay=stay)


def _load_unsettled_departures(session: Session, day: date) -> list[tuple[MandateRow, Reason]]:
    """Load the mandates held at the end of a day whose holder has left since they began or were last confirmed."""
    held = select_held(load_officer_mandates(session, day), day)
    reasons = load_departure_reasons(session, held, day) if held else {}

    def is_settled(row: MandateRow) -> bool:
        chosen_on = max(row.starts_on, row.confirmed_on or row.starts_on)
        return chosen_on != SINCE_ALWAYS and bool(load_departure_reasons(session, [row], min(chosen_on, day)))

    return [(row, reasons[row.id]) for row in held if row.id in reasons and not is_settled(row)]


@screen_language()
def _ask_who_stays(holders: list[tuple[str, Reason]], day: date) -> list[bool]:
    """Ask whether each ``(name, departure)`` stays. Raises ``UserError`` if nobody can be asked."""
    options = (_("Stays in office"),)
    question = ChoiceQuestion(
        title=_("Do these people stay in office?"),
        text=_("The list of officers for the prefecture will follow your answer."),
        fields=tuple((f"{name} {_(message, **values)}", options) for name, (message, values) in holders),
        no_choice=_("Leaves office on {date}", date=format_date(day)),
    )
    choices = ask_choices(question)
    if choices is None:
        refusal = N_("Some officers have left the association: {names}. Add --departed stay or --departed leave.")
        raise UserError(refusal, names=format_list([name for name, _reason in holders]))
    return [choice is not None for choice in choices]
