"""Register what the charters feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.charters import FEATURE
from secretariat.features.charters.routes import ChartersRoute, NewCharterSignatureRoute
from secretariat.hookspecs.members_tab import (
    MEMBER_DATE_FILTERS,
    MEMBER_RECORD_SECTIONS,
    MEMBER_SELECTION_ACTIONS,
    MemberDateField,
    MemberDateSource,
    MemberRecordSection,
    MemberSelectionAction,
)
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import EXTERNAL_PEOPLE, ExternalPerson
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.core.routes import Route
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page
    from secretariat.ui.widgets.inspector_items import ListEntry


@EXTERNAL_PEOPLE.implement(FEATURE)
def _list_external_people(session: Session) -> Iterable[ExternalPerson]:
    from secretariat.features.charters.queries import iter_signatories_without_record

    return iter_signatories_without_record(session)


def _load_signature_dates(app: Application) -> list[MemberDateField]:
    from secretariat.features.charters.member_filters import build_date_fields
    from secretariat.features.charters.service import ChartersService

    return build_date_fields(app.service(ChartersService).signature_dates(), app.today)


def _load_record_entries(app: Application, party_id: int) -> list[tuple[ListEntry, Route]]:
    from secretariat.features.charters.ui.member_section import load_record_entries

    return load_record_entries(app, party_id)


MEMBER_DATE_FILTERS.add(FEATURE, MemberDateSource("charter", _load_signature_dates))
MEMBER_RECORD_SECTIONS.add(FEATURE, MemberRecordSection(FEATURE.title, _load_record_entries))
MEMBER_SELECTION_ACTIONS.add(
    FEATURE,
    MemberSelectionAction(
        N_("Record the signature of a charter…"), lambda ids: NewCharterSignatureRoute(party_ids=ids)
    ),
)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.charters.ui.page import ChartersPage

    return ChartersPage


PAGES.add(
    FEATURE,
    PageSpec(key="pledges", tab=Tab.NETWORK, label=N_("Charters"), routes=(ChartersRoute,), load=_load_page),
    order=30,
)


@PALETTE_COMMANDS.implement(FEATURE, order=95)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Charters"),
            keywords=N_("charter manifesto signatories public list"),
            icon="sign",
            route=ChartersRoute(),
        ),
        PaletteCommand(
            title=N_("Record the signature"),
            keywords=N_("charter manifesto sign signed"),
            icon="sign",
            route=NewCharterSignatureRoute(),
        ),
    ]
