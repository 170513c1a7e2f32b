"""Run one member import: parse the lines, match them, compute the changes and write them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from datetime import date, timedelta
from functools import cache, partial
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_first_few_names, format_list, format_money, format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.apply_import import apply_member_change, insert_imported_members
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_mapping import describe_mapping, list_skipped_columns
from secretariat.features.member_import.column_questions import list_activity_candidates, list_column_questions
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.dues_options import ListedOptions
from secretariat.features.member_import.hookspecs import (
    LISTED_PAYMENTS,
    LinePaymentsPreview,
    ListedDuesSource,
    ListedMember,
    ListedPayments,
    ListedSignatures,
    NewPrices,
    UnchangedChoices,
)
from secretariat.features.member_import.import_groups import ImportGroupIds, find_new_categories
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.imported_value_hashes import hash_draft_values
from secretariat.features.member_import.line_prices import LinePriceReader
from secretariat.features.member_import.manual_edits import load_manual_edits
from secretariat.features.member_import.member_refs import build_unsaved_ref
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.other_amounts import iter_other_amounts
from secretariat.features.member_import.rows import (
    Difference,
    ImportDuplicateCandidate,
    ImportLine,
    ImportProposal,
    ImportReport,
    LazyLines,
    LineStatus,
    ListedDebt,
    ListedPaymentsSummary,
    ListedSeasonSummary,
    MemberImportAction,
    get_default_payment_date,
)
from secretariat.features.member_import.total_rows import compute_stated_due, read_column_totals
from secretariat.features.member_import.understanding.column_summary import has_contact_detail_columns
from secretariat.features.member_import.understanding.deciding_columns import DecidingColumns
from secretariat.features.member_import.understanding.duplicate_detection import match_drafts
from secretariat.features.member_import.understanding.earlier_choices import (
    SKIPPED_LINE,
    hash_draft,
    load_previous_matches,
    load_undecided_lines,
)
from secretariat.features.member_import.understanding.exact_matching import (
    MemberIdentity,
    load_member_identities,
    redirect_merged_numbers,
)
from secretariat.features.member_import.understanding.family_columns import FamilyColumnReader
from secretariat.features.member_import.understanding.family_links import FamilyLinks, drop_relative_details
from secretariat.features.member_import.understanding.image_answers import IMAGE_KEY, StoredImageConsents
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.imported_numbers import drop_foreign_numbers, drop_line_numbers
from secretariat.features.member_import.understanding.known_member_warnings import (
    flag_deleted_members,
    format_absent_members_note,
    format_former_member_warning,
    warn_about_existing_contacts,
)
from secretariat.features.member_import.understanding.match_evidence import iter_match_evidence
from secretariat.features.member_import.understanding.matches import (
    MemberImportMatches,
    SuspectedDuplicate,
    format_postcode_and_city,
)
from secretariat.features.member_import.understanding.member_comparison import (
    compare_with_member,
    describe_new_member,
    warn_about_ignored_history,
)
from secretariat.features.member_import.understanding.member_update import MemberImportUpdate
from secretariat.features.member_import.understanding.new_custom_fields import guess_custom_fields
from secretariat.features.member_import.understanding.newsletter_answers import NEWSLETTER_KEY, StoredNewsletterConsents
from secretariat.features.member_import.understanding.opt_out_list import match_opt_out_lines
from secretariat.features.member_import.understanding.parent_groups import resolve_parent_groups
from secretariat.features.member_import.understanding.payer_details import PayerColumns
from secretariat.features.member_import.understanding.repeated_lines import merge_repeated_draft
from secretariat.features.member_import.understanding.row_parser import MemberRowParser
from secretariat.features.member_import.understanding.value_comparison import strip_leading_zeros
from secretariat.features.member_import.wrong_file_detection import build_no_name_error, format_side_list_warning
from secretariat.features.members.fields.consent_cells import format_consent_cells
from secretariat.features.members.fields.existing_member_values import ExistingMember, load_existing_members
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.fields.state_parsing import is_unpaid_section
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.mutations.company_groups import set_parents_by_name
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.family_directory import load_family_contacts
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.imported_hashes import load_imported_hashes
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.season_members import load_season_finder
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind, parse_extra_values
from secretariat.features.members.rules.field_definitions import (
    CONTACT_DETAIL,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import ENDED, PartyKind, State
from secretariat.formats.statements.bank_keywords import is_refunded
from secretariat.formats.table_types import get_column_title
from secretariat.importing.left_out import LeftOutAmount

_IDENTIFYING_KEYS = list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION)

_MAX_NAMED_MINORS = 3


class _DuesValues(NamedTuple):
    """Hold the rate on a member's record, and the values of her line that affect her due."""

    former_rate: str
    values: dict[str, Any]


