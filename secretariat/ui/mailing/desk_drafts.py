"""Letters that were begun on the desk and have not left: one draft for each text and each choice of readers."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import partial
from hashlib import sha256
from textwrap import shorten

from PySide6.QtWidgets import QPushButton

from secretariat.association.phrases import delivered_wording
from secretariat.base.i18n import _, ngettext
from secretariat.directory.phrases import OWN
from secretariat.directory.places import Place, Rewording, WritingToMembers
from secretariat.mailing.printing import Correspondence
from secretariat.ui.context import UiContext
from secretariat.ui.drafts import Draft, Drafts
from secretariat.ui.widgets.basics import button, set_shown
from secretariat.ui.widgets.plain import PlainMenu

_SENT, _MOST_SENT = "writing-sent:", 10
_CODE, _FIRST_WORDS = re.compile(r"\{[{%#].*?[}%#]\}|\*\*"), 48


def named_readers(place: Place | None) -> list[int]:
    """The ids of the members, the payments or the invoices that a place names."""
    return sorted(each for ids in ("party_ids", "payment_ids", "invoice_ids") for each in getattr(place, ids, ()))


def name_of(place: Place | None, text: Correspondence) -> str:
    """The name of a draft: what was written for one member is never offered for another."""
    if isinstance(place, Rewording):
        return model_name(place.name, is_copy=place.is_copy)
    name, ids = f"writing:{text.kind}:{text.about_table}:{text.about_id or ''}", named_readers(place)
    return f"{name}:{sha256(repr(ids).encode()).hexdigest()[:12]}" if ids else name + getattr(place, "draft", "")


def model_name(kind: str, *, is_copy: bool = False) -> str:
    """The name of the draft of a model, or of a new one that began as its copy."""
    return f"{'copy' if is_copy else 'model'}:{kind}"


def typed_name(name: str) -> str:
    """The name of what was typed in the editor for a draft, and not kept yet."""
    return f"{name}:typed"


def has_words(drafts: Drafts, name: str) -> bool:
    """Whether anything was written in a draft, kept or only typed."""
    return bool((drafts.get(name) or {}).get("text") or drafts.get(typed_name(name)))


def keep(drafts: Drafts, name: str, draft: Draft) -> None:
    """Keep a draft, but for a letter to nobody that says nothing."""
    if draft.get("draft") and not (draft["added"] or draft["text"] or drafts.get(typed_name(name))):
        drafts.forget(name)
    else:
        drafts.keep(name, draft)


def say_kept(context: UiContext, name: str) -> None:
    """Who leaves a letter with words in it is told where it waits."""
    if has_words(context.drafts, name) and (draft := context.drafts.get(name)) and "members" in draft:
        context.notify(
            _("The letter is kept in Mail, among those that are begun."),
            action=_("Take it up again"),
            on_action=partial(context.go_to, _place_of(draft)),
        )


def _place_of(draft: Draft) -> Place:
    return WritingToMembers(tuple(draft["members"]), draft["kind"], draft["draft"])


def set_aside(drafts: Drafts, name: str, mailing_id: int) -> None:
    """A draft became a mailing. The last ones with words of their own are kept: a mailing may yet be held back."""
    draft, sent = drafts.get(name) or {}, f"{_SENT}{mailing_id}"
    for old in (name, sent, *[each for each in drafts.names() if each.startswith(_SENT)][: 1 - _MOST_SENT]):
        drafts.forget(old)
    if draft.get("text"):
        drafts.keep(sent, {"name": name, "draft": draft})


def bring_back(drafts: Drafts, held_back: Iterable[int]) -> None:
    """Make drafts again of these mailings; one whose place another text has taken waits until that is gone."""
    for name in (f"{_SENT}{each}" for each in held_back):
        if (sent := drafts.get(name)) is not None:
            there = (drafts.get(sent["name"]) or {}).get("text")
            if not there or there == sent["draft"]["text"]:
                drafts.keep(sent["name"], sent["draft"])
                drafts.forget(name)


class BegunLetters:
    """A ``button`` whose menu leads back to the letters to members; all others wait where they were begun."""

    def __init__(self, context: UiContext) -> None:
        self._context = context
        self.button: QPushButton = button("")
        self._menu = PlainMenu(self.button)
        self.button.setMenu(self._menu)
        self.button.hide()

    def follow(self, held_back: Iterable[int]) -> None:
        """The mailings changed: one that was held back is a letter begun again."""
        bring_back(self._context.drafts, held_back)
        self.show()

    def show(self) -> None:
        """List those that there are now."""
        drafts = self._context.drafts
        begun = {
            name: draft
            for name in drafts.names()
            if "members" in (draft := drafts.get(name) or {}) and (draft["added"] or has_words(drafts, name))
        }
        self._menu.clear()
        titles = {name: self._title(name, draft, begun.values()) for name, draft in begun.items()}
        for name, draft in begun.items():
            self._menu.addAction(titles[name], partial(self._context.go_to, _place_of(draft)))
        self._menu.addSeparator()
        for name, title in titles.items():
            self._menu.addAction(_("Discard “{title}”", title=title), partial(self._discard, name))
        self.button.setText(ngettext("{count} letter begun", "{count} letters begun", len(begun)))
        set_shown(self.button, bool(begun))

    def _title(self, name: str, draft: Draft, begun: Iterable[Draft]) -> str:
        """Letters of one title are told apart by the first words of their own."""
        if sum(each["title"] == draft["title"] for each in begun) == 1:
            return str(draft["title"])
        body = (self._context.drafts.get(typed_name(name)) or {}).get("text") or "".join(draft["text"][1:])
        delivered = "" if draft["kind"].startswith(OWN) else delivered_wording(draft["kind"])
        own = (each for each in body.splitlines() if each not in delivered)
        words = shorten(_CODE.sub("", " ".join(own)), _FIRST_WORDS, placeholder="…")
        return " · ".join(filter(None, (draft["title"], words)))

    def _discard(self, name: str) -> None:
        drafts = self._context.drafts
        gone = {each: draft for each in (name, typed_name(name)) if (draft := drafts.get(each))}
        for each in gone:
            drafts.forget(each)
        self.show()
        self._context.notify(_("Letter discarded"), action=_("Undo"), on_action=partial(self._keep_again, gone))

    def _keep_again(self, gone: dict[str, Draft]) -> None:
        for name, draft in gone.items():
            self._context.drafts.keep(name, draft)
        self.show()
