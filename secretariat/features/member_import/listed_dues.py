"""Hand the matched lines of a list to the reader of its dues, and put what it finds back on them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.member_import.dues_options import ListedOptions
from secretariat.features.member_import.hookspecs import (
    LinePaymentsPreview,
    ListedDuesLoader,
    ListedMember,
    ListedPayments,
    NewPrices,
    UnchangedChoices,
)
from secretariat.features.member_import.line_prices import LinePriceReader
from secretariat.features.member_import.member_refs import build_unsaved_ref, resolve_ref
from secretariat.features.member_import.rows import (
    Difference,
)
from secretariat.features.member_import.understanding.family_links import FamilyLinks
from secretariat.features.member_import.understanding.member_changes import MemberChanges
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.fields.state_parsing import is_unpaid_section
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.formats.table_types import get_column_title
from secretariat.importing.left_out import LeftOutAmount

_NO_DUES = LinePaymentsPreview()


class _DuesValues(NamedTuple):
    """The rate on a member's record, and the values of her line that affect her due."""

    former_rate: str
    values: dict[str, Any]


class ListedDues:
    """The dues of a list's drafts, by index. ``dues`` is None for a list of refusals, which has none.

    ``payments`` holds the changes to each member's dues and payments, by her first draft.
    """

    def __init__(
        self,
        dues: ListedPayments | None,
        changes: MemberChanges,
        prices: LinePriceReader,
        options: ListedOptions,
        links: FamilyLinks | None,
    ) -> None:
        self._dues = dues
        self._changes = changes
        self._prices = prices
        self._options = options
        self._links = links
        self._source = changes.matched.parsed.command.source
        self._lines = changes.matched.lines
        self._mapping = self._lines.mapping
        self._drafts = self._lines.drafts
        self._refs = self._lines.refs

        self.payments: dict[int, list[Difference]] = {}
        self._previews: dict[int, LinePaymentsPreview] = {}
        self._payment_cells: dict[int, dict[str, str]] = {}  # the cells that became payments, by their titles

    def get_preview(self, index: int) -> LinePaymentsPreview:
        return self._previews.get(index, _NO_DUES)

    def _list_known_values(self) -> dict[int, _DuesValues]:
        """Return by index the stored rate of each known member, and the values of her line that affect her due.

        A rate or a state is given only if it will change, which it does not over a manual edit.
        """
        known = {}
        for index, party_id in self._lines.party_ids.items():
            listed = self._drafts[index].values
            stored = self._changes.records[party_id].values
            values = {measure.value: listed[measure] for measure in SizeMeasure if measure in listed}
            if keys := [key for key in ("category", "state") if listed.get(key, stored[key]) != stored[key]]:
                changed = self._changes.compare_fields(index).values
                values |= {key: changed[key] for key in keys if key in changed}
            known[index] = _DuesValues(stored["category"], values)
        return known

    def _iter_listed_members(self, known: Mapping[int, _DuesValues]) -> Iterator[ListedMember]:
        """Yield the line of each member and the lines that repeat it, in the order of the list."""
        firsts = {index: index for index in self._refs}
        firsts |= {index: first for index, first in self._lines.repeats.items() if first in firsts}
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
                imported_hashes=self._changes.imported_hashes.get(ref, ""),
                may_have_paid=not is_unpaid_section(draft.section),
                relatives=relatives.get(ref) if relatives else frozenset(),
                activity_columns=self._prices.line_activities.get(index, ()),
                unchanged=self._get_unchanged_choices(first, former_rate),
            )

    def _iter_skipped_lines(self) -> Iterator[ListedMember]:
        """Yield the lines whose payments are not compared, such as refused ones. A couple's one amount counts once."""
        compared = self._refs.keys() | {index for index, first in self._lines.repeats.items() if first in self._refs}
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

    def list_left_out(self) -> tuple[LeftOutAmount, ...]:
        """Return the money that the list says was paid, and that is neither recorded by it nor known."""
        if not self._dues or self._mapping.records_dues is False:
            return ()

        return (*self._dues.list_left_out(self._iter_skipped_lines()), *self._source.sheet_left_out)

    def _get_unchanged_choices(self, index: int, former_rate: str) -> UnchangedChoices:
        if self._changes.matched.parsed.orders.is_order_list:
            return UnchangedChoices()  # orders are compared with the enrolments, not with the records
        rate = former_rate if self._drafts[index].values.get("category") == former_rate else ""
        return self._options.get_unchanged(self._refs[index], rate)

    def compare(self) -> None:
        """Fill the dues results by draft index. Cells that become dues or payments leave the extra values."""
        table = self._source.table
        if not self._dues:
            return

        iter_lines = partial(self._iter_listed_members, self._list_known_values())
        new_prices = NewPrices(self._prices.rates.list_new_rates(), self._prices.activities.list_new_rates())
        results = dict(self._dues.compare(iter_lines, new_prices))
        self._previews = results

        for index, preview in results.items():
            self.payments.setdefault(self._lines.get_first_index(index), []).extend(preview.payments)
            draft = self._drafts[index]
            draft.warnings = tuple(dict.fromkeys((*draft.warnings, *preview.warnings)))
            extra = draft.values.get(KEPT_AS_EXTRA, {})
            titles = (self._mapping.get_extra_field_name(table, position) for position in preview.columns)
            self._payment_cells[index] = {title: extra.pop(title) for title in titles if title in extra}

        if self._source.member_kind is MemberKind.PERSONS and self._mapping.records_dues and self._dues.columns:
            self._move_payment_remarks_to_notes(self._dues.columns, results)

    def _move_payment_remarks_to_notes(
        self, columns: Iterable[int], results: Mapping[int, LinePaymentsPreview]
    ) -> None:
        """Keep cells such as « avec JP » in the notes, since a field « payé » would contradict the payments."""
        positions = sorted(columns)
        for index, draft in enumerate(self._drafts):
            cells = self._lines.get_written_cells(index)
            used = results[index].columns if index in results else ()
            for position in positions:
                self._lines.pop_extra(draft, position)
                cell = cells[position]
                is_plain = normalize(cell) in ("non", "n", "0", "-")
                if cell and position not in used and not is_plain:
                    draft.add_note(get_column_title(self._source.table, position), cell)

    def restore_stale_cells(self, index: int) -> None:
        """Put back the payment cells that overwrite an old « Payé : non » on the record of a member who has paid."""
        stored_extra = self._changes.records[self._refs[index]].values.get(KEPT_AS_EXTRA) or {}
        stale = {title: cell for title, cell in self._payment_cells.get(index, {}).items() if title in stored_extra}
        if stale:
            values = self._drafts[index].values
            values[KEPT_AS_EXTRA] = values.get(KEPT_AS_EXTRA, {}) | stale

    def record(
        self, unit: WriteUnit, loader: ListedDuesLoader, new_ids: Mapping[int, int], paid_on: date
    ) -> tuple[str, ...]:
        """Enrol, record the payments and return the new notes. Cells that cannot become one go on the record."""
        assert self._dues is not None
        shown_notes = set(self._dues.notes)
        unrecorded = loader.record(unit, new_ids, self._source.file_name, paid_on)
        notes = tuple(note for note in self._dues.notes if note not in shown_notes)

        table = self._source.table
        for index in self._previews.keys() & unrecorded.keys():
            party = unit.get(Party, resolve_ref(self._refs[self._lines.get_first_index(index)], new_ids))
            cells = self._lines.get_written_cells(index)
            extra = {
                self._mapping.get_extra_field_name(table, position): cells[position]
                for position in self._previews[index].columns
            }
            declare_custom_fields(unit, extra)
            party.extra = party.extra | extra

        if unrecorded:
            note = _(
                "The payment of {names} is only noted on their record. {reason}",
                names=self._lines.format_names(unrecorded),
                reason=next(filter(None, unrecorded.values()), ""),
            )
            notes += (note.strip(),)
        return notes
