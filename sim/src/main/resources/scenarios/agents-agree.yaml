summary: agents adopt one opinion one after another, and the others detect the convergence
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: convergence}
expectations:
  patterns: convergence
