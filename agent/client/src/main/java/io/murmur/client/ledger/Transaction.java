package io.murmur.client.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import io.murmur.client.lock.HeldLock;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Steps that {@link #commit} applies atomically and in order, even across shards. Not thread-safe. */
public final class Transaction {
    private final Connection agent;
    private final ObjectNode document = Json.object();
    private final ArrayNode steps = document.putArray("steps");

    Transaction(Connection agent) {
        this.agent = agent;
    }

    /** Requires that a lock is still held when the transaction is applied. */
    public Transaction expectLock(HeldLock lock) {
        return expectLock(lock.name(), lock.token());
    }

    /** Requires that a lock is held with a fencing token. */
    public Transaction expectLock(String lock, long token) {
        step("expect", lock).put("token", token);
        return this;
    }

    /** Requires that a key does not exist. */
    public Transaction expectAbsent(String key) {
        return expectVersion(key, 0);
    }

    /** Requires that a key has a version. */
    public Transaction expectVersion(String key, long version) {
        step("expect", key).put("version", version);
        return this;
    }

    /** Requires that a key has a value. */
    public Transaction expectValue(String key, byte[] value) {
        step("expect", key).put("valueBase64", value.clone());
        return this;
    }

    /** Requires that a key has a string as its value. */
    public Transaction expectValue(String key, String value) {
        return expectValue(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a key. */
    public Transaction get(String key) {
        step("get", key);
        return this;
    }

    /** Writes a value. */
    public Transaction put(String key, byte[] value) {
        step("put", key).put("valueBase64", value.clone());
        return this;
    }

    /** Writes a string as UTF-8. */
    public Transaction put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds to the decimal value of a key, which starts at 0. */
    public Transaction add(String key, long amount) {
        step("add", key).put("amount", amount);
        return this;
    }

    /** Deletes a key. */
    public Transaction delete(String key) {
        step("delete", key);
        return this;
    }

    /** Passes a command to a partition of a state machine. The step's result is the machine's response. */
    public Transaction call(String machine, String partition, byte[] command) {
        step("call", partition).put("machine", machine).put("valueBase64", command.clone());
        return this;
    }

    private ObjectNode step(String operation, String key) {
        var unused = Request.urlEncode(key); // rejects a key that UTF-8 would silently change
        return steps.addObject().put("op", operation).put("key", key);
    }

    /**
     * Applies all steps, or none.
     *
     * @return one result for each step
     * @throws io.murmur.client.LockLostException if a required lock is not held
     * @throws io.murmur.client.TransactionRefusedException if another step fails
     * @throws io.murmur.client.OutcomeUnknownException if the transaction may have been applied
     */
    public List<LedgerKey> commit() {
        boolean onlyReads =
                Json.stream(steps).allMatch(step -> step.path("op").asText().matches("get|expect"));
        JsonNode result = agent.send(Request.post("ledger")
                .withBody(document.toString())
                .withEffect(onlyReads ? Request.Effect.NONE : Request.Effect.ONCE));
        if (result.path("committed").asBoolean()) {
            return Json.list(result.path("results"), LedgerKey::of);
        }
        int index = result.path("refusedStep").asInt();
        JsonNode step = steps.path(index);
        String reason = result.path("reason").asText();
        throw step.has("token") ? agent.lockLost(step.path("key").asText(), reason) : agent.refused(index, reason);
    }
}
