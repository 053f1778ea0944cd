swarm: {id: compat, topology: hierarchical}
agent: {name: old, zone: eu/1a}
security: {keyFile: /FOLDER/swarm.key}
store: {dataDir: /FOLDER/data, interval: 50ms}
