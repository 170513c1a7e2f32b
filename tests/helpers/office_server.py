"""Run a PostgreSQL server as an office would: over TCP, with TLS and passwords, and in French if it is installed."""

from __future__ import annotations

import contextlib
import shutil
import socket
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg
import pytest

from secretariat.core.credentials import save_password
from secretariat.core.server_address import ServerAddress
from tests.helpers import postgresql

# This computer, under a name that the program does not take for it.
REMOTE_HOST = "127.1"
_ACCESS_RULES = "local all all trust\nhost all stranger 127.0.0.1/32 reject\nhost all all 127.0.0.1/32 scram-sha-256\n"


@dataclass
class OfficeServer:
    pattern: str = ""  # the superuser's URL, with a ``{name}`` placeholder
    port: int = 0
    data: Path = Path()

    def execute(self, statement: str, database: str = "postgres") -> list[Any]:
        """Run a statement as the superuser and return its rows."""
        with psycopg.connect(self.pattern.format(name=database), autocommit=True) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else []

    def url(self, user: str, database: str, password: str = "secret", **options: str) -> str:
        """Return a login's URL, and give the program its password."""
        url = ServerAddress(host=REMOTE_HOST, port=self.port, database=database, user=user, options=options).url
        save_password(url, password)
        return url

    def prepare(self, data: Path) -> dict[str, str]:
        """Write the access rules, a certificate and a French locale in the data folder; return the settings."""
        self.data = data
        (data / "pg_hba.conf").write_text(_ACCESS_RULES)
        make_certificate(data / "server.crt", data / "server.key")
        shutil.chown(data / "server.key", data.stat().st_uid)
        with (data / "postgresql.conf").open("a") as settings:
            settings.write("ssl = on\n")

        (data / "locales").mkdir()
        build = ["localedef", "-i", "fr_FR", "-f", "ISO-8859-15", data / "locales" / "fr_FR"]
        has_french = shutil.which("localedef") and subprocess.run(build, capture_output=True).returncode == 0
        language = "fr_FR" if has_french else "C"
        return {"listen_addresses": "127.0.0.1", "port": str(self.port), "lc_messages": language}


def make_certificate(certificate: Path, key: Path) -> None:
    request = "openssl req -x509 -nodes -days 2 -subj /CN=bureau -newkey ec -pkeyopt ec_paramgen_curve:prime256v1"
    subprocess.run([*request.split(), "-out", certificate, "-keyout", key], check=True, capture_output=True)


def find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


@contextlib.contextmanager
def run_office_server() -> Iterator[OfficeServer]:
    """Run a server where the login « gestion » may create logins and databases."""
    bin_folder = postgresql.find_bin_folder()
    if bin_folder is None or not shutil.which("openssl"):
        pytest.skip("PostgreSQL or openssl is not installed here")

    server = OfficeServer(port=find_free_port())
    with postgresql.run_server(bin_folder, server.prepare) as server.pattern:
        server.execute("CREATE ROLE gestion LOGIN CREATEROLE CREATEDB PASSWORD 'secret'")
        yield server
