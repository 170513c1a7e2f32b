"""Choose the reader of a list's dues, give it what is known, and pair it with the loader."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.features.dues.importing.known_dues import load_known_dues
from secretariat.features.dues.importing.known_orders import load_known_orders, load_late_seasons
from secretariat.features.dues.importing.list_loading import DuesLoader
from secretariat.features.dues.importing.member_list_ledger import load_listed_ledger
from secretariat.features.dues.importing.understanding.exported_list_reader import (
    ExportedDuesReader,
    ExportedListReader,
)
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.list_reader import DuesListReader
from secretariat.features.dues.importing.understanding.order_list_reader import OrderListReader
from secretariat.features.member_import.exported_columns import has_exported_dues
from secretariat.features.member_import.hookspecs import DuesImport, ListedDuesSource
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.members.fields.export_headers import get_season_headers


def open_dues_import(session: Session, source: ListedDuesSource) -> DuesImport:
    """Return the reader and the loader of a list. Raises ``UserError`` if the named season takes no enrolments."""
    reader: DuesListReader
    if source.order_columns is not None:
        reader = _open_order_reader(session, source, source.order_columns)
    elif has_exported_dues(source.table.headers):
        reader = ExportedDuesReader(_load_context(session, source))
    elif set(get_season_headers()) <= set(source.table.headers):
        reader = ExportedListReader(_load_context(session, source))
    else:
        reader = DuesListReader(_open_unpriced_season(session, _load_context(session, source)))
    return DuesImport(reader, DuesLoader(reader))


def _load_context(session: Session, source: ListedDuesSource) -> ListImportContext:
    return ListImportContext(source, load_known_dues(session, source.today, source.answers.year))


def _open_unpriced_season(session: Session, context: ListImportContext) -> ListImportContext:
    """Return the context in which a season without a scale takes the list's amounts due, if it gives any."""
    if context.year in context.years or context.is_season_over or not context.may_request_dues:
        return context

    years = {**context.years, context.year: context.period}
    known = replace(context.known, years=years, ledger=load_listed_ledger(session, years), is_priced_by_list=True)
    priced = ListImportContext(context.source, known)
    return priced if priced.amount_column is not None else context


def _open_order_reader(session: Session, source: ListedDuesSource, columns: OrderColumns) -> OrderListReader:
    """Read the orders for the season that the user named, or else for the one that their dates point to."""
    is_season_named = source.answers.year is not None
    late_seasons = load_late_seasons(session, source, columns)
    if not is_season_named and late_seasons and late_seasons[0].ends_on < source.today:
        source = replace(source, answers=replace(source.answers, year=late_seasons[0].year))

    context = _load_context(session, source)
    known = load_known_orders(session, source, columns, context.period, late_seasons)
    return OrderListReader(context, known, columns, is_season_named=is_season_named)
