"""`./murmur measure breadth`: every feature through every interface, beside etcd, NATS and Redis.

`rows` is the table of what is measured. For each row, `turns` runs one of the `workloads` in a `driver`: first with a
client of Murmur, and then with that of each peer. `sites` starts the servers.
"""
