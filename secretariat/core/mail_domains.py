"""Tell the domain of an organisation from that of a public mail provider."""

_PUBLIC_PROVIDERS = frozenset((
    "gmail", "googlemail", "outlook", "hotmail", "live", "msn", "yahoo", "ymail", "icloud", "aol", "gmx", "proton",
    "protonmail", "orange", "wanadoo", "free", "laposte", "sfr", "neuf", "cegetel", "bbox", "numericable", "aliceadsl",
    "club-internet", "mailo",
))  # fmt: skip
_PUBLIC_DOMAINS = frozenset(
    ("me.com", "mac.com", "pm.me", "lagoon.nc", "mls.nc", "canl.nc", "nautile.nc", "offratel.nc")
)


def get_private_domain(email: str) -> str:
    """Return the domain of an e-mail address, or an empty string for a public mail provider."""
    domain = email.casefold().partition("@")[2].strip()
    provider = domain.partition(".")[0]
    is_public = domain in _PUBLIC_DOMAINS or provider in _PUBLIC_PROVIDERS
    return "" if is_public else domain
