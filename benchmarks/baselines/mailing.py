"""A mailing as a script does it: one paper compiled for each message, one connection for all of them."""

from __future__ import annotations

import json
import smtplib
import ssl
import subprocess
import time
from email.message import EmailMessage
from pathlib import Path

from benchmarks.baselines.codes import write_codes
from tests.helpers.mail_server import PASSWORD, USER


def send(typst: str, fonts: str, template: str, data: str, count: int, port: int) -> float:
    """Send the first papers of those that ``data`` holds, each alone in its file; the seconds that it took."""
    told = json.loads(Path(data).read_text(encoding="utf-8"))
    start = time.perf_counter()
    folder = Path(template).parent
    one, page = folder / "convene.json", folder / "one.pdf"
    with smtplib.SMTP_SSL("localhost", port, context=ssl.create_default_context()) as server:
        server.docmd("AUTH PLAIN", _secret())
        papers = [paper for paper in told["papers"] if paper["token"]]  # one alone without a code does not compile
        for number, paper in enumerate(papers[:count]):
            one.write_text(json.dumps({**told, "papers": [paper]}), encoding="utf-8")
            write_codes(str(one), str(folder / "convene.codes"))
            subprocess.run(
                [typst, "compile", "--ignore-system-fonts", "--font-path", fonts, template, str(page)], check=True
            )
            message = EmailMessage()
            message["From"], message["To"], message["Subject"] = USER, f"reader{number}@asso.example", "Convocation"
            message.set_content("\n\n".join("".join(words) for words in paper["opening"]))
            message.add_attachment(page.read_bytes(), maintype="application", subtype="pdf", filename="Convocation.pdf")
            server.send_message(message)
    return time.perf_counter() - start


def _secret() -> str:
    """A password with accents, which ``login`` cannot say."""
    from base64 import b64encode

    return b64encode(f"\0{USER}\0{PASSWORD}".encode()).decode()
