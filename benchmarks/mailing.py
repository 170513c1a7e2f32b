"""A thousand e-mails with their own papers handed to a local server, beside a script as people write it."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from statistics import median

from benchmarks.files import demonstration
from benchmarks.measure import Bench, NotMeasured, Result
from benchmarks.papers import BASELINES, FONTS
from tests.helpers.mail_server import CERTIFICATE, mail_server


def measure(bench: Bench) -> Result:
    """Convocations with their proxy forms: composed, kept, sent, and each answer written down before the next.

    The other side compiles one paper for each message and sends it by one connection of ``smtplib``; it keeps nothing.
    Both clocks start once the program is loaded, as it is when « Envoyer » is pressed.
    """
    typst = shutil.which("typst")
    if typst is None:
        raise NotMeasured("typst is missing; conda-forge has it (micromamba install -c conda-forge typst)")
    members, sample = bench.size(1_000, 60), bench.size(100, 5)
    file, asked, data = demonstration(bench, members), bench.folder / "sent.secretariat", bench.folder / "mailing.json"
    bench.child("benchmarks.ours.papers:convene", file, data)
    template = Path(shutil.copy(BASELINES / "convene.typ", bench.folder))
    # The keyring of whoever measures is left alone.
    os.environ |= {"SSL_CERT_FILE": str(CERTIFICATE), "PYTHON_KEYRING_BACKEND": "keyring.backends.null.Keyring"}
    whole: list[float] = []
    with mail_server() as server:

        def ours() -> float:
            shutil.copy(file, asked)
            run = bench.child("benchmarks.ours.mailing:send", asked, server.port)
            sent, seconds = run.answer
            whole.append(run.seconds / sent)
            return float(seconds / sent)

        def theirs() -> float:
            words = (typst, FONTS, template, data, sample, server.port)
            return float(bench.child("benchmarks.baselines.mailing:send", *words).answer) / sample

        taken = bench.in_turns(bench.size(3, 1), {"theirs": theirs, "ours": ours})
    return Result(
        name=f"mailing {members}",
        value=taken["ours"] * 1000,
        unit="ms a message",
        baseline=taken["theirs"] * 1000,
        ratio=taken["theirs"] / taken["ours"],
        target=10,
        note=f"{1 / taken['ours']:.0f} messages a second with their own papers, each written down before the next;"
        f" {taken['theirs'] / median(whole):.1f} × if the start and the end of our program are counted too",
    )
