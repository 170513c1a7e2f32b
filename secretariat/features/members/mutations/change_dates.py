"""Ask from which year a new town or new domains count, since the reports of past years keep the former ones."""

from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_year_containing
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_season_calendar
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.members.models import Guardianship, Membership, Party, PartyDomain
from secretariat.features.members.queries.backdated_changes import ADDRESS_KEY, DOMAINS_KEY
from secretariat.features.members.queries.former_places import FormerPlace, is_move

_MAX_PAST_YEARS = 10


@screen_language()
def ask_change_dates(unit: WriteUnit, party: Party, today: date) -> dict[str, list[int]]:
    """Return the journal values that date back what this action changed. Without an answer, it counts from today."""
    unit.session.flush()
    fields = {}
    if mover_ids := [*_list_mover_ids(unit), *([party.id] if _follows_other_guardian(unit, party) else ())]:
        fields[ADDRESS_KEY] = (_("New address since"), mover_ids)
    if _has_changed_domains(unit, party):
        fields[DOMAINS_KEY] = (_("New domains since"), [party.id])
    if not fields:
        return {}

    kind, start_month = load_season_calendar(unit.session)
    month = start_month if kind is MembershipYearKind.FIXED else 1
    year = today.year - (today.month < month)
    starts = [date(year - rank, month, 1) for rank in range(_MAX_PAST_YEARS + 1)]
    joining_days = unit.session.scalars(
        select(Membership.joined_on).where(Membership.party_id.in_([party.id, *mover_ids]))
    )
    joined_on = min((day or date.min for day in joining_days), default=today)
    starts = starts[: 1 + sum(start > joined_on for start in starts)]
    if len(starts) == 1:
        return {}

    years = tuple(format_year_containing(start, month) for start in starts)
    question = ChoiceQuestion(
        title=_("When did this change?"),
        text=_("The activity reports of the years before this change keep the former information."),
        fields=tuple((label, years) for label, _party_ids in fields.values()),
        no_choice=_("Entry mistake"),
    )
    choices = ask_choices(question) or (0,) * len(fields)
    return {
        key: [(date.min if choice is None else starts[choice]).toordinal(), *party_ids]
        for (key, (_label, party_ids)), choice in zip(fields.items(), choices, strict=True)
        if choice != 0
    }


def _list_mover_ids(unit: WriteUnit) -> list[int]:
    """List the parties that this action moved to another town, such as a whole household."""
    mover_ids = []
    for party_id, (before, _after) in unit.find_changed_rows(Party, "city", "departement").items():
        party = unit.get(Party, party_id)
        place = FormerPlace(party.street, party.postcode, party.city, party.departement)
        if is_move(place._replace(**{name: before[name] or "" for name in place._fields if name in before}), place):
            mover_ids.append(party_id)
    return mover_ids


def _follows_other_guardian(unit: WriteUnit, child: Party) -> bool:
    """Return whether this action changed the town of a child who has none of her own, by replacing her guardian."""
    changes = list(unit.find_changed_rows(Guardianship, "guardian_id").values())
    changes += [(change.before, {}) for change in unit.find_deleted_rows(Guardianship)]
    deleted_towns = {change.first_id: (change.before or {}).get("city") for change in unit.find_deleted_rows(Party)}

    def get_town(link: dict[str, int]) -> str:
        guardian_id = link.get("guardian_id")
        if guardian_id is None or guardian_id in deleted_towns:
            return deleted_towns.get(guardian_id or 0) or ""
        return unit.get(Party, guardian_id).city

    return not child.city and any(get_town(before) not in ("", get_town(after)) for before, after in changes)


def _has_changed_domains(unit: WriteUnit, party: Party) -> bool:
    """Return whether this action changed a party's domains, rather than filled in its first ones."""
    if unit.find_deleted_rows(PartyDomain):
        return True
    added_count = len(unit.list_changed_ids(PartyDomain))
    return 0 < added_count < unit.session.query(PartyDomain).filter_by(party_id=party.id).count()
