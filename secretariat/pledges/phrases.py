"""What is said of a text and its signatories, on screen, on paper and in letters."""

from __future__ import annotations

from fractions import Fraction

from secretariat.base.formats import date_text, percent
from secretariat.base.i18n import N_, _, ngettext
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, Origin, WordingKind
from secretariat.pledges.rows import EditionRow, Lobbying, PledgeSheet, SignatoryLine
from secretariat.pledges.rules import ASKING, Commitment

_OF_TEXT = {
    "pledge": MergeField(label=N_("Title of the text")),
    "pledge_version": MergeField(label=N_("Number of the version")),
    "pledge_date": MergeField(label=N_("Date of the version")),
    "is_manifesto": MergeField(if_so=N_("the text is a manifesto"), if_not=N_("the text is a charter")),
    "signed_on": MergeField(
        label=N_("Day of the signature"),
        is_personal=True,
        if_so=N_("a version was signed"),
        if_not=N_("no version was signed"),
    ),
    "signed_version": MergeField(label=N_("Version that was signed"), is_personal=True),
    "signed_by": MergeField(
        label=N_("Who signed, and as what"),
        is_personal=True,
        if_so=N_("it is known who signed"),
        if_not=N_("it is not known who signed"),
    ),
}
_FIELDS = with_common(_OF_TEXT, Origin.PLEDGE)
REQUEST = WordingKind(name=ASKING, label=N_("Request to sign"), fields=_FIELDS, must_say=(("pledge",),))
CERTIFICATE = WordingKind(
    name="pledge_certificate",
    label=N_("Certificate of signature"),
    fields=_FIELDS,
    must_say=(("member",), ("pledge",), ("pledge_version",), ("signed_on",)),
)
WORDINGS = (REQUEST, CERTIFICATE)


def edition_words(edition: EditionRow) -> str:
    """« Version 2 du 15 janvier 2027 »."""
    return _("Version {number} of {date}", number=edition.number, date=date_text(edition.dated_on))


def tally(sheet: PledgeSheet) -> str:
    """« 121 signataires sur 184 (65,8 %) » of the members (TV-NET-09); all signatories where others signed too."""
    signed, members, everybody = sheet.members((Commitment.SIGNED,)), sheet.members(), len(sheet.signatories)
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
        share=percent(Fraction(signed, members)),
    )


def count_words(sheet: PledgeSheet) -> str:
    """What heads a published list."""
    count = len(sheet.signatories)
    return ngettext("{count} signatory on {date}", "{count} signatories on {date}", count, date=date_text(sheet.on))


def unnamed_words(sheet: PledgeSheet) -> str:
    """What closes it; nothing where all are named."""
    count = len(sheet.signatories) - len(sheet.published)
    said = ngettext("{count} signatory is not named here.", "{count} signatories are not named here.", count)
    return said if count else ""


def signer_words(line: SignatoryLine) -> str:
    """« Claire Aubert, gérante »."""
    return ", ".join(filter(None, (line.signature.signer, line.signature.capacity))) if line.signature else ""


def public_signer(line: SignatoryLine) -> str:
    """The same where the signer agreed to be named; of a person his own capacity (NET-43)."""
    return signer_words(line) if line.is_person or line.signatures[0].is_signer_public else ""


def lobbying_words(found: Lobbying) -> tuple[str, str]:
    """Who is nearest to the threshold, and what follows from it."""
    said = ngettext(
        "{name}: {count} approach to officials in 12 months",
        "{name}: {count} approaches to officials in 12 months",
        found.count,
        name=found.person,
    )
    rule = _(
        "Above {limit} by one person, the association registers with the HATVP and declares each year, next by {date}.",
        limit=found.limit,
        date=date_text(found.declare_by),
    )
    return said if found.count else _("No approach to officials in 12 months"), rule
