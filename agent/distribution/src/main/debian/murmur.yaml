# The agent of this machine. `murmur agent --print-config` shows all settings and what each does.
swarm:
  id: murmur            # the same on all machines of a swarm

agent:
  bind: 127.0.0.1:7946  # for a swarm of several machines: 0.0.0.0:7946, with UDP port 7946 open between them
  join: []              # agents that are there already, such as [10.0.0.1:7946, 10.0.0.2:7946]

security:
  keyFile: /etc/murmur/swarm.key   # the same on all machines of a swarm
  seals: batch   # many more writes a second; agents of the release of 2026-11-30 need: single

store:
  dataDir: /var/lib/murmur
