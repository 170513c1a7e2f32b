"""Load the classes of a season with their pupils, and the teachers' lists."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_phone, join_details
from secretariat.features.classes.rows import ClassRow, ListedPupil, SeasonClasses, TeacherList
from secretariat.features.classes.rules import list_coming_weeks
from secretariat.features.dues.queries.class_places import load_waiting_rows
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.classes import load_last_pupil_ids, load_schedules, load_stop_days
from secretariat.features.dues.queries.listed_season import load_listed_day, load_season_labels
from secretariat.features.dues.queries.rates import load_activity_prices
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.rules.classes import NO_PUPILS, NO_SCHEDULE
from secretariat.features.members.models import CustomField, Party
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.age import compute_age
from secretariat.features.members.rules.extra_fields import format_extra_value

NOTES = "notes"
"""Key of the detail that is a member's notes. That of a custom field is « custom. » followed by its id."""


def load_classes(session: Session, today: date, year: int | None = None) -> SeasonClasses:
    """Load the classes that are offered or have pupils in the season that starts in ``year``; by default this one."""
    season = load_period(session, load_listed_day(session, today, year))
    labels = {season.year: season.label} | load_season_labels(session, today)
    class_names = load_class_names(session)

    offered_ids = load_activity_prices(session, season.year).keys()
    schedules = load_schedules(session, season.year)
    pupils_by_class = load_season_pupils(session, today, season.year) if class_names else {}
    party_ids = {id_ for pupils in pupils_by_class.values() for id_ in pupils.enrolled_ids | pupils.to_renew_ids}
    by_name = select(Party.id, Party.name).where(narrow_to_parties(Party.id, party_ids))
    names = session.execute(by_name.order_by(Party.sort_key, Party.id)).all()
    ranks = {party_id: rank for rank, (party_id, _name) in enumerate(names)}

    def name_in_order(ids: Collection[int]) -> dict[int, str]:
        return {id_: names[ranks[id_]].name for id_ in sorted(ids, key=ranks.__getitem__)}

    waiting = load_waiting_rows(session, season.year)
    stop_days = load_stop_days(session, today, season.year)
    rows = []
    for activity_id, name in class_names.items():
        pupils = pupils_by_class.get(activity_id, NO_PUPILS)
        if activity_id in offered_ids or pupils.enrolled_ids:
            stopped_on = stop_days.get(activity_id)
            last_ids = load_last_pupil_ids(session, season.year, activity_id, stopped_on) if stopped_on else ()
            row = ClassRow(
                id=activity_id,
                name=name,
                season=season,
                schedule=schedules.get(activity_id, NO_SCHEDULE),
                pupils=name_in_order(pupils.enrolled_ids),
                to_renew=name_in_order(pupils.to_renew_ids),
                waiting=tuple(wait for wait in waiting if wait.activity_id == activity_id),
                stopped_on=stopped_on,
                last_pupil_ids=tuple(sorted(last_ids)),
            )
            rows.append(row)
    return SeasonClasses(
        season=season,
        rows=tuple(rows),
        season_labels=dict(sorted(labels.items(), reverse=True)),
        is_next_season_open=find_open_next_season(session, today) is not None,
    )


def load_detail_titles(session: Session) -> dict[str, str]:
    """Load by key the titles of what a teacher's list can add about each pupil: the notes, or a custom field."""
    fields = session.scalars(select(CustomField).order_by(CustomField.position, CustomField.id))
    return {NOTES: _("Notes")} | {f"custom.{field.id}": field.name for field in fields}


@document_language()
def load_teacher_lists(
    session: Session, today: date, year: int | None = None, activity_ids: Collection[int] = (), detail: str = ""
) -> list[TeacherList]:
    """Load the lists of some classes, or else of all that are running.

    ``detail`` is a key of :func:`load_detail_titles`.
    Raises ``NotFoundError`` if the season lacks one of these classes, or has none.
    """
    classes = load_classes(session, today, year)
    rows = [row for row in classes.rows if row.id in activity_ids] if activity_ids else classes.running_rows
    if len(rows) < len(set(activity_ids)):
        raise NotFoundError(N_("This is not a class of {year}."), year=classes.season.label)
    if not rows:
        raise NotFoundError(N_("There are no classes in {year}."), year=classes.season.label)

    detail_title = load_detail_titles(session).get(detail, "")
    party_ids = {party_id for row in rows for party_id in row.pupils}
    pupils = _load_listed_pupils(session, classes.season.year, today, party_ids, detail, detail_title)
    return [
        TeacherList(
            row=row,
            printed_on=today,
            pupils=tuple(pupils[party_id] for party_id in row.pupils),
            weeks=list_coming_weeks(row.schedule, row.season, today),
            detail_title=detail_title,
        )
        for row in rows
    ]


def load_phones(session: Session, today: date, party_ids: Collection[int]) -> dict[int, str]:
    """Load by party id the telephone of each person, or else the name and telephone of her parent."""
    pupils = _load_listed_pupils(session, load_period(session, today).year, today, party_ids, "", "")
    return {party_id: join_details(pupil.parent, pupil.phone) for party_id, pupil in pupils.items()}


def _load_listed_pupils(
    session: Session, year: int, today: date, party_ids: Collection[int], detail: str, detail_title: str
) -> Mapping[int, ListedPupil]:
    day = load_listed_day(session, today, year)
    families = FamilyDirectory(session, day)
    pupils = {}
    for party in session.scalars(select(Party).where(narrow_to_parties(Party.id, party_ids))):
        if party.id not in party_ids:
            continue

        parent, phone = families.find_parent_to_call(party.id) or ("", party.mobile or party.phone)
        value = party.notes if detail == NOTES else party.extra.get(detail_title)
        pupils[party.id] = ListedPupil(
            name=party.name,
            age=compute_age(party.born_on, day) if party.born_on else None,
            parent=parent,
            phone=format_phone(phone) if phone else "",
            detail="" if value in (None, "") else format_extra_value(value),
        )
    return pupils
