"""Decide whom each draft of a list stands for: a known member, a new one, an earlier line or nobody."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import timedelta

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.member_refs import build_unsaved_ref
from secretariat.features.member_import.rows import MemberImportAction
from secretariat.features.member_import.understanding.duplicate_detection import match_drafts
from secretariat.features.member_import.understanding.earlier_choices import SKIPPED_LINE, hash_draft
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.imported_numbers import (
    drop_foreign_numbers,
    drop_line_numbers,
    redirect_merged_numbers,
)
from secretariat.features.member_import.understanding.known_member_warnings import (
    flag_deleted_members,
    format_absent_members_note,
    warn_about_existing_contacts,
)
from secretariat.features.member_import.understanding.known_records import ManualEditsByParty
from secretariat.features.member_import.understanding.list_parsing import ParsedMemberList
from secretariat.features.member_import.understanding.matches import MemberImportMatches, SuspectedDuplicate
from secretariat.features.member_import.understanding.opt_out_list import match_opt_out_lines
from secretariat.features.member_import.understanding.value_comparison import strip_leading_zeros
from secretariat.features.members.rules.members import ENDED


class MatchedMemberList:
    """The drafts of a list, matched on construction with each other and with the members, then as the user chose.

    ``later_enrolled_ids`` are the members who are enrolled for a season after the list's.

    Attributes:
        lines: The drafts with the members that they stand for.
        new_indexes: The indexes of the drafts that create a member.
        only_fills: Whether the list may only fill empty fields, being imported again or another association's.
        notes: The sentences on the whole file.
    """

    def __init__(
        self,
        parsed: ParsedMemberList,
        manual_edits: ManualEditsByParty,
        later_enrolled_ids: Collection[int],
        progress: Progress,
    ) -> None:
        self.parsed = parsed
        self.manual_edits = manual_edits
        self._command = parsed.command
        self._known = parsed.known
        self._drafts = parsed.drafts

        existing = self._known.identities
        notes = [drop_line_numbers(self._drafts, existing)]
        redirect_merged_numbers(self._known.merged_numbers, self._drafts)
        self.matches = self._match(progress)

        foreign_note = drop_foreign_numbers(self._drafts, self.matches, {row.id: row.number for row in existing})
        notes.append(foreign_note)
        self.only_fills = self._command.source.was_imported or bool(foreign_note)
        if parsed.is_opt_out:
            notes.append(_("This file lists people who unsubscribed. Only their refusal is imported."))
        else:
            notes.append(format_absent_members_note(existing, self.matches))

        self.new_indexes = self._list_new_indexes()
        self.lines = self._assign_refs(later_enrolled_ids)
        self._drop_taken_numbers()
        notes.append(self._date_departures())
        self.notes = list(filter(None, notes))

    def _match(self, progress: Progress) -> MemberImportMatches:
        whole_names = self.parsed.whole_names
        source = self._command.source
        if self.parsed.is_opt_out:
            matches = match_opt_out_lines(source.table, self._drafts, self._known, self.parsed.wanted_keys)
        else:
            # The first person of a couple takes over the record that the couple had.
            heirs = [draft for draft in self._drafts if draft.line in whole_names and not draft.is_second]
            for draft in heirs:
                draft.match_key = whole_names[draft.line]
            matches = match_drafts(
                self._drafts, self._known.identities, self.manual_edits, self._known.previous_matches, progress
            )
            for draft in heirs:
                draft.set_name(draft.name)  # restores the draft's own match key
            self._clear_doubts(matches, lambda draft, doubt: doubt.candidate.line == draft.line)

        flag_deleted_members(self._known, self._drafts, matches, was_imported=source.was_imported)
        self._clear_doubts(matches, lambda draft, _doubt: draft.is_second and draft.line in whole_names)
        warn_about_existing_contacts(self._known.contacts, self._drafts, matches)
        if self._command.mapping.kind is ListKind.PAYMENTS:
            # A name that comes again is a further payment, and no possible duplicate.
            for index in matches.repeated:
                matches.doubts.pop(index, None)
                matches.folded.add(index)
        return matches

    def _clear_doubts(
        self, matches: MemberImportMatches, is_unfounded: Callable[[MemberImportDraft, SuspectedDuplicate], bool]
    ) -> None:
        """Drop the doubts that only come from the likeness of the two people of a line."""
        for index, doubt in list(matches.doubts.items()):
            if index not in matches.repeated and is_unfounded(self._drafts[index], doubt):
                del matches.doubts[index]

    def get_choice(self, index: int) -> MemberImportAction | None:
        """Return what the user chose for a draft, if anything."""
        return self._command.choices.get(self._drafts[index].key) if self._command.choices else None

    def prefers_file(self, index: int) -> bool:
        """Return whether the file's values win, which is what « merge » means on a line that matches for certain."""
        return index in self.matches.party_ids and self.get_choice(index) is MemberImportAction.MERGE

    def resolve_action(self, index: int) -> MemberImportAction:
        """Return what is done with a draft. One that is no possible duplicate is skipped or taken as it is."""
        chosen = self.get_choice(index)
        doubt = self.matches.doubts.get(index)
        if doubt is None:
            return chosen if chosen is MemberImportAction.SKIP else MemberImportAction.CREATE

        if chosen is None:
            is_taken = self._command.takes_doubtful and self._may_be_new(index)
            return MemberImportAction.CREATE if is_taken else MemberImportAction.SKIP
        if chosen is MemberImportAction.MERGE and doubt.candidate.party_id is None:
            return MemberImportAction.SKIP
        return chosen

    def _may_be_new(self, index: int) -> bool:
        """Return whether a possible duplicate may be created in bulk: it was neither imported nor declined before."""
        if self._command.source.was_imported:
            return self._drafts[index].key in self._known.undecided_keys
        return not self.matches.doubts[index].is_repeat

    def _list_new_indexes(self) -> list[int]:
        matched = self.matches.party_ids.keys() | self.matches.folded
        unmatched = [index for index, draft in enumerate(self._drafts) if not draft.reasons and index not in matched]
        if not (self._command.choices or self.matches.doubts):
            return unmatched
        return [index for index in unmatched if self.resolve_action(index) is MemberImportAction.CREATE]

    def _assign_refs(self, later_enrolled_ids: Collection[int]) -> ImportedLines:
        """Sort the drafts into known members, new members and repeats, and give each member a reference."""
        party_ids = {}
        for index in sorted(self.matches.party_ids.keys() | self.matches.doubts.keys()):
            action = self.resolve_action(index)
            if doubt := self.matches.doubts.get(index):
                if action is MemberImportAction.MERGE and doubt.candidate.party_id is not None:
                    party_ids[index] = doubt.candidate.party_id
            elif action is not MemberImportAction.SKIP:
                party_ids[index] = self.matches.party_ids[index]

        # The record of a couple that is being split has to take the first person's name.
        split_ids = {id_ for index, id_ in party_ids.items() if self._drafts[index].line in self.parsed.whole_names}
        new_indexes = set(self.new_indexes)
        return ImportedLines(
            table=self._command.source.table,
            mapping=self._command.mapping,
            drafts=self._drafts,
            party_ids=party_ids,
            refs=party_ids | {index: build_unsaved_ref(index) for index in self.new_indexes},
            repeats={index: first for index, first in self.matches.repeated.items() if index not in new_indexes},
            outdated_ids=frozenset(party_ids.values()).intersection(later_enrolled_ids) - split_ids,
        )

    def _drop_taken_numbers(self) -> None:
        """Drop numbers held by another member or an earlier line; the member keeps its own or gets a new one."""
        holders = {strip_leading_zeros(row.number): row.id for row in self._known.identities if row.number}
        for index, draft in enumerate(self._drafts):
            number = draft.values.get("number")
            ref = self.lines.refs.get(self.lines.get_first_index(index)) if number else None
            if not number or ref is None or holders.setdefault(strip_leading_zeros(number), ref) == ref:
                continue

            del draft.values["number"]
            if index in self.lines.party_ids:
                text = _("The number {number} is already in use. The member keeps the current number.", number=number)
            else:
                text = _("The number {number} is already in use. The member will get another number.", number=number)
            draft.add_warning(text)

    def _date_departures(self) -> str:
        """End before the running season the new former members whose line has no date, and return a note if any.

        A history of states needs a date, and today's would count them among the season's members and departures.
        """
        last_day = self._known.season_starts_on - timedelta(days=1)
        note = ""
        for index in self.new_indexes:
            values = self._drafts[index].values
            is_undated = values.get("state") in ENDED and not (values.get("left_on") or values.get("state_since"))
            if is_undated and (values.get("joined_on") or last_day) <= last_day:
                values["state_since"] = last_day
                note = _(
                    "Former members with no leaving date get {date}, the end of the last season.",
                    date=format_short_date(last_day),
                )
        return note

    def list_undecided_lines(self) -> list[int]:
        """Return the keys of the possible duplicates that are left out only because nobody decided on them."""
        if self._command.takes_doubtful:
            return []
        undecided = (index for index in self.matches.doubts if self.get_choice(index) is None)
        return [self._drafts[index].key for index in undecided if self._may_be_new(index)]

    def list_choices(self) -> dict[str, int]:
        """Return the party id that the user chose for each possible duplicate, by line hash, or ``SKIPPED_LINE``."""
        decisions = {}
        if self._command.choices:
            indexes = range(len(self._drafts))
            decisions = {index: SKIPPED_LINE for index in indexes if self.get_choice(index) is MemberImportAction.SKIP}
        decisions |= {index: id_ for index, id_ in self.lines.party_ids.items() if index in self.matches.doubts}
        return {
            hash_draft(self._drafts[index]): party_id
            for index, party_id in decisions.items()
            if index not in self.matches.party_ids
        }
