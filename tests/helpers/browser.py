"""A real browser of a telephone's size, driven through its DevTools pipe: JSON messages, each ended by a zero byte."""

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
# It reads on descriptor 3 and writes on 4.
_PIPED = 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1'
_UNTIL = """new Promise((resolve, reject) => {{
  let left = 4000;
  const look = () => ({0}) ? resolve(true) : left-- ? setTimeout(look, 30) : reject(new Error("never"));
  look();
}})"""
_MIDDLE = """{{
  const touched = document.querySelector({0});
  touched.scrollIntoView({{block: "center"}});
  const box = touched.getBoundingClientRect();
  [box.x + box.width / 2, box.y + box.height / 2];
}}"""


def program() -> str | None:
    """The browser of this computer, where one can be driven."""
    return next(filter(None, map(shutil.which, run.BROWSERS)), None) if os.name == "posix" else None


class Browser:
    """One process with one page; ``complaints`` are the faults of its scripts and what its policy had to block."""

    def __init__(self, found: str, profile: Path) -> None:
        flags = (*_FLAGS, f"--user-data-dir={profile}", *(("--no-sandbox",) if os.geteuid() == 0 else ()))
        self._process = subprocess.Popen(
            ("sh", "-c", _PIPED, "sh", found, *flags, "about:blank"),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            bufsize=0,
            start_new_session=True,
        )
        self._numbers, self._read, self._session = count(1), b"", ""
        self.complaints: list[str] = []

    def open(self, link: str) -> None:
        """Show a link, in the place of the page that was shown."""
        if self._session:
            self.ask("Target.closeTarget", targetId=self._target)
        self._session = ""
        self._target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self._session = self.ask("Target.attachToTarget", targetId=self._target, flatten=True)["sessionId"]
        for domain in ("Runtime", "Log", "Network", "Page"):
            self.ask(f"{domain}.enable")
        self.ask("Emulation.setDeviceMetricsOverride", width=360, height=700, deviceScaleFactor=1, mobile=True)
        self.ask("Page.navigate", url=link)
        while self.value("location.protocol") != "http:":
            pass
        self.until("document.readyState === 'complete'")

    def ask(self, method: str, **params: Any) -> Any:
        """The answer to one command of the DevTools protocol."""
        number, session = next(self._numbers), self._session and not method.startswith("Target.")
        asked = {"id": number, "method": method, "params": params, **({"sessionId": self._session} if session else {})}
        assert self._process.stdin is not None
        self._process.stdin.write(json.dumps(asked).encode() + b"\0")
        while (said := self._next()).get("id") != number:
            told = said.get("params", {})
            if said.get("method") == "Runtime.exceptionThrown" or told.get("entry", {}).get("source") == "security":
                self.complaints.append(json.dumps(told))
        assert "error" not in said, said
        return said["result"]

    def value(self, script: str) -> Any:
        """What a script gives in the page, once it is there."""
        said = self.ask("Runtime.evaluate", expression=script, awaitPromise=True, returnByValue=True)
        assert "exceptionDetails" not in said, (script, said)
        return said["result"].get("value")

    def until(self, condition: str) -> None:
        """Wait until something is true in the page."""
        self.value(_UNTIL.format(condition))

    def text(self, selector: str) -> str:
        """What is read in a part of the page."""
        return " ".join(self.value(f"document.querySelector({selector!r}).innerText").split())

    def touch(self, selector: str) -> None:
        """Touch a part where it is seen, as a finger does."""
        x, y = self.value(_MIDDLE.format(repr(selector)))
        for kind in ("mousePressed", "mouseReleased"):
            self.ask("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def type(self, selector: str, text: str) -> None:
        """Type at the end of a field."""
        self.touch(selector)
        self.ask("Input.insertText", text=text)

    def choose(self, selector: str, file: Path) -> None:
        """Give a file to a field, as the camera does."""
        field = self.ask("Runtime.evaluate", expression=f"document.querySelector({selector!r})")["result"]
        self.ask("DOM.setFileInputFiles", files=[str(file)], objectId=field["objectId"])

    def network(self, *, is_there: bool) -> None:
        """Cut the network, or give it back."""
        speeds = {"latency": 0, "downloadThroughput": -1, "uploadThroughput": -1}
        self.ask("Network.emulateNetworkConditions", offline=not is_there, **speeds)

    def close(self) -> None:
        """End the browser and all that it started; it ends by itself, and tidily, once its pipe is closed."""
        assert self._process.stdin is not None
        self._process.stdin.close()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(20)
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(self._process.pid, signal.SIGKILL)
        with self._process:
            pass

    def _next(self) -> Any:
        assert self._process.stdout is not None
        while b"\0" not in self._read:
            more = self._process.stdout.read(65_536)
            if not more:
                raise ConnectionError("the browser has ended")
            self._read += more
        message, _zero, self._read = self._read.partition(b"\0")
        return json.loads(message)
