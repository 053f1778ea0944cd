"""An MCP server, which gives a language model tools for the swarm. It needs the extra `mcp`."""
