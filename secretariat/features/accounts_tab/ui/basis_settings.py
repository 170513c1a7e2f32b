"""Show the settings section that chooses when income and expenses count."""

from __future__ import annotations

from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import label


class AccountingBasisSection(SettingsSection):
    """Switch between the cash and accrual bases. The choice is saved at once, as an action that can be undone."""

    permission = Permission.MONEY

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Accounts"))
        self.counts_unpaid = QCheckBox(_("Count unpaid amounts too"))
        self.counts_unpaid.clicked.connect(self._save)
        hint = _(
            "Tick this box if your accountant asks for accrual accounts. It changes the financial report and the "
            "accountant’s file, except for locked years."
        )
        self.body.add(self.counts_unpaid, label(hint, "muted", wrap=True), None)

    def load(self) -> None:
        self.run_query(lambda app: app.ledger.basis() is AccountingBasis.ACCRUAL, self.counts_unpaid.setChecked)

    def _save(self) -> None:
        basis = AccountingBasis.ACCRUAL if self.counts_unpaid.isChecked() else AccountingBasis.CASH
        job = self.run_change(lambda app: app.ledger.set_basis(basis))
        job.ended.connect(self.load)  # also puts the box back if the change was refused
