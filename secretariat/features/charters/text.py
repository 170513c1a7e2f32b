"""Format texts about charters and signatories, and define their letter templates."""

from __future__ import annotations

from fractions import Fraction

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_percent
from secretariat.features.charters.rows import CharterDetail, EditionRow, LobbyingSummary, SignatoryLine
from secretariat.features.charters.rules import SIGNATURE_REQUEST_KIND, SignatureStatus
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType

_CHARTER_FIELDS = {
    "pledge": MergeField(label=N_("Title of the text")),
    "pledge_version": MergeField(label=N_("Version number")),
    "pledge_date": MergeField(label=N_("Date of the version")),
    "is_manifesto": MergeField(if_so=N_("the text is a manifesto"), if_not=N_("the text is a charter")),
    "signed_on": MergeField(
        label=N_("Signature date"),
        is_personal=True,
        if_so=N_("a version was signed"),
        if_not=N_("no version was signed"),
    ),
    "signed_version": MergeField(label=N_("Signed version"), is_personal=True),
    "signed_by": MergeField(
        label=N_("Signer and position"),
        is_personal=True,
        if_so=N_("the signer’s name is known"),
        if_not=N_("the signer’s name is unknown"),
    ),
}
_FIELDS = add_common_fields(_CHARTER_FIELDS, MergeFieldOrigin.PLEDGE)
REQUEST = TemplateType(
    name=SIGNATURE_REQUEST_KIND, label=N_("Signature request"), fields=_FIELDS, required_fields=(("pledge",),)
)
CERTIFICATE = TemplateType(
    name="pledge_certificate",
    label=N_("Certificate of signature"),
    fields=_FIELDS,
    required_fields=(("member",), ("pledge",), ("pledge_version",), ("signed_on",)),
)
TEMPLATES = (REQUEST, CERTIFICATE)


def format_edition(edition: EditionRow) -> str:
    """Format an edition's number and date: « Version 2 du 15 janvier 2027 »."""
    return _("Version {number} of {date}", number=edition.number, date=format_date(edition.dated_on))


def format_signature_rate(detail: CharterDetail) -> str:
    """Format the share of members who signed: « 121 signataires sur 184 (65,8 %) ».

    If non-members signed too, gives the total and the number of members instead.
    """
    signed = detail.count_members((SignatureStatus.SIGNED,))
    members = detail.count_members()
    everybody = len(detail.signatories)
    if everybody > signed or not members:
        return ngettext(
            "{count} signatory, members: {members}",
            "{count} signatories, members: {members}",
            everybody,
            members=signed,
        )
    return ngettext(
        "{count} signatory of {members} ({share})",
        "{count} signatories of {members} ({share})",
        signed,
        members=members,
        share=format_percent(Fraction(signed, members)),
    )


def format_signatory_count(detail: CharterDetail) -> str:
    """Format the dated count of signatories that heads a published list."""
    count = len(detail.signatories)
    return ngettext("{count} signatory on {date}", "{count} signatories on {date}", count, date=format_date(detail.on))


def format_unnamed_count(detail: CharterDetail) -> str:
    """Format the number of signatories left out of a published list; empty if all are named."""
    count = len(detail.signatories) - len(detail.published)
    if not count:
        return ""
    return ngettext("{count} signatory is not named here.", "{count} signatories are not named here.", count)


def format_signer(line: SignatoryLine) -> str:
    """Format the signer's name and capacity (« Claire Aubert, gérante »); empty if unsigned."""
    return ", ".join(filter(None, (line.signature.signer, line.signature.capacity))) if line.signature else ""


def format_public_signer(line: SignatoryLine) -> str:
    """Format the signer for publication; empty unless the signer agreed to be named (NET-43).

    For an individual signatory, gives that person's capacity.
    """
    return format_signer(line) if line.is_person or line.latest_signature.is_signer_public else ""


def format_lobbying_status(lobbying: LobbyingSummary) -> tuple[str, str]:
    """Return two sentences: the approach count of the most active person, and the HATVP rule."""
    if lobbying.count:
        status = ngettext(
            "{name}: {count} lobbying contact in 12 months",
            "{name}: {count} lobbying contacts in 12 months",
            lobbying.count,
            name=lobbying.person,
        )
    else:
        status = _("No lobbying contact in 12 months")

    rule = _(
        "Above {limit} contacts by one person, the association must register with the HATVP and report yearly (next "
        "deadline: {date}).",
        limit=lobbying.limit,
        date=format_date(lobbying.declare_by),
    )
    return status, rule
