"""What the desk « Écrire » is given by whoever opens it: one text, its readers, and what each of them will get."""

from __future__ import annotations

import enum
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from itertools import chain
from typing import Any, ClassVar, Self

from secretariat.association.printing import letterhead
from secretariat.association.rows import SignatoryRow, Stationery
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.documents.letter import Following, NextPage, each_letter, write_letters
from secretariat.documents.letter_parts import Letter, Part, Words
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import Paper
from secretariat.documents.signatures import Signatory
from secretariat.documents.target import Target
from secretariat.mailing.phrases.fields import FACTS, association_values, reader_values
from secretariat.mailing.phrases.passages import personal_conditions, said, truth
from secretariat.mailing.phrases.wordings import BOX, BOX_END, Place, WordingKind, known, one_line, wording
from secretariat.mailing.rows import Addressee, Enclosure, File
from secretariat.members.rows import Reader
from secretariat.members.rules import Channel, gender_of

LETTER = "letter"
"""The key of the letter itself, as a file of an e-mail."""


class Remedy(enum.Enum):
    """Where the obstacle of a correspondence is lifted."""

    TEXT = enum.auto()
    SUBJECT = enum.auto()  # the meeting or the release that it speaks of
    IDENTITY = enum.auto()
    SIGNATORIES = enum.auto()


