# Honest voters treat a third of the votes as a quorum. Their certificates fail verification.
agents: 10
liars:
  - {kind: equivocate, count: 3}
breaks: [low-quorum]
