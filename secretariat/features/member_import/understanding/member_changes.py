"""Work out what a matched list changes on the records of its members."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.association.rules.statutory_dates import compute_membership_period
from secretariat.features.member_import.club_columns import DUE_ROLES, PAID_ROLES, ColumnRole
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import Difference
from secretariat.features.member_import.understanding.column_summary import has_contact_detail_columns
from secretariat.features.member_import.understanding.family_links import FamilyLinks, drop_relative_details
from secretariat.features.member_import.understanding.image_answers import IMAGE_KEY, StoredImageConsents
from secretariat.features.member_import.understanding.known_member_warnings import format_former_member_warning
from secretariat.features.member_import.understanding.line_matching import MatchedMemberList
from secretariat.features.member_import.understanding.member_comparison import (
    compare_with_member,
    describe_new_member,
    warn_about_ignored_history,
)
from secretariat.features.member_import.understanding.member_update import MemberImportUpdate
from secretariat.features.member_import.understanding.new_custom_fields import guess_custom_fields
from secretariat.features.member_import.understanding.newsletter_answers import NEWSLETTER_KEY, StoredNewsletterConsents
from secretariat.features.member_import.understanding.plain_lines import PersonLines
from secretariat.features.member_import.understanding.repeated_lines import merge_repeated_draft
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rows import ExistingMember
from secretariat.features.members.rules.extra_fields import ExtraField
from secretariat.features.members.rules.members import ENDED, State
from secretariat.features.members.rules.sizes import SizeMeasure


class ListSeason(Struct, frozen=True, kw_only=True):
    """The season that a list is for. ``headcount_on`` dates a known member's new headcount that has no date."""

    starts_on: date
    headcount_on: date
    later_enrolled_ids: frozenset[int] = frozenset()
    newcomers_join_on: date | None = None


