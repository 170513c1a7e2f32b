"""Change the roles of an organisation's contact, and end the contact."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_named_in
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import (
    Contact,
    ContactRole,
    Party,
    PartyAddress,
)
from secretariat.features.members.queries.contacts import load_contact_emails
from secretariat.features.members.rules.email_owners import is_general_email
from secretariat.features.members.rules.members import (
    ContactRoleKind,
)


def set_roles(unit: WriteUnit, contact: Contact, roles: Sequence[ContactRoleKind], since: date) -> None:
    """Replace a contact's roles from a date on. A new representative ends the previous one's role."""
    current_rows = {row.role: row for row in _load_current_roles(unit, [contact.id], since)}
    for role, row in current_rows.items():
        if role not in roles:
            end_role(unit, row, since)

    for role in dict.fromkeys(roles):
        if role in current_rows:
            continue
        if role is ContactRoleKind.REPRESENTATIVE:
            _end_representative_role(unit, contact.organisation_id, since)
        unit.add(ContactRole(contact_id=contact.id, role=role, since=since))


def _end_representative_role(unit: WriteUnit, organisation_id: int, on: date) -> None:
    contact_ids = [row.id for row in unit.session.query(Contact.id).filter_by(organisation_id=organisation_id)]
    for row in _load_current_roles(unit, contact_ids, on):
        if row.role is ContactRoleKind.REPRESENTATIVE:
            end_role(unit, row, on)


def end_role(unit: WriteUnit, row: ContactRole, on: date) -> None:
    """End a contact role on the day before ``on``, or delete it if it had not begun by then."""
    if row.since is not None and row.since >= on:
        unit.delete(row)
    else:
        row.until = on - timedelta(days=1)


def end_contact(unit: WriteUnit, contact: Contact, on: date) -> None:
    """End a contact and its roles on the day before ``on``, or delete them if they had not begun by then."""
    _remove_from_organisation_record(unit, contact, on)

    has_begun = contact.since is None or contact.since < on
    for row in unit.session.query(ContactRole).filter_by(contact_id=contact.id).all():
        if not has_begun:
            unit.delete(row)
        elif _lasts_until(row, on):
            end_role(unit, row, on)

    if not has_begun:
        unit.delete(contact)
    else:
        contact.until = on - timedelta(days=1)


def _remove_from_organisation_record(unit: WriteUnit, contact: Contact, on: date) -> None:
    """Take a leaving contact's name and e-mail address off the organisation's record, where lists often repeat them."""
    firm = unit.get(Party, contact.organisation_id)
    person = unit.get(Party, contact.person_id)
    for address in unit.session.query(PartyAddress).filter_by(party_id=firm.id).all():
        if is_named_in(person.name, address.attention):
            address.attention = ""

    email = firm.email.casefold()
    if not email or email not in (contact.email.casefold(), person.email.casefold()) or is_general_email(email):
        return
    contact_emails = load_contact_emails(unit.session, firm.id, on)
    other_emails = [other for person_id, other in contact_emails.items() if person_id != person.id]
    if email in other_emails:
        return

    # The user is asked only if the organisation would be left without any e-mail address.
    question = ActionQuestion(
        title=_("Stop writing to {address}?", address=firm.email),
        text=_(
            "{name} has no other e-mail address. Without it, mail will go by post until you add a contact.",
            name=firm.name,
        ),
        proposed=_("Stop using this address"),
        alternative=_("Keep this address"),
    )
    if any(other_emails) or not chooses_alternative(question):
        firm.email = ""


def _load_current_roles(unit: WriteUnit, contact_ids: Sequence[int], on: date) -> list[ContactRole]:
    rows = unit.session.query(ContactRole).filter(ContactRole.contact_id.in_(contact_ids)).all()
    return [row for row in rows if _lasts_until(row, on)]


def _lasts_until(role: ContactRole, on: date) -> bool:
    return role.until is None or role.until >= on
