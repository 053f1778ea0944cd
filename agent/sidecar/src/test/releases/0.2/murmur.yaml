swarm: {id: compat, topology: flat}
agent:
  name: ada
  zone: eu/1a
  advertise: 127.0.0.1
  join: []
  leave: 100ms
  tags: {role: worker, rack: r7}
  load: false
security: {keyFile: /FOLDER/swarm.key, signatures: ed25519, seals: batch, envelopeMin: 2, authority: /FOLDER/authority.pub,
  passport: /FOLDER/ada.passport}
transport: {sockets: auto, mtu: 1200B, receiveBuffer: 1MiB, sendBuffer: 1MiB}
gossip: {fanout: 3, interval: 200ms, driftMax: 10s, tombstone: 3650d, contentMax: 1MiB}
membership: {probeInterval: 1s, probeTimeout: 150ms, forget: 1d}
tree: {groupMax: 128, groupMin: 32, priority: 50}
limits: {key: 512B, value: 16KiB, entries: 100000, state: 8MiB, contents: 4MiB}
caches: {verified: 1024, proofs: 64}
store: {dataDir: /FOLDER/data, interval: 50ms, sync: always, whenFailed: refuse}
ledger:
  founders: [ada]
  shards: 2
  replicas: 1
  shardSize: 1MiB
  durable: true
  electionTimeout: 400ms
  deadline: 30s
  snapshotEntries: 40
