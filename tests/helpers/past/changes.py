"""Change the present in every way. To add one, write a function and list it below."""

from dataclasses import replace
from datetime import date

from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import EndMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.members.commands import NewGuardian, Readmit, SaveCategory
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import ChangeFirm
from tests.helpers.enrolments import save_discount
from tests.helpers.past.sample import YEAR, PastSample
from tests.helpers.services.board_entry import enter_officers

NEXT_YEAR = YEAR + 1


def raise_prices(sample: PastSample) -> None:
    dues = sample.app.dues
    rates = tuple(replace(rate, amount=rate.amount + 7) for rate in dues.rates())
    activities = tuple(replace(activity, amount=activity.amount + 11) for activity in dues.activities())
    dues.start_season(StartSeason(year=NEXT_YEAR, rates=rates, activities=activities))


def change_family_discount(sample: PastSample) -> None:
    dues = sample.app.dues
    if sample.is_club:
        rule = FamilyDiscount(Discount(percent=30))
        dues.start_season(StartSeason(year=NEXT_YEAR, rates=dues.season_draft(NEXT_YEAR).rates, family_discount=rule))


def rename_rates_and_classes(sample: PastSample) -> None:
    """Type other names over next season's lines. It is not in ``CHANGES``, which use the former ones."""
    dues = sample.app.dues
    rates = tuple(replace(rate, name=f"{rate.name} plus") for rate in dues.rates())
    activities = tuple(replace(activity, name=f"Atelier {activity.name}") for activity in dues.activities())
    dues.start_season(StartSeason(year=NEXT_YEAR, rates=rates, activities=activities))


def rename_category(sample: PastSample) -> None:
    sample.app.members.save_category(SaveCategory(id=sample.ids["Normal"], name="Ordinaire"))


def choose_other_rates_and_classes(sample: PastSample) -> None:
    ids = sample.ids
    edit = EnrolmentEdit(
        category_id=ids["Soutien"], added_ids=frozenset({ids["Piano"]}), removed_ids=frozenset({ids["Jazz"]})
    )
    party_ids = (ids["Anne"], ids["Gaëlle"])
    sample.app.dues.save_enrolment(SaveEnrolment(party_ids=party_ids, year=NEXT_YEAR, edit=edit, is_choice_only=True))


def give_discount(sample: PastSample) -> None:
    save_discount(sample.app, (sample.ids["Anne"],), NEXT_YEAR, Discount(percent=10))


def renew(sample: PastSample) -> None:
    if not sample.is_club:
        sample.call_dues(NEXT_YEAR)
    sample.app.dues.mark_paid([sample.ids["Anne"], sample.ids["Emma"]], PaymentMethod.CASH, sample.app.today, NEXT_YEAR)


def change_running_enrolment(sample: PastSample) -> None:
    ids = sample.ids
    edit = EnrolmentEdit(category_id=ids["Soutien"], removed_ids=frozenset({ids["Jazz"]}))
    year = YEAR if sample.app.today < date(NEXT_YEAR, 9, 1) else NEXT_YEAR
    sample.app.dues.save_enrolment(
        SaveEnrolment(party_ids=(ids["Chloé"],), year=year, edit=edit, lowerings={ids["Jazz"]: LoweringChoice.WEEKS})
    )


def change_households(sample: PastSample) -> None:
    if sample.is_club:
        sample.app.members.remove_from_household(sample.ids["Félix"])
        sample.app.members.group_into_household([sample.ids["Félix"], sample.ids["Hugo"]])


def change_guardian(sample: PastSample) -> None:
    """Name another guardian. It is not in ``CHANGES``: lists and letters give today's, like an address."""
    if sample.is_club:
        sample.app.members.set_guardian(sample.ids["Chloé"], NewGuardian(first_name="Karim", last_name="Marin"))


def remove_guardian(sample: PastSample) -> None:
    sample.app.members.set_guardian(sample.ids["Chloé"], None)


def move_to_mazamet(sample: PastSample) -> None:
    """Give Anne another address. It is not in ``CHANGES``: lists and letters give today's."""
    sample.set_address("Anne", "40 rue Neuve", "81200", "Mazamet")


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


def change_voting_rights(sample: PastSample) -> None:
    sample.app.members.save_category(SaveCategory(id=sample.ids["Soutien"], name="Soutien", votes=5))
    sample.app.members.save_category(SaveCategory(id=sample.ids["Normal"], name="Normal", is_voting=False))


def amend_quorums(sample: PastSample) -> None:
    for kind in (MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY, MeetingKind.BOARD):
        sample.app.association.set_statute(
            SetStatute(meeting_kind=kind, name="quorum", value="9/10", effective_on=sample.app.today)
        )


def replace_committee_members(sample: PastSample) -> None:
    for committee in ("Conseil", "Commission Gala"):
        mandate_id = sample.find_mandate_id(committee, "Hugo")
        sample.app.committees.end_mandate(EndMandate(mandate_id=mandate_id, ended_on=sample.app.today))
        sample.add_mandate(committee, "Félix", replaces_id=mandate_id)


def create_commission(sample: PastSample) -> None:
    sample.add_committee("Commission Jeunes", CommitteeKind.COMMISSION)
    people = ((MandateFunction.LEADER, sample.person_ids["Anne"]), (MandateFunction.MEMBER, "Yann Wamytan"))
    enter_officers(sample.app, people, on=sample.app.today, commission_id=sample.ids["Commission Jeunes"])


def change_employer(sample: PastSample) -> None:
    if not sample.is_club:
        sample.app.merge.change_firm(
            ChangeFirm(
                contact_id=sample.app.members.member(sample.ids["Emma"]).contacts[0].id,
                organisation_id=sample.ids["Anne"],
                since=sample.app.today,
                clubs=frozenset({sample.find_mandate_id("Commission Gala", "Emma")}),
            )
        )


def renew_board(sample: PastSample) -> None:
    candidates = (
        StatedCandidate(person=sample.person_ids["Gaëlle"], offices=(MandateFunction.PRESIDENT,)),
        StatedCandidate(person=sample.person_ids["Anne"], offices=(MandateFunction.TREASURER,)),
    )
    meeting_id = sample.add_meeting(MeetingKind.ORDINARY)
    sample.app.voting.record_election(
        RecordElection(meeting_id=meeting_id, committee_id=sample.ids["Conseil"], candidates=candidates)
    )


RENEWAL_CHANGES = (raise_prices, change_family_discount, choose_other_rates_and_classes, give_discount, renew)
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
"""Changes to members and dues, in the order in which they are made."""

GOVERNANCE_CHANGES = (
    replace_committee_members,
    create_commission,
    change_employer,
    renew_board,
    change_voting_rights,
    amend_quorums,
)
"""Changes to who sits and who votes.

They are apart because a certificate is signed by today's president, and cards and exports name today's contacts.
"""
