"""What is typed in the letter: a draft while the cursor is there, one action once it has left."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.newsletter.commands import SetBlock
from secretariat.newsletter.printing import NewsletterLetters

if TYPE_CHECKING:
    from secretariat.ui.newsletter.page import NewsletterPage


class Typed:
    """``texts`` are those that are not recorded yet, by the id of their part."""

    def __init__(self, page: NewsletterPage) -> None:
        self._page, self._drafts = page, page.context.drafts
        self.texts: dict[int, str] = {}
        self._over: dict[str, str] = {}  # what was recorded when each was begun
        self._saving: dict[int, str] = {}

    def restore(self) -> None:
        """Take up what was typed when the program was closed."""
        kept = self._drafts.get(self._name()) or {}
        self._over = dict(kept.get("over", {}))
        self.texts = {
            each.id: kept[str(each.id)]
            for each in self._page.issue.blocks
            if kept.get(str(each.id), each.text) != each.text
        }

    def join(self, letters: NewsletterLetters) -> NewsletterLetters:
        """The letters as they read with it; what was typed in a part that was removed meanwhile goes with that."""
        self.texts = {each.id: self.texts[each.id] for each in self._page.issue.blocks if each.id in self.texts}
        for block_id, text in self.texts.items():
            letters = letters.with_text(block_id, text)
        return letters

    def keep(self, block_id: int, text: str) -> None:
        """Show at the right what is typed, or say why that cannot be read."""
        page = self._page
        recorded = next((each.text for each in page.issue.blocks if each.id == block_id), "")
        if self.texts.pop(block_id, None) is None:
            self._over[str(block_id)] = recorded
        if text != recorded:
            self.texts[block_id] = text
        self._keep()
        assert isinstance(page.text, NewsletterLetters)
        try:
            page.text = page.text.with_text(block_id, text)
        except Refusal as refusal:
            page.message.fault.set_result("bad", str(refusal))
        else:
            page.follow()

    def save(self) -> None:
        """Record it: each text is one action."""
        if self._page.context.app is None:
            return  # the association was closed: it stays a draft
        for block_id, text in self.texts.items():
            if self._saving.get(block_id) != text:
                over = self._saving.get(block_id, self._over.get(str(block_id)))
                self._saving[block_id] = text
                self._record(SetBlock(week=self._page.issue.week, block_id=block_id, text=text, over=over))

    def _record(self, command: SetBlock) -> None:
        def done(has_both: bool) -> None:
            self._over[str(command.block_id)] = str(command.text)
            if has_both:
                self._page.hold(_("A colleague wrote here meanwhile: both texts are kept. Read them again."))
            if self.texts.get(command.block_id) == command.text:
                del self.texts[command.block_id]
                self._keep()

        job = self._page.do(lambda app, _week: app.newsletter.set_block(command), done)
        job.ended.connect(lambda: self._saving.pop(command.block_id, None))

    def _name(self) -> str:
        return f"newsletter:{self._page.issue.week}"

    def _keep(self) -> None:
        if self.texts:
            typed = {str(block_id): text for block_id, text in self.texts.items()}
            self._drafts.keep(self._name(), {**typed, "over": dict(self._over)})
        else:
            self._drafts.forget(self._name())
