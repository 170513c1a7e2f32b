"""« Presse et partenaires »: releases, contacts, and what was published."""
