"""Show the settings section that switches the optional features on and off."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QCheckBox, QGridLayout

from secretariat.core.i18n import _
from secretariat.core.registry import list_optional_features
from secretariat.core.roles import Permission
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import label


class FeaturesSection(SettingsSection):
    """List the optional features. A switch is saved at once, as an action that can be undone."""

    permission = Permission.ADMINISTRATION

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Features"), _("A feature that you switch off is hidden. Its data is kept."))
        self.switches: dict[str, QCheckBox] = {}

        grid = QGridLayout()
        grid.setHorizontalSpacing(24)
        grid.setVerticalSpacing(12)
        grid.setColumnStretch(1, 1)

        for line, feature in enumerate(sorted(list_optional_features(), key=lambda feature: _(feature.title))):
            switch = self.switches[feature.name] = QCheckBox(_(feature.title))
            switch.setAccessibleDescription(_(feature.summary))
            switch.clicked.connect(partial(self._save_switch, feature.name))
            grid.addWidget(switch, line, 0)
            grid.addWidget(label(_(feature.summary), "muted", wrap=True), line, 1)

        self.body.add(grid, None)
        self._show_enabled(context.features)

    def load(self) -> None:
        self.run_query(lambda app: app.enabled_features, self._show_enabled)

    def _show_enabled(self, features: frozenset[str]) -> None:
        for name, switch in self.switches.items():
            switch.setChecked(name in features)

    def _save_switch(self, name: str, _checked: bool = False) -> None:
        is_enabled = self.switches[name].isChecked()
        job = self.run_change(lambda app: app.association.set_feature_enabled(name, is_enabled))
        job.ended.connect(self.load)  # also puts the switch back if the change was refused
