swarm: {id: swarm-3bee84e9, topology: hierarchical}
agent: {name: ada, zone: eu/1a}
security: {keyFile: /FOLDER/data/swarm.key, envelopeMin: '3', authority: /FOLDER/data/authority.pub, passport: /FOLDER/data/agent.passport,
  admission: passport, delegation: /FOLDER/data/agent.delegation, deliverKey: 'true', returnWithin: 365d}
store: {dataDir: /FOLDER/data, sync: always}
ledger:
  founders: [ada]
  replicas: 1
  deadline: 30s
gossip: {tombstone: 40000d}
membership: {probeInterval: 3s, probeTimeout: 1500ms}
tree: {lease: 4s, candidacy: 1s, vanished: 10s, orphan: 20s}
limits: {heap: 128MiB}
