"""Handle personal data: access, retention, erasure and the register of GDPR requests."""
