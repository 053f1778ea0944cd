package io.murmur.client;

import io.murmur.client.common.Value;

/**
 * The response to a call.
 *
 * @param body what the worker returned
 * @param agent the id of the worker's agent
 * @param agentName that agent's name
 */
public record CallResponse(Value body, String agent, String agentName) {}
