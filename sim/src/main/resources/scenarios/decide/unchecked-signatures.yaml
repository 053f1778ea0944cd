# Honest voters do not verify signatures, so one Byzantine voter can vote for all of them.
agents: 10
liars:
  - {kind: forge}
breaks: [skips-signatures]
