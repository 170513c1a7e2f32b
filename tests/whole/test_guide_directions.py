"""Check that the guide leads a newcomer to what she cannot see."""

from __future__ import annotations

from dataclasses import replace

import pytest

from guide import checks
from secretariat.core.user_guide import load_all_pages


def test_the_checks_notice_a_menu_used_before_saying_how_to_show_it(monkeypatch: pytest.MonkeyPatch) -> None:
    page = replace(load_all_pages()["accueil"], text="1. Ouvrez **Fichier › Ouvrir**.\n2. Appuyez sur la touche Alt.")
    monkeypatch.setattr(checks, "load_all_pages", lambda: {page.name: page})
    (problem,) = checks.check_directions()
    assert problem.startswith("accueil: **Fichier › Ouvrir** needs")
