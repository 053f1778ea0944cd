swarm: {id: compat, topology: hierarchical}
agent:
  name: ada
  zone: eu/1a
  leave: 100ms
  tags: {role: worker}
security: {keyFile: /FOLDER/swarm.key, seals: auto, envelopeMin: 3, admission: passport, authority: /FOLDER/authority.pub,
  passport: /FOLDER/ada.passport, delegation: /FOLDER/ada.delegation, roll: /FOLDER/swarm.roll}
gossip: {tombstone: 3650d}
tree: {bandwidth: 4MiB}
store: {dataDir: /FOLDER/data, sync: always, eraseAfter: 36500d}
ledger:
  founders: [ada]
  shards: 2
  replicas: 1
  shardSize: 1MiB
  deadline: 30s
  snapshotEntries: 40
  machines: [/FOLDER/stock.jar]