class MemberChanges:
    """Compare the lines of known members with their ``records``, given by party id like ``imported_hashes``.

    Attributes:
        updates: By draft, for the members with a difference or a warning.
        changed_values: By draft, the new values of the members that differ.
        former_ids: The party ids of those who have left, although the list does not say so.
        earlier_joining: By party id, the date of an order that predates the one by which a member joined.
    """

    def __init__(
        self,
        matched: MatchedMemberList,
        records: Mapping[int, ExistingMember],
        imported_hashes: Mapping[int, str],
        season: ListSeason,
    ) -> None:
        self.matched = matched
        self.records = records
        self.imported_hashes = imported_hashes
        self._season = season
        self._lines = matched.lines
        self._drafts = matched.lines.drafts
        self._command = matched.parsed.command
        self._known = matched.parsed.known
        self._today = matched.parsed.today
        self._reaches_contacts = has_contact_detail_columns(self._lines.mapping.keys)

        source = self._command.source
        outdated_ids = self._lines.outdated_ids
        self._newsletter = StoredNewsletterConsents(self._known.consents, outdated_ids)
        self._images = StoredImageConsents(self._known.consents, outdated_ids, was_imported=source.was_imported)

        self.updates: dict[int, MemberImportUpdate] = {}
        self.changed_values: dict[int, dict[str, Any]] = {}
        self.former_ids: set[int] = set()
        self.earlier_joining: Mapping[int, date] = {}
        self.new_fields: tuple[ExtraField, ...] = ()
        self._links: FamilyLinks | None = None
        self._outdated_guardian_ids: set[int] = set()

        # Today's date would make the headcount of an outdated line the current one.
        for index, party_id in self._lines.party_ids.items():
            values = self._drafts[index].values
            for measure in SizeMeasure:
                if party_id in outdated_ids and measure in values:
                    values[measure.date_key] = values.get(measure.date_key) or season.starts_on
        self._admit_waiting_newcomers()
        self._date_newcomers()

    def _date_newcomers(self) -> None:
        """Start with the list's season the undated new members, unless the list is the first, of long-standing ones."""
        if self._season.newcomers_join_on is None or not self._known.identities:
            return
        for index in self.matched.new_indexes:
            values = self._drafts[index].values
            if values.get("state", State.ACTIVE) is State.ACTIVE and not values.get("joined_on"):
                values["joined_on"] = self._season.newcomers_join_on

    def _admit_waiting_newcomers(self) -> None:
        """Make members of those who only waited for a place, if the list gives dues or classes and not their state."""
        has_dues = not {ColumnRole.ACTIVITIES, *DUE_ROLES, *PAID_ROLES}.isdisjoint(self._lines.mapping.roles.values())
        if has_dues or self.matched.parsed.orders.is_order_list:
            for index, party_id in self._lines.party_ids.items():
                if self.records[party_id].values["state"] is State.WAITING:
                    self._drafts[index].values.setdefault("state", State.ACTIVE)

    def compare_fields(self, index: int) -> MemberImportUpdate:
        """Return the changes that a line makes to the fields and contacts of its known member."""
        draft = self._drafts[index]
        matches = self.matched.matches
        member = self.records[self._lines.party_ids[index]]
        prefers_file = self.matched.prefers_file(index)
        is_doubtful = index in matches.doubts
        may_overwrite = prefers_file or is_doubtful or draft.line in self.matched.parsed.whole_names

        change = MemberImportUpdate(
            member,
            only_fills=self.matched.only_fills and not may_overwrite,
            manual_edits=self.matched.manual_edits,
            imported_hashes=self.imported_hashes.get(member.party_id, ""),
            prefers_file=prefers_file,
            former=self._known.former,
            is_outdated=member.party_id in self._lines.outdated_ids,
            lists_enrolments=self._lines.mapping.kind is ListKind.ENROLMENTS,
        )
        compare_with_member(
            draft,
            change,
            self._today,
            with_roles="contact.1.roles" in self._lines.mapping.keys,
            keeps_name=is_doubtful or index in matches.matched_by_user,
            reaches_contacts=self._reaches_contacts,
            recounted_on=self._season.headcount_on,
        )
        if joined_on := self.earlier_joining.get(member.party_id):
            change.set_value("joined_on", member.values.get("joined_on"), joined_on)
        return change

    def changes_address(self, index: int) -> bool:
        """Return whether a line replaces the street of its known member, which a manual edit may prevent."""
        change = self.compare_fields(index)
        return bool(change.member.values.get("street")) and "street" in change.values

    def complete_drafts(self, links: FamilyLinks | None) -> None:
        """Merge the repeated lines, hand their details to the guardians, and plan the new custom fields."""
        for index, first in self._lines.repeats.items():
            merge_repeated_draft(self._drafts[first], self._drafts[index])
        self._links = links
        if links:
            links.plan_guardian_details(self._lines.outdated_ids)
            # A guardian's record is as recent as the latest enrolment in her family, even of a child not on this list.
            self._outdated_guardian_ids = links.add_guardian_ids(self._season.later_enrolled_ids)
        if KEPT_AS_EXTRA in self._lines.mapping.keys:
            self.new_fields = self._plan_custom_fields()

    def _plan_custom_fields(self) -> tuple[ExtraField, ...]:
        """Return the custom fields to create, and convert the imported values to their types."""
        extras = [self._drafts[index].values.get(KEPT_AS_EXTRA, {}) for index in sorted(self._lines.refs)]
        names = dict.fromkeys(name for extra in extras for name in extra)
        typed = []
        if self._command.source.member_kind is MemberKind.PERSONS:
            starts_on = self._season.starts_on
            season = compute_membership_period(MembershipYearKind.FIXED, starts_on.month, starts_on)
            typed = guess_custom_fields(extras, self._known.custom_fields, season, self._today)
        for extra in extras if typed else ():
            extra |= {field.name: field.parse(extra[field.name], self._today) for field in typed if field.name in extra}

        mapping = self._lines.mapping
        titles = (mapping.get_extra_field_name(self._lines.table, position) for position in range(len(mapping.keys)))
        existing = {field.name for field in self._known.custom_fields}
        fields = {name: ExtraField(name=name) for name in (*titles, *names) if name in names and name not in existing}
        return tuple((fields | {field.name: field for field in typed}).values())

    def plan_update(self, index: int, other_differences: Iterable[Difference], money_warnings: Iterable[str]) -> None:
        """Plan the changes to a known member, once the drafts are complete, and show them with those to her dues."""
        draft = self._drafts[index]
        party_id = self._lines.party_ids[index]
        if contact := self._known.family_contacts.get(party_id):
            drop_relative_details(draft, contact)

        change = self.compare_fields(index)
        if self._links:
            self._links.guardian_updates.compare(change, self._outdated_guardian_ids)
            change.differences += self._links.describe(party_id)
        change.differences += other_differences

        change.differences += self._describe_consents(party_id, draft.values)
        change.warnings += self._newsletter.list_warnings(party_id, draft.values.get(NEWSLETTER_KEY))
        change.warnings += self._images.list_warnings(party_id, draft.values.get(IMAGE_KEY))
        warn_about_ignored_history(change, draft.values, self._known.consents.get(party_id, ()))

        # A warning about money is repeated at each import.
        repeated = set(money_warnings)
        change.warnings[:0] = [text for text in draft.warnings if text in repeated or not change.was_imported(text)]
        self._flag_former_member(index, change)

        if change.differences or change.warnings:
            self.updates[index] = change
        if change.differences:
            self.changed_values[index] = change.values

    def _flag_former_member(self, index: int, change: MemberImportUpdate) -> None:
        """Warn if a line is that of somebody who has left, unless the list may date from before the departure."""
        state = change.member.values["state"]
        if state not in ENDED or self._drafts[index].values.get("state") in ENDED or self.matched.parsed.is_opt_out:
            return

        left_on = change.member.values.get("state_since") or self._today
        starts_on = self._season.starts_on
        is_named_and_not_over = self._command.answers.year is not None and self._today < add_months(starts_on, 12)
        if left_on <= starts_on or is_named_and_not_over:
            self.former_ids.add(change.member.party_id)
            change.warnings.append(format_former_member_warning(state, left_on))

    def _describe_consents(self, party_id: int | None, values: Mapping[str, Any]) -> list[Difference]:
        newsletter = self._newsletter.describe(party_id, values.get(NEWSLETTER_KEY))
        return newsletter + self._images.describe(party_id, values.get(IMAGE_KEY))

    def describe_new(self, index: int) -> list[Difference]:
        """List the values, the consents and the family of a new member."""
        draft = self._drafts[index]
        differences = describe_new_member(draft, self._today) + self._describe_consents(None, draft.values)
        if self._links and index in self._lines.refs:
            differences += self._links.describe(self._lines.refs[index])
        return differences

    @property
    def written_values(self) -> dict[int, dict[str, Any]]:
        """Return by draft the values of the new members and the new values of the known ones."""
        return {index: self._drafts[index].values for index in self.matched.new_indexes} | self.changed_values

    def iter_notes(self) -> Iterator[str]:
        """Yield a sentence on the refusals that the import notes, and one on the deaths."""
        refusing = []
        for index, ref in self._lines.refs.items():
            answer = self._drafts[index].values.get(NEWSLETTER_KEY)
            if answer and answer.refuses and self._newsletter.list_changed_parties(ref, answer):
                refusing.append(index)
        if refusing:
            yield _("These members will not get the newsletter: {names}.", names=self._lines.format_names(refusing))

        deceased = [index for index, values in self.written_values.items() if values.get("state") is State.DECEASED]
        if deceased:
            yield _("These memberships end with a death: {names}.", names=self._lines.format_names(deceased))

    def build_lines(self) -> PersonLines:
        """Return all that is to be saved about persons and families."""
        file_name = self._command.source.file_name
        consents: list[tuple[int, NewConsent]] = []
        for index, ref in self._lines.refs.items():
            values = self._drafts[index].values
            if answer := values.get(NEWSLETTER_KEY):
                consents += self._newsletter.list_new_consents(ref, answer, file_name, self._today)
            if answer := values.get(IMAGE_KEY):
                consents += self._images.list_new_consents(ref, answer, file_name, self._today)

        return PersonLines(
            new_fields=self.new_fields,
            new_members={self._lines.refs[index]: self._drafts[index] for index in self.matched.new_indexes},
            updates=[self.updates[index] for index in self.changed_values],
            consents=consents,
            families=self._links.build_lines() if self._links else None,
        )
