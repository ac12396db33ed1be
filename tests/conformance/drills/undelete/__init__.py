"""`firebreak undelete` on real databases. The witness is a client that writes throughout."""
