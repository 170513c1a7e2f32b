"""Ask whether an order replaces a member's rate, and whether the former one was a mistake."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.choice_backdating import backdating_choices
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.corrections import is_in_same_financial_year
from secretariat.features.members.models import Category
from secretariat.features.members.season_rows import SeasonChoice


@screen_language()
def ask_to_follow_orders(names: Sequence[str], season: str) -> bool:
    """Ask whether the orders of some members who have paid a season replace their enrolments."""
    question = ActionQuestion(
        title=_("Do these orders replace an enrolment?"),
        text=_(
            "A payment for {season} is already recorded for {names}, but the order gives another rate, price or choice "
            "of activities. Does it replace the enrolment, or is it a further purchase?",
            season=season,
            names=format_list(names),
        ),
        proposed=_("Keep the enrolment"),
        alternative=_("Follow the order"),
        has_default=False,
    )
    return chooses_alternative(question)


def correct_replaced_rate(
    unit: WriteUnit, terms: SeasonTerms, member: Enrollee, rate_id: int, ordered_on: date
) -> None:
    """Give an enrolled member from the start the rate that she ordered on a day, if the user says so."""
    first_on = max(member.enrolled_on or terms.starts_on, load_first_unlocked_date(unit.session))
    if first_on >= ordered_on or is_in_same_financial_year(unit, first_on, ordered_on):
        return
    if not _ask_if_mistake(unit, member, rate_id, ordered_on):
        return

    repricing = Repricing(unit, terms.year, [member.party_id], on=terms.starts_on, is_mistake=True)
    member = repricing.members[member.party_id]
    choice = SeasonChoice(rate_id, frozenset(member.activities), member.discount)
    with backdating_choices(unit, repricing, {member.party_id: choice}, None):
        repricing.change(replace(member, category_id=rate_id))
        repricing.apply(accept_changes)


@screen_language()
def _ask_if_mistake(unit: WriteUnit, member: Enrollee, rate_id: int, ordered_on: date) -> bool:
    question = ActionQuestion(
        title=_("Was the former rate a mistake?"),
        text=_(
            "{name} had the rate “{former}”, and ordered “{rate}” on {date}. "
            "A mistake is corrected in the financial year of the enrolment.",
            name=member.name,
            former=unit.get(Category, member.category_id).name,
            rate=unit.get(Category, rate_id).name,
            date=format_short_date(ordered_on),
        ),
        proposed=_("Change from the order"),
        alternative=_("Correct a mistake"),
    )
    return chooses_alternative(question)
