"""Register what the list of kept items contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.kept_items import FEATURE
from secretariat.hookspecs.people import EXTERNAL_PEOPLE, ExternalPerson
from secretariat.hookspecs.window import SETTINGS_SECTIONS, SectionSpec

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.ui.context import UiContext
    from secretariat.ui.kit.settings_section import SettingsSection


# Last, so that an item joins the person whom another feature already knows.
@EXTERNAL_PEOPLE.implement(FEATURE, order=200)
def _list_external_people(session: Session) -> Iterable[ExternalPerson]:
    from secretariat.features.kept_items.queries import iter_people_without_record

    return iter_people_without_record(session)


def _load_section() -> Callable[[UiContext], SettingsSection]:
    from secretariat.features.kept_items.ui import KeptItemsSection

    return KeptItemsSection


def _has_items(app: Application) -> bool:
    from secretariat.features.kept_items.service import KeptItemService

    return app.service(KeptItemService).has_items()


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="kept_items",
        label=N_("Kept from an earlier version"),
        icon="folder",
        load=_load_section,
        is_essential=True,
        help_page="version-anterieure",
        has_content=_has_items,
    ),
    order=200,
)
