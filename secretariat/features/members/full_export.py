"""Add photographs, other people and the members' history to the full export. ``members_tab`` adds the members."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.members import FEATURE
from secretariat.features.members.models import (
    Consent,
    Contact,
    Guardianship,
    Headcount,
    MemberPhoto,
    Membership,
    MembershipState,
    Party,
    PartyMerge,
)
from secretariat.features.members.rules.consents import format_consent_answer
from secretariat.features.members.rules.members import Purpose


def load_numbered_names(session: Session) -> dict[int, str]:
    """Load by party id the name for a file or folder. A member's number comes first, to tell namesakes apart."""
    query = select(Party.id, Party.name, Membership.number).outerjoin(Membership, Membership.party_id == Party.id)
    names = {}
    for party_id, name, number in session.execute(query.order_by(Membership.id)):
        names[party_id] = f"{number} {name}" if number else name
    return names


@FULL_EXPORT.implement(FEATURE)
def _export_photos(archive: ExportArchive) -> None:
    names = load_numbered_names(archive.session)
    for photo in archive.session.scalars(select(MemberPhoto).order_by(MemberPhoto.id)):
        archive.add_attachment((_("Members"), _("Photos"), f"{names[photo.party_id]}.jpg"), photo.digest)


@FULL_EXPORT.implement(FEATURE)
def _export_other_people(archive: ExportArchive) -> None:
    folder = _("Members")
    archive.add_records(
        (folder, _("Non-members")),
        {
            N_("Name"): Party.name,
            N_("E-mail"): Party.email,
            N_("Phone"): Party.phone,
            N_("Mobile"): Party.mobile,
            N_("Building"): Party.building,
            N_("Address"): Party.street,
            N_("Locality"): Party.locality,
            N_("Postcode"): Party.postcode,
            N_("Town"): Party.city,
            N_("Country"): Party.country,
            N_("Date of birth"): Party.born_on,
            N_("SIRET"): Party.siret,
            N_("Notes"): Party.notes,
        },
        Party.id.not_in(select(Membership.party_id)),
        Party.id.not_in(select(PartyMerge.absorbed_id)),
    )

    archive.add_records(
        (folder, _("Legal guardians")),
        {N_("Member"): Guardianship.minor_id, N_("Legal guardian"): Guardianship.guardian_id},
    )
    archive.add_records(
        (folder, _("Contacts")),
        {
            N_("Organisation"): Contact.organisation_id,
            N_("Name"): Contact.person_id,
            N_("Position"): Contact.function,
            N_("E-mail"): Contact.email,
            N_("Phone"): Contact.phone,
            N_("Start"): Contact.since,
            N_("End"): Contact.until,
        },
    )


@FULL_EXPORT.implement(FEATURE)
def _export_history(archive: ExportArchive) -> None:
    folder = _("Members")
    archive.add_records(
        (folder, _("History of memberships")),
        {
            N_("Number"): Membership.number,
            N_("Member"): Membership.party_id,
            N_("State"): MembershipState.state,
            N_("Date"): MembershipState.since,
            N_("Reason"): MembershipState.reason,
        },
        MembershipState.membership_id == Membership.id,
    )
    archive.add_records(
        (folder, _("Headcounts")),
        {N_("Member"): Headcount.party_id, N_("Date"): Headcount.counted_on, N_("Headcount"): Headcount.count},
    )

    purposes = {purpose.value: purpose for purpose in Purpose}
    names = dict(archive.session.execute(select(Party.id, Party.name)).all())
    archive.add_rows(
        (folder, _("Consents")),
        archive.session.scalars(select(Consent).order_by(Consent.id)),
        {
            N_("Name"): lambda row: names[row.party_id],
            N_("Subject"): lambda row: purposes.get(row.purpose, row.purpose),
            N_("Consent in force"): lambda row: _("No") if row.withdrawn_on else _("Yes"),
            N_("Agreement or refusal"): lambda row: format_consent_answer(
                row.given_on, row.withdrawn_on, row.is_undated
            ),
            N_("Text"): lambda row: row.wording,
        },
    )