@dataclass(frozen=True, kw_only=True)
class Correspondence(ABC):
    """One text for many, with all that it may say: read at one moment, it asks no database afterwards.

    ``wording`` is its kind of text, ``subject`` and ``body`` what it says as it stands on the desk; ``kinds`` may be
    chosen in its place. ``about_table`` and ``about_id`` name what it speaks of; ``title`` and ``subtitle`` head the
    desk, ``called`` is its name among what was written. ``detail_title`` heads the details of the addressees,
    ``versions_title`` the names of the versions. Nothing leaves while there is an ``obstacle``, a sentence. An erratum
    replaces what was written before. The files ``joined`` on the desk are the same for all. What it
    speaks of has another ``stamp`` once it changed. ``own`` is the key of the letter itself, ``page`` the one that
    its text stands on, and a ``remark`` is said to whoever changes that text.
    """

    own: ClassVar[str] = LETTER

    wording: WordingKind
    body: str
    title: str
    subject: str = ""
    kinds: tuple[WordingKind, ...] = ()
    called: str = ""
    subtitle: str = ""
    about_table: str = ""
    about_id: int | None = None
    addressees: tuple[Addressee, ...] = ()
    enclosures: tuple[Enclosure, ...] = ()
    detail_title: str = ""
    versions_title: str = ""
    obstacle: str = ""
    remedy: Remedy = Remedy.TEXT
    is_erratum: bool = False
    stamp: str = ""
    joined: tuple[File, ...] = ()
    page: int = 1
    remark: str = ""

    @property
    def kind(self) -> str:
        """The name of its kind of text."""
        return self.wording.name

    @property
    def known_as(self) -> str:
        """Its name once it was written: what it is ``called``, else a subject that is the same for all."""
        return self.called or ("" if "{" in self.subject else self.subject) or self.title

    @property
    def signers(self) -> Sequence[SignatoryRow]:
        """Who may sign it; those who do are the default ones."""
        return ()

    def signed_by(self, name: str) -> Self:
        """The same under the name of one of its signers alone; as it is for any other name."""
        if not any(each.name == name for each in self.signers):
            return self
        return self.with_signers(tuple(replace(each, is_default=each.name == name) for each in self.signers))

    def with_signers(self, signers: tuple[SignatoryRow, ...]) -> Self:
        return self

    def avoiding(self, refused: Mapping[str, date]) -> Self:
        """Who would be written to at an address that was ``refused`` on a day gets a letter, or is set aside."""

        def judged(each: Addressee) -> Addressee:
            day = refused.get(each.email.casefold())
            if day is None or each.channel is not Channel.EMAIL:
                return each
            if each.address_lines:
                return replace(each, channel=Channel.PAPER, is_refused=True)
            reason = N_("its e-mail address was refused on {date}"), {"date": date_text(day)}
            return replace(each, aside=each.aside or reason)

        return replace(self, addressees=tuple(map(judged, self.addressees))) if refused else self

    def standing(self, chosen: Collection[Addressee]) -> tuple[str, str]:
        """What the head of the desk says of a sending to these, and its tone: in time, too late, the sum asked."""
        return "", ""

    def version(self, addressee: Addressee) -> str:
        """The name of the text that he reads, where some passages appear for some readers only."""
        return ""

    def files(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        """All that goes with his e-mail: what is enclosed, then the files joined on the desk, whose keys are names."""
        made = (each.make(addressee.party_id) for each in self.enclosures if each.make and each.key in keys)
        return (*self.enclosed(addressee, keys), *chain(*made), *(each for each in self.joined if each.name in keys))

    def behind(self, keys: Collection[str]) -> set[str]:
        """Of these keys, those of what is printed behind a letter."""
        return set(keys) - {self.own, *(each.key for each in self.enclosures if each.make)}

    def make_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Make the papers of some hundreds of readers together, who are asked for next: that is many times faster."""
        return

    def print_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """The same for letters on paper, whose own files are asked for next to be kept."""
        self.make_ahead(addressees, {self.own})

    def printed_subject(self, addressee: Addressee) -> str:
        """The title of his letter on paper."""
        return self.letter(addressee, by_email=False).subject

    @abstractmethod
    def with_body(self, body: str) -> Self:
        """The same with another text. Raises ``WrongWording``."""

    @abstractmethod
    def values(self, addressee: Addressee) -> Mapping[str, Any]:
        """The merge fields of one reader: they fill the text, and tell which passages appear."""

    @abstractmethod
    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """What one reader gets. Raises ``WrongWording``, and ``EmptyField`` where something must be said and is not."""

    @abstractmethod
    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        """The files that go with his e-mail, made in his name where they are his own."""

    @abstractmethod
    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        """One PDF of the letters of these readers, in the order of the envelopes, each with its enclosures."""


@dataclass(frozen=True, kw_only=True)
class WrittenLetters(Correspondence):
    """Letters to members, whose text needs no more than what a kind of letter tells of its own.

    ``readers`` are those who may be written to, by party.
    """

    stationery: Stationery
    readers: Mapping[int, Reader]

    @property
    def signers(self) -> Sequence[SignatoryRow]:
        return self.stationery.signatories

    def with_signers(self, signers: tuple[SignatoryRow, ...]) -> Self:
        return replace(self, stationery=replace(self.stationery, signatories=signers))

    def is_member(self, addressee: Addressee) -> bool:
        """Whether he is greeted as one."""
        return True

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """The merge fields that only this kind of letter has."""
        return {}

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        """What stands at a place of the text for one reader, if anything does."""
        return None

    def factur_x(self, addressee: Addressee) -> bytes:
        """The data of an invoice that his letter holds when it is a file of its own, if it has any."""
        return b""

    def subtitle_of(self, addressee: Addressee) -> str:
        """What is printed below the subject."""
        return ""

    def with_body(self, body: str) -> Self:
        wording(self.wording, body)
        return replace(self, body=body)

    def values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {
            **association_values(self.stationery.association, self.stationery.on),
            **reader_values(self.readers[addressee.party_id], self._facts, is_member=self.is_member(addressee)),
            **self.own_values(addressee),
        }

    def version(self, addressee: Addressee) -> str:
        """The conditions that tell its passages apart, as they are for him."""
        if not self._conditions:
            return ""
        values = self.values(addressee)
        return said([(condition, truth(condition, values)) for condition in self._conditions])

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        sheet, reader = self.stationery, self.readers[addressee.party_id]
        values = {**self.values(addressee), "by_email": by_email}
        if by_email and addressee.email.casefold() in self._shared:
            values |= reader_values(replace(reader, civility=""), (), is_member=self.is_member(addressee))
        values = known(self.wording, values)
        return Letter(
            subject=one_line(self.subject, values),
            subtitle=" · ".join(filter(None, (self.subtitle_of(addressee), addressee.mention))),
            parts=self._parts(addressee, values),
            signatories=tuple(
                Signatory(role=each.title, name=each.name, image=each.signature)
                for each in sheet.signatories
                if each.is_default
            ),
            place_and_date=_("{city}, {date}", city=sheet.association.city, date=date_text(sheet.on)),
            address_lines=addressee.address_lines or (addressee.name,),
            reference_lines=(
                *((_("Handled by {name}", name=sheet.actor),) if sheet.actor else ()),
                *((_("Member no. {number}", number=reader.number),) if reader.number else ()),
            ),
            sender_lines=(sheet.association.name, *self.head.address_lines),
        )

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        if LETTER not in keys:
            return ()
        if addressee.party_id not in self._ahead:
            self.make_ahead((addressee,), keys)
        called = f"{_(self.wording.label)} {addressee.paper}" if addressee.paper else self.known_as
        name = safe_file_name(f"{called} - {addressee.name}")
        return (File(name=f"{name}.pdf", content=self._ahead.pop(addressee.party_id)),)

    def make_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        if LETTER in keys:
            title = _(self.wording.label)
            pages = each_letter(self.head, addressees, lambda each: self.letter(each, by_email=False), title=title)
            self._ahead.update(zip((each.party_id for each in addressees), pages, strict=True))

    def print_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        if (following := self._following(keys)) is None:
            super().print_ahead(addressees, keys)
            return
        pages = each_letter(
            self.head,
            addressees,
            lambda each: self.letter(each, by_email=False),
            title=_(self.wording.label),
            following=following,
        )
        self._ahead.update(zip((each.party_id for each in addressees), pages, strict=True))

    def _following(self, keys: Collection[str]) -> Following[Addressee] | None:
        """The enclosures that are drawn as pages of the letter."""
        drawn = [each.page for each in self.enclosures if each.page and each.key in keys]

        def on(paper: Paper) -> Callable[[Addressee], list[NextPage]]:
            pens = [each(paper) for each in drawn]
            return lambda reader: [page for pen in pens if (page := pen(reader.party_id))]

        return on if drawn else None

    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        from secretariat.documents.merging import is_pdf, written_with

        behind = self.behind(keys)
        written_with(
            target,
            lambda file, pages_of: self._write(file, addressees, progress, pages_of, self._following(keys)),
            [
                [(file.name, file.content) for file in self.files(each, behind) if is_pdf(file.content)]
                for each in (addressees if behind else ())
            ],
            on_recto=self.stationery.association.letters_on_recto,
        )

    def _write(
        self,
        target: Target,
        addressees: Sequence[Addressee],
        progress: Progress | None = None,
        pages_of: Any = None,
        following: Following[Addressee] | None = None,
    ) -> None:
        write_letters(
            target,
            self.head,
            addressees,
            lambda each: self.letter(each, by_email=False),
            title=_(self.wording.label),
            on_recto=self.stationery.association.letters_on_recto,
            progress=progress,
            pages_of=pages_of,
            factur_x=self.factur_x(addressees[0]) if len(addressees) == 1 else b"",
            following=following,
        )

    def _parts(self, addressee: Addressee, values: Mapping[str, Any]) -> tuple[Part, ...]:
        """The paragraphs with what stands between them."""
        parts: list[Part] = []
        is_boxed = False
        for place, paragraphs in wording(self.wording, self.body).pieces(values):
            if place in (BOX, BOX_END):
                is_boxed = place == BOX
            elif place is not None and (part := self.part_at(place, addressee)) is not None:
                parts.append(part)
            last = parts[-1] if parts else None
            if isinstance(last, Words) and last.is_boxed == is_boxed:
                parts[-1] = replace(last, paragraphs=(*last.paragraphs, *paragraphs))
            elif paragraphs:
                parts.append(Words(paragraphs=paragraphs, is_boxed=is_boxed))
        return tuple(parts)

    @cached_property
    def _ahead(self) -> dict[int, bytes]:
        """Letters that were made and not asked for yet, by party."""
        return {}

    @cached_property
    def head(self) -> Letterhead:
        """The association as its letters show it."""
        return letterhead(self.stationery.association, self.stationery.logo)

    @cached_property
    def _shared(self) -> frozenset[str]:
        """The e-mail addresses at which several read who are greeted in other words: there all are greeted alike, so
        that they get one message."""
        people = {(each.email.casefold(), gender_of(self.readers[each.party_id].civility)) for each in self.addressees}
        counts = Counter(address for address, _gender in people if address)
        return frozenset(address for address, count in counts.items() if count > 1)

    @cached_property
    def _facts(self) -> list[str]:
        """Of what is known of members, what the text names: only that is put into words, for each of thousands."""
        return [field for field in FACTS if field in self.body or field in self.subject]

    @cached_property
    def _conditions(self) -> list[str]:
        """The conditions of the text that hold for some of the readers only."""
        conditions = personal_conditions(self.body)
        if not conditions:
            return []
        people = [self.values(each) for each in self.addressees]
        return [each for each in conditions if len({truth(each, values) for values in people}) > 1]
