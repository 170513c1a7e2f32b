"""Load members joined with their dues in a constant number of queries, fast enough for 100,000 members."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from functools import cache, lru_cache
from typing import Any

from sqlalchemy import Select, select
from sqlalchemy.orm import Session

from secretariat.core.gc_control import pause_gc
from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key_from_normalized, normalize, town_key
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.classes import load_last_pupil_ids, load_stop_days
from secretariat.features.dues.queries.dues_status import load_ids_to_renew
from secretariat.features.dues.queries.household_dues import select_covered
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import (
    College,
    Membership,
    Party,
)
from secretariat.features.members.queries.addressees import load_ids_reached_elsewhere
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.queries.dues_options import (
    load_activity_names,
    load_rate_names,
    load_supplement_ids,
)
from secretariat.features.members.queries.family_directory import load_family_contacts
from secretariat.features.members.queries.member_emails import MemberEmailResolver
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.required_papers import load_missing_papers
from secretariat.features.members.queries.search_details import (
    format_searchable_phone,
    load_extra_search_data,
    load_party_domains,
)
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.family_mail import NO_FAMILY_CONTACT
from secretariat.features.members.rules.members import ENDED, PartyKind, Purpose, State
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.season_rows import SeasonMember
from secretariat.features.members_tab.member_display_status import STATUS_LABELS, compute_member_status
from secretariat.features.members_tab.queries.list_columns import (
    FETCH_SIZE,
    ListedGuardian,
    load_guardians,
    load_household_names,
    load_latest_headcounts,
    load_representative_names,
)
from secretariat.features.members_tab.rows import OTHER_FIELDS, MemberRow, MemberSummary, SharedDue

_MAX_SHARED_VALUES = 8_000


_NO_GUARDIAN = ListedGuardian(party_id=None, name="", email="", phone="")


def load_member_rows(
    session: Session, on: date, *, archived: bool = False, is_past: bool = False, today: date | None = None
) -> tuple[MemberRow, ...]:
    """Load the members as of a date, sorted by name; with ``archived``, the archived ones instead.

    With ``is_past``, those who joined or enrolled after that date do not count. Guardians and their addresses are those
    of ``today``, by default that date.
    """
    with pause_gc():
        return tuple(_build_member_rows(session, on, archived, is_past, today or on))


def has_listed_members(session: Session) -> bool:
    """Return whether the list of members has a row."""
    query = _select_in_list_order(Party.id).where(~Party.is_archived).order_by(None)
    return session.scalar(query.limit(1)) is not None


def load_member_summaries(session: Session, today: date, *, counts_renewals: bool) -> list[MemberSummary]:
    """Load of today's list only what the home page counts, in the same order.

    Without ``counts_renewals``, only those who lack papers are marked as being to renew.
    """
    members = _load_listed_members(session, today, archived=False, is_past=False, is_over=False)
    missing_papers = load_missing_papers(session, today, known_members=members)
    checked = members if counts_renewals else {party_id: members[party_id] for party_id in missing_papers}
    ids_to_renew = load_ids_to_renew(session, today, checked)
    mailboxes = MemberEmailResolver(session, today)
    reached_ids = load_ids_reached_elsewhere(session, today)

    party = Party.__table__.c
    membership = Membership.__table__.c
    identity = (party.id, party.kind, party.name, party.email, party.postcode, party.city)
    query = _select_in_list_order(*identity, membership.id, membership.state, membership.joined_on, membership.left_on)

    summaries = []
    for id_, kind, name, email, postcode, city, *latest_membership in session.execute(query):
        if id_ not in members:
            continue
        member = _apply_latest_membership(members[id_], *latest_membership)
        contact_email = _get_contact_email(mailboxes, id_, kind, email)
        summaries.append(
            MemberSummary(
                name=name,
                state=member.state,
                joined_on=member.joined_on,
                left_on=member.left_on,
                is_enrolled=member.is_enrolled,
                is_to_renew=id_ in ids_to_renew,
                is_unreachable=_is_unreachable(member.state, contact_email, postcode, city, id_ in reached_ids),
                missing_papers=missing_papers.get(id_, ()),
            )
        )
    return summaries


def load_joining_details(session: Session, party_ids: Iterable[int], on: date) -> dict[int, tuple[date | None, str]]:
    """Return the (joining date, rate for the season of a date) of the given members, by party id."""
    rates = load_rate_names(session)
    members = load_members_on(session, on, list(party_ids), with_coming=True)
    return {party_id: (member.joined_on, rates[member.category_id]) for party_id, member in members.items()}


def _load_listed_members(
    session: Session, on: date, archived: bool, is_past: bool, is_over: bool
) -> dict[int, SeasonMember]:
    """Load by party id those whom the list holds. A season that is over keeps all who were enrolled for it."""
    listed = {}
    for party_id, member in load_members_on(session, on, with_coming=not is_past).items():
        took_part = is_over and member.is_enrolled and not archived
        is_too_recent = is_past and (member.joined_on or date.min) > on
        if took_part or (member.is_archived is archived and not is_too_recent):
            listed[party_id] = member
    return listed


def _apply_latest_membership(
    member: SeasonMember, membership_id: int, state: State, joined_on: date | None, left_on: date | None
) -> SeasonMember:
    """Count a readmission for a later season at once, and let no clock that is behind bring somebody back."""
    if member.membership_id == membership_id and state not in ENDED:
        return member
    return member._replace(membership_id=membership_id, state=state, joined_on=joined_on, left_on=left_on)


def _get_contact_email(mailboxes: MemberEmailResolver, party_id: int, kind: PartyKind, own_email: str) -> str:
    if kind is PartyKind.PERSON:
        return mailboxes.get_person_email(party_id, own_email)
    return mailboxes.get_organisation_email(party_id, own_email)


def _is_unreachable(state: State, email: str, postcode: str, city: str, is_reached_elsewhere: bool) -> bool:
    return state is State.ACTIVE and not (email or (postcode and city) or is_reached_elsewhere)


def _select_in_list_order(*columns: Any) -> Select[Any]:
    """Select columns of each party and of its latest membership, in list order."""
    party = Party.__table__.c
    membership = Membership.__table__
    parties = membership.join(Party.__table__, party.id == membership.c.party_id)
    return select_current_memberships(*columns).select_from(parties).order_by(party.sort_key, party.id)


def _select_listed_columns() -> Select[Any]:
    """Select the columns of the list, which end with ``OTHER_FIELDS``."""
    # Plain columns: mapped attributes would double the time of this statement.
    party = Party.__table__.c
    membership = Membership.__table__.c
    return _select_in_list_order(
        party.id,
        party.version,
        party.kind,
        party.name,
        party.folded_name,
        party.sort_key,
        party.first_name,
        party.last_name,
        party.short_name,
        party.legal_form,
        party.city,
        party.postcode,
        party.departement,
        party.siret,
        party.ridet,
        party.email,
        party.phone,
        party.mobile,
        party.channel,
        membership.id,
        membership.number,
        membership.state,
        membership.college_id,
        membership.joined_on,
        membership.left_on,
        *(party[name] for name in OTHER_FIELDS),
    )


def _load_stopped_class_ids(session: Session, on: date, today: date) -> dict[int, tuple[int, ...]]:
    """Load by party id the classes of a day's season that she took until they were stopped as a whole."""
    year = load_period(session, on).year
    class_ids: dict[int, tuple[int, ...]] = {}
    for activity_id, stopped_on in load_stop_days(session, today, year).items():
        for party_id in load_last_pupil_ids(session, year, activity_id, stopped_on):
            class_ids[party_id] = (*class_ids.get(party_id, ()), activity_id)
    return class_ids


