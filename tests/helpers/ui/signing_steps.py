"""Sign, approve and seal minutes through the meetings page."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from PySide6.QtWidgets import QApplication, QLabel, QWidget

from secretariat.features.meetings.ui.minutes.header import MinutesHeader
from secretariat.features.meetings.ui.minutes.signatories_followup_panel import SignedMinutesPanel
from secretariat.features.meetings.ui.minutes.signing import ApproveDialog, SignDialog
from secretariat.features.meetings.ui.page import MeetingsPage

Dialog = TypeVar("Dialog", bound=QWidget)


def dialog(kind: type[Dialog]) -> Dialog:
    return next(widget for widget in QApplication.topLevelWidgets() if isinstance(widget, kind) and widget.isVisible())


def visible_text(widget: QWidget) -> str:
    text = " ".join(label.text() for label in widget.findChildren(QLabel) if label.isVisibleTo(widget))
    return " ".join(text.split())


def header_of(page: MeetingsPage) -> MinutesHeader:
    (header,) = page.minutes.findChildren(MinutesHeader)
    return header


def panel_of(page: MeetingsPage) -> SignedMinutesPanel:
    (panel,) = page.minutes.findChildren(SignedMinutesPanel)
    return panel


def sign_minutes(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """Click « Faire signer », then « Signer »."""
    header_of(page).sign.click()
    settle()
    sign = dialog(SignDialog)
    assert sign.submit_button.isVisible(), visible_text(sign)
    sign.submit_button.click()
    settle()


def record_as_approved(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """Click « Noter comme approuvé… » and accept the default meeting and date."""
    settle()
    panel_of(page).buttons["approve"].click()
    settle()
    dialog(ApproveDialog).submit_button.click()
    settle()


def seal(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """Click « Ajouter au registre… » and confirm."""
    original_ask, page.context.ask = page.context.ask, lambda *_args, **_more: True
    settle()
    assert header_of(page).seal.isVisible()
    header_of(page).seal.click()
    settle()
    page.context.ask = original_ask