class MemberImporter:
    """Parse and match a file's lines on construction, then report or write the changes.

    An ``index`` designates a draft, of which a couple's line has two. A ``position`` designates a column.
    """

    def __init__(self, unit: ReadUnit, today: date, command: ImportMembers, progress: Progress | None) -> None:
        self._today = today
        self._source = command.source
        self._mapping = command.mapping
        self._choices = command.choices
        self._answers = command.answers
        self._takes_doubtful = command.takes_doubtful
        self._may_set_amounts = command.may_set_amounts
        self._has_only_persons = command.source.member_kind is MemberKind.PERSONS
        self._progress = progress or Progress()

        # Filled while the list is read.
        self._split_proposals: list[ImportProposal] = []
        self._whole_names: dict[int, str] = {}  # by line, for a couple that is split after being imported as one member
        self._dues_previews: dict[int, LinePaymentsPreview] = {}  # by draft
        self._payment_cells: dict[int, dict[str, str]] = {}  # the cells that became payments, by their titles
        self._updates: dict[int, MemberImportUpdate] = {}  # by draft, for members with a difference or a warning
        self._former_ids: set[int] = set()  # of those who have left, although the list does not say so
        self._changed_values: dict[int, dict[str, Any]] = {}  # by draft, the new values of the members that differ

        # Filled by ``write``.
        self.notes: tuple[str, ...] = ()
        self.payment_count = 0
        self.debts: tuple[ListedDebt, ...] = ()
        self.imported_hashes: dict[str, str] = {}
        self._settled_keys: set[int] = set()
        self._namesake_ids: dict[str, int] = {}

        # Each step uses the attributes that the earlier ones have set.
        session = unit.session
        existing = self._load_existing(session)
        self._parse_lines(session, existing)
        unknown_groups = resolve_parent_groups(session, self._drafts) if "parent" in self._mapping.keys else set()
        self._match_lines(session, existing)
        self._assign_refs(session)
        self._date_outdated_headcounts()
        self._load_consents(session)
        self._signatures = self._read_signatures(session)
        self._read_prices(session, command)
        self._links = self._plan_links(session)
        self._compare_dues(unit)
        self._plan_changes(unit)
        self._announce_new_groups(unknown_groups)

    def _load_existing(self, session: Session) -> list[MemberIdentity]:
        """Load what the lines are compared with, and return the identities of the existing members."""
        source = self._source
        self._undecided = load_undecided_lines(session, source.digest) if source.was_imported else set()
        self._territory = _load_territory(session)
        self._former = load_former_identities(session)
        existing = load_member_identities(session, self._former, self._today)
        self._member_names = Counter(row.folded_name for row in existing)

        self.deciding = DecidingColumns(
            source.table, self._mapping.keys, self._answers.values, self._today, source.file_name
        )
        self._is_opt_out = bool(existing) and self.deciding.is_opt_out_list()
        return existing

    def _list_lines_to_create(self) -> set[int]:
        """Return the keys of the lines from which the user chose to create a member."""
        return {key for key, choice in self._choices.items() if choice is MemberImportAction.CREATE}

    def _parse_lines(self, session: Session, existing: Sequence[MemberIdentity]) -> None:
        """Turn the lines into drafts. Raises ``NoNameColumnError`` if none of them has a name."""
        source = self._source
        reader = MemberRowParser(
            source.table,
            self._mapping,
            today=self._today,
            territory=self._territory,
            members=self._list_lines_to_create(),
            names={row.folded_name for row in existing},
            member_kind=source.member_kind,
            splits=self._decide_split if source.member_kind.has_persons and not self._is_opt_out else None,
        )

        listed_on = date(self._answers.year, 12, 31) if self._answers.year else self._today
        self._fields = load_extra_fields(session, listed_on)
        self._orders = OrderColumns(source.table.headers)
        self._dues = self._open_payments(session)

        self._drafts = list(self._iter_drafts(reader, self._fields))
        self._file_warnings = reader.column_warnings
        if self._drafts and not self._is_opt_out and not any(draft.name for draft in self._drafts):
            raise build_no_name_error(source.table)

    def _match_lines(self, session: Session, existing: Sequence[MemberIdentity]) -> None:
        """Find the member or the possible duplicate of each draft, and drop the numbers that cannot be used."""
        source = self._source
        line_numbers_warning = drop_line_numbers(self._drafts, existing)
        redirect_merged_numbers(session, self._drafts)
        self._manual_edits = load_manual_edits(session)

        self._matches: MemberImportMatches
        if self._is_opt_out:
            self._matches = match_opt_out_lines(
                session, source.table, self._drafts, existing, self._former, self._list_lines_to_create()
            )
        else:
            self._matches = self._match_drafts(session, existing)

        candidate_ids = {doubt.candidate.party_id for doubt in self._matches.doubts.values()}
        self._candidates = {row.id: row for row in existing if row.id in candidate_ids}
        flag_deleted_members(session, self._drafts, self._matches, was_imported=source.was_imported)
        self._clear_doubts(lambda draft, _doubt: draft.is_second and draft.line in self._whole_names)
        warn_about_existing_contacts(session, self._drafts, self._matches)

        numbers = {row.id: row.number for row in existing}
        foreign_numbers_warning = drop_foreign_numbers(self._drafts, self._matches, numbers)
        warnings = [format_side_list_warning(source.table), line_numbers_warning, foreign_numbers_warning]
        if self._is_opt_out:
            warnings.append(_("This file lists people who unsubscribed. Only their refusal is imported."))
        else:
            warnings.append(format_absent_members_note(session, existing, self._matches))
        self._file_warnings += [warning for warning in warnings if warning]

        self._only_fills = source.was_imported or bool(foreign_numbers_warning)
        self._drop_taken_numbers({strip_leading_zeros(row.number): row.id for row in existing if row.number})

    def _assign_refs(self, session: Session) -> None:
        """Sort the drafts into known members, new members and repeats, and give each member a reference."""
        self._members: dict[int, int] = {}  # party ids by draft
        for index in sorted(self._matches.party_ids.keys() | self._matches.doubts.keys()):
            party_id = self._get_target_party_id(index, self._matches.doubts.get(index))
            if party_id is not None:
                self._members[index] = party_id
        self._party_ids = set(self._members.values())

        self._new_indexes = self._list_new_indexes()
        self._date_departures(session)

        self._repeats = {
            index: first
            for index, first in self._matches.repeated.items()
            if self._resolve_action(index, self._matches.doubts[index]) is not MemberImportAction.CREATE
        }
        self._refs = self._members | {index: build_unsaved_ref(index) for index in self._new_indexes}
        self._lines = ImportedLines(
            table=self._source.table,
            mapping=self._mapping,
            drafts=self._drafts,
            party_ids=self._members,
            refs=self._refs,
            repeats=self._repeats,
            outdated_ids=self._find_outdated_ids(),
        )

    def _find_outdated_ids(self) -> frozenset[int]:
        """Return the party ids of the known members whose records are more recent than the list."""
        if not self._dues:
            return frozenset()

        # The record of a couple that is being split has to take the first person's name.
        split_ids = {id_ for index, id_ in self._members.items() if self._drafts[index].line in self._whole_names}
        return frozenset(self._party_ids.intersection(self._dues.later_enrolled_ids) - split_ids)

    def _date_outdated_headcounts(self) -> None:
        """Date the headcounts of outdated lines in the list's season, since today's date would make them current."""
        for index, party_id in self._members.items():
            values = self._drafts[index].values
            if self._dues and party_id in self._lines.outdated_ids and "headcount" in values:
                values["headcount_on"] = values.get("headcount_on") or self._dues.season_starts_on

    def _load_consents(self, session: Session) -> None:
        outdated_ids = self._lines.outdated_ids
        self._consents = StoredNewsletterConsents(session, outdated_ids)
        self._image_consents = StoredImageConsents(session, outdated_ids, was_imported=self._source.was_imported)

    def _read_signatures(self, session: Session) -> ListedSignatures | None:
        if self._source.charters is None or not self._mapping.charter_columns or self._is_opt_out:
            return None
        return self._source.charters.read(session, self._lines)

    def _read_prices(self, session: Session, command: ImportMembers) -> None:
        """Read the rate, the activities and the discount of each member."""
        self._last_hashes = load_imported_hashes(session) if self._members else {}
        self._options = ListedOptions(session, self._last_hashes)
        self.prices = LinePriceReader(
            session,
            command,
            self._lines,
            matches=self._matches,
            dues=self._dues,
            orders=self._orders,
            options=self._options,
        )
        self._file_warnings += self.prices.warnings

    def _plan_changes(self, unit: ReadUnit) -> None:
        """Compute the changes to the known members, and the custom fields and categories to create."""
        for index, first in self._repeats.items():
            merge_repeated_draft(self._drafts[first], self._drafts[index])
        if self._links:
            self._links.plan_guardian_details(self._lines.outdated_ids)
        self._new_fields = self._plan_custom_fields()

        for index, change in self._iter_updates(unit, self._members):
            self._flag_former_member(index, change)
            if change.differences or change.warnings:
                self._updates[index] = change
            if change.differences:
                self._changed_values[index] = change.values

        self._values_to_write = [
            *(self._drafts[index].values for index in self._new_indexes),
            *self._changed_values.values(),
        ]
        self._categories = [] if self._has_only_persons else find_new_categories(unit.session, self._values_to_write)

    def _flag_former_member(self, index: int, change: MemberImportUpdate) -> None:
        """Warn if a line is that of somebody who has left, unless the list may date from before the departure."""
        state = change.member.values["state"]
        if state not in ENDED or self._drafts[index].values.get("state") in ENDED or not self._dues:
            return

        left_on = change.member.values.get("state_since") or self._today
        starts_on = self._dues.season_starts_on
        is_named_and_not_over = self._answers.year is not None and self._today < add_months(starts_on, 12)
        if left_on <= starts_on or is_named_and_not_over:
            self._former_ids.add(change.member.party_id)
            change.warnings.append(format_former_member_warning(state, left_on))

    @property
    def chosen_party_ids(self) -> dict[str, int]:
        """Return the party id that the user chose for each possible duplicate, by line hash, or ``SKIPPED_LINE``."""
        decisions: dict[int, int] = {}
        if self._choices:
            decisions = {index: SKIPPED_LINE for index in range(len(self._drafts)) if self._is_skipped(index)}
        decisions |= {index: party_id for index, party_id in self._members.items() if index in self._matches.doubts}

        return self._namesake_ids | {
            hash_draft(self._drafts[index]): party_id
            for index, party_id in decisions.items()
            if index not in self._matches.party_ids
        }

    def _iter_drafts(self, reader: MemberRowParser, fields: Sequence[ExtraField]) -> Iterator[MemberImportDraft]:
        """Yield the drafts, parsing columns named like a custom field as that field's type."""
        titles = {normalize(field.title) for field in fields} if KEPT_AS_EXTRA in self._mapping.keys else ()
        is_custom = cache(lambda title: normalize(title) in titles)
        payer_columns = PayerColumns(self._source.table.headers, self._mapping.keys)

        for draft in reader.iter_drafts(self._progress):
            draft.payer_keys = payer_columns.find_payer_keys(draft, self._source.table.rows[draft.row].cells)
            if titles and any(map(is_custom, draft.values.get(KEPT_AS_EXTRA, ()))):
                draft.values[KEPT_AS_EXTRA], warnings = parse_extra_values(
                    draft.values[KEPT_AS_EXTRA], fields, self._today
                )
                draft.warnings += tuple(warnings)
            if self._orders.is_order_list:
                self._set_aside_order_line(draft)
            if not draft.reasons or self._is_opt_out:
                self.deciding.apply(draft, draft.cells or self._source.table.rows[draft.row].cells)
            yield draft

    def _set_aside_order_line(self, draft: MemberImportDraft) -> None:
        """Keep a gift, a refund or an erased person from making a member. The money is read with the dues."""
        cells = self._source.table.rows[draft.row].cells
        if is_refunded(self._orders.get_cell(cells, "status")):
            draft.reasons = (_("This line was refunded. It adds no member."),)
            draft.handling = _("Refunded")
        elif self._orders.is_gift_line(cells):
            draft.reasons = (_("This line is a gift, not a membership."),)
            draft.handling = _("Gift")
        elif self._dues and self._dues.orders and self._dues.orders.is_erased(draft.name, cells):
            draft.reasons = (_("This line is about a person who was anonymised. It is not imported."),)
            draft.handling = _("Anonymised person, not imported")

    def _decide_split(self, draft: MemberImportDraft) -> bool:
        """Return whether to split a line that names two people, and propose it unless an earlier import did it."""
        assert draft.couple is not None
        keys = [name_key(name.first_name + name.last_name) for name in draft.couple.names]
        is_one_member = draft.match_key in self._member_names and draft.match_key not in keys
        if not is_one_member and all(self._member_names[key] >= keys.count(key) for key in keys):
            return True

        first, second = (f"{name.first_name or name.civility} {name.last_name}".strip() for name in draft.couple.names)
        key = f"split:{draft.line}"
        are_named = all(name.first_name for name in draft.couple.names)  # « M. et Mme DUVAL » may be one membership
        is_accepted = self._answers.accepts(key, by_default=are_named and draft.match_key not in self._member_names)
        text = _("Two people of one family: {first} and {second}", first=first, second=second)
        self._split_proposals.append(ImportProposal(key=key, line=draft.line, text=text, is_accepted=is_accepted))

        if is_accepted and draft.match_key in self._member_names:
            self._whole_names[draft.line] = draft.match_key
        return is_accepted

    def _match_drafts(self, session: Session, existing: Sequence[MemberIdentity]) -> MemberImportMatches:
        """Match the lines. The first person of a couple takes over the record that the couple had."""
        heirs = [draft for draft in self._drafts if draft.line in self._whole_names and not draft.is_second]
        for draft in heirs:
            draft.match_key = self._whole_names[draft.line]

        self._matches = match_drafts(
            self._drafts, existing, self._manual_edits, load_previous_matches(session), self._progress
        )
        for draft in heirs:
            draft.set_name(draft.name)  # restores the draft's own match key
        self._clear_doubts(lambda draft, doubt: doubt.candidate.line == draft.line)
        return self._matches

    def _clear_doubts(self, is_unfounded: Callable[[MemberImportDraft, SuspectedDuplicate], bool]) -> None:
        """Drop the doubts that only come from the likeness of the two people of a line."""
        for index, doubt in list(self._matches.doubts.items()):
            if index not in self._matches.repeated and is_unfounded(self._drafts[index], doubt):
                del self._matches.doubts[index]

    def _plan_links(self, session: Session) -> FamilyLinks | None:
        """Read the guardians' columns and propose households; None if the list has no persons."""
        indexes = {ref: index for index, ref in self._refs.items() if self._drafts[index].kind is PartyKind.PERSON}
        if not indexes or not self._source.member_kind.has_persons:
            return None

        drafts = {ref: self._drafts[index] for ref, index in indexes.items()}
        links = FamilyLinks(session, drafts, len(self._drafts), self.prices.default_rate, self._answers, self._today)
        reader = FamilyColumnReader(self._lines, self._source.member_kind, self._orders, self._options)
        split_lines = {proposal.line for proposal in self._split_proposals}
        reader.plan_links(links, indexes, split_lines, lambda ref: self._changes_address(session, indexes[ref]))
        return links

    def _changes_address(self, session: Session, index: int) -> bool:
        """Return whether a line replaces the street of its known member, which a manual edit may prevent."""
        party_id = self._members[index]
        member = load_existing_members(session, {party_id}, self._today)[party_id]
        change = self._compare_fields(index, member, with_roles=False, reaches_contacts=True)
        return bool(member.values.get("street")) and "street" in change.values

    def _describe_links(self, index: int) -> list[Difference]:
        """Return the changes to a member's household, guardian, activities, discount and signatures."""
        if index not in self._refs:
            return []
        links = self._links.describe(self._refs[index]) if self._links else []
        signatures = self._signatures.describe(self._refs[index]) if self._signatures else ()
        return [*links, *self._options.describe(self._refs[index]), *signatures]

    def _plan_custom_fields(self) -> dict[str, ExtraKind]:
        """Return the type of each custom field to create, by name, and convert the imported values to it."""
        drafts = [self._drafts[index] for index in sorted(self._refs)]
        if KEPT_AS_EXTRA not in self._mapping.keys:
            return {}

        extras = [draft.values.get(KEPT_AS_EXTRA, {}) for draft in drafts]
        names = dict.fromkeys(name for extra in extras for name in extra)
        typed = guess_custom_fields(extras, self._fields, self._today) if self._has_only_persons else []
        if typed:
            for extra in extras:
                extra |= {
                    field.name: field.parse(extra[field.name], self._today) for field in typed if field.name in extra
                }

        table = self._source.table
        positions = range(len(self._mapping.keys))
        in_column_order = (self._mapping.get_extra_field_name(table, position) for position in positions)
        existing = {field.name for field in self._fields}
        kinds = {name: ExtraKind.TEXT for name in (*in_column_order, *names) if name in names and name not in existing}
        return kinds | {field.name: field.kind for field in typed}

    def _announce_new_groups(self, unknown_groups: set[str]) -> None:
        """Name in the preview the groups of companies that the import will create."""
        if not unknown_groups:
            return
        names = sorted(unknown_groups.intersection(values.get("parent") for values in self._values_to_write))
        if names:
            note = ngettext(
                "{names} is recorded as a group of companies, without being a member.",
                "{names} are recorded as groups of companies, without being members.",
                len(names),
                names=format_list(names),
            )
            self._file_warnings.append(note)

    def _get_target_party_id(self, index: int, doubt: SuspectedDuplicate | None) -> int | None:
        """Return the id of the member that a line changes, matched automatically or by the user, or None."""
        if doubt is None:
            return None if self._is_skipped(index) else self._matches.party_ids.get(index)
        return doubt.candidate.party_id if self._resolve_action(index, doubt) is MemberImportAction.MERGE else None

    def _is_skipped(self, index: int) -> bool:
        """Return whether the user chose to skip a line."""
        return self._choices.get(self._drafts[index].key) is MemberImportAction.SKIP

    def _resolve_action(self, index: int, doubt: SuspectedDuplicate | None) -> MemberImportAction:
        if doubt is None:
            return MemberImportAction.SKIP if self._is_skipped(index) else MemberImportAction.CREATE
        chosen = self._choices.get(self._drafts[index].key)
        if chosen is None:
            is_taken = self._takes_doubtful and self._may_be_new(index, doubt)
            chosen = MemberImportAction.CREATE if is_taken else MemberImportAction.SKIP
        if chosen is MemberImportAction.MERGE and doubt.candidate.party_id is None:
            return MemberImportAction.SKIP
        return chosen

    def _may_be_new(self, index: int, doubt: SuspectedDuplicate) -> bool:
        """Return whether a possible duplicate may be created in bulk: it was neither imported nor declined before."""
        if self._source.was_imported:
            return self._drafts[index].key in self._undecided
        return not doubt.is_repeat

    def list_undecided_lines(self) -> list[int]:
        """Return the keys of the possible duplicates that are left out only because nobody decided on them."""
        if self._takes_doubtful:
            return []
        return [
            self._drafts[index].key
            for index, doubt in self._matches.doubts.items()
            if self._may_be_new(index, doubt) and self._drafts[index].key not in self._choices
        ]

    def _drop_taken_numbers(self, holders: Dictionary[str, int]) -> None:
        """Drop numbers held by another member or an earlier line; the member keeps its own or gets a new one.

        ``holders`` maps member numbers to party ids.
        """
        seen: set[str] = set()
        for index, draft in enumerate(self._drafts):
            number = draft.values.get("number", "")
            if not number or draft.reasons or index in self._matches.folded:
                continue

            doubt = self._matches.doubts.get(index)
            plain = strip_leading_zeros(number)
            party_id = self._get_target_party_id(index, doubt)
            if party_id is not None:
                if holders.get(plain, party_id) != party_id or (plain in seen and plain not in holders):
                    del draft.values["number"]
                    draft.add_warning(
                        _("The number {number} is already in use. The member keeps the current number.", number=number)
                    )
                seen.add(plain)
                continue

            is_created = self._resolve_action(index, doubt) is MemberImportAction.CREATE
            is_taken = plain in seen or (plain in holders and is_created)
            if doubt is None or not doubt.is_repeat:
                seen.add(plain)
            if is_taken:
                del draft.values["number"]
                draft.add_warning(
                    _("The number {number} is already in use. The member will get another number.", number=number)
                )

    def _open_payments(self, session: Session) -> ListedPayments | None:
        """Return the reader of the dues, which are in the columns that fill no field; None for a list of refusals."""
        table = self._source.table
        roles = self._mapping.roles
        if self._is_opt_out:
            return None

        taken = {*self._mapping.custom_columns, *(self._mapping.asked - roles.keys())}
        source = ListedDuesSource(
            table=table,
            keys=["" if position in taken else key for position, key in enumerate(self._mapping.keys)],
            today=self._today,
            answers=self._answers,
            roles=roles,
            records_payments=self._mapping.records_dues,
            may_set_amounts=self._may_set_amounts,
            was_imported=self._source.was_imported,
            order_columns=self._orders if self._orders.is_order_list else None,
        )
        return next((read(session, source) for read in LISTED_PAYMENTS.all()), None)

    def _load_known_values(self, unit: ReadUnit) -> dict[int, _DuesValues]:
        """Return by index the stored rate of each known member, and the values of her line that affect her due.

        A rate or a state is given only if it will change, which it does not over a manual edit.
        """
        if not self._members:
            return {}

        query = select_current_memberships(Membership.party_id, Category.name, Membership.state)
        rows = unit.session.execute(query.join(Category, Category.id == Membership.category_id))
        stored = {party_id: {"category": rate, "state": state} for party_id, rate, state in rows}

        known = {}
        differing = {}
        for index, party_id in self._members.items():
            values = self._drafts[index].values
            record = stored.get(party_id, {})
            headcount = {"headcount": values["headcount"]} if "headcount" in values else {}
            known[index] = _DuesValues(record.get("category", ""), headcount)
            if any(values.get(key, value) != value for key, value in record.items()):
                differing[index] = party_id

        for index, change in self._iter_updates(unit, differing):
            for key in ("category", "state"):
                if key in change.values:
                    known[index].values[key] = change.values[key]
        return known

    def _iter_listed_members(self, known: Dictionary[int, _DuesValues]) -> Iterator[ListedMember]:
        """Yield the line of each member and the lines that repeat it, in the order of the list."""
        firsts = {index: index for index in self._refs}
        firsts |= {index: first for index, first in self._repeats.items() if first in firsts}
        relatives = self._links.families.group_relatives() if self._links else None

        for index, first in sorted(firsts.items()):
            draft = self._drafts[index]
            ref = self._refs[first]
            former_rate, values = known.get(first, ("", self._drafts[first].values))
            yield ListedMember(
                position=index,
                line=draft.line,
                cells=self._lines.get_cells(index),
                ref=ref,
                values=values,
                rate_sharers=self._links.families.list_rate_sharers(ref) if self._links else frozenset((ref,)),
                couple=frozenset(self._lines.get_couple(index) or ()),
                own_columns=draft.couple.own_columns if draft.couple else frozenset(),
                name=draft.name,
                former_rate=former_rate,
                activities=self._options.activities.get(ref),
                discount=self._options.discounts.get(ref),
                has_discount=ref in self._options.discounted_refs,
                new_household=self._links.families.get_new_household(ref) if self._links else frozenset(),
                imported_hashes=self._last_hashes.get(ref, ""),
                may_have_paid=not is_unpaid_section(draft.section),
                relatives=relatives.get(ref) if relatives else frozenset(),
                activity_columns=self.prices.line_activities.get(index, ()),
                unchanged=self._get_unchanged_choices(first, former_rate),
            )

    def _iter_skipped_lines(self) -> Iterator[ListedMember]:
        """Yield the lines whose payments are not compared, such as refused ones. A couple's one amount counts once."""
        compared = self._refs.keys() | {index for index, first in self._repeats.items() if first in self._refs}
        counted_lines = {self._drafts[index].line for index in compared}
        for index, draft in enumerate(self._drafts):
            if index in compared or draft.is_title_or_total or is_unpaid_section(draft.section):
                continue

            has_own_amount = draft.couple and self._dues and not draft.couple.own_columns.isdisjoint(self._dues.columns)
            if draft.line not in counted_lines or has_own_amount:
                counted_lines.add(draft.line)
                ref = build_unsaved_ref(index)
                cells = self._lines.get_cells(index)
                yield ListedMember(index, draft.line, cells, ref, draft.values, frozenset((ref,)), name=draft.name)

    def _list_left_out(self) -> tuple[LeftOutAmount, ...]:
        """Return the money that the list says was paid, and that is neither recorded by it nor known."""
        if not self._dues or self._mapping.records_dues is False:
            return ()

        amounts = [*self._dues.list_left_out(self._iter_skipped_lines()), *self._source.sheet_left_out]
        if not self._dues.orders:
            amounts += iter_other_amounts(self._lines, self._dues.columns)
        return tuple(amounts)

    def _get_unchanged_choices(self, index: int, former_rate: str) -> UnchangedChoices:
        if self._orders.is_order_list:
            return UnchangedChoices()  # orders are compared with the enrolments, not with the records
        rate = former_rate if self._drafts[index].values.get("category") == former_rate else ""
        return self._options.get_unchanged(self._refs[index], rate)

    def _compare_dues(self, unit: ReadUnit) -> None:
        """Fill the dues results by draft index. Cells that become dues or payments leave the extra values."""
        table = self._source.table
        if not self._dues:
            return

        iter_lines = partial(self._iter_listed_members, self._load_known_values(unit))
        new_prices = NewPrices(self.prices.rates.list_new_rates(), self.prices.activities.list_new_rates())
        results = dict(self._dues.compare(iter_lines, new_prices))
        self._dues_previews = results

        for index, preview in results.items():
            draft = self._drafts[index]
            draft.warnings = tuple(dict.fromkeys((*draft.warnings, *preview.warnings)))
            extra = draft.values.get(KEPT_AS_EXTRA, {})
            titles = (self._mapping.get_extra_field_name(table, position) for position in preview.columns)
            self._payment_cells[index] = {title: extra.pop(title) for title in titles if title in extra}

        if self._has_only_persons and self._mapping.records_dues and self._dues.columns:
            self._move_payment_remarks_to_notes(self._dues.columns, results)

    def _move_payment_remarks_to_notes(
        self, columns: Iterable[int], results: Dictionary[int, LinePaymentsPreview]
    ) -> None:
        """Keep cells such as « avec JP » in the notes, since a field « payé » would contradict the payments."""
        positions = sorted(columns)
        for index, draft in enumerate(self._drafts):
            cells = self._lines.get_cells(index)
            used = results[index].columns if index in results else ()
            for position in positions:
                self._lines.pop_extra(draft, position)
                cell = cells[position]
                is_plain = normalize(cell) in ("non", "n", "0", "-")
                if cell and position not in used and not is_plain:
                    draft.add_note(get_column_title(self._source.table, position), cell)

    def _iter_updates(
        self, unit: ReadUnit, party_ids: Dictionary[int, int]
    ) -> Iterator[tuple[int, MemberImportUpdate]]:
        """Yield ``(draft index, update)`` for matched lines, given by index, loading the members in batches."""
        with_roles = "contact.1.roles" in self._mapping.keys
        reaches_contacts = has_contact_detail_columns(self._mapping.keys)
        payments: dict[int, list[Difference]] = defaultdict(list)
        for index, preview in self._dues_previews.items():
            payments[self._lines.get_first_index(index)] += preview.payments

        # A guardian's record is as recent as the latest enrolment in her family, even of a child not on this list.
        outdated_ids: set[int] = set()
        if self._links and self._dues:
            outdated_ids = self._links.add_guardian_ids(self._dues.later_enrolled_ids)

        members = list(party_ids.items())
        family_contacts = load_family_contacts(unit.session, self._today) if members else {}
        consents = format_consent_cells(unit.session) if members and "consents" in self._mapping.keys else {}
        for start in range(0, len(members), MAX_IDS_IN_QUERY):
            batch = dict(members[start : start + MAX_IDS_IN_QUERY])
            stored = load_existing_members(unit.session, set(batch.values()), self._today)
            for index, party_id in batch.items():
                if party_id in family_contacts:
                    drop_relative_details(self._drafts[index], family_contacts[party_id])
                self._restore_stale_payment_cells(index, stored[party_id])

                change = self._compare_fields(
                    index, stored[party_id], with_roles=with_roles, reaches_contacts=reaches_contacts
                )
                if self._links:
                    self._links.guardian_updates.compare(change, outdated_ids)
                change.differences += (*self._describe_links(index), *payments.get(index, ()))
                self._complete_update(index, change, consents.get(party_id, ""))
                yield index, change

    def _restore_stale_payment_cells(self, index: int, member: ExistingMember) -> None:
        """Put back the payment cells that overwrite an old « Payé : non » on the record of a member who has paid."""
        stored_extra = member.values.get(KEPT_AS_EXTRA) or {}
        stale = {title: cell for title, cell in self._payment_cells.get(index, {}).items() if title in stored_extra}
        if stale:
            values = self._drafts[index].values
            values[KEPT_AS_EXTRA] = values.get(KEPT_AS_EXTRA, {}) | stale

    def _prefers_file(self, index: int) -> bool:
        """Return whether the file's values win, which is what « merge » means on a line that matches for certain."""
        choice = self._choices.get(self._drafts[index].key)
        return index in self._matches.party_ids and choice is MemberImportAction.MERGE

    def _compare_fields(
        self, index: int, member: ExistingMember, *, with_roles: bool, reaches_contacts: bool
    ) -> MemberImportUpdate:
        """Return the changes that a line makes to the fields and contacts of its member."""
        draft = self._drafts[index]
        prefers_file = self._prefers_file(index)
        is_doubtful = index in self._matches.doubts
        may_overwrite = prefers_file or is_doubtful or draft.line in self._whole_names
        change = compare_with_member(
            draft,
            member,
            self._today,
            with_roles=with_roles,
            only_fills=self._only_fills and not may_overwrite,
            is_outdated=member.party_id in self._lines.outdated_ids,
            keeps_name=is_doubtful or index in self._matches.matched_by_user,
            reaches_contacts=reaches_contacts,
            manual_edits=self._manual_edits,
            imported_hashes=self._last_hashes.get(member.party_id, ""),
            prefers_file=prefers_file,
            former=self._former,
            recounted_on=self._dues.default_headcount_date if self._dues else None,
        )

        if joined_on := self.prices.earlier_joining.get(member.party_id):
            change.set_value("joined_on", member.values.get("joined_on"), joined_on)
        return change

    def _complete_update(self, index: int, change: MemberImportUpdate, stored_consents: str) -> None:
        """Add a line's consents and its own warnings to the update of its member."""
        draft = self._drafts[index]
        party_id = change.member.party_id
        self._compare_newsletter(draft, change)
        change.differences += self._image_consents.describe(party_id, draft.values.get(IMAGE_KEY))
        change.warnings += self._image_consents.list_warnings(party_id, draft.values.get(IMAGE_KEY))
        warn_about_ignored_history(change, draft.values, stored_consents)

        change.manual_edits = {}
        change.former = None

        # A warning about money is repeated at each import.
        repeated = self._dues_previews[index].warnings if index in self._dues_previews else ()
        line_warnings = [text for text in draft.warnings if text in repeated or not change.was_imported(text)]
        change.warnings = line_warnings + change.warnings

    def _compare_newsletter(self, draft: MemberImportDraft, change: MemberImportUpdate) -> None:
        if (answer := draft.values.get(NEWSLETTER_KEY)) is None:
            return
        if self._consents.list_changed_parties(change.member.party_id, answer):
            change.differences += self._describe_newsletter(draft)
        elif self._consents.has_later_consent(change.member.party_id, answer):
            change.warnings.append(_("The list says that the newsletter is refused, but it was accepted since."))
        elif self._consents.has_later_refusal(change.member.party_id, answer):
            change.warnings.append(
                _("The list says that the newsletter is accepted. The refusal on the record is kept.")
            )

    @staticmethod
    def _describe_newsletter(draft: MemberImportDraft) -> list[Difference]:
        answer = draft.values.get(NEWSLETTER_KEY)
        return [Difference(label=_("Consents"), before="", after=answer.label)] if answer else []

    def _iter_decision_notes(self) -> Iterator[str]:
        """Yield a sentence on the refusals that the import notes, and one on the deaths."""
        refusing = []
        for index, ref in self._refs.items():
            answer = self._drafts[index].values.get(NEWSLETTER_KEY)
            if answer and answer.refuses and self._consents.list_changed_parties(ref, answer):
                refusing.append(index)

        yield from self.deciding.iter_tick_notes()
        if refusing:
            yield _("These members will not get the newsletter: {names}.", names=self._format_names(refusing))

        written = self._changed_values | {index: self._drafts[index].values for index in self._new_indexes}
        if deceased := [index for index, values in written.items() if values.get("state") is State.DECEASED]:
            yield _("These memberships end with a death: {names}.", names=self._format_names(deceased))

    def _list_report_notes(self, proposals: Sequence[ImportProposal]) -> list[str]:
        """Return the notes on the whole file."""
        notes = [*self._source.table.warnings, *self._file_warnings]
        if self._signatures:
            notes = [*self._signatures.iter_notes(), *notes]
        if self._dues:
            notes += self._dues.notes
        notes += self._iter_decision_notes()

        if "order" in self._orders.positions and self._dues and not self._dues.columns:
            notes.append(_("The amounts of these orders are missing or not understood. No payment is imported."))
        if self._lines.outdated_ids:
            notes.insert(0, _format_outdated_note(len(self._lines.outdated_ids)))
        if self._source.was_imported:
            notes.insert(0, _("This file was already imported. Your changes will be kept."))
        if not self._source.table.has_header and not set(_IDENTIFYING_KEYS) & set(self._mapping.keys):
            notes.append(_("This file has no headers and no contact details. Check that it lists your members."))
        if self._categories:
            names = format_list([f"« {name} »" for name in self._categories])
            notes.append(_("New categories: {names}. Choose in Settings whether they vote and pay dues.", names=names))

        titles = list_skipped_columns(self._source.table, self._mapping)
        if any(proposal.is_guardian for proposal in proposals):
            titles = [title for title in titles if title not in self._orders.payer_headers]
        if titles:
            notes.append(_("Columns not imported: {columns}.", columns=", ".join(titles)))

        minors = self._links.list_minors_without_guardian() if self._links else []
        if minors:
            notes.append(_format_minors_note(minors))
        return notes

    @screen_language()
    def build_report(self, *, is_written: bool) -> ImportReport:
        """Build the import report: the status of each line, and notes on the whole file."""
        proposals = list(self._split_proposals)
        if self._links:
            proposals += self._links.proposals
        notes = self._list_report_notes(proposals)

        asks_payments = self._mapping.records_dues is not False
        payment_questions = self._dues.list_value_questions() if self._dues and asks_payments else ()
        rate_questions, activity_questions = self.prices.list_questions(self._links)
        headers = self._source.table.headers
        lines = [
            self._lines.get_cells(index) for index in (*self._refs, *self._repeats) if not self._drafts[index].is_second
        ]
        ambiguous = self._dues.ambiguous_columns if self._dues else ()
        currency = get_currency(self._source.currency)
        former_refs = {ref for index, ref in self._refs.items() if self._drafts[index].values.get("state") in ENDED}
        former_refs |= self._former_ids

        return ImportReport(
            file_name=self._source.file_name,
            lines=LazyLines(self._build_line, len(self._drafts)),
            columns=describe_mapping(self._source.table, self._mapping),
            notes=tuple(notes),
            payments=self._dues.summarize() if self._dues else ListedPaymentsSummary(),
            column_questions=list_column_questions(headers, lines, self._mapping, ambiguous, currency),
            activity_candidates=list_activity_candidates(headers, lines, self._mapping),
            rate_questions=rate_questions,
            activity_questions=activity_questions,
            activity_names=tuple(self.prices.activities.names),
            season=self._summarize_season(),
            value_questions=(*self.deciding.list_unknown_values(), *payment_questions),
            proposals=tuple(sorted(proposals, key=lambda proposal: proposal.line)),
            new_fields=tuple(self._new_fields),
            undecided_count=len(self.list_undecided_lines()),
            was_imported=self._source.was_imported,
            is_written=is_written,
            counts=self._count_statuses(),
            to_create=len(self._new_indexes),
            to_change=len(self._changed_values),
            member_count=len(set(self._refs.values()) - former_refs),
            former_count=len(former_refs),
            left_out=self._list_left_out(),
            currency=self._source.currency,
        )

    def _summarize_season(self) -> ListedSeasonSummary:
        summary = self._dues.summarize_season() if self._dues else ListedSeasonSummary()

        # Nothing else tells last season's list, which must not bring back former contact details.
        if any(change.replaces_contact_details for change in self._updates.values()):
            return replace(summary, choices={**summary.recent_seasons, **summary.choices})
        return summary

    def _date_departures(self, session: Session) -> None:
        """End before the running season the new former members whose line has no date, and say so.

        A history of states needs a date, and today's would count them among the season's members and departures.
        """
        last_day = load_season_finder(session, self._today)(None).starts_on - timedelta(days=1)
        for index in self._new_indexes:
            values = self._drafts[index].values
            is_undated = values.get("state") in ENDED and not (values.get("left_on") or values.get("state_since"))
            if is_undated and (values.get("joined_on") or date.min) <= last_day:
                values["state_since"] = last_day
                note = _(
                    "Former members with no leaving date get {date}, the end of the last season.",
                    date=format_short_date(last_day),
                )
                if note not in self._file_warnings:
                    self._file_warnings.append(note)

    def _list_new_indexes(self) -> list[int]:
        """Return the indexes of the drafts that create a member."""
        matched = self._matches.party_ids.keys() | self._matches.folded
        doubts = self._matches.doubts
        indexes = []
        for index, draft in enumerate(self._drafts):
            if draft.reasons or index in matched:
                continue
            is_plain = not self._choices and index not in doubts
            if is_plain or self._resolve_action(index, doubts.get(index)) is MemberImportAction.CREATE:
                indexes.append(index)
        return indexes

    def _count_statuses(self) -> Counter[LineStatus]:
        handled = {index for index, draft in enumerate(self._drafts) if draft.reasons}
        handled |= self._matches.doubts.keys() | self._matches.party_ids.keys() | self._matches.folded
        counts = Counter(self._get_status(index) for index in sorted(handled))
        if rest := len(self._drafts) - len(handled):
            counts[LineStatus.NEW] += rest
        return counts

    def _get_status(self, index: int) -> LineStatus:
        if self._drafts[index].reasons:
            return LineStatus.REFUSED
        if index in self._matches.doubts:
            return LineStatus.DOUBTFUL
        if index not in self._matches.party_ids and index not in self._matches.folded:
            return LineStatus.NEW
        return LineStatus.CHANGED if index in self._changed_values else LineStatus.UNCHANGED

    def _build_line(self, index: int) -> ImportLine:
        draft = self._drafts[index]
        doubt = self._matches.doubts.get(index)
        change = self._updates.get(index)
        prefers_file = self._prefers_file(index)
        warnings = draft.warnings
        if index in self._members:
            warnings = tuple(change.warnings) if change else ()

        return ImportLine(
            line=draft.line,
            name=draft.name or next((contact.name for contact in draft.values.get("contacts", ())), ""),
            place=format_postcode_and_city(draft.values),
            status=self._get_status(index),
            reasons=draft.reasons if doubt is None else (doubt.reason,),
            warnings=warnings,
            compare=partial(self._list_differences, index),
            duplicate=self._add_evidence(draft, doubt.candidate) if doubt else None,
            choice=MemberImportAction.MERGE if prefers_file else self._resolve_action(index, doubt),
            handling=draft.handling,
            needs_choice=doubt is not None and index not in self._matches.repeated and draft.key not in self._choices,
            is_held=prefers_file or bool(change and change.is_held and doubt is None),
            may_be_member=draft.may_be_member,
            is_second=draft.is_second,
        )

    def _add_evidence(self, draft: MemberImportDraft, candidate: ImportDuplicateCandidate) -> ImportDuplicateCandidate:
        row = None if candidate.party_id is None else self._candidates.get(candidate.party_id)
        if row is None:
            return candidate
        return replace(candidate, evidence=tuple(iter_match_evidence(draft.values, row._asdict())))

    def _list_differences(self, index: int) -> Sequence[Difference]:
        differences = list(self._list_field_differences(index))
        if self._drafts[index].key in self._settled_keys:
            differences.append(Difference(label=_("Payment"), before="", after=_("Settled before the import")))

        if self._has_only_persons:
            rate = (BY_KEY["category"].label, self._drafts[index].values.get("category"))
            differences = [
                replace(entry, label=_("Rate")) if (entry.label, entry.after) == rate else entry
                for entry in differences
            ]

        labels = (BY_KEY["category"].label, _("Rate"), _("Activities"), _("Discount"))
        if self._members.get(index) in self._lines.outdated_ids:
            # These are for the enrolment of the list's season, and replace nothing.
            return [replace(entry, before="") if entry.label in labels else entry for entry in differences]
        if index in self._dues_previews and self._dues_previews[index].keeps_enrolment:
            return [entry.postpone() if entry.label in labels else entry for entry in differences]
        return differences

    def _list_field_differences(self, index: int) -> Sequence[Difference]:
        if index in self._members:
            return self._updates[index].differences if index in self._changed_values else []

        repeats = [other for other, first in self._repeats.items() if first == index]
        payments: list[Difference] = []
        for line in (index, *repeats):
            if line in self._dues_previews:
                payments += self._dues_previews[line].payments

        fields = describe_new_member(self._drafts[index], self._today)
        fields += self._image_consents.describe(None, self._drafts[index].values.get(IMAGE_KEY))
        return [*fields, *self._describe_newsletter(self._drafts[index]), *self._describe_links(index), *payments]

    def prepare(self, unit: WriteUnit) -> str:
        """Write what the list's dues depend on. Return a note if the list must then be read again, else "".

        Raises ``UnpricedSeasonError`` if the list is for a past season whose rates are not given.
        """
        return self._dues.prepare(unit) if self._dues else ""

    @screen_language()
    def add_totals(self, session: Session, report: ImportReport) -> ImportReport:
        """Return the report with the debts and totals of the written list, and a note if its own total differs."""
        totals = self._dues.load_totals(session, self._party_ids) if self._dues else None
        report = replace(report, debts=self.debts, totals=totals, total_warning=self._source.sheet_warning)
        report = replace(report, left_out=self._list_left_out())
        if self._dues:
            report = replace(report, season=replace(report.season, family_discount=self._dues.proposed_family_discount))

        other_rows = (self._lines.get_cells(index) for index, draft in enumerate(self._drafts) if draft.reasons)
        roles = dict(self._mapping.roles)
        if report.season.amount_column is not None:
            roles.setdefault(report.season.amount_column, ColumnRole.AMOUNT_DUE)
        stated = compute_stated_due(read_column_totals(other_rows), roles)
        if totals is None or stated is None or stated == totals.asked + totals.settled:
            return report

        note = _(
            "The total row of your list says {stated}, but the dues come to {asked}. Check the columns and that total.",
            stated=format_money(stated, totals.currency),
            asked=format_money(totals.asked + totals.settled, totals.currency),
        )
        return replace(report, total_warning=f"{note} {report.total_warning}".strip())

    def write(self, unit: WriteUnit) -> None:
        """Insert the new members, then apply the changes and payments.

        Raises ``UserError`` if the payments are dated in the future, and ``OperationCancelledError`` if the user
        cancels.
        """
        paid_on = self._answers.paid_on or get_default_payment_date(self._today)
        if paid_on > self._today:
            raise UserError(N_("The date of the payments is in the future. Choose today or an earlier day."))

        for name, kind in self._new_fields.items():
            declare_custom_fields(unit, [name], kind)
        if self._dues:
            self._dues.add_prices(unit)

        created_ids = self._write_records(unit)
        parties = self._members | created_ids
        self._write_consents(unit, parties)
        self._remember_lines(parties)

        new_ids = {self._refs[index]: party_id for index, party_id in created_ids.items()}
        if self._links:
            self._links.write(unit, new_ids)
        self._options.write(unit, new_ids)
        if self._signatures:
            self._signatures.write(unit, new_ids)

        if self._dues:
            self._party_ids.update(created_ids.values())
            line_keys = {party_id: self._drafts[index].key for index, party_id in parties.items()}
            parties |= {index: parties[first] for index, first in self._repeats.items() if first in parties}
            self._record_dues(unit, parties, new_ids, paid_on)
            self.debts = self._dues.settle(unit, line_keys)
            for debt in self.debts:
                if debt.is_settled(self._answers.owing):
                    self._settled_keys |= debt.line_keys

    def _write_records(self, unit: WriteUnit) -> dict[int, int]:
        """Insert the new members and edit the known ones. Return the party ids of the new ones, by draft."""
        drafts = [self._drafts[index] for index in self._new_indexes]
        groups = ImportGroupIds.get_or_create(unit, self._values_to_write)
        joining_ids = self._links.joining_ids if self._links else {}
        known_ids = [joining_ids.get(self._refs[index]) for index in self._new_indexes]
        ids = insert_imported_members(unit, drafts, known_ids, groups, self._today, self._progress)

        for done, index in enumerate(self._changed_values):
            self._progress.update(done, len(self._changed_values), _("Updating the members"))
            apply_member_change(unit, self._updates[index], groups, self._territory, self._today)

        changed_ids = [self._members[index] for index in self._changed_values]
        written = zip(ids + changed_ids, self._values_to_write, strict=True)
        set_parents_by_name(unit, ((id_, values.get("parent", "")) for id_, values in written))
        return dict(zip(self._new_indexes, ids, strict=True))

    def _write_consents(self, unit: WriteUnit, parties: Mapping[int, int]) -> None:
        """Record the answers on the newsletter and on image rights. ``parties`` holds party ids by draft."""
        for index, party_id in parties.items():
            values = self._drafts[index].values
            if answer := values.get(NEWSLETTER_KEY):
                self._consents.record(unit, party_id, answer, self._source.file_name, self._today)
            self._image_consents.record(unit, party_id, values.get(IMAGE_KEY), self._source.file_name, self._today)

    def _remember_lines(self, parties: Mapping[int, int]) -> None:
        """Compute the hashes by which the next import recognises the lines. ``parties`` holds party ids by draft."""
        for index, party_id in parties.items():
            if hashes := self._hash_line(index):
                self.imported_hashes[str(party_id)] = hashes

            # Nothing but their place on the line tells « M. et Mme DUVAL » apart at the next import.
            draft = self._drafts[index]
            if (
                draft.couple
                and self._lines.get_couple(index)
                and not any(name.first_name for name in draft.couple.names)
            ):
                self._namesake_ids[hash_draft(draft)] = party_id

    def _hash_line(self, index: int) -> str:
        amounts = self._dues_previews[index].hashes if index in self._dues_previews else ()
        options = self._options.hashes.get(self._refs[index], ())
        return " ".join((hash_draft_values(self._drafts[index]), *options, *amounts)).strip()

    def _record_dues(self, unit: WriteUnit, parties: dict[int, int], new_ids: dict[int, int], paid_on: date) -> None:
        """Enrol, and record the payments. Cells that cannot become one are kept on the record as written."""
        assert self._dues is not None
        shown_notes = set(self._dues.notes)
        unrecorded = self._dues.record(unit, new_ids, self._source.file_name, paid_on)
        self.payment_count = self._dues.recorded
        self.notes += tuple(note for note in self._dues.notes if note not in shown_notes)

        table = self._source.table
        for index in self._dues_previews.keys() & unrecorded.keys():
            party = unit.get(Party, parties[index])
            cells = self._lines.get_cells(index)
            extra = {
                self._mapping.get_extra_field_name(table, position): cells[position]
                for position in self._dues_previews[index].columns
            }
            declare_custom_fields(unit, extra)
            party.extra = party.extra | extra

        if unrecorded:
            note = _(
                "The payment of {names} is only noted on their record. {reason}",
                names=self._format_names(unrecorded),
                reason=next(filter(None, unrecorded.values()), ""),
            )
            self.notes += (note.strip(),)

    def _format_names(self, lines: Iterable[int]) -> str:
        return format_first_few_names(list(dict.fromkeys(self._drafts[index].name for index in lines)))


def _format_outdated_note(count: int) -> str:
    return ngettext(
        "{count} member is enrolled for a later season, so this list replaces nothing on that record.",
        "{count} members are enrolled for a later season, so this list replaces nothing on their records.",
        count,
    )


def _format_minors_note(minors: Sequence[str]) -> str:
    names = ", ".join(minors[:_MAX_NAMED_MINORS])
    if len(minors) > _MAX_NAMED_MINORS:
        names += ", etc"
    return ngettext(
        "{count} minor has no legal guardian: {names}. You can add one on the record after the import.",
        "{count} minors have no legal guardian: {names}. You can add one on each record after the import.",
        len(minors),
        names=names,
    )


def _load_territory(session: Session) -> Territory:
    return session.scalar(select(Association.territory)) or Territory.METROPOLE
