agent: {name: ada}
security: {deliverKey: 'true', keyFile: /FOLDER/data/swarm.key, envelopeMin: '3', authority: /FOLDER/data/authority.pub, passport: /FOLDER/data/agent.passport,
  admission: passport, delegation: /FOLDER/data/agent.delegation, returnWithin: 365d}
swarm: {id: swarm-92fc2755, topology: hierarchical}
store: {dataDir: /FOLDER/data}
