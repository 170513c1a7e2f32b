"""Record departures, and answer the question about unpaid dues."""

from datetime import date

from secretariat.application import Application
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State


def record_departure(app: Application, *party_ids: int, writes_off: bool, on: date | None = None) -> list[str]:
    """Let members resign, today by default, and return the texts of the questions asked."""
    texts = []

    def answer(question: ActionQuestion) -> bool:
        texts.append(" ".join(question.text.split()))
        return writes_off

    with answering(answer):
        since = on or app.today
        app.members.change_state(*(ChangeState(party_id=id_, state=State.RESIGNED, since=since) for id_ in party_ids))
    return texts
