# A short tree.orphan lets the agent lead alone sooner.
agent: {name: ada}
security: {deliverKey: 'true', keyFile: /FOLDER/data/swarm.key, envelopeMin: '3', authority: /FOLDER/data/authority.pub, passport: /FOLDER/data/agent.passport,
  admission: passport, delegation: /FOLDER/data/agent.delegation, returnWithin: 365d}
swarm: {id: swarm-d2be2ea9, topology: hierarchical}
store: {dataDir: /FOLDER/data, sync: always}
gossip: {tombstone: 30000d}
membership: {forget: 30000d, probeInterval: 2s, probeTimeout: 1s}
tree: {forget: 30000d, groupMax: 4, groupMin: 2, orphan: 1s}
limits: {heap: 128MiB}
