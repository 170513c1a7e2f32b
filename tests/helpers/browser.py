"""Drive a phone-sized browser through its DevTools pipe (NUL-terminated JSON messages)."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

import run

_FLAGS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-extensions",
    "--disable-dev-shm-usage",
    "--disable-breakpad",
    "--no-proxy-server",
    "--password-store=basic",
    "--remote-debugging-pipe",
)
# The browser reads from descriptor 3 and writes to descriptor 4.
_PIPE_REDIRECTION = 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1'
_WAIT_SCRIPT = """new Promise((resolve, reject) => {{
  let left = 4000;
  const look = () => ({0}) ? resolve(true) : left-- ? setTimeout(look, 30) : reject(new Error("never"));
  look();
}})"""
_FIND_CENTRE_SCRIPT = """{{
  const touched = document.querySelector({0});
  touched.scrollIntoView({{block: "center"}});
  const box = touched.getBoundingClientRect();
  [box.x + box.width / 2, box.y + box.height / 2];
}}"""


def find_browser() -> str | None:
    """Return the path of a browser that can be driven, or None."""
    if os.name != "posix":
        return None
    for name in run.BROWSERS:
        if path := shutil.which(name):
            return path
    return None


class Browser:
    """Drive one browser page; ``errors`` collects script exceptions and security policy violations."""

    def __init__(self, executable: str, profile: Path) -> None:
        flags = [*_FLAGS, f"--user-data-dir={profile}"]
        if os.geteuid() == 0:
            flags.append("--no-sandbox")
        self._process = subprocess.Popen(
            ("sh", "-c", _PIPE_REDIRECTION, "sh", executable, *flags, "about:blank"),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            bufsize=0,
            start_new_session=True,
        )

        self._numbers = count(1)
        self._buffer = b""
        self._session = ""
        self.errors: list[str] = []

    def open(self, link: str) -> None:
        """Replace the current page with ``link`` and wait until it is loaded."""
        if self._session:
            self.send_command("Target.closeTarget", targetId=self._target)
        self._session = ""

        self._target = self.send_command("Target.createTarget", url="about:blank")["targetId"]
        self._session = self.send_command("Target.attachToTarget", targetId=self._target, flatten=True)["sessionId"]
        for domain in ("Runtime", "Log", "Network", "Page"):
            self.send_command(f"{domain}.enable")
        self.send_command("Emulation.setDeviceMetricsOverride", width=360, height=700, deviceScaleFactor=1, mobile=True)

        self.send_command("Page.navigate", url=link)
        while self.evaluate("location.protocol") != "http:":
            pass
        self.wait_until("document.readyState === 'complete'")

    def send_command(self, method: str, **params: Any) -> Any:
        """Send a DevTools command and return its result."""
        number = next(self._numbers)
        request = {"id": number, "method": method, "params": params}
        if self._session and not method.startswith("Target."):
            request["sessionId"] = self._session
        assert self._process.stdin is not None
        self._process.stdin.write(json.dumps(request).encode() + b"\0")

        while (response := self._read_message()).get("id") != number:
            self._note_error(response)
        assert "error" not in response, response
        return response["result"]

    def evaluate(self, script: str) -> Any:
        """Evaluate a script in the page and return its awaited value."""
        response = self.send_command("Runtime.evaluate", expression=script, awaitPromise=True, returnByValue=True)
        assert "exceptionDetails" not in response, (script, response)
        return response["result"].get("value")

    def wait_until(self, condition: str) -> None:
        """Wait until a JavaScript condition is true in the page."""
        self.evaluate(_WAIT_SCRIPT.format(condition))

    def text(self, selector: str) -> str:
        """Return an element's visible text with whitespace collapsed."""
        return " ".join(self.evaluate(f"document.querySelector({selector!r}).innerText").split())

    def touch(self, selector: str) -> None:
        """Scroll an element into view and tap its centre."""
        x, y = self.evaluate(_FIND_CENTRE_SCRIPT.format(repr(selector)))
        for kind in ("mousePressed", "mouseReleased"):
            self.send_command("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def type(self, selector: str, text: str) -> None:
        """Type at the end of a field."""
        self.touch(selector)
        self.send_command("Input.insertText", text=text)

    def choose_file(self, selector: str, file: Path) -> None:
        """Set the file of a file input, as the camera would."""
        field = self.send_command("Runtime.evaluate", expression=f"document.querySelector({selector!r})")["result"]
        self.send_command("DOM.setFileInputFiles", files=[str(file)], objectId=field["objectId"])

    def set_network(self, *, is_online: bool) -> None:
        """Switch the emulated network on or off."""
        speeds = {"latency": 0, "downloadThroughput": -1, "uploadThroughput": -1}
        self.send_command("Network.emulateNetworkConditions", offline=not is_online, **speeds)

    def close(self) -> None:
        """Close the pipe so that the browser exits cleanly, then kill its remaining processes."""
        assert self._process.stdin is not None
        self._process.stdin.close()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(20)
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(self._process.pid, signal.SIGKILL)
        with self._process:
            pass

    def _note_error(self, event: dict[str, Any]) -> None:
        """Add an event to ``errors`` if it reports a script exception or a security policy violation."""
        params = event.get("params", {})
        is_exception = event.get("method") == "Runtime.exceptionThrown"
        if is_exception or params.get("entry", {}).get("source") == "security":
            self.errors.append(json.dumps(params))

    def _read_message(self) -> Any:
        assert self._process.stdout is not None
        while b"\0" not in self._buffer:
            more = self._process.stdout.read(65_536)
            if not more:
                raise ConnectionError("the browser has ended")
            self._buffer += more
        message, _zero, self._buffer = self._buffer.partition(b"\0")
        return json.loads(message)
