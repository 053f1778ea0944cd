# An ephemeral agent without a token.
ephemeral: true
agent: {name: brief, bind: "127.0.0.6:7946"}
security: {keys: [AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=]}
api: {bind: "127.0.0.1:7967"}
telemetry: {ephemeralMetrics: true}
