"""Update the e-mail address and phone of known guardians from the lines of their children."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import KnownPerson
from secretariat.features.member_import.understanding.member_update import MemberImportUpdate
from secretariat.features.member_import.understanding.phone_cells import MOBILE_PREFIXES
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rows import ExistingMember


class _Listing(Struct, frozen=True):
    """Hold what one child's line gives for a guardian, by field key."""

    guardian: KnownPerson
    values: dict[str, str]


class GuardianUpdates:
    """Collect and compare the details that a list gives for the guardians who have a record.

    ``drafts`` holds the imported persons by reference.
    """

    def __init__(self, drafts: Mapping[int, MemberImportDraft]) -> None:
        self._drafts = drafts
        self._listings: dict[int, _Listing] = {}  # by child
        self._listed_values: defaultdict[tuple[int, str], set[str]] = defaultdict(set)  # by guardian id and field key
        self.new_values: defaultdict[int, dict[str, str]] = defaultdict(dict)  # by guardian id

    def add(self, child_ref: int, guardian: KnownPerson, listed: NewContact, *, may_replace: bool) -> None:
        """Take the details on a child's line. Without ``may_replace``, they can only fill empty fields."""
        values = {}
        if listed.email:
            values["email"] = listed.email
        if listed.mobile:
            values[_choose_phone_key(guardian, listed.mobile)] = listed.mobile

        self._listings[child_ref] = _Listing(guardian, values)
        for key, value in values.items():
            if may_replace or not getattr(guardian, key):
                self._listed_values[guardian.ref, key].add(value.lower())

    def warn_about_unused_values(self) -> None:
        """Warn on each line that gives a detail which its guardian will not have. Call it once all lines are added."""
        for ref, listing in self._listings.items():
            guardian = listing.guardian
            for key, value in listing.values.items():
                kept = self._get_own_value(guardian, key) or getattr(guardian, key)
                if value.lower() == kept.lower() or self._is_agreed(guardian, key, value):
                    continue

                warning = _(
                    "{field}: “{value}” is not imported. Check the member’s record.",
                    field=_format_label(guardian, BY_KEY[key].label),
                    value=format_field_value(key, value),
                )
                self._drafts[ref].add_warning(warning)

    def _get_own_value(self, guardian: KnownPerson, key: str) -> str:
        """Return what the guardian's own line gives, if she is a member on the list."""
        draft = self._drafts.get(guardian.ref)
        return str(draft.values.get(key) or "") if draft else ""

    def _is_agreed(self, guardian: KnownPerson, key: str, value: str) -> bool:
        """Return whether all the children's lines give ``value``, and the guardian's own line gives none."""
        return not self._get_own_value(guardian, key) and self._listed_values[guardian.ref, key] == {value.lower()}

    def compare(self, child_change: MemberImportUpdate, outdated_ids: Collection[int]) -> None:
        """Plan the changes to a known child's guardian, and show them among the child's.

        The guardians of ``outdated_ids`` have records that are more recent than the list.
        """
        listing = self._listings.get(child_change.member.party_id)
        if listing is None:
            return

        # The guardian's record has the same protections as the child's.
        guardian = listing.guardian
        record = ExistingMember(party_id=guardian.ref, version=0, membership_version=0, values={})
        change = replace(child_change, member=record, values={}, differences=[], warnings=[])
        change.is_outdated = guardian.ref in outdated_ids
        for key, value in listing.values.items():
            before = getattr(guardian, key)
            if value.lower() != before.lower() and self._is_agreed(guardian, key, value):
                change.set_value(key, before, value)

        self.new_values[guardian.ref] |= change.values
        child_change.is_held |= change.is_held
        child_change.replaces_contact_details |= change.replaces_contact_details
        child_change.warnings += [_format_label(guardian, warning) for warning in change.warnings]
        for difference in change.differences:
            child_change.differences.append(replace(difference, label=_format_label(guardian, difference.label)))


def _choose_phone_key(guardian: KnownPerson, number: str) -> str:
    """Return the field that a listed number is for. A landline does not replace a mobile number."""
    if number == guardian.phone:
        return "phone"
    if guardian.mobile.startswith(MOBILE_PREFIXES) and not number.startswith(MOBILE_PREFIXES):
        return "phone"
    return "mobile"


def _format_label(guardian: KnownPerson, text: str) -> str:
    return f"{guardian.name} – {text}"
