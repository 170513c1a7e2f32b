"""Correct the headcount of a call, as the enrolment form does."""

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment


def correct_headcount(app: Application, party_id: int, count: int, year: int = 2027) -> None:
    app.dues.save_enrolment(SaveEnrolment(party_ids=(party_id,), year=year, headcount=count))
