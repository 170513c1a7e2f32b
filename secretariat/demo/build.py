"""Build the demonstration association through the real services. The result is deterministic for a date."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from random import Random
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.backup import delete_backups
from secretariat.db.engines_and_file_checks import check_database_file, check_file_not_open
from secretariat.db.raw_sqlite import raw_connection
from secretariat.demo.association_profiles import PROFILES, DemoProfile
from secretariat.demo.event_and_assembly_dates import compute_report_year, is_year_end_break
from secretariat.features.association.commands import CreateAssociation, SaveSignatory
from secretariat.features.association.rules import Territory
from secretariat.features.charters.demo import create_demo_charters
from secretariat.features.committees.demo import COMMISSION_SEATS, create_demo_committees, is_woman
from secretariat.features.dues.demo import create_demo_dues, create_demo_scale
from secretariat.features.events.demo.current_year import (
    DemoAttendee,
    assign_events_to_committees,
    generate_demo_events,
    record_last_training_attendance,
)
from secretariat.features.events.demo.past_events import (
    apply_attendance_habits,
    generate_past_events,
    restrict_to_commission,
)
from secretariat.features.grants.demo import create_demo_grants
from secretariat.features.meetings.demo.meetings import create_demo_meetings
from secretariat.features.meetings.demo.statutes import iter_demo_statutes
from secretariat.features.member_directory.member_filter_evaluation import GROUP, LATE
from secretariat.features.members.commands import NewMemberData, SaveCategory, SaveCollege, SaveList
from secretariat.features.members.demo import generate_demo_members
from secretariat.features.members.models import Headcount
from secretariat.features.members.rules import State
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.newsletter.demo import create_demo_tenders, send_last_newsletter
from secretariat.features.objectives.demo import create_demo_objectives
from secretariat.features.press.demo import create_demo_press, create_earlier_coverage
from secretariat.features.privacy.demo import create_demo_privacy_request
from secretariat.features.projects.demo import create_demo_projects
from secretariat.features.tasks.demo import create_demo_notes
from secretariat.features.volunteering.demo import create_demo_hours, link_demo_subsidiaries, record_attendance_hours

SEED = 1901
_BOARD_RESERVE_COUNT = 22  # candidates and former members of the board


class NotADemonstrationError(UserError):
    """Raised when the file to replace holds real data."""


def remove_old_demo(file: Path) -> None:
    """Delete an existing demonstration file. Raises ``UserError``, deleting nothing, for a real association."""
    if not file.exists():
        return
    check_database_file(file)
    is_demonstration, _last_meeting = _inspect_file(file)
    if not is_demonstration:
        raise NotADemonstrationError(
            N_("“{name}” holds a real association: the demonstration will not replace it. Choose another name."),
            name=file.name,
        )
    check_file_not_open(file)
    delete_backups(file)
    for suffix in ("", "-wal", "-shm"):
        Path(f"{file}{suffix}").unlink(missing_ok=True)


def check_demo_member_count(profile: str, members: int | None) -> None:
    """Raise ``UserError`` if there are too few members to fill the profile's past and present board."""
    if members and members < (minimum := PROFILES[profile].board + _BOARD_RESERVE_COUNT):
        raise UserError(N_("The demonstration needs {count} members at least, for its board."), count=minimum)


def is_demo_reusable(file: Path, today: date) -> bool:
    """Return whether the file holds a finished demonstration with a meeting still to come."""
    if not file.exists():
        return False
    check_database_file(file)
    is_demonstration, last_meeting = _inspect_file(file)
    return is_demonstration and last_meeting >= today.isoformat()


def _inspect_file(file: Path) -> tuple[bool, str]:
    """Return whether the file may be replaced, and the ISO date of its last meeting (or "").

    A file without an association is the remnant of an interrupted build, and may be replaced.
    """
    with raw_connection(file) as connection:
        if connection.execute("SELECT 1 FROM sqlite_schema WHERE name = 'association'").fetchone() is None:
            return True, ""
        row = connection.execute("SELECT is_demonstration FROM association").fetchone()
        (last_meeting,) = connection.execute("SELECT max(held_on) FROM meeting").fetchone()
    return row is None or bool(row[0]), last_meeting or ""


