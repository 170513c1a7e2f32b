"""Change the present in every way. To add one, write a function and list it in ``CHANGES``."""

from dataclasses import replace
from datetime import date

from secretariat.features.dues.commands import SaveEnrolment, SetDiscount, StartSeason
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import NewGuardian, Readmit
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from tests.helpers.past.sample import YEAR, PastSample

NEXT_YEAR = YEAR + 1


def raise_prices(sample: PastSample) -> None:
    dues = sample.app.dues
    rates = tuple(replace(rate, amount=rate.amount + 7) for rate in dues.rates())
    activities = tuple(replace(activity, amount=activity.amount + 11) for activity in dues.activities())
    dues.start_season(StartSeason(year=NEXT_YEAR, rates=rates, activities=activities))


def choose_other_rates_and_classes(sample: PastSample) -> None:
    ids = sample.ids
    edit = EnrolmentEdit(
        category_id=ids["Soutien"], added_ids=frozenset({ids["Piano"]}), removed_ids=frozenset({ids["Jazz"]})
    )
    party_ids = (ids["Anne"], ids["Gaëlle"])
    sample.app.dues.save_enrolment(SaveEnrolment(party_ids=party_ids, year=NEXT_YEAR, edit=edit, is_choice_only=True))


def give_discount(sample: PastSample) -> None:
    sample.app.dues.set_discount(
        SetDiscount(party_ids=(sample.ids["Anne"],), discount=Discount(percent=10), year=NEXT_YEAR)
    )


def renew(sample: PastSample) -> None:
    if not sample.is_club:
        sample.call_dues(NEXT_YEAR)
    sample.app.dues.mark_paid([sample.ids["Anne"], sample.ids["Emma"]], PaymentMethod.CASH, sample.app.today, NEXT_YEAR)


def change_running_enrolment(sample: PastSample) -> None:
    ids = sample.ids
    edit = EnrolmentEdit(category_id=ids["Soutien"], removed_ids=frozenset({ids["Jazz"]}))
    year = YEAR if sample.app.today < date(NEXT_YEAR, 9, 1) else NEXT_YEAR
    sample.app.dues.save_enrolment(SaveEnrolment(party_ids=(ids["Chloé"],), year=year, edit=edit))


def change_households(sample: PastSample) -> None:
    if sample.is_club:
        sample.app.members.remove_from_household(sample.ids["Félix"])
        sample.app.members.group_into_household([sample.ids["Félix"], sample.ids["Hugo"]])


def change_guardian(sample: PastSample) -> None:
    """Name another guardian. It is not in ``CHANGES``: lists and letters give today's, like an address."""
    if sample.is_club:
        sample.app.members.set_guardian(sample.ids["Chloé"], NewGuardian(first_name="Karim", last_name="Marin"))


def suspend(sample: PastSample) -> None:
    sample.change_state("Hugo", State.SUSPENDED)


def record_departures(sample: PastSample) -> None:
    for name in ("Bruno", "Gaëlle"):
        sample.change_state(name, State.RESIGNED)


def archive(sample: PastSample) -> None:
    sample.app.members.archive_members([sample.ids[name] for name in ("Bruno", "Chloé", "David")])


def readmit(sample: PastSample) -> None:
    for name, rate in (("Bruno", "Normal"), ("David", "Soutien")):
        sample.app.members.readmit(
            Readmit(
                party_id=sample.ids[name], category_id=sample.ids[rate], joined_on=sample.app.today, admitted_by="CA"
            )
        )


def admit_newcomer(sample: PastSample) -> None:
    sample.add_member("Inès", "Normal", "Jazz")


RENEWAL_CHANGES = (raise_prices, choose_other_rates_and_classes, give_discount, renew)
"""Changes that concern the next season alone, even when they are made in June."""

CHANGES = (
    *RENEWAL_CHANGES,
    change_running_enrolment,
    change_households,
    suspend,
    record_departures,
    archive,
    readmit,
    admit_newcomer,
)
"""All changes, in the order in which they are made."""
