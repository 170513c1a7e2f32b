"""Enclose enrolment sheets in the invitations to renew (docs/design/members.md#enrolment-sheets)."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import ClassVar, Self

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import document_language
from secretariat.core.locale_formatting import join_texts
from secretariat.core.progress import Progress
from secretariat.features.dues.documents.enrolment_sheets import (
    BLANK_ORGANISATION,
    BLANK_PERSON,
    build_sheet_pdf,
    format_sheet_title,
)
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rows.enrolment_sheets import SheetContact, SheetMember, SheetOffer
from secretariat.features.dues.text.letter_template_types import PAYMENT_INSTRUCTIONS
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.atomic_file_output import Target


@dataclass(frozen=True, kw_only=True)
class RenewalCorrespondence(LetterCorrespondence):
    """Base class of the invitations to renew, which can enclose each member's sheet.

    Attributes:
        sheet_key: Enclosure key of the sheets.
        renewals: What each reader would owe, by her party id.
        classless_ids: Those who had a class and would renew with none, so that their price is not known yet.
        offers: By starting year. With rolling years, some members still renew for the previous season.
        sheet_members: By party id, all those whom the renewals enrol.
        has_sheet: Whether the sheets are enclosed, so that the text can mention them.
    """

    sheet_key: ClassVar[str] = "sheet"

    renewals: Mapping[int, PlannedDue]
    classless_ids: frozenset[int]
    offers: Mapping[int, SheetOffer]
    sheet_members: Mapping[int, SheetMember]
    has_sheet: bool = False

    @property
    def has_joint_letters(self) -> bool:
        return not self.has_member_details

    @property
    def asks_for_payment(self) -> bool:
        return PAYMENT_INSTRUCTIONS.mark in self.body

    def join_addressees(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Join a family's letters, unless rolling years give its members different periods."""
        if len({self.renewals[addressee.party_id].starts_on for addressee in group}) > 1:
            return list(group)
        return super().join_addressees(group)

    def with_enclosures(self, keys: Collection[str]) -> Self:
        has_sheet = self.sheet_key in keys
        return self if has_sheet == self.has_sheet else replace(self, has_sheet=has_sheet)

    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        LetterCorrespondence.write_pages(self.with_enclosures(keys), target, addressees, keys, progress)

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the letter and the sheets that ``keys`` selects. In Bcc the sheet is blank."""
        letter = super().build_enclosures(addressee, keys)
        if self.sheet_key not in keys:
            return letter

        holder_ids = addressee.joint_ids or (addressee.party_id,)
        year = self.renewals[holder_ids[0]].year
        if addressee.is_in_bcc:
            return (*letter, self._get_blank_sheet(year, self.readers[addressee.party_id].is_organisation))

        sheets = []
        for holder_id in holder_ids:
            for party_id in self.renewals[holder_id].party_ids:
                member = self._find_member(party_id, holder_id, addressee)
                if member is None:
                    sheets.append(self._get_blank_sheet(year, is_organisation=False))
                else:
                    sheets.append(self._build_sheet(self.renewals[holder_id].year, member))
        return (*letter, *sheets)

    def _find_member(self, party_id: int, holder_id: int, addressee: Addressee) -> SheetMember | None:
        """Return what the addressee may read of a member on the holder's due; None if she lives elsewhere."""
        member = self.sheet_members.get(party_id)
        if member is None or member.family is None or addressee.family is None:
            return member
        if party_id != holder_id and not self._lives_with(member, holder_id):
            return None

        guardian = member.reader
        if guardian is None:
            return member
        # A guardian without an e-mail address is written to at the child's, which may be the other parent's.
        if addressee.channel is Channel.EMAIL:
            is_guardians_mail = addressee.email.casefold() == guardian.email.casefold()
        else:
            is_guardians_mail = guardian.party_id in {adult.party_id for adult in addressee.family.adults}
        return member if is_guardians_mail else replace(member, reader=SheetContact(name=guardian.name))

    def _lives_with(self, member: SheetMember, holder_id: int) -> bool:
        """Return whether a member surely has the holder's home. Without a street, two guardians may live apart."""
        family = member.family
        holder = self.readers[holder_id].family
        if family is None or holder is None or family.home_key != holder.home_key:
            return False
        return bool(family.home_key.place.street) or not family.children or family.adults == holder.adults

    def _build_sheet(self, year: int, member: SheetMember) -> MailAttachment:
        offer = self.offers[year]
        name = join_texts(format_sheet_title(offer), member.own.name, separator=" - ")
        return MailAttachment(name=f"{safe_file_name(name)}.pdf", content=build_sheet_pdf(offer, member))

    def _get_blank_sheet(self, year: int, is_organisation: bool) -> MailAttachment:
        """Return a blank sheet. It is rendered once, since the e-mails of a batch in Bcc must have the same bytes."""
        key = year, is_organisation
        if key not in self._blank_sheets:
            self._blank_sheets[key] = self._build_sheet(year, BLANK_ORGANISATION if is_organisation else BLANK_PERSON)
        return self._blank_sheets[key]

    @cached_property
    def _blank_sheets(self) -> dict[tuple[int, bool], MailAttachment]:
        return {}
