"""What the panel of a payment asks, beside whichever list it stands."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal, SamePayment
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rows import PaymentDraft
from secretariat.ui.act import act, is_another, send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.payment import PaymentPanel
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live


class Paying(QObject):
    """Reads what a member owes into the ``panel``, and records what is typed there; ``done`` once it is."""

    done = Signal()

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__(view)
        self._context, self._view, self._app = context, view, context.opened
        self.panel = PaymentPanel(context)
        self.panel.recorded.connect(self._record)
        self.panel.payer_chosen.connect(self.read)
        payers = Live(view, context, lambda app: app.dues.payers(), self.panel.payer.set_payers)
        if view.isVisible():
            payers.freshen()

    def read(self, party_id: int, show: Callable[[PaymentDraft], None] | None = None) -> Job:
        """Show what a member owes."""
        app = self._app
        return act(
            self._context,
            lambda _progress: app.dues.payment_draft(party_id),
            on_done=show or self.panel.set_draft,
            owner=self._view,
        )

    def begin(self, party_id: int) -> None:
        """The same, with the cursor where one types first."""

        def begin(draft: PaymentDraft) -> None:
            self.panel.set_draft(draft)
            self.panel.begin_entry()

        self.read(party_id, begin)

    def refresh(self) -> None:
        """Something was recorded: what is typed goes on with what is owed now, unless it was recorded itself."""

        def show(draft: PaymentDraft) -> None:
            if self.panel.party_id == draft.party_id:
                self.panel.set_draft(draft)

        if self.panel.party_id is not None:
            self.read(self.panel.party_id, show)

    def _record(self, command: RecordPayment) -> None:
        def refused(refusal: Refusal) -> None:
            if not isinstance(refusal, SamePayment):
                self.panel.show_refusal(refusal)
                if command.party_id is not None:
                    self.read(command.party_id)
            elif is_another(self._context, self._view, refusal):
                self._record(replace(command, is_another=True))

        def recorded(_payment_id: object) -> None:
            self.panel.close_recorded()
            self.done.emit()

        send(
            self._context,
            self.panel.form,
            command,
            self._app.dues.record_payment,
            on_done=recorded,
            on_refused=refused,
            owner=self._view,
        )
