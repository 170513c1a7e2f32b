"""Load the facts that two voters may share, such as a company number, a representative or a payer."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.mail_domains import get_private_domain
from secretariat.core.text_normalization import name_key, split_words
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_association
from secretariat.features.dues.models import Due
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Account, Payment, Split
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.members.models import Contact, ContactRole, Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind
from secretariat.features.related_members.rules import MemberFact, MemberRelationKind

_PAYMENT_HISTORY = timedelta(days=730)

_SIREN_LENGTH = 9

_RID_LENGTH = 7


def load_voter_facts(
    session: Session, parties: dict[int, Party], voters: Collection[int], on: date
) -> list[MemberFact]:
    """Load the facts that could link the voters on a date: from their records, groups, representatives and payments."""
    facts = list(_iter_record_facts(parties, voters))
    for party_id, group in load_company_groups(session).items():
        facts.append(MemberFact(party_id, MemberRelationKind.PARENT, group.id, group.name))
    facts += _iter_representative_facts(session, parties, on)
    facts += _iter_payment_facts(session, parties, on)

    # Members who use the association's own e-mail domain are not linked by it.
    own_domain = (MemberRelationKind.DOMAIN, get_private_domain(load_association(session).email))
    facts = [fact for fact in facts if fact.party_id in voters and (fact.kind, fact.key) != own_domain]
    return facts + _list_namesake_facts(facts, parties)


def _mask_iban(iban: str) -> str:
    """Keep only the last four characters: the report must not show a full account number."""
    return f"IBAN … {iban[-4:]}"


def _iter_record_facts(parties: dict[int, Party], voters: Collection[int]) -> Iterator[MemberFact]:
    """Yield the facts in each voter's own record. A person is her own representative."""
    for party_id in voters:
        party = parties[party_id]
        siren = party.siret[:_SIREN_LENGTH]
        rid = party.ridet[:_RID_LENGTH]
        yield MemberFact(party_id, MemberRelationKind.COMPANY, siren, f"SIREN {locale_formatting.format_siren(siren)}")
        yield MemberFact(party_id, MemberRelationKind.COMPANY, rid, f"RID {rid}")

        domain = get_private_domain(party.email)
        yield MemberFact(party_id, MemberRelationKind.DOMAIN, domain, domain)
        yield MemberFact(party_id, MemberRelationKind.PAYER, party.iban, _mask_iban(party.iban))
        if party.street:
            address = " ".join(filter(None, (party.street, party.postcode, party.city)))
            yield MemberFact(party_id, MemberRelationKind.ADDRESS, (split_words(party.street), party.postcode), address)

        sponsor = str(party.extra.get("sponsor") or "")
        yield MemberFact(party_id, MemberRelationKind.SPONSOR, name_key(sponsor), sponsor)
        if party.kind is PartyKind.PERSON:
            yield MemberFact(party_id, MemberRelationKind.REPRESENTATIVE, party_id, party.name)


def _iter_representative_facts(session: Session, parties: dict[int, Party], on: date) -> Iterator[MemberFact]:
    """Yield each organisation's representatives on a date, and their e-mail domains.

    Other contacts are ignored, because an outside accountant may be a contact of unrelated members.
    """
    query = (
        select(Contact.organisation_id, Contact.person_id, Contact.email)
        .join(ContactRole)
        .where(
            ContactRole.role == ContactRoleKind.REPRESENTATIVE,
            *(or_(kind.since.is_(None), kind.since <= on) for kind in (Contact, ContactRole)),
            *(or_(kind.until.is_(None), kind.until >= on) for kind in (Contact, ContactRole)),
        )
    )
    for firm_id, person_id, email in session.execute(query):
        domain = get_private_domain(email or parties[person_id].email)
        yield MemberFact(firm_id, MemberRelationKind.REPRESENTATIVE, person_id, parties[person_id].name)
        yield MemberFact(firm_id, MemberRelationKind.DOMAIN, domain, domain)


def _list_namesake_facts(facts: Sequence[MemberFact], parties: dict[int, Party]) -> list[MemberFact]:
    """List the representatives who share their name with another record, which may be the same person's."""
    by_name = defaultdict(list)
    for fact in facts:
        if fact.kind is MemberRelationKind.REPRESENTATIVE:
            by_name[name_key(fact.display_text)].append(fact)

    namesakes: list[MemberFact] = []
    for key, same_name in by_name.items():
        person_ids = {fact.key for fact in same_name}
        has_company = any(parties[fact.party_id].kind is PartyKind.ORGANISATION for fact in same_name)
        if has_company and len(person_ids) > 1:
            name = same_name[0].display_text
            namesakes += [MemberFact(fact.party_id, MemberRelationKind.NAMESAKE, key, name) for fact in same_name]
    return namesakes


def _iter_payment_facts(session: Session, parties: dict[int, Party], on: date) -> Iterator[MemberFact]:
    """Yield the payer and bank account of the dues paid in the last two years.

    A ticket site's account is ignored because it pays for everybody.
    """
    payment = alias(Payment, "original")
    columns = (Due.party_id, payment.party_id, payment.payer, BankLine.iban, Account.kind)
    query = (
        select_splits(*columns)
        .join(Due, Due.id == Split.receivable_id)
        .join(payment, payment.id == original_payment_id())
        .outerjoin(BankMatch, BankMatch.transaction_id == payment.id)
        .outerjoin(BankLine, BankLine.id == BankMatch.line_id)
        .outerjoin(Account, Account.id == BankLine.account_id)
        .where(payment.cancelled_on.is_(None), payment.paid_on > on - _PAYMENT_HISTORY)
        .group_by(payment.id, *columns)
        .having(func.sum(Split.amount) > 0)
    )

    for debtor_id, payer_id, payer, iban, account_kind in session.execute(query):
        if payer_id is None:
            yield MemberFact(debtor_id, MemberRelationKind.PAYER, name_key(payer), payer)
        elif payer_id != debtor_id:
            for party_id in (debtor_id, payer_id):
                yield MemberFact(party_id, MemberRelationKind.PAYER, payer_id, parties[payer_id].name)
        if iban and account_kind is not AccountKind.ONLINE:
            yield MemberFact(debtor_id, MemberRelationKind.PAYER, iban, _mask_iban(iban))