def build_demo(services: Any, *, profile: str, members: int | None, today: date, progress: Progress) -> None:
    """Fill an empty database with the demonstration data.

    Args:
        services: The application.
        members: Overrides the profile's member count; part of the history is then omitted.
    """
    demo_profile, is_full_demo = PROFILES[profile], members is None
    random = Random(SEED)
    _report_progress(progress, 0)
    _create_association(services, demo_profile, today)
    categories, colleges = _create_categories_and_colleges(services)
    active_count = members or demo_profile.members
    new_members = generate_demo_members(
        random, demo_profile, today=today, active_count=active_count, categories=categories, colleges=colleges
    )
    _save_first_headcounts(services, services.members.add_members_in_bulk(new_members), new_members)
    _create_saved_list(services, demo_profile)
    _report_progress(progress, 1)
    create_demo_dues(
        services, random, demo_profile, create_demo_scale(services, demo_profile, categories, today), today, progress
    )
    _report_progress(progress, 2)
    choices = services.committees.person_choices()[:4000]
    people = [choice for choice in choices if choice.organisation_id is not None]
    random.shuffle(people)
    guests = [
        DemoAttendee(
            person_id=person.person_id,
            organisation_id=person.organisation_id,
            name=person.name,
            organisation_name=person.organisation,
            email="",
        )
        for person in people
    ]
    city = "Niort" if demo_profile.territory is Territory.METROPOLE else "Nouméa"
    joined = {row.id: row.joined_on for row in services.overview.rows() if row.state is State.ACTIVE}
    long_ago = date(today.year - 4, 1, 1)
    eligible = sorted(people, key=lambda person: max(long_ago, joined.get(person.organisation_id, date.max)))
    board_members = _pick_one_per_organisation(eligible, demo_profile.board)
    board_members.sort(key=lambda person: not is_woman(person))
    alternating = [
        person for pair in zip(board_members[::2], board_members[1::2][::-1], strict=True) for person in pair
    ]
    others = [
        person
        for person in _pick_one_per_organisation(eligible, demo_profile.board + _BOARD_RESERVE_COUNT)
        if person not in board_members
    ]
    board = create_demo_committees(services, demo_profile, alternating, others)
    by_id = {guest.person_id: guest for guest in guests}
    commission = [by_id[board.people[seat].person_id] for seat in COMMISSION_SEATS]
    former_names = {member.name for member in new_members if member.left_on}  # former members attended no event
    guests = [guest for guest in guests if guest.organisation_name not in former_names or guest is guests[-1]]
    # Once the year's programme is over, the full demo must have held all the events that its profile announces.
    events = generate_demo_events(
        random, demo_profile, today, guests, city, has_one_today=not (is_full_demo and is_year_end_break(today))
    )
    events = [
        *apply_attendance_habits(events, guests),
        *generate_past_events(demo_profile, today, city, guests, new_members),
    ]
    events = [restrict_to_commission(event, commission) for event in events]
    saved = dict(zip(services.events.add_events_in_bulk(events), events, strict=True))
    record_last_training_attendance(services, today)
    assign_events_to_committees(services, board.committees, today)
    # Data of earlier years must exist before the meetings, because the last assembly freezes a report.
    create_demo_hours(services, demo_profile, board, saved, today)
    create_demo_charters(services, demo_profile, today)
    create_demo_grants(services, demo_profile, today, is_full_demo=is_full_demo)
    if is_full_demo:
        create_earlier_coverage(services, demo_profile, today)
    _report_progress(progress, 3)
    street = f"2, {demo_profile.localize('allée des Tilleuls')}"
    address = {"street": street, "postcode": "79000" if city == "Niort" else "98800", "city": city}
    create_demo_meetings(
        services, random, demo_profile, address, today, board, active_count=active_count, is_full_demo=is_full_demo
    )
    link_demo_subsidiaries(services, demo_profile, {person.organisation_id for person in board.people})
    services.association.save_signatory(SaveSignatory(name=board.people[0].name, title="La coprésidente"))
    create_demo_objectives(services, board.people, today)
    create_demo_projects(services, board, today, is_full_demo=is_full_demo)
    record_attendance_hours(services, range(compute_report_year(today), today.year + 1), pending_count=2)
    create_demo_privacy_request(services, people[-1], today)
    create_demo_notes(services, people, today)
    create_demo_press(services, demo_profile, today, is_full_demo=is_full_demo)
    create_demo_tenders(services, demo_profile, today, {domain for member in new_members for domain in member.domains})
    if is_full_demo:
        send_last_newsletter(services, today)
    _report_progress(progress, 4)


