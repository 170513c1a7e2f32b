"""Register what the related members feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_TOOLS, MeetingTool, MeetingToolRequest
from secretariat.features.related_members import FEATURE
from secretariat.features.related_members.routes import RelatedVotersRoute
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA

if TYPE_CHECKING:
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.demo.context import DemoContext
    from secretariat.features.meetings.rows import MeetingDetail
    from secretariat.features.related_members.ui import RelatedVotersDialog
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.related_members import models

    return [models]


@PERSONAL_DATA.implement(FEATURE)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.related_members.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@DEMO_STEPS.implement(FEATURE, order=80)
def _link_demo_subsidiaries(demo: DemoContext) -> None:
    from secretariat.features.related_members.demo import link_demo_subsidiaries

    link_demo_subsidiaries(demo.app, demo.profile, {person.organisation_id for person in demo.board.people})


def _is_assembly(meeting: MeetingDetail) -> bool:
    from secretariat.features.association.rules import ASSEMBLIES

    return meeting.kind in ASSEMBLIES


def _open_dialog(page: Page, request: MeetingToolRequest) -> RelatedVotersDialog:
    from secretariat.features.related_members.ui import RelatedVotersDialog

    dialog = RelatedVotersDialog(page, request.meeting_id)
    dialog.open()
    return dialog


MEETING_TOOLS.add(
    FEATURE,
    MeetingTool(
        title=N_("Links between voters"),
        step=MeetingStep.ROLL,
        route=RelatedVotersRoute,
        applies_to=_is_assembly,
        open=_open_dialog,
    ),
    order=10,
)


@PALETTE_COMMANDS.implement(FEATURE, order=70)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Links between voters"),
            keywords=N_("guard takeover entryism groups newcomers"),
            icon="link",
            route=RelatedVotersRoute(),
        )
    ]
