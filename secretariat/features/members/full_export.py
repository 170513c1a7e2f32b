"""Add photographs, other people and the members' history to the full export. ``members_tab`` adds the members."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.db.personal_data import Attribute
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.members import FEATURE
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.models import (
    SIZE_MODELS,
    Consent,
    Contact,
    Guardianship,
    MemberPhoto,
    Membership,
    MembershipState,
    Party,
    PartyMerge,
)
from secretariat.features.members.rules.consents import format_consent_answer
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS, MAIN_ADDRESS_FACTS, TEMPLATE_FACTS
from secretariat.features.members.rules.members import Purpose

# The workbook mixes persons and organisations, and is never imported again: these headers replace those of imports.
_NON_MEMBER_HEADERS = {
    Party.name.key: N_("Name"),
    Party.phone.key: N_("Phone"),
    Party.building.key: N_("Building"),
    Party.street.key: N_("Address"),
    Party.locality.key: N_("Locality"),
    Party.born_on.key: N_("Date of birth"),
}
_PREFILLED_FIELDS = (Party.departement.key, Party.channel.key)  # nobody enters them for a non-member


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


def _build_non_member_columns() -> dict[str, Attribute]:
    """Return, by untranslated header, the party fields that a list can show, and the notes."""
    names = dict.fromkeys((Party.name.key, *CONTACT_FACTS, *MAIN_ADDRESS_FACTS, *TEMPLATE_FACTS, Party.notes.key))
    return {
        _NON_MEMBER_HEADERS.get(name, BY_KEY[name].title): getattr(Party, name)
        for name in names
        if name not in _PREFILLED_FIELDS
    }


@FULL_EXPORT.implement(FEATURE)
def _export_other_people(archive: ExportArchive) -> None:
    folder = _("Members")
    archive.add_records(
        (folder, _("Non-members")),
        _build_non_member_columns(),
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
    for measure, model in SIZE_MODELS.items():
        archive.add_records(
            (folder, measure.pick(_("Headcounts"), _("Turnovers"))),
            {N_("Member"): model.party_id, N_("Date"): model.counted_on, measure.label: model.count},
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
