transport: {sockets: nio}
api: {exposed: true, tokens: murmur.tokens, certificate: ec.pem, privateKey: ec.key}
log: {format: json, level: debug}
telemetry: {configuration: telemetry.yaml, spanShare: 1}
