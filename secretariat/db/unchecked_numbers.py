"""Ask for the next legal number after a restore that could not read which ones had been issued."""

from sqlalchemy import delete

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.questions import ActionQuestion, ChoiceQuestion, ask_choices, chooses_alternative
from secretariat.db.change_journal import counter
from secretariat.db.unit_of_work import WriteUnit

UNCHECKED_MARKS = {prefix: f"unchecked-{prefix}" for prefix in ("FAC", "AV", "RF")}
"""By prefix of a legal series, the counter that such a restore leaves until the user has answered."""
_MAX_LOST_NUMBERS = 500


def take_legal_number(unit: WriteUnit, series: str, count: int = 1) -> int:
    """Allocate the next ``count`` numbers of a series such as ``FAC-2027``, and return the first."""
    first = unit.take_number(series, count)
    mark = delete(counter).where(counter.c.series == UNCHECKED_MARKS[series.partition("-")[0]])
    if unit.session.execute(mark.returning(counter.c.series)).first() is None:
        return first

    first += _ask_lost_count(series, first)
    unit.reserve_numbers(series, first + count - 1)
    return first


@screen_language()
def _ask_lost_count(series: str, first: int) -> int:
    """Ask how many numbers from ``first`` on are on papers that the file lacks. Raises ``UserError`` in a terminal."""
    numbers = tuple(f"{series}-{rank:04d}" for rank in range(first, first + _MAX_LOST_NUMBERS))
    text = _("This file was restored, and may lack the last documents that you issued. Two must never share a number.")
    question = ActionQuestion(
        title=_("Is the number {number} still free?", number=numbers[0]),
        text=text,
        proposed=_("It is free"),
        alternative=_("It was already used"),
        has_default=False,
        needs_consent=True,
    )
    if not chooses_alternative(question):
        return 0

    last_question = ChoiceQuestion(
        title=_("Which number was the last that you used?"),
        text=text,
        fields=((_("Last number used"), numbers),),
        no_choice=_("{number} is free", number=numbers[0]),
    )
    choices = ask_choices(last_question)
    if choices is None:
        raise UserError(N_("Issue this document in the window, which asks for the last number that you used."))
    (index,) = choices
    return 0 if index is None else index + 1
