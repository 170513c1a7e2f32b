"""Test that an exported consent says what the person answered, and is read back unchanged."""

from datetime import date

import pytest

from secretariat.core.i18n import set_language
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.fields.consent_cells import format_consent, parse_consent_cell

DAY = date(2026, 1, 3)


@pytest.mark.parametrize(
    ("values", "answer"),
    [
        ({}, "Accord du 03/01/2026"),
        ({"withdrawn_on": DAY}, "Refus du 03/01/2026"),
        ({"withdrawn_on": date(2026, 2, 4)}, "Accord du 03/01/2026, retiré le 04/02/2026"),
        ({"is_undated": True}, "Accord enregistré le 03/01/2026"),
        ({"is_undated": True, "withdrawn_on": DAY}, "Refus enregistré le 03/01/2026"),
    ],
)
def test_a_cell_gives_the_answer_in_words_and_is_read_back(values, answer):
    set_language("fr")
    consent = NewConsent(purpose="newsletter", given_on=DAY, wording="Liste : 01/01/2025", **values)
    assert answer in format_consent(consent)
    assert parse_consent_cell(format_consent(consent)) == (consent,)
