"""Builds the demonstration association through the services of a real one; the same for the same day."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from random import Random
from typing import Any

from secretariat.association.commands import CreateAssociation, SaveSignatory
from secretariat.association.rules import Territory
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.demo.bodies import COMMISSION, is_woman, save_bodies
from secretariat.demo.dues import call_and_pay, save_scale
from secretariat.demo.events import Guest, give_to_groups, make_events, sign_last_training
from secretariat.demo.figures import PROFILES, Profile
from secretariat.demo.hours import note_hours, save_hours, tie_members
from secretariat.demo.letter import save_tenders, send_last_letter
from secretariat.demo.meetings import save_meetings
from secretariat.demo.members import make_members
from secretariat.demo.notes import save_notes
from secretariat.demo.objectives import save_objectives
from secretariat.demo.past_events import behind_closed_doors, make_past_events, with_habits
from secretariat.demo.pledges import save_pledges
from secretariat.demo.press import save_earlier_coverage, save_press
from secretariat.demo.privacy import save_request
from secretariat.demo.programme import is_over, year_heard
from secretariat.demo.projects import save_projects
from secretariat.demo.statutes import demo_statutes
from secretariat.demo.subsidies import save_subsidies
from secretariat.directory.criteria import GROUP, LATE
from secretariat.members.commands import NewMember, SaveCategory, SaveCollege, SaveList
from secretariat.members.records import Headcount
from secretariat.members.rules import State
from secretariat.members.rules.criteria import Criterion, Relation
from secretariat.store.backup import forget_backups
from secretariat.store.engine import check_file, refuse_open_file
from secretariat.store.plain import raw_connection

SEED = 1901
_OTHERS = 22  # candidates and former members of the board


class NotADemonstration(Refusal):
    """The file that would be replaced holds real data."""


def prepare_target(file: Path) -> None:
    """Make place for a demonstration: an old one is removed, anything else is refused and left untouched."""
    if not file.exists():
        return
    check_file(file)
    is_demonstration, _last_meeting = _told(file)
    if not is_demonstration:
        raise NotADemonstration(
            N_("“{name}” holds a real association: the demonstration will not replace it. Choose another name."),
            name=file.name,
        )
    refuse_open_file(file)
    forget_backups(file)
    for side in ("", "-wal", "-shm"):
        Path(f"{file}{side}").unlink(missing_ok=True)


def refuse_too_few(profile: str, members: int | None) -> None:
    """Raise ``Refusal`` for fewer members than the board of a profile has had people."""
    if members and members < (least := PROFILES[profile].board + _OTHERS):
        raise Refusal(N_("The demonstration needs {count} members at least, for its board."), count=least)


def still_serves(file: Path, today: date) -> bool:
    """Whether a whole demonstration is there already, with a meeting still to come."""
    if not file.exists():
        return False
    check_file(file)
    is_demonstration, last_meeting = _told(file)
    return is_demonstration and last_meeting >= today.isoformat()


def _told(file: Path) -> tuple[bool, str]:
    """Whether the file may be replaced, and the day of its last meeting.

    A file that names no association yet is what an interrupted start left of a demonstration.
    """
    with raw_connection(file) as connection:
        if connection.execute("SELECT 1 FROM sqlite_schema WHERE name = 'association'").fetchone() is None:
            return True, ""
        row = connection.execute("SELECT is_demonstration FROM association").fetchone()
        (last_meeting,) = connection.execute("SELECT max(held_on) FROM meeting").fetchone()
    return row is None or bool(row[0]), last_meeting or ""


def build(services: Any, *, profile: str, members: int | None, today: date, progress: Progress) -> None:
    """Fill an empty database. ``services`` is the application; ``members`` replaces the profile's number of members."""
    figures, is_whole = PROFILES[profile], members is None
    random = Random(SEED)
    _report(progress, 0)
    _found(services, figures, today)
    categories, colleges = _groups(services)
    active = members or figures.members
    made = make_members(random, figures, today=today, active=active, categories=categories, colleges=colleges)
    _save_first_headcounts(services, services.members.add_members_in_bulk(made), made)
    _save_list(services, figures)
    _report(progress, 1)
    call_and_pay(services, random, figures, save_scale(services, figures, categories, today), today, progress)
    _report(progress, 2)
    choices = services.bodies.person_choices()[:4000]
    people = [choice for choice in choices if choice.organisation_id is not None]
    random.shuffle(people)
    guests = [
        Guest(
            person_id=each.person_id,
            organisation_id=each.organisation_id,
            name=each.name,
            organisation_name=each.organisation,
            email="",
        )
        for each in people
    ]
    city = "Niort" if figures.territory is Territory.METROPOLE else "Nouméa"
    joined = {row.id: row.joined_on for row in services.directory.rows() if row.state is State.ACTIVE}
    long_ago = date(today.year - 4, 1, 1)
    eligible = sorted(people, key=lambda person: max(long_ago, joined.get(person.organisation_id, date.max)))
    seated = _distinct(eligible, figures.board)
    seated.sort(key=lambda person: not is_woman(person))
    alternating = [person for pair in zip(seated[::2], seated[1::2][::-1], strict=True) for person in pair]
    others = [each for each in _distinct(eligible, figures.board + _OTHERS) if each not in seated]
    board = save_bodies(services, figures, alternating, others)
    by_id = {each.person_id: each for each in guests}
    commission = [by_id[board.people[seat].person_id] for seat in COMMISSION]
    gone = {each.name for each in made if each.left_on}  # they never came, which is why they left
    guests = [each for each in guests if each.organisation_name not in gone or each is guests[-1]]
    # Once its programme is over, the whole one has held every event that its report is known for.
    events = make_events(random, figures, today, guests, city, has_one_today=not (is_whole and is_over(today)))
    events = [*with_habits(events, guests), *make_past_events(figures, today, city, guests, made)]
    events = [behind_closed_doors(each, commission) for each in events]
    saved = dict(zip(services.events.add_events_in_bulk(events), events, strict=True))
    sign_last_training(services, today)
    give_to_groups(services, board.bodies, today)
    # What reaches back into the year whose report the last assembly froze comes before the meetings.
    save_hours(services, figures, board, saved, today)
    save_pledges(services, figures, today)
    save_subsidies(services, figures, today, is_whole=is_whole)
    if is_whole:
        save_earlier_coverage(services, figures, today)
    _report(progress, 3)
    street = f"2, {figures.local('allée des Tilleuls')}"
    place = {"street": street, "postcode": "79000" if city == "Niort" else "98800", "city": city}
    save_meetings(services, random, figures, place, today, board, active=active, is_whole=is_whole)
    tie_members(services, figures, {each.organisation_id for each in board.people})
    services.association.save_signatory(SaveSignatory(name=board.people[0].name, title="La coprésidente"))
    save_objectives(services, board.people, today)
    save_projects(services, board, today, is_whole=is_whole)
    note_hours(services, range(year_heard(today), today.year + 1), waiting=2)
    save_request(services, people[-1], today)
    save_notes(services, people, today)
    save_press(services, figures, today, is_whole=is_whole)
    save_tenders(services, figures, today, {domain for each in made for domain in each.domains})
    if is_whole:
        send_last_letter(services, today)
    _report(progress, 4)


