"""Provide « Relevé du compte » to the window, the composer and the command line."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.progress import Progress
from secretariat.features.dues.documents.statement_letters import AccountStatementLetters
from secretariat.features.dues.queries.account_statements import load_account_statement
from secretariat.features.dues.rows.account_statements import AccountStatement
from secretariat.features.dues.text.letter_template_types import ACCOUNT_STATEMENT
from secretariat.features.mail.addressees import build_addressee
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.families import build_place
from secretariat.features.members.rules.family_mail import NamedPerson, sort_persons
from secretariat.pdf.atomic_file_output import Target


class AccountStatementService(LetterServiceBase):
    """The service that shows, prints and sends the account of a member, by default with her family's."""

    def statement(self, party_id: int, *, with_family: bool = True) -> AccountStatement:
        """Load today's statement. Raises ``NotFoundError`` for an unknown party."""
        with self._store.read() as unit:
            return load_account_statement(unit.session, party_id, self._today(unit), with_family=with_family)

    @document_language()
    def prepare_letter(self, party_id: int, *, with_family: bool = True) -> AccountStatementLetters:
        """Prepare today's statement for whoever reads the member's mail about dues."""
        with self._store.read() as unit:
            statement = load_account_statement(unit.session, party_id, self._today(unit), with_family=with_family)
            reader = _load_reader(unit.session, party_id, statement)
            return AccountStatementLetters(
                **self._load_letter_fields(unit, ACCOUNT_STATEMENT, [reader]),
                title=_("Statement of account"),
                detail_title=_("Owes"),
                addressees=(build_addressee(reader, format_money(statement.balance, statement.currency)),),
                statement=statement,
            )

    def write_pdf(
        self, party_id: int, target: Target, progress: Progress | None = None, *, with_family: bool = True
    ) -> None:
        """Write the letter to hand it over, even for somebody to whom nothing can be sent."""
        letters = self.prepare_letter(party_id, with_family=with_family)
        letters.write_pages(target, letters.addressees, (), progress)


def _load_reader(session: Session, party_id: int, statement: AccountStatement) -> MemberAddressee:
    """Load the reader of a statement. Her mail lists all whom it names, so that its copy is erased with any of them."""

    def load_addressee(id_: int) -> MemberAddressee:
        return load_addressees(session, statement.on, DUES_RECIPIENT_ROLES, [id_], with_non_members=True)[id_]

    reader = load_addressee(party_id)
    if len(statement.names) > 1 and reader.family and reader.family.children and reader.family.adults:
        # The address on a child's record may be her other parent's, who must not see the rest of the family.
        adult = load_addressee(reader.family.adults[0].party_id)
        if not adult.refusal and (adult.email or adult.address_lines):
            reader = adult
    if reader.family is None:
        return reader

    family = reader.family
    if not reader.address_lines and (home := _find_single_home(session, statement)) is not None:
        assert home.family is not None
        family = replace(family, street_lines=home.family.street_lines)
        reader = replace(reader, address=home.address, address_lines=family.address_lines, address_problem=None)

    relatives = [
        NamedPerson(party.id, party.civility, party.first_name, party.last_name or party.name)
        for party in session.scalars(select(Party).where(Party.id.in_(statement.names.keys() - {reader.party_id})))
    ]
    return replace(reader, family=replace(family, members=sort_persons([*family.members, *relatives])))


def _find_single_home(session: Session, statement: AccountStatement) -> MemberAddressee | None:
    """Return somebody whom a statement names, if all those who have a postal address have hers.

    Of two addresses, one may be that of another parent, who must not see the rest of the family.
    """
    people = load_addressees(session, statement.on, DUES_RECIPIENT_ROLES, statement.names, with_non_members=True)
    housed = [person for person in people.values() if person.family and person.family.street_lines]
    places = {build_place(person.address.street or person.address.locality, person.address.city) for person in housed}
    return housed[0] if len(places) == 1 else None
