"""Fill the form of a new member."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from secretariat.features.members_tab.ui.editor import MemberEditor


def choose_first_rate(editor: MemberEditor) -> None:
    """Choose the first rate or category with the keyboard, unless there is only one."""
    rate = editor.form.fields["category_id"].control
    if rate.value() is None:
        QTest.keyClick(rate, Qt.Key.Key_Down)
