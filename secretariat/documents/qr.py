"""QR codes drawn as one small bitmap each, fast enough for a thousand cards in a fraction of a second (ISO/IEC 18004).

They are of level M, in byte mode, have the first mask, and hold 331 bytes at most.
"""

from __future__ import annotations

from functools import cache
from itertools import accumulate, chain, pairwise, product, zip_longest
from operator import itemgetter
from typing import NamedTuple

from secretariat.documents.styles import MM

QUIET_MODULES = 4
# By version from 1: how many bytes of data a code has, in how many blocks, and how many correct each of them.
_BLOCKS = (
    (16, 1, 10),
    (28, 1, 16),
    (44, 1, 26),
    (64, 2, 18),
    (86, 2, 24),
    (108, 4, 16),
    (124, 4, 18),
    (154, 4, 22),
    (182, 5, 22),
    (216, 5, 26),
    (254, 5, 30),
    (290, 8, 22),
    (334, 9, 22),
)
_FORMAT = 0b101010000010010
_VERSIONS = (0x07C94, 0x085BC, 0x09A99, 0x0A4D3, 0x0BBF6, 0x0C762, 0x0D847)  # from the seventh, which tell their number
_DOUBLE = bytes(byte << 1 ^ (0x11D if byte > 127 else 0) for byte in range(256))


class QrCode(NamedTuple):
    """How many modules a side a code has, and its rows, each in whole bytes, the first module in the highest bit."""

    size: int
    bitmap: bytes

    def operators(self, x_mm: float, top_mm: float, side_mm: float, page_height_mm: float) -> str:
        """Content stream operators that draw the code, without its quiet margin, as one 1-bit image mask."""
        side = side_mm * MM
        return (
            f"q 0 g {side:.3f} 0 0 {side:.3f} {x_mm * MM:.3f} {(page_height_mm - top_mm - side_mm) * MM:.3f} cm "
            f"BI /W {self.size} /H {self.size} /IM true /BPC 1 /D [1 0] /F /AHx ID {self.bitmap.hex()}> EI Q"
        )


def qr_code(text: str) -> QrCode:
    """The code of a text; dark is 1."""
    data = text.encode()
    return _version(len(data)).code(data)


@cache
def _version(length: int) -> _Version:
    """The smallest codes that hold so many bytes, behind two or three that tell how many."""
    rooms = enumerate((room for room, *_blocks in _BLOCKS), start=1)
    number = next(number for number, room in rooms if room >= length + 2 + number // 10)
    return _Version(number, *_BLOCKS[number - 1])


class _Version:
    """The codes of one size: where each bit of their message stands, and all that is the same in them."""

    def __init__(self, number: int, room: int, blocks: int, correction: int) -> None:
        self._room, self._correction, self._steps = room, correction, _steps(correction)
        self._ends = [*accumulate((room + rank) // blocks for rank in range(blocks))]
        self._size = size = 17 + 4 * number
        self._count_bits = 16 if number > 9 else 8
        same = _same_modules(size)
        places = [
            (row, column)
            for rank, right in enumerate((*range(size - 1, 6, -2), 5, 3, 1))
            for row in range(size)[:: 1 if rank % 2 else -1]
            for column in (right, right - 1)
            if (row, column) not in same
        ]
        same |= {(row, column): (row + column) % 2 == 0 for row, column in places}
        modules = [*product(range(size), range((size + 7) // 8 * 8))]
        self._same = int("".join("1" if same.get(module) else "0" for module in modules), 2)
        # Behind the message stand zeros, for what is the same.
        ranks = {place: rank for rank, place in enumerate(places)}
        self._arranged = itemgetter(*(ranks.get(module, -1) for module in modules))

    def code(self, text: bytes) -> QrCode:
        told = ((4 << self._count_bits | len(text)) << 8 * len(text) | int.from_bytes(text, "big")) << 4
        data = told.to_bytes(len(text) + self._count_bits // 8 + 1, "big") + b"\0" + b"\xec\x11" * self._room
        blocks = [data[start:end] for start, end in pairwise((0, *self._ends))]
        woven = chain(*zip_longest(*blocks), *zip_longest(*map(self._corrected, blocks)))
        message = bytes(byte for byte in woven if byte is not None)
        bits = f"{int.from_bytes(message, 'big'):0{len(message) * 8}b}" + "0" * 8
        drawn = int("".join(self._arranged(bits)), 2) ^ self._same
        return QrCode(self._size, drawn.to_bytes(self._size * ((self._size + 7) // 8), "big"))

    def _corrected(self, block: bytes) -> bytes:
        """The bytes that correct a block: what is left when it is divided."""
        rest, top = 0, 8 * (self._correction - 1)
        for byte in block:
            rest = ((rest & (1 << top) - 1) << 8) ^ self._steps[byte ^ rest >> top]
        return rest.to_bytes(self._correction, "big")


def _same_modules(size: int) -> dict[tuple[int, int], bool]:
    """What is the same in all codes of a size, by row and column: the corners, the lines between them, the format."""
    found = {place: at % 2 == 0 for at in range(size) for place in ((6, at), (at, 6))}
    middle, end = size // 2, size - 7
    marks = [(end, end)] if size > 21 else []
    if size > 41:
        marks += [(middle, 6), (middle, middle), (middle, end), (6, middle), (end, middle)]
    for top, left in marks:
        found |= {(top + y, left + x): max(abs(y), abs(x)) != 1 for y, x in product(range(-2, 3), repeat=2)}
    for top, left in ((3, 3), (3, size - 4), (size - 4, 3)):
        found |= {(top + y, left + x): max(abs(y), abs(x)) not in (2, 4) for y, x in product(range(-4, 5), repeat=2)}
    near = (0, 1, 2, 3, 4, 5, 7, 8)
    for rank, place in enumerate((*((at, 8) for at in near), *((8, at) for at in near[-2::-1]))):
        far = (8, size - 1 - rank) if rank < 8 else (size - 15 + rank, 8)
        found[place] = found[far] = bool(_FORMAT >> rank & 1)
    found[size - 8, 8] = True
    if size > 41:
        for rank, place in enumerate(product(range(6), range(size - 11, size - 8))):
            found[place] = found[place[::-1]] = bool(_VERSIONS[size // 4 - 11] >> rank & 1)
    return found


def _steps(correction: int) -> list[int]:
    """What a division takes away, by the byte that stands first: the multiples of (x - 1)(x - 2)(x - 4)…"""
    divisor = 1
    for power in range(correction):
        multiple = divisor.to_bytes(power + 1, "big")
        for _time in range(power):
            multiple = multiple.translate(_DOUBLE)
        divisor = divisor << 8 ^ int.from_bytes(multiple, "big")
    divisor ^= 1 << 8 * correction
    found = [0]
    for _bit in range(8):
        found += [each ^ divisor for each in found]
        divisor = int.from_bytes(divisor.to_bytes(correction, "big").translate(_DOUBLE), "big")
    return found
