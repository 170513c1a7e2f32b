"""Read members' enrolments, and change one thing of a season as its forms do."""

from collections.abc import Sequence
from dataclasses import replace

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.pricing import Enrollee, LateJoining
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.members.rules.discounts import Discount


def load_enrolment(app: Application, party_id: int, year: int) -> Enrollee | None:
    """Load a member's enrolment for the season that starts in ``year``, or None if she is not enrolled."""
    today = app.today
    with app.store.read() as unit:
        enrollees = load_enrollees(unit.session, today, Enrolment.party_id == party_id, Enrolment.year == year)
    return next(iter(enrollees.values()), None)


def load_unrenewed_ids(app: Application) -> set[int]:
    """Load the party ids of the members who are « À renouveler » today."""
    today = app.today
    with app.store.read() as unit:
        return {party_id for party_id, status in load_dues_statuses(unit.session, today).items() if status.is_to_renew}


def lower_in_full(app: Application, command: SaveEnrolment) -> SaveEnrolment:
    """Return a command with the answers by which a stopped class costs nothing, and a started one its whole price."""
    questions = app.dues.quote_enrolment(command).lowerings
    answers = {one.activity_id: one.highest_cost if one.is_stop else LoweringChoice.NOTHING for one in questions}
    return replace(command, lowerings=answers)


def save_discount(app: Application, party_ids: Sequence[int], year: int, discount: Discount | None) -> None:
    """Give members a discount in the form of a season, or remove theirs, without enrolling them."""
    edit = EnrolmentEdit(discount=discount)
    app.dues.save_enrolment(SaveEnrolment(party_ids=tuple(party_ids), year=year, edit=edit, is_choice_only=True))


def set_prorata(app: Application, prorata: Prorata) -> None:
    """Choose what those who join during the running season pay."""
    year = app.dues.current_season().period.year
    app.dues.start_season(StartSeason(year=year, rates=app.dues.rates(), late_joining=LateJoining(prorata)))
