"""Plan how two records of one person become one enrolment in each season that they share."""

from collections.abc import Collection
from dataclasses import dataclass

from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.dues.models import Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rules.shares import DueShare, ShareKind


@dataclass(frozen=True, slots=True, kw_only=True)
class EnrolmentPair:
    """Hold two enrolments for one season, with their uncancelled dues. The rate and discount of one of them stay."""

    staying: Enrolment
    dropped: Enrolment
    staying_due: Due | None
    dropped_due: Due | None

    @property
    def party_ids(self) -> tuple[int, int]:
        return self.staying.party_id, self.dropped.party_id


def load_enrolment_pairs(
    session: Session, kept_id: int, absorbed_id: int, chosen_due_ids: Collection[int] = ()
) -> list[EnrolmentPair]:
    """Load the seasons for which both records are enrolled, latest first.

    The enrolment that stays is the one on a housemate's due, else on a chosen due, else on any due.
    """

    def find_due(enrolment: Enrolment) -> Due | None:
        due = None if enrolment.due_id is None else session.get(Due, enrolment.due_id)
        return due if due is not None and due.cancelled_on is None else None

    def rank(enrolment: Enrolment) -> tuple[bool, bool, bool]:
        if (due := find_due(enrolment)) is None:
            return False, False, False
        return True, due.party_id not in (kept_id, absorbed_id), due.id in chosen_due_ids

    kept_by_year = {row.year: row for row in load_records_by(session, Enrolment.party_id, kept_id)}
    pairs = []
    for absorbed in load_records_by(session, Enrolment.party_id, absorbed_id):
        if absorbed.year in kept_by_year:
            staying, dropped = sorted((kept_by_year[absorbed.year], absorbed), key=rank, reverse=True)
            pair = EnrolmentPair(
                staying=staying, dropped=dropped, staying_due=find_due(staying), dropped_due=find_due(dropped)
            )
            pairs.append(pair)
    return sorted(pairs, key=lambda pair: -pair.staying.year)


def load_carried_activities(session: Session, pair: EnrolmentPair) -> list[EnrolmentActivity]:
    """Load the activities that only the dropped enrolment has; none if its due was cancelled."""
    if pair.dropped.due_id is not None and pair.dropped_due is None:
        return []

    taken_ids = {link.activity_id for link in load_records_by(session, EnrolmentActivity.enrolment_id, pair.staying.id)}
    links = load_records_by(session, EnrolmentActivity.enrolment_id, pair.dropped.id)
    return [link for link in links if link.activity_id not in taken_ids]


def load_carried_shares(session: Session, pair: EnrolmentPair) -> list[DueShare]:
    """Load the lines that the staying due takes from the other: the activities that it lacks, as they were charged."""
    if pair.staying_due is None or pair.dropped_due is None or pair.staying_due is pair.dropped_due:
        return []

    shares = load_due_shares(session, (pair.staying_due.id, pair.dropped_due.id))
    charged_ids = {share.activity_id for share in shares[pair.staying_due.id] if share.party_id in pair.party_ids}
    # A due that the person holds is cancelled, so the housemates who were on it come too.
    brings_housemates = pair.dropped_due.party_id in pair.party_ids

    carried = []
    for share in shares[pair.dropped_due.id]:
        is_of_person = share.party_id in pair.party_ids
        is_carried = share.activity_id not in charged_ids if is_of_person else brings_housemates
        if share.kind is ShareKind.ACTIVITY and is_carried:
            carried.append(share)
    return carried
