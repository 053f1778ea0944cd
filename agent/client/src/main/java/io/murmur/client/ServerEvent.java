package io.murmur.client;

/**
 * A server-sent event.
 *
 * @param name the event type
 * @param id the position to resume from after a reconnect
 * @param data a JSON document
 */
record ServerEvent(String name, String id, String data) {}
