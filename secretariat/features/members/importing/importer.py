"""Run one member import: parse the lines, match them, compute the changes and write them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from datetime import date
from functools import cache, partial
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.disk_backed_map import DiskBackedMap
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.rules import Territory
from secretariat.features.members.hookspecs import LISTED_PAYMENTS, LinePaymentsPreview
from secretariat.features.members.importing.absent_and_deleted_members import (
    flag_deleted_members,
    format_absent_members_note,
    format_first_few_names,
    warn_about_existing_contacts,
)
from secretariat.features.members.importing.apply_import import (
    ImportGroupIds,
    add_custom_fields,
    apply_member_change,
    find_new_categories,
    insert_imported_members,
    link_to_parent_groups,
)
from secretariat.features.members.importing.column_mapping import (
    MemberColumnMapping,
    describe_mapping,
    list_skipped_columns,
)
from secretariat.features.members.importing.duplicate_detection import match_drafts
from secretariat.features.members.importing.enum_parsing import is_unpaid_section
from secretariat.features.members.importing.exact_matching import (
    hash_draft,
    load_member_identities,
    load_previous_matches,
    redirect_merged_numbers,
)
from secretariat.features.members.importing.existing_member_values import (
    MAX_IDS_IN_QUERY,
    load_existing_members,
    load_manual_edits,
)
from secretariat.features.members.importing.importable_fields import KEPT_AS_EXTRA, get_export_header
from secretariat.features.members.importing.imported_line_draft import LARGE_VALUE_KEYS, MemberImportDraft
from secretariat.features.members.importing.imported_value_hashes import hash_draft_values, load_imported_hashes
from secretariat.features.members.importing.member_builder import has_contact_detail_columns
from secretariat.features.members.importing.member_comparison import (
    MemberImportUpdate,
    compare_with_member,
    describe_new_member,
    iter_match_evidence,
)
from secretariat.features.members.importing.repeated_lines import (
    SuspectedDuplicate,
    format_postcode_and_city,
    merge_repeated_draft,
    strip_leading_zeros,
)
from secretariat.features.members.importing.row_parser import MemberRowParser
from secretariat.features.members.importing.rows import (
    Difference,
    ImportDuplicateCandidate,
    ImportLine,
    ImportReport,
    LazyLines,
    LineStatus,
    MemberImportAction,
    MemberImportSource,
)
from secretariat.features.members.importing.wrong_file_detection import (
    build_no_name_error,
    check_is_member_list,
    drop_foreign_numbers,
    drop_line_numbers,
    format_side_list_warning,
)
from secretariat.features.members.models import Party
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.rules.extra_fields import ExtraField, parse_extra_values
from secretariat.features.members.rules.field_definitions_and_defaults import (
    CONTACT_DETAIL,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)

_IDENTIFYING_KEYS = list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION)


class MemberImporter:
    """Parse and match a file's lines on construction, then report or write the changes."""

    def __init__(
        self,
        unit: ReadUnit,
        today: date,
        source: MemberImportSource,
        mapping: MemberColumnMapping,
        choices: Dictionary[int, MemberImportAction],
        progress: Progress | None,
        takes_doubtful: bool,
    ) -> None:
        self._today, self._takes_doubtful = today, takes_doubtful and not source.was_imported
        self._source, self._mapping, self._choices = source, mapping, choices
        self._progress = progress or Progress()
        self._territory = _load_territory(unit.session)
        check_is_member_list(source.table, source.file_name)
        wanted = {line for line, choice in choices.items() if choice is MemberImportAction.CREATE}
        existing = load_member_identities(unit.session)
        names = {row.folded_name for row in existing}
        reader = MemberRowParser(
            source.table, mapping, today=today, territory=self._territory, members=wanted, names=names
        )
        self._drafts = list(self._iter_drafts(reader, load_extra_fields(unit.session)))
        self._file_warnings = reader.column_warnings
        if self._drafts and not any(draft.name for draft in self._drafts):
            raise build_no_name_error(source.table)
        if "parent" in mapping.keys:
            self._keep_unknown_groups(names)
        ranks = drop_line_numbers(self._drafts, existing)
        redirect_merged_numbers(unit.session, self._drafts)
        self._manual_edits = load_manual_edits(unit.session)
        self._matches = match_drafts(
            self._drafts, existing, self._manual_edits, load_previous_matches(unit.session), self._progress
        )
        candidate_ids = {doubt.candidate.party_id for doubt in self._matches.doubts.values()}
        self._candidates = {row.id: row for row in existing if row.id in candidate_ids}
        flag_deleted_members(unit.session, self._drafts, self._matches, was_imported=source.was_imported)
        warn_about_existing_contacts(unit.session, self._drafts, self._matches)
        foreign = drop_foreign_numbers(self._drafts, self._matches, {row.id: row.number for row in existing})
        self._file_warnings += filter(None, [format_side_list_warning(source.table), ranks, foreign])
        self._file_warnings += filter(None, [format_absent_members_note(unit.session, existing, self._matches)])
        self._only_fills = source.was_imported or bool(foreign)
        self._drop_taken_numbers({strip_leading_zeros(row.number): row.id for row in existing if row.number})
        self._members = {
            index: party_id
            for index in sorted(self._matches.party_ids.keys() | self._matches.doubts.keys())
            if (party_id := self._get_target_party_id(index, self._matches.doubts.get(index))) is not None
        }
        self._created = self._list_new_indexes()
        self._repeats = {
            index: first
            for index, first in self._matches.repeated.items()
            if self._resolve_action(index, self._matches.doubts[index]) is not MemberImportAction.CREATE
        }
        readers = LISTED_PAYMENTS.all() if KEPT_AS_EXTRA in mapping.keys else ()  # payments are in extra columns
        self._dues = next((read(unit.session, source.table, mapping.keys, today) for read in readers), None)
        self._payment_cells: dict[int, dict[str, str]] = {}  # the cells that became payments, by their titles
        self._settled = self._compare_dues()
        for index, first in self._repeats.items():
            with self._drafts[first].edit_values():
                merge_repeated_draft(self._drafts[first], self._drafts[index].with_all_values())
        self._changes: dict[int, MemberImportUpdate] | DiskBackedMap[MemberImportUpdate] = (
            DiskBackedMap() if source.table.is_spooled else {}
        )
        # new values of changed members, without the large ones
        self._changed: dict[int, dict[str, Any]] = {}
        for index, change in self._iter_updates(unit):
            if change.differences or change.warnings:
                self._changes[index] = change
            if change.differences:
                self._changed[index] = {
                    key: value for key, value in change.values.items() if key not in LARGE_VALUE_KEYS
                }
        self._values_to_write = [*(self._drafts[index].values for index in self._created), *self._changed.values()]
        self._categories = find_new_categories(unit.session, self._values_to_write)
        self.notes: tuple[str, ...] = ()
        self.payments = 0
        self.imported_hashes: dict[str, str] = {}

    @property
    def merged(self) -> dict[str, int]:
        """Return the party id that the user chose for each possible duplicate, by line hash; 0 for skipped lines."""
        decisions = {
            position: 0
            for position in (range(len(self._drafts)) if self._choices else ())
            if self._is_skipped(position)
        }
        decisions |= {
            position: party_id for position, party_id in self._members.items() if position in self._matches.doubts
        }
        return {
            hash_draft(self._drafts[position]): party_id
            for position, party_id in decisions.items()
            if position not in self._matches.party_ids
        }

    def _iter_drafts(self, reader: MemberRowParser, fields: Sequence[ExtraField]) -> Iterator[MemberImportDraft]:
        """Yield the drafts, parsing columns named like a custom field as that field's type."""
        titles = {normalize(field.title) for field in fields} if KEPT_AS_EXTRA in self._mapping.keys else ()
        is_custom = cache(lambda title: normalize(title) in titles)
        spool: DiskBackedMap[dict[str, Any]] | None = DiskBackedMap() if self._source.table.is_spooled else None
        for draft in reader.iter_drafts(self._progress):
            if titles and any(map(is_custom, draft.values.get(KEPT_AS_EXTRA, ()))):
                draft.values[KEPT_AS_EXTRA], warnings = parse_extra_values(
                    draft.values[KEPT_AS_EXTRA], fields, self._today
                )
                draft.warnings += tuple(warnings)
            if spool is not None:
                draft.spool_large_values(spool)
            yield draft

    def _keep_unknown_groups(self, members: set[str]) -> None:
        """Keep a parent group that names no member, e.g. « Groupe : Bureau », as extra information."""
        members = members | {draft.match_key for draft in self._drafts}
        title = get_export_header("parent")
        for draft in self._drafts:
            if (name := draft.values.get("parent")) and name_key(name) not in members:
                with draft.edit_values() as values:
                    values.setdefault(KEPT_AS_EXTRA, {})[title] = values.pop("parent")

    def _get_target_party_id(self, index: int, doubt: SuspectedDuplicate | None) -> int | None:
        """Return the id of the member that a line changes, matched automatically or by the user, or None."""
        if doubt is None:
            return None if self._is_skipped(index) else self._matches.party_ids.get(index)
        return doubt.candidate.party_id if self._resolve_action(index, doubt) is MemberImportAction.MERGE else None

    def _is_skipped(self, index: int) -> bool:
        """Return whether the user chose to skip a line."""
        return self._choices.get(self._drafts[index].line) is MemberImportAction.SKIP

    def _resolve_action(self, index: int, doubt: SuspectedDuplicate | None) -> MemberImportAction:
        if doubt is None:
            return MemberImportAction.SKIP if self._is_skipped(index) else MemberImportAction.CREATE
        chosen = self._choices.get(self._drafts[index].line)
        if chosen is None:
            chosen = (
                MemberImportAction.SKIP if doubt.is_repeat or not self._takes_doubtful else MemberImportAction.CREATE
            )
        if chosen is MemberImportAction.MERGE and doubt.candidate.party_id is None:
            return MemberImportAction.SKIP
        return chosen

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
                        _("The number {number} is taken: the member keeps the one it has.", number=number)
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
                draft.add_warning(_("The number {number} is taken: the member gets another one.", number=number))

    def _compare_dues(self) -> dict[int, LinePaymentsPreview]:
        """Return the dues results by draft index. Cells that become payments are removed from the extra values."""
        table = self._source.table
        if not self._dues:
            return {}
        firsts = {position: position for position in (*self._members, *self._created)}
        firsts |= {position: first for position, first in self._repeats.items() if first in firsts}
        lines = (
            (position, table.rows[position].cells, self._members.get(first, 0), first)
            for position, first in firsts.items()
            if not is_unpaid_section(self._drafts[position].section)
        )
        results = dict(self._dues.compare(lines, lambda first: self._drafts[first].values))
        for index, settled in results.items() if self._mapping.records_dues is not False else ():
            self._drafts[index].warnings += settled.warnings
        if not self._mapping.records_dues:
            return {}
        for index, settled in results.items():
            with self._drafts[index].edit_values() as values:
                kept = values.get(KEPT_AS_EXTRA, {})
                titles = (self._mapping.get_extra_field_name(table, position) for position in settled.columns)
                self._payment_cells[index] = {title: kept.pop(title) for title in titles if title in kept}
        return results

    def _iter_updates(self, unit: ReadUnit) -> Iterator[tuple[int, MemberImportUpdate]]:
        """Yield ``(draft index, update)`` for each matched line, loading the members in batches."""
        common_options: dict[str, Any] = {"with_roles": "contact.1.roles" in self._mapping.keys}
        common_options["hands"] = self._manual_edits
        common_options["reaches_contacts"] = has_contact_detail_columns(self._mapping.keys)
        differently_named = self._matches.doubts.keys() | self._matches.matched_by_user
        payments: dict[int, list[Difference]] = defaultdict(list)
        for index, settled in self._settled.items():
            payments[self._repeats.get(index, index)] += settled.payments
        members = list(self._members.items())
        imported_hashes = load_imported_hashes(unit.session) if members else {}
        for batch in (
            dict(members[start : start + MAX_IDS_IN_QUERY]) for start in range(0, len(members), MAX_IDS_IN_QUERY)
        ):
            current = load_existing_members(unit.session, set(batch.values()), self._today)
            for index, party_id in batch.items():
                draft = self._drafts[index].with_all_values()
                # Overwrite an old « Payé : non » on the record of a member who has now paid.
                stored_extra = current[party_id].values.get(KEPT_AS_EXTRA) or {}
                if stale := {
                    title: cell for title, cell in self._payment_cells.get(index, {}).items() if title in stored_extra
                }:
                    draft.values[KEPT_AS_EXTRA] = draft.values.get(KEPT_AS_EXTRA, {}) | stale
                # On a line that matches for certain, « merge » means that the file's values win.
                is_right = (
                    index in self._matches.party_ids and self._choices.get(draft.line) is MemberImportAction.MERGE
                )
                only_fills = self._only_fills and not is_right and index not in self._matches.doubts
                options = common_options | {"only_fills": only_fills, "is_right": is_right}
                options["imported_hashes"] = imported_hashes.get(party_id, "")
                change = compare_with_member(
                    draft, current[party_id], self._today, keeps_name=index in differently_named, **options
                )
                change.differences += payments.get(index, ())
                change.manual_edits = {}
                change.warnings[:0] = [warning for warning in draft.warnings if not change.was_imported(warning)]
                yield index, change

    def build_report(self, *, is_written: bool) -> ImportReport:
        """Build the import report: the status of each line, and notes on the whole file."""
        notes = [*self._source.table.warnings, *self._file_warnings, *(self._dues.notes if self._dues else ())]
        if self._source.was_imported:
            notes.insert(0, _("This very file was imported before: what was changed since stays."))
        if not self._source.table.has_header and not set(_IDENTIFYING_KEYS) & set(self._mapping.keys):
            notes.append(_("Nothing in this file tells where anybody is found: check that these are your members."))
        if self._categories:
            names = format_list([f"« {name} »" for name in self._categories])
            notes.append(_("New categories: {names}. Say in the settings whether they vote and pay dues.", names=names))
        if titles := list_skipped_columns(self._source.table, self._mapping):
            notes.append(_("Columns not imported: {columns}.", columns=", ".join(titles)))
        return ImportReport(
            file_name=self._source.file_name,
            lines=LazyLines(self._build_line, len(self._drafts)),
            columns=describe_mapping(self._source.table, self._mapping),
            notes=tuple(notes),
            question=self._dues.format_question() if self._dues and not (is_written and self._settled) else "",
            was_imported=self._source.was_imported,
            is_written=is_written,
            counts=self._count_statuses(),
            to_create=len(self._created),
            to_change=len(self._changed),
        )

    def _list_new_indexes(self) -> list[int]:
        """Return the indexes of the drafts that create a member."""
        matched, doubts = self._matches.party_ids.keys() | self._matches.folded, self._matches.doubts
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
        is_right = index in self._matches.party_ids and self._choices.get(draft.line) is MemberImportAction.MERGE
        return ImportLine(
            line=draft.line,
            name=draft.name or next((contact.name for contact in draft.values.get("contacts", ())), ""),
            place=format_postcode_and_city(draft.values),
            status=self._get_status(index),
            reasons=draft.reasons if doubt is None else (doubt.reason,),
            warnings=tuple(change.warnings if change else ()) if index in self._members else draft.warnings,
            compare=partial(self._list_differences, index),
            twin=self._add_evidence(draft, doubt.candidate) if doubt else None,
            choice=MemberImportAction.MERGE if is_right else self._resolve_action(index, doubt),
            done=draft.done,
            needs_choice=doubt is not None and index not in self._matches.repeated and draft.line not in self._choices,
            is_held=is_right or bool(change and change.is_held and doubt is None),
            may_be_member=draft.may_be_member,
        )

    def _add_evidence(self, draft: MemberImportDraft, candidate: ImportDuplicateCandidate) -> ImportDuplicateCandidate:
        row = self._candidates.get(candidate.party_id or 0)
        return (
            candidate
            if row is None
            else replace(candidate, evidence=tuple(iter_match_evidence(draft.values, row._asdict())))
        )

    def _list_differences(self, index: int) -> Sequence[Difference]:
        if index in self._members:
            return self._changes[index].differences if index in self._changed else []
        lines = (index, *(position for position, first in self._repeats.items() if first == index))
        payments = [
            payment for position in lines if position in self._settled for payment in self._settled[position].payments
        ]
        return [*describe_new_member(self._drafts[index].with_all_values(), self._today), *payments]

    def write(self, unit: WriteUnit) -> None:
        """Insert the new members, then apply the changes and payments. Raises if the progress is cancelled."""
        add_custom_fields(unit, self._mapping.own.values())
        drafts = [self._drafts[index] for index in self._created]
        groups = ImportGroupIds.load_or_create(unit, self._values_to_write)
        ids = insert_imported_members(unit, drafts, groups, self._today, self._progress)
        for done, index in enumerate(self._changed):
            self._progress.update(done, len(self._changed), _("Changing the members"))
            apply_member_change(unit, self._changes[index], groups, self._territory, self._today)
        written = zip((*ids, *map(self._members.__getitem__, self._changed)), self._values_to_write, strict=True)
        named = [(id_, values["parent"]) for id_, values in written if values.get("parent")]
        unknown = sorted(set(link_to_parent_groups(unit, named)))
        self.notes = tuple(_("No member is called “{name}”: the group is left empty.", name=name) for name in unknown)
        parties = self._members | dict(zip(self._created, ids, strict=True))
        self.imported_hashes = {
            str(id_): marks for position, id_ in parties.items() if (marks := hash_draft_values(self._drafts[position]))
        }
        if self._settled:
            self._record_dues(
                unit,
                parties | {position: parties[first] for position, first in self._repeats.items() if first in parties},
            )

    def _record_dues(self, unit: WriteUnit, parties: dict[int, int]) -> None:
        """Record the payments. Cells that cannot become one are kept on the record as written."""
        assert self._dues is not None
        unrecorded = self._dues.record(unit, parties, self._source.file_name)
        self.payments = self._dues.recorded
        table = self._source.table
        overpaid = self._dues.find_overpaid_lines(parties)
        for index in self._settled.keys() & {*unrecorded, *overpaid}:
            party, cells = unit.get(Party, parties[index]), table.rows[index].cells
            extra = {
                self._mapping.get_extra_field_name(table, position): cells[position]
                for position in self._settled[index].columns
            }
            party.extra = party.extra | extra
        if overpaid:
            note = _(
                "{names}: the list says more than was called. Only that is recorded.",
                names=self._format_names(overpaid),
            )
            self.notes += (note,)
        if unrecorded:
            self.notes += (
                _(
                    "No dues can be called from {names}: what they paid stays written on their records. {reason}",
                    names=self._format_names(unrecorded),
                    reason=next(filter(None, unrecorded.values()), ""),
                ).strip(),
            )

    def _format_names(self, lines: Iterable[int]) -> str:
        return format_first_few_names(list(dict.fromkeys(self._drafts[index].name for index in lines)))


def _load_territory(session: Session) -> Territory:
    return session.scalar(select(Association.territory)) or Territory.METROPOLE