def _create_saved_list(services: Any, demo_profile: DemoProfile) -> None:
    """Create a sample saved list of members with late dues."""
    late = Criterion(GROUP, CriterionOperator.IS, LATE)
    if demo_profile.territory is Territory.METROPOLE:
        name, other = "Retardataires du 79", Criterion("departement", CriterionOperator.IS, "79")
    else:
        name, other = "Retardataires, 10 salariés et plus", Criterion("headcount", CriterionOperator.AT_LEAST, "10")
    services.members.save_list(SaveList(name=name, criteria=(late, other)))


def _report_progress(progress: Progress, step: int) -> None:
    progress.update(step, 4, _("Preparing the demonstration"))


def _create_association(services: Any, demo_profile: DemoProfile, today: date) -> None:
    is_metropole = demo_profile.territory is Territory.METROPOLE
    services.association.create_association(
        CreateAssociation(
            name=demo_profile.name,
            tagline=demo_profile.tagline,
            territory=demo_profile.territory,
            currency=demo_profile.currency,
            time_zone=demo_profile.time_zone,
            street="8, place des Ateliers",
            postcode="79000" if is_metropole else "98800",
            city="Niort" if is_metropole else "Nouméa",
            rna="W791000000" if is_metropole else "",
            siret="91234567500017" if is_metropole else "",
            ridet="" if is_metropole else "1234567001",
            email=f"secretariat@{demo_profile.domain}",
            phone="+33536490000" if is_metropole else "+687290000",
            website=f"https://www.{demo_profile.domain}",
            iban="FR7699999000010001234567809",
            bic="AAAAFRPPXXX",
            departements=("16", "17", "79", "86") if is_metropole else (),
            is_demonstration=True,
        )
    )
    services.association.set_statute(*iter_demo_statutes(date(today.year - 6, 1, 1)))


def _create_categories_and_colleges(services: Any) -> tuple[Mapping[str, int], Mapping[str, int]]:
    names = {"company": "Entreprises", "public": "Écoles et collectivités", "honorary": "Membres d’honneur"}
    categories = {
        key: services.members.save_category(SaveCategory(name=name, position=position, is_honorary=key == "honorary"))
        for position, (key, name) in enumerate(names.items())
    }
    colleges = {
        key: services.members.save_college(SaveCollege(name=name, position=position))
        for position, (key, name) in enumerate((("company", "Entreprises"), ("public", "Écoles et collectivités")))
    }
    return categories, {**colleges, "honorary": colleges["company"]}


def _pick_one_per_organisation(people: list[Any], count: int) -> list[Any]:
    """Return the first ``count`` people who belong to different organisations."""
    chosen, seen = [], set()
    for person in people:
        if person.organisation_id not in seen:
            seen.add(person.organisation_id)
            chosen.append(person)
        if len(chosen) == count:
            break
    return chosen


def _save_first_headcounts(services: Any, party_ids: Sequence[int], members: Sequence[NewMemberData]) -> None:
    """Give each member a headcount on its joining date, so that the reports of earlier years have jobs."""
    rows = [
        {"party_id": party_id, "counted_on": member.joined_on, "count": member.headcount}
        for party_id, member in zip(party_ids, members, strict=True)
        if member.joined_on not in (None, member.headcount_on)
    ]
    with services.store.write(N_("Earlier headcounts recorded")) as unit:
        unit.insert_rows(Headcount, rows)
