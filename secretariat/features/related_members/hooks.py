"""Register what the related members feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_TOOLS, MeetingTool, MeetingToolRequest
from secretariat.features.related_members import FEATURE
from secretariat.features.related_members.routes import RelatedVotersRoute
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.meetings.rows import MeetingDetail
    from secretariat.features.related_members.ui import RelatedVotersDialog
    from secretariat.ui.page_base import Page


def _is_assembly(meeting: MeetingDetail) -> bool:
    from secretariat.features.association.rules import ASSEMBLIES

    return meeting.kind in ASSEMBLIES


def _open_dialog(page: Page, request: MeetingToolRequest) -> RelatedVotersDialog:
    from secretariat.features.related_members.ui import RelatedVotersDialog

    dialog = RelatedVotersDialog(page, request.meeting_id)
    dialog.open()
    return dialog


def _load_alert(app: Application, meeting_id: int) -> str:
    from secretariat.features.related_members.service import RelatedMembersService
    from secretariat.features.related_members.text import format_alert_count

    return format_alert_count(app.service(RelatedMembersService).findings(meeting_id))


MEETING_TOOLS.add(
    FEATURE,
    MeetingTool(
        title=N_("Links between voters"),
        step=MeetingStep.ROLL,
        route=RelatedVotersRoute,
        applies_to=_is_assembly,
        open=_open_dialog,
        load_alert=_load_alert,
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