def _save_list(services: Any, figures: Profile) -> None:
    """One that people keep coming back to."""
    late = Criterion(GROUP, Relation.IS, LATE)
    if figures.territory is Territory.METROPOLE:
        name, other = "Retardataires du 79", Criterion("departement", Relation.IS, "79")
    else:
        name, other = "Retardataires, 10 salariés et plus", Criterion("headcount", Relation.AT_LEAST, "10")
    services.members.save_list(SaveList(name=name, criteria=(late, other)))


def _report(progress: Progress, step: int) -> None:
    progress.update(step, 4, _("Preparing the demonstration"))


def _found(services: Any, figures: Profile, today: date) -> None:
    is_metropole = figures.territory is Territory.METROPOLE
    services.association.create_association(
        CreateAssociation(
            name=figures.name,
            tagline=figures.tagline,
            territory=figures.territory,
            currency=figures.currency,
            time_zone=figures.time_zone,
            street="8, place des Ateliers",
            postcode="79000" if is_metropole else "98800",
            city="Niort" if is_metropole else "Nouméa",
            rna="W791000000" if is_metropole else "",
            siret="91234567500017" if is_metropole else "",
            ridet="" if is_metropole else "1234567001",
            email=f"secretariat@{figures.domain}",
            phone="+33536490000" if is_metropole else "+687290000",
            website=f"https://www.{figures.domain}",
            iban="FR7699999000010001234567809",
            bic="AAAAFRPPXXX",
            departements=("16", "17", "79", "86") if is_metropole else (),
            is_demonstration=True,
        )
    )
    services.association.set_statute(*demo_statutes(date(today.year - 6, 1, 1)))


def _groups(services: Any) -> tuple[Mapping[str, int], Mapping[str, int]]:
    names = {"company": "Entreprises", "public": "Écoles et collectivités", "honorary": "Membres d’honneur"}
    categories = {
        key: services.members.save_category(SaveCategory(name=name, position=place, is_honorary=key == "honorary"))
        for place, (key, name) in enumerate(names.items())
    }
    colleges = {
        key: services.members.save_college(SaveCollege(name=name, position=place))
        for place, (key, name) in enumerate((("company", "Entreprises"), ("public", "Écoles et collectivités")))
    }
    return categories, {**colleges, "honorary": colleges["company"]}


def _distinct(people: list[Any], count: int) -> list[Any]:
    """Board members of as many different organisations."""
    chosen, seen = [], set()
    for person in people:
        if person.organisation_id not in seen:
            seen.add(person.organisation_id)
            chosen.append(person)
        if len(chosen) == count:
            break
    return chosen


def _save_first_headcounts(services: Any, party_ids: Sequence[int], members: Sequence[NewMember]) -> None:
    """Give each member a headcount on its joining date, so that the reports of earlier years have jobs."""
    rows = [
        {"party_id": party_id, "counted_on": member.joined_on, "count": member.headcount}
        for party_id, member in zip(party_ids, members, strict=True)
        if member.joined_on not in (None, member.headcount_on)
    ]
    with services.store.write(N_("Earlier headcounts recorded")) as unit:
        unit.insert_rows(Headcount, rows)
