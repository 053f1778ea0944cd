# The settings that `murmur join` would write, and a token in a file.
agent: {name: eve, bind: "127.0.0.5:7946", join: ["localhost:7946"]}
swarm: {topology: hierarchical}
security: {keyFile: eve.key, envelopeMin: 3, authority: eve.pub, admission: passport, passport: eve/eve.passport,
  joinTokenFile: eve.token}
api: {enabled: false, socket: eve.sock}
store: {dataDir: eve, temporary: true}
telemetry: {endpoint: "http://127.0.0.1:4318", interval: 1s, rollup: group}
