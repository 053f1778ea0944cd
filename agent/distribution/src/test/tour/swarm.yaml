# What the agents of the tour share. No value is a default.
agent: {leave: 400ms, load: true}
security: {sendersMax: 2048}
transport: {mtu: 1400B, receiveBuffer: 1MiB, sendBuffer: 1MiB, datagramsMax: 4096}
gossip: {fanout: 3, interval: 150ms, newsInterval: 4ms, hotInterval: 25ms, quietRounds: 10, quietIntervalMax: 4s,
  uniformShare: 0.6, newsMax: 256, datagramsPerContact: 12, repairsPerInterval: 6, driftMax: 12s, tombstone: 2h,
  contentMax: 512KiB, convergenceSamples: 32}
membership: {probeInterval: 1200ms, probeTimeout: 500ms, indirectProbes: 2, suspicionScale: 2, suspicionFactorMax: 5,
  confirmations: 2, eagerProbes: 4, awarenessMax: 6, joinRetry: 150ms, healInterval: 3s, forget: 3h, membersMax: 1000}
tree: {groupMax: 64, groupMin: 16, report: 800ms, vanished: 8s, orphan: 15s, near: 10ms, forget: 3h, priority: 60,
  heartbeat: 400ms, lease: 3s, clockDrift: 0.05, candidacy: 200ms, handOverMargin: 20, handOverAfter: 6s,
  bandwidth: 4MiB, payloadsMax: 500, datagramsMax: 1000, copies: 5, resend: 250ms}
limits: {key: 400B, value: 8KiB, entries: 10000, state: 8MiB, contents: 4MiB, heap: 128MiB}
caches: {verified: 2048, decoded: 1024, peers: 128, proofs: 128}
store: {interval: 100ms, sync: interval, whenFailed: refuse, eraseAfter: 1h}
ledger: {shards: 2, shardSize: 2MiB, electionTimeout: 1s, deadline: 10s, replaceAfter: 5s, snapshotEntries: 10}
