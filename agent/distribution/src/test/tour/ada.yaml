agent: {zone: eu/1a, advertise: "127.0.0.1:7946", tags: {role: web}}
security: {roll: swarm.roll, seals: single}
transport: {sockets: epoll}
api: {bodyMax: 2MiB, writeWait: 2s, drain: 2s, watchHistory: 1024, watchersMax: 128, heartbeat: 1s,
  hosts: [murmur.internal], health: "127.0.0.1:7949", socketMode: "0600", audit: audit.jsonl, auditSize: 4KiB,
  auditFiles: 2, users: [nobody]}
dns: {bind: "127.0.0.1:7953", ttl: 2s}
ledger: {advertise: 127.0.0.1}
gateway: {advertise: "localhost:7946", requests: 1000}
services:
  metrics: true
  reach: [localhost]
  register: [{name: checked, port: 1, check: {command: ["true"], every: 1s}}]
events:
  handlers:
    - {on: event, name: deploy, run: [tee, deployed]}
    - {on: member-dead, run: [tee, -a, died]}
    - {on: leader-changed, run: [cat]}
    - {on: query, name: echo, run: [cat]}
    - {on: call, name: shout, run: [tr, a-z, A-Z]}
    - {on: call, name: fail, run: ["false"]}
telemetry: {endpoint: "http://127.0.0.1:4318", interval: 5s, prometheus: "127.0.0.1:9464", metrics: all, spanShare: 1,
  followShare: 0.9, followsPerSecond: 20, followHops: 4, followCeiling: 10, traceBuffer: 2MiB,
  variables: false}
