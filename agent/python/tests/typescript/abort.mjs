// The official TypeScript SDK cancels a request whenever its abort signal fires, even after the response.
// Usage: node abort.mjs NAME CROSSING_SECONDS SERVER_COMMAND...
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

const [name, crossingSeconds, command, ...args] = process.argv.slice(2);
const client = new Client({ name: "test", version: "1" });

async function call(tool, parameters, signal) {
  const result = await client.callTool({ name: tool, arguments: parameters }, undefined, { signal });
  assert.ok(!result.isError, JSON.stringify(result.content));
  return result.structuredContent;
}

async function until(wanted, tool, parameters) {
  while (!wanted(await call(tool, parameters))) await setTimeout(20);
}

async function aLateAbortEndsNothing() {
  await call("wait_for_call", { service: name, concurrency: 2, wait_seconds: 0 });
  await until((found) => found.items.length > 0, "find_service", { service: name });
  const turn = new AbortController();
  const claim = await call("claim_task", { task: name }, turn.signal);
  const made = await call("call_agent", { service: name, request: "?", wait_seconds: 0 }, turn.signal);
  const taken = await call("wait_for_call", { service: name, concurrency: 2 }, turn.signal);

  await setTimeout(1000 * crossingSeconds + 500);
  turn.abort();

  const again = await call("wait_for_call", { service: name, concurrency: 2, wait_seconds: 0 });
  assert.deepEqual(again, { received: false, partial: false });
  await call("finish_task", { task: name, handle: claim.handle, result: "done" });
  await call("answer_call", { call: taken.call, response: "done" });
  assert.equal((await call("get_response", { call: made.call })).response, "done");
}

async function anAbortThatCanHaveCrossedEndsTheClaimAndSaysSo() {
  const task = `${name}/crossed`;
  const turn = new AbortController();
  await call("claim_task", { task }, turn.signal);

  turn.abort();

  assert.match(String((await call("list_claims", {})).lost_claims), /crossed.* its request was cancelled/);
  await until((state) => state.status === "free", "get_task", { task });
}

await client.connect(new StdioClientTransport({ command, args, env: process.env }));
try {
  await client.listTools(); // so that the SDK checks each result against its schema
  await aLateAbortEndsNothing();
  await anAbortThatCanHaveCrossedEndsTheClaimAndSaysSo();
} finally {
  await client.close();
}
