"""Record departures, and answer the question about unpaid dues."""

from datetime import date

from secretariat.application import Application
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rules.members import State


def record_departure(app: Application, *party_ids: int, writes_off: bool, on: date | None = None) -> list[str]:
    """Let members resign, today by default, and return the texts of the questions asked."""
    texts = []

    def answer(question: ActionQuestion) -> bool:
        texts.append(" ".join(question.text.split()))
        return writes_off

    with answering(answer):
        app.members.bulk_change(BulkChange(party_ids=party_ids, state=State.RESIGNED, since=on or app.today))
    return texts
