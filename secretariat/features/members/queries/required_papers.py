"""Load the required papers that members lack, for the list, the record, Accueil and the letter."""

from collections.abc import Collection, Mapping
from datetime import date, timedelta
from functools import cache, partial

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.members.models import Guardianship, Party
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.season_members import load_members_on, load_season_finder, narrow_to_parties
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.members import ENDED
from secretariat.features.members.rules.required_papers import MissingPaper, list_missing_papers
from secretariat.features.members.season_rows import SeasonMember


def load_missing_papers(
    session: Session,
    today: date,
    party_ids: Collection[int] | None = None,
    *,
    listed_on: date | None = None,
    known_members: Mapping[int, SeasonMember] | None = None,
) -> dict[int, tuple[MissingPaper, ...]]:
    """Load by party id what all current members, or the given ones, lack. Those who lack nothing are left out.

    A member who has enrolled for the next season needs that season's papers. So does everybody if ``listed_on`` is a
    day of it. For an earlier day the result is empty, since a record holds only the latest paper. A caller that has
    loaded the members of that day, with those to come, passes them as ``known_members``.
    """
    day = listed_on or today
    papers = [field for field in load_extra_fields(session) if field.validity is not None]
    if not papers or day < today:
        return {}

    find_season = load_season_finder(session, day)
    members = known_members or load_members_on(session, day, party_ids, with_coming=True)

    next_start = find_season(None).ends_on + timedelta(days=1)
    find_next_season = load_season_finder(session, next_start)
    next_members = load_members_on(session, next_start, party_ids, with_coming=True)

    @cache
    def load_enrolled_ids(on: date) -> set[int]:
        return {party_id for party_id, member in load_members_on(session, on, party_ids).items() if member.is_enrolled}

    def has_joined_late(party_id: int, first_day: date, last_day: date) -> bool:
        joined_on = members[party_id].joined_on or date.min
        return first_day <= joined_on <= last_day and party_id in load_enrolled_ids(last_day)

    ward_ids = set(session.scalars(select(Guardianship.minor_id)))
    records = select(Party.id, Party.born_on, Party.extra).where(narrow_to_parties(Party.id, party_ids))
    missing = {}
    for party_id, born_on, values in session.execute(records):
        member = members.get(party_id)
        if member is None:
            continue

        season = find_season(member.joined_on)
        next_member = next_members[party_id]
        if next_member.is_enrolled and next_member.state not in ENDED:
            member = next_member
            season = find_next_season(member.joined_on)
        if member.state in ENDED or member.is_archived:
            continue

        # A birthday during the season does not change the papers to hand in.
        enrolled_on = max(season.starts_on, member.joined_on or date.min)
        is_child = is_minor(born_on, enrolled_on) if born_on else party_id in ward_ids
        found = list_missing_papers(
            papers, values, season, today, is_minor=is_child, has_joined_late=partial(has_joined_late, party_id)
        )
        if found:
            missing[party_id] = found
    return missing
