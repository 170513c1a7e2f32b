"""Whether the file agrees with itself, and with the fingerprints that left it (decision 050)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.association.actions import Actions
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.interchange.paper_texts import open_paper
from secretariat.meetings.register import reads
from secretariat.meetings.register.reads import seen
from secretariat.meetings.register.reads.links import links, taken_back, unregistered
from secretariat.meetings.register.rows import Testimony, Verification
from secretariat.meetings.register.rules import BrokenLink, Link, first_broken, grouped
from secretariat.meetings.register.rules.witnesses import SHORTEST, Borne, NoFingerprint, borne_by, same_words, typed
from secretariat.store.attachments import content_of


class ProvingActions(Actions):
    """Reads only; what this seat remembers lies outside the file."""

    def verify(self) -> BrokenLink | None:
        """The first broken link, with its sentence; None when the file agrees with itself."""
        with self._store.read() as unit:
            return _broken(unit.session, *links(unit.session))

    def compare(self, papers: Sequence[Path | str] = (), progress: Progress | None = None) -> Verification:
        """Verify the file, and compare it with what this seat saw and with each of ``papers``: a PDF, a saved e-mail,
        a time stamp, or a fingerprint as a text. Raises ``NoFingerprint`` and ``UnreadableFile``."""
        witnesses = [_witness(each, progress) for each in papers]
        with self._store.read() as unit:
            session = unit.session
            seals, signed = links(session)
            every, broken = (*seals, *signed), _broken(session, seals, signed)
            testimonies = [
                *(_testimony(session, every, name, borne, progress) for name, borne in witnesses),
                *_of_seat(session, every),
            ]
        return Verification(
            count=len({each.pdf_digest for each in every}), broken=broken, testimonies=tuple(testimonies)
        )

    def remember(self) -> None:
        """Have this seat note the last fingerprint of the file."""
        seen.remember(self._store)

    def forget_seen(self) -> None:
        """Have this seat start again from what the file says now, as after a backup was put back on purpose."""
        seen.remember(self._store, is_anew=True)


def _broken(session: Session, seals: Sequence[Link], signed: Sequence[Link]) -> BrokenLink | None:
    found = first_broken(seals, reads.handed_out(session), signed)
    if found is None and (title := unregistered(session)) is not None:
        message = N_("The minutes of “{title}” are marked as sealed and are not in the register.")
        return BrokenLink(number=len(seals) + 1, reason=(message, {"title": title}))
    return found


def _witness(paper: Path | str, progress: Progress | None) -> tuple[str, list[Borne]]:
    """Its name in a sentence, and the fingerprints that it bears."""
    if isinstance(paper, str):
        return _("What was typed"), [typed(paper)]
    text = open_paper(paper, progress)
    borne = [each for page in text.pages for each in borne_by(page)]
    borne += [Borne(fingerprint=each) for each in text.stamped]
    if not borne:
        raise NoFingerprint(
            N_("No fingerprint can be read in “{file}”. If it is a scan, type the signs that follow “SHA-256” on it."),
            file=paper.name,
        )
    return _("“{file}”", file=paper.name), borne


def _testimony(
    session: Session, every: Sequence[Link], witness: str, borne: Sequence[Borne], progress: Progress | None
) -> Testimony:
    found: list[Link] = []
    archived: dict[str, tuple[str, ...]] = {}
    for each in borne:
        link = next((link for link in every if link.fingerprint.startswith(each.fingerprint)), None)
        if link is None:
            return Testimony(agrees=False, text=_unknown(session, witness, each.fingerprint))
        if each.page and link.pdf_found:
            if link.pdf_digest not in archived:
                archived[link.pdf_digest] = open_paper(content_of(session, link.pdf_digest), progress).pages
            if not any(same_words(each.page, page) for page in archived[link.pdf_digest]):
                said = _(
                    "{paper}: {witness} bears its fingerprint, and does not have the words of the archived PDF.",
                    paper=link.name,
                    witness=witness,
                )
                return Testimony(agrees=False, text=said)
        found.append(link)
    said = _("{witness} agrees with this file, up to: {meeting}.", witness=witness, meeting=found[-1].meeting)
    return Testimony(agrees=True, text=said)


def _unknown(session: Session, witness: str, fingerprint: str) -> str:
    values = {"witness": witness, "fingerprint": grouped(fingerprint[:SHORTEST])}
    if any(each.startswith(fingerprint) for each in taken_back(session)):
        return _("{witness} bears the fingerprint {fingerprint}…, of a signature that was undone since.", **values)
    return _("{witness} bears the fingerprint {fingerprint}…, which this file does not know.", **values)


def _of_seat(session: Session, every: Sequence[Link]) -> Iterator[Testimony]:
    """The first thing that this seat saw and that is gone; else that all is there, and what was undone since."""
    known, remembered = {each.fingerprint: each.pdf_digest for each in every}, seen.remembered(session)
    gone = [each for each in remembered if known.get(each.fingerprint) != each.pdf_digest]
    undone = taken_back(session) - known.keys() if gone else set()
    if lost := next((each for each in gone if each.fingerprint not in undone), None):
        said = _("This computer saw “{name}”, which is no longer in the file as it was.", name=lost.about)
        yield Testimony(agrees=False, text=said, is_seat=True)
    elif remembered:
        yield Testimony(agrees=True, text=_("What this computer saw of it before is still there."), is_seat=True)
        for each in gone:
            yield Testimony(agrees=True, text=_("“{name}” was undone since.", name=each.about), is_seat=True)
