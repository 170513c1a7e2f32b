"""Store similar contents in the attachment table without duplicating their shared parts.

Fonts make up nine tenths of a convocation. Large PDF streams are stored once, and the rest is compressed with the first
content of its kind as dictionary. Contents are restored byte for byte.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from hashlib import blake2b
from importlib import import_module
from typing import Any, NamedTuple

from sqlalchemy import Select, bindparam, delete, func, select, update
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_
from secretariat.db.attachments import attachment

_MIN_STREAM_SIZE = 4_096
_WINDOW = 32_768  # size of the zlib window
_FAST_COMPRESSION = 1
_MAX_CACHED = 64
_SMALL_PIECE_SIZE = 1 << 18
_DIGEST_SIZE = 32
_STREAM = re.compile(rb"/Length (?P<size>\d+)\b[^>]*>>\s*stream\r?\n")
# The first byte of a packed piece says how it is stored.
_PLAIN = b"p"
_ZIPPED = b"z"
_DELTA = b"l"  # followed by the digest of the piece that serves as dictionary
_PIECE_FILE_NAME = ""  # tells a piece from a whole attachment in the table

_CONTENTS = select(attachment.c.digest, attachment.c.content).where(
    attachment.c.digest.in_(bindparam("digests", expanding=True))
)
_SMALL_CONTENTS = _CONTENTS.where(attachment.c.size <= _SMALL_PIECE_SIZE)
_piece_cache: dict[str, bytes] = {}  # shared pieces by digest, valid for any database

BlobManifest = list[Any]
"""The digest of a content's unique part, then the offset in it and the digest of each large piece."""


class _Dictionary(NamedTuple):
    """Hold the digest of a piece and a compressor primed with it, to compress similar pieces."""

    digest: str
    compressor: Any

    @classmethod
    def from_piece(cls, digest: str, piece: bytes) -> _Dictionary:
        return cls(digest, zlib.compressobj(_FAST_COMPRESSION, zdict=piece[-_WINDOW:]))


class BlobPacker:
    """Split contents into deduplicated, compressed pieces."""

    def __init__(self) -> None:
        self._packed_digests: set[str] = set()
        self._dictionaries: dict[str, _Dictionary] = {}  # by similarity key
        self._last_by_size: dict[int, tuple[bytes, str]] = {}  # comparing is cheaper than hashing

    def pack(self, content: bytes, similarity_key: str) -> tuple[BlobManifest, dict[str, tuple[int, bytes]]]:
        """Return (manifest, new pieces as {digest: (size, packed bytes)}) for a content.

        Contents with the same ``similarity_key`` are compressed against the first of them.
        """
        new_pieces: dict[str, tuple[int, bytes]] = {}
        remainder = bytearray()
        pieces = []
        end = 0
        for begin, stop in _iter_large_streams(content):
            remainder += content[end:begin]
            pieces += [len(remainder), self._add_piece(content[begin:stop], new_pieces)]
            end = stop
        remainder += content[end:]

        unique_part = bytes(remainder)
        dictionary = self._dictionaries.get(similarity_key)
        digest = self._add_piece(unique_part, new_pieces, dictionary)
        if dictionary is None:
            self._dictionaries[similarity_key] = _Dictionary.from_piece(digest, unique_part)
        return [digest, *pieces], new_pieces

    def _add_piece(
        self, piece: bytes, new_pieces: dict[str, tuple[int, bytes]], dictionary: _Dictionary | None = None
    ) -> str:
        last, digest = self._last_by_size.get(len(piece), (None, ""))
        if piece == last:
            return digest

        digest = _compute_digest(piece)
        if len(self._last_by_size) >= _MAX_CACHED:
            self._last_by_size.clear()
        if len(piece) <= _SMALL_PIECE_SIZE or digest in self._packed_digests:
            self._last_by_size[len(piece)] = piece, digest

        if digest not in self._packed_digests:
            self._packed_digests.add(digest)
            new_pieces[digest] = len(piece), _compress(piece, dictionary)
        return digest


def _compute_digest(piece: bytes) -> str:
    """Hash with BLAKE2b, so that pieces never collide with whole attachments in the same table."""
    return blake2b(piece, digest_size=_DIGEST_SIZE).hexdigest()


def _iter_large_streams(content: bytes) -> Iterator[tuple[int, int]]:
    end = 0
    for match in _STREAM.finditer(content):
        if match.start() < end:  # inside the previous stream
            continue
        size = int(match["size"])
        if size >= _MIN_STREAM_SIZE:
            end = min(match.end() + size, len(content))
            yield match.end(), end


def _compress(piece: bytes, dictionary: _Dictionary | None) -> bytes:
    if dictionary is not None:
        compressor = dictionary.compressor.copy()
        return _DELTA + bytes.fromhex(dictionary.digest) + compressor.compress(piece) + compressor.flush()
    zipped = zlib.compress(piece)
    return _ZIPPED + zipped if len(zipped) < len(piece) else _PLAIN + piece


