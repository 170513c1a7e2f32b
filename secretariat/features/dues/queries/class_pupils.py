"""Say who the pupils of each class are, for every count, list and mailing (docs/design/members.md#classes)."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import WaitingPupil
from secretariat.features.dues.queries.listed_season import load_listed_day
from secretariat.features.dues.rules.classes import Pupils
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.members import ENDED


def load_pupils_on(session: Session, day: date, *, with_coming: bool = False) -> dict[int, Pupils]:
    """Load by activity id the pupils on a day. An activity that nobody takes is omitted.

    ``with_coming`` also counts those whose enrolment begins later in that season, since they hold a place.
    """
    members = load_members_on(session, day)
    if with_coming:
        # Only for those who are not enrolled yet: this reading ignores the date on which a class is stopped.
        other_ids = [party_id for party_id, member in members.items() if not member.is_enrolled]
        coming = load_members_on(session, day, other_ids, with_coming=True)
        members |= {party_id: member for party_id, member in coming.items() if member.is_enrolled}

    enrolled_ids: defaultdict[int, set[int]] = defaultdict(set)
    to_renew_ids: defaultdict[int, set[int]] = defaultdict(set)
    for party_id, member in members.items():
        is_coming = with_coming and member.state not in ENDED and not member.is_archived
        for activity_id in member.activity_ids:
            if member.is_enrolled and (member.is_member or is_coming):
                enrolled_ids[activity_id].add(party_id)
            elif member.is_to_renew:
                to_renew_ids[activity_id].add(party_id)

    return {
        id_: Pupils(enrolled_ids=frozenset(enrolled_ids[id_]), to_renew_ids=frozenset(to_renew_ids[id_]))
        for id_ in sorted(enrolled_ids.keys() | to_renew_ids.keys())
    }


def load_season_pupils(session: Session, today: date, year: int) -> dict[int, Pupils]:
    """Load by activity id those who hold a place in the season that starts in ``year``.

    They are today's pupils, those with whom a later season opens, or those with whom a past one ended. A former pupil
    who is on a class's waiting list is not counted among those to renew.
    """
    pupils = load_pupils_on(session, load_listed_day(session, today, year), with_coming=True)
    for party_id, id_ in session.execute(select(WaitingPupil.party_id, WaitingPupil.activity_id).filter_by(year=year)):
        if id_ in pupils:
            pupils[id_] = replace(pupils[id_], to_renew_ids=pupils[id_].to_renew_ids - {party_id})
    return pupils
