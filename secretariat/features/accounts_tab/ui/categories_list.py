"""Show and edit the categories of income and expenses."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from secretariat.application import Application
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.accounts_tab.ui.ledger_number_field import add_ledger_number
from secretariat.features.ledger.commands import SaveFinanceCategory
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import FinanceCategoryRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.ui.actions import act
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.widgets.validated_form_grid import FormWidget


class FinanceCategoriesList(BookList[FinanceCategoryRow]):
    """List the categories and open their forms."""

    title = N_("Categories")

    def show_book(self) -> None:
        self.show_rows(self.host.book.categories)

    def get_all_label(self) -> str:
        return pgettext("transactions", "All")

    def list_filters(self) -> list[tuple[str, str, Callable[[FinanceCategoryRow], bool]]]:
        return [
            ("income", pgettext("book", "Income"), lambda row: row.kind is CategoryKind.INCOME),
            ("expense", _("Expenses"), lambda row: row.kind is CategoryKind.EXPENSE),
        ]

    def add_columns(self, columns: Columns[FinanceCategoryRow]) -> None:
        columns.add_name("name", _("Name"), lambda row: row.name)
        columns.add_text("kind", _("Type"), _describe_category, width=200, stretch=2)
        columns.add_text(
            "number", _("Number in the accountant’s file"), lambda row: row.ledger_number, width=240, is_hidden=True
        )

    def summarize(self, row: FinanceCategoryRow) -> RecordSummary:
        return RecordSummary(row.name, [_describe_category(row)])

    def list_actions(self, row: FinanceCategoryRow) -> list[MenuItem]:
        route = TransactionsRoute(TransactionFilter(category_id=row.id))
        text = _("Unhide") if row.is_hidden else _("Hide from the lists")
        actions: list[MenuItem] = [
            self.get_edit_action(row),
            (text, partial(self._toggle_hidden, row), self.permission),
            (_("See the transactions"), partial(self.context.go_to, route), True),
        ]
        if not row.key:  # only a built-in category has a key
            actions.append(self.get_delete_action(row))
        return actions

    def _toggle_hidden(self, row: FinanceCategoryRow) -> None:
        ledger = self.context.opened.ledger
        command = SaveFinanceCategory(
            id=row.id, version=row.version, name=row.name, kind=row.kind, is_hidden=not row.is_hidden
        )
        act(self.context, lambda _progress: ledger.save_category(command), owner=self)

    def new_record(self) -> None:
        self._request_edit(None)

    def edit(self, row: FinanceCategoryRow | None) -> None:
        form = FormWidget(self.context, "finance_category", row)
        name = form.add_text("name", _("Name"), row.name if row else "", required=True)
        allowed_kinds = [row.kind] if row and row.key else list(CategoryKind)  # a built-in category keeps its kind
        kinds = [(kind, _format_kind(kind)) for kind in allowed_kinds]
        kind = form.add_choice("kind", _("Type"), row.kind if row else CategoryKind.EXPENSE, kinds)
        number = add_ledger_number(form, row.ledger_number if row else "")

        self.open_form(
            form,
            _("Category"),
            lambda: SaveFinanceCategory(
                id=form.record_id,
                version=form.version,
                name=name(),
                kind=kind(),
                ledger_number=number(),
                is_hidden=row is not None and row.is_hidden,
            ),
            self.context.opened.ledger.save_category,
        )

    def delete(self, app: Application, row: FinanceCategoryRow) -> None:
        app.ledger.delete_category(row.id)


def _format_kind(kind: CategoryKind) -> str:
    return pgettext("transaction", "Income") if kind is CategoryKind.INCOME else pgettext("book", "Expense")


def _describe_category(row: FinanceCategoryRow) -> str:
    return join_details(_format_kind(row.kind), pgettext("category", "hidden") if row.is_hidden else "")
