"""Verifies signed proofs, as docs/internals/protocol/proofs.md specifies. It needs the extra `proofs`."""