def store_blob_pieces(session: Session, new_pieces: Mapping[str, tuple[int, bytes]]) -> None:
    """Store packed pieces, skipping those already in the database."""
    rows = [
        {"digest": digest, "file_name": _PIECE_FILE_NAME, "media_type": "", "size": size, "content": packed}
        for digest, (size, packed) in new_pieces.items()
    ]
    if rows:
        dialect = import_module(f"sqlalchemy.dialects.{session.get_bind().dialect.name}")
        session.execute(dialect.insert(attachment).on_conflict_do_nothing(index_elements=["digest"]), rows)


def delete_unused_blob_pieces(session: Session, manifests: Iterable[Sequence[Any]]) -> None:
    """Delete the pieces that none of the manifests uses, recompressing those that depended on them."""
    used = _collect_digests(list(manifests))
    column = attachment.c
    base_digests = _load_dictionary_digests(session)
    unused = base_digests.keys() - used

    # Of the pieces that lose the same dictionary, the first becomes the dictionary of the others.
    dictionaries: dict[str | None, _Dictionary] = {}
    for digest in sorted(key for key in base_digests.keys() & used if base_digests[key] in unused):
        piece = _load_required_pieces(session, [digest])[digest]
        packed = _compress(piece, dictionaries.get(base_digests[digest]))
        dictionaries.setdefault(base_digests[digest], _Dictionary.from_piece(digest, piece))
        session.execute(update(attachment).where(column.digest == digest).values(content=packed))

    if parameters := [{"gone": key} for key in unused]:
        session.execute(delete(attachment).where(column.digest == bindparam("gone")), parameters)
    _piece_cache.clear()


def _load_dictionary_digests(session: Session) -> dict[str, str | None]:
    """Map the digest of every stored piece to that of its dictionary, or to None if it has none."""
    first_bytes = func.substr(attachment.c.content, 1, len(_DELTA) + _DIGEST_SIZE)
    query = select(attachment.c.digest, first_bytes).where(attachment.c.file_name == _PIECE_FILE_NAME)
    return {digest: bytes(head[1:]).hex() if head[:1] == _DELTA else None for digest, head in session.execute(query)}


def prefetch_small_blob_pieces(session: Session, manifests: Sequence[Sequence[Any]]) -> dict[str, bytes]:
    """Load the small pieces of many manifests in one query, by digest."""
    return _load_pieces(session, _collect_digests(manifests), _SMALL_CONTENTS)


def assemble_blobs(
    session: Session, manifests: Sequence[Sequence[Any]], prefetched: Mapping[str, bytes]
) -> list[bytes]:
    """Rebuild the content of each manifest, loading the pieces not prefetched. Raises ``NotFoundError``."""
    digests = _collect_digests(manifests)
    by_digest = {digest: prefetched[digest] for digest in digests if digest in prefetched}
    by_digest |= _load_required_pieces(session, digests - by_digest.keys())
    return [_assemble(pieces, by_digest) for pieces in manifests]


def _collect_digests(manifests: Sequence[Sequence[Any]]) -> set[str]:
    return {digest for manifest in manifests for digest in manifest[::2]}  # the other items are offsets


def _assemble(manifest: Sequence[Any], by_digest: Mapping[str, bytes]) -> bytes:
    unique_digest, *large_pieces = manifest
    remainder = by_digest[unique_digest]
    offsets = large_pieces[::2]
    digests = large_pieces[1::2]

    parts = []
    end = 0
    for offset, digest in zip(offsets, digests, strict=True):
        parts += [remainder[end:offset], by_digest[digest]]
        end = offset
    return b"".join([*parts, remainder[end:]])


def _load_required_pieces(session: Session, digests: Collection[str]) -> dict[str, bytes]:
    if len(by_digest := _load_pieces(session, digests, _CONTENTS)) < len(digests):
        raise NotFoundError(N_("This document is no longer in the file. Add it again."))
    return by_digest


def _load_pieces(session: Session, digests: Collection[str], query: Select[Any]) -> dict[str, bytes]:
    by_digest = {digest: piece for digest in digests if (piece := _piece_cache.get(digest)) is not None}
    missing = [digest for digest in digests if digest not in by_digest]
    if not missing:
        return by_digest

    for digest, packed in session.connection().execute(query, {"digests": missing}).all():
        kind = packed[:1]
        rest = packed[1:]
        if kind == _DELTA:
            (dictionary,) = _load_required_pieces(session, [rest[:_DIGEST_SIZE].hex()]).values()
            by_digest[digest] = zlib.decompressobj(zdict=dictionary[-_WINDOW:]).decompress(rest[_DIGEST_SIZE:])
            continue

        by_digest[digest] = zlib.decompress(rest) if kind == _ZIPPED else bytes(rest)
        if len(by_digest[digest]) <= _SMALL_PIECE_SIZE:
            if len(_piece_cache) >= _MAX_CACHED:
                _piece_cache.clear()
            _piece_cache[digest] = by_digest[digest]
    return by_digest
