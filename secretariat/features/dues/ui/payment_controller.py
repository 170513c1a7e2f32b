"""Connect the payment panel to the dues service, for any list that shows it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows import PaymentDraft
from secretariat.features.dues.ui.payment_entry_panel import PaymentPanel
from secretariat.ui.actions import act, confirm_duplicate_payment, submit_form_command
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery


class PaymentPanelController(QObject):
    """Load a member's open dues into ``panel`` and record the payment entered; emits ``done`` afterwards."""

    done = Signal()

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__(view)
        self._context, self._view, self._app = context, view, context.opened
        self.panel = PaymentPanel(context)
        self.panel.recorded.connect(self._record)
        self.panel.payer_chosen.connect(self.load_member)
        payers = LiveQuery(view, context, lambda app: app.dues.payers(), self.panel.payer.set_payers)
        if view.isVisible():
            payers.reload_if_stale()

    def load_member(self, party_id: int, show: Callable[[PaymentDraft], None] | None = None) -> Job:
        """Load a member's open dues in the background and pass them to ``show``, or to the panel."""
        app = self._app
        return act(
            self._context,
            lambda _progress: app.dues.payment_draft(party_id),
            on_done=show or self.panel.set_draft,
            owner=self._view,
        )

    def begin_entry(self, party_id: int) -> None:
        """Load a member's open dues into the payment panel and focus its first field."""

        def on_loaded(draft: PaymentDraft) -> None:
            self.panel.set_draft(draft)
            self.panel.begin_entry()

        self.load_member(party_id, on_loaded)

    def refresh(self) -> None:
        """Reload the current member's open dues, keeping any unsaved input."""

        def show(draft: PaymentDraft) -> None:
            if self.panel.party_id == draft.party_id:
                self.panel.set_draft(draft)

        if self.panel.party_id is not None:
            self.load_member(self.panel.party_id, show)

    def _record(self, command: RecordPayment) -> None:
        def on_error(error: UserError) -> None:
            if not isinstance(error, DuplicatePaymentError):
                self.panel.show_error(error)
                if command.party_id is not None:
                    self.load_member(command.party_id)
            elif confirm_duplicate_payment(self._context, self._view, error):
                self._record(replace(command, is_another=True))

        def on_recorded(_payment_id: object) -> None:
            self.panel.clear_after_recording()
            self.done.emit()

        submit_form_command(
            self._context,
            self.panel.form,
            command,
            self._app.dues.record_payment,
            on_done=on_recorded,
            on_refused=on_error,
            owner=self._view,
        )
