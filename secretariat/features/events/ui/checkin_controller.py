"""Run the operations of the check-in panel and show their results."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TypeVar

from PySide6.QtCore import QObject, Signal

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import pgettext
from secretariat.core.roles import Permission
from secretariat.db.change_feed import Changes
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.letter_templates import REGISTRATION
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.events import (
    EventCardHolder,
    EventCheckInResult,
    EventDetail,
    PromotedParticipant,
    RegistrationResult,
    RegistrationRow,
)
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.ui import checkin_messages
from secretariat.features.events.ui.change_date_form import is_typed_late
from secretariat.features.events.ui.checkin_widgets import CheckInResultBanner
from secretariat.features.events.ui.participant_actions import ParticipantActions
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs

_T = TypeVar("_T")
_OnNext = Callable[[], object] | None


class EventCheckInController(QObject):
    """Run registrations and check-ins.

    ``done`` signals readiness for the next name, ``refused`` a failed attempt; ``identified`` carries the card holder.
    """

    done = Signal()
    refused = Signal()
    identified = Signal(object)

    def __init__(
        self, context: UiContext, result: CheckInResultBanner, participant_actions: ParticipantActions
    ) -> None:
        super().__init__(result)
        self._context = context
        self._result = result
        self._participant_actions = participant_actions
        self._last_checked_in_id: int | None = None
        self.detail: EventDetail | None = None
        result.undo_requested.connect(self._undo_last)
        context.feed.changed.connect(self._on_data_changed)

    def show_message(
        self, message: checkin_messages.CheckInMessage, *, next_text: str = "", on_next: _OnNext = None
    ) -> None:
        """Show a message below the scan field; ``next_text`` labels a link that calls ``on_next``."""
        self._last_checked_in_id = None
        self._result.show_message(*message, next_text=next_text, on_next=on_next)

    @needs(Permission.SECRETARIAT)
    def identify(self, text: str) -> None:
        """Look up the holder of a card or member number and emit ``identified``."""
        detail = self.detail
        if detail is not None:
            self._run(lambda app: app.events.identify_card_holder(detail.row.id, text), self._on_identified)

    @needs(Permission.SECRETARIAT)
    def check_in(self, registration_id: int, *, next_text: str = "", on_next: _OnNext = None) -> None:
        """Check in a participant; ``next_text`` and ``on_next`` define the link shown with a refusal."""
        self._run(
            lambda app: app.events.check_in(registration_id), self._on_checked_in, next_text=next_text, on_next=on_next
        )

    @needs(Permission.SECRETARIAT)
    def add(self, build_command: Callable[[], RegisterParticipant], *, is_here: bool) -> None:
        """Register a person, as a checked-in walk-in if ``is_here``.

        The command is built inside the job, so that an invalid name or e-mail is shown like any other refusal.
        """
        if is_here:
            self._run(lambda app: app.events.add_walk_in(build_command()), self._on_checked_in)
        else:
            self._run(
                lambda app: app.events.register(build_command()),
                lambda result: self._finish_with_message(checkin_messages.build_registered_message(result)),
            )

    @needs(Permission.SECRETARIAT)
    def withdraw_check_in(self, registration_id: int) -> None:
        """Undo a check-in; offer to check in a person who only attended an earlier half-day."""
        self._result.hide()
        self._run(
            lambda app: app.events.undo_check_in(registration_id),
            self._on_registration_changed,
            next_text=pgettext("door", "Check in"),
            on_next=partial(self.check_in, registration_id),
        )

    @needs(Permission.SECRETARIAT)
    def withdraw(self, registration: RegistrationRow) -> None:
        """Cancel a registration. That of a priced place at a past event needs its date."""
        if registration.price and self.detail and is_typed_late(self.detail.row, self._context.today()):
            self._participant_actions.withdraw_on_date(self.detail, registration)
            return

        self._run(
            lambda app: app.events.cancel_registration(registration.id, registration.version),
            self._on_registration_changed,
        )

    @needs(Permission.SECRETARIAT)
    def mark(self, registration: RegistrationRow, state: RegistrationState) -> None:
        """Mark a participant as expected, confirmed, excused or absent."""
        self._run(
            lambda app: app.events.mark_registration(registration.id, state, registration.version),
            self._on_registration_changed,
        )

    def show_promoted(self, promoted: Sequence[PromotedParticipant]) -> None:
        """Show the people promoted from the waiting list, with a link to e-mail them."""
        if not promoted or self.detail is None:
            return

        message = checkin_messages.build_promotion_message(promoted)
        registration_ids = tuple(person.registration_id for person in promoted if person.email)
        if registration_ids:
            route = WriteToParticipantsRoute(self.detail.row.id, REGISTRATION.name, registration_ids)
            self.show_message(message, next_text=pgettext("mail", "Write"), on_next=partial(self._context.go_to, route))
        else:
            self.show_message(message)

    def _on_data_changed(self, changes: Changes) -> None:
        """Hide the last result after an undo or redo, because it may no longer be true."""
        if changes.kind != "do":
            self._last_checked_in_id = None
            self._result.hide()

    def _run(
        self,
        work: Callable[[Application], _T],
        on_done: Callable[[_T], object],
        *,
        next_text: str = "",
        on_next: _OnNext = None,
    ) -> None:
        """Run an action; a refusal is shown with the link that ``next_text`` and ``on_next`` define."""
        app = self._context.app
        on_error = partial(self._show_error, next_text=next_text, on_next=on_next)
        if app is not None:
            act(self._context, lambda _progress: work(app), on_done=on_done, on_refused=on_error, owner=self)

    def _on_identified(self, holder: EventCardHolder | None) -> None:
        if holder is not None:
            if holder.note:
                self._context.notify(holder.note)
            self.identified.emit(holder)

    def _on_checked_in(self, check_in: EventCheckInResult) -> None:
        self._last_checked_in_id = check_in.registration_id
        message = checkin_messages.build_arrival_message(check_in)
        if check_in.left and self.detail is not None:
            message = checkin_messages.add_amount_due(message, check_in, self.detail.currency)
        self._result.show_message(*message, can_undo=True)
        self.done.emit()

    def _finish_with_message(self, message: checkin_messages.CheckInMessage) -> None:
        self.show_message(message)
        self.done.emit()

    def _on_registration_changed(self, result: RegistrationResult) -> None:
        """Show any resulting promotion from the waiting list or move onto it."""
        if result.promoted:
            self.show_promoted(result.promoted)
        elif result.state is RegistrationState.WAITING:
            self.show_message(checkin_messages.build_registered_message(result))

    def _show_error(self, error: UserError, *, next_text: str, on_next: _OnNext) -> None:
        self.show_message(checkin_messages.CheckInMessage("warn", str(error)), next_text=next_text, on_next=on_next)
        self.refused.emit()

    @needs(Permission.SECRETARIAT)
    def _undo_last(self) -> None:
        if self._last_checked_in_id is not None:
            last = self._last_checked_in_id
            self._last_checked_in_id = None
            self.withdraw_check_in(last)
            self.done.emit()
