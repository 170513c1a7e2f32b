"""Keep the texts typed in the newsletter's blocks until they are saved."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any, Protocol

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.newsletter.commands import SetBlock
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.newsletter.service import NewsletterService
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext


class TextDraftsHost(Protocol):
    """Describe what the unsaved texts use of the newsletter's page."""

    context: UiContext
    correspondence: Correspondence | None

    @property
    def issue(self) -> IssueDetail: ...
    def refresh_preview(self) -> None: ...
    def show_text_error(self, error: UserError) -> None: ...
    def cancel_send_with_error(self, error: UserError | str) -> None: ...
    def run_change(
        self, call: Callable[[Application, date], object], then: Callable[[Any], object] | None = None
    ) -> Job: ...


class NewsletterTextDrafts:
    """Track the unsaved texts of an issue; ``texts`` maps block ids to them."""

    def __init__(self, page: TextDraftsHost) -> None:
        self._page = page
        self._drafts = page.context.drafts
        self.texts: dict[int, str] = {}
        self._base_texts: dict[str, str] = {}  # saved text of each block when editing began
        self._saving: dict[int, str] = {}

    def restore(self) -> None:
        """Reload the texts that were unsaved when the program was closed."""
        draft = self._drafts.get(self._get_draft_key()) or {}
        self._base_texts = dict(draft.get("over", {}))
        self.texts = {
            block.id: draft[str(block.id)]
            for block in self._page.issue.blocks
            if draft.get(str(block.id), block.text) != block.text
        }

    def apply_to(self, letters: NewsletterLetters) -> NewsletterLetters:
        """Return the letters with the unsaved texts applied, dropping drafts of removed blocks."""
        self.texts = {block.id: self.texts[block.id] for block in self._page.issue.blocks if block.id in self.texts}
        for block_id, text in self.texts.items():
            letters = letters.with_text(block_id, text)
        return letters

    def update_text(self, block_id: int, text: str) -> None:
        """Store a block's text as a draft and refresh the preview, or show the template's error."""
        page = self._page
        recorded = next((block.text for block in page.issue.blocks if block.id == block_id), "")
        was_edited = block_id in self.texts
        self.texts.pop(block_id, None)
        if not was_edited:
            self._base_texts[str(block_id)] = recorded
        if text != recorded:
            self.texts[block_id] = text
        self._store_draft()

        assert isinstance(page.correspondence, NewsletterLetters)
        try:
            page.correspondence = page.correspondence.with_text(block_id, text)
        except UserError as error:
            page.show_text_error(error)
        else:
            page.refresh_preview()

    def save(self) -> None:
        """Save each unsaved text as a separate undoable action."""
        if self._page.context.app is None:
            return  # the association file was closed: the texts remain drafts
        for block_id, text in self.texts.items():
            if self._saving.get(block_id) != text:
                base_text = self._saving.get(block_id, self._base_texts.get(str(block_id)))
                self._saving[block_id] = text
                self._save_block(SetBlock(week=self._page.issue.week, block_id=block_id, text=text, over=base_text))

    def _save_block(self, command: SetBlock) -> None:
        def on_saved(had_conflict: bool) -> None:
            self._base_texts[str(command.block_id)] = str(command.text)
            if had_conflict:
                self._page.cancel_send_with_error(
                    _("Somebody else edited this section in the meantime. Both texts were kept: read them again.")
                )
            if self.texts.get(command.block_id) == command.text:
                del self.texts[command.block_id]
                self._store_draft()

        job = self._page.run_change(lambda app, _week: app.service(NewsletterService).set_block(command), on_saved)
        job.ended.connect(lambda: self._saving.pop(command.block_id, None))

    def _get_draft_key(self) -> str:
        return f"newsletter:{self._page.issue.week}"

    def _store_draft(self) -> None:
        if self.texts:
            typed = {str(block_id): text for block_id, text in self.texts.items()}
            self._drafts.save(self._get_draft_key(), {**typed, "over": dict(self._base_texts)})
        else:
            self._drafts.discard(self._get_draft_key())
