agent: {name: ada}
security: {deliverKey: 'true', keyFile: /FOLDER/data/swarm.key, envelopeMin: '3', authority: /FOLDER/data/authority.pub, passport: /FOLDER/data/agent.passport,
  admission: passport, delegation: /FOLDER/data/agent.delegation, returnWithin: 365d}
swarm: {id: swarm-34f7fcf6, topology: hierarchical}
store: {dataDir: /FOLDER/data, sync: always}
gossip: {tombstone: auto}
membership: {forget: auto, probeInterval: 2s, probeTimeout: 1s}
tree: {lease: 3s, candidacy: 500ms, orphan: 3s}
limits: {heap: 128MiB}
