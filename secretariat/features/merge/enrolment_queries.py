"""Compare the enrolments of two records, and say what merging them keeps."""

from collections.abc import Collection, Iterator
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.association.queries import has_automatic_dues, load_currency
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries.merged_enrolments import compute_due_change, load_enrolment_pairs
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Activity, Category
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.season_rows import SeasonMember
from secretariat.features.members.text import format_discount
from secretariat.features.merge.rows import EnrolmentComparison, MergeEffect


def compare_enrolments(session: Session, kept_id: int, absorbed_id: int) -> tuple[EnrolmentComparison, ...]:
    """Describe, latest first, the seasons that two records share and the last one of each.

    Where dues are called, a season without activities or discount says no more than its due, and is left out.
    """
    ids = (kept_id, absorbed_id)
    kept_years, absorbed_years = (set(session.scalars(select(Enrolment.year).filter_by(party_id=id_))) for id_ in ids)
    last_years = {max(years) for years in (kept_years, absorbed_years) if years}
    shown_years = (kept_years & absorbed_years) | last_years

    comparisons = []
    for year in sorted(shown_years, reverse=True):
        enrolled = _load_enrolled(session, year, ids)
        has_options = any(member.activity_ids or member.discount for member in enrolled.values())
        if has_options or (enrolled and has_automatic_dues(session)):
            title = _("{season} enrolment", season=load_season(session, year).label)
            kept, absorbed = (_format_enrolment(session, enrolled.get(id_)) for id_ in ids)
            comparisons.append(EnrolmentComparison(title=title, kept=kept, absorbed=absorbed))
    return tuple(comparisons)


def describe_kept_activities(session: Session, kept_id: int, absorbed_id: int) -> Iterator[MergeEffect]:
    """Yield the activities of each shared season, with what they add to a due that a housemate holds."""
    for pair in load_enrolment_pairs(session, kept_id, absorbed_id):
        enrolled = _load_enrolled(session, pair.staying.year, pair.party_ids)
        activity_ids = {id_ for member in enrolled.values() for id_ in member.activity_ids}
        names = _load_activity_names(session, activity_ids.difference(pair.stopped_on))
        if not names:
            continue

        details = [format_list(names)]
        is_household_due = pair.staying_due is not None and pair.staying_due.party_id not in pair.party_ids
        if is_household_due and (added := compute_due_change(session, pair)) > 0:
            details.append(
                _("{amount} added to the household’s dues", amount=format_money(added, load_currency(session)))
            )

        title = _("Activities kept for {season}", season=load_season(session, pair.staying.year).label)
        yield MergeEffect(icon="check", title=title, detail=" · ".join(details))


def compute_added_amount(session: Session, kept_id: int, absorbed_id: int, due_id: int) -> Decimal:
    """Return what the activities of the other record add to a due if it stays; less those that it stopped."""
    for pair in load_enrolment_pairs(session, kept_id, absorbed_id, [due_id]):
        if pair.staying.due_id == due_id:
            return compute_due_change(session, pair)
    return ZERO


def _load_enrolled(session: Session, year: int, party_ids: Collection[int]) -> dict[int, SeasonMember]:
    return {id_: member for id_, member in load_season_members(session, year, party_ids).items() if member.is_enrolled}


def _load_activity_names(session: Session, activity_ids: Collection[int]) -> list[str]:
    return sorted(session.scalars(select(Activity.name).where(Activity.id.in_(activity_ids))))


def _format_enrolment(session: Session, member: SeasonMember | None) -> str:
    if member is None:
        return ""

    parts = [session.get_one(Category, member.category_id).name, *_load_activity_names(session, member.activity_ids)]
    if member.discount is not None:
        discount = format_discount(member.discount, load_currency(session))
        parts.append(_("{name}: {value}", name=_("Discount"), value=discount))
    return " · ".join(parts)
