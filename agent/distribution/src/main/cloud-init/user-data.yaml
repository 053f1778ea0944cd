#cloud-config
# Installs Murmur's Debian package at a virtual machine's first boot, and joins a swarm. Open UDP port 7946 at least on the issuers,
# and TCP port 7946 on the gateways of teams and of the ledger. Replace the words in capitals:
#   TOKEN_BASE64     a token of `murmur invite` or `murmur init --secret`, from: base64 -w0 join.token
#                    An issuer's token makes this machine that issuer.
#   PACKAGE_URL      where you keep murmur_VERSION_amd64.deb
#   PACKAGE_SHA256   its checksum, from sha256sum
# On most clouds every process of the machine can read user data. To avoid that, remove the token here, and fetch it from your
# secret store at the start of runcmd.
write_files:
  - path: /run/murmur.token
    permissions: "0600"
    encoding: b64
    content: TOKEN_BASE64

package_update: true
packages: [adduser, ca-certificates, curl]

runcmd:
  - |
    set -eu
    package=$(mktemp --suffix=.deb)
    curl --fail --silent --show-error --location --retry 5 --output "$package" 'PACKAGE_URL'
    echo "PACKAGE_SHA256  $package" | sha256sum --check --quiet
    chmod 0644 "$package"
    DEBIAN_FRONTEND=noninteractive apt-get install --yes -o DPkg::Lock::Timeout=300 "$package"
    rm "$package"
    # The issuers may boot later than this machine.
    murmur join --token-file /run/murmur.token --timeout 1h
    rm /run/murmur.token
