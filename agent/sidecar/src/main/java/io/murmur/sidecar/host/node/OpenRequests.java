package io.murmur.sidecar.host.node;

import java.util.List;

/** The agent's pending requests to other agents. */
record OpenRequests(ContentRequests contents, CountRequests counts, OpenQueries queries, GatherRequests gathers) {
    static OpenRequests none() {
        return new OpenRequests(new ContentRequests(), new CountRequests(), new OpenQueries(), new GatherRequests());
    }

    /** Returns the observers that complete these requests. */
    List<Observer> observers() {
        return List.of(contents, counts, queries, gathers);
    }
}
