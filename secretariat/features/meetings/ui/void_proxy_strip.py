"""Explain why a proxy is not counted, and offer to count it anyway."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.meetings.rules.proxies import WAIVABLE_DEFECTS, EvaluatedProxy
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class VoidProxyStrip(ResultStrip):
    """Show one void proxy of an attendance list."""

    def __init__(self, context: UiContext) -> None:
        super().__init__("warn", "")
        self._context = context
        self._proxy_id = 0
        self.overrule_button = button(_("Count anyway"), compact=True, on=self._overrule)
        self.add_action(self.overrule_button)

    def show_proxy(self, giver: str, proxy: EvaluatedProxy, holder: str = "") -> None:
        self._proxy_id = proxy.proxy_id
        self.overrule_button.setVisible(proxy.standing in WAIVABLE_DEFECTS)
        defect = _(WAIVABLE_DEFECTS.get(proxy.standing, proxy.standing.label))
        self.set_result(
            "warn",
            _("Proxy of {name}: {standing}.", name=giver, standing=defect),
            _("Holder: {name}.", name=holder) if holder else "",
        )

    @needs(Permission.SECRETARIAT)
    def _overrule(self) -> None:
        proxy_id = self._proxy_id
        service = self._context.opened.proxies
        act(self._context, lambda _p: service.overrule(proxy_id), owner=self)
