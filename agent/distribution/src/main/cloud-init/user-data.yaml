#cloud-config
# Installs Murmur's Debian package at a virtual machine's first boot, and joins a swarm. Replace the words in capitals:
#   SWARM_KEY        the same for all machines: head -c 32 /dev/urandom | base64
#   SEEDS            three agents, or one name that resolves to several: 10.0.0.1:7946, 10.0.0.2:7946, 10.0.0.3:7946
#   PACKAGE_URL      where you keep murmur_VERSION_amd64.deb
#   PACKAGE_SHA256   its checksum, from sha256sum
# On most clouds every process of the machine can read user data. To avoid that, remove the key here, and fetch it from your
# secret store at the start of runcmd.
write_files:
  - path: /etc/murmur/swarm.key
    permissions: "0600"
    content: |
      SWARM_KEY
  - path: /etc/murmur/murmur.yaml
    permissions: "0644"
    content: |
      agent:
        bind: 0.0.0.0:7946   # open UDP port 7946 between the machines
        join: [SEEDS]
      security:
        keyFile: /etc/murmur/swarm.key
        envelopeMin: 2   # 3 lets no member send in another's name
      store:
        dataDir: /var/lib/murmur

package_update: true
packages: [adduser, ca-certificates, curl]

runcmd:
  - |
    set -eu
    package=$(mktemp --suffix=.deb)
    curl --fail --silent --show-error --location --retry 5 --output "$package" 'PACKAGE_URL'
    echo "PACKAGE_SHA256  $package" | sha256sum --check --quiet
    chmod 0644 "$package"
    # The package keeps the configuration above, makes the agent's user own the key, and starts the service.
    DEBIAN_FRONTEND=noninteractive apt-get install --yes -o DPkg::Lock::Timeout=300 "$package"
    rm "$package"
