apiVersion: v2
name: murmur
description: A Murmur agent on every node, the agents of the ledger, and sweeps of the simulator
type: application
version: 0.9.0-SNAPSHOT
appVersion: 0.9.0-SNAPSHOT
kubeVersion: ">=1.26.0-0"
