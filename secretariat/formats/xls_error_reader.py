"""Find the cells in error of an XLS workbook (MS-XLS), which the reader of values leaves empty."""

from secretariat.formats.legacy_office_file_validation import iter_records, read_workbook_streams

_SHEET = 0x0085
_END = 0x000A
_BOOLEAN_OR_ERROR = 0x0205
_FORMULA = 0x0006
_ERROR_TEXTS = {0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!"}


def read_xls_errors(data: bytes, sheet_index: int) -> dict[tuple[int, int], str]:
    """Return texts such as ``#REF!`` by (line from 1, column from 0). The file must have been validated."""
    stream = next(iter(read_workbook_streams(data) or ()), b"")
    starts = [int.from_bytes(content[:4], "little") for record, content in iter_records(stream) if record == _SHEET]
    if sheet_index >= len(starts):
        return {}

    errors = {}
    for record, content in iter_records(stream, starts[sheet_index]):
        if record == _END:
            break
        if (code := _find_error_code(record, content)) is not None:
            row_index = int.from_bytes(content[:2], "little")
            errors[row_index + 1, int.from_bytes(content[2:4], "little")] = _ERROR_TEXTS.get(code, "#N/A")
    return errors


def _find_error_code(record: int, content: bytes) -> int | None:
    value = content[6:14]  # after the row, the column and the format
    if record == _BOOLEAN_OR_ERROR and value[1:2] == b"\x01":
        return value[0]
    # A result that ends so is no number, and its first byte gives its type.
    if record == _FORMULA and value[6:] == b"\xff\xff" and value[0] == 2:
        return value[2]
    return None
