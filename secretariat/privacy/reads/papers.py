"""The files in which people are told: those of records and of meetings, and the copies of what was sent to others."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.bank.records import BankStatement
from secretariat.base.errors import NotFound
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.books.records import Handover
from secretariat.mailing.reads import PAGE, TEXT
from secretariat.mailing.records import Mailing, Message, MessageFile
from secretariat.privacy.reads.declared import HOLDINGS
from secretariat.privacy.reads.dossier import called
from secretariat.privacy.reads.finding import Finding, tells
from secretariat.privacy.reads.gone import CHUNK, Values
from secretariat.privacy.reads.holdings import Holding
from secretariat.store.attachments import attachment, content_of
from secretariat.store.base import Base
from secretariat.store.pieces import joined

Read = Callable[[bytes, str], str]
"""The words of a file of a name; nothing where none can be read."""
_IS_WHOLE = attachment.c.file_name != ""  # not a piece of what was sent


@dataclass(slots=True, kw_only=True)
class Papers:
    """``letters`` are saved e-mails, which go; ``documents`` go when that is asked, with the parts of sent messages in
    ``enclosures``, by title; ``kept`` are rows that the law keeps, ``outdated`` the accountant's that it kept.

    ``messages`` went to others: their words are changed.
    """

    letters: list[tuple[Holding, Values]] = field(default_factory=list)
    documents: list[tuple[Holding, Values]] = field(default_factory=list)
    kept: list[tuple[Holding, Values]] = field(default_factory=list)
    outdated: list[tuple[Holding, Values]] = field(default_factory=list)
    enclosures: dict[str, list[int]] = field(default_factory=dict)
    messages: set[int] = field(default_factory=set)
    removed: set[str] = field(default_factory=set)  # attachments that only an undoing would ask for

    def titles(self, session: Session) -> tuple[str, ...]:
        """What goes only when that is asked."""
        named = (
            " · ".join(dict.fromkeys((_file_name(row), called(session, holding.table, row) or _(holding.title))))
            for holding, row in self.documents
        )
        return (*named, *self.enclosures)


def papers_telling(found: Finding, read: Read, progress: Progress) -> Papers:
    """Open every file that is not the people's own, nor the bank's, whose lines tell whom it names."""
    session, papers = found.session, Papers()
    names = dict(session.execute(select(attachment.c.digest, attachment.c.file_name).where(_IS_WHOLE)).all())

    def is_telling(digest: str | None) -> bool:
        progress.update(0, 0, _("Looking through the documents"))
        return digest in names and tells(found.traces, read(content_of(session, str(digest)), names[digest]))

    for holding in (each for each in HOLDINGS if each.file is not None and each.kind is not BankStatement):
        for row in map(dict, session.execute(select(holding.table)).mappings().all()):
            if row["id"] not in found.owners[holding.name] and holding.file and is_telling(row[holding.file.key]):
                among = papers.letters if is_message(_file_name(row)) else papers.documents
                among = papers.outdated if holding.kind is Handover else among
                (papers.kept if found.is_kept(holding, row) else among).append((holding, row))
    papers.removed = {digest for digest in names.keys() - digests_in_use(session) if is_telling(digest)}
    _sent_copies(found, papers, read, progress)
    return papers


def is_message(name: str) -> bool:
    """Whether a file is a saved e-mail."""
    return name.lower().endswith((".eml", ".msg"))


def digests_in_use(session: Session) -> set[str]:
    """Whatever a column calls a digest."""
    columns = (column for table in Base.metadata.tables.values() if "id" in table.c for column in table.columns)
    return {each for column in columns if column.name.endswith("digest") for each in session.scalars(select(column))}


def _file_name(row: Values) -> str:
    return str(row.get("file_name") or row.get("name") or row.get("title"))


def _sent_copies(found: Finding, papers: Papers, read: Read, progress: Progress) -> None:
    """Each text is read. Of the files of one mailing the first is, and any other that went with a text that tells."""
    session, theirs = found.session, found.owners[Message.__tablename__]
    query = select(MessageFile.__table__, Message.mailing_id).join(Message, Message.id == MessageFile.message_id)
    parts = [each for each in session.execute(query.order_by(MessageFile.id)) if each.message_id not in theirs]
    texts = [each for each in parts if not each.name and each.media_type == TEXT]
    for start in range(0, len(texts), CHUNK):
        progress.update(start, len(texts), _("Looking through what was sent"))
        some = texts[start : start + CHUNK]
        for part, content in zip(some, _contents(session, [each.pieces for each in some]), strict=True):
            papers.messages |= {part.message_id} if tells(found.traces, content.decode()) else set()
    alike = defaultdict(list)
    for part in (each for each in parts if each.name or each.media_type not in (TEXT, PAGE)):
        alike[part.mailing_id, part.position, part.media_type].append(part)
    told = papers.messages | found.mentions[Message.__tablename__].keys()

    def is_telling(part: Any) -> bool:
        progress.update(0, 0, _("Looking through what was sent"))
        return tells(found.traces, [part.name, read(next(_contents(session, [part.pieces])), part.name)])

    for (mailing_id, _position, _kind), same in alike.items():
        is_all = is_telling(same[0]) and is_telling(same[-1])
        if ids := [each.id for each in same if is_all or (each.message_id in told and is_telling(each))]:
            title = _("What was enclosed with “{title}”", title=session.get_one(Mailing, mailing_id).title)
            papers.enclosures.setdefault(title, []).extend(ids)


def _contents(session: Session, pieces: list[list[object]]) -> Iterator[bytes]:
    try:
        return iter(joined(session, pieces, {}))
    except NotFound:  # a file that was repaired may lack some
        return (next(_contents(session, [each])) for each in pieces) if len(pieces) > 1 else iter([b""])
