"""Actions on contacts: who speaks for an organisation, in which role, with which consents."""

from __future__ import annotations

from datetime import date

from secretariat.association.actions import Actions
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import Kept
from secretariat.base.i18n import N_
from secretariat.members.changes.consents import end_consent
from secretariat.members.changes.editing import end_contact, set_roles
from secretariat.members.changes.names import call, renamed
from secretariat.members.changes.persons import contact_row, known_persons, person_key, person_row
from secretariat.members.commands import AddConsent, AddContact, EditContact
from secretariat.members.records import Consent, Contact, Party
from secretariat.members.rules.facts import PERSON_FACTS


class ContactActions(Actions):
    """Adds, changes and ends contacts and consents."""

    def add_contact(self, command: AddContact) -> int:
        """Tie a person to an organisation; the contact's id. A new representative follows the old one."""
        contact = command.contact
        with self._store.write("") as unit:
            organisation = unit.get(Party, command.organisation_id)
            since = contact.since or self._today(unit)
            known = contact.person_id or known_persons(unit, [contact]).get(person_key(contact))
            if known is None:
                row = person_row(0, contact)
                row.pop("id")
                known = unit.add(Party(**row)).id
            person = unit.get(Party, known)
            unit.label(N_("{person} added to {name}"), person=person.name, name=organisation.name)
            position = unit.session.query(Contact).filter_by(organisation_id=organisation.id).count()
            added = unit.add(Contact(**contact_row(organisation.id, person.id, contact, position, since)))
            set_roles(unit, added, contact.roles, since)
            return added.id

    def edit_contact(self, command: EditContact) -> None:
        """Change a contact, its person and its roles. Raises ``StaleRecord``."""
        with self._store.write("") as unit:
            contact = unit.edit(Contact, command.contact_id, command.version)
            person = unit.get(Party, contact.person_id)
            before = person.name
            for name in ("function", *PERSON_FACTS):
                value = getattr(command, name)
                if not isinstance(value, Kept):  # where one is reached from there stands with the contact
                    setattr(contact if hasattr(Contact, name) else person, name, value)
            call(person)
            unit.label(N_("Contact {name} changed"), name=person.name)
            if not person.email:
                person.email = contact.email
            renamed(unit, person, before)
            if not isinstance(command.roles, Kept):
                set_roles(unit, contact, command.roles, command.roles_since or self._today(unit))

    def remove_contact(self, contact_id: int, on: date | None = None) -> None:
        """End a contact and its roles the day before; the person and the history stay."""
        with self._store.write("") as unit:
            contact = unit.load(Contact, contact_id)
            unit.label(N_("Contact {name} removed"), name=unit.get(Party, contact.person_id).name)
            end_contact(unit, contact, on or self._today(unit))

    def add_consent(self, command: AddConsent) -> int:
        """Record a consent, its id; or a refusal, which ends those that stand, and 0. Raises ``Invalid``."""
        with self._store.write("") as unit:
            person = unit.get(Party, command.party_id)
            if command.given_on > self._today(unit):
                raise Invalid({"given_on": Refusal(N_("This day is still to come."))})
            if command.is_refused:
                unit.label(N_("Refusal of {name} recorded"), name=person.name)
                end_consent(unit, person.id, command.purpose, command.given_on, command.wording)
                return 0
            unit.label(N_("Consent of {name} recorded"), name=person.name)
            return unit.save(Consent, None, command).id
