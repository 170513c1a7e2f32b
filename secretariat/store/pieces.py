"""Contents that resemble each other, kept among the attachments without what they share.

A convocation is for nine tenths made of fonts. The large streams of a PDF are kept by themselves, once for all; what
is left is compressed with the first of its kind in mind. A content is read back byte for byte.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from hashlib import blake2b
from importlib import import_module
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, select, update
from sqlalchemy.orm import Session

from secretariat.base.errors import NotFound
from secretariat.base.i18n import N_
from secretariat.store.attachments import attachment

_LARGE = 4_096
_WINDOW = 32_768  # how far a compressor looks back
_QUICKLY = 1
_MOST, _SMALL = 64, 1 << 18
_STREAM = re.compile(rb"/Length (\d+)\b[^>]*>>\s*stream\r?\n")
_PLAIN, _ZIPPED, _LIKE = b"p", b"z", b"l"  # what a packed piece begins with

_CONTENTS = select(attachment.c.digest, attachment.c.content).where(
    attachment.c.digest.in_(bindparam("digests", expanding=True))
)
_SMALL_CONTENTS = _CONTENTS.where(attachment.c.size <= _SMALL)
_recent: dict[str, bytes] = {}  # pieces that many contents share, whatever file they stand in

Pieces = list[Any]
"""The digest of what a content has of its own, then the place in it and the digest of each large piece, in order."""


class Packer:
    """Packs contents one by one; ``fresh`` are the pieces that were not packed before."""

    def __init__(self) -> None:
        self._known: set[str] = set()
        self._first: dict[str, tuple[str, Any]] = {}  # its digest, and a compressor that has it in mind
        self._last: dict[int, tuple[bytes, str]] = {}  # by their size: comparing costs less than a digest

    def pack(self, content: bytes, like: str) -> tuple[Pieces, dict[str, tuple[int, bytes]]]:
        """Its pieces, and the fresh ones by digest with their size; contents packed ``like`` one another are alike."""
        fresh: dict[str, tuple[int, bytes]] = {}
        own, pieces = bytearray(), []
        end = 0
        for begin, stop in _large_streams(content):
            own += content[end:begin]
            pieces += [len(own), self._take(content[begin:stop], fresh)]
            end = stop
        own += content[end:]
        first = self._first.get(like)
        digest = self._take(bytes(own), fresh, first)
        if first is None:
            self._first[like] = digest, zlib.compressobj(_QUICKLY, zdict=bytes(own[-_WINDOW:]))
        return [digest, *pieces], fresh

    def _take(self, piece: bytes, fresh: dict[str, tuple[int, bytes]], first: tuple[str, Any] | None = None) -> str:
        last, digest = self._last.get(len(piece), (None, ""))
        if piece == last:
            return digest
        digest = _digest(piece)
        if len(self._last) >= _MOST:
            self._last.clear()
        if len(piece) <= _SMALL or digest in self._known:
            self._last[len(piece)] = piece, digest
        if digest not in self._known:
            self._known.add(digest)
            fresh[digest] = len(piece), _packed(piece, first)
        return digest


def _digest(piece: bytes) -> str:
    """Another one than that of whole attachments, which lie in the same table as they are."""
    return blake2b(piece, digest_size=32).hexdigest()


def _large_streams(content: bytes) -> Iterator[tuple[int, int]]:
    end = 0
    for found in _STREAM.finditer(content):
        if found.start() >= end and (size := int(found[1])) >= _LARGE:
            end = min(found.end() + size, len(content))
            yield found.end(), end


def _packed(piece: bytes, first: tuple[str, Any] | None) -> bytes:
    if first is not None:
        compressor = first[1].copy()
        return _LIKE + bytes.fromhex(first[0]) + compressor.compress(piece) + compressor.flush()
    zipped = zlib.compress(piece)
    return _ZIPPED + zipped if len(zipped) < len(piece) else _PLAIN + piece


def keep_pieces(session: Session, fresh: Mapping[str, tuple[int, bytes]]) -> None:
    """Store packed pieces; those that are there already stay as they are."""
    rows = [
        {"digest": digest, "file_name": "", "media_type": "", "size": size, "content": packed}
        for digest, (size, packed) in fresh.items()
    ]
    if rows:
        dialect = import_module(f"sqlalchemy.dialects.{session.get_bind().dialect.name}")
        session.execute(dialect.insert(attachment).on_conflict_do_nothing(index_elements=["digest"]), rows)


def forget_pieces(session: Session, contents: Iterable[Sequence[Any]]) -> None:
    """Remove every piece that none of these contents is made of; those that were packed like one are packed anew."""
    used, column = _digests(list(contents)), attachment.c
    heads = select(column.digest, func.substr(column.content, 1, 33)).where(column.file_name == "")
    like = {digest: bytes(head[1:]).hex() if head[:1] == _LIKE else "" for digest, head in session.execute(heads)}
    unused = like.keys() - used
    firsts: dict[str, tuple[str, Any]] = {}
    for digest in sorted(each for each in like.keys() & used if like[each] in unused):
        piece = _all_of(session, [digest])[digest]
        packed = _packed(piece, firsts.get(like[digest]))
        firsts.setdefault(like[digest], (digest, zlib.compressobj(_QUICKLY, zdict=piece[-_WINDOW:])))
        session.execute(update(attachment).where(column.digest == digest).values(content=packed))
    if gone := [{"gone": each} for each in unused]:
        session.execute(delete(attachment).where(column.digest == bindparam("gone")), gone)
    _recent.clear()


def small_pieces(session: Session, contents: Sequence[Sequence[Any]]) -> dict[str, bytes]:
    """Those pieces of many contents that take little room, by digest: one question for all of them."""
    return _unpacked(session, _digests(contents), _SMALL_CONTENTS)


def joined(session: Session, contents: Sequence[Sequence[Any]], known: Mapping[str, bytes]) -> list[bytes]:
    """The contents that were packed into these pieces, of which some are ``known``. Raises ``NotFound``."""
    digests = _digests(contents)
    found = {digest: known[digest] for digest in digests if digest in known}
    found |= _all_of(session, digests - found.keys())
    return [_whole(pieces, found) for pieces in contents]


def _digests(contents: Sequence[Sequence[Any]]) -> set[str]:
    return {digest for pieces in contents for digest in pieces[::2]}


def _whole(pieces: Sequence[Any], found: Mapping[str, bytes]) -> bytes:
    own, parts, end = found[pieces[0]], [], 0
    for place, digest in zip(pieces[1::2], pieces[2::2], strict=True):
        parts += [own[end:place], found[digest]]
        end = place
    return b"".join([*parts, own[end:]])


def _all_of(session: Session, digests: Collection[str]) -> dict[str, bytes]:
    if len(found := _unpacked(session, digests, _CONTENTS)) < len(digests):
        raise NotFound(N_("This document is no longer in the file. Add it again."))
    return found


def _unpacked(session: Session, digests: Collection[str], query: Select[Any]) -> dict[str, bytes]:
    found = {digest: piece for digest in digests if (piece := _recent.get(digest)) is not None}
    wanted = [digest for digest in digests if digest not in found]
    for digest, packed in session.connection().execute(query, {"digests": wanted}).all() if wanted else ():
        kind, rest = packed[:1], packed[1:]
        if kind == _LIKE:
            (first,) = _all_of(session, [rest[:32].hex()]).values()
            found[digest] = zlib.decompressobj(zdict=first[-_WINDOW:]).decompress(rest[32:])
            continue
        found[digest] = zlib.decompress(rest) if kind == _ZIPPED else bytes(rest)
        if len(found[digest]) <= _SMALL:
            if len(_recent) >= _MOST:
                _recent.clear()
            _recent[digest] = found[digest]
    return found
