"""Declare the personal data of records, memberships and contacts."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.db.personal_data import (
    PersonalColumnSpec,
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.members import FEATURE
from secretariat.features.members.models import (
    Activity,
    Category,
    College,
    CompetenceDomain,
    Consent,
    Contact,
    ContactRole,
    CustomField,
    Erasure,
    FormerChoice,
    Guardianship,
    Headcount,
    Household,
    HouseholdMember,
    ImportMapping,
    MemberActivity,
    MemberDiscount,
    MemberPhoto,
    Membership,
    MembershipState,
    NonDuplicatePair,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
    PartyName,
    SavedList,
    Turnover,
)
from secretariat.features.members.rules.field_definitions import (
    ADDRESS_FACTS,
    CONTACT_DETAIL,
    PARTY_FACTS,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.hookspecs.people import PERSONAL_DATA

_STATISTICAL_COLUMNS = (Party.legal_form, Party.ape, Party.ape_version, Party.country, Party.departement, Party.channel)
"""Party columns kept for statistics; every other one, including future ones, is erased."""


def _build_party_column_spec(name: str) -> PersonalColumnSpec:
    attribute = getattr(Party, name)
    if any(attribute is column for column in _STATISTICAL_COLUMNS):
        return kept_column(attribute)
    if attribute is Party.name or attribute is Party.last_name:
        return pseudonym_column(attribute, is_identifier=attribute is Party.name)

    is_identifier = name in list_fields_tagged(CONTACT_DETAIL, REGISTRY_ID) or attribute is Party.iban
    return erased_column(attribute, is_identifier=is_identifier)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Party,
        N_("Records"),
        (
            *map(_build_party_column_spec, PARTY_FACTS),
            pseudonym_column(Party.sort_key),
            erased_column(Party.folded_name),
        ),
        beside=(Party.parent_id,),
    ),
    PersonalDataSpec(
        PartyName,
        N_("Former names"),
        (
            pseudonym_column(PartyName.name, N_("Name"), is_identifier=True),
            kept_column(PartyName.until, N_("Until")),
        ),
        whose=(PartyName.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        PartyAddress,
        N_("Other addresses"),
        tuple(erased_column(getattr(PartyAddress, name), N_("Address")) for name in ADDRESS_FACTS),
        whose=(PartyAddress.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        Membership,
        N_("Memberships"),
        (
            kept_column(Membership.number, N_("Number")),
            kept_column(Membership.category_id, N_("Rate or category")),
            kept_column(Membership.joined_on, N_("Since")),
            kept_column(Membership.left_on, N_("Until")),
            kept_column(Membership.college_id, N_("College")),
            kept_column(Membership.admitted_by, N_("Admitted by")),
        ),
        whose=(Membership.party_id,),
    ),
    PersonalDataSpec(
        MembershipState,
        N_("Membership history"),
        (
            kept_column(MembershipState.since, N_("Since")),
            kept_column(MembershipState.state, N_("State")),
            kept_column(MembershipState.decided_by, N_("Decided by")),
            erased_column(MembershipState.reason, N_("Reason")),
        ),
        whose=(MembershipState.membership_id,),
    ),
    PersonalDataSpec(
        FormerChoice,
        N_("Former rates"),
        (
            kept_column(FormerChoice.category_id, N_("Rate or category")),
            kept_column(FormerChoice.activity_ids, N_("Activities")),
            kept_column(FormerChoice.discount_percent, N_("Percentage")),
            kept_column(FormerChoice.discount_amount, N_("Discount")),
            erased_column(FormerChoice.discount_reason, N_("Reason")),
            kept_column(FormerChoice.changed_on, N_("Until")),
        ),
        whose=(FormerChoice.party_id,),
    ),
    PersonalDataSpec(
        Headcount,
        N_("Headcounts"),
        (
            kept_column(Headcount.counted_on, N_("Day")),
            kept_column(Headcount.count, N_("Headcount")),
        ),
        whose=(Headcount.party_id,),
    ),
    PersonalDataSpec(
        Turnover,
        N_("Turnovers"),
        (kept_column(Turnover.counted_on, N_("Day")), kept_column(Turnover.count, N_("Turnover"))),
        whose=(Turnover.party_id,),
    ),
    PersonalDataSpec(
        PartyDomain,
        N_("Expertise"),
        (kept_column(PartyDomain.domain_id, N_("Domain")),),
        whose=(PartyDomain.party_id,),
    ),
    PersonalDataSpec(
        Contact,
        N_("Contacts"),
        (
            kept_column(Contact.organisation_id, N_("Organisation")),
            kept_column(Contact.person_id, N_("Person")),
            erased_column(Contact.function, N_("Position")),
            erased_column(Contact.email, N_("E-mail"), is_identifier=True),
            erased_column(Contact.phone, N_("Phone"), is_identifier=True),
            kept_column(Contact.since, N_("Since")),
            kept_column(Contact.until, N_("Until")),
        ),
        whose=(Contact.person_id,),
        beside=(Contact.organisation_id,),
    ),
    PersonalDataSpec(
        ContactRole,
        N_("Roles"),
        (
            kept_column(Contact.organisation_id, N_("Organisation")),
            kept_column(ContactRole.role, N_("Role")),
            kept_column(ContactRole.since, N_("Since")),
            kept_column(ContactRole.until, N_("Until")),
        ),
        whose=(ContactRole.contact_id,),
    ),
    PersonalDataSpec(
        Consent,
        N_("Consents"),
        (
            kept_column(Consent.purpose, N_("Purpose")),
            kept_column(Consent.given_on, N_("Agreement or refusal")),
            erased_column(Consent.wording, N_("Text shown to the person")),
        ),
        whose=(Consent.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(HouseholdMember, N_("Household"), whose=(HouseholdMember.party_id,), delete_on_erasure=True),
    PersonalDataSpec(
        Guardianship,
        N_("Legal guardian"),
        (kept_column(Guardianship.minor_id, N_("Child")), kept_column(Guardianship.guardian_id, N_("Legal guardian"))),
        whose=(Guardianship.minor_id, Guardianship.guardian_id),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        MemberActivity,
        N_("Activities"),
        (kept_column(MemberActivity.activity_id, N_("Activity")),),
        whose=(MemberActivity.party_id,),
    ),
    PersonalDataSpec(
        MemberDiscount,
        N_("Discount"),
        (
            kept_column(MemberDiscount.percent, N_("Percentage")),
            kept_column(MemberDiscount.amount, N_("Sum")),
            erased_column(MemberDiscount.reason, N_("Reason")),
        ),
        whose=(MemberDiscount.party_id,),
    ),
    PersonalDataSpec(
        MemberPhoto,
        N_("Photo"),
        (kept_column(MemberPhoto.added_on, N_("Day")), kept_column(MemberPhoto.digest)),
        whose=(MemberPhoto.party_id,),
        delete_on_erasure=True,
        file=MemberPhoto.digest,
    ),
    *ownerless_tables(N_("Activities"), Activity),
    *ownerless_tables(N_("Household"), Household),
    *ownerless_tables(N_("Settings"), Erasure),
    PersonalDataSpec(PartyMerge, "", beside=(PartyMerge.kept_id, PartyMerge.absorbed_id)),
    PersonalDataSpec(NonDuplicatePair, "", beside=(NonDuplicatePair.one_id, NonDuplicatePair.other_id)),
    *ownerless_tables(N_("Settings"), Category, College, CustomField, CompetenceDomain, ImportMapping, SavedList),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=10)
