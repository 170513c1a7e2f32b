"""Read the enrolments and the dues of a list that this program exported, where nothing has to be guessed."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.list_reader import DuesListReader
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.hookspecs import LinePaymentsPreview, ListedMember, NewPrices
from secretariat.features.member_import.member_refs import is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.fields.export_headers import get_dues_headers, get_season_headers


class ExportedListReader(DuesListReader):
    """The reader of an exported list. The new members whom it shows as not enrolled stay to renew."""

    def __init__(self, context: ListImportContext) -> None:
        super().__init__(context)
        season_header, enrolled_header = get_season_headers()
        self._season_column = self.context.headers.index(season_header)
        self._enrolled_column = self.context.headers.index(enrolled_header)

    def _is_of_season(self, line: ListedMember) -> bool:
        """Return whether a line is about the import's season. One without a season, added by hand, is taken to be."""
        starting_year = line.cells[self._season_column][:4]  # of « 2026-2027 »
        return starting_year in ("", str(self.context.year))

    @property
    def _may_renew_everybody(self) -> bool:
        return False  # each line says whether its member is enrolled

    @property
    def _may_precede_call(self) -> bool:
        return False

    def _is_unenrolled(self, line: ListedMember) -> bool:
        has_payment = any(line.cells[index] for index in self.columns)
        return self._is_of_season(line) and normalize(line.cells[self._enrolled_column]) == "non" and not has_payment

    def compare(
        self, iter_lines: Callable[[], Iterable[ListedMember]], new_prices: NewPrices
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        self.findings.unenrolled_refs = {
            line.ref for line in iter_lines() if is_unsaved_ref(line.ref) and self._is_unenrolled(line)
        }

        def iter_other_lines() -> Iterator[ListedMember]:
            for line in iter_lines():
                if line.ref not in self.findings.unenrolled_refs:
                    yield line._replace(rate_sharers=line.rate_sharers - self.findings.unenrolled_refs)

        return super().compare(iter_other_lines, new_prices)


class ExportedDuesReader(ExportedListReader):
    """The reader of the full export's list of members, which gives what each due asked, received and had settled."""

    def __init__(self, context: ListImportContext) -> None:
        super().__init__(context)
        self._money_columns = tuple(self.context.headers.index(header) for header in get_dues_headers())
        _asked_column, self._paid_column, self._settled_column = self._money_columns

    @property
    def _keeps_unpriced_payments(self) -> bool:
        return False  # what a former member paid for her due is no credit

    def compare(
        self, iter_lines: Callable[[], Iterable[ListedMember]], new_prices: NewPrices
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        lines = [self._note_line(line) for line in iter_lines()]
        previews = dict(super().compare(lambda: lines, new_prices))

        left_out = {position for position, _entry in self.findings.left_out}
        for line in lines:
            preview = previews.get(line.position, LinePaymentsPreview())
            columns = () if line.position in left_out else self._money_columns
            yield line.position, replace(preview, columns=columns)

    def _note_line(self, line: ListedMember) -> ListedMember:
        """Note a line's enrolment and settled amount; if its amounts do not apply, note why and return it blanked."""
        note = self._explain_ignored_amounts(line)
        if note is not None:
            if note not in self.notes:
                self.notes.append(note)
            cells = ["" if index in self._money_columns else cell for index, cell in enumerate(line.cells)]
            return line._replace(cells=cells)

        if self.context.source.may_set_amounts and (line.ref, self.context.year) not in self.context.ledger.dues:
            if normalize(line.cells[self._enrolled_column]) == "oui":
                self.findings.stated_refs.add(line.ref)
            if amount := sum_cell(line.cells[self._settled_column]):
                self.findings.settled_amounts[line.ref] = amount
                text = format_money(amount, self.context.currency)
                self.findings.differences[line.position].append(
                    Difference(label=_("Settled before the import"), before="", after=text)
                )
        return line

    def _explain_ignored_amounts(self, line: ListedMember) -> str | None:
        """Return why a line's amounts are not imported, or None if they are."""
        if not self._is_of_season(line):
            season = line.cells[self._season_column]
            return _("The amounts of this list are for {season}. They are not imported.", season=season)
        if self.context.year not in self.context.years:
            return _("The dues are not imported. Enter the rates in “Dues”, then import this list again.")
        if is_saved_ref(line.ref) and not (self.context.source.was_imported and line.imported_hashes):
            # The database that exported the list has the exact figures, with taxes, refunds and later corrections.
            return _("The amounts of this list are not imported for the members who are already recorded.")
        return None

    def _itemise(self, lines: Iterable[ListedMember], written: dict[int, list[Decimal]]) -> dict[int, list[Decimal]]:
        # One line holds the whole of a household's due, so the others add nothing to it.
        amounts = {}
        for line in lines:
            if line.ref in written:
                amounts.update({ref: [ZERO] for ref in line.rate_sharers if ref in self.findings.stated_refs})
        return amounts | written

    def _parse_payments(self, member: ListedMember) -> Iterator[ParsedDuesEntry]:
        amount = self.context.dues_columns.read_amount(member.cells[self._paid_column])
        if amount and self._paid_column in self.context.itemised.payment_columns:
            yield ParsedDuesEntry(columns=(self._paid_column,), year=self.context.year, is_paid=True, amount=amount)
