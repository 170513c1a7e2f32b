"""Show personal data screens: people, requests, the yearly erasure list, retention periods."""
