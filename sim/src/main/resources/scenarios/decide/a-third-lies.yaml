# A third of the voters is silent. That blocks every decision, so liveness is not guaranteed, but safety holds.
agents: 9
liars:
  - {kind: silent, count: 3}
