"""Run one member import: parse the lines, match them, compute the changes and write them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import cache, cached_property, partial
from itertools import product
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, for_document, ngettext, pgettext, screen_language
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.amount_cells import is_blank, is_tick, split_priced_name, sum_cell
from secretariat.features.member_import.apply_import import (
    ImportGroupIds,
    apply_member_change,
    build_category_finder,
    find_new_categories,
    insert_imported_members,
)
from secretariat.features.member_import.club_columns import GUARDIAN_ROLES, PRICE_ROLES, ColumnRole
from secretariat.features.member_import.column_mapping import (
    describe_mapping,
    detect_other_parent_roles,
    is_record_export,
    list_skipped_columns,
)
from secretariat.features.member_import.column_questions import list_activity_candidates, list_column_questions
from secretariat.features.member_import.deciding_columns import DecidingColumns
from secretariat.features.member_import.dues_columns import find_compound_names, split_activities
from secretariat.features.member_import.dues_options import ListedOptions
from secretariat.features.member_import.duplicate_detection import match_drafts
from secretariat.features.member_import.exact_matching import (
    MemberIdentity,
    hash_draft,
    load_member_identities,
    load_previous_matches,
    load_undecided_lines,
    redirect_merged_numbers,
)
from secretariat.features.member_import.exported_prices import propose_exported_prices
from secretariat.features.member_import.exported_seasons import ExportedCells, load_exported_cells
from secretariat.features.member_import.family_links import FamilyLinks, drop_relative_details
from secretariat.features.member_import.hookspecs import (
    LISTED_PAYMENTS,
    LinePaymentsPreview,
    ListedDuesSource,
    ListedMember,
    ListedOrders,
    ListedPayments,
    NewPrices,
    OrderedChoice,
)
from secretariat.features.member_import.image_answers import IMAGE_KEY, StoredImageConsents
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.imported_value_hashes import hash_draft_values, load_imported_hashes
from secretariat.features.member_import.known_member_warnings import (
    flag_deleted_members,
    format_absent_members_note,
    format_first_few_names,
    warn_about_existing_contacts,
)
from secretariat.features.member_import.manual_edits import load_manual_edits
from secretariat.features.member_import.member_builder import has_contact_detail_columns
from secretariat.features.member_import.member_comparison import (
    MemberImportUpdate,
    compare_with_member,
    describe_new_member,
    iter_match_evidence,
    warn_about_ignored_history,
)
from secretariat.features.member_import.new_custom_fields import guess_custom_fields
from secretariat.features.member_import.newsletter_answers import NEWSLETTER_KEY, StoredNewsletterConsents
from secretariat.features.member_import.opt_out_list import match_opt_out_lines
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.parent_groups import resolve_parent_groups
from secretariat.features.member_import.price_proposals import PriceProposals, find_section_prices
from secretariat.features.member_import.rate_matching import (
    ACTIVITY_NAMES_KEY,
    RATE_NAMES_KEY,
    RateMatcher,
    find_rate_by_price,
)
from secretariat.features.member_import.repeated_lines import (
    MemberImportMatches,
    SuspectedDuplicate,
    format_postcode_and_city,
    merge_repeated_draft,
    strip_leading_zeros,
)
from secretariat.features.member_import.row_parser import MemberRowParser
from secretariat.features.member_import.rows import (
    Difference,
    ImportDuplicateCandidate,
    ImportLine,
    ImportMembers,
    ImportProposal,
    ImportReport,
    LazyLines,
    LineStatus,
    ListedDebt,
    ListedPaymentsSummary,
    ListedSeasonSummary,
    MemberImportAction,
    RateQuestion,
    get_default_payment_date,
)
from secretariat.features.member_import.total_rows import compute_stated_due, find_column_prices, read_column_totals
from secretariat.features.member_import.wrong_file_detection import (
    build_no_name_error,
    drop_foreign_numbers,
    drop_line_numbers,
    format_side_list_warning,
)
from secretariat.features.members.fields.cell_parsers import format_consent_cells
from secretariat.features.members.fields.enum_parsing import is_unpaid_section
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.fields.importable_fields import (
    BY_KEY,
    KEPT_AS_EXTRA,
    get_mail_merge_headers,
    get_price_headers,
)
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.mutations.company_groups import set_parents_by_name
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.queries.addressees import load_family_contacts
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.dues_options import load_rate_names
from secretariat.features.members.queries.former_identities import load_former_identities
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

_IDENTIFYING_KEYS = list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION)

_MAX_NAMED_MINORS = 3


class MemberImporter:
    """Parse and match a file's lines on construction, then report or write the changes."""

    def __init__(self, unit: ReadUnit, today: date, command: ImportMembers, progress: Progress | None) -> None:
        source = command.source
        mapping = command.mapping
        choices = command.choices
        self._today = today
        self._takes_doubtful = command.takes_doubtful
        self._undecided = load_undecided_lines(unit.session, source.digest) if source.was_imported else set()
        self._source = source
        self._mapping = mapping
        self._choices = choices
        self._answers = command.answers
        self._has_only_persons = source.member_kind is MemberKind.PERSONS
        self._progress = progress or Progress()
        self._territory = _load_territory(unit.session)
        wanted = {line for line, choice in choices.items() if choice is MemberImportAction.CREATE}
        self._former = load_former_identities(unit.session)
        existing = load_member_identities(unit.session, self._former, self._today)
        self.deciding = DecidingColumns(source.table, mapping.keys, self._answers.values, today, source.file_name)
        self._is_opt_out = bool(existing) and self.deciding.is_opt_out_list()
        self._consents = StoredNewsletterConsents(unit.session)
        self._image_consents = StoredImageConsents(unit.session, was_imported=source.was_imported)
        names = {row.folded_name for row in existing}
        self._member_names = Counter(row.folded_name for row in existing)
        self._split_proposals: list[ImportProposal] = []
        self._whole_names: dict[int, str] = {}  # by line, for a couple that is split after being imported as one member
        reader = MemberRowParser(
            source.table,
            mapping,
            today=today,
            territory=self._territory,
            members=wanted,
            names=names,
            member_kind=source.member_kind,
            splits=self._decide_split if source.member_kind.has_persons and not self._is_opt_out else None,
        )
        listed_on = date(self._answers.year, 12, 31) if self._answers.year else today
        self._fields = load_extra_fields(unit.session, listed_on)
        self._orders = OrderColumns(source.table.headers)
        self._dues = self._open_payments(unit.session, may_set_amounts=command.may_set_amounts)
        self._drafts = list(self._iter_drafts(reader, self._fields))
        self._file_warnings = reader.column_warnings
        if self._drafts and not self._is_opt_out and not any(draft.name for draft in self._drafts):
            raise build_no_name_error(source.table)
        unknown_groups = resolve_parent_groups(unit.session, self._drafts) if "parent" in mapping.keys else set()
        ranks = drop_line_numbers(self._drafts, existing)
        redirect_merged_numbers(unit.session, self._drafts)
        self._manual_edits = load_manual_edits(unit.session)
        self._matches: MemberImportMatches
        if self._is_opt_out:
            self._matches = match_opt_out_lines(
                unit.session, source.table, self._drafts, existing, self._former, wanted
            )
        else:
            self._matches = self._match_drafts(unit.session, existing)
        candidate_ids = {doubt.candidate.party_id for doubt in self._matches.doubts.values()}
        self._candidates = {row.id: row for row in existing if row.id in candidate_ids}
        flag_deleted_members(unit.session, self._drafts, self._matches, was_imported=source.was_imported)
        self._clear_doubts(lambda draft, _doubt: draft.is_second and draft.line in self._whole_names)
        warn_about_existing_contacts(unit.session, self._drafts, self._matches)
        foreign = drop_foreign_numbers(self._drafts, self._matches, {row.id: row.number for row in existing})
        self._file_warnings += filter(None, [format_side_list_warning(source.table), ranks, foreign])
        if self._is_opt_out:
            self._file_warnings.append(_("This file lists people who unsubscribed. Only their refusal is imported."))
        else:
            self._file_warnings += filter(None, [format_absent_members_note(unit.session, existing, self._matches)])
        self._only_fills = source.was_imported or bool(foreign)
        self._drop_taken_numbers({strip_leading_zeros(row.number): row.id for row in existing if row.number})
        self._members = {
            index: party_id
            for index in sorted(self._matches.party_ids.keys() | self._matches.doubts.keys())
            if (party_id := self._get_target_party_id(index, self._matches.doubts.get(index))) is not None
        }
        self._created = self._list_new_indexes()
        self._date_departures(unit.session)
        self._repeats = {
            index: first
            for index, first in self._matches.repeated.items()
            if self._resolve_action(index, self._matches.doubts[index]) is not MemberImportAction.CREATE
        }
        self._payment_cells: dict[int, dict[str, str]] = {}  # the cells that became payments, by their titles
        # Each person is referred to by party id or, if new, by a negative number.
        self._refs = self._members | {index: -1 - index for index in self._created}
        known_lines = {party_id: self._get_cells(index) for index, party_id in self._members.items()}
        self._exported = load_exported_cells(unit.session, source.table.headers, known_lines, self._answers.year)
        for index, party_id in self._members.items():
            values = self._drafts[index].values
            if party_id in self._exported and values.get("category") == self._exported[party_id].rate:
                del values["category"]
        rate_names = list(load_rate_names(unit.session).values())
        self.rates = RateMatcher(unit.session, rate_names, self._answers.rates, RATE_NAMES_KEY)
        activity_names = tuple(self._dues.activity_amounts) if self._dues else ()
        self.activities = RateMatcher(unit.session, activity_names, self._answers.activities, ACTIVITY_NAMES_KEY)
        self._last_hashes = load_imported_hashes(unit.session) if self._members else {}
        self._options = ListedOptions(unit.session, self._last_hashes)
        self._line_activities: dict[int, list[tuple[int, str]]] = defaultdict(list)  # (column, name) by draft
        self._read_activities()
        self._read_discounts()
        self._earlier_joining: dict[int, date] = {}  # by party id
        self._rate_lines: dict[int, int] = {}  # by reference, the line of an order that gives the rate
        if self._dues and self._dues.orders:
            self._read_orders(self._dues.orders)
        for index, first in self._repeats.items():
            self._fill_rate(self._drafts[first], self._drafts[index])
        default_rate = build_category_finder(unit.session)("")[1]
        self._default_rate = default_rate
        self._read_section_rates(may_create_rate=command.may_set_amounts)
        self._read_fee_columns(may_create_rate=command.may_set_amounts)
        self._resolve_rates(default_rate)
        self._links = self._plan_links(unit.session, default_rate)
        self._settled: dict[int, LinePaymentsPreview] = {}
        self._compare_dues(unit)
        for index, first in self._repeats.items():
            merge_repeated_draft(self._drafts[first], self._drafts[index])
        self._new_fields = self._plan_custom_fields()
        self._changes: dict[int, MemberImportUpdate] = {}
        # new values of changed members
        self._changed: dict[int, dict[str, Any]] = {}
        for index, change in self._iter_updates(unit, self._members):
            if change.differences or change.warnings:
                self._changes[index] = change
            if change.differences:
                self._changed[index] = change.values
        self._values_to_write = [*(self._drafts[index].values for index in self._created), *self._changed.values()]
        self._categories = [] if self._has_only_persons else find_new_categories(unit.session, self._values_to_write)
        self._announce_new_groups(unknown_groups)
        self.notes: tuple[str, ...] = ()
        self.payments = 0
        self.debts: tuple[ListedDebt, ...] = ()
        self._settled_keys: set[int] = set()
        self._party_ids = set(self._members.values())
        self._namesake_ids: dict[str, int] = {}
        self.imported_hashes: dict[str, str] = {}

    @property
    def merged(self) -> dict[str, int]:
        """Return the party id that the user chose for each possible duplicate, by line hash; 0 for skipped lines."""
        decisions: dict[int, int] = {}
        if self._choices:
            decisions = {position: 0 for position in range(len(self._drafts)) if self._is_skipped(position)}
        decisions |= {
            position: party_id for position, party_id in self._members.items() if position in self._matches.doubts
        }
        return self._namesake_ids | {
            hash_draft(self._drafts[position]): party_id
            for position, party_id in decisions.items()
            if position not in self._matches.party_ids
        }

    def _iter_drafts(self, reader: MemberRowParser, fields: Sequence[ExtraField]) -> Iterator[MemberImportDraft]:
        """Yield the drafts, parsing columns named like a custom field as that field's type."""
        titles = {normalize(field.title) for field in fields} if KEPT_AS_EXTRA in self._mapping.keys else ()
        is_custom = cache(lambda title: normalize(title) in titles)
        for draft in reader.iter_drafts(self._progress):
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
            draft.done = _("Refunded")
        elif self._orders.is_gift_line(cells):
            draft.reasons = (_("This line is a gift, not a membership."),)
            draft.done = _("Gift")
        elif self._dues and self._dues.orders and self._dues.orders.is_erased(draft.name, cells):
            draft.reasons = (_("This line is about a person who was anonymised. It is not imported."),)
            draft.done = _("Anonymised person, not imported")

    def _decide_split(self, draft: MemberImportDraft) -> bool:
        """Return whether to split a line that names two people, and propose it unless an earlier import did it."""
        assert draft.couple is not None
        keys = [name_key(name.first_name + name.last_name) for name in draft.couple.names]
        is_one_member = draft.match_key in self._member_names and draft.match_key not in keys
        if not is_one_member and all(self._member_names[key] >= keys.count(key) for key in keys):
            return True
        first, second = (f"{name.first_name or name.civility} {name.last_name}".strip() for name in draft.couple.names)
        key = f"split:{draft.line}"
        is_accepted = self._answers.accepts(key)
        text = _("Two people of one household: {first} and {second}", first=first, second=second)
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
            draft.set_name(draft.name)
        self._clear_doubts(lambda draft, doubt: doubt.candidate.line == draft.line)
        return self._matches

    def _clear_doubts(self, is_unfounded: Callable[[MemberImportDraft, SuspectedDuplicate], bool]) -> None:
        """Drop the doubts that only come from the likeness of the two people of a line."""
        for index, doubt in list(self._matches.doubts.items()):
            if index not in self._matches.repeated and is_unfounded(self._drafts[index], doubt):
                del self._matches.doubts[index]

    def _get_cells(self, index: int) -> Sequence[str]:
        draft = self._drafts[index]
        return draft.cells or self._source.table.rows[draft.row].cells

    def _pop_extra(self, draft: MemberImportDraft, position: int) -> None:
        """Remove a column's cell from the custom values of a draft that is being edited."""
        title = normalize(self._mapping.get_extra_field_name(self._source.table, position))
        extra = draft.values.get(KEPT_AS_EXTRA, {})
        for name in [name for name in extra if normalize(name) == title]:
            del extra[name]

    @staticmethod
    def _fill_rate(first: MemberImportDraft, repeat: MemberImportDraft) -> None:
        if rate := repeat.values.pop("category", ""):
            first.values.setdefault("category", rate)

    def _take_cells(self, role: ColumnRole) -> Iterator[tuple[int, int, str]]:
        """Yield (index of the member's first draft, column, cell) for a role's filled cells, and use them up."""
        for position in [position for position, other in self._mapping.roles.items() if other is role]:
            for index, draft in enumerate(self._drafts):
                self._pop_extra(draft, position)
                first = self._repeats.get(index, index)
                if first in self._refs and (cell := self._get_cells(index)[position]):
                    yield first, position, cell

    def _read_activities(self) -> None:
        """Read the columns that name activities, and those that stand for one each."""
        roles = self._mapping.roles
        positions = [position for position in roles if roles[position] in (ColumnRole.ACTIVITIES, ColumnRole.ACTIVITY)]
        titles = {position: split_priced_name(self._source.table.headers[position])[0] for position in positions}
        listed: dict[int, set[str]] = defaultdict(set)
        complete_refs = set()
        cells = (row.cells[position] for row in self._source.table.rows for position in positions)
        compound_names = find_compound_names(filter(None, cells), self.activities.find_name)
        for position, (index, draft) in product(sorted(positions), enumerate(self._drafts)):
            self._pop_extra(draft, position)
            ref = self._refs.get(self._repeats.get(index, index))
            cell = self._get_cells(index)[position]
            if ref is None or not cell or cell == self._exported.get(ref, ExportedCells()).activities:
                continue

            written = []
            if roles[position] is ColumnRole.ACTIVITIES:
                written = [cell] if cell in compound_names else split_activities(cell, self.activities.find_name)
                complete_refs.add(ref)
            elif is_tick(cell) or sum_cell(cell):
                written = [titles[position]]
            elif not is_blank(cell) and sum_cell(cell) is None:
                draft.add_note(titles[position], cell)
                draft.add_warning(
                    _(
                        "“{text}” in the column “{column}” is not understood. Check the amount due.",
                        text=cell,
                        column=titles[position],
                    )
                )

            names = [self.activities.resolve(name, asks=True) for name in written]
            listed[ref].update(names)
            self._line_activities[index] += [(position, name) for name in names]

        offered = [self.activities.find_name(title) or title for title in titles.values()]
        for ref, taken in listed.items():
            self._options.read_activities(ref, taken, None if ref in complete_refs else offered)

    def _read_discounts(self) -> None:
        for index, position, cell in self._take_cells(ColumnRole.DISCOUNT):
            if cell == self._exported.get(self._refs[index], ExportedCells()).discount:
                continue
            title = get_column_title(self._source.table, position)
            try:
                self._options.read_discount(self._refs[index], cell, title)
            except UserError as error:
                draft = self._drafts[index]
                draft.add_warning(
                    _("{field}: {reason} The value is copied to the notes.", field=title, reason=str(error))
                )
                draft.add_note(title, cell)

    def _read_orders(self, orders: ListedOrders) -> None:
        """Keep the rate only on the lines that set it, and give the members the activities that they ordered."""
        lines = []
        for index, draft in enumerate(self._drafts):
            if ref := self._refs.get(self._repeats.get(index, index)):
                couple = frozenset(self._get_couple(index) or ())
                lines.append(ListedMember(index, self._get_cells(index), ref, draft.values, frozenset(), couple))
        activities = self.activities if self._source.member_kind.has_persons else None
        choices = orders.read_choices(lines, self.rates, activities)

        by_ref: dict[int, list[OrderedChoice]] = defaultdict(list)
        for line in lines:
            choice = choices[line.position]
            by_ref[line.ref].append(choice)
            if choice.sets_rate:
                self._rate_lines.setdefault(line.ref, line.position)
            else:
                self._drafts[line.position].values.pop("category", None)
            if line.position in self._repeats and not choice.is_duplicate:
                self._fold_purchase(line.position)

        for ref, own in by_ref.items():
            self._options.read_ordered_choices(ref, own)
            if joined_on := orders.find_earlier_joining(ref):
                self._earlier_joining[ref] = joined_on
        for line in lines:
            if line.ref in self._earlier_joining:
                self._drafts[line.position].values.pop("joined_on", None)

    def _fold_purchase(self, index: int) -> None:
        """Show a member's further purchase as part of her first line, not as a possible duplicate."""
        del self._matches.doubts[index]
        self._matches.folded.add(index)
        self._drafts[index].done = _("Added to line {line}", line=self._drafts[self._repeats[index]].line)

    @cached_property
    def _exported_refs(self) -> set[int]:
        """Return the references of the lines that our own export wrote, as opposed to those added to it by hand."""
        headers = self._source.table.headers
        if not is_record_export(headers):
            return set()
        position = headers.index(get_mail_merge_headers()[0])
        return {ref for index, ref in self._refs.items() if self._get_cells(index)[position]}

    def _keeps_family(self, ref: int) -> bool:
        """Return whether a line is the export of a known member, whose family may have changed since."""
        return ref > 0 and ref in self._exported_refs

    def _read_households(self, links: FamilyLinks) -> Iterator[list[int]]:
        """Yield the references of the persons who have the same cell under « Foyer », unless all had it last time."""
        households: dict[str, list[int]] = defaultdict(list)
        for index, _position, cell in self._take_cells(ColumnRole.HOUSEHOLD):
            if self._drafts[index].kind is PartyKind.PERSON and not is_blank(cell):
                households[normalize(cell)].append(self._refs[index])
                links.read_housemates(self._refs[index], cell)
        for name, refs in households.items():
            are_new = [self._options.remember(ref, "household", name) for ref in refs]
            if any(are_new) and not all(map(self._keeps_family, refs)):
                yield refs

    def _read_rate_price(self, index: int) -> Decimal | None:
        """Return the amount that a line asks, unless activities or a discount keep it from being that of its rate."""
        ref = self._refs[index]
        if not (self._dues and self._has_only_persons):
            return None
        if self._orders.is_order_list:
            position = self._rate_lines.get(ref)
            return None if position is None else self._orders.read_amount(self._get_cells(position), "price")
        for position, role in self._mapping.roles.items():
            if role is ColumnRole.FEE and (fee := sum_cell(self._get_cells(index)[position])):
                return fee
        if self._options.activities.get(ref) or ref in self._options.discounted_refs:
            return None
        return self._dues.read_price(self._get_cells(index))

    def _read_full_price(self, index: int) -> Decimal | None:
        """Return a line's price before discounts and extras if one column gives it, else the amount that it asks."""
        cells = self._get_cells(index)
        positions = [position for position, role in self._mapping.roles.items() if role is ColumnRole.PRICE]
        if len(positions) == 1:
            return sum_cell(cells[positions[0]])
        return self._dues.read_price(cells) if self._dues else None

    def _read_section_rates(self, *, may_create_rate: bool) -> None:
        """Give new members the title above their line as a rate, if it is one or if only it explains the prices."""
        if not (self._dues and self._has_only_persons) or "category" in self._mapping.keys:
            return
        sections = {index: self._drafts[index].section for index in self._refs if self._drafts[index].section}
        prices = {}
        if may_create_rate and ColumnRole.ACTIVITIES not in self._mapping.roles.values():
            prices = find_section_prices((name, self._read_full_price(index)) for index, name in sections.items())
        needs_rates = not set(prices.values()) <= set(self._dues.rate_amounts.values())

        for index, section in sections.items():
            if self._refs[index] < 0 and (
                self.rates.find_name(section) in self.rates.names or (needs_rates and section in prices)
            ):
                self._drafts[index].values.setdefault("category", section)

    def _read_fee_columns(self, *, may_create_rate: bool) -> None:
        """Give the lines that name no rate the one above their tick or price, or a first one if the club has none."""
        if not (self._dues and self._has_only_persons) or self._orders.is_order_list:
            return
        headers = self._source.table.headers
        fees = [position for position, role in self._mapping.roles.items() if role is ColumnRole.FEE]
        needs_rate = may_create_rate and not self._dues.rate_amounts and "category" not in self._mapping.keys
        needs_rate = needs_rate and (
            bool(self._line_activities) or any(self._dues.read_price(self._get_cells(index)) for index in self._refs)
        )

        for index in self._refs:
            values = self._drafts[index].values
            for position in fees:
                name = self.rates.find_name(headers[position])
                if name and len(fees) > 1 and not is_blank(self._get_cells(index)[position]):
                    values.setdefault("category", name)
                    self._pop_extra(self._drafts[index], position)
            if needs_rate:
                values.setdefault("category", for_document(pgettext("of a person", "Membership")))

    def _list_price_questions(self) -> tuple[tuple[RateQuestion, ...], tuple[RateQuestion, ...]]:
        """Return the questions on unknown rates and on unknown activities, with the prices that the list suggests."""
        rates = self.rates.list_questions()
        activities = self.activities.list_questions()
        if not (rates or activities) or not self._dues or self._orders.is_order_list:
            return rates, activities

        dues = self._dues
        column_prices = find_column_prices(row.cells for row in self._source.table.rows)
        proposals = PriceProposals(
            self._source.table.headers, self._mapping.roles, dues.rate_amounts, dues.activity_amounts, column_prices
        )
        relatives = self._links.group_relatives() if self._links else None
        for index, ref in self._refs.items():
            cells = self._get_cells(index)
            rate = self._drafts[index].values.get("category") or self._default_rate
            is_partial = ColumnRole.AMOUNT_DUE not in self._mapping.roles.values() and self._has_price_columns
            total = None if is_partial else dues.read_price(cells)
            family = relatives.get(ref) if relatives else frozenset((ref,))
            proposals.add_line(cells, rate, total, self._line_activities.get(index, ()), family)
        rates, activities = proposals.complete(rates, activities)

        rate_header, activity_header = get_price_headers()
        return (
            propose_exported_prices(self._source.table, rate_header, rates),
            propose_exported_prices(self._source.table, activity_header, activities),
        )

    @cached_property
    def _has_price_columns(self) -> bool:
        positions = [position for position, role in self._mapping.roles.items() if role in PRICE_ROLES]
        return any(sum_cell(row.cells[position]) for row in self._source.table.rows for position in positions)

    def _resolve_rates(self, default_rate: str) -> None:
        """Give each line the name of its rate, and note how many new members get the first rate for want of one."""
        if not self._has_only_persons and "category" not in self._mapping.keys:
            return
        defaulted_count = 0
        for index, ref in sorted(self._refs.items()):
            values = self._drafts[index].values
            price = self._read_rate_price(index)
            if not values.get("category") and ref < 0 and self._has_only_persons and self._dues:
                values["category"] = find_rate_by_price(self._dues.rate_amounts, price)
            if not values.get("category"):
                defaulted_count += ref < 0
            elif self._drafts[index].kind is PartyKind.PERSON:
                values["category"] = self.rates.resolve(values["category"], asks=self._has_only_persons, price=price)
        if defaulted_count and self._has_only_persons and len(self.rates.names) > 1:
            self._file_warnings.append(
                ngettext(
                    "The list gives no rate for {count} person, who gets the rate “{rate}”.",
                    "The list gives no rate for {count} people, who get the rate “{rate}”.",
                    defaulted_count,
                    rate=default_rate,
                )
            )

    def _plan_links(self, session: Session, default_rate: str) -> FamilyLinks | None:
        """Read the guardians' columns and propose households; None if the list has no persons."""
        indexes = {ref: index for index, ref in self._refs.items() if self._drafts[index].kind is PartyKind.PERSON}
        if not indexes or not self._source.member_kind.has_persons:
            return None
        drafts = {ref: self._drafts[index] for ref, index in indexes.items()}
        links = FamilyLinks(session, drafts, default_rate, self._answers, self._today)
        roles = {position: role for position, role in self._mapping.roles.items() if role in GUARDIAN_ROLES}
        if roles:
            for index, draft in enumerate(self._drafts):
                cells = self._get_cells(index)
                filled = {position: cells[position] for position in roles if cells[position]}
                by_role: dict[ColumnRole, str] = {roles[position]: cell for position, cell in filled.items()}
                ref = self._refs.get(index, 0)
                if self._keeps_family(ref) or (ref in self._exported_refs and ColumnRole.GUARDIAN not in by_role):
                    is_used = True
                else:
                    is_used = bool(filled) and ref in drafts and links.read_guardian(ref, by_role)
                for position, cell in filled.items():
                    self._pop_extra(draft, position)
                    if not is_used and any(map(str.isalnum, cell)):
                        draft.add_note(get_column_title(self._source.table, position), cell)
            self._read_other_parents(links, indexes)
        self._read_heads(links)
        if "payer_last_name" in self._orders.positions:
            links.propose_payers({ref: self._get_cells(index) for ref, index in indexes.items()}, self._orders)
        # A couple that was split by an earlier import, and has parted since, is only proposed again.
        split_lines = {proposal.line for proposal in self._split_proposals}
        couples = [
            couple
            for index in indexes.values()
            if self._drafts[index].line in split_lines
            if (couple := self._get_couple(index))
        ]
        fees = [position for position, role in self._mapping.roles.items() if role is ColumnRole.FEE]
        fee_payers = {ref for ref, index in indexes.items() for fee in fees if sum_cell(self._get_cells(index)[fee])}
        links.propose_households([*couples, *self._read_households(links)], self._exported_refs, fee_payers)
        return links

    def _read_heads(self, links: FamilyLinks) -> None:
        """Attach each person to the adult named under « Rattaché à », unless an earlier import did it."""
        for index, position, cell in self._take_cells(ColumnRole.ATTACHED_TO):
            draft = self._drafts[index]
            ref = self._refs[index]
            head_ref = links.find_head(ref, cell) if draft.kind is PartyKind.PERSON else None
            if head_ref is None:
                draft.add_note(get_column_title(self._source.table, position), cell)
            elif self._options.remember(ref, "head", normalize(cell)):
                links.attach(ref, head_ref)

    def _read_other_parents(self, links: FamilyLinks, indexes: Mapping[int, int]) -> None:
        """Take the other parent as the guardian on the lines, given by reference, that do not name the first."""
        refs = [ref for ref in indexes if not links.has_guardian(ref)]
        if not refs:
            return

        roles = detect_other_parent_roles(self._source.table, self._mapping, self._source.member_kind)
        for ref in refs:
            cells = self._get_cells(indexes[ref])
            by_role = {role: cells[position] for position, role in roles.items() if cells[position]}
            if ColumnRole.GUARDIAN in by_role:
                links.read_guardian(ref, by_role)

    def _get_couple(self, index: int) -> tuple[int, int] | None:
        """Return the references of the two people of a split line if both are imported, else None."""
        first = index - self._drafts[index].is_second
        is_split = first + 1 < len(self._drafts) and self._drafts[first + 1].is_second
        if is_split and first in self._refs and first + 1 in self._refs:
            return self._refs[first], self._refs[first + 1]
        return None

    def _describe_links(self, index: int) -> list[Difference]:
        """Return the changes to a member's household, guardian, activities and discount."""
        if index not in self._refs:
            return []
        links = self._links.describe(self._refs[index]) if self._links else []
        return [*links, *self._options.describe(self._refs[index])]

    def _plan_custom_fields(self) -> dict[str, ExtraKind]:
        """Return the type of each custom field to create, by name, and convert the imported values to it."""
        drafts = [self._drafts[index] for index in sorted(self._refs)]
        if KEPT_AS_EXTRA not in self._mapping.keys:
            return {}
        extras = [draft.values.get(KEPT_AS_EXTRA, {}) for draft in drafts]
        names = dict.fromkeys(name for extra in extras for name in extra)
        typed = guess_custom_fields(extras, self._fields, self._today) if self._has_only_persons else []
        if typed:
            for draft in drafts:
                extra = draft.values.get(KEPT_AS_EXTRA, {})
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
            if (changed := self._get_target_party_id(index, doubt)) is not None:
                if holders.get(plain, changed) != changed or (plain in seen and plain not in holders):
                    del draft.values["number"]
                    draft.add_warning(
                        _("The number {number} is already in use. The member keeps the current number.", number=number)
                    )
                seen.add(plain)
                continue
            is_taken = plain in seen or (
                plain in holders and self._resolve_action(index, doubt) is MemberImportAction.CREATE
            )
            if doubt is None or not doubt.is_repeat:
                seen.add(plain)
            if is_taken:
                del draft.values["number"]
                draft.add_warning(
                    _("The number {number} is already in use. The member will get another number.", number=number)
                )

    def _open_payments(self, session: Session, *, may_set_amounts: bool) -> ListedPayments | None:
        """Return the reader of the dues, which are in the columns that fill no field; None for a list of refusals."""
        table = self._source.table
        roles = self._mapping.roles
        if self._is_opt_out:
            return None
        taken = {*self._mapping.own, *(self._mapping.asked - roles.keys())}
        source = ListedDuesSource(
            table=table,
            keys=["" if position in taken else key for position, key in enumerate(self._mapping.keys)],
            today=self._today,
            answers=self._answers,
            roles=roles,
            records_payments=self._mapping.records_dues,
            may_set_amounts=may_set_amounts,
            was_imported=self._source.was_imported,
            order_columns=self._orders if self._orders.is_order_list else None,
        )
        return next((read(session, source) for read in LISTED_PAYMENTS.all()), None)

    def _load_known_values(self, unit: ReadUnit) -> dict[int, tuple[str, dict[str, Any]]]:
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
            known[index] = (record.get("category", ""), {key: values[key] for key in ("headcount",) if key in values})
            if any(values.get(key, value) != value for key, value in record.items()):
                differing[index] = party_id
        for index, change in self._iter_updates(unit, differing):
            known[index][1].update({key: change.values[key] for key in ("category", "state") if key in change.values})
        return known

    def _iter_listed_members(self, known: Dictionary[int, tuple[str, dict[str, Any]]]) -> Iterator[ListedMember]:
        firsts = {index: index for index in self._refs}
        firsts |= {index: first for index, first in self._repeats.items() if first in firsts}
        relatives = self._links.group_relatives() if self._links else None
        for index, first in sorted(firsts.items()):
            draft = self._drafts[index]
            ref = self._refs[first]
            former_rate, values = known.get(first, ("", self._drafts[first].values))
            yield ListedMember(
                position=index,
                cells=self._get_cells(index),
                ref=ref,
                values=values,
                rate_sharers=self._links.list_rate_sharers(ref) if self._links else frozenset((ref,)),
                couple=frozenset(self._get_couple(index) or ()),
                own_columns=draft.couple.own_columns if draft.couple else frozenset(),
                name=draft.name,
                former_rate=former_rate,
                activities=self._options.activities.get(ref),
                discount=self._options.discounts.get(ref),
                has_discount=ref in self._options.discounted_refs,
                new_household=self._links.get_new_household(ref) if self._links else frozenset(),
                imported_hashes=self._last_hashes.get(ref, ""),
                may_have_paid=not is_unpaid_section(draft.section),
                relatives=relatives.get(ref) if relatives else frozenset(),
                activity_columns=self._line_activities.get(index, ()),
            )

    def _compare_dues(self, unit: ReadUnit) -> None:
        """Fill the dues results by draft index. Cells that become dues or payments leave the extra values."""
        table = self._source.table
        if not self._dues:
            return
        iter_lines = partial(self._iter_listed_members, self._load_known_values(unit))
        new_prices = NewPrices(self.rates.list_new_rates(), self.activities.list_new_rates())
        results = dict(self._dues.compare(iter_lines, new_prices))
        self._settled = results
        for index, settled in results.items():
            self._drafts[index].warnings = tuple(dict.fromkeys((*self._drafts[index].warnings, *settled.warnings)))
            kept = self._drafts[index].values.get(KEPT_AS_EXTRA, {})
            titles = (self._mapping.get_extra_field_name(table, position) for position in settled.columns)
            self._payment_cells[index] = {title: kept.pop(title) for title in titles if title in kept}
        if self._has_only_persons and self._mapping.records_dues and self._dues.columns:
            self._move_payment_remarks_to_notes(self._dues.columns, results)

    def _move_payment_remarks_to_notes(
        self, columns: Iterable[int], results: Dictionary[int, LinePaymentsPreview]
    ) -> None:
        """Keep cells such as « avec JP » in the notes, since a field « payé » would contradict the payments."""
        positions = sorted(columns)
        for index, draft in enumerate(self._drafts):
            cells = self._get_cells(index)
            used = results[index].columns if index in results else ()
            for position in positions:
                self._pop_extra(draft, position)
                cell = cells[position]
                is_plain = normalize(cell) in ("non", "n", "0", "-")
                if cell and position not in used and not is_plain:
                    draft.add_note(get_column_title(self._source.table, position), cell)

    def _iter_updates(
        self, unit: ReadUnit, party_ids: Dictionary[int, int]
    ) -> Iterator[tuple[int, MemberImportUpdate]]:
        """Yield ``(draft index, update)`` for matched lines, given by index, loading the members in batches."""
        common_options: dict[str, Any] = {"with_roles": "contact.1.roles" in self._mapping.keys}
        common_options |= {"manual_edits": self._manual_edits, "former": self._former}
        common_options["reaches_contacts"] = has_contact_detail_columns(self._mapping.keys)
        differently_named = self._matches.doubts.keys() | self._matches.matched_by_user
        payments: dict[int, list[Difference]] = defaultdict(list)
        for index, settled in self._settled.items():
            payments[self._repeats.get(index, index)] += settled.payments
        members = list(party_ids.items())
        family_contacts = load_family_contacts(unit.session, self._today) if members else {}
        consents = format_consent_cells(unit.session) if members and "consents" in self._mapping.keys else {}
        for batch in (
            dict(members[start : start + MAX_IDS_IN_QUERY]) for start in range(0, len(members), MAX_IDS_IN_QUERY)
        ):
            current = load_existing_members(unit.session, set(batch.values()), self._today)
            for index, party_id in batch.items():
                draft = self._drafts[index]
                if party_id in family_contacts:
                    drop_relative_details(draft, family_contacts[party_id])
                # Overwrite an old « Payé : non » on the record of a member who has now paid.
                stored_extra = current[party_id].values.get(KEPT_AS_EXTRA) or {}
                if stale := {
                    title: cell for title, cell in self._payment_cells.get(index, {}).items() if title in stored_extra
                }:
                    draft.values[KEPT_AS_EXTRA] = draft.values.get(KEPT_AS_EXTRA, {}) | stale
                # On a line that matches for certain, « merge » means that the file's values win.
                is_right = index in self._matches.party_ids and self._choices.get(draft.key) is MemberImportAction.MERGE
                only_fills = self._only_fills and not is_right and index not in self._matches.doubts
                only_fills = only_fills and draft.line not in self._whole_names
                options = common_options | {"only_fills": only_fills, "prefers_file": is_right}
                options["imported_hashes"] = self._last_hashes.get(party_id, "")
                change = compare_with_member(
                    draft, current[party_id], self._today, keeps_name=index in differently_named, **options
                )
                if joined_on := self._earlier_joining.get(party_id):
                    change.set_value("joined_on", current[party_id].values.get("joined_on"), joined_on)
                change.differences += (*self._describe_links(index), *payments.get(index, ()))
                self._compare_newsletter(draft, change)
                change.differences += self._image_consents.describe(party_id, draft.values.get(IMAGE_KEY))
                change.warnings += self._image_consents.list_warnings(party_id, draft.values.get(IMAGE_KEY))
                warn_about_ignored_history(change, draft.values, consents.get(party_id, ""))
                change.manual_edits = {}
                change.former = None
                # A warning about money is repeated at each import.
                repeated = self._settled[index].warnings if index in self._settled else ()
                change.warnings[:0] = [
                    text for text in draft.warnings if text in repeated or not change.was_imported(text)
                ]
                yield index, change

    def _compare_newsletter(self, draft: MemberImportDraft, change: MemberImportUpdate) -> None:
        if (answer := draft.values.get(NEWSLETTER_KEY)) is None:
            return
        if self._consents.list_changed_parties(change.current.party_id, answer):
            change.differences += self._describe_newsletter(draft)
        elif self._consents.has_later_consent(change.current.party_id, answer):
            change.warnings.append(_("The list says that the newsletter is refused, but it was accepted since."))
        elif self._consents.has_later_refusal(change.current.party_id, answer):
            change.warnings.append(
                _("The list says that the newsletter is accepted. The refusal on the record is kept.")
            )

    @staticmethod
    def _describe_newsletter(draft: MemberImportDraft) -> list[Difference]:
        answer = draft.values.get(NEWSLETTER_KEY)
        return [Difference(label=_("Consents"), before="", after=answer.label)] if answer else []

    def _iter_decision_notes(self) -> Iterator[str]:
        """Yield a sentence on the refusals that the import notes, and one on the deaths."""
        refusing = [
            index
            for index, ref in self._refs.items()
            if (answer := self._drafts[index].values.get(NEWSLETTER_KEY))
            if answer.refuses and self._consents.list_changed_parties(ref, answer)
        ]
        yield from self.deciding.iter_tick_notes()
        if refusing:
            yield _("These members will not get the newsletter: {names}.", names=self._format_names(refusing))
        written = self._changed | {index: self._drafts[index].values for index in self._created}
        if deceased := [index for index, values in written.items() if values.get("state") is State.DECEASED]:
            yield _("These memberships end with a death: {names}.", names=self._format_names(deceased))

    @screen_language()
    def build_report(self, *, is_written: bool) -> ImportReport:
        """Build the import report: the status of each line, and notes on the whole file."""
        notes = [*self._source.table.warnings, *self._file_warnings, *(self._dues.notes if self._dues else ())]
        notes += self._iter_decision_notes()
        if "order" in self._orders.positions and self._dues and not self._dues.columns:
            notes.append(_("The amounts of these orders are missing or not understood. No payment is imported."))
        if self._source.was_imported:
            notes.insert(0, _("This file was already imported. Your changes will be kept."))
        if not self._source.table.has_header and not set(_IDENTIFYING_KEYS) & set(self._mapping.keys):
            notes.append(_("This file has no headers and no contact details. Check that it lists your members."))
        if self._categories:
            names = format_list([f"« {name} »" for name in self._categories])
            notes.append(_("New categories: {names}. Choose in Settings whether they vote and pay dues.", names=names))
        proposals = [*self._split_proposals, *(self._links.proposals if self._links else ())]
        titles = list_skipped_columns(self._source.table, self._mapping)
        if any(proposal.is_guardian for proposal in proposals):
            titles = [title for title in titles if title not in self._orders.payer_headers]
        if titles:
            notes.append(_("Columns not imported: {columns}.", columns=", ".join(titles)))
        if minors := self._links.list_minors_without_guardian() if self._links else []:
            notes.append(
                ngettext(
                    "{count} minor has no legal guardian: {names}. You can add one on the record after the import.",
                    "{count} minors have no legal guardian: {names}. You can add one on each record after the import.",
                    len(minors),
                    names=", ".join(minors[:_MAX_NAMED_MINORS]) + (", etc" if len(minors) > _MAX_NAMED_MINORS else ""),
                )
            )
        asks_payments = self._dues is not None and self._mapping.records_dues is not False
        payment_questions = self._dues.list_value_questions() if self._dues and asks_payments else ()
        rate_questions, activity_questions = self._list_price_questions()
        headers = self._source.table.headers
        lines = [self._get_cells(index) for index in (*self._refs, *self._repeats) if not self._drafts[index].is_second]
        ambiguous = self._dues.ambiguous_columns if self._dues else ()
        currency = get_currency(self._source.currency)
        former_refs = {ref for index, ref in self._refs.items() if self._drafts[index].values.get("state") in ENDED}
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
            activity_names=tuple(self.activities.names),
            season=self._dues.summarize_season() if self._dues else ListedSeasonSummary(),
            value_questions=(*self.deciding.list_unknown_values(), *payment_questions),
            proposals=tuple(sorted(proposals, key=lambda proposal: proposal.line)),
            new_fields=tuple(self._new_fields),
            undecided_count=len(self.list_undecided_lines()),
            was_imported=self._source.was_imported,
            is_written=is_written,
            counts=self._count_statuses(),
            to_create=len(self._created),
            to_change=len(self._changed),
            member_count=len(set(self._refs.values()) - former_refs),
            former_count=len(former_refs),
        )

    def _date_departures(self, session: Session) -> None:
        """End before the running season the new former members whose line has no date, and say so.

        A history of states needs a date, and today's would count them among the season's members and departures.
        """
        last_day = load_season_finder(session, self._today)(None).starts_on - timedelta(days=1)
        for index in self._created:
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
        return [
            index
            for index, draft in enumerate(self._drafts)
            if not draft.reasons
            and index not in matched
            and (
                not (self._choices or index in doubts)
                or self._resolve_action(index, doubts.get(index)) is MemberImportAction.CREATE
            )
        ]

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
        return LineStatus.CHANGED if index in self._changed else LineStatus.UNCHANGED

    def _build_line(self, index: int) -> ImportLine:
        draft = self._drafts[index]
        doubt = self._matches.doubts.get(index)
        change = self._changes.get(index)
        is_right = index in self._matches.party_ids and self._choices.get(draft.key) is MemberImportAction.MERGE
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
            twin=self._add_evidence(draft, doubt.candidate) if doubt else None,
            choice=MemberImportAction.MERGE if is_right else self._resolve_action(index, doubt),
            done=draft.done,
            needs_choice=doubt is not None and index not in self._matches.repeated and draft.key not in self._choices,
            is_held=is_right or bool(change and change.is_held and doubt is None),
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

        if not self._has_only_persons:
            return differences
        rate = (BY_KEY["category"].label, self._drafts[index].values.get("category"))
        return [
            replace(entry, label=_("Rate")) if (entry.label, entry.after) == rate else entry for entry in differences
        ]

    def _list_field_differences(self, index: int) -> Sequence[Difference]:
        if index in self._members:
            return self._changes[index].differences if index in self._changed else []
        lines = (index, *(position for position, first in self._repeats.items() if first == index))
        payments = [
            payment for position in lines if position in self._settled for payment in self._settled[position].payments
        ]
        fields = describe_new_member(self._drafts[index], self._today)
        fields += self._image_consents.describe(None, self._drafts[index].values.get(IMAGE_KEY))
        return [*fields, *self._describe_newsletter(self._drafts[index]), *self._describe_links(index), *payments]

    def prepare(self, unit: WriteUnit) -> str:
        """Write what the list's dues depend on. Return a note if the list must then be read again, else ""."""
        return self._dues.prepare(unit) if self._dues else ""

    @screen_language()
    def add_totals(self, session: Session, report: ImportReport) -> ImportReport:
        """Return the report with the debts and totals of the written list, and a note if its own total differs."""
        totals = self._dues.load_totals(session, self._party_ids) if self._dues else None
        report = replace(report, debts=self.debts, totals=totals, total_warning=self._source.sheet_warning)

        other_rows = (self._get_cells(index) for index, draft in enumerate(self._drafts) if draft.reasons)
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
        """Insert the new members, then apply the changes and payments. Raises if the progress is cancelled."""
        paid_on = self._answers.paid_on or get_default_payment_date(self._today)
        if paid_on > self._today:
            raise UserError(N_("The date of the payments is in the future. Choose today or an earlier day."))
        for name, kind in self._new_fields.items():
            declare_custom_fields(unit, [name], kind)
        if self._dues:
            self._dues.add_prices(unit)
        drafts = [self._drafts[index] for index in self._created]
        groups = ImportGroupIds.load_or_create(unit, self._values_to_write)
        ids = insert_imported_members(unit, drafts, groups, self._today, self._progress)
        for done, index in enumerate(self._changed):
            self._progress.update(done, len(self._changed), _("Updating the members"))
            apply_member_change(unit, self._changes[index], groups, self._territory, self._today)
        written = zip((*ids, *map(self._members.__getitem__, self._changed)), self._values_to_write, strict=True)
        set_parents_by_name(unit, ((id_, values.get("parent", "")) for id_, values in written))
        parties = self._members | dict(zip(self._created, ids, strict=True))
        for index, party_id in parties.items():
            if answer := self._drafts[index].values.get(NEWSLETTER_KEY):
                self._consents.record(unit, party_id, answer, self._source.file_name, self._today)
            image_answer = self._drafts[index].values.get(IMAGE_KEY)
            self._image_consents.record(unit, party_id, image_answer, self._source.file_name, self._today)
        self.imported_hashes = {
            str(id_): marks for position, id_ in parties.items() if (marks := self._hash_line(position))
        }
        # Nothing but their place on the line tells « M. et Mme DUVAL » apart at the next import.
        for index, party_id in parties.items():
            draft = self._drafts[index]
            if draft.couple and self._get_couple(index) and not any(name.first_name for name in draft.couple.names):
                self._namesake_ids[hash_draft(draft)] = party_id
        new_ids = {self._refs[index]: party_id for index, party_id in zip(self._created, ids, strict=True)}
        if self._links:
            self._links.write(unit, new_ids)
        self._options.write(unit, new_ids)
        if self._dues:
            self._party_ids.update(ids)
            line_keys = {party_id: self._drafts[index].key for index, party_id in parties.items()}
            parties |= {position: parties[first] for position, first in self._repeats.items() if first in parties}
            self._record_dues(unit, parties, new_ids, paid_on)
            self.debts = self._dues.settle(unit, line_keys)
            for debt in self.debts:
                if debt.is_settled(self._answers.owing):
                    self._settled_keys |= debt.line_keys

    def _hash_line(self, index: int) -> str:
        amounts = self._settled[index].hashes if index in self._settled else ()
        options = self._options.hashes.get(self._refs[index], ())
        return " ".join((hash_draft_values(self._drafts[index]), *options, *amounts)).strip()

    def _record_dues(self, unit: WriteUnit, parties: dict[int, int], new_ids: dict[int, int], paid_on: date) -> None:
        """Enrol, and record the payments. Cells that cannot become one are kept on the record as written."""
        assert self._dues is not None
        shown_notes = set(self._dues.notes)
        unrecorded = self._dues.record(unit, new_ids, self._source.file_name, paid_on)
        self.payments = self._dues.recorded
        self.notes += tuple(note for note in self._dues.notes if note not in shown_notes)
        table = self._source.table
        for index in self._settled.keys() & unrecorded.keys():
            party = unit.get(Party, parties[index])
            cells = self._get_cells(index)
            extra = {
                self._mapping.get_extra_field_name(table, position): cells[position]
                for position in self._settled[index].columns
            }
            declare_custom_fields(unit, extra)
            party.extra = party.extra | extra
        if unrecorded:
            self.notes += (
                _(
                    "The payment of {names} is only noted on their record. {reason}",
                    names=self._format_names(unrecorded),
                    reason=next(filter(None, unrecorded.values()), ""),
                ).strip(),
            )

    def _format_names(self, lines: Iterable[int]) -> str:
        return format_first_few_names(list(dict.fromkeys(self._drafts[index].name for index in lines)))


def _load_territory(session: Session) -> Territory:
    return session.scalar(select(Association.territory)) or Territory.METROPOLE
