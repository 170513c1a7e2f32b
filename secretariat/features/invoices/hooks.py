"""Register what the invoices feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DueActionsBuilder
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.routes import InvoicesRoute, SendInvoicesRoute
from secretariat.features.ledger.routes import InvoiceReceivablesRoute
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.members_tab.hookspecs import TIMELINE_ENTRIES
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.features.dues.ui.shared.hookspecs import DuesView
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.members_tab.rows import MemberTimelineEntry
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.invoices import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("invoices",), _add_commands, Tab.ACCOUNTS))


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.invoices.ui.page import InvoicesPage

    return InvoicesPage


PAGES.add(
    FEATURE,
    PageSpec(
        key="invoices",
        tab=Tab.ACCOUNTS,
        label=N_("Invoices"),
        routes=(InvoicesRoute, InvoiceReceivablesRoute),
        load=_load_page,
    ),
    order=40,
)


@DUE_MENUS.implement(FEATURE)
def _build_due_menu(view: DuesView) -> DueActionsBuilder:
    from secretariat.features.invoices.ui.due_menu import InvoiceMenu

    return InvoiceMenu(view.widget, view.context, view.show_form).build_actions


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, _added: Mapping[int, str]) -> Correspondence | None:
    if not isinstance(route, SendInvoicesRoute):
        return None
    from secretariat.features.invoices.service import InvoicesService

    return app.service(InvoicesService).prepare_invoices(route.invoice_ids)


@TIMELINE_ENTRIES.implement(FEATURE)
def _load_timeline_entries(session: Session, party_id: int, currency: str) -> Iterable[MemberTimelineEntry]:
    from secretariat.features.invoices.timeline import iter_invoice_timeline_entries

    return iter_invoice_timeline_entries(session, party_id, currency)


@PALETTE_COMMANDS.implement(FEATURE)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(title=N_("Invoices"), keywords=N_("invoice credit note"), icon="file", route=InvoicesRoute())
    ]
