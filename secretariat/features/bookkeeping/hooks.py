"""Register what the bookkeeping feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.accounting.routes import AccountingRoute
from secretariat.features.bookkeeping import FEATURE
from secretariat.features.finance.routes import FinancialReportRoute
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _load_accountant_page() -> Callable[[UiContext], Page]:
    from secretariat.features.bookkeeping.ui.accountant_page import AccountingExportView

    return AccountingExportView


PAGES.add(
    FEATURE,
    PageSpec(
        key="accountant",
        tab=Tab.ACCOUNTS,
        label=N_("Accountant"),
        routes=(AccountingRoute,),
        load=_load_accountant_page,
    ),
    order=70,
)


@PALETTE_COMMANDS.implement(FEATURE, order=40)
def _list_accountant_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("File for the accountant"),
            keywords=N_("accounts FEC journal entries lock unlock closing"),
            icon="lock",
            route=AccountingRoute(),
        )
    ]


def _load_report_page() -> Callable[[UiContext], Page]:
    from secretariat.features.bookkeeping.ui.financial_report_page import FinancialReportPage

    return FinancialReportPage


PAGES.add(
    FEATURE,
    PageSpec(
        key="financial_report",
        tab=Tab.ACCOUNTS,
        label=N_("Financial report"),
        routes=(FinancialReportRoute,),
        load=_load_report_page,
    ),
    order=20,
)


@PALETTE_COMMANDS.implement(FEATURE, order=84)
def _list_report_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Financial report"),
            keywords=N_("treasurer result surplus deficit budget forecast yearly accounts"),
            icon="table",
            route=FinancialReportRoute(),
        )
    ]


@REPORT_FIGURES.implement(FEATURE)
def _get_report_contribution() -> ReportContribution:
    from secretariat.features.bookkeeping.report_figures import REPORT_CONTRIBUTION

    return REPORT_CONTRIBUTION
