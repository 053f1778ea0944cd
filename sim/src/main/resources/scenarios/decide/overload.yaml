# For 20 s, half of the voters get a thousandth of a core, and fall ever further behind. Each question gets one result.
questions:
  - {by: all, count: 10, every: 1s}
faults:
  - {kind: load, agents: [v2, v3], share: 0.999, from: 1s, to: 21s}
