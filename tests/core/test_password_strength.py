"""Test that easily guessed passwords are distinguished from sentences and random ones."""

import pytest

from secretariat.core.password_strength import is_trivial_password

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "password",
    ["a" * 20, "chorale1234", "Théâtre2026!", "14/07/1989", "azertyuiopqsdfgh", "mot de passe 1", "judo1 judo1"],
)
def test_a_guessable_password_is_trivial(password: str) -> None:
    assert is_trivial_password(password)


@pytest.mark.parametrize("password", ["la cloche de l’été", "k7Rp2xQm9z", "troischatssurletoit"])
def test_a_sentence_or_a_random_password_is_not_trivial(password: str) -> None:
    assert not is_trivial_password(password)
