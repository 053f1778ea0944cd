"""A black-box campaign: real agents are replaced, stopped and killed, and acknowledged writes must stay readable."""
