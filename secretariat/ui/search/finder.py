"""What the sheet asks: answers at once from what the index holds, which is brought up to date meanwhile."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QMenu, QWidget
from shiboken6 import isValid

from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.places import NewMember, NewTask
from secretariat.search.rows import Answers
from secretariat.search.rules import Fit, Group
from secretariat.search.rules.questions import question_of
from secretariat.search.service import EACH
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.menus import Menus
from secretariat.ui.search.actions import Offer, Today, all_offers, fitting, meant, of_record, read_today, usual_offers
from secretariat.ui.search.hits import Hit, Part, parts_of
from secretariat.ui.search.listing import Listing

_WHOLE = 500  # lines of one group; its heading tells of the rest
_USES = "search_uses"


@dataclass(frozen=True, slots=True)
class Shown:
    """The lines for a text, the ``counts`` of all groups, and what is ``said`` above them; ``is_nothing`` found."""

    listing: Listing
    counts: dict[Group, int] = field(default_factory=dict)
    said: str = ""
    is_nothing: bool = False


class Finder(QObject):
    """``changed`` when the same text may have other answers."""

    changed = Signal()

    def __init__(self, context: UiContext, sheet: QWidget, menus: Menus) -> None:
        super().__init__(sheet)
        self._context, self._sheet, self._menus = context, sheet, menus
        self._search = context.opened.search
        self._of_today = Today()
        self._menu: QMenu | None = None
        self._in_hand: tuple[Offer, ...] = ()
        self._offers = all_offers(menus, self._of_today)
        self._job: Job | None = None
        self._is_old = False
        self._unread = 0
        self.is_reading = False  # the tables: documents may take minutes, and nobody waits for them
        self._today = Live(sheet, context, read_today, self._show_today)
        context.feed.changed.connect(self._hear)

    @property
    def news(self) -> str:
        """What is still being read."""
        if self._unread:
            return ngettext("Documents: {count} still to read", "Documents: {count} still to read", self._unread)
        return ""

    def shown(self, text: str, group: Group | None) -> Shown:
        """The answers to a text, those of one ``group`` whole if it has any; without words, what is usual."""
        question = question_of(text)
        if not question.terms:
            uses = self._context.settings.ui.get(_USES) or {}
            recent = tuple(Hit(each, question, Fit.IS) for each in self._search.recent())
            usual = tuple(Hit(each, question, Fit.IS) for each in usual_offers(self._offers, uses))
            return Shown(Listing([part for part in (Part(_("Lately"), recent), Part(_("Often"), usual)) if part.hits]))
        offers = fitting(self._offers, question)
        found = self._search.answer(text, may_guess=not (offers or self.is_reading))
        if not (offers or found.sections or self.is_reading) and (other := meant(self._offers, question)):
            found = Answers(question=other, instead=other.text)
        offers = fitting(self._offers, found.question) if found.instead else offers
        parts = parts_of(found, offers, EACH)
        if not parts:
            return Shown(Listing(()), said=_("Searching…")) if self.is_reading else self._nothing(text)
        counts = {part.group: part.count for part in parts if part.group is not None}
        said = _("No “{typed}”. Here is “{other}”.", typed=text.strip(), other=found.instead) if found.instead else ""
        if group in counts:
            whole = self._search.answer(found.question.text, group=group, most=_WHOLE, may_guess=False)
            parts = parts_of(whole, offers if group is Group.ACTIONS else (), _WHOLE)
        return Shown(Listing(parts, offers_all=group not in counts), counts, said)

    def _nothing(self, text: str) -> Shown:
        said = _(
            "Nothing for “{text}” among actions, members and their contacts, decisions, minutes, events, notes and"
            " documents.",
            text=text.strip(),
        )
        typed = text.strip()
        known = NewMember(phone=typed) if question_of(text).dialled else NewMember(name=typed)
        offers = (
            Offer(title=_("Create a member"), detail=typed, icon="plus", place=known),
            Offer(
                title=_("Create a prospect"),
                detail=_("Who only asks: neither called for dues nor convened"),
                icon="plus",
                place=replace(known, is_prospect=True),
            ),
            Offer(title=_("Write a note"), detail=_("My tasks"), icon="note", place=NewTask(typed)),
        )
        hits = tuple(Hit(each, question_of(""), Fit.IS) for each in offers)
        parts = [] if self._context.opened.store.is_read_only else [Part("", hits)]
        return Shown(Listing(parts), said=said, is_nothing=True)

    def remember(self, hit: Hit) -> None:
        """A line was opened: records for this session, actions for this seat."""
        if not isinstance(hit.found, Offer):
            self._search.remember(hit.found.passage.place)
        elif hit.found.key:
            uses = dict(self._context.settings.ui.get(_USES) or {})
            self._context.settings.ui[_USES] = uses | {hit.found.key: uses.get(hit.found.key, 0) + 1}

    def _show_today(self, today: Today) -> None:
        self._of_today, self._offers = today, all_offers(self._menus, today, self._in_hand)
        self.changed.emit()

    def look_at(self, in_hand: tuple[str, QMenu] | None) -> None:
        """Offer from now on what the menu of this record does."""
        if self._menu is not None and isValid(self._menu):
            self._menu.deleteLater()
        self._menu, self._in_hand = (in_hand[1], tuple(of_record(*in_hand))) if in_hand else (None, ())
        self._offers = all_offers(self._menus, self._of_today, self._in_hand)

    # Following the file

    def catch_up(self) -> None:
        """Have what was written since read, beside all other work."""
        self.is_reading = self._is_old = True
        if self._job is None:
            self._begin()

    def _hear(self, _changes: object) -> None:
        if self._sheet.isVisible():
            self.catch_up()

    def _begin(self) -> None:
        search, is_old, self._is_old = self._search, self._is_old, False

        def work(progress: Progress) -> int:
            return search.catch_up(progress) if is_old else search.read_documents(progress, is_all=False)

        self._job = job = act(self._context, work, lane="files", on_done=self._done, owner=self)
        job.stay_aside()
        job.progressed.connect(self.changed)
        job.failed.connect(self._give_up)
        job.cancelled.connect(self._give_up)

    def _done(self, unread: int) -> None:
        self._job, self._unread, self.is_reading = None, unread, self._is_old
        if self._context.app is not None and (self._is_old or unread):
            self._begin()
        self.changed.emit()

    def _give_up(self) -> None:
        """The fault was told; the next opening tries again."""
        self._job, self._unread, self.is_reading = None, 0, False
        self.changed.emit()
