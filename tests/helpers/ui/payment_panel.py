"""Use the buttons and the menu of a payment's panel."""

from PySide6.QtWidgets import QMenu

from secretariat.features.dues.ui.payments_view import PaymentsView


def run_payment_action(view: PaymentsView, text: str) -> None:
    """Click the button with this text, or else choose it in « Autres actions »."""
    panel = view.inspector
    for button in (panel.receipt, panel.edit, panel.shares, panel.credit):
        if button.text() == text:
            button.click()
            return

    panel.more.click()
    (menu,) = (menu for menu in view.findChildren(QMenu) if menu.isVisible())
    (action,) = (action for action in menu.actions() if action.text() == text)
    menu.close()
    action.trigger()
