apiVersion: v2
name: murmur
description: A Murmur agent on every node, the agents of the ledger, and sweeps of the simulator
type: application
version: 0.8.0-SNAPSHOT
appVersion: 0.8.0-SNAPSHOT
kubeVersion: ">=1.26.0-0"
