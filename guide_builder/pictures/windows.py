"""Stage the troubleshooting pages."""

from __future__ import annotations

from datetime import timedelta
from unittest.mock import patch

from guide_builder.scene import Scene, Subject, picture
from secretariat.features.mobile_checkin.ui import qr_code_window
from tests.helpers.services.events import draft


@picture("signaler-probleme")
def problem_report(scene: Scene) -> Subject:
    with patch("platform.platform", return_value="Windows-11"):
        return scene.click("Signaler un problème")


@picture("telephones-bloques")
def firewall_advice(scene: Scene) -> Subject:
    event_id = scene.app.events.create_event(draft("Forum des associations", scene.context.today()))
    with patch.object(qr_code_window, "list_local_networks", return_value=[("127.0.0.1", "Wi-Fi")]):
        window = qr_code_window.MobileCheckInWindow(scene.context, scene.app.events.detail(event_id).row, scene.window)
        window.show()
        scene.wait()
        assert window.server is not None
        window.server.opened_at -= timedelta(minutes=1)
        window.refresh()
        scene.wait()
        image = window.grab()
        window.close()
    return image
