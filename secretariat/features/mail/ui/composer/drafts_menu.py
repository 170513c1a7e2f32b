"""Offer the unfinished letters to members in a menu."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from textwrap import shorten

from PySide6.QtWidgets import QPushButton

from secretariat.core.draft_storage import Draft
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.rich_text import flatten_parts
from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.text.member_templates import is_custom_template
from secretariat.features.mail.text.template_document import read_template
from secretariat.features.mail.ui.composer.drafts import (
    build_draft_route,
    build_typed_text_key,
    has_draft_text,
    is_letter_to_members,
    read_draft,
    restore_withdrawn_drafts,
)
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, set_shown

_EXCERPT_LENGTH = 48


class LetterDraftsMenu:
    """Provide a menu ``button`` to resume draft letters to members; other drafts reopen where they began."""

    def __init__(self, context: UiContext) -> None:
        self._context = context
        self.button: QPushButton = button("")
        self._menu = PlainMenu(self.button)
        self.button.setMenu(self._menu)
        self.button.hide()

    def sync_with_outbox(self, withdrawn_ids: Iterable[int]) -> None:
        """Restore the drafts of withdrawn mailings and refresh the menu."""
        restore_withdrawn_drafts(self._context.drafts, withdrawn_ids)
        self.refresh()

    def refresh(self) -> None:
        """Rebuild the menu from the saved drafts."""
        drafts = self._context.drafts
        letters = {}
        for name in drafts.names():
            draft = read_draft(drafts, name)
            if is_letter_to_members(name, draft) and (draft["added"] or has_draft_text(drafts, name)):
                letters[name] = draft

        self._menu.clear()
        titles = {name: self._format_title(name, draft, letters.values()) for name, draft in letters.items()}
        for name, draft in letters.items():
            self._menu.addAction(titles[name], partial(self._context.go_to, build_draft_route(draft)))
        self._menu.addSeparator()
        for name, title in titles.items():
            self._menu.addAction(_("Discard “{title}”", title=title), partial(self._discard, name))

        self.button.setText(ngettext("{count} unfinished letter", "{count} unfinished letters", len(letters)))
        set_shown(self.button, bool(letters))

    def _format_title(self, name: str, draft: Draft, letters: Iterable[Draft]) -> str:
        """Return a draft's title, with an excerpt of its custom text if the title is not unique."""
        if sum(other["title"] == draft["title"] for other in letters) == 1:
            return str(draft["title"])

        typed = read_draft(self._context.drafts, build_typed_text_key(name))
        body = typed.get("text") or "".join(draft["text"][1:])  # the subject comes first
        if is_custom_template(draft["kind"]):
            default_body = ""
        else:
            default_body = load_default_template(
                draft["kind"], has_organisations=self._context.member_kind.has_organisations
            )

        custom_lines = (line for line in body.splitlines() if not line or line not in default_body)
        runs = flatten_parts(read_template("\n".join(custom_lines), {}))
        excerpt = shorten("".join(run.text for run in runs if not run.field), _EXCERPT_LENGTH, placeholder="…")
        return join_details(draft["title"], excerpt)

    def _discard(self, name: str) -> None:
        drafts = self._context.drafts
        discarded = {key: draft for key in (name, build_typed_text_key(name)) if (draft := drafts.get(key))}
        for key in discarded:
            drafts.discard(key)
        self.refresh()
        self._context.notify(_("Letter discarded"), action=_("Undo"), on_action=partial(self._undo_discard, discarded))

    def _undo_discard(self, discarded: dict[str, Draft]) -> None:
        for name, draft in discarded.items():
            self._context.drafts.save(name, draft)
        self.refresh()
