"""Render every message in the background before sending, to find empty fields and count variants and pages."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from PySide6.QtCore import QObject, Signal

from secretariat.core.errors import UserError
from secretariat.core.i18n import Reason, _
from secretariat.core.progress import Progress
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.ui.composer.preview_rendering import count_letter_pages, find_longer_letters
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer

_DEBOUNCE_MS = 150
_MAX_COUNTED, _MAX_NAMED = 500, 60


@dataclass(frozen=True, slots=True, kw_only=True)
class MailValidationResult:
    """Hold the result of rendering a text for all recipients.

    ``errors`` and ``versions`` (variant names) are keyed by party id; ``fault`` is an error common to all recipients.
    """

    text: Correspondence
    errors: Mapping[int, Reason] = field(default_factory=dict)
    versions: Mapping[int, str] = field(default_factory=dict)
    fault: str = ""


def validate_correspondence(
    text: Correspondence, addressees: Sequence[Addressee], progress: Progress
) -> MailValidationResult:
    """Render the text for every addressee and collect the errors and variant names."""
    errors: dict[int, Reason] = {}
    versions: dict[int, str] = {}
    for done, addressee in enumerate(addressees):
        progress.update(done, len(addressees))
        try:
            text.build_letter(addressee, by_email=bool(addressee.email))
        except UserError as error:
            errors[addressee.party_id] = (error.message, error.values)
        else:
            versions[addressee.party_id] = text.format_variant_name(addressee)
    if not versions and len({message for message, _values in errors.values()}) == 1:
        message, values = next(iter(errors.values()))
        return MailValidationResult(text=text, fault=_(message, **values))
    return MailValidationResult(text=text, errors=errors, versions=versions)


class MailValidator(QObject):
    """Validate one correspondence at a time in the background, cancelling the previous run."""

    def __init__(self, context: UiContext, on_done: Callable[[MailValidationResult], object], parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._on_done = context, on_done
        self._job: Job | None = None
        self._text: Correspondence | None = None

    def start(self, text: Correspondence, addressees: Sequence[Addressee]) -> None:
        """Start validating a text; the result is reported unless another validation starts first."""
        self.stop()
        self._text = text
        self._job = job = act(
            self._context,
            lambda progress: validate_correspondence(text, addressees, progress),
            on_done=self._on_validated,
            owner=self,
            lane="files",
        )
        job.hide_progress()
        job.ended.connect(lambda: self._on_job_ended(job))

    def stop(self) -> None:
        """Cancel the running validation."""
        self._text = None
        if self._job is not None:
            self._job.cancel()

    def _on_validated(self, checked: MailValidationResult) -> None:
        if checked.text is self._text and self._context.app is not None:
            self._on_done(checked)

    def _on_job_ended(self, job: Job) -> None:
        if self._job is job:
            self._job = None


class LetterPageCounter(QObject):
    """Count the pages of all paper letters in the background, then emit ``counted``.

    ``pages`` is 0 until then, and for more than 500 letters. For up to 60 letters, ``longer`` names the recipients of
    letters with extra pages.
    """

    counted = Signal()

    def __init__(self, context: UiContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._request: tuple[Correspondence, tuple[Addressee, ...], tuple[str, ...]] | None = None
        self.pages = 0
        self.longer: tuple[str, ...] = ()
        self._debounce = make_debounce_timer(self, _DEBOUNCE_MS, self._start)

    def schedule(self, text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Schedule a page count, unless the inputs are unchanged."""
        request, before = (text, tuple(addressees), tuple(keys)), self._request
        if before is None or text is not before[0] or request[1:] != before[1:]:
            self._request, self.pages, self.longer = request, 0, ()
            self._debounce.start()

    def _start(self) -> None:
        request = self._request
        if request is not None and 0 < len(request[1]) <= _MAX_COUNTED:

            def count(_progress: Progress) -> tuple[object, int, tuple[str, ...]]:
                pages, letters = count_letter_pages(*request), len(request[1])
                return (
                    request,
                    pages,
                    find_longer_letters(*request) if pages % letters and letters <= _MAX_NAMED else (),
                )

            act(
                self._context, count, on_done=self._on_counted, owner=self, on_refused=lambda _error: None, lane="files"
            ).hide_progress()

    def _on_counted(self, result: tuple[object, int, tuple[str, ...]]) -> None:
        if result[0] is self._request and self._context.app is not None:
            _request, self.pages, self.longer = result
            self.counted.emit()
