"""Format the titles of mandate functions in the holder's grammatical gender."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.members.rules import Gender, infer_gender


def format_mandate_title(
    function: MandateFunction, title: str = "", civility: str = "", kind: CommitteeKind = CommitteeKind.BOARD
) -> str:
    """Return the custom title if any, otherwise the function's title in the holder's gender (CA-1).

    An ordinary member is « Administrateur » or « Administratrice » on a board, and « Membre » elsewhere.
    """
    if title.strip():
        return title.strip()
    if function is MandateFunction.MEMBER and kind is not CommitteeKind.BOARD:
        return pgettext("function", "Member")
    return _get_feminine_title(function) if infer_gender(civility) is Gender.WOMAN else _(function.label)


def _get_feminine_title(function: MandateFunction) -> str:
    return {
        MandateFunction.PRESIDENT: pgettext("feminine", "President"),
        MandateFunction.CO_PRESIDENT: pgettext("feminine", "Co-president"),
        MandateFunction.VICE_PRESIDENT: pgettext("feminine", "Vice-president"),
        MandateFunction.TREASURER: pgettext("feminine", "Treasurer"),
        MandateFunction.DEPUTY_TREASURER: pgettext("feminine", "Deputy treasurer"),
        MandateFunction.SECRETARY: pgettext("feminine", "Secretary"),
        MandateFunction.DEPUTY_SECRETARY: pgettext("feminine", "Deputy secretary"),
        MandateFunction.MEMBER: pgettext("feminine", "Board member"),
        MandateFunction.LEADER: pgettext("feminine", "Group leader"),
    }[function]
