"""Register what the mobile check-in feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.features.events.ui.shared.hookspecs import CHECK_IN_TOOLS
from secretariat.features.mobile_checkin import FEATURE

if TYPE_CHECKING:
    from secretariat.features.events.ui.shared.checkin_tool import CheckInTool
    from secretariat.ui.context import UiContext


@CHECK_IN_TOOLS.implement(FEATURE)
def _build_button(context: UiContext) -> CheckInTool:
    from secretariat.features.mobile_checkin.ui.start_button import MobileCheckInButton

    return MobileCheckInButton(context)
