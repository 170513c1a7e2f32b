"""Split, build and describe the URL of a PostgreSQL database, and choose its TLS mode (docs/postgresql.md#tls)."""

from __future__ import annotations

import ipaddress
import os
from urllib.parse import parse_qsl, quote, unquote, urlencode, urlsplit

import msgspec

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.structs import Struct

DEFAULT_PORT = 5432
OPTIONAL_TLS_MODES = ("disable", "allow", "prefer")


class ServerAddress(Struct, frozen=True, kw_only=True):
    """Locate a database. ``host`` may be the folder of a Unix socket; ``options`` are libpq's. Holds no password."""

    host: str = ""
    port: int | None = None
    database: str = ""
    user: str = ""
    options: dict[str, str] = msgspec.field(default_factory=dict)

    @classmethod
    def parse(cls, url: str) -> ServerAddress:
        """Split a URL. Raises ``UserError`` if it is malformed."""
        try:
            parts = urlsplit(url)
            options = dict(parse_qsl(parts.query))
            options.pop("password", None)
            port = options.pop("port", None) or parts.port
            return cls(
                host=options.pop("host", "") or unquote(parts.hostname or ""),
                port=int(port) if port else None,
                database=unquote(parts.path.removeprefix("/")),
                user=options.pop("user", "") or unquote(parts.username or ""),
                options=options,
            )
        except ValueError as error:
            raise UserError(N_("This server address is not valid. Check its name and its port.")) from error

    @property
    def _is_socket(self) -> bool:
        """Return whether ``host`` is the folder of a Unix socket."""
        return self.host.startswith("/")

    @property
    def url(self) -> str:
        if self._is_socket:  # the folder of a socket goes in the query, with its port
            host = ""
            port = ""
            options = {"host": self.host}
            if self.port:
                options["port"] = str(self.port)
            options |= self.options
        else:
            host = f"[{self.host}]" if ":" in self.host else self.host
            port = f":{self.port}" if self.port else ""
            options = self.options

        user = f"{quote(self.user, safe='')}@" if self.user else ""
        query = f"?{urlencode(options, safe='/', quote_via=quote)}" if options else ""
        return f"postgresql://{user}{host}{port}/{quote(self.database, safe='')}{query}"

    @property
    def label(self) -> str:
        """Return a name for menus, such as « amis sur le serveur bureau »."""
        host = self.host if self.host and not self._is_socket else "localhost"
        return _("{database} on the server {host}", database=self.database, host=host)

    @property
    def tls_mode(self) -> str:
        """Return libpq's ``sslmode``: the URL's, else one that requires TLS unless the server is this computer."""
        if mode := self.options.get("sslmode"):
            return mode
        if certificate := self.options.get("sslrootcert"):
            # A public authority signs anybody's certificate, so the name must be checked too.
            return "verify-full" if certificate == "system" else "verify-ca"
        return "prefer" if self._is_on_this_computer() else "require"

    @property
    def authentication_options(self) -> dict[str, str]:
        """Return the libpq options that make a remote server prove that it knows the password, which is never sent."""
        if self._is_on_this_computer():
            return {}
        # Channel binding stops a relay to the real server, but needs TLS.
        binding = "prefer" if self.tls_mode in OPTIONAL_TLS_MODES else "require"
        return {"require_auth": "scram-sha-256", "channel_binding": binding}

    def _is_on_this_computer(self) -> bool:
        if "service" in self.options or "PGSERVICE" in os.environ:
            return False  # libpq reads the address from a file
        host = self.options.get("hostaddr") or os.environ.get("PGHOSTADDR") or self.host or os.environ.get("PGHOST", "")
        try:
            return ipaddress.ip_address(host).is_loopback
        except ValueError:
            return host in ("", "localhost") or (host.startswith("/") and "," not in host)


def format_recent_target(target: str) -> str:
    """Return a file's path unchanged, or a server's URL in words, with its login and never a password."""
    if "://" not in target:
        return target
    address = ServerAddress.parse(target)
    return f"{address.label} ({address.user})" if address.user else address.label
