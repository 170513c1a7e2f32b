"""Stage the troubleshooting pages."""

from __future__ import annotations

from unittest.mock import patch

from guide_builder.scene import Scene, Subject, picture


@picture("signaler-probleme")
def problem_report(scene: Scene) -> Subject:
    with patch("platform.platform", return_value="Windows-11"):
        return scene.click("Signaler un problème")
