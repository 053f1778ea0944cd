# One Byzantine voter of each kind, together just under a third. The honest voters decide.
agents: 16
liars:
  - {kind: equivocate}
  - {kind: silent}
  - {kind: hide}
  - {kind: forge}
  - {kind: replay}
