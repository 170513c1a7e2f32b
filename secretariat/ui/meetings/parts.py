"""The parts of the meetings page: each is built when it is first shown, and kept."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtWidgets import QStackedWidget

from secretariat.ui.widgets.editor import Editor

if TYPE_CHECKING:
    from secretariat.ui.bodies.view import BodiesView
    from secretariat.ui.context import UiContext
    from secretariat.ui.meetings.attendance import AttendanceView
    from secretariat.ui.meetings.decisions import DecisionsView
    from secretariat.ui.meetings.editing import MeetingEditing
    from secretariat.ui.meetings.editors import DocumentEditor, ItemEditor, MeetingEditor
    from secretariat.ui.meetings.minutes import MinutesView
    from secretariat.ui.meetings.part import MeetingPart
    from secretariat.ui.meetings.register import RegisterView
    from secretariat.ui.meetings.roll import RollView
    from secretariat.ui.meetings.seals import SealsView
    from secretariat.ui.sitting.proxies import ProxiesView

P = TypeVar("P", bound="MeetingPart | MinutesView")
E = TypeVar("E", bound=Editor)


class MeetingParts:
    """Mixed into the page, which holds what is named here."""

    context: UiContext
    editing: MeetingEditing
    right: QStackedWidget

    def show_meeting(self) -> None:
        """Back from a part to the meeting."""
        raise NotImplementedError

    def go(self, step: str) -> None:
        """To another part of the meeting."""
        raise NotImplementedError

    def fit_list(self) -> None:
        """Show the meetings, or give their room to the part."""
        raise NotImplementedError

    def _part(self, made: P) -> P:
        made.left.connect(self.show_meeting)
        self.right.addWidget(made)
        return made

    def _editor(self, made: E, save: Any) -> E:
        made.closed.connect(self.editing.leave)
        made.recorded.connect(save)
        return made

    @cached_property
    def roll(self) -> RollView:
        """Who votes."""
        from secretariat.ui.meetings.roll import RollView

        return self._part(RollView(self.context))

    @cached_property
    def attendance(self) -> AttendanceView:
        """Who attended."""
        from secretariat.ui.meetings.attendance import AttendanceView

        return self._part(AttendanceView(self.context))

    @cached_property
    def proxies(self) -> ProxiesView:
        """The pouvoirs desk."""
        from secretariat.ui.sitting.proxies import ProxiesView

        return self._part(ProxiesView(self.context))

    @cached_property
    def register(self) -> RegisterView:
        """The convocations that were made."""
        from secretariat.ui.meetings.register import RegisterView

        return self._part(RegisterView(self.context))

    @cached_property
    def bodies(self) -> BodiesView:
        """Who sits where."""
        from secretariat.ui.bodies.view import BodiesView

        made = self._part(BodiesView(self.context))
        made.parts.chosen.connect(lambda _key: self.fit_list())
        return made

    @cached_property
    def decisions(self) -> DecisionsView:
        """What was decided, and where it stands."""
        from secretariat.ui.meetings.decisions import DecisionsView

        return self._part(DecisionsView(self.context))

    @cached_property
    def seals(self) -> SealsView:
        """The register of minutes."""
        from secretariat.ui.meetings.seals import SealsView

        return self._part(SealsView(self.context))

    @cached_property
    def minutes(self) -> MinutesView:
        """The text of the minutes, and what it lacks."""
        from secretariat.ui.meetings.minutes import MinutesView

        made = self._part(MinutesView(self.context))
        made.step_asked.connect(self.go)
        return made

    @cached_property
    def editor(self) -> MeetingEditor:
        """The form of a meeting."""
        from secretariat.ui.meetings.editors import MeetingEditor

        made = self._editor(MeetingEditor(self.context.drafts), self.editing.save_meeting)
        self.right.addWidget(made)
        return made

    @cached_property
    def item_editor(self) -> ItemEditor:
        """The form of an item of the agenda."""
        from secretariat.ui.meetings.editors import ItemEditor

        return self._editor(ItemEditor(self.context.drafts), self.editing.save_item)

    @cached_property
    def document_editor(self) -> DocumentEditor:
        """The form of a document."""
        from secretariat.ui.meetings.editors import DocumentEditor

        return self._editor(DocumentEditor(self.context.drafts), self.editing.save_document)
