"""Record the legal guardians of minors, within a unit of work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import exists, select

from secretariat.core.errors import UserError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.members.commands import AddMember, GuardianDetails, NewContact, NewGuardian
from secretariat.features.members.models import Guardianship, Membership, MembershipState, Party
from secretariat.features.members.mutations.find_or_create_persons import build_person
from secretariat.features.members.mutations.households import (
    group_into_household,
    load_persons,
    move_to_household,
    remove_from_household,
)
from secretariat.features.members.queries.households import (
    is_ward,
    load_children,
    load_household_id,
    load_wards,
    share_household,
)
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.queries.references import find_referenced_ids
from secretariat.features.members.rows import RelativeRow
from secretariat.features.members.rules.age import is_adult, is_minor
from secretariat.features.members.rules.members import PartyKind


def set_guardian(
    unit: WriteUnit,
    minor_id: int,
    guardian: int | NewGuardian | None,
    *,
    joins_family: bool = True,
) -> int | None:
    """Record a minor's guardian, or remove the guardian if ``guardian`` is None, and return the guardian's party id.

    A ``NewGuardian`` reuses a matching person, so that brothers and sisters share one. With ``joins_family``, the child
    and the guardian end up in one household. A former guardian to whom nothing else refers is deleted.
    Raises ``UserError`` if the guardian is the minor, a child or an organisation.
    """
    former_id = unit.session.scalar(select(Guardianship.guardian_id).where(Guardianship.minor_id == minor_id))
    guardian_id = _get_or_create_guardian(unit, guardian) if isinstance(guardian, NewGuardian) else guardian
    set_guardians(unit, {minor_id: guardian_id})
    if guardian_id is not None and joins_family:
        _join_guardian(unit, minor_id, guardian_id, former_id)
    return guardian_id


def set_guardians(unit: WriteUnit, guardian_ids: Mapping[int, int | None]) -> None:
    """Do what :func:`set_guardian` does for many minors at once, given by party id. Nobody joins a household."""
    named = {minor_id: id_ for minor_id, id_ in guardian_ids.items() if id_ is not None}
    persons = load_persons(unit, {*named, *named.values()})
    links: dict[int, Guardianship] = {}
    for condition in iter_id_filters(Guardianship.minor_id, {*guardian_ids, *named.values()}):
        links |= {link.minor_id: link for link in unit.session.scalars(select(Guardianship).where(condition))}
    former_ids = {links[id_].guardian_id for id_ in guardian_ids if id_ in links} - set(named.values())

    today = load_today(unit)
    ward_ids = set(links)
    for minor_id, guardian_id in named.items():
        if guardian_id == minor_id:
            raise UserError(N_("Choose another person as the legal guardian."))
        _check_is_adult(persons[guardian_id], today, has_guardian=guardian_id in ward_ids)
        ward_ids.add(minor_id)
        _drop_copied_details(persons[minor_id], persons[guardian_id])

    for minor_id in sorted(guardian_ids.keys() & links.keys()):
        if minor_id in named:
            links[minor_id].guardian_id = named[minor_id]
        else:
            unit.delete(links[minor_id])
    unit.add_all([Guardianship(minor_id=id_, guardian_id=named[id_]) for id_ in named if id_ not in links])

    for former_id in sorted(former_ids):
        release_guardian(unit, former_id)
        _delete_if_unreferenced(unit, former_id)


def _join_guardian(unit: WriteUnit, minor_id: int, guardian_id: int, former_id: int | None) -> None:
    """Put a child in her guardian's household. A guardian who has none comes into the child's."""
    with_former_guardian = former_id is not None and share_household(unit.session, minor_id, former_id)
    has_household = load_household_id(unit.session, guardian_id) is not None

    # The child moves alone, so that the households of two separated parents never become one.
    if has_household or with_former_guardian:
        move_to_household(unit, minor_id, guardian_id)
    else:
        group_into_household(unit, (minor_id, guardian_id))


def release_guardian(unit: WriteUnit, party_id: int) -> None:
    """Take out of her household a former guardian who is no member and acts for no other child."""
    is_member = exists().where(Membership.party_id == party_id)
    is_guardian = exists().where(Guardianship.guardian_id == party_id)
    if not unit.session.scalar(select(is_member | is_guardian)):
        remove_from_household(unit, party_id)


def _drop_copied_details(child: Party, guardian: Party) -> None:
    """Clear the child's e-mail address and phone where they repeat the guardian's, since a copy would go stale."""
    if child.email.lower() == guardian.email.lower():
        child.email = ""

    phone = guardian.mobile or guardian.phone
    if child.phone == phone:
        child.phone = ""
    if child.mobile == phone:
        child.mobile = ""


def drop_details_copied_from(unit: WriteUnit, guardian: Party, children: Sequence[Party]) -> None:
    """Clear the copies of a guardian's e-mail address and phone on her minor children's records, before hers change."""
    for child in children:
        if is_ward(child, load_today(unit)):
            _drop_copied_details(child, guardian)


def set_guardian_details(unit: WriteUnit, minor_id: int, details: GuardianDetails) -> None:
    """Change the e-mail address and phone of a minor's guardian. The phone is the mobile number if there is one.

    If the e-mail address is also used for other children, the user is asked, and may give the minor a namesake instead.
    """
    guardian = unit.load(Party, details.party_id, details.version)
    changes_email = not isinstance(details.email, Unchanged) and details.email.lower() != guardian.email.lower()
    others = [ward for ward in load_wards(unit.session, guardian.id, load_today(unit)) if ward.party_id != minor_id]
    if changes_email and others and _ask_is_namesake(guardian, others):
        _replace_with_namesake(unit, minor_id, guardian, others, details)
        return

    drop_details_copied_from(unit, guardian, load_children(unit.session, [guardian.id])[guardian.id])
    if not isinstance(details.email, Unchanged):
        guardian.email = details.email
    if not isinstance(details.phone, Unchanged):
        if guardian.mobile:
            guardian.mobile = details.phone
        else:
            guardian.phone = details.phone


def _ask_is_namesake(guardian: Party, other_wards: Sequence[RelativeRow]) -> bool:
    question = ActionQuestion(
        title=_("Change the e-mail for the other children too?"),
        text=_(
            "{name} is also the legal guardian of {names}. If this child’s parent is another person with the same "
            "name, the other children keep their e-mail address.",
            name=guardian.name,
            names=format_list([ward.name for ward in other_wards]),
        ),
        proposed=_("Change for all the children"),
        alternative=_("It is another person"),
    )
    return chooses_alternative(question)


def _replace_with_namesake(
    unit: WriteUnit, minor_id: int, guardian: Party, other_wards: Sequence[RelativeRow], details: GuardianDetails
) -> None:
    """Give a minor another guardian of the same name, and take the minor out of the first one's household."""
    assert not isinstance(details.email, Unchanged)
    # The form was filled in with the first guardian's phone, which would make the two one person again.
    phone = details.phone
    if isinstance(phone, Unchanged) or phone in (guardian.phone, guardian.mobile):
        phone = ""
    namesake = NewGuardian(
        civility=guardian.civility,
        first_name=guardian.first_name,
        last_name=guardian.last_name or guardian.name,
        email=details.email,
        phone=phone,
        territory=details.territory,
    )
    if any(share_household(unit.session, minor_id, ward.party_id) for ward in other_wards):
        remove_from_household(unit, minor_id)
    set_guardian(unit, minor_id, namesake)


