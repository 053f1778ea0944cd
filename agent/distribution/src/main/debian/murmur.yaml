# The configuration of this machine's agent. `murmur agent --print-config` lists and explains all settings.
# While this file is unedited, `sudo murmur init` or `sudo murmur join TOKEN` replaces it with that of a secure swarm.
swarm:
  id: murmur            # the same on all machines of a swarm

agent:
  bind: 127.0.0.1:7946  # for a swarm of several machines: 0.0.0.0:7946, with UDP port 7946 open between them
  join: []              # existing agents, such as [10.0.0.1:7946, 10.0.0.2:7946]

security:
  keyFile: /etc/murmur/swarm.key   # the same on all machines of a swarm
  envelopeMin: 2   # 3 lets no member send in another's name

store:
  dataDir: /var/lib/murmur