def _build_member_rows(session: Session, on: date, archived: bool, is_past: bool, today: date) -> list[MemberRow]:
    """Load each kind of data once for all members, then join it to each party in one pass.

    The loop runs for every member of the list, so it reads plain locals and is kept in one piece.
    """
    is_over = is_past and on == load_period(session, on).ends_on
    members = _load_listed_members(session, on, archived, is_past, is_over)

    categories = load_rate_names(session)
    colleges = dict(session.execute(select(College.id, College.name)).all())
    headcounts = load_latest_headcounts(session, on)
    turnovers = load_latest_headcounts(session, on, SizeMeasure.TURNOVER)
    representative_names = load_representative_names(session, on)
    search_texts, extras = load_extra_search_data(session, on)
    mailboxes = MemberEmailResolver(session, on)
    tags = load_party_domains(session)
    activity_names = load_activity_names(session)
    supplement_ids = load_supplement_ids(session) if activity_names else frozenset()
    class_names = {id_: name for id_, name in activity_names.items() if id_ not in supplement_ids}
    stopped_class_ids = _load_stopped_class_ids(session, on, today) if class_names else {}
    dues_statuses = load_dues_statuses(session, on, known_members=members)
    households = load_household_names(session)
    guardians = load_guardians(session, today)
    family_contacts = load_family_contacts(session, today, mailboxes)
    shared_dues = _load_shared_dues(session, on)  # a paid due outlives its household
    reached_ids = load_ids_reached_elsewhere(session, on)
    missing_papers = load_missing_papers(session, today, listed_on=on, known_members=None if is_past else members)
    image_answers = load_consent_states(session, Purpose.IMAGE)

    # Many members have the same values, so compute each result once.
    folded = cache(normalize)
    fold_town = cache(lambda city: town_key(normalize(city)))
    compute_status = cache(compute_member_status)
    status_labels = {status: normalize(_(label)) for status, label in STATUS_LABELS.items()}

    # Rows share repeated towns, dates, codes and empty values, to save memory.
    intern = lru_cache(_MAX_SHARED_VALUES, typed=True)(lambda value: value)
    no_representative = ("", "")
    no_extra: dict[str, Any] = {}
    no_activities: dict[int, str] = {}
    no_tags: tuple[tuple[str, ...], str] = ((), "")

    rows: list[MemberRow] = []
    # Fetching all rows at once would fragment memory.
    records = session.execute(_select_listed_columns()).yield_per(FETCH_SIZE)
    for (
        id_,
        version,
        kind,
        name,
        folded_name,
        sort_key,
        first_name,
        last_name,
        short_name,
        legal_form,
        city,
        postcode,
        departement,
        siret,
        ridet,
        email,
        phone,
        mobile,
        channel,
        membership_id,
        number,
        latest_state,
        college_id,
        latest_joined_on,
        latest_left_on,
        *other_values,
    ) in records:
        member = members.pop(id_, None)
        if member is None:
            continue
        if not is_past:
            member = _apply_latest_membership(member, membership_id, latest_state, latest_joined_on, latest_left_on)

        state = member.state
        joined_on = member.joined_on
        dues = dues_statuses[id_]
        member_status = compute_status(state, dues.standing)

        contact_email = _get_contact_email(mailboxes, id_, kind, email)
        family_contact = family_contacts.get(id_, NO_FAMILY_CONTACT)
        emails = email if contact_email == email else f"{email}\n{contact_email}"

        representative, folded_representative = representative_names.pop(id_, no_representative)
        domains, folded_domains = tags.get(id_, no_tags)
        category = categories[member.category_id]
        college = colleges[college_id] if college_id is not None else ""
        headcount = headcounts.get(id_)
        activities = member.name_activities(activity_names) if member.activity_ids else no_activities
        classes = member.name_activities(class_names) if supplement_ids else activities
        guardian_id, guardian, guardian_email, guardian_phone = guardians.get(id_, _NO_GUARDIAN)

        # Equivalent to search_key(), but faster because most texts are already normalized.
        key = name_key_from_normalized(
            f"{number}\n{folded_name}\n{folded(short_name)}\n{folded(legal_form)}\n{folded_representative}\n"
            f"{fold_town(city)}\n{postcode}\n{folded(departement)}\n"
            f"{status_labels[member_status]}\n{folded(category)}\n{folded(college)}\n{siret}\n{ridet}\n"
            f"{emails.lower()}\n{format_searchable_phone(phone)}\n{format_searchable_phone(mobile)}\n{folded_domains}\n"
            f"{'' if headcount is None else headcount}\n{joined_on or ''}\n{search_texts.pop(id_, '')}\n"
            f"{folded(guardian)}\n{folded(' '.join(activities.values()))}"
        )
        # A spouse's address is left out: it holds a name, and would find both of them.
        if guardian or family_contact.phone:
            key += name_key_from_normalized(
                f"\n{guardian_email.lower()}\n{format_searchable_phone(family_contact.phone)}"
            )

        rows.append(
            MemberRow(
                id=id_,
                version=version,
                membership_id=member.membership_id,
                number=number,
                kind=kind,
                name=name,
                folded_name=folded_name,
                sort_key=sort_key,
                first_name=intern(first_name),
                last_name=last_name,
                short_name=short_name,
                legal_form=intern(legal_form),
                representative=representative,
                city=intern(city),
                postcode=intern(postcode),
                departement=intern(departement),
                headcount=headcount,
                turnover=turnovers.get(id_),
                state=state,
                dues_status=dues.standing,
                status=member_status,
                called=dues.called,
                paid=dues.paid,
                balance=dues.unpaid,
                held=dues.held,
                category_id=member.category_id,
                category=category,
                college_id=college_id,
                college=college,
                siret=siret,
                ridet=ridet,
                email=family_contact.email or contact_email,
                phone=phone,
                domains=domains,
                joined_on=intern(joined_on),
                left_on=member.left_on,
                channel=channel,
                packed_fields=tuple(map(intern, other_values)),
                extra=extras.get(id_, no_extra),
                missing_papers=missing_papers.get(id_, ()),
                accepts_image=image_answers.get(id_),
                household=households.get(id_, ""),
                guardian_id=guardian_id,
                guardian=guardian,
                guardian_email=guardian_email,
                guardian_phone=guardian_phone,
                own_email=email,
                parent_phone=family_contact.phone,
                is_unreachable=_is_unreachable(state, contact_email, postcode, city, id_ in reached_ids),
                is_enrolled=member.is_enrolled,
                is_to_renew=dues.is_to_renew,
                took_part=is_over and member.is_enrolled,
                activities=classes if member.is_enrolled else no_activities,
                renewal_activities=no_activities if member.is_enrolled else classes,
                supplement_ids=supplement_ids and supplement_ids & member.activity_ids,
                stopped_class_ids=stopped_class_ids.get(id_, ()),
                discount=member.discount,
                shared_dues=shared_dues.get(id_, ()),
                renewal=dues.renewal,
                coming_year=dues.coming_year,
                search_key=key,
            )
        )
    return rows


def _load_shared_dues(session: Session, on: date) -> dict[int, tuple[SharedDue, ...]]:
    """Return, by party id, the household dues of the years that have begun by a date."""
    ledger = DuesBalanceSql(on, Due.id.in_(select_covered().with_only_columns(Enrolment.due_id).correlate(None)))
    query = (
        ledger.select_dues(
            Due.id, Due.party_id, Enrolment.party_id, ledger.amount, ledger.paid, ledger.held, Due.ends_on
        )
        .join(Enrolment, Enrolment.due_id == Due.id)
        .where(is_due_active(on), Due.called_on <= on, Due.starts_on <= on)
    )

    dues: dict[int, set[SharedDue]] = defaultdict(set)
    for due_id, holder_id, covered_id, amount, paid, cheques_total, ends_on in session.execute(query):
        held = min(cheques_total, max(amount - paid, ZERO))
        called = amount if ends_on >= on else ZERO
        shared_due = SharedDue(due_id, called=called, balance=amount - paid - held, holder_id=holder_id, held=held)
        for party_id in (holder_id, covered_id):
            dues[party_id].add(shared_due)
    return {party_id: tuple(party_dues) for party_id, party_dues in dues.items()}
