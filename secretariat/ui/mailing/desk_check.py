"""Every text is filled in once before it may leave, away from the window: who would read a gap is found, and how many
versions there are."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from PySide6.QtCore import QObject, Signal

from secretariat.base.errors import Refusal
from secretariat.base.i18n import Reason, _
from secretariat.base.progress import Progress
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rows import Addressee
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import Job
from secretariat.ui.mailing.desk_compose import count_pages, longer_letters
from secretariat.ui.pause import pause

_PAUSE_MS = 150
_MOST_COUNTED, _MOST_NAMED = 500, 60


@dataclass(frozen=True, slots=True, kw_only=True)
class Checked:
    """Who cannot be given the text and why, and which version each of the others reads; ``fault`` spoils them all."""

    text: Correspondence
    gaps: Mapping[int, Reason] = field(default_factory=dict)
    versions: Mapping[int, str] = field(default_factory=dict)
    fault: str = ""


def check(text: Correspondence, addressees: Sequence[Addressee], progress: Progress) -> Checked:
    """Fill in the text for everybody."""
    gaps: dict[int, Reason] = {}
    versions: dict[int, str] = {}
    for done, each in enumerate(addressees):
        progress.update(done, len(addressees))
        try:
            text.letter(each, by_email=bool(each.email))
        except Refusal as refusal:
            gaps[each.party_id] = (refusal.message, refusal.values)
        else:
            versions[each.party_id] = text.version(each)
    if not versions and len({message for message, _values in gaps.values()}) == 1:
        message, values = next(iter(gaps.values()))
        return Checked(text=text, fault=_(message, **values))
    return Checked(text=text, gaps=gaps, versions=versions)


class Checking(QObject):
    """Checks one text at a time; the one before is given up."""

    def __init__(self, context: UiContext, then: Callable[[Checked], object], parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._then = context, then
        self._job: Job | None = None
        self._text: Correspondence | None = None

    def begin(self, text: Correspondence, addressees: Sequence[Addressee]) -> None:
        """Check a text for everybody; ``then`` is told, unless another one was begun."""
        self.stop()
        self._text = text
        self._job = job = act(
            self._context,
            lambda progress: check(text, addressees, progress),
            on_done=self._end,
            owner=self,
            lane="files",
        )
        job.stay_aside()
        job.ended.connect(lambda: self._forget(job))

    def stop(self) -> None:
        """Give up what is being checked."""
        self._text = None
        if self._job is not None:
            self._job.cancel()

    def _end(self, checked: Checked) -> None:
        if checked.text is self._text and self._context.app is not None:
            self._then(checked)

    def _forget(self, job: Job) -> None:
        if self._job is job:
            self._job = None


class Counting(QObject):
    """Counts the pages of all the letters that leave, aside: ``counted`` once ``pages`` is known, 0 until then.

    Of more than some hundreds of letters nothing is said; of some dozens, whose are ``longer``.
    """

    counted = Signal()

    def __init__(self, context: UiContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._asked: tuple[Correspondence, tuple[Addressee, ...], tuple[str, ...]] | None = None
        self.pages = 0
        self.longer: tuple[str, ...] = ()
        self._wait = pause(self, _PAUSE_MS, self._begin)

    def ask(self, text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Count again, unless nothing changed."""
        asked, before = (text, tuple(addressees), tuple(keys)), self._asked
        if before is None or text is not before[0] or asked[1:] != before[1:]:
            self._asked, self.pages, self.longer = asked, 0, ()
            self._wait.start()

    def _begin(self) -> None:
        asked = self._asked
        if asked is not None and 0 < len(asked[1]) <= _MOST_COUNTED:

            def count(_progress: Progress) -> tuple[object, int, tuple[str, ...]]:
                pages, letters = count_pages(*asked), len(asked[1])
                return asked, pages, longer_letters(*asked) if pages % letters and letters <= _MOST_NAMED else ()

            act(
                self._context, count, on_done=self._end, owner=self, on_refused=lambda _refusal: None, lane="files"
            ).stay_aside()

    def _end(self, found: tuple[object, int, tuple[str, ...]]) -> None:
        if found[0] is self._asked and self._context.app is not None:
            _asked, self.pages, self.longer = found
            self.counted.emit()
