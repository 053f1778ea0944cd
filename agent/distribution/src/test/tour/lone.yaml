# A flat swarm of one.
agent: {name: lone, bind: "127.0.0.6:7946"}
security: {keys: [AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=], signatures: none}
api: {bind: "127.0.0.1:7967", certificate: rsa.pem, privateKey: rsa.key}
store: {dataDir: lone}
ledger: {bind: "127.0.0.6:7948", founders: [lone], replicas: 1, durable: false}
gateway: {enabled: false}
