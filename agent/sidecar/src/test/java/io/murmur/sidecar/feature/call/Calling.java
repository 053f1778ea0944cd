package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import java.net.http.HttpResponse;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** What the tests of calls share. */
public final class Calling {
    private Calling() {}

    public static <T> Future<T> inBackground(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        Thread.startVirtualThread(future);
        return future;
    }

    /** Blocks until an agent finds this many instances. The service may be followed by a query string. */
    public static void awaitInstances(Requests api, String service, int count) throws Exception {
        ObjectMapper json = new ObjectMapper();
        Eventually.until(() -> json.readTree(api.get("/v1/services/" + service).body())
                        .path("instances")
                        .size()
                == count);
    }

    /** Asserts the kind of a problem, and returns its detail. */
    public static String assertKind(String kind, HttpResponse<String> response) {
        assertTrue(response.statusCode() >= 400, response.body());
        var problem = assertProblem(response.statusCode(), response);
        assertEquals("urn:murmur:problem:" + kind, problem.type(), response.body());
        return problem.detail();
    }
}