def find_joining_guardian(unit: WriteUnit, member: AddMember, today: date) -> Party | None:
    """Return the guardian who is this new member, if any. The user is asked where only the name says so."""
    if member.kind is not PartyKind.PERSON or member.guardian is not None or is_minor(member.born_on, today):
        return None

    query = select(Party).where(
        Party.folded_name == name_key(member.first_name + member.last_name),
        Party.id.in_(select(Guardianship.guardian_id)),
        Party.id.not_in(select(Membership.party_id)),
    )
    namesakes = unit.session.scalars(query.order_by(Party.id)).all()
    for person in namesakes:
        has_same_email = member.email and member.email.lower() == person.email.lower()
        common_phones = {member.phone, member.mobile} & {person.phone, person.mobile}
        if has_same_email or any(common_phones):
            return person

    for person in namesakes:
        children = [ward.name for ward in load_wards(unit.session, person.id, today)]
        if not children:
            continue
        question = ActionQuestion(
            title=_("Is this the same person?"),
            text=_("{name} is already the legal guardian of {names}.", name=person.name, names=format_list(children)),
            proposed=_("They are different people"),
            alternative=_("It is the same person"),
            highlights_alternative=True,
        )
        if chooses_alternative(question):
            return person
    return None


def end_guardianships(unit: WriteUnit, guardian_id: int) -> None:
    """Leave without a guardian the children for whom a person acted."""
    for link in unit.session.scalars(select(Guardianship).filter_by(guardian_id=guardian_id)).all():
        unit.delete(link)


def restore_guardianships(unit: WriteUnit, guardian_id: int, death_id: int) -> None:
    """Give back to a guardian the children that the ``MembershipState`` of her death took, unless they have another."""
    session = unit.session
    entered_at = load_insertion_times(session, MembershipState.__tablename__, [death_id]).get(death_id)
    links = load_deleted_rows(session, Guardianship.metadata.tables[Guardianship.__tablename__]).values()
    child_ids = {
        values.get("minor_id") for values, at in links if at == entered_at and values.get("guardian_id") == guardian_id
    }
    has_guardian = exists().where(Guardianship.minor_id == Party.id)
    for child_id in session.scalars(select(Party.id).where(Party.id.in_(child_ids), ~has_guardian)).all():
        unit.add(Guardianship(minor_id=child_id, guardian_id=guardian_id))


def _get_or_create_guardian(unit: WriteUnit, guardian: NewGuardian) -> int:
    """Return the id of the person with this name and the same e-mail or phone, adding the person if there is none."""
    namesakes = select(Party).where(
        Party.kind == PartyKind.PERSON,
        Party.folded_name == name_key(guardian.first_name + guardian.last_name),
        Party.id.not_in(select_absorbed_ids()),
    )
    for person in unit.session.scalars(namesakes.order_by(Party.id)):
        has_same_email = guardian.email and person.email.lower() == guardian.email.lower()
        has_same_phone = guardian.phone and guardian.phone in (person.phone, person.mobile)
        if has_same_email or has_same_phone:
            person.email = person.email or guardian.email
            return person.id

    contact = NewContact(
        civility=guardian.civility, first_name=guardian.first_name, last_name=guardian.last_name, email=guardian.email
    )
    new_person = build_person(contact)
    new_person.phone = guardian.phone
    return unit.add(new_person).id


def _check_is_adult(guardian: Party, today: date, *, has_guardian: bool) -> None:
    if is_minor(guardian.born_on, today) or (has_guardian and not is_adult(guardian.born_on, today)):
        raise UserError(N_("{name} is a minor. Choose an adult as the legal guardian."), name=guardian.name)


def _delete_if_unreferenced(unit: WriteUnit, party_id: int) -> None:
    if not find_referenced_ids(unit, Party, [party_id]):
        unit.delete(unit.get(Party, party_id))
