"""The asyncio client, and the source from which tools/generate.py derives the blocking one."""
