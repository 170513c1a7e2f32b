"""Hold what a list changes to persons and families, ready to be saved. Persons are given by reference."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from secretariat.core.structs import Struct
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.member_update import MemberImportUpdate
from secretariat.features.members.commands import NewConsent, NewContact
from secretariat.features.members.rules.extra_fields import ExtraField


class GuardianLine(Struct, frozen=True, kw_only=True):
    """A child's new guardian. ``email`` and ``mobile`` fill what the guardian's record lacks."""

    child_ref: int
    guardian_ref: int
    email: str = ""
    mobile: str = ""


class FamilyLines(Struct, frozen=True, kw_only=True):
    """The changes to families.

    Attributes:
        new_guardians: The guardians to create, who are no members.
        joining_ids: By new member, the record that she has as a guardian.
        leaving_ids: The children who leave their household.
        households: The persons of each household that is created or changed.
        guardian_details: By party id, the new e-mail address and phones of known guardians, by field key.
    """

    new_guardians: Mapping[int, NewContact]
    joining_ids: Mapping[int, int]
    leaving_ids: Collection[int]
    households: Sequence[frozenset[int]]
    guardians: Sequence[GuardianLine]
    guardian_details: Mapping[int, Mapping[str, str]]


class PersonLines(Struct, frozen=True, kw_only=True):
    """The changes to members. A refusal is one of the ``consents`` that has a date of withdrawal."""

    new_fields: Sequence[ExtraField]
    new_members: Mapping[int, MemberImportDraft]
    updates: Sequence[MemberImportUpdate]
    consents: Sequence[tuple[int, NewConsent]]
    families: FamilyLines | None
