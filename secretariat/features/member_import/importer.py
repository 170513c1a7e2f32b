"""Run one member import: load what is known, have the list understood, then report or save the changes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_first_few_names, format_list, format_money
from secretariat.core.member_kind import MemberKind
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.member_import.amount_cells import is_exemption, sum_cell
from secretariat.features.member_import.apply_import import save_person_lines
from secretariat.features.member_import.club_columns import PRICE_ROLES, ColumnRole
from secretariat.features.member_import.column_mapping import describe_mapping, list_skipped_columns
from secretariat.features.member_import.column_questions import (
    list_activity_candidates,
    list_figure_columns,
    list_order_figures,
)
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.dues_options import ListedOptions
from secretariat.features.member_import.hookspecs import (
    LISTED_PAYMENTS,
    DuesImport,
    ListedDuesSource,
    ListedSignatures,
)
from secretariat.features.member_import.import_groups import find_new_categories
from secretariat.features.member_import.imported_value_hashes import ImportedValues, hash_draft_values
from secretariat.features.member_import.line_prices import LinePriceReader
from secretariat.features.member_import.listed_dues import ListedDues
from secretariat.features.member_import.manual_edits import load_manual_edits
from secretariat.features.member_import.queries import load_known_families, load_known_members
from secretariat.features.member_import.rows import (
    Difference,
    ImportProposal,
    ImportReport,
    LazyLines,
    ListedDebt,
    ListedPaymentsSummary,
    ListedSeasonSummary,
    get_default_payment_date,
)
from secretariat.features.member_import.total_rows import compute_stated_due, read_column_totals
from secretariat.features.member_import.understanding.earlier_choices import hash_draft
from secretariat.features.member_import.understanding.family_columns import FamilyColumnReader
from secretariat.features.member_import.understanding.family_links import FamilyLinks
from secretariat.features.member_import.understanding.line_matching import MatchedMemberList
from secretariat.features.member_import.understanding.line_reports import ImportLineReporter
from secretariat.features.member_import.understanding.list_parsing import ParsedMemberList
from secretariat.features.member_import.understanding.member_changes import ListSeason, MemberChanges
from secretariat.features.member_import.understanding.new_custom_fields import format_new_field
from secretariat.features.member_import.understanding.rate_partners import plan_rate_partners
from secretariat.features.member_import.wrong_file_detection import build_no_name_error, format_side_list_warning
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.queries.imported_hashes import load_imported_hashes
from secretariat.features.members.rules.field_definitions import (
    CONTACT_DETAIL,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import ENDED, PartyKind
from secretariat.importing.values import ValueQuestion

_IDENTIFYING_KEYS = list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION)


def _find_due_column(roles: Mapping[int, ColumnRole]) -> int | None:
    """Return the position of the one column that gives what each line owes, or None."""
    columns = [position for position, role in roles.items() if role is ColumnRole.AMOUNT_DUE]
    columns = columns or [position for position, role in roles.items() if role in PRICE_ROLES]
    return columns[0] if len(columns) == 1 else None


class MemberImporter:
    """Parse and match a file's lines on construction, then report or write the changes.

    An ``index`` designates a draft, of which a couple's line has two. A ``position`` designates a column.
    """

    def __init__(self, unit: ReadUnit, today: date, command: ImportMembers, progress: Progress | None) -> None:
        self._today = today
        self._source = command.source
        self._mapping = command.mapping
        self._answers = command.answers
        self._may_set_amounts = command.may_set_amounts
        self._progress = progress or Progress()

        # Filled by ``write``.
        self.notes: tuple[str, ...] = ()
        self.payment_count = 0
        self.debts: tuple[ListedDebt, ...] = ()
        self.imported_hashes: dict[str, str] = {}
        self._settled_keys: set[int] = set()
        self._namesake_ids: dict[str, int] = {}

        session = unit.session
        self.parsed = ParsedMemberList(command, load_known_members(session, command, today), today)
        self._orders = self.parsed.orders
        opened = self._open_payments(session)
        self._dues = opened.reader if opened else None
        self._loader = opened.loader if opened else None
        orders = self._dues.orders if self._dues else None
        self.parsed.parse(orders.is_erased if orders else None, self._progress)
        self._drafts = self.parsed.drafts
        if self._drafts and not self.parsed.is_opt_out and not any(draft.name for draft in self._drafts):
            raise build_no_name_error(self._source.table)

        season = self._get_season()
        self.season_year = season.starts_on.year
        manual_edits = load_manual_edits(session, season)
        self.matched = MatchedMemberList(self.parsed, manual_edits, season.later_enrolled_ids, self._progress)
        if self._dues:
            self.matched.lines = replace(self.matched.lines, add_tax=self._dues.add_tax)
        self._lines = self.matched.lines
        self._refs = self._lines.refs
        self.party_ids = set(self._lines.party_ids.values())
        self._imported = ImportedValues(load_imported_hashes(session) if self.party_ids else {})
        records = load_existing_members(session, self.party_ids, today)
        self._changes = MemberChanges(self.matched, records, self._imported.last, season)

        record_rates = {party_id: record.values["category"] for party_id, record in records.items()}
        self._signatures = self._read_signatures(session)
        self._options = ListedOptions(session, self._imported, self.season_year)
        self.prices = LinePriceReader(
            session,
            command,
            self._lines,
            matches=self.matched.matches,
            dues=self._dues,
            orders=self._orders,
            options=self._options,
            record_rates=record_rates,
        )
        self._changes.earlier_joining = self.prices.earlier_joining
        self._links = self._plan_links(session)
        self._partner_questions = self._plan_rate_partners(record_rates)

        self._line_dues = ListedDues(self._dues, self._changes, self.prices, self._options, self._links)
        self._line_dues.compare()
        self._plan_changes(session)

    def _open_payments(self, session: Session) -> DuesImport | None:
        """Open the import of the dues, which are in the columns that fill no field; None for a list of refusals."""
        table = self._source.table
        roles = self._mapping.roles
        if self.parsed.is_opt_out:
            return None

        source = ListedDuesSource(
            table=table,
            keys=self._mapping.keys,
            today=self._today,
            answers=self._answers,
            roles=roles,
            records_payments=self._mapping.records_dues,
            may_set_amounts=self._may_set_amounts,
            was_imported=self._source.was_imported,
            order_columns=self._orders if self._orders.is_order_list else None,
            kind=self._mapping.kind,
        )
        return next((read(session, source) for read in LISTED_PAYMENTS.all()), None)

    def _get_season(self) -> ListSeason:
        if self._dues is None:
            return ListSeason(starts_on=self.parsed.known.season_starts_on, headcount_on=self._today)
        return ListSeason(
            starts_on=self._dues.season_starts_on,
            headcount_on=self._dues.default_headcount_date,
            later_enrolled_ids=frozenset(self._dues.later_enrolled_ids),
            newcomers_join_on=self._dues.newcomers_join_on,
        )

    def _read_signatures(self, session: Session) -> ListedSignatures | None:
        if self._source.charters is None or not self._mapping.charter_columns or self.parsed.is_opt_out:
            return None
        return self._source.charters.read(session, self._lines)

    def _plan_links(self, session: Session) -> FamilyLinks | None:
        """Read the guardians' columns and propose households; None if the list has no persons."""
        indexes = {ref: index for index, ref in self._refs.items() if self._drafts[index].kind is PartyKind.PERSON}
        if not indexes or not self._source.member_kind.has_persons:
            return None

        drafts = {ref: self._drafts[index] for ref, index in indexes.items()}
        links = FamilyLinks(self.parsed, drafts, load_known_families(session), self.prices.default_rate)
        reader = FamilyColumnReader(self._lines, self._source.member_kind, self._orders, self._imported)
        split_lines = {proposal.line for proposal in self.parsed.split_proposals}
        reader.plan_links(links, indexes, split_lines, lambda ref: self._changes.changes_address(indexes[ref]))
        return links

    def _plan_rate_partners(self, record_rates: Mapping[int, str]) -> list[ValueQuestion]:
        """Ask who shares the household rate of each line without an amount, unless the list states its families."""
        column = _find_due_column(self._mapping.roles)
        states_families = ColumnRole.HOUSEHOLD in self._mapping.roles.values() or self._orders.is_order_list
        if self._links is None or column is None or states_families:
            return []
        return plan_rate_partners(self._lines, column, self._links.families, record_rates, self._answers.values)

    def _plan_changes(self, session: Session) -> None:
        """Compute the changes to the known members, and the categories to create."""
        self._changes.complete_drafts(self._links)
        for index in self._lines.party_ids:
            self._line_dues.restore_stale_cells(index)
            self._changes.plan_update(index, self._describe_dues(index), self._line_dues.get_preview(index).warnings)

        self._categories = []
        if self._source.member_kind is not MemberKind.PERSONS:
            self._categories = find_new_categories(session, list(self._changes.written_values.values()))

    def _describe_dues(self, index: int) -> list[Difference]:
        """Return the changes to a member's activities, discount, signatures, dues and payments."""
        if index not in self._refs:
            return list(self._line_dues.get_preview(index).payments)
        signatures = self._signatures.describe(self._refs[index]) if self._signatures else ()
        return [*self._options.describe(self._refs[index]), *signatures, *self._line_dues.payments.get(index, ())]

    def _describe_others(self, index: int) -> list[Difference]:
        """Return the differences of a line that the changes to persons do not hold."""
        differences = [] if index in self._lines.party_ids else self._describe_dues(index)
        if self._drafts[index].key in self._settled_keys:
            differences.append(Difference(label=_("Payment"), before="", after=_("Settled before the import")))
        return differences

    @property
    def chosen_party_ids(self) -> dict[str, int]:
        """Return the party id to remember for some lines, by line hash, or ``SKIPPED_LINE``."""
        return self._namesake_ids | self.matched.list_choices()

    def _list_report_notes(self, proposals: Sequence[ImportProposal]) -> list[str]:
        """Return the notes on the whole file."""
        notes = [*self._source.table.warnings, *self.parsed.warnings, format_side_list_warning(self._source.table)]
        notes += (*self.matched.notes, self._format_new_groups_note())
        if self._signatures:
            notes = [*self._signatures.iter_notes(), *notes]
        if self._dues:
            notes += self._dues.notes
        notes += (*self.parsed.deciding.iter_tick_notes(), *self._changes.iter_notes())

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
        return list(filter(None, notes))

    def _format_new_groups_note(self) -> str:
        written = self._changes.written_values.values() if self.parsed.unknown_groups else ()
        names = sorted(self.parsed.unknown_groups.intersection(values.get("parent") for values in written))
        if not names:
            return ""
        return ngettext(
            "{names} is recorded as a group of companies, without being a member.",
            "{names} are recorded as groups of companies, without being members.",
            len(names),
            names=format_list(names),
        )

    @screen_language()
    def build_report(self, *, is_written: bool) -> ImportReport:
        """Build the import report: the status of each line, and notes on the whole file."""
        proposals = list(self.parsed.split_proposals)
        if self._links:
            proposals += self._links.proposals
        notes = self._list_report_notes(proposals)

        asks_payments = self._mapping.records_dues is not False
        payment_questions = self._dues.list_value_questions() if self._dues and asks_payments else ()
        rate_questions, activity_questions = self.prices.list_questions(self._links)
        headers = self._source.table.headers
        lines = [
            self._lines.get_written_cells(index)
            for index in (*self._refs, *self._lines.repeats)
            if not self._drafts[index].is_second
        ]
        season = self._summarize_season()
        columns = list_figure_columns(headers, lines, self._mapping, season.other_season_columns)
        figures = {column.position: column for column in columns}
        if self._orders.is_order_list:
            figures = {
                column.position: column for column in list_order_figures(self._source.table, self._orders)
            } | figures

        former_refs = {ref for index, ref in self._refs.items() if self._drafts[index].values.get("state") in ENDED}
        former_refs |= self._changes.former_ids
        reporter = ImportLineReporter(
            self._changes,
            self._describe_others,
            lambda index: self._line_dues.get_preview(index).keeps_enrolment,
            lambda index: self._line_dues.get_preview(index).payments,
        )

        return ImportReport(
            file_name=self._source.file_name,
            lines=LazyLines(reporter.build_line, len(self._drafts)),
            columns=describe_mapping(self._source.table, self._mapping),
            notes=tuple(notes),
            payments=self._dues.summarize() if self._dues else ListedPaymentsSummary(),
            kind=self._mapping.kind,
            is_kind_open=self._mapping.is_kind_open,
            figure_columns=tuple(figures.values()),
            activity_candidates=list_activity_candidates(headers, lines, self._mapping),
            rate_questions=rate_questions,
            default_rate_question=self.prices.default_rate_question,
            activity_questions=activity_questions,
            activity_names=tuple(self.prices.activities.names),
            season=season,
            value_questions=(*self.parsed.deciding.list_unknown_values(), *self._partner_questions, *payment_questions),
            proposals=tuple(sorted(proposals, key=lambda proposal: proposal.line)),
            new_fields=tuple(map(format_new_field, self._changes.new_fields)),
            undecided_count=len(self.matched.list_undecided_lines()),
            was_imported=self._source.was_imported,
            is_written=is_written,
            counts=reporter.count_statuses(),
            to_create=len(self.matched.new_indexes),
            to_change=len(self._changes.changed_values),
            member_count=len(set(self._refs.values()) - former_refs),
            former_count=len(former_refs),
            left_out=self._line_dues.list_left_out(),
            currency=self._source.currency,
        )

    def _summarize_season(self) -> ListedSeasonSummary:
        summary = self._dues.summarize_season() if self._dues else ListedSeasonSummary()

        # Nothing else tells last season's list, which must not bring back former contact details.
        if any(change.replaces_contact_details for change in self._changes.updates.values()):
            return replace(summary, choices={**summary.recent_seasons, **summary.choices})
        return summary

    def prepare(self, unit: WriteUnit) -> str:
        """Write what the list's dues depend on. Return a note if the list must then be read again, else "".

        Raises ``UnpricedSeasonError`` if the list is for a past season whose rates are not given.
        """
        return self._loader.prepare(unit) if self._loader else ""

    @screen_language()
    def add_totals(self, session: Session, report: ImportReport) -> ImportReport:
        """Return the report with the debts and totals of the written list, and a note if its own total differs."""
        totals = self._loader.load_totals(session, self.party_ids) if self._loader else None
        report = replace(report, debts=self.debts, totals=totals, total_warning=self._source.sheet_warning)
        report = replace(report, left_out=self._line_dues.list_left_out())
        if self._loader:
            report = replace(
                report, season=replace(report.season, family_discount=self._loader.proposed_family_discount)
            )

        others = [index for index, draft in enumerate(self._drafts) if draft.reasons]
        other_rows = [self._lines.get_cells(index) for index in others]
        roles = dict(self._mapping.roles)
        if report.season.amount_column is not None:
            roles.setdefault(report.season.amount_column, ColumnRole.AMOUNT_DUE)
        stated = compute_stated_due(read_column_totals(other_rows), roles)
        if totals is None or stated is None or stated == totals.asked + totals.settled:
            return report

        # The tax is rounded once on the total row, but on each line in the dues.
        is_taxed = other_rows != [self._lines.get_written_cells(index) for index in others]
        rounding = Decimal(len(self._refs)).scaleb(-get_currency(self._source.currency).decimals) / 2
        if is_taxed and abs(totals.asked + totals.settled - stated) <= rounding:
            return report

        stated_text = format_money(stated, totals.currency)
        asked_text = format_money(totals.asked + totals.settled, totals.currency)
        if stated < totals.asked + totals.settled and (names := self._list_names_without_amount(roles, stated)):
            note = _(
                "Your list gives no amount for {names}. With their dues, the total is {asked} instead of {stated}.",
                names=format_first_few_names(names),
                asked=asked_text,
                stated=stated_text,
            )
        else:
            note = _(
                "The total row of your list says {stated}, but the dues come to {asked}. Check the columns and that "
                "total.",
                stated=stated_text,
                asked=asked_text,
            )
        return replace(report, total_warning=f"{note} {report.total_warning}".strip())

    def _list_names_without_amount(self, roles: Mapping[int, ColumnRole], stated: Decimal) -> list[str]:
        """List the members whose amount due is empty, if the other amounts add up to the ``stated`` total."""
        column = _find_due_column(roles)
        if column is None:
            return []

        cells = {index: self._lines.get_cells(index)[column] for index in self._refs}
        if sum(sum_cell(cell) or 0 for cell in cells.values()) != stated:
            return []

        priced_refs = {self._refs[index] for index, cell in cells.items() if cell}
        if self._links:
            priced_refs.update(*map(self._links.families.list_rate_sharers, priced_refs))
        return [self._drafts[index].name for index, ref in self._refs.items() if ref not in priced_refs]

    def write(self, unit: WriteUnit) -> None:
        """Save the persons and families, then the dues and payments.

        Raises ``UserError`` if the payments are dated in the future or a price is not understood, and
        ``OperationCancelledError`` if the user cancels.
        """
        paid_on = self._answers.paid_on or get_default_payment_date(self._today)
        if paid_on > self._today:
            raise UserError(N_("The date of the payments is in the future. Choose today or an earlier day."))

        self._check_prices_understood()
        if self._loader:
            self._loader.add_prices(unit)
        territory = self.parsed.known.territory
        new_ids = save_person_lines(unit, self._changes.build_lines(), territory, self._today, self._progress)
        self._options.write(unit, new_ids)
        if self._signatures:
            self._signatures.write(unit, new_ids)

        parties = {index: new_ids.get(ref, ref) for index, ref in self._refs.items()}
        self.party_ids.update(new_ids.values())
        self._remember_lines(parties)
        if self._loader:
            self.notes = self._line_dues.record(unit, self._loader, new_ids, paid_on)
            self.payment_count = self._loader.recorded
            self.debts = self._loader.settle(unit, {id_: self._drafts[index].key for index, id_ in parties.items()})
            for debt in self.debts:
                if debt.is_settled(self._answers.owing):
                    self._settled_keys |= debt.line_keys

    def _check_prices_understood(self) -> None:
        """Raise ``UserError`` rather than ask the usual price of a line that says something else."""
        unclear = list(self.prices.unclear_cells)
        for index in range(len(self._drafts)):
            unclear += [(index, position) for position in self._line_dues.get_preview(index).unclear_columns]
        if not (unclear and self._may_set_amounts):
            return

        totals = set(self._lines.list_positions(ColumnRole.AMOUNT_DUE)) - self._summarize_season().other_season_columns
        for index, position in sorted(unclear):
            cells = self._lines.get_written_cells(index)
            has_total = any(sum_cell(cells[total]) is not None or is_exemption(cells[total]) for total in totals)
            if not has_total and self._drafts[index].values.get("state") not in ENDED:
                message = N_(
                    "Line {line}: “{text}” in the column “{column}” is not an amount. Correct it, or ignore this "
                    "column."
                )
                column = self._source.table.headers[position]
                raise UserError(message, line=self._drafts[index].line, text=cells[position], column=column)

    def _remember_lines(self, parties: Mapping[int, int]) -> None:
        """Compute the hashes by which the next import recognises the lines. ``parties`` holds party ids by draft."""
        for index, party_id in parties.items():
            draft = self._drafts[index]
            values = self._imported.new.get(self._refs[index], ())
            amounts = self._line_dues.get_preview(index).hashes
            if hashes := " ".join((hash_draft_values(draft), *values, *amounts)).strip():
                self.imported_hashes[str(party_id)] = hashes

            # Nothing but their place on the line tells « M. et Mme DUVAL » apart at the next import.
            is_unnamed = draft.couple and not any(name.first_name for name in draft.couple.names)
            if is_unnamed and self._lines.get_couple(index):
                self._namesake_ids[hash_draft(draft)] = party_id


def _format_outdated_note(count: int) -> str:
    return ngettext(
        "{count} member is enrolled for a later season, so this list replaces nothing on that record.",
        "{count} members are enrolled for a later season, so this list replaces nothing on their records.",
        count,
    )


def _format_minors_note(minors: Sequence[str]) -> str:
    return ngettext(
        "{count} minor has no legal guardian: {names}. You can add one on the record after the import.",
        "{count} minors have no legal guardian: {names}. You can add one on each record after the import.",
        len(minors),
        names=format_first_few_names(minors),
    )
